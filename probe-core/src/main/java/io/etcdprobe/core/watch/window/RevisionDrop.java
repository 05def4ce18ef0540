package io.etcdprobe.core.watch.window;

import java.util.Map;

/**
 * The latest decrease of the cluster's revision, as after a restore from a snapshot.
 *
 * @param atNanos the monotonic time at which the watch saw the drop
 * @param from the highest revision that a quorum returned before the drop
 * @param to the first revision that a quorum returned after the drop
 * @param keysBefore the creation revision of each API server's key before the drop, by address
 * @param keysAfter the creation revision of the first key that each API server wrote after the
 *     drop, by address
 */
public record RevisionDrop(
    long atNanos, long from, long to, Map<String, Long> keysBefore, Map<String, Long> keysAfter) {

  public RevisionDrop {
    keysBefore = Map.copyOf(keysBefore);
    keysAfter = Map.copyOf(keysAfter);
  }
}
