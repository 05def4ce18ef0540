package io.etcdprobe.core.explain.evidence;

import org.jspecify.annotations.Nullable;

/**
 * A member that only others name: nothing was read of it.
 *
 * @param name as any line has it; else the beginning of its identifier
 * @param id lower-case hexadecimal
 * @param address where its peers reach it, such as {@code 10.0.0.3:2380}; null if unknown
 */
public record UnreadMember(String name, String id, @Nullable String address) {

  /** Its name, with its address if that is known. */
  public String place() {
    return address == null ? name : name + " (" + address + ")";
  }
}
