package io.etcdprobe.watch.peer;

import static io.etcdprobe.testing.Waits.await;
import static io.etcdprobe.watch.peer.FakeSidecar.M1;
import static io.etcdprobe.watch.peer.FakeSidecar.M2;
import static io.etcdprobe.watch.peer.FakeSidecar.json;
import static io.etcdprobe.watch.peer.FakeSidecar.report;
import static io.etcdprobe.watch.peer.FakeSidecar.roster;
import static io.etcdprobe.watch.peer.FakeSidecar.send;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.watch.history.PeerView;
import io.etcdprobe.core.watch.history.Roster;
import io.etcdprobe.testing.Concurrent;
import io.etcdprobe.watch.client.access.Credentials;
import io.etcdprobe.watch.client.http.ViewHttp;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.SocketChannel;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the polling threads in real time. */
class PeerViewsIT {

  private final FakeSidecar peer = new FakeSidecar();
  private final Route route = new Route(Credentials.offline(), false, peer.port(), true);
  private final List<String> events = new CopyOnWriteArrayList<>();
  private final PeerViews views =
      new PeerViews(
          new PeerViews.Listener() {
            @Override
            public void add(String memberId, PeerView view) {
              events.add("add " + memberId + " " + view.records().size());
            }

            @Override
            public void lost(String memberId) {
              events.add("lost " + memberId);
            }

            @Override
            public void troubleBegins() {
              events.add("wake");
            }

            @Override
            public void log(String member, String line) {
              events.add(line);
            }
          },
          Instant.EPOCH);

  PeerViewsIT() throws IOException {}

  @AfterEach
  void close() {
    views.close();
    peer.close();
  }

  @Concurrent
  @Test
  void fetchesAtOnceWhenAPeerHasNewsAndWakesTheEvaluationOnce() {
    update(M1, M2);
    await("the first view").until(() -> !views.hosts().isEmpty());
    peer.respond(exchange -> send(exchange, 200, json(Instant.now(), Cause.DISK_SLOW)));

    views.hasNews("a2");

    await("three views with trouble")
        .until(() -> events.stream().filter("add a2 1"::equals).count() >= 3);
    assertThat(events).containsOnlyOnce("wake");
    assertThat(views.hosts()).isEqualTo(Map.of("m2", "127.0.0.2"));
  }

  @Concurrent
  @Test
  void notesASidecarThatHangsUntilItRespondsAgain() {
    peer.respond(_ -> {});

    update(M1, M2);

    assertThat(events).as("update does not wait for the peer").isEmpty();
    await("the note").until(() -> !views.addNotes(report()).findings().isEmpty());
    Finding note = views.addNotes(report()).findings().getFirst();
    assertThat(note.member()).isEqualTo("m2");
    assertThat(note.severity()).isEqualTo(Severity.INFO);
    assertThat(note.advice().getFirst().text()).contains("port " + peer.port());
    assertThat(events).containsExactly("lost a2", "m2: " + note.text());

    peer.respond(exchange -> send(exchange, 200, json(Instant.now())));
    views.hasNews("a2");
    await("the end of the note").until(() -> views.addNotes(report()).findings().isEmpty());
  }

  @Concurrent
  @Test
  void saysThatItWorksAloneButNamesAMemberWithoutASidecarOnlyWhileItHasAProblem() {
    peer.close();
    update(M1, M2);

    await("the notes").until(() -> views.addNotes(report(Cause.DISK_SLOW)).findings().size() == 3);
    assertThat(views.addNotes(report()).findings())
        .singleElement()
        .returns(Finding.CLUSTER, Finding::member)
        .extracting(Finding::text, STRING)
        .contains("works alone");
  }

  @Concurrent
  @Test
  void asksNobodyIfEtcdUsesTlsAndThereIsNoClientCertificate() {
    views.update(
        new Route(Credentials.offline(), true, peer.port(), true),
        roster(M1, M2),
        report(),
        FakeSidecar.view(Instant.now()));

    assertThat(views.serves()).isFalse();
    assertThat(views.addNotes(report()).findings())
        .singleElement()
        .extracting(Finding::text, STRING)
        .contains("no client certificate");
  }

  @Concurrent
  @Test
  void givesOneNoteWithTheSettingIfItListensOnLoopback() {
    update(
        FakeSidecar.member("a1", "m1", "192.0.2.1"),
        FakeSidecar.member("a2", "m2", "192.0.2.2"),
        FakeSidecar.member("a3", "m3", "192.0.2.3"));

    assertThat(views.addNotes(report()).findings())
        .singleElement()
        .returns(Finding.CLUSTER, Finding::member)
        .returns(Severity.INFO, Finding::severity)
        .extracting(Finding::text, STRING)
        .contains("share to 192.0.2.1:" + peer.port())
        .doesNotContain("open");
  }

  @Concurrent
  @Test
  void givesOneNoteWithThePortIfConnectionsTimeOut() throws IOException {
    List<SocketChannel> waiting = new ArrayList<>();
    // Once its queue is full, a listener drops new connections as a firewall does.
    try (ServerSocket full = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.2"))) {
      for (int i = 0; i < 4; i++) {
        waiting.add(SocketChannel.open());
        waiting.getLast().configureBlocking(false);
        waiting.getLast().connect(full.getLocalSocketAddress());
      }
      int port = full.getLocalPort();
      views.update(
          new Route(Credentials.offline(), false, port, true),
          roster(M1, M2),
          report(),
          FakeSidecar.view(Instant.now()));
      WatchReport healthy = FakeSidecar.withRespondingM2(report());

      await("the note").until(() -> !views.addNotes(healthy).findings().isEmpty());

      assertThat(views.addNotes(healthy).findings())
          .singleElement()
          .extracting(Finding::text, STRING)
          .contains("open TCP port " + port);
      assertThat(views.addNotes(report()).findings().getFirst().text())
          .as("the node may be off")
          .doesNotContain("open");
    } finally {
      for (SocketChannel each : waiting) {
        each.close();
      }
    }
  }

  /** Each kind of response has its own test in {@link ViewClientTest}. */
  @Concurrent
  @ParameterizedTest
  @ValueSource(strings = {"dead", "hangs", "version", "clock", "cluster", "flood"})
  void keepsPollingTheOthersBesideABadPeer(String fault) throws IOException {
    String good = json(Instant.now(), Cause.DISK_SLOW);
    switch (fault) {
      case "dead" -> peer.close();
      case "hangs" -> peer.respond(_ -> {});
      case "version" -> sends(good.replace("view/v1", "view/v2"));
      case "clock" -> sends(good.replaceFirst("\"clock\":\"[^\"]*", "\"clock\":\"" + Instant.MAX));
      case "cluster" -> sends(good.replace("c1", "c2"));
      default -> sends(" ".repeat(ViewHttp.MAX_BYTES + 1));
    }
    try (FakeSidecar other = new FakeSidecar("127.0.0.3", peer.port())) {
      other.respond(exchange -> send(exchange, 200, json(Instant.now()).replace("a2", "a3")));
      Roster three = roster(M1, M2, FakeSidecar.member("a3", "m3", "127.0.0.3"));
      WatchReport slow = report(Cause.DISK_SLOW);

      await("the note")
          .until(() -> {
            views.update(route, three, slow, FakeSidecar.view(Instant.now()));
            return views.addNotes(slow).findings().size() > 1;
          });
      int before = other.queries.size();
      await("m3 is still polled").until(() -> other.queries.size() > before);

      assertThat(views.addNotes(slow).findings()).extracting(Finding::member).containsOnly("m2");
      assertThat(events).contains("add a3 0", "lost a2").doesNotContain("lost a3");
    }
  }

  private void sends(String body) {
    peer.respond(exchange -> send(exchange, 200, body));
  }

  @Concurrent
  @Test
  void losesAMemberThatHasLeft() {
    update(M1, M2);
    await("the first view").until(() -> !views.hosts().isEmpty());

    update(M1);

    await("the loss").until(() -> events.contains("lost a2"));
    assertThat(views.hosts()).isEmpty();
  }

  private void update(MemberInfo... members) {
    views.update(route, roster(members), report(), FakeSidecar.view(Instant.now()));
  }
}
