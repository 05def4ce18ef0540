package io.etcdprobe.cli.usage;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.partitioningBy;

import io.etcdprobe.cli.common.CommandHelp;
import io.etcdprobe.cli.common.ExitStatus;
import io.etcdprobe.cli.common.InstalledFiles;
import io.etcdprobe.cli.settings.AccessOptions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Help.Column;
import picocli.CommandLine.Help.TextTable;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Arranges the sections of picocli's help. The short form fits a screen of 80 by 24. */
public final class Help {

  private static final int WIDTH = 80;

  /** The maximum width of the label column. A longer label gets its own line. */
  private static final int WIDEST_LABEL = 25;

  private Help() {}

  /** Declares the help and version options of a command and its subcommands. */
  public static void addOptionsTo(CommandSpec command) {
    command
        .usageMessage()
        .abbreviateSynopsis(true)
        .sortOptions(false)
        .synopsisSubcommandLabel("COMMAND");
    // They cannot be inherited, because ioping has its own options with these names.
    if (!command.name().equals("ioping")) {
      command.addOption(
          OptionSpec.builder("-h", "--help")
              .usageHelp(true)
              .description("print examples and the common options")
              .build());
      command.addOption(
          OptionSpec.builder("--help-all")
              .help(true)
              .description("print all options and details")
              .build());
      command.addOption(
          OptionSpec.builder("-V", "--version")
              .versionHelp(true)
              .hidden(command.parent() != null)
              .description("print the version")
              .build());
    }
    command.subcommands().values().forEach(below -> addOptionsTo(below.getCommandSpec()));
  }

  /** Returns the text for {@code --help}, which has examples and the most common options. */
  public static String brief(CommandSpec command) {
    return render(command, false);
  }

  /** Returns the text for {@code --help-all}. */
  public static String full(CommandSpec command) {
    return render(command, true);
  }

  /** Returns the command's examples, with their comments. */
  public static List<String> examples(CommandSpec command) {
    if (command.parent() != null && isPlugin(command)) {
      String call = command.qualifiedName();
      return command.name().equals("can-stop")
          ? List.of(call + " -n milvus statefulset/etcd etcd-1")
          : List.of(
              call + " # the control plane", call + " -n milvus statefulset/etcd # an application");
    }
    return List.of(usage(command).examples());
  }

  /** Returns a command's own notes, followed by the shared notes for its connection options. */
  public static List<String> notes(CommandSpec command) {
    List<String> notes =
        new ArrayList<>(isPlugin(command) ? List.of() : List.of(command.usageMessage().footer()));
    if (command.optionsMap().containsKey("--password") && !isPlugin(command)) {
      notes.add(
          "As in etcdctl, you can set ETCDCTL_ENDPOINTS, ETCDCTL_CACERT, ETCDCTL_CERT, ETCDCTL_KEY,"
              + " ETCDCTL_USER and ETCDCTL_PASSWORD instead of options. etcdctl's -w,"
              + " --command-timeout and --dial-timeout work too.");
    }
    return notes;
  }

  /** Returns the last line of a help text, which names the page to read. */
  public static String pageLine(CommandHelp help) {
    return "Documentation: " + InstalledFiles.page(help.page()) + "\n";
  }

  private static boolean isPlugin(CommandSpec command) {
    return command.optionsMap().containsKey("--kubeconfig");
  }

  private static CommandHelp usage(CommandSpec command) {
    return Objects.requireNonNull(
        command.userObject().getClass().getAnnotation(CommandHelp.class), command.name());
  }

  private static String render(CommandSpec command, boolean full) {
    Map<String, IHelpSectionRenderer> sections = new LinkedHashMap<>();
    sections.put("description", help -> description(help, full));
    sections.put("examples", _ -> alignedExamples(command));
    if (command.subcommands().isEmpty()) {
      sections.put("synopsis", help -> "\nUsage: " + help.synopsis(0));
      sections.put("options", help -> options(help, full));
    } else {
      sections.put("commands", help -> commands(help, full));
    }
    if (full) {
      sections.put(
          "notes",
          _ ->
              notes(command).stream()
                  .map(note -> "\n" + wrap(note, WIDTH) + "\n")
                  .collect(joining()));
      sections.put("statuses", help -> section("\nExit status", help.exitCodeList()));
    } else {
      sections.put("more", _ -> lastLines(command));
    }
    sections.put(
        "page",
        _ -> (full ? "\n" : "") + pageLine(usage(isPlugin(command) ? command.root() : command)));
    return command
        .commandLine()
        .setHelpSectionMap(sections)
        .setHelpSectionKeys(List.copyOf(sections.keySet()))
        .getUsageMessage(Ansi.OFF);
  }

  private static String description(CommandLine.Help help, boolean full) {
    // The rest is about what a command does on a node.
    String rest = isPlugin(help.commandSpec()) ? "(?s)\\n.*" : "(?s)\\n\\n.*";
    return full && !isPlugin(help.commandSpec())
        ? help.description()
        : help.description().replaceFirst(rest, "\n");
  }

  private static String alignedExamples(CommandSpec command) {
    int column = examples(command).stream().mapToInt(line -> line.indexOf(" # ")).max().orElse(0);
    return examples(command).stream()
        .map(line -> line.replace(" # ", " ".repeat(column - line.indexOf(" # ")) + "  # "))
        .collect(joining("\n  ", "\nExamples:\n  ", "\n"));
  }

  private static String commands(CommandLine.Help help, boolean full) {
    if (help.commandSpec().parent() != null) {
      return section("\nCommands", help.commandList());
    }
    StringBuilder text = new StringBuilder("\n");
    for (CommandHelp.Task task : CommandHelp.Task.values()) {
      if (full || task != CommandHelp.Task.OTHER) {
        Map<String, CommandLine.Help> group = new LinkedHashMap<>(help.subcommands());
        group.values().removeIf(each -> usage(each.commandSpec()).task() != task);
        text.append(section(task.heading(), help.commandList(group)));
      }
    }
    return text.toString();
  }

  private static String options(CommandLine.Help help, boolean full) {
    CommandSpec command = help.commandSpec();
    List<ArgSpec> common = new ArrayList<>(command.positionalParameters());
    Stream.concat(
            Stream.of("--namespace", "--context", "--kubeconfig"),
            Stream.of(usage(command).options()))
        .flatMap(name -> Stream.ofNullable(command.findOption(name)))
        .forEach(common::add);
    Map<Boolean, List<OptionSpec>> rest =
        command.options().stream()
            .filter(option -> full && !option.hidden() && !common.contains(option))
            .collect(partitioningBy(AccessOptions::contains));
    return table(help, common, full)
        + section("\nConnection options", table(help, rest.getOrDefault(true, List.of()), full))
        + section("\nMore options", table(help, rest.getOrDefault(false, List.of()), full));
  }

  /** Uses two columns, because picocli's default of five leaves less room for descriptions. */
  private static String table(
      CommandLine.Help help, List<? extends ArgSpec> arguments, boolean full) {
    int width =
        2
            + arguments.stream()
                .mapToInt(argument -> label(argument).length())
                .filter(length -> length <= WIDEST_LABEL)
                .max()
                .orElse(0);
    TextTable table =
        TextTable.forColumns(
            help.colorScheme(),
            new Column(width + 1, 2, Column.Overflow.SPAN),
            new Column(WIDTH - width, 1, Column.Overflow.WRAP));
    table.indentWrappedLines = 0;
    for (ArgSpec argument : arguments) {
      String[] lines = argument.description();
      if (argument.isOption() && argument.required()) {
        lines[0] += " (required)";
      }
      for (int i = 0; i < (full ? lines.length : 1); i++) {
        table.addRowValues(i == 0 ? label(argument) : "", wrap(lines[i], WIDTH - width - 2));
      }
    }
    return table.toString();
  }

  /** Wraps only at spaces, because picocli would also split values such as {@code host:port}. */
  private static String wrap(String text, int width) {
    return text.replaceAll("(.{1," + width + "})(?: |$)", "$1\n").stripTrailing();
  }

  private static String label(ArgSpec argument) {
    return argument instanceof OptionSpec option
        ? String.join(", ", option.names())
            + (option.arity().min() == 0 ? "" : " " + option.paramLabel())
        : argument.paramLabel();
  }

  private static String section(String heading, String body) {
    return body.isEmpty() ? "" : heading + ":\n" + body;
  }

  private static String lastLines(CommandSpec command) {
    if (!command.subcommands().isEmpty()) {
      return "\nHelp for a command: "
          + command.qualifiedName()
          + " COMMAND --help"
          + (command.parent() == null ? ". More commands: --help-all\n" : "\n");
    }
    Map<String, String> statuses = command.usageMessage().exitCodeList();
    String summary =
        statuses.entrySet().stream()
            .map(status -> status.getKey() + " " + status.getValue().replaceFirst(":.*", ""))
            .collect(joining(", ", "\nExit status: ", ""));
    return (statuses.containsKey(String.valueOf(ExitStatus.CRITICAL)) ? summary : "")
        + "\nAll options and details: "
        + command.qualifiedName()
        + " --help-all\n";
  }
}
