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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IDefaultValueProvider;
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
   * @param plugin whether it runs as the kubectl plugin
   */
  public @Nullable Recorder recorder(CommandSpec command, boolean plugin) throws UsageException {
    if (trace == null) {
      return null;
    }
    Map<String, String> given = given(command);
    List<String> operands =
        command.positionalParameters().stream()
            .flatMap(each -> each.originalStringValues().stream())
            .map(RecordingOptions::withoutUsers)
            .toList();
    Map<String, String> defaults = defaults(command);
    defaults.keySet().removeAll(given.keySet());
    try {
      return new Recorder(
          trace,
          new RecordedCommand(Version.number(), command.name(), plugin, given, defaults, operands));
    } catch (IOException refused) {
      throw new UsageException("--trace: " + refused.getMessage());
    }
  }

  /** Returns the settings from the command line and from --config, without passwords. */
  private static Map<String, String> given(CommandSpec command) {
    Map<String, String> configured = new HashMap<>();
    ClusterConfig.of(command).values().forEach((key, value) -> configured.put(key.option(), value));
    Map<String, String> given = new HashMap<>();
    for (RecordedSetting setting : RecordedSetting.values()) {
      OptionSpec option = command.findOption(setting.option());
      String value = option == null ? null : configured.get(setting.option());
      if (option != null && command.commandLine().getParseResult().hasMatchedOption(option)) {
        value =
            isSwitch(option)
                ? String.valueOf(option.<Object>getValue())
                : String.join(",", option.originalStringValues());
      }
      if (value != null) {
        given.put(
            setting.key(),
            switch (setting) {
              case PASSWORD -> HIDDEN;
              case USER -> withoutPassword(value);
              default -> withoutUsers(value);
            });
      }
    }
    return given;
  }

  /** Returns the defaults that a command's options declare. A switch is off by default. */
  private static Map<String, String> defaults(CommandSpec command) {
    Map<String, String> defaults = new HashMap<>();
    for (RecordedSetting setting : RecordedSetting.values()) {
      OptionSpec option = command.findOption(setting.option());
      if (option != null && (option.defaultValue() != null || isSwitch(option))) {
        defaults.put(setting.key(), Objects.requireNonNullElse(option.defaultValue(), "false"));
      }
    }
    return defaults;
  }

  /** Returns the defaults of a recorded command, which replace those of this version. */
  public static IDefaultValueProvider defaults(Recording recording) {
    Map<String, String> byOption = new HashMap<>();
    recording
        .command()
        .defaults()
        .forEach((key, value) ->
            RecordedSetting.of(key).ifPresent(setting -> byOption.put(setting.option(), value)));
    return each -> each instanceof OptionSpec option ? byOption.get(option.longestName()) : null;
  }

  private static boolean isSwitch(OptionSpec option) {
    return option.arity().max() == 0;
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
   * Returns today's command line for a recording, with the display options of the replay.
   *
   * @throws RecordingException if it is of another command, or has an unknown setting
   */
  public static List<String> arguments(Recording recording, CommandSpec command) {
    RecordedCommand recorded = recording.command();
    if (!recorded.name().equals(command.name())) {
      throw recording.refusal(
          "it is a recording of %1$s. Use etcd-probe %1$s --replay"
              .formatted(OneLine.brief(recorded.name())),
          null);
    }
    Map<String, String> settings = new TreeMap<>(recorded.given());
    settings.putAll(given(command));
    List<String> arguments = new ArrayList<>(List.of(recorded.name()));
    settings.forEach((key, value) -> {
      String name =
          RecordedSetting.of(key)
              .orElseThrow(() ->
                  recording.refusal(
                      "it has the unknown setting '%s'. Either it is damaged, or a newer etcd-probe"
                              .formatted(OneLine.brief(key))
                          + " recorded it and you need that version",
                      null))
              .option();
      OptionSpec option = command.findOption(name);
      if (option == null || !isSwitch(option)) {
        arguments.add(name + "=" + value);
      } else if (value.equals("true")) {
        arguments.add(name);
      }
    });
    arguments.add("--");
    arguments.addAll(recorded.operands());
    return arguments;
  }
}
