package io.etcdprobe.cli.sidecar;

import io.etcdprobe.cli.common.Environment;
import io.etcdprobe.cli.common.ExitStatus;
import io.etcdprobe.cli.common.FaultsException;
import io.etcdprobe.cli.common.StopSignals;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.common.Version;
import io.etcdprobe.cli.settings.ClusterOptions;
import io.etcdprobe.cli.settings.ProbeOptions;
import io.etcdprobe.cli.settings.Secrets;
import io.etcdprobe.cli.settings.Setting;
import io.etcdprobe.cli.settings.Settings;
import io.etcdprobe.cli.settings.SidecarOptions;
import io.etcdprobe.cli.settings.Target;
import io.etcdprobe.core.alert.ProblemTracker;
import io.etcdprobe.core.common.installation.ControlPlane;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.incident.Assessment;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.fact.RequestWait;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.judge.Evaluation;
import io.etcdprobe.core.watch.sidecar.DiskProbeReport;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.core.watch.sidecar.SidecarReport;
import io.etcdprobe.core.watch.window.WatchReadings;
import io.etcdprobe.export.log.LineSink;
import io.etcdprobe.export.prometheus.SidecarMetrics;
import io.etcdprobe.fsync.host.SelfReader;
import io.etcdprobe.watch.discovery.LocalEtcd;
import io.etcdprobe.watch.engine.ClusterProbe;
import io.etcdprobe.watch.engine.LocalHost;
import java.io.FileDescriptor;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The sidecar process, which runs next to a member. It takes measurements, evaluates them and
 * serves the results. It exits with an error only at startup, and only for a problem that needs a
 * manual fix. If a problem may be temporary, it logs a message and waits.
 */
public final class Sidecar implements AutoCloseable {

  private static final long SECOND_NANOS = 1_000_000_000L;

  /** A source of settings, which is read at startup and on every reload. */
  public interface Configuration {
    Settings read();
  }

  private final Configuration source;
  private final FollowedMember followed;
  private final LineSink stderr = LineSink.to("log", FileDescriptor.err, ignored -> {});
  private final NoticeLog log = new NoticeLog(stderr::offer, Instant::now, System::nanoTime);
  private final ProbeLog probeLog = new ProbeLog(log);
  private final ReachabilityLog reachability = new ReachabilityLog();
  private final ProblemTracker problems = new ProblemTracker();
  private final SelfReader self;
  private final SidecarMetrics metrics;
  private final String version = Version.number();
  private final String revision = Version.revision();
  private final SoftHeapLimit heap = SoftHeapLimit.ofThisProcess();
  private final ServiceLoop loop = new ServiceLoop();
  private final Thread end = Thread.ofPlatform().daemon().name("end").unstarted(Sidecar::endLate);
  private final SidecarComponents components;
  private volatile @Nullable SidecarReport latest;
  private Assessment assessment = Assessment.of(History.empty(Instant.EPOCH));
  private Target target;
  private List<String> credentialProblems = List.of();

  private Sidecar(
      Configuration source,
      FollowedMember followed,
      Target target,
      SidecarOptions options,
      @Nullable ControlPlane nodes)
      throws UsageException {
    this.source = source;
    this.target = target;
    this.followed = followed;
    metrics = new SidecarMetrics(options.cluster().timing().timing());
    components =
        new SidecarComponents(followed.machine(), nodes, options, log, metrics, loop.timer);
    self = new SelfReader(components.host().pauses());
  }

  /**
   * Reads the configuration and opens the resources that it refers to. This fails only for errors
   * that the user must fix. If a problem is temporary, the sidecar waits for it to pass.
   *
   * @throws FaultsException if the configuration is invalid
   * @throws UsageException if a resource named in the configuration is unavailable
   */
  public static Sidecar open(Configuration source, Environment environment)
      throws FaultsException, UsageException {
    FollowedMember followed = new FollowedMember(environment.machine());
    Target target = followed.complete(source.read());
    Sidecar sidecar =
        new Sidecar(
            source,
            followed,
            target,
            SidecarOptions.of(target.settings()),
            environment.shell().controlPlane());
    try {
      sidecar.components.listen(sidecar::latest);
      return sidecar;
    } catch (FaultsException | RuntimeException refused) {
      sidecar.close();
      throw refused;
    }
  }

  /**
   * Evaluates the cluster every second, or less often while nothing is unusual, until a stop signal
   * arrives.
   */
  public void run() throws InterruptedException {
    // Installs the signal handlers first. Otherwise, a stop signal during startup could leave files
    // behind.
    StopSignals.handleService(this::requestStop, loop::requestReload, components.host()::close);
    log.write("start", started());
    logDiscovery();
    logListener();
    StartCache.warning().ifPresent(warning -> log.write("cache", warning));
    warnAboutReadableSecrets();
    loop.run(this::look, () -> components.cluster().watch().evaluationNanos(), log);
  }

  /**
   * Returns the listen address, such as {@code 127.0.0.1:9579}, or an empty string if there is no
   * listener.
   */
  public String listening() {
    SidecarListener listener = components.listener();
    return listener == null ? "" : listener.toString();
  }

  /** Returns the latest report, or null before the first one. */
  private @Nullable SidecarReport latest() {
    return latest;
  }

  /** Stops the sidecar. If a hanging file system delays the shutdown, the process is terminated. */
  public void requestStop() {
    loop.requestStop();
    end.start();
  }

  private static void endLate() {
    try {
      TimeUnit.MILLISECONDS.sleep(SidecarComponents.CLOSING_MILLIS);
      Runtime.getRuntime().halt(ExitStatus.OK);
    } catch (InterruptedException closed) {
      // The shutdown finished in time, so the process does not need to be halted.
    }
  }

  private String started() {
    SidecarOptions options = components.options();
    ProbeOptions probe = options.probe();
    SidecarListener listener = components.listener();
    return "version "
        + version
        + ", revision "
        + revision
        + "; watching "
        + options.cluster().endpoints().stream()
            .map(Object::toString)
            .collect(Collectors.joining(", "))
        + (options.cluster().canary().written() ? "" : " without test writes")
        + switch (options.protect().mode()) {
          case OFF -> "";
          case DRY_RUN -> "; protecting the leadership (dry run)";
          case ON -> "; protecting the leadership";
        }
        + "; "
        + (probe.directory() == null
            ? "not probing the disk (probe-dir is not set)"
            : probe.off()
                ? "monitoring " + probe.directory() + " without writing (probe.off)"
                : "probing " + probe.directory())
        + (listener == null ? "" : "; " + listener.state());
  }

  /** Returns a line about the search for the member. It is empty if no setting depends on that. */
  private String discovery() {
    return target instanceof Target.None none ? none.reason() : target.discovery();
  }

  private void logDiscovery() {
    if (!discovery().isEmpty()) {
      log.write("discovery", discovery());
    }
  }

  /** Reloads the settings if the discovered member has started, or has changed its address. */
  private void followLocalEtcd() {
    if (discovery().isEmpty()
        || !followed.searchDue(components.cluster().localResponds(), System.nanoTime())) {
      return;
    }
    boolean known = followed.found();
    Target read = followed.complete(source.read());
    LocalEtcd local = read.local();
    if (local != null && local.running() && !read.settings().changes(target.settings()).isEmpty()) {
      reload(known);
      logDiscovery();
    } else if (target instanceof Target.None before
        && read instanceof Target.None(_, String reason)
        && !reason.equals(before.reason())) {
      target = new Target.None(before.settings(), reason);
      logDiscovery();
    }
    if (!known && followed.found()) {
      // A cluster that responded before the member was found does not count.
      components.cluster().watch().forgetLocalCluster();
    }
    followed.verify(components.cluster().endpoint(), target.settings().endpointsGiven(), log);
  }

  private void logListener() {
    SidecarListener listener = components.listener();
    if (listener != null) {
      listener.logChanges(log);
    }
  }

  private void warnAboutReadableSecrets() {
    components
        .options()
        .cluster()
        .secrets()
        .forEach(secret ->
            Secrets.readableSecretWarning(secret)
                .ifPresent(warning -> log.write("exposure " + secret.setting(), warning)));
  }

  private void look(boolean reload) throws InterruptedException {
    if (reload) {
      reload(followed.found());
    } else {
      followLocalEtcd();
    }
    components.watchWhenPossible();
    ClusterProbe cluster = components.cluster();
    LocalHost host = components.host();
    cluster.portTaken(followed.portTaken());
    components.commands().poll(cluster);
    WatchReport watched = assess(cluster);
    if (cluster.starting() && latest != null) {
      // After a reload, this report would wrongly say that a known problem has ended.
      return;
    }
    DiskProbeReport probe = host.lastProbeReport();
    ReadResult<HostReading> reading = host.host();
    SidecarReport report =
        new SidecarReport(
            version,
            revision,
            cluster.onNode() ? nameAt(cluster.endpoint(), watched) : "",
            cluster.watch().timing(),
            watched,
            probe,
            reading.answer(),
            host.waitTotals(),
            self.read(
                components.events().dropped(),
                components.history().problem(),
                components.history().afterCrash()),
            cluster.watch().quiet());
    metrics.update(report);
    metrics.updateWrites(components.history().writeTimes());
    Evaluation evaluation = Objects.requireNonNull(cluster.watch().evaluation());
    metrics.updateWaits(RequestWait.longest(evaluation.facts()));
    metrics.updateProblems(
        problems.update(evaluation, watched, assessment, report.member()), cluster.installation());
    metrics.updateRanking(components.history().ranking().of(watched), cluster.installation());
    SidecarReport before = latest;
    latest = report;
    OutputTargets.lines(
            components.options().output().events(), before == null ? null : before.watch(), watched)
        .forEach(components.events()::offer);
    components.commands().respond(cluster, watched, components.history().unsaved(watched.time()));
    logListener();
    if (host.pauses().longestDelayNanos() < SECOND_NANOS && cluster.watch().ready()) {
      // Do not log reachability if this process was paused for 1s or more. After such a pause,
      // requests can appear to have timed out although the members are fine.
      reachability.logChanges(watched.members(), log);
    }
    logCredentials(cluster.credentialProblems());
    probeLog.update(components.options().probe().directory(), probe, reading.answer());
    heap.enforce();
  }

  /** Evaluates the cluster, records the result, and returns it with its incidents. */
  private WatchReport assess(ClusterProbe cluster) {
    WatchReport found = followed.credible(components.evaluate());
    WatchReadings readings = Objects.requireNonNull(cluster.watch().readings());
    boolean recorded = !cluster.starting() || latest == null;
    if (recorded) {
      components.history().add(readings, found);
    }
    assessment = components.history().assess(found);
    WatchReport report = assessment.addTo(found);
    return components.exchange(
        readings.window(),
        report.incidents().isEmpty()
            ? report
            : ClusterProbe.withSteps(report, cluster.installation()),
        recorded);
  }

  /** Returns the etcd name of the member at an endpoint, or an empty string while it is unknown. */
  private static String nameAt(URI endpoint, WatchReport report) {
    return report.members().stream()
        .filter(member -> member.endpoint().equals(endpoint.toString()) && !member.id().isEmpty())
        .map(MemberReport::name)
        .findFirst()
        .orElse("");
  }

  private void logCredentials(List<String> problems) {
    if (!problems.equals(credentialProblems)) {
      credentialProblems = problems;
      log.write(
          "access",
          problems.isEmpty() ? "the credentials are valid again" : String.join("; ", problems));
    }
  }

  /**
   * Applies the changed settings. Keeps the current configuration if the new one is invalid.
   *
   * @param known whether the node's member was found before the settings were last read
   */
  private void reload(boolean known) {
    components.events().reopen();
    try {
      Target read = followed.complete(source.read());
      SidecarOptions wanted = SidecarOptions.of(read.settings());
      List<Setting<?>> changed = read.settings().changes(target.settings());
      boolean given = read.settings().endpointsGiven() || target.settings().endpointsGiven();
      boolean otherEndpoints = given && changed.contains(ClusterOptions.ENDPOINTS);
      // A cluster that responded before the node's member was found may be a stranger's.
      boolean justFound = !given && !known && followed.found();
      components.change(wanted, !otherEndpoints && !justFound);
      target = read;
      followed.verify(components.cluster().endpoint(), read.settings().endpointsGiven(), log);
      changed.stream()
          .filter(Setting::fixed)
          .forEach(fixed ->
              log.write(fixed.key(), fixed + ": restart the process to use the new value"));
      log.write(
          "reload",
          changed.isEmpty()
              ? "reloaded the configuration: nothing changed"
              : "reloaded the configuration: "
                  + changed.stream().map(Setting::key).collect(Collectors.joining(", "))
                  + " changed");
      warnAboutReadableSecrets();
    } catch (FaultsException | UsageException refused) {
      log.write(
          "reload", "reload failed, keeping the previous configuration: " + refused.getMessage());
    }
  }

  @Override
  public void close() {
    components.close();

    log.end();
    stderr.close();
    end.interrupt();
  }
}
