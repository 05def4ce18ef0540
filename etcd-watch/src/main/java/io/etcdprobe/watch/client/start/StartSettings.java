package io.etcdprobe.watch.client.start;

import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.watch.member.FlagsReading;
import io.etcdprobe.watch.client.access.ClientUrl;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A member's start options: its configuration file, or its flags and environment.
 *
 * <p>With a configuration file etcd ignores everything else. Without one, a flag overrides its
 * variable, and an empty variable counts as not set (etcdmain/config.go, parse; pkg/flags/flag.go,
 * SetFlagsFromEnv). A member's command line can be read over the network, the rest only on its
 * machine.
 */
public final class StartSettings {

  private static final String CONFIG_FILE = "config-file";
  private static final String UNSAFE = "unsafe-no-fsync";

  /** The default client URL (embed/config.go, DefaultListenClientURLs). */
  private static final String DEFAULT_CLIENT_URL = "http://localhost:2379";

  /** The texts that Go accepts as true (strconv.ParseBool). */
  private static final Set<String> TRUE = Set.of("1", "t", "T", "TRUE", "true", "True");

  private final Function<String, @Nullable String> settings;

  /** Whether options that are not set here have etcd's default, as no other source exists. */
  private final boolean whole;

  private StartSettings(Function<String, @Nullable String> settings, boolean whole) {
    this.settings = settings;
    this.whole = whole;
  }

  /**
   * The options of a command line alone; none if it has a configuration file.
   *
   * @param commandLine the program and its arguments; may be empty
   */
  public static StartSettings of(List<String> commandLine) {
    return configFile(commandLine, Map.of()) == null
        ? new StartSettings(name -> flag(commandLine, name), false)
        : new StartSettings(name -> null, false);
  }

  /**
   * The options of command line and environment together.
   *
   * @param commandLine without a configuration file
   */
  public static StartSettings of(List<String> commandLine, Map<String, String> environment) {
    return new StartSettings(
        name -> {
          String flag = flag(commandLine, name);
          return flag != null ? flag : variable(environment, name);
        },
        true);
  }

  /**
   * The options of a configuration file.
   *
   * @param file its keys with single values
   */
  public static StartSettings ofFile(Map<String, String> file) {
    return new StartSettings(Map.copyOf(file)::get, true);
  }

  /** The configuration file that a member was started with; null for none. */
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

  /** This flag is true without a value, and takes a value only after {@code =}. */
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

  /** Returns the value of an option by its flag's name, or null if it is not set or empty. */
  public @Nullable String value(String name) {
    String value = settings.apply(name);
    return value == null || value.isEmpty() ? null : value;
  }

  /**
   * Returns the URLs at which the member accepts clients; none if they are unknown. A wildcard
   * address stands for the given addresses.
   */
  public List<ClientUrl> clientUrls(List<String> addresses) {
    String urls = settings.apply("listen-client-urls");
    if (urls == null && !whole) {
      return List.of();
    }
    return Arrays.stream((urls == null ? DEFAULT_CLIENT_URL : urls).split(",", -1))
        .flatMap(text ->
            usable(text)
                .flatMap(url ->
                    anywhere(text)
                        ? addresses.stream()
                            .map(host -> new ClientUrl(url.secure(), host, url.port()))
                        : Stream.of(url)))
        .toList();
  }

  /** Returns the URLs of an option that can be connected to. */
  public List<ClientUrl> urls(String name) {
    String urls = value(name);
    return urls == null ? List.of() : usable(urls).toList();
  }

  /** The options that rules need. */
  public FlagsReading reading() {
    String unsafe = settings.apply(UNSAFE);
    String wal = settings.apply("wal-dir");
    return new FlagsReading(
        timing(), unsafe != null && TRUE.contains(unsafe), wal != null && !wal.isEmpty());
  }

  /** Null if unknown, or if etcd would not have started with it. */
  private @Nullable ElectionTiming timing() {
    String heartbeat = settings.apply("heartbeat-interval");
    String election = settings.apply("election-timeout");
    if (heartbeat == null && election == null && !whole) {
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
   * How well an endpoint matches the member's listen addresses: 0 not at all, 1 by its port, 2 by
   * its address too.
   */
  public int fits(ClientUrl endpoint) {
    String urls = settings.apply("listen-client-urls");
    if (urls == null && !whole) {
      return 0;
    }
    return usable(urls == null ? DEFAULT_CLIENT_URL : urls)
        .filter(url -> url.port() == endpoint.port())
        .mapToInt(url -> loopback(url).equals(loopback(endpoint)) || anywhere(urls) ? 2 : 1)
        .max()
        .orElse(0);
  }

  private static String loopback(ClientUrl url) {
    return url.host().equals("localhost") ? "127.0.0.1" : url.host();
  }

  private static boolean anywhere(@Nullable String urls) {
    return urls != null && (urls.contains("//0.0.0.0:") || urls.contains("//[::]:"));
  }

  /**
   * The member's separate HTTP address: {@code --listen-client-http-urls}, which also serves the
   * live raft state, else {@code --listen-metrics-urls}. Null if it has none.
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

  /** The usable URLs. A wildcard address is replaced by the loopback address. */
  private static Stream<ClientUrl> usable(String urls) {
    return Arrays.stream(urls.split(",", -1))
        .map(
            url -> url.strip().replace("//0.0.0.0:", "//127.0.0.1:").replace("//[::]:", "//[::1]:"))
        .filter(url -> ClientUrl.unusable(url) == null)
        .map(ClientUrl::of);
  }
}
