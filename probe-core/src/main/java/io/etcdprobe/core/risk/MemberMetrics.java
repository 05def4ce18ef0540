package io.etcdprobe.core.risk;

import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.member.Buckets;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.watch.history.Fsyncs;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Turns the successive readings of one member's metrics into slots. Not thread-safe. */
final class MemberMetrics {

  /** How much the mean of the fast calls differs from one slot to the next. */
  private static final double DRIFT = 0.1;

  /**
   * A peer has left if no round trip to it was recorded for this long. One that is down has some.
   */
  private static final Duration REMOVED = Duration.ofMinutes(10);

  /** The number of round trips to a peer, and when it last changed. */
  private record Probed(long count, Instant at) {}

  private final Map<String, Probed> probed = new HashMap<>();
  private final ElectionTiming timing;
  private final List<Slot> slots = new ArrayList<>();
  private final List<Measurements.Size> sizes = new ArrayList<>();

  /** The round trips to each peer, by its ID. */
  private final Map<String, RoundTrips> roundTrips = new HashMap<>();

  private @Nullable MetricsReading before;
  private Instant from = Instant.MIN;
  private Instant latest = Instant.MIN;
  private Instant caughtUp = Instant.MIN;
  private @Nullable Instant joined;
  private String id = "";
  private int voters = 1;

  /** The mean of the latest slot without a stall, in seconds. */
  private double usual = Double.NaN;

  MemberMetrics(ElectionTiming timing) {
    this.timing = timing;
  }

  /** Takes a process's life as one slot, unless it has made no fdatasync call. */
  void addSinceStart(Instant now, MetricsReading page) {
    Buckets syncs = page.histogram(EtcdMetric.WAL_FSYNC);
    Instant start = start(page);
    Long clock = page.serverSeconds();
    if (syncs == null || syncs.count() == 0 || start == null) {
      return;
    }
    // The member's clock may differ from ours.
    Duration uptime = Duration.between(start, clock == null ? now : Instant.ofEpochSecond(clock));
    id = page.memberId();
    countVoters(now, page);
    slots.add(
        slot(
            now.minusSeconds(Math.max(1, uptime.toSeconds())),
            now,
            syncs,
            page.histogram(EtcdMetric.WAL_WRITE),
            page.value(EtcdMetric.HEARTBEAT_SEND_FAILURES),
            syncs.count()));
    page.histogramsByLabel()
        .getOrDefault(EtcdMetric.PEER_RTT, Map.of())
        .forEach((peer, trips) -> addRoundTrips(now, peer, trips));
  }

  void add(Instant time, MetricsReading page) {
    if (!time.isAfter(latest) || page.histogram(EtcdMetric.WAL_FSYNC) == null) {
      return;
    }
    latest = time;
    countVoters(time, page);
    if (!page.memberId().isEmpty()) {
      joined = id.isEmpty() || id.equals(page.memberId()) ? joined : time;
      id = page.memberId();
    }
    if (page.value(EtcdMetric.DB_SIZE) > 0) {
      sizes.add(new Measurements.Size(time, page.value(EtcdMetric.DB_SIZE), page.quotaBytes()));
    }
    MetricsReading earlier = before;
    Instant start = start(page);
    if (earlier != null
        && page.growthByLabel(EtcdMetric.SNAPSHOT_RECEIVED, earlier).values().stream()
            .anyMatch(each -> each > 0)) {
      caughtUp = time.plus(RiskPolicy.CATCHING_UP);
    }
    boolean starting =
        from.isBefore(caughtUp)
            || (start != null && from.isBefore(start.plus(RiskPolicy.CATCHING_UP)));
    Buckets syncs = earlier == null ? null : page.histogramGrowth(EtcdMetric.WAL_FSYNC, earlier);
    if (earlier != null && syncs != null && !starting) {
      if (syncs.count() == 0) {
        // The slot goes on, because a member may be scraped more rarely than it is read.
        return;
      }
      slots.add(
          slot(
              from,
              time,
              syncs,
              page.histogramGrowth(EtcdMetric.WAL_WRITE, earlier),
              page.growth(EtcdMetric.HEARTBEAT_SEND_FAILURES, earlier),
              page.growth(EtcdMetric.PROPOSALS_COMMITTED, earlier)));
      addRoundTrips(time, page, earlier);
    }
    before = page;
    from = time;
  }

  /** etcd keeps the round trips to a removed member until it restarts, but adds no more. */
  private void countVoters(Instant time, MetricsReading page) {
    page.histogramsByLabel()
        .getOrDefault(EtcdMetric.PEER_RTT, Map.of())
        .forEach((peer, trips) ->
            probed.merge(
                peer,
                new Probed(trips.count(), time),
                (old, now) -> old.count == now.count ? old : now));
    voters =
        1
            + (int)
                probed.values().stream()
                    .filter(each -> each.at.plus(REMOVED).isAfter(time))
                    .count();
  }

  private static @Nullable Instant start(MetricsReading page) {
    double seconds = page.value(EtcdMetric.PROCESS_START);
    return Double.isFinite(seconds) ? Instant.ofEpochMilli(Math.round(seconds * 1e3)) : null;
  }

  private void addRoundTrips(Instant time, MetricsReading page, MetricsReading earlier) {
    for (String peer :
        page.histogramsByLabel().getOrDefault(EtcdMetric.PEER_RTT, Map.of()).keySet()) {
      addRoundTrips(time, peer, page.histogramGrowth(EtcdMetric.PEER_RTT, peer, earlier));
    }
  }

  private void addRoundTrips(Instant time, String peer, @Nullable Buckets trips) {
    if (trips != null && trips.count() > 0) {
      roundTrips.computeIfAbsent(peer, _ -> new RoundTrips(timing)).add(time, trips);
    }
  }

  private Slot slot(
      Instant start,
      Instant end,
      Buckets syncs,
      @Nullable Buckets writes,
      double lateHeartbeats,
      double proposals) {
    Fsyncs fsyncs = Fsyncs.of(syncs, longest(syncs, usual));
    List<Stalls> stalls = new ArrayList<>(Stalls.ofDisk(fsyncs, timing));
    usual = stalls.isEmpty() ? syncs.mean() : usual;
    // A frozen file system blocks the write, so the fdatasync after it is fast.
    if (writes != null && writes.count() > 0) {
      stalls.addAll(Stalls.ofDisk(Fsyncs.of(writes, longest(writes, Double.NaN)), timing));
    }
    // A leader counts a late heartbeat once for each peer (etcdserver/raft.go).
    long late = voters > 1 && lateHeartbeats > 0 ? (long) lateHeartbeats / (voters - 1) : 0;
    if (late > 0 && stalls.isEmpty() && fsyncs.longestNanos() < timing.heartbeatNanos() / 2) {
      stalls.add(new Stalls(Stalls.Kind.UNKNOWN, timing.lateHeartbeatNanos(), late));
    }
    double seconds = Math.max(1, Duration.between(start, end).toSeconds());
    double load = (Double.isNaN(proposals) ? syncs.count() : proposals) / seconds;
    return new Slot(start, end, fsyncs, stalls, load, null, null);
  }

  /**
   * Estimates the longest call, in seconds. The sum shows it only if the other calls take too
   * little time to hide it. Otherwise it is the geometric middle of its bucket.
   */
  private static double longest(Buckets calls, double usual) {
    double least = calls.slowestOver();
    double estimate = calls.slowestAbout(usual);
    long slowest = calls.surelyOver(least);
    double error =
        (calls.sum() - estimate * slowest) * (Double.isNaN(usual) ? 3 * DRIFT : DRIFT)
            + (calls.surelyOver(least / 8) - slowest) * least / 2;
    boolean inside = estimate > least && estimate < calls.quantileAtMost(1);
    return inside && error < estimate * slowest / 8
        ? estimate
        : Math.max(calls.mean(), least * Math.sqrt(2));
  }

  List<Slot> slots() {
    return slots;
  }

  List<Measurements.Size> sizes() {
    return sizes;
  }

  boolean measures(MemberMetrics peer) {
    return roundTrips.containsKey(peer.id);
  }

  /**
   * Returns a peer's late responses, by the end of their slot. If the peer's slot is shorter,
   * because it has restarted, only that share of them counts.
   */
  Map<Instant, Stalls> lateResponsesOf(MemberMetrics peer) {
    Map<Instant, Stalls> seen = roundTrips.getOrDefault(peer.id, new RoundTrips(timing)).late();
    Map<Instant, Double> own = slots.stream().collect(Collectors.toMap(Slot::to, Slot::seconds));
    Map<Instant, Stalls> late = new HashMap<>();
    for (Slot slot : peer.slots) {
      Stalls stalls = seen.get(slot.to());
      double share = Math.min(1, slot.seconds() / own.getOrDefault(slot.to(), 0.0));
      long count = stalls == null ? 0 : Math.round(share * stalls.count());
      if (stalls != null && count > 0) {
        late.put(slot.to(), new Stalls(stalls.kind(), stalls.nanos(), count));
      }
    }
    return late;
  }

  @Nullable Instant joined() {
    return joined;
  }

  /** Returns the size of the cluster, as far as the latest reading shows it. */
  int voters() {
    return voters;
  }
}
