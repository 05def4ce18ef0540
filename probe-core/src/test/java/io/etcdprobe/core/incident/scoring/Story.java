package io.etcdprobe.core.incident.scoring;

import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.incident.Assessment;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.Event.Origin;
import io.etcdprobe.core.incident.event.EventStore;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.evidence.MemberCoverage;
import io.etcdprobe.core.timeline.Restart;
import java.util.ArrayList;
import java.util.List;

/** Builds the log events of a test cluster. Times are in seconds from an arbitrary origin. */
final class Story {

  static final long BEGIN = 1_700_000_000_000_000_000L;

  private final EventStore eventStore = new EventStore();
  private final List<MemberCoverage> witnesses = new ArrayList<>();

  /**
   * Creates a scenario in which each member's log covers two hours, from second -3600 to second
   * 3600.
   */
  static Story of(String... members) {
    return since(-3600, members);
  }

  /** Creates a scenario whose members have logs that start at the given second. */
  static Story since(double second, String... members) {
    Story story = new Story();
    for (String member : members) {
      story.and(second, member);
    }
    return story;
  }

  /** Adds a member whose log starts at the given second. */
  Story and(double second, String member) {
    witnesses.add(MemberCoverage.ofLog(member, null, at(second), at(3600)));
    return this;
  }

  /** Adds a member whose log starts one hour before second 0 and ends at the given second. */
  Story until(double second, String member) {
    witnesses.add(MemberCoverage.ofLog(member, null, at(-3600), at(second)));
    return this;
  }

  static long at(double seconds) {
    return BEGIN + Math.round(seconds * 1e9);
  }

  Story then(double second, String member, EventType sign) {
    return then(second, member, sign, "", Double.NaN);
  }

  Story then(double second, String member, EventType sign, String peer) {
    return then(second, member, sign, peer, Double.NaN);
  }

  Story then(double second, String member, EventType sign, String peer, double seconds) {
    return add(second, second, member, sign, peer, seconds);
  }

  /** Adds an event whose log line includes an error message. */
  Story quoted(double second, String member, EventType sign, String peer, String quote) {
    eventStore.add(
        Event.of(
            sign,
            member,
            peer,
            at(second),
            at(second),
            1,
            Double.NaN,
            Double.NaN,
            new Origin(member + ".log", 1L, null, quote)));
    return this;
  }

  /** Adds an event that happened at an unknown time between the two given seconds. */
  Story within(double from, double to, String member, EventType sign) {
    return within(from, to, member, sign, "");
  }

  Story within(double from, double to, String member, EventType sign, String peer) {
    return add(from, to, member, sign, peer, Double.NaN);
  }

  private Story add(
      double from, double to, String member, EventType sign, String peer, double seconds) {
    eventStore.add(
        Event.of(
            sign,
            member,
            peer,
            at(from),
            at(to),
            1,
            seconds,
            seconds,
            Origin.line(member + ".log", Math.round(from * 10))));
    return this;
  }

  List<Incident> judged() {
    return judged(List.of());
  }

  /** Returns the incidents, given these events of API servers and controllers. */
  List<Incident> judged(List<Event> controlPlane) {
    return assessed(controlPlane).incidents();
  }

  private Assessment assessed(List<Event> controlPlane) {
    return Assessment.of(
        new IncidentFinder(ElectionTiming.DEFAULT, false, true)
            .judge(eventStore, witnesses, List.of(), controlPlane)
            .observations(),
        null);
  }

  /** Returns the restarts that did no harm. */
  List<Restart> restarts() {
    return assessed(List.of()).planned();
  }

  /** Returns the joins and leader transfers. */
  List<Event> planned() {
    return new IncidentFinder(ElectionTiming.DEFAULT, false, true)
        .judge(eventStore, witnesses, List.of(), List.of())
        .planned();
  }
}
