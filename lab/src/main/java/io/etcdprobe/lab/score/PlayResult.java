package io.etcdprobe.lab.score;

import io.etcdprobe.lab.cluster.LeaderChange;
import io.etcdprobe.lab.fault.FaultRecord;
import io.etcdprobe.lab.fault.Target;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Holds the result and score of one scenario run.
 *
 * @param scenario the name of the scenario
 * @param number the run's number, which is 1 for the first run of the scenario
 * @param score the score, or null if the scenario could not be run
 * @param begunNanos when the scenario's timeline started, as a {@link System#nanoTime} value
 * @param roles maps the roles "leader", "follower" and "any" to the names of the chosen members
 * @param faults the injected faults with their actual times
 * @param changes the leader changes that were observed during the run
 * @param malformed the output lines that could not be parsed as reports. They come from the
 *     monitoring command under test.
 * @param notes additional remarks about the run
 */
public record PlayResult(
    String scenario,
    int number,
    Scoring.@Nullable Score score,
    long begunNanos,
    Map<Target, String> roles,
    List<FaultRecord> faults,
    List<LeaderChange> changes,
    List<String> malformed,
    List<String> notes) {

  public static PlayResult failed(String scenario, int number, String reason) {
    return new PlayResult(
        scenario, number, null, 0, Map.of(), List.of(), List.of(), List.of(), List.of(reason));
  }
}
