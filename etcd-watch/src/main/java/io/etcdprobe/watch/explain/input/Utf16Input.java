package io.etcdprobe.watch.explain.input;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Text in UTF-16 as UTF-8: what PowerShell writes for {@code kubectl logs ... > FILE}. Use from one
 * thread.
 */
public final class Utf16Input extends InputStream {

  /** So much of the beginning can be read twice. */
  private static final int HEAD_BYTES = 1 << 16;

  private static final int CHARS = 1 << 14;

  private final Reader text;
  private final CharBuffer chars = CharBuffer.allocate(CHARS);
  private byte[] bytes = new byte[0];
  private int at;

  private Utf16Input(InputStream in, Charset charset) {
    this.text = new InputStreamReader(in, charset);
  }

  /**
   * The text in UTF-8, without a mark of the byte order.
   *
   * @param in can be marked
   */
  public static BufferedInputStream decoded(BufferedInputStream in) throws IOException {
    in.mark(4);
    byte[] head = in.readNBytes(4);
    in.reset();
    if (head.length > 2 && head[0] == (byte) 0xef && head[1] == (byte) 0xbb) {
      in.skipNBytes(3);
    }
    Charset charset = charset(head);
    return charset == null ? in : new BufferedInputStream(new Utf16Input(in, charset), HEAD_BYTES);
  }

  private static @Nullable Charset charset(byte[] head) {
    if (head.length < 4) {
      return null;
    }
    boolean marked =
        (head[0] == (byte) 0xff && head[1] == (byte) 0xfe)
            || (head[0] == (byte) 0xfe && head[1] == (byte) 0xff);
    if (marked) {
      return StandardCharsets.UTF_16;
    }
    boolean little = head[0] != 0 && head[1] == 0 && head[2] != 0 && head[3] == 0;
    boolean big = head[0] == 0 && head[1] != 0 && head[2] == 0 && head[3] != 0;
    return little ? StandardCharsets.UTF_16LE : big ? StandardCharsets.UTF_16BE : null;
  }

  @Override
  public int read() throws IOException {
    return fill() ? bytes[at++] & 0xff : -1;
  }

  @Override
  public int read(byte[] buffer, int from, int length) throws IOException {
    if (length == 0) {
      return 0;
    }
    if (!fill()) {
      return -1;
    }
    int taken = Math.min(length, bytes.length - at);
    System.arraycopy(bytes, at, buffer, from, taken);
    at += taken;
    return taken;
  }

  private boolean fill() throws IOException {
    while (at == bytes.length) {
      chars.clear();
      if (text.read(chars) < 0) {
        return false;
      }
      bytes = chars.flip().toString().getBytes(StandardCharsets.UTF_8);
      at = 0;
    }
    return true;
  }
}
