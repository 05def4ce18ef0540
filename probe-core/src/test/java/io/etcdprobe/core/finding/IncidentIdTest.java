package io.etcdprobe.core.finding;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class IncidentIdTest {

  private static final Instant START = Instant.parse("2027-01-10T09:56:23Z");

  @Test
  void isTheSameForNodesThatNoticeItSecondsApart() {
    assertThat(IncidentId.of(START.plusSeconds(4), "m1"))
        .isEqualTo(IncidentId.of(START, "m1"))
        .isEqualTo("20270110-0956-m1");
  }

  @Test
  void needsNoQuotesInAUrlOrACommand() {
    assertThat(IncidentId.of(START, "a b&c#<$(d)>" + "x".repeat(200)))
        .matches("20270110-0956-[A-Za-z0-9.-]{63}");
  }
}
