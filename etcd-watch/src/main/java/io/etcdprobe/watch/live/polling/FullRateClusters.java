package io.etcdprobe.watch.live.polling;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Limits how many clusters are polled at the full rate, which is about 15 times the normal rate.
 * After a while, a cluster gives up its slot to one that is waiting. A cluster that is only slow
 * gives up its slot immediately to one that is failing. This class is thread-safe.
 */
public final class FullRateClusters {

  /** The time after which a cluster gives up its slot if others are waiting. */
  static final long LONGEST_NANOS = 120_000_000_000L;

  /**
   * A cluster that was denied a slot within this time counts as waiting. It retries at least once
   * per round, and a round takes at most a minute.
   */
  private static final long WAITING_NANOS = 65_000_000_000L;

  private static final class Turn {
    private final long since;
    private long until;
    private long failsUntil;

    Turn(long since) {
      this.since = since;
      this.failsUntil = since;
    }
  }

  private final int maxClusters;
  private final long holdsNanos;
  private final Map<Object, Turn> turns = new HashMap<>();

  /**
   * The clusters that gave up their slot, with the time. Each may request a slot again once another
   * cluster has taken its place.
   */
  private final Map<Object, Long> gaveWay = new LinkedHashMap<>();

  private long refusedAt;
  private boolean refused;

  /**
   * Creates a limiter with all slots free.
   *
   * @param maxClusters the maximum number of clusters polled at the full rate at the same time
   * @param holdsNanos how long a cluster keeps the full rate after it last needed it
   */
  FullRateClusters(int maxClusters, long holdsNanos) {
    this.maxClusters = maxClusters;
    this.holdsNanos = holdsNanos;
  }

  /**
   * Requests or extends the full polling rate for a cluster.
   *
   * @param fails whether requests to the cluster fail, rather than just being slow or unusual
   * @param now the monotonic time, in nanoseconds
   * @return whether the cluster now has the full rate
   */
  synchronized boolean acquire(Object cluster, boolean fails, long now) {
    turns.values().removeIf(turn -> now - turn.until > 0);
    gaveWay.values().removeIf(since -> now - since > WAITING_NANOS);
    if (gaveWay.containsKey(cluster)) {
      return false;
    }
    Turn turn = turns.get(cluster);
    if (turn != null && now - turn.since > LONGEST_NANOS && hasWaiters(now)) {
      turns.remove(cluster);
      gaveWay.put(cluster, now);
      refused = false;
      return false;
    }
    if (turn == null && turns.size() >= maxClusters && !(fails && evictSlowCluster(now))) {
      refusedAt = now;
      refused = true;
      return false;
    }
    if (turn == null) {
      turn = new Turn(now);
      turns.put(cluster, turn);
      gaveWay.keySet().stream().findFirst().ifPresent(gaveWay::remove);
    }
    turn.until = now + holdsNanos;
    turn.failsUntil = fails ? turn.until : turn.failsUntil;
    return true;
  }

  private boolean evictSlowCluster(long now) {
    Object slow = null;
    long since = now;
    for (Map.Entry<Object, Turn> entry : turns.entrySet()) {
      Turn turn = entry.getValue();
      if (now - turn.failsUntil >= 0 && (slow == null || turn.since - since < 0)) {
        slow = entry.getKey();
        since = turn.since;
      }
    }
    return slow != null && turns.remove(slow) != null;
  }

  private boolean hasWaiters(long now) {
    return refused && now - refusedAt < WAITING_NANOS;
  }

  /** Releases the slot of a cluster that is no longer watched. */
  synchronized void leave(Object cluster) {
    turns.remove(cluster);
    gaveWay.remove(cluster);
  }
}
