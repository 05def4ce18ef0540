package io.etcdprobe.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Allocates ports for servers that start later and may be restarted. A port must stay free while
 * its server is down. So the ports are below the kernel's ephemeral range, which outgoing
 * connections use. For the same reason, each port is given out only once, even across processes.
 */
public final class FreePorts {

  private static final Path EPHEMERAL = Path.of("/proc/sys/net/ipv4/ip_local_port_range");
  private static final int MIN_PORT = 10_000;
  private static final int ATTEMPTS = 1000;

  /**
   * An empty lock file. A process reserves port N by locking byte N of this file until the process
   * exits.
   */
  private static final FileChannel RESERVED = reserved();

  private FreePorts() {}

  private static FileChannel reserved() {
    Path file =
        Path.of(
            System.getProperty("java.io.tmpdir"),
            "etcd-probe-ports-" + System.getProperty("user.name"));
    try {
      return FileChannel.open(
          file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** Returns a port that is currently free for both TCP and UDP. */
  public static int one() {
    try {
      // Files.readString would read only one character of this file (see
      // findings/sysctl-in-java.sh).
      String range = Files.readAllLines(EPHEMERAL).getFirst();
      int end = Integer.parseInt(range.strip().split("\\s+", -1)[0]);
      for (int i = 0; i < ATTEMPTS; i++) {
        try {
          if (end <= MIN_PORT) {
            return bindable(0);
          }
          int port = ThreadLocalRandom.current().nextInt(MIN_PORT, end);
          if (RESERVED.tryLock(port, 1, false) != null) {
            return bindable(port);
          }
        } catch (IOException | OverlappingFileLockException taken) {
          // The port is in use, so try another one.
        }
      }
      throw new IOException("no free port from " + MIN_PORT + " to " + end);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** Returns distinct ports that are currently free. */
  public static List<Integer> some(int count) {
    Set<Integer> ports = new LinkedHashSet<>();
    while (ports.size() < count) {
      ports.add(one());
    }
    return List.copyOf(ports);
  }

  private static int bindable(int port) throws IOException {
    try (ServerSocket socket = new ServerSocket(port, 1);
        DatagramSocket twin = new DatagramSocket(socket.getLocalPort())) {
      return twin.getLocalPort();
    }
  }
}
