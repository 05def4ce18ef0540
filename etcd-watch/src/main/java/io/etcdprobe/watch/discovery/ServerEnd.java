package io.etcdprobe.watch.discovery;

import io.etcdprobe.watch.client.access.ClientUrl;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The server's socket of a connection to this machine. A listener's owner proves nothing about a
 * connection, because a firewall rule can forward it elsewhere.
 *
 * @param owner the ID of the user that holds the socket, or empty if no process does
 */
record ServerEnd(OptionalLong owner) {

  /** The kernel can skip a row while other sockets open and close. */
  private static final int READS = 3;

  private static final int POLL_MILLIS = 10;
  private static final int CONNECT_MILLIS = 1000;

  /**
   * Waits until a process has accepted a connection, or the time is up. Returns null if our network
   * namespace has no such socket at the address that we connected to.
   */
  static @Nullable ServerEnd awaitAccepted(Socket connection, long nanos)
      throws InterruptedException {
    long start = System.nanoTime();
    ServerEnd end = of(connection);
    while (end != null && end.owner.isEmpty() && System.nanoTime() - start < nanos) {
      Thread.sleep(POLL_MILLIS);
      end = of(connection);
    }
    return end;
  }

  /** Returns whether a test connection to a URL of this machine succeeds, but ends elsewhere. */
  static boolean forwarded(ClientUrl url) {
    if (!LocalEndpoint.isLocal(url)) {
      return false;
    }
    try (Socket connection = new Socket(Proxy.NO_PROXY)) {
      connection.connect(new InetSocketAddress(url.host(), url.port()), CONNECT_MILLIS);
      return of(connection) == null;
    } catch (IOException refused) {
      return false;
    }
  }

  private static @Nullable ServerEnd of(Socket connection) {
    List<String> server =
        LocalEndpoint.spellings(connection.getInetAddress(), connection.getPort());
    List<String> client =
        LocalEndpoint.spellings(connection.getLocalAddress(), connection.getLocalPort());
    for (int i = 0; i < READS; i++) {
      List<String[]> rows =
          LocalEndpoint.sockets(
              Path.of("/proc"),
              all ->
                  all.filter(row -> server.contains(row[1]) && client.contains(row[2])).limit(1));
      if (!rows.isEmpty()) {
        String[] row = rows.getFirst();
        // A socket that no process holds has no inode, and many kernels show root as its user.
        return new ServerEnd(
            row[9].equals("0") ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(row[7])));
      }
    }
    return null;
  }
}
