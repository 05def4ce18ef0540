package io.etcdprobe.cli.sidecar;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.cli.ProbeProcess;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdMember;
import io.etcdprobe.testing.FreePorts;
import io.etcdprobe.testing.Pki;
import io.etcdprobe.watch.client.access.Access;
import io.etcdprobe.watch.client.access.Credentials;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs three members with TLS and their sidecars on 127.0.1.1 to 127.0.1.3. The listeners require a
 * client certificate and a password. No sidecar knows that password, or the listeners' CA. Their
 * certificate for etcd is only for clients.
 */
class PeerSidecarsIT {

  private static final String ADDRESSES = "IP:127.0.0.1,IP:127.0.1.1,IP:127.0.1.2,IP:127.0.1.3";

  /** The bcrypt hash of "secret". */
  private static final String HASH = "$2y$04$abcdefghijklmnopqrstuu2r9OfJnfCsdneAXAGHnS4UpFFP8WIrW";

  private final int port = FreePorts.one();
  private final int share = FreePorts.one();
  private final List<EtcdMember> members = new ArrayList<>();
  private final List<ProbeProcess> sidecars = new ArrayList<>();

  @TempDir Path scratch;

  @AfterEach
  void stop() throws Exception {
    for (ProbeProcess sidecar : sidecars) {
      if (sidecar.alive()) {
        sidecar.signal("KILL");
        sidecar.await();
      }
    }
    members.forEach(EtcdMember::close);
  }

  @Test
  void keepsWhatAPeerSaidAndNotesWhenItsViewIsMissing() throws Exception {
    Pki web = Pki.make(scratch, "web");
    Pki etcd = Pki.make(scratch, "etcd");
    start(etcd, web.issue("listener", ADDRESSES));
    ProbeProcess first = sidecars.getFirst();
    // On a busy machine, three JVMs can need most of one wait just to start.
    for (ProbeProcess sidecar : sidecars) {
      sidecar.until("it has started", () -> sidecar.stderr().contains("listening on"));
    }
    for (ProbeProcess sidecar : sidecars) {
      sidecar.until(
          "it has both views", () -> sidecar.stderr().split("exchanging views", -1).length > 2);
    }
    Pki.Pair user = etcd.issue("user", "DNS:user");
    Credentials browser =
        Credentials.of(new Access(web.caFile(), user.certificate(), user.key(), null, null, null));

    try (HttpClient http = HttpClient.newBuilder().sslContext(browser.sslContext()).build()) {
      assertThat(view(etcd, user)).contains("etcd-probe/view/v1");
      assertThatIOException().as("no certificate").isThrownBy(() -> view(etcd, null));
      Pki.Pair stranger = web.issue("stranger", "DNS:stranger");
      assertThatIOException().as("another CA").isThrownBy(() -> view(etcd, stranger));
      assertThat(get(http, "/")).contains("href=\"https://127.0.1.3:" + port + "/\"");

      members.getLast().kill();
      first.until("m1 has m3's own record", () -> m3SaidThatItIsDown(http));

      sidecars.getLast().signal("KILL");
      first.until(
          "m1 notes the missing view",
          () -> get(http, "/api/v1/findings").contains("127.0.1.3:" + share + " is not running"));
      assertThat(m3SaidThatItIsDown(http)).isTrue();
      assertThat(get(http, "/api/v1/history")).doesNotContain("view-missing");
    }
  }

  private void start(Pki etcd, Pki.Pair listener) throws Exception {
    EtcdBuild build = EtcdBuild.onPath();
    build.require();
    Pki.Pair server = etcd.issue("server", ADDRESSES);
    Pki.Pair client = etcd.issueForClient("client");
    members.addAll(
        EtcdMember.launchThreeTls(
            build,
            scratch,
            "--heartbeat-interval=100",
            "--election-timeout=1000",
            "--listen-client-urls=https://127.0.1.{n}:{port}",
            "--advertise-client-urls=https://127.0.1.{n}:{port}",
            "--cert-file=" + server.certificate(),
            "--key-file=" + server.key(),
            "--trusted-ca-file=" + etcd.caFile(),
            "--client-cert-auth"));
    Path config =
        Files.writeString(
            scratch.resolve("web.yml"),
            """
            tls_server_config:
              cert_file: %s
              key_file: %s
              client_auth_type: RequireAndVerifyClientCert
              client_ca_file: %s
            basic_auth_users: {me: '%s'}
            """
                .formatted(listener.certificate(), listener.key(), etcd.caFile(), HASH));
    for (EtcdMember member : members) {
      String host = "127.0.1." + (sidecars.size() + 1);
      sidecars.add(
          ProbeProcess.start(
              scratch,
              List.of(),
              "sidecar",
              "--endpoints=https://" + host + ":" + member.endpoint().getPort(),
              "--cacert=" + etcd.caFile(),
              "--cert=" + client.certificate(),
              "--key=" + client.key(),
              "--web-config=" + config,
              "--share=" + host + ":" + share,
              "--listen=" + host + ":" + port));
    }
  }

  /** Requests m1's view with a client certificate, or without one. */
  private String view(Pki etcd, Pki.@Nullable Pair own) throws Exception {
    Access access =
        new Access(
            etcd.caFile(),
            own == null ? null : own.certificate(),
            own == null ? null : own.key(),
            null,
            null,
            null);
    try (HttpClient http =
        HttpClient.newBuilder()
            .sslContext(Credentials.of(access.unverified()).sslContext())
            .build()) {
      URI view = URI.create("https://127.0.1.1:" + share + "/api/v1/view");
      return http.send(HttpRequest.newBuilder(view).build(), HttpResponse.BodyHandlers.ofString())
          .body();
    }
  }

  private boolean m3SaidThatItIsDown(HttpClient http) throws Exception {
    for (JsonNode record :
        new ObjectMapper().readTree(get(http, "/api/v1/history")).path("records")) {
      if (record.path("observer").asText().equals("m3")
          && record.path("findings").findValuesAsText("cause").contains("member-down")) {
        return true;
      }
    }
    return false;
  }

  private String get(HttpClient http, String path) throws Exception {
    String login = "Basic " + Base64.getEncoder().encodeToString("me:secret".getBytes(UTF_8));
    return http.send(
            request(path).header("Authorization", login).build(),
            HttpResponse.BodyHandlers.ofString())
        .body();
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create("https://127.0.1.1:" + port + path));
  }
}
