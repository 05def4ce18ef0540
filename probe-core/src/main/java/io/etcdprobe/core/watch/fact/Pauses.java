package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.RaftReading;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.ResponseTimes.Connection;
import io.etcdprobe.core.watch.fact.ResponseTimes.Request;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.ArrayList;
import java.util.List;

/**
 * Detects pauses of a member's process. During a pause, the member does not respond, but other
 * members do. Afterward, it responds to all waiting requests at once.
 *
 * <p>One late response does not prove a pause, because it may come from packet loss. A lost packet
 * is retransmitted after 200ms or more and blocks its whole connection. So late responses must
 * arrive on two connections. At least one of the late requests must need neither the disk nor a
 * quorum.
 *
 * <p>The late requests must also end closer together than they started. With packet loss, each
 * request waits equally long. With a paused process, all requests end together.
 *
 * <p>There are two exceptions in which one late response is enough. The first is a member that runs
 * on this machine. The second is a response so late that a packet would have to be lost twice to
 * explain it.
 */
final class Pauses {

  /**
   * If a single response is this late, that is enough to prove a pause. A shorter delay could come
   * from packet loss, because losing a packet twice costs 200ms plus 400ms.
   */
  private static final long ALONE_NANOS = 600_000_000;

  private final MemberWindow member;
  private final ClusterWindow cluster;
  private final List<PathState> inbound;
  private final List<Request> requests;
  private final List<Request> ofOthers = new ArrayList<>();
  private final StallSeverity scale;

  /**
   * Whether the member runs on this machine, so that there is no network between it and the probe.
   */
  private final boolean isLocal;

  private final List<Pause> found = new ArrayList<>();

  private Pauses(MemberWindow member, ClusterWindow cluster, List<PathState> inbound) {
    this.inbound = inbound;
    this.member = member;
    this.cluster = cluster;
    this.requests = ResponseTimes.of(member);
    for (MemberWindow other : cluster.members()) {
      if (!other.is(member)) {
        ofOthers.addAll(ResponseTimes.direct(other));
      }
    }
    this.scale = StallSeverity.of(member, cluster);
    this.isLocal = !member.local().host().isEmpty() || member.local().probe() != null;
  }

  /**
   * Returns the member's pauses, oldest first. A pause must last at least two heartbeat intervals
   * to count as a stall. Pauses are detected from responses that are at least one heartbeat
   * interval late.
   *
   * @param inbound the link from this node to the member, if the kernel shows one
   */
  static List<Pause> of(MemberWindow member, ClusterWindow cluster, List<PathState> inbound) {
    if (!ResponseTimes.anyLate(member, cluster.timing(member).heartbeatNanos())
        || Liveness.lookupHangs(member, cluster)) {
      return List.of();
    }
    Pauses pauses = new Pauses(member, cluster, inbound);
    for (int i = 0; i < pauses.requests.size(); i++) {
      pauses.addPause(i, pauses.requests.get(i));
    }
    return pauses.found;
  }

  /** Adds the pause that ended with this late response, if there was one. */
  private void addPause(int index, Request late) {
    boolean last =
        !found.isEmpty() && late.endNanos() - found.getLast().toNanos() < Thresholds.TOGETHER_NANOS;
    if (last || late.lateNanos() < cluster.timing(member).heartbeatNanos()) {
      return;
    }
    switch (late.end()) {
      case ANSWERED -> {}
      case SILENT -> {
        if (!isWitness(late) || answeredAfter(index)) {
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
    if (waiting.stream().noneMatch(this::provesPause)) {
      return;
    }
    long from = Math.max(from(late, waiting), answered);
    boolean single = !isLocal && !(ResponseTimes.connections(waiting) > 1 && endTogether(waiting));
    Pause pause =
        pause(late.endNanos(), late.endNanos() - from, late.endNanos() - answered, single);
    if (pause.aboutNanos() >= scale.counts() * 1e9 && isPause(pause, from, waiting, late.end())) {
      found.add(pause);
    }
  }

  /**
   * Returns whether the request is of the cheapest type that the member serves. The metrics count
   * only without {@code /debug/vars}, because a busy member is slow to send them without any pause.
   */
  private boolean isWitness(Request request) {
    return request.connection() == (member.live() ? Connection.RAFT : Connection.METRICS);
  }

  private boolean provesPause(Request request) {
    long heartbeat = cluster.timing(member).heartbeatNanos();
    return isWitness(request)
        && request.lateNanos() >= heartbeat
        && !ProbeLateness.of(cluster)
            .explains(request.startNanos(), request.endNanos(), request.lateNanos())
        && inbound.stream()
            .noneMatch(link -> link.delayed(request.startNanos(), request.endNanos(), heartbeat));
  }

  /**
   * Returns the start of the pause, based on the blocked request that waited longest. But that
   * request may already have been waiting for the disk or a quorum before the pause began. So its
   * wait is capped. The cap is twice the longest wait of any direct request, which needs neither
   * the disk nor a quorum.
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
   * Finds the last response before a pause, by searching backward from the late request at {@code
   * index}. The requests that the pause blocked are added to {@code waiting}.
   *
   * @return the time of the last response before the pause. It is {@code Long.MIN_VALUE} if there
   *     was no such response or the process was down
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

  private Pause pause(long to, long atLeast, long atMost, boolean single) {
    long risk = cluster.timing(member).leadershipAtRiskNanos();
    boolean led = led(to, atMost);
    boolean replaced =
        led
            && atMost >= risk
            && cluster.electionsNanos().stream()
                .anyMatch(
                    change -> change - (to - atMost) > 0 && change - to <= Thresholds.OUTAGE_NANOS);
    // If the leader was replaced, the pause lasted at least the election timeout minus one
    // heartbeat interval, because no follower campaigns sooner.
    return new Pause(to, replaced ? Math.max(atLeast, risk) : atLeast, atMost, led, single);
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

  /** Returns whether the leader changed between the two times. */
  private boolean changed(long from, long to) {
    return cluster.leaderChangesNanos().stream()
        .anyMatch(change -> change - from > 0 && change - to <= 0);
  }

  private boolean isPause(Pause pause, long from, List<Request> waiting, ResponseTimes.End end) {
    if (Lookback.startedWithin(member.raft(), pause.toNanos(), Thresholds.STARTING_NANOS)
        || ProbeLateness.of(cluster).explainsAround(pause.toNanos(), pause.atLeastNanos())) {
      return false;
    }
    if (waiting.stream().allMatch(request -> request.connection() == Connection.METRICS)) {
      // A large metrics response is slow by itself, especially if other clients also request it.
      return false;
    }
    Others others = others(pause, from);
    if (end == ResponseTimes.End.SILENT && !isLocal && !others.quick) {
      return false; // Without a fast response from another member, the probe's network may be down.
    }
    boolean stillCommits =
        end == ResponseTimes.End.SILENT
            && !isLocal
            && member.id().equals(cluster.leaderId())
            && cluster.members().stream().anyMatch(other -> other.commitsSince(from));
    if (stillCommits || sendsHeartbeats(pause)) {
      return false;
    }
    if (!pause.single()) {
      return others.quick || !others.late;
    }
    return pause.toNanos() - from >= ALONE_NANOS && cluster.members().size() > 1 && !others.late;
  }

  /**
   * Returns whether a remote leader kept sending heartbeats on time while it seemed paused. If it
   * did, only the network between the probe and the leader was blocked.
   *
   * <p>The leader has a metric that counts late heartbeats. A heartbeat is late after a gap of more
   * than two heartbeat intervals (server/etcdserver/raft.go, TimeoutDetector). This method needs
   * the value of that metric from after the pause. While it waits for the value, it returns true,
   * so that the pause is not reported too early.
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
   * How the other members responded while one member was paused.
   *
   * @param quick whether another member responded promptly in the first half of the pause. The
   *     second half is ignored, because after a network outage some members respond again before
   *     others
   * @param late whether another member also responded late or not at all. The cause may then be the
   *     probe's network. If the paused member is local, missing responses from others are ignored,
   *     because requests to the local member do not use the network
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
      if (!meanwhile || request.end() == ResponseTimes.End.GONE || (silent && isLocal)) {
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
