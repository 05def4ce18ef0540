package io.etcdprobe.core.incident;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.text.WordList;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.event.LineOrder;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.timeline.Harm;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Summarizes the effect of an incident on clients. It uses the Kubernetes logs first. If they show
 * no effect, it uses etcd's logs.
 */
final class IncidentImpact {

  private static final int MAX_SENTENCES = 2;

  /**
   * The shortest period without a leader that is reported. A shorter period is just the time that
   * the election itself takes.
   */
  private static final long MIN_OUTAGE_MILLIS = 100;

  private final Incident incident;

  private IncidentImpact(Incident incident) {
    this.incident = incident;
  }

  /**
   * Describes the incident's effect on clients in at most two sentences. Returns an empty string if
   * no effect was found.
   */
  static String of(Incident incident) {
    IncidentImpact text = new IncidentImpact(incident);
    Optional<String> api = text.failedRequests().or(text::slowApiRequests).or(text::etcdErrors);
    Stream<Optional<String>> ofEtcd =
        api.isPresent()
            ? Stream.empty()
            : Stream.of(text.quota(), text.timedOutWrites(), text.slowEtcdRequests());
    return Stream.concat(Stream.of(text.staleClients(), api, text.leases(), text.outage()), ofEtcd)
        .flatMap(Optional::stream)
        .limit(MAX_SENTENCES)
        .collect(Collectors.joining(" "));
  }

  /** Returns what clients lost according to the events, with one entry for each kind. */
  static Stream<Harm> harm(List<Event> allEvents) {
    List<Harm> all = new ArrayList<>();
    for (Harm.Kind kind : Harm.Kind.values()) {
      List<Event> events = allEvents.stream().filter(event -> event.type().harm() == kind).toList();
      List<String> members =
          events.stream()
              .map(each ->
                  kind == Harm.Kind.MEMBER_OUT && !each.peer().isEmpty()
                      ? each.peer()
                      : each.member())
              .toList();
      events.stream()
          .map(Event::time)
          .reduce(TimeRange::and)
          .ifPresent(time -> all.add(harm(kind, members, time)));
    }
    return all.stream();
  }

  private static Harm harm(Harm.Kind kind, List<String> members, TimeRange time) {
    // Only the timeline knows for how long there was no leader.
    boolean moment = kind == Harm.Kind.LEADER_LOST || LineOrder.is(time.fromNanos());
    return new Harm(kind, members, moment ? time.to() : time.from(), time.to());
  }

  /**
   * Describes the effect on clients when a restore from a snapshot lowered etcd's revision. This
   * effect is listed first, because it persists after the cluster looks healthy again.
   */
  private Optional<String> staleClients() {
    return incident.revisionWentBack()
        ? Optional.of(
            "Any writes after the snapshot are lost. API servers and other clients that were not"
                + " restarted keep outdated data and miss new writes.")
        : Optional.empty();
  }

  /**
   * Describes how many API requests failed or timed out. The text says "at least", because an API
   * server doesn't log every failure and logs may be missing.
   */
  private Optional<String> failedRequests() {
    long failed = count(events(EventType.API_REQUEST_FAILED));
    long timedOut = count(events(EventType.API_REQUEST_TIMED_OUT));
    if (failed + timedOut == 0) {
      return Optional.empty();
    }
    return Optional.of(
        "At least %s %s%s."
            .formatted(
                plural(failed + timedOut, "API request"),
                timedOut == 0 ? "failed" : failed == 0 ? "timed out" : "failed or timed out",
                reason()));
  }

  private Optional<String> slowApiRequests() {
    // A request and its call to etcd each have a trace, so they must not be added up.
    List<Event> all = events(EventType.API_REQUEST_SLOW);
    return slow(all.stream().filter(each -> each.quote().isEmpty()).toList(), "API request")
        .or(() -> slow(all, "etcd request"));
  }

  private Optional<String> etcdErrors() {
    long errors = count(events(EventType.API_ETCD_ERROR, EventType.CLIENT_ERROR));
    String who = events(EventType.CLIENT_ERROR).isEmpty() ? "The API server" : "Clients";
    return errors == 0
        ? Optional.empty()
        : Optional.of("%s logged %s%s.".formatted(who, plural(errors, "etcd error"), reason()));
  }

  /**
   * Returns the text of the most frequent error, wrapped in parentheses. Errors that made a request
   * fail take priority over other errors.
   */
  private String reason() {
    return events(EventType.API_REQUEST_FAILED, EventType.API_ETCD_ERROR, EventType.CLIENT_ERROR)
        .stream()
        .max(
            Comparator.comparing((Event event) -> event.is(EventType.API_REQUEST_FAILED))
                .thenComparingLong(Event::count))
        .map(event -> " (" + event.quote() + ")")
        .orElse("");
  }

  private Optional<String> leases() {
    List<Event> lost = events(EventType.LEASE_LOST);
    if (!lost.isEmpty()) {
      List<String> names = members(lost);
      long count = count(lost);
      return Optional.of(
          WordList.of(names)
              + (names.size() == 1 ? " lost its lease" : " lost their leases")
              + (count > names.size() ? " " + count + " times." : "."));
    }
    List<Event> failed = events(EventType.LEASE_REQUEST_FAILED);
    return failed.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "%s had %s."
                .formatted(
                    WordList.of(members(failed)), plural(count(failed), "failed lease request")));
  }

  /**
   * Describes how long there was no leader. The text says "at least", because a member notices a
   * lost leader only after the election timeout.
   */
  private Optional<String> outage() {
    List<Harm> outages = incident.harms().stream().filter(each -> each.kind().outage()).toList();
    Duration total = Harm.total(outages.stream());
    if (quota().isEmpty() && total.toSeconds() > 0) {
      Duration longest = Collections.max(outages.stream().map(Harm::length).toList());
      return Optional.of(
          "No write could succeed for at least "
              + LatencyText.span(total)
              + (longest.toSeconds() == total.toSeconds()
                  ? incident
                          .longestPossibleOutage()
                          .map(most -> ", and possibly for " + LatencyText.span(most))
                          .orElse("")
                      + "."
                  : " in total, and for %s at a time.".formatted(LatencyText.span(longest))));
    }
    return Harm.worst(incident.harms().stream().filter(each -> each.is(Harm.Kind.LEADER_LOST)))
        .filter(gap -> gap.length().toMillis() >= MIN_OUTAGE_MILLIS)
        .map(gap ->
            "%s had no leader for at least %s and could not accept writes."
                .formatted(WordList.of(gap.members()), LatencyText.of(gap.length().toNanos())));
  }

  private Optional<String> quota() {
    return events(EventType.QUOTA_REACHED).isEmpty()
        ? Optional.empty()
        : Optional.of("etcd rejected writes because its database was full.");
  }

  private Optional<String> timedOutWrites() {
    return Optional.of(count(events(EventType.WRITE_TIMED_OUT)))
        .filter(count -> count > 0)
        .map(count -> "At least " + plural(count, "write") + " timed out.");
  }

  private Optional<String> slowEtcdRequests() {
    return slow(
        events(EventType.SLOW_REQUEST, EventType.SLOW_APPLY).stream()
            .filter(event -> event.timed() && !event.origin().metrics())
            .toList(),
        "etcd request");
  }

  private Optional<String> slow(List<Event> events, String noun) {
    if (events.isEmpty()) {
      return Optional.empty();
    }
    // etcd can log one write both as a slow request and as a slow apply.
    long applies = count(events.stream().filter(event -> event.is(EventType.SLOW_APPLY)).toList());
    long count = Math.max(applies, count(events) - applies);
    String slowest =
        LatencyText.of(1e9 * events.stream().mapToDouble(Event::atLeastSeconds).max().orElse(0));
    return Optional.of(
        count == 1
            ? "An %s took %s.".formatted(noun, slowest)
            : "At least %d %ss were slow, taking up to %s.".formatted(count, noun, slowest));
  }

  private List<Event> events(EventType... types) {
    return incident.events().stream().filter(event -> event.is(types)).toList();
  }

  private static long count(List<Event> events) {
    return events.stream().mapToLong(Event::count).sum();
  }

  private static List<String> members(List<Event> events) {
    return events.stream().map(Event::member).distinct().sorted().toList();
  }

  private static String plural(long count, String noun) {
    return count + " " + noun + (count == 1 ? "" : "s");
  }
}
