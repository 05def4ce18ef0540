package io.etcdprobe.watch.live.polling;

import io.etcdprobe.core.watch.member.ReadError;
import io.etcdprobe.core.watch.member.ReadResult;
import org.jspecify.annotations.Nullable;

/**
 * What differs between polling the only cluster of a process and polling one of many. Hundreds of
 * clusters may share a fault, so the extra requests to one of them are limited.
 *
 * @param rounds in which one of many clusters is polled while nothing is unusual; null for the only
 *     cluster
 */
public record PollingPolicy(@Nullable PollingRounds rounds) {

  /** For the only cluster of a process. */
  public static final PollingPolicy ALONE = new PollingPolicy(null);

  /** Enough for the availability rule. */
  private static final int LEADERLESS_OF_MANY = 5;

  /** The process rules call an answer late that takes this much longer than the fastest. */
  private static final long LATE_NANOS = 20_000_000;

  /** Most extra requests in a row to a member that has no leader. */
  public int leaderlessRequests() {
    return rounds == null ? Integer.MAX_VALUE : LEADERLESS_OF_MANY;
  }

  /** Whether the start options of members are read, if they run on this machine. */
  public boolean readsStartOptions() {
    return rounds == null;
  }

  /**
   * Whether all sources of a member are polled that answers nothing. Else it gets one request a
   * round until it answers.
   *
   * @param quiet whether nothing unusual was seen lately
   */
  public boolean pollsSilentMember(boolean quiet) {
    return rounds == null || !quiet;
  }

  /**
   * Whether the source that shows most faults is polled each second, even between two rounds.
   *
   * @param latest its latest result
   */
  public boolean pollsEachSecond(@Nullable ReadResult<?> latest) {
    ReadError error = latest == null ? null : latest.error();
    return rounds != null && latest != null && (error == null || error.refusal());
  }

  /** Length from which a stall of the WAL is unusual, nanoseconds. */
  public long unusualStallNanos(long heartbeatNanos) {
    return rounds == null ? heartbeatNanos / 2 : 2 * heartbeatNanos;
  }

  /**
   * Whether an answer is unusually late. Of many clusters, pauses of this process are subtracted:
   * they would look like a fault of all.
   *
   * @param quickest the shortest time that a recent answer of the source took, nanoseconds
   * @param heartbeatNanos the member's heartbeat interval
   */
  public boolean late(
      ReadResult<?> answer, long quickest, long heartbeatNanos, SchedulingDelay ownDelay) {
    return rounds == null
        ? answer.nanos() - quickest >= Math.min(LATE_NANOS, heartbeatNanos / 4)
        : ownDelay.late(answer, quickest + heartbeatNanos);
  }
}
