package io.etcdprobe.core.disk.compare;

import static java.util.stream.Collectors.joining;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.latency.Phase;
import io.etcdprobe.core.common.stall.StallOrigin;
import io.etcdprobe.core.disk.DiskReport;
import io.etcdprobe.core.disk.TargetFacts;
import io.etcdprobe.core.disk.TargetWarning;
import io.etcdprobe.core.disk.WorkloadFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Checks that every pair of runs can be compared, and collects notes on how each run differs from
 * the first.
 */
final class Comparability {

  /**
   * Two runs can be compared only if their write rates and write sizes differ by at most this
   * factor. A disk may behave differently under twice the load.
   */
  private static final double MAX_LOAD_RATIO = 2;

  /** Loads that differ by less than this ratio count as equal. */
  private static final double SAME_LOAD_RATIO = 1.1;

  /**
   * A run counts as much longer than another run if it is this many times as long. It can then show
   * effects that the shorter run misses.
   */
  private static final double MUCH_LONGER = 4;

  /** The minimum number of host pauses that can explain a difference between two runs. */
  private static final int HOST_STALLS = 3;

  private static final Set<String> CPU_WARNINGS =
      Set.of(TargetWarning.CPU_CONTENTION, TargetWarning.CPU_LIMIT);

  private final List<String> names;
  private final List<DiskReport> runs;
  private final List<String> notes = new ArrayList<>();

  private Comparability(List<String> names, List<DiskReport> runs) {
    this.names = names;
    this.runs = runs;
  }

  /**
   * Returns the caveats for a comparison, one sentence each.
   *
   * @throws IncomparableException if the runs cannot be compared meaningfully
   */
  static List<String> notes(List<String> names, List<DiskReport> reports)
      throws IncomparableException {
    Comparability runs = new Comparability(names, reports);
    for (int run = 0; run < names.size(); run++) {
      runs.requireSamples(run);
      for (int earlier = 0; earlier < run; earlier++) {
        runs.requireOther(earlier, run);
        runs.requireSameLoad(earlier, run);
      }
    }
    runs.noteBusyHosts();
    for (int run = 0; run < names.size(); run++) {
      runs.noteEnd(run);
      runs.noteOwnLimit(run);
      if (run > 0) {
        runs.noteLoad(run);
        runs.noteLength(run);
        runs.noteFileSystem(run);
      }
    }
    return List.copyOf(runs.notes);
  }

  private void requireSamples(int run) throws IncomparableException {
    DiskReport report = runs.get(run);
    if (report.latency(Phase.WAL_FSYNC).isEmpty() || report.workload().measuredNanos() <= 0) {
      throw new IncomparableException(
          names.get(run) + " has no samples. Run etcd-probe disk again.");
    }
  }

  private void requireOther(int one, int other) throws IncomparableException {
    DiskReport first = runs.get(one);
    DiskReport second = runs.get(other);
    if (first.start().equals(second.start())
        && first.workload().equals(second.workload())
        && first.target().equals(second.target())) {
      throw new IncomparableException(
          names.get(one)
              + (names.get(one).equals(names.get(other))
                  ? " is given twice"
                  : " and " + names.get(other) + " are the same run")
              + ". Pass the results of different runs.");
    }
  }

  private void requireSameLoad(int first, int second) throws IncomparableException {
    WorkloadFacts one = runs.get(first).workload();
    WorkloadFacts other = runs.get(second).workload();
    String difference =
        one.pattern() != other.pattern()
            ? "--pattern " + one.pattern().key() + " and " + other.pattern().key()
            : ratio(perSecond(one), perSecond(other)) > MAX_LOAD_RATIO
                ? "--rate " + rate(one) + " and " + rate(other)
                : ratio(one.sizeBytes(), other.sizeBytes()) > MAX_LOAD_RATIO
                    ? "--size " + one.sizeBytes() + " and " + other.sizeBytes()
                    : "";
    if (!difference.isEmpty()) {
      throw new IncomparableException(
          names.get(first)
              + " and "
              + names.get(second)
              + " cannot be compared: they were measured with "
              + difference
              + ". Measure both with the same options.");
    }
  }

  private void noteLoad(int run) {
    WorkloadFacts one = runs.getFirst().workload();
    WorkloadFacts other = runs.get(run).workload();
    if (ratio(perSecond(one), perSecond(other)) > SAME_LOAD_RATIO) {
      differ(run, "a --rate of " + rate(one), rate(other), "the load");
    }
    if (ratio(one.sizeBytes(), other.sizeBytes()) > SAME_LOAD_RATIO) {
      differ(run, "a --size of " + one.sizeBytes(), "" + other.sizeBytes(), "the load");
    }
    if (!one.timing().equals(other.timing())) {
      notes.add(
          names.get(run)
              + " used a different heartbeat interval or election timeout than "
              + names.getFirst()
              + ", so their verdicts use different limits for stalls");
    }
  }

  /**
   * Adds a note if one run is much shorter than the other. No note is added if the shorter run
   * stopped early because its verdict was already certain.
   */
  private void noteLength(int run) {
    WorkloadFacts one = runs.getFirst().workload();
    WorkloadFacts other = runs.get(run).workload();
    WorkloadFacts shorter = one.measuredNanos() < other.measuredNanos() ? one : other;
    if (ratio(one.measuredNanos(), other.measuredNanos()) > MUCH_LONGER && !shorter.decided()) {
      notes.add(
          names.get(run)
              + " measured for "
              + LatencyText.of(other.measuredNanos())
              + ", "
              + names.getFirst()
              + " for "
              + LatencyText.of(one.measuredNanos())
              + ", so only the longer run can show burst credits running out");
    }
  }

  private void noteEnd(int run) {
    if (runs.get(run).workload().interrupted()) {
      notes.add(
          names.get(run)
              + " was interrupted after "
              + LatencyText.of(runs.get(run).workload().measuredNanos()));
    }
  }

  private void noteOwnLimit(int run) {
    if (runs.get(run).warnings().stream()
        .anyMatch(each -> each.code().equals(TargetWarning.IO_LIMIT))) {
      notes.add(names.get(run) + " was measured with an I/O limit, which may have slowed it down");
    }
  }

  private void noteFileSystem(int run) {
    TargetFacts one = runs.getFirst().target();
    TargetFacts other = runs.get(run).target();
    if (!one.fileSystem().equals(other.fileSystem())) {
      differ(run, one.fileSystem(), other.fileSystem(), "the file system");
      return;
    }
    String only = without(one, other);
    String otherOnly = without(other, one);
    if (!only.equals(otherOnly)) {
      differ(run, "the mount options " + only, otherOnly, "these options");
    }
  }

  private static String without(TargetFacts one, TargetFacts other) {
    TreeSet<String> options = new TreeSet<>(one.mountOptions());
    other.mountOptions().forEach(options::remove);
    return options.isEmpty() ? "none of these" : String.join(",", options);
  }

  private void differ(int run, String first, String other, String cause) {
    notes.add(
        names.getFirst()
            + " was measured with "
            + first
            + ", "
            + names.get(run)
            + " with "
            + other
            + ", so part of the difference may come from "
            + cause);
  }

  /**
   * Adds a single note for all runs with busy CPUs, because a node that is busy in one run is
   * usually busy in all.
   */
  private void noteBusyHosts() {
    String busy =
        IntStream.range(0, runs.size())
            .filter(run -> isBusy(runs.get(run)))
            .mapToObj(names::get)
            .collect(joining(", "));
    if (!busy.isEmpty()) {
      notes.add("the CPUs were busy during " + busy + ", which added to the latencies");
    }
  }

  /**
   * Returns whether busy CPUs added to the latencies of a run, or the host paused several times.
   */
  private static boolean isBusy(DiskReport run) {
    return run.host().highSteal()
        || run.warnings().stream().anyMatch(warning -> CPU_WARNINGS.contains(warning.code()))
        || run.stalls().stream().filter(stall -> stall.origin() == StallOrigin.HOST).count()
            >= HOST_STALLS;
  }

  /** Returns the larger value divided by the smaller one, which is infinite if exactly one is 0. */
  private static double ratio(double one, double other) {
    return one == other ? 1 : Math.max(one, other) / Math.min(one, other);
  }

  /** Returns the target rate of a run, or 0 for back-to-back writes. */
  private static double perSecond(WorkloadFacts load) {
    return load.ratePerSecond() == null ? 0 : load.ratePerSecond();
  }

  private static String rate(WorkloadFacts load) {
    return load.ratePerSecond() == null ? "max" : LatencyText.significant(load.ratePerSecond());
  }
}
