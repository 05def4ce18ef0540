package io.etcdprobe.fsync.posix;

import io.etcdprobe.core.finding.InterfaceReading;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads the counters of network interfaces with rtnetlink(7), which needs no privileges. Unlike
 * /sys/class/net, it always shows the caller's network namespace. The layouts are in
 * linux/if_link.h.
 */
public final class InterfaceStats implements AutoCloseable {
  private static final int NETLINK_ROUTE = 0;
  private static final int RTM_GETLINK = 18;
  private static final int IFINFOMSG_BYTES = 16;
  private static final int IFF_LOWER_UP = 1 << 16;
  private static final int IFLA_IFNAME = 3;
  private static final int IFLA_STATS64 = 23;
  private static final int IFLA_CARRIER_DOWN_COUNT = 48;
  private static final int RX_BYTES = 16;
  private static final int TX_BYTES = 24;

  /**
   * The offsets of rx_errors, tx_errors, tx_dropped and rx_missed_errors. We omit rx_dropped,
   * because it also counts harmless frames of unknown protocols.
   */
  private static final List<Integer> ERRORS = List.of(32, 40, 56, 120);

  private final Netlink kernel;

  /** Opens a netlink socket, unless the kernel or its security policy forbids it. */
  public InterfaceStats() throws PosixException {
    kernel = new Netlink(NETLINK_ROUTE);
  }

  /**
   * Returns the counters of the interface with an index.
   *
   * @throws PosixException if there is none
   */
  public InterfaceReading read(int index) throws PosixException {
    List<InterfaceReading> found = new ArrayList<>();
    kernel.request(
        RTM_GETLINK,
        Netlink.ONE,
        Netlink.body(IFINFOMSG_BYTES).putInt(4, index),
        body -> found.add(reading(body)));
    return found.stream()
        .findFirst()
        .orElseThrow(() -> PosixException.of("recv", "netlink", Errno.EIO));
  }

  private static InterfaceReading reading(ByteBuffer body) {
    ByteBuffer stats = Netlink.attribute(body, IFINFOMSG_BYTES, IFLA_STATS64);
    return new InterfaceReading(
        StandardCharsets.UTF_8
            .decode(Netlink.attribute(body, IFINFOMSG_BYTES, IFLA_IFNAME))
            .toString()
            .trim(),
        (body.getInt(8) & IFF_LOWER_UP) != 0,
        Netlink.number(Netlink.attribute(body, IFINFOMSG_BYTES, IFLA_CARRIER_DOWN_COUNT), 0, 4),
        Netlink.number(stats, RX_BYTES, 8),
        Netlink.number(stats, TX_BYTES, 8),
        ERRORS.stream().mapToLong(offset -> Netlink.number(stats, offset, 8)).sum());
  }

  @Override
  public void close() {
    kernel.close();
  }
}
