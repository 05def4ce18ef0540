package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.common.quorum.Majority;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.KubernetesReadings;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The facts derived from the recent data about a cluster. They are computed once per evaluation and
 * shared by all rules. Anything that two rules need belongs here or in {@link MemberFacts}.
 *
 * @param window the recent data that the probe read from the cluster
 * @param probe the periods in which the probe itself was delayed
 * @param members the facts of each watched member
 * @param quorum the number of working voters
 * @param commitStallNanos how long requests have waited without any commit; 0 if none are waiting
 * @param sharedStalls the stalls that several members had at the same time
 * @param apiServers the Kubernetes API servers, and the members that share a node with them
 */
public record Facts(
    ClusterWindow window,
    ProbeLateness probe,
    List<MemberFacts> members,
    Quorum quorum,
    long commitStallNanos,
    SharedStalls sharedStalls,
    ApiServers apiServers) {

  /** Derives facts from the recent data about the cluster. All rules share these facts. */
  public static Facts of(ClusterWindow window) {
    List<List<PathState>> paths =
        window.members().stream().map(member -> PathState.of(member, window)).toList();
    List<MemberFacts> members = new ArrayList<>();
    for (int i = 0; i < paths.size(); i++) {
      MemberWindow member = window.members().get(i);
      List<PathState> inbound =
          paths.stream().flatMap(List::stream).filter(state -> leadsTo(state, member)).toList();
      members.add(MemberFacts.of(member, window, paths.get(i), inbound));
    }
    return new Facts(
        window,
        ProbeLateness.of(window),
        List.copyOf(members),
        Quorum.of(members, window),
        CommitStall.nanos(seenClearly(members, window), window),
        SharedStalls.of(members, window),
        ApiServers.of(window));
  }

  /**
   * Returns whether the cluster is known to hold Kubernetes data. Once true, the result stays true
   * during an outage. It is false if reading the keys is not permitted.
   */
  public boolean servesKubernetes() {
    KubernetesReadings readings = window.kubernetes();
    return readings != null && readings.served();
  }

  /** Returns whether Patroni is known to use the cluster. This too stays true during an outage. */
  public boolean servesPatroni() {
    KubernetesReadings readings = window.kubernetes();
    return readings != null && readings.patroni();
  }

  /**
   * Returns whether losing this member is critical. That is the case if the cluster cannot lose
   * another voter. It is also the case if the member's node runs the only Kubernetes API server.
   */
  public boolean cannotSpare(MemberWindow member) {
    return (!member.learner() && quorum.margin() <= 0) || apiServers.onlyOn(member);
  }

  /** Returns whether enough working voters for a quorum remain without the given member. */
  public boolean hasQuorumWithout(MemberWindow member) {
    return quorum.margin() >= (Quorum.serves(of(member), members, window) ? 1 : 0);
  }

  /** Returns the voters that refuse connections. That proves that the network to them works. */
  public List<String> refusing() {
    return members.stream()
        .filter(each ->
            each.unreachable() != null && each.unreachable().kind() == ReadError.Kind.REFUSED)
        .map(MemberFacts::member)
        .filter(member -> !member.learner())
        .map(MemberWindow::name)
        .sorted()
        .toList();
  }

  /** Returns whether a member has only just begun to refuse connections. */
  public boolean refusalUnconfirmed() {
    return window.members().stream().anyMatch(each -> Liveness.justRefused(each, window));
  }

  /** Returns whether so many of several voters refuse connections that the rest is no quorum. */
  public boolean majorityRefuses() {
    return quorum.known()
        && quorum.voters() > 1
        && Majority.lost(refusing().size(), quorum.voters());
  }

  /**
   * Returns the local member if the network hides so many of its peers that they could have a
   * quorum of their own. This node then knows nothing about the cluster as a whole.
   */
  public Optional<MemberWindow> isolated() {
    return isolated(members, window);
  }

  private static Optional<MemberWindow> isolated(List<MemberFacts> members, ClusterWindow window) {
    return members.stream()
        .filter(local -> !local.member().local().connections().isEmpty())
        .filter(local -> Lookback.fresh(local.member().raft(), window.nowNanos()) != null)
        .filter(local ->
            members.stream().filter(peer -> hidden(peer, local)).count() >= window.quorum())
        .map(MemberFacts::member)
        .findFirst();
  }

  private static boolean hidden(MemberFacts peer, MemberFacts local) {
    MemberWindow member = peer.member();
    ReadError error = member.raft().isEmpty() ? null : member.raft().getLast().error();
    if (member.learner() || error == null || Liveness.stopped(member)) {
      return false;
    }
    // After minutes, etcd has no connection left that could show the fault.
    return local.paths().stream()
        .filter(state -> leadsTo(state, member) && !state.path().open().isEmpty())
        .map(state -> state.cutPending() || state.explains(Long.MAX_VALUE))
        .findFirst()
        .orElse(
            error.kind() == ReadError.Kind.NO_ROUTE
                || error.kind() == ReadError.Kind.NO_CONNECTION);
  }

  /** Returns whether a fault of the link to a member can make our requests to it wait that long. */
  public boolean behindBadLink(MemberWindow member, long waitNanos) {
    return !refusing().contains(member.name())
        && (members.stream()
                .flatMap(each -> each.paths().stream())
                .anyMatch(state -> leadsTo(state, member) && state.explains(waitNanos))
            || isolated().filter(local -> hidden(of(member), of(local))).isPresent());
  }

  /** Returns whether it is too early to say if the link to a member is why it responds late. */
  public boolean linkInDoubt(String member) {
    return !refusing().contains(member)
        && members.stream()
            .flatMap(each -> each.paths().stream())
            .anyMatch(state ->
                state.doubtful() && window.displayName(state.path().peer()).equals(member));
  }

  /**
   * Returns the members whose waiting requests say something about the cluster, not about our
   * links.
   */
  private static List<MemberFacts> seenClearly(List<MemberFacts> members, ClusterWindow window) {
    List<PathState> bad =
        members.stream()
            .flatMap(each -> each.paths().stream())
            .filter(state -> state.doubtful() || state.explains(Long.MAX_VALUE))
            .toList();
    if (isolated(members, window).isPresent()) {
      return List.of();
    }
    return bad.size() < window.quorum()
        ? members
        : members.stream()
            .filter(each -> bad.stream().noneMatch(state -> leadsTo(state, each.member())))
            .toList();
  }

  /** Returns the facts of one of the watched members. */
  public MemberFacts of(MemberWindow member) {
    for (MemberFacts facts : members) {
      if (facts.member().is(member)) {
        return facts;
      }
    }
    throw new NoSuchElementException(member.name());
  }

  /**
   * Returns the state of the link between two members, according to the local kernel's TCP
   * statistics. The list is empty if neither member runs on this machine.
   */
  public List<PathState> pathsBetween(MemberWindow one, MemberWindow other) {
    return Stream.concat(
            of(one).paths().stream().filter(state -> leadsTo(state, other)),
            of(other).paths().stream().filter(state -> leadsTo(state, one)))
        .toList();
  }

  /**
   * Returns whether a member was paused or waited for a CPU during the polling interval {@code
   * step}. If so, its fdatasync latencies include that wait.
   *
   * @param seconds the fdatasync latency that the caller wants to explain. Waits that are much
   *     shorter than this are ignored. Pass 0 to count any wait
   */
  public boolean waitedForCpu(MemberWindow member, Lookback.Step step, double seconds) {
    return of(member).pauses().stream()
            .anyMatch(pause ->
                pause.overlaps(step)
                    && pause.atMostNanos() >= seconds * 1e9 / Thresholds.NEGLIGIBLE_FACTOR)
        || of(member).lateness().during(step, seconds);
  }

  /**
   * Returns whether there is direct evidence that a member is waiting for its disk, or did so
   * recently. There are two kinds of evidence. The first is that a test write by the sidecar hung.
   * The second is that a WAL write took long enough to force an election.
   *
   * <p>A paused process also makes WAL writes look slow. So the WAL write counts only if it took
   * clearly longer than the longest time in which the process did not respond.
   */
  public boolean waitedForDisk(MemberFacts facts) {
    long now = window.nowNanos();
    double write = Math.max(WalHang.nanos(facts, window), facts.longestFsyncSeconds() * 1e9);
    long silent =
        facts.recentPauses(now).stream()
            .mapToLong(Pause::atLeastNanos)
            .reduce(Lookback.timingOutNanos(facts.member().raft(), now), Math::max);
    return facts.blockedOnDisk()
        || (write >= window.timing(facts.member()).leadershipLostNanos()
            && write >= Thresholds.OUTLIER_FACTOR * (double) silent);
  }

  private static boolean leadsTo(PathState state, MemberWindow member) {
    return state.path().peer().equals(member.id());
  }
}
