package io.etcdprobe.watch.peer;

import static io.etcdprobe.watch.peer.FakeSidecar.send;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.watch.history.HistoryRecorder;
import io.etcdprobe.core.watch.history.PeerView;
import io.etcdprobe.core.watch.history.Roster;
import io.etcdprobe.core.watch.sidecar.PeerEndpoint;
import io.etcdprobe.core.watch.sidecar.PeerEndpoint.Request;
import io.etcdprobe.core.watch.sidecar.PeerEndpoint.Response;
import io.etcdprobe.testing.Pki;
import io.etcdprobe.watch.client.access.Access;
import io.etcdprobe.watch.client.access.Credentials;
import io.etcdprobe.watch.client.access.Signatures;
import io.etcdprobe.watch.peer.Missing.ViewException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the signatures between a real client and a real server. */
class SignedViewsIT {

  private static Credentials rsa;
  private static Credentials ec;
  private static Credentials stranger;

  private final FakeSidecar peer = new FakeSidecar();
  private final List<PeerView> views = new ArrayList<>();
  private final List<Response> responses = new CopyOnWriteArrayList<>();
  private volatile long nanos;

  SignedViewsIT() throws IOException {}

  @BeforeAll
  static void issue(@TempDir Path directory) throws Exception {
    Pki etcd = Pki.make(directory, "etcd");
    rsa = credentials(etcd, etcd.issue("rsa", "DNS:a", "RSA", "-days", "2"));
    ec = credentials(etcd, etcd.issue("ec", "DNS:b"));
    stranger = credentials(etcd, Pki.make(directory, "other").issue("stranger", "DNS:c"));
  }

  private static Credentials credentials(Pki trusted, Pki.Pair own) throws Exception {
    // The clock stands still, so that the files are never read again.
    return Credentials.of(
        new Access(trusted.caFile(), own.certificate(), own.key(), null, null, null),
        () -> 0,
        InstantSource.system());
  }

  @AfterEach
  void close() {
    peer.close();
  }

  @Test
  void acceptsAViewThatIsSignedWithAnRsaOrEcKey() throws Exception {
    for (Credentials signer : List.of(rsa, ec)) {
      serve(server(signer), true, UnaryOperator.identity());
      fetch(ec, 1);
    }

    assertThat(views).hasSize(2);
  }

  @Test
  void rejectsAnotherCaAChangedBodyAndAMissingSignature() {
    serve(server(stranger), true, UnaryOperator.identity());
    assertFails(ec, Missing.UNSIGNED);

    serve(
        server(rsa),
        true,
        real -> new Response(200, real.body().replace("disk-slow", "disk-full"), real.signature()));
    assertFails(ec, Missing.UNSIGNED);

    for (String signature : List.of("", "a.b", "a b ....", "a b AAAA.AAAA")) {
      serve(server(rsa), true, real -> new Response(200, real.body(), signature));
      assertFails(ec, Missing.UNSIGNED);
    }
    assertThat(views).isEmpty();
  }

  @Test
  void rejectsAReplayedResponse() throws Exception {
    serve(server(rsa), true, _ -> responses.getFirst());

    fetch(ec, 1);

    assertFails(ec, Missing.UNSIGNED);
  }

  @Test
  void signsItsKeyOnlyOnceAnHourAndClientsFollowTheChange() throws Exception {
    serve(server(ec), true, UnaryOperator.identity());

    fetch(ec, 2);
    try (ViewClient client = peer.client(route(ec))) {
      client.fetch("", views::add);
      nanos += Duration.ofMinutes(61).toNanos();
      client.fetch("", views::add);
    }

    assertThat(views).hasSize(4);
    assertThat(responses.stream().map(each -> each.signature().split(" ", 2)[1]).distinct())
        .hasSize(2);
  }

  @Test
  void rejectsAMacFromAKeyThatWasNotSigned() {
    ViewServer forger = server(stranger);
    String stolen = server(rsa).respond(new Request("key=x", "x", true, "", "")).signature();

    serve(
        forger,
        true,
        own ->
            new Response(
                200,
                own.body(),
                own.signature().replaceFirst("[^ ]*$", "") + stolen.replaceFirst(".* ", "")));

    assertFails(ec, Missing.UNSIGNED);
  }

  @Test
  void aSignedRequestReplacesThePassword() throws Exception {
    serve(server(rsa), false, UnaryOperator.identity());

    fetch(ec, 2);

    assertThat(responses).map(Response::status).containsExactly(401, 200, 200);
    assertFails(stranger, Missing.PASSWORD);
  }

  @Test
  void aSignedRequestIsValidOnlyForOneListenerAndOneHour() {
    ViewServer server = server(rsa);
    String challenge =
        server
            .respond(new Request("", "x", false, "", "key"))
            .body()
            .replace(ViewServer.CHALLENGE, "")
            .strip();
    UnaryOperator<String> signedFor =
        key ->
            Signatures.sign(
                ec.identity(), ViewServer.requestContext("a2", key), challenge.getBytes(UTF_8));
    Request intercepted = new Request("", "x", false, signedFor.apply("other key"), "key");
    Request valid = new Request("", "x", false, signedFor.apply("key"), "key");

    assertThat(server.respond(intercepted).status()).isEqualTo(401);
    assertThat(server.respond(valid).status()).isEqualTo(200);
    nanos += Duration.ofMinutes(61).toNanos();
    assertThat(server.respond(valid).status()).isEqualTo(401);
  }

  @Test
  void limitsTheVerificationsForEachAddressAndTheNumberOfAddresses() {
    ViewServer server = server(ec);

    assertThat(IntStream.range(0, 100).filter(_ -> verifies(server, "flood")).count())
        .isEqualTo(ViewServer.BURST);
    assertThat(IntStream.range(0, 100).filter(each -> verifies(server, "host" + each)).count())
        .isEqualTo(ViewServer.MAX_CLIENTS - 1);
    nanos += Duration.ofSeconds(1).toNanos();
    assertThat(verifies(server, "peer")).isTrue();
  }

  private static boolean verifies(ViewServer server, String client) {
    return server.respond(new Request("", client, false, "a.b", "")).status() == 401;
  }

  private ViewServer server(Credentials own) {
    PeerViews alone =
        PeerViews.into(new HistoryRecorder(HistoryRecorder.Listener.NONE), Instant.EPOCH);
    alone.update(
        route(own),
        new Roster("c1", "a2", "", List.of()),
        FakeSidecar.report(),
        FakeSidecar.view(Instant.now()));
    return new ViewServer(
        _ -> FakeSidecar.view(Instant.now(), Cause.DISK_SLOW),
        alone,
        InstantSource.system(),
        () -> nanos);
  }

  private void serve(ViewServer server, boolean loggedIn, UnaryOperator<Response> change) {
    peer.respond(exchange -> {
      String signature = exchange.getRequestHeaders().getFirst(PeerEndpoint.SIGNATURE);
      responses.add(
          server.respond(
              new Request(
                  exchange.getRequestURI().getRawQuery(),
                  "peer",
                  loggedIn,
                  Objects.requireNonNullElse(signature, ""),
                  "")));
      Response response = change.apply(responses.getLast());
      exchange.getResponseHeaders().set(PeerEndpoint.SIGNATURE, response.signature());
      send(exchange, response.status(), response.body());
    });
  }

  private Route route(Credentials own) {
    return new Route(own, true, false, peer.port(), true);
  }

  private void fetch(Credentials own, int times) throws ViewException, InterruptedException {
    try (ViewClient client = peer.client(route(own))) {
      for (int i = 0; i < times; i++) {
        client.fetch("", views::add);
      }
    }
  }

  private void assertFails(Credentials own, Missing reason) {
    assertThatThrownBy(() -> fetch(own, 1))
        .isInstanceOfSatisfying(
            ViewException.class, failure -> assertThat(failure.reason()).isEqualTo(reason));
  }
}
