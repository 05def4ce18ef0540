package io.etcdprobe.export.text.disk;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.latency.Phase;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.stall.Stall;
import io.etcdprobe.core.common.stall.StallOrigin;
import io.etcdprobe.core.common.stall.StallReason;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.common.storage.LayerSteps;
import io.etcdprobe.core.common.storage.StorageStack;
import io.etcdprobe.core.common.storage.TargetWarning;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.timing.ClientDeadlines;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.disk.Bottleneck;
import io.etcdprobe.core.disk.Bound;
import io.etcdprobe.core.disk.DiskReport;
import io.etcdprobe.core.disk.HostNoise;
import io.etcdprobe.core.disk.Reason;
import io.etcdprobe.core.disk.WritePattern;
import io.etcdprobe.core.disk.forecast.Forecast;
import io.etcdprobe.core.finding.Remedies;
import io.etcdprobe.export.text.CommandText;
import io.etcdprobe.export.text.Quantity;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Explains the impact of a disk result on a cluster and recommends the next step. */
public final class DiskAdvice {

  /**
   * If the median latency reaches this value, the disk is slow all the time, and longer etcd
   * timeouts do not help. The value is 10ms, which is etcd's limit for the p99.
   */
  private static final long SLOW_MEDIAN_NANOS = 10_000_000;

  private final DiskReport report;

  /** The reason that decided the verdict. */
  private final Reason main;

  private DiskAdvice(DiskReport report) {
    this.report = report;
    this.main = report.verdict().reasons().getFirst();
  }

  /** Returns the impact on etcd clients, or an empty string if no problem was found. */
  public static String impact(DiskReport report) {
    return report.verdict().reasons().isEmpty() ? "" : new DiskAdvice(report).impact();
  }

  private String impact() {
    Reason.Decision decision = main.decision();
    if (main.status() == Status.OK || main.status() == Status.UNKNOWN) {
      return "";
    }
    if (decision == null) {
      return main.bound() == Bound.IO_ERROR ? "etcd exits when a write fails." : "";
    }
    String latency = LatencyText.of(decision.measured());
    Forecast forecast = report.forecast();
    return switch (main.bound()) {
      case STALL ->
          ClientDeadlines.stallImpact(
              (long) decision.measured(),
              report.workload().timing(),
              forecast == null ? 3 : forecast.members());
      case WAL_FSYNC_P99 ->
          "Every Kubernetes API write waits for fsync, and on this node "
              + (report.latency(Phase.WAL_FSYNC).supports(0.99)
                  ? "1 in 100 takes " + latency + " or more."
                  : "one took " + latency + ".")
              + size();
      case BACKEND_COMMIT_P99 ->
          "etcd applies no writes during a commit, so API requests can pause for "
              + latency
              + "."
              + size();
      case SEQUENTIAL_IOPS ->
          "API writes queue up under load, such as during a rollout or a mass restart." + size();
      case IO_ERROR, TARGET -> "";
    };
  }

  /**
   * Says which cluster a steadily slow disk is enough for, by the examples of etcd's hardware
   * guide.
   */
  private String size() {
    Double rate = report.workload().ratePerSecond();
    if (report.bottleneck() == null
        || report.besideBusyCpus()
        || rate == null
        || rate != DiskCommandText.DEFAULT_RATE) {
      return "";
    }
    return main.status() == Status.CRITICAL
        ? " It is too slow for any production cluster."
        : main.bound() == Bound.SEQUENTIAL_IOPS
            ? " It is enough for a small cluster of about 50 nodes."
            : " It misses etcd's limits even at the load of a small cluster of about 50 nodes.";
  }

  /**
   * Returns what the user should do next. If something other than the disk explains the latency,
   * the advice is to fix that cause instead of replacing the disk.
   */
  public static List<Step> next(DiskReport report) {
    if (report.verdict().reasons().isEmpty()) {
      return List.of();
    }
    DiskAdvice advice = new DiskAdvice(report);
    return Step.concat(advice.next(), advice.credits());
  }

  private List<Step> credits() {
    boolean idle = report.backToBack() != null && report.workload().ratePerSecond() != null;
    return idle && advice(TargetWarning.CREDITS).isPresent()
        ? again(
            "To use up all credits, while no etcd runs on this disk",
            "--full",
            "--rate=max",
            "--duration=1h")
        : List.of();
  }

  private List<Step> next() {
    if (main.status() == Status.OK) {
      return confirm();
    }
    return switch (main.bound()) {
      case IO_ERROR -> advice(TargetWarning.LAYER).orElse(List.of(LayerSteps.FIND_FAILED_DEVICE));
      case TARGET -> fixTarget();
      case STALL, WAL_FSYNC_P99, BACKEND_COMMIT_P99, SEQUENTIAL_IOPS ->
          otherCause()
              .map(this::afterBottleneck)
              .map(this::thenAgain)
              .orElseGet(this::aboutTheDisk);
    };
  }

  /** Removing another cause does not lift a measured cap. */
  private List<Step> afterBottleneck(List<Step> other) {
    return report.bottleneck() != null && report.besideBusyCpus()
        ? Step.concat(List.of(Step.of(fix())), other)
        : other;
  }

  private List<Step> confirm() {
    return report.workload().pattern() == WritePattern.FIO
            || report.workload().measuredNanos() >= ForecastText.MIN_NANOS
        ? List.of()
        : again(
            "A short run misses rare stalls and the end of burst credits. To look for stalls,"
                + " measure for longer",
            "--full",
            "--duration=10m");
  }

  private List<Step> fixTarget() {
    return thenAgain(
        report.warnings().stream()
            .filter(TargetWarning::judged)
            .limit(1)
            .map(TargetWarning::advice)
            .filter(advice -> !advice.isEmpty())
            .findFirst()
            .orElse(List.of(Step.of("Use another volume."))));
  }

  /**
   * Returns advice if the slowness has a cause outside the disk, such as a CPU limit or writes by
   * another process. A better disk would not help in that case.
   */
  private Optional<List<Step>> otherCause() {
    boolean stalled = main.bound() == Bound.STALL && main.status() != Status.UNKNOWN;
    if (!stalled && !main.slow()) {
      return Optional.empty();
    }
    StallReason reason = report.reason();
    WaitReason kind = reason == null ? WaitReason.DISK : reason.kind();
    return switch (kind) {
      case DISK -> suspectedCause(stalled);
      case DEVICE, BUSY_DEVICE ->
          neighbor().or(() -> advice(TargetWarning.RAID)).or(() -> advice(TargetWarning.SNAPSHOT));
      // A CPU reservation for etcd would not help the next run.
      case CPU_WAIT -> advice(TargetWarning.CPU_CONTENTION).or(() -> suspectedCause(stalled));
      default -> Optional.ofNullable(reason).map(found -> Remedies.here(found));
    };
  }

  /** Returns the advice for a run whose samples gave no specific reason. */
  private Optional<List<Step>> suspectedCause(boolean stalled) {
    if (stalled && longestStall().filter(stall -> stall.origin() == StallOrigin.HOST).isPresent()) {
      return Optional.of(
          List.of(
              Step.of(
                  "Give this machine dedicated CPUs and enough memory, or move etcd to a less busy"
                      + " host.")));
    }
    return advice(TargetWarning.CPU_LIMIT)
        .filter(limit -> main.status() == Status.UNKNOWN)
        .or(() -> advice(TargetWarning.IO_LIMIT))
        .or(() -> advice(TargetWarning.CPU_CONTENTION).filter(busy -> !stalled))
        .or(this::neighbor)
        .or(() -> advice(TargetWarning.RAID))
        .or(() -> advice(TargetWarning.SNAPSHOT));
  }

  private Optional<List<Step>> advice(String code) {
    return report.warnings().stream()
        .filter(warning -> warning.code().equals(code))
        .map(TargetWarning::advice)
        .findFirst();
  }

  private Optional<Stall> longestStall() {
    return report.stalls().stream()
        .filter(stall -> stall.origin() != StallOrigin.PROBE)
        .max(Comparator.comparingLong(Stall::nanos));
  }

  private Optional<List<Step>> neighbor() {
    List<HostNoise.OtherWriter> writers = report.neighbours();
    if (writers.isEmpty()) {
      return Optional.empty();
    }
    HostNoise.OtherWriter writer = writers.getFirst();
    return Optional.of(
        List.of(
            Step.of(
                "Stop "
                    + writer.command()
                    + " (pid "
                    + writer.pid()
                    + ") or move it to another disk. It wrote "
                    + Quantity.bytes(writer.bytes())
                    + " here during the run.")));
  }

  private List<Step> aboutTheDisk() {
    if (main.status() == Status.UNKNOWN) {
      return measureLonger();
    }
    List<Step> steps = thenAgain(List.of(Step.of(fix())));
    return main.status() == Status.CRITICAL ? Step.concat(steps, timing()) : steps;
  }

  private String fix() {
    Bottleneck found = report.bottleneck();
    StorageStack stack = report.target().stack();
    if (stack != null
        && stack.remote().isPresent()
        && (found == null || found.kind() == Bottleneck.Kind.SLOW_FLUSH)) {
      return LayerSteps.CHECK_TARGET.text();
    }
    if (found == null) {
      return main.bound() == Bound.STALL
              && report.latency(Phase.WAL_FSYNC).quantileNanos(0.5) < SLOW_MEDIAN_NANOS
          ? "The disk is fast between stalls. Ask what pauses it, such as snapshots, other tenants"
              + " or a worn SSD, or use another disk."
          : "Give etcd a faster disk that nothing else writes to, such as a local SSD.";
    }
    return switch (found.kind()) {
      case IOPS_CAP ->
          "Raise the IOPS of the volume and the VM to " + needed(found, 1000) + " or more.";
      case THROUGHPUT_CAP ->
          "Raise the throughput of the volume and the VM to "
              + Quantity.bytes(needed(found, 10_000_000))
              + "/s or more.";
      case SLOW_FLUSH ->
          "Use an SSD with power-loss protection, or a controller with a protected write cache.";
      case LATENCY -> "Use a volume type with a lower write latency, or a local SSD.";
    };
  }

  /** Scales a cap to the write rate that the run asked for, adds half, and rounds it up. */
  private long needed(Bottleneck cap, long unit) {
    double factor =
        report.verdict().reasons().stream()
            .filter(reason -> reason.bound() == Bound.SEQUENTIAL_IOPS)
            .flatMap(reason -> Stream.ofNullable(reason.decision()))
            .mapToDouble(rate -> rate.limits().soft() / Math.max(1, rate.measured()))
            .reduce(1, Math::max);
    return unit * (long) Math.ceil(1.5 * factor * cap.value() / unit);
  }

  /**
   * Suggests a longer heartbeat interval and election timeout as a temporary workaround. Suggests
   * this only if the disk is fast between its stalls.
   */
  private List<Step> timing() {
    Forecast forecast = report.forecast();
    ElectionTiming advised = forecast == null ? null : forecast.advice().timing();
    if (advised == null
        || advised.equals(report.workload().timing())
        || main.bound() != Bound.STALL
        || report.latency(Phase.WAL_FSYNC).quantileNanos(0.5) >= SLOW_MEDIAN_NANOS) {
      return List.of();
    }
    return List.of(
        CommandText.flagsStep(
            "Until then, these etcd flags on all members avoid elections", advised));
  }

  private List<Step> measureLonger() {
    Reason.Decision decision = main.decision();
    if (decision != null && !decision.decidable()) {
      return thenAgain(
          List.of(Step.of("A longer run won't settle this, so give etcd a faster disk.")));
    }
    if (decision == null || decision.runLongerNanos() == null) {
      return again("Measure again, and let the run finish");
    }
    if (main.bound() == Bound.SEQUENTIAL_IOPS) {
      return again(
          "Measure the write rate for longer",
          "--rate=max",
          "--duration=" + roundedUp(decision.runLongerNanos()));
    }
    long nanos = decision.runLongerNanos();
    for (Reason other : report.verdict().reasons()) {
      Long needed = other.decision() == null ? null : other.decision().runLongerNanos();
      nanos =
          needed == null || other.bound() == Bound.SEQUENTIAL_IOPS
              ? nanos
              : Math.max(nanos, needed);
    }
    return again("Measure for longer", "--duration=" + roundedUp(nanos));
  }

  private static String roundedUp(long nanos) {
    long seconds = Math.ceilDiv(nanos, 1_000_000_000L);
    if (seconds <= 120) {
      return Math.ceilDiv(seconds, 10) * 10 + "s";
    }
    long minutes = Math.ceilDiv(seconds, 60);
    return minutes <= 120 ? minutes + "m" : Math.ceilDiv(minutes, 60) + "h";
  }

  private List<Step> thenAgain(List<Step> steps) {
    return Step.concat(steps, again("Then measure again"));
  }

  private List<Step> again(String text, String... options) {
    return List.of(DiskCommandText.again(report, options).step(text));
  }
}
