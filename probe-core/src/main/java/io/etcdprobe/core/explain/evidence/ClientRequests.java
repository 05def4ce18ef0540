package io.etcdprobe.core.explain.evidence;

import io.etcdprobe.core.common.latency.FigureText;

/**
 * The slow requests of one client at one member. The client may have caused the delay or only
 * waited.
 *
 * @param address of the client as the member sees it, without the port
 * @param member whose log has them
 * @param count how many there were at least, 1 or more
 * @param bytes size of these requests and their answers, in all
 */
public record ClientRequests(String address, String member, long count, long bytes) {

  /** Both together, of the same client and member. */
  ClientRequests plus(ClientRequests other) {
    return new ClientRequests(address, member, count + other.count, bytes + other.bytes);
  }

  /** In words: {@code 10.0.0.7 had 62 slow requests at m2 (1.9 GB including responses)}. */
  public String text() {
    return address
        + " had "
        + count
        + (count == 1 ? " slow request at " : " slow requests at ")
        + member
        + (bytes == 0 ? "" : " (" + FigureText.bytes((double) bytes) + " including responses)");
  }
}
