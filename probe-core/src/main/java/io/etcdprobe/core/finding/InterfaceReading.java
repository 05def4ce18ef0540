package io.etcdprobe.core.finding;

/**
 * The counters of a network interface since it was created.
 *
 * @param name its name, such as {@code eth0}
 * @param carrier whether the link is up
 * @param carrierLosses how often the link went down. Most drivers count one when they start
 * @param receivedBytes the bytes of all programs that it received
 * @param sentBytes the bytes that it sent
 * @param errors the packets that were damaged, that the card had no room for, or that could not be
 *     sent
 */
public record InterfaceReading(
    String name,
    boolean carrier,
    long carrierLosses,
    long receivedBytes,
    long sentBytes,
    long errors) {
  /** Returns whether the link went down more often than a boot explains. */
  public boolean flapped() {
    return carrierLosses > 2;
  }
}
