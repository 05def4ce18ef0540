package io.etcdprobe.cli.settings;

import io.etcdprobe.cli.common.UsageException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The environment variables of etcdctl that we read as well. As in etcdctl, an empty variable
 * counts as unset, and the text after the first colon of the user is the password.
 */
public final class EtcdctlVariables {

  private static final String PREFIX = "ETCDCTL_";
  private static final String PASSWORD = PREFIX + "PASSWORD";

  private static final Set<Setting<?>> FILES =
      Set.of(ClusterOptions.CACERT, ClusterOptions.CERT, ClusterOptions.KEY);

  private final Map<String, String> environment;

  EtcdctlVariables(Map<String, String> environment) {
    this.environment = environment;
  }

  /**
   * The user to log in as.
   *
   * @param user the name alone
   * @param password null if no variable contains one
   * @param origin of the password, empty without one
   */
  record Login(SettingValue user, @Nullable Password password, String origin) {}

  /** The name of the variable for a setting: {@code ETCDCTL_CACERT}. */
  static String name(Setting<?> setting) {
    return PREFIX + setting.key().replaceAll("[.-]", "_").toUpperCase(Locale.ROOT);
  }

  /** Whether a value comes from one of these variables. */
  public static boolean isOrigin(String origin) {
    return origin.startsWith(PREFIX);
  }

  /** The value of a setting by its variable, or null if the variable is not set. */
  @Nullable SettingValue value(Setting<?> setting) {
    String text = environment.getOrDefault(name(setting), "");
    return text.isEmpty() ? null : new SettingValue(setting, text, name(setting));
  }

  /**
   * The user and the password; null without a user.
   *
   * @throws UsageException if they make no sense; the message names the variable but not the
   *     password
   */
  @Nullable Login login() throws UsageException {
    SettingValue both = value(ClusterOptions.USER);
    if (both == null) {
      return null;
    }
    String password = environment.getOrDefault(PASSWORD, "");
    int colon = both.text().indexOf(':');
    String user = colon < 0 ? both.text() : both.text().substring(0, colon);
    if (user.isBlank()) {
      throw new UsageException(
          both.origin() + ": the user name is empty. Use NAME or NAME:PASSWORD.");
    }
    if (colon >= 0 && !password.isEmpty()) {
      throw new UsageException(
          both.origin() + " and " + PASSWORD + " both contain a password. Remove one.");
    }
    String held = colon < 0 ? password : both.text().substring(colon + 1);
    SettingValue name = new SettingValue(ClusterOptions.USER, user, both.origin());
    return held.isEmpty()
        ? new Login(name, null, "")
        : new Login(name, new Password(held), colon < 0 ? PASSWORD : both.origin());
  }

  /**
   * A message about a file. If one of these variables names the file, the message begins with it.
   */
  public static String blamed(List<SettingValue> values, String message) {
    for (SettingValue value : values) {
      if (FILES.contains(value.setting())
          && isOrigin(value.origin())
          && message.contains(value.text())) {
        return value.where() + message;
      }
    }
    return message;
  }
}
