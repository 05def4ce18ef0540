package io.etcdprobe.core.watch.history;

import io.etcdprobe.core.common.timing.ClientDeadlines;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.StallPeriod;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.fact.RequestWait;
import io.etcdprobe.core.watch.fact.WalHang;
import io.etcdprobe.core.watch.fact.WalSyncs;
import io.etcdprobe.core.watch.history.LatencySeries.Point;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Records the latencies of a cluster's members for ten minutes. It takes less than 5 KB for each
 * member. Thread-safe.
 */
public final class ClusterHistory {

  /** How long latencies are kept. */
  public static final Duration LATENCY_SPAN = Duration.ofMinutes(10);

  private static final Duration LATENCY_SLOT = Duration.ofSeconds(2);

  /**
   * The value that is stored for a failed test request. Each time slot keeps only its largest
   * value. This value is larger than any latency, so a failure is always kept.
   */
  private static final float FAILED = Float.POSITIVE_INFINITY;

  /**
   * The value that is stored for a failed metrics request. Each time slot keeps only its largest
   * value. This value is smaller than any latency, so a measured latency replaces it.
   */
  private static final float UNREAD = Float.MIN_VALUE;

  /** The members are keyed by endpoint, because a member's name is unknown until it responds. */
  private final Map<String, Member> members = new HashMap<>();

  private boolean testsWrites;
  private long nowNanos;

  /** Adds the measurements that have arrived since the last call. */
  public synchronized void add(ClusterWindow window) {
    nowNanos = window.nowNanos();
    members.keySet().retainAll(window.members().stream().map(MemberWindow::endpoint).toList());
    for (MemberWindow member : window.members()) {
      testsWrites |= !member.canary().puts().isEmpty();
      members
          .computeIfAbsent(member.endpoint(), endpoint -> new Member(nowNanos))
          .add(member, nowNanos, ClientDeadlines.requestNanos(window.timing(member)));
    }
  }

  /**
   * Adds the WAL writes that hang now, because etcd counts an fsync only when it ends. Call it
   * after {@link #add}.
   */
  public synchronized void addHangs(WatchReport report) {
    for (Finding finding : report.findings()) {
      StallPeriod stall = finding.latestStall();
      if (stall == null
          || WalHang.unconfirmed(finding)
          || stall.to().isBefore(report.time().minus(LATENCY_SLOT))) {
        continue;
      }
      for (Member member : members.values()) {
        finding.evidence().stream()
            .filter(each -> member.name.equals(finding.member()))
            .filter(each -> each.key().equals(Measure.HANGING_SECONDS.key()))
            .forEach(each -> member.fsyncs.add(nowNanos, (float) (each.value() * 1e9)));
      }
    }
  }

  /** Returns whether any test write was sent. With {@code --no-writes} there are only reads. */
  public synchronized boolean testsWrites() {
    return testsWrites;
  }

  /** Returns the latencies of test writes, or of linearizable reads if there are no test writes. */
  public synchronized List<LatencySeries> requests() {
    return series(member -> testsWrites ? member.writes : member.reads);
  }

  /**
   * Returns each member's slowest WAL fsync per time slot, estimated from etcd's histogram. Up to
   * 16ms, it is rounded up to its bucket, as the p99 is.
   */
  public synchronized List<LatencySeries> fsyncs() {
    return series(member -> member.fsyncs);
  }

  private List<LatencySeries> series(Function<Member, PeakRing> ring) {
    return members.values().stream()
        .map(member -> new LatencySeries(member.name, points(ring.apply(member))))
        .sorted(Comparator.comparing(LatencySeries::member))
        .toList();
  }

  private List<Point> points(PeakRing ring) {
    float[] peaks = ring.peaks(nowNanos);
    List<Point> points = new ArrayList<>();
    for (int i = 0; i < peaks.length; i++) {
      if (peaks[i] > 0) {
        boolean failed = peaks[i] == FAILED || peaks[i] == UNREAD;
        Duration age = LATENCY_SLOT.multipliedBy(peaks.length - 1L - i);
        points.add(new Point(age, failed ? Double.NaN : peaks[i]));
      }
    }
    return points;
  }

  private static final class Member {

    final PeakRing writes = new PeakRing(LATENCY_SLOT, LATENCY_SPAN);
    final PeakRing reads = new PeakRing(LATENCY_SLOT, LATENCY_SPAN);
    final PeakRing fsyncs = new PeakRing(LATENCY_SLOT, LATENCY_SPAN);
    String name = "";

    /** The arrival time of the newest metrics that have been added. */
    private long metricsNanos;

    Member(long now) {
      metricsNanos = now - LATENCY_SPAN.toNanos();
    }

    void add(MemberWindow member, long now, long timeoutNanos) {
      name = member.name();
      // A learner rejects writes and linearizable reads by design.
      if (!member.learner()) {
        addRequests(writes, member.canary().puts(), now, timeoutNanos);
        addRequests(reads, member.canary().linearizable(), now, timeoutNanos);
      }
      for (Lookback.Step step :
          Lookback.steps(member, EtcdMetric.WAL_FSYNC, now, now - metricsNanos)) {
        double seconds = WalSyncs.longestSeconds(member, now, step);
        // Many calls share a fast bucket, so the estimate would be their mean, and below the p99.
        double bucket = step.events().quantileAtMost(1);
        fsyncs.add(
            step.toNanos(), (float) ((bucket <= WalSyncs.SLOW_SECONDS ? bucket : seconds) * 1e9));
        metricsNanos = step.toNanos();
      }
      if (!member.metrics().isEmpty() && !member.metrics().getLast().ok()) {
        fsyncs.add(member.metrics().getLast().endNanos(), UNREAD);
      }
    }

    /**
     * Adds request latencies. Adding the same result twice has no effect, because the ring keeps
     * only maximums.
     */
    private static void addRequests(
        PeakRing ring, List<ReadResult<Long>> results, long now, long timeoutNanos) {
      results.forEach(result -> ring.add(result.endNanos(), (float) result.nanos()));
      RequestWait.failed(results, now, timeoutNanos)
          .forEach(result -> ring.add(result.endNanos(), FAILED));
    }
  }
}
