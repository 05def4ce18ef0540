package io.etcdprobe.cli.settings;

import io.etcdprobe.cli.common.UsageException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Spec;

/**
 * A picocli mixin that turns settings into command-line options with the same names, value formats
 * and descriptions.
 */
@Command
public final class SettingOptions {

  private final List<Setting<?>> settings;
  private final boolean overriding;
  private final Map<Setting<?>, OptionSpec> options = new LinkedHashMap<>();

  private SettingOptions(List<Setting<?>> settings, boolean overriding) {
    this.settings = settings;
    this.overriding = overriding;
  }

  /** Returns options for a command other than the sidecar. */
  public static SettingOptions of(Setting<?>... settings) {
    return new SettingOptions(List.of(settings), false);
  }

  /**
   * Returns command-line options for all settings. The options override the configuration file and
   * the environment variables. Values from these three places are parsed together later, so that
   * all errors are reported at once.
   */
  public static SettingOptions overriding() {
    return new SettingOptions(SidecarOptions.SETTINGS, true);
  }

  @Spec(Spec.Target.MIXEE)
  void addTo(CommandSpec command) {
    for (Setting<?> setting : settings) {
      OptionSpec option = option(setting);
      options.put(setting, option);
      command.addOption(option);
    }
  }

  private OptionSpec option(Setting<?> setting) {
    ValueType<?> type = setting.type();
    OptionSpec.Builder option =
        OptionSpec.builder(setting.option())
            .paramLabel(type.label())
            .description(described(setting));
    return switch (type.form()) {
      case LIST -> option.arity("1").type(List.class).auxiliaryTypes(String.class).build();
      case SWITCH ->
          overriding
              ? option.arity("0..1").type(String.class).fallbackValue("true").build()
              : option.arity("0").type(boolean.class).build();
      case SINGLE -> {
        if (!overriding) {
          option.converters(text -> readable(type, text));
        }
        yield option.arity("1").type(String.class).build();
      }
    };
  }

  /**
   * Splits a setting's description in two. The first part is for the short help and has the first
   * sentence and the default value. The second part, if any, has the remaining sentences.
   */
  private static String[] described(Setting<?> setting) {
    String[] lines = setting.meaning().split("\\. ", 2);
    if (setting.shownDefault() != null && setting.type().form() != ValueType.Form.SWITCH) {
      lines[0] += " (default: " + setting.shownDefault() + ")";
    }
    if (lines.length > 1) {
      lines[1] += ".";
    }
    return lines;
  }

  /**
   * Parses the text while picocli reads the command line, and returns the text unchanged. This lets
   * picocli reject a malformed duration or size, as it does for all other options.
   */
  private static String readable(ValueType<?> type, String text) {
    try {
      type.parser().parse(text);
    } catch (UsageException refused) {
      // The code that uses the value reports this error later.
    }
    return text;
  }

  /**
   * Returns the values that the user set. A value that is not on the command line is taken from the
   * {@code --config} file.
   */
  public Map<Setting<?>, String> given() {
    Map<Setting<?>, String> texts = new LinkedHashMap<>();
    options.forEach((setting, option) -> {
      Object value = option.getValue();
      if (value instanceof List<?> list) {
        texts.put(setting, String.join(",", list.stream().map(String::valueOf).toList()));
      } else if (value != null) {
        texts.put(setting, value.toString());
      } else if (option.command() != null) { // The kubectl plugin removes some options.
        ClusterConfig.of(option.command())
            .value(setting)
            .ifPresent(text -> texts.put(setting, text));
      }
    });
    return texts;
  }

  /** Returns whether a boolean option is turned on. */
  public boolean isOn(Setting<Boolean> setting) {
    return given().getOrDefault(setting, "").equals("true");
  }

  /**
   * Returns the value of an option, or else its default, or null if it has neither.
   *
   * @throws UsageException if the value cannot be parsed
   */
  public <T> @Nullable T get(Setting<T> setting) throws UsageException {
    String text = given().getOrDefault(setting, setting.fallback());
    try {
      return text == null ? null : setting.type().parser().parse(text);
    } catch (UsageException refused) {
      throw new UsageException(setting.option() + ": " + refused.getMessage());
    }
  }
}
