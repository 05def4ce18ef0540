package io.etcdprobe.watch.peer;

import static io.etcdprobe.watch.peer.FakeSidecar.json;
import static io.etcdprobe.watch.peer.FakeSidecar.send;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.watch.history.HistoryRecord;
import io.etcdprobe.core.watch.history.PeerView;
import io.etcdprobe.watch.client.http.ViewHttp;
import io.etcdprobe.watch.peer.Missing.ViewException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ViewClientTest {

  private final FakeSidecar peer = new FakeSidecar();
  private ViewClient client = peer.client(Duration.ofMinutes(5));
  private final List<PeerView> views = new ArrayList<>();

  ViewClientTest() throws IOException {}

  @AfterEach
  void close() {
    client.close();
    peer.close();
  }

  @Test
  void namesTheMemberAsOurListDoesAndAsksOnlyForWhatIsNew() throws Exception {
    Instant now = Instant.now();
    peer.respond(exchange -> send(exchange, 200, json(now, Cause.DISK_SLOW)));

    client.fetch("", views::add);
    client.fetch("a1", views::add);

    assertThat(views.getFirst().member()).isEqualTo("m2");
    assertThat(views.getFirst().records().getFirst().findings()).hasSize(1);
    assertThat(peer.queries)
        .containsExactly("after=1970-01-01T00:00:00Z", "after=" + now + "&news=a1");
  }

  @ParameterizedTest
  @ValueSource(longs = {-86_400, -60, 1, 60, 86_400})
  void movesTheTimesOfAWrongClockToOurs(long seconds) throws Exception {
    peer.respond(
        exchange -> send(exchange, 200, json(Instant.now().plusSeconds(seconds), Cause.DISK_SLOW)));
    Instant start = Instant.now().minusMillis(50);

    client.fetch("", views::add);

    HistoryRecord record = views.getFirst().records().getFirst();
    assertThat(views.getFirst().time()).isBetween(start, Instant.now()).isEqualTo(record.to());
    assertThat(record.findings().getFirst().finding().since()).isEqualTo(record.to());
  }

  @Test
  void keepsTheOffsetWhileItFits() {
    Instant now = Instant.parse("2026-12-29T03:15:00Z");
    PeerClock clock = new PeerClock();

    clock.see(now, now.minusMillis(1900), now.plusMillis(5));
    assertThat(clock.offset()).isZero();
    clock.see(now, now.plusSeconds(60), now.plusMillis(5));
    Duration offset = clock.offset();
    clock.see(now, now.plusMillis(60_001), now.plusMillis(2));
    clock.see(now, now.plusMillis(60_300), now.plusMillis(1500));
    assertThat(clock.offset()).isEqualTo(offset).isNegative();
    clock.see(now, now, now.plusMillis(5));
    assertThat(clock.offset()).isZero();
  }

  @Test
  void asksForEarlierRecordsAfterThePeersClockWasSetBack() throws Exception {
    peer.respond(
        exchange -> send(exchange, 200, json(Instant.now().plusSeconds(3600), Cause.DISK_SLOW)));
    client.fetch("", views::add);
    peer.respond(exchange -> send(exchange, 200, json(Instant.now())));

    client.fetch("", views::add);
    client.fetch("", views::add);

    assertThat(Instant.parse(peer.queries.getLast().replace("after=", ""))).isBefore(Instant.now());
  }

  @Test
  void rejectsAViewFromThePeersOwnFuture() {
    sendChanged(text -> text.replaceFirst("\"time\":\"2", "\"time\":\"3"));

    assertFails(Missing.STUCK);
    assertThat(views).isEmpty();
  }

  @Test
  void reportsASidecarWhoseEvaluationHangs() {
    PeerView old = FakeSidecar.view(Instant.now().minusSeconds(60), Cause.DISK_SLOW);
    peer.respond(exchange -> send(exchange, 200, ViewDocument.write(old, "a2", Instant.now())));

    assertFails(Missing.STUCK);
    assertThat(views).hasSize(1);
  }

  @Test
  void skipsOnlyTheFindingWithAnUnknownCause() throws Exception {
    sendChanged(
        text -> text.replace("disk-slow", "cosmic-rays").replace("{\"id\"", "{\"new\":1,\"id\""));

    client.fetch("", views::add);

    HistoryRecord record = views.getFirst().records().getFirst();
    assertThat(record.findings())
        .extracting(each -> each.finding().cause())
        .containsExactly(Cause.CPU_STARVED);
    assertThat(record.open()).hasSize(1);
  }

  @Test
  void skipsOnlyTheRecordsThatAreInvalidOrTooLarge() throws Exception {
    String large = "{\"id\":\"" + "x".repeat(ViewDocument.MAX_RECORD_BYTES) + "\"}";
    sendChanged(
        text -> text.replace("\"records\":[", "\"records\":[null,7,[],{\"id\":1}," + large + ","));

    client.fetch("", views::add);

    assertThat(views.getFirst().records()).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"c1", "a2"})
  void rejectsAnotherClusterOrMember(String id) {
    sendChanged(text -> text.replace('"' + id + '"', "\"ff\""));

    assertFails(Missing.OTHER_MEMBER);
    assertThat(views).isEmpty();
  }

  @Test
  void recognizesAnotherVersion() {
    peer.respond(exchange -> send(exchange, 404, "Page not found."));
    assertFails(Missing.OTHER_VERSION);

    sendChanged(text -> text.replace("view/v1", "view/v2"));
    assertFails(Missing.OTHER_VERSION);
  }

  @ParameterizedTest
  @ValueSource(strings = {"<html>", "null", "[1]", "{\"records\":[", "{\"schema\":{\"a\":1}}"})
  void rejectsGarbage(String body) {
    peer.respond(exchange -> send(exchange, 200, body));

    assertFails(Missing.OTHER_VERSION);
  }

  @Test
  void reportsADeadSidecar() {
    peer.close();

    assertFails(Missing.NOT_LISTENING);
  }

  @Test
  void stopsReadingAtTheSizeLimit() {
    peer.respond(exchange -> send(exchange, 200, " ".repeat(ViewHttp.MAX_BYTES + 1)));

    assertFails(Missing.TOO_MUCH);
  }

  @Test
  void stopsFollowingEndlessMore() {
    sendChanged(text -> text.replace("\"more\":false", "\"more\":true"));

    assertFails(Missing.TOO_MUCH);
    assertThat(views.size()).isEqualTo(ViewClient.BURST / PeerView.MAX_RECORDS);
  }

  @Test
  void timesOutWhileAResponseDrips() {
    client.close();
    client = peer.client(Duration.ofSeconds(2));
    peer.respond(exchange -> {
      exchange.sendResponseHeaders(200, 0);
      while (!Thread.interrupted()) {
        exchange.getResponseBody().write(' ');
        exchange.getResponseBody().flush();
        LockSupport.parkNanos(100_000_000);
      }
    });

    assertFails(Missing.HANGS);
  }

  private void sendChanged(UnaryOperator<String> change) {
    peer.respond(exchange ->
        send(exchange, 200, change.apply(json(Instant.now(), Cause.DISK_SLOW, Cause.CPU_STARVED))));
  }

  private void assertFails(Missing reason) {
    assertThatThrownBy(() -> client.fetch("", views::add))
        .isInstanceOfSatisfying(
            ViewException.class, failure -> assertThat(failure.reason()).isEqualTo(reason));
  }
}
