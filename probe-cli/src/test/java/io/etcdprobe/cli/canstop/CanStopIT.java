package io.etcdprobe.cli.canstop;

import static io.etcdprobe.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.cli.ProbeProcess;
import io.etcdprobe.cli.ProbeProcess.Result;
import io.etcdprobe.core.watch.history.Fsyncs;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.HistoryInterval;
import io.etcdprobe.export.json.DocumentType;
import io.etcdprobe.testing.Concurrent;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdCluster;
import io.etcdprobe.testing.EtcdMember;
import io.etcdprobe.testing.FreePorts;
import io.etcdprobe.testing.MemoryDirectory;
import io.etcdprobe.testing.Mounts;
import io.etcdprobe.testing.Nightly;
import io.etcdprobe.testing.Programs;
import io.etcdprobe.testing.Require;
import io.etcdprobe.watch.client.start.StoredMembers;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code can-stop} on real clusters. */
class CanStopIT {

  @TempDir(factory = MemoryDirectory.class)
  Path data;

  private static Result ask(EtcdCluster cluster, String... words) {
    List<String> all =
        new ArrayList<>(List.of("can-stop", "--observe=0s", "--endpoints", cluster.endpoints()));
    all.addAll(List.of(words));
    // DefaultHoldIT tests the hold that a yes takes by itself.
    if (all.stream().noneMatch(word -> word.matches("--hold=.*|--release"))) {
      all.add("--no-hold");
    }
    return ProbeProcess.inside(all.toArray(String[]::new));
  }

  @Nightly
  @ParameterizedTest(name = "{0}")
  @MethodSource("io.etcdprobe.testing.EtcdBuild#all")
  void namesASuccessorOnlyIfTheMemberToStopIsTheLeader(EtcdBuild build) throws Exception {
    EtcdCluster cluster = EtcdCluster.shared(build);

    JsonNode first = new ObjectMapper().readTree(ask(cluster, "m1", "--format=json").out());

    assertThat(first.at("/schema").asText()).isEqualTo("etcd-probe/can-stop/v1");
    assertThat(first.at("/member").asText()).isEqualTo("m1");
    boolean leads = cluster.member(0).ctl("endpoint", "status").contains(", true, false, ");
    assertThat(first.at("/verdict").asText()).as("%s", first).isEqualTo("yes");
    assertThat(first.at("/reasons/0/text").asText())
        .isEqualTo("2 of 3 voters remain (quorum is 2)");
    assertThat(first.at("/reasons/1/text").asText().equals("it is the leader")).isEqualTo(leads);
    assertThat(first.at("/successor").asText()).matches(leads ? "m[23]" : "null");
  }

  @Nightly
  @Test
  void holdOptionBlocksOtherCallersUntilTheHolderReleasesTheLock() throws Exception {
    EtcdCluster cluster = EtcdCluster.shared(EtcdBuild.onPath());

    Result first = ask(cluster, "m1", "--hold=5m", "--holder=first");
    Result second = ask(cluster, "m2");
    Result refused = ask(cluster, "--release", "--holder=second");
    Result released = ask(cluster, "--release", "--holder=first");

    assertThat(first.status()).as(first.out()).isZero();
    assertThat(second.status()).isEqualTo(2);
    assertThat(second.text()).startsWith("no: m2: first has a hold for stopping m1 until 20");
    assertThat(refused.status()).isEqualTo(2);
    assertThat(released.out()).isEqualTo("released the hold for m1\n");
  }

  @Nightly
  @Concurrent
  @Test
  void waitsUntilADownMemberIsBackAndThenHoldsTheLockAgainstOtherCallers() throws Exception {
    try (EtcdCluster cluster = new EtcdCluster(data, 3)) {
      cluster.member(2).kill();
      Result down = ask(cluster, "m2");
      assertThat(down.status()).isEqualTo(2);
      assertThat(down.out())
          .startsWith(
              "no: m2: 1 of 3 voters would remain (quorum is 2), because m3 is not responding\n");

      ProbeProcess waits =
          ProbeProcess.start(
              data,
              List.of(),
              "can-stop",
              "m2",
              "--wait=1m",
              "--hold=5m",
              "--holder=first",
              "--endpoints",
              cluster.endpoints());
      waits.until(
          "can-stop reports that it is waiting",
          () -> waits.stderr().contains("waiting: no: m2: 1 of 3"));
      cluster.member(2).restart();
      Result back = waits.await();
      assertThat(back.status()).as(back.out()).isZero();

      Result second = ask(cluster, "m1", "--hold=5m", "--holder=second");
      assertThat(second.status()).isEqualTo(2);
      assertThat(second.text()).contains("first has a hold for stopping m2 until 20");
      assertThat(ask(cluster, "m2", "--hold=5m", "--holder=first").status()).isZero();
      assertThat(ask(cluster, "--release", "--holder=first").out())
          .isEqualTo("released the hold for m2\n");
      assertThat(ask(cluster, "m1").status()).isZero();
    }
  }

  /** A busy machine can turn the no into an unknown, but never into a yes. */
  @Concurrent
  @Test
  void neverAllowsAStopOrMovesTheLeadershipWhileAnotherMemberIsDown() throws Exception {
    try (EtcdCluster cluster = new EtcdCluster(data, 3, "--election-timeout=5000")) {
      cluster.lead(0);
      cluster.member(2).kill();

      Result result = ask(cluster, "m1", "--hold=5m", "--timeout=30s", "--format=json");

      assertThat(result.json().at("/member").asText()).isEqualTo("m1");
      assertThat(result.json().at("/verdict").asText()).isIn("no", "unknown");
      assertThat(result.status()).isIn(2, 3);
      assertThat(cluster.member(0).ctl("get", "", "--from-key")).as("the keys").isBlank();
      assertThat(cluster.member(0).ctl("endpoint", "status")).contains(", true, false, ");
    }
  }

  @Test
  void reportsTheCauseOfAConnectionError() throws Exception {
    String https = EtcdCluster.shared(EtcdBuild.onPath()).url(0).replace("http:", "https:");

    Result closed = ProbeProcess.inside("can-stop", "m1", "--endpoints=127.0.0.1:1");
    // A process's first handshake can take longer than the default timeout on a busy machine.
    Result tls = ProbeProcess.inside("can-stop", "m1", "--endpoints=" + https, "--timeout=30s");

    assertThat(closed.status()).isEqualTo(3);
    assertThat(closed.errLines())
        .singleElement()
        .asString()
        .startsWith("etcd-probe: cannot connect to 127.0.0.1:1: connection refused.");
    assertThat(tls.status()).isEqualTo(3);
    assertThat(tls.err()).containsIgnoringCase("use http://");
  }

  @Nightly
  @Concurrent
  @Test
  void refusesStopWhenThePeerCertificateHasExpired() throws Exception {
    PeerTls tls = new PeerTls(Files.createTempDirectory(data, "tls"));
    try (EtcdCluster cluster = new EtcdCluster(data, 3, tls.flags().toArray(String[]::new))) {
      tls.expire();

      Result result = ask(cluster, "m2");

      assertThat(result.status()).isEqualTo(2);
      assertThat(result.text()).contains("the peer certificate of m2 expired at 2021-01-01");
      Result watched = ProbeProcess.inside("check", "--endpoints=" + cluster.member(0).endpoint());
      assertThat(watched.status()).isEqualTo(2);
      assertThat(watched.text()).startsWith("CRITICAL m1, m2, m3: certificate needs renewal");
    }
  }

  @Nightly
  @Concurrent
  @ParameterizedTest(name = "advertised: {0}")
  @ValueSource(booleans = {true, false})
  void findsAllMembersThroughALoadBalancer(boolean advertised) throws Exception {
    int port = FreePorts.one();
    String balancer = "http://127.0.0.1:" + port;
    AtomicInteger turn = new AtomicInteger();
    String urls =
        "--advertise-client-urls=" + (advertised ? balancer + "," : "") + "http://127.0.0.1:{port}";
    try (EtcdCluster cluster = new EtcdCluster(data, 3, urls);
        Relay _ =
            new Relay(
                port,
                () ->
                    new InetSocketAddress(
                        InetAddress.getLoopbackAddress(),
                        cluster.member(turn.getAndIncrement() % 3).endpoint().getPort()),
                from -> Relay.LinkBehavior.PASSES)) {
      for (String member : List.of("m1", "m2", "m3")) {
        Result result =
            ProbeProcess.inside("can-stop", "--no-hold", member, "--endpoints=" + balancer);
        assertThat(result.text()).startsWith("yes: " + member + ": 2 of 3 voters remain");
      }
      assertThat(ProbeProcess.inside("check", "-v", "--endpoints=" + balancer).text())
          .contains("m1", "m2", "m3");
    }
  }

  @Nightly
  @Concurrent
  @ParameterizedTest(name = "{0}")
  @MethodSource("io.etcdprobe.testing.EtcdBuild#all")
  void worksWithDocumentedEtcdRoleButReportsUnknownIfPermissionsAreMissing(EtcdBuild build)
      throws Exception {
    Path password = Files.writeString(data.resolve("password"), "secret");
    try (EtcdCluster cluster = new EtcdCluster(build, data, 3, "--bcrypt-cost=4")) {
      List<String> commands = new ArrayList<>();
      Files.readAllLines(Path.of("../docs/reference/watch.md")).stream()
          .filter(line -> line.matches("etcdctl (role|user grant-role) .*"))
          .forEach(line -> commands.add(line.substring("etcdctl ".length())));
      commands.addFirst("user add etcd-probe:secret");
      commands.addAll(
          List.of(
              "user add narrow:secret",
              "role add narrow",
              "role grant-permission narrow readwrite etcd-probe/canary",
              "user grant-role narrow narrow",
              "user add root:secret",
              "role add root",
              "user grant-role root root",
              "auth enable"));
      for (String command : commands) {
        cluster.member(0).ctl(command.split(" ", -1));
      }
      String login = "--password-file=" + password;

      Result held = ask(cluster, "m2", "--hold=5m", "--user=etcd-probe", login);
      Result narrow = ask(cluster, "m3", "--user=narrow", login);
      Result notReleased = ask(cluster, "--release", "--user=narrow", login);
      Result released = ask(cluster, "--release", "--user=etcd-probe", login);

      assertThat(held.status()).as(held.out()).isZero();
      assertThat(narrow.status()).isEqualTo(3);
      assertThat(narrow.text()).contains("etcd-probe/hold could not be read: permission denied");
      assertThat(notReleased.status()).isEqualTo(3);
      assertThat(released.out()).isEqualTo("released the hold for m2\n");
    }
  }

  @Nightly
  @Concurrent
  @Test
  void movesLeadershipBeforeAllowingTheStop() throws Exception {
    try (EtcdCluster cluster = new EtcdCluster(data, 3)) {
      cluster.lead(0);

      Result result = ask(cluster, "m1", "--move-leader", "--hold=5m", "--wait=1m");

      assertThat(result.status()).as(result.out()).isZero();
      int successor = result.text().contains("The leadership was moved to m2.") ? 2 : 3;
      assertThat(result.text()).contains("The leadership was moved to m" + successor + ".");
      assertThat(cluster.member(successor - 1).ctl("endpoint", "status"))
          .contains(", true, false, ");
      assertThat(cluster.member(0).ctl("get", "etcd-probe/hold")).contains("m1");
    }
  }

  @Nightly
  @Concurrent
  @Test
  void doesNotMoveLeadershipToAMemberThatKeepsStalling() throws Exception {
    Instant then = Instant.now().minus(Duration.ofHours(3));
    Fsyncs stall = new Fsyncs(1, 30_000_000_000L, 30_000_000_000L, List.of());
    List<HistoryInterval> intervals =
        Stream.of(then.minusSeconds(600), then)
            .map(at -> new HistoryInterval(at, at.plusSeconds(300), "", Map.of("m2", stall), null))
            .toList();
    Path history = Files.createTempDirectory(data, "history");
    Files.writeString(
        history.resolve("latency-" + LocalDate.ofInstant(then, ZoneOffset.UTC) + ".jsonl"),
        DocumentType.HISTORY.line(new History(then, intervals, List.of())) + "\n");
    try (EtcdCluster cluster = new EtcdCluster(data, 3)) {
      cluster.lead(0);
      int port = FreePorts.one();
      ProbeProcess sidecar =
          ProbeProcess.start(
              data,
              List.of(),
              "sidecar",
              "--listen=127.0.0.1:" + port,
              "--history=" + history,
              "--endpoints=" + cluster.url(0));
      try {
        sidecar.until(
            "the sidecar's report has the stall",
            () -> sidecar(port).text().contains("It is preferred, because m2 keeps stalling"));
        try (InputStream metrics =
            URI.create("http://127.0.0.1:" + port + "/metrics").toURL().openStream()) {
          assertThat(metrics)
              .asString(StandardCharsets.UTF_8)
              .containsPattern("\netcd_probe_member_headroom_ratio.member=\"m2\",?. -29");
        }
      } finally {
        sidecar.signal("TERM");
        sidecar.await();
      }

      Result result = ask(cluster, "m1", "--move-leader", "--wait=1m", "--history=" + history);

      assertThat(result.status()).as(result.out()).isZero();
      assertThat(result.text())
          .contains("The leadership was moved to m3, because m2 keeps stalling for up to 30s.");
      assertThat(cluster.member(2).ctl("endpoint", "status")).contains(", true, false, ");
    }
  }

  @Nightly
  @Concurrent
  @Test
  void duringNoSpaceAlarmAllowsAStopOnlyToFixTheAlarm() throws Exception {
    try (EtcdCluster cluster = new EtcdCluster(data, 3)) {
      EtcdMember small = cluster.member(2);
      small.kill();
      small.restart("--quota-backend-bytes=100000");
      EtcdMember.awaitHealthy(small.url());
      assertThatThrownBy(() -> small.put("large", new byte[200_000]))
          .isInstanceOf(IOException.class);

      Result raise = ask(cluster, "m3", "--wait=30s");
      Result other = ask(cluster, "m2");
      Result defrag = ask(cluster, "m2", "--purpose=defrag", "--hold=5m");

      assertThat(raise.text()).startsWith("yes: m3").contains("--quota-backend-bytes");
      assertThat(other.text()).startsWith("no: m2: the NOSPACE alarm blocks writes");
      assertThat(defrag.text()).startsWith("yes: m2").contains("Note No hold can be taken");
    }
  }

  @Nightly
  @Concurrent
  @ParameterizedTest(name = "{0}")
  @MethodSource("io.etcdprobe.testing.EtcdBuild#all")
  void allowsRemovingCorruptLeaderButNotAHealthyMember(EtcdBuild build) throws Exception {
    try (EtcdCluster cluster = new EtcdCluster(build, data, 3)) {
      EtcdMember first = cluster.member(0);
      Path empty = data.resolve("empty");
      first.ctl("snapshot", "save", empty.toString());
      for (String value : List.of("good", "evil")) {
        cluster.restore(empty, empty, empty);
        first.ctl("put", "key", value);
        first.ctl("snapshot", "save", data.resolve(value).toString());
      }
      cluster.restore(data.resolve("evil"), data.resolve("good"), data.resolve("good"));
      cluster.lead(0);
      first.raiseAlarm("CORRUPT");

      assertThat(ask(cluster, "m1", "--purpose=remove", "--hold=5m").text()).startsWith("yes: m1");
      assertThat(ask(cluster, "m2", "--purpose=remove").text())
          .startsWith("no: m2")
          .contains("CORRUPT", "Replace m1 first");
    }
  }

  @Nightly
  @Concurrent
  @Test
  void refusesUpgradeToEtcd36IfTheV2StoreHasKeys() throws Exception {
    try (EtcdCluster cluster = new EtcdCluster(release("3.5"), data, 3, "--enable-v2=true");
        HttpClient http = HttpClient.newHttpClient()) {
      assertThat(ask(cluster, "m2", "--purpose=upgrade=3.6.6").text())
          .startsWith("no: m2: etcd 3.6 refuses to start with --enable-v2")
          .doesNotContain("v2 store");
      http.send(
          HttpRequest.newBuilder(URI.create(cluster.url(0) + "/v2/keys/service/db?value=a"))
              .PUT(HttpRequest.BodyPublishers.noBody())
              .build(),
          HttpResponse.BodyHandlers.discarding());

      assertThat(ask(cluster, "m2", "--purpose=upgrade=3.6.6").text())
          .startsWith("no: m2: the v2 store is in use");
    }
  }

  @Nightly
  @Concurrent
  @Test
  void refusesDowngradeOfAMemberOnceTheClusterVersionWasUpgraded() throws Exception {
    EtcdBuild older = release("3.4");
    EtcdBuild newer = release("3.5");
    try (EtcdCluster cluster = new EtcdCluster(older, data, 3)) {
      EtcdMember second = cluster.member(1);
      replace(second, newer);
      assertThat(ask(cluster, "m2", "--purpose=upgrade=3.4.23", "--wait=30s").text())
          .startsWith("yes");
      replace(second, older);

      for (EtcdMember member : cluster.members()) {
        replace(member, newer);
      }
      await("the cluster version rises")
          .until(() -> Files.readString(second.log()).contains("\"to\":\"3.5\""));
      assertThat(ask(cluster, "m2", "--purpose=upgrade=3.4.23").text())
          .startsWith("no: m2")
          .contains("3.4.23 refuses to start");
      second.restartWith(older);
      assertThat(ProcessHandle.of(second.pid()).map(ProcessHandle::onExit).orElseThrow())
          .succeedsWithin(Duration.ofMinutes(1));
      assertThat(second.log()).content().contains("cluster cannot be downgraded");
    }
  }

  @Nightly
  @Concurrent
  @Test
  void namesTheFlagThatKeepsTheNewVersionFromStarting() throws Exception {
    try (EtcdCluster cluster =
        new EtcdCluster(release("3.4"), data, 3, "--log-package-levels=raft=INFO")) {
      EtcdMember second = cluster.member(1);

      assertThat(ask(cluster, "m2", "--purpose=upgrade=3.5.30").text())
          .startsWith("no: m2: etcd 3.5 refuses to start with --log-package-levels");

      second.restartWith(release("3.5"));
      await("etcd refuses the flag")
          .until(() -> Files.readString(second.log()).contains("not defined: -log-package-levels"));
    }
  }

  @Nightly
  @Concurrent
  @Test
  void movesLeadershipIfTheClientPortsServeNoMetrics() throws Exception {
    try (EtcdCluster cluster = new EtcdCluster(release("3.5"), data, 3)) {
      hideMetrics(cluster);

      Result result = ask(cluster, "m1", "--move-leader", "--hold=5m", "--wait=1m");

      assertThat(result.text()).startsWith("yes: m1").contains("The leadership was moved");
      cluster.member(0).kill();
      cluster.member(1).ctl("put", "key", "value");
    }
  }

  @Nightly
  @Concurrent
  @Test
  void givesLeadershipBackIfTheMoveRevealsACutLink() throws Exception {
    try (TroubledCluster cluster = new TroubledCluster(release("3.5"), data, 3)) {
      cluster.relayPeers();
      hideMetrics(cluster.members());
      cluster.cut("m2", "m3", Relay.LinkBehavior.SILENT);

      Result result = ask(cluster.members(), "m1", "--move-leader");

      assertThat(result.text()).contains("and back, because a member stopped serving");
      assertThat(result.status()).isNotZero();
      for (EtcdMember member : cluster.members().members()) {
        awaitWrite(member);
      }
    }
  }

  /** Makes the client ports serve only gRPC, as on k3s and RKE2, and makes m1 the leader. */
  private static void hideMetrics(EtcdCluster cluster) throws Exception {
    for (EtcdMember member : cluster.members()) {
      member.kill();
      member.restart("--listen-client-http-urls=http://127.0.0.1:0");
      awaitWrite(member);
    }
    cluster.lead(0);
  }

  private static void awaitWrite(EtcdMember member) {
    await(member.name() + " accepts writes")
        .ignoreExceptions()
        .until(() -> member.ctl("put", "key", "value").contains("OK"));
  }

  @Nightly
  @ParameterizedTest(name = "{0}")
  @MethodSource("io.etcdprobe.testing.EtcdBuild#all")
  void answersForTheStoppedMemberOfThisNodeThroughTheOthers(EtcdBuild build) throws Exception {
    Require.root();
    Path etcd = Files.createDirectories(data.resolve("lib/etcd"));
    List<String> node =
        List.of(
            "unshare",
            "--pid",
            "--fork",
            "--kill-child",
            "--mount-proc",
            "sh",
            "-c",
            Mounts.over("/var/lib", "--bind \"$0\"") + " && exec \"$@\"",
            data.resolve("lib").toString());
    try (EtcdCluster cluster = new EtcdCluster(build, etcd, 3)) {
      await("the database lists all members")
          .until(() -> StoredMembers.clientUrls(etcd.resolve("m2")).size() == 3);
      cluster.member(1).kill();
      Files.move(etcd.resolve("m2"), etcd.resolve("default"));

      Result result =
          ProbeProcess.start(data, node, "can-stop", "--move-leader", "--hold=5m", "--wait=30s")
              .await();

      assertThat(result.text()).as(result.err()).startsWith("yes: m2: 2 of 3 voters remain");
    }
  }

  /** Returns how many hashes each member has computed. */
  private static List<Integer> hashes(EtcdCluster cluster) throws Exception {
    List<Integer> counts = new ArrayList<>();
    try (HttpClient http = HttpClient.newHttpClient()) {
      for (EtcdMember member : cluster.members()) {
        String page =
            http.send(
                    HttpRequest.newBuilder(URI.create(member.url() + "/metrics")).build(),
                    HttpResponse.BodyHandlers.ofString())
                .body();
        counts.add(
            Integer.valueOf(
                page.replaceFirst("(?s).*hash_rev_duration_seconds_count (\\d+).*", "$1")));
      }
    }
    return counts;
  }

  private static void replace(EtcdMember member, EtcdBuild build) throws Exception {
    member.restartWith(build);
    EtcdMember.awaitHealthy(member.url());
  }

  /**
   * Returns the newest available etcd build of a minor version. The test requires that one exists.
   */
  private static EtcdBuild release(String series) throws Exception {
    EtcdBuild found = null;
    for (EtcdBuild build : EtcdBuild.all()) {
      if (build.exists()
          && Programs.run(new ProcessBuilder(build.etcd().toString(), "--version"))
              .contains("Version: " + series + ".")) {
        found = build;
      }
    }
    Require.that(found != null, "etcd " + series);
    return Objects.requireNonNull(found);
  }

  @Nightly
  @Concurrent
  @Test
  void sidecarsWriteNoKeysAndUseOnlyFreshDataForTheirAnswers() throws Exception {
    try (EtcdCluster cluster = new EtcdCluster(data, 3)) {
      cluster.lead(0);
      List<Integer> ports = FreePorts.some(3);
      List<ProbeProcess> sidecars = new ArrayList<>();
      try {
        for (int i = 0; i < 3; i++) {
          sidecars.add(
              ProbeProcess.start(
                  data,
                  List.of(),
                  "sidecar",
                  "--listen=127.0.0.1:" + ports.get(i),
                  "--endpoints=" + cluster.url(i)));
        }
        for (int i = 0; i < 3; i++) {
          int port = ports.get(i);
          sidecars
              .get(i)
              .until(
                  "the sidecar reports that stopping is safe", () -> sidecar(port).status() == 0);
        }
        assertThat(hashes(cluster)).as("hashes for clients of the sidecars").containsOnly(0);
        assertThat(cluster.member(0).ctl("get", "", "--from-key", "-w=json"))
            .contains("\"revision\":1,")
            .doesNotContain("kvs");

        assertThat(ask(cluster, "m3", "--hold=5m", "--holder=node3").status()).isZero();
        assertThat(sidecar(ports.get(1)).text()).startsWith("no: m2: node3 has a hold");
        assertThat(ask(cluster, "--release", "--holder=node3").status()).isZero();
        assertThat(sidecar(ports.get(1)).status()).isZero();

        cluster.member(2).halt();
        assertThat(sidecar(ports.get(1)).text()).startsWith("no: m2: 1 of 3 voters");
      } finally {
        for (ProbeProcess sidecar : sidecars) {
          sidecar.signal("TERM");
          sidecar.await();
        }
      }
    }
  }

  @Nightly
  @Test
  void worksWithASidecar() throws Exception {
    EtcdCluster cluster = EtcdCluster.shared(EtcdBuild.onPath());
    int port = FreePorts.one();
    ProbeProcess sidecar =
        ProbeProcess.start(
            data,
            List.of(),
            "sidecar",
            "--listen=127.0.0.1:" + port,
            "--endpoints=" + cluster.url(1));
    sidecar.until("the sidecar is listening", () -> sidecar.stderr().contains("127.0.0.1:" + port));
    sidecar.until(
        "the sidecar has a verdict", () -> sidecar(port, "--purpose=restart").status() < 3);
    Result own = sidecar(port, "--wait=20s");
    assertThat(own.status()).as(own.err()).isZero();
    assertThat(own.out()).matches("(?s)yes: m2: .*");
    assertThat(sidecar(port, "m7").err()).contains("'m7' is not a member. Use one of m1, m2, m3");
    sidecar.signal("TERM");
    sidecar.await();
  }

  private static Result sidecar(int port, String... words) {
    List<String> all =
        new ArrayList<>(List.of("can-stop", "--observe=0s", "--sidecar=http://127.0.0.1:" + port));
    all.addAll(List.of(words));
    return ProbeProcess.inside(all.toArray(String[]::new));
  }

  @Nightly
  @Test
  void findsThePeersOfALocalMemberThatHangs() throws Exception {
    try (EtcdCluster cluster = new EtcdCluster(data, 3)) {
      cluster.member(0).halt();

      Result result =
          ProbeProcess.inside(
              "can-stop", "m1", "--endpoints", cluster.member(0).endpoint().toString());

      assertThat(result.status()).as("%s", result).isZero();
    }
  }
}
