package io.etcdprobe.core.disk.forecast;

import io.etcdprobe.core.common.json.Keyed;

/**
 * What the stalls that were seen mean for a day of a cluster whose leader has this disk.
 *
 * @param stallsSeen stalls that are long enough to trigger an election
 * @param lossesPerDay leadership losses a day from these stalls, each with its probability
 * @param upperPerDay upper 95 % limit (one-sided) of such stalls a day: the rule of three
 * @param hourlyExcludedByNanos how long a run without any such stall must be to exclude one an hour
 *     with 95 %, nanoseconds
 * @param members voting members of the cluster, 1 or more
 * @param exposureNanos how long stalls were watched for, nanoseconds
 * @param stalls stalls longer than the heartbeat interval, without those of the probe itself
 * @param longestNanos the longest of them, nanoseconds; 0 if there was none
 * @param basis what the leadership losses rest on: stalls that were long enough, a fit of shorter
 *     ones, or neither, which gives only an upper limit
 * @param lateHeartbeatsPerDay heartbeats that leave more than two intervals after the last, as
 *     etcd_server_heartbeat_send_failures_total counts them: one for each follower
 * @param leadershipLossesPerDay times that a leader on this disk loses its leadership
 * @param lostWriteSecondsPerDay seconds in which the cluster confirms no write because of stalls
 *     longer than the heartbeat interval
 * @param advice the timing that this disk needs
 */
public record Forecast(
    long stallsSeen,
    double lossesPerDay,
    double upperPerDay,
    long hourlyExcludedByNanos,
    int members,
    long exposureNanos,
    long stalls,
    long longestNanos,
    Basis basis,
    PerDay lateHeartbeatsPerDay,
    PerDay leadershipLossesPerDay,
    PerDay lostWriteSecondsPerDay,
    TimingAdvice advice) {

  /** What a forecast of leadership losses rests on. */
  public enum Basis implements Keyed {
    /** Stalls that were long enough to cost a leadership. */
    SEEN,
    /** Shorter stalls, and a fit of how their lengths go on. */
    FITTED,
    /** No stall was seen, or too few for a fit: there is an upper limit only. */
    NONE
  }
}
