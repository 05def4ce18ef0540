package io.etcdprobe.cli.canstop;

import io.etcdprobe.cli.common.DurationText;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.gate.HoldTerms;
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
      description = {
        "keep the hold for this long, or until --release",
        "From 30s to 1d. Without this option, the hold ends when the member is back, or after 5m."
      })
  private @Nullable Duration time;

  @Option(names = "--no-hold", description = "only ask, and do not block stops of other members")
  private boolean none;

  @Option(names = "--release", description = "end this machine's hold now")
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
    if (none && (release || time != null)) {
      throw new UsageException(
          "--no-hold and %s cannot be used together. Remove one."
              .formatted(release ? "--release" : "--hold"));
    }
    if (time != null && (time.compareTo(MIN_HOLD) < 0 || time.compareTo(MAX_HOLD) > 0)) {
      throw new UsageException("--hold must be between 30s and 1d.");
    }
    if (holder != null && holder.isBlank()) {
      throw new UsageException("--holder is empty. Pass a name.");
    }
  }

  /** Returns the hold that a yes takes, or null for none. */
  @Nullable HoldTerms terms() {
    return time != null ? HoldTerms.of(time) : none ? null : HoldTerms.DEFAULT;
  }

  /** Returns whether the user asked for a hold with --hold. */
  boolean chosen() {
    return time != null;
  }

  boolean release() {
    return release;
  }

  String holder() {
    return holder == null ? Holds.hostName() : OneLine.brief(holder);
  }
}
