package io.etcdprobe.watch.compress;

import io.airlift.compress.zstd.ZstdOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.tukaani.xz.LZMA2Options;
import org.tukaani.xz.XZOutputStream;

/** Makes compressed test data. */
public final class TestData {

  private TestData() {}

  /** Returns lines of about 26 bytes that compress about as well as a log. */
  public static byte[] lines(int count) {
    return new Random(1)
        .ints(count, 0, 1_000_000)
        .mapToObj(number -> "request took " + number + " units\n")
        .collect(Collectors.joining())
        .getBytes(StandardCharsets.UTF_8);
  }

  /**
   * Compresses the content according to the last extension of a type such as {@code tar.gz}. Other
   * extensions leave the content uncompressed.
   */
  public static byte[] compress(String type, byte[] content) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream out =
        switch (type.substring(type.lastIndexOf('.') + 1)) {
          case "gz" -> new GZIPOutputStream(bytes);
          case "xz" -> new XZOutputStream(bytes, new LZMA2Options(0));
          case "zst" -> new ZstdOutputStream(bytes);
          case "zip" -> new ZipOutputStream(bytes);
          default -> bytes;
        }) {
      if (out instanceof ZipOutputStream zip) {
        zip.putNextEntry(new ZipEntry("m1.log"));
      }
      out.write(content);
    }
    return bytes.toByteArray();
  }
}
