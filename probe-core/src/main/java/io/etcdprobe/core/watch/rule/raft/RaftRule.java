package io.etcdprobe.core.watch.rule.raft;

import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.RaftReading;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.ApplyHang;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.LaggingMembers;
import io.etcdprobe.core.watch.rule.Failover;
import io.etcdprobe.core.watch.rule.Rule;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Reports members that stop applying entries, lagging followers, and frequent leader changes.
 *
 * <p>etcd's own alert fires at four leader changes in 15 minutes (etcdHighNumberOfLeaderChanges in
 * the etcd mixin). A rolling restart causes up to one change per member, so a cluster of five or
 * seven members can exceed that count. This rule therefore allows one change before each restart.
 * Changes that were requested with move-leader do not count.
 */
public final class RaftRule implements Rule {

  /**
   * The time window of the alert etcdHighNumberOfLeaderChanges in the etcd mixin. {@code FLAPPING}
   * is the number of leader changes that triggers that alert.
   */
  private static final long FLAPPING_NANOS = 15 * 60 * Lookback.SECOND;

  private static final int FLAPPING = 4;

  /** A follower this far behind gets a snapshot instead of entries (SnapshotCatchUpEntries). */
  private static final long FAR_BEHIND = 5000;

  @Override
  public List<Suspicion> suspect(Facts facts) {
    ClusterWindow cluster = facts.window();
    List<Suspicion> suspicions = new ArrayList<>();
    cluster.leader().ifPresent(leader -> suspectFollowers(leader, facts, suspicions));
    for (MemberWindow member : cluster.members()) {
      long waiting = ApplyHang.nanos(facts.of(member), cluster);
      if (waiting >= Thresholds.LASTING_NANOS) {
        suspicions.add(appliesNothing(member, waiting, facts));
      } else if (!member.diskSeen() && hangsAlone(member, cluster)) {
        suspicions.add(readsTimeOut(member, facts));
      }
    }
    List<Long> ages =
        cluster.electionsNanos().stream()
            .map(change -> cluster.nowNanos() - change)
            .filter(age -> age <= FLAPPING_NANOS)
            .toList();
    int changes = ages.size();
    if (withoutHandovers(ages, cluster) >= FLAPPING) {
      suspicions.add(
          Suspicion.of(Finding.CLUSTER, Cause.LEADER_FLAPPING, Severity.WARNING)
              .text("the cluster elected a leader " + changes + " times in the last 15m")
              .evidence("leader_changes", changes, "raft term")

              // Wait, because the probe may still learn that the latest leader change was requested
              // with move-leader.
              .after(Thresholds.SETTLING_NANOS));
    }
    return suspicions;
  }

  private static Suspicion appliesNothing(MemberWindow member, long nanos, Facts facts) {
    long now = facts.window().nowNanos();
    boolean leads = facts.window().leads(member);
    boolean critical = leads && nanos >= Thresholds.SUSTAINED_NANOS;
    return Suspicion.of(member, Cause.RAFT_STUCK, critical ? Severity.CRITICAL : Severity.WARNING)
        .asMeasured()
        .text(
            "it has applied nothing for "
                + ValueText.nanos(nanos)
                + ", so "
                + (leads ? "all writes wait" : "its clients wait")
                + " for a hanging database commit or a very large request")
        .evidence("seconds_without_apply", nanos / 1e9, EtcdMetric.PROPOSALS_APPLIED)
        .advice(
            Step.concat(
                Cause.RAFT_STUCK.advice(member.name()),
                Failover.advice(member, facts, now - nanos, now)
                    .orElse(
                        List.of(
                            Step.of(
                                "Check the database's disk, which may not be the WAL's, and look"
                                    + " for requests that write or delete many keys at once.")))));
  }

  /**
   * Returns whether reads hang only on this follower. The follower must still report its Raft
   * state, and reads through another member must succeed.
   */
  private static boolean hangsAlone(MemberWindow member, ClusterWindow cluster) {
    long now = cluster.nowNanos();
    RaftReading raft = Lookback.fresh(member.raft(), now);
    long hanging = Lookback.timingOutNanos(member.canary().linearizable(), now);
    return raft != null
        && raft.hasLeader()
        && !raft.leads()
        && !member.learner()
        && hanging >= Thresholds.SUSTAINED_NANOS
        && cluster.members().stream()
            .filter(other -> !other.is(member) && !other.canary().linearizable().isEmpty())
            .anyMatch(other ->
                Lookback.reachedQuorum(other.canary().linearizable(), now)
                    && other.canary().linearizable().getLast().startNanos() - (now - hanging) > 0);
  }

  private static Suspicion readsTimeOut(MemberWindow member, Facts facts) {
    long now = facts.window().nowNanos();
    long nanos = Lookback.timingOutNanos(member.canary().linearizable(), now);
    double seconds = nanos / 1e9;
    return Suspicion.of(member, Cause.SLOW_REQUESTS, Severity.WARNING)
        .text(
            "reads through it have timed out for "
                + ValueText.seconds(seconds)
                + " while other members respond, so its disk may hang (no disk metrics)")
        .evidence(Measure.UNANSWERED_SECONDS, seconds, "KV.Range")
        .advice(
            Step.concat(
                Cause.SLOW_REQUESTS.advice(member.name()),
                Failover.advice(member, facts, now - nanos, now).orElse(List.of())));
  }

  /**
   * Counts the elections, apart from the last one before each member's start. A leader that shuts
   * down hands over, which looks like any election.
   *
   * @param ages how many nanoseconds ago each election was
   */
  private static int withoutHandovers(List<Long> ages, ClusterWindow cluster) {
    List<Long> left = new ArrayList<>(ages);
    for (MemberWindow member : cluster.members()) {
      ReadResult<MetricsReading> result =
          member.metrics().reversed().stream().filter(ReadResult::ok).findFirst().orElse(null);
      MetricsReading page = result == null ? null : result.answer();
      Long time = page == null ? null : page.serverSeconds();
      if (result != null && page != null && time != null) {
        double uptime =
            (time - page.value(EtcdMetric.PROCESS_START)) * Lookback.SECOND
                + (cluster.nowNanos() - result.endNanos());
        left.stream()
            .filter(age -> age >= uptime - Thresholds.FRESH_NANOS)
            .min(Long::compare)
            .ifPresent(left::remove);
      }
    }
    return left.size();
  }

  private static void suspectFollowers(
      MemberWindow leader, Facts facts, List<Suspicion> suspicions) {
    ClusterWindow cluster = facts.window();
    RaftReading raft = Lookback.fresh(leader.raft(), cluster.nowNanos());
    if (raft == null) {
      return;
    }
    for (MemberWindow member : cluster.members()) {
      Long match = raft.match().get(member.id());
      long behind = match == null ? 0 : raft.commit() - match;
      long late = LaggingMembers.lateNanos(leader, member, cluster);
      boolean tooLate = late >= Thresholds.WRITES_WITHIN_NANOS;
      boolean many = behind >= Thresholds.LAGGING_ENTRIES && keepsLagging(leader, member);
      if (!member.is(leader) && (many || tooLate)) {
        suspicions.add(
            Suspicion.of(
                    member,
                    Cause.FOLLOWER_LAGGING,
                    behind >= FAR_BEHIND || tooLate ? Severity.WARNING : Severity.INFO)
                .text(
                    "it is %s entries%s behind the leader"
                        .formatted(behind, tooLate ? " and " + ValueText.nanos(late) : ""))
                .evidence("entries_behind", behind, "/debug/vars raft.status")
                .advice(
                    Step.concat(
                        Cause.FOLLOWER_LAGGING.advice(member.name()),
                        List.of(lookAtLink(leader, member, cluster))))
                .after(Thresholds.LASTING_NANOS));
      }
    }
  }

  /** A narrow link still delivers some entries, and a stuck connection delivers none. */
  private static Step lookAtLink(MemberWindow leader, MemberWindow member, ClusterWindow cluster) {
    long positions =
        Lookback.within(leader.raft(), cluster.nowNanos(), Thresholds.WRITES_WITHIN_NANOS).stream()
            .flatMap(each -> Stream.ofNullable(each.answer()))
            .map(raft -> raft.match().getOrDefault(member.id(), 0L))
            .distinct()
            .count();
    return positions > 1
        ? Step.check("See whether the link is too narrow", leader.name())
        : Step.check("See whether the leader's connections to it are stuck", leader.name());
  }

  /**
   * Returns whether a follower keeps lagging. Two conditions must hold. The leader's last three
   * responses show the follower many entries behind. And the follower still lacks entries that were
   * committed a second ago.
   *
   * <p>The number of entries alone proves nothing. At thousands of writes per second, many entries
   * are always on their way to a distant follower.
   */
  private static boolean keepsLagging(MemberWindow leader, MemberWindow member) {
    ReadResult<RaftReading> latest = leader.raft().getLast();
    Long written = null;
    boolean lacks = false;
    int behind = 0;
    for (ReadResult<RaftReading> outcome : leader.raft().reversed()) {
      RaftReading raft = outcome.answer();
      Long match = raft == null ? null : raft.match().get(member.id());
      if (raft == null || match == null || raft.commit() - match < Thresholds.LAGGING_ENTRIES) {
        return false;
      }
      written = written == null ? match : written;
      behind++;
      boolean earlier = latest.endNanos() - outcome.endNanos() >= Lookback.SECOND;
      lacks |= earlier && raft.commit() > written;
      if (behind >= 3 && earlier) {
        return lacks;
      }
    }
    return false;
  }
}
