package io.etcdprobe.watch.explain.log;

import java.io.IOException;
import java.io.InputStream;

/**
 * The lines of a stream, one after the other in one buffer, however long the stream is. Of a line
 * that does not fit the buffer only the beginning is seen. Use from one thread.
 */
final class LineSplitter {

  private static final int BUFFER_BYTES = 1 << 18;

  /** The searches read eight bytes at a time, and may do so behind the end of a line. */
  static final int SLACK = 16;

  private final byte[] buffer = new byte[BUFFER_BYTES + SLACK];

  /** Takes one line, without its end. */
  interface Taker {

    /**
     * Takes one line.
     *
     * @param bytes valid during this call; sixteen bytes behind the line can be read
     * @param number of the line, from 1
     */
    void line(byte[] bytes, int from, int to, long number) throws IOException;
  }

  /**
   * Reads to the end and leaves the stream open.
   *
   * @return how many lines there were
   */
  long read(InputStream in, Taker taker) throws IOException {
    long number = 0;
    int start = 0;
    int length = 0;
    boolean cut = false;
    while (true) {
      int end = ByteSearch.find(buffer, start, length, (byte) '\n');
      if (end >= 0) {
        if (!cut) {
          taker.line(buffer, start, end, ++number);
        }
        cut = false;
        start = end + 1;
        continue;
      }
      if (start == 0 && length == BUFFER_BYTES) {
        if (!cut) {
          taker.line(buffer, 0, length, ++number);
        }
        cut = true;
        length = 0;
      } else if (start > 0) {
        System.arraycopy(buffer, start, buffer, 0, length - start);
        length -= start;
        start = 0;
      }
      int got = in.read(buffer, length, BUFFER_BYTES - length);
      if (got < 0) {
        break;
      }
      length += got;
    }
    if (length > start && !cut) {
      taker.line(buffer, start, length, ++number);
    }
    return number;
  }
}
