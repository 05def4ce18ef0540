package io.etcdprobe.core.watch.rule.network;

import io.etcdprobe.core.common.quorum.Majority;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.WordList;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Remedies;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.Climb;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.PathState;
import io.etcdprobe.core.watch.fact.PathTraffic;
import io.etcdprobe.core.watch.fact.PeerReachability;
import io.etcdprobe.core.watch.fact.Reach;
import io.etcdprobe.core.watch.rule.ClimbSteps;
import io.etcdprobe.core.watch.rule.ClusterSteps;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A link from the local member to a peer, according to the kernel's TCP statistics. etcd itself
 * reports few network problems, and reports them late. The reason is that its peer connections have
 * no timeouts in versions 3.5.0 to 3.7.1. etcd notices a partitioned peer only after minutes. It
 * never notices a path that drops large packets (see
 * docs/decisions/0025-kernel-statistics-for-peer-connections.md).
 */
record KernelLink(MemberWindow local, PathState state, Facts facts) implements Link {
  /** Chance and a different mix of traffic make the same loss look up to this many times lower. */
  private static final int SIMILAR_LOSS = 10;

  /**
   * A link that lost nothing is clear of a loss that would have cost it this many packets. If it
   * lost one, the loss must have cost it two more. By the Poisson distribution, both are wrong in
   * 2%.
   */
  private static final int EXPECTED_LOSSES = 4;

  /** Returns the links, lossy ones first, because heavy loss can look like any other fault. */
  static List<KernelLink> all(Facts facts) {
    return facts.members().stream()
        .flatMap(local ->
            local.paths().stream().map(state -> new KernelLink(local.member(), state, facts)))
        .sorted(
            Comparator.comparing((KernelLink each) -> !each.is(PathState.Fault.LOSES))
                .thenComparing(each -> each.is(PathState.Fault.LOSES_FEW))
                .thenComparingLong(each -> -each.state.path().roundTripNanos()))
        .toList();
  }

  boolean is(PathState.Fault fault) {
    return state.fault() == fault;
  }

  @Override
  public List<String> ends() {
    return List.of(local.name(), facts.window().displayName(state.path().peer()));
  }

  @Override
  public boolean faulty() {
    return !is(PathState.Fault.NONE) && !is(PathState.Fault.MUTE) && !is(PathState.Fault.BACKOFF);
  }

  @Override
  public boolean healthy() {
    // Without disk metrics, slow reads are reported without a cause, which a good link does not
    // refute.
    return !faulty()
        && facts.window().disksUnseen().isEmpty()
        && state.clear(facts.window().timing(local).heartbeatNanos());
  }

  @Override
  public Match compare(Link faulty) {
    if (!(faulty instanceof KernelLink other)) {
      return healthy() ? Match.CLEAR : Match.UNKNOWN;
    }
    if (is(other.state.fault()) && !is(PathState.Fault.FAR)) {
      return Match.SAME;
    }
    return switch (other.state.fault()) {
      case LOSES, LOSES_FEW ->
          state.path().dead() ? Match.UNKNOWN : compareLoss(other.state.loss().share());
      case FAR ->
          is(PathState.Fault.HOLE) || is(PathState.Fault.CUT)
              ? Match.UNKNOWN
              : compareDelay(other.state.path().roundTripNanos());
      case SPIKES -> state.path().traffic().spikeNanos() > 0 ? Match.SAME : compareOutage();
      case INTERRUPTED ->
          state.path().timedOut() && !state.path().dead() ? Match.SAME : compareOutage();
      default -> compareOutage();
    };
  }

  private Match compareLoss(double share) {
    PathTraffic.Loss own = state.loss();
    if (own.lost() > 1 && own.share() >= share / SIMILAR_LOSS) {
      return Match.SAME;
    }
    return own.sent() * share >= EXPECTED_LOSSES + 2 * own.lost() ? Match.CLEAR : Match.UNKNOWN;
  }

  private Match compareDelay(long nanos) {
    List<Long> trips = state.path().traffic().roundTrips();
    if (trips.isEmpty()) {
      return Match.UNKNOWN;
    }
    // The latest one shows a change before the median does.
    long usual = Math.max(trips.getLast(), state.path().roundTripNanos());
    return 2 * Math.max(usual, state.path().traffic().spikeNanos()) >= nanos
        ? Match.SAME
        : Match.CLEAR;
  }

  private Match compareOutage() {
    // Heavy loss can silence one link before another has carried enough packets to prove it.
    boolean lossPending =
        !faulty()
            && state.loss().lost() >= Thresholds.MANY_EVENTS
            && state.loss().share() >= PathState.HEAVY_LOSS;
    if (state.cutPending() || lossPending || is(PathState.Fault.INTERRUPTED)) {
      return Match.SAME;
    }
    return state.path().roundTripNanos() > 0 && state.path().stuck(1).isEmpty()
        ? Match.CLEAR
        : Match.UNKNOWN;
  }

  @Override
  public boolean locates(String member) {
    return member.equals(local.name())
        && (isolated() || state.losesHere() || device().filter(OwnInterface::wentDown).isPresent());
  }

  private boolean isolated() {
    return is(PathState.Fault.CUT) && facts.isolated().isPresent();
  }

  private Optional<OwnInterface> device() {
    return OwnInterface.of(local, facts.window().nowNanos());
  }

  @Override
  public Suspicion describe(Blame blame) {
    Suspicion found = locate(blame);
    // A wrong route of this node comes first, whichever member seems to be at fault.
    List<Step> detour =
        Reach.peer(state.path().peer(), facts.window())
            .map(port -> ClimbSteps.wrongRoute(port, facts.window()))
            .orElse(List.of());
    return detour.isEmpty()
        ? found
        : found.advice(Step.concat(detour, found.advice()).stream().distinct().toList());
  }

  private Suspicion locate(Blame blame) {
    boolean own = blame.member().equals(local.name());
    Suspicion found =
        new PathText(this, blame, local.name(), own ? WordList.of(blame.same()) : ends().getLast())
            .describe();
    if (blame.cleared() && !locates(blame.member())) {
      return facts
          .window()
          .leader()
          .filter(leader -> is(PathState.Fault.CUT) && !ends().contains(leader.name()))
          .map(leader ->
              FollowerLinks.down(ends().stream().sorted().toList(), leader)
                  .evidence(found.evidence()))
          .orElse(
              blame.same().size() == 1 ? found.evidence(Measure.ONE_LINK, 1, "etcd-probe") : found);
    }
    if (!own && is(PathState.Fault.CUT)) {
      return remoteCut(found, blame.member());
    }
    if (!own) {
      boolean open =
          blame.same().size() == 1 && (is(PathState.Fault.LOSES) || is(PathState.Fault.FAR));
      return open
          ? found.text(
              found.text() + ". The cause is at " + blame.member() + " or on the way to it")
          : found;
    }
    Suspicion rated = withoutQuorum(found, blame);
    return device()
        .map(each -> each.addTo(rated, is(PathState.Fault.FAR) && state.path().queues()))
        .orElse(rated);
  }

  /**
   * Calls a peer cut off only if it responds to us or another member hears from it. A host that
   * sends nothing at all may as well be off or frozen.
   */
  private Suspicion remoteCut(Suspicion found, String peer) {
    Optional<Climb> port = Reach.peer(state.path().peer(), facts.window());
    Optional<MemberWindow> witness =
        facts.window().members().stream()
            .filter(each -> each.name().equals(peer))
            .flatMap(each -> PeerReachability.heardBy(each, facts.window()).stream())
            .filter(each -> !each.is(local))
            .findFirst();
    boolean silent =
        port.filter(Climb::hostResponds).isEmpty()
            && witness.isEmpty()
            && facts.window().members().stream()
                .anyMatch(each -> each.name().equals(peer) && !respondedDuringCut(each));
    Suspicion cut =
        silent
            ? found
                .withCause(Cause.MEMBER_DOWN)
                .evidence(Measure.HOST_SILENT, 1, "etcd-probe")
                .advice(
                    port.filter(each -> each.failedAt(Climb.Rung.NEIGHBOR))
                        .map(each -> ClimbSteps.fix(each, peer, facts.window()))
                        .orElse(Remedies.silentHost(peer)))
            : witness
                .map(each ->
                    found
                        .text(found.text() + ", but " + each.name() + " still hears from it")
                        .advice(
                            Step.of(
                                ("Restore the link between %s and %s. Look at the firewalls and"
                                        + " routes of both, because the other links work.")
                                    .formatted(Step.name(local.name()), Step.name(peer)))))
                .orElse(found);
    // Soon, either a leader is replaced, or its other followers show that only this link is down.
    return peer.equals(facts.window().leaderName()) ? cut.after(Thresholds.LASTING_NANOS) : cut;
  }

  boolean respondedDuringCut(MemberWindow peer) {
    long cut = Math.min(state.path().unacknowledgedNanos() / 2, Thresholds.FRESH_NANOS);
    return Lookback.within(peer.raft(), facts.window().nowNanos(), Math.max(cut, Lookback.SECOND))
        .stream()
        .anyMatch(ReadResult::ok);
  }

  /** Raises a fault that keeps the local member from a quorum. TCP gets through loss and delay. */
  private Suspicion withoutQuorum(Suspicion found, Blame blame) {
    if (!Majority.lost(blame.same().size(), facts.window().voters())) {
      return found;
    }
    if (isolated()) {
      return found
          .withSeverity(Severity.CRITICAL)
          .evidence(Measure.QUORUM_UNSEEN, 1, "/debug/vars")
          .advice(ClusterSteps.isolated(local, facts));
    }
    return facts.window().leads(local) && (is(PathState.Fault.CUT) || is(PathState.Fault.HOLE))
        ? found.withSeverity(Severity.CRITICAL)
        : found;
  }
}
