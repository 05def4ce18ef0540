package io.etcdprobe.watch.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Headline;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.watch.client.access.Access;
import io.etcdprobe.watch.live.loop.Canary;
import io.etcdprobe.watch.live.loop.ScriptedMember;
import io.etcdprobe.watch.live.loop.WatchOptions;
import io.etcdprobe.watch.timer.ScriptedClock;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when the engine gives a verdict, with scripted members and a fake clock. */
@Timeout(ScriptedClock.TEST_SECONDS)
class ClusterProbeTest {

  private static final long SECOND = 1_000_000_000L;

  private final ScriptedClock clock = new ScriptedClock();
  private final Map<String, ScriptedMember> members = new ConcurrentHashMap<>();

  private ScriptedMember member(String id) {
    return members.computeIfAbsent(id, _ -> new ScriptedMember(clock, id, this::member));
  }

  private WatchReport verdict(@Nullable Duration duration) throws Exception {
    return verdict(duration, () -> {});
  }

  /** Starts to watch through m1. */
  private ClusterProbe probe() {
    List.of("1", "2", "3").forEach(this::member);
    WatchOptions options =
        new WatchOptions(
            List.of(URI.create("http://m1:2379")),
            Duration.ofSeconds(1),
            new Canary("key", true),
            true,
            null);
    return new ClusterProbe.Builder(clock, options, url -> member(url.getHost().substring(1)))
        .start();
  }

  /** Runs {@code meanwhile} before it waits for the verdict. */
  private WatchReport verdict(@Nullable Duration duration, Runnable meanwhile) throws Exception {
    try (ClusterProbe probe = probe()) {
      FutureTask<WatchReport> verdict =
          new FutureTask<>(() -> probe.awaitVerdict(duration, () -> false));
      clock.start(Thread.ofVirtual(), verdict);
      meanwhile.run();
      clock.runUntil("there is a verdict", 61 * SECOND, verdict::isDone);
      return verdict.get();
    } finally {
      clock.run(0);
    }
  }

  @Test
  void callsAHealthyClusterOk() throws Exception {
    assertThat(Headline.of(verdict(null)).title()).isEqualTo("All 3 members are healthy");
  }

  @Test
  void callsAHealthyClusterOkWithinThreeSeconds() throws Exception {
    long start = clock.nanoTime();

    assertThat(verdict(null).status()).isEqualTo(Status.OK);
    assertThat(clock.nanoTime() - start).isLessThan(3 * SECOND);
    assertThat(members.values())
        .allMatch(member -> member.metricsReads >= 2 && member.metricsReads <= 4);
  }

  @ParameterizedTest
  @ValueSource(longs = {1300, 2000})
  void readsTwoMetricsPagesBeforeAShortDurationEndsWithOk(long millis) throws Exception {
    assertThat(verdict(Duration.ofMillis(millis)).status()).isEqualTo(Status.OK);
    assertThat(members.values()).allMatch(member -> member.metricsReads >= 2);
  }

  @Test
  void watchesLongEnoughToFindAMemberThatNeverSyncs() throws Exception {
    member("2").syncs = false;

    assertThat(verdict(null).findings())
        .anyMatch(found -> found.member().equals("m2") && found.cause() == Cause.NOT_DURABLE);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void advisesNoRestartWhileAnotherMemberIsDown(boolean down) throws Exception {
    member("2").syncs = false;
    member("3").down = down;

    assertThat(verdict(Duration.ofSeconds(40)).findings())
        .filteredOn(found -> found.cause() == Cause.NOT_DURABLE)
        .singleElement()
        .extracting(found -> found.advice().toString().contains("--unsafe-no-fsync"))
        .isEqualTo(!down);
  }

  @Test
  void endsARequestedDurationEarlyIfTheClusterIsHealthy() throws Exception {
    long start = clock.nanoTime();

    assertThat(verdict(Duration.ofSeconds(20)).status()).isEqualTo(Status.OK);
    assertThat(clock.nanoTime() - start).isLessThan(3 * SECOND);
  }

  @ParameterizedTest
  @ValueSource(longs = {300, 600, 1500})
  void waitsForAsManyResponsesFromADistantCluster(long millis) throws Exception {
    List.of("1", "2", "3").forEach(id -> member(id).takes = millis * 1_000_000);

    verdict(null);

    assertThat(members.values())
        .allMatch(member -> member.metricsReads >= 2 && member.writes >= Thresholds.ENOUGH_SAMPLES);
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 200, 500, 900, 1300, 1700})
  void takesTheFullTimeIfAMemberPausesEveryTwoSeconds(long firstMillis) throws Exception {
    long start = clock.nanoTime();

    verdict(
        null,
        () -> {
          clock.run(firstMillis * 1_000_000);
          for (int i = 0; i < 4; i++) {
            member("3").silentUntil = clock.nanoTime() + 700_000_000;
            clock.run(2 * SECOND);
          }
        });

    assertThat(clock.nanoTime() - start).isGreaterThanOrEqualTo(10 * SECOND);
  }

  @Test
  void endsTheBurstAndTakesTheFullTimeIfAMemberIsDown() throws Exception {
    member("3").down = true;
    long start = clock.nanoTime();

    assertThat(verdict(null).status()).isNotEqualTo(Status.OK);
    long seconds = (clock.nanoTime() - start) / SECOND;
    assertThat(seconds).isGreaterThanOrEqualTo(10);
    // A whole burst would add nine requests.
    assertThat((long) member("2").metricsReads).isLessThan(seconds + 6);
  }

  @Test
  void looksBackFromTheEndOfAWatchThatFoundNoProblem() throws Exception {
    try (ClusterProbe probe = probe()) {
      clock.run(2 * SECOND);
      probe.evaluate();
      long before = fsyncs(probe);
      clock.run(3 * SECOND);

      assertThat(probe.evaluate().findings()).isEmpty();
      assertThat(fsyncs(probe)).isGreaterThan(before);
    } finally {
      clock.run(0);
    }
  }

  private static long fsyncs(ClusterProbe probe) {
    MetricsReading page = Objects.requireNonNull(probe.pastMetrics().get("m1"));
    return Objects.requireNonNull(page.histogram(EtcdMetric.WAL_FSYNC)).count();
  }

  @Test
  void doesNotTakeADoubtAfterAnOkForItsOwnStart() throws Exception {
    try (ClusterProbe probe = probe()) {
      clock.runUntil("it is OK", 4 * SECOND, () -> probe.evaluate().status() == Status.OK);
      List.of("1", "2", "3").forEach(id -> member(id).quotaBytes = 5.1e6);
      clock.runUntil("it has a doubt", 3 * SECOND, () -> probe.evaluate().provisional());

      assertThat(probe.watch().age()).isLessThan(Duration.ofSeconds(5));
      assertThat(probe.starting()).isFalse();
    } finally {
      clock.run(0);
    }
  }

  @Test
  void givesNoOkBeforeAnythingWasMeasured() throws Exception {
    assertThat(verdict(Duration.ofMillis(500)).status()).isEqualTo(Status.UNKNOWN);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6, 10})
  void givesNoOkWhileAMemberHangsHoweverShortTheRun(int seconds) throws Exception {
    member("3").hangs = true;

    assertThat(verdict(Duration.ofSeconds(seconds)).status()).isNotEqualTo(Status.OK);
  }

  @ParameterizedTest
  @CsvSource({"false, UNKNOWN", "true, OK"})
  void givesNoOkUntilANewVoterHasStarted(boolean learner, Status status) throws Exception {
    addMember(learner);

    assertThat(verdict(Duration.ofSeconds(3)).status()).isEqualTo(status);
  }

  private void addMember(boolean learner) {
    List<MemberInfo> listed = new ArrayList<>(member("1").memberList);
    listed.add(new MemberInfo("4", "", List.of(), List.of("http://m4"), learner));
    List.of("1", "2", "3").forEach(id -> member(id).memberList = listed);
  }

  @Test
  void isCriticalIfTheOnlyKnownMemberHangs() throws Exception {
    member("1").hangs = true;

    assertThat(verdict(null).status()).isEqualTo(Status.CRITICAL);
  }

  @Test
  void keepsMeasuringIfAProblemIsSuspectedWhenTheUsualTimeIsUp() throws Exception {
    // A member that cannot be watched keeps the check from ending early.
    addMember(true);
    WatchReport report =
        verdict(
            null,
            () -> {
              clock.run(9 * SECOND);
              List.of("1", "2", "3").forEach(id -> member(id).quotaBytes = 5.1e6);
            });

    assertThat(report.unconfirmed()).isEmpty();
    assertThat(report.findings()).extracting(Finding::cause).contains(Cause.QUOTA);
  }

  @Test
  void judgesOnlyThePresentAfterSlowFsyncsThatEndedBeforeTheWatch() throws Exception {
    for (int i = 0; i < 20; i++) {
      member("2").stalledUnseen(1.5);
    }

    assertThat(verdict(Duration.ofSeconds(10)).status()).isEqualTo(Status.OK);
  }

  @Test
  void waitsForTheForecastIfTheDatabaseGrowsFast() throws Exception {
    member("1").grow(30e6);

    assertThat(verdict(Duration.ofSeconds(3)).status()).isEqualTo(Status.UNKNOWN);
    assertThat(verdict(null).findings()).extracting(Finding::cause).contains(Cause.QUOTA);
  }

  @Test
  void rejectsBadArgumentsWithTheDocumentedExceptions() {
    Access missing = new Access(Path.of("no-such-ca.crt"), null, null, null, null, null);

    assertThatThrownBy(() -> ClusterProbe.at(List.of(), Access.PLAIN))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> ClusterProbe.at(List.of(URI.create("ftp://m1")), Access.PLAIN))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> ClusterProbe.at(List.of(URI.create("https://127.0.0.1:1")), missing))
        .isInstanceOf(ProbeException.class);
  }
}
