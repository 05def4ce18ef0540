package io.etcdprobe.cli.settings;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Declares one sidecar setting. The configuration key, command-line option and environment variable
 * are derived from this declaration. So are the help text and the {@code --check-config} output.
 * Other commands also turn settings into options ({@link SettingOptions}).
 *
 * @param <T> the type of the parsed value
 * @param key the key in the configuration file. A dot means nesting, so {@code probe.interval} is
 *     the key {@code interval} under {@code probe}
 * @param fallback the default as a user would write it, or null for none
 * @param shownDefault the default as the help describes it, or null to leave it out
 * @param meaning the description for the help and documentation, without the default
 * @param fixed whether a change takes effect only after a restart
 */
public record Setting<T>(
    String key,
    ValueType<T> type,
    @Nullable String fallback,
    @Nullable String shownDefault,
    String meaning,
    boolean fixed) {

  static <T> Setting<T> of(
      String key, ValueType<T> type, @Nullable String fallback, String meaning) {
    return new Setting<>(key, type, fallback, fallback, meaning, false);
  }

  static <T> Setting<T> ofFixed(
      String key, ValueType<T> type, @Nullable String fallback, String meaning) {
    return new Setting<>(key, type, fallback, fallback, meaning, true);
  }

  Setting<T> showingDefault(String words) {
    return new Setting<>(key, type, fallback, words, meaning, fixed);
  }

  /** Returns the option name, such as {@code --probe-interval}. */
  public String option() {
    return "--" + key.replace('.', '-');
  }

  /** Returns the environment variable name, such as {@code ETCD_PROBE_PROBE_INTERVAL}. */
  public String variable() {
    return "ETCD_PROBE_" + key.replace('.', '_').replace('-', '_').toUpperCase(Locale.ROOT);
  }

  @Override
  public String toString() {
    return key;
  }
}
