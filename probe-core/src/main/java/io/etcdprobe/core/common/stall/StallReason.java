package io.etcdprobe.core.common.stall;

import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The measured reason for a stall.
 *
 * @param kind the reason that accounts for most of the waiting
 * @param detail where that reason is; null if unknown
 * @param sampledNanos the part of the stall in which the threads were sampled
 * @param waitedNanos how that time divides among the reasons. The rest had no wait, and reasons
 *     without any time are left out
 */
public record StallReason(
    WaitReason kind,
    @Nullable WaitDetail detail,
    long sampledNanos,
    Map<WaitReason, Long> waitedNanos) {
  /** Three samples. Fewer can come from normal work. */
  private static final long LEAST_NANOS = 150_000_000;

  public StallReason {
    Map<WaitReason, Long> ordered = new EnumMap<>(WaitReason.class);
    ordered.putAll(waitedNanos);
    waitedNanos = Collections.unmodifiableMap(ordered);
  }

  /**
   * Returns the reason for a stall, or null if the samples do not explain it. A reason must account
   * for most of the sampled waits, and those for at least half of the time that the process lost.
   *
   * @param waits the samples, oldest first
   * @param lost the fraction of the period in which the process is known to have waited, 0 to 1
   */
  public static @Nullable StallReason of(
      List<Wait> waits, long fromNanos, long toNanos, double lost) {
    Map<WaitReason, Long> waited = new EnumMap<>(WaitReason.class);
    Map<WaitReason, Map<WaitDetail, Long>> details = new EnumMap<>(WaitReason.class);
    long sampled = 0;
    long all = 0;
    long disk = 0;
    for (Wait wait : waits) {
      long nanos =
          Math.min(wait.toNanos() - fromNanos, toNanos - fromNanos)
              - Math.max(wait.fromNanos() - fromNanos, 0);
      WaitReason reason = wait.reason();
      sampled += Math.max(0, nanos);
      if (nanos > 0 && reason != null) {
        waited.merge(reason, nanos, Long::sum);
        all += nanos;
        disk += reason.ofDisk() ? nanos : 0;
        if (wait.detail() != null) {
          details
              .computeIfAbsent(reason, _ -> new LinkedHashMap<>())
              .merge(wait.detail(), nanos, Long::sum);
        }
      }
    }
    if (all < LEAST_NANOS || all < sampled * lost / 2) {
      return null;
    }
    Map.Entry<WaitReason, Long> top =
        Collections.max(waited.entrySet(), Map.Entry.comparingByValue());
    if (2 * top.getValue() > all) {
      WaitDetail detail =
          details.getOrDefault(top.getKey(), Map.of()).entrySet().stream()
              .max(Map.Entry.comparingByValue())
              .map(Map.Entry::getKey)
              .orElse(null);
      return new StallReason(top.getKey(), detail, sampled, waited);
    }
    return 2 * disk > all ? new StallReason(WaitReason.DISK, null, sampled, waited) : null;
  }

  /**
   * Returns the reason as a clause that can follow "because".
   *
   * @param process the name of the process that waited
   */
  public String text(String process) {
    String limit = detail == null ? "" : " of " + detail.limit();
    String hit = process + (detail != null && detail.shared() ? " hit a shared " : " hit its ");
    return switch (kind) {
      case DISK -> process + " had to wait for the disk";
      case DEVICE -> "the device is slow to write or flush";
      case BUSY_DEVICE -> "another process keeps it busy";
      case DISCARDS -> "the device is busy with discards (fstrim or deleted files)";
      case SLOW_LAYER, BLOCKED_LAYER ->
          detail == null || detail.layer() == null
              ? "writes wait in a storage layer"
              : detail.layer().text();
      case SWAP -> process + " had to wait for its memory, which is in swap";
      case DATABASE_READ -> process + " is reading its database from disk";
      case IO_LIMIT -> hit + "I/O limit" + limit;
      case FROZEN_FILESYSTEM -> "the file system was frozen";
      case CPU_LIMIT -> hit + "CPU limit" + limit;
      case CPU_WAIT ->
          process + " had to wait for a CPU" + (detail == null ? "" : " at its low CPU weight");
      case MEMORY_LIMIT -> hit + "memory limit" + limit;
      case PAGE_FAULT -> process + " had to wait for pages from disk";
      case STOPPED -> process + " was stopped by a signal (SIGSTOP)";
      case FROZEN_CGROUP -> process + "'s cgroup was frozen";
      case LOG_OUTPUT -> process + "'s log output was blocked";
    };
  }

  /** Returns whether this is the same limit as in an earlier reason, but with another value. */
  public boolean changesLimitOf(@Nullable StallReason earlier) {
    WaitDetail before = earlier != null && earlier.kind == kind ? earlier.detail : null;
    return detail != null
        && before != null
        && detail.place().equals(before.place())
        && !detail.limit().equals(before.limit());
  }

  /**
   * Returns this reason for the case that other processes may load the device. A busy device
   * completes requests as slowly as a bad one, so only the wait for the disk is known.
   */
  public StallReason withPossibleLoad() {
    return kind == WaitReason.DEVICE
        ? new StallReason(WaitReason.DISK, detail, sampledNanos, waitedNanos)
        : this;
  }

  /**
   * Returns this reason for the case that another process caused most of the device's I/O. A device
   * can be slow by itself beside such a process, so that is not enough to call it busy.
   *
   * @param rose whether that I/O is known to have risen when the stall began
   */
  public StallReason withBusyDevice(boolean rose) {
    boolean backlog = detail != null && detail.backlog();
    return (kind == WaitReason.DEVICE || kind == WaitReason.DISK) && (rose || backlog)
        ? new StallReason(WaitReason.BUSY_DEVICE, detail, sampledNanos, waitedNanos)
        : this;
  }
}
