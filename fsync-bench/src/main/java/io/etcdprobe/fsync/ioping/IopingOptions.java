package io.etcdprobe.fsync.ioping;

import io.etcdprobe.core.disk.ioping.RequestFilter;
import io.etcdprobe.fsync.posix.VectorRequest;
import java.util.Set;

/**
 * Which requests to make to which target. The defaults are ioping's.
 *
 * @param path directory, file or device
 * @param mode how the target is opened and requests are submitted
 * @param linear one after the other rather than at random
 * @param write whether requests write, and what they may overwrite
 * @param workingSet the part of the target that requests go to
 * @param seed of the random numbers, 0 for a new one each time
 * @param bytes size of a request
 * @param pacing when requests are made, and for how long
 * @param reporting what is counted and reported
 */
public record IopingOptions(
    String path,
    IoMode mode,
    boolean linear,
    WriteMode write,
    WorkingSet workingSet,
    long seed,
    long bytes,
    Pacing pacing,
    Reporting reporting) {

  /**
   * How the target is opened and requests are submitted.
   *
   * @param cached leave the page cache alone: no dropping before reads, no fdatasync after writes
   * @param direct past the page cache (O_DIRECT)
   * @param sync open with O_SYNC
   * @param dataSync open with O_DSYNC
   * @param async by the kernel's asynchronous interface
   * @param flags of each request
   */
  public record IoMode(
      boolean cached,
      boolean direct,
      boolean sync,
      boolean dataSync,
      boolean async,
      Set<VectorRequest.Flag> flags) {

    /** Copies the set. */
    public IoMode {
      flags = Set.copyOf(flags);
    }
  }

  /**
   * Whether requests write, and what they may overwrite.
   *
   * @param writes how many times the user asked for writing; three times allow to shred files and
   *     devices
   * @param alternate write and read in turn
   * @param force write even to etcd's own files and into the last space of a volume
   */
  public record WriteMode(int writes, boolean alternate, boolean force) {}

  /**
   * The part of the target that requests go to.
   *
   * @param keep use a file of a known name in a directory, and leave it
   * @param workBytes size of the part of the target that is used, 0 for all of it
   * @param temporaryBytes size of the file made in a directory
   * @param offset where that part begins
   */
  public record WorkingSet(boolean keep, long workBytes, long temporaryBytes, long offset) {}

  /**
   * When requests are made, and for how long.
   *
   * @param intervalNanos from one request's start to the next's
   * @param burst requests without a pause, 0 for none
   * @param workNanos maximum time to run, 0 for no limit
   * @param count maximum number of requests, 0 for no limit
   * @param fromIntended time each request from when it was due, and make up for late requests
   */
  public record Pacing(
      long intervalNanos, long burst, long workNanos, long count, boolean fromIntended) {}

  /**
   * What is counted and reported.
   *
   * @param filter which requests count
   * @param periodRequests report figures after this many valid requests, 0 for never
   * @param periodNanos report figures after this time, 0 for never
   * @param silent do not report single requests
   * @param quantiles keep the distribution for quantiles
   * @param intervals report the distribution of each second
   * @param spikeNanos remember requests over this, 0 for none
   */
  public record Reporting(
      RequestFilter filter,
      long periodRequests,
      long periodNanos,
      boolean silent,
      boolean quantiles,
      boolean intervals,
      long spikeNanos) {}

  /**
   * The same requests for {@link JitWarmup}: small, without pauses or end, and with a period after
   * each.
   */
  IopingOptions jitWarmup() {
    return new IopingOptions(
        path,
        new IoMode(mode.cached(), false, false, false, mode.async(), mode.flags()),
        linear,
        new WriteMode(write.writes(), write.alternate(), true),
        new WorkingSet(false, 0, 0, 0),
        seed,
        Math.min(bytes, JIT_WARMUP_BYTES),
        new Pacing(0, pacing.burst(), 0, 0, pacing.fromIntended()),
        new Reporting(
            RequestFilter.DEFAULT,
            reporting.periodRequests() > 0 ? 1 : 0,
            reporting.periodNanos() > 0 ? 1 : 0,
            reporting.silent(),
            reporting.quantiles(),
            reporting.intervals(),
            0));
  }

  private static final long JIT_WARMUP_BYTES = 4096;

  boolean writing() {
    return write.writes() > 0;
  }

  /** Whether the user confirmed the overwriting of the target. */
  boolean insists() {
    return write.writes() >= 3;
  }
}
