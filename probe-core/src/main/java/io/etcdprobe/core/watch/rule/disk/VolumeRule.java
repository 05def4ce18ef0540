package io.etcdprobe.core.watch.rule.disk;

import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.text.HostCommand;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.QuotaForecast;
import io.etcdprobe.core.watch.rule.MemberRule;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.core.watch.sidecar.HostReading.Volume;
import io.etcdprobe.core.watch.sidecar.MemberVolumes;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import org.jspecify.annotations.Nullable;

/**
 * Checks the volumes that hold the local member's database and WAL. etcd preallocates the next WAL
 * segment of 64,000,000 bytes, and exits if that fails (file_pipeline.go, wal.go). It also exits if
 * it cannot write a database page. So etcd is about to exit when there is not enough free space for
 * two segments. This rule warns before that point.
 */
public final class VolumeRule implements MemberRule {

  /**
   * The size of two WAL segments (etcd's wal.go, SegmentSizeBytes). etcd needs space for the
   * segment that it preallocates and for the one after it.
   */
  private static final long TWO_SEGMENTS = 2L * 64 * 1000 * 1000;

  /**
   * The fraction of free space at which the Prometheus alert NodeFilesystemAlmostOutOfSpace warns
   * (node exporter mixin).
   */
  private static final double LOW_SPACE_RATIO = 0.05;

  /**
   * The fraction of its free space that a volume must lose in three minutes to count as filling up.
   * At a lower rate, the volume will not be full soon.
   */
  private static final double MIN_FRACTION =
      Thresholds.TREND_NANOS / 1e9 / QuotaForecast.HORIZON_SECONDS;

  /**
   * The space for two growth steps of the database file, which grows 16 MiB at a time (bbolt,
   * DefaultAllocSize).
   */
  private static final long TWO_GROWTH_STEPS = 32L << 20;

  /** What a volume on the member's machine is used for. */
  private enum Role {
    /**
     * The database volume. It also holds the WAL, unless there is a separate {@link #WAL} volume.
     */
    DATA,
    WAL,
    /** The volume of the probe's directory, if it holds neither the database nor the WAL. */
    PROBED;

    @Nullable Volume of(@Nullable HostReading host) {
      if (host == null) {
        return null;
      }
      MemberVolumes known = host.memberVolumes();
      if (known == null) {
        return this == PROBED ? host.volume() : null;
      }
      return switch (this) {
        case DATA -> known.data().volume();
        case WAL -> known.wal() == null ? null : known.wal().volume();
        case PROBED -> known.data().probed() || known.ofWal().probed() ? null : host.volume();
      };
    }
  }

  @Override
  public @Nullable Suspicion suspect(MemberWindow member, Facts facts) {
    ClusterWindow cluster = facts.window();
    HostReading host = Lookback.fresh(member.local().host(), cluster.nowNanos());
    Suspicion worst = null;
    for (Role role : Role.values()) {
      Suspicion found = host == null ? null : suspect(member, cluster, host, role);
      if (found != null && (worst == null || found.severity().compareTo(worst.severity()) > 0)) {
        worst = found;
      }
    }
    return worst;
  }

  private static @Nullable Suspicion suspect(
      MemberWindow member, ClusterWindow cluster, HostReading host, Role role) {
    Volume volume = role.of(host);
    if (volume == null) {
      return null;
    }
    MemberVolumes known = host.memberVolumes();
    boolean onlyDatabase = role == Role.DATA && known != null && known.wal() != null;
    String name =
        onlyDatabase ? "its database volume" : role == Role.WAL ? "its WAL volume" : "its volume";
    String free = ValueText.bytes(volume.freeBytes());
    if (volume.readOnly()) {
      return suspicion(member, volume, Severity.CRITICAL)
          .text(name + " is read-only, so etcd will exit at its next write")
          .advice(
              Step.run("Look for I/O errors", HostCommand.KERNEL_ERRORS).on(member.name()),
              Step.of("Check the file system before you remount it."));
    }
    Long inodes = volume.freeInodes();
    boolean fewInodes = inodes != null && inodes < Thresholds.FEW_INODES;
    if (volume.freeBytes() < (onlyDatabase ? TWO_GROWTH_STEPS : TWO_SEGMENTS) || fewInodes) {
      return suspicion(member, volume, Severity.CRITICAL)
          .text(
              "%s has %s%s free, %s"
                  .formatted(
                      name,
                      free,
                      fewInodes ? " and " + inodes + " inodes" : "",
                      onlyDatabase
                          ? "and etcd exits when it cannot write to the database"
                          : "and etcd exits when it cannot create a 64 MB WAL segment"));
    }
    Double seconds = secondsUntilFull(member, role, volume, cluster);
    if (seconds != null && seconds < QuotaForecast.HORIZON_SECONDS) {
      return suspicion(member, volume, Severity.WARNING)
          .text(
              name
                  + " will be full in "
                  + ValueText.seconds(seconds)
                  + " at the rate of the last 3m")
          .evidence(Measure.SECONDS_UNTIL_FULL, seconds, "statvfs")
          .advice(
              Step.run(
                      "Find what else grows on that volume, such as logs, images or backups. To see"
                          + " the volumes",
                      HostCommand.FREE_SPACE)
                  .on(member.name()));
    }
    double part = (double) volume.freeBytes() / volume.sizeBytes();
    return volume.freeBytes() >= LOW_SPACE_RATIO * volume.sizeBytes()
            || volume.freeBytes() >= Thresholds.PLENTY_BYTES
        ? null
        : suspicion(member, volume, Severity.WARNING)
            .text("%s has only %s free (%s)".formatted(name, free, ValueText.percent(part)));
  }

  /**
   * Returns the seconds until the volume is full at the rate of the last few minutes, or null if it
   * is not filling steadily.
   */
  private static @Nullable Double secondsUntilFull(
      MemberWindow member, Role role, Volume now, ClusterWindow cluster) {
    ReadResult<HostReading> first = before(member, cluster, Thresholds.TREND_NANOS);
    Volume then = role.of(answer(first));
    Volume second = role.of(answer(before(member, cluster, Thresholds.TREND_NANOS * 2 / 3)));
    Volume third = role.of(answer(before(member, cluster, Thresholds.TREND_NANOS / 3)));
    if (first == null || then == null || second == null || third == null) {
      return null;
    }
    double used = then.freeBytes() - now.freeBytes();
    // Split the period into three parts. The free space must fall in each part. A snapshot or a WAL
    // segment takes space only once, so it does not count as steady growth.
    double least =
        Math.min(
            then.freeBytes() - second.freeBytes(),
            Math.min(second.freeBytes() - third.freeBytes(), third.freeBytes() - now.freeBytes()));
    if (used < then.freeBytes() * MIN_FRACTION || least < Thresholds.STEADY_SHARE * used / 3) {
      return null;
    }
    return now.freeBytes() / (used / ((cluster.nowNanos() - first.endNanos()) / 1e9));
  }

  private static @Nullable HostReading answer(@Nullable ReadResult<HostReading> outcome) {
    return outcome == null ? null : outcome.answer();
  }

  /**
   * Returns the newest statistics of the member's machine that are at least {@code age} nanoseconds
   * old, or null if there are none.
   */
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

  private static Suspicion suspicion(MemberWindow member, Volume volume, Severity severity) {
    return Suspicion.of(member, Cause.DISK_FULL, severity)
        .evidence("volume_free_bytes", volume.freeBytes(), "statvfs")
        .evidence("volume_size_bytes", volume.sizeBytes(), "statvfs")
        .after(severity == Severity.CRITICAL ? 0 : Thresholds.LASTING_NANOS);
  }
}
