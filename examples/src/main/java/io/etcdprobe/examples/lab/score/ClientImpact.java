package io.etcdprobe.examples.lab.score;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the clients of a Kubernetes control plane felt during one run. All times are nanoseconds on
 * the same clock.
 *
 * @param faultFromNanos when the first fault began, or the run if it had none
 * @param faultToNanos when the last fault ended, or the run if it had none
 * @param writes the writes that were sent during the run
 * @param writesInFault those of them that were sent during the fault
 * @param reads the GETs and LISTs; a LIST that misses an acknowledged write counts as failed
 * @param lostLeases in order of time
 * @param alerts in order of time; null if no Prometheus evaluated alerts
 */
public record ClientImpact(
    long faultFromNanos,
    long faultToNanos,
    Requests writes,
    Requests writesInFault,
    Requests reads,
    List<LostLease> lostLeases,
    @Nullable List<Alert> alerts) {

  /**
   * A summary of requests.
   *
   * @param longestNanos the longest wait for a response, successful or not
   * @param firstFailure the failure that a client saw first; null if there was none
   */
  public record Requests(int sent, int failed, long longestNanos, @Nullable Failure firstFailure) {}

  /** When a failed request was sent, and when its client got the error. */
  public record Failure(long sentNanos, long failedNanos) {}

  /** A controller gave up renewing its lease, and exited. */
  public record LostLease(long atNanos, String controller) {}

  /**
   * The first time that a Prometheus alert had a state.
   *
   * @param state {@code pending} or {@code firing}
   * @param severity the alert's label
   */
  public record Alert(long atNanos, String state, String severity, String name) {}
}
