package io.etcdprobe.watch.compress;

import io.airlift.compress.zstd.ZstdInputStream;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Objects;
import java.util.zip.GZIPInputStream;
import org.apache.commons.io.input.BoundedInputStream;
import org.apache.commons.io.input.ProxyInputStream;
import org.apache.commons.io.input.ReaderInputStream;
import org.jspecify.annotations.Nullable;
import org.tukaani.xz.MemoryLimitException;
import org.tukaani.xz.XZInputStream;

/** Detects and decodes gzip, Zstandard, xz and UTF-16. */
public final class Decompression {

  /** The buffer size of the returned streams, in bytes. */
  public static final int BUFFER_BYTES = 1 << 16;

  /**
   * The memory in KiB needed to decode a file that was compressed with {@code xz -9}, according to
   * the xz man page. The heap has room for only one such decoder.
   */
  public static final int XZ_BEST_KIB = 65 << 10;

  /** The memory needed to decode a file from {@code xz -6}, the default level, in KiB. */
  public static final int XZ_DEFAULT_KIB = 9 << 10;

  /** The maximum allowed compression ratio. A log that repeats one line reaches about 100. */
  private static final long MAX_RATIO = 300;

  /** The limit on the compression ratio applies only after this many bytes of output. */
  private static final long FREE_BYTES = 1L << 30;

  private Decompression() {}

  /**
   * Returns the content of a stream, and decompresses it if necessary. Reading fails once the
   * output exceeds 1 GiB and is more than 300 times as large as the input. Closing the result also
   * closes {@code raw}.
   *
   * @param xzKib the most memory that xz may use, in KiB
   * @throws IOException if the header is truncated or damaged
   */
  public static BufferedInputStream open(InputStream raw, int xzKib) throws IOException {
    BoundedInputStream counted = BoundedInputStream.builder().setInputStream(raw).get();
    BufferedInputStream in = buffered(counted);
    String magic = HexFormat.of().formatHex(peek(in));
    if (magic.startsWith("1f8b")) {
      return buffered(DecoderInput.of(limited(new GZIPInputStream(in, BUFFER_BYTES), counted)));
    }
    return switch (magic) {
      case "28b52ffd" -> buffered(DecoderInput.of(limited(zstd(in), counted)));
      case "fd377a58" -> buffered(DecoderInput.of(limited(Xz.decode(in, xzKib), counted)));
      default -> in;
    };
  }

  /** Returns a decoder that reports truncation with an EOFException, as the other decoders do. */
  private static InputStream zstd(InputStream compressed) {
    return new ProxyInputStream(new ZstdInputStream(compressed)) {
      @Override
      protected void handleIOException(IOException failed) throws IOException {
        throw compressed.read() < 0 ? new EOFException() : failed;
      }
    };
  }

  /**
   * Keeps the XZ library's stream classes out of the JVM's ahead-of-time cache. The library's jar
   * is sealed, and if one class of a sealed package comes from the cache, JDK 25 refuses to load
   * the rest of the package.
   */
  private static final class Xz {
    static InputStream decode(InputStream in, int maxKib) throws IOException {
      return new XZInputStream(in, maxKib);
    }
  }

  /** Wraps a decoder so that reading fails when the compression ratio exceeds the limit. */
  static InputStream limited(InputStream decoder, BoundedInputStream compressed) {
    return new ProxyInputStream(decoder) {
      private long bytes;

      @Override
      protected void afterRead(int count) throws IOException {
        bytes += Math.max(0, count);
        if (bytes > FREE_BYTES && bytes / MAX_RATIO > compressed.getCount()) {
          throw new IOException(
              "expands to more than " + MAX_RATIO + " times its size, which is too much for a log");
        }
      }
    };
  }

  /**
   * Converts the text to UTF-8 without a byte order mark. This is needed because PowerShell writes
   * UTF-16 when the user runs {@code kubectl logs ... > FILE}.
   *
   * @throws IOException if the first bytes cannot be read
   */
  public static BufferedInputStream toUtf8(BufferedInputStream in) throws IOException {
    byte[] head = peek(in);
    if (HexFormat.of().formatHex(head).startsWith("efbbbf")) {
      in.skipNBytes(3);
    }
    Charset charset = utf16(head);
    return charset == null
        ? in
        : buffered(
            DecoderInput.inSmallReads(
                ReaderInputStream.builder()
                    .setReader(new InputStreamReader(in, charset))
                    .setCharset(StandardCharsets.UTF_8)
                    .get()));
  }

  private static @Nullable Charset utf16(byte[] head) {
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

  /** Returns why a stream failed, for the user. Decoders give no message when input ends early. */
  public static String reason(IOException failed) {
    if (failed instanceof EOFException) {
      return "it is truncated or damaged";
    }
    return failed instanceof MemoryLimitException
        ? "needs too much memory. Unpack it with xz -d"
        : Objects.requireNonNullElse(failed.getMessage(), "ends too early");
  }

  private static byte[] peek(BufferedInputStream in) throws IOException {
    in.mark(4);
    byte[] head = in.readNBytes(4);
    in.reset();
    return head;
  }

  private static BufferedInputStream buffered(InputStream in) {
    return new BufferedInputStream(in, BUFFER_BYTES);
  }
}
