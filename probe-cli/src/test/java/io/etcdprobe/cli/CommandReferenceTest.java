package io.etcdprobe.cli;

import static java.util.stream.Collectors.joining;

import io.etcdprobe.cli.common.CommandHelp;
import io.etcdprobe.cli.usage.Help;
import io.etcdprobe.testing.Generated;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Generates the reference page for the commands and their exit statuses from the picocli model. */
class CommandReferenceTest {

  private static final Path COMMANDS = Path.of("../docs/reference/commands.md");
  private static final int WIDTH = 120;

  private static final CommandSpec PROGRAM = EtcdProbe.parser().getCommandSpec();

  /**
   * Matches the options, variables and URLs in a help text. The reference page formats them as
   * code.
   */
  private static final Pattern CODE =
      Pattern.compile("(?<![\\w-])--[a-z][\\w-]*|\\b[A-Z]+_[\\w=]+|https?://\\S*\\w");

  /** The rows of the options that are the same in three or more commands. */
  private static final List<String> SHARED = shared();

  private static List<String> shared() {
    List<String> all = commands().flatMap(CommandReferenceTest::options).toList();
    return all.stream().distinct().filter(row -> Collections.frequency(all, row) >= 3).toList();
  }

  private static Stream<String> options(CommandSpec command) {
    return arguments(command).map(CommandReferenceTest::option);
  }

  @Test
  void documentsEveryCommand() throws IOException {
    Generated.assertPart(
        COMMANDS,
        "commands, made by CommandReferenceTest",
        "| Command | Purpose |\n|---|---|\n"
            + commands().map(command -> row(link(command), purpose(command))).collect(joining())
            + commands().map(CommandReferenceTest::section).collect(joining())
            + "\n## Shared options\n\n| Option | Meaning |\n|---|---|\n"
            + String.join("", SHARED));
  }

  private static String name(CommandSpec command) {
    return command.qualifiedName().substring(PROGRAM.name().length() + 1);
  }

  private static Stream<CommandSpec> commands() {
    return below(PROGRAM);
  }

  private static Stream<CommandSpec> below(CommandSpec parent) {
    return parent.subcommands().values().stream()
        .map(each -> each.getCommandSpec())
        .flatMap(command -> Stream.concat(Stream.of(command), below(command)));
  }

  private static String link(CommandSpec command) {
    return "[`%s`](#%s)".formatted(name(command), name(command).replace(' ', '-'));
  }

  private static String purpose(CommandSpec command) {
    return markdown(command.usageMessage().description()[0]);
  }

  private static String section(CommandSpec command) {
    StringBuilder text = new StringBuilder("\n## " + name(command) + "\n\n");
    text.append(paragraphs(String.join("\n", command.usageMessage().description())));
    text.append("\nUsage: `")
        .append(
            new CommandLine.Help(
                    command, CommandLine.Help.defaultColorScheme(CommandLine.Help.Ansi.OFF))
                .synopsis(0)
                .strip())
        .append("`\n\n```sh\n");
    Help.examples(command).forEach(line -> text.append(line.replace(" # ", "  # ")).append('\n'));
    text.append("```\n");
    if (command.subcommands().isEmpty()) {
      text.append("\n| Option | Meaning |\n|---|---|\n");
      options(command).filter(row -> !SHARED.contains(row)).forEach(text::append);
      List<String> shared =
          options(command)
              .filter(SHARED::contains)
              .map(row -> row.replaceFirst("(?s).*?(--[\\w-]+).*", "`$1`"))
              .toList();
      if (!shared.isEmpty()) {
        text.append("\n[Shared options](#shared-options): " + String.join(", ", shared) + ".\n");
      }
    }
    for (String note : command.usageMessage().footer()) {
      text.append('\n').append(paragraphs(note));
    }
    if (!command.usageMessage().exitCodeList().isEmpty()) {
      text.append("\nExit statuses:\n\n");
      command
          .usageMessage()
          .exitCodeList()
          .forEach(
              (status, meaning) -> text.append("- `" + status + "` " + markdown(meaning) + "\n"));
    }
    return text.toString();
  }

  /**
   * Returns a command's arguments in the order in which the reference page lists them. Positional
   * parameters come first, then the most used options, and then all other options. The help options
   * are left out.
   */
  private static Stream<ArgSpec> arguments(CommandSpec command) {
    CommandHelp help = command.userObject().getClass().getAnnotation(CommandHelp.class);
    Stream<OptionSpec> options =
        Stream.concat(
                Stream.of(Objects.requireNonNull(help).options()).map(command::findOption),
                command.options().stream())
            .distinct()
            .filter(option -> !option.hidden() && !option.longestName().startsWith("--help"));
    return Stream.concat(command.positionalParameters().stream(), options);
  }

  private static String option(ArgSpec argument) {
    String label =
        argument instanceof OptionSpec option
            ? String.join(", ", option.names())
                + (option.arity().min() == 0 ? "" : " " + option.paramLabel())
            : argument.paramLabel();
    List<String> lines = List.of(argument.description());
    String details = String.join(" ", lines.subList(1, lines.size()));
    return row(
        "`" + label + "`", markdown(lines.getFirst() + (details.isEmpty() ? "" : ". " + details)));
  }

  private static String row(String... cells) {
    return Stream.of(cells)
        .map(cell -> cell.replace("|", "\\|"))
        .collect(joining(" | ", "| ", " |\n"));
  }

  /** Wraps a text whose paragraphs are separated by empty lines. */
  private static String paragraphs(String text) {
    return Stream.of(text.split("\n\n", -1))
        .map(paragraph -> markdown(paragraph.replace('\n', ' ')))
        .map(paragraph -> paragraph.replaceAll("(.{1," + WIDTH + "})(?: |$)", "$1\n"))
        .collect(joining("\n"));
  }

  private static String markdown(String help) {
    return CODE.matcher(help.replace("%%", "%"))
        .replaceAll(code -> Matcher.quoteReplacement("`" + code.group() + "`"));
  }
}
