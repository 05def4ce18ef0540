package io.etcdprobe.core.watch.window;

import io.etcdprobe.core.common.stall.WalStall;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.watch.member.EtcdMetric;
import io.etcdprobe.core.watch.member.FlagsReading;
import io.etcdprobe.core.watch.member.HealthReading;
import io.etcdprobe.core.watch.member.MetricsReading;
import io.etcdprobe.core.watch.member.RaftReading;
import io.etcdprobe.core.watch.member.ReadResult;
import io.etcdprobe.core.watch.member.StatusReading;
import io.etcdprobe.core.watch.sidecar.DiskProbeReport;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.core.watch.sidecar.PeerReading;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The latest answers of one member, of each source oldest first.
 *
 * @param name its etcd name, or the endpoint if the name is unknown
 * @param id lower-case hexadecimal, empty if unknown
 * @param endpoint its watched endpoint
 * @param learner whether it does not vote
 * @param everAnswered whether it has ever answered
 * @param status Maintenance.Status
 * @param metrics {@code /metrics}
 * @param raft {@code /debug/vars}
 * @param live whether {@code raft} is from {@code /debug/vars}. If the member does not serve that,
 *     {@code raft} is made from {@code status}, which may wait for other work
 * @param health {@code /health}
 * @param canary writes and reads of the canary key
 * @param stalls its stalls of the last day that took longer than a heartbeat interval
 * @param local what can be read only on the member's machine
 * @param sizes of its database since its process started, for {@link QuotaForecast}
 */
public record MemberWindow(
    String name,
    String id,
    String endpoint,
    boolean learner,
    boolean everAnswered,
    List<ReadResult<StatusReading>> status,
    List<ReadResult<MetricsReading>> metrics,
    List<ReadResult<RaftReading>> raft,
    boolean live,
    List<ReadResult<HealthReading>> health,
    CanaryResults canary,
    List<WalStall> stalls,
    LocalReadings local,
    List<DatabaseSize> sizes) {

  /**
   * Writes and reads of the canary key.
   *
   * @param puts canary writes through this member
   * @param linearizable reads through this member that need the quorum
   * @param serializable reads, answered by this member alone
   * @param putWaitingNanos how long the write in progress has waited; 0 if there is none
   * @param linearizableWaitingNanos the same for the linearizable read
   */
  public record CanaryResults(
      List<ReadResult<Long>> puts,
      List<ReadResult<Long>> linearizable,
      List<ReadResult<Long>> serializable,
      long putWaitingNanos,
      long linearizableWaitingNanos) {

    /** Copies the lists. */
    public CanaryResults {
      puts = List.copyOf(puts);
      linearizable = List.copyOf(linearizable);
      serializable = List.copyOf(serializable);
    }
  }

  /**
   * What can be read only on the member's machine.
   *
   * @param host readings of its machine, for the local member only
   * @param connections the kernel's counters of its peer connections, for the local member only
   * @param probe the low-rate probe's report on its volume, for the local member only, else null
   * @param start its start options, for the local member only, else null
   */
  public record LocalReadings(
      List<ReadResult<HostReading>> host,
      List<ReadResult<PeerReading>> connections,
      @Nullable DiskProbeReport probe,
      @Nullable FlagsReading start) {

    /** Copies the lists. */
    public LocalReadings {
      host = List.copyOf(host);
      connections = List.copyOf(connections);
    }
  }

  /** Takes copies of the lists. */
  public MemberWindow {
    status = List.copyOf(status);
    metrics = List.copyOf(metrics);
    raft = List.copyOf(raft);
    health = List.copyOf(health);
    stalls = List.copyOf(stalls);
    sizes = List.copyOf(sizes);
  }

  /** The timing in its start options; null if unknown. */
  public @Nullable ElectionTiming timing() {
    if (local.start() != null && local.start().timing() != null) {
      return local.start().timing();
    }
    RaftReading last = Lookback.last(raft);
    return last == null ? null : last.timing();
  }

  /**
   * The shortest time of an answer that needs no other member, nanoseconds; 0 without an answer. It
   * is about the round trip between the member and the probe, which may be on another continent.
   */
  public long distanceNanos() {
    return Stream.of(raft, canary.serializable())
        .flatMap(List::stream)
        .filter(ReadResult::ok)
        .mapToLong(ReadResult::nanos)
        .min()
        .orElse(0);
  }

  /**
   * Whether figures of its disk are available: the histogram of its fdatasyncs in one of the last
   * two answers, or a low-rate probe.
   */
  public boolean diskSeen() {
    if (local.probe() != null && local.probe().samples() > 0) {
      return true;
    }
    for (ReadResult<MetricsReading> outcome :
        metrics.subList(Math.max(0, metrics.size() - 2), metrics.size())) {
      MetricsReading reading = outcome.answer();
      if (reading != null && reading.histogram(EtcdMetric.WAL_FSYNC) != null) {
        return true;
      }
    }
    return false;
  }

  /** Returns the version of its etcd; empty if unknown. The status may require root. */
  public String version() {
    StatusReading last = Lookback.last(status);
    MetricsReading page = Lookback.last(metrics);
    return last != null ? last.version() : page != null ? page.serverVersion() : "";
  }

  /** Whether both windows are of the same member. */
  public boolean is(MemberWindow other) {
    return endpoint.equals(other.endpoint);
  }

  /** Returns whether it reported itself as the leader between two monotonic times. */
  public boolean ledBetween(long fromNanos, long toNanos) {
    return raft.stream()
        .anyMatch(result ->
            result.endNanos() - fromNanos >= 0
                && toNanos - result.endNanos() >= 0
                && result.answer() != null
                && result.answer().leads());
  }
}
