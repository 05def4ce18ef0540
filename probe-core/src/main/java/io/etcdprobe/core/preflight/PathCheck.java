package io.etcdprobe.core.preflight;

import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.text.HostCommand;
import io.etcdprobe.core.common.text.Step;
import java.util.List;

/**
 * The result of checking one property of a network link.
 *
 * @param name the property that was checked
 * @param status the outcome
 * @param reason the reason for the status, as a sentence without a final period
 * @param advice the recommended steps; empty if there is nothing to do
 * @param ignored whether the user chose to ignore this check
 * @param directed whether the reason starts with its own direction, which may be the reverse of the
 *     link's
 */
public record PathCheck(
    Name name, Status status, String reason, List<Step> advice, boolean ignored, boolean directed) {

  public PathCheck {
    advice = List.copyOf(advice);
  }

  /** The checked properties, in output order. */
  public enum Name implements Keyed {
    /** Whether the host name resolves, and how long the DNS lookup took. */
    NAMES,
    /** Whether etcd-probe on the remote host can be reached on each port. */
    PORTS,
    /** Whether large packets get through. */
    MTU,
    /** The UDP packet loss. */
    LOSS,
    /** The longest period in which all datagrams were lost. */
    BURST,
    /** The round-trip time. */
    RTT,
    /** The longest time without a response on a TCP connection. */
    STREAM,
    /** The bandwidth, which determines how fast a snapshot would be sent. */
    BANDWIDTH,
    /** Whether the clocks of the two hosts agree. */
    CLOCK,
    /** Whether data arrives without corruption. */
    INTEGRITY,
    /** Whether either host was overloaded. */
    HOST,
    /** Whether the link could be measured at all. The user cannot ignore this check. */
    PROBE
  }

  /** The advice to give when a busy host delayed the probe. */
  static final Step FREE_CPU =
      Step.run("Find what keeps that host's CPUs busy, then run again", HostCommand.CPU_USERS);

  static final Step RUN_LONGER = Step.of("Run again with a longer --duration.");

  static final Step ALLOW_UDP =
      Step.of("Allow UDP on the peer port during the test. etcd itself needs only TCP.");

  /** Creates a result. The advice is dropped if the check passed. */
  static PathCheck of(Name name, Status status, String reason, Step... advice) {
    return new PathCheck(
        name, status, reason, status == Status.OK ? List.of() : List.of(advice), false, false);
  }

  static PathCheck pass(Name name, String reason) {
    return of(name, Status.OK, reason);
  }

  /** Formats a fraction from 0 to 1 as a percentage. */
  static String percent(double share) {
    return LatencyText.significant(share * 100) + "%";
  }

  /** Returns a copy that is marked as ignored by the user. */
  PathCheck waive() {
    return new PathCheck(name, status, reason, advice, true, directed);
  }

  /** Returns a copy that states whether its reason starts with a direction. */
  PathCheck withDirection(boolean named) {
    return new PathCheck(name, status, reason, advice, ignored, named);
  }

  /**
   * Returns the status that counts for the overall result. It is OK if the user chose to ignore
   * this check.
   */
  public Status counted() {
    return ignored ? Status.OK : status;
  }
}
