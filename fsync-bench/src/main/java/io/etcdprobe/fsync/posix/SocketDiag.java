package io.etcdprobe.fsync.posix;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.function.Consumer;

/**
 * Reads the TCP sockets of all processes in this network namespace with netlink's sock_diag(7),
 * which needs no privileges. The kernel searches its connection table and returns only the sockets
 * with the given ports.
 *
 * <p>The layouts and constants come from linux/netlink.h, sock_diag.h, inet_diag.h and tcp.h. They
 * are the same on x86-64 and aarch64.
 */
public final class SocketDiag implements AutoCloseable {

  private static final int AF_INET = 2;
  private static final int AF_INET6 = 10;

  private static final int NETLINK_SOCK_DIAG = 4;

  private static final int REQUEST_BYTES = 56;

  private static final int SOCKET_BYTES = 72;
  private static final int SOCK_DIAG_BY_FAMILY = 20;

  private static final int IPPROTO_TCP = 6;
  private static final int WITH_TCP_INFO = 1 << 1;
  private static final int FILTER = 1;
  private static final int TCP_INFO = 2;

  /** The kernel's TCP state numbers, used as bit positions in the request. */
  private static final int ESTABLISHED = 1;

  private static final int SYN_SENT = 2;
  private static final int LISTEN = 10;

  /** Opcodes of the filter program (inet_diag.h, INET_DIAG_BC_...). */
  private static final int JUMP = 1;

  private static final int SOURCE_AT_LEAST = 2;
  private static final int SOURCE_AT_MOST = 3;
  private static final int TARGET_AT_LEAST = 4;
  private static final int TARGET_AT_MOST = 5;
  private static final int TARGET_IS = 8;

  /**
   * The size in bytes of the filter program for one port. The source port and the destination port
   * each need two 8-byte conditions and a 4-byte jump.
   */
  private static final int PORT_BYTES = 2 * (2 * 8 + 4);

  private static final int MAX_PORTS = 64;

  /**
   * A view of one socket in the kernel's response. It is valid only during the callback that
   * receives it.
   */
  public static final class Socket {

    private final ByteBuffer response;

    private final ByteBuffer info;

    private Socket(ByteBuffer response) {
      this.response = response;
      info = Netlink.attribute(response, SOCKET_BYTES, TCP_INFO);
    }

    /** Returns the kernel's unique ID for the socket. */
    public long id() {
      return response.getLong(44);
    }

    /** Returns whether the socket is listening for connections. */
    public boolean listening() {
      return state() == LISTEN;
    }

    /**
     * Returns whether the socket is waiting for the response to a connection request (SYN_SENT).
     */
    public boolean connecting() {
      return state() == SYN_SENT;
    }

    private int state() {
      return response.get(1);
    }

    /** Returns the local port. */
    public int localPort() {
      return port(4);
    }

    /** Returns the remote port. */
    public int remotePort() {
      return port(6);
    }

    /** Reads a port number in network byte order. */
    private int port(int offset) {
      return Byte.toUnsignedInt(response.get(offset)) << 8
          | Byte.toUnsignedInt(response.get(offset + 1));
    }

    /** Returns the local address, 4 or 16 bytes long. */
    public byte[] localAddress() {
      return address(8);
    }

    /** Returns the remote address, 4 or 16 bytes long. */
    public byte[] remoteAddress() {
      return address(24);
    }

    private byte[] address(int offset) {
      byte[] address = new byte[response.get(0) == AF_INET ? 4 : 16];
      response.get(offset, address);
      return address;
    }

    /**
     * Returns the number of bytes that were written to the socket and are not yet acknowledged by
     * the remote host (idiag_wqueue).
     */
    public long queuedBytes() {
      return Integer.toUnsignedLong(response.getInt(60));
    }

    /** Returns an unsigned field of struct tcp_info, or 0 if this kernel does not provide it. */
    public long tcpInfo(TcpInfo field) {
      return Netlink.number(info, field.offset, field.bytes);
    }
  }

  /**
   * Fields of struct tcp_info (linux/tcp.h). Newer kernels append fields but never move existing
   * ones.
   */
  public enum TcpInfo {
    /** Number of retransmission timeouts in a row for the oldest unacknowledged segment. */
    RETRANSMITS(2, 1),
    /** Retransmission timeout, in microseconds. */
    RESEND(8, 4),
    /** Maximum segment size for sending, in bytes. */
    SEND_MSS(16, 4),
    /** Number of unacknowledged segments, either in flight or lost. */
    UNACKED(24, 4),
    /** How many of them the remote host has acknowledged out of order (SACK). */
    SACKED(28, 4),
    /** Time since data was last received, in milliseconds. */
    LAST_DATA_RECEIVED(52, 4),
    /** Time since an acknowledgment was last received, in milliseconds. */
    LAST_ACK_RECEIVED(56, 4),
    /** Path MTU, in bytes. */
    PATH_MTU(60, 4),
    /** Smoothed round-trip time, in microseconds. */
    ROUND_TRIP(68, 4),
    /** Number of segments retransmitted over the life of the connection. */
    TOTAL_RETRANSMITS(100, 4),
    /** Total data received, in bytes. */
    BYTES_RECEIVED(128, 8),
    /** Minimum recent round-trip time, in microseconds. */
    LEAST_ROUND_TRIP(148, 4),
    /** Number of data segments received. */
    DATA_SEGMENTS_RECEIVED(152, 4),
    /** Number of data segments sent. */
    DATA_SEGMENTS_SENT(156, 4),
    /** Number of segments that the remote host has acknowledged. Requires Linux 4.18 or later. */
    DELIVERED(192, 4),
    /**
     * Number of segments that the remote host reported as duplicates (DSACK). Requires Linux 4.19
     * or later.
     */
    DUPLICATES(216, 4),
    /** Number of segments that arrived after a gap. Requires Linux 5.4 or later. */
    OUT_OF_ORDER(224, 4);

    private final int offset;

    /** Size of the field in bytes: 1, 4 or 8. */
    private final int bytes;

    TcpInfo(int offset, int bytes) {
      this.offset = offset;
      this.bytes = bytes;
    }
  }

  private final Netlink kernel;

  /**
   * Opens a netlink socket.
   *
   * @throws PosixException if this kernel or its security policy does not allow it
   */
  public SocketDiag() throws PosixException {
    kernel = new Netlink(NETLINK_SOCK_DIAG);
  }

  /**
   * Finds the sockets whose local or remote port is in {@code ports}, and passes each of them to
   * {@code found} once. Only listening, connecting and connected sockets are included.
   *
   * @param ports at most 64 port numbers from 1 to 65535
   * @param servers at most 64 resolved addresses. The connections to them are included too
   * @throws PosixException if the kernel rejects the request
   */
  public synchronized void read(
      Collection<Integer> ports, Collection<InetSocketAddress> servers, Consumer<Socket> found)
      throws PosixException {
    if (ports.isEmpty() || ports.size() > MAX_PORTS) {
      throw new IllegalArgumentException(ports.size() + " ports");
    }
    for (int family : new int[] {AF_INET, AF_INET6}) {
      kernel.request(
          SOCK_DIAG_BY_FAMILY,
          Netlink.DUMP,
          request(family, ports, servers),
          body -> found.accept(new Socket(body)));
    }
  }

  private static ByteBuffer request(
      int family, Collection<Integer> ports, Collection<InetSocketAddress> servers) {
    int filter =
        Netlink.ATTRIBUTE_BYTES
            + ports.size() * PORT_BYTES
            + servers.stream().mapToInt(SocketDiag::filterBytes).sum();
    ByteBuffer request = Netlink.body(REQUEST_BYTES + filter);
    request.put((byte) family).put((byte) IPPROTO_TCP).put((byte) WITH_TCP_INFO);
    request.putInt(4, 1 << ESTABLISHED | 1 << SYN_SENT | 1 << LISTEN);
    request.position(REQUEST_BYTES).putShort((short) filter).putShort((short) FILTER);
    fill(request, ports, servers);
    return request;
  }

  /**
   * Returns the size of an instruction with a struct inet_diag_hostcond, and of the jump after it.
   */
  private static int filterBytes(InetSocketAddress server) {
    return 4 + 8 + server.getAddress().getAddress().length + 4;
  }

  /**
   * Writes the filter program that the kernel runs for each socket (sock_diag). The program accepts
   * a socket if its source or destination port is in {@code ports}, or if its destination is one of
   * the servers.
   *
   * <p>A jump to the end of the program accepts the socket. A jump 4 bytes past the end rejects it.
   * The kernel validates the program by following it as if every condition were true. A jump may
   * only lead to an instruction on that path.
   */
  private static void fill(
      ByteBuffer filter, Collection<Integer> ports, Collection<InetSocketAddress> servers) {
    for (InetSocketAddress server : servers) {
      byte[] address = server.getAddress().getAddress();
      operation(filter, TARGET_IS, filterBytes(server) - 4, filterBytes(server));
      filter
          .put((byte) (address.length == 4 ? AF_INET : AF_INET6))
          .put((byte) (8 * address.length));
      filter.putShort((short) 0).putInt(server.getPort()).put(address);
      operation(filter, JUMP, 4, filter.remaining());
    }
    for (int port : ports) {
      acceptPort(filter, port, SOURCE_AT_LEAST, SOURCE_AT_MOST);
      acceptPort(filter, port, TARGET_AT_LEAST, TARGET_AT_MOST);
    }
  }

  private static void acceptPort(ByteBuffer filter, int port, int... conditions) {
    int next = filter.position() + PORT_BYTES / 2;
    int otherwise = next == filter.limit() ? next + 4 : next;
    for (int code : conditions) {
      operation(filter, code, 8, otherwise - filter.position());
      operation(filter, 0, 0, port);
    }
    operation(filter, JUMP, 4, filter.remaining());
  }

  /** Writes one filter instruction (struct inet_diag_bc_op). */
  private static void operation(ByteBuffer filter, int code, int yes, int no) {
    filter.put((byte) code).put((byte) yes).putShort((short) no);
  }

  @Override
  public synchronized void close() {
    kernel.close();
  }
}
