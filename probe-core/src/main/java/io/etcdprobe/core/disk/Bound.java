package io.etcdprobe.core.disk;

import io.etcdprobe.core.common.json.Keyed;
import java.util.Locale;

/** The values that a disk is judged by. Every output shows all of them. */
public enum Bound implements Keyed {
  /** p99 of fdatasync(2) on the WAL, nanoseconds. */
  WAL_FSYNC_P99(
      "ns",
      "https://etcd.io/docs/v3.6/faq/#what-does-the-etcd-warning-apply-entries-took-too-long-mean"),

  /** p99 of bbolt's commit, nanoseconds. */
  BACKEND_COMMIT_P99(
      "ns",
      "https://etcd.io/docs/v3.6/faq/#what-does-the-etcd-warning-apply-entries-took-too-long-mean"),

  /** Durable sequential writes per second. */
  SEQUENTIAL_IOPS("1/s", "https://etcd.io/docs/v3.6/op-guide/hardware/#disks"),

  /** Longest stall of the raft loop, nanoseconds. */
  STALL("ns", "https://etcd.io/docs/v3.6/tuning/#time-parameters"),

  /** The disk answered with an error; no number. */
  IO_ERROR("", "https://etcd.io/docs/v3.6/op-guide/hardware/#disks"),

  /** What the file system and the device are; no number. */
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

  /** Unit of the measured value and the limits: {@code ns}, {@code 1/s}, or empty for none. */
  public String unit() {
    return unit;
  }

  /** Where the limit comes from. */
  public String source() {
    return source;
  }
}
