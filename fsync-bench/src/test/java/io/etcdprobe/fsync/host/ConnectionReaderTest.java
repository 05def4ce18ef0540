package io.etcdprobe.fsync.host;

import static io.etcdprobe.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.etcdprobe.core.finding.InterfaceReading;
import io.etcdprobe.core.watch.sidecar.TcpConnection;
import io.etcdprobe.core.watch.sidecar.TcpConnection.State;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests reading the kernel's statistics for real TCP connections. */
@Timeout(60)
class ConnectionReaderTest {

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1", "::1"})
  void reportsBothEndsOfConnectionAndTheirTraffic(String host) throws IOException {
    InetAddress address = InetAddress.ofLiteral(host);
    try (ServerSocket server = new ServerSocket(0, 5, address);
        Socket client = new Socket(address, server.getLocalPort());
        Socket served = server.accept();
        ConnectionReader reader = new ConnectionReader()) {
      client.getOutputStream().write(new byte[1000]);
      assertThat(served.getInputStream().readNBytes(1000)).hasSize(1000);
      int port = server.getLocalPort();

      List<TcpConnection> found = reader.read(Set.of(port), List.of());

      assertThat(found)
          .extracting(TcpConnection::state)
          .containsExactlyInAnyOrder(State.LISTENING, State.OPEN, State.OPEN);
      TcpConnection near = end(found, client.getLocalPort());
      assertThat(near.remotePort()).isEqualTo(port);
      assertThat(near.localAddress()).isEqualTo(address.getHostAddress());
      assertThat(near.remoteAddress()).isEqualTo(address.getHostAddress());
      assertThat(near.sending().sentSegments()).isEqualTo(1);
      assertThat(near.sending().resentSegments()).isZero();
      assertThat(near.sending().queuedBytes()).isZero();
      assertThat(near.sending().timeouts()).isZero();
      assertThat(near.path().roundTripNanos()).isBetween(1_000L, 1_000_000_000L);
      assertThat(near.path().segmentBytes()).isBetween(500, 65_535);
      assertThat(near.path().mtuBytes()).isGreaterThan(near.path().segmentBytes());
      TcpConnection far = end(found, port);
      assertThat(far.remotePort()).isEqualTo(client.getLocalPort());
      assertThat(far.receiving().bytes()).isEqualTo(1000);
      assertThat(far.receiving().agoNanos()).isBetween(0L, 30_000_000_000L);
    }
  }

  @Test
  void failsWhenPortsHaveTooManySockets() throws IOException {
    List<Socket> sockets = new ArrayList<>();
    try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
        ConnectionReader reader = new ConnectionReader()) {
      while (sockets.size() < ConnectionReader.MAX_SOCKETS) {
        sockets.add(new Socket(server.getInetAddress(), server.getLocalPort()));
        sockets.add(server.accept());
      }

      assertThatThrownBy(() -> reader.read(Set.of(server.getLocalPort()), List.of()))
          .hasMessage("the ports have more than 2048 sockets");
    } finally {
      for (Socket socket : sockets) {
        socket.close();
      }
    }
  }

  private static TcpConnection end(List<TcpConnection> found, int localPort) {
    return found.stream()
        .filter(tcp -> tcp.open() && tcp.localPort() == localPort)
        .findFirst()
        .orElseThrow();
  }

  @Test
  void reportsQueuedBytesWhenPeerDoesNotRead() throws IOException {
    InetAddress address = InetAddress.getLoopbackAddress();
    try (ServerSocket server = new ServerSocket(0, 5, address);
        Socket client = new Socket(address, server.getLocalPort());
        Socket served = server.accept();
        ConnectionReader reader = new ConnectionReader()) {
      served.setReceiveBufferSize(4096);
      client.setSendBufferSize(1 << 20);
      Thread.ofVirtual().start(() -> flood(client));

      await("bytes are queued")
          .until(() ->
              end(reader.read(Set.of(server.getLocalPort()), List.of()), client.getLocalPort())
                      .sending()
                      .queuedBytes()
                  > 0);
    }
  }

  private static void flood(Socket client) {
    try {
      client.getOutputStream().write(new byte[8 << 20]);
    } catch (IOException closed) {
      // The test is over and has closed the socket.
    }
  }

  @Test
  void returnsOnlySocketsOfRequestedPorts() throws IOException {
    InetAddress address = InetAddress.getLoopbackAddress();
    try (ServerSocket one = new ServerSocket(0, 5, address);
        ServerSocket two = new ServerSocket(0, 5, address);
        ServerSocket other = new ServerSocket(0, 5, address);
        ConnectionReader reader = new ConnectionReader()) {
      Set<Integer> ports = new TreeSet<>(Set.of(one.getLocalPort(), two.getLocalPort()));
      for (int port = 1; ports.size() < 64; port++) {
        ports.add(port);
      }
      ports.remove(other.getLocalPort());

      assertThat(reader.read(ports, List.of()))
          .extracting(TcpConnection::localPort)
          .contains(one.getLocalPort(), two.getLocalPort())
          .doesNotContain(other.getLocalPort());
      assertThat(reader.read(Set.of(other.getLocalPort()), List.of()))
          .extracting(TcpConnection::localPort)
          .containsExactly(other.getLocalPort());
    }
  }

  @Test
  void rejectsReadAfterClose() {
    ConnectionReader reader = new ConnectionReader();
    reader.close();

    assertThatThrownBy(() -> reader.read(Set.of(1), List.of()))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("closed");
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1", "::1"})
  void readsOnlyTheClientsEndOfAConnectionToAServer(String address) throws IOException {
    InetAddress host = InetAddress.ofLiteral(address);
    try (ServerSocket server = new ServerSocket(0, 1, host);
        Socket client = new Socket(host, server.getLocalPort());
        ConnectionReader reader = new ConnectionReader()) {
      InetSocketAddress other =
          new InetSocketAddress(InetAddress.ofLiteral("127.0.0.9"), server.getLocalPort());
      List<InetSocketAddress> both =
          List.of(other, new InetSocketAddress(host, server.getLocalPort()));

      assertThat(reader.read(Set.of(2), both))
          .extracting(TcpConnection::localPort)
          .containsExactly(client.getLocalPort());
      assertThat(reader.read(Set.of(2), List.of(other))).isEmpty();
    }
  }

  @Test
  void countsTheBytesOfAnInterface() throws IOException {
    try (ConnectionReader reader = new ConnectionReader();
        DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
      assertThat(reader.readInterface(Integer.MAX_VALUE)).isNull();
      InterfaceReading before = Objects.requireNonNull(reader.readInterface(1));

      socket.send(new DatagramPacket(new byte[30_000], 30_000, socket.getLocalSocketAddress()));

      InterfaceReading after = Objects.requireNonNull(reader.readInterface(1));
      assertThat(after.name()).isEqualTo("lo");
      assertThat(after.carrier()).isTrue();
      assertThat(after.sentBytes() - before.sentBytes()).isGreaterThan(30_000);
    }
  }
}
