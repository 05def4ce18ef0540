package io.etcdprobe.watch.live.polling;

import io.etcdprobe.core.watch.member.ReadError;
import io.etcdprobe.core.watch.member.ReadResult;
import org.jspecify.annotations.Nullable;

/**
 * Defines how polling differs between a single cluster and a cluster in a fleet. Hundreds of
 * clusters may share one fault, so extra requests to a cluster in a fleet are limited.
 *
 * @param rounds the polling rounds of a cluster in a fleet while nothing is unusual, or null for a
 *     single cluster
 */
public record PollingPolicy(@Nullable PollingRounds rounds) {

  /** The policy for a process that monitors only one cluster. */
  public static final PollingPolicy ALONE = new PollingPolicy(null);

  /**
   * The limit on extra requests to a leaderless member in a fleet. It is enough for the
   * availability rule.
   */
  private static final int LEADERLESS_OF_MANY = 5;

  /**
   * The extra latency over the fastest response at which the process rules consider a response
   * late.
   */
  private static final long LATE_NANOS = 20_000_000;

  /** Returns the maximum number of consecutive extra requests to a member that has no leader. */
  public int leaderlessRequests() {
    return rounds == null ? Integer.MAX_VALUE : LEADERLESS_OF_MANY;
  }

  /** Returns whether to read the startup flags of members that run on this machine. */
  public boolean readsStartOptions() {
    return rounds == null;
  }

  /**
   * Returns whether all sources of a completely unresponsive member are polled. If not, the member
   * gets one request per round until it responds.
   *
   * @param quiet whether nothing unusual has been seen recently
   */
  public boolean pollsSilentMember(boolean quiet) {
    return rounds == null || !quiet;
  }

  /**
   * Returns whether the linearizable read, which reveals most faults, is sent every second even
   * between rounds.
   *
   * @param latest the latest result of that read
   */
  public boolean pollsEachSecond(@Nullable ReadResult<?> latest) {
    ReadError error = latest == null ? null : latest.error();
    return rounds != null && latest != null && (error == null || error.refusal());
  }

  /** Returns the minimum duration of a WAL stall that counts as unusual, in nanoseconds. */
  public long unusualStallNanos(long heartbeatNanos) {
    return rounds == null ? heartbeatNanos / 2 : 2 * heartbeatNanos;
  }

  /**
   * Returns whether a response is unusually late. In a fleet, pauses of this process are
   * subtracted, because they would look like a fault in every cluster.
   *
   * @param minLatency the lowest latency among the source's recent responses, in nanoseconds
   * @param heartbeatNanos the member's heartbeat interval
   */
  public boolean late(
      ReadResult<?> response, long minLatency, long heartbeatNanos, SchedulingDelay ownDelay) {
    return rounds == null
        ? response.nanos() - minLatency >= Math.min(LATE_NANOS, heartbeatNanos / 4)
        : ownDelay.late(response, minLatency + heartbeatNanos);
  }
}
