package io.etcdprobe.core.incident.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.timeline.Harm;
import io.etcdprobe.core.timeline.MemberPeriod;
import io.etcdprobe.core.timeline.MemberPeriod.State;
import io.etcdprobe.core.timeline.Timeline;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests members that started at almost the same time. The counters are read at second 1,000. */
class CountedPeriodsTest {

  private static ProcessTotals totals(
      String name, long start, long failedRequests, Map<String, Long> disconnects) {
    return new ProcessTotals(
        name,
        name,
        Instant.ofEpochSecond(start),
        Instant.ofEpochSecond(1000),
        null,
        null,
        null,
        null,
        null,
        failedRequests,
        null,
        null,
        null,
        null,
        disconnects,
        List.of());
  }

  private static MemberPeriod ran(String member, long from, long to) {
    return new MemberPeriod(
        member, State.RUNNING, Instant.ofEpochSecond(from), Instant.ofEpochSecond(to), "m1");
  }

  private static List<Harm> outages(List<MemberPeriod> logged, ProcessTotals... totals) {
    return Timeline.of(CountedPeriods.of(List.of(totals), logged, Duration.ofDays(1)), 3)
        .harms()
        .stream()
        .filter(each -> each.is(Harm.Kind.NO_QUORUM))
        .toList();
  }

  @ParameterizedTest
  @CsvSource({"1, 1, 1", "4, 1, 0", "0, 0, 0"})
  void withoutALogNeedsAJointStartAndFailedRequests(long apart, long failed, int outages) {
    assertThat(
            outages(
                List.of(),
                totals("m1", 0, failed, Map.of("m2", 1L, "m3", 1L)),
                totals("m2", 900, 0, Map.of()),
                totals("m3", 900 + apart, 0, Map.of())))
        .hasSize(outages);
  }

  @Test
  void acceptsMembersThatJoinTheFirstOneTogether() {
    assertThat(
            outages(
                List.of(),
                totals("m1", 0, 1, Map.of()),
                totals("m2", 900, 0, Map.of()),
                totals("m3", 900, 0, Map.of())))
        .isEmpty();
  }

  @Test
  void needsOnlyTheLocalLogAfterAllMembersWereKilled() {
    assertThat(
            outages(
                List.of(ran("m1", 0, 800), ran("m1", 900, 1000)),
                totals("m1", 900, 0, Map.of("m2", 1L)),
                totals("m2", 901, 0, Map.of())))
        .hasSize(1);
  }

  @Test
  void acceptsAQuickRestartThatFollowsASlowOne() {
    assertThat(
            outages(
                List.of(
                    ran("m2", 0, 890),
                    ran("m2", 900, 1000),
                    ran("m3", 0, 900),
                    ran("m3", 901, 1000)),
                totals("m2", 900, 0, Map.of("m3", 1L)),
                totals("m3", 901, 0, Map.of())))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"0, true", "495, false", "520, false"})
  void aRejectedConnectionToARunningProcessIsNoExit(long start, boolean refuted) {
    MemberPeriod refused =
        new MemberPeriod(
            "m2", State.DOWN, Instant.ofEpochSecond(500), Instant.ofEpochSecond(520), "m1");

    assertThat(CountedPeriods.refutes(List.of(totals("m2", start, 0, Map.of())), refused))
        .isEqualTo(refuted);
  }

  @Test
  void acceptsAQuickRollingRestartRightAfterTheLocalMemberWasAway() {
    List<MemberPeriod> logged =
        List.of(
            ran("m2", 0, 896),
            ran("m3", 0, 896),
            ran("m2", 899, 1000),
            ran("m3", 899, 1000),
            new MemberPeriod(
                "m1", State.STOPPED, Instant.ofEpochSecond(901), Instant.ofEpochSecond(902), "m1"));

    assertThat(
            outages(logged, totals("m2", 900, 0, Map.of("m3", 1L)), totals("m3", 900, 0, Map.of())))
        .isEmpty();
  }
}
