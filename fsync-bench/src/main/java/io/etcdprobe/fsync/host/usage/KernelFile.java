package io.etcdprobe.fsync.host.usage;

import java.io.FileInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * Reads small files of /proc and the control groups into one buffer, as hundreds of them are read
 * at a time. Use from one thread.
 */
final class KernelFile {

  private final byte[] buffer = new byte[16 << 10];
  private int length;

  /**
   * Reads a file, at most 16 KiB of it.
   *
   * @return whether it could be read; otherwise it is empty now
   */
  boolean read(Path folder, String name) {
    length = 0;
    try (FileInputStream in = new FileInputStream(folder + "/" + name)) {
      int read = in.read(buffer);
      while (read > 0 && length + read < buffer.length) {
        length += read;
        read = in.read(buffer, length, buffer.length - length);
      }
      return true;
    } catch (IOException endedOrForbidden) {
      length = 0;
      return false;
    }
  }

  /** What was read last. Accepts any bytes. */
  String text() {
    return text(0, length);
  }

  /** A part of it. */
  String text(int from, int to) {
    return new String(buffer, from, to - from, StandardCharsets.UTF_8);
  }

  /** The position of the first byte of this kind, or -1. */
  int first(char wanted) {
    for (int i = 0; i < length; i++) {
      if (buffer[i] == wanted) {
        return i;
      }
    }
    return -1;
  }

  /** The position of the last byte of this kind, or -1. */
  int last(char wanted) {
    for (int i = length - 1; i >= 0; i--) {
      if (buffer[i] == wanted) {
        return i;
      }
    }
    return -1;
  }

  /**
   * Reads numbers between white space into an array, from a position on; what is no number is -1.
   */
  void numbers(int from, long[] into) {
    int at = from;
    for (int i = 0; i < into.length; i++) {
      while (at < length && buffer[at] <= ' ') {
        at++;
      }
      into[i] = number(at);
      while (at < length && buffer[at] > ' ') {
        at++;
      }
    }
  }

  /** The number behind a label at the begin of a line, or -1. */
  long after(String label) {
    int at = 0;
    while (at < length) {
      if (isAt(at, label)) {
        int from = at + label.length();
        while (from < length && buffer[from] == ' ') {
          from++;
        }
        return number(from);
      }
      while (at < length && buffer[at] != '\n') {
        at++;
      }
      at++;
    }
    return -1;
  }

  private boolean isAt(int at, String label) {
    if (at + label.length() > length) {
      return false;
    }
    for (int i = 0; i < label.length(); i++) {
      if (buffer[at + i] != label.charAt(i)) {
        return false;
      }
    }
    return true;
  }

  private long number(int from) {
    long number = 0;
    int at = from;
    while (at < length && buffer[at] >= '0' && buffer[at] <= '9' && at - from < 18) {
      number = number * 10 + buffer[at] - '0';
      at++;
    }
    return at == from ? -1 : number;
  }
}
