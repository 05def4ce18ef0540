package io.etcdprobe.core.defrag;

import io.etcdprobe.core.common.json.Keyed;
import org.jspecify.annotations.Nullable;

/**
 * One member's part in a defragmentation.
 *
 * @param name the member's etcd name
 * @param id the member ID in lowercase hexadecimal
 * @param leader whether the member was the leader when it was last planned
 * @param action planned, done, unfinished (etcd may still be defragmenting it), skipped (there is
 *     little to gain), unchecked (skipped, because its free disk space is unknown) or learner (etcd
 *     does not defragment learners)
 * @param beforeBytes the size of the database file before the defragmentation
 * @param afterBytes the size afterwards. It is an estimate unless the action is done
 * @param quotaBytes the database quota; null if it is disabled
 * @param quotaAssumed whether the quota could not be read, so that another member's or etcd's
 *     default is used
 * @param freeDiskBytes the free space on the database's volume; null if it was not checked
 * @param pauseNanos how long the member serves no requests. It is an estimate unless the action is
 *     done
 * @param pauseSource where the pause comes from: assumed (a fixed rate), earlier (the member's
 *     earlier defragmentations) or measured (in this run)
 */
public record DefragMember(
    String name,
    String id,
    boolean leader,
    Action action,
    long beforeBytes,
    long afterBytes,
    @Nullable Long quotaBytes,
    boolean quotaAssumed,
    @Nullable Long freeDiskBytes,
    long pauseNanos,
    PauseSource pauseSource) {

  /** A pause of this length is close enough to a 10s lease that the estimate may hide a loss. */
  private static final long RISKY_PAUSE_NANOS = 5_000_000_000L;

  /** The room for etcd's largest request, which is 1.5 MiB by default. */
  private static final long REQUEST_BYTES = 2_000_000;

  /** The fraction of the quota at which the alert etcdDatabaseQuotaLowSpace fires. */
  static final double NEARLY_FULL = 0.95;

  /** What happens to a member. */
  public enum Action implements Keyed {
    PLANNED,
    DONE,
    UNFINISHED,
    SKIPPED,
    UNCHECKED,
    LEARNER
  }

  /** Where the duration of a pause comes from. */
  public enum PauseSource implements Keyed {
    ASSUMED,
    EARLIER,
    MEASURED
  }

  /** Returns a copy with the measured result. */
  public DefragMember done(long bytes, long nanos) {
    return with(Action.DONE, bytes, nanos, PauseSource.MEASURED);
  }

  /** Returns a copy for a defragmentation that was requested but not confirmed. */
  public DefragMember unfinished() {
    return with(Action.UNFINISHED, afterBytes, pauseNanos, pauseSource);
  }

  DefragMember unchecked() {
    return with(Action.UNCHECKED, afterBytes, pauseNanos, pauseSource);
  }

  DefragMember resized(long bytes) {
    return with(action, bytes, pauseNanos, pauseSource);
  }

  private DefragMember with(Action next, long bytes, long nanos, PauseSource source) {
    return new DefragMember(
        name,
        id,
        leader,
        next,
        beforeBytes,
        bytes,
        quotaBytes,
        quotaAssumed,
        freeDiskBytes,
        nanos,
        source);
  }

  /** Returns the size of the file after the member's action, in bytes. */
  public long finalBytes() {
    return action == Action.PLANNED || action == Action.DONE ? afterBytes : beforeBytes;
  }

  /** Returns whether the pause is long enough to put clients' leases at risk. */
  public boolean riskyPause() {
    return pauseNanos >= RISKY_PAUSE_NANOS;
  }

  /**
   * Returns whether the database ends under its quota. It also needs room for a request, because
   * etcd raises NOSPACE before the write that would exceed the quota.
   */
  public boolean fits() {
    return quotaBytes == null || fits(finalBytes(), quotaBytes);
  }

  static boolean fits(long bytes, double quota) {
    return bytes + Math.min(REQUEST_BYTES, quota / 10) < quota;
  }

  /** Returns whether the database ends close to its quota, or above it. */
  public boolean nearlyFull() {
    return quotaBytes != null && (!fits() || finalBytes() >= NEARLY_FULL * quotaBytes);
  }
}
