package io.etcdprobe.cli.watch;

import java.time.Duration;
import java.util.List;
import java.util.Objects;

/** The incident of {@code demo}. The part {@code demo} of docs/samples/record makes its trace. */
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
          new Chapter(10, 1, "Not your cluster. A large copy is about to start on m1's disk."),
          new Chapter(16, 1, "Not your cluster. dd is copying to m1's disk, for 20s."),
          new Chapter(37, 5, "Not your cluster. The copy has ended. Playing at 5x speed."),
          new Chapter(70, 1, "Not your cluster. The copy has ended, and m1 has recovered."));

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
