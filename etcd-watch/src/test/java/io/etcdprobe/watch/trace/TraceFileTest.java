package io.etcdprobe.watch.trace;

import static io.etcdprobe.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.watch.judge.ClusterJudge;
import io.etcdprobe.core.watch.judge.Samples;
import io.etcdprobe.core.watch.window.WatchReadings;
import io.etcdprobe.watch.compress.TestData;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TraceFileTest {

  @TempDir Path directory;

  /**
   * Returns one snapshot of measurements per second. In the simulated cluster, a follower has a
   * disk stall, stops responding and then recovers.
   */
  private static List<WatchReadings> readings() {
    Samples leader = Samples.leader();
    Samples follower = Samples.follower("m2");
    List<WatchReadings> all = new ArrayList<>();
    for (int second = 0; second < 30; second++) {
      leader.healthy(1);
      if (second == 10) {
        follower.fsync(1.5);
      }
      if (second >= 15 && second < 20) {
        follower.silent(ReadError.Kind.REFUSED, 1);
      } else {
        follower.healthy(1);
      }
      all.add(
          new WatchReadings(
              Samples.cluster(leader, follower), List.of(), List.of(), 2, second, 0, List.of()));
    }
    return all;
  }

  private Path write(String name, List<WatchReadings> readings) throws IOException {
    TraceEncoder encoder = new TraceEncoder();
    Path file = directory.resolve(name);
    try (OutputStream out = Files.newOutputStream(file)) {
      for (WatchReadings each : readings) {
        encoder.encode(each, out);
      }
    }
    return file;
  }

  private static List<WatchReadings> read(Path file) throws IOException {
    List<WatchReadings> all = new ArrayList<>();
    try (TraceReader reader = TraceReader.open(file)) {
      for (WatchReadings each = reader.next(); each != null; each = reader.next()) {
        all.add(each);
      }
    }
    return all;
  }

  @Test
  void readsBackWhatWasWritten() throws IOException {
    List<WatchReadings> written = readings();

    assertThat(read(write("trace", written)))
        .usingRecursiveComparison()
        .withEqualsForType(
            (one, other) -> one.equals(other) || Math.abs(one - other) < 1e-6, Double.class)
        .isEqualTo(written);
  }

  @Test
  void replayProducesSameFindingsAsLiveRun() throws IOException {
    List<WatchReadings> written = readings();
    ClusterJudge live = new ClusterJudge(() -> {});
    Set<Cause> causes = new HashSet<>();

    try (Replay replay = new Replay(write("trace", written))) {
      for (WatchReadings each : written) {
        List<Finding> findings = Objects.requireNonNull(replay.next()).report().findings();
        assertThat(findings)
            .extracting(Finding::text)
            .isEqualTo(
                live.evaluate(each.window()).findings().stream().map(Finding::text).toList());
        findings.forEach(found -> causes.add(found.cause()));
      }
      assertThat(replay.next()).isNull();
    }
    assertThat(causes).contains(Cause.DISK_STALL, Cause.MEMBER_DOWN);
  }

  @Test
  void readsGzip() throws IOException {
    Path compressed = directory.resolve("trace.gz");
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(compressed))) {
      Files.copy(write("trace", readings()), out);
    }

    assertThat(read(compressed)).hasSize(30);
  }

  @Test
  void usesDefaultForFieldMissingFromOlderTrace() throws IOException {
    Path file = write("trace", readings());
    Files.writeString(file, Files.readString(file).replaceAll(",\"leaderChanges\":1", ""));

    assertThat(read(file)).extracting(WatchReadings::leaderChanges).containsOnly(0L);
  }

  @Test
  void reportsLineWhereTraceIsTruncated() throws IOException {
    Path file = write("trace", readings().subList(0, 3));
    String text = Files.readString(file);
    Files.writeString(file, text.substring(0, text.length() - 20));

    assertThatThrownBy(() -> read(file))
        .hasMessage(
            file
                + " is truncated or damaged in line 4. Only the 2 evaluations before it can be"
                + " replayed");
  }

  @ParameterizedTest
  @CsvSource({
    "gz, .* is truncated .* Only the [12][0-9] evaluations before it .*",
    "xz, .* it is truncated. Copy it again",
    "zst, .* it is truncated. Copy it again"
  })
  void reportsTruncatedCompressedTrace(String type, String message) throws IOException {
    byte[] whole = TestData.compress(type, Files.readAllBytes(write("trace", readings())));
    Path file = Files.write(directory.resolve("cut"), Arrays.copyOf(whole, whole.length * 9 / 10));

    assertThatThrownBy(() -> read(file)).hasMessageMatching(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "\"nowMicros\":\\d+|\"nowMicros\":\"x\"|is truncated or damaged in line 5",
        "\"now\":\\d+|\"now\":null|is truncated or damaged in line 5",
        "\"buckets\":\\{|\"buckets\":{\"0.001\":null,\"0.002\":null,|has an impossible value in"
            + " line 5"
      })
  void reportsLineNumberOfInvalidValueInEditedTrace(String pattern, String edited, String message)
      throws IOException {
    Path file = write("trace", readings());
    List<String> lines = new ArrayList<>(Files.readAllLines(file));
    lines.set(4, lines.get(4).replaceFirst(pattern, edited));
    Files.write(file, lines);

    try (Replay replay = new Replay(file)) {
      for (int i = 0; i < 3; i++) {
        assertThat(replay.next()).isNotNull();
      }
      assertThatThrownBy(replay::next)
          .isInstanceOf(IOException.class)
          .hasMessage(file + " " + message + ". Only the 3 evaluations before it can be replayed");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "''|it is not a trace",
        "{\"status\":\"ok\"}|it is not a trace",
        "etcd-probe trace 1|it is truncated",
        "etcd-probe trace 2~{}|a newer etcd-probe recorded it",
        "etcd-probe trace 1~{\"unwatched\":[0,{\"kind\":\"NOVELTY\"}]}|or a newer etcd-probe"
            + " recorded it",
        "etcd-probe trace 1~7|is truncated or damaged in line 2",
        "etcd-probe trace 1~{}|is truncated or damaged in line 2",
        "etcd-probe trace 1~{\"listed\":[7]}|is truncated or damaged in line 2"
      })
  void rejectsFilesThatAreNotValidTraces(String text, String reason) throws IOException {
    Path file = Files.writeString(directory.resolve("other"), text.replace('~', '\n'));

    assertThatThrownBy(() -> read(file))
        .isInstanceOf(IOException.class)
        .hasMessageContaining(reason);
  }

  @Test
  void rotatedFilesCanBeReplayedIndependently() throws IOException {
    Path file = directory.resolve("trace");
    List<String> notices = new CopyOnWriteArrayList<>();
    try (TraceWriter writer = new TraceWriter(file, 1, notices::add)) {
      readings().forEach(writer::add);
      await("the last evaluation is written")
          .ignoreExceptions()
          .until(() -> read(file).getLast().leaderChanges() == 29);
    }

    assertThat(directory.toFile().list()).containsExactlyInAnyOrder("trace", "trace.1");
    assertThat(read(directory.resolve("trace.1")))
        .singleElement()
        .satisfies(only -> assertThat(only.window().members().getFirst().metrics()).hasSize(29));
    assertThat(notices).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"trace", "trace.1"})
  void neverReplacesFileThatIsNotATrace(String name) throws IOException {
    Path file = write("trace", readings().subList(0, 1));
    Path other = Files.writeString(directory.resolve(name), "precious");

    assertThatThrownBy(() -> TraceWriter.open(file, notice -> {}))
        .hasMessageContaining(name + " exists and is not a trace");
    assertThat(other).hasContent("precious");
  }

  @ParameterizedTest
  @ValueSource(strings = {"trace", "trace.1"})
  void neverReplacesTraceOfANewerVersion(String name) throws IOException {
    Path file = write("trace", readings().subList(0, 1));
    Path newer = Files.writeString(directory.resolve(name), "etcd-probe trace 2\n");

    assertThatThrownBy(() -> TraceWriter.open(file, _ -> {}))
        .hasMessageContaining(name + " is a trace from a newer etcd-probe");
    assertThat(newer).hasContent("etcd-probe trace 2\n");
  }
}
