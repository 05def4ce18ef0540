package io.etcdprobe.cli.common;

import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.export.monitor.CheckResult;
import io.etcdprobe.export.monitor.MonitorLine;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Adapts errors and exit statuses to the reader of a command's output. That reader is a person, a
 * script or a monitoring system.
 *
 * <p>People and scripts also read standard error. A monitoring system treats the first line as the
 * result, and Icinga merges standard output and standard error. So a monitoring system gets exactly
 * one line on standard output, even for a failure.
 *
 * @param format the output format that was requested
 */
public record OutputAudience(Format format) {

  /**
   * The longest measurement allowed for node-problem-detector, which kills a check after 5s. The
   * remaining time is for startup and exit on a busy node.
   */
  public static final Duration NPD_MAX_DURATION = Duration.ofSeconds(3);

  private static final Pattern OPTION =
      Pattern.compile(" (?:(?:--format|--write-out|--output)[= ]|-[wo][= ]?)((?i)nagios|npd) ");

  /**
   * Returns the audience for the errors of a command line. It searches the arguments for a
   * monitoring format instead of parsing them, because they may be invalid.
   */
  public static OutputAudience of(List<String> arguments) {
    Matcher option = OPTION.matcher(" " + String.join(" ", arguments) + " ");
    return new OutputAudience(
        option.find() ? Format.valueOf(option.group(1).toLowerCase(Locale.ROOT)) : Format.text);
  }

  /** Returns whether the output is for a monitoring system. */
  public boolean monitors() {
    return switch (format) {
      case text, json -> false;
      case nagios, npd -> true;
    };
  }

  /** Prints a one-line error that explains why there is no result. */
  public void fail(String message, PrintStream out, PrintStream err) {
    String line = OneLine.of(message);
    switch (format) {
      case text, json -> err.println("etcd-probe: " + line);
      case nagios -> MonitorLine.plugin(CheckResult.unknown(line), out);
      case npd -> MonitorLine.brief(CheckResult.unknown(line), out);
    }
    if (monitors() && out.checkError()) {
      err.println("etcd-probe: " + line);
    }
  }

  /**
   * Converts an exit status to the value that the calling monitoring system expects. Only
   * node-problem-detector needs different values.
   */
  public int status(int status) {
    if (format != Format.npd) {
      return status;
    }
    // node-problem-detector treats 1 as a problem and any higher status as unknown.
    return switch (status) {
      case ExitStatus.OK -> 0;
      case ExitStatus.WARNING, ExitStatus.CRITICAL -> 1;
      default -> 2;
    };
  }

  /**
   * Rejects a run that would exceed the time limit of node-problem-detector.
   *
   * @param planned the planned measurement time
   * @param instead advice on which options to use instead
   * @throws UsageException if the format is npd and the run takes longer than {@link
   *     #NPD_MAX_DURATION}
   */
  public void checkTime(Duration planned, String instead) throws UsageException {
    if (format == Format.npd && planned.compareTo(NPD_MAX_DURATION) > 0) {
      throw new UsageException(
          "--format npd must finish within 5s, but this run takes %ss. %s"
              .formatted(planned.toSeconds(), instead));
    }
  }
}
