package io.etcdprobe.watch.history;

import io.etcdprobe.fsync.host.ForeignFiles;
import io.etcdprobe.fsync.posix.PinnedPath;
import java.io.Closeable;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * The socket in a history's directory, through which commands on the node reach its sidecar
 * (decision 0078). A client sends nothing, and reads one response up to the end of the stream.
 */
public final class SidecarSocket implements Closeable {

  /** How long a client waits for a response that spares it from measuring. */
  public static final Duration LIMIT = Duration.ofMillis(950);

  private static final String NAME = "socket";
  private static final int MAX_BYTES = 8 << 20;

  private final Path path;
  private final ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);

  /** Starts to serve in a directory that this process has locked. */
  SidecarSocket(Path directory, Supplier<byte[]> response) throws IOException {
    path = directory.resolve(NAME);
    // A socket's path has at most 107 bytes, and the pinned one is short.
    try (PinnedPath pinned = new PinnedPath(directory, true)) {
      if (!Files.isRegularFile(path)) {
        Files.deleteIfExists(path);
      }
      server.bind(UnixDomainSocketAddress.of(pinned.path().resolve(NAME)));
      Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-------"));
    } catch (IOException failed) {
      server.close();
      throw failed;
    }
    Thread.ofPlatform().daemon().name(NAME).start(() -> serve(response));
  }

  private void serve(Supplier<byte[]> response) {
    while (server.isOpen()) {
      try (SocketChannel client = server.accept()) {
        respond(client, response);
      } catch (IOException cannotAccept) {
        // An error such as EMFILE would repeat at once.
        LockSupport.parkNanos(LIMIT.toNanos());
      }
    }
  }

  private static void respond(SocketChannel client, Supplier<byte[]> response) {
    try {
      // Clients that gave up while this process hung must not delay the ones behind them.
      client.configureBlocking(false);
      if (client.read(ByteBuffer.allocate(1)) == 0) {
        client.configureBlocking(true);
        client.write(ByteBuffer.wrap(response.get()));
      }
    } catch (IOException gone) {
      // The client measures by itself.
    }
  }

  /**
   * Asks the sidecar that owns a directory. The result fails with an {@link IOException} if there
   * is no such sidecar or {@link ForeignFiles} does not trust it, and with a timeout after the
   * limit.
   */
  public static CompletableFuture<byte[]> ask(Path directory, Duration limit) {
    CompletableFuture<byte[]> response = new CompletableFuture<>();
    Thread reader =
        Thread.ofPlatform()
            .daemon()
            .name(NAME)
            .start(() -> {
              try (SocketChannel sidecar = ForeignFiles.connect(directory.resolve(NAME))) {
                response.complete(Channels.newInputStream(sidecar).readNBytes(MAX_BYTES));
              } catch (IOException none) {
                response.completeExceptionally(none);
              }
            });
    return response
        .orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS)
        .whenComplete((_, _) -> reader.interrupt());
  }

  @Override
  public void close() throws IOException {
    server.close();
    Files.deleteIfExists(path);
  }
}
