package io.etcdprobe.cli.usage;

import io.etcdprobe.cli.common.CommandHelp;
import io.etcdprobe.cli.common.ExitStatus;
import io.etcdprobe.cli.settings.AccessOptions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Formats a command's help for 80 columns. The short form fits a screen of 24 lines. */
public final class Help {

  private static final int WIDTH = 80;

  /** The maximum width of the label column. A longer label gets its own line. */
  private static final int WIDEST_LABEL = 25;

  private final CommandSpec command;
  private final boolean full;
  private final StringBuilder text = new StringBuilder();

  private Help(CommandSpec command, boolean full) {
    this.command = command;
    this.full = full;
  }

  /** Returns the text for {@code --help}, which has examples and the most common options. */
  public static String brief(CommandSpec command) {
    return new Help(command, false).write();
  }

  /** Returns the text for {@code --help-all}. */
  public static String full(CommandSpec command) {
    return new Help(command, true).write();
  }

  /**
   * Declares the help and version options, so that shell completion and the man pages include them.
   */
  public static void addOptionsTo(CommandSpec command) {
    if (!command.name().equals("ioping")) {
      command.addOption(flag("print examples and the common options", "-h", "--help"));
      command.addOption(flag("print all options and details", "--help-all"));
    }
    if (command.parent() == null) {
      command.addOption(flag("print the version", "-V", "--version"));
    }
    command.subcommands().values().forEach(below -> addOptionsTo(below.getCommandSpec()));
  }

  private static OptionSpec flag(String description, String... names) {
    return OptionSpec.builder(names).type(boolean.class).description(description).build();
  }

  /** Returns the command's examples, with their comments. */
  public static List<String> examples(CommandSpec command) {
    return List.of(usage(command).examples());
  }

  /** Returns the command's synopsis, such as {@code etcd-probe disk [OPTIONS] [DIR]}. */
  public static String synopsis(CommandSpec command) {
    StringBuilder synopsis = new StringBuilder(command.qualifiedName());
    if (!command.subcommands().isEmpty()) {
      synopsis.append(" COMMAND");
    }
    for (OptionSpec option : command.options()) {
      if (option.required()) {
        synopsis.append(' ').append(option.longestName()).append(' ').append(option.paramLabel());
      }
    }
    synopsis.append(" [OPTIONS]");
    if (command.name().equals("ioping")) {
      synopsis.append(" DIR|FILE|DEVICE");
    }
    for (PositionalParamSpec operand : command.positionalParameters()) {
      String label = operand.paramLabel() + (operand.arity().max() > 1 ? "..." : "");
      synopsis.append(operand.arity().min() == 0 ? " [" + label + "]" : " " + label);
    }
    return synopsis.toString();
  }

  /** Returns a command's own notes, followed by the shared notes for its connection options. */
  public static List<String> notes(CommandSpec command) {
    List<String> notes = new ArrayList<>(List.of(command.usageMessage().footer()));
    if (command.optionsMap().containsKey("--password")) {
      notes.add(
          "As in etcdctl, you can set ETCDCTL_ENDPOINTS, ETCDCTL_CACERT, ETCDCTL_CERT, ETCDCTL_KEY,"
              + " ETCDCTL_USER and ETCDCTL_PASSWORD instead of options. etcdctl's -w,"
              + " --command-timeout and --dial-timeout work too.");
    }
    return notes;
  }

  private static CommandHelp usage(CommandSpec command) {
    return Objects.requireNonNull(
        command.userObject().getClass().getAnnotation(CommandHelp.class), command.name());
  }

  private String write() {
    Stream.of(command.usageMessage().description())
        .takeWhile(line -> full || !line.isEmpty())
        .forEach(line -> wrap("", line));
    examples();
    if (command.subcommands().isEmpty()) {
      options();
    } else {
      commands();
    }
    if (full) {
      notes(command)
          .forEach(note -> {
            text.append('\n');
            wrap("", note);
          });
      statuses();
    } else {
      lastLines();
    }
    return text.toString();
  }

  private void examples() {
    text.append("\nExamples:\n");
    int column =
        examples(command).stream().mapToInt(example -> example.indexOf(" # ")).max().orElse(0);
    for (String example : examples(command)) {
      int comment = example.indexOf(" # ");
      String padding = comment < 0 ? "" : " ".repeat(column - comment + 1);
      text.append("  ").append(example.replace(" # ", padding + " # ")).append('\n');
    }
  }

  private void commands() {
    text.append('\n');
    for (CommandHelp.Task task : CommandHelp.Task.values()) {
      List<CommandSpec> commands = commands(task);
      if (!commands.isEmpty() && (full || !isOther(task))) {
        text.append(command.parent() == null ? task.heading() : "Commands").append(":\n");
        commands.forEach(each -> row(each.name(), 10, each.usageMessage().description()[0]));
      }
    }
  }

  private boolean isOther(CommandHelp.Task task) {
    return task == CommandHelp.Task.OTHER && command.parent() == null;
  }

  private List<CommandSpec> commands(CommandHelp.Task task) {
    return command.subcommands().values().stream()
        .map(CommandLine::getCommandSpec)
        .filter(each -> usage(each).task() == task)
        .toList();
  }

  private void options() {
    text.append("\nUsage: ").append(synopsis(command)).append('\n');
    List<ArgSpec> common = new ArrayList<>(command.positionalParameters());
    for (String name : usage(command).options()) {
      common.add(Objects.requireNonNull(command.findOption(name), name));
    }
    Collection<? extends ArgSpec> shown = full ? command.args() : common;
    int width =
        shown.stream()
            .mapToInt(argument -> label(argument).length())
            .filter(length -> length <= WIDEST_LABEL)
            .max()
            .orElse(0);
    common.forEach(argument -> row(argument, width));
    if (full) {
      List<OptionSpec> rest =
          command.options().stream().filter(option -> !common.contains(option)).toList();
      section("Connection options", rest.stream().filter(AccessOptions::contains).toList(), width);
      section(
          "More options",
          rest.stream().filter(option -> !AccessOptions.contains(option)).toList(),
          width);
    }
  }

  private void section(String heading, List<OptionSpec> options, int width) {
    if (!options.isEmpty()) {
      text.append('\n').append(heading).append(":\n");
      options.forEach(option -> row(option, width));
    }
  }

  private static String label(ArgSpec argument) {
    return argument instanceof OptionSpec option
        ? String.join(", ", option.names())
            + (option.arity().min() == 0 ? "" : " " + option.paramLabel())
        : argument.paramLabel();
  }

  private void row(ArgSpec argument, int width) {
    String[] lines = argument.description();
    for (int i = 0; i < (full ? lines.length : 1); i++) {
      row(i == 0 ? label(argument) : "", width, lines[i].replace("%%", "%"));
    }
  }

  private void row(String label, int width, String description) {
    if (label.length() > width) {
      text.append("  ").append(label).append('\n');
      row("", width, description);
    } else {
      wrap("  " + label + " ".repeat(width - label.length() + 2), description);
    }
  }

  private void statuses() {
    Map<String, String> statuses = command.usageMessage().exitCodeList();
    if (!statuses.isEmpty()) {
      text.append("\nExit status:\n");
      statuses.forEach((status, meaning) -> row(status, 2, meaning));
    }
  }

  private void lastLines() {
    text.append('\n');
    Map<String, String> statuses = command.usageMessage().exitCodeList();
    if (!command.subcommands().isEmpty()) {
      text.append("Help for a command: ").append(command.qualifiedName()).append(" COMMAND --help");
      text.append(command.parent() == null ? ". More commands: --help-all\n" : "\n");
      return;
    }
    if (statuses.containsKey(String.valueOf(ExitStatus.CRITICAL))) {
      wrap(
          "Exit status: ",
          statuses.entrySet().stream()
              .map(status -> status.getKey() + " " + status.getValue().replaceFirst(":.*", ""))
              .collect(Collectors.joining(", ")));
    }
    text.append("All options and details: ")
        .append(command.qualifiedName())
        .append(" --help-all\n");
  }

  /**
   * Appends a prefix and word-wrapped text, indenting continuation lines by the length of the
   * prefix.
   */
  private void wrap(String prefix, String words) {
    StringBuilder line = new StringBuilder(prefix);
    for (String word : words.split(" ", -1)) {
      if (line.length() > prefix.length() && line.length() + word.length() > WIDTH) {
        text.append(line.toString().stripTrailing()).append('\n');
        line = new StringBuilder(" ".repeat(prefix.length()));
      }
      line.append(word).append(' ');
    }
    text.append(line.toString().stripTrailing()).append('\n');
  }
}
