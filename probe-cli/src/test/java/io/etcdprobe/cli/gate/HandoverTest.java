package io.etcdprobe.cli.gate;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.availability.ServingState;
import io.etcdprobe.core.canstop.StopAnswer;
import io.etcdprobe.core.canstop.StopPurpose;
import io.etcdprobe.core.canstop.StopReason;
import io.etcdprobe.core.canstop.StopVerdict;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.export.text.canstop.StopText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests {@code can-stop --move-leader} with fake cluster reports. */
class HandoverTest {

  private static final Duration WAIT = Duration.ofSeconds(40);

  private final ScriptedReports reports = new ScriptedReports();
  private final List<String> requests = new ArrayList<>();
  private @Nullable ReadError error;
  private long movedAt = Long.MAX_VALUE / 2;

  /** Makes the fake reports show the new leader 1s after the leadership is moved. */
  @BeforeEach
  void script() {
    reports.leader = time -> time < movedAt + 1000 ? "1" : "2";
    reports.handover =
        new Handover((leader, target) -> {
          requests.add(leader + " " + target);
          movedAt = error == null ? reports.millis : movedAt;
          return error;
        });
  }

  private String ask(String member, Duration wait) throws Exception {
    return StopText.line(reports.gate(member).await(wait));
  }

  @Test
  void allowsStoppingOldLeaderThreeSecondsAfterNewLeaderIsSeen() throws Exception {
    StopAnswer answer = reports.gate("m1").await(Duration.ZERO);

    assertThat(answer.allowed()).isTrue();
    assertThat(answer.reasons())
        .extracting(StopReason::text)
        .contains("the leadership was moved to m2")
        .doesNotContain("it is the leader");
    assertThat(requests).containsExactly("http://m1:2379 2");
    assertThat(reports.millis).isEqualTo(movedAt + 4000);
  }

  @Test
  void doesNotMoveLeadershipWhenTheMemberToStopIsAFollower() throws Exception {
    assertThat(ask("m2", Duration.ZERO)).startsWith("yes");
    assertThat(requests).isEmpty();
  }

  @Test
  void doesNotMoveLeadershipWhenStopIsUnsafe() throws Exception {
    reports.third = time -> ServingState.DOWN;

    assertThat(ask("m1", WAIT)).startsWith("no");
    assertThat(requests).isEmpty();
  }

  @Test
  void doesNotMoveLeadershipWhenVerdictIsUnknown() throws Exception {
    reports.thirdReadAt = time -> 0;

    assertThat(ask("m1", Duration.ZERO)).startsWith("unknown");
    assertThat(requests).isEmpty();
  }

  @Test
  void waitsUntilMemberCanSafelyStopBeforeMovingLeadership() throws Exception {
    reports.third = time -> time < 10_000 ? ServingState.DOWN : ServingState.SERVING;

    assertThat(ask("m1", WAIT)).startsWith("yes");
    assertThat(movedAt).isEqualTo(13_000);
  }

  @Test
  void reportsLeadershipMoveEvenIfStopThenBecomesUnsafe() throws Exception {
    reports.third = time -> time > movedAt ? ServingState.DOWN : ServingState.SERVING;

    assertThat(ask("m1", Duration.ZERO))
        .startsWith("no")
        .endsWith("m3 is not responding; the leadership was moved to m2");
  }

  @Test
  void keepsWaitingIfStopBecomesUnsafeAfterLeadershipMove() throws Exception {
    reports.third =
        time -> time > movedAt && time < 20_000 ? ServingState.DOWN : ServingState.SERVING;

    assertThat(ask("m1", WAIT)).startsWith("yes");
    assertThat(requests).hasSize(1);
  }

  @Test
  void doesNotRepeatAMoveLeaderRequestThatTimedOut() throws Exception {
    error = new ReadError(ReadError.Kind.TIMEOUT, "the leadership transfer timed out after 10s");

    assertThat(ask("m1", WAIT))
        .isEqualTo(
            "unknown: m1: moving the leadership to m2 failed: the leadership transfer timed out "
                + "after 10s");
    assertThat(requests).hasSize(1);
    assertThat(reports.millis).isEqualTo(5000);
  }

  @Test
  void suggestsRootRoleWhenLeadershipMoveIsDenied() throws Exception {
    error = new ReadError(ReadError.Kind.FORBIDDEN, "permission denied");

    assertThat(ask("m1", WAIT)).startsWith("unknown").contains("a user with the root role");
  }

  @Test
  void givesUpIfMemberBecomesLeaderAgain() throws Exception {
    reports.leader = time -> time > movedAt && time < movedAt + 2000 ? "2" : "1";

    assertThat(ask("m1", WAIT))
        .isEqualTo("unknown: m1: it is the leader again; the leadership was moved to m2");
    assertThat(requests).hasSize(1);
    assertThat(reports.millis).isLessThan(WAIT.toMillis());
  }

  @Test
  void refusesToStopLeaderWhenNoOtherMemberCanTakeOver() throws Exception {
    reports.purpose = StopPurpose.parse("defrag");
    reports.slowFollowers = true;

    assertThat(ask("m1", Duration.ZERO))
        .startsWith("no: m1: it is the leader, and no other voter is able to take over.");
    assertThat(requests).isEmpty();
  }

  @Test
  void movesLeadershipIfTheLinksAreTheOnlyDoubt() throws Exception {
    reports.hiddenLinks = true;

    assertThat(ask("m1", Duration.ZERO)).startsWith("yes");
    assertThat(requests).containsExactly("http://m1:2379 2");
  }

  @Test
  void doesNotMoveLeadershipIfLinksAreUnknownAndReadingsAreOld() throws Exception {
    reports.hiddenLinks = true;
    reports.thirdReadAt = time -> 0;

    assertThat(ask("m1", WAIT)).startsWith("unknown");
    assertThat(requests).isEmpty();
  }

  @Test
  void staysUnknownIfLinksAreUnknownAndTheLeadershipDoesNotMove() throws Exception {
    reports.hiddenLinks = true;
    reports.leader = time -> "1";

    assertThat(ask("m1", WAIT)).startsWith("unknown");
    assertThat(requests).hasSize(1);
  }

  private static Finding slowDisk(String member, Severity severity) {
    return new Finding(member, Cause.DISK_SLOW, severity, Instant.EPOCH, "", List.of(), List.of());
  }

  /** Returns the IDs to which the steps of a refusal move the leadership. */
  private List<String> advisedLeaders() throws Exception {
    StopAnswer answer = reports.gate("m1").await(Duration.ZERO);
    assertThat(answer.verdict()).isEqualTo(StopVerdict.NO);
    assertThat(requests).isEmpty();
    return answer.reasons().stream()
        .flatMap(reason -> reason.advice().stream())
        .filter(step -> step.command().contains("move-leader"))
        .map(step -> step.command().getLast())
        .toList();
  }

  @Test
  void doesNotAdviseAMoveToTheMemberThatCausedTheRefusal() throws Exception {
    reports.findings = List.of(slowDisk("m1", Severity.WARNING));
    reports.onProbation = Set.of("m2");

    assertThat(advisedLeaders()).containsExactly("3");
  }

  @Test
  void advisesNoMoveIfNoMemberIsFit() throws Exception {
    reports.findings = List.of(slowDisk("m1", Severity.WARNING));
    reports.onProbation = Set.of("m2", "m3");

    assertThat(advisedLeaders()).isEmpty();
  }

  @Test
  void advisesNoMoveThatWouldCutOffAMember() throws Exception {
    reports.findings = List.of(slowDisk("m1", Severity.WARNING));
    reports.followersCut = true;

    assertThat(advisedLeaders()).isEmpty();
  }

  @Test
  void doesNotCutOffAMemberBeforeADefragmentation() throws Exception {
    reports.purpose = StopPurpose.ROLLING_DEFRAG;
    reports.followersCut = true;

    assertThat(advisedLeaders()).isEmpty();
  }

  @Test
  void doesNotMoveLeadershipToAMemberThatOnlyAnotherSidecarBlames() throws Exception {
    reports.purpose = StopPurpose.parse("defrag");
    reports.findings = List.of(slowDisk("m2", Severity.CRITICAL));

    reports.gate("m1").await(Duration.ZERO);

    assertThat(requests).containsExactly("http://m1:2379 3");
  }
}
