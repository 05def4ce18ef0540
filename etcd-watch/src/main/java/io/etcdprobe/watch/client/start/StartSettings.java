package io.etcdprobe.watch.client.start;

import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.member.FlagsReading;
import io.etcdprobe.core.member.VersionedOptions;
import io.etcdprobe.watch.client.access.ClientUrl;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A member's startup options, from its configuration file or from its flags and environment.
 *
 * <p>If there is a configuration file, etcd ignores everything else. Otherwise a flag overrides its
 * environment variable, and an empty variable counts as not set (etcdmain/config.go, parse;
 * pkg/flags/flag.go, SetFlagsFromEnv). The command line can be read over the network. The other
 * sources can be read only on the member's machine.
 */
public final class StartSettings {

  private static final String CONFIG_FILE = "config-file";
  private static final String UNSAFE = "unsafe-no-fsync";

  /** The default client URL (embed/config.go, DefaultListenClientURLs). */
  private static final String DEFAULT_CLIENT_URL = "http://localhost:2379";

  /** The number of URLs that are read from one option, which limits the work for a forged one. */
  private static final int MAX_URLS = 32;

  /** The strings that Go parses as true (strconv.ParseBool). */
  private static final Set<String> TRUE = Set.of("1", "t", "T", "TRUE", "true", "True");

  private final Function<String, @Nullable String> settings;

  /**
   * Whether the flags, environment and configuration file are all known. Only then does an unset
   * option mean that etcd uses its default.
   */
  private final boolean complete;

  private final Supplier<Map<String, String>> all;

  private StartSettings(
      Function<String, @Nullable String> settings,
      boolean complete,
      Supplier<Map<String, String>> all) {
    this.all = all;
    this.settings = settings;
    this.complete = complete;
  }

  /**
   * Returns the options from the command line only. Returns no options if the command line names a
   * configuration file.
   *
   * @param commandLine the program and its arguments; may be empty
   */
  public static StartSettings of(List<String> commandLine) {
    return configFile(commandLine, Map.of()) == null
        ? new StartSettings(
            name -> flag(commandLine, name), false, () -> CommandLine.flags(commandLine))
        : new StartSettings(name -> null, false, () -> CommandLine.flags(commandLine));
  }

  /**
   * Returns the options from the command line and the environment combined.
   *
   * @param commandLine a command line that names no configuration file
   */
  public static StartSettings of(List<String> commandLine, Map<String, String> environment) {
    return new StartSettings(
        name -> {
          String flag = flag(commandLine, name);
          return flag != null ? flag : variable(environment, name);
        },
        true,
        () -> {
          Map<String, String> all = new HashMap<>();
          environment.forEach((name, value) ->
              all.put(
                  name.replaceFirst("^ETCD_", "").toLowerCase(Locale.ROOT).replace('_', '-'),
                  value));
          all.putAll(CommandLine.flags(commandLine));
          return all;
        });
  }

  /**
   * Returns the options from a configuration file.
   *
   * @param file the file's keys and values. Only scalar values are included, not lists or nested
   *     maps.
   */
  public static StartSettings ofFile(Map<String, String> file) {
    Map<String, String> copy = Map.copyOf(file);
    return new StartSettings(copy::get, true, () -> copy);
  }

  /**
   * Returns a member's options that not all etcd versions have.
   *
   * @param commandLine the program and its arguments, or an empty list if they are unknown
   * @param local the settings that were read on the member's machine, or null
   */
  public static VersionedOptions versioned(
      List<String> commandLine, @Nullable StartSettings local) {
    // The flags after a subcommand, as in "k3s server --debug", are not etcd's.
    boolean embedded = commandLine.size() > 1 && !commandLine.get(1).startsWith("-");
    return new VersionedOptions(
        commandLine.isEmpty()
            ? null
            : VersionedOptions.select(
                name -> !embedded && CommandLine.flag(commandLine, name) != null),
        local == null || !local.complete
            ? null
            : VersionedOptions.select(name -> local.value(name) != null));
  }

  /** Returns the configuration file that a member was started with, or null if there is none. */
  public static @Nullable String configFile(
      List<String> commandLine, Map<String, String> environment) {
    String flag = CommandLine.flag(commandLine, CONFIG_FILE);
    return flag != null && !flag.isEmpty() ? flag : variable(environment, CONFIG_FILE);
  }

  private static @Nullable String variable(Map<String, String> environment, String name) {
    String value = environment.get("ETCD_" + name.toUpperCase(Locale.ROOT).replace('-', '_'));
    return value == null || value.isEmpty() ? null : value;
  }

  private static @Nullable String flag(List<String> commandLine, String name) {
    return name.equals(UNSAFE) ? unsafe(commandLine) : CommandLine.flag(commandLine, name);
  }

  /**
   * Returns the value of {@code --unsafe-no-fsync}, or null if the flag is absent. The flag without
   * a value means true. A value must follow {@code =} and cannot be a separate argument.
   */
  private static @Nullable String unsafe(List<String> commandLine) {
    String value = null;
    for (String argument : commandLine.stream().skip(1).toList()) {
      if (argument.equals("--")) {
        break;
      }
      String flag = argument.startsWith("--") ? argument.substring(1) : argument;
      if (flag.equals("-" + UNSAFE)) {
        value = "true";
      } else if (flag.startsWith("-" + UNSAFE + "=")) {
        value = flag.substring(UNSAFE.length() + 2);
      }
    }
    return value;
  }

  /** Returns all options that are set, sorted by their flags' names. They may hold credentials. */
  public Map<String, String> all() {
    return new TreeMap<>(all.get());
  }

  /** Returns the value of an option by its flag's name, or null if it is not set or empty. */
  public @Nullable String value(String name) {
    String value = settings.apply(name);
    return value == null || value.isEmpty() ? null : value;
  }

  /**
   * Returns the URLs at which the member accepts clients, or an empty list if they are unknown. A
   * URL with a wildcard address, such as 0.0.0.0, is replaced with one URL for each of the given
   * addresses.
   */
  public List<ClientUrl> clientUrls(List<String> addresses) {
    return listenClientUrls().stream()
        .flatMap(text ->
            usable(text)
                .flatMap(url ->
                    hasWildcard(text)
                        ? addresses.stream()
                            .map(host -> new ClientUrl(url.secure(), host, url.port()))
                        : Stream.of(url)))
        .toList();
  }

  /** Returns {@code --listen-client-urls} as it is written, or an empty list if it is unknown. */
  public List<String> listenClientUrls() {
    String urls = settings.apply("listen-client-urls");
    return urls == null && !complete
        ? List.of()
        : split(urls == null ? DEFAULT_CLIENT_URL : urls).map(String::strip).toList();
  }

  /** Returns the URLs in the named option that a client can connect to. */
  public List<ClientUrl> urls(String name) {
    String urls = value(name);
    return urls == null ? List.of() : usable(urls).toList();
  }

  /** Returns the peer URLs that the member advertises, or none if the option is not set. */
  public List<String> peerUrls() {
    String urls = value("initial-advertise-peer-urls");
    return urls == null ? List.of() : split(urls).map(String::strip).map(OneLine::of).toList();
  }

  /** Returns the names of the other members in {@code --initial-cluster}, by usable peer URL. */
  public Map<String, String> initialPeers() {
    String self = Objects.requireNonNullElse(value("name"), "default");
    Map<String, String> peers = new LinkedHashMap<>();
    split(Objects.requireNonNullElse(value("initial-cluster"), ""))
        .map(entry -> entry.strip().split("=", 2))
        .filter(pair -> pair.length == 2 && ClientUrl.unusable(pair[1]) == null)
        .filter(pair -> !pair[0].equals(self) && !peerUrls().contains(pair[1]))
        .forEach(pair -> peers.put(pair[1], OneLine.of(pair[0])));
    return peers;
  }

  /** Returns whether auto-compaction is turned on. */
  public boolean autoCompacts() {
    String retention = value("auto-compaction-retention");
    return retention != null && retention.matches(".*[1-9].*");
  }

  /** Returns the options that the diagnosis rules need. */
  public FlagsReading reading() {
    String unsafe = settings.apply(UNSAFE);
    String wal = settings.apply("wal-dir");
    return new FlagsReading(
        timing(),
        unsafe != null && TRUE.contains(unsafe),
        wal != null && !wal.isEmpty(),
        value("name"),
        autoCompacts());
  }

  /**
   * Returns the heartbeat interval and election timeout, or null if they are unknown or etcd would
   * reject them.
   */
  private @Nullable ElectionTiming timing() {
    String heartbeat = settings.apply("heartbeat-interval");
    String election = settings.apply("election-timeout");
    if (heartbeat == null && election == null && !complete) {
      return null;
    }
    try {
      return new ElectionTiming(
          millis(heartbeat, ElectionTiming.DEFAULT.heartbeat()),
          millis(election, ElectionTiming.DEFAULT.election()));
    } catch (IllegalArgumentException refusedByEtcd) {
      return null;
    }
  }

  private static Duration millis(@Nullable String value, Duration otherwise) {
    return value == null ? otherwise : Duration.ofMillis(Integer.parseInt(value));
  }

  /**
   * Returns whether the member listens at an endpoint's address and port. A matching port is not
   * enough, because a tunnel may use the same port at another address.
   */
  public boolean listensAt(ClientUrl endpoint) {
    return clientUrls(List.of(endpoint.host())).stream()
        .anyMatch(url -> url.port() == endpoint.port() && loopback(url).equals(loopback(endpoint)));
  }

  private static String loopback(ClientUrl url) {
    return url.host().equals("localhost") ? "127.0.0.1" : url.host();
  }

  private static boolean hasWildcard(@Nullable String urls) {
    return urls != null && (urls.contains("//0.0.0.0:") || urls.contains("//[::]:"));
  }

  /**
   * Returns the member's separate HTTP address, or null if it has none. Uses {@code
   * --listen-client-http-urls} if possible, because that address also serves the live Raft state.
   * Otherwise uses {@code --listen-metrics-urls}.
   */
  public @Nullable URI http() {
    return Stream.of("listen-client-http-urls", "listen-metrics-urls")
        .map(settings)
        .filter(urls -> urls != null)
        .flatMap(StartSettings::usable)
        .map(url -> URI.create(url.toString()))
        .findFirst()
        .orElse(null);
  }

  /** Returns the usable URLs, with a wildcard address replaced by the loopback address. */
  private static Stream<ClientUrl> usable(String urls) {
    return split(urls)
        .map(
            url -> url.strip().replace("//0.0.0.0:", "//127.0.0.1:").replace("//[::]:", "//[::1]:"))
        .filter(url -> ClientUrl.unusable(url) == null)
        .map(ClientUrl::of);
  }

  private static Stream<String> split(String urls) {
    return Arrays.stream(urls.split(",", MAX_URLS + 1)).limit(MAX_URLS);
  }
}
