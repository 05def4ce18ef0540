package io.etcdprobe.watch.peer;

import static io.etcdprobe.testing.Waits.await;
import static io.etcdprobe.watch.peer.FakeSidecar.M1;
import static io.etcdprobe.watch.peer.FakeSidecar.M2;
import static io.etcdprobe.watch.peer.FakeSidecar.json;
import static io.etcdprobe.watch.peer.FakeSidecar.report;
import static io.etcdprobe.watch.peer.FakeSidecar.send;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.watch.history.PeerView;
import io.etcdprobe.testing.Concurrent;
import io.etcdprobe.watch.client.access.Credentials;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the polling threads in real time. */
class PeerViewsIT {

  private final FakeSidecar peer = new FakeSidecar();
  private final Route route = new Route(Credentials.offline(), false, false, peer.port(), true);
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
    await("the first view").until(() -> !views.pages().isEmpty());
    peer.respond(exchange -> send(exchange, 200, json(Instant.now(), Cause.DISK_SLOW)));

    views.hasNews("a2");

    await("three views with trouble")
        .until(() -> events.stream().filter("add a2 1"::equals).count() >= 3);
    assertThat(events).containsOnlyOnce("wake");
    assertThat(views.pages()).isEqualTo(Map.of("m2", "http://127.0.0.2:" + peer.port() + "/"));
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
  void notesAMemberWithoutASidecarOnlyWhileItHasAProblem() {
    peer.close();

    update(M1, M2);

    await("the note").until(() -> views.addNotes(report(Cause.DISK_SLOW)).findings().size() == 2);
    assertThat(views.addNotes(report()).findings()).isEmpty();
  }

  @Concurrent
  @Test
  void losesAMemberThatHasLeft() {
    update(M1, M2);
    await("the first view").until(() -> !views.pages().isEmpty());

    update(M1);

    await("the loss").until(() -> events.contains("lost a2"));
    assertThat(views.pages()).isEmpty();
  }

  private void update(MemberInfo... members) {
    views.update(route, "a1", List.of(members), report(), FakeSidecar.view(Instant.now()));
  }
}
