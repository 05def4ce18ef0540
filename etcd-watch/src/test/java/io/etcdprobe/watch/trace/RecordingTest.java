package io.etcdprobe.watch.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.etcdprobe.core.common.installation.FlagFile;
import io.etcdprobe.core.common.text.Argument.Trusted;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.watch.client.access.Access;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecordingTest {

  private static final Input<String> TEXT = Input.of("text", String.class);

  private static final Input<Long> TICK = Input.of("tick", Long.class).as(Input.Role.STEP);

  record Before(String kept, List<Long> removed, long nanos) {}

  record After(String kept, long nanos, boolean added) {}

  private interface Run {
    void with(Inputs inputs) throws Exception;
  }

  @TempDir Path directory;

  private Path record(String version, Run run) throws Exception {
    Path file = directory.resolve("trace");
    Recorder recorder = new Recorder(file, check(version));
    run.with(recorder);
    List<String> notices = new ArrayList<>();
    recorder.close(notices::add);
    assertThat(notices).isEmpty();
    return file;
  }

  private Recording replay(Run run) throws Exception {
    return new Recording(record("0.1.0", run), "0.1.0");
  }

  private static <T> T read(Recording recording, Input<T> input) {
    return recording.read(
        input,
        () -> {
          throw new AssertionError("a replay read " + input);
        });
  }

  /** Records the text "a", then "b" and "c" after the first tick, and "d" after the third. */
  private static void threeTicks(Inputs inputs) {
    inputs.read(TEXT, () -> "a");
    inputs.read(TICK, () -> 1L);
    inputs.read(TEXT, () -> "b");
    inputs.read(TEXT, () -> "c");
    inputs.read(TICK, () -> 2L);
    inputs.read(TICK, () -> 3L);
    inputs.read(TEXT, () -> "d");
  }

  @ParameterizedTest
  @CsvSource({
    // As it was recorded.
    "x-xx--x, a1bc23d",
    // A command that reads less often gets the value of its time, and not the next one.
    "---x, 123d",
    "--x, 12c",
    // One that reads more often gets nothing from the future.
    "-xxx-xx-xx, 1bcc2cc3dd"
  })
  void findsValuesByTimeAndNotByOrder(String reads, String expected) throws Exception {
    Recording recording = replay(RecordingTest::threeTicks);

    assertThat(
            reads
                .chars()
                .mapToObj(
                    kind -> kind == 'x' ? read(recording, TEXT) : read(recording, TICK).toString()))
        .containsExactly(expected.split(""));
  }

  @Test
  void givesTheFirstValueToACommandThatNowReadsItEarlier() throws Exception {
    Recording recording =
        replay(inputs -> {
          inputs.read(TICK, () -> 1L);
          inputs.read(TICK, () -> 2L);
          inputs.read(TEXT, () -> "log");
        });

    read(recording, TICK);
    assertThat(read(recording, TEXT)).isEqualTo("log");
  }

  @Test
  void refusesToInventReadings() throws Exception {
    Recording recording = replay(inputs -> inputs.read(TICK, () -> 1L));
    read(recording, TICK);

    assertThatThrownBy(() -> read(recording, TICK)).isInstanceOf(RecordingException.class);
    assertThatThrownBy(() -> read(recording, TEXT)).isInstanceOf(RecordingException.class);
  }

  @Test
  void staysReadableWhenAFieldIsRemovedOrAdded() throws Exception {
    Recording recording =
        replay(inputs -> {
          inputs.read(Input.of("x", Before.class), () -> new Before("a", List.of(1L), 1_000));
          inputs.read(Input.of("x", Before.class), () -> new Before("a", List.of(1L, 2L), 5_000));
        });

    assertThat(read(recording, Input.of("x", After.class))).isEqualTo(new After("a", 1_000, false));
    assertThat(read(recording, Input.of("x", After.class))).isEqualTo(new After("a", 5_000, false));
  }

  @Test
  void givesTheRecordedRunTheRoundedValueThatItsReplayGets() throws Exception {
    replay(inputs ->
        assertThat(
                inputs.read(Input.of("x", After.class), () -> new After("", 1_999, true)).nanos())
            .isEqualTo(1_000));
  }

  @Test
  void replaysAFailureAndAMissingValue() throws Exception {
    Recording recording =
        replay(inputs -> {
          assertThatThrownBy(() ->
                  inputs.request(
                      TEXT,
                      () -> {
                        throw new ProbeException("refused");
                      }))
              .hasMessage("refused");
          inputs.readOrNull(TEXT, () -> null);
        });

    assertThatThrownBy(() -> recording.request(TEXT, () -> "live"))
        .isInstanceOf(ProbeException.class)
        .hasMessage("refused");
    assertThat(recording.readOrNull(TEXT, () -> "live")).isNull();
  }

  @Test
  void recordsNeitherNestedReadsNorOtherThreads() throws Exception {
    Recording recording =
        replay(inputs -> {
          inputs.unlessReplayed(() -> inputs.read(TEXT, () -> "in an action"));
          Thread.ofPlatform().start(() -> inputs.read(TEXT, () -> "in a sampler")).join();
          inputs.read(TEXT, () -> inputs.read(TEXT, () -> "inner") + " and outer");
        });

    assertThat(read(recording, TEXT)).isEqualTo("inner and outer");
    recording.unlessReplayed(() -> {
      throw new AssertionError("a replay ran an action");
    });
  }

  @Test
  void leavesOutPasswordsButGivesThemToTheRecordedRun() throws Exception {
    Input<Access> input = Input.of("access", Access.class).as(Input.Role.SETUP);
    Access access = new Access(Path.of("/ca.crt"), null, null, null, "root", "hidden-password");

    Path file =
        record(
            "0.1.0",
            inputs -> {
              assertThat(inputs.read(input, () -> access)).isSameAs(access);
              assertThat(inputs.open("login", () -> "hidden-token", () -> ""))
                  .isEqualTo("hidden-token");
            });

    assertThat(file).content().contains("/ca.crt").doesNotContain("hidden-");
    assertThat(new Recording(file, "0.1.0").open("login", () -> "live", () -> "stand-in"))
        .isEqualTo("stand-in");
  }

  @Test
  void leavesOutTheValuesInEtcdsSettingsFile() throws Exception {
    FlagFile flags =
        new FlagFile(
            new Trusted("/etc/default/etcd"),
            FlagFile.Syntax.VARIABLES,
            "ETCD_AUTH_TOKEN=hidden-token",
            Set.of());

    assertThat(record("0.1.0", inputs -> inputs.read(Input.of("x", FlagFile.class), () -> flags)))
        .content()
        .contains("ETCD_AUTH_TOKEN=")
        .doesNotContain("hidden-");
  }

  @Test
  void refusesEveryTruncationAndEveryChangedByte() throws Exception {
    Path file = record("0.1.0", RecordingTest::threeTicks);
    byte[] whole = Files.readAllBytes(file);

    for (int i = 0; i < whole.length; i++) {
      byte[] changed = whole.clone();
      changed[i] ^= 1;
      for (byte[] damaged : List.of(changed, Arrays.copyOf(whole, i))) {
        Files.write(file, damaged);
        assertThatThrownBy(() -> new Recording(file, "0.1.0"), "byte %d", i)
            .isInstanceOfAny(IOException.class, RecordingException.class);
      }
    }
  }

  @Test
  void commandGoesOnIfAValueCannotBeRecorded() throws Exception {
    Path file = directory.resolve("trace");
    Recorder recorder = new Recorder(file, check("0.1.0"));
    Input<Instant> time = Input.of("time", Instant.class);

    assertThat(recorder.read(time, () -> Instant.MIN)).isEqualTo(Instant.MIN);

    List<String> notices = new ArrayList<>();
    recorder.close(notices::add);
    assertThat(notices).hasSize(1);
    assertThatThrownBy(() -> new Recording(file, "0.1.0")).isInstanceOf(RecordingException.class);
  }

  @Test
  void holdsTheEndOfAHoldThatNeverExpires() throws Exception {
    Input<Instant> time = Input.of("time", Instant.class);

    assertThat(read(replay(inputs -> inputs.read(time, () -> Instant.MAX)), time))
        .isEqualTo(Instant.MAX);
  }

  @Test
  void refusesANewerVersionButNotAnOlderOne() throws Exception {
    Path file = record("0.10.0", _ -> {});

    assertThatThrownBy(() -> new Recording(file, "0.9.1")).isInstanceOf(RecordingException.class);
    assertThat(new Recording(file, "1.0.0").command().name()).isEqualTo("check");
  }

  private static RecordedCommand check(String version) {
    return new RecordedCommand(version, "check", false, Map.of(), Map.of(), List.of());
  }
}
