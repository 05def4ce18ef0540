package io.etcdprobe.export.text.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.check.CheckReport;
import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.watch.pod.PodReadings;
import io.etcdprobe.core.watch.pod.PodState;
import io.etcdprobe.testing.RecordBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PodTextTest {

  private static CheckReport check(
      Status measured, boolean singleNode, boolean ephemeral, String... nodes) {
    List<PodState> pods =
        Stream.of(nodes)
            .map(node ->
                RecordBuilder.of(PodState.class)
                    .with("node", node)
                    .with("phase", PodState.Phase.READY)
                    .with("volume", new PodState.Volume(ephemeral, "", "gp2", 0))
                    .build())
            .toList();
    CheckReport report =
        new CheckReport(
            Tool.version("1"),
            Instant.EPOCH,
            measured,
            "measured",
            "",
            List.of(),
            "",
            List.of(),
            null,
            null);
    PodReadings readings =
        new PodReadings(
            "shop",
            "etcd",
            pods,
            Map.of(),
            Map.of(),
            singleNode,
            List.of(),
            "",
            List.of(),
            0,
            Map.of(),
            List.of(),
            "");
    return PodText.addTo(report, report.with(readings), readings);
  }

  @Test
  void warnsAboutAMajorityOnOneNodeUnlessThereIsNoOther() {
    CheckReport shared = check(Status.OK, false, false, "a", "b", "a");

    assertThat(shared.status()).isEqualTo(Status.WARNING);
    assertThat(shared.headline()).contains("shares one node");
    assertThat(shared.items().getLast().text()).contains("2 run on a", "storage class gp2");
    assertThat(check(Status.OK, true, false, "a", "a", "a").status()).isEqualTo(Status.OK);
    assertThat(check(Status.OK, false, false, "a", "a", "b", "b", "c").status())
        .isEqualTo(Status.OK);
  }

  @Test
  void warnsAboutDataOnAnEmptyDir() {
    CheckReport report = check(Status.OK, false, true, "a");

    assertThat(report.status()).isEqualTo(Status.WARNING);
    assertThat(report.headline()).contains("not on a persistent volume");
  }

  @Test
  void keepsTheHeadlineOfADoubt() {
    assertThat(check(Status.UNKNOWN, false, true, "a", "a", "a").headline()).isEqualTo("measured");
  }
}
