package io.etcdprobe.lab.backtest;

import io.etcdprobe.core.common.json.Json;
import io.etcdprobe.core.watch.history.History;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * What one run of the backtest showed.
 *
 * @param habits what each member did, by its name
 * @param history the history of the first part
 * @param scrapes the members' metrics in the first part, oldest first
 * @param harms what happened in the second part, by the name of the member that led
 */
record RecordedRun(
    int seed,
    Map<String, Habit.Kind> habits,
    History history,
    List<Scrape> scrapes,
    Map<String, Harm> harms) {

  private static final String SUFFIX = ".json.gz";

  /** The lines of a member's metrics that the ranking reads. */
  record Scrape(String member, Instant time, String text) {}

  /**
   * The harm while one member led.
   *
   * @param elections how often it lost the leadership
   * @param lostSeconds for how long a client's write had waited more than a heartbeat interval
   */
  record Harm(int elections, double lostSeconds) {}

  static Path file(Path directory, int seed) {
    return directory.resolve(seed + SUFFIX);
  }

  /** Reads the runs in a directory, in the order of their file names. */
  static List<RecordedRun> readAll(Path directory) throws IOException {
    List<RecordedRun> runs = new ArrayList<>();
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.filter(each -> each.toString().endsWith(SUFFIX)).sorted().toList()) {
        try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
          runs.add(Json.mapper().readValue(in, RecordedRun.class));
        }
      }
    }
    return runs;
  }

  void writeTo(Path directory) throws IOException {
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file(directory, seed)))) {
      Json.mapper().writeValue(out, this);
    }
  }
}
