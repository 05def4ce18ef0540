package io.etcdprobe.core.common.quorum;

/**
 * Computes majorities. Raft needs more than half of all voters in the member list, which includes
 * those that are down or were never started (Raft paper, section 5.3).
 */
public final class Majority {

  private Majority() {}

  /** Returns the smallest majority of the voters, which is 1 if there are none. */
  public static int of(int voters) {
    return voters / 2 + 1;
  }

  /** Returns whether a number of voters is a majority of all. */
  public static boolean reached(long count, int voters) {
    return count >= of(voters);
  }

  /** Returns whether the voters that are not out are too few for a majority. */
  public static boolean lost(long out, int voters) {
    return !reached(voters - out, voters);
  }

  /**
   * Returns the state of the quorum.
   *
   * @param working the voters that are known to work
   * @param out the voters that are known not to work
   */
  public static QuorumState state(long working, long out, int voters) {
    if (lost(out, voters)) {
      return QuorumState.LOST;
    }
    return reached(working, voters) ? QuorumState.KEPT : QuorumState.UNKNOWN;
  }
}
