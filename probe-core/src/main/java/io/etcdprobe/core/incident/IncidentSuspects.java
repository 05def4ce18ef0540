package io.etcdprobe.core.incident;

import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.event.Events;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Lists the events and the suspects of a disruption. */
record IncidentSuspects(Disruption disruption, List<Claim> claims) {

  /** The most stalls that a suspect's evidence cites. */
  private static final int MAX_EVIDENCE = 10;

  /** Returns the events in time order. A leader change that a log shows is not listed again. */
  List<Event> events() {
    if (claims.size() == 1) {
      return claims.getFirst().events();
    }
    Set<Event> logged = Collections.newSetFromMap(new IdentityHashMap<>());
    List<Event> all = new ArrayList<>();
    claims.stream()
        .filter(each -> each.polled() == null)
        .flatMap(each -> each.events().stream())
        .filter(logged::add)
        .forEach(all::add);
    claims.stream()
        .filter(each -> each.polled() != null)
        .map(each -> each.events().getFirst())
        .filter(event ->
            logged.stream()
                .noneMatch(other ->
                    other.is(event.type())
                        && other.member().equals(event.member())
                        && other.time().gapNanos(event.time()) <= Sign.NEAR_NANOS))
        .forEach(all::add);
    all.sort(Comparator.comparingLong(Event::fromNanos));
    return all;
  }

  /** Returns the suspects of the leading sign, and then the other causes that are blamed. */
  List<Suspect> suspects(List<Event> allEvents) {
    if (claims.size() <= 1) {
      return claims.stream().flatMap(each -> each.suspects().stream()).toList();
    }
    List<Sign> blamed = disruption.causes().stream().flatMap(Fault::blamed).toList();
    Map<List<Object>, Suspect> all = new LinkedHashMap<>();
    for (Sign sign : disruption.signs()) {
      boolean first = sign.equals(disruption.signs().getFirst());
      for (Suspect suspect : sign.claim().suspects()) {
        List<Object> key = List.of(suspect.member(), suspect.cause());
        Suspect known = all.get(key);
        if (known == null && (first || (suspect.confidence() != null && blamed.contains(sign)))) {
          all.put(key, withAllExits(suspect, allEvents));
        } else if (known != null && !sign.polled() && claims.getFirst().polled() != null) {
          all.put(key, confirmed(known, suspect));
        } else if (known != null && suspect.cause().stalls()) {
          all.put(key, recurred(known, suspect));
        }
      }
    }
    return List.copyOf(all.values());
  }

  private static Suspect confirmed(Suspect known, Suspect logged) {
    return new Suspect(
        known.member(),
        known.cause(),
        logged.confidence() == Confidence.HIGH ? Confidence.HIGH : known.confidence(),
        Stream.concat(known.evidence().stream(), logged.evidence().stream()).distinct().toList());
  }

  /** Adds the first evidence of another stall. Two sources of the same stall are cited once. */
  private static Suspect recurred(Suspect known, Suspect again) {
    Stream<Event> more =
        again.evidence().stream()
            .limit(known.evidence().size() < MAX_EVIDENCE ? 1 : 0)
            .filter(event ->
                known.evidence().stream()
                    .noneMatch(each -> each.time().overlaps(event.fromNanos(), event.toNanos())));
    return new Suspect(
        known.member(),
        known.cause(),
        known.confidence(),
        Stream.concat(known.evidence().stream(), more).toList());
  }

  /** Returns a copy whose evidence counts all exits and starts in the incident. */
  private static Suspect withAllExits(Suspect suspect, List<Event> allEvents) {
    List<Event> evidence = new ArrayList<>();
    for (Event event : suspect.evidence()) {
      List<Event> all =
          event.member().equals(suspect.member())
                  && event.is(EventType.DIED, EventType.STARTED, EventType.FAILED_START)
              ? allEvents.stream()
                  .filter(each -> each.is(event.type()) && each.member().equals(event.member()))
                  .toList()
              : List.of();
      evidence.add(all.isEmpty() ? event : Event.sum(Events.withoutEarlierErrors(all)));
    }
    return new Suspect(suspect.member(), suspect.cause(), suspect.confidence(), evidence);
  }
}
