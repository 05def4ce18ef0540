package io.etcdprobe.cli.canstop;

import io.etcdprobe.cli.common.DurationText;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.core.common.text.OneLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for the permission that only one caller can hold at a time. */
final class HoldOptions {

  /** Shorter than the restart of a member. */
  private static final Duration SHORTEST = Duration.ofSeconds(30);

  private static final Duration LONGEST = Duration.ofDays(1);
  private static final Path HOST_NAME = Path.of("/proc/sys/kernel/hostname");

  @Option(
      names = "--hold",
      paramLabel = "TIME",
      converter = DurationText.class,
      description =
          "after a yes, refuse stops of all other members for this time (30s to 1d), or until"
              + " --release")
  private @Nullable Duration time;

  @Option(names = "--release", description = "release the hold, once the member is back")
  private boolean release;

  @Option(
      names = "--holder",
      paramLabel = "NAME",
      description = "name that other callers see (default: this host's)")
  private @Nullable String holder;

  void check() throws UsageException {
    if (release && time != null) {
      throw new UsageException("--hold and --release exclude each other; leave out one");
    }
    if (time != null && (time.compareTo(SHORTEST) < 0 || time.compareTo(LONGEST) > 0)) {
      throw new UsageException("--hold: give 30s to 1d");
    }
    if (holder != null && holder.isBlank()) {
      throw new UsageException("--holder is empty; give a name");
    }
  }

  /** How long to hold it; null for not at all. */
  @Nullable Duration time() {
    return time;
  }

  boolean release() {
    return release;
  }

  String holder() {
    try {
      return OneLine.brief(holder == null ? Files.readString(HOST_NAME).strip() : holder);
    } catch (IOException unknown) {
      return "unknown host";
    }
  }
}
