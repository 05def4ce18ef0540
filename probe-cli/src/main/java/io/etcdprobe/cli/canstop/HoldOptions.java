package io.etcdprobe.cli.canstop;

import io.etcdprobe.cli.common.DurationText;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.gate.Holds;
import io.etcdprobe.core.common.text.OneLine;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The options for the hold, a cluster-wide lock that lets only one caller stop a member at a time.
 */
final class HoldOptions {

  /**
   * The shortest time that --hold accepts for the lock. A shorter lock would be useless, because
   * restarting a member takes longer than this.
   */
  private static final Duration MIN_HOLD = Duration.ofSeconds(30);

  private static final Duration MAX_HOLD = Duration.ofDays(1);

  @Option(
      names = "--hold",
      paramLabel = "TIME",
      converter = DurationText.class,
      description = {"if safe, block stops of other members for this long", "From 30s to 1d."})
  private @Nullable Duration time;

  @Option(names = "--release", description = "end the hold when the member is back")
  private boolean release;

  @Option(
      names = "--holder",
      paramLabel = "NAME",
      description = "name that other callers see (default: the host name)")
  private @Nullable String holder;

  void check() throws UsageException {
    if (release && time != null) {
      throw new UsageException("--hold and --release cannot be used together. Remove one.");
    }
    if (time != null && (time.compareTo(MIN_HOLD) < 0 || time.compareTo(MAX_HOLD) > 0)) {
      throw new UsageException("--hold must be between 30s and 1d.");
    }
    if (holder != null && holder.isBlank()) {
      throw new UsageException("--holder is empty. Pass a name.");
    }
  }

  /**
   * Returns the value of --hold, or null if it was not given. The value says how long to keep the
   * cluster-wide lock for stopping a member.
   */
  @Nullable Duration time() {
    return time;
  }

  boolean release() {
    return release;
  }

  String holder() {
    return holder == null ? Holds.hostName() : OneLine.brief(holder);
  }
}
