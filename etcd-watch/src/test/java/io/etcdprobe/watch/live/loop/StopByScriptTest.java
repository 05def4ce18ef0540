package io.etcdprobe.watch.live.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.canstop.StopJudge;
import io.etcdprobe.core.canstop.StopPurpose;
import io.etcdprobe.core.canstop.StopVerdict;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.testing.Sweep;
import io.etcdprobe.watch.timer.ScriptedClock;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests on a fake clock when m2 may be stopped, and when test writes are withheld. */
@Timeout(ScriptedClock.TEST_SECONDS)
class StopByScriptTest {

  private static final long SECOND = 1_000_000_000;

  private final ScriptedClock clock = new ScriptedClock();
  private final Map<URI, ScriptedMember> members = new LinkedHashMap<>();
  private final Watch watch;

  StopByScriptTest() {
    for (String id : List.of("1", "2", "3")) {
      members.put(
          URI.create("http://m" + id + ":2379"), new ScriptedMember(clock, id, this::member));
    }
    WatchOptions options =
        new WatchOptions(
            List.copyOf(members.keySet()),
            Duration.ofSeconds(1),
            new Canary("key", true),
            true,
            null);
    watch = new Watch(clock, options, members::get, null);
  }

  @AfterEach
  void close() {
    watch.close();
    clock.run(0);
  }

  private ScriptedMember member(String id) {
    return members.get(URI.create("http://m" + id + ":2379"));
  }

  /** Advances the clock, and returns the verdict on m2 after each second. */
  private List<StopVerdict> seconds(int number) {
    List<StopVerdict> verdicts = new ArrayList<>();
    for (int i = 0; i < number; i++) {
      watch.inspect();
      clock.run(SECOND);
      WatchReport report = watch.judge();
      verdicts.add(
          StopJudge.all(report.time(), report.availability(), StopPurpose.RESTART, report.ranking())
              .get(1)
              .verdict());
    }
    return verdicts;
  }

  private void pause(String id) {
    member(id).silentUntil = clock.nanoTime() + 13 * SECOND / 10;
  }

  @Sweep
  @ParameterizedTest
  @CsvSource({"3, 4, 60", "1, 12, 60", "3, 30, 86"})
  void saysNoBetweenTheRecurringPausesOfANeededVoter(String id, int period, int quiet) {
    assertThat(seconds(15)).endsWith(StopVerdict.YES);
    pause(id);
    seconds(2);

    for (int i = 0; i < 4; i++) {
      pause(id);
      assertThat(seconds(period)).containsOnly(StopVerdict.NO);
    }

    assertThat(seconds(quiet - period - 1)).containsOnly(StopVerdict.NO);
    assertThat(seconds(10)).endsWith(StopVerdict.YES);
  }

  @Test
  void allowsStoppingTheMemberThatPauses() {
    seconds(15);
    pause("2");

    assertThat(seconds(5)).endsWith(StopVerdict.YES);
  }

  @Test
  void doesNotLetTheMemberToStopHideSlowWritesThroughTheOthers() {
    seconds(15);
    pause("2");
    members.values().forEach(each -> each.writeNanos = 8 * SECOND / 10);
    seconds(2);
    members.values().forEach(each -> each.writeNanos = 0);
    assertThat(seconds(40)).doesNotContain(StopVerdict.YES);
    assertThat(seconds(30)).endsWith(StopVerdict.YES);
  }

  @Test
  void doesNotExcuseSlowWritesWithALeaderThatSteppedDown() {
    seconds(15);
    members.values().forEach(each -> each.writeNanos = 8 * SECOND / 10);
    members.values().forEach(each -> each.leader = "");
    seconds(2);
    members.values().forEach(each -> each.writeNanos = 0);
    members.values().forEach(each -> each.leader = "1");
    assertThat(seconds(40)).doesNotContain(StopVerdict.YES);
    assertThat(seconds(30)).endsWith(StopVerdict.YES);
  }

  @Test
  void countsAnEpisodeFromBeforeTheWatch() {
    seconds(15);

    watch.recall("3", clock.instant().minusSeconds(2), clock.instant(), "stalled");

    assertThat(seconds(55)).containsOnly(StopVerdict.NO);
    assertThat(seconds(10)).endsWith(StopVerdict.YES);
  }

  @Test
  void writesThroughNoMemberWhileOneIsOverItsQuota() {
    member("3").quotaBytes = 1e6;
    seconds(20);

    assertThat(members.values()).allMatch(each -> each.writes == 0);
    assertThat(watch.judge().status()).isGreaterThanOrEqualTo(Status.WARNING);

    member("3").quotaBytes = 1e9;
    seconds(5);
    assertThat(members.values()).allMatch(each -> each.writes > 0);
  }

  @Sweep
  @Test
  void repeatsARefusedWriteOnlyAfterMinutes() {
    member("1").forbidsWrites = true;

    seconds(200);
    assertThat(member("1").writes).isOne();
    seconds(200);
    assertThat(member("1").writes).isEqualTo(2);
  }
}
