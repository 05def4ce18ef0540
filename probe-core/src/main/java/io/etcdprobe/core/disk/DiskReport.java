package io.etcdprobe.core.disk;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.util.StdConverter;
import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.common.latency.LatencyProfile;
import io.etcdprobe.core.common.latency.Phase;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.stall.Stall;
import io.etcdprobe.core.common.stall.StallReason;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.common.storage.TargetFacts;
import io.etcdprobe.core.common.storage.TargetWarning;
import io.etcdprobe.core.disk.forecast.Forecast;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The result of one run of etcd-probe disk. Latencies are in nanoseconds. Null means that the
 * system does not report the value.
 *
 * @param tool the program that produced the result
 * @param start when the measurement started, in UTC
 * @param verdict whether the disk is good enough for etcd
 * @param reason what the writes waited for, if they stalled or were slow; null unless the samples
 *     of etcd-probe's threads show it
 * @param bottleneck what holds back a disk that is steadily slow; null if it is not, or if that is
 *     unknown
 * @param forecast the expected effect of stalls over one day; null if nothing was measured
 * @param target the storage that was measured
 * @param warnings problems with the measured storage, and other notes about it
 * @param host other activity on the host during the run
 * @param workload the load that the run put on the disk
 * @param latency the latency of each phase of a write, in nanoseconds
 * @param stalls stalls longer than the heartbeat interval, in time order; only the longest 1000 are
 *     kept
 * @param stallCount the total number of stalls
 * @param backToBack the rate of durable writes when each write starts as soon as the previous one
 *     completes; null if it was not measured
 * @param timeline the measurements over time, as an object with one column per metric. Each point
 *     covers about one second, or several seconds in a long run
 */
public record DiskReport(
    Tool tool,
    Instant start,
    DiskVerdict verdict,
    @Nullable StallReason reason,
    @Nullable Bottleneck bottleneck,
    @Nullable Forecast forecast,
    TargetFacts target,
    List<TargetWarning> warnings,
    HostNoise host,
    WorkloadFacts workload,
    @JsonDeserialize(converter = KnownPhases.class) Map<Phase, LatencyProfile> latency,
    List<Stall> stalls,
    long stallCount,
    @Nullable SequentialIops backToBack,
    @JsonSetter(nulls = Nulls.AS_EMPTY) RunTimeline timeline) {

  /** The names of the processes in which an etcd member runs. */
  private static final Set<String> MEMBERS = Set.of("etcd", "k3s", "k3s-server");

  /** The maximum number of stalls that a report lists individually. */
  public static final int MAX_STALLS = 1000;

  /** Copies the collections; a phase that was not measured gets an empty profile. */
  public DiskReport {
    warnings = List.copyOf(warnings);
    stalls = List.copyOf(stalls);
    Map<Phase, LatencyProfile> all = new EnumMap<>(Phase.class);
    for (Phase phase : Phase.values()) {
      all.put(phase, latency.getOrDefault(phase, LatencyProfile.empty()));
    }
    latency = Collections.unmodifiableMap(all);
  }

  /**
   * Returns the other processes that may have slowed the disk, largest writer first. A process is
   * listed if it wrote at least as many bytes as the disk test. If there were stalls, it must also
   * have written during one of them. The list is empty if the disk is fast enough. etcd itself is
   * never listed, because its writes are what the disk is for.
   */
  public List<HostNoise.OtherWriter> neighbours() {
    boolean slow =
        verdict.reasons().stream()
            .anyMatch(
                reason -> reason.status().atLeast(Status.WARNING) && reason.decision() != null);
    return host.otherWriters().stream()
        .filter(writer -> slow && writer.bytes() >= workload.counts().writtenBytes())
        .filter(writer -> stallCount == 0 || writer.stalls() > 0)
        .filter(writer -> !MEMBERS.contains(writer.command()))
        .toList();
  }

  /** Returns a copy whose summary names the bottleneck. */
  public DiskReport with(Bottleneck found) {
    String also = besideBusyCpus() ? ", and the CPUs are busy" : "";
    return explained(
        found.text() + also + ": " + verdict.reasons().getFirst().text(), reason, found);
  }

  /** Returns whether the writes spent much of their time waiting for a CPU. */
  public boolean besideBusyCpus() {
    return (reason != null && reason.kind() == WaitReason.CPU_WAIT)
        || warnings.stream().anyMatch(each -> each.code().equals(TargetWarning.CPU_CONTENTION));
  }

  /** Returns a copy with another summary of the verdict, and with a measured reason. */
  DiskReport explained(String summary, @Nullable StallReason found, @Nullable Bottleneck limit) {
    return new DiskReport(
        tool,
        start,
        new DiskVerdict(verdict.status(), verdict.confidence(), summary, verdict.reasons()),
        found,
        limit,
        forecast,
        target,
        warnings,
        host,
        workload,
        latency,
        stalls,
        stallCount,
        backToBack,
        timeline);
  }

  /** Returns the longest stalls, in time order. */
  public List<Stall> longestStalls(int limit) {
    return stalls.stream()
        .sorted(Comparator.comparingLong(Stall::nanos).reversed())
        .limit(limit)
        .sorted(Comparator.comparing(Stall::at))
        .toList();
  }

  /**
   * Returns the latency profile of a phase, which is empty if the write pattern has no such phase.
   */
  public LatencyProfile latency(Phase phase) {
    LatencyProfile profile = latency.get(phase);
    return profile == null ? LatencyProfile.empty() : profile;
  }

  /**
   * Converts the latencies in JSON to a map from phase to latencies. Every known phase must be
   * present. Unknown phases are ignored, because a later version of etcd-probe may add some.
   */
  static final class KnownPhases
      extends StdConverter<Map<String, LatencyProfile>, Map<Phase, LatencyProfile>> {
    @Override
    public Map<Phase, LatencyProfile> convert(Map<String, LatencyProfile> byKey) {
      Map<Phase, LatencyProfile> byPhase = new EnumMap<>(Phase.class);
      for (Phase phase : Phase.values()) {
        byPhase.put(
            phase, Objects.requireNonNull(byKey.get(phase.key()), phase.key() + " is missing"));
      }
      return byPhase;
    }
  }
}
