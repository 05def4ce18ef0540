package io.etcdprobe.core.watch.window;

import io.etcdprobe.core.member.DataHash;
import io.etcdprobe.core.member.RevisionRead;
import java.util.List;
import java.util.Map;

/**
 * The latest revisions and hashes that were read to check whether all members hold the same data.
 *
 * @param revisions the revisions that were read one right after another, oldest first. Each member
 *     is read twice
 * @param hashes maps a member ID to the hash of that member's data. The map is empty if there was
 *     no reason to request hashes
 */
public record DataComparison(List<RevisionRead> revisions, Map<String, DataHash> hashes) {

  /** An empty comparison, without revisions or hashes. */
  public static final DataComparison NONE = new DataComparison(List.of(), Map.of());

  public DataComparison {
    revisions = List.copyOf(revisions);
    hashes = Map.copyOf(hashes);
  }
}
