package io.etcdprobe.core.incident.scoring;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.event.KnownError;
import io.etcdprobe.core.incident.event.LineOrder;
import io.etcdprobe.core.timeline.Restart;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the starts of a member that keeps starting without getting ready. etcd handles signals only
 * once it is ready, so a process that is stopped earlier logs nothing about its end.
 */
final class RestartLoops {

  /** Covers kubeadm's startup probe of 4 minutes, and the kubelet's longest wait after it. */
  private static final long GAP_NANOS = Duration.ofMinutes(15).toNanos();

  /** All lines about one exit are logged within this time. */
  private static final long EXIT_NANOS = Duration.ofSeconds(1).toNanos();

  /**
   * Between exits that are further apart, a process that logs only warnings may have been ready.
   */
  private static final long AGAIN_NANOS = Duration.ofMinutes(1).toNanos();

  /** The kubelet numbers a container's logs by its restarts, and keeps only the last two. */
  private static final Pattern RESTARTED_TWICE = Pattern.compile(".*/etcd/([2-9]|\\d\\d+)\\.log");

  private static final KnownError TIMED_OUT =
      new KnownError(
          Cause.RESTART_LOOP,
          "systemd ends etcd before it has read its data.",
          List.of(Step.allowSlowStart("Turn off the start timeout on %.", "%")));

  /** One process, from its first event. */
  private static final class Round {
    private final Event first;
    private @Nullable Event end;

    /** Whether it has a leader or handles signals, and has not failed to publish itself since. */
    private boolean ready;

    private boolean hadLeader;

    /** Whether it has read its data and waits for others, which is no fault of its own start. */
    private boolean waits;

    Round(Event first) {
      this.first = first;
    }
  }

  private final List<Event> marks = new ArrayList<>();
  private final List<Round> rounds = new ArrayList<>();

  private RestartLoops() {}

  /** Returns the events in time order, with one {@link EventType#FAILED_START} for each round. */
  static List<Event> mark(List<Event> events) {
    Map<String, RestartLoops> members = new HashMap<>();
    IncidentEvents.where(events, each -> !each.origin().metrics() && ofProcess(each)).stream()
        .sorted(
            Comparator.comparingLong(
                    (Event each) -> each.is(EventType.STARTED) ? each.toNanos() : each.fromNanos())
                .thenComparing(each -> each.origin().source())
                .thenComparing(each -> each.origin().line(), Comparator.nullsFirst(Long::compare)))
        .forEach(
            each -> members.computeIfAbsent(each.member(), _ -> new RestartLoops()).read(each));
    List<Event> all = new ArrayList<>(events);
    for (RestartLoops member : members.values()) {
      member.endSeries();
      all.addAll(member.marks);
    }
    if (all.size() > events.size()) {
      all.sort(Comparator.comparingLong(Event::fromNanos));
    }
    return all;
  }

  private static boolean ofProcess(Event event) {
    return switch (event.type()) {
      case STARTED, DIED, OUT_OF_MEMORY, START_TIMEOUT, STOPPED, COMPACTION -> true;
      case LEADER_FOUND, BECAME_LEADER, CAMPAIGN, NOT_PUBLISHED -> true;
      default -> false;
    };
  }

  private void read(Event event) {
    Round last = rounds.isEmpty() ? null : rounds.getLast();
    // A process that fails before its first line leaves only its exit.
    boolean exitsAgain =
        event.is(EventType.DIED)
            && last != null
            && last.end != null
            && !last.end.is(EventType.START_TIMEOUT)
            && event.fromNanos() - last.end.toNanos() >= EXIT_NANOS
            && event.fromNanos() - last.end.toNanos() <= AGAIN_NANOS;
    if (last == null || event.is(EventType.STARTED) || exitsAgain) {
      if (last != null && (last.ready || event.toNanos() - last.first.toNanos() > GAP_NANOS)) {
        endSeries();
      }
      last = new Round(event);
      // Nothing is known about a process whose start is not in the log.
      last.ready = !event.is(EventType.STARTED) && !exitsAgain;
      rounds.add(last);
    }
    switch (event.type()) {
      case DIED, OUT_OF_MEMORY, START_TIMEOUT -> last.end = event;
      case STOPPED, COMPACTION -> last.ready |= last.end == null;
      case LEADER_FOUND, BECAME_LEADER -> {
        last.ready = true;
        last.hadLeader = true;
        last.waits = false;
      }
      case CAMPAIGN -> last.waits = !last.hadLeader;
      case NOT_PUBLISHED -> {
        last.ready = false;
        last.waits = !last.hadLeader;
      }
      default -> {}
    }
  }

  private void endSeries() {
    List<Round> failed = rounds.stream().filter(each -> !each.ready && !each.waits).toList();
    long starts = failed.stream().mapToLong(each -> each.first.count()).sum();
    boolean loop =
        starts >= Restart.LOOP
            || (starts > 1
                && RESTARTED_TWICE.matcher(failed.getLast().first.origin().source()).matches());
    for (int i = 0; loop && i < failed.size(); i++) {
      marks.add(mark(failed.get(i), i + 1 < failed.size() ? failed.get(i + 1) : null));
    }
    rounds.clear();
  }

  private static Event mark(Round round, @Nullable Round next) {
    long at = round.first.toNanos();
    boolean timedOut = round.end != null && round.end.is(EventType.START_TIMEOUT);
    String quote =
        timedOut
            ? "ended by systemd's start timeout"
            : round.end != null || next == null || LineOrder.is(at)
                ? null
                : "no error, and a new start after "
                    + LatencyText.span(Duration.ofNanos(next.first.toNanos() - at));
    Event.Origin line = round.first.origin();
    return Event.of(
        EventType.FAILED_START,
        round.first.member(),
        "",
        at,
        at,
        round.first.count(),
        Double.NaN,
        Double.NaN,
        new Event.Origin(line.source(), line.line(), null, quote, timedOut ? TIMED_OUT : null));
  }
}
