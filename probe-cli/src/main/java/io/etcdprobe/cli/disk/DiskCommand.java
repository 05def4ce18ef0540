package io.etcdprobe.cli.disk;

import io.etcdprobe.cli.common.CommandHelp;
import io.etcdprobe.cli.common.Display;
import io.etcdprobe.cli.common.DurationText;
import io.etcdprobe.cli.common.ExitStatus;
import io.etcdprobe.cli.common.FormatOption;
import io.etcdprobe.cli.common.ProbeCommand;
import io.etcdprobe.cli.common.RateText;
import io.etcdprobe.cli.common.SizeText;
import io.etcdprobe.cli.common.StopSignals;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.common.Version;
import io.etcdprobe.cli.settings.DefaultDirectory;
import io.etcdprobe.cli.settings.TimingOptions;
import io.etcdprobe.core.common.timing.ElectionLaw;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.disk.DiskReport;
import io.etcdprobe.core.disk.WritePattern;
import io.etcdprobe.fsync.disk.DiskOptions;
import io.etcdprobe.fsync.disk.DiskRun;
import io.etcdprobe.fsync.host.facts.MemberDisks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code etcd-probe disk}, which tests whether a disk is suitable for etcd. */
@Command(
    name = "disk",
    description = {
      "Test whether a disk is fast enough for etcd.",
      "Writes as etcd does for about 15s (at most 2m), then removes its files."
    },
    footer = {
      "A LIMIT is WARNING or WARNING,CRITICAL, for example 10ms,50ms. In sizes, k, m and g are"
          + " powers of 1024, and kB, MB and GB are powers of 1000."
    },
    exitCodeList = {
      "0:OK",
      "1:WARNING: a warning limit was exceeded",
      "2:CRITICAL: a critical limit was exceeded, or the disk returned an error",
      "3:UNKNOWN: too close to call, the disk could not be tested, or a usage error"
    })
@CommandHelp(
    page = "docs/reference/disk.md",
    task = CommandHelp.Task.TEST,
    examples = {
      "sudo etcd-probe disk /mnt/new # test an unused disk",
      "sudo etcd-probe disk /var/lib/etcd # gently, if a member uses that disk",
      "etcd-probe disk --rate 500 /mnt/new # with a heavier load"
    },
    options = {"--duration", "--rate", "--output", "--format"})
public final class DiskCommand extends ProbeCommand {

  private static final int MEMBERS = 3;

  @Parameters(
      paramLabel = "DIR",
      arity = "0..1",
      description = "directory on the disk (default: etcd's data directory)")
  private @Nullable Path directory;

  @Option(
      names = "--pattern",
      paramLabel = "NAME",
      converter = PatternText.class,
      completionCandidates = PatternText.class,
      defaultValue = "etcd",
      description = {
        "how to write (default: ${DEFAULT-VALUE})",
        "etcd: WAL appends with fdatasync at a fixed rate, segment cuts, and bbolt commits",
        "fio: the well-known fio test, 22 MiB with fdatasync after each write",
        "dsync: sequential writes with O_DSYNC",
        "direct: sequential writes with O_DIRECT and O_DSYNC"
      })
  private WritePattern pattern;

  @Option(
      names = "--rate",
      paramLabel = "N|max",
      converter = RateText.class,
      description = "writes per second (default: 150 for the etcd pattern, otherwise max)")
  private @Nullable Double rate;

  @Option(
      names = "--size",
      paramLabel = "BYTES",
      converter = SizeText.class,
      description = "size of one write (default: 2300)")
  private @Nullable Long size;

  @Option(
      names = "--duration",
      paramLabel = "TIME",
      converter = DurationText.class,
      description = {
        "longest time to measure (default: 100s)",
        "The default is 50s with --full, and unlimited with --count."
      })
  private @Nullable Duration duration;

  @Option(names = "--count", paramLabel = "N", description = "measure exactly this many writes")
  private @Nullable Long count;

  @Option(names = "--full", description = "do not stop early, and prove the commit p99 too")
  private boolean full;

  @Option(
      names = "--no-burst",
      description = {
        "skip the full-speed phase",
        "That phase takes up to 10s. Without it, an IOPS limit is not detected."
      })
  private boolean noBurst;

  @Option(
      names = "--burst",
      description = {
        "keep the full-speed phase although a member uses the disk",
        "That can slow the member down for up to 10s."
      })
  private boolean burst;

  @Option(
      names = "--warmup",
      paramLabel = "TIME",
      converter = DurationText.class,
      description = "time to write before measuring (default: 1s, or 0s for the fio pattern)")
  private @Nullable Duration warmup;

  @Mixin private final TimingOptions timing = new TimingOptions();

  @Option(
      names = "--members",
      paramLabel = "N",
      description = "number of voting members (default: 3)")
  private @Nullable Integer members;

  @Mixin private final DiskLimitOptions limits = new DiskLimitOptions();

  @Mixin private final FormatOption format = FormatOption.textOrJson();

  @Mixin private final DiskFiles files = new DiskFiles();

  @Mixin private final Display display = new Display();

  @Override
  public Integer call() throws Exception {

    DiskOptions options = options();
    Stop stop = new Stop();
    try (DiskOutput output = DiskOutput.open(format.get(), files, display.style())) {
      StopSignals.handle(stop::request, () -> output.interrupted(stop.removeFiles()));
      try (DiskRun run = stop.follow(DiskRun.open(options, Version.number()))) {
        output.before(run);
        DiskReport report = run.measure(output.observer());
        String left = run.removeFiles();

        output.after(report, left);
        return ExitStatus.of(report.verdict().status());
      }
    }
  }

  /**
   * Lets a signal stop the disk run, even if the signal arrives before the {@code DiskRun} object
   * exists.
   */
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

    @Nullable String removeFiles() {
      DiskRun opened = run;
      return opened == null ? null : opened.removeFiles();
    }
  }

  private DiskOptions options() throws Exception {
    if (directory != null && directory.toString().isEmpty()) {
      throw new UsageException("DIR is empty. Pass a directory, or . for the current one.");
    }
    if (noBurst && burst) {
      throw new UsageException("--burst and --no-burst cannot be used together. Remove one.");
    }
    if (noBurst && ratePerSecond() == RateText.MAX) {
      throw new UsageException(
          "--no-burst conflicts with writing at full speed. Remove it, or set --rate.");
    }
    int bytes =
        size == null
            ? DiskOptions.DEFAULT_SIZE
            : upTo(DiskOptions.MAX_SIZE, "--size", size, " bytes", "etcd's largest request");
    long nanos = checkedDuration();
    long writes = checkedCount();
    int voters =
        members == null
            ? MEMBERS
            : upTo(
                ElectionLaw.MAX_MEMBERS,
                "--members",
                members,
                "",
                "the largest recommended cluster");
    limits.bounds(ElectionTiming.DEFAULT);
    if (timing.complete()) {
      timing.or(ElectionTiming.DEFAULT);
    }
    ElectionTiming ofMember = null;
    Path target = directory;
    boolean live = false;
    DefaultDirectory found =
        target == null
            ? defaultDirectory()
            : DefaultDirectory.insteadOf(target, environment().machine().finder());
    if (found != null && target != null && deniesWrites(found.path())) {
      throw new UsageException(
          "%s does not exist yet, and this user can't write to %s. Run with sudo."
              .formatted(target, found.path()));
    }
    if (found != null) {
      environment().err().println(found.reason());
      target = found.path();
      live = found.live();
      ofMember = found.timing();
    }
    ElectionTiming used = timing.or(ofMember == null ? ElectionTiming.DEFAULT : ofMember);
    return new DiskOptions(
        Objects.requireNonNull(target),
        pattern,
        ratePerSecond(),
        bytes,
        nanos,
        enoughNanos(nanos),
        writes,
        warmup().toNanos(),
        full || count != null || pattern == WritePattern.FIO,
        used,
        voters,
        limits.bounds(used),
        bursts(target, live),
        files.savesResult());
  }

  /** Returns whether the run has a full-speed phase. */
  private boolean bursts(Path target, boolean live) {
    return !noBurst
        && ratePerSecond() != RateText.MAX
        && (burst || !(live || MemberDisks.SYSTEM.inUse(target)));
  }

  private DefaultDirectory defaultDirectory() {
    String mounted = environment().variables().getOrDefault("SIDECAR_PROBE_DIR", "");
    return mounted.startsWith("/")
        ? DefaultDirectory.inPod(Path.of(mounted))
        : DefaultDirectory.find(environment().machine().finder());
  }

  private static boolean deniesWrites(Path directory) throws IOException {
    return !Files.isWritable(directory) && !Files.getFileStore(directory).isReadOnly();
  }

  /**
   * Returns the warm-up time. The fio pattern has none by default, because it writes its file only
   * once and a warm-up would leave little to measure.
   */
  private Duration warmup() {
    return warmup != null
        ? warmup
        : pattern == WritePattern.FIO ? Duration.ZERO : DiskOptions.WARM_UP;
  }

  private double ratePerSecond() {
    return rate != null
        ? rate
        : pattern == WritePattern.ETCD ? DiskOptions.DEFAULT_RATE : RateText.MAX;
  }

  /**
   * Checks that an option's value is between 1 and the maximum, and returns the value.
   *
   * @param unit the unit of the value with a leading space, or empty
   * @param meaning an explanation of the maximum, for the error message
   */
  private static int upTo(int max, String option, long given, String unit, String meaning)
      throws UsageException {
    if (given < 1 || given > max) {
      throw new UsageException(
          option + " must be between 1 and " + max + unit + " (" + meaning + ").");
    }
    return (int) given;
  }

  /**
   * Returns how long the run lasts if the disk can no longer pass the test. Otherwise the run may
   * continue after this time.
   *
   * <p>With an explicit {@code --duration}, returns that whole duration. The run then ends early
   * only if the verdict is certain.
   */
  private long enoughNanos(long durationNanos) {
    return duration == null ? Math.min(durationNanos, DiskOptions.ENOUGH.toNanos()) : durationNanos;
  }

  private long checkedDuration() throws UsageException {
    if (duration == null) {
      return count != null
          ? 0
          : full ? DiskOptions.ENOUGH.toNanos() : DiskOptions.DURATION.toNanos();
    }
    if (duration.isZero()) {
      throw new UsageException("--duration must be more than 0, for example 60s.");
    }
    return duration.toNanos();
  }

  private long checkedCount() throws UsageException {
    if (count == null) {
      return 0;
    }
    if (full) {
      throw new UsageException("--full has no effect with --count. Remove one of them.");
    }
    if (count < 1) {
      throw new UsageException("--count must be 1 or more.");
    }
    return count;
  }
}
