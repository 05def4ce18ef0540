package io.etcdprobe.core.incident.scoring;

import io.etcdprobe.core.incident.Claim;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.incident.MissingInput;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.incident.evidence.MemberCoverage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adds the events of API servers and controllers to the timelines of the incidents that happened at
 * the same time.
 *
 * <p>This runs after the causes are scored, because these events do not identify a member. An API
 * server always logs its first endpoint as the target, even if it used another member.
 */
public final class ControlPlaneImpact {

  private static final long SECOND = 1_000_000_000L;

  /**
   * How long before an incident the control plane's events already belong to that incident.
   * Requests can fail before etcd logs its first sign of trouble.
   */
  private static final long BEFORE_NANOS = 20 * SECOND;

  /**
   * How long after an incident the control plane's events still belong to that incident. An API
   * server takes up to 16s to reconnect, and a lease takes another 15s to move to a new holder.
   */
  private static final long AFTER_NANOS = 45 * SECOND;

  /**
   * The longest gap within one group of errors. An idle API server may log only one error per
   * minute while etcd is down.
   */
  private static final long GAP_NANOS = 120 * SECOND;

  /**
   * The number of errors that counts as serious. A planned leader transfer or restart causes fewer
   * failed requests than this.
   */
  private static final int MANY = 3;

  /** Matches the errors that a planned restart or transfer gives clients too. */
  private static final Pattern OF_RESTART =
      Pattern.compile(
          "|[Cc]onnection re.*|.*(?:EOF|leader changed|server stopped|proposal dropped|future"
              + " revision|Unavailable|no such host|not capable|for learner)");

  private ControlPlaneImpact() {}

  /**
   * Adds the events of API servers and controllers to the incidents, and returns the incidents,
   * oldest first. Serious errors that belong to no incident become a new incident with an unknown
   * cause.
   *
   * @param incidents the incidents found in etcd's logs and metrics, oldest first
   * @param events the events of API servers and controllers, oldest first
   * @param members the members whose logs or metrics were read
   */
  public static List<Claim> add(
      List<Claim> incidents, List<Event> events, List<MemberCoverage> members) {
    if (events.isEmpty()) {
      return incidents;
    }
    List<Event> outside = new ArrayList<>();
    List<Claim> known = attach(incidents, events, outside);
    List<Claim> unexplained =
        bursts(outside).stream()
            .filter(burst -> serious(burst, !members.isEmpty()))
            .map(burst -> unexplained(burst, members))
            .toList();
    return Stream.concat(known.stream(), attach(unexplained, outside, new ArrayList<>()).stream())
        .sorted(Comparator.comparingLong(incident -> incident.time().fromNanos()))
        .toList();
  }

  /** Adds each event to the nearest incident, or to {@code outside} if none is near. */
  private static List<Claim> attach(
      List<Claim> incidents, List<Event> events, List<Event> outside) {
    List<TimeRange> extents = incidents.stream().map(ControlPlaneImpact::extent).toList();
    List<List<Event>> attached = new ArrayList<>();
    incidents.forEach(_ -> attached.add(new ArrayList<>()));
    for (Event event : events) {
      long at = event.fromNanos();
      int next = EventTimeline.first(extents.size(), i -> incidents.get(i).time().fromNanos() > at);
      long after = next == 0 ? Long.MAX_VALUE : at - extents.get(next - 1).toNanos();
      long before = next == extents.size() ? Long.MAX_VALUE : extents.get(next).fromNanos() - at;
      if (after <= AFTER_NANOS && before > 0) {
        attached.get(next - 1).add(event);
      } else if (before <= BEFORE_NANOS) {
        attached.get(next).add(event);
      } else {
        outside.add(event);
      }
    }
    List<Claim> result = new ArrayList<>();
    for (int i = 0; i < incidents.size(); i++) {
      result.add(with(incidents.get(i), attached.get(i)));
    }
    return result;
  }

  /**
   * Returns the incident's time range including its stalls, which can last much longer than an
   * election.
   */
  private static TimeRange extent(Claim incident) {
    return incident.events().stream()
        .filter(event -> event.timed() && !event.origin().metrics())
        .filter(event -> !event.is(EventType.CLOCK_DIFFERENCE))
        .map(event -> new TimeRange(event.begunNanos(), event.toNanos()))
        .reduce(incident.time(), TimeRange::and);
  }

  /**
   * Returns the incident with the events of API servers and controllers added. Events with the same
   * component, type and error are combined into one event.
   */
  private static Claim with(Claim incident, List<Event> events) {
    if (events.isEmpty()) {
      return incident;
    }
    Map<List<Object>, List<Event>> kinds =
        events.stream()
            .collect(
                Collectors.groupingBy(
                    event -> List.<Object>of(event.type(), event.member(), event.quote()),
                    LinkedHashMap::new,
                    Collectors.toList()));
    return incident.withEvents(
        Stream.concat(incident.events().stream(), kinds.values().stream().map(Event::sum))
            .sorted(Comparator.comparingLong(Event::fromNanos))
            .toList());
  }

  /**
   * Groups the errors by time. Timeouts and slow requests are ignored unless they waited for etcd,
   * because healthy clusters have them too.
   */
  private static List<List<Event>> bursts(List<Event> events) {
    List<List<Event>> bursts = new ArrayList<>();
    for (Event event : events) {
      if (event.is(
              EventType.API_REQUEST_FAILED,
              EventType.API_ETCD_ERROR,
              EventType.CLIENT_ERROR,
              EventType.LEASE_REQUEST_FAILED,
              EventType.LEASE_LOST)
          || (event.is(EventType.API_REQUEST_SLOW) && !event.quote().isEmpty())) {
        if (bursts.isEmpty()
            || event.fromNanos() - bursts.getLast().getLast().toNanos() > GAP_NANOS) {
          bursts.add(new ArrayList<>());
        }
        bursts.getLast().add(event);
      }
    }
    return bursts;
  }

  /**
   * Returns whether a group of control plane errors is serious enough to be an incident. A lost
   * controller lease alone is not enough if etcd's logs or metrics were read and show no incident.
   * The reason is that controllers also lose their leases when an API server restarts.
   */
  private static boolean serious(List<Event> burst, boolean etcdRead) {
    long failed = count(burst, EventType.API_REQUEST_FAILED);
    long errors = count(burst, EventType.API_ETCD_ERROR);
    boolean leaseLost = count(burst, EventType.LEASE_LOST) > 0;
    // A planned restart refuses connections too, but not for minutes.
    boolean lasting = burst.getLast().toNanos() - burst.getFirst().fromNanos() >= GAP_NANOS;
    if (errors + count(burst, EventType.CLIENT_ERROR) + count(burst, EventType.API_REQUEST_SLOW)
            >= MANY
        && (lasting
            || burst.stream().anyMatch(each -> !OF_RESTART.matcher(each.quote()).matches()))) {
      return true;
    }
    return etcdRead
        ? failed >= MANY || (leaseLost && failed + errors > 0)
        : failed > 0 || leaseLost || errors >= MANY;
  }

  private static long count(List<Event> events, EventType type) {
    return events.stream().filter(event -> event.is(type)).mapToLong(Event::count).sum();
  }

  private static Claim unexplained(List<Event> burst, List<MemberCoverage> members) {
    TimeRange time = burst.stream().map(Event::time).reduce(TimeRange::and).orElseThrow();
    boolean logged =
        members.stream().allMatch(member -> member.logs(time.fromNanos(), time.toNanos()));
    MissingInput missing =
        MissingInput.of(
            members.isEmpty()
                ? MissingInput.Kind.ETCD_LOGS
                : logged ? MissingInput.Kind.ALL_METRICS : MissingInput.Kind.ALL_LOGS);
    return new Claim(time, Incident.Kind.SLOW, 0, List.of(), List.of(missing), null, List.of(), 0);
  }
}
