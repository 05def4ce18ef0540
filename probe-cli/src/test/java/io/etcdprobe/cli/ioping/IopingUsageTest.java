package io.etcdprobe.cli.ioping;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.cli.ioping.IopingArguments.Flag;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the help text and documentation of each {@code etcd-probe ioping} flag. */
class IopingUsageTest {

  @ParameterizedTest
  @EnumSource(Flag.class)
  void describesEveryFlagOnce(Flag flag) {
    assertThat(
            IopingUsage.text()
                .lines()
                .filter(line -> line.startsWith("  " + flag.spelling() + " "))
                .map(line -> line.substring(29)))
        .containsExactly(flag.help().lines().findFirst().orElse(""));
  }

  @Test
  void alignsFlagsInColumnsUnderHeadings() {
    assertThat(IopingUsage.text())
        .contains(
            """

            Request options:
              -A, -async                 use asynchronous I/O (io_submit)
            """,
            """
              -k, -keep                  keep and reuse ioping.tmp in the directory

            Count, size and rate:
              -a, -warmup <count>        initial requests to ignore (default: 1)
            """,
            """
              -I, -time [format]         print timestamps (strftime format, such as -I%T)
            """,
            """
              -P, -print-interval <time> print raw statistics every <time>
            """,
            """

            Options that ioping does not have:
              --percentiles              add p50, p90, p99 and p99.9 to the output
              --histogram                print the latency distribution
              --hdr FILE                 write an HdrHistogram log, one line per second
            """,
            """
              --from-intended            measure each request from its scheduled start,
                                         and catch up after late requests
            """,
            "\n\nTimes take the suffix ns, us, ms, s (the default), m or h.")
        .endsWith("3 failed or inconclusive.\n\nDocumentation: docs/reference/ioping.md\n");
  }

  @Test
  void listsMatchesForAmbiguousOptionInSameOrderAsOriginalIoping() {
    assertThat(IopingPair.ours(List.of("-w=", "target")).err())
        .contains(
            "option '-w=' is ambiguous; possibilities: '-write' '-work-size' '-work-offset'"
                + " '-work-time' '-warmup'");
  }
}
