package io.etcdprobe.core.watch.history;

import static io.etcdprobe.core.watch.history.WeekBuilder.MS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import io.etcdprobe.core.common.stall.StallOrigin;
import io.etcdprobe.core.common.stall.StallReason;
import io.etcdprobe.core.common.stall.WaitDetail;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Contributor;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.LoadSource;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.StallPeriod;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.incident.Assessment;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.timeline.Availability;
import io.etcdprobe.core.timeline.Timeline;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.heatmap.Heatmap;
import io.etcdprobe.core.watch.heatmap.PastFinding;
import io.etcdprobe.core.watch.judge.Samples;
import io.etcdprobe.core.watch.sidecar.DiskProbeReport;
import io.etcdprobe.core.watch.sidecar.DiskSample;
import io.etcdprobe.core.watch.sidecar.ProbeState;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.testing.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HistoryRecorderTest implements HistoryRecorder.Listener {

  private final List<HistoryInterval> intervals = new ArrayList<>();
  private final List<HistoryRecord> saved = new ArrayList<>();
  private final List<Duration> jumps = new ArrayList<>();
  private final HistoryRecorder recorder = new HistoryRecorder(this);
  private UnaryOperator<WatchReport> edit = UnaryOperator.identity();
  private final WatchedCluster cluster =
      new WatchedCluster(
          WeekBuilder.START,
          (readings, report) -> recorder.add(readings.window(), edit.apply(report)));

  @Override
  public void interval(HistoryInterval interval) {
    intervals.add(interval);
  }

  @Override
  public void record(HistoryRecord incident) {
    saved.add(incident);
  }

  @Override
  public void clockJumped(Duration step) {
    jumps.add(step);
  }

  private List<Incident> incidents() {
    return Assessment.of(history()).all();
  }

  private static long longestStall(Incident incident) {
    return incident.findings().stream()
        .mapToLong(each -> each.finding().stallNanos())
        .max()
        .orElseThrow();
  }

  private History history() {
    return recorder.snapshot(cluster.now());
  }

  @Test
  void countsEachFdatasyncOnceInIntervalsWithoutGaps() {
    cluster.healthy(400);

    assertThat(intervals).hasSize(1);
    assertThat(history().intervals()).hasSize(2);
    assertThat(history().watched(History.WEEK)).isEqualTo(Duration.ofSeconds(399));
    assertThat(
            history().intervals().stream()
                .mapToLong(each -> each.members().get("m2").count())
                .sum())
        .isEqualTo(3990);
    assertThat(history().records()).isEmpty();
  }

  @Test
  void doesNotCountTestWritesForLongerThanItHasWatched() {
    edit = report -> RecordBuilder.from(report).with("members", List.of()).build();
    cluster.healthy(4);
    edit = UnaryOperator.identity();
    cluster.healthy(20);

    assertThat(history().intervals().getFirst().tested())
        .isPositive()
        .isEqualTo(history().watched(History.WEEK));
  }

  @Test
  void savesAStallAtOnceAndKeepsItsLengthAfterTheFindingHasEnded() {
    cluster.healthy(20);
    Instant stalled = cluster.now();
    cluster.stall(1.5).healthy(60);

    assertThat(saved.getFirst().ended()).isFalse();
    assertThat(history().records()).containsExactly(saved.getLast());
    RecordedFinding main = incidents().getFirst().main().orElseThrow();
    assertThat(saved.getLast().ended()).isTrue();
    assertThat(main.finding())
        .returns("m2", Finding::member)
        .returns(Cause.DISK_STALL, Finding::cause);
    assertThat(main.finding().stallNanos()).isCloseTo(1500 * MS, within(50 * MS));
    assertThat(List.of(main.from(), main.to()))
        .allSatisfy(time -> assertThat(time).isCloseTo(stalled, within(3, ChronoUnit.SECONDS)));
    assertThat(history().stalls(History.WEEK, 1000 * MS))
        .extracting(RecordedStall::nanos)
        .containsExactly(main.finding().stallNanos());
  }

  @Test
  void keepsTheWholeLengthOfStallsThatTurnIntoASlowDisk() {
    cluster.healthy(20);
    Instant stalled = cluster.now();
    cluster.follower.fsync(1.0);
    cluster.healthy(2);
    edit =
        report ->
            RecordBuilder.from(report)
                .with("findings", report.findings().stream().map(this::asSlowDisk).toList())
                .build();
    for (int i = 0; i < 10; i++) {
      cluster.follower.fsync(i == 8 ? 1.7 : 1.1);
      cluster.healthy(2);
    }
    cluster.healthy(100);

    Incident incident = incidents().getFirst();
    assertThat(incident.findings()).anyMatch(each -> each.finding().cause() == Cause.DISK_SLOW);
    assertThat(longestStall(incident)).isCloseTo(1700 * MS, within(100 * MS));
    assertThat(incident.time().to())
        .isCloseTo(stalled.plusSeconds(21), within(2, ChronoUnit.SECONDS));
  }

  private Finding asSlowDisk(Finding stall) {
    return RecordBuilder.from(stall)
        .with("cause", Cause.DISK_SLOW)
        .with("evidence", List.of())
        .build();
  }

  @Test
  void keepsAShortStallAsANoteAndALaterOneAsAnotherIncident() {
    cluster.healthy(20).stall(0.3).healthy(60).stall(1.5);

    assertThat(history().records())
        .extracting(HistoryRecord::severity)
        .containsExactly(Severity.INFO, Severity.WARNING);
  }

  @Test
  void keepsAStallApartFromAProblemThatBeganLongBefore() {
    Finding full = WeekBuilder.finding("m1", Cause.QUOTA, 0, 0);
    edit =
        report ->
            report.withFindings(
                Stream.concat(report.findings().stream(), Stream.of(full)).toList());

    cluster.healthy(90).stall(1.5);

    assertThat(incidents())
        .extracting(each -> each.culprit().orElseThrow().cause(), Incident::phase)
        .containsExactly(
            tuple(Cause.QUOTA, Incident.Phase.ONGOING),
            tuple(Cause.DISK_STALL, Incident.Phase.JUST_ENDED));
  }

  @Test
  void keepsACulpritThatWasNamedOnlyForAWhileButNotForAnotherStall() {
    Finding first = WeekBuilder.finding("m2", Cause.DISK_STALL, 1, 900 * MS);
    Finding named = first.withCulprit(LoadSource.of(List.of(WeekBuilder.BACKUP)));
    Finding longer = WeekBuilder.finding("m2", Cause.DISK_STALL, 1, 5000 * MS);
    Finding another = WeekBuilder.finding("m2", Cause.DISK_STALL, 1.01, 5000 * MS);

    assertThat(merged(first, named, first).contributors()).containsExactly(WeekBuilder.BACKUP);
    assertThat(merged(named, longer))
        .returns(5000 * MS, Finding::stallNanos)
        .returns(List.of(WeekBuilder.BACKUP), Finding::contributors);
    assertThat(merged(named, another).contributors()).isEmpty();
    assertThat(merged(first.withSeverity(Severity.CRITICAL), longer))
        .returns(Severity.CRITICAL, Finding::severity)
        .returns(5000 * MS, Finding::stallNanos);
  }

  @Test
  void keepsTheRateOfACulpritThatWasMeasuredForLongEnough() {
    Finding merged = merged(load(12.4e6, 1), load(29e6, 8), load(3e6, 20), load(240e6, 1));

    assertThat(merged.contributors()).singleElement().returns(29e6, Contributor::perSecond);
  }

  private static Finding load(double perSecond, int seconds) {
    Finding stall = WeekBuilder.finding("m2", Cause.DISK_STALL, 1, 900 * MS);
    Contributor load =
        RecordBuilder.from(WeekBuilder.BACKUP)
            .with("perSecond", perSecond)
            .with("since", stall.since())
            .with("until", stall.since().plusSeconds(seconds))
            .build();
    return stall.withCulprit(LoadSource.of(List.of(load)));
  }

  private static Finding merged(Finding... versions) {
    return Stream.of(versions)
        .map(each -> RecordedFinding.of(each, each.since()))
        .reduce(RecordedFinding::and)
        .orElseThrow()
        .finding();
  }

  @Test
  void keepsTheWholeSilenceOfAMember() {
    cluster
        .healthy(20)
        .run(25, () -> cluster.follower.silent(ReadError.Kind.TIMEOUT, 1))
        .healthy(60);

    RecordedFinding main = incidents().getFirst().main().orElseThrow();
    assertThat(main.finding().text()).containsPattern("2\\d(\\.\\d)?s");
    assertThat(Duration.between(main.from(), main.to()).toSeconds()).isBetween(23L, 32L);
  }

  @Test
  void takesTheTimeOfAStallFromTheStallAndNotFromTheFindingThatItJoined() {
    Finding steal = WeekBuilder.finding("m2", Cause.CPU_STARVED, 1, 0);
    Finding stall = WeekBuilder.finding("m2", Cause.CPU_STARVED, 1.1, 8000 * MS);
    Finding joined = RecordBuilder.from(stall).with("since", steal.since()).build();

    RecordedFinding recorded =
        RecordedFinding.of(steal, WeekBuilder.at(1.05))
            .and(RecordedFinding.of(joined, WeekBuilder.at(1.11)))
            .and(RecordedFinding.of(steal, WeekBuilder.at(2)));

    assertThat(new StallPeriod(recorded.from(), recorded.to())).isEqualTo(stall.latestStall());
  }

  @Test
  void keepsTheLatestValueOfALimit() {
    RecordedFinding recorded = limited(1, "25 writes/s").and(limited(2, "4 writes/s"));

    assertThat(recorded.finding().reason()).isEqualTo(limited(2, "4 writes/s").finding().reason());
  }

  private static RecordedFinding limited(double time, String limit) {
    StallReason reason =
        new StallReason(WaitReason.IO_LIMIT, new WaitDetail("io.max", limit, "max"), 1, Map.of());
    return RecordedFinding.of(
        WeekBuilder.finding("m2", Cause.DISK_SLOW, 1, 0).withReason(Cause.DISK_SLOW, reason),
        WeekBuilder.at(time));
  }

  @Test
  void startsANewIncidentAfterAllFindingsHaveEnded() {
    cluster
        .healthy(20)
        .run(8, () -> cluster.follower.silent(ReadError.Kind.REFUSED, 1))
        .healthy(40)
        .stall(1.5);

    assertThat(incidents()).extracting(Incident::crashOrRestart).containsExactly(true, false);
  }

  @Test
  void recordsTheElectionOfAnIncident() {
    cluster.healthy(20).follower.fsync(1.5);
    cluster.healthy(2);
    edit =
        report ->
            RecordBuilder.from(report)
                .with("cluster", RecordBuilder.from(report.cluster()).with("leader", "m3").build())
                .build();
    cluster.healthy(40);

    assertThat(saved.getLast().leaderChanges())
        .extracting(LeaderChange::from, LeaderChange::to)
        .containsExactly(tuple("m1", "m3"));
    assertThat(incidents().getFirst().elections()).isEqualTo(1);
  }

  @Test
  void leavesAGapWhileTheSidecarIsPausedOrReachesNoMember() {
    cluster.healthy(11);
    cluster.leader.healthy(60);
    cluster.follower.healthy(60);
    cluster.healthy(11);
    edit = report -> WatchReport.unknown(report.time());
    cluster.healthy(20);

    assertThat(history().watched(History.WEEK)).isEqualTo(Duration.ofSeconds(20));
  }

  @ParameterizedTest
  @ValueSource(ints = {-400, 400})
  void keepsItsRecordsWhenTheClockIsWrongForAWhile(int days) {
    cluster.healthy(20).stall(1.5).setClock(Duration.ofDays(days));
    cluster.healthy(10);
    assertThat(history().records()).isEmpty();
    cluster.setClock(Duration.ofDays(-days));
    cluster.healthy(10);

    assertThat(jumps).containsExactly(Duration.ofDays(days), Duration.ofDays(-days));
    assertThat(history().records()).hasSize(1);
    assertThat(history().watched(History.WEEK)).isEqualTo(Duration.ofSeconds(68));
  }

  @Test
  void dropsShortStallsBeforeRealIncidents() {
    WeekBuilder noisy = new WeekBuilder().watched(0, 168).stall("m1", 0.5, 5000 * MS);
    for (int hour = 1; hour < 168; hour++) {
      noisy.stall("m2", hour, 300 * MS).stall("m3", hour + 0.5, 300 * MS);
    }
    recorder.restore(noisy.until(168));

    assertThat(recorder.snapshot(WeekBuilder.at(168)).records())
        .hasSize(HistoryRecorder.MAX_RECORDS)
        .first()
        .returns(Severity.WARNING, HistoryRecord::severity);
  }

  @Test
  void keepsTheLatestRecordsBesideManyWorseOnes() {
    WeekBuilder noisy = new WeekBuilder().watched(0, 168).stall("m1", 167.5, 300 * MS);
    for (int hour = 1; hour < 167; hour++) {
      noisy.stall("m2", hour, 5000 * MS).stall("m3", hour + 0.5, 5000 * MS);
    }
    recorder.restore(noisy.until(168));

    assertThat(recorder.snapshot(WeekBuilder.at(168)).records())
        .hasSize(HistoryRecorder.MAX_RECORDS)
        .last()
        .returns(Severity.INFO, HistoryRecord::severity);
  }

  @Test
  void doesNotAssessRecordsAgainAfterTheClockWasSetBack() {
    cluster.healthy(100).stall(1.5).setClock(Duration.ofSeconds(-80));
    cluster.healthy(90);

    assertThat(history().records()).hasSize(1);
    assertThat(recorder.snapshot(cluster.now(), WeekBuilder.START).records()).isEmpty();
  }

  @Test
  void endsTheRecordOfAKilledSidecarWhenTheNextOneWatches() {
    cluster.healthy(20).follower.fsync(1.5);
    cluster.healthy(2);
    HistoryRecord unfinished = saved.getLast();
    // The killed sidecar saved an interval after it had last saved the record.
    cluster.healthy(3);
    History left = new History(cluster.now(), history().intervals(), List.of(unfinished));
    Instant now = cluster.now().plusSeconds(20);
    HistoryInterval next =
        RecordBuilder.from(left.intervals().getLast())
            .with("from", now.minusSeconds(10))
            .with("to", now)
            .build();

    assertThat(Assessment.of(left).ongoing()).hasSize(1);
    assertThat(Assessment.of(left.at(now).updatedBy(new History(now, List.of(next), List.of()))))
        .returns(List.of(), Assessment::ongoing);
  }

  @Test
  void drawsTheHeatMapFromTheProbeOrElseFromTheMembers() {
    cluster.healthy(20).stall(1.5);
    for (StallOrigin origin : StallOrigin.values()) {
      recorder.add(new DiskSample(cluster.now(), 0, 0, MS, 301 * MS, origin));
    }
    DiskProbeReport probe =
        DiskProbeReport.withoutSamples(ProbeState.RUNNING, "", "/var/lib/etcd", 0);

    Heatmap own = history().heatmap("m1", ElectionTiming.DEFAULT, probe);
    Heatmap members = history().heatmap("m1", ElectionTiming.DEFAULT, DiskProbeReport.off());

    assertThat(own.columns())
        .singleElement()
        .returns(1.0, Heatmap.Column::total)
        .returns(300 * MS, Heatmap.Column::longestNanos);
    assertThat(members.columns()).singleElement().returns(1181.0, Heatmap.Column::total);
    assertThat(members.pastFindings()).extracting(PastFinding::member).containsExactly("m2");
  }

  @Test
  void drawsALongHangInEveryColumnThatItLasted() {
    long hang = Duration.ofMinutes(12).toNanos();
    Fsyncs ended = new Fsyncs(1, hang, hang, List.of(1L));
    HistoryInterval last =
        new HistoryInterval(WeekBuilder.at(1), WeekBuilder.at(1.01), "", Map.of("m1", ended), null);

    assertThat(
            new History(last.to(), List.of(last), List.of())
                .heatmap("m1", ElectionTiming.DEFAULT, DiskProbeReport.off())
                .columns())
        .extracting(Heatmap.Column::longestNanos)
        .containsExactly(hang, hang, hang);
  }

  @Test
  void savesATransferAtOnceEvenIfItsProofIsLate() {
    AtomicLong now = new AtomicLong();
    List<Long> changes = new ArrayList<>();
    List<Long> moves = new ArrayList<>();
    WatchedCluster moved =
        new WatchedCluster(
            WeekBuilder.START,
            (readings, report) -> {
              now.set(readings.window().nowNanos());
              String leader = changes.isEmpty() ? "m1" : "m3";
              recorder.add(
                  RecordBuilder.from(readings.window())
                      .with("leaderChangesNanos", changes)
                      .with("leaderMovesNanos", moves)
                      .build(),
                  RecordBuilder.from(report)
                      .with(
                          "cluster",
                          RecordBuilder.from(report.cluster()).with("leader", leader).build())
                      .build());
            });
    moved.healthy(10);
    changes.add(now.get());
    moved.healthy(100);
    assertThat(intervals).isEmpty();
    moves.addAll(changes);
    moved.healthy(10);

    assertThat(intervals)
        .flatExtracting(HistoryInterval::transfers)
        .containsExactly(new LeaderChange(WeekBuilder.START.plusSeconds(11), "m1", "m3", true));
    assertThat(recorder.snapshot(moved.now()).watched(History.WEEK))
        .isEqualTo(Duration.ofSeconds(119));
  }

  @Test
  void dividesTheTimeWithTestWrites() {
    cluster
        .healthy(20)
        .run(8, () -> cluster.follower.silent(ReadError.Kind.TIMEOUT, 1))
        .healthy(40);

    WriteTimes times = recorder.writeTimes();

    assertThat(times.degraded())
        .isPositive()
        .isEqualTo(Assessment.of(history()).availability().degraded());
    assertThat(times.available().plus(times.degraded()).plus(times.unavailable()))
        .isEqualTo(Duration.ofSeconds(67));
  }

  @Test
  void countsAnOutageFromTheExitsAndNotFromTheCutBeforeThem() {
    Samples m1 = Samples.leader().healthy(10);
    Samples m2 = Samples.follower("m2").healthy(10);
    Samples m3 = Samples.follower("m3").healthy(10).state("StatePreCandidate", "0");
    List.of(m1, m2).forEach(peer -> peer.silent(ReadError.Kind.TIMEOUT, 20));
    List.of(m1, m2).forEach(peer -> peer.silent(ReadError.Kind.REFUSED, 15));

    Timeline timeline =
        Timeline.of(PolledPeriods.of(Facts.of(Samples.cluster(m1, m2, m3.hanging(35)))), 3);

    assertThat(Availability.of(timeline).unavailable())
        .isCloseTo(Duration.ofSeconds(15), Duration.ofSeconds(1));
  }

  @Test
  void countsNoTimeWithoutAccess() {
    Samples member = Samples.leader();
    for (int second = 0; second < 5; second++) {
      member.silent(ReadError.Kind.FORBIDDEN, 1);
      ClusterWindow window = Samples.cluster(member);
      recorder.add(window, WatchReport.unknown(window.now()));
    }

    assertThat(recorder.writeTimes()).isEqualTo(WriteTimes.NONE);
  }
}
