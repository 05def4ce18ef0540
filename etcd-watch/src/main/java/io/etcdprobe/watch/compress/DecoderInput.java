package io.etcdprobe.watch.compress;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/**
 * Wraps a decoder so that the output decoded before a failure is not lost. This stream returns that
 * output first, and then throws the failure on every later read.
 *
 * <p>{@link #available} always returns 0, which stops a surrounding buffer from reading ahead. A
 * buffer that reads ahead could hit the failure and lose its data.
 */
final class DecoderInput extends InputStream {

  /**
   * Some decoders discard all output of a failing call, so each call requests only this many bytes.
   */
  private static final int SMALL_READ = 256;

  private final InputStream decoder;
  private final int step;
  private @Nullable IOException failure;

  private DecoderInput(InputStream decoder, int step) {
    this.decoder = decoder;
    this.step = step;
  }

  /** Wraps a decoder without limiting the size of each read. */
  static InputStream of(InputStream decoder) {
    return new DecoderInput(decoder, Integer.MAX_VALUE);
  }

  /**
   * Wraps a decoder so that each read takes at most 256 bytes. When a read fails, the decoder
   * discards the bytes that it decoded during that read. Small reads keep this loss small.
   */
  static InputStream inSmallReads(InputStream decoder) {
    return new DecoderInput(decoder, SMALL_READ);
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] buffer, int offset, int length) throws IOException {
    int total = 0;
    while (failure == null && total < length) {
      try {
        int count = decoder.read(buffer, offset + total, Math.min(step, length - total));
        if (count < 0) {
          return total == 0 ? -1 : total;
        }
        total += count;
      } catch (IOException failed) {
        failure =
            failed.getMessage() == null ? new EOFException(Decompression.reason(failed)) : failed;
      } catch (RuntimeException damaged) {
        // The Zstandard decoder reports damaged input with an unchecked exception.
        failure = new IOException("is damaged: " + damaged.getMessage(), damaged);
      }
    }
    if (total == 0 && failure != null) {
      throw failure;
    }
    return total;
  }

  @Override
  public void close() throws IOException {
    decoder.close();
  }
}
