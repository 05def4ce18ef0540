package io.etcdprobe.watch.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.HistoryRecorder;
import io.etcdprobe.core.watch.history.WatchedCluster;
import io.etcdprobe.core.watch.history.WeekBuilder;
import io.etcdprobe.testing.Waits;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kills a process that saves incidents as fast as it can. Use {@code -Dkills=100} for more. */
class HistoryKillIT {

  @TempDir Path directory;

  /** Records one stall after another, on a simulated clock that starts at the given hour. */
  public static void main(String[] arguments) {
    Instant start = WeekBuilder.at(Integer.parseInt(arguments[1]));
    try (HistoryStore store =
        new HistoryStore(
            Path.of(arguments[0]), () -> start, System.out::println, () -> new byte[0])) {
      WatchedCluster cluster = new WatchedCluster(start.plusSeconds(260), store::add);
      // The limit ends this process even if the test is killed.
      for (int stalls = 0; stalls < 100; stalls++) {
        cluster.healthy(25).stall(1.5);
      }
    }
  }

  @Test
  void leavesAReadableHistoryAndLosesNothingThatWasSaved() throws Exception {
    Random random = new Random(1);
    HistoryFiles files = new HistoryFiles(directory.resolve("history"));
    Path log = directory.resolve("log");
    History before = History.empty(WeekBuilder.START);
    for (int kill = 0; kill < Integer.getInteger("kills", 8); kill++) {
      Instant start = WeekBuilder.at(kill);
      Process writer =
          new ProcessBuilder(
                  Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                  "-XX:TieredStopAtLevel=1",
                  "-XX:+UseSerialGC",
                  "--enable-native-access=ALL-UNNAMED",
                  "-cp",
                  System.getProperty("java.class.path"),
                  HistoryKillIT.class.getName(),
                  files.directory().toString(),
                  String.valueOf(kill))
              .redirectErrorStream(true)
              .redirectOutput(log.toFile())
              .start();
      try {
        Waits.await("an incident is saved")
            .ignoreException(NoSuchFileException.class)
            .until(() ->
                files.read(start).history().records().stream()
                    .anyMatch(each -> each.from().isAfter(start)));
        writer.waitFor(random.nextInt(300), TimeUnit.MILLISECONDS);
      } finally {
        writer.destroyForcibly().waitFor();
      }

      HistoryFiles.Content after = files.read(WeekBuilder.START);
      assertThat(Files.readAllLines(log))
          .allMatch(line -> line.contains("previous sidecar crashed"));
      assertThat(after.skipped().damaged()).isZero();
      assertThat(after.history().intervals()).containsAll(before.intervals());
      if (after.history().records().size() < HistoryRecorder.MAX_RECORDS) {
        assertThat(after.history().records()).containsAll(before.records());
      }
      before = after.history();
    }
  }
}
