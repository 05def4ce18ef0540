package io.etcdprobe.core.check;

import io.etcdprobe.core.explain.CountedProblem;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What happened before a check began.
 *
 * @param from the start of the period that was asked for
 * @param logFrom how far back the local member's log could be read; null if no log was read
 * @param countersFrom how far back the counters of all members go, which is the latest start of a
 *     member; null if no counters were read
 * @param undated whether the counters show a problem that may or may not be in the period
 * @param logged the problems in the local member's log, warnings first
 * @param counted the other problems that the members' counters show, warnings first
 */
public record PastReport(
    Instant from,
    @Nullable Instant logFrom,
    @Nullable Instant countersFrom,
    boolean undated,
    List<LoggedProblem> logged,
    List<CountedProblem> counted) {

  /** Copies the lists. */
  public PastReport {
    logged = List.copyOf(logged);
    counted = List.copyOf(counted);
  }
}
