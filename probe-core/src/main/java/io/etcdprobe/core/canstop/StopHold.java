package io.etcdprobe.core.canstop;

import java.time.Instant;

/**
 * The permission to stop a member of a cluster. Only one can be held at a time.
 *
 * @param member the identifier of the member that may be stopped, lower-case hexadecimal
 * @param name that member's name
 * @param holder who holds it
 * @param until when it ends by itself, by the holder's clock
 */
public record StopHold(String member, String name, String holder, Instant until) {

  /** Returns who holds it, for which member and how long, as part of a sentence. */
  public String text() {
    return member.isEmpty()
        ? "the hold key has a value that etcd-probe did not write"
        : holder + " has a hold for stopping " + name + " until " + until;
  }
}
