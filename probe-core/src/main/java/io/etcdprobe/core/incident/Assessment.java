package io.etcdprobe.core.incident;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Headline;
import io.etcdprobe.core.finding.Impact;
import io.etcdprobe.core.finding.Impact.Effect;
import io.etcdprobe.core.finding.OngoingIncident;
import io.etcdprobe.core.finding.Remedies;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.timeline.Availability;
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
 *   <li>Each open finding that needs action belongs to exactly one ongoing incident or risk.
 *   <li>While etcd-probe measures, an incident without one is ongoing only if requests still fail.
 *   <li>{@link Incident#ORDER} decides what leads. Among members with the same problem, {@code
 *       check} then prefers that of its own node.
 * </ul>
 *
 * @param all the incidents and the risks, oldest first
 * @param notes the stalls that were too short to be incidents, oldest first
 * @param planned the restarts after a clean shutdown that did no harm, oldest first
 * @param timeline what clients lost, also outside of incidents
 * @param alone the conclusion without what only one peer says ({@link OwnHarm}); null if no peer's
 *     record was read
 */
public record Assessment(
    List<Incident> all,
    List<Incident> notes,
    List<Restart> planned,
    Timeline timeline,
    @Nullable Assessment alone) {

  /** An incident that begins this soon after another one may be its effect. */
  private static final Duration AFTEREFFECTS = Duration.ofMinutes(1);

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
   * Concludes from observations. Planned work is set aside, and {@link Blame} decides about the
   * rest.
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
                .anyMatch(each -> each.to().plus(IncidentTime.STILL).isAfter(now)));
  }

  static Assessment of(Observations seen, @Nullable Instant now, boolean watched) {
    PlannedWork rest = PlannedWork.setAside(seen);
    Instant last =
        seen.periods().stream().map(MemberPeriod::to).max(Instant::compareTo).orElse(Instant.MIN);
    IncidentTime.End end = new IncidentTime.End(last, now, watched);
    Map<Boolean, List<Incident>> all =
        Stream.concat(
                Disruptions.of(Sign.of(rest.claims(), rest.harms()), rest.harms(), rest.timeline())
                    .stream(),
                rest.unclear().stream())
            .map(each -> IncidentWriter.write(each, end))
            .sorted(Comparator.comparingLong(each -> each.time().fromNanos()))
            .collect(Collectors.groupingBy(each -> each.status() == Status.OK));
    List<Incident> problems = all.getOrDefault(false, List.of());
    return new Assessment(
        problems.stream().map(each -> aged(each, problems)).toList(),
        all.getOrDefault(true, List.of()),
        rest.clean(),
        rest.timeline(),
        null);
  }

  Assessment with(Assessment withoutPeers) {
    return new Assessment(all, notes, planned, timeline, withoutPeers);
  }

  /** Returns the problems that did harm or came close to it, oldest first. */
  public List<Incident> incidents() {
    return all.stream().filter(each -> !each.risk()).toList();
  }

  /** Returns the problems that did no harm of their own, oldest first. */
  public List<Incident> risks() {
    return all.stream().filter(Incident::risk).toList();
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

  /** Returns the incidents and the risks that have not ended, the leading one first. */
  public List<Incident> ongoing() {
    return all.stream().filter(Incident::ongoing).sorted(Incident.ORDER).toList();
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
}
