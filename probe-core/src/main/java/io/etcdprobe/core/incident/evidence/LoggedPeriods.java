package io.etcdprobe.core.incident.evidence;

import io.etcdprobe.core.incident.event.ErrorSign;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.timeline.MemberPeriod;
import io.etcdprobe.core.timeline.MemberPeriod.State;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Says what each member's log shows of that member and of its peers. All times are nanoseconds
 * since the epoch.
 */
public final class LoggedPeriods {

  private static final long SECOND = 1_000_000_000L;

  /** etcd probes a missing peer, and logs the failure, at least this often (probing_status.go). */
  private static final long PROBE_NANOS = 30 * SECOND;

  /** etcd logs a missing peer, and a member notices a lost quorum, within this time. */
  private static final long NOTICE_NANOS = 10 * SECOND;

  /**
   * Running members connect to each other within this time. They also close connections, to replace
   * them or because the writer was removed.
   */
  private static final long CONNECT_NANOS = 2 * SECOND;

  /** These have the level info, so a log with one of them also shows elections and returns. */
  private static final Set<EventType> INFO =
      Set.of(
          EventType.PEER_ACTIVE,
          EventType.STARTED,
          EventType.STOPPED,
          EventType.CAMPAIGN,
          EventType.LEADER_LOST,
          EventType.LEADER_FOUND);

  private final String writer;
  private final List<MemberCoverage> members;
  private final boolean verbose;
  private final List<MemberPeriod> periods = new ArrayList<>();

  /** What the writer's present process has seen of each peer. */
  private final Map<String, Link> links = new HashMap<>();

  private long runningSince;
  private @Nullable Long stoppedAt;

  /** Whether the last process ended after a signal, and without an error. */
  private boolean signaled;

  /** Whether the writer has left the cluster, so that the next start is another member's. */
  private boolean removed;

  /** Since when the writer has a leader, or null if it has none or that is unknown. */
  private @Nullable Long ledSince;

  /** Whether {@link #ledSince} is only assumed, because no line about the leader has come yet. */
  private boolean leaderAssumed = true;

  /** Whether the start of the present process is in the log. */
  private boolean started;

  private @Nullable Long firstConnection;

  private LoggedPeriods(String writer, List<Event> events, List<MemberCoverage> members) {
    this.writer = writer;
    this.members = members;
    verbose = events.stream().anyMatch(event -> INFO.contains(event.type()));
    TimeRange log =
        Stream.concat(
                members.stream()
                    .filter(each -> each.member().equals(writer))
                    .flatMap(each -> Stream.ofNullable(each.log())),
                events.stream().map(Event::time))
            .reduce(TimeRange::and)
            .orElseThrow();
    runningSince = log.fromNanos();
    ledSince = verbose ? (Long) runningSince : null;
    events.forEach(this::read);
    if (stoppedAt == null) {
      end(log.toNanos());
    } else {
      add(writer, State.DOWN, stoppedAt, Math.min(log.toNanos(), stoppedAt + NOTICE_NANOS));
      periods.add(periods.removeLast().unfinished());
    }
  }

  /**
   * Returns the periods of all logs.
   *
   * @param events the events, in any order. Those from metrics are ignored
   * @param members the times that the logs cover
   */
  public static List<MemberPeriod> of(List<Event> events, List<MemberCoverage> members) {
    List<MemberPeriod> all = new ArrayList<>();
    LeaderLapses lapses = LeaderLapses.of(events);
    byWriter(events)
        .forEach((writer, own) ->
            all.addAll(lapses.correct(new LoggedPeriods(writer, own, members).periods, own)));
    return all;
  }

  /** Returns each member's log lines in their order. */
  static Map<String, List<Event>> byWriter(List<Event> events) {
    return events.stream()
        .filter(event -> !event.origin().metrics())
        // Some logs have only whole seconds, so equal times keep the order of their lines.
        .sorted(
            Comparator.comparingLong(LoggedPeriods::time)
                .thenComparing(event -> event.origin().source())
                .thenComparing(event -> event.origin().line()))
        .collect(Collectors.groupingBy(Event::member));
  }

  /**
   * The time range of a start begins at the last line of the previous process. And a connection
   * that was replaced at once is one event with the connection before it.
   */
  private static long time(Event event) {
    return event.is(EventType.STARTED, EventType.PEER_ACTIVE) ? event.toNanos() : event.fromNanos();
  }

  private void read(Event event) {
    long at = time(event);
    if (event.is(EventType.STARTED)) {
      start(lastLineBefore(event), at);
      return;
    }
    if (stoppedAt != null && at - stoppedAt > PROBE_NANOS) {
      // The lines of the next start are missing.
      add(writer, State.DOWN, stoppedAt, stoppedAt + NOTICE_NANOS);
      stoppedAt = null;
      runningSince = at;
    }
    if (stoppedAt != null) {
      signaled &= !event.is(EventType.DIED);
      // A member that shuts down closes the connections that it has.
      if (event.is(EventType.PEER_INACTIVE) && !event.peer().isEmpty()) {
        add(event.peer(), State.RUNNING, stoppedAt, stoppedAt);
      }
      return;
    }
    switch (event.type()) {
      case STOPPED, DIED -> {
        end(at);
        stoppedAt = at;
        signaled = event.is(EventType.STOPPED);
      }
      case REMOVED -> removed |= event.peer().isEmpty();
      case LEADER_FOUND, BECAME_LEADER -> {
        ledSince = ledSince == null || leaderAssumed ? at : ledSince;
        leaderAssumed = false;
      }
      case LEADER_LOST, QUORUM_INACTIVE, HIGHER_TERM, CAMPAIGN, NOT_PUBLISHED -> loseLeader(at);
      case PEER_ACTIVE, PEER_INACTIVE, CONNECTION_CLOSED, STREAM_LOST, UNREACHABLE, REFUSED -> {
        // A failed lookup shows nothing about the peer.
        if (!event.peer().isEmpty() && !event.says(ErrorSign.LOOKUP)) {
          links.computeIfAbsent(event.peer(), Link::new).read(event, at);
        }
      }
      default -> {}
    }
  }

  /** The time range of a start goes back at most a minute, but a host can be off for longer. */
  private long lastLineBefore(Event start) {
    return members.stream()
        .filter(each -> each.member().equals(writer))
        .flatMap(each -> each.absences().stream())
        .filter(absence -> absence.overlaps(start.fromNanos(), start.fromNanos()))
        .mapToLong(TimeRange::fromNanos)
        .min()
        .orElse(start.fromNanos());
  }

  private void start(long lastLine, long at) {
    if (stoppedAt != null) {
      add(writer, State.DOWN, stoppedAt, at);
      if (signaled && !removed) {
        add(writer, State.STOPPED, stoppedAt, at);
      }
    } else if (!links.isEmpty() || lastLine - runningSince > NOTICE_NANOS) {
      // The previous process was killed at some time after its last line.
      end(lastLine);
      add(writer, State.DOWN, at, at);
    }
    links.clear();
    stoppedAt = null;
    ledSince = null;
    runningSince = at + 1;
    started = true;
    firstConnection = null;
  }

  private void loseLeader(long at) {
    // The margin at the start allows for the imprecise times of other sources.
    if (ledSince != null && at - ledSince > CONNECT_NANOS + NOTICE_NANOS) {
      add(writer, State.LED, ledSince + CONNECT_NANOS, at - NOTICE_NANOS);
    }
    ledSince = null;
    leaderAssumed = false;
  }

  /** Ends all that the present process shows. */
  private void end(long at) {
    add(writer, State.RUNNING, runningSince, at - 1);
    loseLeader(at);
    links.values().forEach(link -> link.end(at, false));
    links.clear();
    firstConnection = null;
    started = false;
  }

  private void add(String member, State state, long from, long to) {
    Instant start = Instant.EPOCH.plusNanos(from);
    periods.add(
        new MemberPeriod(
            member, state, start, Instant.EPOCH.plusNanos(Math.max(from, to)), writer));
  }

  /** The writer's connection with one peer. */
  private final class Link {
    private final String peer;
    private boolean met;
    private @Nullable Long connectedSince;
    private @Nullable Long missingSince;
    private long lastMissed;

    /** When the peer last closed a connection. That alone does not mean that it is missing. */
    private @Nullable Long closedAt;

    /** When a peer whose own log is missing closed its connection in an orderly way. */
    private @Nullable Long leftAt;

    /** The first sign that the process of the missing peer is gone. */
    private @Nullable Long downSince;

    Link(String peer) {
      this.peer = peer;
    }

    void read(Event event, long at) {
      if (missingSince != null && at - lastMissed > PROBE_NANOS + SECOND) {
        end(at, false);
      }
      switch (event.type()) {
        case PEER_ACTIVE -> connect(at);
        case CONNECTION_CLOSED -> {
          closedAt = at;
          // A starting peer often closes its first connection, and opens another.
          if (event.closedCleanly()
              && leftAt == null
              && (missingSince == null || at - missingSince <= SECOND)
              && (connectedSince == null || at - connectedSince > SECOND)
              && members.stream().noneMatch(each -> each.member().equals(peer) && each.logs(at))) {
            leftAt = at;
          }
          if (silent(at)) {
            miss(event, at);
          }
        }
        case PEER_INACTIVE -> miss(event, at);
        default -> {
          // etcd goes on logging its last failed probe for some seconds after a peer is back.
          if (connectedSince == null || closedJustBefore(at) || lostPower(at)) {
            miss(event, at);
          }
        }
      }
      if (missingSince != null && downSince == null) {
        if (closedJustBefore(at)) {
          downSince = closedAt;
        } else if (event.is(EventType.REFUSED) || (silent(at) && silent(missingSince))) {
          // A peer that went on logging while it was missed was cut off, and its log may just be
          // idle.
          downSince = at;
        }
      }
    }

    private boolean closedJustBefore(long at) {
      return closedAt != null && at - closedAt <= NOTICE_NANOS;
    }

    private void connect(long at) {
      if (leftAt != null && connectedSince == null) {
        add(peer, State.STOPPED, leftAt, at);
      }
      leftAt = null;
      if (connectedSince == null) {
        end(at - 1, true);
        connectedSince = at;
      }
      closedAt = null;
      if (started && firstConnection == null) {
        firstConnection = at;
      }
      if (!met
          && firstConnection != null
          && at - firstConnection > CONNECT_NANOS
          && at - firstConnection <= NOTICE_NANOS) {
        // The writer has missed it since its start, but has not logged that yet.
        add(peer, State.UNREACHABLE, firstConnection, firstConnection);
      }
      met = true;
    }

    private void miss(Event event, long at) {
      if (missingSince == null) {
        long since = closedAt != null && closedJustBefore(at) ? closedAt : at;
        leftAt = closedJustBefore(at) ? leftAt : null;
        if (connectedSince != null || since < at || event.is(EventType.PEER_INACTIVE)) {
          add(peer, State.RUNNING, connectedSince == null ? since - 1 : connectedSince, since - 1);
        }
        connectedSince = null;
        missingSince = since;
        lastMissed = at;
      }
      lastMissed = Math.max(lastMissed, event.toNanos());
    }

    /** A host that loses its power closes no connection, but its log ends. */
    private boolean silent(long at) {
      return members.stream()
          .anyMatch(each -> each.member().equals(peer) && each.endsBefore(at + CONNECT_NANOS));
    }

    /** Returns whether the peer's log has no more lines until its next start. */
    private boolean lostPower(long at) {
      return members.stream()
          .anyMatch(
              each -> each.member().equals(peer) && each.endsBefore(at) && each.logsAfter(at));
    }

    /**
     * Ends what this link shows, either because the peer is back or because the log says no more.
     */
    void end(long at, boolean back) {
      if (connectedSince != null) {
        add(peer, State.RUNNING, connectedSince, at);
      }
      long to = Math.min(at, lastMissed + (verbose ? PROBE_NANOS : 0));
      if (missingSince != null && to - missingSince > CONNECT_NANOS) {
        add(peer, State.UNREACHABLE, missingSince, to);
        if (downSince != null) {
          add(peer, State.DOWN, downSince, to);
          periods.add(back ? periods.removeLast() : periods.removeLast().unfinished());
        }
      }
      connectedSince = null;
      missingSince = null;
      downSince = null;
    }
  }
}
