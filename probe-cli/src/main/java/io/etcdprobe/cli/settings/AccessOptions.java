package io.etcdprobe.cli.settings;

import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.common.UsesEnvironment;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.logs.metrics.PrometheusServer;
import io.etcdprobe.watch.client.access.Access;
import io.etcdprobe.watch.client.access.AccessException;
import io.etcdprobe.watch.client.access.Credentials;
import io.etcdprobe.watch.client.start.MetricsEndpoints;
import io.etcdprobe.watch.discovery.LocalEtcd;
import io.etcdprobe.watch.discovery.LocalMachine;
import io.etcdprobe.watch.engine.ClusterProbe;
import io.etcdprobe.watch.kubernetes.PodCluster;
import io.etcdprobe.watch.kubernetes.Pods;
import io.etcdprobe.watch.live.loop.MemberSource;
import io.etcdprobe.watch.live.loop.MemberSources;
import io.etcdprobe.watch.live.loop.WatchOptions;
import io.etcdprobe.watch.trace.Inputs;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;

/**
 * The connection options of every command that connects to members. A command calls {@link
 * #target}, {@link #sources} and {@link #checkConnection}, in that order. Each of them fails with a
 * one-line message for the user. {@link #announce} prints which local member was found.
 */
public final class AccessOptions extends UsesEnvironment implements KubernetesOptions.User {

  /** The option that turns off the verification of server certificates. */
  public static final String INSECURE = "--insecure-skip-tls-verify";

  private static final String PASSWORD = "--password";

  /**
   * The options that apply not only when connecting to etcd, but also when connecting to a sidecar.
   */
  public static final Set<String> CREDENTIALS =
      Set.of(
          "--cacert",
          "--cert",
          "--key",
          "--server-name",
          INSECURE,
          "--user",
          PASSWORD,
          "--password-file",
          "--timeout");

  @Mixin
  private final SettingOptions options =
      SettingOptions.of(
          ClusterOptions.ENDPOINTS,
          ClusterOptions.CACERT,
          ClusterOptions.CERT,
          ClusterOptions.KEY,
          ClusterOptions.SERVER_NAME,
          ClusterOptions.USER,
          ClusterOptions.PASSWORD_FILE,
          ClusterOptions.TIMEOUT,
          ClusterOptions.METRICS_ENDPOINTS);

  @Option(
      names = PASSWORD,
      paramLabel = "TEXT",
      description = {
        "password, also as --user NAME:PASSWORD",
        "Other users can see it with ps, so prefer --password-file."
      })
  private @Nullable String givenPassword;

  @Option(names = INSECURE, description = "accept any server certificate (not safe)")
  private boolean insecure;

  /**
   * The content of the {@code --config} file. It is not only for the connection settings. {@link
   * SettingOptions} also looks up the command's other settings in it.
   */
  @Option(
      names = ClusterConfig.OPTION,
      paramLabel = "FILE",
      converter = ClusterConfig.Loader.class,
      description = "read these options from a sidecar's configuration")
  @Nullable ClusterConfig config;

  private @Nullable KubernetesOptions kubernetes;

  @Override
  public void use(KubernetesOptions plugin) {
    kubernetes = plugin;
  }

  /** Returns whether an option is one of these connection options. */
  public static boolean contains(OptionSpec option) {
    String name = option.longestName();
    return CREDENTIALS.contains(name)
        || name.equals(ClusterOptions.METRICS_ENDPOINTS.option())
        || name.equals(ClusterConfig.OPTION);
  }

  /** Returns a warning for each unsafe option that a parsed command was given. */
  public static List<String> warnings(CommandSpec command) {
    ParseResult given = command.commandLine().getParseResult();
    List<String> warnings = new ArrayList<>();
    if (given.matchedOptionValue(INSECURE, false)) {
      warnings.add("server certificates are not verified, so anyone can pose as the server.");
    }
    if (given.hasMatchedOption(PASSWORD)
        || (command.findOption(PASSWORD) != null
            && given.matchedOptionValue("--user", "").contains(":"))) {
      warnings.add("other users can see the password with ps. Use --password-file instead.");
    }
    return warnings;
  }

  /** Returns the way by which the command reads its servers. */
  LocalMachine machine() {
    return environment().machine();
  }

  Inputs inputs() {
    return environment().inputs();
  }

  /** Returns the timeout of each request. */
  public Duration timeout() {
    try {
      return Objects.requireNonNull(options.get(ClusterOptions.TIMEOUT));
    } catch (UsageException impossible) {
      throw new IllegalStateException("the command line was read with this value", impossible);
    }
  }

  /**
   * Finds the target. Command-line options have the highest precedence, and etcdctl's variables
   * come next. A missing endpoint or certificate is then taken from the local member.
   *
   * @throws ProbeException if no endpoints are given and the search for the local member fails,
   *     because a permission is missing or there are several members
   */
  public Target target() throws ProbeException, UsageException, InterruptedException {
    if (kubernetes == null) {
      return TargetFinder.forCommand(
          settings(EtcdctlVariables.of(environment())), environment().machine());
    }
    // etcdctl's variables on a workstation are probably meant for another cluster.
    Settings settings = settings(Map.of());
    Access given = credentials(settings, true).access();
    Pods pods = kubernetes.pods();
    environment().inputs().unlessReplayed(() -> pods.workload().connect(given));
    return new Target.InPods(settings.withEndpoints(pods.endpoints()), pods, kubernetes);
  }

  /**
   * Returns the sidecar at an address as the target, or finds the target if the address is null.
   */
  public Target target(@Nullable String sidecar)
      throws ProbeException, UsageException, InterruptedException {
    return sidecar == null ? target() : new Target.Sidecar(settings(Map.of()), sidecar);
  }

  private Settings settings(Map<String, String> variables) throws UsageException {
    if (timeout().isZero()) {
      throw new UsageException("--timeout must be more than 0, for example 2s.");
    }
    Settings settings = Settings.ofCommand(options.given(), givenPassword, insecure, variables);
    if (!settings.faults().isEmpty()) {
      throw new UsageException(settings.faults().getFirst());
    }
    return settings;
  }

  private MetricsEndpoints metricsAddresses(Settings settings) throws UsageException {
    String given = options.given().getOrDefault(ClusterOptions.METRICS_ENDPOINTS, "");
    try {
      return MetricsAddresses.parse(
          ValueType.parts(given), settings.endpoints(), settings.impliesTls());
    } catch (UsageException refused) {
      throw new UsageException("--metrics-endpoints: " + refused.getMessage());
    }
  }

  /**
   * Returns whether https is the default for an address without a scheme. The result is based on
   * the same settings as {@link #credentials()}.
   */
  boolean impliesTls() throws UsageException {
    return settings(Map.of()).impliesTls();
  }

  /**
   * Returns the client certificate and trusted CAs for a server that is not etcd. Ignores etcdctl's
   * variables.
   */
  public Credentials credentials() throws ProbeException, UsageException {
    return credentials(settings(Map.of()), false);
  }

  /** Returns a Prometheus server that these options connect to. Ignores etcdctl's variables. */
  public PrometheusServer server(PrometheusOptions prometheus)
      throws UsageException, AccessException {
    Access access =
        new Access(
            options.get(ClusterOptions.CACERT),
            options.get(ClusterOptions.CERT),
            options.get(ClusterOptions.KEY),
            null,
            options.get(ClusterOptions.USER),
            null,
            options.get(ClusterOptions.PASSWORD_FILE));
    boolean timed = options.given().containsKey(ClusterOptions.TIMEOUT);
    return prometheus.server(access, insecure, timed ? timeout() : PrometheusOptions.TIMEOUT);
  }

  /** Creates the data sources for reading from members. */
  public MemberSources sources(Target target)
      throws ProbeException, UsageException, InterruptedException {
    Settings settings = target.settings();
    if (!(target instanceof Target.InPods cluster)) {
      return new MemberSources(credentials(settings, true), timeout(), metricsAddresses(settings));
    }
    return environment()
        .inputs()
        .<MemberSources, InterruptedException>open(
            "tunnels",
            () -> sources(cluster.pods().members()),
            () -> new MemberSources(Credentials.offline(), timeout(), MetricsEndpoints.NONE));
  }

  private MemberSources sources(PodCluster pods) throws ProbeException, InterruptedException {
    pods.openTunnels();
    try {
      return new MemberSources(
          Credentials.evenIfExpired(pods.access()), timeout(), pods.metricsEndpoints());
    } catch (AccessException unusable) {
      throw new ProbeException(String.valueOf(unusable.getMessage()), unusable);
    }
  }

  /** Prepares the engine with what discovery knows about the target. */
  public ClusterProbe.Builder probe(Target target, WatchOptions options, MemberSources sources)
      throws UsageException {
    LocalEtcd local = target.local();
    try {
      ClusterProbe.Builder builder =
          target instanceof Target.InPods cluster
              // A member without a pod has no tunnel.
              ? ClusterProbe.of(
                      new WatchOptions(
                          options.endpoints(),
                          options.interval(),
                          options.canary(),
                          false,
                          options.timing()),
                      sources)
                  .inPods(cluster.pods())
              : ClusterProbe.of(options, sources);
      return builder
          .on(environment().machine())
          .memberStopped(local != null && !local.running())
          .onNode(target.isLocal(options.endpoints().getFirst(), environment().machine()))
          .installation(target.installation(environment()));
    } catch (IllegalArgumentException refused) {
      throw new UsageException(String.valueOf(refused.getMessage()));
    }
  }

  /**
   * Checks that the target is an etcd cluster, so that a user's mistake is not reported as an
   * outage. The check still passes if a member hangs. It also passes if some members are down but
   * another member responds.
   *
   * @param open returns the client that is already connecting to an endpoint, or null
   * @throws ProbeException if no endpoint can be reached (wrong port, TLS without certificates,
   *     stopped etcd). Also thrown if an endpoint is a peer port, or is known not to be a member of
   *     the cluster, and if the login is refused
   */
  public void checkConnection(
      Target target, MemberSources sources, Function<URI, @Nullable MemberSource> open)
      throws InterruptedException, ProbeException, UsageException {
    if (!(target instanceof Target.InPods cluster)) {
      new ConnectionCheck(environment(), target, sources).run(false, open);
    } else if (!cluster.pods().readings().lacking().isEmpty()) {
      throw new ProbeException(
          cluster.pods().readings().lacking()
              + " This command needs credentials, so pass --cacert, --cert and --key, or --user."
              + (cluster.pods().readings().statefulSet().isEmpty()
                  ? " With the chart, run it in a sidecar instead: kubectl exec -it -n kube-system"
                      + " daemonset/etcd-probe -c etcd-probe -- etcd-probe ..."
                  : ""));
    }
  }

  /**
   * Works like {@link #checkConnection}, but also passes if a certificate has expired or the login
   * is refused. Use it in a command that reports these itself.
   */
  public void checkConnectionUnlessExpired(
      Target target, MemberSources sources, Function<URI, @Nullable MemberSource> open)
      throws InterruptedException, ProbeException, UsageException {
    if (!(target instanceof Target.InPods)) {
      new ConnectionCheck(environment(), target, sources).run(true, open);
    }
  }

  /** Prints one line on standard error if discovery has supplied the endpoint or certificates. */
  public void announce(Target target) {
    if (!target.discovery().isEmpty()) {
      environment().err().println(target.discovery());
    }
  }

  private Credentials credentials(Settings settings, boolean allowExpired)
      throws ProbeException, UsageException {
    Password password = settings.password();
    SettingValue name = settings.get(ClusterOptions.USER);
    Path passwordFile = file(settings, ClusterOptions.PASSWORD_FILE);
    if (name != null
        && EtcdctlVariables.isOrigin(name.origin())
        && password == null
        && passwordFile == null) {
      throw new UsageException(name.where() + "also needs ETCDCTL_PASSWORD or --password-file");
    }
    if (password == null && (name == null) != (passwordFile == null)) {
      throw new UsageException(
          name == null
              ? "--password-file needs --user."
              : "--user needs a password. Add --password-file FILE.");
    }
    SettingValue server = settings.get(ClusterOptions.SERVER_NAME);
    Access access =
        new Access(
            file(settings, ClusterOptions.CACERT),
            file(settings, ClusterOptions.CERT),
            file(settings, ClusterOptions.KEY),
            server == null ? null : server.text(),
            name == null ? null : name.text(),
            password == null ? null : password.text(),
            passwordFile,
            settings.opener());
    Access used = insecure ? access.unverified() : access;
    return environment()
        .inputs()
        .<Credentials, RuntimeException>open(
            "credentials", () -> load(used, settings, allowExpired), Credentials::offline);
  }

  private static Credentials load(Access used, Settings settings, boolean allowExpired)
      throws ProbeException {
    try {
      return allowExpired ? Credentials.evenIfExpired(used) : Credentials.of(used);
    } catch (AccessException refused) {
      throw new ProbeException(
          EtcdctlVariables.withOrigin(settings.ofEtcdctl(), String.valueOf(refused.getMessage())),
          refused);
    }
  }

  private static @Nullable Path file(Settings settings, Setting<Path> setting)
      throws UsageException {
    SettingValue value = settings.get(setting);
    try {
      return value == null ? null : ValueType.path(value.text());
    } catch (UsageException refused) {
      throw new UsageException(value.where() + refused.getMessage());
    }
  }
}
