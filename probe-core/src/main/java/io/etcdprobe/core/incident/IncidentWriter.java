package io.etcdprobe.core.incident;

import static java.util.function.Predicate.not;

import io.etcdprobe.core.common.limit.Ranked;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.event.Events;
import io.etcdprobe.core.incident.event.LineOrder;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.timeline.Harm;
import io.etcdprobe.core.timeline.Outage;
import io.etcdprobe.core.timeline.Restart;
import io.etcdprobe.core.watch.history.RecordedFinding;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes a disruption down as an incident. It does not change whom that blames. */
record IncidentWriter(
    Disruption disruption, List<Claim> claims, List<Harm> harms, TimeRange extent) {

  static Incident write(Disruption disruption, IncidentTime.End end) {
    List<Claim> claims = disruption.signs().stream().map(Sign::claim).toList();
    return new IncidentWriter(disruption, claims, disruption.harms(), disruption.time())
        .incident(end);
  }

  private Incident incident(IncidentTime.End end) {
    Restart restart = disruption.restart();
    IncidentSuspects evidence = new IncidentSuspects(disruption, claims);
    IncidentTime when = new IncidentTime(claims, harms, extent, end);
    List<Event> allEvents = evidence.events();
    List<Event> shown = claims.size() == 1 ? allEvents : Events.mostRelevant(allEvents);
    List<Harm> all = restart == null ? allHarms() : harms;
    TimeRange time = restart == null ? when.time() : extent;
    boolean absent = restart != null || onlyAbsent();
    String member = restart != null ? restart.member() : absent ? blamed(claims.getFirst()) : "";
    boolean leadership =
        harms.stream().anyMatch(each -> each.is(Harm.Kind.NO_QUORUM, Harm.Kind.NO_LEADER))
            || claims.stream().anyMatch(each -> each.kind() == Incident.Kind.LEADERSHIP);
    return new Incident(
        time,
        when.phase(time, all, restart == null),
        leadership && !absent ? Incident.Kind.LEADERSHIP : Incident.Kind.SLOW,
        absent ? 0 : Math.max(elections(true), elections(false)),
        // Only its own node tells a crash from a planned restart.
        absent
            ? List.of(new Suspect(member, Cause.MEMBER_DOWN, null, shown))
            : evidence.suspects(allEvents),
        absent
            ? List.of(MissingInput.of(MissingInput.Kind.LOG, member))
            : missing(disruption.doubt()),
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
        disruption.alreadyOut());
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

  /** Returns each open finding once, with the worst severity that any sidecar gives it. */
  private List<Finding> open() {
    Map<Sign, Severity> worst = new LinkedHashMap<>();
    for (Sign sign : disruption.signs()) {
      sign.claim()
          .open()
          .ifPresent(found ->
              worst.merge(
                  disruption.bestWitness(sign),
                  found.severity(),
                  BinaryOperator.maxBy(Ranked.<Severity>order())));
    }
    return worst.entrySet().stream()
        .map(each -> each.getKey().claim().open().orElseThrow().withSeverity(each.getValue()))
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
        restart,
        disruption.risk());
  }
}
