package io.etcdprobe.core.incident;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class LookbackPeriodTest {

  private static final Instant START = Instant.parse("2026-03-01T12:00:00Z");
  private static final Duration MINUTE = Duration.ofMinutes(1);

  @Test
  void countsBackFromTheStartOfACheck() {
    Instant end = START.plusSeconds(90);

    assertThat(end.minus(LookbackPeriod.chosen(MINUTE, START, end).recent()))
        .isEqualTo(START.minus(MINUTE));
  }

  @Test
  void keepsItsLengthIfTheSidecarsClockIsBehind() {
    assertThat(LookbackPeriod.chosen(MINUTE, START, START.minusSeconds(300)).length())
        .isEqualTo(MINUTE);
  }
}
