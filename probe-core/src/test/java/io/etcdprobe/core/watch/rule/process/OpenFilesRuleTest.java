package io.etcdprobe.core.watch.rule.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.watch.judge.Samples;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OpenFilesRuleTest {

  /**
   * With a limit of 1024 open files, etcd accepts only 874 connections, which is 85% of the limit.
   */
  @ParameterizedTest
  @CsvSource({"699, 1024,", "700, 1024, WARNING", "874, 1024, CRITICAL", "874, 65536,", "9, NaN,"})
  void subtractsDescriptorsThatEtcdReservesFromTheOpenFileLimit(
      double open, double limit, @Nullable Severity expected) {
    Samples member =
        Samples.leader()
            .value(EtcdMetric.DESCRIPTORS, open)
            .value(EtcdMetric.DESCRIPTOR_LIMIT, limit)
            .healthy(10);

    assertThat(Samples.judge(Samples.cluster(member)))
        .extracting(suspicion -> suspicion.cause() + " " + suspicion.severity())
        .isEqualTo(expected == null ? List.of() : List.of("OPEN_FILES " + expected));
  }
}
