package io.etcdprobe.core.incident.event;

import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.incident.event.Event.Origin;
import io.etcdprobe.core.member.Buckets;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MetricsReading;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Converts consecutive scrapes of one member into the events that happened between them. The
 * duration of an event is only a range, because a histogram shows only the bucket of the slowest
 * operation. This class is not thread-safe.
 */
public final class ScrapeEvents {

  /** The metric families that this class reads, in addition to the process start time. */
  public static final Set<String> FAMILIES =
      Set.of(
          EtcdMetric.SERVER_ID,
          EtcdMetric.IS_LEADER,
          EtcdMetric.HAS_LEADER,
          EtcdMetric.QUOTA,
          EtcdMetric.DB_SIZE,
          EtcdMetric.WAL_FSYNC,
          EtcdMetric.BACKEND_COMMIT,
          EtcdMetric.HEARTBEAT_SEND_FAILURES,
          EtcdMetric.LEADER_CHANGES,
          EtcdMetric.PROPOSALS_FAILED,
          EtcdMetric.SLOW_APPLY,
          EtcdMetric.SLOW_READ_INDEXES,
          EtcdMetric.PEER_SENT_FAILURES,
          EtcdMetric.SNAPSHOT_SENT,
          EtcdMetric.PEER_RTT,
          EtcdMetric.ACTIVE_PEERS,
          EtcdMetric.DEFRAG);

  /**
   * Maps each counter to an event type. An increase of the counter means that this event happened.
   */
  private static final Map<String, EventType> COUNTERS =
      Map.of(
          EtcdMetric.HEARTBEAT_SEND_FAILURES, EventType.LATE_HEARTBEAT,
          EtcdMetric.LEADER_CHANGES, EventType.LEADER_CHANGE,
          EtcdMetric.SLOW_APPLY, EventType.SLOW_REQUEST,
          EtcdMetric.SLOW_READ_INDEXES, EventType.SLOW_READ_INDEX);

  /**
   * Maps each per-peer counter to an event type. An increase of the counter means that this event
   * happened.
   */
  private static final Map<String, EventType> PEER_COUNTERS =
      Map.of(
          EtcdMetric.PEER_SENT_FAILURES, EventType.UNREACHABLE,
          EtcdMetric.SNAPSHOT_SENT, EventType.SNAPSHOT_SENT);

  /**
   * Reports how often the other members were scraped. This shows whether a gap in the scrapes
   * affects only one member.
   */
  public interface Others {

    /**
     * Counts the scrapes of each other member in a time range, and returns the highest count.
     *
     * @param fromNanos the inclusive start, since the epoch
     * @param toNanos the exclusive end, since the epoch
     */
    long scrapes(long fromNanos, long toNanos);
  }

  /** A gap longer than this many scrape intervals indicates a failed scrape. */
  private static final double GAP_STEPS = 1.9;

  /**
   * How often etcd records the smoothed round-trip time to a healthy peer. It records two values
   * each time, because it runs two probes per peer. While a probe fails, etcd repeats the last
   * value every 5s instead (rafthttp/probing_status.go).
   */
  private static final long RECORDED_NANOS = 30_000_000_000L;

  /**
   * The minimum number of slow fdatasync calls between two scrapes for the disk to count as slow. A
   * call is slow if it takes longer than half the heartbeat interval.
   */
  private static final long MIN_SLOW_CALLS = 5;

  /** The time that a newly added member may take to start. */
  private static final long JOINING_NANOS = 120_000_000_000L;

  private final EventStore events;
  private final String member;
  private final String source;
  private final long stepNanos;
  private final double heartbeatSeconds;
  private final Others others;
  private final Set<String> onceActive = new HashSet<>();
  private final Map<String, Long> outSince = new HashMap<>();
  private long firstNanos;
  private @Nullable MetricsReading before;
  private TimeRange time = new TimeRange(0, 0);

  /**
   * Creates a converter that turns the scrapes of one member into events.
   *
   * @param member the key under which the member's events are stored in {@code events}
   * @param source the display name of the metrics source
   * @param stepNanos the usual scrape interval
   * @param others the scrape counts of the other members. They show whether a gap in the scrapes
   *     affects only this member or all members
   */
  public ScrapeEvents(
      EventStore events,
      String member,
      String source,
      long stepNanos,
      ElectionTiming timing,
      Others others) {
    this.events = events;
    this.member = member;
    this.source = source;
    this.stepNanos = stepNanos;
    this.others = others;
    this.heartbeatSeconds = timing.heartbeatNanos() / 1e9;
  }

  /**
   * Processes the next scrape.
   *
   * @param nanos the time of the scrape since the epoch, which must be later than the previous
   *     scrape
   */
  public void take(long nanos, MetricsReading reading) {
    MetricsReading earlier = before;
    firstNanos = earlier == null ? nanos : firstNanos;
    time = new TimeRange(earlier == null ? nanos : time.toNanos(), nanos);
    if (earlier != null && unanswered()) {
      add(EventType.UNANSWERED, new TimeRange(time.fromNanos() + stepNanos, nanos), "up");
    }
    state(earlier, reading);
    if (earlier != null && reading.sameProcess(earlier)) {
      step(earlier, reading);
    } else if (earlier != null) {
      long start = Math.round(reading.value(EtcdMetric.PROCESS_START) * 1e9);
      // The event begins at the previous scrape, because the old process may have exited right
      // after that scrape.
      long end = Math.clamp(start, time.fromNanos(), nanos);
      add(EventType.STARTED, new TimeRange(time.fromNanos(), end), EtcdMetric.PROCESS_START);
    }
    before = reading;
  }

  /**
   * Returns whether a scrape of this member is missing while the other members were still being
   * scraped.
   */
  private boolean unanswered() {
    if (stepNanos <= 0 || time.nanos() <= GAP_STEPS * stepNanos) {
      return false;
    }
    // If the scraper itself was down, each other member has at most two scrapes in this time range:
    // one at the start and one at the end. So a third scrape shows that the scraper was up.
    long expected = Math.min(3, Math.round(time.nanos() / stepNanos));
    return others.scrapes(time.fromNanos(), time.toNanos()) >= expected;
  }

  /** Adds the events that the member's gauges show in this scrape. */
  private void state(@Nullable MetricsReading earlier, MetricsReading now) {
    boolean led = earlier != null && earlier.value(EtcdMetric.IS_LEADER) == 1;
    if (now.value(EtcdMetric.IS_LEADER) == 1 && !led) {
      counted(EventType.LEADER_FOUND, member, 1, EtcdMetric.IS_LEADER);
      counted(EventType.BECAME_LEADER, "", earlier == null ? 0 : 1, EtcdMetric.IS_LEADER);
    }
    if (now.value(EtcdMetric.HAS_LEADER) == 0) {
      long at = time.toNanos();
      add(EventType.NO_LEADER, new TimeRange(at, at), EtcdMetric.HAS_LEADER);
    }
    now.byLabel(EtcdMetric.ACTIVE_PEERS).entrySet().stream()
        .filter(peer -> peer.getValue() > 0)
        .forEach(peer -> onceActive.add(peer.getKey()));
    double quota = now.value(EtcdMetric.QUOTA);
    if (quota > 0 && now.value(EtcdMetric.DB_SIZE) >= quota) {
      add(EventType.QUOTA_REACHED, time, EtcdMetric.DB_SIZE);
    }
  }

  /** Adds the events that happened between two scrapes of the same process. */
  private void step(MetricsReading earlier, MetricsReading now) {
    slow(EventType.SLOW_FDATASYNC, EtcdMetric.WAL_FSYNC, earlier, now);
    slow(EventType.SLOW_COMMIT, EtcdMetric.BACKEND_COMMIT, earlier, now);
    COUNTERS.forEach((family, type) -> counted(type, "", now.growth(family, earlier), family));
    PEER_COUNTERS.forEach((family, type) ->
        now.growthByLabel(family, earlier)
            .forEach((peer, growth) -> counted(type, peer, growth, family)));
    now.histogramsByLabel()
        .getOrDefault(EtcdMetric.PEER_RTT, Map.of())
        .keySet()
        .forEach(peer -> roundTrips(peer, now, earlier));
    Map<String, Double> active = earlier.byLabel(EtcdMetric.ACTIVE_PEERS);
    now.byLabel(EtcdMetric.ACTIVE_PEERS)
        .forEach((peer, after) -> {
          double change = after - active.getOrDefault(peer, after);
          counted(EventType.PEER_INACTIVE, peer, change < 0 ? 1 : 0, EtcdMetric.ACTIVE_PEERS);
          counted(EventType.PEER_ACTIVE, peer, change > 0 ? 1 : 0, EtcdMetric.ACTIVE_PEERS);
        });
    outSinceFirstScrape(earlier, now);
    Buckets defragged = now.histogramGrowth(EtcdMetric.DEFRAG, earlier);
    if (defragged != null && defragged.count() > 0) {
      double seconds = defragged.sum() / defragged.count();
      add(
          EventType.DEFRAGMENTATION,
          "",
          time,
          defragged.count(),
          seconds,
          seconds,
          EtcdMetric.DEFRAG);
    }
  }

  /**
   * Adds events for peers that were never active in any scrape. The {@code
   * etcd_network_active_peers} gauge is not enough to find them. It is also 0 for a removed peer,
   * and it is missing for a peer that was never reached. So this method looks for failed sends and
   * round-trip probes. They show that a peer is still a member, because etcd keeps contacting only
   * current members.
   */
  private void outSinceFirstScrape(MetricsReading earlier, MetricsReading now) {
    if (now.byLabel(EtcdMetric.ACTIVE_PEERS).keySet().stream().allMatch(String::isEmpty)) {
      return;
    }
    Map<String, Double> failures = now.growthByLabel(EtcdMetric.PEER_SENT_FAILURES, earlier);
    Set<String> peers = new TreeSet<>(failures.keySet());
    peers.addAll(now.histogramsByLabel().getOrDefault(EtcdMetric.PEER_RTT, Map.of()).keySet());
    peers.removeAll(onceActive);
    for (String peer : peers) {
      Buckets probes = now.histogramGrowth(EtcdMetric.PEER_RTT, peer, earlier);
      if (failures.getOrDefault(peer, 0.0) > 0 || (probes != null && probes.count() > 0)) {
        long since = outSince.computeIfAbsent(peer, _ -> time.fromNanos());
        boolean lasts = since == firstNanos || time.toNanos() - since >= JOINING_NANOS;
        counted(EventType.PEER_OUT, peer, lasts ? 1 : 0, EtcdMetric.ACTIVE_PEERS);
      }
    }
  }

  private void slow(EventType type, String family, MetricsReading earlier, MetricsReading now) {
    Buckets growth = now.histogramGrowth(family, earlier);
    if (growth == null) {
      return;
    }
    long over = growth.surelyOver(heartbeatSeconds / 2);
    double slowest = growth.slowestOver();
    if (over >= MIN_SLOW_CALLS || (over > 0 && slowest >= heartbeatSeconds)) {
      add(type, "", time, over, slowest, growth.slowestAtMost(), family);
    }
  }

  /**
   * Adds an event if 50% or more of the round trips to a peer were slow. A round trip is slow if it
   * takes longer than half the heartbeat interval.
   */
  private void roundTrips(String peer, MetricsReading now, MetricsReading earlier) {
    Buckets growth = now.histogramGrowth(EtcdMetric.PEER_RTT, peer, earlier);
    if (growth != null
        && growth.count() > 0
        && answered(peer, growth.count(), now, earlier)
        && 2 * growth.surelyOver(heartbeatSeconds / 2) >= growth.count()) {
      add(
          EventType.SLOW_ROUND_TRIP,
          peer,
          time,
          growth.count(),
          growth.slowestOver(),
          growth.slowestAtMost(),
          EtcdMetric.PEER_RTT);
    }
  }

  /**
   * Returns whether a peer appears to have responded during the whole time between two scrapes. If
   * the peer did not respond, its round-trip times are stale. The {@code etcd_network_active_peers}
   * gauge is not enough to tell. It still shows a peer as active for minutes after the peer's host
   * disappears.
   *
   * @param roundTrips the number of round trips recorded between the two scrapes
   */
  private boolean answered(
      String peer, long roundTrips, MetricsReading now, MetricsReading earlier) {
    if (roundTrips > 2 * (1 + time.nanos() / RECORDED_NANOS)) {
      return false;
    }
    Double active = now.byLabel(EtcdMetric.ACTIVE_PEERS).get(peer);
    if (active != null) {
      return active > 0 && earlier.byLabel(EtcdMetric.ACTIVE_PEERS).getOrDefault(peer, active) > 0;
    }
    return now.growthByLabel(EtcdMetric.PEER_SENT_FAILURES, earlier).getOrDefault(peer, 0.0) == 0;
  }

  /** Adds an event with the given count, unless the count is below 1 or NaN. */
  private void counted(EventType type, String peer, double count, String family) {
    if (count >= 1) {
      add(type, peer, time, (long) count, Double.NaN, Double.NaN, family);
    }
  }

  private void add(EventType type, TimeRange when, String family) {
    add(type, "", when, 1, Double.NaN, Double.NaN, family);
  }

  private void add(
      EventType type,
      String peer,
      TimeRange when,
      long count,
      double atLeast,
      double atMost,
      String family) {
    events.add(
        Event.of(
            type,
            member,
            peer,
            when.fromNanos(),
            when.toNanos(),
            count,
            atLeast,
            atMost,
            Origin.series(source, family)));
  }
}
