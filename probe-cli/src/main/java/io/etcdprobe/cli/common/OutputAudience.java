package io.etcdprobe.cli.common;

import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.export.monitor.CheckResult;
import io.etcdprobe.export.monitor.MonitorLine;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;

/**
 * The reader of a command's output. A person or a script reads standard error as well. A monitoring
 * system takes the first line for the result, whatever it contains, and Icinga reads both streams
 * as one. So a monitoring system gets one line on standard output, even of a failure.
 *
 * @param format what it wants to read
 */
public record OutputAudience(Format format) {

  /**
   * How long a command may measure for node-problem-detector. That ends it after 5 s; the rest is
   * for the start and the end on a busy node.
   */
  public static final Duration HURRY = Duration.ofSeconds(3);

  private static final String OPTION = "--format";

  /**
   * Whoever reads the format that the arguments ask for. They may be what is wrong, so they are not
   * parsed.
   */
  public static OutputAudience of(List<String> arguments) {
    String wanted = "";
    for (int i = 0; i < arguments.size(); i++) {
      String word = arguments.get(i);
      if (word.startsWith(OPTION + "=")) {
        wanted = word.substring(OPTION.length() + 1);
      } else if (word.equals(OPTION) && i + 1 < arguments.size()) {
        wanted = arguments.get(i + 1);
      }
    }
    for (Format format : Format.values()) {
      if (format.name().equalsIgnoreCase(wanted)) {
        return new OutputAudience(format);
      }
    }
    return new OutputAudience(Format.text);
  }

  /** Whether it is a monitoring system. */
  public boolean monitors() {
    return switch (format) {
      case text, json -> false;
      case nagios, npd -> true;
    };
  }

  /** Prints in one line why there is no result. */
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

  /** The exit status as it is understood. */
  public int status(int status) {
    if (format != Format.npd) {
      return status;
    }
    // Node-problem-detector calls 1 a problem, and everything above unknown.
    return switch (status) {
      case ExitStatus.OK -> 0;
      case ExitStatus.WARNING, ExitStatus.CRITICAL -> 1;
      default -> 2;
    };
  }

  /**
   * Refuses a run for which nobody would wait.
   *
   * @param planned how long it measures
   * @param instead what to give instead
   * @throws UsageException if node-problem-detector reads it, and it takes longer than {@link
   *     #HURRY}
   */
  public void checkTime(Duration planned, String instead) throws UsageException {
    if (format == Format.npd && planned.compareTo(HURRY) > 0) {
      throw new UsageException(
          "--format npd must finish within 5s, but this run takes %ss. %s"
              .formatted(planned.toSeconds(), instead));
    }
  }
}
