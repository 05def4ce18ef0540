package io.etcdprobe.watch.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.etcdprobe.fsync.host.ForeignFiles;
import io.etcdprobe.testing.Require;
import io.etcdprobe.testing.Waits;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class SidecarSocketTest {

  private static final byte[] RESPONSE = {1, 2, 3};

  @TempDir Path directory;

  @Test
  void respondsInADirectoryWithALongPathAndLeavesNoFile() throws IOException {
    Path deep = Files.createDirectory(directory.resolve("d".repeat(200)));
    try (var _ = new SidecarSocket(deep, () -> RESPONSE)) {
      awaitResponse(deep);
    }

    assertThat(deep).isEmptyDirectory();
    assertThat(SidecarSocket.ask(deep, SidecarSocket.LIMIT).exceptionally(_ -> null).join())
        .isNull();
  }

  @Test
  void givesUpOnASidecarThatHangsAndReplacesItsSocketLater() throws IOException {
    try (ServerSocketChannel hanging = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      hanging.bind(UnixDomainSocketAddress.of(directory.resolve("socket")));
      assertThat(SidecarSocket.ask(directory, SidecarSocket.LIMIT).exceptionally(_ -> null).join())
          .isNull();
    }
    try (var _ = new SidecarSocket(directory, () -> RESPONSE)) {
      awaitResponse(directory);
    }
  }

  @Test
  void makesNoResponseForClientsThatHaveGivenUp() throws IOException {
    UnixDomainSocketAddress address = UnixDomainSocketAddress.of(directory.resolve("socket"));
    CompletableFuture<byte[]> delayed = new CompletableFuture<>();
    AtomicInteger responses = new AtomicInteger();
    try (var _ =
            new SidecarSocket(
                directory,
                () -> {
                  responses.incrementAndGet();
                  return delayed.join();
                });
        var _ = SocketChannel.open(address)) {
      SocketChannel.open(address).close();
      delayed.complete(RESPONSE);

      try (SocketChannel last = SocketChannel.open(address)) {
        assertThat(Channels.newInputStream(last).readAllBytes()).isEqualTo(RESPONSE);
      }
      assertThat(responses).hasValue(2);
    }
  }

  @Test
  void refusesALinkASharedDirectoryAndAnotherUsersSocket() throws IOException {
    Require.root();
    Path socket = directory.resolve("socket");
    try (var _ = new SidecarSocket(directory, () -> RESPONSE)) {
      ForeignFiles.connect(socket).close();

      Path link = Files.createSymbolicLink(directory.resolve("link"), socket);
      assertThatIOException().isThrownBy(() -> ForeignFiles.connect(link));

      Files.setAttribute(directory, "unix:mode", 0777);
      assertThatIOException().isThrownBy(() -> ForeignFiles.connect(socket));

      Files.setAttribute(directory, "unix:mode", 0700);
      Files.setAttribute(socket, "unix:uid", 65534);
      assertThatIOException().isThrownBy(() -> ForeignFiles.connect(socket));
    }
  }

  private static void awaitResponse(Path directory) {
    Waits.await("a response")
        .untilAsserted(() ->
            assertThat(
                    SidecarSocket.ask(directory, Duration.ofSeconds(30))
                        .exceptionally(_ -> null)
                        .join())
                .isEqualTo(RESPONSE));
  }
}
