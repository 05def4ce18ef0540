package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.ProbeDelay;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The periods in which the probe itself was delayed. If the probe read a response late, the
 * response time says nothing about the member. Only this class decides whether the probe was late.
 *
 * @param delays the probe's recent delays, oldest first
 * @param nowNanos the time of the evaluation, on the monotonic clock
 */
public record ProbeLateness(List<ProbeDelay> delays, long nowNanos) {

  static ProbeLateness of(ClusterWindow cluster) {
    return new ProbeLateness(cluster.probeDelays(), cluster.nowNanos());
  }

  /**
   * Returns whether a slow response may have been caused by a delay of the probe itself. The delay
   * must overlap the given period and last at least half of {@code waitNanos}. Many short delays
   * count too, if the probe was {@linkplain #starved starved} in that period.
   *
   * @param fromNanos the start of the period. Both this and {@code toNanos} are on the monotonic
   *     clock
   */
  public boolean explains(long fromNanos, long toNanos, long waitNanos) {
    return starved(fromNanos, toNanos - nowNanos > 0 ? nowNanos : toNanos)
        || delays.stream()
            .anyMatch(delay ->
                delay.nanos() >= waitNanos / 2
                    && delay.endNanos() - fromNanos >= 0
                    && toNanos - delay.startNanos() >= 0);
  }

  /**
   * Returns whether the probe was delayed for more than two thirds of a period on the monotonic
   * clock. A CPU limit does that with many delays, each shorter than the cgroup's period.
   */
  public boolean starved(long fromNanos, long toNanos) {
    long length = toNanos - fromNanos;
    long lost = 0;
    long counted = 0;
    // Several threads can report the same delay.
    for (ProbeDelay delay :
        delays.stream()
            .filter(each -> each.endNanos() - fromNanos > 0 && toNanos - each.startNanos() > 0)
            .sorted(Comparator.comparingLong(ProbeDelay::startNanos))
            .toList()) {
      long end = Math.min(delay.endNanos() - fromNanos, length);
      lost += Math.max(0, end - Math.max(counted, delay.startNanos() - fromNanos));
      counted = Math.max(counted, end);
    }
    return lost > 0 && 3 * lost > 2 * length;
  }

  /** Returns whether the probe's own delay may explain the duration of a request. */
  public boolean explains(ReadResult<?> request) {
    return explains(request.startNanos(), request.endNanos(), request.nanos());
  }

  /**
   * Returns whether a slow response may have been caused by a delay of the probe itself. Any such
   * delay within 15s of the given time counts. Use this for short waits.
   *
   * <p>The delay does not have to overlap the wait. It shows that the machine was busy, and a busy
   * machine also delays the probe threads that are not measured.
   */
  public boolean explainsAround(long atNanos, long waitNanos) {
    return explains(
        atNanos - Thresholds.RESPONSE_WINDOW_NANOS,
        atNanos + Thresholds.RESPONSE_WINDOW_NANOS,
        waitNanos);
  }

  /**
   * Returns whether a recent delay of the probe itself may explain a wait. See {@link
   * #explainsAround}.
   */
  public boolean recentlyExplains(long waitNanos) {
    return explainsAround(nowNanos, waitNanos);
  }

  /** Returns the probe's longest recent delay in nanoseconds, or 0 if there is none. */
  public long longestRecentNanos() {
    return delays.stream()
        .filter(delay -> nowNanos - delay.endNanos() <= Thresholds.RESPONSE_WINDOW_NANOS)
        .mapToLong(ProbeDelay::nanos)
        .max()
        .orElse(0);
  }

  /** Returns when the delays of at least the given length ended, on the monotonic clock. */
  public Stream<Long> endsOfDelays(long leastNanos) {
    return delays.stream().filter(delay -> delay.nanos() >= leastNanos).map(ProbeDelay::endNanos);
  }
}
