package io.etcdprobe.core.common.latency;

import io.etcdprobe.core.common.json.Keyed;
import java.util.Locale;

/** The parts of a durable write that are measured separately. Every output shows all of them. */
public enum Phase implements Keyed {
  /** The write(2) of one batch to the WAL segment; etcd's own metrics do not include it. */
  WRITE("write(2) of a batch"),

  /** The fdatasync(2) after it: what {@code etcd_disk_wal_fsync_duration_seconds} measures. */
  WAL_FSYNC("fdatasync of the WAL"),

  /** One proposal from its intended start until it is durable: waiting, write and fdatasync. */
  WAL_FSYNC_RESPONSE("proposal, intended start to durable"),

  /** The change to the next WAL segment: ftruncate, two fdatasyncs, rename, directory fsync. */
  SEGMENT_CUT("WAL segment cut"),

  /** One bbolt commit: pages, fdatasync, meta page, fdatasync. */
  BACKEND_COMMIT("bbolt commit");

  private final String label;

  Phase(String label) {
    this.label = label;
  }

  @Override
  public String key() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The name for people. */
  public String label() {
    return label;
  }
}
