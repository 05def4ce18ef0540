package io.etcdprobe.logs.log;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/** Splits a stream of any length into lines, with a buffer of fixed size. Not thread-safe. */
final class LineSplitter {

  /** A longer line is truncated. The lines of etcd itself always fit. */
  static final int MAX_LINE_BYTES = 1 << 18;

  private final byte[] buffer = new byte[MAX_LINE_BYTES];

  /**
   * Passes each line to the handler, without its LF or CRLF. Leaves the stream open.
   *
   * @param rest receives the parts of a line after {@link #MAX_LINE_BYTES}
   * @throws IOException if the stream fails. All complete lines before the failure are delivered
   *     first.
   */
  void read(InputStream in, Consumer<String> handler, Consumer<String> rest) throws IOException {
    int length = 0;
    boolean skipping = false;
    for (int got; (got = in.read(buffer, length, buffer.length - length)) >= 0; ) {
      int start = 0;
      int end = length + got;
      for (int at = newline(length, end); at < end; at = newline(start, end)) {
        (skipping ? rest : handler).accept(line(start, at));
        skipping = false;
        start = at + 1;
      }
      if (end - start == buffer.length) {
        (skipping ? rest : handler).accept(line(start, end));
        start = end;
        skipping = true;
      }
      length = end - start;
      System.arraycopy(buffer, start, buffer, 0, length);
    }
    if (length > 0) {
      (skipping ? rest : handler).accept(line(0, length));
    }
  }

  /** Returns the index of the next LF, or {@code to} if there is none. */
  private int newline(int from, int to) {
    byte[] bytes = buffer;
    int at = from;
    while (at < to && bytes[at] != '\n') {
      at++;
    }
    return at;
  }

  private String line(int from, int to) {
    int end = to > from && buffer[to - 1] == '\r' ? to - 1 : to;
    return new String(buffer, from, end - from, StandardCharsets.UTF_8);
  }
}
