package io.etcdprobe.cli.reference;

import io.etcdprobe.cli.usage.Help;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Renders the man page of a command in man(7) format. */
final class Manual {

  private final CommandSpec command;
  private final String version;
  private final StringBuilder page = new StringBuilder();

  private Manual(CommandSpec command, String version) {
    this.command = command;
    this.version = version;
  }

  /** Returns the name of a command's man page, such as {@code etcd-probe-disk}. */
  static String name(CommandSpec command) {
    return command.qualifiedName("-");
  }

  static String of(CommandSpec command, String version) {
    Manual manual = new Manual(command, version);
    manual.write();
    return manual.page.toString();
  }

  private void write() {
    String name = name(command);
    line(
        ".TH \"%s\" 1 \"\" \"etcd-probe %s\""
            .formatted(name.toUpperCase(java.util.Locale.ROOT), version));
    section("NAME");
    text(name + " \\- " + plain(CompletionOption.purpose(command)));
    section("SYNOPSIS");
    String synopsis = Help.synopsis(command).substring(command.qualifiedName().length());
    text("\\fB" + plain(command.qualifiedName()) + "\\fR" + plain(synopsis));
    section("DESCRIPTION");
    paragraphs(command.usageMessage().description());
    examples();
    options();
    commands();
    statuses();
    footer();
    section("SEE ALSO");
    text(
        "\\fBetcd-probe\\fR(1)"
            + command.subcommands().values().stream()
                .map(each -> ", \\fB" + name(each.getCommandSpec()) + "\\fR(1)")
                .collect(Collectors.joining()));
  }

  private void examples() {
    section("EXAMPLES");
    line(".nf");
    Help.examples(command).forEach(example -> text(plain(example)));
    line(".fi");
  }

  private void options() {
    List<OptionSpec> options = command.options();
    if (options.isEmpty() && command.positionalParameters().isEmpty()) {
      return;
    }
    section("OPTIONS");
    for (PositionalParamSpec operand : command.positionalParameters()) {
      entry("\\fI" + plain(operand.paramLabel()) + "\\fR", operand.description());
    }
    for (OptionSpec option : options) {
      String names =
          List.of(option.names()).stream()
              .map(each -> "\\fB" + plain(each) + "\\fR")
              .collect(Collectors.joining(", "));
      boolean alone = option.arity().max() == 0 || option.type() == boolean.class;
      entry(
          alone ? names : names + " \\fI" + plain(option.paramLabel()) + "\\fR", described(option));
    }
  }

  private static String[] described(OptionSpec option) {
    String fallback = option.defaultValue();
    return List.of(option.description()).stream()
        .map(line -> line.replace("${DEFAULT-VALUE}", fallback == null ? "none" : fallback))
        .toArray(String[]::new);
  }

  private void commands() {
    if (command.subcommands().isEmpty()) {
      return;
    }
    section("COMMANDS");
    for (CommandLine below : command.subcommands().values()) {
      CommandSpec each = below.getCommandSpec();
      entry("\\fB" + plain(each.name()) + "\\fR", each.usageMessage().description()[0]);
    }
  }

  private void statuses() {
    Map<String, String> statuses = command.usageMessage().exitCodeList();
    if (!statuses.isEmpty()) {
      section("EXIT STATUS");
      statuses.forEach((status, meaning) -> entry("\\fB" + status + "\\fR", meaning));
    }
  }

  private void footer() {
    List<String> notes = Help.notes(command);
    if (!notes.isEmpty()) {
      section("NOTES");
      notes.forEach(this::paragraphs);
    }
  }

  private void section(String title) {
    line(".SH \"" + title + "\"");
  }

  private void entry(String head, String... lines) {
    line(".TP");
    line(head);
    for (int i = 0; i < lines.length; i++) {
      if (i > 0) {
        line(".br");
      }
      text(plain(lines[i].strip()));
    }
  }

  /** Writes lines as paragraphs. An empty string starts a new paragraph. */
  private void paragraphs(String... lines) {
    boolean begun = false;
    for (String each : lines) {
      if (each.isBlank()) {
        begun = false;
        continue;
      }
      line(begun ? ".br" : ".PP");
      text(plain(each));
      begun = true;
    }
  }

  private void text(String text) {
    // Escape a leading dot or quote, because roff would read the line as a command.
    line(text.startsWith(".") || text.startsWith("'") ? "\\&" + text : text);
  }

  private void line(String line) {
    page.append(line).append('\n');
  }

  private static String plain(String text) {
    return text.replace("\\", "\\e")
        .replace("-", "\\-")
        .replace("%n", " ")
        .replace("%%", "%")
        .replaceAll("@\\|[a-z,]+ (.*?)\\|@", "$1");
  }
}
