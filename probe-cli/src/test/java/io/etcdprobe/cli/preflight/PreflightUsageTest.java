package io.etcdprobe.cli.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.cli.Main;
import io.etcdprobe.cli.ProbeProcess;
import io.etcdprobe.cli.ProbeProcess.Result;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PreflightUsageTest {

  @TempDir private Path scratch;
  private Path token;

  @BeforeEach
  void makeToken() throws Exception {
    token = Files.writeString(scratch.resolve("token"), "a token of all members\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "run --members a|--members: 'a' is only one member. List two or more",
        "run --members a,a|--members: 'a' is listed twice",
        "run --members a,b --members a=c,d|'a' is listed twice",
        "run --members a=10.0.0.1,b=10.0.0.1|'10.0.0.1' is listed twice",
        "run --members a=127.0.0.1,b=10.0.0.2|with '127.0.0.1' each node reaches only itself. Use",
        "run --members a=10.0.0.1/::1,b=10.0.0.2|with '::1' each node reaches only itself",
        "run --members localhost,b|with 'localhost' each node reaches only itself",
        "run --members a,http://b:2380|'http:' looks like a URL",
        "run --members a,b:2380|'b:2380' has a port. Set the ports of all members with --ports.",
        "run --members a,b --ports 0|--ports: 0 is not a port",
        "run --members a,b --ports 65536|--ports: 65536 is not a port",
        "run --members a,b --ports ,|--ports is empty. Pass at least one port",
        "run --members a,b --ports x|--ports: invalid value 'x'. Use a whole number.",
        "run --members a,b --duration 10ms|--duration must be between 3s and 30m.",
        "run --members a,b --bulk 1h|--bulk must be at most 30s",
        "run --members a,b --max-loss 1|'1' is not a percentage. Use a value such as 0.5%",
        "run --members a,b --max-loss 500%|'500%' is over 100%",
        "run --members a,b --max-rtt-p99 50ms,10ms|is stricter than the warning limit",
        "run --members a,b --min-bandwidth 1MB,2MB|is stricter than the warning limit",
        "run --members a,b --ignore mut|--ignore: 'mut' is not a check. Use one of: names, ports,"
            + " mtu",
        "run --members a,b --ignore mtu:a|--ignore: 'mtu:a' does not name two members",
        "run --members a,b --ignore mtu:a>c|--ignore: 'c' is not a member. Use one of: a, b",
        "run --members a,b --election-timeout 100ms|under five heartbeats",
        "run --members a,b --disk /no/such|/no/such does not exist",
        "listen --listen nowhere|'nowhere' is not an address. Use a value such as :2380",
        "listen --listen :99999|has an invalid port",
        "listen --listen no-such-host.invalid:1|cannot resolve 'no-such-host.invalid'",
        "listen --idle-timeout soon|'soon' is not a duration"
      })
  void reportsUsageErrorInOneLine(String words, String line) {
    List<String> arguments = new ArrayList<>(List.of("preflight"));
    arguments.addAll(List.of(words.split(" ", -1)));
    arguments.add("--token-file=" + token);

    oneLine(line, arguments.toArray(String[]::new));
  }

  @Test
  void helpExplainsThatIgnoringACheckFromNodeAToBDoesNotIgnoreItFromBToA() {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    PrintStream print = new PrintStream(out, true, StandardCharsets.UTF_8);

    assertThat(Main.run(new String[] {"preflight", "run", "--help-all"}, print, print)).isZero();
    assertThat(out.toString(StandardCharsets.UTF_8).replaceAll("\\s+", " "))
        .contains("'mtu:a>b'", "the probe from a to b", "'mtu:b>a'");
  }

  @Test
  void explainsHowToCreateAToken() throws Exception {
    oneLine(
        "does not exist. Create it with: head -c 24 /dev/urandom | base64 > ",
        "preflight",
        "listen",
        "--token-file=" + scratch.resolve("missing"));
    Path shorter = Files.writeString(scratch.resolve("short"), "secret\n");
    oneLine(
        "a token needs at least 16 characters",
        "preflight",
        "run",
        "--members=a,b",
        "--token-file=" + shorter);
    oneLine(
        "missing --token-file. Example: etcd-probe preflight listen --token-file token",
        "preflight",
        "listen");
  }

  @Test
  void rejectsDiskOptionIfItsFileWasNotWrittenByTheDiskCommand() throws Exception {
    Path other = Files.writeString(scratch.resolve("other.json"), "{\"schema\":\"x\",\"a\":[{}]}");
    oneLine(
        "is not a result of etcd-probe disk. Create one with disk --output FILE",
        "preflight",
        "run",
        "--members=a,b",
        "--token-file=" + token,
        "--disk=" + other);
  }

  @Test
  void reportsUnknownStatusWhenNodesRefuseConnections() throws Exception {
    String port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = String.valueOf(free.getLocalPort());
    }
    Path output = scratch.resolve("run.json");
    Result result =
        ProbeProcess.inside(
            "preflight",
            "run",
            "--members=a=127.0.0.1,b=127.0.0.2",
            "--ports=" + port,
            "--token-file=" + token,
            "--output=" + output);

    assertThat(result.text())
        .contains("responds on a: 127.0.0.1 port " + port + ": connection refused");
    assertThat(result.status()).isEqualTo(3);
    JsonNode report = new ObjectMapper().readTree(output.toFile());
    assertThat(report.at("/pairs")).hasSize(2);
    assertThat(report.at("/status").asText()).isEqualTo("unknown");
  }

  private static void oneLine(String expected, String... arguments) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    int status =
        Main.run(
            arguments,
            new PrintStream(out, true, StandardCharsets.UTF_8),
            new PrintStream(err, true, StandardCharsets.UTF_8));

    assertThat(err.toString(StandardCharsets.UTF_8)).startsWith("etcd-probe: ").contains(expected);
    assertThat(err.toString(StandardCharsets.UTF_8).lines()).hasSize(1);
    assertThat(out.toString(StandardCharsets.UTF_8)).isEmpty();
    assertThat(status).isEqualTo(3);
  }
}
