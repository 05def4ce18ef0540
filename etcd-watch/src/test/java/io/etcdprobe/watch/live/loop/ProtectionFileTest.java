package io.etcdprobe.watch.live.loop;

import static io.etcdprobe.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.watch.protect.ProtectionState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProtectionFileTest {

  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final ProtectionState STATE =
      new ProtectionState(
          7,
          List.of(NOW),
          Map.of("a1", new ProtectionState.Recovery(NOW, NOW)),
          NOW.plusSeconds(600));

  private final List<String> notices = new CopyOnWriteArrayList<>();

  @TempDir Path directory;

  private ProtectionState load(String cluster) {
    try (ProtectionFile file = new ProtectionFile(directory, cluster, NOW, notices::add)) {
      return Objects.requireNonNull(
          await("the file is loaded").until(() -> file.loaded(NOW), Objects::nonNull));
    }
  }

  @Test
  void persistsStateSeparatelyForEachCluster() {
    try (ProtectionFile file = new ProtectionFile(directory, "c1", NOW, notices::add)) {
      await("the file is written")
          .until(() -> {
            file.save(STATE, NOW);
            return Files.exists(directory.resolve("protect-c1.json"));
          });
    }

    assertThat(load("c1")).isEqualTo(STATE);
    assertThat(load("c2")).isEqualTo(ProtectionState.EMPTY);
    assertThat(notices).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "null", "{}", "{\"term\":7,\"chan"})
  void suspendsLeadershipMovesIfStateFileIsCorrupt(String content) throws IOException {
    Files.writeString(directory.resolve("protect-c1.json"), content);

    assertThat(load("c1").suspendedUntil()).isEqualTo(NOW.plusSeconds(600));
    assertThat(notices).singleElement().asString().contains("protect-c1.json is damaged");
  }

  @Test
  void reportsThatStateCannotBeWritten() {
    try (ProtectionFile file =
        new ProtectionFile(directory.resolve("gone"), "c1", NOW, notices::add)) {
      await("a notice")
          .until(() -> {
            file.save(STATE, NOW);
            return !notices.isEmpty();
          });
    }

    assertThat(notices).singleElement().asString().startsWith("cannot write ");
  }

  @ParameterizedTest
  @CsvSource({"'{\"term\":', is damaged", "'{\"schema\":\"etcd-probe/protect/v2\"}', a newer"})
  void keepsAnUnreadableFileUnderAnotherName(String content, String message) throws IOException {
    Path path = Files.writeString(directory.resolve("protect-c1.json"), content);

    save("c1", STATE);

    assertThat(load("c1")).isEqualTo(STATE);
    assertThat(Path.of(path + ".unreadable")).hasContent(content);
    assertThat(notices).singleElement().asString().contains(message);
  }

  @Test
  void readsAndWritesTheStoredFormat() throws IOException {
    Path stored = Path.of("../lab/stored/d28312567/protect.json");
    Files.copy(stored, directory.resolve("protect-c1.json"));

    ProtectionState state = load("c1");
    save("c2", state);

    assertThat(state.recovering()).hasSize(1);
    assertThat(directory.resolve("protect-c2.json"))
        .as("a new format needs a file in lab/stored")
        .hasSameTextualContentAs(stored);
    assertThat(notices).isEmpty();
  }

  private void save(String cluster, ProtectionState state) {
    Path path = directory.resolve("protect-" + cluster + ".json");
    try (ProtectionFile file = new ProtectionFile(directory, cluster, NOW, notices::add)) {
      await("the file is written")
          .ignoreException(NoSuchFileException.class)
          .until(() -> {
            file.save(state, NOW);
            return Files.readString(path).contains("\"term\":" + state.term());
          });
    }
  }
}
