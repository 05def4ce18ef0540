package io.etcdprobe.lab.night.score;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** A period in seconds since the night began, including both ends. */
record Span(double from, double to) {

  static Span at(double time) {
    return new Span(time, time);
  }

  /** Sorts periods, and joins those that are at most {@code gap} seconds apart. */
  static List<Span> join(List<Span> spans, double gap) {
    List<Span> joined = new ArrayList<>();
    for (Span next : spans.stream().sorted(Comparator.comparingDouble(Span::from)).toList()) {
      Span last =
          joined.isEmpty() || next.from > joined.getLast().to + gap ? next : joined.removeLast();
      joined.add(new Span(last.from, Math.max(last.to, next.to)));
    }
    return joined;
  }

  boolean contains(double time) {
    return time >= from && time <= to;
  }

  boolean overlaps(Span other) {
    return from <= other.to && other.from <= to;
  }

  double length() {
    return to - from;
  }
}
