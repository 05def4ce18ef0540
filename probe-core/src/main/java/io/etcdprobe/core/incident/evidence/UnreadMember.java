package io.etcdprobe.core.incident.evidence;

import org.jspecify.annotations.Nullable;

/**
 * A member that has no logs or metrics of its own and is only mentioned by other members.
 *
 * @param name the name from any log line, or else the start of the member ID
 * @param id the member ID in lowercase hexadecimal
 * @param address the peer address, such as {@code 10.0.0.3:2380}; null if unknown
 */
public record UnreadMember(String name, String id, @Nullable String address) {

  /** Returns the member's name, followed by its address if known. */
  public String place() {
    return address == null ? name : name + " (" + address + ")";
  }
}
