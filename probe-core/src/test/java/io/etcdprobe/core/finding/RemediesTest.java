package io.etcdprobe.core.finding;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.text.Step;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class RemediesTest {

  @Test
  void advisesAgainstTheLoadThatAPeerNamedWithoutACommandFromItsWords() {
    Contributor load =
        new Contributor(
            Contributor.Use.DISK_WRITES, "dd", 7, null, "main", "batch/job", 3e7, 1.0, null, null);
    Finding told =
        new Finding(
            "m3",
            Cause.DISK_SLOW,
            Severity.WARNING,
            Instant.EPOCH,
            "",
            null,
            List.of(),
            List.of(),
            null,
            null,
            LoadSource.of(List.of(load)));

    List<Step> steps = Remedies.usual(told);

    assertThat(steps).doesNotContainAnyElementsOf(Cause.DISK_SLOW.advice("m3"));
    assertThat(steps.getFirst().text()).contains("batch/job");
    assertThat(steps).noneMatch(step -> step.command().contains("job"));
  }

  @Test
  void doesNotAdviseADiskTestWhileAWriteHangs() {
    List<Evidence> hang = List.of(new Evidence(Measure.HANGING_SECONDS, 8, "etcd"));
    Finding told =
        new Finding("m3", Cause.DISK_STALL, Severity.CRITICAL, Instant.EPOCH, "", hang, List.of());

    assertThat(Remedies.usual(told))
        .isNotEmpty()
        .noneMatch(step -> step.command().contains("disk"));
  }
}
