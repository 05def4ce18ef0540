package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.watch.member.MetricsReading;
import io.etcdprobe.core.watch.member.RaftReading;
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
 * Pages of a real member whose disk hangs from second 0 on, about one a second: what is read of
 * {@code /debug/vars} and {@code /metrics}. Of the members' identifiers, 1 is the first leader's.
 */
final class RecordedPages {

  private final TreeMap<Double, String> pages = new TreeMap<>();
  private final UnaryOperator<String> change;

  /**
   * @param name of the file
   * @param change made to the metrics each time that they are read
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

  /** One line of JSON, then the metrics. The last page holds for ever, as the disk hangs. */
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
