package io.etcdprobe.watch.explain.log;

import io.etcdprobe.core.explain.evidence.LoggedError;
import org.jspecify.annotations.Nullable;

/**
 * The first error in a log that makes no event. One of level error or above comes before those in
 * warnings, and before those in lines whose level journald does not keep.
 */
final class FirstError {

  private @Nullable LoggedError first;
  private boolean grave;

  /** Begins a file. */
  void forget() {
    first = null;
    grave = false;
  }

  /** Null if there is none. */
  @Nullable LoggedError first() {
    return first;
  }

  private static boolean fails(LineFields words) {
    return words.contains("fail") || words.contains("error");
  }

  /**
   * Takes a line that made no event.
   *
   * @param number of the line in the file, from 1
   */
  void take(LineParts shape, LineFields words, long number) {
    boolean counts = shape.grave() ? !grave : first == null && shape.mayFail() && fails(words);
    if (counts) {
      first = new LoggedError(number, words.failure());
      grave = shape.grave();
    }
  }
}
