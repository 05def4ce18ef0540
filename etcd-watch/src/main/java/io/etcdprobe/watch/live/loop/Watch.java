package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.common.timing.MemberTiming;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Protection;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.heatmap.HeatmapRecorder;
import io.etcdprobe.core.watch.history.ClusterHistory;
import io.etcdprobe.core.watch.judge.AvailabilityFacts;
import io.etcdprobe.core.watch.judge.ClusterJudge;
import io.etcdprobe.core.watch.judge.ClusterReport;
import io.etcdprobe.core.watch.judge.Evaluation;
import io.etcdprobe.core.watch.judge.SettledVerdict;
import io.etcdprobe.core.watch.member.Alarm;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Inspection;
import io.etcdprobe.core.watch.window.KubernetesReadings;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import io.etcdprobe.core.watch.window.Membership;
import io.etcdprobe.core.watch.window.WatchReadings;
import io.etcdprobe.watch.client.access.NameService;
import io.etcdprobe.watch.live.keys.KeysOnDemand;
import io.etcdprobe.watch.live.polling.PollingPolicy;
import io.etcdprobe.watch.live.polling.PollingRounds;
import io.etcdprobe.watch.live.polling.QuietPeriod;
import io.etcdprobe.watch.live.polling.SharedLimits;
import io.etcdprobe.watch.live.timer.SleepClock;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Watches a cluster. Samplers fill histories in the background. {@link #judge} evaluates the
 * histories and reports what it finds. Call it from one thread, at most twice a second.
 */
public final class Watch implements AutoCloseable {

  private final SleepClock clock;
  private final WatchOptions options;
  private final boolean alone;
  private final SharedLimits sharedLimits;
  private final PollingPolicy policy;
  private final QuietPeriod quiet;
  private final LeaderLog leaders = new LeaderLog();
  private final HeatmapRecorder heatmap;
  private final ClusterHistory history = new ClusterHistory();
  private final ClockJumpDetector wallClock = new ClockJumpDetector();
  private final ClusterJudge judge;
  private final LocalSampler local;
  private final ClusterMembers members;
  private final Inspector inspector;
  private final KubernetesSampler kubernetes;
  private final RevisionTracker revisions = new RevisionTracker();
  private final CertificateSampler certificates;
  private final DataSampler data;
  private final long began;
  private volatile MemberTiming timing;

  /** What was judged last. */
  private @Nullable Evaluation judged;

  private Consumer<WatchReadings> trace = readings -> {};

  /** Names keys in findings; null if nobody asked for that. */
  private @Nullable KeysOnDemand keys;

  private @Nullable LeaderProtection protection;

  /**
   * @param shared what the watches of all clusters share; null for the only one
   */
  private Watch(
      SleepClock clock,
      WatchOptions options,
      Function<URI, MemberSource> sources,
      @Nullable LocalSource machine,
      LocalSource.@Nullable Connections connections,
      @Nullable SharedLimits shared) {
    this.clock = clock;
    this.began = clock.nanoTime();
    this.options = options;
    this.inspector = new Inspector(clock);
    this.kubernetes = new KubernetesSampler(clock, NameService.SYSTEM);
    this.timing = options.otherwise();
    this.alone = shared == null;
    this.sharedLimits = shared == null ? SharedLimits.none(clock) : shared;
    Duration rounds = options.rounds();
    long roundNanos = rounds == null ? 0 : rounds.toNanos();
    if (rounds == null) {
      this.policy = PollingPolicy.ALONE;
      this.quiet =
          new QuietPeriod(clock, options.eases() ? QuietPeriod.AFTER_NANOS : QuietPeriod.NEVER);
    } else {
      this.policy = new PollingPolicy(new PollingRounds(began, roundNanos));
      this.quiet = QuietPeriod.ofMany(clock, sharedLimits);
    }
    this.heatmap =
        new HeatmapRecorder(null, rounds == null ? HeatmapRecorder.FINE : HeatmapRecorder.COARSE);
    this.judge = new ClusterJudge(roundNanos, Watch::offerProcessor);
    this.local = new LocalSampler(clock, quiet, machine, connections);
    if (alone && machine == null) {
      sharedLimits.ownDelay().start();
    }
    this.members =
        new ClusterMembers(options, leaders, endpoint -> sample(endpoint, sources.apply(endpoint)));
    this.certificates = new CertificateSampler(clock, members);
    this.data = new DataSampler(clock, options.canary().key());
  }

  private MemberSampler sample(URI endpoint, MemberSource source) {
    MemberSampler sampler =
        new MemberSampler(
            clock,
            endpoint,
            source,
            leaders,
            sharedLimits,
            quiet,
            policy,
            heatmap,
            options.otherwise().timing().heartbeatNanos());
    if (options.otherwise().assumed()) {
      sampler.member.timingMeter.enable();
    }
    sampler.start(options.intervals(endpoint), options.canary());
    if (endpoint.equals(options.endpoints().getFirst())) {
      local.start(sampler.threads, sampler.member);
    }
    return sampler;
  }

  /**
   * Starts watching.
   *
   * @param sources makes the source of the member at an endpoint
   * @param connections those of the first endpoint's member if it may run on this machine, or null
   */
  public static Watch start(
      WatchOptions options,
      Function<URI, MemberSource> sources,
      LocalSource.@Nullable Connections connections) {
    return new Watch(SleepClock.SYSTEM, options, sources, null, connections, null);
  }

  /**
   * Starts watching, on a member's machine.
   *
   * @param sources makes the source of the member at an endpoint
   * @param machine that of the first endpoint's member
   */
  public static Watch startLocal(
      WatchOptions options, Function<URI, MemberSource> sources, LocalSource machine) {
    return new Watch(SleepClock.SYSTEM, options, sources, machine, machine.connections(), null);
  }

  /**
   * Starts watching by another clock.
   *
   * @param clock everything here uses it, the sources too
   * @param shared what the watches of many clusters share; the caller closes it. Null for the only
   *     cluster of the process
   */
  public static Watch start(
      SleepClock clock,
      WatchOptions options,
      Function<URI, MemberSource> sources,
      @Nullable SharedLimits shared) {
    return new Watch(clock, options, sources, null, null, shared);
  }

  /**
   * From now on names the keys that are written most in findings that these may explain. Call it
   * from the thread that judges.
   *
   * @param source watches the keys of a member, by the clock of this watch
   * @param awaited whether such findings may begin some seconds later, to begin with the keys
   */
  public void nameKeys(KeysOnDemand.Source source, boolean awaited) {
    keys = new KeysOnDemand(clock, source, awaited);
  }

  /**
   * Passes the inputs of every later evaluation to a trace. Call it from the thread that judges.
   */
  public void traceTo(Consumer<WatchReadings> trace) {
    this.trace = trace;
  }

  /**
   * From now on keeps the leadership off a sick member, unless the mode is off. Call it once, from
   * the thread that judges.
   *
   * @param localOnly whether to move the leadership only away from the first endpoint's member,
   *     because the other members have sidecars of their own
   * @param notices receives a line, on any thread, if the state cannot be read or saved
   */
  public void protect(ProtectOptions how, boolean localOnly, Consumer<String> notices) {
    if (how.mode() != Protection.Mode.OFF) {
      protection = new LeaderProtection(clock, how, members, quiet, localOnly, notices);
    }
  }

  /** The name of the member at the first endpoint; its address while the name is unknown. */
  public String localMember() {
    return members.first().displayName();
  }

  /** The timing that the first endpoint's member was judged with last. Any thread may ask. */
  public MemberTiming timing() {
    return timing;
  }

  /** The fdatasyncs of all members' WALs. Any thread may use it. */
  public HeatmapRecorder heatmap() {
    return heatmap;
  }

  /** Returns the recent latencies and statuses. Any thread may use it. */
  public ClusterHistory history() {
    return history;
  }

  /** Returns the steps that led to the last report; null before the first one. */
  public @Nullable Evaluation evaluation() {
    return judged;
  }

  /** Whether members are asked less often because nothing was unusual lately. */
  public boolean quiet() {
    return quiet.at(clock.nanoTime());
  }

  /**
   * Returns whether it is {@link #quiet}, for a caller that then judges less often. The tasks given
   * to {@link #whenUnusual} run as soon as the quiet period ends.
   */
  public boolean ease() {
    return quiet.ease();
  }

  /**
   * Takes new readings of everything that matters before a member is stopped. For five seconds
   * after each call, all members are polled every second, and reports include the hold and a
   * comparison of the members' data. Any thread may call it.
   */
  public void inspect() {
    quiet.inspect();
  }

  /**
   * Ends the quiet period if a read that needs the quorum hangs. The samplers themselves notice
   * only when it fails, which takes as long as their timeout.
   */
  public void lookAtPulse() {
    long now = clock.nanoTime();
    if (members.samplers().stream().anyMatch(sampler -> sampler.pulseHangs(now))) {
      quiet.alarm();
    }
  }

  /**
   * Registers a task that wakes a caller that judges less often during {@link #quiet}.
   *
   * @param waking quick, may run on any thread
   */
  public void whenUnusual(Runnable waking) {
    quiet.add(waking);
  }

  /**
   * Whether each endpoint has an outcome, an answer or a failure, of its raft state, status,
   * metrics, member list and linearizable read, and its machine was asked.
   */
  public boolean ready() {
    return members.samplers().stream().allMatch(sampler -> sampler.member.ready());
  }

  /**
   * Whether the last judgement would be the same at the end of a watch of this length, as far as
   * that can be known: nothing was found or is suspected, and each rule has had enough answers, of
   * which none was unusual. A finding that waiting cannot change is no reason to go on.
   *
   * @param length from the start of this watch
   */
  public boolean settled(Duration length) {
    return judged != null
        && judged.facts().window().nowNanos() - began
            >= SettledVerdict.neededNanos(length.toNanos())
        && ready()
        && !judge.tracker().suspects(began + length.toNanos())
        && judge.tracker().lately().stream().allMatch(found -> found.cause().permanent())
        && local.settled()
        && !certificates.busy()
        && !data.busy()
        && SettledVerdict.is(
            judged.facts(), options.canary().written(), options.interval().toNanos());
  }

  /**
   * Reports what is found at this moment. That takes a while, and the member on this machine may
   * wait for the processor meanwhile. So it is offered several times.
   */
  public WatchReport judge() {
    members.update(clock.nanoTime());
    long now = clock.nanoTime();
    Instant wall = clock.instant();
    ClusterWindow window = window(now, wall);
    WatchReadings readings =
        new WatchReadings(
            window,
            members.listed(),
            members.unwatched(),
            leaders.term(),
            leaders.count(),
            leaders.moveCount());
    trace.accept(readings);
    String first = options.endpoints().getFirst().toString();
    window.members().stream()
        .filter(member -> member.endpoint().equals(first))
        .forEach(member -> timing = window.knownTiming(member));
    offerProcessor();
    Evaluation evaluation = judge.evaluate(window);
    judged = evaluation;
    List<Finding> findings = evaluation.findings();
    quiet.found(findings);
    if (judge.tracker().suspects()) {
      quiet.suspect();
    }
    offerProcessor();
    if (keys != null) {
      keys.look(judge.tracker().causes(), follower(window));
      findings = keys.addTo(findings, wall);
    }
    Map<String, MemberSource> responding = members.responding();
    boolean onDemand = quiet.inspecting(now);
    data.refresh(
        window, responding, judge.tracker().causes().contains(Cause.DATA_DIVERGED), onDemand);
    Inspection inspection =
        inspector.update(
            members.listed(), responding, certificates.ofPeers(), data.hashing(), onDemand);
    WatchReport report =
        local.completed(
            ClusterReport.of(
                readings,
                evaluation,
                findings,
                AvailabilityFacts.of(evaluation.facts(), members.list(), findings, inspection)));
    history.add(window, report.status());
    return protection == null
        ? report
        : report.withProtection(protection.update(evaluation, report.cluster().id()));
  }

  /** A follower that answers, the first endpoint's if possible; else the first endpoint. */
  private URI follower(ClusterWindow window) {
    return window.members().stream()
        .filter(member -> !member.learner() && !window.leads(member))
        .filter(member -> Lookback.fresh(member.raft(), window.nowNanos()) != null)
        .map(member -> URI.create(member.endpoint()))
        .findFirst()
        .orElse(options.endpoints().getFirst());
  }

  /** Lets others that wait for this processor run first. If nobody waits, it costs nothing. */
  @SuppressWarnings("ThreadPriorityCheck") // a courtesy, nothing depends on it
  private static void offerProcessor() {
    Thread.yield();
  }

  private ClusterWindow window(long now, Instant wall) {
    List<MemberWindow> windows = members.met().stream().map(member -> window(member, now)).toList();
    Membership membership = members.membership(windows, now);
    List<Alarm> alarms = members.alarms(now);
    KubernetesReadings apiServers =
        kubernetes.update(members.listed(), members.anySource(), quiet.inspecting(now));
    return new ClusterWindow(
        now,
        wall,
        windows,
        membership,
        alarms,
        TimingMeter.common(members.met(), options.otherwise()),
        leaders.changes(),
        leaders.moves(),
        Stream.concat(sharedLimits.ownDelay().recent(now).stream(), local.probeDelays().stream())
            .sorted(Comparator.comparingLong(delay -> delay.endNanos() - now))
            .toList(),
        wallClock.look(now, 1_000_000 * wall.toEpochMilli()),
        apiServers,
        revisions.update(windows, membership, apiServers, !alarms.isEmpty(), now),
        certificates.update(wall, quiet.inspecting(now)),
        data.latest());
  }

  private MemberWindow window(WatchedMember member, long now) {
    WatchedMember first = members.first();
    boolean here = member == first || (!member.id.isEmpty() && member.id.equals(first.id));
    return new MemberWindow(
        member.displayName(),
        member.id,
        member.endpoint.toString(),
        member.learner(members.listed()),
        member.everAnswered(),
        member.status.all(),
        member.metrics.all(),
        member.raftStates(),
        member.servesRaft(),
        member.health.all(),
        new MemberWindow.CanaryResults(
            member.puts.all(),
            member.linearizable.all(),
            member.serializable.all(),
            member.puts.waitingNanos(now),
            member.linearizable.waitingNanos(now)),
        member.stalls.all(now),
        new MemberWindow.LocalReadings(
            here ? local.host() : List.of(),
            here ? local.connections() : List.of(),
            here ? local.probe() : null,
            member.start),
        member.sizes.all());
  }

  @Override
  public void close() {
    if (alone) {
      sharedLimits.close();
    }
    if (protection != null) {
      protection.close();
    }
    inspector.close();
    kubernetes.close();
    certificates.close();
    data.close();
    members.samplers().forEach(MemberSampler::close);
    if (keys != null) {
      keys.close();
    }
    quiet.end();
  }
}
