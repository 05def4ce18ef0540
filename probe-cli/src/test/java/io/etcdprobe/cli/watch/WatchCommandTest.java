package io.etcdprobe.cli.watch;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.etcdprobe.core.finding.UnwatchedMember;
import io.etcdprobe.core.finding.UnwatchedMember.Kind;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.finding.WatchStatus;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When the last report of {@code watch --once} is a verdict. */
class WatchCommandTest {

  @Test
  void shouldNotSayOkWhileAnAddedVoterHasNotStarted() {
    assertThatThrownBy(
            () -> WatchCommand.checkComplete(report(WatchStatus.OK, Kind.NEVER_STARTED, false)))
        .hasMessage("no verdict: m4 was added and has not started yet; give a longer --for");
  }

  @ParameterizedTest
  @CsvSource({"OK, NEVER_STARTED, true", "OK, NOT_GIVEN, false", "WARNING, NEVER_STARTED, false"})
  void shouldGiveTheVerdictOtherwise(WatchStatus status, Kind kind, boolean learner) {
    assertThatCode(() -> WatchCommand.checkComplete(report(status, kind, learner)))
        .doesNotThrowAnyException();
  }

  @Test
  void doesNotSayOkBeforeATestWriteHasFinished() {
    WatchReport unwritten = report(WatchStatus.OK, Kind.NOT_GIVEN, false);

    assertThatThrownBy(() -> WatchCommand.checkWritten(unwritten, true))
        .hasMessageContaining("no test write has finished yet");
    assertThatCode(() -> WatchCommand.checkWritten(unwritten, false)).doesNotThrowAnyException();
  }

  private static WatchReport report(WatchStatus status, Kind kind, boolean learner) {
    return new WatchReport(
        Instant.EPOCH,
        status,
        new WatchReport.Cluster("c", 2, "m1", 4, 0, 3, 0),
        List.of(),
        List.of(new UnwatchedMember("m4", "4", learner, kind, "it is not watched")),
        List.of(),
        null,
        null);
  }
}
