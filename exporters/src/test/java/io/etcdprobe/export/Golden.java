package io.etcdprobe.export;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.testing.Generated;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/** Compares output with a file in {@code src/test/resources/golden}. */
public final class Golden {

  private static final Path DIRECTORY = Path.of("src/test/resources/golden");

  private Golden() {}

  /**
   * Asserts that the text equals the expected text in the named file (the "golden" file). See
   * {@link Generated} for how to update it.
   */
  public static void assertMatches(String name, String text) {
    try {
      Generated.assertFile(DIRECTORY.resolve(name), text);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** Asserts that the text fits in an 80x24 terminal and leaves one line for the prompt. */
  public static void assertFitsScreen(String text) {
    assertThat(text.lines())
        .hasSizeLessThan(24)
        .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(80));
  }
}
