package io.etcdprobe.core.incident;

import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Impact;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.incident.evidence.ClientRequests;
import io.etcdprobe.core.timeline.Harm;
import io.etcdprobe.core.watch.history.HistoryRecord;
import io.etcdprobe.core.watch.history.RecordedFinding;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What one source says about a stretch of trouble: its signs, and the causes that fit them.
 *
 * @param kind whether the signs include a lost or endangered leadership
 * @param suspects the members that may have caused it, most likely first
 * @param missing additional input that would make the cause more certain
 * @param lostLeader the leader that another member lost; null if no log names one
 * @param events the events in time order
 * @param leftOut the number of events that were too many to list
 * @param clients the clients that sent a significant share of the slow requests
 * @param reported the harm that a report of etcd-probe states, apart from what the events show
 * @param polled where it is from if etcd-probe measured it; null if it is from logs and metrics
 */
public record Claim(
    TimeRange time,
    Incident.Kind kind,
    int elections,
    List<Suspect> suspects,
    List<MissingInput> missing,
    @Nullable String lostLeader,
    List<Event> events,
    int leftOut,
    List<ClientRequests> clients,
    List<Harm> reported,
    @Nullable Polled polled) {

  /**
   * The origin of a measured claim.
   *
   * @param record the ID of the history's record; empty if it is not from a history
   * @param observer the member whose sidecar recorded it; empty if that is unknown
   * @param finding the finding; null if the claim is a leader change
   * @param ended whether its end was seen
   * @param open the finding as it is now; null unless it is open
   */
  public record Polled(
      String record,
      String observer,
      @Nullable RecordedFinding finding,
      boolean ended,
      @Nullable Finding open) {}

  /** Creates a claim from logs and metrics that names no clients. */
  public Claim(
      TimeRange time,
      Incident.Kind kind,
      int elections,
      List<Suspect> suspects,
      List<MissingInput> missing,
      @Nullable String lostLeader,
      List<Event> events,
      int leftOut) {
    this(
        time,
        kind,
        elections,
        suspects,
        missing,
        lostLeader,
        events,
        leftOut,
        List.of(),
        List.of(),
        null);
  }

  /** Returns a copy with other events. */
  public Claim withEvents(List<Event> events) {
    return new Claim(
        time,
        kind,
        elections,
        suspects,
        missing,
        lostLeader,
        events,
        leftOut,
        clients,
        reported,
        polled);
  }

  /** Returns a copy with the clients of its time. */
  public Claim withClients(List<ClientRequests> named) {
    return new Claim(
        time,
        kind,
        elections,
        suspects,
        missing,
        lostLeader,
        events,
        leftOut,
        named,
        reported,
        polled);
  }

  /**
   * Returns what remains if all its elections were requested transfers, which a follower's log
   * shows like any other. It is empty if nothing else was a problem.
   */
  Optional<Claim> withoutElections() {
    List<Event> rest = events.stream().filter(event -> !event.type().ofLeadership()).toList();
    return rest.stream()
        .filter(event ->
            event.is(
                    EventType.LEASE_LOST,
                    EventType.API_REQUEST_FAILED,
                    EventType.API_REQUEST_TIMED_OUT)
                || (event.type().harm() != null
                    && event.trouble()
                    && !event.is(EventType.REQUEST_WITHOUT_LEADER)))
        .map(Event::time)
        .reduce(TimeRange::and)
        .map(when ->
            new Claim(
                when,
                Incident.Kind.SLOW,
                0,
                suspects,
                missing,
                null,
                rest,
                leftOut,
                clients,
                reported,
                null));
  }

  @Nullable RecordedFinding finding() {
    return polled == null ? null : polled.finding;
  }

  /** Returns the finding as it is now, if it is open and needs action. */
  Optional<Finding> open() {
    return Optional.ofNullable(polled)
        .map(Polled::open)
        .filter(each -> each.severity() != Severity.INFO);
  }

  /** Returns whether the sidecar of the member that it is about has recorded it. */
  boolean firstHand() {
    return polled != null
        && polled.finding != null
        && polled.finding.finding().member().equals(polled.observer);
  }

  /** Returns whether a sidecar on another node than its member's has recorded it. */
  boolean secondHand() {
    return !observer().isEmpty() && !firstHand() && !member().equals(Finding.CLUSTER);
  }

  /** Returns the member whose sidecar has recorded it, or an empty string. */
  String observer() {
    return polled == null ? "" : polled.observer;
  }

  /** Returns whether another sidecar has sent it. */
  boolean ofPeer() {
    return polled != null && HistoryRecord.ofPeer(polled.record);
  }

  /** Returns whether the same sidecar or check has seen both. */
  boolean hasSourceOf(Claim other) {
    return polled != null && other.polled != null && polled.observer.equals(other.polled.observer);
  }

  /** Returns the member that it blames, or else {@code cluster}. */
  String member() {
    return culprit().map(Culprit::member).orElse(Finding.CLUSTER);
  }

  /** Returns whether it is a finding that needed action. */
  boolean warns() {
    RecordedFinding found = finding();
    return found != null && found.finding().severity() != Severity.INFO;
  }

  /** Returns whether it is about a leader that delayed the requests through all members. */
  boolean ofLeader() {
    RecordedFinding found = finding();
    Impact impact = found == null ? null : found.finding().impact();
    return impact != null && impact.effect() == Impact.Effect.LEADER_DELAYS;
  }

  boolean stalled() {
    RecordedFinding found = finding();
    return found != null && found.stalled();
  }

  boolean isTransfer() {
    return polled != null && has(EventType.LEADER_MOVED);
  }

  boolean has(EventType type) {
    return events.stream().anyMatch(each -> each.is(type));
  }

  boolean hasOutage() {
    return harms().anyMatch(each -> each.kind().outage());
  }

  boolean lasts() {
    return open().isPresent();
  }

  /** Returns a copy of a measured claim whose finding is now the given one, or closed if null. */
  Claim withOpen(@Nullable Finding now) {
    return polled == null
        ? this
        : new Claim(
            time,
            kind,
            elections,
            suspects,
            missing,
            lostLeader,
            events,
            leftOut,
            clients,
            reported,
            new Polled(polled.record, polled.observer, polled.finding, polled.ended, now));
  }

  Optional<Culprit> culprit() {
    RecordedFinding recorded = finding();
    return Culprit.of(suspects, recorded == null ? null : recorded.finding().reason());
  }

  /** Returns what clients lost according to this source alone. */
  Stream<Harm> harms() {
    return Stream.concat(reported.stream(), IncidentImpact.harm(events));
  }
}
