package io.etcdprobe.core.watch.history;

import io.etcdprobe.core.common.quorum.Majority;
import io.etcdprobe.core.common.timing.ClientDeadlines;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.RaftReading;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.timeline.MemberPeriod;
import io.etcdprobe.core.timeline.MemberPeriod.State;
import io.etcdprobe.core.timeline.Timeline;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.HarmedRequests;
import io.etcdprobe.core.watch.fact.MemberFacts;
import io.etcdprobe.core.watch.fact.PeerReachability;
import io.etcdprobe.core.watch.fact.RaisedAlarms;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Says what the latest responses show of each member. A period that goes on is returned again by
 * each call, with a later end.
 */
public final class PolledPeriods {

  /** A member that shuts down closes its port at once, and is polled within this time. */
  private static final Duration SHUTDOWN = Timeline.GAP;

  private final Facts facts;
  private final ClusterWindow window;
  private final List<MemberPeriod> periods = new ArrayList<>();

  private PolledPeriods(Facts facts) {
    this.facts = facts;
    window = facts.window();
  }

  /**
   * Returns the periods in which a member was not serving its clients well. Under Kubernetes, a
   * request that is too slow to renew a lease counts as failed.
   */
  public static List<MemberPeriod> of(Facts facts) {
    return of(facts, facts.servesKubernetes() ? ClientDeadlines.RENEWAL_NANOS : Long.MAX_VALUE);
  }

  /** Returns the same for clients that give up after a time, unless etcd fails them sooner. */
  public static List<MemberPeriod> of(Facts facts, long clientTimeoutNanos) {
    PolledPeriods all = new PolledPeriods(facts);
    for (MemberWindow member : all.window.members()) {
      all.process(member);
      Long start = restartedAt(member, all.window);
      if (start != null) {
        all.add(member, State.DOWN, start, start);
      }
      all.shutdown(member);
      all.requests(member, clientTimeoutNanos);
    }
    all.stalled();
    all.served();
    return all.periods;
  }

  /**
   * Returns the latest time in which test writes through each member kept succeeding. It proves a
   * quorum to a sidecar that could not reach these members.
   */
  static List<MemberPeriod> commits(ClusterWindow window) {
    return window.members().stream().flatMap(member -> commits(member, window).stream()).toList();
  }

  private static Optional<MemberPeriod> commits(MemberWindow member, ClusterWindow window) {
    RaftReading raft = Lookback.fresh(member.raft(), window.nowNanos());
    if (raft == null || !raft.hasLeader()) {
      return Optional.empty();
    }
    // An election can fit between two writes, so all of them must be from one term.
    long term =
        since(
            member,
            each ->
                each.answer() != null
                    && each.answer().hasLeader()
                    && each.answer().term() == raft.term());
    long polled = member.raft().getLast().startNanos();
    List<ReadResult<Long>> run = new ArrayList<>();
    for (ReadResult<Long> put : member.canary().puts().reversed()) {
      if (!put.ok()
          || put.startNanos() - term < 0
          || (!run.isEmpty()
              && run.getLast().endNanos() - put.startNanos() >= Timeline.OUTAGE.toNanos())) {
        break;
      }
      if (polled - put.startNanos() >= 0) {
        run.add(put);
      }
    }
    return run.size() < 2 || run.getFirst().startNanos() - run.getLast().endNanos() <= 0
        ? Optional.empty()
        : Optional.of(
            new MemberPeriod(
                member.name(),
                State.LED,
                window.instantAt(run.getLast().endNanos()),
                window.instantAt(run.getFirst().startNanos()),
                MemberPeriod.POLLED));
  }

  /** Returns whether {@link #of} may find more than slow requests. It needs no facts. */
  static boolean unusual(ClusterWindow window) {
    return window.members().stream()
        .anyMatch(member ->
            Stream.of(member.raft(), member.canary().puts(), member.canary().linearizable())
                    .anyMatch(each -> !each.isEmpty() && failed(each.getLast()))
                || restartedAt(member, window) != null);
  }

  /** Returns whether a test write has just succeeded, or has failed because of the cluster. */
  static boolean testsWrites(ClusterWindow window) {
    return window.members().stream()
        .filter(member -> !member.learner())
        .flatMap(member ->
            Lookback.within(member.canary().puts(), window.nowNanos(), Thresholds.WINDOW_NANOS)
                .reversed()
                .stream()
                .limit(1))
        .anyMatch(put -> put.error() == null || put.error().ofMember());
  }

  /** Adds who votes, from the first period or an earlier time until now. */
  public static List<MemberPeriod> withVoters(
      List<MemberPeriod> periods, ClusterWindow window, Instant earlier) {
    Instant from =
        Stream.concat(Stream.of(earlier), periods.stream().map(MemberPeriod::from))
            .reduce(window.now(), BinaryOperator.minBy(Instant::compareTo));
    return Stream.concat(periods.stream(), voters(window, from).stream()).toList();
  }

  /** Returns who votes from a time until now, or nothing if the member list is unknown. */
  private static List<MemberPeriod> voters(ClusterWindow window, Instant from) {
    return window.membership().listed().stream()
        .filter(each -> !each.learner())
        .map(each -> each.neverStarted() ? each.displayName() : window.displayName(each.id()))
        .map(name -> new MemberPeriod(name, State.VOTER, from, window.now(), MemberPeriod.POLLED))
        .toList();
  }

  private void process(MemberWindow member) {
    MemberFacts known = facts.of(member);
    ReadResult<RaftReading> last = member.raft().isEmpty() ? null : member.raft().getLast();
    if (last == null) {
      return;
    }
    ReadError error = last.error();
    if (error == null) {
      if (known.leaderless()) {
        add(
            member,
            known.cutOff() ? State.NOT_SERVING : State.LEADERLESS,
            since(member, each -> each.answer() != null && !each.answer().hasLeader()),
            last.endNanos());
      }
      return;
    }
    boolean refused = error.kind() == ReadError.Kind.REFUSED;
    // A member that its peers still reach is only out of our reach.
    if (PeerReachability.outOfReach(member, window)
        && !(refused && known.unreachable() == null && member.everAnswered())) {
      return;
    }
    boolean listed = member.everAnswered() || window.membership().known();
    if (refused && listed) {
      add(
          member,
          State.DOWN,
          since(
              member,
              each -> each.error() != null && each.error().kind() == ReadError.Kind.REFUSED),
          last.endNanos());
    } else if (listed && (known.unresponsive() || known.unreachable() != null)) {
      // A host that has just been cut off looks like a paused process.
      boolean hung =
          known.unresponsive()
              && !known.cutPending()
              && !facts.behindBadLink(member, Long.MAX_VALUE);
      add(
          member,
          hung ? State.HUNG : State.NOT_SERVING,
          since(member, each -> !each.ok()),
          last.endNanos());
    }
  }

  /**
   * Marks the beginning of an absence as a clean shutdown. A proxy also announces it when it closes
   * a connection, so that alone shows nothing.
   */
  private void shutdown(MemberWindow member) {
    Long announced = member.shutdownNanos();
    if (announced == null) {
      return;
    }
    Instant at = window.instantAt(announced);
    if (periods.stream()
        .filter(each -> each.member().equals(member.name()))
        .filter(each -> each.is(State.DOWN, State.NOT_SERVING))
        .anyMatch(each -> Duration.between(at, each.from()).abs().compareTo(SHUTDOWN) <= 0)) {
      add(member, State.STOPPED, announced, announced);
    }
  }

  /** Returns when the latest run of equal Raft readings began. The last one must match. */
  private static long since(MemberWindow member, Predicate<ReadResult<RaftReading>> same) {
    return member.raft().reversed().stream().takeWhile(same).toList().getLast().startNanos();
  }

  /** Finds a restart between two polls, which shows only in the start time of the process. */
  private static @Nullable Long restartedAt(MemberWindow member, ClusterWindow window) {
    ReadResult<MetricsReading> next = null;
    for (ReadResult<MetricsReading> result : member.metrics().reversed()) {
      MetricsReading before = result.answer();
      MetricsReading page = next == null ? null : next.answer();
      if (next != null && window.nowNanos() - next.endNanos() > Thresholds.FRESH_NANOS) {
        return null;
      }
      Long seconds = page == null ? null : page.serverSeconds();
      // The start time also changes with the clock, but then the CPU time goes on.
      if (next != null
          && page != null
          && seconds != null
          && before != null
          && page.value(EtcdMetric.PROCESS_START) > before.value(EtcdMetric.PROCESS_START) + 1
          && page.value(EtcdMetric.CPU_SECONDS) < before.value(EtcdMetric.CPU_SECONDS)) {
        return next.endNanos()
            - Math.round(1e9 * Math.max(0, seconds - page.value(EtcdMetric.PROCESS_START)));
      }
      next = before == null ? next : result;
    }
    return null;
  }

  /** Adds the proof of a quorum while several members are missing, as behind a firewall. */
  private void served() {
    List<MemberPeriod> missing =
        periods.stream().filter(each -> each.is(State.DOWN, State.HUNG)).toList();
    if (members(missing) < 2) {
      return;
    }
    long since = latestStart(missing);
    for (MemberWindow member : window.members()) {
      List<ReadResult<Long>> good =
          member.canary().linearizable().reversed().stream().takeWhile(ReadResult::ok).toList();
      // A member that shuts down closes its client port a moment before it stops voting.
      if (!good.isEmpty()
          && good.getFirst().startNanos() - since > Thresholds.LASTING_NANOS
          && facts.of(member).waitNanos() < Lookback.SECOND) {
        add(member, State.LED, Math.max(since, good.getLast().endNanos()), window.nowNanos());
      }
    }
  }

  private static boolean failed(ReadResult<?> result) {
    return result.error() != null && result.error().ofMember();
  }

  private void requests(MemberWindow member, long clientTimeoutNanos) {
    long now = window.nowNanos();
    long limit = Math.min(clientTimeoutNanos, ClientDeadlines.requestNanos(window.timing(member)));
    Set<ReadResult<Long>> failed = HarmedRequests.failed(member, now, limit);
    HarmedRequests.of(member, facts)
        .forEach(request -> {
          ReadError error = request.error();
          State state =
              error != null && error.alarm()
                  ? State.REFUSING
                  : failed.contains(request) ? State.FAILING : State.SLOW;
          add(member, state, request.startNanos(), request.endNanos());
        });
    if (window.leads(member) && !RaisedAlarms.of(window).isEmpty()) {
      add(member, State.REFUSING, now, now);
    }
  }

  /**
   * Adds the time without commits. Members that have exited prove it only from their exit, because
   * they may have committed out of our sight before. Earlier calls have returned an earlier stall.
   */
  private void stalled() {
    long now = window.nowNanos();
    long stall = facts.commitStallNanos();
    List<MemberPeriod> down = periods.stream().filter(each -> each.is(State.DOWN)).toList();
    long from = now - stall;
    if (!down.isEmpty() && Majority.lost(members(down), window.voters())) {
      from = Math.clamp(latestStart(down), from, now);
    }
    for (MemberWindow member : window.members()) {
      if (stall > 0 && facts.of(member).waitNanos() >= stall) {
        add(member, State.STALLED, from, now);
      }
    }
  }

  private static long members(List<MemberPeriod> periods) {
    return periods.stream().map(MemberPeriod::member).distinct().count();
  }

  private long latestStart(List<MemberPeriod> some) {
    return window.nanosAt(Collections.max(some.stream().map(MemberPeriod::from).toList()));
  }

  private void add(MemberWindow member, State state, long fromNanos, long toNanos) {
    periods.add(
        new MemberPeriod(
            member.name(),
            state,
            window.instantAt(fromNanos),
            window.instantAt(toNanos),
            MemberPeriod.POLLED));
  }
}
