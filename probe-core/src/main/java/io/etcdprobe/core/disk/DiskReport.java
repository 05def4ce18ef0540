package io.etcdprobe.core.disk;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.util.StdConverter;
import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.common.latency.LatencyProfile;
import io.etcdprobe.core.common.latency.Phase;
import io.etcdprobe.core.common.latency.SampleDependence;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.stall.Stall;
import io.etcdprobe.core.disk.forecast.Forecast;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One run of etcd-probe disk. Latencies are nanoseconds; null means that the system does not show
 * the value.
 *
 * @param tool what made the result
 * @param start when the measured time began, UTC
 * @param verdict whether the disk is good enough
 * @param forecast what to expect of a day; null when nothing was measured
 * @param target what was measured
 * @param warnings what is wrong with the target or worth knowing about it
 * @param host what else happened on the host
 * @param workload what was done to the disk
 * @param latency how long each part took, in nanoseconds
 * @param stalls stalls beyond the heartbeat interval, in order of time; of very many the longest
 *     1000
 * @param stallCount how many there were in all
 * @param backToBack how many writes a second were made durable where each began when the one before
 *     it was done; null if that was not measured
 * @param timeline how the measured time went: a point for about each second, for several seconds in
 *     a long run; an object with a column for each figure
 * @param samplesPerIndependent how many samples carry as much information about another run as one
 *     independent sample would; compare needs it
 */
public record DiskReport(
    Tool tool,
    Instant start,
    Verdict verdict,
    @Nullable Forecast forecast,
    TargetFacts target,
    List<TargetWarning> warnings,
    HostNoise host,
    WorkloadFacts workload,
    @JsonDeserialize(converter = KnownPhases.class) Map<Phase, LatencyProfile> latency,
    List<Stall> stalls,
    long stallCount,
    @Nullable SequentialIops backToBack,
    @JsonSetter(nulls = Nulls.AS_EMPTY) RunTimeline timeline,
    Dependence samplesPerIndependent) {

  /**
   * How much the samples of a run resemble each other.
   *
   * @param walFsync fdatasyncs of the WAL
   * @param backendCommit commits of bbolt
   */
  public record Dependence(SampleDependence walFsync, SampleDependence backendCommit) {}

  /** How many stalls are kept with their time. */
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
   * The other processes that may be why the disk was too slow, most bytes first. They wrote at
   * least as much to it as this run did, and did so during a stall if there was one. Empty if the
   * disk is quick enough.
   */
  public List<HostNoise.OtherWriter> neighbours() {
    boolean slow =
        verdict.reasons().stream()
            .anyMatch(reason ->
                reason.status().compareTo(Status.WARNING) >= 0 && reason.decision() != null);
    return host.otherWriters().stream()
        .filter(writer -> slow && writer.bytes() >= workload.counts().writtenBytes())
        .filter(writer -> stallCount == 0 || writer.stalls() > 0)
        .toList();
  }

  /** The longest stalls, in order of time. */
  public List<Stall> longestStalls(int most) {
    return stalls.stream()
        .sorted(Comparator.comparingLong(Stall::nanos).reversed())
        .limit(most)
        .sorted(Comparator.comparing(Stall::at))
        .toList();
  }

  /** The profile of a phase, empty when the pattern has no such part. */
  public LatencyProfile latency(Phase phase) {
    LatencyProfile profile = latency.get(phase);
    return profile == null ? LatencyProfile.empty() : profile;
  }

  /** Requires every phase in JSON, and ignores phases that a later version added. */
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
