package io.etcdprobe.core.watch.rule.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.judge.Samples;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.core.watch.sidecar.TableReading;
import io.etcdprobe.core.watch.sidecar.TableReading.Kind;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KernelTablesTest {

  private static List<Suspicion> judge(int seconds, IntFunction<TableReading> table) {
    HostReading host =
        new HostReading(
            new HostReading.Volume(100L << 30, 90L << 30, null, false, List.of()),
            4,
            null,
            null,
            new HostReading.Pressure(null, null, null),
            null);
    Samples member = Samples.leader();
    for (int second = 0; second < seconds; second++) {
      member.machine(host.withTables(List.of(table.apply(second)))).healthy(1);
    }
    return Samples.judge(Samples.cluster(member));
  }

  /** The limit is 1000. The counter starts at 500, because old refusals must not count. */
  @ParameterizedTest
  @CsvSource({
    "CONNTRACK,    899,  0,",
    "CONNTRACK,    899,  5,",
    "CONNTRACK,    900,  0, WARNING",
    "CONNTRACK,   1000,  0, WARNING",
    "CONNTRACK,   1000,  5, CRITICAL",
    "CONNTRACK,   1000,   , CRITICAL",
    "NEIGHBORS,   3000,  0,",
    "NEIGHBORS,   1000,  5, CRITICAL",
    "TCP_MEMORY,  1001,   , CRITICAL",
    "FILES,        950,   , WARNING",
    "PROCESS_IDS,  990,   , CRITICAL"
  })
  void isCriticalOnlyIfTheKernelRefusesEntries(
      Kind kind, long used, @Nullable Long perSecond, @Nullable Severity expected) {
    assertThat(
            judge(
                10,
                second ->
                    new TableReading(
                        kind, used, 1000, perSecond == null ? null : 500 + perSecond * second)))
        .extracting(each -> each.cause() + " " + each.severity())
        .isEqualTo(expected == null ? List.of() : List.of("KERNEL_TABLE " + expected));
  }

  @Test
  void forecastsATableThatGrowsSteadily() {
    assertThat(judge(100, second -> new TableReading(Kind.CONNTRACK, 510 + 2L * second, 1000, 0L)))
        .singleElement()
        .matches(each -> each.cause() == Cause.KERNEL_TABLE && each.severity() == Severity.WARNING)
        .matches(each -> Measure.SECONDS_UNTIL_FULL.isIn(each.evidence()) && !each.measured());
  }

  @Test
  void endsWhenTheLimitIsRaised() {
    assertThat(
            judge(
                10,
                second ->
                    new TableReading(
                        Kind.CONNTRACK, 1000, second < 9 ? 1000 : 2000, (long) second)))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "CONNTRACK, 512, net.netfilter.nf_conntrack_max=262144",
    "CONNTRACK, 262144, net.netfilter.nf_conntrack_max=524288",
    "NEIGHBORS, 1024, net.ipv4.neigh.default.gc_thresh2=4096",
    "TCP_MEMORY, 100, net.ipv4.tcp_mem=98304 131072 196608",
    "PROCESS_IDS, 32768, kernel.pid_max=4194304"
  })
  void raisesTheLimit(Kind kind, long limit, String setting) {
    assertThat(new TableReading(kind, limit, limit, null).steps().getFirst().command())
        .containsSubsequence("sysctl", "-w", setting, "|", "tee");
  }
}
