package io.etcdprobe.cli.disk;

import io.etcdprobe.cli.common.DurationText;
import io.etcdprobe.cli.common.LimitsOption;
import io.etcdprobe.cli.common.RateText;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.disk.DiskBounds;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The command-line options that override the disk thresholds. */
final class DiskLimitOptions {

  @Option(
      names = "--max-fsync-p99",
      paramLabel = "LIMIT",
      description = "p99 of WAL fsync (default: 10ms,50ms)")
  private @Nullable String fsyncLimits;

  @Option(
      names = "--max-commit-p99",
      paramLabel = "LIMIT",
      description = "p99 of bbolt commits (default: 25ms,100ms)")
  private @Nullable String commitLimits;

  @Option(
      names = "--min-iops",
      paramLabel = "LIMIT",
      description = "sequential durable writes per second (default: 500,50)")
  private @Nullable String iopsLimits;

  @Option(
      names = "--max-stall",
      paramLabel = "LIMIT",
      description = {
        "longest stall (default: 100ms,900ms)",
        "The default follows the heartbeat interval and the election timeout."
      })
  private @Nullable String stallLimits;

  /**
   * Returns the thresholds, using defaults for options that are not set.
   *
   * @throws UsageException if a threshold is invalid
   */
  DiskBounds bounds(ElectionTiming timing) throws UsageException {
    DiskBounds defaults = DiskBounds.defaults(timing);
    ToDoubleFunction<String> nanos = text -> new DurationText().convert(text).toNanos();
    ToDoubleFunction<String> perSecond = text -> new RateText().convert(text);
    return new DiskBounds(
        LimitsOption.read("--max-fsync-p99", fsyncLimits, defaults.walFsyncP99(), nanos, true),
        LimitsOption.read(
            "--max-commit-p99", commitLimits, defaults.backendCommitP99(), nanos, true),
        LimitsOption.read("--min-iops", iopsLimits, defaults.sequentialIops(), perSecond, false),
        LimitsOption.read("--max-stall", stallLimits, defaults.stall(), nanos, true));
  }
}
