package io.etcdprobe.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.etcdprobe.cli.ProbeProcess.Result;
import io.etcdprobe.cli.settings.RecordingOptions;
import io.etcdprobe.export.json.DocumentType;
import io.etcdprobe.watch.client.parse.HistoryParser;
import io.etcdprobe.watch.compress.Decompression;
import io.etcdprobe.watch.trace.RecordedCommand;
import io.etcdprobe.watch.trace.Recorder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Opens the files that earlier builds have stored, which are in {@code lab/stored}. */
class StoredFilesTest {

  private static final Path STORED = Path.of("..", "lab", "stored");

  /** This command reads its result of disk, and then fails because it has no token. */
  private static final String PREFLIGHT =
      "preflight run --members=a=127.0.0.1,b=127.0.0.2 --token-file=missing --disk";

  @TempDir Path scratch;

  @ParameterizedTest
  @CsvSource({
    "64fd08651/history-disk, 2, m2, disk-stall",
    "64fd08651/history-no-quorum, 2, m2, member-down",
    "64fd08651/history.json, 2, m2, disk-stall",
    "a74b17a01/history, 2, m1, cpu-starved",
    "a74b17a01/history.json, 2, m1, cpu-starved",
    "a74b17a01/events.jsonl, 2, m1, cpu-starved",
    "a74b17a01/case.tar.gz, 2, m1, cpu-starved",
    "d28312567/history, 2, m1, cpu-starved",
    "d28312567/history.json, 2, m1, cpu-starved",
    "d28312567/events.jsonl, 2, m1, cpu-starved",
    "d28312567/case.tar.gz, 2, m1, cpu-starved",
    "d28312567/watch.jsonl.gz, 2, m1, cpu-starved",
    "d28312567/history-of-three, 2, m1, disk-stall"
  })
  void explainsAllRecords(String file, int status, String member, String cause) throws IOException {
    Result result = ProbeProcess.inside("explain", "--format=json", stored(file));

    JsonNode json = result.json();
    assertThat(result.status()).isEqualTo(status);
    assertThat(json.at("/blames/0/member").asText()).isEqualTo(member);
    assertThat(json.at("/blames/0/cause").asText()).isEqualTo(cause);
    assertThat(result.err()).isEmpty();
    assertThat(json.path("sources"))
        .allMatch(each -> each.path("problem").isNull())
        .filteredOn(each -> each.path("kind").asText().equals("history"))
        .isNotEmpty()
        .allMatch(each -> each.path("understood").equals(each.path("lines")));
  }

  @Test
  void keepsAnOutageThatOnlyFindingsShow() throws IOException {
    String file = "64fd08651/history-no-quorum";
    JsonNode json = ProbeProcess.inside("explain", "--format=json", stored(file)).json();

    assertThat(json.at("/incidents/0").findValuesAsText("kind")).contains("no-quorum");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a74b17a01/can-stop.trace.xz",
        "a74b17a01/can-stop-10s.trace.xz",
        "d28312567/can-stop.trace.xz",
        "d28312567/can-stop-10s.trace.xz",
        "0.2.0/can-stop.trace.xz"
      })
  void replaysCanStop(String file) {
    Result result = replay("can-stop", stored(file));

    assertThat(result.status()).isEqualTo(2);
    assertThat(result.text()).contains("m1", "only voting member");
  }

  @ParameterizedTest
  @CsvSource({
    "64fd08651/check.trace.xz, 1, /earlier/incidents/0",
    "a74b17a01/check.trace.xz, 1, /earlier/incidents/0",
    "d28312567/check.trace.xz, 2, /watch/findings/0"
  })
  void replaysCheck(String file, int status, String pause) throws IOException {
    Result result = replay("check", stored(file));

    assertThat(result.status()).isEqualTo(status);
    assertThat(result.json().at(pause + "/member").asText()).isEqualTo("m1");
    assertThat(result.json().at(pause + "/cause").asText()).isEqualTo("cpu-starved");
  }

  @ParameterizedTest
  @CsvSource({
    "a74b17a01/sidecar.trace.xz",
    "a74b17a01/history/incident-20270109T155008Z.trace.gz",
    "d28312567/sidecar.trace.xz",
    "d28312567/history/incident-20270109T155142Z.trace.gz"
  })
  void replaysEachEvaluationOfAWatch(String file) throws IOException {
    Result result = replay("watch", stored(file));

    assertThat(result.out().lines()).hasSize((int) text(STORED.resolve(file)).lines().count() - 1);
    assertThat(result.out())
        .contains("\"member\":\"m1\",\"cause\":\"cpu-starved\",\"severity\":\"critical\"");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a74b17a01", "d28312567"})
  void readsSavedResults(String build) throws IOException {
    Result disk = run(PREFLIGHT, stored(build + "/disk.json"));
    Result status = ProbeProcess.inside("explain", "--format=json", stored(build + "/status.json"));

    assertThat(disk.errLines()).singleElement().asString().contains("token").doesNotContain("disk");
    assertThat(status.json().at("/blames/0/cause").asText()).isEqualTo("cpu-starved");
  }

  @Test
  void hasAFileForTheCurrentVersionOfEachFormat() throws IOException {
    Path trace = scratch.resolve("trace");
    new Recorder(trace, new RecordedCommand("0", "check", false, Map.of(), Map.of(), List.of()))
        .close(_ -> {});
    // This is the header and the name of the first entry.
    List<String> markers = new ArrayList<>(List.of(text(trace).split(",", 2)[0]));
    markers.add('"' + HistoryParser.SCHEMA + '"');
    // No command reads the first version of the other documents.
    List<String> read = List.of("history", "event", "protection", "watch", "sidecar", "disk");
    DocumentType.ALL.stream()
        .filter(each -> read.contains(each.name()) || !each.schema().endsWith("/v1"))
        .forEach(each -> markers.add('"' + each.schema() + '"'));
    List<Path> files;
    try (Stream<Path> all = Files.walk(STORED)) {
      files = all.filter(Files::isRegularFile).filter(each -> !each.endsWith("README.md")).toList();
    }

    for (Path file : files) {
      markers.removeIf(text(file)::contains);
    }

    assertThat(markers).as("formats without a file, see lab/stored/README.md").isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "explain, history/incident-20270109T155008Z.json, history/v1, history/v2, newer etcd-probe",
    "explain, history/incident-20270109T155008Z.json, cpu-starved, cosmic-rays, newer etcd-probe",
    "explain, history/incident-20270109T155008Z.json, '{', <, damaged",
    "explain, history.json, history/v1, history/v2, newer etcd-probe",
    "explain, events.jsonl, event/v1, event/v2, newer etcd-probe",
    "explain, events.jsonl, '\"since\":', '\"since\"', damaged",
    "can-stop --replay, can-stop.trace.xz, trace 1, trace 2, newer etcd-probe",
    "can-stop --replay, can-stop.trace.xz, m1, m2, damaged",
    "watch --replay, sidecar.trace.xz, trace 1, trace 2, newer etcd-probe",
    "check --trace, check.trace.xz, trace 1, trace 2, newer etcd-probe",
    "'" + PREFLIGHT + "', disk.json, disk/v1, disk/v2, newer etcd-probe",
    "check --output, check.json, check/v1, check/v2, already exists"
  })
  void saysThatAFileIsNewerOrDamagedAndKeepsIt(
      String command, String file, String from, String to, String message) throws IOException {
    Path original = STORED.resolve("a74b17a01").resolve(file);
    String content = text(original).replace(from, to);
    Path bad = Files.writeString(scratch.resolve(original.getFileName()), content);

    Result result = run(command, bad.toString());

    assertThat(result.status()).isEqualTo(3);
    assertThat(result.errLines()).hasSizeLessThan(2);
    assertThat(result.text()).doesNotContain("time range");
    assertThat(result.text() + result.err()).contains(message);
    assertThat(bad).hasContent(content);
  }

  private static Result run(String command, String file) {
    return ProbeProcess.inside(
        Stream.concat(Stream.of(command.split(" ", -1)), Stream.of(file)).toArray(String[]::new));
  }

  private static Result replay(String command, String file) {
    Result result =
        command.equals("can-stop")
            ? ProbeProcess.inside(command, "--replay", file)
            : ProbeProcess.inside(command, "--replay", file, "--format=json");
    assertThat(result.errLines())
        .filteredOn(line -> line.startsWith("etcd-probe:") || line.startsWith("history:"))
        .containsExactly(RecordingOptions.REPLAY_WARNING);
    return result;
  }

  private static String stored(String file) {
    return STORED.resolve(file).toString();
  }

  private static String text(Path file) throws IOException {
    try (InputStream raw = Files.newInputStream(file)) {
      return new String(
          Decompression.open(raw, Decompression.XZ_DEFAULT_KIB).readAllBytes(), UTF_8);
    }
  }
}
