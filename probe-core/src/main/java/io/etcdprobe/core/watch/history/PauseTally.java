package io.etcdprobe.core.watch.history;

import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.MemberFacts;
import io.etcdprobe.core.watch.fact.Pause;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Counts each member's pauses, including those that cause no finding. Not thread-safe. */
final class PauseTally {

  /** After this time, the readings show whether a silence was a pause, an exit or a bad link. */
  private static final long SETTLED_NANOS = Duration.ofSeconds(4).toNanos();

  private final Map<String, PauseCount> counts = new HashMap<>();

  /** The end of the latest pause that has been counted, by endpoint. */
  private final Map<String, Long> counted = new HashMap<>();

  private @Nullable Long lookedNanos;

  void add(ClusterWindow window) {
    long now = window.nowNanos();
    if (lookedNanos != null && now - lookedNanos < SETTLED_NANOS) {
      return;
    }
    lookedNanos = now;
    counted.keySet().retainAll(window.members().stream().map(MemberWindow::endpoint).toList());
    for (MemberFacts facts : Facts.of(window).members()) {
      if (!facts.unresponsive() && !facts.exited() && !facts.cutPending()) {
        facts.pauses().stream()
            .filter(pause -> now - pause.toNanos() >= SETTLED_NANOS)
            .forEach(pause -> add(facts.member(), pause));
      }
    }
  }

  private void add(MemberWindow member, Pause pause) {
    Long latest = counted.get(member.endpoint());
    if (latest == null || pause.fromNanos() - latest >= 0) {
      counted.put(member.endpoint(), pause.toNanos());
      long nanos = pause.aboutNanos();
      counts.merge(member.name(), new PauseCount(1, nanos, nanos), PauseCount::plus);
    }
  }

  /** Returns the pauses since {@link #clear}, by member name. */
  Map<String, PauseCount> totals() {
    return Map.copyOf(counts);
  }

  void clear() {
    counts.clear();
  }
}
