package io.etcdprobe.lab.backtest;

import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.common.timing.MemberTiming;
import io.etcdprobe.core.member.Buckets;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.risk.HistorySlots;
import io.etcdprobe.core.risk.Measurements;
import io.etcdprobe.core.risk.MetricSlots;
import io.etcdprobe.core.risk.RiskPolicy;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.RecordedStall;
import io.etcdprobe.watch.client.parse.MetricsReadings;
import io.etcdprobe.watch.client.parse.SourceException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;

/** A way to choose the member that will do most harm: a source of {@code risk}, or a baseline. */
enum Method {
  HISTORY,
  PROMETHEUS,
  COUNTERS,
  LONGEST_STALL,
  HIGHEST_P99;

  /** Returns the name of the member that this method puts first. */
  String choose(RecordedRun run) throws IOException {
    List<String> names = run.habits().keySet().stream().sorted().toList();
    return switch (this) {
      case HISTORY -> first(HistorySlots.of(run.history(), names, MemberTiming.ASSUMED));
      case PROMETHEUS -> {
        MetricSlots slots = new MetricSlots(MemberTiming.ASSUMED);
        for (RecordedRun.Scrape each : run.scrapes()) {
          slots.add(each.member(), each.time(), parse(each));
        }
        yield first(slots.until(run.history().time()));
      }
      case COUNTERS ->
          first(
              MetricSlots.ofCounters(
                  latest(run), names, MemberTiming.ASSUMED, run.history().time()));
      case LONGEST_STALL ->
          run.history().stalls(History.WEEK, 1).stream()
              .max(Comparator.comparingLong(RecordedStall::nanos))
              .orElseThrow()
              .member();
      case HIGHEST_P99 ->
          latest(run).entrySet().stream()
              .max(Comparator.comparingDouble(each -> p99(each.getValue())))
              .orElseThrow()
              .getKey();
    };
  }

  private static String first(Measurements measured) {
    return RiskPolicy.rank(measured, null, Tool.version("lab")).members().getFirst().name();
  }

  private static Map<String, MetricsReading> latest(RecordedRun run) throws IOException {
    Map<String, MetricsReading> pages = new TreeMap<>();
    for (RecordedRun.Scrape each : run.scrapes().reversed().subList(0, run.habits().size())) {
      pages.put(each.member(), parse(each));
    }
    return pages;
  }

  private static MetricsReading parse(RecordedRun.Scrape scrape) throws IOException {
    byte[] text = scrape.text().getBytes(StandardCharsets.UTF_8);
    try {
      return MetricsReadings.of(
          MetricsReadings.parser().parse(new ByteArrayInputStream(text)), OptionalLong.empty());
    } catch (SourceException invalid) {
      throw new IOException(invalid.getMessage(), invalid);
    }
  }

  /** Interpolates within the bucket, as Prometheus does. etcd's bounds double. */
  private static double p99(MetricsReading page) {
    Buckets calls = Objects.requireNonNull(page.histogram(EtcdMetric.WAL_FSYNC));
    double upper = calls.quantileAtMost(0.99);
    double over = calls.surelyOver(upper);
    double inside = calls.maybeOver(0.75 * upper) - over;
    return upper * (1 - (0.01 * calls.count() - over) / inside / 2);
  }
}
