package io.etcdprobe.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.cli.ProbeProcess.Result;
import io.etcdprobe.testing.AllVersions;
import io.etcdprobe.testing.Concurrent;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdMember;
import io.etcdprobe.testing.MemoryDirectory;
import io.etcdprobe.testing.Programs;
import io.etcdprobe.testing.Require;
import io.etcdprobe.testing.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tries each kind of credentials with etcdctl, and expects the same outcome from each command. */
@AllVersions
class LoginMatrixIT {

  /** Matches what etcd logs when it refuses a request. */
  private static final Pattern REFUSAL =
      Pattern.compile(
          "\"level\":\"(warn|error)\".*\"msg\":\"(failed to apply|[^\"]*(auth|user|permission))");

  enum Transport {
    PLAIN,
    TLS,
    CLIENT_CERTIFICATES
  }

  /** The common name of the client certificate, and NAME:PASSWORD or an empty string. */
  private record Login(String certificate, String user) {}

  private static final Login NOBODY = new Login("nobody", "");
  private static final Login PASSWORD = new Login("nobody", "root:secret");
  private static final Login WRONG_PASSWORD = new Login("root", "root:wrong");
  private static final Login CERTIFICATE = new Login("root", "");
  private static final Login LIMITED = new Login("nobody", "limited:secret");

  @TempDir(factory = MemoryDirectory.class)
  Path directory;

  private EtcdMember member;
  private Transport transport;

  static Stream<Arguments> matrix() {
    return EtcdBuild.all().stream()
        .flatMap(build -> Stream.of(Transport.values()).map(each -> Arguments.of(build, each)));
  }

  @Concurrent
  @ParameterizedTest
  @MethodSource("matrix")
  void everyCommandAcceptsWhatEtcdctlAccepts(EtcdBuild build, Transport used) throws Exception {
    build.require();
    Require.programs("openssl", "curl");
    transport = used;
    try (EtcdMember started = launch(build)) {
      member = started;
      Waits.await("the member serves").until(() -> etcdctlAccepts(NOBODY));
      expectAccepted(NOBODY);
      expectAccepted(PASSWORD);

      for (String command :
          List.of(
              "user add root:secret",
              "user grant-role root root",
              "role add limited",
              "role grant-permission limited --prefix=true readwrite etcd-probe/",
              "user add limited:secret",
              "user grant-role limited limited",
              "role add reader",
              "role grant-permission reader --prefix=true read etcd-probe/",
              "user add reader:secret",
              "user grant-role reader reader",
              "auth enable")) {
        etcdctl(NOBODY, command);
      }
      List<Login> refused = new ArrayList<>();
      for (Login login : List.of(PASSWORD, LIMITED, CERTIFICATE, NOBODY, WRONG_PASSWORD)) {
        if (etcdctlAccepts(login)) {
          expectAccepted(login);
        } else {
          refused.add(login);
        }
      }
      assertThat(refused).hasSize(used == Transport.CLIENT_CERTIFICATES ? 2 : 3);
      expectAcceptedFromOtherSources();
      expectRefused(refused);
      assertThat(start(new Login("nobody", "reader:secret"), "check --duration=2s").join().json())
          .asString()
          .contains("no permission for test writes");
    }
  }

  private void expectAccepted(Login login) throws Exception {
    List<String> earlier = refusals();
    CompletableFuture<Result> check = start(login, "check --duration=2s");
    CompletableFuture<Result> watch = start(login, "watch --duration=2s");
    CompletableFuture<Result> canStop = start(login, "can-stop m1 --observe=1s");
    CompletableFuture<Result> top = start(login, "top --scan-time=1s --prefix=etcd-probe/");
    Result defrag = start(login, "defrag --dry-run").join();

    for (Result result : List.of(check.join(), watch.join(), canStop.join(), top.join())) {
      assertThat(result.json().toString()).as("%s", login).doesNotContain("Pass --user");
    }
    assertThat(top.join().status()).as("%s", top.join()).isZero();
    if (login.equals(LIMITED)) {
      assertThat(defrag.err()).contains("root role");
    } else {
      assertThat(defrag.json().at("/members/0/name").asText()).isEqualTo("m1");
    }
    assertThat(refusals()).as("%s", login).isEqualTo(earlier);
  }

  /** Logs in with etcdctl's variables, a configuration file, and discovered certificates. */
  private void expectAcceptedFromOtherSources() throws Exception {
    List<String> earlier = refusals();
    List<String> variables = new ArrayList<>(List.of("env", "ETCDCTL_PASSWORD=secret"));
    StringBuilder yaml = new StringBuilder("user: root\n");
    Path password = Files.writeString(directory.resolve("password"), "secret");
    yaml.append("password-file: ").append(password).append('\n');
    for (String flag : flags(NOBODY)) {
      String[] parts = flag.substring(2).split("=", 2);
      variables.add("ETCDCTL_" + parts[0].toUpperCase(Locale.ROOT) + "=" + parts[1]);
      yaml.append(parts[0]).append(": ").append(parts[1]).append('\n');
    }
    String config = "--config=" + Files.writeString(directory.resolve("probe.yaml"), yaml);
    // The second address gets the certificates only if it is in the member list.
    String endpoints = "--endpoints=" + member.flag("--advertise-client-urls");

    ProbeProcess byVariables =
        ProbeProcess.start(
            directory, variables, "top", "--scan-time=1s", "--timeout=30s", "--user=root");
    CompletableFuture<Result> byFile = start(List.of("top", "--scan-time=1s", config));
    List<String> besideSidecar = List.of("env", "ETCD_PROBE_CONFIG=" + config.split("=", 2)[1]);
    ProbeProcess asSidecar =
        ProbeProcess.start(directory, besideSidecar, "top", "--scan-time=1s", "--timeout=30s");
    CompletableFuture<Result> discovered =
        start(List.of("top", "--scan-time=1s", endpoints, "--user=root:secret"));
    for (Result result :
        List.of(byVariables.await(), byFile.join(), asSidecar.await(), discovered.join())) {
      assertThat(result.status()).as("%s", result).isZero();
    }

    long before = successfulWrites();
    ProbeProcess sidecar =
        ProbeProcess.start(
            directory, List.of(), "sidecar", config, "--listen=127.0.0.1:0", "--timeout=30s");
    sidecar.until("the sidecar's test writes succeed", () -> successfulWrites() > before);
    sidecar.signal("TERM");
    sidecar.await();
    assertThat(refusals()).isEqualTo(earlier);

    // The sidecar's password is not for an endpoint that the user names.
    List<String> named = new ArrayList<>(List.of("top", "--scan-time=1s", "--timeout=30s"));
    named.addAll(flags(NOBODY));
    assertThat(
            ProbeProcess.start(directory, besideSidecar, named.toArray(String[]::new))
                .await()
                .err())
        .contains("--user");
  }

  private void expectRefused(List<Login> logins) throws IOException {
    List<CompletableFuture<Result>> checks =
        logins.stream().map(login -> start(login, "check")).toList();
    for (String command : List.of("top --scan-time=1s", "defrag --dry-run", "can-stop m1")) {
      for (Login login : logins) {
        Result result = start(login, command).join();
        assertThat(result.status()).as("%s", result).isEqualTo(3);
        assertThat(result.err()).as("%s", login).contains("--user");
      }
    }
    for (CompletableFuture<Result> check : checks) {
      Result result = check.join();
      assertThat(result.status()).as("%s", result).isNotZero();
      assertThat(result.json().at("/watch/members/0/errors").toString()).contains("--user");
      assertThat(result.json().at("/watch/findings").findValuesAsText("cause"))
          .doesNotContain("requests-fail");
      assertThat(result.json().at("/next")).isNotEmpty();
    }
  }

  private EtcdMember launch(EtcdBuild build) throws Exception {
    List<String> flags =
        new ArrayList<>(List.of("--logger=zap", "--log-level=warn", "--bcrypt-cost=4"));
    String urls =
        "%1$s://127.0.0.1:{port},%1$s://127.0.0.2:{port}"
            .formatted(transport == Transport.PLAIN ? "http" : "https");
    flags.add("--listen-client-urls=" + urls);
    flags.add("--advertise-client-urls=" + urls);
    if (transport == Transport.PLAIN) {
      return EtcdMember.launch(build, directory, flags.toArray(String[]::new));
    }
    String script =
        """
        new='openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 400'
        $new -subj /CN=ca -keyout ca.key -out ca.crt
        for name in server root nobody; do
          $new -subj /CN=$name -CA ca.crt -CAkey ca.key -keyout $name.key -out $name.crt \\
            -addext basicConstraints=CA:false -addext subjectAltName=IP:127.0.0.1,IP:127.0.0.2
        done
        cat ca.crt >>server.crt
        """;
    Programs.run(new ProcessBuilder("sh", "-ec", script).directory(directory.toFile()));
    flags.add("--cert-file=" + directory.resolve("server.crt"));
    flags.add("--key-file=" + directory.resolve("server.key"));
    if (transport == Transport.CLIENT_CERTIFICATES) {
      flags.add("--client-cert-auth");
      flags.add("--trusted-ca-file=" + directory.resolve("ca.crt"));
    }
    return EtcdMember.launchTls(build, directory, flags.toArray(String[]::new));
  }

  /** Returns the options, which are the same for etcdctl and etcd-probe. */
  private List<String> flags(Login login) {
    List<String> flags = new ArrayList<>(List.of("--endpoints=" + member.url()));
    if (transport != Transport.PLAIN) {
      flags.add("--cacert=" + directory.resolve("ca.crt"));
      flags.add("--cert=" + directory.resolve(login.certificate() + ".crt"));
      flags.add("--key=" + directory.resolve(login.certificate() + ".key"));
    }
    if (!login.user().isEmpty()) {
      flags.add("--user=" + login.user());
    }
    return flags;
  }

  private String etcdctl(Login login, String command) throws IOException, InterruptedException {
    return member.ctl(
        Stream.concat(
                flags(login).stream().skip(1),
                Stream.of(("--dial-timeout=30s --command-timeout=30s " + command).split(" ", -1)))
            .toArray(String[]::new));
  }

  private boolean etcdctlAccepts(Login login) throws InterruptedException {
    try {
      etcdctl(login, "get etcd-probe/canary");
      return true;
    } catch (IOException refused) {
      return false;
    }
  }

  private CompletableFuture<Result> start(Login login, String command) {
    return start(Stream.concat(Stream.of(command.split(" ", -1)), flags(login).stream()).toList());
  }

  private static CompletableFuture<Result> start(List<String> command) {
    String[] arguments =
        Stream.concat(command.stream(), Stream.of("--format=json", "--timeout=30s"))
            .toArray(String[]::new);
    return CompletableFuture.supplyAsync(
        () -> ProbeProcess.inside(arguments), Thread.ofPlatform().daemon()::start);
  }

  private List<String> refusals() throws IOException {
    return Files.readAllLines(member.log()).stream().filter(REFUSAL.asPredicate()).toList();
  }

  private long successfulWrites() throws IOException, InterruptedException {
    List<String> curl =
        new ArrayList<>(List.of("curl", "-s", "--noproxy", "*", member.url() + "/metrics"));
    flags(NOBODY).stream().skip(1).forEach(flag -> curl.addAll(List.of(flag.split("=", 2))));
    return Programs.run(new ProcessBuilder(curl))
        .lines()
        .filter(line -> line.contains("handled_total{grpc_code=\"OK\",grpc_method=\"Txn\""))
        .mapToLong(line -> Long.parseLong(line.substring(line.lastIndexOf(' ') + 1)))
        .sum();
  }
}
