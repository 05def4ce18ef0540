package io.etcdprobe.cli.screen;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Buffers the latest lines written to standard error, which would otherwise garble the live screen.
 */
final class HeldErrors extends OutputStream {

  private static final int LINES = 100;

  private final PrintStream original = System.err;
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private final Deque<String> lines = new ArrayDeque<>();

  /** Redirects standard error to this object. */
  void hold() {
    System.setErr(new PrintStream(this, true, StandardCharsets.UTF_8));
  }

  @Override
  public synchronized void write(int next) {
    if (next != '\n') {
      line.write(next);
      return;
    }
    if (lines.size() == LINES) {
      lines.removeFirst();
    }
    lines.addLast(line.toString(StandardCharsets.UTF_8));
    line.reset();
  }

  /** Returns the latest line, or an empty string. */
  synchronized String latest() {
    return lines.isEmpty() ? "" : lines.getLast();
  }

  /** Restores standard error and prints the buffered lines to it. */
  synchronized void release() {
    System.setErr(original);
    lines.forEach(original::println);
  }
}
