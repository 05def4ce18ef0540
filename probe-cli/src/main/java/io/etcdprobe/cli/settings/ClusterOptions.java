package io.etcdprobe.cli.settings;

import io.etcdprobe.cli.common.FaultsException;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.common.timing.MemberTiming;
import io.etcdprobe.watch.client.access.Access;
import io.etcdprobe.watch.client.start.MetricsEndpoints;
import io.etcdprobe.watch.live.loop.Canary;
import io.etcdprobe.watch.live.loop.WatchOptions;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The options for connecting to a cluster and polling its members.
 *
 * @param endpoints the client URLs, with the local member first
 * @param metricsEndpoints the HTTP addresses of members that do not serve HTTP on their gRPC port
 * @param access the certificates and user
 * @param ofEtcdctl the settings that came from etcdctl's variables
 * @param canary the etcd key for test reads, and for test writes if they are allowed
 * @param discover whether to also watch the other members in the cluster's member list
 * @param interval how often each kind of data, such as status or metrics, is read from the first
 *     endpoint
 * @param peerInterval how often each kind of data is read from the other members
 * @param timeout the timeout of each request
 * @param timing the heartbeat interval and election timeout to assume if a member does not report
 *     them
 */
public record ClusterOptions(
    List<URI> endpoints,
    MetricsEndpoints metricsEndpoints,
    Access access,
    List<SettingValue> ofEtcdctl,
    Canary canary,
    boolean discover,
    Duration interval,
    Duration peerInterval,
    Duration timeout,
    MemberTiming timing) {

  static final Duration SHORTEST_INTERVAL = Duration.ofMillis(100);

  private static final ValueType<Duration> INTERVALS =
      ValueType.time(SHORTEST_INTERVAL, WatchOptions.LONGEST_INTERVAL);

  public static final Setting<List<String>> ENDPOINTS =
      Setting.of(
              "endpoints",
              ValueType.of("URL,...", ValueType.Form.LIST, ValueType::parts),
              "127.0.0.1:2379",
              "client URLs. If none is found, 127.0.0.1:2379 is used")
          .showingDefault("the etcd on this node");
  public static final Setting<List<String>> METRICS_ENDPOINTS =
      Setting.of(
          "metrics-endpoints",
          ValueType.of(
              "URL,...",
              ValueType.Form.LIST,
              text -> ValueType.parts(ValueType.filled(text, "URL,..."))),
          null,
          "where members serve HTTP, if not at the client URL. Pass a URL for each endpoint,"
              + " ENDPOINT=URL, or http://:PORT for the same port on every host");
  public static final Setting<Path> CACERT =
      Setting.of("cacert", ValueType.FILE, null, "CA certificate to verify the server (PEM)");
  public static final Setting<Path> CERT =
      Setting.of("cert", ValueType.FILE, null, "client certificate (PEM)");
  public static final Setting<Path> KEY =
      Setting.of("key", ValueType.FILE, null, "client key (PEM). PKCS#8 or PKCS#1, RSA or EC");
  public static final Setting<String> SERVER_NAME =
      Setting.of(
          "server-name",
          ValueType.text("NAME"),
          null,
          "host name to expect in the server's certificate");
  public static final Setting<String> USER =
      Setting.of("user", ValueType.text("NAME"), null, "user name, if authentication is enabled");
  public static final Setting<Path> PASSWORD_FILE =
      Setting.of("password-file", ValueType.FILE, null, "file with the password in its first line");
  public static final Setting<String> CANARY_KEY =
      Setting.of(
          "canary-key",
          ValueType.text("KEY"),
          Canary.DEFAULT_KEY,
          "key for test reads and writes. It is never created or changed");
  public static final Setting<Boolean> NO_WRITES =
      Setting.of(
          "no-writes",
          ValueType.SWITCH,
          "false",
          "send no test writes. Commit latency is then not measured");
  public static final Setting<Boolean> NO_DISCOVER =
      Setting.of(
          "no-discover",
          ValueType.SWITCH,
          "false",
          "use only the given endpoints, not all members");
  static final Setting<Duration> INTERVAL =
      Setting.of(
          "interval",
          INTERVALS,
          "2s",
          "time between requests to the local member. Test writes are sent twice as often");
  static final Setting<Duration> PEER_INTERVAL =
      Setting.of("peer-interval", INTERVALS, "5s", "time between requests to the other members");
  public static final Setting<Duration> TIMEOUT =
      Setting.of(
          "timeout",
          ValueType.time(Duration.ofMillis(1), Duration.ofMinutes(1)),
          "2s",
          "timeout of each request");
  public static final Setting<Duration> HEARTBEAT_INTERVAL =
      Setting.of(
          "heartbeat-interval",
          ValueType.ETCD_TIME,
          null,
          "the cluster's heartbeat interval. Needed only if it is not 100ms and cannot be detected."
              + " A bare number means milliseconds");
  public static final Setting<Duration> ELECTION_TIMEOUT =
      Setting.of(
          "election-timeout",
          ValueType.ETCD_TIME,
          null,
          "the cluster's election timeout. Needed only if it is not 1s and cannot be detected. A"
              + " bare number means milliseconds");

  /** The settings that another command needs in order to connect in the same way. */
  static final List<Setting<?>> CONNECTION =
      List.of(ENDPOINTS, CACERT, CERT, KEY, SERVER_NAME, USER, PASSWORD_FILE);

  static final List<Setting<?>> SETTINGS =
      List.of(
          ENDPOINTS,
          METRICS_ENDPOINTS,
          CACERT,
          CERT,
          KEY,
          SERVER_NAME,
          USER,
          PASSWORD_FILE,
          CANARY_KEY,
          NO_WRITES,
          NO_DISCOVER,
          INTERVAL,
          PEER_INTERVAL,
          TIMEOUT,
          HEARTBEAT_INTERVAL,
          ELECTION_TIMEOUT);

  /** Copies the lists. */
  public ClusterOptions {
    endpoints = List.copyOf(endpoints);
    ofEtcdctl = List.copyOf(ofEtcdctl);
  }

  /** A file that only this process's user should be able to read. */
  public record Secret(Setting<?> setting, Path file) {}

  /**
   * Reads the options from the settings.
   *
   * @throws FaultsException with one line for each invalid value
   */
  public static ClusterOptions of(Settings settings) throws FaultsException {
    SettingReader reader = new SettingReader(settings);
    ClusterOptions options = read(reader, settings);
    reader.check();
    return options;
  }

  static ClusterOptions read(SettingReader reader, Settings settings) {
    Access access = access(reader, settings);
    boolean tls = settings.impliesTls();
    List<URI> endpoints = endpoints(reader, tls);
    return new ClusterOptions(
        endpoints,
        metricsEndpoints(reader, endpoints, tls),
        access,
        settings.ofEtcdctl(),
        new Canary(reader.require(CANARY_KEY), !reader.require(NO_WRITES)),
        !reader.require(NO_DISCOVER),
        reader.require(INTERVAL),
        reader.require(PEER_INTERVAL),
        reader.require(TIMEOUT),
        timing(reader));
  }

  private static Access access(SettingReader reader, Settings settings) {
    Password password = settings.password();
    reader.requireBoth(CERT, KEY);
    if (password == null) {
      reader.requireBoth(USER, PASSWORD_FILE);
    }
    String user = reader.get(USER);
    if (user != null && user.contains(":")) {
      // Unlike etcdctl, reject user:password here, because the password must not appear in a log.
      reader.add(
          USER, "must not contain a password. Put the password in a file, and set password-file.");
    }
    return new Access(
        reader.get(CACERT),
        reader.get(CERT),
        reader.get(KEY),
        reader.get(SERVER_NAME),
        user,
        password == null ? null : password.text(),
        reader.get(PASSWORD_FILE),
        settings.opener());
  }

  private static List<URI> endpoints(SettingReader reader, boolean tls) {
    try {
      return Endpoints.parse(reader.require(ENDPOINTS), tls);
    } catch (UsageException refused) {
      reader.add(ENDPOINTS, String.valueOf(refused.getMessage()));
      return List.of();
    }
  }

  private static MetricsEndpoints metricsEndpoints(
      SettingReader reader, List<URI> endpoints, boolean tls) {
    List<String> given = reader.get(METRICS_ENDPOINTS);
    try {
      return MetricsAddresses.parse(given == null ? List.of() : given, endpoints, tls);
    } catch (UsageException refused) {
      reader.add(METRICS_ENDPOINTS, String.valueOf(refused.getMessage()));
      return MetricsEndpoints.NONE;
    }
  }

  private static MemberTiming timing(SettingReader reader) {
    int before = reader.faults();
    Duration heartbeat = reader.get(HEARTBEAT_INTERVAL);
    Duration election = reader.get(ELECTION_TIMEOUT);
    if (reader.faults() > before || (heartbeat == null && election == null)) {
      return MemberTiming.ASSUMED;
    }
    try {
      return MemberTiming.given(ElectionTiming.DEFAULT.with(heartbeat, election));
    } catch (IllegalArgumentException refused) {
      reader.add(
          election == null ? HEARTBEAT_INTERVAL : ELECTION_TIMEOUT,
          String.valueOf(refused.getMessage()));
      return MemberTiming.ASSUMED;
    }
  }

  /** Returns the files that contain secrets. */
  public List<Secret> secrets() {
    List<Secret> secrets = new ArrayList<>();
    if (access.key() != null) {
      secrets.add(new Secret(KEY, access.key()));
    }
    if (access.passwordFile() != null) {
      secrets.add(new Secret(PASSWORD_FILE, access.passwordFile()));
    }
    return secrets;
  }
}
