package io.etcdprobe.export.text.defrag;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.defrag.Databases;
import io.etcdprobe.core.defrag.DefragMember;
import io.etcdprobe.core.defrag.DefragPlanner;
import io.etcdprobe.core.defrag.DefragReport;
import io.etcdprobe.core.member.Alarm;
import io.etcdprobe.export.text.Style;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DefragTextTest {

  private static final long MB = 1_000_000;
  private static final Style SCREEN = new Style(false, true, 80);

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void planQuestionAndResultOfThreeMembersFitOneScreen(boolean kubernetes) {
    List<Databases.Member> members =
        Stream.of("m1", "m2", "m3")
            .map(name ->
                new Databases.Member(
                    name, name, false, name.equals("m1"), 2001 * MB, 2001 * MB, 2000e6, null, null))
            .toList();
    List<Alarm> alarms = List.of(new Alarm("m2", Alarm.NOSPACE));
    DefragReport plan =
        DefragPlanner.plan(
            new Databases(members, null, alarms, 900, true, kubernetes), true, 400 * MB);
    DefragReport result =
        plan.compacted(DefragReport.Compaction.DONE)
            .moved("m2")
            .alarm(DefragReport.Nospace.DISARMED)
            .ended(DefragReport.Outcome.FINISHED, null, null);
    for (DefragMember member : plan.members()) {
      result = result.replaced(member.done(410 * MB, 3_000_000_000L));
    }

    String screen =
        DefragText.plan(plan, SCREEN) + "\nContinue? [y/N] y\n" + DefragText.result(result, SCREEN);

    assertThat(screen.lines()).as(screen).hasSizeLessThanOrEqualTo(23);
    assertThat(screen.replaceAll("\\s+", " ")).contains("~400 MB", "2 GB to 410 MB");
  }
}
