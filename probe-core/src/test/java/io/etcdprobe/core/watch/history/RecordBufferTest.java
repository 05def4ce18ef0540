package io.etcdprobe.core.watch.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.timeline.Availability;
import io.etcdprobe.core.timeline.MemberPeriod;
import io.etcdprobe.core.timeline.MemberPeriod.State;
import io.etcdprobe.core.timeline.Timeline;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecordBufferTest {

  private static final Duration ROUNDING = Duration.ofMillis(1);

  private final RecordBuffer buffer = new RecordBuffer(WeekBuilder.START);
  private final WriteTimes.Counter metric = new WriteTimes.Counter();
  private Instant now = WeekBuilder.START;

  /** Adds a state of some members, as often as a sidecar reports it, and lets 28s pass. */
  private void add(State state, int seconds, String... members) {
    Instant from = now;
    Instant to = from.plusSeconds(seconds);
    List<MemberPeriod> periods =
        Stream.of(members).map(each -> new MemberPeriod(each, state, from, to, "")).toList();
    for (int later : List.of(0, 10, 20)) {
      buffer.add("m1", WatchReport.unknown(to.plusSeconds(later)), List.of(), periods, List.of());
    }
    metric.count(buffer.record(false), false);
    now = to.plusSeconds(28);
  }

  private Availability availability() {
    return Availability.of(Timeline.of(buffer.record(true).periods(), 3));
  }

  @ParameterizedTest
  @ValueSource(ints = {40, 41, 500})
  void keepsTheTotalOfFailuresThatItJoins(int failures) {
    for (int i = 0; i < failures; i++) {
      add(State.FAILING, 2, "m1");
    }

    Duration total = Duration.ofSeconds(2L * failures);
    assertThat(buffer.record(true).periods()).hasSizeLessThanOrEqualTo(40);
    assertThat(availability().byMember().get("m1")).isCloseTo(total, ROUNDING);
    assertThat(availability().degraded()).isCloseTo(total, ROUNDING);
    assertThat(metric.times().degraded()).isCloseTo(total, ROUNDING);
  }

  @Test
  void countsSlowRequestsThroughAllMembersOnce() {
    for (int i = 0; i < 200; i++) {
      add(State.SLOW, 2, "m1", "m2", "m3");
    }

    assertThat(availability().degraded()).isCloseTo(Duration.ofSeconds(400), ROUNDING);
  }

  @Test
  void keepsTheTimesOfALongFailureAmongManyShortOnes() {
    for (int i = 0; i < 300; i++) {
      add(State.FAILING, i == 50 ? 600 : 2, "m1");
    }

    assertThat(buffer.record(true).periods())
        .anyMatch(each -> each.from().plusSeconds(600).equals(each.to()));
  }
}
