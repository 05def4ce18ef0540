package io.etcdprobe.core.disk.compare;

import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.common.limit.Status;
import java.util.List;

/**
 * Runs of {@code disk} against each other. Latencies are nanoseconds.
 *
 * @param tool what compared them
 * @param summary the result in one sentence
 * @param notWorse whether no run is worse than the first: ok, critical or unknown, as the exit
 *     status of {@code --fail-if worse}
 * @param runs in the order in which they were given
 * @param pairs every two of them
 * @param notes what a reader must know besides, one sentence each
 */
public record Comparison(
    Tool tool,
    String summary,
    Status notWorse,
    List<ComparedRun> runs,
    List<Pair> pairs,
    List<String> notes) {

  /** Copies the lists. */
  public Comparison {
    runs = List.copyOf(runs);
    pairs = List.copyOf(pairs);
    notes = List.copyOf(notes);
  }

  /** The pairs of the first run with each other one, in the order of these. */
  public List<Pair> withFirst() {
    return withFirst(pairs);
  }

  private static List<Pair> withFirst(List<Pair> pairs) {
    return pairs.stream().filter(pair -> pair.firstPlace() == 0).toList();
  }

  /**
   * Whether no run is worse than the first: {@link Status#CRITICAL} if one really is; {@link
   * Status#UNKNOWN} if busy processors may have made the difference, or if the runs are too short
   * to show even an fdatasync p99 that is twice as long; else {@link Status#OK}.
   */
  static Status notWorse(List<ComparedRun> runs, List<Pair> pairs) {
    Status status = Status.OK;
    for (Pair pair : withFirst(pairs)) {
      status =
          status.worse(
              switch (pair.outcome()) {
                case BETTER, NO_DIFFERENCE -> pair.leavesTailOpen() ? Status.UNKNOWN : Status.OK;
                case WORSE -> pair.isDoubtful(runs) ? Status.UNKNOWN : Status.CRITICAL;
              });
    }
    return status;
  }
}
