package io.etcdprobe.core.incident.evidence;

import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.timeline.MemberPeriod;
import io.etcdprobe.core.timeline.MemberPeriod.State;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The long times in which a member sent no heartbeats. A log without an election usually proves a
 * quorum. But a member that kept such a leader hung, because its election timer stood still.
 */
record LeaderLapses(List<Lapse> lapses) {

  /** A running member notices a missing leader well within this time. */
  private static final long NOTICE_NANOS = Duration.ofSeconds(10).toNanos();

  /** Members that hung together may resume this far apart. */
  private static final long RESUME_NANOS = Duration.ofSeconds(2).toNanos();

  record Lapse(String leader, TimeRange time) {
    boolean isWithin(MemberPeriod run) {
      return run.from().isBefore(time.from())
          && run.to().plusNanos(RESUME_NANOS).isAfter(time.to());
    }
  }

  static LeaderLapses of(List<Event> events) {
    Stream<Lapse> stalled =
        events.stream()
            .filter(each -> each.is(EventType.LATE_HEARTBEAT))
            .map(each ->
                new Lapse(each.member(), new TimeRange(each.begunNanos(), each.fromNanos())));
    Stream<Lapse> steppedDown =
        ServicePeriods.leaderless(events).stream()
            .map(each -> new Lapse(each.member(), TimeRange.of(each.from(), each.to())));
    return new LeaderLapses(
        Stream.concat(stalled, steppedDown)
            .filter(each -> each.time.nanos() > NOTICE_NANOS)
            .toList());
  }

  /**
   * Returns the periods of one log, with its member as hung wherever it kept a leader in a lapse.
   *
   * @param log the member's events, oldest first
   */
  List<MemberPeriod> correct(List<MemberPeriod> periods, List<Event> log) {
    List<Event> changes =
        log.stream()
            .filter(each ->
                each.is(
                    EventType.LEADER_FOUND,
                    EventType.LEADER_LOST,
                    EventType.CAMPAIGN,
                    EventType.QUORUM_INACTIVE,
                    EventType.HIGHER_TERM,
                    EventType.STARTED,
                    EventType.STOPPED))
            .toList();
    String member = log.getFirst().member();
    List<MemberPeriod> runs =
        periods.stream()
            .filter(each -> each.is(State.RUNNING) && each.member().equals(member))
            .toList();
    List<MemberPeriod> all = periods;
    for (Lapse lapse : lapses) {
      if (runs.stream().anyMatch(lapse::isWithin) && kept(lapse, changes)) {
        MemberPeriod hang =
            new MemberPeriod(member, State.HUNG, lapse.time.from(), lapse.time.to(), member);
        all =
            Stream.concat(all.stream().flatMap(each -> besides(hang, each)), Stream.of(hang))
                .toList();
      }
    }
    return all;
  }

  private static boolean kept(Lapse lapse, List<Event> changes) {
    long start = lapse.time.fromNanos();
    Optional<Event> before =
        changes.reversed().stream().filter(each -> each.fromNanos() <= start).findFirst();
    Optional<Event> after = changes.stream().filter(each -> each.fromNanos() > start).findFirst();
    Optional<String> leader =
        before
            .filter(each -> each.is(EventType.LEADER_FOUND))
            .or(() -> after.filter(each -> each.is(EventType.LEADER_LOST)))
            .map(Event::peer);
    return leader.equals(Optional.of(lapse.leader))
        && after.filter(each -> each.fromNanos() < lapse.time.toNanos() - RESUME_NANOS).isEmpty();
  }

  /** Returns the parts of a period that a hang does not refute. */
  private static Stream<MemberPeriod> besides(MemberPeriod hang, MemberPeriod period) {
    if (!period.is(State.LED) || !period.overlaps(hang.from(), hang.to())) {
      return Stream.of(period);
    }
    Stream.Builder<MemberPeriod> parts = Stream.builder();
    if (period.from().isBefore(hang.from())) {
      parts.add(period.until(hang.from().minusNanos(1), true));
    }
    if (period.to().isAfter(hang.to())) {
      parts.add(
          new MemberPeriod(
              period.member(), State.LED, hang.to().plusNanos(1), period.to(), period.seenBy()));
    }
    return parts.build();
  }
}
