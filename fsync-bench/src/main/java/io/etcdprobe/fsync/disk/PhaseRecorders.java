package io.etcdprobe.fsync.disk;

import io.etcdprobe.core.common.latency.LatencyProfile;
import io.etcdprobe.core.common.latency.LatencyRecorder;
import io.etcdprobe.core.common.latency.Phase;
import io.etcdprobe.core.disk.EarlyEnd;
import java.util.EnumMap;
import java.util.Map;
import org.HdrHistogram.Histogram;

/**
 * Holds one latency recorder for each kind of disk operation ({@link Phase}). The commit thread
 * records {@link Phase#BACKEND_COMMIT}, and the write loop records all other phases.
 */
final class PhaseRecorders {

  final LatencyRecorder write = new LatencyRecorder();
  final LatencyRecorder walFsync = new LatencyRecorder();
  final LatencyRecorder response = new LatencyRecorder();
  final LatencyRecorder segmentCut = new LatencyRecorder();
  final LatencyRecorder backendCommit = new LatencyRecorder();

  LatencyRecorder of(Phase phase) {
    return switch (phase) {
      case WRITE -> write;
      case WAL_FSYNC -> walFsync;
      case WAL_FSYNC_RESPONSE -> response;
      case SEGMENT_CUT -> segmentCut;
      case BACKEND_COMMIT -> backendCommit;
    };
  }

  /**
   * Returns the latencies that were recorded for a {@link Phase} since the last call. The next call
   * overwrites the returned histogram.
   */
  Histogram takeInterval(Phase phase) {
    return of(phase).takeInterval();
  }

  /**
   * Returns the latency distribution of each {@link Phase}, from the samples recorded so far.
   *
   * @param early tells how similar consecutive samples are. Similar samples carry less information,
   *     so several of them count as one sample
   */
  Map<Phase, LatencyProfile> profiles(EarlyEnd early) {
    Map<Phase, LatencyProfile> profiles = new EnumMap<>(Phase.class);
    for (Phase phase : Phase.values()) {
      profiles.put(
          phase,
          LatencyProfile.watched(of(phase).total(), of(phase).clamped(), alike(phase, early)));
    }
    return profiles;
  }

  private static double alike(Phase phase, EarlyEnd early) {
    return switch (phase) {
      case WAL_FSYNC -> early.fsyncAlike();
      case BACKEND_COMMIT -> early.commitAlike();
      case WRITE, WAL_FSYNC_RESPONSE, SEGMENT_CUT -> 1;
    };
  }
}
