package io.etcdprobe.core.timeline;

import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.core.common.json.MaybeUnknown;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * A time in which one member was in one state, as one source saw it. Outside of its periods, a
 * member's state is unknown.
 *
 * @param member the member's name
 * @param state what was seen
 * @param from the first moment, in UTC
 * @param to the last moment, in UTC. It equals {@code from} if the source saw only one
 * @param seenBy the observer, which is the member whose log, counters or sidecar show it. It may be
 *     the member itself. It is empty if etcd-probe polled from an unknown node
 * @param ended whether the source saw the state end
 * @param polled whether etcd-probe's own requests show it
 * @param gapNanos how much of the time lies between the separate periods that it sums up; 0 if it
 *     is a single period
 */
public record MemberPeriod(
    String member,
    State state,
    Instant from,
    Instant to,
    String seenBy,
    boolean ended,
    boolean polled,
    @MaybeUnknown long gapNanos) {

  /** The value of {@link #seenBy} for what etcd-probe's requests from an unknown node show. */
  public static final String POLLED = "";

  /** What a source can see of a member. */
  public enum State implements Keyed {
    /** The member list had it as a voter. */
    VOTER,
    /** It completed requests or kept its leader, so a majority worked. */
    LED,
    /** Its process ran. */
    RUNNING,
    /** Requests through it were slow. */
    SLOW,
    /** Requests through it failed or timed out. */
    FAILING,
    /** Requests through it waited, and nothing was committed. */
    STALLED,
    /** It refused writes because of an alarm. */
    REFUSING,
    /** It ran without a leader. */
    LEADERLESS,
    /** It had just become the leader. */
    ELECTED,
    /** It did not serve this client. It may still have voted. */
    NOT_SERVING,
    /** It had no connection with the member that saw this. It may have had one with the others. */
    UNREACHABLE,
    /** Its host accepted connections, but its process did not respond. */
    HUNG,
    /** It was away after a clean shutdown. Only {@link #DOWN} says when it did not vote. */
    STOPPED,
    /** Its process did not run. */
    DOWN,
    /** It had just started with a newer version of etcd. */
    UPGRADED,
    /** It had just started, for the first time since its node booted. */
    BOOTED,
    /** It had just started, and a majority had run since before it stopped. */
    SPARED,
    /** It had just started in a new pod. */
    REPLACED,
    /** It had just been removed from the member list. */
    LEFT,
    /** It had just started as a new member. */
    JOINED
  }

  /**
   * Checks the times.
   *
   * @throws IllegalArgumentException if the period ends before it begins
   */
  public MemberPeriod {
    if (to.isBefore(from)) {
      throw new IllegalArgumentException("a period ends at " + to + ", before " + from);
    }
    polled |= seenBy.equals(POLLED);
  }

  /** Creates a period that a member's log or counters show, unless it is {@link #POLLED}. */
  public MemberPeriod(
      String member, State state, Instant from, Instant to, String seenBy, boolean ended) {
    this(member, state, from, to, seenBy, ended, false, 0);
  }

  /** Creates a period whose end was seen. */
  public MemberPeriod(String member, State state, Instant from, Instant to, String seenBy) {
    this(member, state, from, to, seenBy, true);
  }

  /** Returns a state that etcd-probe saw at one moment. */
  public static MemberPeriod at(String member, State state, Instant time) {
    return new MemberPeriod(member, state, time, time, POLLED);
  }

  /**
   * Returns the periods oldest first, with one for each run of equal ones with short gaps. All
   * sidecars count as one observer.
   */
  public static List<MemberPeriod> joined(Collection<MemberPeriod> periods, Duration gap) {
    List<MemberPeriod> all = new ArrayList<>();
    Map<List<Object>, Integer> latest = new HashMap<>();
    for (MemberPeriod next :
        periods.stream().sorted(Comparator.comparing(MemberPeriod::from)).toList()) {
      if (next.gapNanos > 0) {
        all.add(next);
        continue;
      }
      List<Object> key = List.of(next.member, next.state, next.polled ? POLLED : next.seenBy);
      Integer index = latest.get(key);
      // The gaps between stalls are the times in which writes succeeded, and the reverse.
      Duration most = next.is(State.STALLED, State.LED) ? Duration.ZERO : gap;
      if (index == null || all.get(index).to.plus(most).isBefore(next.from)) {
        latest.put(key, all.size());
        all.add(next);
      } else if (!next.to.isBefore(all.get(index).to)) {
        all.set(index, all.get(index).until(next.to, next.ended));
      }
    }
    return all;
  }

  /** Returns a copy with other names for its member and its observer. */
  public MemberPeriod renamed(UnaryOperator<String> rename) {
    return new MemberPeriod(
        rename.apply(member), state, from, to, rename.apply(seenBy), ended, polled, gapNanos);
  }

  /** Returns a copy with another end. */
  public MemberPeriod until(Instant end, boolean seen) {
    return new MemberPeriod(member, state, from, end, seenBy, seen, polled, gapNanos);
  }

  /** Returns another period of the same member and observer, whose end was seen. */
  public MemberPeriod as(State other, Instant start, Instant end) {
    return new MemberPeriod(member, other, start, end, seenBy, true, polled, 0);
  }

  /** Returns one period that sums up this one and a later one, and keeps their total time. */
  public MemberPeriod summedWith(MemberPeriod later) {
    long gaps = gapNanos + Duration.between(to, later.from).toNanos() + later.gapNanos;
    return new MemberPeriod(member, state, from, later.to, seenBy, later.ended, polled, gaps);
  }

  /** Returns a copy that the sidecar of a member saw. */
  public MemberPeriod polledBy(String observer) {
    return new MemberPeriod(member, state, from, to, observer, ended, true, gapNanos);
  }

  /** Returns a copy whose end was not seen. */
  public MemberPeriod unfinished() {
    return until(to, false);
  }

  /** Returns whether the state is one of the given ones. */
  public boolean is(State... states) {
    return List.of(states).contains(state);
  }

  /** Returns whether the period has a moment in common with a time range. */
  public boolean overlaps(Instant start, Instant end) {
    return !from.isAfter(end) && !to.isBefore(start);
  }

  /** Returns whether the period is at least this long. */
  boolean lasts(Duration least) {
    return !from.plus(least).isAfter(to);
  }
}
