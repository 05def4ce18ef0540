package io.etcdprobe.core.incident;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.timeline.Harm;
import io.etcdprobe.core.watch.history.RecordedFinding;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides the status of an incident, and what it means for a command (decisions 0073 and 0095).
 *
 * <ul>
 *   <li>An incident is critical if writes stopped or kept failing, if the leadership or data was at
 *       risk, or if a rule rated it so. Otherwise it is a warning.
 *   <li>It is unknown if planned work may account for all that is known.
 *   <li>{@code explain} has the status of its leading incident, however old that is.
 *   <li>{@code check} asks whether the cluster needs attention now. So an incident that has ended
 *       is at most a warning there, and only while it is recent or recurs. The result has the worst
 *       status of its parts.
 * </ul>
 */
public final class Verdict {

  /** The status of a problem that needs work, although the cluster serves its clients now. */
  public static final Status AT_RISK = Status.WARNING;

  /** A possible outage or crash that ended within this time rules out OK. */
  private static final Duration JUST_NOW = Duration.ofMinutes(5);

  /** The causes that planned work has too. */
  private static final Set<Cause> MAY_BE_PLANNED =
      EnumSet.of(Cause.STOPPED, Cause.MEMBER_REMOVED, Cause.NOT_STARTED, Cause.CHANGE_REFUSED);

  private Verdict() {}

  static Status of(Incident incident) {
    if (incident.open().isEmpty() && !incident.decided()) {
      return Status.UNKNOWN;
    }
    if (critical(incident)) {
      return Status.CRITICAL;
    }
    List<RecordedFinding> findings = incident.findings();
    boolean note =
        !findings.isEmpty()
            && !incident.ongoing()
            && incident.events().stream().allMatch(event -> event.is(EventType.WARNED_OF))
            && findings.stream().allMatch(each -> each.finding().severity() == Severity.INFO);
    return note ? Status.OK : Status.WARNING;
  }

  /** Returns a count's status. A late start is unknown, because it may have been planned. */
  static Status of(CountedProblem count) {
    return !count.recent()
        ? Status.OK
        : count.kind() == CountedProblem.Kind.LATE_START ? Status.UNKNOWN : AT_RISK;
  }

  static Status of(Explanation explanation) {
    Status undated =
        explanation.counted().isPresent()
            ? AT_RISK
            : explanation.status() == Explanation.Conclusion.QUIET ? Status.OK : Status.UNKNOWN;
    return explanation.incidents().stream().min(Incident.ORDER).map(Verdict::of).orElse(undated);
  }

  /** Returns the finding that stands for an ongoing incident, with the incident's severity. */
  static Finding rated(Finding cause, Incident incident) {
    return cause.withSeverity(critical(incident) ? Severity.CRITICAL : Severity.WARNING);
  }

  static Status afterward(Incident incident) {
    if (incident.risk()) {
      return Status.OK;
    }
    if (incident.crashOrRestart() || (incident.quorumInDoubt() && !incident.decided())) {
      return Status.UNKNOWN;
    }
    if (critical(incident) || incident.findings().stream().anyMatch(RecordedFinding::failed)) {
      return AT_RISK;
    }
    RecordedFinding main = incident.main().orElse(null);
    boolean harmless =
        main == null
            ? incident.culprit().filter(each -> mayBePlanned(each, incident.events())).isPresent()
            : !main.disrupted()
                && (incident.harms().isEmpty() || main.finding().cause() == Cause.DEFRAGMENTATION);
    return harmless ? Status.OK : AT_RISK;
  }

  /**
   * Returns whether an incident counts for a check. One that has ended must be recent, or have
   * happened in several different hours.
   *
   * @param all the incidents of the check's period
   */
  public static boolean counts(
      Incident incident, List<Incident> all, LookbackPeriod period, Instant now) {
    Status status = afterward(incident);
    long hours =
        all.stream()
            .filter(each -> each.repeats(incident) && afterward(each) == status)
            .map(each -> each.timeWithStalls().to().truncatedTo(ChronoUnit.HOURS))
            .distinct()
            .count();
    return incident.ongoing()
        || (status != Status.OK
            && (incident.timeWithStalls().to().isAfter(now.minus(period.recent()))
                || hours >= LookbackPeriod.RECURRING));
  }

  /**
   * Returns what the past means for a check, or null if it says nothing about the present.
   *
   * @param ended the incidents that have ended and {@linkplain #counts count}
   * @param blind whether the sources could not have shown trouble in the period
   */
  public static @Nullable Status ofPast(
      List<Incident> ended, List<CountedProblem> counts, boolean blind, Instant now) {
    Status worst =
        Stream.concat(ended.stream().map(Verdict::afterward), counts.stream().map(Verdict::of))
            .reduce(Status.OK, Status::worse);
    boolean justNow =
        Stream.concat(
                ended.stream().map(each -> each.timeWithStalls().to()),
                counts.stream()
                    .filter(CountedProblem::recent)
                    .flatMap(each -> each.end(now).stream()))
            .anyMatch(now.minus(JUST_NOW)::isBefore);
    boolean untold = worst == Status.UNKNOWN ? !justNow : worst == Status.OK && blind;
    return untold ? null : worst;
  }

  /**
   * Returns whether an incident is critical. While it goes on, it stays as severe as it has been,
   * unless it is {@linkplain Incident#CHRONIC chronic}, or only a state such as a full database is
   * left.
   */
  static boolean critical(Incident incident) {
    List<Finding> open = incident.open();
    if (open.stream().anyMatch(each -> each.severity() == Severity.CRITICAL)
        || keptFailing(incident, incident.time().to())) {
      return true;
    }
    boolean chronic = incident.time().nanos() > Incident.CHRONIC.toNanos();
    boolean acute =
        Stream.concat(
                IncidentOrder.lasting(incident),
                incident.main().map(RecordedFinding::finding).stream())
            .anyMatch(each -> each.harm().isPresent() || each.cause().delays());
    return (open.isEmpty() || (acute && !chronic)) && wasCritical(incident);
  }

  /**
   * Returns whether requests through a running member failed for much of the minute before a time.
   * Those through a member that is down are expected to, and clients use the others.
   */
  private static boolean keptFailing(Incident incident, Instant end) {
    Instant first = end.minusSeconds(60);
    Duration failed =
        Harm.total(
            failures(incident)
                .filter(each -> each.to().isAfter(first) && each.from().isBefore(end))
                .map(each -> each.since(first)));
    if (failed.compareTo(Incident.FAILING) < 0) {
      return false;
    }
    Cause cause = incident.cause();
    boolean down = cause != null && cause.endsProcess() && cause != Cause.NOT_SERVING;
    return (incident.recorded() != null || incident.events().isEmpty())
        && !incident.crashOrRestart()
        && !down
        && cause != Cause.DEFRAGMENTATION;
  }

  private static Stream<Harm> failures(Incident incident) {
    return incident.harms().stream().filter(each -> each.is(Harm.Kind.FAILED_REQUESTS));
  }

  /**
   * Returns whether writes stopped or kept failing, the leadership was at risk, a controller lost
   * its lease, a restore lowered etcd's revision, or a sidecar recorded a critical disruption. It
   * also holds if the member that caused the incident lost its data or exited with a fatal error.
   */
  private static boolean wasCritical(Incident incident) {
    return incident.kind() == Incident.Kind.LEADERSHIP
        || incident.stoppedWrites()
        || failures(incident).anyMatch(each -> keptFailing(incident, each.to()))
        || incident.events().stream().anyMatch(event -> event.is(EventType.LEASE_LOST))
        || incident.findings().stream()
            .anyMatch(each -> each.finding().severity() == Severity.CRITICAL && each.disrupted())
        || incident.revisionWentBack()
        || incident.dataLost()
        || incident.culprit().map(Culprit::evidence).orElse(List.of()).stream()
            .anyMatch(event -> event.is(EventType.DIED));
  }

  /** A member that is stopped closes its connections in an orderly way, and logs the signal. */
  private static boolean mayBePlanned(Culprit culprit, List<Event> events) {
    List<Event> closed =
        events.stream()
            .filter(event ->
                event.is(EventType.CONNECTION_CLOSED) && event.peer().equals(culprit.member()))
            .toList();
    return culprit.cause() == Cause.MEMBER_DOWN
        ? events.stream()
                .noneMatch(event ->
                    event.is(EventType.STARTED)
                        && event.member().equals(culprit.member())
                        && event.time().nanos() > 0)
            && !closed.isEmpty()
            && closed.stream().allMatch(Event::closedCleanly)
        : MAY_BE_PLANNED.contains(culprit.cause());
  }
}
