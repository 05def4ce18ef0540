package io.etcdprobe.watch.discovery;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.fsync.host.ProcessOwner;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class ServerEndTest {

  @Test
  void connectionHasNoOwnerUntilItIsAccepted() throws Exception {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        Socket client = new Socket(server.getInetAddress(), server.getLocalPort())) {
      assertThat(requireNonNull(ServerEnd.awaitAccepted(client, 0)).owner()).isEmpty();

      try (Socket _ = server.accept()) {
        assertThat(requireNonNull(ServerEnd.awaitAccepted(client, 0)).owner())
            .hasValue(ProcessOwner.of(Path.of("/proc/self")).uid());
      }
    }
  }
}
