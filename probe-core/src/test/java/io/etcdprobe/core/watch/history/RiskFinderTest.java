package io.etcdprobe.core.watch.history;

import static io.etcdprobe.core.watch.history.WeekBuilder.MS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.finding.Cause;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RiskFinderTest {

  private final WeekBuilder week = new WeekBuilder().watched(0, 168);

  private static List<Risk> risks(WeekBuilder all, double hours) {
    return new RiskFinder(all.until(hours), ElectionTiming.DEFAULT).judge(WeekBuilder.MEMBERS);
  }

  @Test
  void doesNotDateAnFsyncBeforeTheSlowDiskThatItWasAPartOf() {
    History history =
        new WeekBuilder()
            .watched(0, 2)
            .counted("m3", 1.05, 2930 * WeekBuilder.MS)
            .incident(WeekBuilder.finding("m3", Cause.DISK_SLOW, 1.05, 0))
            .until(2);

    assertThat(history.stalls(History.WEEK, 500 * WeekBuilder.MS))
        .extracting(RecordedStall::at)
        .containsExactly(WeekBuilder.at(1.05));
  }

  @Test
  void findsNoRiskInAHealthyWeekOrWithoutAHistory() {
    assertThat(risks(week, 168)).isEmpty();
    assertThat(risks(new WeekBuilder(), 168)).isEmpty();
  }

  @Test
  void reportsAStallOfHalfTheElectionTimeoutForOneDay() {
    week.counted("m1", 3, 490 * MS).counted("m2", 3, 700 * MS);

    assertThat(risks(week, 26.9))
        .extracting(Risk::member, risk -> risk.nearMiss().stall().nanos())
        .containsExactly(tuple("m2", 700 * MS));
    assertThat(risks(week, 27.2)).isEmpty();
  }

  @Test
  void comparesAStallWithTheClustersOwnTimeout() {
    ElectionTiming patient = new ElectionTiming(Duration.ofMillis(500), Duration.ofSeconds(5));

    assertThat(
            new RiskFinder(week.counted("m2", 3, 700 * MS).until(4), patient)
                .judge(WeekBuilder.MEMBERS))
        .isEmpty();
  }

  @Test
  void reportsNoNearMissForASingleMember() {
    History history = week.counted("m1", 3, 700 * MS).until(4);

    assertThat(new RiskFinder(history, ElectionTiming.DEFAULT).judge(List.of("m1"))).isEmpty();
  }

  @Test
  void countsAStallOnceIfAFindingAndTheHistogramBothShowIt() {
    assertThat(week.stall("m2", 3.01, 700 * MS).until(4).stalls(History.WEEK, 200 * MS))
        .singleElement()
        .returns(WeekBuilder.at(3.01), RecordedStall::at);
  }

  @ParameterizedTest
  @ValueSource(doubles = {3, 23.97})
  void recognizesADailyStallAtItsThirdOccurrenceAndForgetsItADayAfterTheFix(double hour) {
    week.stall("m2", hour, 300 * MS)
        .stall("m2", hour + 24.05, 250 * MS)
        .stall("m2", hour + 47.95, 300 * MS);

    assertThat(risks(week, hour + 47)).isEmpty();
    assertThat(risks(week, hour + 48.2))
        .singleElement()
        .satisfies(risk -> assertThat(risk.recurrence().stalls()).hasSize(3));
    assertThat(risks(week, hour + 72.5)).isEmpty();
  }

  @Test
  void doesNotCountADayOnWhichTheSidecarWasNotRunning() {
    WeekBuilder gap = new WeekBuilder().watched(0, 24).watched(48, 100);
    gap.stall("m2", 3, 300 * MS).stall("m2", 51, 300 * MS).stall("m2", 75, 300 * MS);

    assertThat(risks(gap, 76)).singleElement().returns(3, risk -> risk.recurrence().days());
  }

  @Test
  void recognizesALongDailyStallAmongManyShortOnes() {
    for (int hour = 0; hour < 72; hour++) {
      week.counted("m2", hour + 0.5, 200 * MS);
    }
    assertThat(risks(week, 72)).as("an hourly stall is not a daily one").isEmpty();

    week.stall("m2", 3, 480 * MS).stall("m2", 27, 470 * MS).stall("m2", 51, 460 * MS);
    assertThat(risks(week, 52))
        .singleElement()
        .satisfies(risk -> assertThat(risk.recurrence()).isNotNull());
  }

  @Test
  void reportsADiskThatHasBecomeSlowerOnceThatHasLastedMostOfADay() {
    week.latency("m2", 72, 168, 5 * MS, 10);

    assertThat(risks(week, 84)).isEmpty();
    assertThat(risks(week, 92))
        .containsExactly(new Risk("m2", null, null, new Risk.Decline(5 * MS, MS, 1, MS)));
  }

  @Test
  void reportsASteadyDeclineAndOneThatLowersTheMembersOwnRate() {
    for (int day = 0; day < 7; day++) {
      week.latency("m2", 24 * day, 24 * (day + 1), Math.round(MS * Math.pow(1.3, day)), 10 - day);
    }

    assertThat(risks(week, 168)).singleElement().returns(6, risk -> risk.decline().daysAgo());
  }

  @Test
  void reportsNoDeclineThatThePeersTheLoadOrThePastExplain() {
    WeekBuilder all = new WeekBuilder().watched(0, 168);
    WeekBuilder busier = new WeekBuilder().watched(0, 168).latency("m2", 72, 168, 5 * MS, 100);
    WeekBuilder always = new WeekBuilder().watched(0, 168).latency("m2", 0, 168, 5 * MS, 10);
    WeekBuilder harmless = new WeekBuilder();
    for (String member : WeekBuilder.MEMBERS) {
      all.latency(member, 72, 168, 5 * MS, 10);
      harmless.latency(member, 0, 168, MS / 5, 10);
    }
    harmless.latency("m2", 72, 168, MS, 10);

    assertThat(List.of(all, busier, always, harmless))
        .allSatisfy(each -> assertThat(risks(each, 120)).isEmpty());
  }
}
