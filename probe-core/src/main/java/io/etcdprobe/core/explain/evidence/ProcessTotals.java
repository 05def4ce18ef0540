package io.etcdprobe.core.explain.evidence;

import static com.fasterxml.jackson.annotation.JsonProperty.Access.READ_ONLY;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.member.Buckets;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MetricsReading;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The counters of a member from a single scrape. They are totals since the process started, so they
 * do not show when anything happened.
 *
 * @param member the member's name
 * @param since when the process started; null if unknown
 * @param fdatasyncs the slow and total WAL fdatasync calls; null if unknown
 * @param commits the slow and total database commits; null if unknown
 * @param leaderChanges the number of leader changes that the member saw; null if unknown
 * @param failedProposals the number of failed proposals (writes); null if unknown
 * @param lateHeartbeats the number of heartbeats sent late as leader; null if unknown
 * @param slowApplies the number of requests that took longer than 100ms; null if unknown
 */
@JsonPropertyOrder("text")
public record ProcessTotals(
    String member,
    @Nullable Instant since,
    @Nullable Share fdatasyncs,
    @Nullable Share commits,
    @Nullable Long leaderChanges,
    @Nullable Long failedProposals,
    @Nullable Long lateHeartbeats,
    @Nullable Long slowApplies) {

  /**
   * The number of slow operations, and the total number of operations.
   *
   * @param slow the number of operations that took longer than the threshold
   * @param all the total number of operations
   * @param overNanos the threshold, in nanoseconds. It is the heartbeat interval, rounded up to a
   *     bucket limit of the histogram
   */
  public record Share(long slow, long all, double overNanos) {

    private static @Nullable Share of(@Nullable Buckets buckets, double limit) {
      return buckets == null || buckets.count() == 0
          ? null
          : new Share(buckets.surelyOver(limit), buckets.count(), buckets.boundFrom(limit) * 1e9);
    }

    private String text(String what) {
      return slow + " of " + all + " " + what + " took over " + LatencyText.of(overNanos);
    }
  }

  /** Reads the totals from one scrape. */
  public static ProcessTotals of(String member, MetricsReading page, ElectionTiming timing) {
    double limit = timing.heartbeatNanos() / 1e9;
    Long start = whole(page.value(EtcdMetric.PROCESS_START));
    return new ProcessTotals(
        member,
        start == null ? null : Instant.ofEpochSecond(start),
        Share.of(page.histogram(EtcdMetric.WAL_FSYNC), limit),
        Share.of(page.histogram(EtcdMetric.BACKEND_COMMIT), limit),
        whole(page.value(EtcdMetric.LEADER_CHANGES)),
        whole(page.value(EtcdMetric.PROPOSALS_FAILED)),
        whole(page.value(EtcdMetric.HEARTBEAT_SEND_FAILURES)),
        whole(page.value(EtcdMetric.SLOW_APPLY)));
  }

  private static @Nullable Long whole(double value) {
    return Double.isNaN(value) ? null : (Long) Math.round(value);
  }

  /**
   * Describes the totals, such as {@code 354 of 12000 fdatasyncs took over 128ms; 3 leader
   * changes}.
   */
  @JsonProperty(access = READ_ONLY)
  public String text() {
    List<String> parts = new ArrayList<>();
    if (fdatasyncs != null) {
      parts.add(fdatasyncs.text("fdatasyncs"));
    }
    if (commits != null) {
      parts.add(commits.text("commits"));
    }
    add(parts, leaderChanges, "leader change");
    add(parts, failedProposals, "failed proposal");
    add(parts, lateHeartbeats, "late heartbeat");
    add(parts, slowApplies, "slow request");
    return String.join("; ", parts);
  }

  private static void add(List<String> parts, @Nullable Long count, String what) {
    if (count != null) {
      parts.add(count + " " + what + (count == 1 ? "" : "s"));
    }
  }
}
