package io.etcdprobe.core.check;

import io.etcdprobe.core.explain.CountedProblem;
import io.etcdprobe.core.watch.history.Risk;
import java.time.Duration;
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
 * @param watched for how much of the period a sidecar has recorded a history, in nanoseconds
 * @param undated whether the counters show a problem that may or may not be in the period
 * @param recorded the problems in the sidecar's history, warnings first
 * @param logged the other problems in the local member's log, warnings first
 * @param counted the other problems that the members' counters show, warnings first
 * @param risks the members that the history shows to be at risk, the most urgent first
 */
public record PastReport(
    Instant from,
    @Nullable Instant logFrom,
    @Nullable Instant countersFrom,
    Duration watched,
    boolean undated,
    List<RecordedProblem> recorded,
    List<LoggedProblem> logged,
    List<CountedProblem> counted,
    List<Risk> risks) {

  /** Copies the lists. */
  public PastReport {
    recorded = List.copyOf(recorded);
    logged = List.copyOf(logged);
    risks = List.copyOf(risks);
    counted = List.copyOf(counted);
  }
}
