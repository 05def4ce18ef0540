package io.etcdprobe.core.watch.rule.process;

import static io.etcdprobe.core.watch.judge.Samples.cluster;
import static io.etcdprobe.core.watch.judge.Samples.leader;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.testing.Steps;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class VersionRuleTest {

  @ParameterizedTest
  @CsvSource({
    "3.4.23,true",
    "3.4.30,true",
    "3.4.31,false",
    "3.5.12,true",
    "3.5.13,false",
    "3.5.9-rc.1,true",
    "3.6.0,false",
    "3.3.1,false",
    "nonsense,false",
    "3.4.999999999999,false"
  })
  void recognizesVersionsThatWronglyRevokeLeasesAfterDiskStall(String version, boolean defective) {
    assertThat(VersionRule.revokesLeases(version)).isEqualTo(defective);
  }

  @ParameterizedTest
  @CsvSource({
    "3.4.23, can revoke live leases, Update all members to 3.4.31 or later",
    "3.5.9, can revoke live leases, Update all members to 3.5.26 or later",
    "3.5.25, an upgrade from etcd 3.5.25 to 3.6, Update all members to 3.5.26 or later"
  })
  void namesTheEtcdBugAndTheVersionThatFixesIt(String version, String text, String advice) {
    List<Suspicion> suspicions =
        new VersionRule().suspect(Facts.of(cluster(leader().version(version).healthy(5))));

    assertThat(suspicions).hasSize(1);
    assertThat(suspicions.getFirst().text()).contains(text);
    assertThat(Steps.flat(suspicions.getFirst().advice())).startsWith(advice);
  }

  @ParameterizedTest
  @ValueSource(strings = {"3.4.31", "3.5.26", "3.6.0", "3.7.1"})
  void reportsNothingForFixedVersions(String version) {
    assertThat(new VersionRule().suspect(Facts.of(cluster(leader().version(version).healthy(5)))))
        .isEmpty();
  }
}
