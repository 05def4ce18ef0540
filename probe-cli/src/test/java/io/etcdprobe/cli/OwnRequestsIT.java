package io.etcdprobe.cli;

import static io.etcdprobe.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.etcdprobe.cli.ProbeProcess.Result;
import io.etcdprobe.testing.AllVersions;
import io.etcdprobe.testing.Concurrent;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdMember;
import io.etcdprobe.testing.MemoryDirectory;
import io.etcdprobe.testing.Nightly;
import io.etcdprobe.testing.Pki;
import io.etcdprobe.testing.Require;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that etcd-probe leaves nothing in etcd's log and counters that a later run could blame. */
class OwnRequestsIT {

  private static final Pattern WARNING =
      Pattern.compile("\"level\":\"(warn|error)\"| [WE] \\| |WARNING: ");

  /** Matches what a member logs by itself while its peers are down. */
  private static final Pattern ABOUT_PEERS =
      Pattern.compile(
          "prober detected unhealthy status|health check for peer|lost (the )?TCP streaming");

  /** Matches the warnings that a slow machine causes too. */
  private static final Pattern SLOW =
      Pattern.compile(
          "took too long(?!.*context)|request stats|heartbeat on time|overloaded|fdatasync|drift");

  /** Matches the counters that stay the same without a quorum if no client sends a request. */
  private static final Pattern FAILURES =
      Pattern.compile(
          "etcd_server_(proposals_failed|(slow_)?read_indexes(_failed)?)_total"
              + "|etcd_server_health_failures");

  enum Setup {
    HEALTHY,
    SEPARATE_PEER_CA,
    NO_QUORUM
  }

  @TempDir(factory = MemoryDirectory.class)
  Path data;

  private final List<EtcdMember> members = new ArrayList<>();
  private final List<String> access = new ArrayList<>();

  static Stream<Arguments> clusters() {
    return EtcdBuild.all().stream()
        .flatMap(build -> Stream.of(Setup.values()).map(setup -> Arguments.of(build, setup)));
  }

  @AfterEach
  void stopMembers() {
    members.forEach(EtcdMember::close);
  }

  @AllVersions
  @Concurrent
  @ParameterizedTest(name = "{0} {1}")
  @MethodSource("clusters")
  void leavesNoFailedRequestOrHandshakeAndRequestsNoHash(EtcdBuild build, Setup setup)
      throws Exception {
    start(build, setup);
    int logged = log().size();
    List<String> failures = metrics(FAILURES);

    List<String> answers = answers("--timeout=" + (setup == Setup.NO_QUORUM ? "2s" : "30s"));

    assertThat(warningsAfter(logged)).allMatch(SLOW.asPredicate());
    assertThat(answers).noneMatch(answer -> answer.contains("certificate"));
    assertThat(metrics(Pattern.compile("hash_rev_duration_seconds_count")))
        .singleElement()
        .asString()
        .endsWith(" 0");
    if (setup == Setup.NO_QUORUM) {
      assertThat(metrics(FAILURES)).hasSize(4).isEqualTo(failures);
      assertThat(answers).allMatch(answer -> answer.contains(" exit 2"));
    }
  }

  @Nightly
  @Concurrent
  @ParameterizedTest(name = "{0} {1}")
  @MethodSource("clusters")
  void twentyRunsLeaveNoWarningAndGiveOneAnswer(EtcdBuild build, Setup setup) throws Exception {
    start(build, setup);
    int logged = log().size();

    Set<List<String>> answers = new HashSet<>();
    for (int run = 0; run < 20; run++) {
      answers.add(answers("--timeout=2s"));
    }

    assertThat(warningsAfter(logged)).isEmpty();
    assertThat(answers).hasSize(1);
  }

  /** Runs check, can-stop and explain, and returns the exit status and the causes of each. */
  private List<String> answers(String timeout) throws IOException {
    return List.of(
        answer(Stream.concat(Stream.of("check", timeout), access.stream())),
        answer(
            Stream.concat(Stream.of("can-stop", "m1", "--observe=1s", timeout), access.stream())),
        answer(Stream.of("explain", members.getFirst().log().toString())));
  }

  private static String answer(Stream<String> command) throws IOException {
    String[] arguments = Stream.concat(command, Stream.of("--format=json")).toArray(String[]::new);
    Result result = ProbeProcess.inside(arguments);
    assertThat(result.out()).as(result.err()).isNotEmpty();
    JsonNode json = result.json();
    return "%s exit %d %s"
        .formatted(
            arguments[0],
            result.status(),
            Stream.of("findings", "culprit")
                .flatMap(name -> json.findValues(name).stream())
                .flatMap(found -> found.findValuesAsText("cause").stream())
                .distinct()
                .sorted()
                .toList());
  }

  private void start(EtcdBuild build, Setup setup) throws Exception {
    Require.programs("openssl", "curl");
    build.require();
    Pki clients = Pki.make(Files.createDirectory(data.resolve("clients")), "clients");
    Pki peers =
        setup == Setup.HEALTHY
            ? clients
            : Pki.make(Files.createDirectory(data.resolve("peers")), "peers");
    Pki.Pair server = clients.issue("server", "IP:127.0.0.1");
    Pki.Pair peer = peers.issue("peer", "IP:127.0.0.1");
    members.addAll(
        EtcdMember.launchThreeTls(
            build,
            data,
            "--log-level=info",
            "--heartbeat-interval=100",
            "--election-timeout=1000",
            "--cert-file=" + server.certificate(),
            "--key-file=" + server.key(),
            "--trusted-ca-file=" + clients.caFile(),
            "--client-cert-auth",
            "--peer-cert-file=" + peer.certificate(),
            "--peer-key-file=" + peer.key(),
            "--peer-trusted-ca-file=" + peers.caFile(),
            "--peer-client-cert-auth"));
    access.addAll(
        List.of(
            "--endpoints=" + members.getFirst().url(),
            "--cacert=" + clients.caFile(),
            "--cert=" + server.certificate(),
            "--key=" + server.key()));
    for (EtcdMember member : members) {
      await(member.name() + " serves")
          .until(() -> Files.readString(member.log()).contains("ready to serve client requests"));
    }
    await("the members agree on a version")
        .until(() -> String.join("\n", log()).matches("(?s).*capabilities.*3\\.[1-9].*"));
    if (setup == Setup.NO_QUORUM) {
      members.get(1).kill();
      members.get(2).kill();
      await("m1 has no leader")
          .until(() -> !metrics(Pattern.compile("^etcd_server_has_leader 0")).isEmpty());
    }
  }

  private List<String> log() throws IOException {
    return Files.readAllLines(members.getFirst().log());
  }

  private List<String> warningsAfter(int lines) throws IOException {
    return log().stream()
        .skip(lines)
        .filter(WARNING.asPredicate().and(ABOUT_PEERS.asPredicate().negate()))
        .toList();
  }

  private List<String> metrics(Pattern name) throws IOException {
    List<String> curl = new ArrayList<>(List.of("curl", "--silent", "--fail"));
    access.stream().skip(1).forEach(option -> curl.addAll(List.of(option.split("=", 2))));
    curl.add(members.getFirst().url() + "/metrics");
    try (InputStream page = new ProcessBuilder(curl).start().getInputStream()) {
      return new String(page.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.startsWith("#"))
          .filter(name.asPredicate())
          .toList();
    }
  }
}
