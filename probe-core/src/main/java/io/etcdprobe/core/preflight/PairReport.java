package io.etcdprobe.core.preflight;

import io.etcdprobe.core.common.limit.Status;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The checks of the path from one member to one address of another.
 *
 * @param path the measurement
 * @param index which of the member's addresses it is, from 0
 * @param checks the checks
 * @param overFirst round trip compared with the member's first address; null for the first one, or
 *     if it is unknown
 */
public record PairReport(
    PathMeasurement path, int index, List<PathCheck> checks, @Nullable PairedDifference overFirst) {

  /** The worst status that counts. A path that was not measured is inconclusive at best. */
  public Status status() {
    Status worst = checks.stream().map(PathCheck::counted).reduce(Status.OK, Status::worse);
    return path.measured() || worst == Status.CRITICAL ? worst : Status.UNKNOWN;
  }
}
