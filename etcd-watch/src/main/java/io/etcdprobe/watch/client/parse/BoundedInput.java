package io.etcdprobe.watch.client.parse;

import java.io.IOException;
import java.io.InputStream;
import org.apache.commons.io.input.BoundedInputStream;

/** Limits the size of a response body. */
final class BoundedInput {

  /** Signals that the member sent more bytes than the limit allows. */
  static final class ExceededException extends IOException {

    private static final long serialVersionUID = 1L;
  }

  private BoundedInput() {}

  /**
   * Returns a stream that throws {@link ExceededException} when the limit is exceeded. It never
   * closes {@code in}.
   */
  static InputStream of(InputStream in, long maxBytes) throws IOException {
    return BoundedInputStream.builder()
        .setInputStream(in)
        .setMaxCount(maxBytes + 1)
        .setOnMaxCount((max, count) -> {
          throw new ExceededException();
        })
        .setPropagateClose(false)
        .get();
  }
}
