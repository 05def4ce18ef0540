package io.etcdprobe.core.explain;

import io.etcdprobe.core.common.stall.Throttling;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.explain.event.Event;
import io.etcdprobe.core.explain.event.EventType;
import io.etcdprobe.core.explain.event.KnownError;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Remedies;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * A member whose cgroup has counted heavy throttling. etcd's own timings include the wait for a
 * CPU, so its log and its counters then show slow fsyncs on a fast disk.
 *
 * @param now when the cgroup was read
 */
public record ThrottledMember(String member, Throttling throttling, Instant now) {

  /** Returns the step that removes the limit. */
  public static Step lift(Throttling throttling) {
    return Remedies.lift("Lift the limit", throttling.limit());
  }

  /** Returns the observations with the limit as the cause of the member's logged delays. */
  public Observations addTo(Observations logged) {
    return new Observations(
        logged.periods(),
        logged.claims().stream().map(each -> explains(each) ? blame(each) : each).toList(),
        logged.voters());
  }

  /** Returns the counted problems, led by the limit if the member has counted a recent delay. */
  public List<CountedProblem> addTo(List<CountedProblem> counted) {
    return Stream.concat(
            counted.stream()
                .filter(each -> each.recent() && each.member().equals(member))
                .filter(
                    each -> each.cause() != null || each.kind() == CountedProblem.Kind.SLOW_READS)
                .limit(1)
                .map(each ->
                    new CountedProblem(
                        CountedProblem.Kind.THROTTLED, null, 1, true, each.totals(), throttling)),
            counted.stream())
        .toList();
  }

  private boolean explains(Claim claim) {
    List<Event> delays =
        claim.events().stream()
            .filter(each -> each.member().equals(member) && each.timed())
            .toList();
    return claim.polled() == null
        && claim.time().to().isAfter(now.minusNanos(throttling.countedNanos()))
        && !delays.isEmpty()
        && delays.stream()
            .allMatch(each -> each.atLeastSeconds() * 1e9 <= throttling.throttledNanos())
        && claim.culprit().stream()
            .allMatch(each ->
                each.confidence() == Confidence.LOW
                    || (each.member().equals(member)
                        && (each.cause().stalls() || each.cause() == Cause.OVERLOAD)));
  }

  private Claim blame(Claim claim) {
    KnownError fix =
        new KnownError(
            Cause.CPU_STARVED,
            "The limit also makes etcd's fsyncs look slow.",
            List.of(lift(throttling)));
    Event counted =
        new Event(
            EventType.THROTTLED,
            member,
            null,
            claim.time(),
            1,
            null,
            new Event.Origin("cpu.stat", null, null, throttling.text(), fix),
            List.of());
    Stream<Event> delays = claim.culprit().stream().flatMap(each -> each.evidence().stream());
    return claim.withSuspects(
        List.of(
            new Suspect(
                member,
                Cause.CPU_STARVED,
                Confidence.MEDIUM,
                Stream.concat(Stream.of(counted), delays).toList())));
  }
}
