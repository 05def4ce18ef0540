package io.etcdprobe.logs.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.commons.io.input.BrokenInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LineSplitterTest {

  private static final int BLOCK = LineSplitter.MAX_LINE_BYTES;

  /** Lines of 0 to 600 bytes that fill several blocks. */
  private static final List<String> MANY =
      IntStream.rangeClosed(1, 5000).mapToObj(i -> (i + " ").repeat(i % 121)).toList();

  private final LineSplitter splitter = new LineSplitter();
  private final List<String> lines = new ArrayList<>();

  private static InputStream stream(String text) {
    return new ByteArrayInputStream(text.getBytes(UTF_8));
  }

  private void read(InputStream in) throws IOException {
    lines.clear();
    splitter.read(in, lines::add, _ -> {});
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\n"})
  void deliversAllLinesInOrder(String end) throws IOException {
    read(stream(String.join("\n", MANY) + end));

    assertThat(lines).isEqualTo(MANY);
  }

  @ParameterizedTest
  @ValueSource(ints = {BLOCK - 3, BLOCK - 2, BLOCK - 1, BLOCK, BLOCK + 1, 2 * BLOCK, 3 * BLOCK + 7})
  void truncatesALineThatIsLongerThanABlock(int length) throws IOException {
    String line = "x".repeat(length);
    String kept = line.substring(0, Math.min(length, BLOCK));

    read(stream("a\n" + line + "\nb\n" + line));

    assertThat(lines).containsExactly("a", kept, "b", kept);
  }

  @Test
  void deliversCompleteLinesThatWereReadBeforeAnIoError() throws IOException {
    IOException failure = new IOException("truncated");
    InputStream broken =
        new SequenceInputStream(
            stream(String.join("\n", MANY) + "\nhalf a li"), new BrokenInputStream(() -> failure));

    assertThatThrownBy(() -> read(broken)).isSameAs(failure);
    assertThat(lines).isEqualTo(MANY);

    read(stream("next file"));
    assertThat(lines).containsExactly("next file");
  }
}
