package io.etcdprobe.core.explain;

import static java.util.function.Predicate.not;

import io.etcdprobe.core.common.limit.Ranked;
import io.etcdprobe.core.explain.Incident.Culprit;
import io.etcdprobe.core.explain.event.Event;
import io.etcdprobe.core.explain.event.EventType;
import io.etcdprobe.core.explain.event.Events;
import io.etcdprobe.core.explain.event.LineOrder;
import io.etcdprobe.core.explain.event.TimeRange;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.timeline.Harm;
import io.etcdprobe.core.timeline.Outage;
import io.etcdprobe.core.timeline.Restart;
import io.etcdprobe.core.timeline.Timeline;
import io.etcdprobe.core.watch.history.RecordedFinding;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes one incident of the claims and the harm that belong together.
 *
 * @param claims the claims, those with the strongest evidence first
 * @param harms the episodes of the timeline
 * @param extent the time of all claims, or that of the harm if there is none
 */
record MergedClaims(List<Claim> claims, List<Harm> harms, TimeRange extent, End end) {

  /**
   * The end of the sources.
   *
   * @param last the latest time in any of them
   * @param now the present; null if they were saved at an unknown time
   * @param watched whether etcd-probe measures the present, so that no log has to guess at it
   */
  record End(Instant last, @Nullable Instant now, boolean watched) {}

  /** The most stalls that a suspect's evidence cites. */
  private static final int MAX_EVIDENCE = 10;

  /** The longest time for which a finding stays open after its last sign. */
  static final Duration LINGER = Duration.ofSeconds(30);

  /** Trouble that a source saw this shortly before the present may still go on. */
  static final Duration STILL = Duration.ofSeconds(10);

  /** Trouble that ended within this time is probably why the user asks. */
  private static final Duration JUST_NOW = Duration.ofMinutes(2);

  /** An outage stays "just ended" longer, by this many times its length. */
  private static final int AFTERMATH = 10;

  Incident incident(@Nullable Restart restart, @Nullable Outage doubt, List<String> alreadyOut) {
    List<Event> allEvents = events();
    List<Event> shown = claims.size() == 1 ? allEvents : Events.mostRelevant(allEvents);
    List<Harm> all = restart == null ? allHarms() : harms;
    TimeRange time = restart == null ? time() : extent;
    boolean absent = restart != null || onlyAbsent();
    String member = restart != null ? restart.member() : absent ? blamed(claims.getFirst()) : "";
    boolean leadership =
        harms.stream().anyMatch(each -> each.is(Harm.Kind.NO_QUORUM, Harm.Kind.NO_LEADER))
            || claims.stream().anyMatch(each -> each.kind() == Incident.Kind.LEADERSHIP);
    return new Incident(
        time,
        phase(time, all, restart == null),
        leadership && !absent ? Incident.Kind.LEADERSHIP : Incident.Kind.SLOW,
        absent ? 0 : Math.max(elections(true), elections(false)),
        // Only its own node tells a crash from a planned restart.
        absent ? List.of(new Suspect(member, Cause.MEMBER_DOWN, null, shown)) : suspects(allEvents),
        absent ? List.of(MissingInput.of(MissingInput.Kind.LOG, member)) : missing(doubt),
        claims.stream()
            .flatMap(each -> Stream.ofNullable(each.lostLeader()))
            .findFirst()
            .orElse(null),
        shown,
        claims.stream().mapToInt(Claim::leftOut).sum() + (int) (count(allEvents) - count(shown)),
        claims.stream()
            .map(Claim::clients)
            .filter(not(List::isEmpty))
            .findFirst()
            .orElse(List.of()),
        recorded(absent, restart),
        all,
        alreadyOut);
  }

  private static String blamed(Claim claim) {
    return claim.suspects().getFirst().member();
  }

  private static long count(List<Event> events) {
    return events.stream().mapToLong(Event::count).sum();
  }

  private Stream<Claim.Polled> polled() {
    return claims.stream().flatMap(each -> Stream.ofNullable(each.polled()));
  }

  /** Returns whether all that is known is that a sidecar missed a member once, for a short time. */
  private boolean onlyAbsent() {
    RecordedFinding main = claims.isEmpty() ? null : claims.getFirst().finding();
    return main != null
        && main.absent()
        && claims.stream().allMatch(each -> each.polled() != null && !each.lasts())
        && claims.stream().noneMatch(each -> each.events().getFirst().is(EventType.STARTED))
        && claims.stream().flatMap(Claim::harms).noneMatch(each -> each.kind().outage())
        && harms.stream().noneMatch(each -> each.kind().outage() || each.is(Harm.Kind.LEADER_LOST))
        && claims.stream()
            .flatMap(each -> Stream.ofNullable(each.finding()))
            .noneMatch(each -> each.disrupted() || each.exit().isPresent())
        && polled()
            .filter(each -> each.finding() != null)
            .distinct()
            .collect(Collectors.groupingBy(Claim.Polled::observer, Collectors.counting()))
            .values()
            .stream()
            .allMatch(absences -> absences < Restart.LOOP)
        && extent.nanos() <= Restart.LONGEST.toNanos();
  }

  /** Logs and a sidecar show the same elections, so they are counted separately. */
  private int elections(boolean polled) {
    return claims.stream()
        .filter(each -> (each.polled() != null) == polled)
        .mapToInt(Claim::elections)
        .sum();
  }

  /** Returns the events in time order. A leader change that a log shows is not listed again. */
  private List<Event> events() {
    if (claims.size() == 1) {
      return claims.getFirst().events();
    }
    Set<Event> logged = Collections.newSetFromMap(new IdentityHashMap<>());
    List<Event> all = new ArrayList<>();
    claims.stream()
        .filter(each -> each.polled() == null)
        .flatMap(each -> each.events().stream())
        .filter(logged::add)
        .forEach(all::add);
    claims.stream()
        .filter(each -> each.polled() != null)
        .map(each -> each.events().getFirst())
        .filter(event ->
            logged.stream()
                .noneMatch(other ->
                    other.is(event.type())
                        && other.member().equals(event.member())
                        && other.time().gapNanos(event.time()) <= Grouping.NEAR_NANOS))
        .forEach(all::add);
    all.sort(Comparator.comparingLong(Event::fromNanos));
    return all;
  }

  /** Returns all harm, oldest first. The timeline's harm replaces a claim's of the same kind. */
  private List<Harm> allHarms() {
    Stream<Harm> claimed =
        claims.stream()
            .flatMap(Claim::harms)
            .filter(each ->
                (each.is(Harm.Kind.LEADER_LOST) && each.length().isZero())
                    || harms.stream().noneMatch(other -> other.is(each.kind())));
    return Stream.concat(harms.stream(), claimed)
        // A log without timestamps gives the order of the harm, but not its length.
        .map(each ->
            LineOrder.is(extent.fromNanos())
                ? new Harm(each.kind(), each.members(), each.to(), each.to(), each.ended())
                : each)
        .distinct()
        .sorted(
            Comparator.comparing(Harm::from)
                .thenComparing(Ranked.by(Harm::kind).thenComparing(Harm::length).reversed()))
        .toList();
  }

  /**
   * Returns the incident's time range. A sidecar's times are preferred, unless the log shows that
   * the trouble began or ended over a minute outside of them.
   */
  private TimeRange time() {
    Stream<TimeRange> outages =
        harms.stream()
            .filter(each -> each.kind().outage() || each.is(Harm.Kind.MEMBER_OUT))
            .map(each -> TimeRange.of(each.from(), each.to()));
    if (polled().allMatch(each -> each.finding() == null)) {
      return Stream.concat(claims.stream().map(Claim::time), outages)
          .reduce(TimeRange::and)
          .orElse(extent);
    }
    boolean anyWarning = claims.stream().anyMatch(MergedClaims::warns);
    TimeRange measured =
        Stream.concat(
                claims.stream()
                    .filter(each -> each.finding() != null && (warns(each) || !anyWarning))
                    .map(this::withoutLinger),
                outages)
            .reduce(TimeRange::and)
            .orElseThrow();
    Instant lastFailure =
        harms.stream()
            .filter(each -> each.is(Harm.Kind.FAILED_REQUESTS))
            .map(Harm::to)
            .reduce(measured.to(), BinaryOperator.maxBy(Instant::compareTo));
    TimeRange sidecar = TimeRange.of(measured.from(), lastFailure);
    long slack = 2 * LINGER.toNanos();
    return claims.stream()
        .filter(each -> each.polled() == null)
        .map(MergedClaims::evidenced)
        .filter(each ->
            each.fromNanos() < sidecar.fromNanos() - slack
                || each.toNanos() > sidecar.toNanos() + slack)
        .reduce(sidecar, TimeRange::and);
  }

  /** Returns the time of a log's stalls. On a busy cluster, its other lines never pause. */
  private static TimeRange evidenced(Claim claim) {
    return claim.culprit().filter(each -> each.cause().stalls()).stream()
        .flatMap(each -> each.evidence().stream())
        .map(Event::time)
        .reduce(TimeRange::and)
        .orElse(claim.time());
  }

  private static boolean warns(Claim claim) {
    RecordedFinding recorded = claim.finding();
    return recorded != null && recorded.finding().severity() != Severity.INFO;
  }

  /**
   * Returns a finding's time without the seconds for which it stayed open after the last harm. A
   * finding about a stall already ends with that stall.
   */
  private TimeRange withoutLinger(Claim claim) {
    Claim.Polled polled = Objects.requireNonNull(claim.polled());
    RecordedFinding recorded = Objects.requireNonNull(polled.finding());
    Instant last = harms.stream().map(Harm::to).max(Instant::compareTo).orElse(Instant.MIN);
    boolean lingered =
        polled.ended()
            && recorded.finding().latestStall() == null
            && last.isBefore(recorded.to())
            && last.plus(LINGER).isAfter(recorded.to());
    return lingered
        ? TimeRange.of(Collections.min(List.of(recorded.from(), last)), last)
        : claim.time();
  }

  private Incident.Phase phase(TimeRange time, List<Harm> all, boolean mayLast) {
    Instant now = end.now();
    if (mayLast && (claims.stream().anyMatch(Claim::lasts) || requestsStillFail())) {
      return Incident.Phase.ONGOING;
    }
    boolean logged = polled().findAny().isEmpty();
    if (now == null) {
      return logged && unfinished() ? Incident.Phase.ONGOING : Incident.Phase.UNKNOWN;
    }
    Instant last = logged ? time.and(extent).to() : time.to();
    if (mayLast && logged && !end.watched() && last.plus(STILL).isAfter(now)) {
      return Incident.Phase.ONGOING;
    }
    Duration outage = Harm.total(all.stream().filter(each -> each.kind().outage()));
    Duration recent = LookbackPeriod.DEFAULT.recent();
    Duration aftermath = Collections.min(List.of(outage.multipliedBy(AFTERMATH), recent));
    return last.plus(JUST_NOW).plus(aftermath).isAfter(now)
        ? Incident.Phase.JUST_ENDED
        : last.plus(recent).isAfter(now) ? Incident.Phase.RECENT : Incident.Phase.OVER;
  }

  /** Returns whether test requests have kept failing until now, with or without a finding. */
  private boolean requestsStillFail() {
    Instant now = end.now();
    // An alarm or an exit must not seem to go on. Failures that outlast it begin another incident.
    boolean otherCause =
        claims.stream()
            .limit(1)
            .flatMap(each -> each.culprit().stream())
            .anyMatch(each -> !each.cause().delays());
    return now != null
        && !otherCause
        && harms.stream()
            .filter(each -> each.is(Harm.Kind.FAILED_REQUESTS, Harm.Kind.WRITES_STALLED))
            .filter(each -> Harm.total(Stream.of(each)).compareTo(Timeline.GAP) >= 0)
            .anyMatch(each -> !each.ended() && each.to().plus(Timeline.GAP).isAfter(now));
  }

  /** Returns whether the sources end while the quorum or a member is still missing. */
  private boolean unfinished() {
    return harms.stream()
        .filter(each -> !each.ended())
        .anyMatch(each ->
            each.is(Harm.Kind.NO_QUORUM)
                || (each.is(Harm.Kind.MEMBER_OUT) && each.to().plus(STILL).isAfter(end.last())));
  }

  /** Returns the best claim's suspects, and then the members that the other claims blame. */
  private List<Suspect> suspects(List<Event> allEvents) {
    if (claims.size() <= 1) {
      return claims.stream().flatMap(each -> each.suspects().stream()).toList();
    }
    Map<List<Object>, Suspect> all = new LinkedHashMap<>();
    for (Claim claim : claims) {
      boolean first = claim.equals(claims.getFirst());
      for (Suspect suspect : claim.suspects()) {
        List<Object> key = List.of(suspect.member(), suspect.cause());
        Suspect known = all.get(key);
        if (known == null && (first || alsoCaused(suspect, claim))) {
          all.put(key, withAllExits(suspect, allEvents));
        } else if (known != null && claim.polled() == null && claims.getFirst().polled() != null) {
          all.put(key, confirmed(known, suspect));
        } else if (known != null && suspect.cause().stalls()) {
          all.put(key, recurred(known, suspect));
        }
      }
    }
    return List.copyOf(all.values());
  }

  private boolean alsoCaused(Suspect suspect, Claim claim) {
    boolean missing =
        harms.stream()
            .anyMatch(
                each -> each.is(Harm.Kind.NO_QUORUM) && each.members().contains(suspect.member()));
    // In its own log, a member that stalled looks cut off.
    boolean guessed =
        claim.polled() == null
            && suspect.confidence() != Confidence.HIGH
            && claims.stream()
                .anyMatch(each -> explains(each) && member(each).equals(suspect.member()));
    return suspect.confidence() != null && (explains(claim) || (missing && !guessed));
  }

  private static boolean explains(Claim claim) {
    RecordedFinding recorded = claim.finding();
    return recorded != null && recorded.explains();
  }

  private static Suspect confirmed(Suspect known, Suspect logged) {
    return new Suspect(
        known.member(),
        known.cause(),
        logged.confidence() == Confidence.HIGH ? Confidence.HIGH : known.confidence(),
        Stream.concat(known.evidence().stream(), logged.evidence().stream()).distinct().toList());
  }

  /** Adds the first evidence of another stall. Two sources of the same stall are cited once. */
  private static Suspect recurred(Suspect known, Suspect again) {
    Stream<Event> more =
        again.evidence().stream()
            .limit(known.evidence().size() < MAX_EVIDENCE ? 1 : 0)
            .filter(event ->
                known.evidence().stream()
                    .noneMatch(each -> each.time().overlaps(event.fromNanos(), event.toNanos())));
    return new Suspect(
        known.member(),
        known.cause(),
        known.confidence(),
        Stream.concat(known.evidence().stream(), more).toList());
  }

  /** Returns a copy whose evidence counts all exits and starts in the incident. */
  private static Suspect withAllExits(Suspect suspect, List<Event> allEvents) {
    List<Event> evidence = new ArrayList<>();
    for (Event event : suspect.evidence()) {
      List<Event> all =
          event.member().equals(suspect.member())
                  && event.is(EventType.DIED, EventType.STARTED, EventType.FAILED_START)
              ? allEvents.stream()
                  .filter(each -> each.is(event.type()) && each.member().equals(event.member()))
                  .toList()
              : List.of();
      evidence.add(all.isEmpty() ? event : Event.sum(Events.withoutEarlierErrors(all)));
    }
    return new Suspect(suspect.member(), suspect.cause(), suspect.confidence(), evidence);
  }

  private List<MissingInput> missing(@Nullable Outage doubt) {
    Stream<MissingInput> usual =
        claims.isEmpty()
            ? harms.stream()
                .limit(1)
                .map(each ->
                    each.is(Harm.Kind.NO_QUORUM)
                        ? new MissingInput(MissingInput.Kind.LOG, each.members())
                        : MissingInput.of(MissingInput.Kind.ALL_LOGS))
            : claims.getFirst().missing().stream();
    boolean proven = harms.stream().anyMatch(each -> each.is(Harm.Kind.NO_QUORUM));
    return Stream.concat(
            Stream.ofNullable(doubt)
                .filter(each -> !proven && (claims.isEmpty() || !each.witnesses().isEmpty()))
                .map(each -> new MissingInput(MissingInput.Kind.WITNESS_LOG, each.witnesses())),
            usual)
        .toList();
  }

  private static String member(Claim claim) {
    return claim.culprit().map(Culprit::member).orElse(Finding.CLUSTER);
  }

  /**
   * Returns each open finding once, with the worst severity that any sidecar gives it. The member's
   * own node describes it best. Otherwise ours does, because a peer's record has its worst moment.
   */
  private List<Finding> open() {
    Map<List<Object>, List<Claim>> same = new LinkedHashMap<>();
    for (Claim claim : claims) {
      claim
          .open()
          .map(each -> List.<Object>of(each.member(), each.cause()))
          .ifPresent(key -> same.computeIfAbsent(key, _ -> new ArrayList<>()).add(claim));
    }
    Comparator<Claim> closest =
        Comparator.comparing(Claim::firstHand)
            .thenComparing(each -> !Objects.requireNonNull(each.polled()).ofPeer());
    return same.values().stream()
        .map(all ->
            Collections.max(all, closest)
                .open()
                .orElseThrow()
                .withSeverity(
                    all.stream()
                        .flatMap(each -> each.open().stream())
                        .map(Finding::severity)
                        .max(Ranked.order())
                        .orElseThrow()))
        .toList();
  }

  private Incident.@Nullable Measured recorded(boolean absent, @Nullable Restart restart) {
    if (restart == null && polled().findAny().isEmpty()) {
      return null;
    }
    return new Incident.Measured(
        polled()
            .map(Claim.Polled::record)
            .filter(not(String::isEmpty))
            .distinct()
            .sorted()
            .toList(),
        claims.stream().flatMap(each -> Stream.ofNullable(each.finding())).toList(),
        !claims.isEmpty() && claims.getFirst().finding() != null,
        open(),
        restart != null || polled().allMatch(Claim.Polled::ended),
        absent,
        restart);
  }
}
