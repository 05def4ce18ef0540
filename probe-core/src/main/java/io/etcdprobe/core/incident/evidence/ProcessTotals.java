package io.etcdprobe.core.incident.evidence;

import static com.fasterxml.jackson.annotation.JsonProperty.Access.READ_ONLY;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.member.Buckets;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MetricsReading;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The counters of a member from a single scrape. They are totals since the process started, so they
 * do not show when anything happened.
 *
 * @param member the member's name
 * @param id the member ID in lowercase hexadecimal; null if unknown
 * @param since when the process started; null if unknown
 * @param time when the counters were read; null if unknown
 * @param stalls the number of WAL fsyncs, WAL writes or database commits that took over a second,
 *     whichever is highest; null if unknown
 * @param fdatasyncs the slow and total WAL fdatasync calls; null if unknown
 * @param commits the slow and total database commits; null if unknown
 * @param leaderChanges the number of leader changes that the member saw; null if unknown
 * @param leaderMoves the number of times that the member handed over the leadership on request;
 *     null if it never did or that is unknown
 * @param failedRequests the number of client requests that failed because of the cluster; null if
 *     unknown
 * @param failedProposals the number of failed proposals (writes); null if unknown
 * @param lateHeartbeats the number of heartbeats sent late as leader; null if unknown
 * @param slowApplies the number of requests that took longer than 100ms; null if unknown
 * @param slowReads how often linearizable reads waited so long for the leader that the member asked
 *     again or gave up; null if unknown
 * @param disconnects how often the member lost its connection to each peer, by the peer's ID
 * @param slowPeers the IDs of the peers to which the smoothed round trip has been over 0.2s
 */
@JsonPropertyOrder("text")
public record ProcessTotals(
    String member,
    @Nullable String id,
    @Nullable Instant since,
    @Nullable Instant time,
    @Nullable Long stalls,
    @Nullable Share fdatasyncs,
    @Nullable Share commits,
    @Nullable Long leaderChanges,
    @Nullable Long leaderMoves,
    @Nullable Long failedRequests,
    @Nullable Long failedProposals,
    @Nullable Long lateHeartbeats,
    @Nullable Long slowApplies,
    @Nullable Long slowReads,
    Map<String, Long> disconnects,
    List<String> slowPeers) {

  /** etcd itself warns about an fsync that takes longer (warnSyncDuration in wal.go). */
  private static final double STALL_SECONDS = 1;

  /**
   * etcd records a moving average of the round trips, in which a probe has a weight of 1/8
   * (xiang90/probing, status.go). So one response that is 1.7s late is enough to exceed this limit.
   */
  private static final double SLOW_PEER_SECONDS = 0.2;

  /** The gRPC status codes of a request that Raft did not complete (v3rpc/util.go, togRPCError). */
  private static final List<String> NOT_COMPLETED =
      List.of("Unavailable", "DeadlineExceeded", "Canceled", "Unknown");

  /**
   * The number of slow operations, and the total number of operations.
   *
   * @param slow the number of operations that took longer than the threshold
   * @param late how many of them took four times as long, which delays heartbeats
   * @param all the total number of operations
   * @param overNanos the threshold, in nanoseconds. It is half the heartbeat interval, from which a
   *     live request counts as slow too, rounded up to a bucket limit of the histogram
   */
  public record Share(long slow, long late, long all, double overNanos) {

    private static @Nullable Share of(@Nullable Buckets buckets, double limit) {
      return buckets == null || buckets.count() == 0
          ? null
          : new Share(
              buckets.surelyOver(limit),
              buckets.surelyOver(4 * limit),
              buckets.count(),
              buckets.boundFrom(limit) * 1e9);
    }

    private String text(String what) {
      return slow + " of " + all + " " + what + " took over " + LatencyText.of(overNanos);
    }
  }

  /**
   * Reads the totals from one scrape.
   *
   * @param time when the page was read; null if unknown
   */
  public static ProcessTotals of(
      String member, MetricsReading page, ElectionTiming timing, @Nullable Instant time) {
    double limit = timing.heartbeatNanos() / 2e9;
    Long start = whole(page.value(EtcdMetric.PROCESS_START));
    return new ProcessTotals(
        member,
        page.memberId().isEmpty() ? null : page.memberId(),
        start == null ? null : Instant.ofEpochSecond(start),
        time,
        // A frozen file system blocks the write, so the fsync after it is fast.
        Stream.of(EtcdMetric.WAL_FSYNC, EtcdMetric.WAL_WRITE, EtcdMetric.BACKEND_COMMIT)
            .flatMap(family -> Stream.ofNullable(page.histogram(family)))
            .map(buckets -> buckets.surelyOver(STALL_SECONDS))
            .max(Comparator.naturalOrder())
            .orElse(null),
        Share.of(page.histogram(EtcdMetric.WAL_FSYNC), limit),
        Share.of(page.histogram(EtcdMetric.BACKEND_COMMIT), limit),
        whole(page.value(EtcdMetric.LEADER_CHANGES)),
        whole(page.value(EtcdMetric.LEADER_MOVES)),
        whole(failedRequests(page)),
        whole(page.value(EtcdMetric.PROPOSALS_FAILED)),
        whole(page.value(EtcdMetric.HEARTBEAT_SEND_FAILURES)),
        whole(page.value(EtcdMetric.SLOW_APPLY)),
        whole(page.value(EtcdMetric.SLOW_READ_INDEXES)),
        disconnects(page),
        page.histogramsByLabel().getOrDefault(EtcdMetric.PEER_RTT, Map.of()).entrySet().stream()
            .filter(peer -> peer.getValue().surelyOver(SLOW_PEER_SECONDS) > 0)
            .map(Map.Entry::getKey)
            .sorted()
            .toList());
  }

  /** To apply a snapshot, as after a join, a member reconnects to all its peers (server.go). */
  private static Map<String, Long> disconnects(MetricsReading page) {
    double snapshots =
        page.byLabel(EtcdMetric.SNAPSHOT_RECEIVED).values().stream().reduce(0.0, Double::sum);
    Map<String, Long> lost = new TreeMap<>();
    page.byLabel(EtcdMetric.DISCONNECTED_PEERS)
        .forEach((peer, count) -> lost.put(peer, Math.round(Math.max(0, count - snapshots))));
    return lost;
  }

  /**
   * Counts the requests that failed both in Raft and for a client. Either counter alone says too
   * much: a starting member's own proposals fail, and clients cancel requests for their own
   * reasons. Writes that were rejected because the database was full are added.
   */
  private static double failedRequests(MetricsReading page) {
    Map<String, Double> codes = page.byLabel(EtcdMetric.HANDLED);
    double forClients =
        NOT_COMPLETED.stream().mapToDouble(code -> codes.getOrDefault(code, 0.0)).sum();
    double inRaft =
        page.value(EtcdMetric.PROPOSALS_FAILED)
            + page.value(EtcdMetric.READ_INDEXES_FAILED)
            + page.value(EtcdMetric.SLOW_READ_INDEXES);
    return Math.min(forClients, inRaft) + codes.getOrDefault("ResourceExhausted", 0.0);
  }

  /** Returns how long the member had run when the counters were read, or null if unknown. */
  public @Nullable Duration uptime() {
    return since == null || time == null ? null : Duration.between(since, time).abs();
  }

  private static @Nullable Long whole(double value) {
    return Double.isNaN(value) ? null : (Long) Math.round(value);
  }

  /**
   * Describes the totals that show a problem, such as {@code 354 of 12000 fsyncs took over 64ms; 3
   * leader changes}.
   */
  @JsonProperty(access = READ_ONLY)
  public String text() {
    List<String> parts = new ArrayList<>();
    if (fdatasyncs != null && fdatasyncs.slow > 0) {
      parts.add(fdatasyncs.text("fsyncs"));
    }
    if (commits != null && commits.slow > 0) {
      parts.add(commits.text("commits"));
    }
    if (stalls != null
        && fdatasyncs != null
        && commits != null
        && stalls > Math.max(fdatasyncs.slow, commits.slow)) {
      parts.add(stalls + (stalls == 1 ? " WAL write" : " WAL writes") + " took over 1s");
    }
    // etcd also counts the first leader that a member learns of.
    add(parts, leaderChanges == null ? null : leaderChanges - 1, "leader change");
    add(parts, failedProposals, "failed proposal");
    add(parts, lateHeartbeats, "late heartbeat");
    add(parts, slowApplies, "slow request");
    return parts.isEmpty() && fdatasyncs != null
        ? fdatasyncs.text("fsyncs")
        : String.join("; ", parts);
  }

  private static void add(List<String> parts, @Nullable Long count, String what) {
    if (count != null && count > 0) {
      parts.add(count + " " + what + (count == 1 ? "" : "s"));
    }
  }
}
