package io.etcdprobe.watch.history;

import io.etcdprobe.core.common.json.StoredJson.UnreadableException;
import io.etcdprobe.core.common.text.Plural;
import org.jspecify.annotations.Nullable;

/**
 * Counts the stored records that could not be read.
 *
 * @param damaged the number of damaged records
 * @param newer the number of records that a newer version wrote
 */
public record SkippedRecords(int damaged, int newer) {

  /** All records were read. */
  public static final SkippedRecords NONE = new SkippedRecords(0, 0);

  /** Returns these counts with one more record, which could not be read because of an error. */
  public SkippedRecords and(Exception error) {
    return error instanceof UnreadableException unreadable && unreadable.newer()
        ? new SkippedRecords(damaged, newer + 1)
        : new SkippedRecords(damaged + 1, newer);
  }

  /** Returns a verb and the counts, such as "has 2 damaged records", or null if both are 0. */
  public @Nullable String describe(String verb) {
    String ofDamaged = verb + " " + Plural.of(damaged, "damaged record");
    if (newer == 0) {
      return damaged == 0 ? null : ofDamaged;
    }
    return (damaged == 0 ? verb : ofDamaged + " and")
        + " "
        + Plural.of(newer, "record")
        + " from a newer etcd-probe";
  }
}
