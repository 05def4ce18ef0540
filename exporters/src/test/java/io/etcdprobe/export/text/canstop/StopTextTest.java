package io.etcdprobe.export.text.canstop;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.canstop.StopAnswer;
import io.etcdprobe.core.canstop.StopPurpose;
import io.etcdprobe.core.canstop.StopReason;
import io.etcdprobe.core.canstop.StopVerdict;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class StopTextTest {

  private static StopAnswer answer(String member, StopVerdict verdict, StopReason... reasons) {
    return new StopAnswer(
        Instant.EPOCH,
        null,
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
  void shouldGiveTheReasonsForTheVerdictAlone() {
    StopAnswer no =
        answer(
            "m1",
            StopVerdict.NO,
            new StopReason(StopVerdict.YES, "it leads", "move the leadership first"),
            new StopReason(StopVerdict.NO, "m3 is being defragmented", null),
            new StopReason(StopVerdict.NO, "an alarm is raised", "disarm it"));

    assertThat(StopText.line(no))
        .isEqualTo("no: m1: m3 is being defragmented; an alarm is raised (disarm it)");
  }

  @Test
  void printsEachNoteOfAYesOnItsOwnLine() {
    StopAnswer yes =
        answer(
            "m1",
            StopVerdict.YES,
            StopReason.note("2 remain", null),
            StopReason.note("it leads", "move it"));

    assertThat(StopText.full(yes)).isEqualTo("yes: m1: 2 remain\nnote: it leads (move it)\n");
  }

  @Test
  void shouldListTheMembersOfManyClusters() {
    StopReason leads = new StopReason(StopVerdict.YES, "it leads", null);
    StopReason nobody = new StopReason(StopVerdict.UNKNOWN, "no member\nanswers", null);

    String table =
        StopText.table(
            List.of(
                answer("m1", StopVerdict.YES, leads).of("production-1"),
                answer("-", StopVerdict.UNKNOWN, nobody).of("b")));

    assertThat(table)
        .isEqualTo(
            """
            cluster       member  answer   reason
            production-1  m1      yes      it leads
            b             -       unknown  no member answers
            """);
  }
}
