package io.etcdprobe.preflight;

import static io.etcdprobe.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.etcdprobe.core.preflight.PathMtu;
import io.etcdprobe.core.preflight.PathRecord;
import io.etcdprobe.core.preflight.UdpTrace;
import io.etcdprobe.preflight.wire.AuthenticatedConnection;
import io.etcdprobe.preflight.wire.Datagram;
import io.etcdprobe.preflight.wire.Datagram.Kind;
import io.etcdprobe.preflight.wire.DatagramCodec;
import io.etcdprobe.preflight.wire.Message;
import io.etcdprobe.preflight.wire.PreflightException;
import io.etcdprobe.preflight.wire.Token;
import io.etcdprobe.testing.FreePorts;
import io.etcdprobe.testing.Sweeps;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests a listener on the loopback interface with clients that have the token and clients that
 * don't.
 */
class PreflightListenerTest {

  private static final String SECRET = "a secret of all members";
  private static final int TIMEOUT_MILLIS = 20_000;

  private final List<String> logLines = new CopyOnWriteArrayList<>();
  private Token token;
  private PreflightListener listener;
  private InetSocketAddress address;
  private long lastRead = System.nanoTime();
  private long ticks;

  /**
   * Follows the real time, but by at most 10ms for each call. So a pause of this process uses up
   * neither a timeout nor the time for a transfer.
   */
  private synchronized long nanoTime() {
    long now = System.nanoTime();
    ticks += Math.min(now - lastRead, 10_000_000);
    lastRead = now;
    return ticks;
  }

  @BeforeEach
  void listen() throws Exception {
    token = Token.of(SECRET);
    listener = open(new InetSocketAddress("127.0.0.1", FreePorts.one()));
    address = new InetSocketAddress("127.0.0.1", listener.ports().getFirst());
  }

  private PreflightListener open(InetSocketAddress... addresses) throws PreflightException {
    return PreflightListener.open(
        new PreflightListener.Options(List.of(addresses), token, "1.0"),
        logLines::add,
        this::nanoTime,
        Clock.systemUTC());
  }

  @AfterEach
  void close() {
    listener.close();
  }

  @Test
  void probesOnRequestAndAbortsProbeWhenClientDisconnects() throws Exception {
    try (AuthenticatedConnection caller =
        AuthenticatedConnection.call(address, token, TIMEOUT_MILLIS)) {
      long minute = Duration.ofMinutes(1).toNanos();
      caller.send(
          new Message.ProbeLatency(
              List.of("127.0.0.1"), List.of(address.getPort()), minute, 10_000_000, 100_000_000));
      // The listener reports progress every second while it probes.
      assertThat(caller.receive(TIMEOUT_MILLIS)).isInstanceOf(Message.Step.class);
    }

    // This listener acts as both members.
    long start = System.nanoTime();
    List<PathRecord> records = mesh("1.0");
    long took = System.nanoTime() - start;

    assertThat(records).hasSize(2);
    for (PathRecord path : records) {
      assertThat(path.failure()).isEmpty();
      assertThat(path.address()).isEqualTo("127.0.0.1");
      UdpTrace udp = path.udp();
      assertThat(udp.size()).isEqualTo(100);
      assertThat(udp.got().all().count()).isEqualTo(100);
      assertThat(udp.roundTripNanos(7)).isBetween(1L, took);
      assertThat(path.heartbeats().answered().all().count()).isEqualTo(10);
      assertThat(path.appends().answered().all().count()).isEqualTo(20);
      assertThat(path.appends().corrupted()).isZero();
      assertThat(path.capacity().mtuUp().kind()).isEqualTo(PathMtu.Kind.WHOLE);
      assertThat(path.capacity().mtuDown().kind()).isEqualTo(PathMtu.Kind.WHOLE);
      assertThat(path.capacity().requestUp().complete()).isTrue();
      assertThat(path.capacity().requestDown().bytes()).isEqualTo(3 << 19);
      assertThat(path.capacity().bulkUp().bytes()).isGreaterThan(1_000_000);
      assertThat(path.capacity().bulkDown().intact()).isTrue();
    }
    assertThat(logLines).anyMatch(line -> line.equals("127.0.0.1 requested a test of 127.0.0.1"));
  }

  @Test
  void rejectsListenerWithDifferentVersion() throws Exception {
    assertThat(mesh("2.0"))
        .hasSize(2)
        .allSatisfy(path ->
            assertThat(path.failure())
                .endsWith(
                    "its listener is version 1.0, but this is version 2.0. Use the same "
                        + "version on all"
                        + " members"));
  }

  private List<PathRecord> mesh(String version) throws Exception {
    List<PathRecord> records = new ArrayList<>();
    Mesh mesh =
        new Mesh(
            new Mesh.Options(
                List.of(
                    PreflightMember.parse("a=127.0.0.1,b=127.0.0.1", InetAddress::getAllByName)),
                List.of(address.getPort()),
                token,
                Duration.ofSeconds(1),
                Duration.ofMillis(10),
                Duration.ofMillis(100),
                Duration.ofMillis(200),
                Double.POSITIVE_INFINITY,
                version),
            this::nanoTime,
            Clock.systemUTC());
    mesh.run(
        new Mesh.Observer() {
          @Override
          public void doing(String what) {
            assertThat(what).isNotEmpty();
          }

          @Override
          public void recorded(PreflightMember from, PreflightMember to, List<PathRecord> paths) {
            records.addAll(paths);
          }

          @Override
          public boolean stopped() {
            return false;
          }
        });
    return records;
  }

  @Test
  void countsUnauthenticatedClientsWithoutRespondingOrLogging() throws Exception {
    byte[] valid = hello();
    Random random = new Random(1);
    int strangers = Sweeps.count(5000);
    for (int i = 0; i < strangers; i++) {
      byte[] bytes = valid.clone();
      switch (i % 4) {
        case 0 -> random.nextBytes(bytes);
        case 1 -> bytes[8 + random.nextInt(bytes.length - 8)] ^= (byte) (1 << random.nextInt(8));
        case 2 -> bytes = Arrays.copyOf(bytes, random.nextInt(bytes.length));
        default -> bytes = new byte[4096];
      }
      assertThat(responseTo(bytes)).as("unauthenticated client %d", i).isEmpty();
    }
    await("the rejected connections are counted")
        .until(() -> listener.rejectedConnections() >= strangers);

    assertThat(logLines).isEmpty();
    assertThat(listenerVersion()).isEqualTo("1.0");
  }

  @Test
  void acceptsClientWithTokenDespiteManyIdleConnections() throws Exception {
    List<Socket> idle = new ArrayList<>();
    try {
      for (int i = 0; i < 100; i++) {
        idle.add(new Socket(address.getAddress(), address.getPort()));
      }

      assertThat(listenerVersion()).isEqualTo("1.0");
    } finally {
      for (Socket socket : idle) {
        socket.close();
      }
    }
  }

  @Test
  void keepsRunningWhileAuthenticatedClientIsConnected() throws Exception {
    Thread end;
    try (AuthenticatedConnection connection =
        AuthenticatedConnection.call(address, token, TIMEOUT_MILLIS)) {
      connection.request(new Message.Identify(), Message.Identity.class, TIMEOUT_MILLIS);
      end = Thread.ofVirtual().start(this::awaitAMoment);

      assertThat(end.join(Duration.ofMillis(300)))
          .as("the wait ends while a client is connected")
          .isFalse();
    }
    assertThat(end.join(Duration.ofSeconds(30)))
        .as("the wait ends after the client disconnects")
        .isTrue();
    assertThat(logLines).containsExactly("stopped after --idle-timeout");
  }

  private void awaitAMoment() {
    try {
      listener.await(Duration.ofMillis(10));
    } catch (InterruptedException ended) {
      // The test is over.
    }
  }

  @Test
  void doesNotRespondToReplayedHandshake() throws Exception {
    byte[] hello = hello();
    // A client with the token has already sent these bytes, so sending them again is a replay.
    assertThat(responseTo(hello)).isEmpty();
  }

  /**
   * Returns the first handshake message of a client that has the token. A relay between the client
   * and the listener captures the message.
   */
  private byte[] hello() throws Exception {
    ByteArrayOutputStream captured = new ByteArrayOutputStream();
    try (ServerSocket between = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Thread relay =
          Thread.ofVirtual()
              .start(() -> {
                try (Socket client = between.accept();
                    Socket server = new Socket(address.getAddress(), address.getPort())) {
                  Thread back = Thread.ofVirtual().start(() -> copy(server, client, null));
                  copy(client, server, captured);
                  back.join();
                } catch (IOException | InterruptedException ended) {
                  // The test is over.
                }
              });
      try (AuthenticatedConnection connection =
          AuthenticatedConnection.call(
              new InetSocketAddress("127.0.0.1", between.getLocalPort()), token, TIMEOUT_MILLIS)) {
        assertThat(
                connection
                    .request(new Message.Identify(), Message.Identity.class, TIMEOUT_MILLIS)
                    .version())
            .isEqualTo("1.0");
      }
      relay.join();
    }
    return Arrays.copyOf(captured.toByteArray(), 40);
  }

  private static void copy(Socket from, Socket to, OutputStream captured) {
    try {
      InputStream in = from.getInputStream();
      byte[] bytes = new byte[4096];
      for (int read = in.read(bytes); read > 0; read = in.read(bytes)) {
        if (captured != null) {
          captured.write(bytes, 0, read);
        }
        to.getOutputStream().write(bytes, 0, read);
      }
      to.shutdownOutput();
    } catch (IOException ended) {
      // The remote side closed the connection.
    }
  }

  private byte[] responseTo(byte[] bytes) throws IOException {
    try (Socket socket = new Socket(address.getAddress(), address.getPort())) {
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.getOutputStream().write(bytes);
      socket.shutdownOutput();
      return socket.getInputStream().readAllBytes();
    } catch (SocketException reset) {
      return new byte[0];
    }
  }

  private String listenerVersion() throws Exception {
    try (AuthenticatedConnection connection =
        AuthenticatedConnection.call(address, token, TIMEOUT_MILLIS)) {
      return connection
          .request(new Message.Identify(), Message.Identity.class, TIMEOUT_MILLIS)
          .version();
    }
  }

  @Test
  void ignoresUnauthenticatedDatagrams() throws Exception {
    Random random = new Random(2);
    try (DatagramSocket stranger = new DatagramSocket();
        AuthenticatedConnection connection =
            AuthenticatedConnection.call(address, token, TIMEOUT_MILLIS)) {
      Message.SessionOpened watching =
          connection.request(
              new Message.OpenSession(100, 1_000_000_000),
              Message.SessionOpened.class,
              TIMEOUT_MILLIS);
      for (int i = 0; i < 10_000; i++) {
        byte[] bytes = new byte[56 + random.nextInt(200)];
        random.nextBytes(bytes);
        // An attacker who guesses the session ID still cannot produce a valid MAC.
        ByteBuffer.wrap(bytes)
            .putInt(0x45504631)
            .putInt(1 << 24)
            .putLong(i % 2 == 0 ? watching.session() : random.nextLong());
        stranger.send(new DatagramPacket(bytes, bytes.length, address));
      }
      await("the stray datagrams are counted").until(() -> listener.strayDatagrams() > 1000);
      stranger.setSoTimeout(200);
      assertThatThrownBy(() -> stranger.receive(new DatagramPacket(new byte[1000], 1000)))
          .isInstanceOf(SocketTimeoutException.class);

      Message.SessionRecord seen =
          connection.request(new Message.EndSession(), Message.SessionRecord.class, TIMEOUT_MILLIS);
      assertThat(seen.taken().all().count()).isZero();
    }
  }

  @Test
  void sendsLargeDatagramOnlyOnceAndOnlyToVerifiedAddress() throws Exception {
    try (DatagramSocket prober = new DatagramSocket();
        AuthenticatedConnection connection =
            AuthenticatedConnection.call(address, token, TIMEOUT_MILLIS)) {
      long session =
          connection
              .request(
                  new Message.OpenSession(0, 60_000_000_000L),
                  Message.SessionOpened.class,
                  TIMEOUT_MILLIS)
              .session();
      DatagramCodec codec = new DatagramCodec(connection, session);
      byte[] unproved = bytes(codec.write(Kind.WANT, 1, 1000, 0, DatagramCodec.HEADER_BYTES));
      assertThat(responses(prober, unproved, 0)).as("without a cookie").isEmpty();

      ByteBuffer fits =
          ByteBuffer.wrap(
              responses(prober, bytes(codec.write(Kind.LARGE, 2, 0, 0, 200)), 1).getFirst());
      Datagram response = codec.read(fits);
      assertThat(response).isNotNull();
      assertThat(response.value()).isEqualTo(200);
      byte[] wanted =
          bytes(codec.write(Kind.WANT, 3, 1000, response.cookie(), DatagramCodec.HEADER_BYTES));
      assertThat(responses(prober, wanted, 1))
          .singleElement()
          .satisfies(it -> assertThat(it).hasSize(1000));
      assertThat(responses(prober, wanted, 0)).as("responses to a replayed datagram").isEmpty();
    }
  }

  private static byte[] bytes(ByteBuffer buffer) {
    byte[] bytes = new byte[buffer.remaining()];
    buffer.get(bytes);
    return bytes;
  }

  /**
   * Sends a datagram and returns all responses. It waits long for the expected number of them, and
   * then 500ms for any others.
   */
  private List<byte[]> responses(DatagramSocket prober, byte[] bytes, int expected)
      throws IOException {
    prober.send(new DatagramPacket(bytes, bytes.length, address));
    List<byte[]> responses = new ArrayList<>();
    try {
      while (true) {
        DatagramPacket response = new DatagramPacket(new byte[2000], 2000);
        prober.setSoTimeout(responses.size() < expected ? TIMEOUT_MILLIS : 500);
        prober.receive(response);
        responses.add(Arrays.copyOf(response.getData(), response.getLength()));
      }
    } catch (SocketTimeoutException quiet) {
      return responses;
    }
  }

  @Test
  void explainsWhyMemberIsUnreachable() throws Exception {
    int free;
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      free = socket.getLocalPort();
    }
    assertThatThrownBy(() ->
            AuthenticatedConnection.call(
                new InetSocketAddress("127.0.0.1", free), token, TIMEOUT_MILLIS))
        .hasMessage("connection refused, so nothing is listening or a firewall rejects it");
    assertThatThrownBy(() ->
            AuthenticatedConnection.call(address, Token.of("another secret!!"), TIMEOUT_MILLIS))
        .hasMessageContaining("has a different token");
  }

  @Test
  void rejectsRequestsThatWouldOverloadNetwork() throws Exception {
    try (AuthenticatedConnection connection =
        AuthenticatedConnection.call(address, token, TIMEOUT_MILLIS)) {
      assertThatThrownBy(() ->
              connection.request(
                  new Message.ProbeLatency(
                      List.of("127.0.0.1"),
                      List.of(address.getPort()),
                      Duration.ofHours(2).toNanos(),
                      10_000_000,
                      100_000_000),
                  Message.Records.class,
                  TIMEOUT_MILLIS))
          .isInstanceOf(PreflightException.class)
          .hasMessageContaining("at most 1h");
      assertThatThrownBy(() ->
              connection.request(
                  new Message.OpenSession(Integer.MAX_VALUE, 0),
                  Message.SessionOpened.class,
                  TIMEOUT_MILLIS))
          .hasMessageContaining("accepts at most");
    }
  }

  @Test
  void reportsPortAlreadyInUse() {
    assertThatThrownBy(() -> open(address))
        .hasMessageContaining("127.0.0.1:" + address.getPort() + " is not available")
        .hasMessageContaining("Is etcd or another listener already running here?");
  }

  @Test
  void stopsAfterIdleTimeout() throws Exception {
    listener.await(Duration.ofMillis(50));

    assertThat(logLines).containsExactly("stopped after --idle-timeout");
  }
}
