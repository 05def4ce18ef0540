package io.etcdprobe.core.watch.judge;

import io.etcdprobe.core.common.limit.Ranked;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Nature;
import io.etcdprobe.core.watch.rule.Suspicion;

/**
 * Where a problem stands between a root cause and a mere symptom. It can lead only to problems in
 * later layers on its own side, so no two problems explain each other.
 */
enum Layer implements Ranked<Layer> {
  /** The member's setup keeps its peers away. */
  SETUP(1, Side.NETWORK),
  /** The cluster cannot write. */
  OUTAGE(2, Side.NETWORK),
  /** The kernel shows that packets are late or lost. */
  PATH(3, Side.NETWORK),
  /** The member looks cut off. */
  CUT(4, Side.NETWORK),
  EXIT(5, Side.BOTH),
  UNREADY(6, Side.NETWORK),
  NO_CONTACT(7, Side.NETWORK),
  /** etcd says that it refuses writes. */
  REFUSAL(8, Side.NETWORK),
  ACTIVITY(9, Side.PROCESS),
  CPU(10, Side.PROCESS),
  /** A write to the member's disk was seen to wait. */
  STORAGE(11, Side.PROCESS),
  SLOWNESS(12, Side.BOTH),
  /** etcd reports slow fsyncs, which include the time in which it did not run. */
  FSYNC(13, Side.PROCESS),
  LOAD(14, Side.PROCESS),
  /** Requests that need the peers are slow, as they would be over a bad link. */
  ROUND_TRIP(15, Side.BOTH),
  LAG(16, Side.BOTH),
  BACKLOG(17, Side.BOTH),
  /** A risk, which neither explains nor is explained. */
  NONE(18, Side.NEITHER);

  private enum Side {
    NETWORK,
    PROCESS,
    BOTH,
    NEITHER
  }

  private final int rank;
  private final Side side;

  Layer(int rank, Side side) {
    this.rank = rank;
    this.side = side;
  }

  static Layer of(Suspicion problem) {
    boolean measured = problem.measured();
    return switch (Nature.whileRunning(problem.cause())) {
      case EXIT -> problem.cause().onlyAbsence() ? EXIT : SETUP;
      case BARRIER -> measured ? SETUP : NONE;
      case OUTAGE -> OUTAGE;
      case LINK -> measured ? PATH : ROUND_TRIP;
      case CUT -> measured ? PATH : CUT;
      case UNREADY -> UNREADY;
      case NO_CONTACT, SPARE_LINK -> NO_CONTACT;
      case SPACE -> measured ? REFUSAL : NONE;
      case ACTIVITY -> ACTIVITY;
      case CPU -> CPU;
      case DISK -> measured ? STORAGE : FSYNC;
      case SLOWNESS -> SLOWNESS;
      case LOAD -> LOAD;
      case LAG -> problem.member().equals(Finding.CLUSTER) ? BACKLOG : LAG;
      case BACKLOG -> BACKLOG;
      case RISK -> NONE;
    };
  }

  boolean leadsTo(Layer later) {
    return later.above(this)
        && later != NONE
        && (side == later.side || side == Side.BOTH || later.side == Side.BOTH);
  }

  @Override
  public int rank() {
    return rank;
  }
}
