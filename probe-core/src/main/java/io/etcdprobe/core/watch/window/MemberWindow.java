package io.etcdprobe.core.watch.window;

import io.etcdprobe.core.common.stall.Wait;
import io.etcdprobe.core.common.stall.WalStall;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.FlagsReading;
import io.etcdprobe.core.member.HealthReading;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.RaftReading;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.member.StatusReading;
import io.etcdprobe.core.watch.sidecar.DiskProbeReport;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.core.watch.sidecar.PeerReading;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The recent responses of one member. Each list is ordered oldest first.
 *
 * @param name the member's etcd name, or its endpoint if the name is unknown
 * @param id the member's ID in lower-case hexadecimal; empty if unknown
 * @param endpoint the endpoint that is watched
 * @param learner whether the member is a learner, which does not vote
 * @param everAnswered whether the member has ever responded
 * @param status the results of Maintenance.Status
 * @param metrics the results of {@code /metrics}
 * @param raft the Raft state from {@code /debug/vars}
 * @param live whether {@code raft} comes from {@code /debug/vars}. If the member does not serve
 *     that path, {@code raft} comes from status requests instead. Other work in etcd can delay
 *     those requests
 * @param health the results of {@code /health}
 * @param canary the results of writing and reading the probe's own test key
 * @param stalls the member's WAL stalls in the last day. Only stalls longer than a heartbeat
 *     interval are included
 * @param local the data that can be read only on the member's machine
 * @param sizes the database sizes since the process started, for {@link QuotaForecast}
 * @param shutdownNanos when the member last told its clients that it shuts down; null if it has not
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
    List<DatabaseSize> sizes,
    @Nullable Long shutdownNanos) {

  /**
   * The probe's writes and reads of its own test key (the canary key).
   *
   * @param puts the writes through this member
   * @param linearizable the reads through this member that need the quorum
   * @param serializable the reads that this member serves alone
   * @param putWaitingNanos how long the write in progress has waited; 0 if there is none
   * @param linearizableWaitingNanos how long the linearizable read in progress has waited; 0 if
   *     there is none
   */
  public record CanaryResults(
      List<ReadResult<Long>> puts,
      List<ReadResult<Long>> linearizable,
      List<ReadResult<Long>> serializable,
      long putWaitingNanos,
      long linearizableWaitingNanos) {

    public CanaryResults {
      puts = List.copyOf(puts);
      linearizable = List.copyOf(linearizable);
      serializable = List.copyOf(serializable);
    }
  }

  /**
   * The data that can be read only on the member's machine.
   *
   * @param host the machine's CPU, disk and volume statistics; empty for a remote member
   * @param connections the kernel's counters of the peer connections; empty for a remote member
   * @param probe the low-rate disk probe's report on the member's volume; null for a remote member
   * @param start the member's command-line flags; null for a remote member
   * @param waits what the member's threads waited for; empty if its process is not visible
   * @param trend a few of the machine's readings, from a longer time than {@code host}
   */
  public record LocalReadings(
      List<ReadResult<HostReading>> host,
      List<ReadResult<PeerReading>> connections,
      @Nullable DiskProbeReport probe,
      @Nullable FlagsReading start,
      List<Wait> waits,
      List<ReadResult<HostReading>> trend) {

    /** Creates readings without older ones. */
    public LocalReadings(
        List<ReadResult<HostReading>> host,
        List<ReadResult<PeerReading>> connections,
        @Nullable DiskProbeReport probe,
        @Nullable FlagsReading start,
        List<Wait> waits) {
      this(host, connections, probe, start, waits, List.of());
    }

    public LocalReadings {
      host = List.copyOf(host);
      connections = List.copyOf(connections);
      trend = List.copyOf(trend);
      waits = List.copyOf(waits);
    }
  }

  public MemberWindow {
    status = List.copyOf(status);
    metrics = List.copyOf(metrics);
    raft = List.copyOf(raft);
    health = List.copyOf(health);
    stalls = List.copyOf(stalls);
    sizes = List.copyOf(sizes);
  }

  /** Returns the election timing from the member's flags, or null if unknown. */
  public @Nullable ElectionTiming timing() {
    if (local.start() != null && local.start().timing() != null) {
      return local.start().timing();
    }
    RaftReading last = Lookback.last(raft);
    return last == null ? null : last.timing();
  }

  /**
   * Estimates the round-trip time between the probe and the member, in nanoseconds. The probe may
   * be on another continent. The estimate is the lowest latency of the requests that the member
   * handles without other members. Returns 0 if no such request succeeded.
   */
  public long distanceNanos() {
    long fastest =
        Math.min(
            Lookback.fastest(raft).orElse(Long.MAX_VALUE),
            Lookback.fastest(canary.serializable()).orElse(Long.MAX_VALUE));
    return fastest == Long.MAX_VALUE ? 0 : fastest;
  }

  /**
   * Returns whether disk metrics are available for this member. They can come from the fdatasync
   * histogram in one of the last two metrics responses. They can also come from the low-rate disk
   * probe.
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

  /**
   * Returns the member's etcd version, or an empty string if unknown. The version comes from the
   * status response. A status request may require etcd's root user, so the metrics are used as a
   * fallback.
   */
  public String version() {
    StatusReading last = Lookback.last(status);
    MetricsReading page = Lookback.last(metrics);
    return last != null ? last.version() : page != null ? page.serverVersion() : "";
  }

  /** Returns whether both windows belong to the same member. */
  public boolean is(MemberWindow other) {
    return endpoint.equals(other.endpoint);
  }

  /** Returns whether the member reported itself as the leader between two monotonic times. */
  public boolean ledBetween(long fromNanos, long toNanos) {
    return raft.stream()
        .anyMatch(result ->
            result.endNanos() - fromNanos >= 0
                && toNanos - result.endNanos() >= 0
                && result.answer() != null
                && result.answer().leads());
  }

  /**
   * Returns whether the member's commit index has grown under its present leader, in responses to
   * requests since a time on the monotonic clock. That proves a quorum and a link to that leader,
   * even if the member is too slow for a test request.
   */
  public boolean commitsSince(long sinceNanos) {
    RaftReading last = raft.isEmpty() ? null : raft.getLast().answer();
    return last != null
        && last.hasLeader()
        && raft.reversed().stream()
            .takeWhile(each -> each.startNanos() - sinceNanos > 0)
            .map(ReadResult::answer)
            .anyMatch(then ->
                then != null && then.term() == last.term() && then.commit() < last.commit());
  }
}
