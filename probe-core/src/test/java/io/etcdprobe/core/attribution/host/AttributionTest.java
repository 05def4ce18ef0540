package io.etcdprobe.core.attribution.host;

import static io.etcdprobe.core.attribution.host.UsageHistory.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.etcdprobe.core.attribution.host.Attribution.State;
import io.etcdprobe.core.attribution.host.Attribution.User;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Simulates jobs on a machine and checks which process is blamed for a stall. */
class AttributionTest {

  private static List<String> names(Attribution found) {
    assertThat(found.state()).isEqualTo(State.MORE);
    return found.users().stream().map(user -> user.account().process()).toList();
  }

  @Test
  void blamesABackupJobAndReportsItsRateShareAndStartTime() {
    Attribution found =
        new ScriptedMachine()
            .writes("etcd", 0, 1000, 2)
            .writes("backup", 594, 1000, 31)
            .attribute(600, 605);

    assertThat(names(found)).containsExactly("backup");
    User backup = found.users().getFirst();
    assertThat(backup.perSecond()).isCloseTo(31e6, within(1e6));
    assertThat(backup.share()).isCloseTo(31 / 33.0, within(0.02));
    assertThat(backup.sinceNanos()).isEqualTo(594 * SECOND);
    assertThat(backup.pid()).isEqualTo(101);
  }

  @Test
  void doesNotBlameASteadyWriter() {
    Attribution found =
        new ScriptedMachine()
            .writes("logs", 0, 1000, 60)
            .writes("backup", 594, 1000, 31)
            .attribute(600, 605);

    assertThat(names(found)).containsExactly("backup");
  }

  @Test
  void mentionsAProcessThatAlwaysWritesTheMostWhenUsageDidNotRise() {
    Attribution found = new ScriptedMachine().writes("logs", 0, 1000, 60).attribute(600, 605);

    assertThat(found.state()).isEqualTo(State.AS_BEFORE);
    assertThat(found.users()).extracting(user -> user.account().process()).containsExactly("logs");
  }

  /**
   * The process wrote a lot before monitoring began. Those writes may have gone to another disk, so
   * they do not prove that the process constantly uses this disk.
   */
  @Test
  void doesNotMentionAProcessThatWroteHeavilyOnlyBeforeMonitoringBegan() {
    UsageHistory history = new UsageHistory();
    Account other = ScriptedMachine.account("other");
    for (int second = 0; second <= 20; second++) {
      history.total(second * SECOND, new Amounts(second * 1_000_000L, 0, 0, 0), Long.MAX_VALUE);
      long from = second == 0 ? -100 * SECOND : (second - 1) * SECOND;
      long bytes = second == 0 ? 5_000_000_000L : 100_000;
      history.add(second * SECOND, List.of(new Usage(other, 1, from, new Amounts(bytes, 0, 0, 0))));
    }

    assertThat(history.attribute(Resource.DISK, Stalls.of(16 * SECOND, 20 * SECOND), Set.of()))
        .isEqualTo(Attribution.of(State.AS_BEFORE));
  }

  /**
   * The process "database" wrote a lot before monitoring began. Those old writes must not be
   * mistaken for cached data that reaches the disk during the stall.
   */
  @Test
  void ignoresWritesThatHappenedBeforeMonitoringBegan() {
    UsageHistory history = new UsageHistory();
    Account database = ScriptedMachine.account("database");
    long written = 0;
    for (int second = 0; second <= 108; second++) {
      written += second > 50 ? 40_000_000 : 1_000_000;
      history.total(second * SECOND, new Amounts(written, 0, 0, 0), Long.MAX_VALUE);
      Amounts sinceItsStart = new Amounts(5_000_000_000_000L, 0, 0, 0);
      history.add(
          second * SECOND,
          second > 0
              ? List.of()
              : List.of(new Usage(database, 1, -8_000_000 * SECOND, sinceItsStart)));
    }

    assertThat(history.attribute(Resource.DISK, Stalls.of(55 * SECOND, 108 * SECOND), Set.of()))
        .isEqualTo(Attribution.of(State.UNACCOUNTED));
  }

  @Test
  void blamesNoProcessWhenTheDiskIsIdle() {
    assertThat(new ScriptedMachine().writes("etcd", 0, 1000, 0.2).attribute(600, 605))
        .isEqualTo(Attribution.of(State.AS_BEFORE));
  }

  @Test
  void blamesNoProcessForDiskWritesThatAreMissingFromTheProcessCounters() {
    assertThat(
            new ScriptedMachine().writes("etcd", 0, 1000, 0.2).unseen(590, 40).attribute(600, 605))
        .isEqualTo(Attribution.of(State.UNACCOUNTED));
  }

  @Test
  void blamesAShortJobThatRunsEveryMinute() {
    Attribution found =
        new ScriptedMachine()
            .writes("etcd", 0, 1000, 1)
            .writes("cron-job", 0, 1000, 80, 60, 2)
            .attribute(601, 606);

    assertThat(names(found)).containsExactly("cron-job");
  }

  @Test
  void blamesAJobThatWritesEveryFewSecondsAndStartedShortlyBeforeTheStall() {
    Attribution found =
        new ScriptedMachine()
            .writes("etcd", 0, 1000, 1)
            .writes("import", 580, 1000, 80, 5, 1)
            .attribute(600, 610);

    assertThat(names(found)).containsExactly("import");
  }

  @Test
  void prefersBlamingTheJobThatStartedJustBeforeTheStall() {
    Attribution found =
        new ScriptedMachine()
            .writes("early", 360, 1000, 40)
            .writes("late", 595, 1000, 30)
            .attribute(600, 605);

    assertThat(names(found)).containsExactly("late");
  }

  @Test
  void blamesANewWriterWhenTheDiskWasAlreadySaturated() {
    Attribution found =
        new ScriptedMachine()
            .writes("logs", 0, 594, 60)
            .writes("logs", 594, 1000, 35)
            .writes("newcomer", 594, 1000, 25)
            .attribute(600, 605);

    assertThat(names(found)).containsExactly("newcomer");
  }

  @Test
  void keepsBlamingABurstyWriterThatStartedBeforeTheFirstScan() {
    UsageHistory history = new UsageHistory();
    history.total(0, Amounts.NONE, 0);
    history.add(0, List.of());
    Amounts total = Amounts.NONE;
    for (int second = 1; second <= 30; second++) {
      Amounts used = new Amounts(second % 3 == 0 ? 40_000_000 : 16_000_000, 0, 0, 0);
      total = total.plus(used);
      history.total(second * SECOND, total, 0);
      history.add(
          second * SECOND,
          List.of(new Usage(ScriptedMachine.account("backup"), 1, (second - 1) * SECOND, used)));
    }

    assertThat(names(history.attribute(Resource.DISK, Stalls.of(0, 30 * SECOND), Set.of())))
        .containsExactly("backup");
  }

  @Test
  void blamesAJobThatRanForMinutesBeforeTheStall() {
    Attribution found =
        new ScriptedMachine()
            .writes("etcd", 0, 1000, 1)
            .writes("restore", 420, 1000, 40)
            .attribute(600, 605);

    assertThat(names(found)).containsExactly("restore");
    Long since = found.users().getFirst().sinceNanos();
    assertThat(since).isCloseTo(420 * SECOND, within(2 * SECOND));
  }

  @Test
  void blamesAJobThatExitedBeforeItsWritesReachedTheDisk() {
    Attribution found =
        new ScriptedMachine()
            .writes("etcd", 0, 1000, 1)
            .writesBack("untar", 572, 575, 100, 28)
            .attribute(600, 603);

    assertThat(names(found)).containsExactly("untar");
    User untar = found.users().getFirst();
    assertThat(untar.perSecond()).isCloseTo(100e6, within(1e6));
    assertThat(untar.share()).isCloseTo(100 / 101.0, within(0.01));
    assertThat(untar.sinceNanos()).isBetween(560 * SECOND, 572 * SECOND);
  }

  /**
   * The database writes at a constant rate, and its writes reach the disk immediately. The writes
   * of untar wait in the page cache and reach the disk during the stall.
   */
  @Test
  void doesNotBlameASteadyWriterWhenTheKernelFlushesWritesOfAnotherProcess() {
    Attribution found =
        new ScriptedMachine()
            .writes("database", 0, 1000, 20)
            .writesBack("untar", 590, 595, 100, 10)
            .attribute(600, 606);

    assertThat(names(found)).containsExactly("untar");
  }

  @Test
  void doesNotBlameAWriterWhoseDataWasDeletedLongBeforeTheStall() {
    Attribution found =
        new ScriptedMachine()
            .writes("etcd", 0, 1000, 1)
            .writesBack("temporary", 500, 510, 100, 5000)
            .unseen(598, 40)
            .attribute(600, 605);

    assertThat(found).isEqualTo(Attribution.of(State.UNACCOUNTED));
  }

  /**
   * The disk load belongs to no process, as when the kernel swaps or serves files. The job "sort"
   * wrote a file, but the file was deleted before it reached the disk. So "sort" must not be
   * blamed.
   */
  @Test
  void doesNotBlameAWriterWhoseDataWasDeletedJustBeforeTheStall() {
    Attribution found =
        new ScriptedMachine()
            .writes("etcd", 0, 1000, 1)
            .deletes("sort", 570, 574, 100, 592)
            .unseen(596, 20)
            .attribute(600, 605);

    assertThat(found).isEqualTo(Attribution.of(State.UNACCOUNTED));
  }

  @Test
  void blamesTheWriterOfFlushedDataAndNotTheWriterOfDeletedData() {
    Attribution found =
        new ScriptedMachine()
            .writes("etcd", 0, 1000, 1)
            .writesBack("untar", 572, 575, 100, 28)
            .deletes("sort", 576, 578, 50, 585)
            .attribute(600, 603);

    assertThat(names(found)).containsExactly("untar");
  }

  @Test
  void namesAJobThatFilledThePageCacheJustBeforeTheFirstScan() {
    assertThat(names(duringWriteback(3, new Amounts(400_000_000, 0, 0, 0), Amounts.NONE)))
        .containsExactly("job");
    assertThat(duringWriteback(3600, new Amounts(400_000_000, 0, 0, 0), Amounts.NONE).state())
        .as("its writes may be an hour old")
        .isEqualTo(State.UNKNOWN);
  }

  @Test
  void doesNotBlameReadsThatTheDiskDidNotServe() {
    assertThat(duringWriteback(3600, Amounts.NONE, new Amounts(0, 30_000_000, 0, 0)).state())
        .isEqualTo(State.UNKNOWN);
  }

  /**
   * Examines a stall in which the disk writes 20 MB/s from the first scan on, and reads nothing.
   */
  private static Attribution duringWriteback(int jobSeconds, Amounts before, Amounts perSecond) {
    Account job = new Account("job", "/");
    UsageHistory history = new UsageHistory();
    long first = 10_000 * SECOND;
    history.total(first, Amounts.NONE, 400_000_000);
    history.add(first, List.of(new Usage(job, 7, first - jobSeconds * SECOND, before)));
    for (int second = 1; second <= 5; second++) {
      long now = first + second * SECOND;
      long written = second * 20_000_000L;
      history.total(now, new Amounts(written, 0, 0, 0), 400_000_000 - written);
      history.add(now, List.of(new Usage(job, 7, now - SECOND, perSecond)));
    }
    return history.attribute(Resource.DISK, Stalls.of(first, first + 5 * SECOND), Set.of());
  }

  @Test
  void namesOnlyAHeavyWriterWhenThereIsNoUsageDataFromBeforeTheStall() {
    assertThat(names(new ScriptedMachine().writes("backup", 0, 1000, 60).attribute(2, 4)))
        .containsExactly("backup");
    assertThat(new ScriptedMachine().writes("logs", 0, 1000, 3).attribute(2, 4).state())
        .isEqualTo(State.UNKNOWN);
    assertThat(new UsageHistory().attribute(Resource.DISK, Stalls.of(0, 5), Set.of()).state())
        .isEqualTo(State.UNKNOWN);
  }

  @Test
  void blamesAJobThatStartedSecondsAfterMonitoringBegan() {
    Attribution found =
        new ScriptedMachine()
            .writes("logs", 0, 1000, 20)
            .writes("backup", 11, 1000, 60)
            .attribute(13, 18);

    assertThat(names(found)).containsExactly("backup");
  }

  /**
   * Runs 300 random scenarios. A steady writer is a job that also wrote before the stall. The
   * scenarios vary how many such jobs there are, how fast they write and how often.
   */
  @Test
  void blamesTheNewWriterAndNeverASteadyWriter() {
    Random random = new Random(44);
    int first = 0;
    int runs = 300;
    for (int run = 0; run < runs; run++) {
      ScriptedMachine machine = new ScriptedMachine();
      double all = 0;
      for (int i = 0; i < 1 + random.nextInt(12); i++) {
        double megabytes = random.nextDouble() * 20;
        int period = 1 + random.nextInt(4);
        int active = 1 + random.nextInt(period);
        machine.writes("steady-" + i, 0, 2000, megabytes, period, active);
        all += megabytes;
      }
      int stall = 200 + random.nextInt(1000);
      int began = stall - random.nextInt(15);
      machine.writes("culprit", began, 2000, 5 + 1.5 * all);
      Attribution found = machine.attribute(stall, stall + 1 + random.nextInt(20));
      List<String> named = found.state() == State.MORE ? names(found) : List.of();
      assertThat(named).as("run %s", run).noneMatch(name -> name.startsWith("steady"));
      first += named.equals(List.of("culprit")) ? 1 : 0;
    }
    assertThat(first).isGreaterThanOrEqualTo(runs * 95 / 100);
  }

  @Test
  void limitsHistorySize() {
    UsageHistory history = new UsageHistory();
    for (int second = 0; second < 5000; second++) {
      List<Usage> users = new ArrayList<>();
      for (int i = 0; i < 100; i++) {
        users.add(
            new Usage(
                new Account("process-" + (second + i), "/g"),
                i,
                (second - 1) * SECOND,
                new Amounts(1_000_000L * i, 0, 1_000_000L * i, 0)));
      }
      history.total(second * SECOND, new Amounts(second, 0, 0, 0), Long.MAX_VALUE);
      history.add(second * SECOND, users);
    }
    assertThat(history.size()).isLessThan(8000);
  }

  @Test
  void doesNotBlameAWriterForASmallIncreaseShortlyAfterMonitoringBegan() {
    Attribution found =
        new ScriptedMachine()
            .writes("logs", 0, 1000, 20)
            .writes("logs", 9, 1000, 15)
            .writes("backup", 9, 1000, 40)
            .attribute(13, 17);

    assertThat(names(found)).containsExactly("backup");
  }

  @Test
  void doesNotBlameASteadyWriterWhenUsageBeforeAndDuringTheStallIsReadAsOneSum() {
    UsageHistory history = new UsageHistory();
    for (int second = 0; second <= 17; second++) {
      long written = 20_000_000L * second + 60_000_000L * Math.max(0, second - 9);
      history.total(second * SECOND, new Amounts(written, 0, 0, 0), 0);
    }
    history.add(0, List.of());
    history.add(
        17 * SECOND,
        List.of(
            new Usage(ScriptedMachine.account("logs"), 1, 0, new Amounts(340_000_000, 0, 0, 0)),
            new Usage(
                ScriptedMachine.account("backup"),
                2,
                9 * SECOND,
                new Amounts(480_000_000, 0, 0, 0))));

    assertThat(
            names(history.attribute(Resource.DISK, Stalls.of(13 * SECOND, 17 * SECOND), Set.of())))
        .containsExactly("backup");
  }

  @Test
  void blamesARecurringJobAndAlsoAJobThatStartsWhenAnotherStops() {
    for (ScriptedMachine machine :
        List.of(
            new ScriptedMachine().writes("cron-job", 0, 1000, 80, 60, 2),
            new ScriptedMachine().writes("logs", 0, 590, 60).writes("newcomer", 590, 1000, 60))) {
      assertThat(names(machine.attribute(601, 606))).hasSize(1).doesNotContain("logs");
    }
  }

  @Test
  void blamesAJobThatStartsRightAfterMonitoringBegins() {
    assertThat(names(new ScriptedMachine().writes("backup", 2, 1000, 60).attribute(3, 6)))
        .containsExactly("backup");
  }

  /**
   * The CPUs are already fully used, so the machine's total usage does not rise when the process
   * becomes busy. Nothing triggers an extra read of the process counters until the stall is
   * reported.
   */
  @Test
  void blamesARunningProcessThatBecomesBusyWhenTheCpusAreAlreadySaturated() {
    UsageHistory history = new UsageHistory();
    for (int second = 0; second <= 120; second++) {
      history.total(second * SECOND, new Amounts(0, 0, 2 * second * SECOND, 0), 0);
    }
    history.add(0, List.of());
    history.add(60 * SECOND, List.of());
    history.add(118 * SECOND, List.of());
    Amounts used = new Amounts(0, 0, 2 * SECOND, 0);
    history.add(
        120 * SECOND, List.of(new Usage(ScriptedMachine.account("daemon"), 1, 118 * SECOND, used)));

    assertThat(
            names(history.attribute(Resource.CPU, Stalls.of(119 * SECOND, 120 * SECOND), Set.of())))
        .containsExactly("daemon");
  }
}
