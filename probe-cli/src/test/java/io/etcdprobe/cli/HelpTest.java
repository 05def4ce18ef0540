package io.etcdprobe.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.etcdprobe.cli.ProbeProcess.Result;
import io.etcdprobe.cli.usage.Help;
import io.etcdprobe.testing.Generated;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Checks the help and the option names of every command. */
class HelpTest {

  /**
   * Maps an option to the placeholder that the help shows for its value. All commands must use the
   * same placeholder.
   */
  private static final Map<String, String> LABELS =
      Map.of(
          "--duration", "TIME",
          "--timeout", "TIME",
          "--format", "FORMAT",
          "--output", "FILE",
          "--config", "FILE",
          "--endpoints", "URL,...");

  private static final Pattern OTHER_NAMES =
      Pattern.compile(
          "--(.*-for|for|time|runtime|once|live|json|out|file|clusters|endpoint|color|.*colour)");

  private static final Map<String, String> STATUS_WORDS =
      Map.of("0", "OK", "1", "WARNING", "2", "CRITICAL", "3", "UNKNOWN", "75", "temporary");

  /**
   * Returns all commands except ioping, which copies the options and help of the original ioping
   * tool.
   */
  static Stream<String> commands() {
    return SPECS.keySet().stream().sorted().filter(name -> !name.endsWith("ioping"));
  }

  private static Stream<CommandSpec> below(CommandSpec command) {
    return Stream.concat(
        Stream.of(command),
        command.subcommands().values().stream().flatMap(each -> below(each.getCommandSpec())));
  }

  private static final Map<String, CommandSpec> SPECS =
      below(EtcdProbe.parser().getCommandSpec())
          .collect(Collectors.toMap(CommandSpec::qualifiedName, command -> command));

  private static CommandSpec spec(String name) {
    return Objects.requireNonNull(SPECS.get(name));
  }

  @ParameterizedTest
  @MethodSource("commands")
  void helpFitsOneScreenAndStartsWithExamples(String name) throws IOException {
    String help = Help.brief(spec(name));

    Generated.assertFile(
        Path.of("src/test/resources/golden/help", name.replace(' ', '-') + ".txt"), help);
    assertThat(help.lines()).hasSizeLessThan(24).allMatch(line -> line.length() <= 80);
    assertThat(help.lines().limit(4)).contains("Examples:");
  }

  @ParameterizedTest
  @MethodSource("commands")
  void fullHelpDescribesEveryOption(String name) {
    CommandSpec command = spec(name);
    String help = Help.full(command);

    assertThat(help.lines()).allMatch(line -> line.length() <= 80);
    assertThat(help).doesNotContain("DEFAULT-VALUE", "%%", "%n");
    for (OptionSpec option : visibleOptions(name).values()) {
      assertThat(option.description()).as(option.longestName()).isNotEmpty();
      if (command.subcommands().isEmpty()) {
        assertThat(help).containsPattern("(?m)^  " + String.join(", ", option.names()) + "( |$)");
      }
    }
  }

  @ParameterizedTest
  @MethodSource("commands")
  void helpExamplesAreValidCommandLines(String name) {
    List<String> calls =
        Pattern.compile("etcd-probe [^&|>)#\\n]+")
            .matcher(String.join("\n", Help.examples(spec(name))))
            .results()
            .map(MatchResult::group)
            .toList();

    assertThat(calls).anyMatch(call -> call.startsWith(name));
    for (String call : calls) {
      CommandLine parser = EtcdProbe.parser();
      List<String> words = Stream.of(call.strip().split(" +", -1)).skip(1).toList();

      assertThatCode(() -> parser.parseArgs(words.toArray(String[]::new)))
          .as(call)
          .doesNotThrowAnyException();
    }
  }

  @ParameterizedTest
  @MethodSource("commands")
  void usesTheSameOptionNamesAndValueLabelsInAllCommands(String name) {
    Map<String, OptionSpec> options = visibleOptions(name);

    assertThat(options.keySet()).noneMatch(OTHER_NAMES.asMatchPredicate());
    LABELS.forEach((option, label) -> {
      if (options.containsKey(option)) {
        assertThat(options.get(option).paramLabel()).as(option).isEqualTo(label);
      }
    });
    assertThat(options.get("-o")).isSameAs(options.get("--output"));
    assertThat(options.get("-v")).isSameAs(options.get("--verbose"));
    if (options.containsKey("--format")) {
      assertThat(options).containsKeys("--verbose", "--no-color");
    }
    if (options.containsKey("--endpoints")) {
      assertThat(options).containsKeys("--config", "--cacert", "--cert", "--key", "--timeout");
    }
  }

  @ParameterizedTest
  @MethodSource("commands")
  void describesEachExitStatusWithTheSameWordsInAllCommands(String name) {
    spec(name)
        .usageMessage()
        .exitCodeList()
        .forEach((status, meaning) -> assertThat(meaning).startsWith(STATUS_WORDS.get(status)));
  }

  @ParameterizedTest
  @CsvSource({
    "--help, etcd-probe",
    "help, etcd-probe",
    "help disk, etcd-probe disk",
    "disk --size 1 -h, etcd-probe disk",
    "preflight run --help, etcd-probe preflight run"
  })
  void printsBriefHelpForTheHelpOptionAndTheHelpCommand(String words, String name) {
    assertThat(ProbeProcess.inside(words.split(" ", -1)))
        .isEqualTo(new Result(0, Help.brief(spec(name)), ""));
  }

  @Test
  void printsFullHelpAlthoughRequiredOptionsAreMissing() {
    assertThat(ProbeProcess.inside("preflight", "run", "--help-all"))
        .isEqualTo(new Result(0, Help.full(spec("etcd-probe preflight run")), ""));
  }

  static Stream<String> allCommands() {
    return Stream.concat(
        SPECS.keySet().stream().sorted(),
        Stream.of("etcd-probe kubectl", "etcd-probe kubectl top"));
  }

  @ParameterizedTest
  @MethodSource("allCommands")
  void bothHelpsEndWithAPageThatMentionsTheCommand(String name) {
    for (String option : List.of("--help", "--help-all")) {
      Result help =
          ProbeProcess.inside(
              Stream.of((name + " " + option).split(" ", -1)).skip(1).toArray(String[]::new));
      String last = help.out().lines().toList().getLast();

      assertThat(help.status()).as("%s", help).isZero();
      assertThat(last).startsWith("Documentation: docs/");
      assertThat(MarkdownPage.ROOT.resolve(last.replaceAll(".* |#.*", "")))
          .content()
          .contains(name.replaceFirst(".* ", ""));
    }
  }

  @Test
  void usesDurationOnlyForTheTimeToMeasure() {
    assertThat(
            SPECS.values().stream()
                .flatMap(each -> Stream.ofNullable(each.findOption("--duration"))))
        .filteredOn(option -> !option.hidden())
        .isNotEmpty()
        .allSatisfy(option -> assertThat(option.description()[0]).contains("time to measure"));
  }

  @Test
  void printsHelpWhenNoCommandIsGiven() {
    Result result = ProbeProcess.inside();

    assertThat(result.status()).isEqualTo(3);
    assertThat(result.out()).contains("Examples:\n  sudo etcd-probe check ");
  }

  @ParameterizedTest
  @ValueSource(strings = {"version", "--version", "-V", "-v"})
  void printsTheVersion(String word) {
    assertThat(ProbeProcess.inside(word).out())
        .matches("etcd-probe \\d+\\.\\d+\\.\\d+ \\(revision [^)]+\\)\\R");
  }

  private static Map<String, OptionSpec> visibleOptions(String name) {
    Map<String, OptionSpec> options = new HashMap<>(spec(name).optionsMap());
    options.values().removeIf(OptionSpec::hidden);
    return options;
  }
}
