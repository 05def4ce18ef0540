package io.etcdprobe.core.watch.history;

import io.etcdprobe.core.member.Buckets;
import java.util.List;
import java.util.Objects;

/** Counts fdatasync calls as a sidecar's history does. */
public final class Tallies {

  private Tallies() {}

  /** Returns the calls in each row of a heat map, for a histogram with bounds in seconds. */
  public static List<Long> rows(double[] bounds, long... cumulative) {
    FsyncTally tally = new FsyncTally();
    tally.add(Buckets.of(bounds, cumulative, 1), 0);
    return Objects.requireNonNull(tally.totals()).counts();
  }
}
