package io.etcdprobe.cli.settings;

import io.etcdprobe.cli.common.FaultsException;
import io.etcdprobe.cli.common.UsageException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the values of settings and collects what is wrong with them, so that all faults are
 * reported at once. A value that cannot be read is replaced by the default until then.
 */
final class SettingReader {

  private final Settings settings;
  private final List<String> faults;

  SettingReader(Settings settings) {
    this.settings = settings;
    this.faults = new ArrayList<>(settings.faults());
  }

  /** The value of a setting, or null if it has none. */
  <T> @Nullable T get(Setting<T> setting) {
    SettingValue value = settings.get(setting);
    if (value == null) {
      return null;
    }
    try {
      return setting.type().read(value.text());
    } catch (UsageException refused) {
      add(value, String.valueOf(refused.getMessage()));
      return fallback(setting);
    }
  }

  private static <T> @Nullable T fallback(Setting<T> setting) {
    String text = setting.fallback();
    try {
      return text == null ? null : setting.type().read(text);
    } catch (UsageException impossible) {
      throw new IllegalStateException(setting + " has a default that it refuses", impossible);
    }
  }

  /** The value of a setting that always has one. */
  <T> T require(Setting<T> setting) {
    T value = get(setting);
    if (value == null) {
      throw new IllegalStateException(setting + " has no default");
    }
    return value;
  }

  /** Adds a fault of a setting that has a value. */
  void add(Setting<?> setting, String fault) {
    SettingValue value = settings.get(setting);
    if (value == null) {
      throw new IllegalStateException(setting + " is not set");
    }
    add(value, fault);
  }

  private void add(SettingValue value, String fault) {
    faults.add(value.where() + fault);
  }

  /** Requires that both settings have a value or none has. */
  void requireBoth(Setting<?> one, Setting<?> other) {
    SettingValue first = settings.get(one);
    SettingValue second = settings.get(other);
    if (first != null && second == null) {
      add(first, "also needs " + inWordsOf(first, other));
    } else if (first == null && second != null) {
      add(second, "also needs " + inWordsOf(second, one));
    }
  }

  /** The name of the other setting of a pair, in the words of the source that set the first one. */
  private static String inWordsOf(SettingValue set, Setting<?> other) {
    if (!EtcdctlVariables.isOrigin(set.origin())) {
      return other.key();
    }
    return ClusterOptions.PASSWORD_FILE.equals(other)
        ? "ETCDCTL_PASSWORD or password-file"
        : EtcdctlVariables.name(other);
  }

  int faults() {
    return faults.size();
  }

  /**
   * Ends the reading.
   *
   * @throws FaultsException with a line for each fault, if there is one
   */
  void check() throws FaultsException {
    if (!faults.isEmpty()) {
      throw new FaultsException(faults);
    }
  }
}
