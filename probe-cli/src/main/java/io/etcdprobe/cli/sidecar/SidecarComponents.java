package io.etcdprobe.cli.sidecar;

import io.etcdprobe.cli.common.FaultsException;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.settings.ClusterOptions;
import io.etcdprobe.cli.settings.EtcdctlVariables;
import io.etcdprobe.cli.settings.ListenAddress;
import io.etcdprobe.cli.settings.OutputOptions;
import io.etcdprobe.cli.settings.ProbeOptions;
import io.etcdprobe.cli.settings.ProtectSettings;
import io.etcdprobe.cli.settings.SidecarOptions;
import io.etcdprobe.core.common.installation.ControlPlane;
import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.installation.Shell;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.history.Roster;
import io.etcdprobe.core.watch.sidecar.DiskSample;
import io.etcdprobe.core.watch.sidecar.SidecarReport;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.MemberWindow;
import io.etcdprobe.export.log.LineSink;
import io.etcdprobe.export.prometheus.SidecarMetrics;
import io.etcdprobe.export.server.HttpListener;
import io.etcdprobe.fsync.probe.DiskProbeOptions;
import io.etcdprobe.watch.client.access.Access;
import io.etcdprobe.watch.client.access.AccessException;
import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.client.access.Credentials;
import io.etcdprobe.watch.discovery.EtcdFinder;
import io.etcdprobe.watch.discovery.LocalEndpoint;
import io.etcdprobe.watch.discovery.LocalMachine;
import io.etcdprobe.watch.engine.ClusterProbe;
import io.etcdprobe.watch.engine.LocalHost;
import io.etcdprobe.watch.history.HistoryStore;
import io.etcdprobe.watch.live.loop.MemberSources;
import io.etcdprobe.watch.live.loop.WatchOptions;
import io.etcdprobe.watch.trace.TraceWriter;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds the resources that a sidecar opens from its configuration: the engine, the disk probe, the
 * outputs and the HTTP listener. A reload replaces only the resources whose options changed.
 */
final class SidecarComponents implements AutoCloseable {

  /**
   * The shutdown timeout. It must be shorter than a container's termination grace period, which may
   * be only 5s.
   */
  static final long CLOSING_MILLIS = 2500;

  /** The size of a test write, which is the default of {@code disk} too. */
  private static final int PROBE_BYTES = 2300;

  private final LocalMachine machine;
  private final @Nullable ControlPlane nodes;

  private final NoticeLog log;
  private final SidecarMetrics metrics;

  private final EvaluationTimer timer;
  private final CommandRequests commands;
  private final LocalHost host;
  private final HistoryStore history;
  private final ViewSharing peers;

  private final @Nullable TraceWriter trace;
  private SidecarOptions options;
  private LineSink events;
  private volatile ClusterProbe cluster;
  private volatile @Nullable SidecarListener listener;

  /**
   * Opens the outputs, the poller for this machine, and the {@link ClusterProbe} that monitors the
   * cluster.
   *
   * @param metrics the Prometheus metrics that the sidecar serves. Each disk sample updates them
   * @param timer the timer for the next evaluation of the cluster. It is woken early when something
   *     unusual happens
   * @throws UsageException if a resource named in the configuration is unavailable
   */
  SidecarComponents(
      LocalMachine machine,
      @Nullable ControlPlane nodes,
      SidecarOptions options,
      NoticeLog log,
      SidecarMetrics metrics,
      EvaluationTimer timer)
      throws UsageException {
    this.machine = machine;
    this.nodes = nodes;
    this.options = options;
    this.log = log;
    this.metrics = metrics;

    this.timer = timer;
    commands = new CommandRequests(timer);
    trace = OutputTargets.trace(options.output().trace(), log);
    events = OutputTargets.events(options.output().events(), log);
    history =
        new HistoryStore(
            options.output().history(),
            InstantSource.system(),
            what -> log.write("history", "history: " + what),
            commands::request);
    peers = new ViewSharing(options.output(), history, timer, log);
    host = new LocalHost(local(options));
    measure(options);
    try {
      cluster = watch(options);
    } catch (UsageException | RuntimeException refused) {
      host.close();
      events.close();
      history.close();
      throw refused;
    }
  }

  /**
   * Checks every resource that the sidecar would open at startup. The port is not checked, because
   * another process may be using it right now.
   *
   * @throws FaultsException if the web configuration is invalid
   * @throws UsageException if another resource named in the configuration is unavailable
   */
  static void check(SidecarOptions options) throws FaultsException, UsageException {
    checkAccess(options.cluster());
    Path data = options.probe().data();
    if (data != null) {
      checkVolumes(data, options.probe().directory());
    }
    SidecarListener.check(options.output().listen(), options.output().webConfig());
    OutputTargets.check(options.output());
  }

  /**
   * Checks that the disk probe's directory is on the same file system as etcd's WAL. The check is
   * skipped if {@code data} has no {@code wal} subdirectory.
   */
  private static void checkVolumes(Path data, @Nullable Path probed) throws UsageException {
    if (!Files.exists(data) && !Files.notExists(data)) {
      // Another user owns the directory above it, as with RKE2's CIS profile.
      throw new UsageException(
          "this user may not open "
              + data
              + ". Create a directory on etcd's disk, and set probe-dir (Helm: etcd.probeDir) to"
              + " it.");
    }
    if (!Files.isDirectory(data)) {
      throw new UsageException(
          "the directory " + data + " does not exist. Check where etcd keeps its data.");
    }
    Path wal = data.resolve("wal");
    try {
      if (probed != null
          && !Files.getAttribute(wal, "unix:dev").equals(Files.getAttribute(probed, "unix:dev"))) {
        throw new UsageException(
            "probe-dir is not on the file system of "
                + wal
                + ", so the sidecar would measure another disk. Create a directory on etcd's disk,"
                + " and set probe-dir (Helm: etcd.probeDir) to it.");
      }
    } catch (IOException unknown) {
      // The check is skipped. Either the WAL is stored elsewhere, or the probe directory does not
      // exist yet. The sidecar waits for a missing probe directory.
    }
  }

  /**
   * Starts the HTTP listener if one is configured.
   *
   * @param latest supplies the latest report, or null before the first one
   * @throws FaultsException if the address or the web configuration needs a manual fix
   */
  void listen(Supplier<@Nullable SidecarReport> latest) throws FaultsException {
    ListenAddress address = options.output().listen();
    if (address != null) {
      listener =
          SidecarListener.start(
              address,
              options.output().webConfig(),
              wanted ->
                  HttpListener.start(
                      wanted,
                      metrics,
                      latest,
                      history::snapshot,
                      history::traces,
                      () -> cluster.watch().history(),
                      () -> cluster.watch().inspect(),
                      this::peerPages));
    }
  }

  private Map<String, String> peerPages() {
    Map<String, String> pages = new TreeMap<>();
    SidecarListener own = listener;
    if (own != null) {
      peers.hosts().forEach((name, at) -> own.pageAt(at).ifPresent(url -> pages.put(name, url)));
    }
    return pages;
  }

  /**
   * Returns the saved member list if it may be that of the first endpoint. Another scheme or port
   * means another member, or that views would no longer use TLS.
   */
  private Optional<Roster> savedRoster() {
    ClientUrl own = ClientUrl.of(cluster.endpoint());
    return Optional.ofNullable(history.roster())
        .filter(saved -> cluster.onNode() && ClientUrl.unusable(saved.endpoint()) == null)
        .filter(saved -> ClientUrl.of(saved.endpoint()).secure() == own.secure())
        .filter(saved -> ClientUrl.of(saved.endpoint()).port() == own.port());
  }

  /** Evaluates the cluster. A member that has been down since the start gets its saved name. */
  WatchReport evaluate() {
    cluster.watch().remember(savedRoster().flatMap(Roster::own).orElse(null));
    return cluster.evaluate();
  }

  /**
   * Keeps the exchange with the other sidecars going, and adds a note for each missing view.
   *
   * @param recorded whether the history has this report. If not, no new peer is asked yet, because
   *     the history ignores views until it knows the cluster, and a peer sends its past only once
   */
  WatchReport exchange(ClusterWindow window, WatchReport report, boolean recorded) {
    Optional<Roster> roster = Roster.of(window, report);
    roster.ifPresent(history::keep);
    if (roster.isEmpty()) {
      String ownId = window.localMember().map(MemberWindow::id).orElse("");
      roster = savedRoster().filter(saved -> saved.memberId().equals(ownId));
      roster.ifPresent(history::assume);
    }
    return peers.exchange(cluster, recorded ? roster.orElse(null) : null, report);
  }

  SidecarOptions options() {
    return options;
  }

  CommandRequests commands() {
    return commands;
  }

  LineSink events() {
    return events;
  }

  HistoryStore history() {
    return history;
  }

  LocalHost host() {
    return host;
  }

  ClusterProbe cluster() {
    return cluster;
  }

  @Nullable SidecarListener listener() {
    return listener;
  }

  /**
   * Applies a new configuration. New resources are opened before the old ones are closed. Only the
   * disk probe and the HTTP listener are closed first. A reload does not wait for missing resources
   * as startup does, because the old configuration still works.
   *
   * @param sameMember whether a new watch keeps what is known about the member's cluster
   * @throws FaultsException if the web configuration is invalid. Nothing has changed in that case
   * @throws UsageException if another resource is unavailable. Nothing has changed in that case
   */
  void change(SidecarOptions wanted, boolean sameMember) throws FaultsException, UsageException {
    OutputOptions output = wanted.output();
    boolean otherEvents = !output.events().equals(options.output().events());
    boolean otherWeb = !Objects.equals(output.webConfig(), options.output().webConfig());
    // A new probe directory may be on another volume. A new Watch is created, so that it does not
    // compare new measurements with measurements of the old volume.
    boolean otherWatch =
        !wanted.cluster().equals(options.cluster())
            || onNode(wanted) != cluster.onNode()
            || !wanted.protect().equals(options.protect())
            || !Objects.equals(wanted.probe().directory(), options.probe().directory());
    boolean otherMachine =
        !wanted.probe().equals(options.probe())
            || !local(wanted).equals(local(options))
            || !wanted.cluster().timing().equals(options.cluster().timing());
    if (otherEvents) {
      OutputTargets.check(output);
    }
    if (otherWatch) {
      checkAccess(wanted.cluster());
    }
    if (otherWeb && listener != null) {
      SidecarListener.check(options.output().listen(), output.webConfig());
    }
    LineSink newEvents = otherEvents ? OutputTargets.events(output.events(), log) : events;
    try {
      if (otherWatch) {
        replaceWatch(wanted, sameMember);
      }
    } catch (UsageException refused) {
      replace(newEvents, events);

      throw refused;
    }
    if (otherMachine) {
      measure(wanted);
    }
    replace(events, newEvents);
    events = newEvents;
    if (otherWeb && listener != null) {
      listener = listener.reopenWith(output.webConfig());
    }
    options = wanted;
  }

  private void measure(SidecarOptions wanted) {
    ProbeOptions probe = wanted.probe();

    Path directory = probe.directory();
    DiskProbeOptions writes =
        directory == null || probe.off()
            ? null
            : new DiskProbeOptions(
                directory,
                probe.interval(),
                DiskProbeOptions.DEFAULT_JITTER,
                PROBE_BYTES,
                wanted.cluster().timing().timing());
    host.use(
        new LocalHost.Target(local(wanted), directory, probe.data(), writes),
        this::observe,
        timer::wake);
  }

  /** Returns the endpoint of the member on this machine. */
  private static URI local(SidecarOptions options) {
    return LocalEndpoint.first(options.cluster().endpoints()).getFirst();
  }

  /**
   * Returns whether a member runs on this machine. Its address may not show that, as with a host
   * name, but a directory on its disk does.
   */
  private static boolean onNode(SidecarOptions options) {
    ClientUrl url = ClientUrl.of(local(options));
    return options.probe().directory() != null
        || options.probe().data() != null
        || LocalEndpoint.isLocal(url)
        || LocalEndpoint.onBridge(url);
  }

  /** Finds out how the member is installed. In a pod, only the mounted files may show that. */
  private Installation installation(SidecarOptions options) {
    Access access = options.cluster().access();
    Map<String, String> certificates = new HashMap<>();
    Optional.ofNullable(access.trustedCa())
        .ifPresent(file -> certificates.put("ETCDCTL_CACERT", file.toString()));
    Optional.ofNullable(access.certificate())
        .ifPresent(file -> certificates.put("ETCDCTL_CERT", file.toString()));
    Optional.ofNullable(access.key())
        .ifPresent(file -> certificates.put("ETCDCTL_KEY", file.toString()));
    Shell shell = Shell.UNKNOWN.connected(List.of(), certificates).withControlPlane(nodes);
    ClientUrl url = ClientUrl.of(local(options));
    EtcdFinder.Found found = machine.at(url);
    return found == null && LocalEndpoint.isLocal(url)
        ? machine.installationWithoutData(shell)
        : machine.installation(found == null ? null : found.etcd(), shell);
  }

  private void observe(DiskSample sample) {
    metrics.observe(sample);
    history.add(sample);
  }

  private ClusterProbe watch(SidecarOptions wanted) throws UsageException {
    ProtectSettings.prepare(wanted.protect());
    ClusterOptions given = wanted.cluster();
    WatchOptions polling =
        new WatchOptions(
            LocalEndpoint.first(given.endpoints()),
            given.interval(),
            given.canary(),
            given.discover(),
            given.timing().assumed() ? null : given.timing().timing(),
            given.peerInterval(),
            true);
    try {
      return ClusterProbe.of(polling, sources(given, true))
          .host(onNode(wanted) ? host : null)
          .protect(wanted.protect(), true, what -> log.write("protect", what))
          .whenUnusual(timer::wake)
          .history(history)
          .installation(installation(wanted))
          .askSystemd()
          .trace(trace)
          .start();
    } catch (IllegalArgumentException refused) {
      throw new UsageException("endpoints: " + refused.getMessage());
    }
  }

  private static void checkAccess(ClusterOptions options) throws UsageException {
    try (MemberSources sources = sources(options, false)) {
      options.endpoints().forEach(endpoint -> sources.source(endpoint).close());
    } catch (IllegalArgumentException refused) {
      throw new UsageException("endpoints: " + refused.getMessage());
    }
  }

  private static MemberSources sources(ClusterOptions options, boolean waits)
      throws UsageException {
    try {
      return new MemberSources(
          waits ? Credentials.awaited(options.access()) : Credentials.of(options.access()),
          options.timeout(),
          options.metricsEndpoints());
    } catch (AccessException refused) {
      throw new UsageException(
          EtcdctlVariables.withOrigin(options.ofEtcdctl(), String.valueOf(refused.getMessage())));
    }
  }

  /**
   * Replaces the {@link ClusterProbe} that monitors the cluster if missing credentials have become
   * available. Credentials are the certificates, their keys and the password.
   */
  void watchWhenPossible() {
    if (cluster.credentialsArrived()) {
      try {
        replaceWatch(options, true);

        log.write("credentials", "loaded the credentials");
      } catch (UsageException changed) {
        // The next iteration of the main loop retries. Until then, the current Watch keeps
        // reporting the error.
      }
    }
  }

  private void replaceWatch(SidecarOptions wanted, boolean sameMember) throws UsageException {
    ClusterProbe next = watch(wanted);
    if (sameMember) {
      next.watch().continueFrom(cluster.watch());
    }
    cluster.close();
    cluster = next;
  }

  /** Closes {@code old}. Does nothing if {@code old} and {@code kept} are the same resource. */
  private static void replace(AutoCloseable old, AutoCloseable kept) {
    if (!old.equals(kept)) {
      try {
        old.close();
      } catch (Exception ignored) {
        // A failure to close is harmless, because the resource is no longer used.
      }
    }
  }

  @Override
  public void close() {
    if (listener != null) {
      listener.close();
    }
    peers.close();
    history.close();
    // Closes the poller for this machine and the cluster connections in parallel. Each can take 2s
    // to close if something hangs.
    Thread machineEnds = Thread.ofPlatform().daemon().name("machine-end").start(host::close);
    cluster.close();
    try {
      machineEnds.join(CLOSING_MILLIS);
    } catch (InterruptedException hurried) {
      Thread.currentThread().interrupt();
    }
    events.close();

    if (trace != null) {
      trace.close();
    }
  }
}
