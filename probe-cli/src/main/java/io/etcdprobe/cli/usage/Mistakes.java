package io.etcdprobe.cli.usage;

import io.etcdprobe.cli.common.Choices;
import io.etcdprobe.export.text.SpellingSuggestion;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.OverwrittenOptionException;
import picocli.CommandLine.ParameterException;

/** Explains a mistake in the command line in one line, with the likely correction. */
public final class Mistakes {

  /** Command and option names from other tools, mapped to their etcd-probe equivalents. */
  private static final List<Synonyms> SYNONYMS =
      List.of(
          new Synonyms("check", "status health endpoint member alarm doctor diagnose"),
          new Synonyms("watch", "monitor live"),
          new Synonyms("disk", "bench benchmark fio"),
          new Synonyms("preflight", "network"),
          new Synonyms("sidecar", "serve exporter"),
          new Synonyms("--purpose", "--for"),
          new Synonyms("--duration", "--for --time --runtime"),
          new Synonyms("--observe", "--duration"),
          new Synonyms("--scan-time", "--duration --for --time"),
          new Synonyms("--idle-timeout", "--duration --for --time --timeout"),
          new Synonyms("--endpoints", "--url --host"),
          new Synonyms("--members", "--endpoints --endpoint"),
          new Synonyms("--prometheus", "--endpoints --endpoint"),
          new Synonyms("--cacert", "--ca-file --trusted-ca-file"),
          new Synonyms("--cert", "--cert-file"),
          new Synonyms("--key", "--key-file"),
          new Synonyms("--insecure-skip-tls-verify", "-k"),
          new Synonyms("--verbose", "--debug"),
          new Synonyms("--to", "--until"));

  /**
   * Advice to show when the user passes an option that the command intentionally does not support.
   */
  private static final Map<String, String> ADVICE =
      Map.of(
          "watch --once",
          "For a single result, run: etcd-probe check",
          "watch --output",
          "To save a result, run: etcd-probe check --output FILE",
          "watch -o",
          "To save a result, run: etcd-probe check --output FILE",
          "disk --endpoints",
          "disk tests a directory. For a running cluster, run: etcd-probe check",
          "top --cluster",
          "List all members in --endpoints instead.",
          "sidecar --insecure-skip-tls-verify",
          "The sidecar always verifies certificates. Pass --cacert, and --server-name if needed.");

  private record Synonyms(String ours, String theirs) {}

  private Mistakes() {}

  /** Returns the message for options without a command. */
  public static String missingCommand(CommandSpec parent) {
    return "missing command. Example: " + firstExample(parent);
  }

  static String unknownOption(CommandSpec command, String name) {
    String advice = ADVICE.get(command.name() + " " + name);
    // Hides the rest of the argument, because it may be a secret, as in -pSECRET.
    String shown = name.matches("-[pu].+") ? name.substring(0, 2) + "..." : name;
    return "unknown option '"
        + shown
        + "'"
        + (advice != null
            ? ". " + advice
            : correction(command, name, optionNames(command).toList()));
  }

  private static Stream<String> optionNames(CommandSpec command) {
    return Stream.concat(
        command.options().stream().filter(option -> !option.hidden()).map(OptionSpec::longestName),
        command.subcommands().values().stream()
            .filter(below -> !below.getCommandName().equals("ioping"))
            .flatMap(below -> optionNames(below.getCommandSpec())));
  }

  static String missingValue(ArgSpec option) {
    return "%1$s needs a value: %1$s %2$s".formatted(name(option), option.paramLabel());
  }

  private static String correction(CommandSpec command, String word, List<String> names) {
    // Ignores dashes and case. This finds a suggestion for mistakes such as "canstop" or "-output",
    // and for abbreviations.
    String bare = bare(word);
    Stream<String> synonyms =
        SYNONYMS.stream()
            .filter(each -> List.of(each.theirs.split(" ", -1)).contains(word))
            .map(Synonyms::ours)
            .filter(names::contains);
    Stream<String> longer =
        names.stream()
            .filter(name -> bare.length() > 2 && bare(name).startsWith(bare))
            .sorted(Comparator.comparingInt(String::length));
    // If the word is short, a suggestion must start with the same letter. Otherwise almost any
    // short name would be suggested, because the spelling check allows two changed letters.
    List<String> candidates =
        names.stream()
            .filter(name ->
                bare.length() > 4 || (bare.length() > 1 && bare(name).charAt(0) == bare.charAt(0)))
            .toList();
    return Stream.concat(synonyms, longer)
        .findFirst()
        .or(() -> SpellingSuggestion.closest(word, candidates))
        .map(name -> ". Did you mean '" + name + "'?")
        .orElse(seeHelp(command));
  }

  private static String bare(String word) {
    return word.replaceAll("[-_]", "").toLowerCase(Locale.ROOT);
  }

  private static String seeHelp(CommandSpec command) {
    return ". See: " + command.qualifiedName() + " --help";
  }

  private static String firstExample(CommandSpec command) {
    return Help.examples(command).stream()
        .filter(example -> example.contains(command.qualifiedName()))
        .findFirst()
        .map(example -> example.replaceFirst(" # .*", ""))
        .orElse(command.qualifiedName() + " --help");
  }

  /** Returns the message for an error that picocli found. */
  public static String of(ParameterException error) {
    CommandSpec command = error.getCommandLine().getCommandSpec();
    List<String> unmatched = error.getCommandLine().getUnmatchedArguments();
    if (!unmatched.isEmpty()) {
      // Shows only the first word, because the next may be the password of a misspelled option.
      return unexpected(command, unmatched.getFirst());
    }
    return switch (error) {
      case MissingParameterException missing
          when missing.getMissing().getFirst().isOption()
              && !String.valueOf(error.getMessage()).startsWith("Missing required option") ->
          missingValue(missing.getMissing().getFirst());
      case OverwrittenOptionException twice ->
          name(twice.getOverwritten()) + " is given twice. Remove one.";
      case MissingParameterException missing ->
          "missing %s. Example: %s"
              .formatted(name(missing.getMissing().getFirst()), firstExample(command));
      default ->
          error.getArgSpec() == null || error.getValue() == null
              ? String.valueOf(error.getMessage())
              : name(error.getArgSpec()) + ": " + invalid(error);
    };
  }

  private static String unexpected(CommandSpec command, String word) {
    if (word.length() > 1 && word.startsWith("-")) {
      return unknownOption(command, word.split("=", 2)[0]);
    }
    if (!command.subcommands().isEmpty()) {
      return "unknown command '"
          + word
          + "'"
          + correction(command, word, List.copyOf(command.subcommands().keySet()));
    }
    boolean endpoint =
        command.optionsMap().containsKey("--endpoints") && word.matches("[^@]+:[0-9]+/?");
    return "unexpected argument '"
        + word
        + "'"
        + (endpoint ? ". Did you mean '--endpoints " + word + "'?" : seeHelp(command));
  }

  private static String invalid(ParameterException error) {
    ArgSpec argument = error.getArgSpec();
    Class<?> type = argument.auxiliaryTypes()[0];
    if (argument.converters().length > 0 && error.getCause() != null) {
      return String.valueOf(error.getCause().getMessage());
    }
    if (type.isEnum()) {
      return Choices.invalid(
          error.getValue(), Stream.of(type.getEnumConstants()).map(Object::toString).toList());
    }
    return "invalid value '%s'. Use %s."
        .formatted(
            error.getValue(),
            switch (type.getSimpleName()) {
              case "int", "Integer", "long", "Long" -> "a whole number";
              case "double", "Double" -> "a number";
              case "boolean", "Boolean" -> "true or false";
              default -> "a valid " + argument.paramLabel();
            });
  }

  private static String name(ArgSpec argument) {
    return argument instanceof OptionSpec option ? option.longestName() : argument.paramLabel();
  }
}
