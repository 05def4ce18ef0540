package io.etcdprobe.watch.explain.log;

import io.airlift.compress.zstd.ZstdInputStream;
import io.etcdprobe.watch.explain.input.TarArchive;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.jspecify.annotations.Nullable;
import org.tukaani.xz.MemoryLimitException;
import org.tukaani.xz.XZInputStream;

/** Unpacks gzip, Zstandard, xz and zip while reading, and gives up on what expands without end. */
final class Decompression {

  static final int HEAD_BYTES = 1 << 16;

  /** Logs of one line that repeats come to some 100. */
  private static final long MOST_RATIO = 300;

  /** Below this no ratio is too high. */
  private static final long FREE_BYTES = 1L << 30;

  /** What {@code xz -9} needs for unpacking (xz(1)), in KiB. The heap has room for one such. */
  private static final int XZ_KIB = 65 << 10;

  /** The same of {@code xz -6}, the default. */
  private static final int NESTED_XZ_KIB = 9 << 10;

  private Decompression() {}

  /**
   * The content, whether it is packed or not. Its beginning can be read twice.
   *
   * @param nested whether it is in an archive, whose unpacking takes memory too
   */
  static BufferedInputStream of(InputStream raw, boolean nested) throws IOException {
    Counted counted = new Counted(raw);
    BufferedInputStream in = new BufferedInputStream(counted, HEAD_BYTES);
    in.mark(4);
    byte[] magic = in.readNBytes(4);
    in.reset();
    if (magic.length > 1 && magic[0] == 0x1f && magic[1] == (byte) 0x8b) {
      return new BufferedInputStream(
          new Bounded(new GZIPInputStream(in, HEAD_BYTES), counted), HEAD_BYTES);
    }
    if (magic.length == 4 && magic[0] == 0x28 && magic[1] == (byte) 0xb5 && magic[2] == 0x2f) {
      return new BufferedInputStream(new Bounded(new ZstdInputStream(in), counted), HEAD_BYTES);
    }
    if (magic.length == 4 && magic[0] == (byte) 0xfd && magic[1] == '7' && magic[2] == 'z') {
      InputStream xz = Xz.open(in, nested ? NESTED_XZ_KIB : XZ_KIB);
      return new BufferedInputStream(new Bounded(xz, counted), HEAD_BYTES);
    }
    return in;
  }

  /**
   * Reads the files of a zip archive, and leaves the stream open.
   *
   * @throws IOException if the stream fails or breaks off; the files before that count
   */
  static void unzip(InputStream raw, TarArchive.Taker taker) throws IOException {
    ZipEnd end = new ZipEnd(raw);
    Counted counted = new Counted(end);
    int files = 0;
    try (ZipInputStream zip = new ZipInputStream(counted, StandardCharsets.ISO_8859_1)) {
      Bounded content = new Bounded(zip, counted);
      for (ZipEntry file = zip.getNextEntry(); file != null; file = zip.getNextEntry()) {
        if (!file.isDirectory()) {
          taker.file(file.getName(), content);
        }
        content.transferTo(OutputStream.nullOutputStream());
        files++;
      }
      counted.transferTo(OutputStream.nullOutputStream());
      if (!end.lists(files)) {
        throw new EOFException("the archive is truncated or damaged, so files may be missing");
      }
    } catch (IllegalArgumentException broken) {
      throw new IOException("has a damaged file header", broken);
    }
  }

  /** Why a stream failed, for people. The decoders give no message at an early end. */
  static String reason(IOException failed) {
    return failed instanceof MemoryLimitException
        ? "needs too much memory; unpack it with xz -d"
        : Objects.requireNonNullElse(failed.getMessage(), "ends too early");
  }

  /**
   * Keeps the classes of XZ out of the AOT cache. Its jar is sealed, and JDK 25 refuses to load the
   * rest of the package if one class came from the cache.
   */
  private static final class Xz {

    static InputStream open(InputStream in, int mostKib) throws IOException {
      return new XZInputStream(in, mostKib);
    }
  }

  /**
   * Finds the number of files in the end record of a zip archive (APPNOTE.TXT, 4.3.16). {@link
   * ZipInputStream} stops without an error at a missing or damaged file header.
   */
  private static final class ZipEnd extends FilterInputStream {

    private static final int SIGNATURE = 0x504b0506;

    /** The number stands for "see the zip64 record" if all its 16 bits are set. */
    private static final int ALL_BITS = 0xffff;

    private int lastFour;
    private long sinceSignature = Long.MIN_VALUE;
    private int listed = -1;

    ZipEnd(InputStream in) {
      super(in);
    }

    boolean lists(int files) {
      return listed == ALL_BITS || listed == (files & ALL_BITS);
    }

    @Override
    public int read(byte[] buffer, int from, int length) throws IOException {
      int got = super.read(buffer, from, length);
      for (int at = from; at < from + got; at++) {
        lastFour = (lastFour << 8) | (buffer[at] & 0xff);
        if (lastFour == SIGNATURE) {
          sinceSignature = 0;
        } else if (++sinceSignature == 8) {
          listed = Integer.reverseBytes(lastFour) >>> 16;
        }
      }
      return got;
    }
  }

  /** Counts what was read of the packed bytes. */
  private static final class Counted extends FilterInputStream {

    private long bytes;

    Counted(InputStream in) {
      super(in);
    }

    /** The stream is its caller's. */
    @Override
    public void close() {}

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] buffer, int from, int length) throws IOException {
      int got = super.read(buffer, from, length);
      bytes += Math.max(0, got);
      return got;
    }
  }

  /** The unpacked bytes. */
  private static final class Bounded extends FilterInputStream {

    private final Counted packed;

    /** Is thrown again by each later read, because a decoder may report its error only once. */
    private @Nullable IOException failure;

    private long bytes;

    Bounded(InputStream in, Counted packed) {
      super(in);
      this.packed = packed;
    }

    /** Makes a buffer around it give what it has before it reads on, which may fail. */
    @Override
    public int available() {
      return 0;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    /** Reads, as what is passed over counts as well, and may be broken. */
    @Override
    public long skip(long count) throws IOException {
      byte[] passed = new byte[Math.clamp(count, 0, 8192)];
      return Math.max(0, read(passed, 0, passed.length));
    }

    @Override
    public int read(byte[] buffer, int from, int length) throws IOException {
      if (failure != null) {
        throw failure;
      }
      int got;
      try {
        got = super.read(buffer, from, length);
      } catch (IOException broken) {
        failure = broken;
        throw failure;
      } catch (RuntimeException broken) {
        // The decoder of Zstandard reports broken input so.
        failure = new IOException("is broken: " + broken.getMessage(), broken);
        throw failure;
      }
      bytes += Math.max(0, got);
      if (bytes > FREE_BYTES && bytes / MOST_RATIO > packed.bytes) {
        throw new IOException(
            "expands to more than " + MOST_RATIO + " times its size; that is no log");
      }
      return got;
    }
  }
}
