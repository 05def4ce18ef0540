package io.etcdprobe.watch.explain.input;

import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The files of a tar archive, as must-gather, sosreport and the log collectors of distributions
 * make it: POSIX's ustar and pax, and GNU's long names. Links and folders are passed over.
 */
public final class TarArchive {

  private static final int BLOCK = 512;
  private static final int MAGIC_AT = 257;

  /** Names are shorter; a file with a longer one is no archive. */
  private static final int LONGEST_NAME = 1 << 16;

  private static final String CUT = "the archive ends within a file";

  private static final Pattern PAX_PATH = Pattern.compile("(?m)^\\d+ path=(.*)$");

  /** Takes the files of an archive. */
  public interface Taker {

    /**
     * Takes a file.
     *
     * @param content valid during this call; what is not read of it is passed over
     */
    void file(String name, InputStream content) throws IOException;
  }

  private TarArchive() {}

  /** Whether a file is such an archive, by its beginning. */
  public static boolean begins(String head) {
    return head.startsWith("ustar", MAGIC_AT);
  }

  /**
   * Reads an archive to its end.
   *
   * @throws IOException if the stream fails or breaks off; the files before that count
   */
  public static void read(InputStream in, Taker taker) throws IOException {
    String longName = "";
    while (true) {
      byte[] header = in.readNBytes(BLOCK);
      if (header.length > 0 && header[0] == 0) {
        return;
      }
      if (header.length < BLOCK) {
        throw new EOFException("the archive has no end marker, so files may be missing");
      }
      long size = number(header, 124, 12);
      Content content = new Content(in, size);
      switch (header[156]) {
        case 'L' -> longName = text(name(content), 0, LONGEST_NAME);
        case 'x' -> {
          Matcher path = PAX_PATH.matcher(new String(name(content), StandardCharsets.UTF_8));
          longName = path.find() ? path.group(1) : longName;
        }
        case '0', 0 -> {
          String folder = text(header, 345, 155);
          String name = text(header, 0, 100);
          String whole = folder.isEmpty() ? name : folder + '/' + name;
          taker.file(longName.isEmpty() ? whole : longName, content);
          longName = "";
        }
        default -> longName = "";
      }
      skip(in, content.left);
      skip(in, (BLOCK - size % BLOCK) % BLOCK);
    }
  }

  /** Passes over bytes that must be there. A file can be skipped beyond its end, but not read. */
  private static void skip(InputStream in, long count) throws IOException {
    if (count == 0) {
      return;
    }
    try {
      in.skipNBytes(count - 1);
    } catch (EOFException cut) {
      throw new EOFException(CUT);
    }
    if (in.read() < 0) {
      throw new EOFException(CUT);
    }
  }

  private static byte[] name(Content content) throws IOException {
    return content.readNBytes(LONGEST_NAME);
  }

  /** A text that ends with a NUL, or with its field. */
  private static String text(byte[] bytes, int from, int length) {
    int to = from;
    while (to < Math.min(bytes.length, from + length) && bytes[to] != 0) {
      to++;
    }
    return new String(bytes, from, to - from, StandardCharsets.UTF_8);
  }

  /** Octal digits, or GNU's binary form for what does not fit them. */
  private static long number(byte[] header, int from, int length) throws IOException {
    try {
      long number =
          header[from] < 0
              ? new BigInteger(1, Arrays.copyOfRange(header, from + 4, from + length))
                  .longValueExact()
              : Long.parseLong("0" + text(header, from, length).strip(), 8);
      if (number >= 0) {
        return number;
      }
    } catch (ArithmeticException | NumberFormatException strange) {
      // Refused below.
    }
    throw new IOException("has a file without a size");
  }

  /** One file. Whoever reads it cannot close the archive. */
  private static final class Content extends FilterInputStream {

    private long left;

    Content(InputStream in, long size) {
      super(in);
      left = size;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] buffer, int from, int length) throws IOException {
      if (left == 0) {
        return -1;
      }
      int got = in.read(buffer, from, (int) Math.min(left, length));
      if (got < 0) {
        throw new EOFException(CUT);
      }
      left -= got;
      return got;
    }

    @Override
    public int available() {
      return 0;
    }

    @Override
    public boolean markSupported() {
      return false;
    }

    @Override
    public void close() {}
  }
}
