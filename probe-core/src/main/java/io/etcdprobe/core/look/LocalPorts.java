package io.etcdprobe.core.look;

import org.jspecify.annotations.Nullable;

/**
 * The use of the ports from which this machine opens TCP connections.
 *
 * @param range how many there are
 * @param used how many have a socket
 * @param closed how many belong to closed connections, as in TIME_WAIT
 * @param holder the process with the most of them; null if none is visible
 */
public record LocalPorts(long range, long used, long closed, @Nullable Share holder) {

  /** Some ports of the range can be reserved, and others become free while they are counted. */
  private static final double FULL = 0.8;

  /** Returns whether their number explains a connection that got no port. */
  public boolean usedUp() {
    return used >= FULL * range;
  }

  /** Says that they are used up, by whom, and what to do. It starts in the middle of a sentence. */
  public String text() {
    String fix;
    if (holder != null && holder.amount() > used / 2.0) {
      fix =
          "%s holds %d of them. Restart it, and make it reuse or close its connections."
              .formatted(Look.name(holder), Math.round(holder.amount()));
    } else if (closed > used / 2) {
      fix =
          ("Closed connections hold %d of them. Make the program that opens so many reuse its"
                  + " connections, or widen net.ipv4.ip_local_port_range.")
              .formatted(closed);
    } else {
      fix = "Widen net.ipv4.ip_local_port_range, or restart the programs that hold them.";
    }
    return "this machine has no free local ports (%d of %d in use). %s".formatted(used, range, fix);
  }
}
