package io.etcdprobe.core.availability;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The exclusive permission to stop one member. A cluster has at most one hold at a time.
 *
 * @param member the ID of the member that may be stopped, in lowercase hexadecimal
 * @param name that member's name
 * @param holder the owner of the hold
 * @param until when the hold expires, according to the holder's clock
 * @param before the member's state before the stop, if the hold also ends when the member is back.
 *     It is null if the hold lasts until it expires or is released
 */
public record StopHold(
    String member, String name, String holder, Instant until, @Nullable BeforeStop before) {

  /**
   * What changes when a member is back.
   *
   * @param started when its process started, by its own clock. It is 1970 if the member was down
   * @param defragmentations how many defragmentations that process had finished; null unless the
   *     hold is for one
   */
  public record BeforeStop(Instant started, @Nullable Long defragmentations) {}

  /** Creates a hold that lasts until it expires or is released. */
  public StopHold(String member, String name, String holder, Instant until) {
    this(member, name, holder, until, null);
  }

  /**
   * Describes who has the permission to stop a member, which member it is, and when the permission
   * expires. The text is meant to be part of a sentence.
   */
  public String text() {
    return member.isEmpty()
        ? "the hold key has a value that etcd-probe did not write"
        : "%s has a hold for stopping %s until %s%s"
            .formatted(holder, name, before == null ? "" : "it is back, or until ", until);
  }
}
