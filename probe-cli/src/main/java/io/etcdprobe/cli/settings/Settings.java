package io.etcdprobe.cli.settings;

import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.export.text.SpellingSuggestion;
import io.etcdprobe.watch.client.access.Access;
import io.etcdprobe.watch.client.access.FileOpener;
import io.etcdprobe.watch.discovery.LocalEtcd;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds the value of each setting and where the value came from. The precedence, from highest to
 * lowest, is: option, environment variable, configuration file, etcdctl's variables, default.
 *
 * @param values the settings that have a value
 * @param faults one error line for each key, variable or value that could not be read as a setting
 * @param password the password from the command line or etcdctl's variables; null if there is none
 * @param tls whether TLS is needed although no setting says so
 * @param opener opens the certificate and key files
 */
public record Settings(
    Map<Setting<?>, SettingValue> values,
    List<String> faults,
    @Nullable Password password,
    boolean tls,
    FileOpener opener) {

  /** The environment variable that names the configuration file. */
  static final String FILE_VARIABLE = "ETCD_PROBE_CONFIG";

  private static final String PREFIX = "ETCD_PROBE_";

  /**
   * The ETCD_PROBE_ variables that are not settings. The last three are for this program's own
   * tests.
   */
  private static final Set<String> OTHERS =
      Set.of(
          FILE_VARIABLE,
          "ETCD_PROBE_COMMAND",
          "ETCD_PROBE_DEBUG",
          "ETCD_PROBE_ETCD_DIRS",
          "ETCD_PROBE_KUBERNETES_DIR",
          "ETCD_PROBE_PROMETHEUS_DIRS");

  /**
   * Matches variables that look like ours but come from Kubernetes. Kubernetes adds them to every
   * container if the name of a Service starts with etcd-probe.
   */
  private static final Pattern OF_KUBERNETES =
      Pattern.compile(
          PREFIX
              + "(.*_)?(SERVICE_HOST|SERVICE_PORT(_.*)?|PORT|PORT_[0-9]+_(TCP|UDP|SCTP)(_(PROTO|PORT|ADDR))?)");

  /** Copies the collections. */
  public Settings {
    values = Map.copyOf(values);
    faults = List.copyOf(faults);
  }

  /**
   * Reads all settings of a sidecar, including defaults.
   *
   * @param file the configuration file, or null to use the one named in the environment, if any
   * @param options the values from the command line
   */
  public static Settings of(
      @Nullable Path file, Map<String, String> environment, Map<Setting<?>, String> options) {
    List<String> faults = new ArrayList<>();
    Path used = file(file, environment);
    List<SettingValue> given =
        new ArrayList<>(used == null ? List.of() : ConfigFile.read(used, faults));
    new TreeMap<>(environment)
        .forEach((name, text) -> variable(name, text, faults).ifPresent(given::add));
    options.forEach(
        (setting, text) -> given.add(new SettingValue(setting, text, setting.option())));
    return of(given, faults, environment);
  }

  /**
   * Reads the settings of a command from its options and from etcdctl's variables.
   *
   * @param password the value of {@code --password}, or null to look for {@code --user
   *     NAME:PASSWORD}
   * @param tls whether the options ask for TLS in another way than by a setting
   */
  static Settings ofCommand(
      Map<Setting<?>, String> options,
      @Nullable String password,
      boolean tls,
      Map<String, String> environment) {
    List<String> faults = new ArrayList<>();
    Map<Setting<?>, String> texts = new HashMap<>(options);
    String[] login = options.getOrDefault(ClusterOptions.USER, "").split(":", 2);
    if (login.length == 2) {
      texts.put(ClusterOptions.USER, login[0]);
      if (password != null) {
        faults.add("--user and --password both contain a password. Remove one.");
      }
    }
    List<SettingValue> given = new ArrayList<>();
    texts.forEach((setting, text) -> given.add(new SettingValue(setting, text, setting.option())));
    Settings read = of(given, faults, environment);
    String secret = login.length == 2 ? login[1] : password;
    return new Settings(
        read.values,
        read.faults,
        secret == null ? read.password : new Password(secret, "the command line"),
        tls,
        read.opener);
  }

  /**
   * Completes the given values, of which later ones win, with etcdctl's variables and the defaults.
   * A certificate's key and a user's password come from a variable unless the variable for their
   * other half is overridden, because they would then belong to something else.
   */
  private static Settings of(
      List<SettingValue> given, List<String> faults, Map<String, String> environment) {
    Map<Setting<?>, SettingValue> values = new HashMap<>();
    given.forEach(value -> values.put(value.setting(), value));
    EtcdctlVariables etcdctl = new EtcdctlVariables(environment);
    values.computeIfAbsent(ClusterOptions.ENDPOINTS, etcdctl::value);
    values.computeIfAbsent(ClusterOptions.CACERT, etcdctl::value);
    if (Stream.of(ClusterOptions.CERT, ClusterOptions.KEY)
        .noneMatch(half -> values.containsKey(half) && etcdctl.value(half) != null)) {
      values.computeIfAbsent(ClusterOptions.CERT, etcdctl::value);
      values.computeIfAbsent(ClusterOptions.KEY, etcdctl::value);
    }
    Password password = null;
    try {
      EtcdctlVariables.Login login = etcdctl.login(values.get(ClusterOptions.USER));
      if (login != null) {
        values.put(ClusterOptions.USER, login.user());
        password = values.containsKey(ClusterOptions.PASSWORD_FILE) ? null : login.password();
      }
    } catch (UsageException refused) {
      faults.add(String.valueOf(refused.getMessage()));
    }
    for (Setting<?> setting : SidecarOptions.SETTINGS) {
      String fallback = setting.fallback();
      if (fallback != null) {
        values.putIfAbsent(setting, new SettingValue(setting, fallback, SettingValue.DEFAULT));
      }
    }
    return new Settings(values, faults, password, false, FileOpener.PLAIN);
  }

  /**
   * Returns the value that a variable sets. Adds a fault if it looks like ours but sets nothing.
   */
  private static Optional<SettingValue> variable(String name, String text, List<String> faults) {
    if (!name.startsWith(PREFIX)
        || OTHERS.contains(name)
        || OF_KUBERNETES.matcher(name).matches()) {
      return Optional.empty();
    }
    for (Setting<?> setting : SidecarOptions.SETTINGS) {
      if (setting.variable().equals(name)) {
        return Optional.of(new SettingValue(setting, text, name));
      }
    }
    faults.add(
        name
            + ": "
            + (Secrets.isSecret(name.substring(PREFIX.length()))
                ? Secrets.ADVICE
                : "unknown variable"
                    + SpellingSuggestion.suggestion(
                        name, SidecarOptions.SETTINGS.stream().map(Setting::variable).toList())));
    return Optional.empty();
  }

  /** Returns the given configuration file, or else the one named in the environment, or null. */
  public static @Nullable Path file(@Nullable Path given, Map<String, String> environment) {
    String named = environment.getOrDefault(FILE_VARIABLE, "");
    return given != null || named.isEmpty() ? given : Path.of(named);
  }

  /** Returns the value of a setting, or null if it is not set and has no default. */
  public @Nullable SettingValue get(Setting<?> setting) {
    return values.get(setting);
  }

  /** Returns whether the user named endpoints, by an option, a file or a variable. */
  public boolean endpointsGiven() {
    return given(ClusterOptions.ENDPOINTS);
  }

  /**
   * Returns whether https is the default for an address without a scheme. This is the case if a TLS
   * setting or a user is configured. So a password is sent in clear text only if the URL explicitly
   * begins with http://.
   */
  boolean impliesTls() {
    return tls
        || given(ClusterOptions.CACERT)
        || given(ClusterOptions.CERT)
        || given(ClusterOptions.SERVER_NAME)
        || given(ClusterOptions.USER);
  }

  /** Returns the client URLs of the members. */
  public List<URI> endpoints() throws UsageException {
    SettingValue given = Objects.requireNonNull(get(ClusterOptions.ENDPOINTS));
    try {
      return Endpoints.parse(ValueType.parts(given.text()), impliesTls());
    } catch (UsageException refused) {
      throw new UsageException(given.where() + refused.getMessage());
    }
  }

  /** Returns whether discovery has added a value. */
  boolean usesFoundValues() {
    return values.values().stream().anyMatch(value -> value.origin().equals(SettingValue.FOUND));
  }

  /** Returns a copy with the endpoints that discovery has found, even if the user gave others. */
  Settings withEndpoints(List<URI> members) {
    return with(
        ClusterOptions.ENDPOINTS,
        members.stream().map(URI::toString).collect(Collectors.joining(",")));
  }

  /** Returns a copy with a local member's certificates wherever the user did not pass any. */
  Settings withCertificatesOf(LocalEtcd etcd) {
    Access access = etcd.access();
    Settings found = orFound(ClusterOptions.CACERT, access.trustedCa());
    if (!given(ClusterOptions.CERT) && !given(ClusterOptions.KEY)) {
      found =
          found
              .orFound(ClusterOptions.CERT, access.certificate())
              .orFound(ClusterOptions.KEY, access.key());
    }
    if (!endpointsGiven()) {
      found = found.orFound(ClusterOptions.SERVER_NAME, access.serverName());
    }
    return new Settings(
        found.values,
        faults,
        password,
        tls || etcd.endpoint().getScheme().equals("https"),
        access.opener());
  }

  /** Returns a copy with a value that discovery has found, unless the user has set one. */
  Settings orFound(Setting<?> setting, @Nullable Object value) {
    return value == null || given(setting) ? this : with(setting, value.toString());
  }

  private Settings with(Setting<?> setting, String found) {
    Map<Setting<?>, SettingValue> all = new HashMap<>(values);
    all.put(setting, new SettingValue(setting, found, SettingValue.FOUND));
    return new Settings(all, faults, password, tls, opener);
  }

  /** Returns whether the user set a value. */
  public boolean given(Setting<?> setting) {
    SettingValue value = get(setting);
    return value != null
        && !value.origin().equals(SettingValue.DEFAULT)
        && !value.origin().equals(SettingValue.FOUND);
  }

  /** Returns the values that the user set. */
  List<SettingValue> given() {
    return SidecarOptions.SETTINGS.stream()
        .filter(this::given)
        .map(values::get)
        .map(Objects::requireNonNull)
        .toList();
  }

  /** Returns the values that came from etcdctl's variables. */
  public List<SettingValue> ofEtcdctl() {
    return given().stream().filter(value -> EtcdctlVariables.isOrigin(value.origin())).toList();
  }

  /** Returns the setting with the given configuration key, or null. */
  public static @Nullable Setting<?> ofKey(String key) {
    for (Setting<?> setting : SidecarOptions.SETTINGS) {
      if (setting.key().equals(key)) {
        return setting;
      }
    }
    return null;
  }

  /** Returns whether a name is a group of keys in the configuration file, such as {@code probe}. */
  public static boolean isGroup(String name) {
    return SidecarOptions.SETTINGS.stream()
        .anyMatch(setting -> setting.key().startsWith(name + "."));
  }

  /** Returns the settings whose values differ from those in {@code before}. */
  public List<Setting<?>> changes(Settings before) {
    List<Setting<?>> changed = new ArrayList<>();
    for (Setting<?> setting : SidecarOptions.SETTINGS) {
      SettingValue then = before.get(setting);
      SettingValue now = get(setting);
      if (!Objects.equals(then == null ? null : then.text(), now == null ? null : now.text())) {
        changed.add(setting);
      }
    }
    return changed;
  }

  /** Formats all settings as a configuration file, with each value's origin in a comment. */
  public String effective() {
    StringBuilder text = new StringBuilder();
    String group = "";
    for (Setting<?> setting : SidecarOptions.SETTINGS) {
      int dot = setting.key().indexOf('.');
      String itsGroup = dot < 0 ? "" : setting.key().substring(0, dot);
      if (!itsGroup.equals(group) && !itsGroup.isEmpty()) {
        text.append(itsGroup).append(":\n");
      }
      group = itsGroup;
      SettingValue value = get(setting);
      String name = (dot < 0 ? "" : "  ") + setting.key().substring(dot + 1);
      text.append(
          value == null
              ? String.format("# %s is not set%n", setting.key())
              : String.format("%-52s # %s%n", name + ": " + quoted(value), origin(value)));
    }
    return text.toString();
  }

  private String origin(SettingValue value) {
    return value.setting().equals(ClusterOptions.USER) && password != null
        ? value.origin() + " (password from " + password.origin() + ")"
        : value.origin();
  }

  private static String quoted(SettingValue value) {
    return value.setting().type().form() == ValueType.Form.SWITCH
        ? value.text()
        : '"' + value.text().replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }
}
