package io.etcdprobe.core.preflight;

import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.limit.Status;
import org.jspecify.annotations.Nullable;

/**
 * The check of one property of a path.
 *
 * @param name which property
 * @param status the outcome
 * @param reason why, a sentence without a full stop
 * @param advice what to do, in sentences with commands in backticks; null if there is nothing to do
 * @param waived whether the user excluded it
 */
public record PathCheck(
    Name name, Status status, String reason, @Nullable String advice, boolean waived) {

  /** No advice may be an empty text. */
  public PathCheck {
    advice = advice == null || advice.isEmpty() ? null : advice;
  }

  /** The properties, in the order of the output. */
  public enum Name implements Keyed {
    /** Whether the name has an address, and how long the name service took. */
    NAMES,
    /** Whether the listener can be reached on each port. */
    PORTS,
    /** Whether large packets pass. */
    MTU,
    /** Whether datagrams get lost. */
    LOSS,
    /** How long all datagrams were lost. */
    BURST,
    /** Round trips. */
    RTT,
    /** How long TCP connections were silent. */
    STREAM,
    /** How fast a snapshot would be sent. */
    BANDWIDTH,
    /** Whether the clocks agree. */
    CLOCK,
    /** Whether what arrives is what was sent. */
    INTEGRITY,
    /** Whether the hosts themselves were too busy. */
    HOST,
    /** Whether the path could be measured at all. This one cannot be waived. */
    PROBE
  }

  /** Advice where a host delayed the probe. */
  static final String FREE_CPU = "Find what keeps that host's CPUs busy, then run again: `top`";

  static final String RUN_LONGER = "Run again with a longer --duration.";

  static final String ALLOW_UDP =
      "Allow UDP on the peer port during the test. etcd itself needs only TCP.";

  static PathCheck of(Name name, Status status, String reason, String advice) {
    return new PathCheck(name, status, reason, advice, false);
  }

  static PathCheck pass(Name name, String reason) {
    return of(name, Status.OK, reason, "");
  }

  /** A share, 0 to 1, as text in percent. */
  static String percent(double share) {
    return LatencyText.significant(share * 100) + "%";
  }

  /** The same check, excluded by the user. */
  PathCheck waive() {
    return new PathCheck(name, status, reason, advice, true);
  }

  /** The status that counts: a waived check passes. */
  public Status counted() {
    return waived ? Status.OK : status;
  }
}
