package io.etcdprobe.core.common.latency;

import io.etcdprobe.core.common.json.Keyed;
import java.util.Locale;

/**
 * The phases of a durable write, which are measured separately. Every output format shows all of
 * them.
 */
public enum Phase implements Keyed {
  /** The write(2) of one batch to the WAL segment. etcd's own metrics do not include this time. */
  WRITE("write(2) of a batch"),

  /**
   * The fdatasync(2) after a WAL write. {@code etcd_disk_wal_fsync_duration_seconds} measures the
   * same call.
   */
  WAL_FSYNC("fsync of the WAL"),

  /**
   * The time from a proposal's scheduled start until it is durable, including queuing, write and
   * fdatasync.
   */
  WAL_FSYNC_RESPONSE("proposal, intended start to durable"),

  /**
   * The switch to the next WAL segment: ftruncate, two fdatasync calls, a rename and a directory
   * fsync.
   */
  SEGMENT_CUT("WAL segment cut"),

  /** One bbolt commit: write the data pages, fdatasync, write the meta page, fdatasync. */
  BACKEND_COMMIT("bbolt commit");

  private final String label;

  Phase(String label) {
    this.label = label;
  }

  @Override
  public String key() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the display name. */
  public String label() {
    return label;
  }
}
