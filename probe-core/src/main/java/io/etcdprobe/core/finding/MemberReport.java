package io.etcdprobe.core.finding;

import io.etcdprobe.core.common.json.MaybeUnknown;
import io.etcdprobe.core.common.timing.MemberTiming;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The state of a member at one point in time.
 *
 * @param name the member's etcd name, or its endpoint if the name is unknown
 * @param id the member ID in lowercase hexadecimal
 * @param endpoint the address that etcd-probe sends requests to
 * @param role leader, follower, learner, candidate or unknown
 * @param reachable whether the member recently responded to any type of request
 * @param version the etcd version
 * @param term the Raft term
 * @param dbBytes the size of the database, in bytes
 * @param quotaBytes the database quota, in bytes
 * @param latency the latest latency of each type of measurement, in nanoseconds. The types are put,
 *     linearizable-read, serializable-read, status and fsync-p99. The fsync-p99 value covers at
 *     least 100 fsyncs, or the slow period that a finding reports. A late put or linearizable-read
 *     that can still succeed has its wait so far. Unknown values are omitted
 * @param errors the types of measurement that returned no data, each with the reason. An fsync-p99
 *     entry means that there are no disk metrics
 * @param note the most notable fact about the member
 * @param timing the heartbeat interval and election timeout that were used to evaluate the member;
 *     null if the member was not evaluated
 * @param longestStallNanos the longest of its stalls that keep coming, as {@code risk} finds them,
 *     in nanoseconds; 0 if none do. Null in a cluster with one voter, and while there is too little
 *     data
 */
public record MemberReport(
    String name,
    @MaybeUnknown String id,
    String endpoint,
    String role,
    boolean reachable,
    @MaybeUnknown String version,
    @MaybeUnknown long term,
    @MaybeUnknown long dbBytes,
    @MaybeUnknown long quotaBytes,
    Map<String, Long> latency,
    Map<String, String> errors,
    @Nullable String note,
    @Nullable MemberTiming timing,
    @Nullable Long longestStallNanos) {

  /**
   * The key for the WAL fdatasync latency in the {@code latency} and {@code errors} maps. This
   * latency is available only from the member's metrics.
   */
  public static final String DISK = "fsync-p99";

  /** Copies the maps and sorts them by key. */
  public MemberReport {
    latency = Collections.unmodifiableMap(new TreeMap<>(latency));
    errors = Collections.unmodifiableMap(new TreeMap<>(errors));
  }

  /** Returns a copy with another longest stall. */
  public MemberReport withStall(long nanos) {
    return new MemberReport(
        name,
        id,
        endpoint,
        role,
        reachable,
        version,
        term,
        dbBytes,
        quotaBytes,
        latency,
        errors,
        note,
        timing,
        nanos);
  }

  /**
   * Returns the part of the election timeout that the longest stall left unused, or null if it is
   * unknown. It is at most 1, and negative if the stall was longer than the timeout.
   */
  public @Nullable Double headroom() {
    if (longestStallNanos == null || timing == null) {
      return null;
    }
    long election = timing.timing().election().toNanos();
    return (double) (election - longestStallNanos) / election;
  }

  /** Returns whether the member responds but has no disk metrics. */
  public boolean diskUnseen() {
    return reachable && errors.containsKey(DISK);
  }
}
