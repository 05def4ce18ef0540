package io.etcdprobe.core.explain;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.explain.event.Event;
import io.etcdprobe.core.explain.event.EventType;
import io.etcdprobe.core.explain.event.TimeRange;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Headline;
import io.etcdprobe.core.finding.Impact;
import io.etcdprobe.core.finding.Impact.Effect;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.OngoingIncident;
import io.etcdprobe.core.finding.Remedies;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.timeline.Availability;
import io.etcdprobe.core.timeline.Harm;
import io.etcdprobe.core.timeline.MemberPeriod;
import io.etcdprobe.core.timeline.Restart;
import io.etcdprobe.core.timeline.Timeline;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.RecordedFinding;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The one conclusion from all observations, for the present and the past (decisions 0080 and 0095).
 * Every command, the status page, the metrics and the alerts show it, and choose nothing
 * themselves.
 *
 * <p>Its invariants:
 *
 * <ul>
 *   <li>Each open finding that needs action belongs to exactly one incident, which is ongoing.
 *   <li>While etcd-probe measures, an incident without one is ongoing only if requests still fail.
 *   <li>{@link Incident#ORDER} decides what leads. Among members with the same problem, {@code
 *       check} then prefers that of its own node.
 * </ul>
 *
 * @param incidents the incidents, oldest first
 * @param notes the stalls that were too short to be incidents, oldest first
 * @param planned the restarts after a clean shutdown that did no harm, oldest first
 * @param timeline what clients lost, also outside of incidents
 * @param alone the conclusion without what only one peer says ({@link OwnHarm}); null if no peer's
 *     record was read
 */
public record Assessment(
    List<Incident> incidents,
    List<Incident> notes,
    List<Restart> planned,
    Timeline timeline,
    @Nullable Assessment alone) {

  /** An incident that begins this soon after another one may be its effect. */
  private static final Duration AFTEREFFECTS = Duration.ofMinutes(1);

  /** A member that has started can be slow, and findings about it can last, for this long. */
  private static final Duration RECOVERY = Duration.ofSeconds(30);

  /** etcd's average round trip stays high for this long after a fault. */
  private static final Duration AVERAGED = Duration.ofSeconds(60);

  /** Concludes from a history and its latest report. */
  public static Assessment of(History history, WatchReport report) {
    return OwnHarm.keep(history, seen -> of(seen, report.findings(), report.time()));
  }

  /** Concludes from a history alone. */
  public static Assessment of(History history) {
    return OwnHarm.keep(history, seen -> of(seen, history.time()));
  }

  /** Concludes from observations, and from the findings that are open now. */
  public static Assessment of(Observations seen, List<Finding> open, Instant now) {
    return of(seen.with(open, now), now, true);
  }

  /**
   * Concludes from observations. Planned work is set aside first. The remaining claims are grouped
   * by member, and each episode of harm goes to the group that accounts for it best.
   *
   * @param now the present; null if the sources were saved at an unknown time
   */
  public static Assessment of(Observations seen, @Nullable Instant now) {
    return of(
        seen,
        now,
        now != null
            && seen.periods().stream()
                .filter(each -> each.is(MemberPeriod.State.VOTER))
                .anyMatch(each -> each.to().plus(MergedClaims.STILL).isAfter(now)));
  }

  static Assessment of(Observations seen, @Nullable Instant now, boolean watched) {
    Transfers transfers = Transfers.in(seen.claims());
    Timeline timeline = Timeline.of(transfers.withoutGaps(seen), seen.voters());
    List<Claim> claims = new ArrayList<>();
    Survivors.decide(Witnesses.weigh(seen.claims()), timeline, seen.periods())
        .forEach(each -> transfers.removeFrom(each).ifPresent(claims::add));
    List<Harm> harms = new ArrayList<>(timeline.harms());
    claims.removeIf(each -> isReconnecting(each, timeline));
    claims.removeAll(claims.stream().filter(each -> isAftermath(each, claims, timeline)).toList());
    List<Restart> planned = new ArrayList<>();
    List<Trouble> restarts = new ArrayList<>();
    for (Restart restart : timeline.restarts()) {
      if (claims.stream().noneMatch(each -> contradicts(each, restart))) {
        List<Claim> own =
            claims.stream().filter(each -> isPartOf(each, restart) && !each.lasts()).toList();
        claims.removeAll(own);
        harms.removeIf(each -> isPartOf(each, restart));
        if (restart.clean()) {
          planned.add(restart);
        } else {
          restarts.add(Trouble.of(restart, own));
        }
      }
    }

    timeline.loops().stream()
        .filter(round -> claims.stream().noneMatch(each -> shows(each, round)))
        .map(Observations::claim)
        .toList()
        .forEach(claims::add);
    Grouping grouping = new Grouping(claims, harms);
    grouping.add(harms);
    timeline.doubts().forEach(grouping::add);
    Instant last =
        seen.periods().stream().map(MemberPeriod::to).max(Instant::compareTo).orElse(Instant.MIN);
    MergedClaims.End end = new MergedClaims.End(last, now, watched);
    Map<Boolean, List<Incident>> all =
        Stream.concat(grouping.troubles().stream(), restarts.stream())
            .map(trouble -> trouble.incident(grouping.troubles(), end))
            .sorted(Comparator.comparingLong(each -> each.time().fromNanos()))
            .collect(Collectors.groupingBy(each -> each.status() == Status.OK));
    List<Incident> incidents = all.getOrDefault(false, List.of());
    return new Assessment(
        incidents.stream().map(each -> aged(each, incidents)).toList(),
        all.getOrDefault(true, List.of()),
        planned,
        timeline,
        null);
  }

  Assessment with(Assessment withoutPeers) {
    return new Assessment(incidents, notes, planned, timeline, withoutPeers);
  }

  /**
   * Returns an incident with its phase corrected for the later ones. A long outage stays "just
   * ended" for many minutes. If an equally severe incident follows in that time, it takes over that
   * phase, because the user probably asks about the latest one.
   */
  private static Incident aged(Incident incident, List<Incident> all) {
    if (all.stream().anyMatch(later -> supersedes(later, incident))) {
      return incident.in(Incident.Phase.RECENT);
    }
    boolean latest =
        takesOver(incident, all)
            && all.stream()
                .filter(later -> isAfter(later, incident))
                .noneMatch(
                    later -> later.phase() == Incident.Phase.JUST_ENDED || takesOver(later, all));
    return latest ? incident.in(Incident.Phase.JUST_ENDED) : incident;
  }

  private static boolean takesOver(Incident incident, List<Incident> all) {
    return all.stream().anyMatch(earlier -> supersedes(incident, earlier));
  }

  private static boolean isAfter(Incident later, Incident earlier) {
    return later.time().from().isAfter(earlier.time().to().plus(AFTEREFFECTS));
  }

  /** Lost data is never superseded, because it still needs its repair. */
  private static boolean supersedes(Incident later, Incident earlier) {
    return earlier.phase() == Incident.Phase.JUST_ENDED
        && !later.ongoing()
        && isAfter(later, earlier)
        && later.status() == earlier.status()
        && !earlier.dataLost();
  }

  /** Returns how long clients were harmed. */
  public Availability availability() {
    return Availability.of(timeline);
  }

  /** Returns the incidents that have not ended, the leading one first. */
  public List<Incident> ongoing() {
    return incidents.stream().filter(Incident::ongoing).sorted(Incident.ORDER).toList();
  }

  /**
   * Returns the report that this was concluded from, with the ongoing incidents and their status.
   * Its first findings are the causes of the incidents, in their order and with their severities.
   * Their other findings and the report's notes follow.
   */
  public WatchReport addTo(WatchReport report) {
    List<Incident> ongoing = ongoing();
    List<Finding> findings = new ArrayList<>();
    Stream.of(
            ongoing.stream()
                .map(each -> Verdict.rated(shown(each).findFirst().orElseThrow(), each)),
            ongoing.stream().flatMap(Assessment::shown),
            // Leave out a delay that belongs to no incident, because a better witness overruled it.
            report.findings().stream()
                .filter(each ->
                    each.severity() == Severity.INFO
                        || !each.cause().delays()
                        || ongoing.isEmpty()))
        .flatMap(each -> each)
        .forEach(next -> {
          if (findings.stream().noneMatch(next::isSameAs)) {
            findings.add(next);
          }
        });
    return report.withIncidents(
        ongoing.stream()
            .map(each ->
                new OngoingIncident(each.status(), each.member(), each.cause(), each.time().from()))
            .toList(),
        withPresentCount(findings, report));
  }

  /**
   * Returns the findings with the present number of members in their impact, because a peer's
   * finding is from its worst moment. During an outage, it removes "one more failure stops all
   * writes".
   */
  private static List<Finding> withPresentCount(List<Finding> findings, WatchReport report) {
    boolean outage = Headline.worstOutage(report.withFindings(findings)).isPresent();
    return findings.stream().map(each -> withPresentCount(each, report, outage)).toList();
  }

  private static Finding withPresentCount(Finding finding, WatchReport report, boolean outage) {
    Impact told = finding.impact();
    if (told == null
        || !(told.effect().countsMembers() || told.effect() == Effect.QUORUM_UNKNOWN)) {
      return finding;
    }
    Impact present =
        report.findings().stream()
            .filter(finding::isSameAs)
            .flatMap(each -> Stream.ofNullable(each.impact()))
            .findFirst()
            .orElseGet(told::withoutCount);
    boolean spares =
        present.effect() == Effect.NO_SPARE_MEMBER || present.effect() == Effect.SPARE_MEMBER;
    return finding.withImpact(outage && spares ? present.withoutCount() : present);
  }

  /**
   * Returns the findings that describe an ongoing incident. The first one gives its cause, even if
   * its rule no longer sees it. Without any finding, it states the harm.
   */
  public static Stream<Finding> shown(Incident incident) {
    List<Finding> open = incident.open();
    Finding main =
        incident
            .main()
            .map(RecordedFinding::finding)
            .filter(each -> each.severity() != Severity.INFO)
            .or(() -> open.stream().findFirst())
            .filter(each ->
                !each.member().equals(Finding.CLUSTER) || incident.member().equals(Finding.CLUSTER))
            .orElseGet(() -> harmOnly(incident));
    Finding first =
        open.stream()
            .filter(main::isSameAs)
            .findFirst()
            .orElseGet(() -> main.withSeverity(Severity.WARNING));
    return Stream.concat(Stream.of(first), open.stream().filter(each -> !implies(first, each)))
        .map(each -> each.advice().isEmpty() ? each.withAdvice(Remedies.usual(each)) : each);
  }

  /**
   * Returns whether another finding adds nothing to an incident's cause. A member with a CPU limit
   * responds slowly, and one that is down cannot be reached.
   */
  private static boolean implies(Finding cause, Finding other) {
    return other.isSameAs(cause)
        || (other.member().equals(cause.member())
            && (cause.cause().delays()
                ? other.cause() == Cause.UNRESPONSIVE && other.reason() == null
                : cause.cause() == Cause.MEMBER_DOWN && other.cause() == Cause.NOT_REACHABLE));
  }

  private static Finding harmOnly(Incident incident) {
    boolean outage = incident.harms().stream().anyMatch(each -> each.kind().outage());
    return new Finding(
        incident.member(),
        outage ? Cause.WRITES_STALLED : Cause.REQUESTS_FAIL,
        Severity.WARNING,
        incident.time().from(),
        outage ? "no test write succeeds" : "test requests keep failing",
        List.of(),
        List.of());
  }

  /**
   * Returns whether a finding is a short, harmless delay that began just after other harm. For
   * example, etcd's average round trip time rises only after a cut has ended.
   */
  private static boolean isAftermath(Claim claim, List<Claim> claims, Timeline timeline) {
    RecordedFinding found = claim.finding();
    if (found == null || found.stalled() || !found.finding().cause().delays() || claim.lasts()) {
      return false;
    }
    Instant soon = found.from().plusSeconds(2);
    Instant earlier = found.from().minus(Timeline.GAP);
    boolean averaged = Measure.PEER_ROUND_TRIP_SECONDS.isIn(found.finding().evidence());
    Instant since = averaged ? found.from().minus(AVERAGED) : earlier;
    List<Harm> near =
        timeline.harms().stream().filter(each -> each.overlaps(since, found.to())).toList();
    return found.finding().severity() != Severity.CRITICAL
        && found.to().isBefore(found.from().plus(RECOVERY))
        && near.stream().anyMatch(each -> each.length().compareTo(Timeline.GAP) > 0)
        && near.stream().noneMatch(each -> each.to().isAfter(soon))
        && hadTrouble(claims, timeline, since, earlier);
  }

  /** Returns whether a link between followers only took a moment longer to return than writes. */
  private static boolean isReconnecting(Claim claim, Timeline timeline) {
    RecordedFinding found = claim.finding();
    return found != null
        && found.finding().cause() == Cause.PEER_LINK_DOWN
        && !claim.lasts()
        && timeline.harms().stream()
            .filter(each -> each.is(Harm.Kind.NO_QUORUM) && each.from().isBefore(found.from()))
            .anyMatch(each -> each.to().plus(RECOVERY).isAfter(found.to()));
  }

  /** Returns whether a restart or a warning began before one time and ended after another. */
  private static boolean hadTrouble(
      List<Claim> claims, Timeline timeline, Instant since, Instant earlier) {
    return timeline.restarts().stream()
            .anyMatch(each -> each.from().isBefore(earlier) && each.to().isAfter(since))
        || claims.stream()
            .flatMap(each -> Stream.ofNullable(each.finding()))
            .filter(each -> each.finding().severity() != Severity.INFO)
            .anyMatch(each -> each.from().isBefore(earlier) && each.to().isAfter(since));
  }

  private static boolean shows(Claim claim, Restart restart) {
    return claim.time().gapNanos(TimeRange.of(restart.from(), restart.to())) == 0
        && claim.culprit().filter(each -> each.member().equals(restart.member())).isPresent();
  }

  /**
   * Returns whether a log or its own node shows that something was wrong with a member when it
   * restarted, or whether the finding of its absence is still open.
   */
  private static boolean contradicts(Claim claim, Restart restart) {
    RecordedFinding found = claim.finding();
    if (found != null) {
      return found.absent() && (claim.lasts() || found.failed()) && isPartOf(claim, restart);
    }
    return claim.polled() == null
        && !onlyMisses(claim, restart.member())
        && claim.time().gapNanos(TimeRange.of(restart.from(), restart.to()))
            <= Timeline.GAP.toNanos()
        && claim.culprit().filter(each -> each.member().equals(restart.member())).isPresent();
  }

  /**
   * Returns whether logs show only that they lost their connections to a member, and not how. etcd
   * 3.4 logs only the first error of a peer, which need not show that the peer has exited.
   */
  private static boolean onlyMisses(Claim claim, String member) {
    return claim.culprit().filter(each -> each.cause().endsProcess()).isEmpty()
        && claim.events().stream()
            .filter(Event::trouble)
            .allMatch(each ->
                each.is(EventType.STREAM_LOST, EventType.PEER_INACTIVE, EventType.UNREACHABLE)
                    && each.peer().equals(member));
  }

  /** Returns whether a claim is about a restarting member, or about its handover. */
  private static boolean isPartOf(Claim claim, Restart restart) {
    return isDuring(claim.time().from(), claim.time().to(), restart)
        && (claim.polled() == null ? onlyMisses(claim, restart.member()) : sawIt(claim, restart));
  }

  private static boolean sawIt(Claim claim, Restart restart) {
    Event event = claim.events().getFirst();
    RecordedFinding found = claim.finding();
    // A disk or a CPU that holds the new process up is a problem of its own.
    boolean own = found != null && found.explains() && found.finding().cause().stalls();
    if (found != null && found.finding().member().equals(Finding.CLUSTER)) {
      return found.finding().cause().ofOutage() && restart.inElection(found.from(), found.to());
    }
    return !own
        && (event.is(EventType.BECAME_LEADER)
            ? event.peer().equals(restart.member())
                && event.time().from().isBefore(restart.to().plus(Timeline.GAP))
            : event.member().equals(restart.member()));
  }

  private static boolean isPartOf(Harm harm, Restart restart) {
    return harm.members().equals(List.of(restart.member()))
        && isDuring(harm.from(), harm.to(), restart);
  }

  private static boolean isDuring(Instant from, Instant to, Restart restart) {
    return !from.isBefore(restart.from().minus(Timeline.GAP))
        && !from.isAfter(restart.to().plus(Timeline.GAP.multipliedBy(2)))
        && !to.isAfter(restart.to().plus(RECOVERY));
  }
}
