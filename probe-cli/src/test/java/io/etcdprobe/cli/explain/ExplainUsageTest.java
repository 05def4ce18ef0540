package io.etcdprobe.cli.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.cli.Main;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ExplainUsageTest {

  private static final String LINE =
      "{\"level\":\"info\",\"ts\":\"2026-12-01T03:17:00.000Z\",\"caller\":\"rafthttp/stream.go:1\","
          + "\"msg\":\"established TCP streaming connection with remote peer\"}\n";

  private static final Path REAL_LOGS =
      Path.of("../etcd-logs/src/test/resources/io/etcdprobe/logs/log");

  @TempDir Path scratch;

  private record RunResult(int status, String out, String err) {}

  private static RunResult run(String... arguments) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    PrintStream console = System.out;
    int status =
        Main.run(
            arguments,
            new PrintStream(out, true, StandardCharsets.UTF_8),
            new PrintStream(err, true, StandardCharsets.UTF_8));
    assertThat(System.out).isSameAs(console);
    return new RunResult(
        status, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "explain /no/such.log|/no/such.log does not exist",
        "explain --from soon x|--from: 'soon' is not a time. Use a value such as 2026-12-01T06:30",
        "explain --since soon x|--since: 'soon' is not a time",
        "explain --since 2h --to 3h x|is not before the end. Use an earlier time.",
        "explain --from 2h --to 3h x|is not before the end. Use an earlier time.",
        "explain --timezone Moon x|--timezone: unknown zone 'Moon'. Use a value such as UTC",
        "explain --prometheus http://127.0.0.1:1|needs a start time. Add --since",
        "explain --prometheus ftp://x --from 1h|--prometheus",
        "explain --prometheus http://127.0.0.1:1 --from 90d|more than 31 days",
        "explain --prometheus http://127.0.0.1:1 --from 1h|127.0.0.1:1: nothing is listening there",
        "explain --prometheus http://u:x@127.0.0.1:1 --from 1h|Use --user and --password-file",
        "explain --prometheus http://127.0.0.1:1 --from 1h --header X|--header: 'X' is not a"
            + " header",
        "explain --heartbeat-interval 1s --election-timeout 1s x|under five heartbeats"
      })
  void rejectsInvalidUsageWithOneLineOfAdvice(String command, String reason) {
    RunResult runResult = run(command.split(" ", -1));

    assertThat(runResult.status).isEqualTo(3);
    assertThat(runResult.out).isEmpty();
    assertThat(runResult.err.lines()).hasSize(1);
    assertThat(runResult.err).startsWith("etcd-probe: ").contains(reason);
  }

  /** Error messages end up in the logs of scripts, so they must not contain secrets. */
  @ParameterizedTest
  @CsvSource({
    "--header, Authorization=Bearer hunter2",
    "--header, Authorization: Bearer hunter2\u00e9",
    "--prometheus, http://me:a/hunter2@p:9090",
    "--prometheus, me:hunter2 x@p:9090"
  })
  void omitsSecretsFromErrors(String option, String value) {
    String url = option.equals("--prometheus") ? "" : "--prometheus=http://127.0.0.1:1";
    RunResult runResult =
        run(
            Stream.of("explain", "--from=1h", url, option, value)
                .filter(each -> !each.isEmpty())
                .toArray(String[]::new));

    assertThat(runResult.status).isEqualTo(3);
    assertThat(runResult.err).contains(option).doesNotContain("hunter2");
  }

  @Test
  void exitsWithStatusThreeWhenLogsDoNotShowWhetherTheClusterIsHealthy() throws IOException {
    Path shopping = Files.writeString(scratch.resolve("list.txt"), "milk\nbread\n");
    Path quiet = Files.writeString(scratch.resolve("m1.log"), LINE);
    Path report = scratch.resolve("report.json");

    assertThat(run("explain", shopping.toString()).status).isEqualTo(3);
    assertThat(run("explain", quiet.toString(), "--output", report.toString()).status)
        .as("one log line does not prove that the cluster is healthy")
        .isEqualTo(3);
    assertThat(report).content().containsPattern("\"status\" ?: ?\"unknown\"");
    assertThat(run("explain", quiet.toString(), "--output", report.toString()).err)
        .contains("already exists");
  }

  @ParameterizedTest
  @ValueSource(strings = {"3.4.23", "3.5.30"})
  void printsTheSameResultForFilesInAnyOrder(String version) throws IOException {
    List<String> logs;
    try (Stream<Path> files = Files.list(REAL_LOGS.resolve(version))) {
      logs = files.map(Path::toString).toList();
    }
    Set<String> results = new HashSet<>();

    for (String order : List.of("012", "021", "102", "120", "201", "210")) {
      Path result = scratch.resolve(order + ".json");
      List<String> arguments = new ArrayList<>(List.of("explain", "--output=" + result));
      order.chars().forEach(digit -> arguments.add(logs.get(digit - '0')));
      run(arguments.toArray(String[]::new));
      results.add(Files.readString(result));
    }

    assertThat(results).hasSize(1).allMatch(json -> json.contains("disk-stall"));
  }
}
