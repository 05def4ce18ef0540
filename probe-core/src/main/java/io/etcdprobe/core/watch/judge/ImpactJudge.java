package io.etcdprobe.core.watch.judge;

import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.timing.ClientDeadlines;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Impact;
import io.etcdprobe.core.finding.Impact.Effect;
import io.etcdprobe.core.finding.Impact.LocalApiServer;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.ApiServer;
import io.etcdprobe.core.member.RaftReading;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.MemberFacts;
import io.etcdprobe.core.watch.fact.RequestWait;
import io.etcdprobe.core.watch.judge.Evaluation.Explained;
import io.etcdprobe.core.watch.judge.Evaluation.Fired;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Determines how a problem affects etcd's clients. The diagnosis rules only find a problem and rate
 * its risk. This class determines the effect on clients, and raises the severity if clients are
 * already affected.
 */
final class ImpactJudge {

  private final Facts facts;
  private final ClusterWindow cluster;
  private final Cause cause;

  /**
   * The affected member. Null if the problem affects the whole cluster or the member is not
   * watched.
   */
  private final @Nullable MemberWindow member;

  private ImpactJudge(String name, Cause cause, Facts facts) {
    this.facts = facts;
    this.cluster = facts.window();
    this.cause = cause;

    this.member =
        cluster.members().stream()
            .filter(each -> each.name().equals(name))
            .findFirst()
            .orElse(null);
  }

  /**
   * Returns the suspicions that are not hidden, with their final severities. A warning that hides
   * something critical becomes critical.
   */
  static List<Suspicion> shown(List<Fired> fired, Facts facts) {
    Set<Suspicion> critical =
        fired.stream()
            .map(Fired::suspicion)
            .filter(each -> severity(each, facts) == Severity.CRITICAL)
            .collect(Collectors.toCollection(HashSet::new));
    for (boolean grew = true; grew; ) {
      grew =
          critical.addAll(
              fired.stream()
                  .filter(each -> critical.contains(each.suspicion()))
                  .flatMap(each -> Stream.ofNullable(each.explained()))
                  .map(Explained::by)
                  .toList());
    }
    return fired.stream()
        .filter(each -> each.explained() == null)
        .map(Fired::suspicion)
        .map(each ->
            critical.contains(each) && severity(each, facts) != Severity.INFO
                ? each.withSeverity(Severity.CRITICAL)
                : rate(each, facts))
        .toList();
  }

  /** Returns the severity that a suspicion has by itself, with its effect on clients. */
  static Severity severity(Suspicion suspicion, Facts facts) {
    return escalate(suspicion, facts).severity();
  }

  /**
   * Returns the suspected problem, with a higher severity if the observed impact on the member's
   * clients is more severe than the problem itself.
   */
  private static Suspicion escalate(Suspicion suspicion, Facts facts) {
    // Don't raise the severity of an INFO problem. Its evidence is too weak to prove that it caused
    // the impact on clients. A defragmentation is an exception, because etcd itself reports it.
    if (suspicion.severity() == Severity.INFO && suspicion.cause() != Cause.DEFRAGMENTATION) {
      return suspicion;
    }
    Severity damage = new ImpactJudge(suspicion.member(), suspicion.cause(), facts).damage();
    return damage.above(suspicion.severity()) ? suspicion.withSeverity(damage) : suspicion;
  }

  /**
   * Returns a problem that no other one explains, with its final severity. Whatever its cause, a
   * delay is critical once requests have waited for so long that controllers lose their leases.
   */
  static Suspicion rate(Suspicion shown, Facts facts) {
    ImpactJudge judge = new ImpactJudge(shown.member(), shown.cause(), facts);
    // While the whole cluster stalls, the wait has a finding of its own.
    boolean leasesExpire =
        judge.waitNanos() >= ClientDeadlines.LEASE_NANOS && !judge.clusterStalls();
    return leasesExpire && shown.severity() == Severity.WARNING && shown.cause().delays()
        ? shown.withSeverity(Severity.CRITICAL)
        : escalate(shown, facts);
  }

  /** Returns the finding with its current or expected impact on clients. */
  static Finding describe(Finding finding, Facts facts) {
    ImpactJudge judge = new ImpactJudge(finding.member(), finding.cause(), facts);
    return finding
        .withImpact(judge.impact(finding.severity()))
        .withAdvice(Step.concat(finding.advice(), judge.relief()));
  }

  /** API servers keep using an external member that is cut off, but not one that is down. */
  private List<Step> relief() {
    if (cause != Cause.NETWORK_PARTITION
        || member == null
        || !facts.of(member).cutOff()
        || !facts.hasQuorumWithout(member)
        || !facts.servesKubernetes()
        || facts.apiServers().all().stream().anyMatch(server -> server.memberId() != null)) {
      return List.of();
    }
    String text =
        "If the API servers list all members, their requests to %s wait until you stop it."
            .formatted(Step.name(member.name()));
    return List.of(Step.of(text).as(Step.Action.STOP).on(member.name()));
  }

  private Severity damage() {
    if (member == null) {
      return Severity.INFO;
    }
    if (cause == Cause.MEMBER_DOWN && hasApiServer()) {
      // The API server on this node cannot fail over to another member.
      return RequestWait.severity(Lookback.failing(member.raft(), cluster.nowNanos()));
    }
    if (!blocksRequests()) {
      return Severity.INFO;
    }
    if (cause != Cause.DEFRAGMENTATION && lostElection()) {
      return Severity.CRITICAL;
    }
    // While the whole cluster stalls, requests wait even at healthy followers. So this wait does
    // not raise the severity of a follower's problem.
    return clusterStalls() && !member.name().equals(cluster.leaderName())
        ? Severity.INFO
        // A member that defragments takes entries from Raft, but serves no request.
        : cause == Cause.DEFRAGMENTATION
            ? RequestWait.severity(waitNanos())
            : RequestWait.severity(facts.of(member), cluster.nowNanos());
  }

  private boolean blocksRequests() {
    return cause.affectsAllMembers() || cause == Cause.NETWORK_PARTITION;
  }

  private boolean clusterStalls() {
    return RequestWait.severity(facts.commitStallNanos()) != Severity.INFO;
  }

  private long waitNanos() {
    if (member != null) {
      return facts.of(member).waitNanos();
    }
    return cause == Cause.SLOW_REQUESTS
        ? facts.members().stream().mapToLong(MemberFacts::waitNanos).max().orElse(0)
        : 0;
  }

  private boolean hasLeader() {
    RaftReading raft = member == null ? null : Lookback.fresh(member.raft(), cluster.nowNanos());
    return raft != null && raft.hasLeader();
  }

  private boolean hasApiServer() {
    return member != null && facts.apiServers().on(member).isPresent();
  }

  /** Returns whether the member was the leader when a recent election began, and kept running. */
  private boolean lostElection() {
    MemberWindow own = member;
    // Operators move the leadership away from a slow disk, and the proof of that arrives later.
    long proof = cause == Cause.DISK_SLOW ? Thresholds.SETTLING_NANOS : 0;
    return own != null
        && cluster.electionsNanos().stream()
            .filter(election -> cluster.nowNanos() - election <= Thresholds.EVENT_WINDOW_NANOS)
            .filter(election -> cluster.nowNanos() - election >= proof)
            .filter(election -> !exitedAt(own, election))
            .anyMatch(election -> own.ledBetween(election - Thresholds.FRESH_NANOS, election - 1));
  }

  /**
   * Returns whether a member's exit explains an election. A leader that shuts down closes its
   * client ports and hands over, which looks like any election.
   */
  private boolean exitedAt(MemberWindow leader, long election) {
    // A firewall can refuse connections too.
    return cause != Cause.NETWORK_PARTITION
        && leader.raft().stream()
            .filter(each -> Math.abs(each.startNanos() - election) <= Thresholds.LASTING_NANOS)
            .map(ReadResult::error)
            .anyMatch(error -> error != null && error.kind() == ReadError.Kind.REFUSED);
  }

  private Impact impact(Severity severity) {
    Effect effect =
        switch (cause) {
          case WRITES_STALLED,
              SHARED_STALL,
              DISK_SLOW,
              DISK_STALL,
              CPU_STARVED,
              UNRESPONSIVE,
              NETWORK_SLOW,
              NETWORK_LOSS,
              SLOW_REQUESTS,
              NETWORK_MTU,
              NETWORK_PARTITION,
              RAFT_STUCK,
              FOLLOWER_LAGGING,
              OVERLOAD,
              REQUESTS_FAIL,
              CLIENT_LOAD,
              DEFRAGMENTATION,
              COMPACTION,
              MAINTENANCE ->
              severity == Severity.INFO ? latency() : delay();
          case MEMBER_DOWN, NOT_SERVING, NOT_STARTED, ADDRESS_MISMATCH -> redundancy();
          case CERTIFICATE ->
              severity != Severity.CRITICAL && hasLeader() ? Effect.IMPLIED : redundancy();
          case NAME_LOOKUP ->
              member != null && facts.of(member).unresponsive() ? redundancy() : Effect.IMPLIED;
          default -> Effect.IMPLIED;
        };
    long nanos =
        switch (effect) {
          case NO_COMMITS -> facts.commitStallNanos();
          case REQUESTS_WAIT -> waitNanos();
          case MEMBER_DELAYS, LEADER_DELAYS, CLUSTER_DELAYS -> writeNanos();
          default -> 0;
        };
    return new Impact(
        effect,
        nanos,
        apiServer(),
        facts.servesKubernetes(),
        requestTimeoutNanos(),
        facts.servesPatroni());
  }

  private Effect delay() {
    if (clusterStalls()) {
      return Effect.NO_COMMITS;
    }
    if (RequestWait.severity(waitNanos()) != Severity.INFO) {
      return Effect.REQUESTS_WAIT;
    }
    if (blocksRequests() && lostElection()) {
      return Effect.LEADERSHIP_LOST;
    }
    if (member != null
        && (facts.of(member).unresponsive()
            || (cause == Cause.NETWORK_PARTITION && facts.of(member).unreachable() != null))) {
      return Effect.NO_RESPONSE;
    }
    // The median write latency does not show individual stalls.
    return cause == Cause.DISK_STALL ? Effect.STALLS : latency();
  }

  private Effect latency() {
    if (member == null) {
      return Effect.CLUSTER_DELAYS;
    }
    boolean all =
        member.name().equals(cluster.leaderName())
            && cluster.voters() > 1
            && cause.affectsAllMembers()
            && cause != Cause.DEFRAGMENTATION;
    return all ? Effect.LEADER_DELAYS : Effect.MEMBER_DELAYS;
  }

  /** Returns the median time of the recent test writes that succeeded; 0 if there are none. */
  private long writeNanos() {
    List<MemberWindow> members = member == null ? cluster.members() : List.of(member);
    return Lookback.median(
        members.stream()
            .flatMap(each ->
                Lookback.within(each.canary().puts(), cluster.nowNanos(), Thresholds.FRESH_NANOS)
                    .stream())
            .filter(ReadResult::ok)
            .toList());
  }

  private long requestTimeoutNanos() {
    MemberWindow any =
        member != null || cluster.members().isEmpty() ? member : cluster.members().getFirst();
    return ClientDeadlines.requestNanos(
        any == null ? cluster.otherwise().timing() : cluster.timing(any));
  }

  private LocalApiServer apiServer() {
    if (member == null || !hasApiServer()) {
      return LocalApiServer.NONE;
    }
    if ((cause == Cause.MEMBER_DOWN || cause == Cause.NOT_SERVING)
        && facts.apiServers().onlyOn(member)) {
      return LocalApiServer.ONLY_ONE;
    }
    return facts.apiServers().on(member).filter(ApiServer::alive).isPresent()
        ? LocalApiServer.ALIVE
        : LocalApiServer.EXPIRED;
  }

  private Effect redundancy() {
    // A finding stays open for some seconds after its member is back.
    if (cause == Cause.MEMBER_DOWN
        && member != null
        && Lookback.fresh(member.raft(), cluster.nowNanos()) != null
        && Lookback.failures(member.raft()) == 0) {
      return Effect.MEMBER_BACK;
    }
    // A member that is starting responds, but is no spare yet.
    int absent = member == null || member.learner() ? 0 : 1;
    int margin =
        Math.min(
            facts.quorum().margin(),
            Math.max(0, facts.quorum().voters() - absent - facts.quorum().needed()));
    if (facts.quorum().serving() == 0 && !facts.quorum().known() && cluster.members().size() == 1) {
      return Effect.CLUSTER_UNKNOWN;
    }
    if (facts.quorum().serving() == 0 && !facts.majorityRefuses()) {
      return Effect.NONE_SERVING;
    }
    if (!facts.quorum().known()) {
      return Effect.QUORUM_UNKNOWN;
    }
    if (margin == 0 && clusterStalls()) {
      return Effect.NO_COMMITS;
    }
    // Members that respond are no quorum if they cannot elect a leader.
    boolean leaderless =
        cluster.leader().isEmpty()
            && facts.members().stream().filter(MemberFacts::leaderless).count()
                >= facts.quorum().serving();
    return margin < 0 || leaderless
        ? Effect.QUORUM_LOST
        : margin == 0 ? Effect.NO_SPARE_MEMBER : Effect.SPARE_MEMBER;
  }
}
