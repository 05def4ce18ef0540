package io.etcdprobe.watch.explain.metrics;

import io.etcdprobe.core.explain.event.ScrapeEvents;
import io.etcdprobe.core.watch.member.EtcdMetric;
import io.etcdprobe.core.watch.member.ReadError.Kind;
import io.etcdprobe.watch.client.parse.SourceException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads what a Prometheus, or something that answers as one, kept of etcd. It asks for raw samples
 * by range selectors, a short time after the other, so that no answer is large: {@code
 * query=etcd_...[30m]} gives each sample as it was scraped, which {@code query_range} does not.
 */
public final class PrometheusHistory {

  private static final long SECOND = 1_000_000_000L;
  private static final long STEP_NANOS = 1800 * SECOND;
  private static final long LEAST_STEP_NANOS = 60 * SECOND;

  /** So many clusters are named if the user has to choose one. */
  private static final int NAMED_CLUSTERS = 5;

  private static final List<String> FAMILIES = ScrapeEvents.FAMILIES.stream().sorted().toList();

  private final PrometheusServer server;
  private final String selector;
  private final MetricsDump dump;

  /** Whether the server takes a metric's whole name only, as Google's does. */
  private boolean wholeNames;

  private int members;

  /**
   * Does not connect yet.
   *
   * @param selector further matchers, such as {@code cluster="prod"}, also in braces; empty for
   *     none
   */
  public PrometheusHistory(PrometheusServer server, String selector, MetricsDump dump) {
    this.server = server;
    this.selector = selector.strip().replaceAll("^\\{|[,\\s]*\\}$", "");
    this.dump = dump;
  }

  /**
   * Reads all samples of etcd between two times, since the epoch.
   *
   * @throws SourceException with a line for the user if the server does not answer as it should, or
   *     has several clusters
   */
  public void read(long fromNanos, long toNanos) throws SourceException {
    long step = STEP_NANOS;
    long from = fromNanos;
    while (from < toNanos) {
      long to = Math.min(toNanos, from + step);
      try {
        range(from, to);
        from = to;
      } catch (SourceException fault) {
        if (fault.kind() == Kind.UNAVAILABLE && step > LEAST_STEP_NANOS) {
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
          "__name__=~\"(" + String.join("|", FAMILIES) + ")(_bucket|_sum|_count)?\"",
          from,
          to,
          targets);
    }
    if (!targets.isEmpty()) {
      refuseSeveralClusters();
      // Only etcd's processes: every process has the time at which it began.
      server.query(range(EtcdMetric.PROCESS_START + matchers(targets), from, to), to, dump);
    }
  }

  /** Names of all series but the counts of histograms, which their buckets have as well. */
  private static List<String> wholeNames() {
    return FAMILIES.stream()
        .flatMap(family ->
            EtcdMetric.HISTOGRAMS.contains(family)
                    || EtcdMetric.HISTOGRAMS_BY_RECEIVER.contains(family)
                ? Stream.of(family + "_bucket", family + "_sum")
                : Stream.of(family))
        .toList();
  }

  /**
   * Asks for the samples of some series.
   *
   * @param targets takes the labels of the targets that have them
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

  private static String range(String series, long from, long to) {
    return series + "[" + Math.max(1, Math.ceilDiv(to - from, SECOND)) + "s]";
  }

  /** What happens in one cluster has no cause in another, so the user has to choose. */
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

  /** A text in a regular expression in a string of PromQL. */
  private static String literally(String text) {
    String expression = text.replaceAll("([\\\\.+*?()|\\[\\]{}^$])", "\\\\$1");
    return expression.replace("\\", "\\\\").replace("\"", "\\\"");
  }
}
