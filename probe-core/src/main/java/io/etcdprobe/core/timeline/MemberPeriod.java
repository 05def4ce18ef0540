package io.etcdprobe.core.timeline;

import java.time.Instant;

/**
 * A time in which one member was in one state, as one source saw it. Outside of its periods, a
 * member's state is unknown.
 *
 * @param from the first moment
 * @param to the last moment, which equals {@code from} if the source saw only one
 * @param seenBy the member whose log or counters show it, which may be the member itself
 */
public record MemberPeriod(String member, State state, Instant from, Instant to, String seenBy) {

  /** What a source can see of a member. */
  public enum State {
    /** It had a leader for longer than it takes to notice a lost quorum, so a majority worked. */
    LED,
    /** Its process ran. */
    RUNNING,
    /** It had no connection with the member that saw this. It may have had one with the others. */
    UNREACHABLE,
    /** Its process did not run. */
    DOWN
  }

  /**
   * Checks the times.
   *
   * @throws IllegalArgumentException if the period ends before it begins
   */
  public MemberPeriod {
    if (to.isBefore(from)) {
      throw new IllegalArgumentException("a period ends at " + to + ", before " + from);
    }
  }
}
