package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.RaftReading;
import io.etcdprobe.watch.client.parse.DebugVarsParser;
import io.etcdprobe.watch.client.parse.MetricsReadings;
import io.etcdprobe.watch.client.parse.SourceException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Replays the {@code /debug/vars} and {@code /metrics} responses of a real member, recorded about
 * once per second. The member's disk hangs from second 0. Member ID 1 is the initial leader.
 */
final class RecordedPages {

  private final TreeMap<Double, String> pages = new TreeMap<>();
  private final UnaryOperator<String> change;

  /**
   * Loads a recording.
   *
   * @param name the name of the recording file
   * @param change a transformation applied to the metrics each time they are read
   */
  RecordedPages(String name, UnaryOperator<String> change) throws IOException {
    this.change = change;
    String file = "disk-hangs/" + name + ".txt";
    try (InputStream in =
        Objects.requireNonNull(RecordedPages.class.getResourceAsStream(file), file)) {
      for (String page : new String(in.readAllBytes(), StandardCharsets.UTF_8).split("(?m)^= ")) {
        if (!page.isEmpty()) {
          String[] parts = page.split("\n", 2);
          pages.put(Double.valueOf(parts[0]), parts[1]);
        }
      }
    }
  }

  /**
   * Returns the {@code /debug/vars} and {@code /metrics} responses recorded at the given time.
   * After the recording ends, the last responses are repeated forever, because the disk keeps
   * hanging.
   */
  private String[] at(double seconds) {
    Map.Entry<Double, String> page = pages.floorEntry(seconds);
    return (page == null ? pages.firstEntry() : page).getValue().split("\n", 2);
  }

  private static InputStream stream(String text) {
    return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
  }

  RaftReading raft(double seconds) {
    try {
      return new DebugVarsParser().parse(stream(at(seconds)[0]));
    } catch (IOException | SourceException broken) {
      throw new IllegalStateException(broken);
    }
  }

  MetricsReading metrics(double seconds) {
    try {
      return MetricsReadings.of(
          MetricsReadings.parser().parse(stream(change.apply(at(seconds)[1]))),
          OptionalLong.empty());
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    } catch (SourceException broken) {
      throw new IllegalStateException(broken);
    }
  }
}
