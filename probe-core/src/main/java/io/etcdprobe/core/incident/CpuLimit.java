package io.etcdprobe.core.incident;

import io.etcdprobe.core.common.stall.Throttling;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Remedies;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.event.KnownError;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the delays that a member's CPU limit is large enough to explain. etcd's own timings include
 * the wait for a CPU, so its log and its counters then show slow fsyncs on a fast disk.
 *
 * @param now when the cgroup was read
 */
public record CpuLimit(String member, Throttling throttling, Instant now) {

  /** Returns the step that removes the limit. */
  public static Step lift(Throttling throttling) {
    return Remedies.lift("Lift the limit", throttling.limit());
  }

  /** Returns the limit as a candidate for each time in which the member has logged a delay. */
  public Observations during(Observations logged) {
    return new Observations(
        List.of(), logged.claims().stream().flatMap(each -> during(each).stream()).toList(), 0);
  }

  /** Returns the limit as a count, if the member has counted a recent delay. */
  public Optional<CountedProblem> beside(List<CountedProblem> counted) {
    return counted.stream()
        .filter(each -> each.recent() && each.member().equals(member))
        .filter(each -> each.cause() != null || each.kind() == CountedProblem.Kind.SLOW_READS)
        .findFirst()
        .map(each ->
            new CountedProblem(
                CountedProblem.Kind.THROTTLED, null, 1, true, each.totals(), throttling));
  }

  private Optional<Claim> during(Claim logged) {
    List<Event> delays =
        logged.events().stream()
            .filter(each -> each.member().equals(member) && each.timed())
            .toList();
    if (logged.polled() != null
        || !logged.time().to().isAfter(now.minusNanos(throttling.countedNanos()))
        || delays.isEmpty()
        || delays.stream()
            .anyMatch(each -> each.atLeastSeconds() * 1e9 > throttling.throttledNanos())) {
      return Optional.empty();
    }
    KnownError fix =
        new KnownError(
            Cause.CPU_STARVED,
            "The limit also makes etcd's fsyncs look slow.",
            List.of(lift(throttling)));
    Event.Origin origin = new Event.Origin("cpu.stat", null, null, throttling.text(), fix);
    Event counted =
        new Event(EventType.THROTTLED, member, null, logged.time(), 1, null, origin, List.of());
    List<Event> evidence = Stream.concat(Stream.of(counted), delays.stream().limit(3)).toList();
    return Optional.of(
        new Claim(
            logged.time(),
            Incident.Kind.SLOW,
            0,
            List.of(new Suspect(member, Cause.CPU_STARVED, Confidence.MEDIUM, evidence)),
            List.of(),
            null,
            List.of(),
            0));
  }
}
