package io.etcdprobe.core.incident;

import io.etcdprobe.core.common.limit.Ranked;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.common.timing.ClientDeadlines;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.timeline.Harm;
import io.etcdprobe.core.timeline.Timeline;
import io.etcdprobe.core.watch.history.RecordedFinding;
import java.time.Duration;
import java.util.Comparator;
import java.util.stream.Stream;

/** Implements {@link Incident#ORDER}. */
final class IncidentOrder {

  static final Comparator<Incident> LEADING_FIRST =
      Comparator.comparing(Incident::ongoing)
          .thenComparing(each -> each.ongoing() || each.statusAfterward() == Status.WARNING)
          .thenComparing(Ranked.by(IncidentOrder::recency))
          .thenComparing(Verdict::critical)
          .thenComparing(each -> !each.risk())
          .thenComparing(Incident::dataLost)
          .thenComparing(each -> lasting(each).anyMatch(Finding::isolated))
          .thenComparing(each -> each.ongoing() ? endangersWrites(each) : hadOutage(each))
          .thenComparing(each ->
              each.ongoing()
                  && (has(each, Harm.Kind.MEMBER_OUT)
                      || failing(each).compareTo(Timeline.GAP) >= 0))
          .thenComparing(each -> each.ongoing() ? Duration.ZERO : failing(each))
          .thenComparing(
              each -> lasting(each).findFirst().orElse(null),
              Comparator.nullsFirst(
                  Comparator.comparing((Finding now) -> !now.member().equals(Finding.CLUSTER))
                      .thenComparing(now -> !now.onlySteal() && !now.cause().permanent())
                      .thenComparing(now -> now.cause() != Cause.LEADER_FLAPPING)
                      .thenComparing(
                          now -> now.reason() != null && now.reason().kind() != WaitReason.DISK)
                      .thenComparing(Ranked.by(Finding::severity))
                      .thenComparing(now -> now.harm().isPresent())
                      .thenComparing(now -> !now.contributors().isEmpty())
                      .thenComparing(Finding::since, Comparator.reverseOrder())))
          .thenComparing(each -> each.recorded() != null && has(each, Harm.Kind.SLOW_REQUESTS))
          .thenComparing(Ranked.by(Incident::kind))
          .thenComparingInt(Incident::elections)
          .thenComparing(each ->
              !each.events().stream()
                  .allMatch(event -> event.is(EventType.FAILED, EventType.CHANGE_REFUSED)))
          .thenComparing(each -> each.kind() == Incident.Kind.SLOW && each.culprit().isPresent())
          .thenComparingDouble(each -> each.time().nanos())
          .reversed();

  private IncidentOrder() {}

  /**
   * Returns the open findings as the history has them, with their latest severities. A reader of
   * the history knows no more, so only these may decide the order.
   */
  static Stream<Finding> lasting(Incident incident) {
    return incident.open().stream()
        .flatMap(now ->
            incident.findings().stream()
                .filter(each -> each.finding().isSameAs(now))
                .max(Comparator.comparing(RecordedFinding::to))
                .map(each -> each.finding().withSeverity(now.severity()))
                .stream());
  }

  /**
   * Returns the phase by which it is ordered. An incident without harm gets no priority for having
   * just ended.
   */
  private static Incident.Phase recency(Incident incident) {
    return incident.phase() == Incident.Phase.JUST_ENDED
            && (incident.harms().isEmpty() || !incident.decided())
        ? Incident.Phase.RECENT
        : incident.phase() == Incident.Phase.UNKNOWN ? Incident.Phase.OVER : incident.phase();
  }

  private static boolean has(Incident incident, Harm.Kind... kinds) {
    return incident.harms().stream().anyMatch(each -> each.is(kinds));
  }

  /** Returns whether writes have stopped, or a member is down that the cluster cannot spare. */
  private static boolean endangersWrites(Incident incident) {
    return incident.stoppedWrites()
        || incident.open().stream()
            .anyMatch(
                each -> each.cause() == Cause.MEMBER_DOWN && each.severity() == Severity.CRITICAL);
  }

  /** A stall of all writes counts from the length at which controllers lose their leases. */
  private static boolean hadOutage(Incident incident) {
    return has(incident, Harm.Kind.NO_QUORUM, Harm.Kind.WRITES_REFUSED, Harm.Kind.NO_LEADER)
        || incident.harms().stream()
            .filter(each -> each.is(Harm.Kind.WRITES_STALLED))
            .anyMatch(each -> each.length().toNanos() >= ClientDeadlines.LEASE_NANOS);
  }

  /** Returns the time in which writes failed through all members or through some. */
  private static Duration failing(Incident incident) {
    return Harm.total(
        incident.harms().stream()
            .filter(each -> each.kind().outage() || each.is(Harm.Kind.FAILED_REQUESTS)));
  }
}
