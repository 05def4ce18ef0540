package io.etcdprobe.core.watch.fleet;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.WatchReport;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The latest state of one cluster in a fleet.
 *
 * @param name the cluster's name in the user's list
 * @param labels the cluster's labels in the user's list, by label name
 * @param report the latest report; null before the first one
 * @param error one sentence that explains why the cluster cannot be watched properly; empty if
 *     there is no problem
 */
public record ClusterState(
    String name, Map<String, String> labels, @Nullable WatchReport report, String error) {

  /** A headroom above this many tenths is normal. It allows two heartbeats at etcd's defaults. */
  private static final int NORMAL_TENTHS = 8;

  /** Copies the labels and sorts them by name. */
  public ClusterState {
    labels = Collections.unmodifiableMap(new TreeMap<>(labels));
  }

  /** Returns the status of the latest report, or {@link Status#UNKNOWN} before the first report. */
  public Status status() {
    return report == null ? Status.UNKNOWN : report.status();
  }

  /** Returns the member with the least headroom, if any member's headroom is known. */
  public Optional<MemberReport> leastHeadroom() {
    return Optional.ofNullable(report).flatMap(WatchReport::leastHeadroom);
  }

  /** Returns whether a member's headroom is lower than normal, which ranks the cluster higher. */
  public boolean lowHeadroom() {
    return headroomRank() <= NORMAL_TENTHS;
  }

  /**
   * Returns the least headroom in tenths, rounded up. All normal and unknown values have the same
   * rank, so that healthy clusters keep their order.
   */
  int headroomRank() {
    double headroom = leastHeadroom().map(MemberReport::headroom).orElse(1.0);
    return (int) Math.clamp(Math.ceil(10 * headroom), 0, NORMAL_TENTHS + 1);
  }

  /**
   * Returns the error that explains why the cluster cannot be watched properly. Returns an empty
   * string if the earlier state had the same error.
   *
   * @param before an earlier state of the same cluster; null if there is none
   */
  public String newError(@Nullable ClusterState before) {
    return before != null && before.error().equals(error) ? "" : error;
  }

  /**
   * Returns the cluster's report for JSON output, including its name and labels.
   *
   * @param now the time to use if the cluster has no report yet
   */
  public WatchReport summary(Instant now) {
    return (report == null ? WatchReport.unknown(now) : report).named(name, labels, error);
  }

  /**
   * Returns a copy with a different error. The error explains why the cluster cannot be watched
   * properly.
   */
  ClusterState with(String otherError) {
    return new ClusterState(name, labels, report, otherError);
  }
}
