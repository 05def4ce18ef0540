package io.etcdprobe.cli.settings;

import io.etcdprobe.cli.common.Format;
import io.etcdprobe.cli.common.OutputAudience;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.common.Version;
import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.watch.trace.RecordedCommand;
import io.etcdprobe.watch.trace.Recorder;
import io.etcdprobe.watch.trace.Recording;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;

/** The options {@code --trace} and {@code --replay} of the commands that give one answer. */
public final class RecordingOptions {

  /**
   * Precedes the output of a replay, on standard error, so that the result equals the recorded one.
   */
  public static final String REPLAY_WARNING =
      "etcd-probe: this is a replay. Its steps come from the file, so do not run them.";

  private static final String HIDDEN = "*";

  /** The options that say how a result is shown. Only these can be given to a replay. */
  private static final Set<String> DISPLAY = Set.of("--format", "--verbose", "--no-color");

  /** The options that read or write a file by themselves. A recording never has them. */
  private static final Set<String> FILES =
      Set.of("--trace", "--replay", "--output", "--redact", ClusterConfig.OPTION);

  private static final Pattern OPTION = Pattern.compile("(?s)(--[a-z-]+)(=.*)?");

  @Option(
      names = "--trace",
      paramLabel = "FILE",
      description = {
        "record everything that this run reads, for --replay",
        "The file has addresses and process names, but no keys, values or credentials."
      })
  private @Nullable Path trace;

  @Option(
      names = "--replay",
      paramLabel = "FILE",
      description = "repeat a run from its --trace file, without the cluster")
  private @Nullable Path replay;

  /** Returns these options of a parsed command, or empty ones if it does not have them. */
  public static RecordingOptions of(CommandSpec command) {
    return command.mixins().values().stream()
        .map(CommandSpec::userObject)
        .filter(RecordingOptions.class::isInstance)
        .map(RecordingOptions.class::cast)
        .findFirst()
        .orElseGet(RecordingOptions::new);
  }

  /**
   * Starts to record a parsed command. Returns null without {@code --trace}.
   *
   * @param name the words that select the command, such as {@code kubectl check}
   */
  public @Nullable Recorder recorder(List<String> name, CommandSpec command) throws UsageException {
    if (trace == null) {
      return null;
    }
    List<String> arguments = new ArrayList<>(name);
    arguments.addAll(options(command));
    arguments.add("--");
    command.positionalParameters().forEach(each -> arguments.addAll(each.originalStringValues()));
    arguments.replaceAll(RecordingOptions::withoutUsers);
    try {
      return new Recorder(trace, new RecordedCommand(Version.number(), arguments));
    } catch (IOException refused) {
      throw new UsageException("--trace: " + refused.getMessage());
    }
  }

  /** Returns a command's options in their long form, with those from --config and no password. */
  private static List<String> options(CommandSpec command) {
    ParseResult parsed = command.commandLine().getParseResult();
    List<String> words = new ArrayList<>();
    for (OptionSpec option : parsed.matchedOptionsSet()) {
      if (!FILES.contains(option.longestName())) {
        option.originalStringValues().forEach(value -> words.add(word(option, value)));
      }
    }
    ClusterConfig.of(command)
        .values()
        .forEach((setting, value) -> {
          OptionSpec option = command.findOption(setting.option());
          if (option != null && !parsed.hasMatchedOption(option)) {
            words.add(word(option, value));
          }
        });
    words.removeIf(String::isEmpty);
    return words;
  }

  private static String word(OptionSpec option, String value) {
    String name = option.longestName();
    if (option.arity().max() == 0) {
      return value.equals("false") ? "" : name;
    }
    return name
        + "="
        + switch (name) {
          case "--password" -> HIDDEN;
          case "--user" -> withoutPassword(value);
          default -> value;
        };
  }

  /** Hides the password in {@code NAME:PASSWORD}. */
  static String withoutPassword(String user) {
    return user.replaceFirst("(?s):.+", ":" + HIDDEN);
  }

  /** Hides the credentials in addresses, which are refused only after they were recorded. */
  static String withoutUsers(String urls) {
    return urls.replaceAll("[^/,=:]*:[^/,]*@", HIDDEN + "@");
  }

  /** Opens the file of {@code --replay}. Returns null without that option. */
  public @Nullable Recording recording(CommandSpec command) throws UsageException {
    if (replay == null) {
      return null;
    }
    ParseResult parsed = command.commandLine().getParseResult();
    Optional<String> other =
        Stream.concat(
                parsed.matchedOptions().stream().map(OptionSpec::longestName),
                parsed.matchedPositionals().stream().map(PositionalParamSpec::paramLabel))
            .filter(given -> !given.equals("--replay") && !DISPLAY.contains(given))
            .findFirst();
    if (other.isPresent()) {
      throw new UsageException(
          other.get()
              + " does not work with --replay, which uses the recorded options. Remove it.");
    }
    if (new OutputAudience(parsed.matchedOptionValue("--format", Format.text)).monitors()) {
      throw new UsageException("--replay prints text or json. Change or remove --format.");
    }
    try {
      return new Recording(replay, Version.number());
    } catch (IOException unreadable) {
      throw new UsageException(String.valueOf(unreadable.getMessage()));
    }
  }

  /**
   * Returns the recorded command line, with the display options of the replay.
   *
   * @throws RecordingException if it is of another command, or would make the replay touch a file
   */
  public static List<String> arguments(Recording recording, CommandSpec command) {
    List<String> recorded = recording.command().arguments();
    int end = recorded.indexOf("--");
    int start = !recorded.isEmpty() && recorded.getFirst().equals("kubectl") ? 2 : 1;
    if (end < start || !recorded.subList(start, end).stream().allMatch(RecordingOptions::isSafe)) {
      throw recording.refusal("it has options that no recording has", null);
    }
    String name = recorded.get(start - 1);
    if (!name.equals(command.name())) {
      throw recording.refusal(
          "it is a recording of %1$s. Use etcd-probe %1$s --replay".formatted(OneLine.brief(name)),
          null);
    }
    List<String> given = options(command);
    List<String> arguments = new ArrayList<>(recorded.subList(0, end));
    arguments.removeIf(word -> given.stream().anyMatch(own -> name(own).equals(name(word))));
    arguments.addAll(given);
    arguments.addAll(recorded.subList(end, recorded.size()));
    return arguments;
  }

  private static boolean isSafe(String word) {
    return OPTION.matcher(word).matches() && !FILES.contains(name(word));
  }

  private static String name(String word) {
    return word.split("=", 2)[0];
  }
}
