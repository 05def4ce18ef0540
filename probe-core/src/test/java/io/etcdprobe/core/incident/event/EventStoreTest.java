package io.etcdprobe.core.incident.event;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.attribution.keys.SlowRequestGroup;
import io.etcdprobe.core.attribution.keys.SlowRequestGroup.Access;
import io.etcdprobe.core.incident.event.Event.Origin;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;

class EventStoreTest {

  private static final long DAY = 86_400_000_000_000L;

  private static Event slow(long at, double seconds) {
    return Event.of(
        EventType.SLOW_FDATASYNC,
        "a",
        "",
        at,
        at,
        1,
        seconds,
        seconds,
        Origin.line("a.log", at % 1000));
  }

  @Property(tries = 200)
  void returnsTheSameEventsRegardlessOfInputOrder(
      @ForAll @Size(max = 40) List<@IntRange(max = 3000) Integer> millis, @ForAll long seed) {
    List<Event> traces = new ArrayList<>();
    for (int at : millis) {
      traces.add(slow(at * 1_000_000L, at / 1000.0));
    }
    EventStore one = new EventStore();
    traces.forEach(one::add);
    Collections.shuffle(traces, new Random(seed));
    EventStore other = new EventStore();
    traces.forEach(other::add);

    assertThat(other.events()).isEqualTo(one.events());
  }

  @Test
  void staysWithinItsSizeLimitForYearsOfEventsWithoutLosingCounts() {
    EventStore eventStore = new EventStore();
    int events = 300_000;
    for (int i = 0; i < events; i++) {
      eventStore.add(slow(i * DAY / 100, i == 777 ? 9 : 1));
    }

    List<Event> traces = eventStore.events();

    assertThat(traces.size()).isLessThanOrEqualTo(EventStore.MAX_EVENTS);
    assertThat(traces.stream().mapToLong(Event::count).sum()).isEqualTo(events);
    assertThat(traces.stream().mapToDouble(Event::atMostSeconds).max().orElse(0)).isEqualTo(9);
  }

  @Test
  void staysWithinItsSizeLimitWhenEventsHaveRequestDetails() {
    EventStore eventStore = new EventStore();
    int events = 200_000;
    for (int i = 0; i < events; i++) {
      eventStore.add(
          Event.of(
                  EventType.SLOW_REQUEST,
                  "a",
                  "",
                  i * 300_000_000L,
                  i * 300_000_000L,
                  1,
                  1,
                  1,
                  Origin.line("a.log", i))
              .withRequests(
                  List.of(
                      new SlowRequestGroup(
                          Access.READ, "pods/shop/web" + i, null, 1, 1, 1, 7000, 0))));
    }

    List<Event> kept = eventStore.events();

    assertThat(kept.stream().mapToInt(event -> 1 + event.requests().size()).sum())
        .isLessThanOrEqualTo(EventStore.MAX_EVENTS);
    assertThat(kept.stream().mapToLong(Event::count).sum()).isEqualTo(events);
    assertThat(Event.joined(kept))
        .singleElement()
        .satisfies(all ->
            assertThat(all.text())
                .isEqualTo(
                    "had 200000 slow requests, up to 1s: 200000 reads of"
                        + " pods/shop/* (7 kB on average)"));
  }

  @Test
  void countsTheEventsThatItDropsWhenThereAreTooManyDistinctKinds() {
    EventStore eventStore = new EventStore();
    for (int i = 0; i < EventStore.MAX_KINDS + 5; i++) {
      eventStore.add(
          Event.of(
              EventType.UNREACHABLE,
              "m" + i,
              "",
              0,
              0,
              1,
              Double.NaN,
              Double.NaN,
              Origin.line("a", 1)));
    }

    assertThat(eventStore.events()).hasSize(EventStore.MAX_KINDS);
    assertThat(eventStore.dropped()).isEqualTo(5);
  }
}
