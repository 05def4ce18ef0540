package io.etcdprobe.testing;

import java.util.List;
import java.util.stream.IntStream;

/** Selects the cases of a large test: a sample in {@code ./verify}, and all in any other build. */
public final class Sweeps {

  private static final boolean SAMPLE = Boolean.getBoolean("test.sample");

  private Sweeps() {}

  /** Returns all cases, or in {@code ./verify} at most {@code size} evenly spaced ones. */
  public static <T> List<T> sample(List<T> all, int size) {
    return SAMPLE ? evenlySpaced(all, size) : all;
  }

  /** Returns how many random cases to try: {@code all}, or a tenth of it in {@code ./verify}. */
  public static int count(int all) {
    return SAMPLE ? Math.ceilDiv(all, 10) : all;
  }

  /** Divides the list into equal parts, and returns the middle element of each. */
  static <T> List<T> evenlySpaced(List<T> all, int size) {
    int parts = Math.min(size, all.size());
    return IntStream.range(0, parts)
        .mapToObj(part -> all.get((int) ((2L * part + 1) * all.size() / (2L * parts))))
        .toList();
  }
}
