package io.etcdprobe.logs.metrics;

import io.etcdprobe.core.member.ReadError.Kind;
import io.etcdprobe.logs.metrics.MetricsDump.Samples;
import io.etcdprobe.watch.client.parse.LineReader;
import io.etcdprobe.watch.client.parse.SampleLine;
import io.etcdprobe.watch.client.parse.SampleLine.MalformedException;
import io.etcdprobe.watch.client.parse.SourceException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads one saved {@code /metrics} page, or a part of one.
 *
 * <p>The time of the page is in the {@code Date} header that {@code curl -i} saves. Without it, the
 * time of Go's last garbage collection is used. Go runs one at least every two minutes (runtime:
 * forcegcperiod).
 */
public final class SavedPage {

  /** The placeholder time for a page whose time is unknown. */
  public static final long NO_TIME = 0;

  private static final String DATE = "date: ";
  private static final String LAST_COLLECTION = "go_memstats_last_gc_time_seconds";

  private final String source;
  private final MetricsDump dump;
  private final Map<Samples, Double> values = new LinkedHashMap<>();
  private long dateSeconds = NO_TIME;
  private long collectedSeconds = NO_TIME;

  /**
   * Creates a reader.
   *
   * @param source the source name to show to the user, which is also the member's name
   * @param dump receives the samples
   */
  public SavedPage(String source, MetricsDump dump) {
    this.source = source;
    this.dump = dump;
  }

  /**
   * Reads the page and leaves the stream open.
   *
   * @return false if a series of etcd appears twice, so the stream has more than one scrape
   * @throws SourceException if the page is invalid or too large; the message is one line for the
   *     user
   * @throws IOException if the stream fails
   */
  public boolean read(InputStream in) throws SourceException, IOException {
    LineReader lines = new LineReader(in);
    while (lines.next()) {
      try {
        if (!line(
            new String(lines.bytes(), 0, lines.length(), StandardCharsets.UTF_8).stripLeading())) {
          return false;
        }
      } catch (MalformedException malformed) {
        if (lines.terminated() && !lines.truncated()) {
          throw new SourceException(
              Kind.GARBAGE, "line " + lines.number() + " " + malformed.getMessage(), malformed);
        }
      }
    }
    long nanos = (dateSeconds == NO_TIME ? collectedSeconds : dateSeconds) * 1_000_000_000L;
    values.forEach((series, value) -> series.add(nanos, value));
    return true;
  }

  /** Describes why the time of the page is not exact, or returns null if it is. */
  public @Nullable String problem() {
    if (dateSeconds != NO_TIME || values.isEmpty()) {
      return null;
    }
    return collectedSeconds == NO_TIME
        ? "has no timestamp. Save the page with curl -i, which adds a Date header"
        : "has no timestamps, so times are estimated and can be up to 2m early";
  }

  private boolean line(String line) throws MalformedException, SourceException {
    String name = line.split("[ {]", 2)[0];
    if (line.regionMatches(true, 0, DATE, 0, DATE.length())) {
      dateSeconds = date(line.substring(DATE.length()).strip());
    } else if (name.equals(LAST_COLLECTION)) {
      double seconds = SampleLine.parse(line).value();
      collectedSeconds = seconds > 1e9 && seconds < 7e9 ? Math.round(seconds) : NO_TIME;
    } else if (line.startsWith("{__name__=\"etcd_")) {
      // This is the format of "promtool tsdb dump".
      return false;
    } else if (dump.wants(name)) {
      SampleLine sample = SampleLine.parse(line);
      Samples series = dump.series(source, sample.name(), sample.labels());
      return series == null
          || values.put(series, sample.value()) == null
          || !name.startsWith("etcd_");
    }
    return true;
  }

  private static long date(String text) {
    try {
      return ZonedDateTime.parse(text, DateTimeFormatter.RFC_1123_DATE_TIME).toEpochSecond();
    } catch (DateTimeParseException unreadable) {
      return NO_TIME;
    }
  }
}
