package io.etcdprobe.core.attribution.host;

import io.etcdprobe.core.finding.Contributor.Confidence;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The accounts that used a resource more than before, in the time of a problem.
 *
 * @param state the kind of result
 * @param users those that used more, the largest increase first, at most {@link #MOST}; in {@link
 *     State#AS_BEFORE} who uses most of it all the time, if that is one account
 */
public record Attribution(State state, List<User> users) {

  /** More than three culprits are none. */
  public static final int MOST = 3;

  /** The kind of result. */
  public enum State {
    /** Somebody used more than before. */
    MORE,
    /** The resource was not used more than before. */
    AS_BEFORE,
    /** It was used more than before, and no account shows by whom. */
    UNACCOUNTED,
    /** Too little is known. */
    UNKNOWN
  }

  /**
   * An account's part in it.
   *
   * @param pid one of its processes; 0 if unknown
   * @param perSecond how much it used a second while it did: bytes or processor nanoseconds
   * @param share part of all use in the same time, 0 to 1; null if the total is unknown
   * @param reads whether most of it was reads from the disk
   * @param sinceNanos when it began, monotonic; null if it did before the records begin
   * @param increase how much more it used than before in the time of the problem
   * @param confidence how well the data support it as the cause
   */
  public record User(
      Account account,
      int pid,
      double perSecond,
      @Nullable Double share,
      boolean reads,
      @Nullable Long sinceNanos,
      double increase,
      Confidence confidence) {

    User atMost(Confidence limit) {
      return confidence.compareTo(limit) <= 0
          ? this
          : new User(account, pid, perSecond, share, reads, sinceNanos, increase, limit);
    }
  }

  /** Takes a copy of the list. */
  public Attribution {
    users = List.copyOf(users);
  }

  /** A result without anybody. */
  static Attribution of(State state) {
    return new Attribution(state, List.of());
  }

  /** The largest increase of all; 0 if nobody used more. */
  double increase() {
    return state == State.MORE ? users.getFirst().increase() : 0;
  }
}
