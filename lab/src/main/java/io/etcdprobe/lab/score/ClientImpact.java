package io.etcdprobe.lab.score;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Describes how one scenario run affected the clients of a Kubernetes control plane. All times are
 * in nanoseconds on the same clock.
 *
 * @param faultFromNanos the start of the first fault. If there was no fault, it is the start of the
 *     run.
 * @param faultToNanos the end of the last fault. If there was no fault, it is the end of the run.
 * @param writes the writes that were sent during the run
 * @param writesInFault the writes that were sent during the fault
 * @param reads the GET and LIST requests. A LIST counts as failed if its result does not include an
 *     acknowledged write.
 * @param lostLeases the leases that controllers lost, in chronological order
 * @param alerts the Prometheus alerts in chronological order, or null if alerts were not evaluated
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
   * Summarizes a set of requests.
   *
   * @param longestNanos the highest latency of any request, successful or not, in nanoseconds
   * @param firstFailure the first failure that a client saw, or null if no request failed
   */
  public record Requests(int sent, int failed, long longestNanos, @Nullable Failure firstFailure) {}

  /**
   * Holds two times of a failed request: when it was sent, and when the client received the error.
   */
  public record Failure(long sentNanos, long failedNanos) {}

  /** Records that a controller stopped renewing its lease and exited. */
  public record LostLease(long atNanos, String controller) {}

  /**
   * Records the first time that a Prometheus alert reached a given state.
   *
   * @param state {@code pending} or {@code firing}
   * @param severity the value of the alert's severity label
   */
  public record Alert(long atNanos, String state, String severity, String name) {}
}
