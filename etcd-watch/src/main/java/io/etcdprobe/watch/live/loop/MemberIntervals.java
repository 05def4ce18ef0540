package io.etcdprobe.watch.live.loop;

import io.etcdprobe.watch.live.polling.SourceInterval;
import java.time.Duration;

/**
 * How often the sources of one member are polled.
 *
 * @param usual the interval of the status and of serializable reads, twice that of the Raft state
 * @param read of linearizable reads
 * @param write of test writes
 * @param metrics of {@code /metrics}
 * @param health of {@code /health}
 * @param alarms of the list of alarms
 * @param members of the member list
 * @param supervised whether a hanging test write makes the watch poll all members every second
 */
record MemberIntervals(
    SourceInterval usual,
    SourceInterval read,
    SourceInterval write,
    SourceInterval metrics,
    SourceInterval health,
    SourceInterval alarms,
    SourceInterval members,
    boolean supervised) {

  /** A read proves that a member serves, for the metric of can-stop. */
  private static final Duration IDLE_PEER_READ = Duration.ofSeconds(48);

  private static final Duration IDLE_LOCAL_READ = Duration.ofSeconds(24);

  /** For requests whose result other requests, or another sidecar, show sooner. */
  private static final Duration IDLE_REDUNDANT = Duration.ofSeconds(96);

  /** Returns the intervals of a member that is polled alike whether or not there are findings. */
  static MemberIntervals of(SourceInterval usual, SourceInterval metrics) {
    SourceInterval rare = usual.times(WatchOptions.RARELY);
    return new MemberIntervals(usual, usual, usual, metrics, rare, rare, rare, false);
  }

  /**
   * Returns the intervals of a sidecar's own member. While there is no finding, a test write shows
   * whatever reads, the status, the health check and the list of alarms would. It is sent as often
   * as the Raft state is read, so that a cluster that stops committing is reported well before
   * Kubernetes controllers lose their leases.
   *
   * @param written whether test writes are sent
   */
  MemberIntervals local(boolean written) {
    SourceInterval rareHealth = health.idling(IDLE_REDUNDANT);
    return written
        ? new MemberIntervals(
            rareStatus(),
            read.idling(IDLE_LOCAL_READ),
            SourceInterval.always(write.nanos() / 2),
            metrics,
            rareHealth,
            alarms.idling(IDLE_REDUNDANT),
            members,
            true)
        : new MemberIntervals(usual, read, write, metrics, rareHealth, alarms, members, false);
  }

  /** Only every fourth of these requests is sent while the other sources respond. */
  private SourceInterval rareStatus() {
    return usual.idling(IDLE_REDUNDANT.dividedBy(WatchOptions.RARELY));
  }

  /**
   * Returns the intervals of another member, which has its own sidecar. While there is no finding,
   * only its Raft state is polled often. That costs etcd a quarter of a test request and a twelfth
   * of a metrics page, and shows a member that is down, paused, cut off or slow to write.
   */
  MemberIntervals peer() {
    return new MemberIntervals(
        rareStatus(),
        read.idling(IDLE_PEER_READ),
        write.idling(IDLE_REDUNDANT),
        metrics.idling(IDLE_REDUNDANT),
        health.idling(IDLE_REDUNDANT),
        alarms.idling(IDLE_REDUNDANT),
        members.idling(IDLE_REDUNDANT),
        false);
  }
}
