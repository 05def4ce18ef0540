package io.etcdprobe.core.watch.window;

import io.etcdprobe.core.watch.member.DataHash;
import io.etcdprobe.core.watch.member.RevisionRead;
import java.util.List;
import java.util.Map;

/**
 * The latest readings that compare the members' data.
 *
 * @param revisions a series of reads that visits each member twice, oldest first
 * @param hashes the data hashes by member ID; empty unless there was a reason to request them
 */
public record DataComparison(List<RevisionRead> revisions, Map<String, DataHash> hashes) {

  /** A comparison without any readings. */
  public static final DataComparison NONE = new DataComparison(List.of(), Map.of());

  public DataComparison {
    revisions = List.copyOf(revisions);
    hashes = Map.copyOf(hashes);
  }
}
