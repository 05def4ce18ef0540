package io.etcdprobe.core.preflight;

import io.etcdprobe.core.common.json.MaybeUnknown;
import io.etcdprobe.core.common.latency.LatencyProfile;
import io.etcdprobe.core.common.latency.LatencyRecorder;
import io.etcdprobe.core.common.timing.ElectionTiming;
import org.HdrHistogram.Histogram;

/**
 * Messages over one long TCP connection with the traffic of rafthttp.
 *
 * @param sent messages that were due before it ended
 * @param answered those that were answered
 * @param lateHeartbeat answered more than one heartbeat interval after they were due, or not at all
 * @param lateTwoHeartbeats the same for two heartbeat intervals
 * @param lateElection the same for a delay that can trigger an election
 * @param longestSilenceNanos longest time without an answer while one was due, nanoseconds
 * @param corrupted messages that arrived with another content than was sent
 * @param failure why it ended early; null if it did not
 * @param response from the moment a message was due to its answer. One without an answer counts
 *     with the time until the end
 */
public record StreamResult(
    long sent,
    long answered,
    long lateHeartbeat,
    long lateTwoHeartbeats,
    long lateElection,
    long longestSilenceNanos,
    long corrupted,
    @MaybeUnknown String failure,
    LatencyProfile response) {

  /** Evaluates a trace. */
  public static StreamResult of(StreamTrace trace, ElectionTiming timing) {
    Histogram response = LatencyRecorder.emptyHistogram();
    long[] late = new long[3];
    long[] limits = {
      timing.heartbeatNanos(), timing.lateHeartbeatNanos(), timing.leadershipAtRiskNanos()
    };
    long answered = 0;
    for (int k = 0; k < trace.due().size(); k++) {
      boolean came = trace.answered().came(k);
      answered += came ? 1 : 0;
      long nanos = (came ? trace.answered().at(k) : trace.endNanos()) - trace.due().at(k);
      response.recordValue(Math.clamp(nanos, 1, LatencyRecorder.MAX_NANOS));
      for (int i = 0; i < limits.length; i++) {
        late[i] += nanos > limits[i] ? 1 : 0;
      }
    }
    return new StreamResult(
        trace.due().size(),
        answered,
        late[0],
        late[1],
        late[2],
        longestSilence(trace),
        trace.corrupted(),
        trace.failure(),
        LatencyProfile.of(response, 0));
  }

  /** From the moment a message was due to its answer, of those only that were answered. */
  static LatencyProfile roundTrip(StreamTrace trace) {
    Histogram roundTrip = LatencyRecorder.emptyHistogram();
    for (int k = 0; k < trace.due().size(); k++) {
      if (trace.answered().came(k)) {
        long nanos = trace.answered().at(k) - trace.due().at(k);
        roundTrip.recordValue(Math.clamp(nanos, 1, LatencyRecorder.MAX_NANOS));
      }
    }
    return LatencyProfile.of(roundTrip, 0);
  }

  /**
   * The longest time between two answers. The time before the first and after the last one counts
   * if an answer was due in it.
   */
  private static long longestSilence(StreamTrace trace) {
    long[] came = trace.answered().all().sorted().toArray();
    long before = 0;
    long longest = 0;
    for (long tick : came) {
      longest = Math.max(longest, tick - before);
      before = tick;
    }
    boolean owed = trace.due().size() > came.length;
    return owed ? Math.max(longest, trace.endNanos() - before) : longest;
  }
}
