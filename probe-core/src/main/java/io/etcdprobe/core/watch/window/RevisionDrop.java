package io.etcdprobe.core.watch.window;

import java.util.Map;

/**
 * The latest time that the cluster's revision went back, as after a restore from a snapshot.
 *
 * @param atNanos when the watch saw it, monotonic
 * @param from the highest revision that a quorum had returned before
 * @param to the revision that a quorum returned first afterwards
 * @param keysBefore the revision that created each API server's key before the drop, by address
 * @param keysAfter the same for the first key that each API server wrote after the drop
 */
public record RevisionDrop(
    long atNanos, long from, long to, Map<String, Long> keysBefore, Map<String, Long> keysAfter) {

  /** Copies the maps. */
  public RevisionDrop {
    keysBefore = Map.copyOf(keysBefore);
    keysAfter = Map.copyOf(keysAfter);
  }
}
