package io.etcdprobe.logs.metrics;

import io.etcdprobe.core.common.timing.MemberTiming;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.risk.Measurements;
import io.etcdprobe.core.risk.MetricSlots;
import io.etcdprobe.watch.client.parse.SourceException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** Reads the input of a ranking from the etcd metrics in a Prometheus. */
public final class PrometheusMeasurements {

  private static final Duration COARSE = Duration.ofMinutes(5);

  /** The end of a range is read in finer steps, because it may be all the data that there is. */
  private static final Duration FINE = Duration.ofSeconds(15);

  private static final Duration END = Duration.ofHours(1);

  private PrometheusMeasurements() {}

  /**
   * Reads one cluster's members.
   *
   * @param selector label matchers that choose the cluster, such as {@code cluster="prod"}; empty
   *     if the server has only one
   * @param timing the cluster's timing, which etcd's metrics do not show
   * @throws SourceException if the server fails, lacks a part of its data or has several clusters;
   *     the message is one line for the user
   */
  public static Measurements read(
      PrometheusServer server, String selector, Instant from, Instant to, MemberTiming timing)
      throws SourceException {
    MetricsDump dump = new MetricsDump(MetricSlots.FAMILIES);
    PrometheusHistory history = new PrometheusHistory(server, selector, dump);
    Instant middle = Collections.max(List.of(from, to.minus(END)));
    history.read(nanos(from), nanos(middle), COARSE);
    history.read(nanos(middle), nanos(to), FINE);
    if (dump.partial() != null) {
      throw new SourceException(
          ReadError.Kind.OTHER,
          server.name()
              + ": a part of the data is missing ("
              + dump.partial()
              + "). Try again later.");
    }
    MetricSlots slots = new MetricSlots(timing);
    List<ScrapedTarget> targets =
        dump.targets().stream().sorted(Comparator.comparingLong(ScrapedTarget::fromNanos)).toList();
    for (ScrapedTarget target : targets) {
      // A member keeps its ID when its pod gets another address. It goes by its latest name.
      String name =
          targets.stream()
              .filter(target::isSameMember)
              .max(Comparator.comparingLong(ScrapedTarget::toNanos))
              .orElse(target)
              .label();
      target.readings((nanos, page) -> slots.add(name, Instant.EPOCH.plusNanos(nanos), page));
    }
    Measurements measured = slots.until(to);
    if (measured.members().isEmpty()) {
      throw new SourceException(
          ReadError.Kind.OTHER,
          "%s has no %s_bucket in that time. Check %sthat it scrapes etcd's /metrics."
              .formatted(
                  server.name(), EtcdMetric.WAL_FSYNC, selector.isEmpty() ? "" : "--select, and "));
    }
    return measured;
  }

  private static long nanos(Instant time) {
    return time.toEpochMilli() * 1_000_000;
  }
}
