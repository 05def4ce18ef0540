package io.etcdprobe.core.disk;

import io.etcdprobe.core.common.latency.LatencyProfile;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.stall.Stall;
import io.etcdprobe.core.disk.forecast.StallHistory;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The measurements that a disk is judged by.
 *
 * @param walFsync the durable call of the pattern: fdatasync, or the write itself if the file is
 *     opened O_DSYNC
 * @param backendCommit bbolt's commits
 * @param commits whether the pattern has bbolt commits at all
 * @param writes how many writes a second it makes durable back to back; null if that was not
 *     measured
 * @param judgesWrites whether that is judged; false if the user left the burst out
 * @param stalls the longest stalls beyond the heartbeat interval, or beyond the soft limit if that
 *     is less
 * @param history the first stalls beyond the heartbeat interval, without those that the probe
 *     itself caused, for the forecast
 * @param measuredNanos measured time, warm-up left out
 * @param targetWarnings what is wrong with the target at any speed, one phrase each
 * @param ioError the error that the disk answered with, for people; null if there was none
 * @param certain what was certain when the run ended because of it, for each bound; empty if it
 *     ended for another reason. Such a judgement stands, whatever the last samples were
 * @param throttled the largest part of the time in which etcd-probe can have stood still, as its
 *     control group had used up its processor time, 0 to 1, for each bound that this makes worse
 */
public record DiskEvidence(
    LatencyProfile walFsync,
    LatencyProfile backendCommit,
    boolean commits,
    @Nullable SequentialIops writes,
    boolean judgesWrites,
    List<Stall> stalls,
    StallHistory history,
    long measuredNanos,
    List<String> targetWarnings,
    @Nullable String ioError,
    Map<Bound, Status> certain,
    Map<Bound, Double> throttled) {

  /** The evidence of a run without a limit of processor time. */
  public DiskEvidence(
      LatencyProfile walFsync,
      LatencyProfile backendCommit,
      boolean commits,
      @Nullable SequentialIops writes,
      boolean judgesWrites,
      List<Stall> stalls,
      StallHistory history,
      long measuredNanos,
      List<String> targetWarnings,
      @Nullable String ioError,
      Map<Bound, Status> certain) {
    this(
        walFsync,
        backendCommit,
        commits,
        writes,
        judgesWrites,
        stalls,
        history,
        measuredNanos,
        targetWarnings,
        ioError,
        certain,
        Map.of());
  }

  /** Copies the collections. */
  public DiskEvidence {
    stalls = List.copyOf(stalls);
    targetWarnings = List.copyOf(targetWarnings);
    certain = Map.copyOf(certain);
    throttled = Map.copyOf(throttled);
  }

  /** What was certain of a bound before the end, inconclusive if nothing was. */
  Status certain(Bound bound) {
    return certain.getOrDefault(bound, Status.UNKNOWN);
  }
}
