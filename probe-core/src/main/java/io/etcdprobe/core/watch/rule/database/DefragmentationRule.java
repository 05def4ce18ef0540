package io.etcdprobe.core.watch.rule.database;

import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.WordList;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Defragmentation;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.rule.Rule;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reports a member that is defragmenting. The member rewrites its database while it holds the
 * store's locks. So it cannot serve reads or status requests, and cannot apply entries, until it
 * finishes (backend.go, defrag). Since etcd 3.5, health checks wait too. The member still serves
 * its metrics and {@code /debug/vars}, and the Raft loop still sends heartbeats.
 *
 * <p>Defragmentation is planned maintenance, not a fault. But the finding is a warning in two
 * cases. In the first case, the leader defragments long enough to trigger an election. All writes
 * are then confirmed late, and the leader's disk is busy with the new file. In the second case, two
 * voters defragment at once, so too few members are left for the clients.
 *
 * <p>If the defragmentation causes WAL stalls, the finding gets the severity of those stalls.
 */
public final class DefragmentationRule implements Rule {

  @Override
  public List<Suspicion> suspect(Facts facts) {
    ClusterWindow cluster = facts.window();
    List<MemberWindow> members = new ArrayList<>();
    List<Defragmentation> theirs = new ArrayList<>();
    for (MemberWindow member : cluster.members()) {
      Defragmentation latest = latest(member, facts);
      if (latest != null) {
        members.add(member);
        theirs.add(latest);
      }
    }
    List<Suspicion> suspicions = new ArrayList<>();
    for (int i = 0; i < members.size(); i++) {
      suspicions.add(suspicion(members.get(i), theirs.get(i), others(i, members, theirs), cluster));
    }
    return suspicions;
  }

  private static @Nullable Defragmentation latest(MemberWindow member, Facts facts) {
    List<Defragmentation> all = facts.of(member).defragmentations();
    // A defragmenting member still serves its metrics. If it doesn't, it has another problem.
    if (all.isEmpty() || Lookback.failures(member.metrics()) > 1) {
      return null;
    }
    Defragmentation last = all.getLast();
    long holds = last.underWay() ? 2 * Lookback.POLL_NANOS : Thresholds.FRESH_NANOS;
    return facts.window().nowNanos() - last.toNanos() <= holds ? last : null;
  }

  /**
   * Returns the other voters that defragment at the same time. Returns an empty list for a learner.
   */
  private static List<String> others(
      int own, List<MemberWindow> members, List<Defragmentation> theirs) {
    List<String> others = new ArrayList<>();
    for (int i = 0; i < members.size(); i++) {
      if (i != own
          && !members.get(own).learner()
          && !members.get(i).learner()
          && theirs.get(own).together(theirs.get(i))) {
        others.add(members.get(i).name());
      }
    }
    return others;
  }

  private static Suspicion suspicion(
      MemberWindow member,
      Defragmentation defragmentation,
      List<String> others,
      ClusterWindow cluster) {
    double risk = cluster.timing(member).leadershipAtRiskNanos() / 1e9;
    boolean leads = cluster.leads(member);
    double seconds = seconds(defragmentation, cluster);
    double longest = longestSync(member, defragmentation, cluster);
    boolean lasting = seconds > risk;
    Severity severity =
        leads
                && cluster.voters() > 1
                && longest >= cluster.knownTiming(member).surelyAtRiskNanos() / 1e9
            ? Severity.CRITICAL
            : (leads && lasting) || !others.isEmpty() ? Severity.WARNING : Severity.INFO;
    List<Evidence> evidence = new ArrayList<>();
    evidence.add(new Evidence("defragmentation_seconds", seconds, EtcdMetric.DEFRAG_INFLIGHT));
    MetricsReading metrics = Lookback.last(member.metrics());
    double bytes = metrics == null ? Double.NaN : metrics.value(EtcdMetric.DB_SIZE);
    if (bytes > 0) {
      evidence.add(new Evidence(Measure.DB_BYTES, bytes, EtcdMetric.DB_SIZE));
    }
    if (longest > 0) {
      evidence.add(new Evidence(Measure.LONGEST_FSYNC_SECONDS, longest, EtcdMetric.WAL_FSYNC));
    }
    return Suspicion.of(member, Cause.DEFRAGMENTATION, severity)
        .asUnrelatedToDisk()
        .text(
            what(defragmentation, seconds, bytes)
                + (leads && cluster.voters() > 1 ? " as the leader" : "")
                + (others.isEmpty() ? "" : ", at the same time as " + WordList.of(others))
                + (longest >= cluster.timing(member).lateHeartbeatNanos() / 1e9
                    ? ", with an fsync of " + ValueText.seconds(longest)
                    : "")
                + waiting(member, defragmentation, cluster))
        .evidence(evidence)
        .advice(
            Step.of(
                "Let it finish. Next time, "
                    + (cluster.voters() > 1
                        ? "defragment one member at a time, after moving its clients and the"
                            + " leadership to another member."
                        : "choose a quiet time, because it serves no requests meanwhile.")));
  }

  private static String what(Defragmentation defragmentation, double seconds, double bytes) {
    String database = bytes > 0 ? ValueText.bytes(bytes) : "its database";
    return defragmentation.underWay()
        ? "it has been defragmenting " + database + " for " + ValueText.seconds(seconds)
        : "it defragmented " + database + " in " + ValueText.seconds(seconds);
  }

  private static double seconds(Defragmentation defragmentation, ClusterWindow cluster) {
    double since = Math.max(0, cluster.nowNanos() - defragmentation.toNanos()) / 1e9;
    return defragmentation.seconds() + (defragmentation.underWay() ? since : 0);
  }

  /**
   * Returns how many seconds the longest WAL fdatasync took during the defragmentation. Returns 0
   * if no fdatasync was slow.
   */
  private static double longestSync(
      MemberWindow member, Defragmentation defragmentation, ClusterWindow cluster) {
    double late = cluster.timing(member).lateHeartbeatNanos() / 1e9;
    double longest = 0;
    for (Lookback.Step step :
        Lookback.slowSteps(
            member,
            EtcdMetric.WAL_FSYNC,
            cluster.nowNanos(),
            Thresholds.EVENT_WINDOW_NANOS,
            late)) {
      if (Defragmentation.overlaps(List.of(defragmentation), step, 0)) {
        longest =
            Math.max(
                longest, Lookback.slowest(member, EtcdMetric.WAL_FSYNC, cluster.nowNanos(), step));
      }
    }
    return longest;
  }

  /** Describes which types of requests were slow or timed out during the defragmentation. */
  private static String waiting(
      MemberWindow member, Defragmentation defragmentation, ClusterWindow cluster) {
    long late = cluster.timing(member).heartbeatNanos();
    List<String> waiting = new ArrayList<>();
    if (anyLate(member.canary().serializable(), defragmentation, cluster, late)
        || anyLate(member.canary().linearizable(), defragmentation, cluster, late)) {
      waiting.add("read");
    }
    if (anyLate(member.canary().puts(), defragmentation, cluster, late)) {
      waiting.add("write");
    }
    if (anyLate(member.status(), defragmentation, cluster, late)) {
      waiting.add("status");
    }
    if (anyLate(member.health(), defragmentation, cluster, late)) {
      waiting.add("health");
    }
    if (waiting.isEmpty()) {
      return "";
    }
    return ", blocking " + String.join("/", waiting) + " requests";
  }

  private static <T> boolean anyLate(
      List<ReadResult<T>> outcomes,
      Defragmentation defragmentation,
      ClusterWindow cluster,
      long late) {
    return Lookback.within(outcomes, cluster.nowNanos(), Lookback.POLL_NANOS).stream()
        .anyMatch(outcome ->
            defragmentation.fromNanos() - outcome.endNanos() <= 0
                && outcome.startNanos() - defragmentation.toNanos() <= 0
                && (outcome.nanos() >= late && (outcome.ok() || unanswered(outcome))));
  }

  private static <T> boolean unanswered(ReadResult<T> outcome) {
    ReadError error = outcome.error();
    return error != null && error.ofMember();
  }
}
