package io.etcdprobe.cli;

import static io.etcdprobe.cli.MarkdownPage.ROOT;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.testing.Generated;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Requires an upgrade step in the changelog for each public name that is removed. */
class PublicNamesTest {

  private static final Path LIST = ROOT.resolve("docs/development/public-names.txt");

  private static final Pattern STEPS =
      Pattern.compile("(?ms)^### Upgrade steps$(.*?)(?=^#{2,3} |\\z)");

  private static final String STEP =
      """
      ## 2.0.0

      ### Upgrade steps

      #### Replace it

      Use `top --new` instead of `top --old`.

      ```removed
      %s
      ```
      """;

  @Test
  void listsEveryPublicNameAndLosesNoneWithoutAnUpgradeStep() throws IOException {
    Set<String> current = PublicNames.current();
    String changelog = Files.readString(ROOT.resolve("CHANGELOG.md"));

    // This comes first, so that -Drewrite cannot accept a removal.
    List<String> missing = withoutStep(Files.readAllLines(LIST), current, changelog);
    assertThat(missing)
        .withFailMessage(
            "Public names are gone. Restore them, or add a step to \"### Upgrade steps\" in"
                + " CHANGELOG.md that says what users must do, and ends with:%n```removed%n%s%n```",
            String.join("\n", missing))
        .isEmpty();
    Generated.assertFile(LIST, String.join("\n", current) + "\n");
  }

  @Test
  void acceptsOnlyNamesThatAStepListsAsRemoved() {
    List<String> before = List.of("top", "top --new", "top --old", "top --older");

    assertThat(withoutStep(before, Set.of("top"), STEP.formatted("top --old")))
        .containsExactly("top --new", "top --older");
  }

  @Test
  void acceptsThePartsOfANameOnlyIfThatNameIsGoneToo() {
    List<String> before = List.of("json .a", "json .a.b", "json .a[].c");
    String changelog = STEP.formatted("json .a");

    assertThat(withoutStep(before, Set.of(), changelog)).isEmpty();
    assertThat(withoutStep(before, Set.of("json .a"), changelog))
        .containsExactly("json .a.b", "json .a[].c");
  }

  @Test
  void ignoresNamesOutsideOfAStepWithText() {
    String step = STEP.formatted("top");

    assertThat(
            List.of(
                step.replace("Upgrade steps", "Features"),
                step.replace("#### Replace it", "### Features\n\n#### New"),
                step.replaceFirst("Use .*", "")))
        .allSatisfy(changelog ->
            assertThat(withoutStep(List.of("top"), Set.of(), changelog)).containsExactly("top"));
  }

  /** Returns the names that are gone without a step, leaving out the parts of such a name. */
  private static List<String> withoutStep(List<String> before, Set<String> now, String changelog) {
    List<String> gone = before.stream().filter(name -> !now.contains(name)).toList();
    Set<String> announced = announced(changelog);
    return gone.stream()
        .filter(name -> gone.stream().noneMatch(whole -> isPart(name, whole)))
        .filter(name -> !announced.contains(name))
        .toList();
  }

  private static boolean isPart(String name, String whole) {
    return name.length() > whole.length()
        && name.startsWith(whole)
        && " .[(".indexOf(name.charAt(whole.length())) >= 0;
  }

  /** Returns the lines of the "removed" blocks in the steps that have text below their heading. */
  private static Set<String> announced(String changelog) {
    return STEPS
        .matcher(changelog)
        .results()
        .flatMap(section -> Stream.of(section.group(1).split("(?m)^#### .*$", -1)))
        .map(step -> MarkdownPage.parse(Path.of("CHANGELOG.md"), step))
        .filter(step -> !step.prose().isBlank())
        .flatMap(step -> step.blocks().stream())
        .filter(block -> block.language().equals("removed"))
        .flatMap(block -> block.text().lines())
        .collect(toSet());
  }
}
