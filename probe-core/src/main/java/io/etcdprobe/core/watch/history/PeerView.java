package io.etcdprobe.core.watch.history;

import java.time.Instant;
import java.util.List;

/**
 * What a sidecar tells the other sidecars of its cluster (decision 0096). It has only what that
 * sidecar saw itself.
 *
 * @param clusterId the cluster ID in lowercase hexadecimal
 * @param member the name of the sidecar's member
 * @param time how far the records go, in UTC. The next request asks for the records after it
 * @param records the records that were updated after the requested time, oldest first
 * @param more whether later records were left out, to limit the size
 */
public record PeerView(
    String clusterId, String member, Instant time, List<HistoryRecord> records, boolean more) {

  /** The most records in one view. A typical record has 3 kB, and none has more than 40 kB. */
  public static final int MAX_RECORDS = 20;

  /** Copies the list. */
  public PeerView {
    records = List.copyOf(records);
  }
}
