package io.etcdprobe.core.explain.scoring;

import io.etcdprobe.core.explain.Confidence;
import io.etcdprobe.core.explain.Incident;
import io.etcdprobe.core.explain.MissingInput;
import io.etcdprobe.core.explain.Suspect;
import io.etcdprobe.core.explain.event.Event;
import io.etcdprobe.core.explain.event.EventType;
import io.etcdprobe.core.explain.event.TimeRange;
import io.etcdprobe.core.explain.evidence.MemberDirectory;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.LeaderChange;
import io.etcdprobe.core.watch.history.RecordedFinding;
import io.etcdprobe.core.watch.history.RecordedIncident;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Joins the incidents in a sidecar's history with those from logs and metrics. The sidecar measured
 * why a member stalled, whereas a log shows every wait as a slow fdatasync or a pause. But only a
 * log says why etcd exited.
 *
 * @param history the history of one cluster
 * @param traces the names of the trace files, by incident ID
 */
public record RecordedCauses(History history, Map<String, String> traces) {
  /** How far the times of one incident differ between a log and a history. */
  private static final long SAME_NANOS = 30_000_000_000L;

  /** How late a sidecar sees a leader change. */
  private static final long POLLED_NANOS = 5_000_000_000L;

  /**
   * Returns the incidents of both sources, oldest first.
   *
   * @param planned the planned changes in the logs
   */
  public List<Incident> join(List<Incident> logged, List<Event> planned) {
    List<RecordedIncident> problems = history.problems();
    List<RecordedIncident> own =
        problems.stream().filter(each -> !logSettles(each, logged, planned)).toList();
    List<Incident> all = new ArrayList<>();
    for (RecordedIncident each : own) {
      all.add(incident(each, logged.stream().filter(other -> explains(each, other)).toList()));
    }
    for (Incident each : logged) {
      // The sidecar may have seen only a part of a long incident.
      List<TimeRange> seen =
          own.stream().filter(other -> explains(other, each)).map(RecordedCauses::near).toList();
      boolean covered =
          includes(seen, each.time().fromNanos()) && includes(seen, each.time().toNanos());
      if (!covered && !wasTransfer(each)) {
        // A better cause replaces the recorded one, but not the recorded harm.
        all.add(
            each.withHarm(
                problems.stream()
                    .filter(other -> logKnowsBetter(other, each))
                    .flatMap(other -> other.harm().stream())));
      }
    }
    all.sort(Comparator.comparingLong(each -> each.time().fromNanos()));
    return all;
  }

  /** Returns whether a log shows the cause of a recorded problem, or that it was planned. */
  private boolean logSettles(RecordedIncident problem, List<Incident> logged, List<Event> planned) {
    return logged.stream().anyMatch(other -> logKnowsBetter(problem, other))
        || wasPlanned(problem, planned);
  }

  /** Returns whether the leader changes in a log are transfers that the sidecar has seen. */
  private boolean wasTransfer(Incident logged) {
    return logged.onlyLeaderChange()
        && logged.elections()
            <= history.intervals().stream()
                .flatMap(interval -> interval.transfers().stream())
                .map(change ->
                    time(change.time().minusNanos(POLLED_NANOS), change.time().plusSeconds(1)))
                .filter(seen -> seen.overlaps(logged.time().fromNanos(), logged.time().toNanos()))
                .count();
  }

  private static boolean includes(List<TimeRange> ranges, long nanos) {
    return ranges.stream().anyMatch(range -> range.overlaps(nanos, nanos));
  }

  /** Returns the time around the findings that a log can show too. */
  private static TimeRange near(RecordedIncident incident) {
    TimeRange time =
        incident.findings().stream()
            .filter(RecordedFinding::disrupted)
            .map(RecordedCauses::time)
            .reduce(time(incident.main()), TimeRange::and);
    return new TimeRange(time.fromNanos() - SAME_NANOS, time.toNanos() + SAME_NANOS);
  }

  private static TimeRange time(RecordedFinding finding) {
    return time(finding.from(), finding.to());
  }

  private static TimeRange time(Instant from, Instant to) {
    return TimeRange.of(new TimeRange.Moments(from, to));
  }

  /**
   * Returns whether both can be the same incident. A lasting state, such as a nearly full database,
   * is unrelated to what else happens meanwhile.
   */
  private static boolean related(RecordedIncident incident, Incident logged) {
    Cause cause = incident.main().finding().cause();
    TimeRange time = logged.timeWithStalls();
    return near(incident).overlaps(time.fromNanos(), time.toNanos())
        && (incident.main().disrupted()
            || cause == Cause.MEMBER_DOWN
            || logged.culprit().filter(culprit -> culprit.cause() == cause).isPresent());
  }

  /** Returns whether the sidecar saw only the symptoms of something whose cause is in a log. */
  private boolean logKnowsBetter(RecordedIncident incident, Incident logged) {
    return !incident.main().explains()
        && related(incident, logged)
        && logged
            .culprit()
            .filter(each -> each.confidence() != Confidence.LOW && !stillDown(incident, each))
            .isPresent();
  }

  /** Returns whether a log says only that a member went down, and the history that it still is. */
  private boolean stillDown(RecordedIncident incident, Incident.Culprit logged) {
    return logged.cause() == Cause.MEMBER_DOWN
        && incident.mayBePlanned()
        && history.lasts(incident)
        && blames(incident, logged.member());
  }

  private boolean wasPlanned(RecordedIncident incident, List<Event> planned) {
    TimeRange time = near(incident);
    Finding main = incident.main().finding();
    return incident.mayBePlanned()
        && !history.lasts(incident)
        && planned.stream()
            .filter(event -> event.member().equals(main.member()))
            .anyMatch(event -> event.within(time.fromNanos(), time.toNanos()));
  }

  /** Returns whether the recorded cause replaces the one that was concluded from a log. */
  private boolean explains(RecordedIncident incident, Incident logged) {
    Incident.Culprit culprit = logged.culprit().orElse(null);
    if (!related(incident, logged)) {
      return false;
    }
    if (culprit == null || culprit.confidence() == Confidence.LOW || stillDown(incident, culprit)) {
      return true;
    }
    if (incident.main().finding().cause() == Cause.ALARM) {
      return culprit.cause() == Cause.QUOTA;
    }
    boolean stated = culprit.confidence() == Confidence.HIGH;
    // To its peers, a member that stalls looks cut off or down.
    return culprit.cause().affectsAllMembers()
        ? !stated || blames(incident, culprit.member())
        : culprit.cause() == Cause.NETWORK_PARTITION
            || (culprit.cause() == Cause.MEMBER_DOWN && !stated);
  }

  private static boolean blames(RecordedIncident incident, String member) {
    return incident.findings().stream()
        .map(each -> each.finding().member())
        .anyMatch(each -> each.equals(Finding.CLUSTER) || MemberDirectory.sameNode(each, member));
  }

  private Incident incident(RecordedIncident incident, List<Incident> logged) {
    TimeRange near = near(incident);
    List<Event> course = new ArrayList<>();
    logged.stream()
        .flatMap(each -> each.course().stream())
        .filter(event -> event.within(near.fromNanos(), near.toNanos()))
        .distinct()
        .forEach(course::add);
    for (LeaderChange change : incident.leaderChanges()) {
      TimeRange at = time(change.time(), change.time());
      Event event =
          change.planned()
              ? event(incident, EventType.LEADER_MOVED, change.from(), change.to(), at, null)
              : event(incident, EventType.BECAME_LEADER, change.to(), null, at, null);
      if (course.stream()
          .noneMatch(each ->
              each.is(event.type())
                  && each.member().equals(event.member())
                  && !each.origin().source().equals(event.origin().source())
                  && each.within(at.fromNanos() - SAME_NANOS, at.toNanos()))) {
        course.add(event);
      }
    }
    List<Suspect> suspects = new ArrayList<>();
    // If the cluster lost its leader or its quorum, the members that were down are the cause.
    boolean ofCluster =
        incident.main().finding().member().equals(Finding.CLUSTER) && !incident.main().explains();
    // Only a log tells a crash from a planned restart.
    boolean undecided = incident.mayBePlanned() && !history.lasts(incident) && logged.isEmpty();
    Predicate<RecordedFinding> missing =
        each ->
            ofCluster
                && each.finding().cause() == Cause.MEMBER_DOWN
                && !each.beganDuringOutage(incident.findings());
    for (RecordedFinding each :
        incident.findings().stream()
            .sorted(Comparator.comparing(missing.negate()::test))
            .toList()) {
      Finding finding = each.finding();
      String cause = finding.cause().key();
      Event warning =
          event(incident, EventType.WARNED_OF, finding.member(), cause, time(each), finding.text());
      course.add(warning);
      if (suspects.isEmpty()
          || missing.test(each)
          || (each.explains() && finding.severity() != Severity.INFO)) {
        suspects.add(
            undecided
                ? new Suspect(finding.member(), finding.cause(), null, List.of(warning))
                : suspect(each, warning, logged));
      }
    }
    course.sort(Comparator.comparingLong(Event::fromNanos));
    int elections =
        Math.max(
            incident.elections(),
            logged.stream()
                .filter(each -> includes(List.of(near), each.time().fromNanos()))
                .filter(each -> includes(List.of(near), each.time().toNanos()))
                .mapToInt(Incident::elections)
                .sum());
    boolean leadership = incident.lostLeader() || (elections > 0 && !logged.isEmpty());
    Optional<Incident> worst = logged.stream().min(Incident.WORST_FIRST);
    return new Incident(
        time(incident.main()),
        leadership ? Incident.Kind.LEADERSHIP : Incident.Kind.SLOW,
        elections,
        suspects,
        suspects.getFirst().confidence() == null
            ? List.of(
                undecided
                    ? MissingInput.of(MissingInput.Kind.LOG, suspects.getFirst().member())
                    : MissingInput.of(MissingInput.Kind.ALL_LOGS))
            : List.of(),
        leadership ? worst.map(Incident::outage).orElse(null) : null,
        course,
        logged.stream().mapToInt(Incident::leftOut).sum(),
        worst.map(Incident::clients).orElse(List.of()),
        incident,
        traces.get(incident.id()),
        incident.harm().orElse(null));
  }

  private static Suspect suspect(RecordedFinding recorded, Event warning, List<Incident> logged) {
    Finding finding = recorded.finding();
    List<Suspect> agreeing =
        logged.stream()
            .flatMap(each -> each.suspects().stream())
            .filter(each -> each.member().equals(finding.member()))
            .filter(each -> each.cause() == finding.cause())
            .toList();
    boolean stated =
        finding.reason() != null
            || !recorded.disrupted()
            || agreeing.stream().anyMatch(each -> each.confidence() == Confidence.HIGH);
    Confidence confidence = stated ? Confidence.HIGH : Confidence.MEDIUM;
    boolean onlySymptom =
        recorded.disrupted() && !recorded.explains() && finding.member().equals(Finding.CLUSTER);
    return new Suspect(
        finding.member(),
        finding.cause(),
        onlySymptom ? null : confidence,
        Stream.concat(
                Stream.of(warning), agreeing.stream().flatMap(each -> each.evidence().stream()))
            .toList());
  }

  private static Event event(
      RecordedIncident incident,
      EventType type,
      String member,
      @Nullable String about,
      TimeRange time,
      @Nullable String quote) {
    Event.Origin origin = new Event.Origin("incident-" + incident.id() + ".json", 1L, null, quote);
    return new Event(type, member, about, time, 1, null, origin, List.of());
  }
}
