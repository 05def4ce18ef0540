package io.etcdprobe.cli.settings;

import com.fasterxml.jackson.core.type.TypeReference;
import io.etcdprobe.cli.common.Environment;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.watch.trace.Input;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads etcdctl's environment variables, with the same rules as etcdctl. An empty variable counts
 * as unset. In {@code ETCDCTL_USER}, the text after the first colon is the password.
 */
public final class EtcdctlVariables {

  private static final String PREFIX = "ETCDCTL_";
  private static final String PASSWORD = PREFIX + "PASSWORD";

  private static final Set<Setting<?>> FILES =
      Set.of(ClusterOptions.CACERT, ClusterOptions.CERT, ClusterOptions.KEY);

  private static final Input<Map<String, String>> RECORDED =
      Input.of("variables of etcdctl", new TypeReference<>() {});

  private final Map<String, String> environment;

  EtcdctlVariables(Map<String, String> environment) {
    this.environment = environment;
  }

  /**
   * The user to log in as.
   *
   * @param user the user name without the password
   * @param password the password, or null if no variable contains one
   */
  record Login(SettingValue user, @Nullable Password password) {}

  /** Returns the variable name for a setting, such as {@code ETCDCTL_CACERT}. */
  static String name(Setting<?> setting) {
    return PREFIX + setting.key().replaceAll("[.-]", "_").toUpperCase(Locale.ROOT);
  }

  /**
   * Returns whether a value came from one of etcdctl's variables.
   *
   * @param origin where the value was set, such as {@code ETCDCTL_CACERT} or {@code --cacert}
   */
  public static boolean isOrigin(String origin) {
    return origin.startsWith(PREFIX);
  }

  /** Returns a setting's value from its variable, or null if the variable is not set. */
  @Nullable SettingValue value(Setting<?> setting) {
    String text = environment.getOrDefault(name(setting), "");
    return text.isEmpty() ? null : new SettingValue(setting, text, name(setting));
  }

  /**
   * Returns the user and password, or null if no user is set or {@code ETCDCTL_USER} is overridden.
   *
   * @param given the user from an option or a file, or null
   * @throws UsageException if they are invalid; the message names the variable but not the password
   */
  @Nullable Login login(@Nullable SettingValue given) throws UsageException {
    SettingValue both = value(ClusterOptions.USER);
    String password = environment.getOrDefault(PASSWORD, "");
    if (given != null) {
      return both != null || password.isEmpty()
          ? null
          : new Login(given, new Password(password, PASSWORD));
    }
    if (both == null) {
      return null;
    }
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
        ? new Login(name, null)
        : new Login(name, new Password(held, colon < 0 ? PASSWORD : both.origin()));
  }

  /**
   * Adds the name of an etcdctl variable to the start of an error message. This happens only if the
   * message mentions a file whose path came from that variable.
   */
  public static String withOrigin(List<SettingValue> values, String message) {
    for (SettingValue value : values) {
      if (FILES.contains(value.setting())
          && isOrigin(value.origin())
          && message.contains(value.text())) {
        return value.where() + message;
      }
    }
    return message;
  }

  /**
   * Returns the variables of a command. A recording has those that are used, without the password.
   */
  static Map<String, String> of(Environment environment) {
    Map<String, String> recorded =
        environment.inputs().read(RECORDED, () -> withoutPassword(environment.variables()));
    return environment.inputs().replayed() ? recorded : environment.variables();
  }

  private static Map<String, String> withoutPassword(Map<String, String> all) {
    Map<String, String> kept = new HashMap<>(all);
    kept.keySet()
        .removeIf(name -> !name.matches(PREFIX + "(ENDPOINTS|CACERT|CERT|KEY|USER|PASSWORD)"));
    kept.computeIfPresent(PASSWORD, (_, password) -> password.isEmpty() ? "" : "*");
    kept.computeIfPresent(PREFIX + "USER", (_, user) -> RecordingOptions.withoutPassword(user));
    kept.computeIfPresent(PREFIX + "ENDPOINTS", (_, urls) -> RecordingOptions.withoutUsers(urls));
    return kept;
  }
}
