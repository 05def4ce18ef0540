package io.etcdprobe.watch.engine;

import io.etcdprobe.core.attribution.host.LoadCulprits;
import io.etcdprobe.core.attribution.keys.KeyEvidence;
import io.etcdprobe.core.availability.ClusterAvailability;
import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.installation.InstallationKind;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Doubt;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.QuorumSteps;
import io.etcdprobe.core.finding.SafeSteps;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.incident.Assessment;
import io.etcdprobe.core.incident.LiveAssessment;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.risk.RunningRanking;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.HistoryRecord;
import io.etcdprobe.core.watch.history.HistoryRecorder;
import io.etcdprobe.core.watch.history.Roster;
import io.etcdprobe.core.watch.judge.Evaluation;
import io.etcdprobe.core.watch.pod.PodFindings;
import io.etcdprobe.core.watch.pod.PodReadings;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.MemberWindow;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.fsync.host.supervisor.Systemd;
import io.etcdprobe.watch.client.access.Access;
import io.etcdprobe.watch.client.access.AccessException;
import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.client.access.Credentials;
import io.etcdprobe.watch.client.grpc.StoredKeys;
import io.etcdprobe.watch.client.start.MetricsEndpoints;
import io.etcdprobe.watch.discovery.EtcdFinder;
import io.etcdprobe.watch.discovery.LocalEndpoint;
import io.etcdprobe.watch.discovery.LocalEtcd;
import io.etcdprobe.watch.discovery.LocalMachine;
import io.etcdprobe.watch.discovery.LocalMembers;
import io.etcdprobe.watch.history.HistoryStore;
import io.etcdprobe.watch.kubernetes.Pods;
import io.etcdprobe.watch.kubernetes.WorkloadFinder;
import io.etcdprobe.watch.live.loop.Canary;
import io.etcdprobe.watch.live.loop.MemberSource;
import io.etcdprobe.watch.live.loop.MemberSources;
import io.etcdprobe.watch.live.loop.ProtectOptions;
import io.etcdprobe.watch.live.loop.Watch;
import io.etcdprobe.watch.live.loop.WatchOptions;
import io.etcdprobe.watch.live.polling.QuietPeriod;
import io.etcdprobe.watch.peer.PeerViews;
import io.etcdprobe.watch.peer.Route;
import io.etcdprobe.watch.timer.SleepClock;
import io.etcdprobe.watch.trace.Input;
import io.etcdprobe.watch.trace.Inputs;
import io.etcdprobe.watch.trace.TraceWriter;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches one etcd cluster. It finds and polls the members, measures the local member's machine,
 * names the processes and keys behind a problem, and decides when enough has been measured. Its
 * reports cover only the time that it has watched. For earlier problems, see {@code Assessment}.
 *
 * {@snippet :
 * try (ClusterProbe probe = ClusterProbe.local().start()) {
 *   WatchReport report = probe.awaitVerdict();
 * }
 * }
 *
 * <p>Use a probe from one thread, except where a method says otherwise. A member that is down or
 * rejects requests is part of the report and causes no exception.
 */
public final class ClusterProbe implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(ClusterProbe.class);

  private static final Duration INTERVAL = Duration.ofSeconds(1);

  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private static final long STOP_CHECK_NANOS = Duration.ofMillis(100).toNanos();

  /** How long a cluster is watched for a verdict if anything looks unusual. */
  public static final Duration USUAL = Duration.ofSeconds(10);

  /** How long it is watched if a doubt remains after the usual time. */
  private static final Duration LONGEST = Duration.ofSeconds(20);

  /** How long it is watched if the probe has {@linkplain #cutShort hardly run}. */
  private static final Duration STARVED = Duration.ofSeconds(60);

  private static final Set<Cause> SIZE =
      Set.of(Cause.QUOTA, Cause.FRAGMENTATION, Cause.DEFRAGMENTATION);

  private static final Input<LoadCulprits> CULPRITS = Input.of("processes", LoadCulprits.class);

  /** Configures a probe. Start each builder once. */
  public static final class Builder {
    private final SleepClock clock;
    private final WatchOptions options;
    private final Function<URI, MemberSource> members;
    private final List<Consumer<Watch>> features = new ArrayList<>();
    private @Nullable MemberSources sources;
    private @Nullable LocalHost host;
    private @Nullable Pods pods;

    private LocalMachine machine = LocalMachine.SYSTEM;
    private Function<Instant, Duration> podLookback = _ -> Duration.ofMinutes(1);
    private boolean onNode;
    private boolean readsKeys;
    private boolean asksSidecars;
    private boolean asksSystemd;
    private boolean memberStopped;
    private boolean assesses = true;
    private Installation installation = Installation.UNKNOWN;

    /** Creates a builder with other sources of time and readings, such as simulated ones. */
    public Builder(SleepClock clock, WatchOptions options, Function<URI, MemberSource> members) {
      this.clock = clock;
      this.options = options;
      this.members = members;
    }

    /** Reads this machine and the members through its inputs, which may record or replay them. */
    public Builder on(LocalMachine local) {
      machine = local;
      return this;
    }

    /** Sets whether the first endpoint's member runs on this machine, which is then measured. */
    public Builder onNode(boolean local) {
      onNode = local;
      return this;
    }

    /**
     * Sets whether this node's member is stopped, so that its files are compared with the cluster.
     */
    public Builder memberStopped(boolean stopped) {
      memberStopped = stopped;
      return this;
    }

    /**
     * Measures this machine with a host, unless it is null. The caller closes the host, which may
     * probe the disk.
     */
    public Builder host(@Nullable LocalHost local) {
      host = local;
      return this;
    }

    /** Adds the state of the members' pods to each report. The caller closes them. */
    public Builder inPods(Pods cluster) {
      pods = cluster;
      return onNode(false);
    }

    /**
     * Sets how old a pod's OOM kill may be at a given time to be reported. The default is a minute.
     */
    public Builder reportKillsFor(Function<Instant, Duration> lookback) {
      podLookback = lookback;
      return this;
    }

    /** Allows {@link ClusterProbe#explainSpace} to read the stored keys. */
    public Builder nameKeys() {
      readsKeys = true;
      return this;
    }

    /**
     * Adds the views of the other members' sidecars, if this is a member's node. They must listen
     * on the default port, without TLS.
     */
    public Builder askSidecars() {
      asksSidecars = true;
      return this;
    }

    /** Asks systemd and the kernel's log about the local member's exits and other problems. */
    public Builder askSystemd() {
      asksSystemd = true;
      return this;
    }

    /** Sets how etcd is installed on this machine, which the steps in findings are fitted to. */
    public Builder installation(Installation found) {
      installation = found;
      return this;
    }

    /** Moves the leadership away from an unhealthy member, as in {@link Watch#protect}. */
    public Builder protect(ProtectOptions how, boolean localOnly, Consumer<String> notices) {
      features.add(watch -> watch.protect(how, localOnly, notices));
      return this;
    }

    /** Records the readings for a replay, unless the writer is null. The caller closes it. */
    public Builder trace(@Nullable TraceWriter writer) {
      if (writer != null) {
        features.add(watch -> watch.traceTo(writer::add));
      }
      return this;
    }

    /**
     * Ranks the members from a history. The caller adds this probe's reports to it, and the
     * incidents to the reports.
     */
    public Builder history(HistoryStore store) {
      assesses = false;
      features.add(watch -> watch.takeStallsFrom(store.ranking()));
      return this;
    }

    /** Runs a short task, on any thread, when the cluster should be evaluated early. */
    public Builder whenUnusual(Runnable wakeUp) {
      features.add(watch -> watch.whenUnusual(wakeUp));
      return this;
    }

    /** Starts polling in the background. */
    public ClusterProbe start() {
      return new ClusterProbe(this);
    }
  }

  private final Builder setup;
  private final Inputs inputs;

  private final Watch watch;

  /** Whether this machine is measured. A replay then has the readings, but no host. */
  private final boolean measured;

  private final @Nullable LocalHost host;
  private final boolean lackedCredentials;
  private final boolean usesTls;
  private final LocalSpace space = new LocalSpace();
  private final HistoryRecorder history = new HistoryRecorder(HistoryRecorder.Listener.NONE);
  private final LiveAssessment incidents = new LiveAssessment(history);
  private final PeerViews peers;
  private final @Nullable ExitWatch exits;
  private final @Nullable KernelWatch kernel;
  private volatile WatchReport latest;

  /** The latest report before its steps and this machine's readings were completed. */
  private WatchReport judged;

  /** The records from {@link #recall}. */
  private List<HistoryRecord> recalled = List.of();

  private boolean portTaken;
  private boolean hadStatus;
  private long due;

  private ClusterProbe(Builder setup) {
    this.setup = setup;
    LOG.debug("Watching with {}", setup.options);
    lackedCredentials = setup.sources != null && setup.sources.awaitingCredentials();
    usesTls =
        setup.sources != null
            && (setup.sources.credentials().access().certificate() != null
                || setup.options.endpoints().stream()
                    .anyMatch(each -> ClientUrl.of(each).secure()));
    inputs = setup.machine.inputs();
    measured = setup.host != null || setup.onNode;
    host =
        setup.host == null && setup.onNode && !inputs.replayed()
            ? new LocalHost(setup.options.endpoints().getFirst())
            : setup.host;
    latest =
        WatchReport.unknown(inputs.time(setup.clock::instant))
            .withDoubts(List.of(new Doubt(Doubt.Kind.TOO_EARLY, Finding.CLUSTER)));
    judged = latest;
    peers = PeerViews.into(history, latest.time());
    watch = new Watch(inputs, setup.clock, setup.options, setup.members, host);
    due = setup.clock.nanoTime();
    String unit = setup.installation.service().text() + ".service";
    exits =
        setup.asksSystemd && host != null
            ? new ExitWatch(since ->
                setup.installation.kind() == InstallationKind.SYSTEMD
                    ? Systemd.exit(unit, since)
                    : CompletableFuture.completedFuture(Optional.empty()))
            : null;
    kernel =
        setup.asksSystemd && host != null
            ? new KernelWatch(setup.machine, setup.installation)
            : null;
    if (setup.sources != null && setup.pods == null) {
      watch.compareNode(setup.sources, () -> setup.machine.finder().stopped(), setup.memberStopped);
    }
    watch.takeStallsFrom(new RunningRanking(history::snapshot));
    setup.features.forEach(feature -> feature.accept(watch));
  }

  /**
   * Prepares to watch the cluster of this node's member, with that member's certificates. This
   * usually needs root.
   *
   * @throws ProbeException if the node runs no member or several, or its certificates are unusable
   */
  public static Builder local() throws ProbeException {
    EtcdFinder.Found found = LocalMachine.SYSTEM.only();
    if (found == null || !found.etcd().ofNode() || !found.etcd().running()) {
      throw new ProbeException("no etcd member is running on this node");
    }
    LocalEtcd etcd = found.etcd();
    String obstacle =
        found.obstacle() != null
            ? found.obstacle()
            : LocalMachine.SYSTEM.portTaken(etcd.endpoint());
    if (obstacle != null) {
      throw new ProbeException(obstacle);
    }
    return at(List.of(etcd.endpoint()), etcd.access());
  }

  /**
   * Prepares to watch a cluster, with a request of each kind per second and a timeout of 2s. The
   * test writes store nothing.
   *
   * @param endpoints the client URL of at least one member. The other members are discovered
   * @throws ProbeException if the certificates, the key or the password are unusable
   * @throws IllegalArgumentException if there is no endpoint, or one is not an http or https URL
   */
  public static Builder at(List<URI> endpoints, Access access) throws ProbeException {
    if (endpoints.isEmpty()) {
      throw new IllegalArgumentException("at least one endpoint is needed");
    }
    try {
      return of(
              new WatchOptions(
                  LocalEndpoint.first(endpoints),
                  INTERVAL,
                  new Canary(Canary.DEFAULT_KEY, true),
                  true,
                  null),
              new MemberSources(
                  Credentials.evenIfExpired(access),
                  TIMEOUT,
                  new MetricsEndpoints(Map.of(), null, new LocalMembers()::at)))
          .nameKeys();
    } catch (AccessException unusable) {
      throw new ProbeException(String.valueOf(unusable.getMessage()), unusable);
    }
  }

  /**
   * Prepares to watch a cluster with custom options.
   *
   * @param sources the connections. They are closed with the probe, or when this method fails
   * @throws IllegalArgumentException if an endpoint is not a client URL
   */
  public static Builder of(WatchOptions options, MemberSources sources) {
    CarrierWatchdog.start();
    try {
      options.endpoints().forEach(endpoint -> sources.source(endpoint).close());
    } catch (IllegalArgumentException invalid) {
      sources.close();
      throw invalid;
    }
    Builder builder = new Builder(SleepClock.SYSTEM, options, sources::source);
    builder.sources = sources;
    return builder.onNode(LocalEndpoint.isLocal(ClientUrl.of(options.endpoints().getFirst())));
  }

  /** Waits until the report is {@linkplain #conclusive conclusive}, usually for 2 to 20 seconds. */
  public WatchReport awaitVerdict() throws InterruptedException {
    return awaitVerdict(null, () -> false);
  }

  /**
   * Waits for a verdict. Its status is unknown if the wait ends while a doubt remains.
   *
   * @param duration the longest time to watch, or null to wait until the report is conclusive
   * @param stop ends the wait when it returns true
   */
  public WatchReport awaitVerdict(@Nullable Duration duration, BooleanSupplier stop)
      throws InterruptedException {
    long start = inputs.nanoTime(setup.clock);
    watch.startSurvey();
    while (true) {
      WatchReport report = next(() -> stop.getAsBoolean() || expired(start, duration));
      if (stop.getAsBoolean()
          || expired(start, duration)
          || (duration == null ? conclusive() : settled(duration))) {
        return report;
      }
    }
  }

  private boolean expired(long start, @Nullable Duration duration) {
    return duration != null && inputs.nanoTime(setup.clock) - start >= duration.toNanos();
  }

  /**
   * Returns the next report, a second after the previous one. During the survey for a first
   * verdict, that decides the time. It returns sooner if {@code stop} is true.
   */
  public WatchReport next(BooleanSupplier stop) throws InterruptedException {
    SleepClock clock = setup.clock;
    inputs.unlessReplayed(() -> {
      startHost();
      while (!stop.getAsBoolean()) {
        long left = due - clock.nanoTime();
        if (left <= 0 && (!watch.surveying() || watch.surveyInTrouble())) {
          break;
        } else if (!watch.surveying()) {
          clock.sleep(Math.min(left, STOP_CHECK_NANOS));
        } else if (watch.survey()) {
          break;
        }
      }
    });
    due = clock.nanoTime() + INTERVAL.toNanos();
    return evaluate();
  }

  /** Evaluates the readings so far, without waiting. Call this at most twice per second. */
  public WatchReport evaluate() {
    startHost();
    judged = watch.judge();
    return publish(judged);
  }

  private void startHost() {
    if (host != null) {
      LocalHostPoller machine = host.machine();
      machine.pauseProbe(portTaken || localStopped());
      machine.follow(watch.timing().timing());
      machine.ease(watch.quiet());
      machine.start();
    }
  }

  /**
   * Adds what fills the database to the latest report, if that has a finding about the database's
   * space and keys may be {@linkplain Builder#nameKeys named}. The steps are then chosen from it.
   * This reads keys from one member for a few seconds, so do not call it regularly. If there are
   * {@linkplain KeyCount#isDue many keys}, it reads them only while an alarm blocks writes anyway.
   *
   * @param stop ends the reading early when it returns true
   */
  public WatchReport explainSpace(BooleanSupplier stop) throws InterruptedException {
    Evaluation last = watch.evaluation();
    if (!setup.readsKeys
        || setup.sources == null
        || stop.getAsBoolean()
        || last == null
        || !KeyCount.isDue(judged, last.facts().window())) {
      return latest;
    }
    try (StoredKeys keys = setup.sources.storedKeys(watch.follower())) {
      return publish(KeyCount.addTo(judged, keys, stop));
    }
  }

  private WatchReport publish(WatchReport evaluated) {
    WatchReport report = evaluated;
    if (measured) {
      report =
          inputs
              .read(
                  CULPRITS,
                  () ->
                      Objects.requireNonNull(host)
                          .machine()
                          .culprits(evaluated, watch.localMember()))
              .addTo(report);
    }
    if (exits != null) {
      exits.count(localResponds(), () -> LocalEndpoint.socket(ClientUrl.of(endpoint())));
      report = exits.addTo(report, watch.localMember(), localStopped(), System.nanoTime());
    }
    if (kernel != null) {
      report = kernel.addTo(report, watch.localMember());
    }
    Evaluation evaluation = watch.evaluation();
    if (setup.pods != null && evaluation != null) {
      report = inPods(setup.pods, evaluation.facts().window(), report);
    } else if (setup.assesses && evaluation != null) {
      history.add(evaluation.facts().window(), report);
      report = assess(report).addTo(report);
      if (setup.asksSidecars && host != null) {
        Route route = routeToSidecars(WorkloadFinder.SIDECAR_PORT + Route.PORT_OFFSET, false);
        Roster roster = Roster.of(evaluation.facts().window(), report).orElse(null);
        peers.update(route, roster, report, null);
        report = peers.addNotes(report);
      }
    }
    report = withSteps(report, installation(report));
    LOG.debug(
        "{}, with findings {} and doubts {}", report.status(), report.findings(), report.doubts());
    latest = report;
    hadStatus |= report.status() != Status.UNKNOWN;
    return report;
  }

  private Assessment assess(WatchReport report) {
    if (recalled.isEmpty()) {
      return incidents.of(report);
    }
    // Our own intervals would say that the sidecar was restarted, which ends its records.
    List<HistoryRecord> own = history.snapshot(report.time()).records();
    return Assessment.of(
        new History(
            report.time(), List.of(), Stream.concat(recalled.stream(), own.stream()).toList()),
        report);
  }

  /**
   * Concludes again, with the delays that this node's sidecar and its peers have reported in the
   * last minute. Returns the new report.
   *
   * @param saved the sidecar's history
   */
  public WatchReport recall(History saved) {
    String cluster = judged.cluster().id();
    recalled = saved.at(judged.time()).of(cluster).presentDelays();
    return recalled.isEmpty() ? latest : publish(judged);
  }

  private WatchReport inPods(Pods pods, ClusterWindow window, WatchReport report) {
    pods.requireTunnels();
    Instant now = window.now();
    PodReadings readings = pods.readings();
    return new PodFindings(readings, now, window, setup.podLookback.apply(now))
        .complete(
            report,
            (own, down) -> {
              history.add(window, own);
              return pods.sidecars(readings, now).assess(own, history.snapshot(now), down);
            });
  }

  /** Returns a report whose steps are safe in its cluster, and run in an installation. */
  public static WatchReport withSteps(WatchReport report, Installation installation) {
    ClusterAvailability cluster = report.availability();
    WatchReport safe =
        cluster == null ? report : report.withFindings(new SafeSteps(report, cluster).findings());
    return report.withFindings(
        new QuorumSteps(safe, installation)
            .findings().stream()
                .map(found -> found.withAdvice(installation.fit(found.advice())))
                .toList());
  }

  /** Returns how etcd is installed, with what the latest report adds to that. */
  public Installation installation() {
    return installation(latest);
  }

  private Installation installation(WatchReport report) {
    return installation(
        report, setup.installation, !measured || setup.memberStopped ? null : watch.localMember());
  }

  /**
   * Returns an installation with what a report adds to it.
   *
   * @param member the member whose node was measured; null if none was
   */
  public static Installation installation(
      WatchReport report, Installation found, @Nullable String member) {
    return report
        .limit(found)
        .measuring(
            member,
            Optional.ofNullable(report.availability()).stream()
                .flatMap(cluster -> cluster.members().stream())
                .flatMap(each -> Stream.concat(Stream.of(each.name()), each.urls().stream()))
                .toList())
        .with(
            Installation.Trait.SINGLE_MEMBER, report.known() == 1 && report.cluster().size() == 1);
  }

  /** Evaluates the cluster with all that is needed to decide whether a member can be stopped. */
  public WatchReport evaluateForStop() throws InterruptedException {
    watch.startSurvey();
    watch.inspect();
    inputs.unlessReplayed(() -> {
      long start = setup.clock.nanoTime();
      boolean due = false;
      while (watch.surveying() && !due) {
        due = watch.survey() || setup.clock.nanoTime() - start >= INTERVAL.toNanos() / 3;
      }
    });
    return evaluateWithFreeSpace();
  }

  /** Evaluates the cluster, and adds the free disk space of the members on this machine. */
  public WatchReport evaluateWithFreeSpace() {
    return setup.pods == null ? space.complete(evaluate(), inputs) : evaluate();
  }

  /** Returns the latest report. Any thread may call this. */
  public WatchReport latest() {
    return latest;
  }

  /**
   * Returns each member's counters for a look back, by name. If the latest report has a problem,
   * they are the oldest that are still kept, so that they do not repeat it. Otherwise they are the
   * latest, because trouble that ended during the watch belongs to the past too.
   */
  public Map<String, MetricsReading> pastMetrics() {
    boolean problem = Finding.worst(latest.findings()).atLeast(Status.WARNING);
    Map<String, MetricsReading> chosen = new HashMap<>();
    Evaluation evaluation = watch.evaluation();
    if (evaluation != null) {
      for (MemberWindow member : evaluation.facts().window().members()) {
        (problem ? member.metrics() : member.metrics().reversed())
            .stream()
                .flatMap(result -> Stream.ofNullable(result.answer()))
                .findFirst()
                .ifPresent(page -> chosen.put(member.name(), page));
      }
    }
    return chosen;
  }

  /** Returns whether the latest report is the first verdict or a later one. */
  public boolean conclusive() {
    if (settled()) {
      return true;
    }
    Duration age = watch.age();
    return age.compareTo(cutShort(age) ? STARVED : undecided() ? LONGEST : USUAL) >= 0;
  }

  /**
   * Returns whether the probe has had too little CPU time to ask each member, or to try a closed
   * port again. No load can fake a refusal, so that gives a result even then.
   */
  private boolean cutShort(Duration age) {
    Evaluation last = watch.evaluation();
    return last != null
        && watch.hardlyRan(age)
        && (last.facts().refusalUnconfirmed()
            || latest.doubts().stream().anyMatch(doubt -> doubt.kind() == Doubt.Kind.WAITING));
  }

  /**
   * Returns whether this probe sees all members and the local volume, and has seen no trouble in
   * the last 30s, of which it has watched at least 10s. Problems with the setup or the size of the
   * database do not count.
   */
  public boolean steady() {
    return seesAll()
        && watch.age().compareTo(USUAL) >= 0
        && watch.suspectsOnly(cause -> cause.permanent() || SIZE.contains(cause))
        && watch.steady(Duration.ofNanos(QuietPeriod.AFTER_NANOS));
  }

  /** Returns whether this probe finds all members, tests writes, and sees the local volume. */
  public boolean seesAll() {
    return setup.options.discover() && setup.options.canary().written() && watch.seesVolume();
  }

  /** Returns whether all responses were normal, and are enough for every rule. */
  public boolean settled() {
    return settled(USUAL);
  }

  private boolean settled(Duration planned) {
    return !undecided() && watch.settled(planned);
  }

  /** Returns whether a few more seconds may change the status. */
  public boolean undecided() {
    ClusterAvailability cluster = latest.availability();
    return latest.provisional()
        // Another warning must not end the wait for the forecast of a flood.
        || (latest.doubts().stream().anyMatch(doubt -> doubt.kind() == Doubt.Kind.GROWING)
            && latest.findings().stream().noneMatch(KeyEvidence::aboutSpace))
        // A hanging member that was discovered late looks like a new one at first.
        || latest.findings().stream().anyMatch(found -> found.cause() == Cause.NOT_SERVING)
        || lacksCause()
        || watch.climbing()
        || Finding.worst(latest.unconfirmed()).above(latest.status())
        || (latest.status() == Status.OK && cluster != null && cluster.countingLinks());
  }

  /** Returns whether the remedy depends on a member that is not named yet, or on its peers. */
  private boolean lacksCause() {
    Cause cause = latest.lead().map(Finding::cause).orElse(null);
    Evaluation last = watch.evaluation();
    boolean linkInDoubt =
        last != null
            && latest.members().stream().anyMatch(each -> last.facts().linkInDoubt(each.name()));
    return cause == Cause.WRITES_STALLED
        || (linkInDoubt && (cause == null || cause == Cause.SLOW_REQUESTS))
        || (cause == Cause.DISK_STALL && latest.cluster().size() == 0);
  }

  /** Returns whether all reports so far are unknown because polling has only just started. */
  public boolean starting() {
    Duration timeout = setup.sources == null ? TIMEOUT : setup.sources.timeout();
    return !hadStatus
        && latest.doubts().stream().anyMatch(doubt -> doubt.kind().temporary())
        && watch.age().compareTo(timeout.multipliedBy(2).plus(INTERVAL)) < 0;
  }

  /** Returns the first endpoint, which is that of the local member if there is one. */
  public URI endpoint() {
    return setup.options.endpoints().getFirst();
  }

  /** Returns whether the first endpoint's member runs on this machine. */
  public boolean onNode() {
    return measured;
  }

  /** Returns whether the first endpoint responded to its latest request. */
  public boolean localResponds() {
    ReadResult<?> result = watch.localResult();
    return result != null && result.ok();
  }

  /**
   * Returns whether the local member's process is gone. A member that hangs, or whose port is
   * blocked by a firewall, still has a listening socket.
   */
  private boolean localStopped() {
    ReadResult<?> result = watch.localResult();
    ReadError error = result == null ? null : result.error();
    ClientUrl url = ClientUrl.of(endpoint());
    // A port that is forwarded to a container has no socket here, but it times out during a hang.
    if (localResponds() || (error != null && error.kind() == ReadError.Kind.TIMEOUT)) {
      return false;
    }
    return LocalEndpoint.isLocal(url)
        ? !LocalEndpoint.isListening(url)
        : error != null && error.kind() == ReadError.Kind.REFUSED;
  }

  /**
   * Sets whether another server has the local member's port, so that the member counts as stopped.
   */
  public void portTaken(boolean taken) {
    portTaken = taken;
  }

  /**
   * Returns how to reach the other members' sidecars, or null if the members are simulated.
   *
   * @param port the port on which they share their views
   * @param loopback whether only loopback addresses may be asked
   */
  public @Nullable Route routeToSidecars(int port, boolean loopback) {
    return setup.sources == null
        ? null
        : new Route(setup.sources.credentials(), usesTls, port, loopback);
  }

  /** Returns whether the cluster is reached with TLS or a client certificate. */
  public boolean usesTls() {
    return usesTls;
  }

  /** Returns the problems with the credential files, one line each. */
  public List<String> credentialProblems() {
    return setup.sources == null ? List.of() : setup.sources.notices();
  }

  /**
   * Returns whether credential files that were missing at the start have appeared. Replace the
   * probe then, because it would blame the members for the requests that failed.
   */
  public boolean credentialsArrived() {
    return lackedCredentials && setup.sources != null && !setup.sources.awaitingCredentials();
  }

  /** Returns the polling state and history behind the reports, for pages and schedulers. */
  public Watch watch() {
    return watch;
  }

  @Override
  public void close() {
    peers.close();
    watch.close();
    if (host != null && setup.host == null) {
      host.close();
    }
    if (setup.sources != null) {
      setup.sources.close();
    }
  }
}
