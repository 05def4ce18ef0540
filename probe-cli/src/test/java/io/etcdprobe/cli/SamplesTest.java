package io.etcdprobe.cli;

import static io.etcdprobe.cli.MarkdownPage.ROOT;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.etcdprobe.cli.MarkdownPage.Block;
import io.etcdprobe.testing.Generated;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Fills the marked blocks of all pages with {@link Samples}. See docs/samples/README.md. */
class SamplesTest {

  private static final Path LIST = Path.of("docs/samples/README.md");

  private static final Pattern MARKER = Pattern.compile("( *)<!-- sample: (\\S+) -->");

  private static final Pattern ANY_MARKER = Pattern.compile("(?m)^\\s*<!--\\s*sample\\b");

  static Stream<MarkdownPage> pages() throws IOException {
    return MarkdownPage.all().stream().filter(page -> ANY_MARKER.matcher(page.prose()).find());
  }

  @ParameterizedTest
  @MethodSource("pages")
  void showsTheCurrentOutput(MarkdownPage page) throws IOException {
    Path file = ROOT.resolve(page.file());

    Generated.assertFile(file, filled(Files.readString(file), Samples::text));
  }

  @Test
  void listsAllSamples() throws IOException {
    Generated.assertPart(
        ROOT.resolve(LIST),
        "samples, made by SamplesTest",
        Samples.ALL.stream()
            .map(sample -> "| `%s` | %s |\n".formatted(sample.name(), sample.shows()))
            .collect(joining("", "| Name | Shows |\n|---|---|\n", "")));
  }

  @Test
  void showsEverySampleOnSomePage() throws IOException {
    assertThat(
            pages()
                .flatMap(page -> MARKER.matcher(page.prose()).results())
                .map(use -> use.group(2)))
        .containsAll(Samples.ALL.stream().map(Samples.Sample::name).toList());
  }

  @Test
  void replacesOnlyMarkedBlocksAndKeepsTheirIndentation() {
    String page =
        """
        <!-- sample: a -->
        ```console
        old
        ```
        1. Step
           <!-- sample: b -->
           ```console
           ```
        ````markdown
        <!-- sample: c -->
        ```console
        ```
        ````
        """;

    assertThat(filled(page, name -> "$ " + name + "\n\nnew\n"))
        .isEqualTo(
            page.replace("old", "$ a\n\nnew")
                .replace("   ```console\n", "   ```console\n   $ b\n\n   new\n"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "<!-- sample: top -->\n\n```console\n```\n",
        "<!-- sample: top -->\n```sh\n```\n",
        "<!--sample:top-->\n```console\n```\n",
        "<!-- sample: no-such-name -->\n```console\n```\n"
      })
  void rejectsAMarkerThatItCannotFill(String page) {
    assertThatThrownBy(() -> filled(page, Samples::text)).isInstanceOf(AssertionError.class);
  }

  /** Returns a page in which each marked block has the text of its sample. */
  private static String filled(String text, UnaryOperator<String> samples) {
    MarkdownPage page = MarkdownPage.parse(Path.of(""), text);
    List<String> lines = new ArrayList<>(text.lines().toList());
    int count = 0;
    // From the end, so that the line numbers of the remaining blocks stay valid.
    for (Block block : page.blocks().reversed()) {
      Matcher marker = MARKER.matcher(block.line() > 1 ? lines.get(block.line() - 2) : "");
      if (marker.matches() && block.language().equals("console")) {
        List<String> content =
            lines.subList(block.line(), block.line() + (int) block.text().lines().count());
        content.clear();
        samples
            .apply(marker.group(2))
            .lines()
            .forEach(line -> content.add((marker.group(1) + line).stripTrailing()));
        count++;
      }
    }
    assertThat(ANY_MARKER.matcher(page.prose()).results().count())
        .as("markers. Each must be <!-- sample: NAME -->, directly above a console block")
        .isEqualTo(count);
    return String.join("\n", lines) + "\n";
  }
}
