package io.etcdprobe.lab.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Forwards connections from other members to one member's peer port. In both directions, the data
 * passes through a {@link Link}, which can delay or block it. The data stays in order.
 *
 * <p>The proxy uses the kernel's socket table to find out which member opened a connection. A fault
 * on one member can therefore also affect that member's outgoing connections. Connections between
 * the other members are not affected.
 *
 * <p>Like TCP, a blocked link does not lose data. The data waits until the link is unblocked or one
 * side closes the connection.
 */
final class PeerProxy implements AutoCloseable {

  private static final int CHUNK_BYTES = 16 * 1024;
  private static final int MAX_CHUNKS_IN_FLIGHT = 256;
  private static final long SEED = 0x6c696e6b;

  private final String member;
  private final InetSocketAddress target;
  private final Links links;
  private final Function<Integer, @Nullable String> callers;
  private final ServerSocket listener;
  private final Set<Socket> open = ConcurrentHashMap.newKeySet();

  /** Holds the name of the connecting member. The name is null until the lookup has found it. */
  private final class Caller {
    final int port;
    volatile @Nullable String name;

    Caller(int port) {
      this.port = port;
    }

    void lookUp() {
      name = callers.apply(port);
    }
  }

  /** A block of data in flight. An empty chunk marks the end of the stream. */
  private static final class Chunk {
    final byte[] bytes;
    final long dueNanos;

    Chunk(byte[] bytes, long dueNanos) {
      this.bytes = bytes;
      this.dueNanos = dueNanos;
    }
  }

  private static final Chunk END = new Chunk(new byte[0], 0);

  /**
   * Starts a proxy for one member.
   *
   * @param member the name of the member that receives the forwarded connections
   * @param target the address of the member's peer port. The proxy listens on the same host.
   * @param callers a function that finds out which member opened a connection. It takes the
   *     connection's source port and returns the member's name.
   */
  PeerProxy(
      String member,
      InetSocketAddress target,
      Links links,
      Function<Integer, @Nullable String> callers)
      throws IOException {
    this.member = member;
    this.target = target;
    this.links = links;
    this.callers = callers;
    listener = new ServerSocket(0, 128, target.getAddress());
    Thread.ofVirtual().name("peer-proxy-" + member).start(this::listen);
  }

  int port() {
    return listener.getLocalPort();
  }

  private void listen() {
    while (!listener.isClosed()) {
      try {
        Socket clientSocket = listener.accept();
        Thread.ofVirtual().start(() -> connect(clientSocket));
      } catch (IOException closed) {
        return;
      }
    }
  }

  private void connect(Socket clientSocket) {
    open.add(clientSocket);
    Socket memberSocket = new Socket();
    open.add(memberSocket);
    Caller caller = new Caller(clientSocket.getPort());
    try {
      // Connect first, because peers call a member that is down many times a second.
      memberSocket.connect(target);
      if (links.clean()) {
        // Find out in the background which member is connecting. The lookup is slow, and the result
        // is needed only after a fault is injected. Use a platform thread, because reading /proc
        // would block the carrier thread of a virtual thread. That would delay the other
        // connections.
        Thread.ofPlatform().daemon().start(caller::lookUp);
      } else {
        caller.lookUp();
      }
      links.awaitOpen(caller.name, member);
      clientSocket.setTcpNoDelay(true);
      memberSocket.setTcpNoDelay(true);
      Thread back = pump(memberSocket, clientSocket, caller);
      Thread forth = pump(clientSocket, memberSocket, caller);
      forth.join();
      back.join();
    } catch (IOException gone) {
      // The member is down, so its peers see the connection close.
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } finally {
      close(clientSocket);
      close(memberSocket);
    }
  }

  /** Copies data in one direction until either socket is closed, and returns the writer thread. */
  private Thread pump(Socket from, Socket to, Caller caller) {
    BlockingQueue<Chunk> inFlight = new ArrayBlockingQueue<>(MAX_CHUNKS_IN_FLIGHT);
    Random random = new Random(SEED);
    Thread.ofVirtual()
        .start(() -> {
          byte[] buffer = new byte[CHUNK_BYTES];
          try {
            try {
              InputStream in = from.getInputStream();
              for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
                long late = links.between(caller.name, member).sampleDelayNanos(random::nextDouble);
                inFlight.put(new Chunk(Arrays.copyOf(buffer, n), System.nanoTime() + late));
              }
            } catch (IOException closed) {
              // The socket is closed. The next statement queues END, which tells the writer thread
              // to stop.
            }
            inFlight.put(END);
          } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
          }
        });
    return Thread.ofVirtual()
        .start(() -> {
          try {
            OutputStream out = to.getOutputStream();
            Chunk next = inFlight.take();
            while (next.bytes.length > 0) {
              deliver(next, out, caller);
              next = inFlight.take();
            }
            to.shutdownOutput();
          } catch (IOException gone) {
            close(from);
            close(to);
          } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
          }
        });
  }

  private void deliver(Chunk chunk, OutputStream out, Caller caller)
      throws IOException, InterruptedException {
    long wait = chunk.dueNanos - System.nanoTime();
    while (wait > 0) {
      LockSupport.parkNanos(wait);
      wait = chunk.dueNanos - System.nanoTime();
    }
    links.awaitOpen(caller.name, member);
    out.write(chunk.bytes);
  }

  private void close(Socket socket) {
    open.remove(socket);
    try {
      socket.close();
    } catch (IOException closed) {
      // The socket is no longer needed, so the error does not matter.
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
    open.forEach(this::close);
  }
}
