package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.ResponseTimes.Connection;
import io.etcdprobe.core.watch.fact.ResponseTimes.Request;
import io.etcdprobe.core.watch.member.EtcdMetric;
import io.etcdprobe.core.watch.member.MetricsReading;
import io.etcdprobe.core.watch.member.RaftReading;
import io.etcdprobe.core.watch.member.ReadResult;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.ArrayList;
import java.util.List;

/**
 * Detects pauses of a member's process: it answered nothing, then all waiting requests at once,
 * while other members answered.
 *
 * <p>One late answer is no pause. A lost packet is sent again after 200 ms or more, and holds up
 * everything on its connection. So the late answers must come over two connections, and one of them
 * must answer a request that needs neither disk nor quorum. The answers must also be closer
 * together than the requests: requests that wait for a lost packet each wait equally long, while
 * those that wait for a process all end with its pause. One late answer is enough for the local
 * member, and if it is so late that a packet would have had to get lost twice.
 */
final class Pauses {

  /** A packet that is lost twice arrives after 200 ms and 400 ms more. */
  private static final long ALONE_NANOS = 600_000_000;

  private final MemberWindow member;
  private final ClusterWindow cluster;
  private final List<Request> requests;
  private final List<Request> ofOthers;
  private final StallSeverity scale;

  /** Whether it runs on this machine, so that no network is between it and the probe. */
  private final boolean beside;

  private final List<Pause> found = new ArrayList<>();

  private Pauses(MemberWindow member, ClusterWindow cluster) {
    this.member = member;
    this.cluster = cluster;
    this.requests = ResponseTimes.of(member);
    this.ofOthers =
        cluster.members().stream()
            .filter(other -> !other.is(member))
            .flatMap(other -> ResponseTimes.unsorted(other).stream())
            .toList();
    this.scale = StallSeverity.of(member, cluster);
    this.beside = !member.local().host().isEmpty() || member.local().probe() != null;
  }

  /**
   * Returns the pauses that count on the scale of stalls, oldest first. The shortest of those lasts
   * two heartbeat intervals, so only a response that is late by one is examined.
   */
  static List<Pause> of(MemberWindow member, ClusterWindow cluster) {
    if (!ResponseTimes.anyLate(member, cluster.timing(member).heartbeatNanos())) {
      return List.of();
    }
    Pauses pauses = new Pauses(member, cluster);
    for (int i = 0; i < pauses.requests.size(); i++) {
      pauses.addPause(i, pauses.requests.get(i));
    }
    return pauses.found;
  }

  /** Adds the pause that a late answer ended, if there was one. */
  private void addPause(int index, Request late) {
    boolean last =
        !found.isEmpty() && late.endNanos() - found.getLast().toNanos() < Thresholds.TOGETHER_NANOS;
    if (last || !late.direct() || late.lateNanos() < cluster.timing(member).heartbeatNanos()) {
      return;
    }
    switch (late.end()) {
      case ANSWERED -> {}
      case SILENT -> {
        if (answeredAfter(index)) {
          return;
        }
      }
      case GONE -> {
        return;
      }
    }
    List<Request> waiting = new ArrayList<>();
    long answered = before(index, waiting);
    if (answered == Long.MIN_VALUE) {
      return;
    }
    after(index, waiting);
    long from = Math.max(from(late, waiting), answered);
    Pause pause = pause(late.endNanos(), late.endNanos() - from, late.endNanos() - answered);
    if (pause.aboutNanos() >= scale.counts() * 1e9 && isPause(pause, from, waiting, late.end())) {
      found.add(pause);
    }
  }

  /**
   * The start of the pause. A request that needs the disk or the quorum may have waited for those
   * first. So its wait counts for at most twice the wait of requests that need neither.
   */
  private static long from(Request late, List<Request> waiting) {
    long any = 0;
    long direct = 0;
    for (Request request : waiting) {
      long waited = late.endNanos() - request.startNanos();
      any = Math.max(any, waited);
      direct = request.direct() ? Math.max(direct, waited) : direct;
    }
    return late.endNanos() - Math.min(any, 2 * direct);
  }

  private boolean answeredAfter(int index) {
    for (Request request : requests.subList(index + 1, requests.size())) {
      if (request.end() == ResponseTimes.End.ANSWERED) {
        return true;
      }
    }
    return false;
  }

  /**
   * Goes back from a late answer to the latest answer that did not come together with it, and
   * collects the requests that waited since.
   *
   * @return when that answer came; {@code Long.MIN_VALUE} if there was none, or no process
   */
  private long before(int index, List<Request> waiting) {
    Request late = requests.get(index);
    waiting.add(late);
    for (int i = index - 1; i >= 0; i--) {
      Request request = requests.get(i);
      boolean together = late.endNanos() - request.endNanos() <= Thresholds.TOGETHER_NANOS;
      switch (request.end()) {
        case GONE -> {
          return Long.MIN_VALUE;
        }
        case SILENT -> {
          if (request.direct()) {
            waiting.add(request);
          }
        }
        case ANSWERED -> {
          if (!together) {
            return request.endNanos();
          }
          if (request.lateNanos() >= Thresholds.VERY_LATE_NANOS) {
            waiting.add(request);
          }
        }
      }
    }
    return Long.MIN_VALUE;
  }

  private void after(int index, List<Request> waiting) {
    Request late = requests.get(index);
    for (Request request : requests.subList(index + 1, requests.size())) {
      if (request.endNanos() - late.endNanos() > Thresholds.TOGETHER_NANOS) {
        return;
      }
      if (request.end() == ResponseTimes.End.ANSWERED
          && request.lateNanos() >= Thresholds.VERY_LATE_NANOS) {
        waiting.add(request);
      }
    }
  }

  private Pause pause(long to, long atLeast, long atMost) {
    long risk = cluster.timing(member).leadershipAtRiskNanos();
    boolean led = led(to, atMost);
    boolean replaced =
        led
            && atMost >= risk
            && cluster.electionsNanos().stream()
                .anyMatch(
                    change -> change - (to - atMost) > 0 && change - to <= Thresholds.OUTAGE_NANOS);
    // A member that received a leader's message within (E-1)H does not take its place.
    return new Pause(to, replaced ? Math.max(atLeast, risk) : atLeast, atMost, led);
  }

  private boolean led(long to, long atMost) {
    long from = to - atMost;
    boolean ledBefore = false;
    for (ReadResult<RaftReading> outcome : member.raft()) {
      RaftReading answer = outcome.answer();
      if (answer == null || outcome.endNanos() - to > Thresholds.TOGETHER_NANOS) {
        continue;
      }
      if (answer.leads() && outcome.endNanos() - (from - Thresholds.FRESH_NANOS) >= 0) {
        return true;
      }
      if (outcome.endNanos() - from <= 0) {
        ledBefore = answer.leads() && !changed(outcome.endNanos(), from);
      }
    }
    return ledBefore;
  }

  /** Whether the leader changed between the two times. */
  private boolean changed(long from, long to) {
    return cluster.leaderChangesNanos().stream()
        .anyMatch(change -> change - from > 0 && change - to <= 0);
  }

  private boolean isPause(Pause pause, long from, List<Request> waiting, ResponseTimes.End end) {
    if (Lookback.startedWithin(member.raft(), pause.toNanos(), Thresholds.STARTING_NANOS)
        || ProbeLateness.of(cluster).explainsAround(pause.toNanos(), pause.atLeastNanos())) {
      return false;
    }
    boolean several = ResponseTimes.connections(waiting) > 1 && endTogether(waiting);
    if (waiting.stream().allMatch(request -> request.connection() == Connection.METRICS)) {
      return false; // A large page takes long by itself, above all if others read it too.
    }
    Others others = others(pause, from);
    if (end == ResponseTimes.End.SILENT && !beside && !others.quick) {
      return false; // Nothing shows that the path to the members is not cut.
    }
    if (sendsHeartbeats(pause)) {
      return false;
    }
    if (beside || several) {
      return others.quick || !others.late;
    }
    return pause.toNanos() - from >= ALONE_NANOS && cluster.members().size() > 1 && !others.late;
  }

  /**
   * Whether a distant leader sent its heartbeats in time: then only the path to it stood still. It
   * counts each that is more than 2H late (server/etcdserver/raft.go, TimeoutDetector). Until a
   * page of metrics from after the pause shows the count, there is no pause.
   */
  private boolean sendsHeartbeats(Pause pause) {
    long from = pause.fromNanos();
    if (!pause.led()
        || cluster.voters() < 2
        || member.distanceNanos() < Thresholds.REMOTE_NANOS
        || pause.atLeastNanos() < 3 * cluster.timing(member).heartbeatNanos()
        || cluster.leaderChangesNanos().stream().anyMatch(change -> change - from >= 0)) {
      return false;
    }
    MetricsReading before = null;
    for (ReadResult<MetricsReading> outcome : member.metrics()) {
      MetricsReading page = outcome.answer();
      if (page != null && outcome.endNanos() - from <= 0) {
        before = page;
      } else if (page != null && outcome.startNanos() - pause.toNanos() >= 0) {
        return before != null && page.growth(EtcdMetric.HEARTBEAT_SEND_FAILURES, before) == 0;
      }
    }
    return before != null && cluster.nowNanos() - pause.toNanos() < Lookback.POLL_NANOS;
  }

  private static boolean endTogether(List<Request> waiting) {
    long firstStart = Long.MAX_VALUE;
    long lastStart = Long.MIN_VALUE;
    long firstEnd = Long.MAX_VALUE;
    long lastEnd = Long.MIN_VALUE;
    for (Request request : waiting) {
      firstStart = Math.min(firstStart, request.startNanos());
      lastStart = Math.max(lastStart, request.startNanos());
      if (request.end() == ResponseTimes.End.ANSWERED) {
        firstEnd = Math.min(firstEnd, request.endNanos());
        lastEnd = Math.max(lastEnd, request.endNanos());
      }
    }
    return lastEnd - firstEnd <= lastStart - firstStart;
  }

  /**
   * The other members' answers in that time.
   *
   * @param quick whether one of them answered at once in the first half. If all were silent, as
   *     behind a cut path, some answer again before others do
   * @param late whether one of them was late or silent as well, which may be caused by the probe's
   *     network. Silence is not counted for the local member, whose answers take no network
   */
  private record Others(boolean quick, boolean late) {}

  private Others others(Pause pause, long from) {
    boolean quick = false;
    boolean late = false;
    long middle = pause.toNanos() - (pause.toNanos() - from) / 2;
    for (Request request : ofOthers) {
      boolean meanwhile =
          request.startNanos() - pause.toNanos() < 0 && from - request.endNanos() < 0;
      boolean silent = request.end() == ResponseTimes.End.SILENT;
      if (!meanwhile
          || !request.direct()
          || request.end() == ResponseTimes.End.GONE
          || (silent && beside)) {
        continue;
      }
      if (silent || request.lateNanos() >= pause.atLeastNanos() / Thresholds.OUTLIER_FACTOR) {
        late = true;
      } else {
        quick |= request.endNanos() - middle <= 0;
      }
    }
    return new Others(quick, late);
  }
}
