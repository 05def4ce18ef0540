package io.etcdprobe.watch.live.loop;

import io.etcdprobe.watch.live.polling.SourceInterval;
import java.time.Duration;

/**
 * Holds the polling intervals for the sources of one member.
 *
 * @param usual the interval for the status and for serializable reads. The Raft state is polled
 *     twice as often.
 * @param read the interval for linearizable reads
 * @param write the interval for test writes
 * @param metrics the interval for {@code /metrics}
 * @param health the interval for {@code /health}
 * @param alarms the interval for the alarm list
 * @param members the interval for the member list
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

  /**
   * The idle interval for reads from other members. The can-stop metric needs these reads as proof
   * that a member serves requests.
   */
  private static final Duration IDLE_PEER_READ = Duration.ofSeconds(48);

  private static final Duration IDLE_LOCAL_READ = Duration.ofSeconds(24);

  /**
   * The idle interval for requests whose result is shown sooner by other requests or by another
   * sidecar.
   */
  private static final Duration IDLE_REDUNDANT = Duration.ofSeconds(96);

  /**
   * Returns the intervals for a member that is polled at the same rate with or without findings.
   */
  static MemberIntervals of(SourceInterval usual, SourceInterval metrics) {
    SourceInterval rare = usual.times(WatchOptions.RARELY);
    return new MemberIntervals(usual, usual, usual, metrics, rare, rare, rare, false);
  }

  /**
   * Returns the intervals for a sidecar's own member. While there is no finding, a test write
   * reveals everything that reads, the status, the health check and the alarm list would. Test
   * writes are sent as often as the Raft state is read, so that a cluster that stops committing is
   * reported well before Kubernetes controllers lose their leases.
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

  /**
   * Returns the interval for the status and serializable reads. Only every fourth of these requests
   * is sent while the other sources respond.
   */
  private SourceInterval rareStatus() {
    return usual.idling(IDLE_REDUNDANT.dividedBy(WatchOptions.RARELY));
  }

  /**
   * Returns the intervals for another member, which has its own sidecar. While there is no finding,
   * only its Raft state is polled often. That is enough to detect a member that is down, paused,
   * partitioned or slow to write. For etcd, it costs a quarter as much as a test request and a
   * twelfth as much as a metrics page.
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
