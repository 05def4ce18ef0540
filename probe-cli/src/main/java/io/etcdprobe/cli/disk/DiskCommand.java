package io.etcdprobe.cli.disk;

import io.etcdprobe.cli.common.Deadline;
import io.etcdprobe.cli.common.DurationText;
import io.etcdprobe.cli.common.ExitStatus;
import io.etcdprobe.cli.common.Format;
import io.etcdprobe.cli.common.OutputAudience;
import io.etcdprobe.cli.common.ProbeCommand;
import io.etcdprobe.cli.common.RateText;
import io.etcdprobe.cli.common.SizeText;
import io.etcdprobe.cli.common.StopSignals;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.common.Version;
import io.etcdprobe.cli.settings.TimingOptions;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.timing.ElectionLaw;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.disk.Burst;
import io.etcdprobe.core.disk.CopiedLoad;
import io.etcdprobe.core.disk.DiskReport;
import io.etcdprobe.core.disk.WritePattern;
import io.etcdprobe.core.finding.WatchStatus;
import io.etcdprobe.export.monitor.CheckResult;
import io.etcdprobe.fsync.disk.DiskOptions;
import io.etcdprobe.fsync.disk.DiskRun;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** {@code etcd-probe disk}: may etcd live on this disk? */
@Command(
    name = "disk",
    description = {
      "Measures the disk under DIR: writes to it as etcd would, and gives a verdict.",
      "",
      "Writes only new files in a new directory, and always removes them.",
      ""
    },
    footer = {
      "",
      "Durations carry a unit (250ms, 8s, 5m, 2h), sizes may (512, 4k, 64MiB; k, m and g are powers"
          + " of 1024, kB, MB and GB of 1000). A limit is SOFT or SOFT,HARD: beyond the soft one is"
          + " a warning, beyond the hard one a failure."
    },
    exitCodeList = {
      "0:pass",
      "1:warning: beyond a soft limit",
      "2:fail: beyond a hard limit, or the disk answered with an error",
      "3:inconclusive, wrong usage, or it could not be measured"
    })
public final class DiskCommand extends ProbeCommand {

  private static final double ETCD_RATE = 150;
  private static final int SIZE = 2300;
  private static final int MEMBERS = 3;

  /** Decides also where one or two commits were slow. */
  private static final Duration DURATION = Duration.ofSeconds(100);

  /** With the warm-up and the burst it makes a minute. */
  private static final Duration ENOUGH = Duration.ofSeconds(50);

  @Spec private CommandSpec command;

  @Parameters(
      paramLabel = "DIR",
      defaultValue = ".",
      arity = "0..1",
      description = "directory on the disk etcd will use (default: the current one)")
  private Path directory;

  @Option(
      names = "--pattern",
      paramLabel = "NAME",
      converter = PatternText.class,
      defaultValue = "etcd",
      description = {
        "how to write (default: ${DEFAULT-VALUE})",
        "etcd    paced WAL appends and fdatasync, segment cuts, bbolt commits beside them",
        "fio     the well-known fio recipe: 22 MiB back to back, fdatasync after each write",
        "dsync   sequential writes with O_DSYNC",
        "direct  sequential writes with O_DIRECT and O_DSYNC"
      })
  private WritePattern pattern;

  @Option(
      names = "--rate",
      paramLabel = "N|max",
      converter = RateText.class,
      description =
          "writes per second, open loop, or max (default: 150 for etcd, max for the others)")
  private @Nullable Double rate;

  @Option(
      names = "--size",
      paramLabel = "BYTES",
      converter = SizeText.class,
      description = "payload of one write (default: 2300, or that of --like)")
  private @Nullable Long size;

  @Mixin private final LikeOptions like = new LikeOptions();

  @Option(
      names = "--duration",
      paramLabel = "TIME",
      converter = DurationText.class,
      description =
          "how long to measure at most (default: 100s, 50s with --full, no limit with --count)")
  private @Nullable Duration duration;

  @Option(
      names = "--count",
      paramLabel = "N",
      description = "measure exactly this many writes (default: no limit)")
  private @Nullable Long count;

  @Option(
      names = "--full",
      description =
          "measure for the whole --duration; without it the run ends when the verdict is certain")
  private boolean full;

  @Option(
      names = "--no-burst",
      description =
          "no writes back to back (10s at most), which disturb a member on the same disk; then a"
              + " cap on writes is not detected, and a good disk takes longer to pass")
  private boolean noBurst;

  @Option(
      names = "--warmup",
      paramLabel = "TIME",
      converter = DurationText.class,
      description =
          "how long to write before measuring (default: 2s; for fio 0s, as it writes its file only"
              + " once)")
  private @Nullable Duration warmup;

  @Mixin
  private final TimingOptions timing =
      new TimingOptions("the cluster's NAME (default: that of --like, else DEFAULT)");

  @Option(
      names = "--members",
      paramLabel = "N",
      description =
          "voting members of the cluster, for the forecast (default: that of --like, else 3)")
  private @Nullable Integer members;

  @Mixin private final DiskLimitOptions limits = new DiskLimitOptions();

  @Option(
      names = "--format",
      paramLabel = Format.NAMES,
      defaultValue = "text",
      description = "what to print (default: ${DEFAULT-VALUE})")
  private Format format;

  @Mixin private final DiskFiles files = new DiskFiles();

  @Option(names = "--no-color", description = "no colours (as with NO_COLOR set)")
  private boolean noColor;

  @Override
  public Integer call() throws Exception {
    if (format == Format.npd) {
      hurry();
    }
    DiskOptions options = options();
    Stop stop = new Stop();
    try (Deadline deadline = Deadline.start(format, stop::request, () -> stop.known(options));
        DiskOutput output = DiskOutput.open(format, files, noColor)) {
      StopSignals.handle(stop::request, () -> output.interrupted(stop.removeFiles()));
      try (DiskRun run = stop.follow(DiskRun.open(options, Version.number()))) {
        output.before(run);
        DiskReport report = run.measure(output.observer());
        String left = run.removeFiles();
        deadline.answer(ExitStatus.of(report.verdict().status()));
        output.after(report, left);
        return ExitStatus.of(report.verdict().status());
      }
    }
  }

  /** Lets a signal stop the run, even a signal that comes before the run is open. */
  private static final class Stop {
    private @Nullable DiskRun run;
    private boolean requested;

    synchronized DiskRun follow(DiskRun opened) {
      run = opened;
      if (requested) {
        opened.stop();
      }
      return opened;
    }

    synchronized void request() {
      requested = true;
      if (run != null) {
        run.stop();
      }
    }

    /** What is known of a disk that has not let the run end. */
    synchronized CheckResult known(DiskOptions options) {
      DiskRun opened = run;
      long hangs = opened == null ? 0 : opened.underWayNanos();
      if (hangs < options.bounds().stall().hard()) {
        return Deadline.nothing("the disk hangs or the machine is busy");
      }
      String text = "a write has hung for " + LatencyText.of(hangs) + " in " + options.directory();
      return new CheckResult(WatchStatus.CRITICAL, text, text, List.of());
    }

    @Nullable String removeFiles() {
      DiskRun opened = run;
      return opened == null ? null : opened.removeFiles();
    }
  }

  /**
   * Fits into the time that node-problem-detector gives, where the user does not choose otherwise.
   * It is too short for enough of bbolt's commits, so only writes are judged.
   */
  private void hurry() throws UsageException {
    ParseResult given = command.commandLine().getParseResult();
    pattern = given.hasMatchedOption("--pattern") ? pattern : WritePattern.DSYNC;
    warmup = warmup == null && pattern != WritePattern.FIO ? Duration.ofMillis(500) : warmup;
    duration = duration == null ? Duration.ofMillis(2500) : duration;
    new OutputAudience(format)
        .checkTime(
            like.readingTime().plus(warmup()).plus(duration).plus(burst()),
            "give less --duration and --warmup, and no --like");
  }

  private DiskOptions options() throws Exception {
    if (directory.toString().isEmpty()) {
      throw new UsageException("DIR is empty; give a directory, or . for the current one");
    }
    like.check(rate != null, pattern);
    if (noBurst && ratePerSecond() == RateText.MAX) {
      throw new UsageException(
          "--no-burst: this run writes back to back all the time; leave it out, or give a --rate");
    }
    int bytes =
        size == null
            ? SIZE
            : upTo(
                DiskOptions.MAX_SIZE, "--size", size, " bytes", "the largest request etcd takes");
    long nanos = checkedDuration();
    long writes = checkedCount();
    int voters =
        members == null
            ? 0
            : upTo(
                ElectionLaw.MOST_MEMBERS,
                "--members",
                members,
                "",
                "the largest cluster that etcd advises");
    limits.bounds(ElectionTiming.DEFAULT);
    if (timing.complete()) {
      timing.or(ElectionTiming.DEFAULT);
    }
    CopiedLoad copied = like.read();
    ElectionTiming ofMember = copied == null ? null : copied.timing();
    ElectionTiming used = timing.or(ofMember == null ? ElectionTiming.DEFAULT : ofMember);
    return new DiskOptions(
        directory,
        pattern,
        copied != null ? copied.ratePerSecond() : ratePerSecond(),
        copied != null && size == null ? copied.sizeBytes(SIZE, DiskOptions.MAX_SIZE) : bytes,
        nanos,
        enoughNanos(nanos),
        writes,
        warmup().toNanos(),
        full || count != null || pattern == WritePattern.FIO,
        used,
        voters != 0
            ? voters
            : copied != null && copied.voters() != null
                ? Math.min(copied.voters(), ElectionLaw.MOST_MEMBERS)
                : MEMBERS,
        limits.bounds(used),
        copied,
        !noBurst && ratePerSecond() != RateText.MAX);
  }

  /** fio's file is written only once, so a warm-up would leave little of it to measure. */
  private Duration warmup() {
    return warmup != null
        ? warmup
        : pattern == WritePattern.FIO ? Duration.ZERO : Duration.ofSeconds(2);
  }

  /** The longest burst after a run of {@link #duration}. */
  private Duration burst() {
    return noBurst || duration == null || ratePerSecond() == RateText.MAX
        ? Duration.ZERO
        : Duration.ofNanos(Burst.mostNanos(duration.toNanos()));
  }

  private double ratePerSecond() {
    return rate != null ? rate : pattern == WritePattern.ETCD ? ETCD_RATE : RateText.MAX;
  }

  /**
   * @param unit of the number, with a space before it, or empty
   * @param meaning of the largest one
   */
  private static int upTo(int most, String option, long given, String unit, String meaning)
      throws UsageException {
    if (given < 1 || given > most) {
      throw new UsageException(
          option + ": " + given + unit + " is not between 1 and " + most + ", " + meaning);
    }
    return (int) given;
  }

  /** Whoever gives a duration gets it, unless the verdict is certain earlier. */
  private long enoughNanos(long durationNanos) {
    return duration == null ? Math.min(durationNanos, ENOUGH.toNanos()) : durationNanos;
  }

  private long checkedDuration() throws UsageException {
    if (duration == null) {
      return count != null ? 0 : full ? ENOUGH.toNanos() : DURATION.toNanos();
    }
    if (duration.isZero()) {
      throw new UsageException("--duration: 0 measures nothing; give for example 60s");
    }
    return duration.toNanos();
  }

  private long checkedCount() throws UsageException {
    if (count == null) {
      return 0;
    }
    if (full) {
      throw new UsageException(
          "--full and --count: --count measures that many writes anyway; give one of the two");
    }
    if (count < 1) {
      throw new UsageException("--count: " + count + " measures nothing; give 1 or more");
    }
    return count;
  }
}
