package io.etcdprobe.cli.usage;

import io.etcdprobe.cli.common.DurationText;
import io.etcdprobe.cli.common.FormatOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.Stack;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.TypeConversionException;

/**
 * Lets users write options as they do for etcdctl and kubectl. Each alias is a hidden option that
 * hands the real option back to picocli, so commands see only their own option names.
 */
public final class Aliases {

  /** The launcher selects JVM flags by the first argument, and ioping has its own syntax. */
  private static final Set<String> MUST_BE_FIRST = Set.of("sidecar", "explain", "ioping");

  private final CommandSpec command;

  /** The options that came before the name of a subcommand. */
  private final List<String> early = new ArrayList<>();

  private String longestTimeout = "0s";

  private Aliases(CommandSpec command) {
    this.command = command;
  }

  /** Adds the aliases to a command and its subcommands. The parser is then good for one use. */
  public static void addTo(CommandSpec root) {
    new Aliases(root).add(List.of());
  }

  private void add(List<String> inherited) {
    command.preprocessor((words, _, _, _) -> {
      if (!inherited.isEmpty()
          && MUST_BE_FIRST.contains(command.name())
          && command.root().name().equals("etcd-probe")) {
        throw mistake(
            "%1$s must come first. Put the options after it: etcd-probe %1$s OPTIONS"
                .formatted(command.name()));
      }
      if (!command.subcommands().isEmpty()
          && !words.isEmpty()
          && Set.of("help", "version").contains(words.peek())) {
        words.push("--" + words.pop());
      }
      words.addAll(inherited.reversed());
      return false;
    });
    addEtcdctlNames();
    for (CommandLine subcommand : command.subcommands().values()) {
      new Aliases(subcommand.getCommandSpec()).add(early);
      if (!subcommand.getCommandName().equals("ioping")) {
        subcommand.getCommandSpec().optionsMap().forEach(this::acceptEarly);
      }
    }
  }

  /** picocli's inherited options don't fit here, because each command has different options. */
  private void acceptEarly(String name, OptionSpec option) {
    alias(name, option, (value, _) -> early.add(value.map(text -> name + "=" + text).orElse(name)));
  }

  private void addEtcdctlNames() {
    OptionSpec format = command.optionsMap().get("--format");
    if (format != null) {
      rename("-w", format);
      rename("--write-out", format);
      shorthand("--json", "--format=json");
      for (String name : List.of("text", "json", "nagios", "npd", "simple", "table")) {
        shorthand("-w" + name, "--format=" + name);
        shorthand("-o" + name, "--format=" + name);
      }
      for (String name : List.of("-o", "--output")) {
        alias(
            name,
            format,
            (value, words) ->
                words.push(
                    "--format="
                        + value
                            .filter(FormatOption::isName)
                            .orElseThrow(() -> mistake(Mistakes.unknownOption(command, name)))));
      }
    }
    OptionSpec endpoints = command.optionsMap().get("--endpoints");
    if (endpoints != null) {
      rename("--endpoint", endpoints);
    }
    OptionSpec timeout = command.optionsMap().get("--timeout");
    if (timeout != null) {
      for (String name : List.of("--command-timeout", "--dial-timeout")) {
        alias(name, timeout, (value, words) -> useLongestTimeout(name, value.orElseThrow(), words));
      }
    }
    // These commands find all members by default.
    if (command.optionsMap().containsKey("--no-discover")
        || Set.of("can-stop", "defrag").contains(command.name())) {
      alias(
          "--cluster",
          null,
          (value, words) ->
              value.filter("false"::equals).ifPresent(_ -> words.push("--no-discover")));
    }
  }

  private void useLongestTimeout(String name, String value, Stack<String> words) {
    DurationText duration = new DurationText();
    try {
      if (duration.convert(value).compareTo(duration.convert(longestTimeout)) > 0) {
        longestTimeout = value;
      }
    } catch (TypeConversionException invalid) {
      throw mistake(name + ": " + invalid.getMessage());
    }
    if (words.stream().noneMatch(word -> word.matches("--(command|dial)-timeout(=.*)?"))) {
      words.push("--timeout=" + longestTimeout);
    }
  }

  private void rename(String name, OptionSpec option) {
    alias(
        name,
        option,
        (value, words) -> words.push(option.longestName() + "=" + value.orElseThrow()));
  }

  private void shorthand(String name, String replacement) {
    alias(
        name,
        null,
        (value, words) -> {
          if (value.isPresent()) {
            throw mistake(name + " takes no value.");
          }
          words.push(replacement);
        });
  }

  /**
   * Adds a hidden option, unless the name is taken.
   *
   * @param like the option whose kind of value it takes, or null if it needs no value
   * @param action gets the value and the arguments that picocli has not read yet
   */
  private void alias(
      String name, @Nullable OptionSpec like, BiConsumer<Optional<String>, Stack<String>> action) {
    if (command.optionsMap().containsKey(name)) {
      return;
    }
    boolean needsValue = like != null && like.arity().min() > 0;
    IParameterPreprocessor replace =
        (words, _, option, info) -> {
          boolean attached = "=".equals(info.get("separator"));
          if (needsValue && !attached && (words.isEmpty() || words.peek().startsWith("--"))) {
            throw mistake(Mistakes.missingValue(option));
          }
          action.accept(
              needsValue || attached ? Optional.of(words.pop()) : Optional.empty(), words);
          return true;
        };
    command.addOption(
        OptionSpec.builder(name)
            .hidden(true)
            .arity(needsValue ? "1" : "0")
            .paramLabel(like == null ? "" : like.paramLabel())
            .preprocessor(replace)
            .build());
  }

  private ParameterException mistake(String message) {
    return new ParameterException(command.commandLine(), message);
  }
}
