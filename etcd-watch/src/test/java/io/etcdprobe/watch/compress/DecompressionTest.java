package io.etcdprobe.watch.compress;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DecompressionTest {

  private static final byte[] TEXT = TestData.lines(40_000);

  private static InputStream open(byte[] bytes, int length) throws IOException {
    return Decompression.open(
        new ByteArrayInputStream(bytes, 0, length), Decompression.XZ_DEFAULT_KIB);
  }

  /**
   * Reads a truncated file and returns the number of bytes that were decoded. Asserts that those
   * bytes match the start of the original text, and that reading then fails.
   */
  private static int readTruncated(byte[] compressed, int length) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    assertThatIOException().isThrownBy(() -> open(compressed, length).transferTo(out));
    assertThat(Arrays.mismatch(out.toByteArray(), TEXT))
        .as("truncated to %d bytes", length)
        .isIn(out.size(), -1);
    return out.size();
  }

  @ParameterizedTest
  @ValueSource(strings = {"plain", "gz", "xz", "zst"})
  void readsConcatenatedFiles(String type) throws IOException {
    ByteArrayOutputStream twice = new ByteArrayOutputStream();
    twice.write(TestData.compress(type, Arrays.copyOf(TEXT, 1000)));
    twice.write(TestData.compress(type, Arrays.copyOfRange(TEXT, 1000, TEXT.length)));

    assertThat(open(twice.toByteArray(), twice.size()).readAllBytes()).isEqualTo(TEXT);
  }

  @Test
  void returnsTheDataBeforeATruncationOfGzip() throws IOException {
    byte[] whole = TestData.compress("gz", TEXT);

    for (int length = whole.length - 1; length > 0; length -= whole.length / 23) {
      long share = (long) TEXT.length * length / whole.length;
      assertThat((long) readTruncated(whole, length)).isGreaterThan(share - 20_000);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"gz", "xz", "zst"})
  void failsOnSmallFileTruncatedAtAnyPosition(String type) throws IOException {
    byte[] whole = TestData.compress(type, Arrays.copyOf(TEXT, 1000));

    for (int length = 4; length < whole.length; length++) {
      readTruncated(whole, length);
    }
  }

  @Test
  void failsWhenCompressionRatioExceedsTheLimit() throws IOException {
    byte[] frame = TestData.compress("zst", new byte[1 << 20]);
    ByteArrayOutputStream frames = new ByteArrayOutputStream();
    for (int i = 0; i < 1100; i++) {
      frames.write(frame);
    }
    InputStream in = open(frames.toByteArray(), frames.size());

    assertThatIOException()
        .isThrownBy(() -> in.transferTo(OutputStream.nullOutputStream()))
        .withMessageContaining("more than 300 times");
  }

  @Test
  void removesOnlyACompleteByteOrderMark() throws IOException {
    // U+FEFB is a letter. In UTF-8, it starts with the same two bytes as the byte order mark,
    // U+FEFF.
    assertThat(asUtf8("\ufeffetcd")).isEqualTo("etcd");
    assertThat(asUtf8("\ufefbetcd")).isEqualTo("\ufefbetcd");
  }

  private static String asUtf8(String text) throws IOException {
    var in = new BufferedInputStream(new ByteArrayInputStream(text.getBytes(UTF_8)));
    return new String(Decompression.toUtf8(in).readAllBytes(), UTF_8);
  }
}
