package io.etcdprobe.core.watch.judge;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.member.Buckets;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.RaftReading;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.member.StatusReading;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.RequestWait;
import io.etcdprobe.core.watch.fact.WalSyncs;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Builds the report on each member. */
final class MemberReports {

  private static final int ENOUGH_FOR_P99 = 100;

  private static final Set<Cause> ABOUT_FSYNC =
      EnumSet.of(Cause.DISK_SLOW, Cause.DISK_STALL, Cause.MAINTENANCE, Cause.DEFRAGMENTATION);
  private static final Set<Measure> FSYNC_EVIDENCE =
      Set.of(Measure.P99_FSYNC_SECONDS, Measure.LONGEST_FSYNC_SECONDS, Measure.HANGING_SECONDS);

  private MemberReports() {}

  static MemberReport report(MemberWindow member, Facts facts, List<Finding> findings) {
    ClusterWindow window = facts.window();
    RaftReading raft = Lookback.fresh(member.raft(), window.nowNanos());
    StatusReading status = Lookback.last(member.status());
    MetricsReading metrics = Lookback.last(member.metrics());
    Map<String, Long> latencies = new LinkedHashMap<>();
    latency("serializable-read", member.canary().serializable(), latencies);
    latency("status", member.status(), latencies);
    fsync(member, latencies);
    reportedFsync(member, facts, findings)
        .ifPresent(nanos -> latencies.put(MemberReport.DISK, nanos));
    Map<String, String> errors = new LinkedHashMap<>();
    String endpoint = member.endpoint();
    error("raft-status", member.raft(), endpoint, errors);
    error("status", member.status(), endpoint, errors);
    error("metrics", member.metrics(), endpoint, errors);
    error("health", member.health(), endpoint, errors);
    Map.of("put", member.canary().puts(), "linearizable-read", member.canary().linearizable())
        .forEach((source, results) -> {
          long open = RequestWait.stillOpen(results, member, window);
          if (open > 0 && reachable(member, window.nowNanos())) {
            latencies.put(source, open);
          } else {
            latency(source, results, latencies);
            error(source, results, endpoint, errors);
          }
        });
    error("serializable-read", member.canary().serializable(), endpoint, errors);
    if (!member.diskSeen() && !member.metrics().isEmpty()) {
      String nothing = "its metrics lack " + EtcdMetric.WAL_FSYNC;
      errors.put(MemberReport.DISK, errors.getOrDefault("metrics", nothing));
    }

    String note =
        findings.stream()
            .filter(finding -> finding.member().equals(member.name()))
            .findFirst()
            .map(finding -> finding.cause().text())
            .orElse(null);
    return new MemberReport(
        member.name(),
        member.id(),
        member.endpoint(),
        role(member, raft),
        reachable(member, window.nowNanos()),
        status != null ? status.version() : metrics == null ? "" : metrics.serverVersion(),
        raft != null ? raft.term() : status == null ? 0 : status.term(),
        status != null
            ? status.dbBytes()
            : metrics == null ? 0 : bytes(metrics.value(EtcdMetric.DB_SIZE)),
        quota(metrics, status),
        latencies,
        errors,
        note,
        window.knownTiming(member),
        null);
  }

  static boolean reachable(MemberWindow member, long now) {
    return Lookback.fresh(member.raft(), now) != null
        || Lookback.fresh(member.status(), now) != null
        || Lookback.fresh(member.metrics(), now) != null;
  }

  private static long quota(@Nullable MetricsReading metrics, @Nullable StatusReading status) {
    if (metrics != null) {
      return bytes(metrics.value(EtcdMetric.QUOTA));
    }
    Long quota = status == null ? null : status.quotaBytes();
    return quota == null ? 0 : quota;
  }

  private static long bytes(double value) {
    return value > 0 ? (long) value : 0;
  }

  /**
   * Returns the highest severity of a member's findings as a number: 0 for none or info, 1 for
   * warning, 2 for critical.
   */
  static int worst(String name, List<Finding> findings) {
    int worst = 0;
    for (Finding finding : findings) {
      if (finding.member().equals(name)) {
        worst =
            Math.max(
                worst,
                switch (finding.severity()) {
                  case INFO -> 0;
                  case WARNING -> 1;
                  case CRITICAL -> 2;
                });
      }
    }
    return worst;
  }

  private static String role(MemberWindow member, @Nullable RaftReading raft) {
    if (raft == null) {
      return "unknown";
    }
    return switch (raft.state()) {
      case "StateLeader" -> "leader";
      case "StateCandidate", "StatePreCandidate" -> "candidate";
      case "StateFollower" -> member.learner() ? "learner" : "follower";
      default -> "unknown";
    };
  }

  /**
   * Adds the p99 of the recent fdatasyncs. A p99 needs at least 100 samples. If there are fewer
   * recent samples, this method uses all fdatasyncs since the etcd process started.
   */
  private static void fsync(MemberWindow member, Map<String, Long> latencies) {
    MetricsReading last = Lookback.last(member.metrics());
    MetricsReading first = null;
    for (ReadResult<MetricsReading> outcome : member.metrics()) {
      MetricsReading reading = outcome.answer();
      if (reading != null && last != null && reading.sameProcess(last)) {
        first = reading;
        break;
      }
    }
    Buckets syncs =
        first == null || last == null ? null : last.histogramGrowth(EtcdMetric.WAL_FSYNC, first);
    if (last != null && syncs != null && syncs.count() < ENOUGH_FOR_P99) {
      syncs = last.histogram(EtcdMetric.WAL_FSYNC);
      if (syncs != null && syncs.quantileAtMost(0.99) > WalSyncs.SLOW_SECONDS) {
        return; // This may be the past. The rules say whether the disk is slow now.
      }
    }
    if (syncs == null || syncs.count() < ENOUGH_FOR_P99) {
      return;
    }
    double p99 = syncs.quantileAtMost(0.99);
    if (p99 > 0 && Double.isFinite(p99)) {
      latencies.put(MemberReport.DISK, Math.round(p99 * 1e9));
    }
  }

  private static <T> void latency(
      String source, List<ReadResult<T>> outcomes, Map<String, Long> latencies) {
    if (!outcomes.isEmpty() && outcomes.getLast().ok()) {
      latencies.put(source, outcomes.getLast().nanos());
    }
  }

  /**
   * Adds the error of the latest request, if that request failed. The endpoint is removed from the
   * error text, because the report already shows it. This also gives the same error the same text
   * on every member.
   */
  private static <T> void error(
      String source, List<ReadResult<T>> outcomes, String endpoint, Map<String, String> errors) {
    if (outcomes.isEmpty() || outcomes.getLast().error() == null) {
      return;
    }
    errors.put(source, outcomes.getLast().error().textWithout(endpoint));
  }

  /**
   * Returns the fsync duration that the member's findings are based on, in nanoseconds. For a slow
   * disk, this is the p99. For a stall, it is the length of the stall.
   *
   * <p>A p99 over a longer period would hide both problems. A slow disk completes few fsyncs, so
   * the slow ones would be only a small share of all fsyncs.
   */
  private static OptionalLong reportedFsync(
      MemberWindow member, Facts facts, List<Finding> findings) {
    LongStream own =
        findings.stream()
            .filter(finding ->
                finding.member().equals(member.name()) && ABOUT_FSYNC.contains(finding.cause()))
            .mapToLong(finding -> finding.longestNanos(FSYNC_EVIDENCE))
            .filter(nanos -> nanos > 0);
    LongStream shared =
        facts.sharedStalls().recent().stream()
            .flatMap(meeting -> meeting.shares().stream())
            .filter(share -> share.member().is(member))
            .mapToLong(share -> share.stall().nanos());
    return LongStream.concat(own, shared).max();
  }
}
