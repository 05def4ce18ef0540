package io.etcdprobe.watch.live.polling;

import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import org.jspecify.annotations.Nullable;

/**
 * Defines how polling depends on whether the process watches one cluster or many. With many
 * clusters, extra requests are limited, because one fault can affect hundreds of clusters at once.
 *
 * @param rounds the polling schedule that applies while nothing is unusual. It is null if the
 *     process watches only one cluster.
 */
public record PollingPolicy(@Nullable PollingRounds rounds) {

  /** The policy for a process that monitors only one cluster. */
  public static final PollingPolicy ALONE = new PollingPolicy(null);

  /**
   * The maximum number of extra polls in a row for a member that reports no leader. This limit
   * applies when many clusters are watched. This many responses are enough for {@code
   * AvailabilityRule}.
   */
  private static final int LEADERLESS_OF_MANY = 5;

  /**
   * A response counts as late if it takes this much longer than the fastest response. The rules
   * that diagnose the etcd process use the same threshold.
   */
  private static final long LATE_NANOS = 20_000_000;

  /**
   * Returns the maximum number of extra polls in a row for a member that reports no leader. An
   * extra poll is sent earlier than the normal schedule.
   */
  public int leaderlessRequests() {
    return rounds == null ? Integer.MAX_VALUE : LEADERLESS_OF_MANY;
  }

  /** Returns whether to read the startup flags of members that run on this machine. */
  public boolean readsStartOptions() {
    return rounds == null;
  }

  /**
   * Returns whether an unresponsive member still gets every kind of request. If the result is
   * false, the member gets only one request per polling round until it responds.
   *
   * @param quiet whether nothing unusual has been seen recently
   */
  public boolean pollsSilentMember(boolean quiet) {
    return rounds == null || !quiet;
  }

  /**
   * Returns whether to send a linearizable read every second, even between two {@link PollingRounds
   * polling rounds}. A linearizable read reveals most faults.
   *
   * @param latest the result of the most recent linearizable read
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
   * Returns whether a response is unusually late. When many clusters are watched, pauses of this
   * process are subtracted from the latency. Otherwise, one pause would look like a fault in every
   * cluster.
   *
   * @param minLatency the lowest recent latency for this kind of request, in nanoseconds
   * @param heartbeatNanos the member's heartbeat interval
   */
  public boolean late(
      ReadResult<?> response, long minLatency, long heartbeatNanos, SchedulingDelay ownDelay) {
    return rounds == null
        ? response.nanos() - minLatency >= Math.min(LATE_NANOS, heartbeatNanos / 4)
        : ownDelay.late(response, minLatency + heartbeatNanos);
  }
}
