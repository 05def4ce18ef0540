package io.etcdprobe.core.watch.rule.process;

import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.text.HostCommand;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.RaftReading;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.rule.Rule;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reports clock skew between members, and jumps of the probe's own clock. etcd itself does not need
 * synchronized clocks. But they matter for certificates, for lease times on clients and for log
 * analysis. etcd warns at a difference of 1s or more (rafthttp/probing_status.go).
 *
 * <p>A response contains the member's time in whole seconds. The member read its clock at some
 * point between the request and the response. So one response gives the clock offset only to within
 * slightly over a second. Many responses, at different points within a second, narrow this down to
 * about the round-trip time.
 *
 * <p>Each member's clock is compared with the median of all members' clocks. So a wrong clock on
 * the probe causes no finding.
 */
public final class ClockRule implements Rule {

  /** The clock offset at which etcd logs a warning (rafthttp/probing_status.go). */
  private static final double APART_SECONDS = 1;

  /**
   * The lowest and highest possible offset between a member's clock and the probe's clock, in
   * seconds.
   */
  private record Bounds(double least, double most) {
    double middle() {
      return (least + most) / 2;
    }
  }

  @Override
  public List<Suspicion> suspect(Facts facts) {
    ClusterWindow cluster = facts.window();
    List<Suspicion> suspicions = new ArrayList<>();
    if (Math.abs(cluster.clockStepNanos()) >= Lookback.SECOND) {
      suspicions.add(ownStep(cluster.clockStepNanos()));
      // The probe's own clock jumped, so times from before and after the jump cannot be compared.
      return suspicions;
    }
    Map<String, Bounds> clocks = new LinkedHashMap<>();
    for (MemberWindow member : cluster.members()) {
      Bounds bounds = bounds(member, cluster);
      if (bounds != null) {
        clocks.put(member.name(), bounds);
      }
    }
    if (clocks.size() < 2) {
      return suspicions;
    }
    double[] middles = clocks.values().stream().mapToDouble(Bounds::middle).sorted().toArray();
    // If there are only two member clocks, the clock that is closer to the probe's clock counts as
    // correct.
    double right =
        middles.length == 2
            ? (Math.abs(middles[0]) <= Math.abs(middles[1]) ? middles[0] : middles[1])
            : middles[middles.length / 2];
    clocks.forEach((member, bounds) -> {
      double apart =
          bounds.least() > right ? bounds.least() - right : Math.min(0, bounds.most() - right);
      if (Math.abs(apart) >= APART_SECONDS) {
        suspicions.add(wrong(member, apart));
      }
    });
    return suspicions;
  }

  /**
   * Returns the lowest and highest possible offset of a member's clock, or null if unknown. The
   * member's time comes from its metrics responses. A sidecar rarely reads the metrics of other
   * members, so the Raft state responses are used as a fallback.
   */
  private static @Nullable Bounds bounds(MemberWindow member, ClusterWindow cluster) {
    Bounds bounds = bounds(member.metrics(), MetricsReading::serverSeconds, cluster);
    return bounds != null ? bounds : bounds(member.raft(), RaftReading::serverSeconds, cluster);
  }

  private static <T> @Nullable Bounds bounds(
      List<ReadResult<T>> results, Function<T, @Nullable Long> clock, ClusterWindow cluster) {
    double least = Double.NEGATIVE_INFINITY;
    double most = Double.POSITIVE_INFINITY;
    int answers = 0;
    for (ReadResult<T> outcome :
        Lookback.within(results, cluster.nowNanos(), Thresholds.LONG_WINDOW_NANOS)) {
      T reading = outcome.answer();
      Long seconds = reading == null ? null : clock.apply(reading);
      if (seconds == null) {
        continue;
      }
      answers++;
      least = Math.max(least, seconds - wall(outcome.endNanos(), cluster));
      most = Math.min(most, seconds + 1 - wall(outcome.startNanos(), cluster));
    }
    // If the clock was adjusted during the window, no single offset fits all responses.
    return answers < Thresholds.ENOUGH_SAMPLES || least > most ? null : new Bounds(least, most);
  }

  private static double wall(long nanos, ClusterWindow cluster) {
    return (cluster.now().toEpochMilli() - (cluster.nowNanos() - nanos) / 1e6) / 1e3;
  }

  private static Suspicion wrong(String member, double apart) {
    return Suspicion.of(
            member,
            Cause.CLOCK,
            Math.abs(apart) >= Thresholds.CLOCK_OFFSET_SECONDS ? Severity.WARNING : Severity.INFO)
        .text(
            "its clock is at least "
                + ValueText.seconds(Math.abs(apart))
                + (apart > 0 ? " ahead of" : " behind")
                + " the other members")
        .evidence("clock_difference_seconds", apart, "HTTP Date header")
        .after(Thresholds.SUSTAINED_NANOS);
  }

  private static Suspicion ownStep(long nanos) {
    return Suspicion.of(Finding.CLUSTER, Cause.CLOCK, Severity.INFO)
        .text(
            "the clock of etcd-probe's machine jumped %s by %s%s"
                .formatted(
                    nanos > 0 ? "forward" : "back",
                    ValueText.nanos(Math.abs((double) nanos)),
                    nanos > 0 ? ", or the machine was suspended" : ""))
        .evidence("clock_step_seconds", nanos / 1e9, "clock_gettime")
        .advice(
            Step.run(
                "Unless a time service has just corrected that clock, turn one on",
                HostCommand.TIME_SYNC));
  }
}
