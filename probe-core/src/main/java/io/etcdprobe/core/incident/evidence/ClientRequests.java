package io.etcdprobe.core.incident.evidence;

import io.etcdprobe.core.common.latency.ValueText;

/**
 * The slow requests from one client to one member. The client may have caused the delay, or it may
 * only have been affected by the delay.
 *
 * @param address the client's address as the member sees it, without the port
 * @param member the member that logged the requests
 * @param count the number of requests, 1 or more. The real number may be higher
 * @param bytes the total size of the requests and their responses, in bytes
 */
public record ClientRequests(String address, String member, long count, long bytes) {

  /** Returns the sum of two entries for the same client and member. */
  ClientRequests plus(ClientRequests other) {
    return new ClientRequests(address, member, count + other.count, bytes + other.bytes);
  }

  /**
   * Describes the requests, such as {@code 10.0.0.7 had 62 slow requests at m2 (1.9 GB including
   * responses)}.
   */
  public String text() {
    return address
        + " had "
        + count
        + (count == 1 ? " slow request at " : " slow requests at ")
        + member
        + (bytes == 0 ? "" : " (" + ValueText.bytes((double) bytes) + " including responses)");
  }
}
