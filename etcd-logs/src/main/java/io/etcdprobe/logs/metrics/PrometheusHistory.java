package io.etcdprobe.logs.metrics;

import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.ReadError.Kind;
import io.etcdprobe.watch.client.parse.SourceException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads etcd's metric history from a Prometheus-compatible server, in short time ranges to keep
 * responses small. Uses range selectors such as {@code query=etcd_...[30m]}, because they return
 * the raw samples and {@code query_range} does not.
 */
public final class PrometheusHistory {

  private static final long SECOND = 1_000_000_000L;
  private static final long STEP_NANOS = 1800 * SECOND;
  private static final int POINTS = 288;
  private static final long MIN_STEP_NANOS = 60 * SECOND;

  /** The maximum number of clusters to list when the user must choose one. */
  private static final int NAMED_CLUSTERS = 5;

  private final PrometheusServer server;
  private final String selector;
  private final MetricsDump dump;
  private final List<String> families;

  /** The time between the samples that the server selects; zero for the raw samples. */
  private Duration resolution = Duration.ZERO;

  /**
   * Whether the server rejects regular expressions for metric names. Google's managed Prometheus
   * accepts only exact names.
   */
  private boolean wholeNames;

  private int members;

  /**
   * Creates a reader without connecting to the server.
   *
   * @param selector additional label matchers, such as {@code cluster="prod"}, with or without
   *     braces; empty for none
   */
  public PrometheusHistory(PrometheusServer server, String selector, MetricsDump dump) {
    this.server = server;
    this.selector = selector.strip().replaceAll("^\\{|[,\\s]*\\}$", "");
    this.dump = dump;
    families = dump.families();
  }

  /**
   * Reads all etcd samples in a time range, given in nanoseconds since the epoch.
   *
   * @throws SourceException if the server does not return a valid response or has several clusters;
   *     the message is one line for the user
   */
  public void read(long fromNanos, long toNanos) throws SourceException {
    read(fromNanos, toNanos, Duration.ZERO);
  }

  /**
   * Works like {@link #read(long, long)}, but lets the server select the latest sample at each
   * multiple of a time. That is enough for counters, and a week is then less data than a raw day.
   */
  void read(long fromNanos, long toNanos, Duration every) throws SourceException {
    resolution = every;
    long step = every.isZero() ? STEP_NANOS : POINTS * every.toNanos();
    long from = fromNanos;
    while (from < toNanos) {
      long to = Math.min(toNanos, from + step);
      try {
        range(from, to);
        from = to;
      } catch (SourceException fault) {
        if (fault.kind() == Kind.UNAVAILABLE && step > MIN_STEP_NANOS) {
          step /= 4;
        } else if (fault.kind() == Kind.GARBAGE && !wholeNames) {
          wholeNames = true;
        } else {
          throw fault;
        }
      }
    }
  }

  private void range(long from, long to) throws SourceException {
    Map<String, Set<String>> targets = new HashMap<>();
    if (wholeNames) {
      for (String name : wholeNames()) {
        query("__name__=\"" + name + '"', from, to, targets);
      }
    } else {
      query(
          "__name__=~\"(" + String.join("|", families) + ")(_bucket|_sum|_count)?\"",
          from,
          to,
          targets);
    }
    if (!targets.isEmpty()) {
      refuseSeveralClusters();
      // Every process exports its start time, not only etcd. So query this metric only for the etcd
      // targets.
      server.query(range(EtcdMetric.PROCESS_START + matchers(targets), from, to), to, dump);
    }
  }

  /**
   * Returns the names of all series except histogram counts, which can be derived from the buckets.
   */
  private List<String> wholeNames() {
    return families.stream()
        .flatMap(family ->
            EtcdMetric.HISTOGRAMS.contains(family)
                    || EtcdMetric.HISTOGRAMS_BY_RECEIVER.contains(family)
                ? Stream.of(family + "_bucket", family + "_sum")
                : Stream.of(family))
        .toList();
  }

  /**
   * Queries the samples of the matching series.
   *
   * @param targets receives the labels of the targets that have these series
   */
  private void query(String names, long from, long to, Map<String, Set<String>> targets)
      throws SourceException {
    String series = "{" + names + (selector.isEmpty() ? "" : "," + selector) + "}";
    try {
      server
          .query(range(series, from, to), to, dump)
          .targets()
          .forEach((label, values) ->
              targets.computeIfAbsent(label, key -> new TreeSet<>()).addAll(values));
    } catch (SourceException fault) {
      String text = String.valueOf(fault.getMessage());
      if (fault.kind() == Kind.TOO_LARGE) {
        throw new SourceException(
            fault.kind(), server.name() + ": " + text + ", by --select", fault);
      }
      if (!selector.isEmpty() && text.contains("parse")) {
        throw new SourceException(
            fault.kind(), text + "; --select takes matchers such as cluster=\"prod\"", fault);
      }
      throw fault;
    }
  }

  private String range(String series, long from, long to) {
    String every = resolution.isZero() ? "" : ":" + resolution.toSeconds() + "s";
    return series + "[" + Math.max(1, Math.ceilDiv(to - from, SECOND)) + "s" + every + "]";
  }

  /** Throws if the metrics come from several clusters, which must be analyzed separately. */
  private void refuseSeveralClusters() throws SourceException {
    List<ScrapedTarget> all = dump.targets();
    if (all.size() == members) {
      return;
    }
    members = all.size();
    List<String> clusters = new MemberClusters(all).matchers();
    if (clusters.size() > 1) {
      throw new SourceException(
          Kind.OTHER,
          "%s: has metrics of %d etcd clusters. Choose one: %s%s"
              .formatted(
                  server.name(),
                  clusters.size(),
                  clusters.stream()
                      .limit(NAMED_CLUSTERS)
                      .map(matcher -> selector.isEmpty() ? matcher : selector + "," + matcher)
                      .map(matchers -> "--select '" + matchers + "'")
                      .collect(Collectors.joining(" or ")),
                  clusters.size() > NAMED_CLUSTERS ? ", and others" : ""));
    }
  }

  private static String matchers(Map<String, Set<String>> targets) {
    return targets.entrySet().stream()
        .map(label ->
            label.getKey()
                + "=~\""
                + label.getValue().stream()
                    .map(PrometheusHistory::literally)
                    .collect(Collectors.joining("|"))
                + "\"")
        .collect(Collectors.joining(",", "{", "}"));
  }

  /** Escapes text for a literal match in a regular expression inside a PromQL string. */
  private static String literally(String text) {
    String expression = text.replaceAll("([\\\\.+*?()|\\[\\]{}^$])", "\\\\$1");
    return expression.replace("\\", "\\\\").replace("\"", "\\\"");
  }
}
