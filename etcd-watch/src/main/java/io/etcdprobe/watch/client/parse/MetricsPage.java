package io.etcdprobe.watch.client.parse;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;

/**
 * One reading of {@code /metrics}: the wanted families that the member has. Immutable. Values are
 * what the member sent, including NaN and the infinities.
 */
public final class MetricsPage {

  private final Map<String, List<Held<Double>>> values;
  private final Map<String, List<Held<HistogramReading>>> histograms;

  /** One series of a family: its labels without {@code le}, and its value or histogram. */
  record Held<T>(Map<String, String> labels, T held) {}

  MetricsPage(
      Map<String, List<Held<Double>>> values,
      Map<String, List<Held<HistogramReading>>> histograms) {
    this.values = Map.copyOf(values);
    this.histograms = Map.copyOf(histograms);
  }

  /** The value of a gauge or counter without labels. Series with labels are not added up. */
  public OptionalDouble value(String family) {
    Optional<Double> value = unlabelled(values, family);
    return value.isPresent() ? OptionalDouble.of(value.get()) : OptionalDouble.empty();
  }

  /**
   * A histogram without labels other than {@code le}.
   *
   * @param family its name without {@code _bucket}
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
   * A gauge's or counter's values by one label, in the label values' order: {@code
   * byLabel("etcd_network_peer_sent_failures_total", "To")}. Series that differ only in other
   * labels are added up. Series without the label are left out.
   */
  public Map<String, Double> byLabel(String family, String label) {
    return byLabel(values, family, label, series -> true, Double::sum);
  }

  /** The same of the series alone that have this value of another label. */
  public Map<String, Double> byLabel(String family, String label, String other, String value) {
    return byLabel(
        values, family, label, series -> value.equals(series.labels.get(other)), Double::sum);
  }

  /**
   * The same of a family of histograms: {@code
   * histograms("etcd_network_peer_round_trip_time_seconds", "To")}.
   *
   * @param family its name without {@code _bucket}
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
        byLabel.merge(value, series.held, sum);
      }
    }
    return Collections.unmodifiableMap(byLabel);
  }

  /**
   * Whether the page has the family. A member shows a family with labels only after its first
   * series exists (no peer, no round-trip times).
   */
  public boolean has(String family) {
    return values.containsKey(family) || histograms.containsKey(family);
  }
}
