package io.etcdprobe.core.finding;

import io.etcdprobe.core.common.json.MaybeUnknown;
import io.etcdprobe.core.common.timing.MemberTiming;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The state of a member at one moment.
 *
 * @param name its etcd name, or the endpoint if the name is unknown
 * @param id lower-case hexadecimal
 * @param endpoint where it is asked
 * @param role leader, follower, learner, candidate or unknown
 * @param reachable whether any source answered lately
 * @param version of its etcd
 * @param term its raft term
 * @param dbBytes size of its database
 * @param quotaBytes the limit of that size
 * @param latency the latest latency of each source, nanoseconds: put, linearizable-read,
 *     serializable-read, status, fsync-p99 (of at least 100 fsyncs, or of the slow period that a
 *     finding reports); absent if unknown
 * @param troubles sources that gave nothing, each with the reason; with fsync-p99 its disk is not
 *     seen
 * @param note the most remarkable fact about it
 * @param timing the timing that it is judged with; null if nobody judged it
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
    Map<String, String> troubles,
    @Nullable String note,
    @Nullable MemberTiming timing) {

  /** The latency of the fdatasyncs of its WAL, which only its metrics contain. */
  public static final String DISK = "fsync-p99";

  /** Takes copies of the maps, sorted by their keys. */
  public MemberReport {
    latency = Collections.unmodifiableMap(new TreeMap<>(latency));
    troubles = Collections.unmodifiableMap(new TreeMap<>(troubles));
  }

  /** Whether it answers, but there are no figures of its disk. */
  public boolean diskUnseen() {
    return reachable && troubles.containsKey(DISK);
  }
}
