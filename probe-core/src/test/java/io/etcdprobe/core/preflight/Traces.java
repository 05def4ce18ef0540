package io.etcdprobe.core.preflight;

import io.etcdprobe.core.common.timing.ElectionTiming;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;

/** Builds test traces like those that a real probe records. */
final class Traces {

  static final long INTERVAL = 10_000_000;
  static final long UP = 40_000;
  static final long TURN = 5_000;
  static final long DOWN = 60_000;

  private Traces() {}

  /**
   * Returns a UDP trace with a 100µs round trip, in which the selected datagrams or responses are
   * lost.
   */
  static UdpTrace udp(int size, IntPredicate lostUp, IntPredicate lostDown) {
    long[] sent = new long[size];
    long[] taken = new long[size];
    long[] answered = new long[size];
    long[] got = new long[size];
    for (int k = 0; k < size; k++) {
      sent[k] = 1 + k * INTERVAL;
      if (!lostUp.test(k)) {
        // The remote clock started one second earlier.
        taken[k] = sent[k] + UP + 1_000_000_000;
        answered[k] = taken[k] + TURN;
        got[k] = lostDown.test(k) ? 0 : sent[k] + UP + TURN + DOWN;
      }
    }
    return new UdpTrace(
        INTERVAL,
        Ticks.of(sent),
        Ticks.of(taken),
        Ticks.of(answered),
        Ticks.of(got),
        0,
        0,
        0,
        0,
        0,
        0,
        -1_000_000_000);
  }

  /** Returns a UDP trace in which the selected responses are delayed by {@code nanos}. */
  static UdpTrace late(int size, IntPredicate which, long nanos) {
    UdpTrace whole = whole(size);
    long[] got = new long[size];
    Arrays.setAll(got, k -> whole.got().at(k) + (which.test(k) ? nanos : 0));
    return new UdpTrace(
        INTERVAL,
        whole.sent(),
        whole.taken(),
        whole.answered(),
        Ticks.of(got),
        0,
        0,
        0,
        0,
        0,
        0,
        0);
  }

  static UdpTrace whole(int size) {
    return udp(size, k -> false, k -> false);
  }

  /**
   * Returns a stream with one message every 100ms and the given response delays. A delay of 0 means
   * no response.
   */
  static StreamTrace stream(long end, long... after) {
    long[] due = new long[after.length];
    long[] answered = new long[after.length];
    Arrays.setAll(due, k -> (k + 1) * 100_000_000L);
    Arrays.setAll(answered, k -> after[k] == 0 ? 0 : due[k] + after[k]);
    return new StreamTrace(Ticks.of(due), Ticks.of(answered), end, 0, "");
  }

  /** Returns a stream of 300 messages that each get a response after 0.1ms. */
  static StreamTrace quick() {
    long[] after = new long[300];
    Arrays.fill(after, 100_000);
    return stream(30_100_000_000L, after);
  }

  /** Returns a builder for a healthy link. */
  static Builder path() {
    return new Builder();
  }

  /** Builds the record of a link. The link is healthy unless a test changes a field. */
  static final class Builder {
    String failure = "";
    Lookup lookup = new Lookup("", -1, 1_000_000, "");
    PortCheck port = new PortCheck(2380, 300_000, "");
    UdpTrace udp = whole(3000);
    StreamTrace beats = quick();
    StreamTrace appends = quick();
    PathMtu up = new PathMtu(1500, 1500, PathMtu.Kind.WHOLE);
    PathMtu down = up;
    Transfer requestUp = new Transfer(3 << 19, 15_000_000, true, true);
    Transfer requestDown = requestUp;
    Transfer bulk = new Transfer(230_000_000, 2_000_000_000, true, true);
    HostLoad near = new HostLoad(0, 0, 0, 0, 10, 262_144, 0, 0, 1_000_000, 40_000);
    HostLoad far = near;
    String notesLost = "";

    PathRecord record() {
      return new PathRecord(
          "10.0.0.2",
          0,
          37_000_000_000L,
          failure,
          lookup,
          List.of(port),
          udp,
          beats,
          appends,
          new PathRecord.Capacity(up, down, requestUp, requestDown, bulk, bulk),
          near,
          far,
          notesLost);
    }

    PathMeasurement measured() {
      return PathMeasurement.of(record(), "a", "b", ElectionTiming.DEFAULT);
    }
  }
}
