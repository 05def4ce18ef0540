package io.etcdprobe.core.watch.rule.database;

import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.WordList;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.Buckets;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.RaftReading;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.rule.Rule;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reports maintenance that takes time but is not a fault. Without this report, its effects would
 * look like faults. The rule covers database snapshots sent between members (rafthttp/metrics.go,
 * etcdserver/metrics.go), long compactions (mvcc/metrics.go), and restored or replaced data.
 *
 * <p>Most clusters are compacted every five minutes without any harm. So a compaction is reported
 * only if it is long. The threshold is the stall length that can trigger an election.
 *
 * <p>Two histograms show a compaction. The histogram of compaction pauses grows while the
 * compaction runs. The histogram of total durations grows when it ends.
 */
public final class MaintenanceRule implements Rule {

  /**
   * How far back to look for maintenance. The period covers two polling intervals plus 5s, because
   * maintenance is still reported for 5s after it was seen.
   */
  private static final long WINDOW_NANOS = 2 * Lookback.POLL_NANOS + Thresholds.FRESH_NANOS;

  private static final double MILLIS = 1e3;

  @Override
  public List<Suspicion> suspect(Facts facts) {
    ClusterWindow cluster = facts.window();
    List<Suspicion> suspicions = new ArrayList<>();
    List<MemberWindow> replaced = new ArrayList<>();
    for (MemberWindow member : cluster.members()) {
      List<String> works = new ArrayList<>();
      List<Evidence> evidence = new ArrayList<>();
      snapshots(member, cluster, works, evidence);
      compaction(member, cluster, works, evidence);
      if (!works.isEmpty()) {
        suspicions.add(
            suspicion(
                member.name(),
                String.join(", and ", works),
                evidence,
                "Wait for it to finish. The member may be slow until then."));
      }
      blocking(member, cluster).ifPresent(suspicions::add);
      if (termFell(member) != null) {
        replaced.add(member);
      }
    }
    restored(replaced, cluster, suspicions);
    return suspicions;
  }

  /** Suspects a compaction if it locked the database for most of the time that a write waited. */
  private static Optional<Suspicion> blocking(MemberWindow member, ClusterWindow cluster) {
    long now = cluster.nowNanos();
    for (ReadResult<?> put :
        Lookback.within(member.canary().puts(), now, Thresholds.EVENT_WINDOW_NANOS).reversed()) {
      if (put.nanos() < cluster.timing(member).leadershipAtRiskNanos()) {
        continue;
      }
      // etcd counts a batch when it ends, so it began before its step.
      double locked =
          Lookback.steps(member, EtcdMetric.COMPACTION_PAUSE, now, WINDOW_NANOS).stream()
              .filter(step -> step.toNanos() - put.startNanos() > 0)
              .filter(step -> step.fromNanos() - put.endNanos() < step.events().sum() * 1e6)
              .mapToDouble(step -> step.events().sum() / MILLIS)
              .sum();
      if (2e9 * locked > put.nanos()) {
        return Optional.of(
            Suspicion.of(member, Cause.COMPACTION, Severity.WARNING)
                .text(
                    "a compaction locked the database for %s, and a write waited for %s"
                        .formatted(ValueText.seconds(locked), ValueText.nanos(put.nanos())))
                .evidence("compaction_pause_seconds", locked, EtcdMetric.COMPACTION_PAUSE));
      }
    }
    return Optional.empty();
  }

  private static void snapshots(
      MemberWindow member, ClusterWindow cluster, List<String> works, List<Evidence> evidence) {
    List<MetricsReading> readings =
        Lookback.responses(member.metrics(), cluster.nowNanos(), WINDOW_NANOS);
    if (readings.isEmpty() || Lookback.failures(member.metrics()) > 1) {
      return;
    }
    MetricsReading now = readings.getLast();
    MetricsReading shortly = before(member, cluster, now);
    Set<String> to = peers(now, shortly, EtcdMetric.SNAPSHOT_SENDING, EtcdMetric.SNAPSHOT_SENT);
    Set<String> from =
        peers(now, shortly, EtcdMetric.SNAPSHOT_RECEIVING, EtcdMetric.SNAPSHOT_RECEIVED);
    if (!to.isEmpty()) {
      double bytes = now.value(EtcdMetric.DB_SIZE);
      String size = bytes > 0 ? " (" + ValueText.bytes(bytes) + ")" : "";
      works.add("it is sending a snapshot to " + names(to, cluster) + size);
      evidence.add(new Evidence(Measure.SNAPSHOTS_SENT_TO, to.size(), EtcdMetric.SNAPSHOT_SENDING));
    }
    if (!from.isEmpty()) {
      works.add("it is receiving a snapshot from " + names(from, cluster));
      evidence.add(
          new Evidence(Measure.SNAPSHOTS_TAKEN_FROM, from.size(), EtcdMetric.SNAPSHOT_RECEIVING));
    }
    if (now.value(EtcdMetric.SNAPSHOT_APPLYING) >= 1) {
      works.add("it is replacing its database with a snapshot");
      evidence.add(new Evidence(Measure.SNAPSHOTS_APPLIED, 1, EtcdMetric.SNAPSHOT_APPLYING));
    }
  }

  /**
   * Returns an earlier metrics response to compare with {@code now}. It is the latest response that
   * is more than 5s old. If there is no such response, the oldest one is returned. Responses from
   * before an etcd restart are ignored.
   */
  private static MetricsReading before(
      MemberWindow member, ClusterWindow cluster, MetricsReading now) {
    MetricsReading before = now;
    for (ReadResult<MetricsReading> outcome : member.metrics().reversed()) {
      MetricsReading reading = outcome.answer();
      if (reading == null) {
        continue;
      }
      if (!reading.sameProcess(now)) {
        return before;
      }
      before = reading;
      if (cluster.nowNanos() - outcome.endNanos() > Thresholds.FRESH_NANOS) {
        return before;
      }
    }
    return before;
  }

  /**
   * Returns the peers that take part in a snapshot transfer. A transfer counts if it is still in
   * progress, or if it finished between {@code then} and {@code now}.
   */
  private static Set<String> peers(
      MetricsReading now, MetricsReading then, String inflight, String ended) {
    Set<String> peers = new HashSet<>();
    now.byLabel(inflight).forEach((peer, n) -> add(peers, peer, n));
    now.growthByLabel(ended, then).forEach((peer, n) -> add(peers, peer, n));
    return peers;
  }

  private static void add(Set<String> peers, String peer, double count) {
    if (count > 0) {
      peers.add(peer);
    }
  }

  private static String names(Set<String> ids, ClusterWindow cluster) {
    return WordList.of(ids.stream().map(cluster::displayName).sorted().toList());
  }

  private static void compaction(
      MemberWindow member, ClusterWindow cluster, List<String> works, List<Evidence> evidence) {
    List<MetricsReading> readings =
        Lookback.responses(member.metrics(), cluster.nowNanos(), WINDOW_NANOS);
    if (readings.isEmpty()
        || (unchanged(readings, EtcdMetric.COMPACTION)
            && unchanged(readings, EtcdMetric.COMPACTION_PAUSE))) {
      return;
    }
    double enough = cluster.timing(member).leadershipAtRiskNanos() / 1e9;
    double ended = 0;
    long since = 0;
    long until = 0;
    for (Lookback.Step step :
        Lookback.steps(member, EtcdMetric.COMPACTION, cluster.nowNanos(), WINDOW_NANOS)) {
      if (step.events().count() > 0) {
        since = 0;
        boolean recent = cluster.nowNanos() - step.toNanos() <= Thresholds.FRESH_NANOS;
        ended = recent ? Math.max(ended, step.events().mean() / MILLIS) : ended;
      } else if (paused(member, step)) {
        since = since == 0 ? step.toNanos() : since;
        until = step.toNanos();
      }
    }
    double goingOn = since == 0 ? 0 : (until - since) / 1e9;
    boolean going = goingOn >= enough && cluster.nowNanos() - until <= Thresholds.FRESH_NANOS;
    if (going || ended >= enough) {
      works.add(
          going
              ? "it has been compacting its database for " + ValueText.seconds(goingOn)
              : "it compacted its database in " + ValueText.seconds(ended));
      evidence.add(
          new Evidence(Measure.COMPACTION_SECONDS, going ? goingOn : ended, EtcdMetric.COMPACTION));
    }
  }

  /**
   * Returns whether a histogram has no new events, which is the usual case. Returns false if that
   * is unknown.
   */
  private static boolean unchanged(List<MetricsReading> readings, String family) {
    Buckets events = readings.getLast().histogramGrowth(family, readings.getFirst());
    return events != null && events.count() == 0;
  }

  /**
   * Returns whether a compaction ran during a polling interval. A running compaction adds an event
   * to etcd's pause histogram after each batch of keys.
   */
  private static boolean paused(MemberWindow member, Lookback.Step step) {
    Buckets before = null;
    for (ReadResult<MetricsReading> outcome : member.metrics()) {
      MetricsReading reading = outcome.answer();
      Buckets pauses = reading == null ? null : reading.histogram(EtcdMetric.COMPACTION_PAUSE);
      if (pauses != null && outcome.startNanos() == step.fromNanos()) {
        before = pauses;
      } else if (pauses != null && before != null && outcome.endNanos() == step.toNanos()) {
        return pauses.since(before).count() > 0;
      }
    }
    return false;
  }

  /**
   * Returns the highest earlier Raft term if the member's term has decreased since then. Returns
   * null otherwise.
   */
  private static @Nullable Long termFell(MemberWindow member) {
    RaftReading last = Lookback.last(member.raft());
    if (last == null) {
      return null;
    }
    long highest = last.term();
    for (ReadResult<RaftReading> outcome : member.raft()) {
      RaftReading raft = outcome.answer();
      highest = raft == null ? highest : Math.max(highest, raft.term());
    }
    return highest > last.term() ? highest : null;
  }

  /**
   * Reports a restored cluster or a member with replaced data. A Raft term never decreases, so a
   * lower term means that the data was replaced.
   */
  private static void restored(
      List<MemberWindow> replaced, ClusterWindow cluster, List<Suspicion> suspicions) {
    boolean all = replaced.size() > 1 && replaced.size() >= cluster.quorum();
    boolean alone = replaced.size() == 1 && cluster.voters() == 1;
    if (all || alone) {
      MemberWindow member = replaced.getFirst();
      suspicions.add(
          suspicion(
              Finding.CLUSTER,
              terms(member) + ", so the cluster was restored from a snapshot or recreated",
              evidence(member),
              "Check that all members belong to the new cluster, and restart the clients that watch"
                  + " or cache keys."));
      return;
    }
    for (MemberWindow member : replaced) {
      suspicions.add(
          suspicion(
              member.name(),
              terms(member) + ", so its data was replaced",
              evidence(member),
              "Check its data directory. Unless someone restored it, the member now belongs to a"
                  + " different cluster."));
    }
  }

  private static String terms(MemberWindow member) {
    return "the term fell from " + termFell(member) + " to " + term(member);
  }

  private static long term(MemberWindow member) {
    RaftReading last = Lookback.last(member.raft());
    return last == null ? 0 : last.term();
  }

  private static List<Evidence> evidence(MemberWindow member) {
    Long highest = termFell(member);
    String source = "/debug/vars raft.status";
    return List.of(
        new Evidence("term", term(member), source),
        new Evidence(Measure.TERM_BEFORE, highest == null ? 0 : highest, source));
  }

  private static Suspicion suspicion(
      String member, String text, List<Evidence> evidence, String advice) {
    return Suspicion.of(member, Cause.MAINTENANCE, Severity.INFO)
        .text(text)
        .evidence(evidence)
        .advice(Step.of(advice));
  }
}
