package io.etcdprobe.core.incident.evidence;

import io.etcdprobe.core.timeline.MemberPeriod;
import io.etcdprobe.core.timeline.MemberPeriod.State;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Says what the counters of one scrape show of the members' latest restarts.
 *
 * <p>A member was down just before its process started, unless that was its first start. A start
 * time is too imprecise to tell a joint restart from a quick rolling one, and the members' clocks
 * may differ. So a restart gives a period only if more places it beside another member's.
 */
public final class CountedPeriods {

  /**
   * A start time has whole seconds, and is computed from a boot time that has whole seconds too.
   */
  private static final Duration PRECISION = Duration.ofSeconds(2);

  /** A rolling restart takes longer than this per member. */
  private static final Duration AT_ONCE = Duration.ofSeconds(1);

  /** etcd goes on logging a refused connection for up to this long after the peer has started. */
  private static final Duration STARTUP = Duration.ofSeconds(10);

  /** A member's present process, with times by its own clock. */
  private record Run(String member, String id, Instant start, Instant now, ProcessTotals totals) {

    static Stream<Run> of(ProcessTotals totals) {
      return totals.id() == null || totals.since() == null || totals.time() == null
          ? Stream.empty()
          : Stream.of(new Run(totals.member(), totals.id(), totals.since(), totals.time(), totals));
    }

    Duration uptime() {
      return Duration.between(start, now).abs();
    }

    boolean lost(Run peer) {
      return totals.disconnects().getOrDefault(peer.id, 0L) > 0;
    }
  }

  private final List<Run> runs;
  private final List<MemberPeriod> logged;
  private final List<MemberPeriod> periods = new ArrayList<>();

  private CountedPeriods(List<ProcessTotals> totals, List<MemberPeriod> logged, Duration within) {
    runs = totals.stream().flatMap(Run::of).sorted(Comparator.comparing(Run::start)).toList();
    this.logged = logged;
    runs.forEach(run -> add(run, State.RUNNING, run.start.plusNanos(1), run.now, run));
    List<Run> recent = runs.stream().filter(run -> run.uptime().compareTo(within) < 0).toList();
    for (Run later : recent) {
      if (wasAway(later) && startedWhileAWriterWasDown(later)) {
        add(later, State.DOWN, later.start, later.start, later);
      }
      for (Run earlier : recent.subList(0, recent.indexOf(later))) {
        if (restartedAtOnce(earlier, later) || wasStillDown(later, earlier)) {
          add(earlier, State.DOWN, earlier.start, earlier.start, earlier);
          add(later, State.DOWN, earlier.start, later.start, earlier);
        }
      }
    }
  }

  /**
   * Returns the periods.
   *
   * @param logged what the logs show, which can tell a restart from a first start
   * @param within the age of the oldest restart of interest
   */
  public static List<MemberPeriod> of(
      List<ProcessTotals> totals, List<MemberPeriod> logged, Duration within) {
    return new CountedPeriods(totals, logged, within).periods;
  }

  /**
   * Returns whether a peer's log has a member down although its process was already running and
   * still is. A firewall that rejects connections looks like a stopped process to the peer.
   */
  public static boolean refutes(List<ProcessTotals> totals, MemberPeriod logged) {
    if (!logged.is(State.DOWN) || logged.member().equals(logged.seenBy())) {
      return false;
    }
    CountedPeriods counted = new CountedPeriods(totals, List.of(), Duration.ZERO);
    return counted.runs.stream()
        .filter(run -> run.member.equals(logged.member()))
        .map(run -> Collections.max(counted.starts(run, logged.seenBy())))
        .anyMatch(start -> start.plus(STARTUP).isBefore(logged.from()));
  }

  private boolean restartedAtOnce(Run earlier, Run later) {
    return Duration.between(earlier.start, later.start).compareTo(AT_ONCE) <= 0
        && earlier.uptime().minus(later.uptime()).abs().compareTo(PRECISION) <= 0
        && Stream.of(earlier, later).anyMatch(run -> wasAway(run) || wasMissed(run))
        && Stream.of(earlier, later).allMatch(run -> wasAway(run) || absence(run).isEmpty());
  }

  /**
   * Returns whether a member was still down when another one restarted. In a rolling restart, the
   * first one would have connected to it, and counted the loss of that connection. But etcd often
   * counts one for a peer that is just starting too, so its log overrules the count.
   */
  private boolean wasStillDown(Run later, Run earlier) {
    return wasAway(earlier)
        && wasAway(later)
        && !later.lost(earlier)
        && (!earlier.lost(later) || missingAtStart(later, earlier));
  }

  /** Returns whether a writer's process missed a peer at first, until the peer's latest start. */
  private boolean missingAtStart(Run peer, Run writer) {
    Instant back = Collections.min(starts(peer, writer.member)).minus(PRECISION);
    List<MemberPeriod> meanwhile =
        logged(peer)
            .filter(each -> each.seenBy().equals(writer.member))
            .filter(each -> each.to().isAfter(writer.start) && each.from().isBefore(back))
            .toList();
    return !meanwhile.isEmpty()
        && meanwhile.stream().noneMatch(each -> each.state() == State.RUNNING);
  }

  /**
   * Returns whether a start clearly lies in a time in which another member's own log has it down.
   */
  private boolean startedWhileAWriterWasDown(Run run) {
    return logged.stream()
        .filter(each -> each.state() == State.DOWN && each.member().equals(each.seenBy()))
        .filter(each -> !each.member().equals(run.member))
        .anyMatch(down ->
            starts(run, down.seenBy()).stream()
                .allMatch(start ->
                    start.minus(PRECISION).isAfter(down.from())
                        && start.plus(PRECISION).isBefore(down.to())));
  }

  /** Returns whether an older peer lost its connection to a member, and failed requests. */
  private boolean wasMissed(Run run) {
    return runs.stream()
        .filter(peer -> peer.start.plus(AT_ONCE).isBefore(run.start) && peer.lost(run))
        .anyMatch(peer -> Objects.requireNonNullElse(peer.totals.failedRequests(), 0L) > 0);
  }

  /**
   * Returns whether the logs show a member before and after its start, with a clear break. A
   * shorter one can be a step of a quick rolling restart.
   */
  private boolean wasAway(Run run) {
    return absence(run).filter(length -> length.compareTo(PRECISION) > 0).isPresent();
  }

  /** Returns the time between the last sign of a member's previous process and the next sign. */
  private Optional<Duration> absence(Run run) {
    NavigableSet<Instant> before = new TreeSet<>();
    NavigableSet<Instant> again = new TreeSet<>();
    for (MemberPeriod period : logged(run).filter(each -> each.state() == State.RUNNING).toList()) {
      if (period.from().isBefore(Collections.min(starts(run, period.seenBy())).minus(PRECISION))) {
        before.add(period.to());
      } else {
        again.add(period.from());
      }
    }
    if (before.isEmpty() || again.isEmpty()) {
      return Optional.empty();
    }
    Instant back = again.first();
    return Optional.of(
        restartsWentOn(back) ? Duration.ZERO : Duration.between(before.last(), back));
  }

  /** Returns whether another restart followed so soon that a start time may belong to either. */
  private boolean restartsWentOn(Instant back) {
    return logged.stream()
        .filter(each -> each.is(State.STOPPED) && each.from().isAfter(back))
        .anyMatch(each -> each.from().isBefore(back.plus(PRECISION.multipliedBy(2))));
  }

  /** Returns a start by the member's own clock, and by that of a log's writer if it was scraped. */
  private List<Instant> starts(Run run, String writer) {
    return Stream.concat(
            Stream.of(run.start),
            runs.stream()
                .filter(each -> each.member.equals(writer))
                .map(each -> each.now.minus(run.uptime())))
        .toList();
  }

  private Stream<MemberPeriod> logged(Run run) {
    return logged.stream().filter(each -> each.member().equals(run.member));
  }

  private void add(Run run, State state, Instant from, Instant to, Run seenBy) {
    periods.add(
        new MemberPeriod(run.member, state, from, to.isBefore(from) ? from : to, seenBy.member));
  }
}
