package io.etcdprobe.cli.watch;

import java.time.Duration;
import java.util.List;
import java.util.Objects;

/**
 * The incident of {@code demo}. Its trace is the first 143s of
 * lab/nights/night-22/traces/m3-01-01.trace.xz, in which the lab paused m3 four times.
 */
final class DemoStory {

  /**
   * A part of the story, which lasts until the next one begins.
   *
   * @param from the time since the start of the trace
   * @param speed how many times faster than the recording it plays
   * @param caption what was done to the cluster, in one line of the screen
   */
  record Chapter(Duration from, int speed, String caption) {
    Chapter(int fromSeconds, int speed, String caption) {
      this(Duration.ofSeconds(fromSeconds), speed, caption);
    }
  }

  static final TraceReplay TRACE =
      new TraceReplay(
          "the demo's trace",
          () -> Objects.requireNonNull(DemoStory.class.getResourceAsStream("demo.trace.xz")));

  static final List<Chapter> CHAPTERS =
      List.of(
          new Chapter(45, 1, "Not your cluster. In a moment, we will pause etcd on m3."),
          new Chapter(51, 1, "Not your cluster. We pause etcd on m3 for 3s to 6s, every 19s."),
          new Chapter(78, 8, "Not your cluster. Two more pauses, then quiet. Playing at 8x speed."),
          new Chapter(138, 1, "Not your cluster. The pauses have ended, and m3 has recovered."));

  /** The time before which nothing is shown. */
  static final Duration START = CHAPTERS.getFirst().from();

  private DemoStory() {}

  /** Returns the chapter at a time of the trace. */
  static Chapter at(Duration time) {
    return CHAPTERS.reversed().stream()
        .filter(chapter -> chapter.from().compareTo(time) <= 0)
        .findFirst()
        .orElse(CHAPTERS.getFirst());
  }

  /** Returns how long the demo takes to reach a time of the trace. */
  static Duration playTime(Duration time) {
    Duration total = Duration.ZERO;
    Duration end = time;
    for (Chapter chapter : CHAPTERS.reversed()) {
      if (chapter.from().compareTo(end) < 0) {
        total = total.plus(end.minus(chapter.from()).dividedBy(chapter.speed()));
        end = chapter.from();
      }
    }
    return total;
  }
}
