package io.etcdprobe.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Checks repository files that are generated from the code. With {@code -Drewrite}, it updates them
 * instead. Review the diff and commit it.
 */
public final class Generated {

  private Generated() {}

  /** Asserts that a file has this text. With {@code -Drewrite}, writes the text instead. */
  public static void assertFile(Path file, String text) throws IOException {
    String before = Files.exists(file) ? Files.readString(file) : "";
    if (!Boolean.getBoolean("rewrite")) {
      assertThat(text)
          .as("%s is out of date. To update it, run this test with -Drewrite", file)
          .isEqualTo(before);
    } else if (!before.equals(text)) {
      Files.writeString(file, text);
    }
  }

  /**
   * Asserts that a document has this text between a marker comment and {@code <!-- end -->}.
   *
   * @param comment the marker, which describes the text and names the test that generates it
   * @param text the expected text, ending with a line feed
   */
  public static void assertPart(Path document, String comment, String text) throws IOException {
    String before = Files.readString(document);
    String begin = "<!-- " + comment + " -->\n\n";
    assertThat(before).contains(begin);
    int from = before.indexOf(begin) + begin.length();
    int to = before.indexOf("\n<!-- end -->", from);
    assertFile(document, before.substring(0, from) + text + before.substring(to));
  }
}
