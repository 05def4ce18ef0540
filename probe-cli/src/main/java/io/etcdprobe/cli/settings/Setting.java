package io.etcdprobe.cli.settings;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Something that can be set for a sidecar. From this one declaration come the key of the
 * configuration file, the option, the environment variable, the help, {@code --check-config} and
 * the row in docs/reference/sidecar.md. Other commands make options of it as well ({@link
 * SettingOptions}).
 *
 * @param <T> what a value is read as
 * @param key in the file: {@code probe.interval} is {@code interval} under {@code probe}
 * @param fallback the default as a user would write it, or null for none
 * @param meaning for the help and the documentation, without the default
 * @param local whether only a sidecar beside a member uses it, not one that watches many clusters
 * @param fixed whether a change takes effect only when the process starts again
 */
public record Setting<T>(
    String key,
    ValueType<T> type,
    @Nullable String fallback,
    String meaning,
    boolean local,
    boolean fixed) {

  static <T> Setting<T> of(
      String key, ValueType<T> type, @Nullable String fallback, String meaning) {
    return new Setting<>(key, type, fallback, meaning, false, false);
  }

  static <T> Setting<T> ofLocal(
      String key, ValueType<T> type, @Nullable String fallback, String meaning) {
    return new Setting<>(key, type, fallback, meaning, true, false);
  }

  static <T> Setting<T> ofFixed(
      String key, ValueType<T> type, @Nullable String fallback, String meaning) {
    return new Setting<>(key, type, fallback, meaning, false, true);
  }

  /** The option: {@code --probe-interval}. */
  public String option() {
    return "--" + key.replace('.', '-');
  }

  /** The environment variable: {@code ETCD_PROBE_PROBE_INTERVAL}. */
  public String variable() {
    return "ETCD_PROBE_" + key.replace('.', '_').replace('-', '_').toUpperCase(Locale.ROOT);
  }

  /** The key. */
  @Override
  public String toString() {
    return key;
  }
}
