package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.member.ClientLoad;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The workload of a member whose etcd process is busy. A CPU finding includes this workload to show
 * that etcd itself is using the CPU time. In that case, etcd is not just waiting for a CPU.
 *
 * @param clients the requests from the member's clients
 * @param entriesPerSecond the rate of applied Raft entries, including writes through other members
 *     and v2 writes
 * @param lateNanos the median delay of reads that the member serves without the disk and without
 *     other members. It is 0 if the median is below half a heartbeat interval
 */
public record OwnLoad(ClientLoad clients, double entriesPerSecond, long lateNanos) {

  /** Returns the recent load, or null if etcd is not busy or the load is unknown. */
  static @Nullable OwnLoad of(MemberWindow member, ClusterWindow cluster) {
    List<ReadResult<MetricsReading>> readings =
        Lookback.within(member.metrics(), cluster.nowNanos(), Thresholds.WINDOW_NANOS).stream()
            .filter(ReadResult::ok)
            .toList();
    if (readings.isEmpty()) {
      return null;
    }
    MetricsReading first = Objects.requireNonNull(readings.getFirst().answer());
    MetricsReading last = Objects.requireNonNull(readings.getLast().answer());
    long nanos = readings.getLast().endNanos() - readings.getFirst().endNanos();
    ClientLoad clients =
        nanos < Thresholds.LASTING_NANOS ? null : ClientLoad.between(first, last, nanos);
    if (clients == null
        || !(clients.cpus() >= Thresholds.BUSY_CPUS
            || clients.sentBytesPerSecond() >= Thresholds.BUSY_SENT_BYTES)) {
      return null;
    }
    return new OwnLoad(
        clients,
        last.growth(EtcdMetric.PROPOSALS_APPLIED, first) / (nanos / 1e9),
        lateNanos(member, cluster));
  }

  private static long lateNanos(MemberWindow member, ClusterWindow cluster) {
    List<ReadResult<Long>> reads =
        Lookback.within(
            member.canary().serializable(), cluster.nowNanos(), Thresholds.WINDOW_NANOS);
    long distance = member.distanceNanos();
    long late = Lookback.median(reads) - distance;
    // On a long-distance link, latency can vary by up to one round-trip time. So a smaller delay
    // does not count.
    long limit = Math.max(cluster.timing(member).heartbeatNanos() / 2, distance);
    return reads.size() >= Thresholds.ENOUGH_SAMPLES && late >= limit ? late : 0;
  }

  /** Returns whether the member is slow as well as busy. */
  public boolean slow() {
    return lateNanos > 0;
  }

  /**
   * Describes the load in a sentence without a period, such as "etcd itself uses 0.90 CPUs (40
   * Range/s)".
   */
  public String text() {
    List<String> parts = new ArrayList<>();
    if (clients.sentBytesPerSecond() > 0) {
      parts.add(ValueText.bytes(clients.sentBytesPerSecond()) + "/s sent to clients");
    }
    parts.addAll(clients.busiestMethods(2));
    if (clients.watchEventsPerSecond() > 0) {
      parts.add(LatencyText.significant(clients.watchEventsPerSecond()) + " watch events/s");
    }
    if (entriesPerSecond > 0) {
      parts.add(LatencyText.significant(entriesPerSecond) + " Raft entries/s");
    }
    return (Double.isNaN(clients.cpus())
            ? "etcd itself is busy"
            : String.format(Locale.ROOT, "etcd itself uses %.2f CPUs", clients.cpus()))
        + (parts.isEmpty() ? "" : " (" + String.join(", ", parts) + ")");
  }

  /** Returns the main load metrics as evidence for a finding. */
  public List<Evidence> evidence() {
    return List.of(
        new Evidence("etcd_cpus", clients.cpus(), EtcdMetric.CPU_SECONDS),
        new Evidence(
            "client_sent_bytes_per_second",
            clients.sentBytesPerSecond(),
            EtcdMetric.CLIENT_SENT_BYTES),
        new Evidence(
            "requests_per_second",
            clients.requestsPerSecond().values().stream().mapToDouble(rate -> rate).sum(),
            EtcdMetric.REQUESTS));
  }
}
