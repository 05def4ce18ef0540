package io.etcdprobe.export.text.canstop;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.availability.StopHold;
import io.etcdprobe.core.canstop.StopAnswer;
import io.etcdprobe.core.canstop.StopPurpose;
import io.etcdprobe.core.canstop.StopReason;
import io.etcdprobe.core.canstop.StopVerdict;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.export.Golden;
import io.etcdprobe.export.text.Style;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class StopTextTest {
  private static final Style PLAIN = new Style(false, true, 80);

  private static void assertGolden(String name, StopAnswer answer) {
    Golden.assertFitsScreen(StopText.full(answer, PLAIN));
    Golden.assertMatches(name, StopText.full(answer, PLAIN));
  }

  private static StopAnswer answer(String member, StopVerdict verdict, StopReason... reasons) {
    return new StopAnswer(
        Instant.EPOCH,
        member,
        null,
        StopPurpose.RESTART.kind(),
        null,
        verdict,
        List.of(reasons),
        null,
        null);
  }

  @Test
  void showsOnlyTheReasonsThatDecidedTheVerdictUnlessVerbose() {
    StopAnswer no =
        answer(
            "m1",
            StopVerdict.NO,
            new StopReason(
                StopVerdict.YES, "it leads", List.of(Step.of("Move the leadership first."))),
            new StopReason(StopVerdict.NO, "m3 is being defragmented", List.of()),
            new StopReason(StopVerdict.NO, "an alarm is raised", List.of(Step.of("Disarm it."))));

    assertThat(StopText.line(no))
        .isEqualTo("no: m1: m3 is being defragmented; an alarm is raised. Disarm it.");
    assertThat(StopText.full(no, PLAIN)).doesNotContain("leads");
    assertThat(StopText.full(no, new Style(false, true, 80, true))).contains("Note    It leads.");
  }

  @Test
  void showsTheHoldOfAYes() {
    StopAnswer yes = answer("m1", StopVerdict.YES, StopReason.note("2 of 3 voters remain"));

    assertGolden("can-stop-hold.txt", yes.held(new StopHold("a1", "m1", "node1", Instant.EPOCH)));
  }

  @Test
  void showsNotesWithAdviceWhenTheMemberCanBeStopped() {
    assertGolden(
        "can-stop-yes.txt",
        answer(
            "m1",
            StopVerdict.YES,
            StopReason.note("2 of 3 voters remain (quorum is 2)"),
            StopReason.note(
                "its free disk space was not checked",
                Step.of("To check it, run this command with sudo on m1.")),
            StopReason.note(
                "it is the leader",
                Step.of("To move the leadership to m2 before the stop, add --move-leader."))));
  }

  @Test
  void showsNextStepWhenTheMemberMustNotBeStopped() {
    assertGolden(
        "can-stop-no.txt",
        answer(
            "m2",
            StopVerdict.NO,
            StopReason.no(
                "1 of 3 voters would remain (quorum is 2), because m3 is not responding")));
  }

  @Test
  void showsNextStepWhenItIsUnknownWhetherTheMemberCanBeStopped() {
    assertGolden(
        "can-stop-unknown.txt",
        answer(
            "m2",
            StopVerdict.UNKNOWN,
            StopReason.unknown(
                "the peer certificate of m3 could not be read: connection refused",
                Step.of(
                    "Run this command on a member's node, or ask its sidecar with --sidecar."))));
  }

  @Test
  void keepsTheCaseOfANameThatStartsANote() {
    StopAnswer no =
        answer(
            "m1",
            StopVerdict.NO,
            StopReason.no("an alarm is raised"),
            StopReason.unknown("old has just restarted"));

    assertThat(StopText.full(no, new Style(false, true, 80, true)))
        .contains("Note    Also, old has just restarted.");
  }
}
