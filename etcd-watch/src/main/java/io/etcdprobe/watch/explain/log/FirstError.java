package io.etcdprobe.watch.explain.log;

import io.etcdprobe.core.explain.evidence.LoggedError;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the first error in a log that produces no event. A line at level error or above takes
 * priority over warnings and over lines whose level journald dropped.
 */
final class FirstError {

  private @Nullable LoggedError first;
  private boolean severe;

  /** Resets the state before a new file is read. */
  void reset() {
    first = null;
    severe = false;
  }

  /** Returns the first error, or null if there is none. */
  @Nullable LoggedError first() {
    return first;
  }

  private static boolean fails(LineFields words) {
    return words.contains("fail") || words.contains("error");
  }

  /**
   * Checks a line that produced no event.
   *
   * @param number the line number in the file, starting at 1
   */
  void take(LineParts parts, LineFields words, long number) {
    boolean counts =
        parts.isErrorOrAbove() ? !severe : first == null && parts.mayFail() && fails(words);
    if (counts) {
      first = new LoggedError(number, words.failure());
      severe = parts.isErrorOrAbove();
    }
  }
}
