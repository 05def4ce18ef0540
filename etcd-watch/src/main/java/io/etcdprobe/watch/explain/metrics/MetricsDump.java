package io.etcdprobe.watch.explain.metrics;

import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.ReadError.Kind;
import io.etcdprobe.watch.client.parse.FamilyNames;
import io.etcdprobe.watch.client.parse.LineReader;
import io.etcdprobe.watch.client.parse.SampleLine;
import io.etcdprobe.watch.client.parse.SampleLine.MalformedException;
import io.etcdprobe.watch.client.parse.Series;
import io.etcdprobe.watch.client.parse.SourceException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads saved metrics and keeps only the series needed for a diagnosis. Not thread-safe.
 *
 * <p>There are three kinds of input. The first is OpenMetrics samples with timestamps, in any
 * order, from {@code promtool tsdb dump-openmetrics}. The second is several {@code /metrics} pages
 * of one member in one file. The third is series from Prometheus.
 */
public final class MetricsDump {

  /** The placeholder time for a {@code /metrics} response that was saved without a timestamp. */
  public static final long NO_TIME = 0;

  /**
   * The maximum number of samples to store. They take 64 MB, and are enough for three members
   * scraped every 15s for three days.
   */
  static final int MAX_SAMPLES = 8_000_000;

  static final int MAX_TARGETS = 500;

  /** The series limit. A member with six peers has about 300 relevant series. */
  static final int MAX_SERIES = 100_000;

  /**
   * The maximum number of processes to track. A large cluster has many processes, and only a few of
   * them are etcd.
   */
  static final int MAX_PROCESSES = 50_000;

  /** Labels that etcd itself sets. All other labels identify the scrape target. */
  private static final Set<String> ETCD_LABELS =
      Set.of("le", "To", "From", "Local", "Remote", "server_id", "server_version");

  /**
   * The metric for the time of Go's last garbage collection. That time is at most two minutes
   * before the scrape.
   */
  private static final String LAST_COLLECTION = "go_memstats_last_gc_time_seconds";

  /**
   * A timestamp above this value is in milliseconds, as in the older Prometheus text format. A
   * smaller one is in seconds, as in OpenMetrics.
   */
  private static final double MILLIS_FROM = 1e11;

  /**
   * The largest accepted timestamp, in seconds. It is far in the future, but still fits in a long
   * after conversion to nanoseconds.
   */
  private static final double LAST_SECOND = 7e9;

  private static final long SECOND = 1_000_000_000L;

  /** Receives the samples of one series. */
  public interface Samples {

    /**
     * Adds a sample.
     *
     * @param nanos the scrape time, in nanoseconds since the epoch
     */
    void add(long nanos, double value);
  }

  private final FamilyNames wanted;
  private final Map<String, ScrapedTarget> targets = new LinkedHashMap<>();
  private final Map<String, ProcessStarts> processes = new HashMap<>();
  private final UntimedPage untimed = new UntimedPage();
  private byte[] lastSeries = new byte[0];
  private @Nullable Samples lastSamples;
  private String lastHistogram = "";
  private @Nullable NativeSeries lastHistograms;
  private int samples;
  private int series;
  private long pageNanos;
  private String source = "";
  private @Nullable String partial;

  /**
   * Creates a reader.
   *
   * @param families the metrics to keep; the process start time is always kept
   */
  public MetricsDump(Set<String> families) {
    Set<String> all = new HashSet<>(families);
    all.add(EtcdMetric.PROCESS_START);
    wanted = new FamilyNames(all);
  }

  /**
   * Reads a dump to its end and leaves the stream open.
   *
   * @param name the source name to show to the user, also used as the target name for pages without
   *     labels
   * @throws SourceException if the dump is invalid or too large; the message is one line for the
   *     user
   * @throws IOException if the stream fails
   */
  public void read(InputStream in, String name) throws SourceException, IOException {
    source = name;
    pageNanos = UntimedPage.UNKNOWN;
    lastSeries = new byte[0];
    lastHistogram = "";
    LineReader lines = new LineReader(in);
    while (lines.next()) {
      try {
        line(lines.bytes(), lines.length());
      } catch (MalformedException malformed) {
        if (lines.terminated() && !lines.truncated()) {
          throw new SourceException(
              Kind.GARBAGE, "line " + lines.number() + " " + malformed.getMessage(), malformed);
        }
      }
    }
    untimed.end();
  }

  /**
   * Returns whether the time of any saved {@code /metrics} response is unknown. This happens if the
   * response has no timestamp and the time cannot be estimated.
   */
  public boolean timeless() {
    return untimed.timeless();
  }

  /**
   * Returns whether the time of any saved {@code /metrics} response was estimated because it had no
   * timestamp.
   */
  public boolean estimated() {
    return untimed.estimated();
  }

  /** Records that the source returned incomplete data, and why. */
  public void partial(String why) {
    partial = why;
  }

  /** Returns why the source returned incomplete data, or null if the data is complete. */
  public @Nullable String partial() {
    return partial;
  }

  /** Returns the scraped members, in the order in which they first appeared. */
  public List<ScrapedTarget> targets() {
    boolean identified = targets.values().stream().anyMatch(each -> each.has(EtcdMetric.SERVER_ID));
    return targets.values().stream().filter(each -> each.isMember(identified)).toList();
  }

  private void line(byte[] bytes, int length) throws MalformedException, SourceException {
    if (length == 0 || bytes[0] == '#') {
      return;
    }
    int space = end(bytes, length);
    if (space + 1 < length && bytes[space + 1] == '{') {
      histogram(new String(bytes, 0, length, StandardCharsets.UTF_8));
      return;
    }
    if (space != lastSeries.length || !Arrays.equals(bytes, 0, space, lastSeries, 0, space)) {
      if (isHeader(bytes, length)) {
        header(new String(bytes, 0, length, StandardCharsets.ISO_8859_1));
        return;
      }
      lastSeries = Arrays.copyOf(bytes, space);
      lastSamples = samples(bytes, length);
    }
    if (lastSamples != null) {
      sample(lastSamples, new String(bytes, space, length - space, StandardCharsets.US_ASCII));
    }
  }

  /** Returns the index where the metric name and labels end. */
  private static int end(byte[] bytes, int length) {
    boolean quoted = false;
    boolean labels = false;
    for (int at = 0; at < length; at++) {
      switch (bytes[at]) {
        case '\\' -> at++;
        case '"' -> quoted = !quoted;
        case '{', '}' -> labels = quoted ? labels : bytes[at] == '{';
        case ' ' -> {
          if (!quoted && !labels) {
            return at;
          }
        }
        default -> {
          // Any other byte is part of the name or a label.
        }
      }
    }
    return length;
  }

  /**
   * Returns whether the line is an HTTP header or status line, which {@code curl -i} writes before
   * a page.
   */
  private static boolean isHeader(byte[] bytes, int length) {
    int at = 0;
    while (at < length && (bytes[at] == '-' || Character.isLetter(bytes[at]))) {
      at++;
    }
    return at > 1
        && at < length
        && ((bytes[at] == ':' && at + 1 < length && bytes[at + 1] == ' ')
            || (bytes[at] == '/' && bytes[0] == 'H' && bytes[1] == 'T'));
  }

  private void header(String line) {
    if (line.regionMatches(true, 0, "date: ", 0, 6)) {
      try {
        pageNanos =
            ZonedDateTime.parse(line.substring(6).strip(), DateTimeFormatter.RFC_1123_DATE_TIME)
                    .toEpochSecond()
                * SECOND;
      } catch (DateTimeParseException unreadable) {
        pageNanos = UntimedPage.UNKNOWN;
      }
    }
  }

  private @Nullable Samples samples(byte[] bytes, int length)
      throws MalformedException, SourceException {
    int nameEnd = 0;
    while (nameEnd < length && bytes[nameEnd] != '{' && bytes[nameEnd] != ' ') {
      nameEnd++;
    }
    String name = new String(bytes, 0, nameEnd, StandardCharsets.UTF_8);
    if (name.equals(LAST_COLLECTION)) {
      return untimed.clock();
    }
    if (nameEnd > 0 && wanted.of(name) == null) {
      return null;
    }
    SampleLine sample = SampleLine.parse(new String(bytes, 0, length, StandardCharsets.UTF_8));
    return series(sample.name(), sample.labels());
  }

  /**
   * Returns the series with this name and these labels.
   *
   * @param from the source name to show to the user
   * @return null if the series is not needed
   * @throws SourceException if there are too many series or members; the message is one line for
   *     the user
   */
  public @Nullable Samples series(String from, String name, Map<String, String> labels)
      throws SourceException {
    source = from;
    return series(name, labels);
  }

  /**
   * Adds a sample to one of the {@link #series}.
   *
   * @param nanos the scrape time, in nanoseconds since the epoch
   * @throws SourceException if there are too many samples; the message is one line for the user
   */
  public void add(Samples handler, long nanos, double value) throws SourceException {
    if (++samples > MAX_SAMPLES) {
      throw new SourceException(
          Kind.TOO_LARGE,
          "has more than 8 million etcd samples. Use a shorter time range or one cluster");
    }
    handler.add(nanos, value);
  }

  private @Nullable Samples series(String name, Map<String, String> labels) throws SourceException {
    String family = wanted.of(name);
    if (family == null) {
      return null;
    }
    Map<String, String> etcds = new TreeMap<>();
    Map<String, String> others = new TreeMap<>();
    labels.forEach(
        (label, value) -> (ETCD_LABELS.contains(label) ? etcds : others).put(label, value));
    String key = ScrapedTarget.key(source, others);
    if (family.equals(EtcdMetric.PROCESS_START)) {
      return processes.size() < MAX_PROCESSES || processes.containsKey(key)
          ? processes.computeIfAbsent(key, process -> new ProcessStarts())
          : null;
    }
    ScrapedTarget target = targets.get(key);
    if (target == null) {
      if (targets.size() == MAX_TARGETS) {
        throw new SourceException(
            Kind.TOO_LARGE, "has more than " + MAX_TARGETS + " members. Select one cluster");
      }
      target =
          new ScrapedTarget(
              source, others, processes.computeIfAbsent(key, process -> new ProcessStarts()));
      targets.put(key, target);
    }
    if (++series > MAX_SERIES) {
      throw new SourceException(
          Kind.TOO_LARGE, "has more etcd series than 300 members produce. Select one cluster");
    }
    return target.column(Series.of(family, new SampleLine(name, etcds, Double.NaN)));
  }

  /** Parses the part of a line after the labels: {@code VALUE [TIME] [# EXEMPLAR]}. */
  private void sample(Samples handler, String rest) throws MalformedException, SourceException {
    int from = 1;
    int space = rest.indexOf(' ', from);
    double value = SampleLine.number(rest.substring(from, space < 0 ? rest.length() : space));
    long nanos = pageNanos;
    if (space > 0 && space + 1 < rest.length() && rest.charAt(space + 1) != '#') {
      int end = rest.indexOf(' ', space + 1);
      nanos = nanos(SampleLine.number(rest.substring(space + 1, end < 0 ? rest.length() : end)));
    }
    if (nanos == UntimedPage.UNKNOWN) {
      untimed.add(handler, value);
    } else {
      add(handler, nanos, value);
    }
  }

  /** Parses a native histogram line: {@code SERIES {count:34, sum:0.128, (0.001,0.002]:7} TIME}. */
  private void histogram(String line) throws MalformedException, SourceException {
    int begin = line.indexOf(" {count:");
    int end = line.lastIndexOf('}');
    if (begin < 0 || end < begin || end + 2 > line.length()) {
      throw new MalformedException("is missing a number");
    }
    SampleLine sample = SampleLine.parse(line.substring(0, begin) + " 0");
    if (!line.regionMatches(0, lastHistogram, 0, begin) || lastHistogram.length() != begin) {
      lastHistogram = line.substring(0, begin);
      lastHistograms = histograms(source, sample.name(), sample.labels());
    }
    if (lastHistograms != null) {
      lastHistograms.add(
          nanos(SampleLine.number(line.substring(end + 2))),
          NativeHistogram.parse(line.substring(begin, end + 1)));
    }
  }

  /**
   * Returns the native histogram series with this name and these labels.
   *
   * @param from the source name to show to the user
   * @return null if the series is not needed
   * @throws SourceException if there are too many series or members; the message is one line for
   *     the user
   */
  public @Nullable NativeSeries histograms(String from, String name, Map<String, String> labels)
      throws SourceException {
    return wanted.of(name) == null ? null : NativeSeries.of(this, from, name, labels);
  }

  private static long nanos(double time) throws MalformedException {
    double seconds = time > MILLIS_FROM ? time / 1e3 : time;
    if (!(seconds > 0 && seconds < LAST_SECOND)) {
      throw new MalformedException("has an invalid timestamp");
    }
    return Math.round(seconds * 1e3) * 1_000_000L;
  }
}
