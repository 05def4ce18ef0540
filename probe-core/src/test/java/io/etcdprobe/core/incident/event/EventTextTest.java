package io.etcdprobe.core.incident.event;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.incident.event.Event.Origin;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class EventTextTest {

  @ParameterizedTest
  @EnumSource(EventType.class)
  void writesACompleteSentenceForAnEventWithoutAPeer(EventType type) {
    Event event = Event.of(type, "m1", "", 0, 0, 2, Double.NaN, Double.NaN, Origin.line("a", 1));

    assertThat(EventText.of(event))
        .doesNotContain("{", "  ")
        .doesNotContainPattern("\\b(reach|with|to|by|of|from|follows|refused)(,|$)")
        .doesNotContainPattern("(found (in)?active|because had|that was)");
  }
}
