package io.etcdprobe.core.incident.evidence;

import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.timeline.Harm;
import io.etcdprobe.core.timeline.MemberPeriod;
import io.etcdprobe.core.timeline.MemberPeriod.State;
import java.util.ArrayList;
import java.util.List;

/** Says what events show of the service that each member gave. */
public final class ServicePeriods {

  /** A campaign that succeeds within this time is an ordinary election. */
  private static final long CAMPAIGN_NANOS = 2_000_000_000L;

  private ServicePeriods() {}

  /** Returns the times in which a member's log shows it without a leader. */
  public static List<MemberPeriod> leaderless(List<Event> events) {
    List<MemberPeriod> periods = new ArrayList<>();
    LoggedPeriods.byWriter(events).values().forEach(own -> leaderless(own, periods));
    return periods;
  }

  private static void leaderless(List<Event> own, List<MemberPeriod> periods) {
    Event lost = null;
    // A member that campaigns has no leader, even if its log does not say that it lost one.
    Event campaign = null;
    for (Event event : own) {
      switch (event.type()) {
        case LEADER_LOST, QUORUM_INACTIVE, HIGHER_TERM -> lost = lost == null ? event : lost;
        case CAMPAIGN -> campaign = campaign == null ? event : campaign;
        case LEADER_FOUND, BECAME_LEADER -> {
          boolean waited =
              campaign != null && event.fromNanos() - campaign.fromNanos() >= CAMPAIGN_NANOS;
          Event first = lost != null ? lost : waited ? campaign : null;
          if (first != null) {
            periods.add(
                period(first, State.LEADERLESS, first.fromNanos(), event.fromNanos(), true));
          }
          lost = null;
          campaign = null;
        }
        default -> {}
      }
    }
    Event first = lost != null ? lost : campaign;
    if (first != null) {
      long end = own.stream().mapToLong(Event::toNanos).max().orElseThrow();
      periods.add(period(first, State.LEADERLESS, first.fromNanos(), end, false));
    }
  }

  /** Returns the times in which requests through a member, or those of a client, were harmed. */
  public static List<MemberPeriod> requests(List<Event> events) {
    List<MemberPeriod> periods = new ArrayList<>();
    for (Event event : events) {
      if (event.is(
          EventType.LEASE_LOST,
          EventType.API_REQUEST_FAILED,
          EventType.API_REQUEST_TIMED_OUT,
          EventType.WRITE_TIMED_OUT)) {
        periods.add(period(event, State.FAILING, event.fromNanos(), event.toNanos(), true));
      } else if (event.trouble() && event.type().harm() == Harm.Kind.SLOW_REQUESTS) {
        periods.add(period(event, State.SLOW, event.begunNanos(), event.toNanos(), true));
      }
    }
    return periods;
  }

  private static MemberPeriod period(Event event, State state, long from, long to, boolean ended) {
    TimeRange time = new TimeRange(from, Math.max(from, to));
    return new MemberPeriod(event.member(), state, time.from(), time.to(), event.member(), ended);
  }
}
