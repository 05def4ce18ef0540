package io.etcdprobe.core.disk;

import io.etcdprobe.core.common.json.Keyed;
import java.util.Locale;

/** The criteria that a disk is judged by. Every output format shows all of them. */
public enum Bound implements Keyed {
  /** The p99 latency of fdatasync(2) on the WAL, in nanoseconds. */
  WAL_FSYNC_P99(
      "ns",
      "https://etcd.io/docs/v3.6/faq/#what-does-the-etcd-warning-apply-entries-took-too-long-mean"),

  /** The p99 latency of a bbolt commit, in nanoseconds. */
  BACKEND_COMMIT_P99(
      "ns",
      "https://etcd.io/docs/v3.6/faq/#what-does-the-etcd-warning-apply-entries-took-too-long-mean"),

  /** Durable sequential writes per second. */
  SEQUENTIAL_IOPS("1/s", "https://etcd.io/docs/v3.6/op-guide/hardware/#disks"),

  /** The longest stall of the Raft loop, in nanoseconds. */
  STALL("ns", "https://etcd.io/docs/v3.6/tuning/#time-parameters"),

  /** The disk returned an I/O error. This criterion has no numeric value. */
  IO_ERROR("", "https://etcd.io/docs/v3.6/op-guide/hardware/#disks"),

  /** The type and setup of the file system and the device. This criterion has no numeric value. */
  TARGET("", "https://etcd.io/docs/v3.6/op-guide/hardware/#disks");

  private final String unit;
  private final String source;

  Bound(String unit, String source) {
    this.unit = unit;
    this.source = source;
  }

  @Override
  public String key() {
    return name().toLowerCase(Locale.ROOT);
  }

  /**
   * Returns the unit of the measured value and the limits: {@code ns}, {@code 1/s}, or an empty
   * string if there is none.
   */
  public String unit() {
    return unit;
  }

  /** Returns the URL of the documentation that the limit comes from. */
  public String source() {
    return source;
  }
}
