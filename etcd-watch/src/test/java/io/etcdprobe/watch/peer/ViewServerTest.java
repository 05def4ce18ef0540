package io.etcdprobe.watch.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.watch.history.HistoryRecorder;
import io.etcdprobe.watch.client.access.Credentials;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ViewServerTest {

  private static final URI VIEW = URI.create(ViewServer.PATH);
  private static final InetAddress M2 = InetAddress.ofLiteral("127.0.0.2");
  private static final Instant NOW = Instant.parse("2026-12-29T03:15:00Z");

  private final PeerViews peers =
      PeerViews.into(new HistoryRecorder(HistoryRecorder.Listener.NONE), Instant.EPOCH);
  private final AtomicLong nanos = new AtomicLong();
  private final ViewServer server =
      new ViewServer(_ -> FakeSidecar.view(NOW), peers, () -> NOW, nanos::get);

  @BeforeEach
  void follow() {
    peers.update(
        new Route(Credentials.offline(), false, 1, true),
        FakeSidecar.roster(FakeSidecar.M1, FakeSidecar.M2),
        FakeSidecar.report(),
        FakeSidecar.view(NOW));
  }

  @AfterEach
  void close() {
    peers.close();
  }

  @Test
  void givesTheViewWithoutTlsOnlyToTheMembersHostsAndThisMachine() throws Exception {
    assertThat(server.respond(VIEW, M2, false, List.of()).status()).isEqualTo(200);
    assertThat(server.respond(VIEW, stranger(1), true, List.of()).status()).isEqualTo(200);
    assertThat(server.respond(VIEW, stranger(1), false, List.of()).status()).isEqualTo(403);
  }

  @Test
  void limitsTheHandshakesOfAllStrangersTogetherWithoutKeepingAPeerOut() throws Exception {
    int afforded = 0;
    for (int host = 1; host < 100; host++) {
      afforded += server.affordsHandshake(stranger(host)) ? 1 : 0;
    }

    assertThat(afforded).isEqualTo(ViewServer.BURST);
    assertThat(server.affordsHandshake(M2)).isTrue();
    nanos.addAndGet(Duration.ofSeconds(1).toNanos());
    assertThat(server.affordsHandshake(stranger(1))).isTrue();
  }

  private static InetAddress stranger(int host) {
    return InetAddress.ofLiteral("127.0.9." + host);
  }
}
