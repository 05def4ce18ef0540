package io.etcdprobe.core.risk;

import static io.etcdprobe.core.watch.history.WeekBuilder.MS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.common.timing.MemberTiming;
import io.etcdprobe.core.disk.forecast.TimingAdvice;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.risk.Comparison.Outcome;
import io.etcdprobe.core.risk.MemberRisk.Concern;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.HistoryRecord;
import io.etcdprobe.core.watch.history.WeekBuilder;
import io.etcdprobe.testing.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RiskPolicyTest {

  private final WeekBuilder week = new WeekBuilder().watched(0, 168);

  private static RiskReport rank(
      History history, List<String> members, MemberTiming timing, @Nullable Instant changedAt) {
    return RiskPolicy.rank(
        HistorySlots.of(history, members, timing), changedAt, Tool.version("test"));
  }

  private RiskReport rank(double hours) {
    return rank(week.until(hours), WeekBuilder.MEMBERS, MemberTiming.ASSUMED, null);
  }

  private Comparison change(String member, double changedHours, double hours) {
    return member(
            rank(
                week.until(hours),
                WeekBuilder.MEMBERS,
                MemberTiming.ASSUMED,
                WeekBuilder.at(changedHours)),
            member)
        .change();
  }

  private static MemberRisk member(RiskReport report, String name) {
    return report.members().stream()
        .filter(each -> each.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private void stalls(
      String member, double fromHours, double toHours, double everyHours, long nanos) {
    for (int i = 0; fromHours + i * everyHours < toHours; i++) {
      week.counted(member, fromHours + i * everyHours + 0.01, nanos);
    }
  }

  @ParameterizedTest
  @ValueSource(doubles = {1.5, 4})
  void givesNoOkAfterAChangeUntilRareStallsHaveHadTimeToReturn(double hoursAgo) {
    stalls("m2", 0, 168, 3, 1000 * MS);

    RiskReport report =
        rank(
            week.until(167.5),
            WeekBuilder.MEMBERS,
            MemberTiming.ASSUMED,
            WeekBuilder.at(167.5 - hoursAgo));

    assertThat(report.status()).isEqualTo(Status.UNKNOWN);
    assertThat(report.members().getFirst().name()).isEqualTo("m2");
    assertThat(report.needs()).isGreaterThan(Duration.ofHours(4));
    assertThat(report.advice()).isNull();
  }

  @Test
  void takesABurstAcrossTwoIntervalsAsOverAfterSomeQuietMinutes() {
    week.stall("m2", 2 - 40 / 3600.0, 3000 * MS).stall("m2", 2 + 5 / 3600.0, 3000 * MS);

    assertThat(rank(2 + 5 / 60.0).status()).isEqualTo(Status.OK);
  }

  @Test
  void keepsTheTimingIfOnlyShortStallsPutAMemberAtRisk() {
    stalls("m2", 0, 3, 1 / 12.0, 450 * MS);

    RiskReport report = rank(3);

    assertThat(report.status()).isEqualTo(Status.WARNING);
    assertThat(report.advice()).isNotNull().returns(false, TimingAdvice::changes);
  }

  @Test
  void ranksAMarginalMemberBeforeOneWithASingleLongStall() {
    week.counted("m1", 30, 6000 * MS);
    stalls("m2", 0, 168, 0.25, 620 * MS);

    RiskReport report = rank(168);

    assertThat(report.members())
        .extracting(MemberRisk::name, MemberRisk::status, MemberRisk::concern)
        .containsExactly(
            tuple("m2", Status.WARNING, Concern.LONG_STALLS),
            tuple("m1", Status.OK, null),
            tuple("m3", Status.OK, null));
    assertThat(member(report, "m2").stalls().perHour()).isEqualTo(4);
    assertThat(member(report, "m2").stalls().margin()).isEqualTo(0.38);
    assertThat(member(report, "m1").past().longestNanos()).isEqualTo(6000 * MS);
    assertThat(report.advice().timing().election()).isEqualTo(Duration.ofMillis(1400));
  }

  @Test
  void needsAnHourForAnOkAndSaysHowLongToWait() {
    assertThat(rank(0.5))
        .returns(Status.UNKNOWN, RiskReport::status)
        .returns(Duration.ofMinutes(30), RiskReport::needs);
    assertThat(rank(0.5).members()).allMatch(each -> each.fsyncMeanNanos() == MS);
    assertThat(rank(1).status()).isEqualTo(Status.OK);
    assertThat(rank(0).status()).isEqualTo(Status.UNKNOWN);
  }

  @Test
  void givesNoOkWhileAMemberHasNoCurrentData() {
    WeekBuilder silent =
        new WeekBuilder().watched(0, 5).latency("m1", 5, 8, MS, 10).latency("m2", 5, 8, MS, 10);

    RiskReport report = rank(silent.until(8), List.of(), MemberTiming.ASSUMED, null);

    assertThat(report.status()).isEqualTo(Status.UNKNOWN);
    assertThat(member(report, "m3").status()).isEqualTo(Status.UNKNOWN);
  }

  @Test
  void givesNoOkFromDataThatHasEnded() {
    History old = week.until(5).at(WeekBuilder.at(5.5));

    assertThat(rank(old, WeekBuilder.MEMBERS, MemberTiming.ASSUMED, null).status())
        .isEqualTo(Status.UNKNOWN);
  }

  @Test
  void leavesOutAMemberThatAnotherHasReplaced() {
    WeekBuilder replaced =
        new WeekBuilder().watched(0, 5).counted("m3", 4, 900 * MS).counted("m3", 4.9, 900 * MS);
    List.of("m1", "m2", "m4").forEach(each -> replaced.latency(each, 5, 8, MS, 10));

    RiskReport report = rank(replaced.until(8), List.of(), MemberTiming.ASSUMED, null);

    assertThat(report.status()).isEqualTo(Status.OK);
    assertThat(report.members()).extracting(MemberRisk::name).containsExactly("m1", "m2", "m4");
  }

  @Test
  void forgetsAFaultThatWasRepairedButNotOneThatRestsAtNight() {
    stalls("m1", 20, 40, 0.25, 2000 * MS);
    IntStream.range(0, 7).forEach(day -> stalls("m2", 24 * day + 8, 24 * day + 16, 0.25, 700 * MS));

    assertThat(rank(150).atRisk()).extracting(MemberRisk::name).containsExactly("m2");
    assertThat(member(rank(150), "m1").past().count()).isEqualTo(80);
  }

  @Test
  void comparesStallsWithTheClustersOwnTimeout() {
    stalls("m2", 0, 168, 6, 700 * MS);
    MemberTiming patient =
        MemberTiming.configured(new ElectionTiming(Duration.ofMillis(500), Duration.ofSeconds(5)));

    assertThat(rank(100).status()).isEqualTo(Status.WARNING);
    assertThat(rank(week.until(100), WeekBuilder.MEMBERS, patient, null).status())
        .isEqualTo(Status.OK);
    assertThat(rank(week.until(100), List.of("m2"), MemberTiming.ASSUMED, null).status())
        .isEqualTo(Status.OK);
  }

  @ParameterizedTest
  @ValueSource(doubles = {3, 23.97})
  void namesTheTimeAndThePodOfADailyStallFromItsThirdDay(double hour) {
    week.stall("m2", hour, 300 * MS)
        .stall("m2", hour + 24.05, 250 * MS)
        .stall("m2", hour + 47.95, 300 * MS);

    assertThat(member(rank(hour + 47), "m2").stalls().schedule()).isNull();
    MemberRisk first = rank(hour + 48.2).members().getFirst();
    assertThat(first).returns("m2", MemberRisk::name).returns(Status.OK, MemberRisk::status);
    assertThat(first.stalls().count()).isEqualTo(3);
    assertThat(first.stalls().schedule().period()).isEqualTo(Duration.ofDays(1));
    assertThat(first.stalls().culprit()).isEqualTo("pod backup/nightly");
  }

  @Test
  void findsAnHourlySchedule() {
    stalls("m2", 0.5, 30, 1, 600 * MS);

    assertThat(member(rank(30), "m2").stalls().schedule().period()).isEqualTo(Duration.ofHours(1));
  }

  @Test
  void countsPausesThatOnlyFindingsShow() {
    List.of(3.0, 5.0, 8.0)
        .forEach(
            hour -> week.incident(WeekBuilder.finding("m3", Cause.UNRESPONSIVE, hour, 900 * MS)));

    MemberRisk first = rank(9).members().getFirst();

    assertThat(first).returns("m3", MemberRisk::name).returns(Status.WARNING, MemberRisk::status);
    assertThat(first.stalls())
        .returns(Stalls.Kind.PAUSE, MemberRisk.Recurring::kind)
        .returns(3L, MemberRisk.Recurring::count);
  }

  @Test
  void doesNotBlameTheDiskForFsyncsThatWaitedForACpu() {
    for (double hour : new double[] {3, 5, 8}) {
      week.counted("m3", hour, 900 * MS)
          .incident(WeekBuilder.finding("m3", Cause.CPU_STARVED, hour, 900 * MS));
    }

    assertThat(member(rank(9), "m3").stalls())
        .returns(Stalls.Kind.CPU, MemberRisk.Recurring::kind)
        .returns(3L, MemberRisk.Recurring::count);
  }

  @Test
  void believesNoPauseThatOnlyANodeBehindABadLinkSaw() {
    for (double hour : new double[] {3, 5, 8}) {
      week.incident(
          WeekBuilder.finding("m1", Cause.UNRESPONSIVE, hour, 900 * MS),
          WeekBuilder.finding("m3", Cause.NETWORK_LOSS, hour, 0));
    }
    History history = week.until(9);
    Function<String, List<MemberRisk>> seenBy =
        observer -> {
          List<HistoryRecord> records =
              history.records().stream()
                  .map(each -> RecordBuilder.from(each).with("observer", observer).build())
                  .toList();
          return rank(
                  new History(history.time(), history.intervals(), records),
                  WeekBuilder.MEMBERS,
                  MemberTiming.ASSUMED,
                  null)
              .atRisk();
        };

    assertThat(seenBy.apply("m3")).isEmpty();
    assertThat(seenBy.apply("m2")).extracting(MemberRisk::name).containsExactly("m1");
  }

  @Test
  void leavesOutTheStallsOfARestart() {
    for (double hour : new double[] {3, 5, 8}) {
      week.incident(WeekBuilder.finding("m3", Cause.MEMBER_DOWN, hour, 0))
          .counted("m3", hour + 0.02, 1500 * MS);
    }

    assertThat(member(rank(9), "m3"))
        .returns(Status.OK, MemberRisk::status)
        .returns(null, MemberRisk::past);
  }

  @Test
  void saysWhenADiskBecameSlower() {
    week.latency("m2", 72, 168, 3 * MS, 10);

    assertThat(rank(75).status()).isEqualTo(Status.OK);
    MemberRisk first = rank(80).members().getFirst();
    assertThat(first)
        .returns("m2", MemberRisk::name)
        .returns(Concern.SLOWER_DISK, MemberRisk::concern);
    assertThat(first.trend().time()).isEqualTo(WeekBuilder.at(72));
  }

  @Test
  void acceptsADiskThatIsSlowerUnderMoreLoadOrMerelyTheSlowest() {
    week.latency("m2", 72, 168, 3 * MS, 100).latency("m3", 0, 168, 4 * MS, 10);

    assertThat(rank(120).status()).isEqualTo(Status.OK);
    assertThat(rank(120).members()).extracting(MemberRisk::name).containsExactly("m3", "m2", "m1");
    assertThat(member(rank(120), "m2").trend()).isNull();
  }

  @Test
  void warnsAboutADiskThatIsFarSlowerThanItsPeers() {
    week.latency("m3", 0, 168, 8 * MS, 10);

    assertThat(rank(2).atRisk())
        .extracting(MemberRisk::name, MemberRisk::concern)
        .containsExactly(tuple("m3", Concern.SLOW_DISK));
  }

  @Test
  void suggestsSharedStorageOnlyIfAllMembersStallTogether() {
    WeekBuilder.MEMBERS.forEach(each -> stalls(each, 0, 24, 1.7, 800 * MS));
    IntStream.range(0, 3).forEach(i -> stalls("m" + (i + 1), 24 + i * 0.5, 168, 1.5, 800 * MS));

    assertThat(rank(24).sharedStorage()).isTrue();
    assertThat(rank(168).sharedStorage()).isFalse();
  }

  @Test
  void confirmsARepairOnceItHasLastedLongEnough() {
    stalls("m2", 90, 100, 0.1, 700 * MS);

    assertThat(change("m2", 100, 100.25))
        .returns(Outcome.TOO_LITTLE_DATA, Comparison::outcome)
        .returns(Duration.ofMinutes(15), Comparison::needs);
    assertThat(change("m2", 100, 101).outcome()).isEqualTo(Outcome.BETTER);
    assertThat(change("m1", 100, 101).outcome()).isEqualTo(Outcome.SAME);
    assertThat(change("m2", 90, 100).outcome()).isEqualTo(Outcome.WORSE);
  }

  @Test
  void cannotConfirmTheRepairOfADailyStallOnTheSameDay() {
    stalls("m2", 3, 100, 24, 900 * MS);

    assertThat(change("m2", 105, 110).outcome()).isEqualTo(Outcome.TOO_LITTLE_DATA);
    assertThat(change("m2", 105, 110).needs()).isGreaterThan(Duration.ofDays(1));
  }

  @Test
  void comparesANewDiskAtTheSameLoadOnly() {
    week.latency("m1", 0, 100, 12 * MS, 10);
    assertThat(change("m1", 100, 102))
        .returns(Outcome.BETTER, Comparison::outcome)
        .returns(Comparison.Subject.FSYNC, Comparison::subject);

    WeekBuilder.MEMBERS.forEach(each -> week.latency(each, 100, 168, MS, 1));
    assertThat(change("m1", 100, 102).outcome()).isEqualTo(Outcome.TOO_LITTLE_DATA);
  }

  @ParameterizedTest
  @CsvSource({"10, 168, 33", "10, 20, ", "1, 168, ", "0, 168, "})
  void forecastsTheQuotaOnlyNearWhatWasMeasured(int megabytesPerDay, int hours, Long days) {
    History history = week.until(hours);
    Measurements plain = HistorySlots.of(history, List.of(), MemberTiming.ASSUMED);
    List<Measurements.Size> sizes =
        IntStream.rangeClosed(0, hours)
            .mapToObj(hour ->
                new Measurements.Size(
                    WeekBuilder.at(hour), 100e6 + hour * megabytesPerDay * 1e6 / 24, 505e6))
            .toList();

    Duration left =
        RiskPolicy.rank(
                new Measurements(
                    plain.source(), plain.time(), plain.timing(), 3, plain.members(), sizes),
                null,
                Tool.version("test"))
            .load()
            .untilQuota();

    assertThat(left == null ? null : left.toDays()).isEqualTo(days);
  }
}
