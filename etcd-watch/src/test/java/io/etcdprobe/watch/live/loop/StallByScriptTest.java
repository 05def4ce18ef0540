package io.etcdprobe.watch.live.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.testing.Sweep;
import io.etcdprobe.watch.timer.ScriptedClock;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests how fast a sidecar notices harm. It uses the default intervals and a fake clock, and
 * watches a healthy cluster until a fault begins.
 */
@Timeout(ScriptedClock.TEST_SECONDS)
class StallByScriptTest {

  private static final long MILLI = 1_000_000L;
  private static final long SECOND = 1_000 * MILLI;
  private static final long STEP = SECOND / 20;

  private final ScriptedClock clock = new ScriptedClock();
  private final Map<URI, ScriptedMember> members = new LinkedHashMap<>();
  private final AtomicBoolean woken = new AtomicBoolean();
  private long due = clock.nanoTime();

  @AfterEach
  void endThreads() {
    clock.run(0);
  }

  @ParameterizedTest
  @CsvSource({"1, 0", "1, 350", "1, 700", "2, 0", "2, 350", "2, 700"})
  void reportsStalledWritesAsWarningWithin3sAndAsCriticalWithin5s(String local, long offsetMillis) {
    try (Watch watch = sidecar(local, 60 * SECOND + offsetMillis * MILLI)) {
      assertThat(watch.quiet()).isTrue();

      members.values().forEach(ScriptedMember::blockRaftLoop);
      NavigableMap<Long, WatchReport> reports = follow(watch, 6 * SECOND);

      assertThat(first(reports, stalled(Severity.WARNING))).isLessThanOrEqualTo(3 * SECOND);
      assertThat(first(reports, stalled(Severity.CRITICAL))).isLessThanOrEqualTo(5 * SECOND);
    }
  }

  /** The link delays only the clients of that follower. At 10s, polling has not slowed down yet. */
  @Sweep
  @ParameterizedTest
  @CsvSource({"1, 10, 250", "2, 10, 250", "1, 60, 250", "2, 60, 250", "2, 61, 400", "2, 62, 1400"})
  void reportsTheSlowLinkOfAnotherFollowerWhileItLasts(
      String local, long healthySeconds, long linkMillis) {
    try (Watch watch = sidecar(local, healthySeconds * SECOND)) {
      members.get(url("3")).linkNanos = linkMillis * MILLI;
      NavigableMap<Long, WatchReport> reports = follow(watch, 120 * SECOND);

      assertThat(reports.tailMap(7 * SECOND).values())
          .extracting(WatchReport::status)
          .doesNotContain(Status.OK);
      assertThat(reports.tailMap(12 * SECOND).values())
          .extracting(WatchReport::status)
          .containsOnly(Status.WARNING);
    }
  }

  /** Up to a second passes until the next test read, which then has to wait for a second. */
  @ParameterizedTest
  @ValueSource(longs = {0, 200, 400, 600, 800})
  void isNotOkOnceAReadThroughAnotherMemberHasWaitedForASecond(long offsetMillis) {
    try (Watch watch = sidecar("1", 10 * SECOND + offsetMillis * MILLI)) {
      members.get(url("3")).stall(5);
      NavigableMap<Long, WatchReport> reports = follow(watch, 4 * SECOND);

      assertThat(first(reports, report -> report.status() != Status.OK))
          .isLessThanOrEqualTo(2 * SECOND + 2 * STEP);
    }
  }

  @ParameterizedTest
  @CsvSource({"10000", "10500", "60000", "60500"})
  void isNotOkOnceItsMemberHasRefusedAConnection(long healthyMillis) {
    try (Watch watch = sidecar("2", healthyMillis * MILLI)) {
      members.get(url("2")).die();
      NavigableMap<Long, WatchReport> reports = follow(watch, 4 * SECOND);

      assertThat(first(reports, report -> report.status() != Status.OK))
          .isLessThanOrEqualTo(SECOND + 2 * STEP);
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {60_000, 60_300, 60_600})
  void reportsAKilledMemberAsSoonAsItsOutageIsLongEnough(long healthyMillis) {
    try (Watch watch = sidecar("3", healthyMillis * MILLI)) {
      members.get(url("3")).die();

      NavigableMap<Long, WatchReport> reports = follow(watch, 4 * SECOND);

      long noticed = first(reports, report -> report.status() != Status.OK);
      assertThat(first(reports, report -> !report.findings().isEmpty()) - noticed)
          .isLessThanOrEqualTo(Thresholds.OUTAGE_NANOS + 2 * STEP);
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {10_000, 10_400, 10_800, 60_000})
  void doesNotTakeAShutdownForAFirewall(long healthyMillis) {
    try (Watch watch = sidecar("3", healthyMillis * MILLI)) {
      members.get(url("3")).shutDown();
      NavigableMap<Long, WatchReport> reports = follow(watch, 15 * SECOND);

      assertThat(reports.tailMap(2 * SECOND).values())
          .extracting(WatchReport::status)
          .doesNotContain(Status.OK);
    }
  }

  /** The pauses recur in step with the polling, so a read per second would see the same part. */
  @Sweep
  @ParameterizedTest
  @ValueSource(longs = {0, 400, 800, 1200, 1600, 2000, 2400})
  void keepsReportingShortPausesOfAnotherMemberThatRecur(long offsetMillis) {
    try (Watch watch = sidecar("1", 10 * SECOND + offsetMillis * MILLI)) {
      for (int pause = 1; pause <= 6; pause++) {
        members.get(url("3")).silentUntil = clock.nanoTime() + 1300 * MILLI;
        NavigableMap<Long, WatchReport> reports = follow(watch, 10 * SECOND);

        if (pause > 2) {
          assertThat(reports.values()).extracting(WatchReport::status).doesNotContain(Status.OK);
        }
      }
    }
  }

  /** Returns the watch of a sidecar that has seen a healthy cluster for the given time. */
  private Watch sidecar(String local, long nanos) {
    for (String id : new LinkedHashSet<>(List.of(local, "1", "2", "3"))) {
      members.put(url(id), new ScriptedMember(clock, id, other -> members.get(url(other))));
    }
    WatchOptions options =
        new WatchOptions(
            List.copyOf(members.keySet()),
            Duration.ofSeconds(2),
            new Canary("canary", true),
            true,
            null,
            Duration.ofSeconds(5),
            true);
    Watch watch = new Watch(clock, options, members::get, null);
    watch.whenUnusual(() -> woken.set(true));
    assertThat(follow(watch, nanos).values()).allMatch(report -> report.findings().isEmpty());
    return watch;
  }

  private static URI url(String id) {
    return URI.create("http://m" + id + ":2379");
  }

  /**
   * Evaluates the cluster as often as the sidecar does. Returns the reports by the nanoseconds
   * since this call.
   */
  private NavigableMap<Long, WatchReport> follow(Watch watch, long nanos) {
    NavigableMap<Long, WatchReport> reports = new TreeMap<>();
    for (long now = 0; now < nanos; now += STEP) {
      if (woken.getAndSet(false) || clock.nanoTime() - due >= 0) {
        reports.put(now, watch.judge());
        due = clock.nanoTime() + watch.evaluationNanos();
      }
      clock.run(STEP);
    }
    return reports;
  }

  private static long first(Map<Long, WatchReport> reports, Predicate<WatchReport> wanted) {
    return reports.keySet().stream()
        .filter(at -> wanted.test(reports.get(at)))
        .findFirst()
        .orElseThrow();
  }

  private static Predicate<WatchReport> stalled(Severity severity) {
    return report ->
        report.findings().stream()
            .anyMatch(each -> each.cause() == Cause.WRITES_STALLED && each.severity() == severity);
  }
}
