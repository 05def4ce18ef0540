package io.etcdprobe.core.watch.member;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The result of one request to a member: an answer or an error.
 *
 * @param startNanos start of the request, monotonic
 * @param endNanos when the answer came or the request failed
 * @param answer the answer, or null
 * @param error the error, or null
 * @param <T> type of the answer
 */
public record ReadResult<T>(
    long startNanos, long endNanos, @Nullable T answer, @Nullable ReadError error) {

  /**
   * @throws IllegalArgumentException unless there is exactly one of answer and error
   */
  public ReadResult {
    if ((answer == null) == (error == null)) {
      throw new IllegalArgumentException("a result is an answer or an error");
    }
  }

  /** A successful request. */
  public static <T> ReadResult<T> answered(long startNanos, long endNanos, T answer) {
    return new ReadResult<>(startNanos, endNanos, answer, null);
  }

  /** A failed request. */
  public static <T> ReadResult<T> failed(long startNanos, long endNanos, ReadError error) {
    return new ReadResult<>(startNanos, endNanos, null, error);
  }

  /** The same result with another form of the answer, if there is one. */
  public <U> ReadResult<U> map(Function<? super T, ? extends U> form) {
    return answer == null
        ? new ReadResult<>(startNanos, endNanos, null, error)
        : answered(startNanos, endNanos, form.apply(answer));
  }

  /** The same request with an error in place of its result. */
  public ReadResult<T> failed(ReadError reason) {
    return failed(startNanos, endNanos, reason);
  }

  /** Whether there is an answer. */
  public boolean ok() {
    return answer != null;
  }

  /** Duration of the request, nanoseconds. */
  public long nanos() {
    return endNanos - startNanos;
  }
}
