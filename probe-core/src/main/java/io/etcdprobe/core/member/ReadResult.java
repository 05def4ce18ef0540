package io.etcdprobe.core.member;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The result of one request to a member, which is either a response or an error.
 *
 * @param startNanos the monotonic time at which the request started
 * @param endNanos the monotonic time at which the response arrived or the request failed
 * @param answer the response, or null if the request failed
 * @param error the error, or null if the request succeeded
 * @param <T> the type of the response
 */
public record ReadResult<T>(
    long startNanos, long endNanos, @Nullable T answer, @Nullable ReadError error) {

  /**
   * Checks that the result has either an answer or an error.
   *
   * @throws IllegalArgumentException if {@code answer} and {@code error} are both set or both null
   */
  public ReadResult {
    if ((answer == null) == (error == null)) {
      throw new IllegalArgumentException("a result must have either a response or an error");
    }
  }

  /** Creates the result of a successful request. */
  public static <T> ReadResult<T> answered(long startNanos, long endNanos, T answer) {
    return new ReadResult<>(startNanos, endNanos, answer, null);
  }

  /** Creates the result of a failed request. */
  public static <T> ReadResult<T> failed(long startNanos, long endNanos, ReadError error) {
    return new ReadResult<>(startNanos, endNanos, null, error);
  }

  /** Returns a copy with the response converted by the function. An error is kept unchanged. */
  public <U> ReadResult<U> map(Function<? super T, ? extends U> form) {
    return answer == null
        ? new ReadResult<>(startNanos, endNanos, null, error)
        : answered(startNanos, endNanos, form.apply(answer));
  }

  /** Returns a failed result with the same start and end times. */
  public ReadResult<T> failed(ReadError reason) {
    return failed(startNanos, endNanos, reason);
  }

  /** Returns whether the request succeeded. */
  public boolean ok() {
    return answer != null;
  }

  /** Returns the duration of the request in nanoseconds. */
  public long nanos() {
    return endNanos - startNanos;
  }
}
