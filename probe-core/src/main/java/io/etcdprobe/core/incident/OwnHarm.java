package io.etcdprobe.core.incident;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.timeline.Harm;
import io.etcdprobe.core.timeline.MemberPeriod;
import io.etcdprobe.core.timeline.MemberPeriod.State;
import io.etcdprobe.core.timeline.Timeline;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.HistoryRecord;
import io.etcdprobe.core.watch.history.LeaderChange;
import io.etcdprobe.core.watch.history.RecordedFinding;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Keeps a peer's records from making our own incidents milder (decision 0096). For example, a peer
 * must not turn m1's failed writes into a planned restart. Many rules can excuse harm, so this
 * class compares results instead of guarding each rule.
 *
 * <p>It concludes once from all records, and once from ours and the confirmed parts of the peers'.
 * If an incident is milder in the first result, only the confirmed parts count for its time.
 */
public final class OwnHarm {

  /** How far from an incident a restart can still excuse a part of it. */
  private static final Duration REACH = Blame.RECOVERY.plus(Timeline.GAP);

  /**
   * How much later than its own node we may see a member stop. etcd closes its client ports up to
   * 7s apart, and our polls have gaps.
   */
  private static final Duration SHUTDOWN = Duration.ofSeconds(7).plus(Timeline.GAP);

  private static final List<TimeRange> ALWAYS =
      List.of(new TimeRange(Long.MIN_VALUE, Long.MAX_VALUE));

  private final History history;
  private final List<HistoryRecord> ours;
  private final List<HistoryRecord> theirs;

  /** When each record's trouble began, which takes a pass over the record to find. */
  private final IdentityHashMap<HistoryRecord, Instant> starts = new IdentityHashMap<>();

  private OwnHarm(History history) {
    this.history = history;
    ours = history.own().records();
    theirs = history.records().stream().filter(HistoryRecord::ofPeer).toList();
  }

  /**
   * Returns the conclusion from a history, which is no milder than without the peers' records.
   *
   * @param conclude adds the other sources to a history's observations. It is called up to four
   *     times
   */
  public static Assessment keep(History history, Function<Observations, Assessment> conclude) {
    return new OwnHarm(history).assess(conclude.compose(Observations::of));
  }

  private Assessment assess(Function<History, Assessment> conclude) {
    Assessment all = conclude.apply(history);
    if (theirs.isEmpty()) {
      return all;
    }
    Assessment alone = conclude.apply(confirmed(ALWAYS, ALWAYS));
    List<TimeRange> milder = milder(alone, all);
    if (milder.isEmpty()) {
      return all.with(alone);
    }
    // The findings are kept if possible, because they have the cause.
    return Stream.of(List.<TimeRange>of(), milder)
        .map(findings -> conclude.apply(confirmed(milder, findings)))
        .filter(each -> milder(alone, each).isEmpty())
        .findFirst()
        .orElse(alone)
        .with(alone);
  }

  /** Returns the times of the incidents that are milder in another assessment. */
  private static List<TimeRange> milder(Assessment alone, Assessment other) {
    return alone.all().stream().filter(each -> isMilder(each, other)).map(Incident::time).toList();
  }

  /** A short warning that has ended may turn out to be the effect of other trouble. */
  private static boolean isMilder(Incident own, Assessment other) {
    List<Incident> near =
        other.all().stream()
            .filter(each -> each.time().gapNanos(own.time()) <= Timeline.GAP.toNanos())
            .toList();
    Status status = own.status();
    boolean counts =
        own.ongoing() || status == Status.CRITICAL || own.time().nanos() > REACH.toNanos();
    return (counts
            && near.stream()
                .filter(each -> each.ongoing() || !own.ongoing())
                .noneMatch(each -> each.status().worse(status) == each.status()))
        || lacks(own, near, each -> Stream.of(extent(each)), REACH)
        || lacks(own, near, harms(each -> each.kind().outage()), Timeline.GAP)
        || lacks(own, near, harms(OwnHarm::failsWrites), Timeline.GAP);
  }

  /** Returns whether the others leave more of an incident's episodes uncovered than a tolerance. */
  private static boolean lacks(
      Incident own,
      List<Incident> others,
      Function<Incident, Stream<Harm>> episodes,
      Duration tolerance) {
    Duration both = Harm.total(Stream.concat(Stream.of(own), others.stream()).flatMap(episodes));
    return both.minus(Harm.total(others.stream().flatMap(episodes))).compareTo(tolerance) > 0;
  }

  private static Function<Incident, Stream<Harm>> harms(Predicate<Harm> counted) {
    return incident -> incident.harms().stream().filter(counted);
  }

  private static boolean failsWrites(Harm harm) {
    return harm.kind().outage() || harm.is(Harm.Kind.FAILED_REQUESTS, Harm.Kind.MEMBER_OUT);
  }

  private static Harm extent(Incident incident) {
    TimeRange time = incident.time();
    return new Harm(Harm.Kind.SLOW_REQUESTS, List.of(), time.from(), time.to());
  }

  /**
   * Returns the history without what the peers have said about some times, unless it is confirmed.
   *
   * @param states the times of periods and leader changes
   * @param findings the times of findings
   */
  private History confirmed(List<TimeRange> states, List<TimeRange> findings) {
    return new History(
        history.time(),
        history.intervals(),
        Stream.concat(ours.stream(), theirs.stream().map(each -> confirmed(each, states, findings)))
            .toList());
  }

  private HistoryRecord confirmed(
      HistoryRecord record, List<TimeRange> states, List<TimeRange> findings) {
    // A record can begin a moment after the trouble in the others has ended.
    Instant from = start(record).minus(REACH);
    Instant to = record.to().plus(REACH);
    Predicate<HistoryRecord> near = each -> each.to().isAfter(from) && start(each).isBefore(to);
    List<HistoryRecord> own = ours.stream().filter(near).toList();
    List<HistoryRecord> second =
        theirs.stream()
            .filter(each -> !own.isEmpty() && !each.observer().equals(record.observer()))
            .filter(near)
            .toList();
    return new HistoryRecord(
        record.id(),
        record.clusterId(),
        record.observer(),
        record.to(),
        record.ended(),
        Map.of(),
        record.periods().stream()
            .flatMap(each ->
                !isIn(states, each.from(), each.to())
                        || isOwnRestart(each, own)
                        || isSharedListChange(each, second)
                    ? Stream.of(each)
                    : sharedCommits(each, second))
            .toList(),
        record.findings().stream()
            .filter(each -> !isIn(findings, each.from(), each.to()) || blamesOurLink(each, second))
            .toList(),
        record.leaderChanges().stream()
            .filter(each ->
                !isIn(states, each.time(), each.time())
                    || (each.planned() && each.from().equals(record.observer()))
                    || isSeenBy(second, each))
            .toList(),
        record.open());
  }

  private static boolean isIn(List<TimeRange> times, Instant from, Instant to) {
    return times.stream()
        .anyMatch(each -> each.gapNanos(TimeRange.of(from, to)) <= REACH.toNanos());
  }

  private Instant start(HistoryRecord record) {
    return starts.computeIfAbsent(record, HistoryRecord::from);
  }

  /** Returns whether a peer says why its own member was away, and we saw it away too. */
  private static boolean isOwnRestart(MemberPeriod told, List<HistoryRecord> own) {
    return told.member().equals(told.seenBy())
        && told.is(State.DOWN, State.STOPPED, State.BOOTED, State.SPARED, State.UPGRADED)
        && periodsOf(told.member(), own)
            .filter(each -> each.is(State.DOWN, State.HUNG, State.NOT_SERVING))
            .anyMatch(
                each -> each.overlaps(told.from().minus(Timeline.GAP), told.to().plus(SHUTDOWN)));
  }

  /** Returns whether a second peer saw the same member leave or join the member list. */
  private static boolean isSharedListChange(MemberPeriod told, List<HistoryRecord> second) {
    return told.is(State.LEFT, State.JOINED)
        && periodsOf(told.member(), second)
            .filter(each -> each.is(told.state()))
            .anyMatch(each -> each.overlaps(told.from().minus(REACH), told.to().plus(REACH)));
  }

  /** Returns the parts of a period in which a second peer saw commits through the same member. */
  private static Stream<MemberPeriod> sharedCommits(MemberPeriod told, List<HistoryRecord> second) {
    return !told.is(State.LED)
        ? Stream.empty()
        : periodsOf(told.member(), second)
            .filter(each -> each.is(State.LED) && each.overlaps(told.from(), told.to()))
            .map(each ->
                told.as(
                    State.LED,
                    Collections.max(List.of(told.from(), each.from())),
                    Collections.min(List.of(told.to(), each.to()))));
  }

  /** Returns whether two peers say that our own link is bad, so that we misjudge the others. */
  private boolean blamesOurLink(RecordedFinding told, List<HistoryRecord> second) {
    Finding finding = told.finding();
    return finding.cause().ofLink()
        && ours.stream().anyMatch(each -> each.observer().equals(finding.member()))
        && second.stream()
            .flatMap(each -> each.findings().stream())
            .filter(each -> each.finding().member().equals(finding.member()))
            .filter(each -> each.finding().cause().ofLink())
            .anyMatch(each ->
                each.from().isBefore(told.from().plus(REACH))
                    && each.to().isAfter(told.to().minus(REACH)));
  }

  private static boolean isSeenBy(List<HistoryRecord> second, LeaderChange told) {
    return second.stream()
        .flatMap(each -> each.leaderChanges().stream())
        .anyMatch(each -> each.planned() == told.planned() && Observations.same(each, told));
  }

  private static Stream<MemberPeriod> periodsOf(String member, List<HistoryRecord> records) {
    return records.stream()
        .flatMap(each -> each.periods().stream())
        .filter(each -> each.member().equals(member));
  }
}
