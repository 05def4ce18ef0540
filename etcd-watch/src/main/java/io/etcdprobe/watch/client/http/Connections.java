package io.etcdprobe.watch.client.http;

import java.io.IOException;
import java.security.cert.X509Certificate;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Pools the connections to one member, both active and idle. The Raft state has connections of its
 * own. Otherwise it would need a handshake while another page is read, and look like a pause.
 */
final class Connections implements AutoCloseable {

  static final String RAFT_PATH = "/debug/vars";

  private final Deque<Connection> idleForRaft = new ArrayDeque<>();
  private final Deque<Connection> idleForOthers = new ArrayDeque<>();
  private final Set<Connection> open = new HashSet<>();
  private boolean closed;

  /**
   * Returns a usable idle connection with the given TLS context, or null if there is none. While
   * searching, it closes idle connections that are broken or use another TLS context.
   */
  @Nullable Connection takeIdle(@Nullable SSLContext identity, String path) {
    for (Connection connection = poll(path); connection != null; connection = poll(path)) {
      if (connection.isOf(identity) && !connection.stale()) {
        return connection;
      }
      close(connection);
    }
    return null;
  }

  private synchronized @Nullable Connection poll(String path) {
    return idle(path).pollLast();
  }

  private Deque<Connection> idle(String path) {
    return path.equals(RAFT_PATH) ? idleForRaft : idleForOthers;
  }

  /** Creates a connection that is not connected yet. */
  synchronized Connection create(@Nullable SSLContext identity) throws IOException {
    if (closed) {
      throw new IOException("closed");
    }
    Connection connection = new Connection(identity);
    open.add(connection);
    return connection;
  }

  /** Returns the connection to the pool if it is reusable, and closes it otherwise. */
  void release(Connection connection, String path) {
    if (!keep(connection, path)) {
      close(connection);
    }
  }

  private synchronized boolean keep(Connection connection, String path) {
    if (closed || !connection.reusable()) {
      return false;
    }
    idle(path).addLast(connection);
    return true;
  }

  void close(Connection connection) {
    connection.close();
    synchronized (this) {
      open.remove(connection);
    }
  }

  /** Closes all connections, including those in use. */
  @Override
  public synchronized void close() {
    closed = true;
    idleForRaft.clear();
    idleForOthers.clear();
    open.forEach(Connection::close);
    open.clear();
  }

  /** Returns the server's certificates on any open connection, or an empty list. */
  synchronized List<X509Certificate> presented() {
    return open.stream()
        .map(Connection::presented)
        .filter(chain -> !chain.isEmpty())
        .findAny()
        .orElse(List.of());
  }
}
