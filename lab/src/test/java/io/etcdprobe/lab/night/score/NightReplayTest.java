package io.etcdprobe.lab.night.score;

import io.etcdprobe.lab.night.Entry;
import io.etcdprobe.testing.Generated;
import io.etcdprobe.testing.Sweep;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Replays the sidecars of the saved nights, and scores them. See {@code lab/night.md}. */
@Sweep
class NightReplayTest {

  /** The rows of the score that depend only on the rules and the history. */
  private static final Set<Flaw.Kind> REPLAYED =
      EnumSet.range(Flaw.Kind.OK_BEFORE_DETECTION, Flaw.Kind.OTHER_LIST);

  static List<Path> nights() throws IOException {
    try (Stream<Path> directories = Files.list(Path.of("nights"))) {
      return directories.sorted().toList();
    }
  }

  @Execution(ExecutionMode.CONCURRENT)
  @ParameterizedTest
  @MethodSource("nights")
  void keepsItsScore(Path directory) throws IOException {
    SavedNight live = SavedNight.read(directory);
    List<Entry> entries = new ArrayList<>(live.entries());
    entries.removeIf(Entry.Sample.class::isInstance);
    ReplayedAlerts alerts = new ReplayedAlerts();
    entries.addAll(ReplayedSidecar.replay(live, directory, alerts));

    NightScore replayed = new NightScore(new SavedNight(entries));
    String score = replayed.details(REPLAYED) + replayed.compared() + alerts.text();

    Generated.assertFile(directory.resolve("score.txt"), score);
  }
}
