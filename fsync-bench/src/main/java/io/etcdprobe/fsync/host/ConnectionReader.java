package io.etcdprobe.fsync.host;

import io.etcdprobe.core.finding.InterfaceReading;
import io.etcdprobe.core.watch.sidecar.TcpConnection;
import io.etcdprobe.core.watch.sidecar.TcpConnection.Path;
import io.etcdprobe.core.watch.sidecar.TcpConnection.Receiving;
import io.etcdprobe.core.watch.sidecar.TcpConnection.Sending;
import io.etcdprobe.core.watch.sidecar.TcpConnection.State;
import io.etcdprobe.fsync.posix.InterfaceStats;
import io.etcdprobe.fsync.posix.PosixException;
import io.etcdprobe.fsync.posix.SocketDiag;
import io.etcdprobe.fsync.posix.SocketDiag.Socket;
import io.etcdprobe.fsync.posix.SocketDiag.TcpInfo;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the kernel's statistics for the TCP connections in this network namespace. Opens its
 * netlink socket on the first read. Thread-safe.
 */
public final class ConnectionReader implements AutoCloseable {

  private static final long MICRO = 1_000;
  private static final long MILLI = 1_000_000;

  /**
   * Maximum number of sockets to return. Anyone can connect to a port, so memory use needs a limit.
   * An etcd member has about ten sockets per peer.
   */
  static final int MAX_SOCKETS = 2048;

  private @Nullable SocketDiag kernel;
  private @Nullable InterfaceStats interfaces;
  private boolean closed;

  /**
   * Returns the sockets whose local or remote port is one of the given ports.
   *
   * @param ports at most 64 ports
   * @param servers at most 64 addresses. The connections to them are included too
   * @throws IOException if the kernel does not respond, or the ports have too many sockets
   */
  public synchronized List<TcpConnection> read(
      Collection<Integer> ports, Collection<InetSocketAddress> servers) throws IOException {
    if (closed) {
      throw PosixException.closed("netlink");
    }
    SocketDiag open = kernel;
    if (open == null) {
      open = new SocketDiag();
      kernel = open;
    }
    List<TcpConnection> connections = new ArrayList<>();
    try {
      open.read(
          ports,
          servers,
          socket -> {
            if (connections.size() <= MAX_SOCKETS) {
              connections.add(connection(socket));
            }
          });
    } catch (PosixException failed) {
      // Close the socket. Otherwise the next request would read the unread rest of this response.
      open.close();
      kernel = null;
      throw failed;
    }
    if (connections.size() > MAX_SOCKETS) {
      throw new IOException("the ports have more than " + MAX_SOCKETS + " sockets");
    }
    return connections;
  }

  /** Returns the counters of the interface with an index, or null if they cannot be read. */
  public synchronized @Nullable InterfaceReading readInterface(int index) {
    try {
      if (interfaces == null && !closed) {
        interfaces = new InterfaceStats();
      }
      return interfaces == null ? null : interfaces.read(index);
    } catch (PosixException unavailable) {
      closeInterfaces();
      return null;
    }
  }

  private void closeInterfaces() {
    if (interfaces != null) {
      interfaces.close();
      interfaces = null;
    }
  }

  private static TcpConnection connection(Socket socket) {
    return new TcpConnection(
        socket.id(),
        address(socket.localAddress()),
        socket.localPort(),
        address(socket.remoteAddress()),
        socket.remotePort(),
        socket.listening() ? State.LISTENING : socket.connecting() ? State.DIALLING : State.OPEN,
        new Sending(
            socket.listening() ? 0 : socket.queuedBytes(),
            (int) socket.tcpInfo(TcpInfo.UNACKED),
            (int) socket.tcpInfo(TcpInfo.RETRANSMITS),
            socket.tcpInfo(TcpInfo.DATA_SEGMENTS_SENT),
            socket.tcpInfo(TcpInfo.TOTAL_RETRANSMITS),
            socket.tcpInfo(TcpInfo.DUPLICATES),
            MILLI * socket.tcpInfo(TcpInfo.LAST_ACK_RECEIVED),
            dropped(socket)),
        new Path(
            MICRO * socket.tcpInfo(TcpInfo.ROUND_TRIP),
            minRoundTrip(socket.tcpInfo(TcpInfo.LEAST_ROUND_TRIP)),
            MICRO * socket.tcpInfo(TcpInfo.RESEND),
            (int) socket.tcpInfo(TcpInfo.SEND_MSS),
            (int) socket.tcpInfo(TcpInfo.PATH_MTU)),
        new Receiving(
            socket.tcpInfo(TcpInfo.BYTES_RECEIVED),
            MILLI * socket.tcpInfo(TcpInfo.LAST_DATA_RECEIVED),
            socket.tcpInfo(TcpInfo.DATA_SEGMENTS_RECEIVED),
            socket.tcpInfo(TcpInfo.OUT_OF_ORDER)));
  }

  /**
   * Linux counts a segment as sent before the firewall and the queue see it (tcp_output.c). If they
   * drop it, it is sent again as new, so it is neither delivered, in flight nor retransmitted.
   */
  private static long dropped(Socket socket) {
    long delivered = socket.tcpInfo(TcpInfo.DELIVERED);
    long inFlight = socket.tcpInfo(TcpInfo.UNACKED) - socket.tcpInfo(TcpInfo.SACKED);
    long first =
        socket.tcpInfo(TcpInfo.DATA_SEGMENTS_SENT) - socket.tcpInfo(TcpInfo.TOTAL_RETRANSMITS);
    return delivered == 0 ? 0 : first - inFlight - delivered;
  }

  /**
   * Converts the minimum round-trip time to nanoseconds, or to 0 if the kernel reports it as
   * unknown (0xffffffff).
   */
  private static long minRoundTrip(long micros) {
    return micros == 0xffff_ffffL ? 0 : MICRO * micros;
  }

  /** Formats an IP address. The JDK converts an IPv4-mapped IPv6 address to IPv4. */
  private static String address(byte[] bytes) {
    try {
      return InetAddress.getByAddress(bytes).getHostAddress();
    } catch (IOException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    closeInterfaces();
    SocketDiag open = kernel;
    kernel = null;
    if (open != null) {
      open.close();
    }
  }
}
