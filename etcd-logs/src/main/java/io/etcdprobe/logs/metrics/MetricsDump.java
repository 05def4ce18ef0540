package io.etcdprobe.logs.metrics;

import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.ReadError.Kind;
import io.etcdprobe.watch.client.parse.FamilyNames;
import io.etcdprobe.watch.client.parse.SampleLine;
import io.etcdprobe.watch.client.parse.Series;
import io.etcdprobe.watch.client.parse.SourceException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Holds the series from one page or server that a diagnosis needs. Not thread-safe. */
public final class MetricsDump {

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

  /** Receives the samples of one series. */
  interface Samples {

    /**
     * Adds a sample.
     *
     * @param nanos the scrape time, in nanoseconds since the epoch
     */
    void add(long nanos, double value);
  }

  private final List<String> families;
  private final FamilyNames wanted;
  private final Map<String, ScrapedTarget> targets = new LinkedHashMap<>();
  private final Map<String, ProcessStarts> processes = new HashMap<>();
  private int samples;
  private int series;
  private @Nullable String partial;

  /**
   * Creates an empty set of series.
   *
   * @param families the metrics to keep; the process start time is always kept
   */
  public MetricsDump(Set<String> families) {
    Set<String> all = new HashSet<>(families);
    all.add(EtcdMetric.PROCESS_START);
    wanted = new FamilyNames(all);
    this.families = families.stream().sorted().toList();
  }

  /** Returns the metrics that were asked for, in alphabetical order. */
  List<String> families() {
    return families;
  }

  /** Records that the source returned incomplete data, and why. */
  void partial(String why) {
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

  /**
   * Returns the series with this name and these labels.
   *
   * @param source the source name to show to the user
   * @return null if the series is not needed
   * @throws SourceException if there are too many series or members; the message is one line for
   *     the user
   */
  @Nullable Samples series(String source, String name, Map<String, String> labels)
      throws SourceException {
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

  /** Returns whether samples with this name are needed. */
  boolean wants(String name) {
    return wanted.of(name) != null;
  }

  /**
   * Adds a sample to one of the {@link #series}.
   *
   * @param nanos the scrape time, in nanoseconds since the epoch
   * @throws SourceException if there are too many samples; the message is one line for the user
   */
  void add(Samples handler, long nanos, double value) throws SourceException {
    if (++samples > MAX_SAMPLES) {
      throw new SourceException(
          Kind.TOO_LARGE,
          "has more than 8 million etcd samples. Use a shorter time range or one cluster");
    }
    handler.add(nanos, value);
  }

  /**
   * Returns the native histogram series with this name and these labels.
   *
   * @param source the source name to show to the user
   * @return null if the series is not needed
   * @throws SourceException if there are too many series or members; the message is one line for
   *     the user
   */
  @Nullable NativeSeries histograms(String source, String name, Map<String, String> labels)
      throws SourceException {
    return wants(name) ? NativeSeries.of(this, source, name, labels) : null;
  }
}
