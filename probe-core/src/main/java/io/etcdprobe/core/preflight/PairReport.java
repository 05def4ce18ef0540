package io.etcdprobe.core.preflight;

import io.etcdprobe.core.common.limit.Status;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The check results for the link from one member to one address of another member.
 *
 * @param path the measurement of the link
 * @param index the position of the address among the member's addresses, starting at 0
 * @param checks the results of the checks
 * @param overFirst the round-trip time compared with the member's first address; null for the first
 *     address, or if unknown
 */
public record PairReport(
    PathMeasurement path, int index, List<PathCheck> checks, @Nullable PairedDifference overFirst) {

  /**
   * Returns the worst status of the checks that are not waived. A link that was not measured is
   * UNKNOWN, unless a check is CRITICAL.
   */
  public Status status() {
    Status worst = checks.stream().map(PathCheck::counted).reduce(Status.OK, Status::worse);
    return path.measured() || worst == Status.CRITICAL ? worst : Status.UNKNOWN;
  }
}
