package io.etcdprobe.preflight;

import io.etcdprobe.core.common.timing.NanoClock;
import io.etcdprobe.preflight.wire.AuthenticatedConnection;
import io.etcdprobe.preflight.wire.Message;
import io.etcdprobe.preflight.wire.Nonces;
import io.etcdprobe.preflight.wire.PreflightException;
import io.etcdprobe.preflight.wire.Token;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Listens on etcd's ports on a host that will become an etcd member. It responds to the network
 * tests of clients that have the shared token. On request, it also tests the network to other
 * members.
 *
 * <p>Clients without the token get no response and are only counted. The listener limits
 * connections, sessions, rates and sizes. This class is thread-safe.
 */
public final class PreflightListener implements AutoCloseable {

  private static final int BACKLOG = 128;
  private static final int MAX_UNAUTHENTICATED = 64;
  private static final int MAX_CONNECTIONS = 256;
  private static final long PAUSE_NANOS = Duration.ofMillis(20).toNanos();
  private static final long AUTH_TIMEOUT_NANOS = Duration.ofSeconds(5).toNanos();

  /**
   * The settings of a listener.
   *
   * @param addresses the addresses to listen on. A wildcard address means all addresses of the
   *     host.
   * @param token the secret that all members share
   * @param version the version of this program, which is sent to clients
   */
  public record Options(List<InetSocketAddress> addresses, Token token, String version) {}

  private final Token token;
  private final Message.Identity identity;
  private final Consumer<String> log;
  private final NanoClock clock;
  private final Nonces nonces = new Nonces();
  private final Sessions sessions;
  private final Set<Socket> connections = ConcurrentHashMap.newKeySet();
  private final LinkedHashSet<Socket> unauthenticated = new LinkedHashSet<>();
  private final Semaphore connectionPermits = new Semaphore(MAX_CONNECTIONS);
  private final LongAdder rejectedConnections = new LongAdder();
  private final LongAdder strayDatagrams = new LongAdder();
  private final List<ServerSocket> servers = new ArrayList<>();
  private final List<UdpPort> udpPorts = new ArrayList<>();
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile long lastCall;

  private PreflightListener(
      Options options, Consumer<String> log, NanoClock clock, InstantSource time) {
    this.token = options.token();
    this.identity = new Message.Identity(options.version());
    this.log = log;
    this.clock = clock;
    this.sessions = new Sessions(token, log, clock, time);
    lastCall = clock.nanoTime();
  }

  /**
   * Binds all addresses for TCP and UDP and starts serving.
   *
   * @param log receives one line for each authenticated client and for each probe
   * @throws PreflightException with a message for the user if an address cannot be bound. In that
   *     case, all addresses are released.
   */
  public static PreflightListener open(
      Options options, Consumer<String> log, NanoClock clock, InstantSource time)
      throws PreflightException {
    PreflightListener listener = new PreflightListener(options, log, clock, time);
    for (InetSocketAddress address : options.addresses()) {
      try {
        listener.bind(address);
      } catch (BindException refused) {
        listener.close();
        throw new PreflightException(
            text(address)
                + " is not available: "
                + refused.getMessage()
                + (inUse(refused)
                    ? ". Is etcd or another listener already running here?"
                    : ". Is it an address of this host?"),
            refused);
      } catch (IOException failed) {
        listener.close();
        throw new PreflightException(
            text(address) + " is not available: " + failed.getMessage(), failed);
      }
    }
    return listener;
  }

  private void bind(InetSocketAddress address) throws IOException {
    ServerSocket server = new ServerSocket();
    servers.add(server);
    server.setReuseAddress(true);
    server.bind(address, BACKLOG);
    int port = server.getLocalPort();
    for (InetAddress own : addresses(address.getAddress())) {
      try {
        udpPorts.add(
            new UdpPort(new InetSocketAddress(own, port), sessions, clock, strayDatagrams));
      } catch (BindException refused) {
        if (!address.getAddress().isAnyLocalAddress() || inUse(refused)) {
          throw refused;
        }
        // This happens, for example, while the kernel checks an IPv6 address for duplicates.
        log.accept(own.getHostAddress() + " cannot receive UDP: " + refused.getMessage());
      }
    }
    Thread.ofPlatform().daemon().name("preflight-tcp-" + port).start(() -> accept(server));
  }

  private static boolean isUp(NetworkInterface one) {
    try {
      return one.isUp();
    } catch (SocketException gone) {
      return false;
    }
  }

  private static boolean inUse(BindException refused) {
    return String.valueOf(refused.getMessage()).contains("in use");
  }

  /**
   * Expands a wildcard address to the host's addresses, except link-local ones. Any other address
   * is returned unchanged.
   */
  private static List<InetAddress> addresses(InetAddress address) throws IOException {
    if (!address.isAnyLocalAddress()) {
      return List.of(address);
    }
    return NetworkInterface.networkInterfaces()
        .filter(PreflightListener::isUp)
        .flatMap(NetworkInterface::inetAddresses)
        .filter(own -> !own.isLinkLocalAddress())
        .toList();
  }

  private void accept(ServerSocket server) {
    while (!server.isClosed()) {
      try {
        startServing(server.accept());
      } catch (IOException | OutOfMemoryError failed) {
        // The server was closed, this connection was lost, or there are too many open files.
        LockSupport.parkNanos(PAUSE_NANOS);
      }
    }
  }

  /**
   * Serves a client on a platform thread. With a virtual thread, each message would wake two or
   * three threads instead of one.
   */
  private void startServing(Socket socket) {
    connections.add(socket);
    addUnauthenticated(socket);
    try {
      Thread.ofPlatform().daemon().name("preflight-caller").start(() -> serve(socket));
    } catch (OutOfMemoryError noThread) {
      leave(socket);
      throw noThread;
    }
  }

  private void leave(Socket socket) {
    removeUnauthenticated(socket);
    close(socket);
    connections.remove(socket);
  }

  /**
   * Tracks a connection that has not authenticated yet. If there are too many such connections, the
   * oldest one is closed. It is unlikely to be a real client, because clients with the token
   * authenticate immediately.
   */
  private void addUnauthenticated(Socket socket) {
    synchronized (unauthenticated) {
      unauthenticated.add(socket);
      if (unauthenticated.size() > MAX_UNAUTHENTICATED) {
        close(unauthenticated.removeFirst());
      }
    }
  }

  private void removeUnauthenticated(Socket socket) {
    synchronized (unauthenticated) {
      unauthenticated.remove(socket);
    }
  }

  private void serve(Socket socket) {
    boolean waiting = true;
    try {
      AuthenticatedConnection connection =
          AuthenticatedConnection.accept(socket, token, nonces, clock, AUTH_TIMEOUT_NANOS);
      removeUnauthenticated(socket);
      waiting = false;
      lastCall = clock.nanoTime();
      serve(connection);
    } catch (PreflightException | IOException stranger) {
      rejectedConnections.add(waiting ? 1 : 0);
    } finally {
      leave(socket);
    }
  }

  private void serve(AuthenticatedConnection connection) throws IOException, PreflightException {
    if (!connectionPermits.tryAcquire()) {
      connection.send(new Message.Refused("has too many connections"));
      return;
    }
    try (SessionHandler handler = new SessionHandler(connection, sessions, clock, identity)) {
      handler.serve();
    } catch (IOException hungUp) {
      // The client closed the connection, which is the normal way to finish.
    } finally {
      lastCall = clock.nanoTime();
      connectionPermits.release();
    }
  }

  /**
   * Waits until the listener is closed or has been idle for the given time. The listener is idle
   * while no authenticated client is connected.
   */
  public void await(Duration idleTimeout) throws InterruptedException {
    long left = idleTimeout.toNanos();
    boolean ended = false;
    while (!ended && left > 0) {
      ended = closed.await(left, TimeUnit.NANOSECONDS);
      left = idleTimeout.toNanos() - (clock.nanoTime() - lastCall);
      if (connectionPermits.availablePermits() < MAX_CONNECTIONS) {
        left = Math.max(left, PAUSE_NANOS);
      }
    }
    log.accept(ended ? "stopped" : "stopped after --idle-timeout");
  }

  /**
   * Returns the number of rejected connections. A connection is rejected if the client lacks the
   * token, disconnects, is too slow, or replays an earlier handshake.
   */
  public long rejectedConnections() {
    return rejectedConnections.sum();
  }

  /** Returns the number of received datagrams that belong to no session. */
  public long strayDatagrams() {
    return strayDatagrams.sum();
  }

  /** Returns the bound ports, in the order of the addresses. */
  public List<Integer> ports() {
    return servers.stream().map(ServerSocket::getLocalPort).toList();
  }

  @Override
  public void close() {
    closed.countDown();
    for (ServerSocket server : servers) {
      try {
        server.close();
      } catch (IOException ignored) {
        // The socket is no longer used, so a failure to close it does not matter.
      }
    }
    for (UdpPort port : udpPorts) {
      try {
        port.close();
      } catch (IOException ignored) {
        // The port is no longer used, so a failure to close it does not matter.
      }
    }
    connections.forEach(PreflightListener::close);
  }

  private static void close(Socket socket) {
    try {
      socket.close();
    } catch (IOException ignored) {
      // The socket is no longer used, so a failure to close it does not matter.
    }
  }

  private static String text(InetSocketAddress address) {
    return address.getAddress().isAnyLocalAddress()
        ? "port " + address.getPort()
        : address.getAddress().getHostAddress() + ":" + address.getPort();
  }
}
