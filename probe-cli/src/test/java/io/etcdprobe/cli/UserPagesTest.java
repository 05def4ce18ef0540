package io.etcdprobe.cli;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keeps the project's internal names and words out of the pages for users. */
class UserPagesTest {

  private static final Pattern FOR_USERS =
      Pattern.compile(
          "(README|CHANGELOG|SECURITY)\\.md|examples/.*|docs/(?!decisions/|development/|samples/).*");

  /** The only page whose readers need class names. */
  private static final Path JAVA_API = Path.of("docs/reference/java-api.md");

  private static final Pattern CAMEL_CASE = Pattern.compile("\\b[A-Z][a-z0-9]+[A-Z]\\w*");

  /** Matches an abbreviated or full hash with a digit and a letter, unless it is part of a URL. */
  private static final Pattern COMMIT =
      Pattern.compile("(?<![\\w/.-])(?=[0-9a-f]*[0-9])(?=[0-9a-f]*[a-f])[0-9a-f]{7,40}\\b");

  private static final Pattern DECISION = Pattern.compile("(?i)decisions?[/ ]\\d{4}");

  /** Matches the words of the code and the lab for which docs/concepts.md has usual ones. */
  private static final Pattern OUR_WORDS =
      Pattern.compile(
          "(?i)\\b(harm(s|ed)?|troubles?|doubts?|nights?|look(s|ed|ing)?\\s+back|lab/run)\\b");

  @Test
  void pagesForUsersNameNoClassCommitOrDecisionAndUseNoInternalWord() throws IOException {
    Set<String> classes = classes();
    List<MarkdownPage> pages =
        MarkdownPage.all().stream()
            .filter(page -> FOR_USERS.matcher(page.file().toString()).matches())
            .toList();

    assertThat(pages)
        .map(MarkdownPage::toString)
        .contains("README.md", "docs/guides/talos.md", "examples/systemd/README.md");
    assertThat(pages)
        .flatMap(page -> internals(page, classes).map(found -> "\n" + page + ": " + found).toList())
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "`UserPagesTest` checks this.",
        "We measured it on 64945a201.",
        "See [why](../decisions/0073-name.md).",
        "Decision 0085 has the reason.",
        "Recent harm is a warning.",
        "It also looks\nback one day."
      })
  void findsEachKindOfInternal(String sentence) throws IOException {
    assertThat(internals(MarkdownPage.parse(Path.of("page.md"), sentence), classes())).hasSize(1);
  }

  private static Set<String> classes() throws IOException {
    return MarkdownPage.repositoryFiles().stream()
        .map(file -> file.getFileName().toString())
        .filter(name -> name.endsWith(".java"))
        .map(name -> name.substring(0, name.length() - ".java".length()))
        .collect(toSet());
  }

  /** Searches only the prose, because code blocks show the program's output as it is. */
  private static Stream<String> internals(MarkdownPage page, Set<String> classes) {
    // Readers don't see the comments that mark generated parts.
    String text = page.prose().replaceAll("<!--.*?-->", "");
    return Stream.concat(
        matches(CAMEL_CASE, text)
            .filter(name -> classes.contains(name) && !page.file().equals(JAVA_API)),
        Stream.of(COMMIT, DECISION, OUR_WORDS).flatMap(pattern -> matches(pattern, text)));
  }

  private static Stream<String> matches(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(MatchResult::group);
  }
}
