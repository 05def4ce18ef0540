package io.etcdprobe.core.watch.rule.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.judge.Samples;
import io.etcdprobe.core.watch.sidecar.Bond;
import io.etcdprobe.core.watch.sidecar.PeerReading;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BondRuleTest {

  @ParameterizedTest
  @CsvSource({"2, 0,", "1, 0,", "2, 1, WARNING", "4, 1, INFO", "2, 2,"})
  void warnsWhenOneLinkIsLeft(int links, int down, @Nullable Severity expected) {
    Bond bond = new Bond("bond0", links, List.of("eth0", "eth1").subList(0, down));
    Samples member =
        Samples.leader()
            .healthy(10)
            .peers(new PeerReading(true, List.of(), List.of(), null, bond, false));

    assertThat(Samples.judge(Samples.cluster(member)))
        .extracting(each -> each.cause() + " " + each.severity())
        .isEqualTo(expected == null ? List.of() : List.of("BOND_DEGRADED " + expected));
  }
}
