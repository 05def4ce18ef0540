package io.etcdprobe.watch.client.parse;

import io.etcdprobe.core.common.text.OneLine;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;

/**
 * Holds the metric families that the parser kept from one {@code /metrics} response. Values are
 * exactly as the member sent them, so they can be NaN or infinite. This class is immutable.
 */
public final class MetricsPage {

  private final Map<String, List<Held<Double>>> values;
  private final Map<String, List<Held<HistogramReading>>> histograms;

  /**
   * Holds one series of a metric family: its labels except {@code le}, and its value or histogram.
   */
  record Held<T>(Map<String, String> labels, T held) {}

  MetricsPage(
      Map<String, List<Held<Double>>> values,
      Map<String, List<Held<HistogramReading>>> histograms) {
    this.values = Map.copyOf(values);
    this.histograms = Map.copyOf(histograms);
  }

  /** Returns the value of a gauge or counter without labels. Series with labels are ignored. */
  public OptionalDouble value(String family) {
    Optional<Double> value = unlabelled(values, family);
    return value.isPresent() ? OptionalDouble.of(value.get()) : OptionalDouble.empty();
  }

  /**
   * Returns the histogram that has no labels other than {@code le}.
   *
   * @param family the name of the histogram, without {@code _bucket}
   */
  public Optional<HistogramReading> histogram(String family) {
    return unlabelled(histograms, family);
  }

  private static <T> Optional<T> unlabelled(Map<String, List<Held<T>>> all, String family) {
    for (Held<T> series : all.getOrDefault(family, List.of())) {
      if (series.labels.isEmpty()) {
        return Optional.of(series.held);
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the values of a gauge or counter, grouped and sorted by one label, for example {@code
   * byLabel("etcd_network_peer_sent_failures_total", "To")}. Series that differ only in other
   * labels are summed. Series without the label are omitted.
   */
  public Map<String, Double> byLabel(String family, String label) {
    return byLabel(values, family, label, series -> true, Double::sum);
  }

  /**
   * Returns the values grouped by {@code label}, using only the series that match a filter.
   *
   * @param other the name of the label to filter on
   * @param value the value that this label must have
   */
  public Map<String, Double> byLabel(String family, String label, String other, String value) {
    return byLabel(
        values, family, label, series -> value.equals(series.labels.get(other)), Double::sum);
  }

  /**
   * Returns the histograms of a family grouped by one label, for example {@code
   * histograms("etcd_network_peer_round_trip_time_seconds", "To")}.
   *
   * @param family the name of the histogram, without {@code _bucket}
   */
  public Map<String, HistogramReading> histograms(String family, String label) {
    return byLabel(histograms, family, label, series -> true, HistogramReading::plus);
  }

  private static <T> Map<String, T> byLabel(
      Map<String, List<Held<T>>> all,
      String family,
      String label,
      Predicate<Held<T>> wanted,
      BinaryOperator<T> sum) {
    Map<String, T> byLabel = new TreeMap<>();
    for (Held<T> series : all.getOrDefault(family, List.of())) {
      String value = series.labels.get(label);
      if (value != null && wanted.test(series)) {
        byLabel.merge(OneLine.prose(value), series.held, sum);
      }
    }
    return Collections.unmodifiableMap(byLabel);
  }

  /**
   * Returns whether the page contains the metric family. etcd leaves out a metric with labels until
   * it has a value for it. For example, a member without peers reports no round-trip times.
   */
  public boolean has(String family) {
    return values.containsKey(family) || histograms.containsKey(family);
  }
}
