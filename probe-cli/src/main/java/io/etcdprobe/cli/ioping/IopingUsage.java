package io.etcdprobe.cli.ioping;

import io.etcdprobe.cli.common.CommandHelp;
import io.etcdprobe.cli.ioping.IopingArguments.Flag;
import io.etcdprobe.cli.ioping.IopingArguments.Section;
import io.etcdprobe.cli.usage.Help;
import java.util.Objects;

/** Builds the help text of {@code ioping -h}. */
final class IopingUsage {

  /** The ioping version whose flags and output this command reproduces. */
  static final String IOPING_VERSION = "1.3";

  /** The column where a flag's description starts. */
  private static final int HELP_COLUMN = 29;

  private IopingUsage() {}

  static String text() {
    return """
    Usage: etcd-probe ioping [options...] directory|file|device
           etcd-probe ioping -h | -v

    Time single disk requests, with the options and output of ioping 1.3.

    Request options:
    %s
    Count, size and rate:
    %s
    Output options:
    %s
    Options that ioping does not have:
    %s
    Times take the suffix ns, us, ms, s (the default), m or h. Sizes take k, m, g, t
    (powers of 1024), sector or page. Counts take k, m, g or t (powers of 1000).
    Fractions such as 1/3 are allowed.

    Exit status: 0 success, 1 usage error, 2 the target cannot be used, 3 a request
    failed, 4 interrupted twice. With --verdict: 0 no request was slow, 1 only
    warm-up requests were slow, 2 others were slow, 3 failed or inconclusive.

    %s\
    """
        .formatted(
            lines(Section.REQUEST),
            lines(Section.AMOUNT),
            lines(Section.OUTPUT),
            lines(Section.OWN),
            Help.pageLine(
                Objects.requireNonNull(IopingHelp.class.getAnnotation(CommandHelp.class))));
  }

  private static String lines(Section section) {
    StringBuilder lines = new StringBuilder();
    for (Flag flag : Flag.in(section)) {
      String spelling = "  " + flag.spelling() + " ";
      lines
          .append(spelling)
          .repeat(' ', Math.max(0, HELP_COLUMN - spelling.length()))
          .append(flag.help().replace("\n", "\n" + " ".repeat(HELP_COLUMN)))
          .append('\n');
    }
    return lines.toString();
  }
}
