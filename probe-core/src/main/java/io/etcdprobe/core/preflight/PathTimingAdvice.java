package io.etcdprobe.core.preflight;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.disk.forecast.Forecast;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The timing that a cluster on these paths and disks needs.
 *
 * @param timing null if no timing that etcd accepts is enough
 * @param changes whether it differs from the present one
 * @param reason the path or disk that requires it, a sentence without a full stop
 */
public record PathTimingAdvice(@Nullable ElectionTiming timing, boolean changes, String reason) {

  private static final double ROUND_TRIPS = 1.5;
  private static final int ELECTION_HEARTBEATS = 10;
  private static final long STEP_MILLIS = 10;

  /**
   * The timing that a disk needs.
   *
   * @param name the node or the result's file
   * @param timing the advised timing; null if none is enough
   */
  public record DiskNeed(String name, @Nullable ElectionTiming timing) {

    /**
     * Takes a disk's need from its forecast. If that advises no other timing, the disk needs none
     * as long as the present one tolerates a stall of twice its longest.
     *
     * @param present the cluster's intended timing
     */
    public static DiskNeed of(String name, Forecast forecast, ElectionTiming present) {
      boolean carried = 2 * forecast.longestNanos() <= present.leadershipAtRiskNanos();
      return new DiskNeed(
          name, !forecast.advice().changes() && carried ? present : forecast.advice().timing());
    }
  }

  /**
   * Advises a timing. The heartbeat interval is 1.5 times the largest 99th percentile of a round
   * trip, rounded up to 10 ms (the median where the hosts were busy, or where only TCP passes), if
   * the present one is less than that; the election timeout is ten heartbeats (etcd's tuning page:
   * 0.5 to 1.5 round trips, and ten of them). The disks' needs count too: the largest value is
   * taken.
   */
  static PathTimingAdvice of(
      List<PathMeasurement> paths, List<DiskNeed> disks, ElectionTiming present) {
    long heartbeat = present.heartbeat().toMillis();
    long election = present.election().toMillis();
    String reason =
        "the current timing is enough for all measured links"
            + disks.stream()
                .map(DiskNeed::name)
                .reduce((a, b) -> a + ", " + b)
                .map(names -> " and for the disks of " + names)
                .orElse("");
    for (PathMeasurement path : paths) {
      boolean tail = path.datagramsPass() && !path.roundTripIsOurs();
      double trip = path.roundTrips().quantileNanos(tail ? 0.99 : 0.5);
      long needed = (long) Math.ceil(trip * ROUND_TRIPS / (STEP_MILLIS * 1e6)) * STEP_MILLIS;
      if (needed > heartbeat) {
        heartbeat = needed;
        election = Math.max(election, ELECTION_HEARTBEATS * needed);
        reason =
            "the "
                + (tail ? "p99" : "median")
                + " of the round trip from "
                + path.from()
                + " to "
                + path.to()
                + " is "
                + LatencyText.of(trip);
      }
    }
    for (DiskNeed disk : disks) {
      if (disk.timing() == null) {
        return new PathTimingAdvice(
            null, true, "no timing is enough for the disk of " + disk.name());
      }
      if (disk.timing().heartbeat().toMillis() > heartbeat
          || disk.timing().election().toMillis() > election) {
        heartbeat = Math.max(heartbeat, disk.timing().heartbeat().toMillis());
        election = Math.max(election, disk.timing().election().toMillis());
        reason = "the disk of " + disk.name() + " needs this timing";
      }
    }
    if (election > ElectionTiming.MAX_ELECTION.toMillis()) {
      return new PathTimingAdvice(
          null,
          true,
          reason + ", which is more than etcd's longest election timeout of 50s allows");
    }
    ElectionTiming advised =
        new ElectionTiming(
            Duration.ofMillis(heartbeat), Duration.ofMillis(Math.max(election, 5 * heartbeat)));
    return new PathTimingAdvice(advised, !advised.equals(present), reason);
  }
}
