package io.etcdprobe.watch.client.http;

import java.io.IOException;
import java.io.InputStream;

/**
 * Wraps the body of a response so that closing it does nothing. HttpCore's own stream would read to
 * the end when closed.
 */
final class ResponseBody extends InputStream {

  /**
   * The maximum number of bytes to read from an unwanted body so that the connection can be reused.
   */
  private static final int MAX_DRAIN_BYTES = 64 << 10;

  private final InputStream content;
  private boolean ended;

  ResponseBody(InputStream content) {
    this.content = content;
  }

  /** Returns whether the body was read to its end. */
  boolean ended() {
    return ended;
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] bytes, int offset, int length) throws IOException {
    int count = content.read(bytes, offset, length);
    ended |= count < 0;
    return count;
  }

  /** Reads and discards the rest of an unwanted body, so that the connection can be reused. */
  void drain() {
    try {
      readNBytes(MAX_DRAIN_BYTES);
    } catch (IOException notKept) {
      return;
    }
  }
}
