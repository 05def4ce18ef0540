package io.etcdprobe.cli.check;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.UnwatchedMember;
import io.etcdprobe.core.finding.UnwatchedMember.Kind;
import io.etcdprobe.core.finding.WatchReport;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when the {@code check} command has collected enough data to give a verdict. */
class ClusterCheckTest {

  @Test
  void givesNoOkVerdictUntilANewVotingMemberHasStarted() {
    assertThatThrownBy(
            () -> ClusterCheck.requireComplete(report(Status.OK, Kind.NEVER_STARTED, false)))
        .hasMessage(
            "no verdict, because m4 was added and has not started yet. Use a longer --duration");
  }

  @ParameterizedTest
  @CsvSource({"OK, NEVER_STARTED, true", "OK, NOT_GIVEN, false", "WARNING, NEVER_STARTED, false"})
  void givesVerdictIfUnwatchedMemberIsALearnerOrNotRequestedOrStatusIsWarning(
      Status status, Kind kind, boolean learner) {
    assertThatCode(() -> ClusterCheck.requireComplete(report(status, kind, learner)))
        .doesNotThrowAnyException();
  }

  @Test
  void refusesToReportOkBeforeATestWriteHasFinished() {
    WatchReport unwritten = report(Status.OK, Kind.NOT_GIVEN, false);

    assertThatThrownBy(() -> ClusterCheck.requireWritten(unwritten, true))
        .hasMessageContaining("no test write has finished yet");
    assertThatCode(() -> ClusterCheck.requireWritten(unwritten, false)).doesNotThrowAnyException();
  }

  private static WatchReport report(Status status, Kind kind, boolean learner) {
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
