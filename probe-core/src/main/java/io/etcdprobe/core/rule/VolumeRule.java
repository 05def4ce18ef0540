package io.etcdprobe.core.rule;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.sidecar.HostReading;
import io.etcdprobe.core.window.ClusterWindow;
import io.etcdprobe.core.window.FigureText;
import io.etcdprobe.core.window.Lookback;
import io.etcdprobe.core.window.MemberWindow;
import org.jspecify.annotations.Nullable;

/**
 * The volume with etcd's data, for the local member. etcd preallocates the next WAL segment of
 * 64,000,000 bytes before it needs it, and exits if that fails (file_pipeline.go, wal.go). It also
 * exits if it cannot write a page of the database. So with less free space than two segments it is
 * about to exit. A warning comes before that.
 */
final class VolumeRule implements MemberRule {

  /** Two WAL segments (etcd: wal.go SegmentSizeBytes): the one prepared and the next. */
  static final long TWO_SEGMENTS = 2L * 64 * 1000 * 1000;

  private static final double LITTLE = 0.05;
  private static final long PLENTY = 10L * 1000 * 1000 * 1000;
  private static final long FEW_INODES = 100;
  private static final double SOON_SECONDS = 4 * 3600;
  private static final long TREND_NANOS = 180 * Lookback.SECOND;

  /** A volume that loses a smaller part of its free space in that time is not full soon. */
  private static final double LEAST_PART = TREND_NANOS / 1e9 / SOON_SECONDS;

  @Override
  public @Nullable Suspicion suspect(MemberWindow member, ClusterWindow cluster) {
    HostReading host = Lookback.fresh(member.local().host(), cluster.nowNanos());
    if (host == null) {
      return null;
    }
    String free = FigureText.bytes(host.volume().freeBytes());
    if (host.volume().readOnly()) {
      return suspicion(member, host, Severity.CRITICAL)
          .text("its volume is read-only: etcd ends itself at its next write")
          .advice(
              "check the kernel's log for I/O errors (dmesg); check the file system before it is"
                  + " mounted read-write again");
    }
    Long inodes = host.volume().freeInodes();
    boolean fewInodes = inodes != null && inodes < FEW_INODES;
    if (host.volume().freeBytes() < TWO_SEGMENTS || fewInodes) {
      return suspicion(member, host, Severity.CRITICAL)
          .text(
              ("its volume has %s%s free, too little for the next WAL segments of 64 MB: etcd ends"
                      + " itself when it cannot create one")
                  .formatted(free, fewInodes ? " and " + inodes + " inodes" : ""))
          .advice(
              "free some space at once, not in etcd's own directory; move other data off the"
                  + " volume");
    }
    Double seconds = secondsUntilFull(member, host, cluster);
    if (seconds != null && seconds < SOON_SECONDS) {
      return suspicion(member, host, Severity.WARNING)
          .text(
              "its volume fills up: at the pace of the last minutes it is full in "
                  + FigureText.seconds(seconds))
          .advice("find what else grows on it: logs, images, backups");
    }
    double part = (double) host.volume().freeBytes() / host.volume().sizeBytes();
    return host.volume().freeBytes() >= LITTLE * host.volume().sizeBytes()
            || host.volume().freeBytes() >= PLENTY
        ? null
        : suspicion(member, host, Severity.WARNING)
            .text("its volume has %s free, %s of it".formatted(free, FigureText.percent(part)));
  }

  /** Time until the volume is full at the growth of the last minutes; null if it does not fill. */
  private static @Nullable Double secondsUntilFull(
      MemberWindow member, HostReading now, ClusterWindow cluster) {
    ReadResult<HostReading> first = before(member, cluster, TREND_NANOS);
    HostReading then = first == null ? null : first.answer();
    HostReading second = answer(before(member, cluster, TREND_NANOS * 2 / 3));
    HostReading third = answer(before(member, cluster, TREND_NANOS / 3));
    if (first == null || then == null || second == null || third == null) {
      return null;
    }
    double used = then.volume().freeBytes() - now.volume().freeBytes();
    // A snapshot or a segment takes space once. A steady pace shows in each third of the time.
    double least =
        Math.min(
            then.volume().freeBytes() - second.volume().freeBytes(),
            Math.min(
                second.volume().freeBytes() - third.volume().freeBytes(),
                third.volume().freeBytes() - now.volume().freeBytes()));
    if (used < then.volume().freeBytes() * LEAST_PART || least < used / 6) {
      return null;
    }
    return now.volume().freeBytes() / (used / ((cluster.nowNanos() - first.endNanos()) / 1e9));
  }

  private static @Nullable HostReading answer(@Nullable ReadResult<HostReading> outcome) {
    return outcome == null ? null : outcome.answer();
  }

  /** The last reading of the machine that is at least this old, null if there is none. */
  private static @Nullable ReadResult<HostReading> before(
      MemberWindow member, ClusterWindow cluster, long age) {
    ReadResult<HostReading> found = null;
    for (ReadResult<HostReading> outcome : member.local().host()) {
      if (outcome.ok() && cluster.nowNanos() - outcome.endNanos() >= age) {
        found = outcome;
      }
    }
    return found;
  }

  private static Suspicion suspicion(MemberWindow member, HostReading host, Severity severity) {
    return Suspicion.of(member, Cause.DISK_FULL, severity)
        .evidence("volume_free_bytes", host.volume().freeBytes(), "statvfs")
        .evidence("volume_size_bytes", host.volume().sizeBytes(), "statvfs")
        .after(severity == Severity.CRITICAL ? 0 : 2 * Lookback.SECOND);
  }
}
