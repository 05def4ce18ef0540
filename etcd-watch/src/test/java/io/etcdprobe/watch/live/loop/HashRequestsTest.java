package io.etcdprobe.watch.live.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.member.Alarm;
import io.etcdprobe.watch.timer.ScriptedClock;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when the members are asked for hashes, which delay their writes. */
@Timeout(ScriptedClock.TEST_SECONDS)
class HashRequestsTest {
  private static final long SECOND = 1_000_000_000L;

  private final ScriptedClock clock = new ScriptedClock();
  private final List<ScriptedMember> members = new ArrayList<>();

  @BeforeEach
  void createMembers() {
    for (String id : List.of("1", "2", "3")) {
      members.add(new ScriptedMember(clock, id, other -> members.get(Integer.parseInt(other) - 1)));
    }
  }

  /** Runs can-stop's watch. */
  private void watch(int seconds) {
    List<URI> urls = Stream.of(1, 2, 3).map(id -> URI.create("http://m" + id + ":2379")).toList();
    try (Watch watch =
        SingleClusterWatch.start(clock, urls, url -> members.get(urls.indexOf(url)))) {
      for (int i = 0; i < seconds; i++) {
        watch.inspect();
        clock.run(SECOND);
        watch.judge();
      }
    } finally {
      clock.run(0);
    }
  }

  @Test
  void hashesOneMemberAtATimeAndOnlyOnceDuringACorruptAlarm() {
    members.forEach(member -> member.alarms = List.of(new Alarm("3", Alarm.CORRUPT)));

    watch(80);

    assertThat(members).allSatisfy(member -> assertThat(member.hashes).hasSize(1));
    for (int i = 1; i < members.size(); i++) {
      long previousEnd = members.get(i - 1).hashes.getFirst().endNanos();
      assertThat(members.get(i).hashes.getFirst().startNanos() - previousEnd).isNotNegative();
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 7})
  void requestsNoHashWhileClientsCanWrite(long revisionOfM3) {
    members.getLast().revision = revisionOfM3;

    watch(80);

    assertThat(members).allSatisfy(member -> assertThat(member.hashes).isEmpty());
  }
}
