package io.etcdprobe.core.watch.rule.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.judge.Samples;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.sidecar.HostReading;
import java.util.List;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;

/** Tests the forecast from the seconds that a check takes. */
class FillingVolumeTest {

  private static List<Suspicion> judge(long sizeMb, int seconds, IntUnaryOperator freeMb) {
    Samples member = Samples.leader();
    for (int second = 0; second < seconds; second++) {
      long free = (long) freeMb.applyAsInt(second) << 20;
      member
          .machine(
              new HostReading(
                  new HostReading.Volume(sizeMb << 20, free, null, false, List.of()),
                  4,
                  null,
                  null,
                  new HostReading.Pressure(null, null, null),
                  null))
          .healthy(1);
    }
    return Samples.judge(Samples.cluster(member));
  }

  @Test
  void warnsIfANearlyFullVolumeFillsSteadily() {
    assertThat(judge(3000, 8, second -> 230 - 2 * second))
        .singleElement()
        .matches(each -> each.cause() == Cause.DISK_FULL && each.severity() == Severity.WARNING)
        .matches(each -> Measure.SECONDS_UNTIL_FULL.isIn(each.evidence()));
  }

  @Test
  void warnsOfAProgramThatWritesInBursts() {
    assertThat(judge(3000, 20, second -> 230 - 10 * (second / 5))).hasSize(1);
  }

  @Test
  void acceptsOneNewWalSegment() {
    assertThat(judge(3000, 8, second -> second < 4 ? 290 : 226)).isEmpty();
  }

  @Test
  void acceptsADownloadOnAVolumeWithRoom() {
    assertThat(judge(50_000, 20, second -> 9000 - 50 * second)).isEmpty();
  }
}
