package io.etcdprobe.core.incident;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.incident.evidence.CountedPeriods;
import io.etcdprobe.core.incident.evidence.MemberDirectory;
import io.etcdprobe.core.incident.evidence.ProcessTotals;
import io.etcdprobe.core.timeline.Availability;
import io.etcdprobe.core.timeline.Commits;
import io.etcdprobe.core.timeline.Harm;
import io.etcdprobe.core.timeline.MemberPeriod;
import io.etcdprobe.core.timeline.MemberPeriod.State;
import io.etcdprobe.core.timeline.Restart;
import io.etcdprobe.core.timeline.Timeline;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.HistoryRecord;
import io.etcdprobe.core.watch.history.LeaderChange;
import io.etcdprobe.core.watch.history.RecordedFinding;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What sources saw, before anything is concluded from it.
 *
 * @param periods the states of the members
 * @param claims the signs of trouble, and the causes that fit them
 * @param voters the number of members that the sources know of
 */
public record Observations(List<MemberPeriod> periods, List<Claim> claims, int voters) {

  /** Nothing at all. */
  public static final Observations NONE = new Observations(List.of(), List.of(), 0);

  /** How late a sidecar sees a leader change, and how far two sidecars differ about its time. */
  private static final Duration POLLED = Duration.ofSeconds(5);

  /** Returns what both saw. */
  public Observations and(Observations other) {
    return new Observations(
        withoutOldIds(Stream.concat(periods.stream(), other.periods.stream()).toList()),
        Stream.concat(claims.stream(), other.claims.stream()).toList(),
        Math.max(voters, other.voters));
  }

  /**
   * Gives a replaced member the name of the one that joined in its place. A log tells them apart by
   * their IDs, but a history does not, so one absence would count as two members being away.
   */
  private static List<MemberPeriod> withoutOldIds(List<MemberPeriod> periods) {
    List<String> joined =
        periods.stream()
            .filter(each -> each.is(State.JOINED) && each.polled())
            .map(MemberPeriod::member)
            .distinct()
            .toList();
    UnaryOperator<String> rename =
        name ->
            joined.stream()
                .filter(each -> MemberDirectory.shareName(name, each))
                .findFirst()
                .orElse(name);
    return joined.isEmpty() ? periods : periods.stream().map(each -> each.renamed(rename)).toList();
  }

  /**
   * Adds the restarts that the counters of one scrape show beside these logs. It then leaves out
   * the members that neither has seen running, such as the learner of a failed join, unless a
   * member had no leader without them.
   *
   * @param within the age of the oldest restart of interest
   */
  public Observations withCounters(List<ProcessTotals> totals, Duration within) {
    List<MemberPeriod> all = new ArrayList<>(periods);
    all.removeIf(each -> CountedPeriods.refutes(totals, each));
    all.addAll(CountedPeriods.of(totals, periods, within));
    Set<String> ran =
        all.stream()
            .filter(each -> each.is(State.RUNNING))
            .map(MemberPeriod::member)
            .collect(Collectors.toSet());
    List<MemberPeriod> leaderless = all.stream().filter(each -> each.is(State.LEADERLESS)).toList();
    all.removeIf(each ->
        !ran.contains(each.member())
            && leaderless.stream().noneMatch(other -> other.overlaps(each.from(), each.to())));
    return new Observations(all, claims, voters);
  }

  /**
   * Returns the periods of all sources, or those of one if it alone shows more time without writes.
   * That happens if their clocks differ.
   */
  public List<MemberPeriod> worstView() {
    Stream<List<MemberPeriod>> single =
        periods.stream()
            .collect(Collectors.groupingBy(MemberPeriod::seenBy, TreeMap::new, Collectors.toList()))
            .values()
            .stream();
    return Stream.concat(Stream.of(periods), single)
        .max(Comparator.comparing(each -> Availability.of(Timeline.of(each, voters)).unavailable()))
        .orElseThrow();
  }

  /**
   * Returns a copy without the logged elections that have no cause. Call it when the counters show
   * that all elections were requested transfers.
   */
  public Observations withOnlyTransfers() {
    return new Observations(
        periods,
        claims.stream()
            .flatMap(each ->
                each.polled() == null && each.elections() > 0 && each.culprit().isEmpty()
                    ? each.withoutElections().stream()
                    : Stream.of(each))
            .toList(),
        voters);
  }

  /**
   * Returns a copy in which exactly the given findings of ours are open. A history can be some
   * seconds old, so they replace what it says about the present.
   */
  public Observations with(List<Finding> present, Instant now) {
    List<Finding> unrecorded = new ArrayList<>(present);
    List<Claim> all = new ArrayList<>();
    for (Claim claim : claims) {
      Finding was = claim.polled() == null || claim.ofPeer() ? null : claim.polled().open();
      Finding is =
          unrecorded.stream()
              .filter(each -> was != null && each.isSameAs(was))
              // A note that has become a warning gets a new claim, with the warning's evidence.
              .filter(each -> each.severity() == Severity.INFO || claim.lasts())
              .findFirst()
              .orElse(null);
      unrecorded.remove(is);
      all.add(was == null ? claim : claim.withOpen(is));
    }
    unrecorded.stream()
        .filter(each -> each.severity() != Severity.INFO)
        .forEach(each ->
            all.add(claim(new Claim.Polled("", "", RecordedFinding.of(each, now), false, each))));
    return new Observations(periods, all, voters);
  }

  /** Returns what one or more sidecars have recorded about one cluster. */
  public static Observations of(History history) {
    List<MemberPeriod> periods = new ArrayList<>();
    List<Claim> claims = new ArrayList<>();
    Map<LeaderChange, String> changes = new LinkedHashMap<>();
    history.intervals().forEach(each -> each.transfers().forEach(moved -> changes.put(moved, "")));
    history.records().forEach(record -> periods.addAll(history.periods(record)));
    List<MemberPeriod> unrefuted = Commits.refute(periods).toList();
    for (HistoryRecord record : history.records()) {
      boolean lasts = history.lasts(record);
      for (RecordedFinding finding : record.findings()) {
        if (supports(record.periods(), finding) && !supports(unrefuted, finding)) {
          continue;
        }
        Finding open = record.stillOpen(finding).orElse(null);
        Claim.Polled polled =
            new Claim.Polled(
                record.id(), record.observer(), finding, open == null, lasts ? open : null);
        claims.add(claim(polled, !record.periods().isEmpty()));
      }
      record.leaderChanges().forEach(change -> changes.put(change, record.id()));
    }
    List<LeaderChange> inOrder =
        changes.keySet().stream().sorted(Comparator.comparing(LeaderChange::time)).toList();
    List<MemberPeriod> leaderless =
        MemberPeriod.joined(
            periods.stream().filter(each -> each.is(State.LEADERLESS, State.NOT_SERVING)).toList(),
            POLLED);
    for (int i = 1; i < inOrder.size(); i++) {
      if (seenLate(inOrder.get(i), inOrder.get(i - 1), leaderless)) {
        changes.remove(inOrder.get(i));
      }
    }
    List<LeaderChange> known = new ArrayList<>();
    for (LeaderChange change :
        changes.keySet().stream().sorted(Comparator.comparing(each -> !each.planned())).toList()) {
      if (known.stream().noneMatch(other -> same(change, other))) {
        known.add(change);
        claims.add(claim(change, changes.getOrDefault(change, "")));
        periods.add(
            new MemberPeriod(
                change.to(), State.ELECTED, change.time(), change.time(), MemberPeriod.POLLED));
      }
    }
    return new Observations(
        periods,
        claims,
        history.records().reversed().stream()
            .mapToInt(each -> each.names().size())
            .filter(size -> size > 0)
            .findFirst()
            .orElse(0));
  }

  /**
   * Returns whether periods show the absence or the outage that a finding reports. If another
   * sidecar's commits refute them all, they refute the finding too.
   */
  private static boolean supports(List<MemberPeriod> periods, RecordedFinding found) {
    String member = found.finding().member();
    boolean outage = member.equals(Finding.CLUSTER) && found.finding().cause().ofOutage();
    return (outage || found.absent())
        && periods.stream()
            .filter(each -> each.overlaps(found.from(), found.to()))
            .anyMatch(each ->
                outage
                    ? each.is(State.STALLED)
                    : each.member().equals(member)
                        && each.is(State.DOWN, State.HUNG, State.NOT_SERVING));
  }

  /** The sidecar of a member that was cut off sees the others' election only afterward. */
  private static boolean seenLate(
      LeaderChange change, LeaderChange previous, List<MemberPeriod> leaderless) {
    return !change.planned()
        && change.from().equals(previous.from())
        && change.to().equals(previous.to())
        && leaderless.stream()
            .anyMatch(each ->
                each.from().isBefore(previous.time().plus(POLLED))
                    && each.to().plus(POLLED).isAfter(change.time()));
  }

  static boolean same(LeaderChange one, LeaderChange other) {
    return one.from().equals(other.from())
        && one.to().equals(other.to())
        && Duration.between(one.time(), other.time()).abs().compareTo(POLLED) < 0;
  }

  /**
   * Returns the harm that a finding proves for its whole length. For example, "writes stalled"
   * stays open for a minute around two stalls of 4s. So it counts only as slow requests, and the
   * periods give the two outages.
   */
  private static Harm.Kind counted(Harm.Kind kind) {
    return kind.outage() && kind != Harm.Kind.WRITES_REFUSED ? Harm.Kind.SLOW_REQUESTS : kind;
  }

  static Claim claim(Claim.Polled polled) {
    return claim(polled, true);
  }

  /**
   * Returns the claim of a finding. Events and the first layout of the history have no periods, so
   * there the finding itself shows an outage.
   */
  private static Claim claim(Claim.Polled polled, boolean hasPeriods) {
    Event.Origin origin = origin(hasPeriods ? polled.record() : "");
    RecordedFinding recorded = Objects.requireNonNull(polled.finding());
    Finding finding = recorded.finding();
    TimeRange time = TimeRange.of(recorded.from(), recorded.to());
    Event warning =
        event(
            EventType.WARNED_OF,
            finding.member(),
            finding.cause().key(),
            time,
            new Event.Origin(origin.source(), origin.line(), null, finding.text()));
    boolean onlySymptom =
        recorded.disrupted()
            && finding.cause().isEvent()
            && !recorded.explains()
            && finding.member().equals(Finding.CLUSTER);
    boolean lingered = !hasPeriods && polled.ended();
    Confidence confidence =
        recorded.measured() || !recorded.disrupted() ? Confidence.HIGH : Confidence.MEDIUM;
    return new Claim(
        time,
        finding.cause() == Cause.NO_LEADER ? Incident.Kind.LEADERSHIP : Incident.Kind.SLOW,
        0,
        List.of(
            new Suspect(
                finding.member(),
                finding.cause(),
                onlySymptom ? null : confidence,
                List.of(warning))),
        onlySymptom ? List.of(MissingInput.of(MissingInput.Kind.ALL_LOGS)) : List.of(),
        null,
        List.of(warning),
        0,
        List.of(),
        // "Frequent elections" gets no length here, because each election has its own claim.
        finding.harm().stream()
            .filter(_ -> finding.cause().isEvent())
            .map(kind ->
                new Harm(
                    hasPeriods ? counted(kind) : kind,
                    finding.member().equals(Finding.CLUSTER)
                        ? List.of()
                        : List.of(finding.member()),
                    recorded.from(),
                    kind == Harm.Kind.LEADER_LOST
                        ? recorded.from()
                        : lingered && kind.outage() ? recorded.lastSeen() : recorded.to()))
            .toList(),
        polled);
  }

  /** Returns a claim for one round of a restart loop, which can be too short for a finding. */
  static Claim claim(Restart round) {
    TimeRange time = TimeRange.of(round.from(), round.to());
    Event start = event(EventType.STARTED, round.member(), "", time, origin(""));
    return new Claim(
        time,
        Incident.Kind.SLOW,
        0,
        List.of(new Suspect(round.member(), Cause.MEMBER_DOWN, Confidence.MEDIUM, List.of(start))),
        List.of(MissingInput.of(MissingInput.Kind.LOG, round.member())),
        null,
        List.of(start),
        0,
        List.of(),
        List.of(new Harm(Harm.Kind.MEMBER_OUT, List.of(round.member()), round.from(), round.to())),
        new Claim.Polled("", "", null, true, null));
  }

  private static Claim claim(LeaderChange change, String record) {
    Event.Origin origin = origin(record);
    TimeRange at = TimeRange.of(change.time(), change.time());
    Event event =
        change.planned()
            ? event(EventType.LEADER_MOVED, change.from(), change.to(), at, origin)
            : event(EventType.BECAME_LEADER, change.to(), change.from(), at, origin);
    return new Claim(
        at,
        change.planned() ? Incident.Kind.SLOW : Incident.Kind.LEADERSHIP,
        change.planned() ? 0 : 1,
        List.of(),
        List.of(MissingInput.of(MissingInput.Kind.LOG, change.from())),
        null,
        List.of(event),
        0,
        List.of(),
        List.of(),
        new Claim.Polled(record, "", null, true, null));
  }

  private static Event.Origin origin(String record) {
    return record.isEmpty()
        ? Event.Origin.HISTORY
        : Event.Origin.line("incident-" + record + ".json", 1);
  }

  private static Event event(
      EventType type, String member, String about, TimeRange time, Event.Origin origin) {
    return new Event(type, member, about, time, 1, null, origin, List.of());
  }
}
