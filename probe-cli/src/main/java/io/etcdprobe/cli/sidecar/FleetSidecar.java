package io.etcdprobe.cli.sidecar;

import io.etcdprobe.cli.common.FaultsException;
import io.etcdprobe.cli.common.StopSignals;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.common.Version;
import io.etcdprobe.cli.fleet.FleetFiles;
import io.etcdprobe.cli.fleet.FleetPlan;
import io.etcdprobe.cli.settings.ListenAddress;
import io.etcdprobe.cli.settings.Settings;
import io.etcdprobe.cli.settings.SidecarOptions;
import io.etcdprobe.core.finding.FindingEvent;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.fleet.ClusterState;
import io.etcdprobe.core.watch.fleet.FleetReport;
import io.etcdprobe.core.watch.history.ClusterHistory;
import io.etcdprobe.export.log.LineSink;
import io.etcdprobe.export.prometheus.FleetMetrics;
import io.etcdprobe.export.server.HttpListener;
import io.etcdprobe.export.text.Quantity;
import io.etcdprobe.fsync.host.SelfReader;
import io.etcdprobe.fsync.host.noise.PauseWatch;
import io.etcdprobe.watch.live.fleet.Fleet;
import java.io.FileDescriptor;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A sidecar that watches many clusters and serves the results. It reloads the cluster list when the
 * list changes.
 */
final class FleetSidecar implements AutoCloseable {

  private static final long SECOND_NANOS = 1_000_000_000L;

  /** The interval between checks of the fleet files for changes, in seconds. */
  private static final int FILE_CHECK_SECONDS = 5;

  private final SidecarOptions options;
  private final LineSink stderr;
  private final NoticeLog log;
  private final LineSink events;
  private final PauseWatch pauses = PauseWatch.start();
  private final SelfReader self = new SelfReader(pauses);
  private final FleetFiles files;
  private final Fleet fleet;
  private final ServiceLoop loop = new ServiceLoop();

  /** Maps a cluster's name to its latest state. A state is only stored if it contains a report. */
  private final Map<String, ClusterState> reported = new ConcurrentHashMap<>();

  private @Nullable SidecarListener listener;
  private volatile FleetPlan plan;
  private List<String> faults = List.of();
  private long steps;

  private FleetSidecar(
      SidecarOptions options,
      LineSink stderr,
      NoticeLog log,
      LineSink events,
      FleetFiles files,
      FleetPlan plan) {
    this.options = options;
    this.stderr = stderr;
    this.log = log;
    this.events = events;
    this.files = files;
    this.plan = plan;
    this.fleet = Fleet.start(options.fleet().interval(), this::judged);
  }

  /**
   * Reads the configuration and opens the resources named in it. Fails only for errors that the
   * user must fix. If the cluster list does not exist yet, waits for it, because its volume may be
   * mounted later.
   *
   * @throws FaultsException if the configuration is invalid, or every cluster entry is invalid
   * @throws UsageException if a resource named in the configuration is unavailable
   */
  static FleetSidecar open(Sidecar.Configuration source)
      throws FaultsException, UsageException, InterruptedException {
    Settings settings = source.read();
    SidecarOptions options = SidecarOptions.of(settings);
    Path place = options.fleet().clusters();
    if (place == null) {
      throw new IllegalArgumentException("no clusters are listed");
    }
    FleetFiles files = new FleetFiles(place);
    LineSink stderr = LineSink.to("log", FileDescriptor.err, ignored -> {});
    NoticeLog log = new NoticeLog(stderr::offer, Instant::now, System::nanoTime);
    FleetPlan plan = awaited(files, log);
    if (plan.clusters().isEmpty() && !plan.faults().isEmpty()) {
      throw new FaultsException(plan.faults());
    }
    FleetSidecar sidecar =
        new FleetSidecar(
            options,
            stderr,
            log,
            OutputTargets.events(options.output().events(), log),
            files,
            plan);
    try {
      sidecar.listen();
      sidecar.follow(plan);
      return sidecar;
    } catch (FaultsException | RuntimeException refused) {
      sidecar.close();
      throw refused;
    }
  }

  private static FleetPlan awaited(FleetFiles files, NoticeLog log) throws InterruptedException {
    for (boolean logged = false; ; logged = true) {
      try {
        return files.read();
      } catch (UsageException missing) {
        if (!logged) {
          log.write("clusters", "waiting for the fleet file: " + missing.getMessage());
        }
        TimeUnit.SECONDS.sleep(1);
      }
    }
  }

  /**
   * Validates the cluster list.
   *
   * @throws FaultsException if any entry is invalid
   */
  static void check(Path place) throws FaultsException, UsageException {
    FleetPlan plan = new FleetFiles(place).read();
    if (!plan.faults().isEmpty()) {
      throw new FaultsException(plan.faults());
    }
  }

  private void listen() throws FaultsException {
    ListenAddress address = options.output().listen();
    if (address != null) {
      FleetMetrics metrics =
          new FleetMetrics(
              this::listed,
              () -> self.read(events.dropped(), null),
              Version.number(),
              Version.revision());
      listener =
          SidecarListener.start(
              address,
              options.output().webConfig(),
              wanted ->
                  HttpListener.start(wanted, metrics, this::listed, fleet::heatmap, this::history));
    }
  }

  /** Returns the report for the clusters in the fleet file. */
  private FleetReport listed() {
    return plan.with(fleet.report());
  }

  private ClusterHistory history(String name) {
    ClusterHistory found = fleet.history(name);
    return found == null ? new ClusterHistory() : found;
  }

  private void follow(FleetPlan now) {
    plan = now;
    fleet.follow(now.clusters());
    now.faults().stream()
        .filter(fault -> !faults.contains(fault))
        .forEach(fault -> log.write("clusters " + fault, fault));
    faults = now.faults();
    now.readableSecretsWarning().ifPresent(warning -> log.write("exposure", "fleet: " + warning));
  }

  /** Runs until a stop signal arrives. */
  void run() throws InterruptedException {
    StopSignals.handleService(loop::requestStop, loop::requestReload, () -> {});
    log.write(
        "start",
        "version "
            + Version.number()
            + ", revision "
            + Version.revision()
            + "; watching "
            + Quantity.count(fleet.report().clusters().size(), "cluster", "clusters")
            + " from "
            + options.fleet().clusters()
            + (listener == null ? "" : "; " + listener.state()));
    loop.run(this::look, () -> SECOND_NANOS, log);
  }

  private void look(boolean reload) {
    boolean filesDue = ++steps % FILE_CHECK_SECONDS == 0;
    if (reload || (filesDue && files.changed())) {
      if (reload) {
        events.reopen();
      }
      readAgain();
    }
    if (listener != null) {
      listener.logChanges(log);
    }
    if (filesDue) {
      reported
          .keySet()
          .retainAll(
              listed().clusters().stream().map(ClusterState::name).collect(Collectors.toSet()));
    }
  }

  private void readAgain() {
    try {
      follow(files.read());
      log.write(
          "reload",
          "reloaded the fleet, now watching "
              + Quantity.count(plan.clusters().size(), "cluster", "clusters"));
    } catch (UsageException refused) {
      log.write("reload", "reload failed, keeping the previous clusters: " + refused.getMessage());
    }
  }

  /** Logs the changes in a cluster's state. Each cluster calls this from its own thread. */
  private void judged(ClusterState cluster) {
    ClusterState before = reported.get(cluster.name());
    String error = cluster.newError(before);
    if (!error.isEmpty()) {
      log.write("error " + cluster.name(), cluster.name() + ": " + error);
    }
    WatchReport report = cluster.report();
    if (report == null) {
      return;
    }
    reported.put(cluster.name(), cluster);
    WatchReport last = before == null ? null : before.report();
    OutputTargets.write(FindingEvent.between(last, report, cluster.name()), events);
  }

  @Override
  public void close() {
    if (listener != null) {
      listener.close();
    }
    fleet.close();
    pauses.close();
    log.end();
    events.close();
    stderr.close();
  }
}
