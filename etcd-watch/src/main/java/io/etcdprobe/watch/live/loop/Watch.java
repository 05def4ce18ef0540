package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.common.timing.MemberTiming;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.PeersReport;
import io.etcdprobe.core.finding.Protection;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.member.Alarm;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.RaftReading;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.risk.RunningRanking;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.history.ClusterHistory;
import io.etcdprobe.core.watch.judge.AvailabilityFacts;
import io.etcdprobe.core.watch.judge.ClusterJudge;
import io.etcdprobe.core.watch.judge.ClusterReport;
import io.etcdprobe.core.watch.judge.Evaluation;
import io.etcdprobe.core.watch.judge.Probation;
import io.etcdprobe.core.watch.judge.SettledVerdict;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.IndexWalk;
import io.etcdprobe.core.watch.window.Inspection;
import io.etcdprobe.core.watch.window.KubernetesReadings;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import io.etcdprobe.core.watch.window.Membership;
import io.etcdprobe.core.watch.window.NodeReading;
import io.etcdprobe.core.watch.window.WatchReadings;
import io.etcdprobe.watch.client.access.NameService;
import io.etcdprobe.watch.live.polling.QuietPeriod;
import io.etcdprobe.watch.live.polling.SchedulingDelay;
import io.etcdprobe.watch.timer.SleepClock;
import io.etcdprobe.watch.trace.Input;
import io.etcdprobe.watch.trace.Inputs;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Polls the members for a {@code ClusterProbe}. Samplers collect results in the background, and
 * {@link #judge} evaluates them and returns a report. Call that method from a single thread,
 * {@linkplain #evaluationNanos about once per second}.
 */
public final class Watch implements AutoCloseable {

  /** The least time before an OK. Most rules compare two responses that are a second apart. */
  private static final long SHORTEST_NANOS = 1_250_000_000L;

  /** The longest wait in {@link #pollNow}, and how often it looks for the responses. */
  private static final long ROUND_NANOS = 400_000_000L;

  private static final long CONNECT_CHECK_NANOS = 25_000_000L;
  private static final long ROUND_CHECK_NANOS = 2_000_000L;

  /** How much the time from a wake-up to the evaluation's reading of the clock can vary. */
  private static final long WAKE_UP_NANOS = 20_000_000L;

  private static final Input<Boolean> READY = Input.of("ready", Boolean.class);

  private static final Input<Boolean> POLLED = Input.of("all polled", Boolean.class);

  private static final Input<Boolean> BUSY = Input.of("samplers busy", Boolean.class);

  private static final Input<String> LOCAL_MEMBER = Input.of("first member", String.class);

  private static final Input<Details> DETAILS = Input.of("details", Details.class);

  /**
   * The readings that a report has, but that no rule needs.
   *
   * @param list the result of the request for the member list; null if none has finished
   * @param peers the connections to the peers; null if this machine is not measured
   * @param climbing whether the step that fails at an unreachable member is still being sought
   */
  public record Details(
      @Nullable ReadResult<List<MemberInfo>> list,
      Inspection inspection,
      @Nullable PeersReport peers,
      boolean climbing) {}

  private final Inputs inputs;

  private final SleepClock clock;
  private final WatchOptions options;
  private final @Nullable LocalSource machine;
  private final SchedulingDelay ownDelay;
  private final QuietPeriod quiet;
  private final LeaderLog leaders = new LeaderLog();
  private final ClusterHistory history = new ClusterHistory();
  private UnaryOperator<WatchReport> ranked = UnaryOperator.identity();
  private final ClockJumpDetector wallClock = new ClockJumpDetector();
  private final ClusterJudge judge;
  private final Probation probation = new Probation();
  private final WriteGate writes = new WriteGate();
  private final LocalSampler local;
  private final ClusterMembers members;
  private final Inspector inspector;
  private final KubernetesSampler kubernetes;
  private final RevisionTracker revisions = new RevisionTracker();
  private final CertificateSampler certificates;
  private final DataSampler data;
  private final long startedAt;
  private volatile long inspectedUntil;
  private volatile MemberTiming timing;
  private volatile String localMember = "";

  /** The most recent evaluation. */
  private @Nullable Evaluation lastEvaluation;

  private @Nullable WatchReadings lastReadings;

  private Consumer<WatchReadings> trace = readings -> {};

  private @Nullable LeaderProtection protection;
  private @Nullable NodeSampler node;
  private @Nullable LadderSampler ladder;
  private boolean climbing;

  /** Whether a sampler had not finished its first work at the last report. */
  private boolean busy;

  /** Whether the last report has a result of each essential request. */
  private boolean ready;

  /** The script for a quick first verdict; null if none was asked for, or if it has ended. */
  private @Nullable Survey survey;

  /** When all members had first responded. It is null until then. */
  private @Nullable Long readyAt;

  /**
   * Creates a watch and starts polling.
   *
   * @param machine the measurements of the first endpoint's machine, or null if it is remote
   */
  public Watch(
      SleepClock clock,
      WatchOptions options,
      Function<URI, MemberSource> sources,
      @Nullable LocalSource machine) {
    this(Inputs.LIVE, clock, options, sources, machine);
  }

  /** Creates a watch whose readings may be recorded. In a replay, it polls nothing. */
  public Watch(
      Inputs inputs,
      SleepClock clock,
      WatchOptions options,
      Function<URI, MemberSource> sources,
      @Nullable LocalSource machine) {
    this.inputs = inputs;
    this.clock = clock;
    this.startedAt = inputs.nanoTime(clock);
    this.inspectedUntil = startedAt;
    this.options = options;
    this.inspector = new Inspector(clock);
    this.kubernetes = new KubernetesSampler(clock, NameService.SYSTEM);
    this.timing = options.fallbackTiming();

    this.machine = machine;
    this.ownDelay = new SchedulingDelay(clock);
    this.quiet =
        new QuietPeriod(clock, options.eases() ? QuietPeriod.AFTER_NANOS : QuietPeriod.NEVER);
    this.judge = new ClusterJudge(clock::yieldCpu);
    this.local = new LocalSampler(clock, quiet, machine);
    if (machine == null) {
      inputs.unlessReplayed(ownDelay::start);
    }
    this.members =
        new ClusterMembers(options, leaders, endpoint -> sample(endpoint, sources.apply(endpoint)));
    this.certificates = new CertificateSampler(clock, members, machine != null);
    this.data = new DataSampler(clock, options.canary().key());
  }

  private MemberSampler sample(URI endpoint, MemberSource source) {
    MemberSampler sampler =
        new MemberSampler(
            clock,
            endpoint,
            source,
            leaders,
            ownDelay,
            quiet,
            options.fallbackTiming().timing().heartbeatNanos());
    if (options.fallbackTiming().assumed()) {
      sampler.member.timingMeter.enable();
    }
    if (inputs.replayed()) {
      return sampler;
    }
    sampler.start(options.intervals(endpoint), options.canary(), writes);
    if (endpoint.equals(options.endpoints().getFirst())) {
      local.start(sampler.threads, sampler.member);
    }
    return sampler;
  }

  /**
   * Compares the flags and files of this node's member with the cluster, and looks for the step
   * that fails at unreachable members. Call this once, from the thread that calls {@link #judge}.
   *
   * @param files reads this node's member, and returns null unless it is stopped
   * @param stopped whether that member is known to be stopped
   */
  public void compareNode(
      MemberSources sources, Supplier<NodeReading.@Nullable Stopped> files, boolean stopped) {
    node = new NodeSampler(clock, sources, machine, files, stopped);
    ladder = new LadderSampler(clock, sources, machine, options.endpoints().getFirst());
  }

  /**
   * Passes the inputs of every future evaluation to the given consumer, which records them for a
   * later replay. Call this from the thread that calls {@link #judge}.
   */
  public void traceTo(Consumer<WatchReadings> trace) {
    this.trace = trace;
  }

  /**
   * Adds the members' recurring stalls to each report, before the leadership is protected. Call
   * this from the thread that calls {@link #judge}.
   */
  public void takeStallsFrom(RunningRanking ranking) {
    ranked = ranking::addTo;
  }

  /**
   * Enables leader protection, which moves the leadership away from an unhealthy member. Does
   * nothing if the mode in {@code how} is off. Call this once, from the thread that calls {@link
   * #judge}.
   *
   * @param localOnly whether only the member at the first endpoint may be made to give up the
   *     leadership. Use this if the other members have their own sidecars.
   * @param notices a callback that receives a one-line message if the state file cannot be read or
   *     saved. It may run on any thread.
   */
  public void protect(ProtectOptions how, boolean localOnly, Consumer<String> notices) {
    if (how.mode() != Protection.Mode.OFF) {
      protection = new LeaderProtection(clock, how, members, quiet, localOnly, notices);
    }
  }

  /**
   * Returns the name of the member at the first endpoint, or its address while the name is unknown.
   * Any thread may call this.
   */
  public String localMember() {
    return localMember;
  }

  /**
   * Returns the result of the latest request for the state of the member at the first endpoint, or
   * null if none has completed.
   */
  public @Nullable ReadResult<?> localResult() {
    WatchedMember first = members.first();
    return first.raft.answers() ? first.raft.latest() : first.status.latest();
  }

  /**
   * Takes over what an earlier watch of the same member knew about its cluster. Without this, a
   * member that is down or has lost its data would hide the other members. Call this before the
   * first report. The earlier watch may be closed, and must have used the same clock.
   */
  public void continueFrom(Watch earlier) {
    members.continueFrom(earlier.members);
  }

  /**
   * Names the first endpoint after a member until a reading identifies it. No other member is
   * polled or judged because of it. Call this from the thread that calls {@link #judge}.
   *
   * @param member the member that was there before this process started; null if none is known
   */
  public void remember(@Nullable MemberInfo member) {
    members.remember(member);
  }

  /**
   * Accepts whichever cluster the local member is in now. Otherwise it is a critical finding if the
   * member leaves the cluster in which it was first seen.
   */
  public void forgetLocalCluster() {
    members.first().homeCluster = "";
  }

  /**
   * Returns the heartbeat interval and election timeout of the member at the first endpoint. These
   * are the values that the last evaluation used. Any thread may call this.
   */
  public MemberTiming timing() {
    return timing;
  }

  /** Returns the recent latencies and statuses. Any thread may use the result. */
  public ClusterHistory history() {
    return history;
  }

  /** Returns the inputs of the last report, or null before the first report. */
  public @Nullable WatchReadings readings() {
    return lastReadings;
  }

  /** Returns the evaluation that produced the last report, or null before the first report. */
  public @Nullable Evaluation evaluation() {
    return lastEvaluation;
  }

  /**
   * Returns whether members are polled less often because nothing unusual has happened recently.
   */
  public boolean quiet() {
    return quiet.at(clock.nanoTime());
  }

  /**
   * Returns after how many nanoseconds the last evaluation should be repeated. That is a second, or
   * less if a symptom will have lasted long enough to be reported. While nothing is unusual, it is
   * four seconds, or two beside a note or a suspicion, and the tasks registered with {@link
   * #whenUnusual} run if that changes. Call this from the thread that calls {@link #judge}.
   */
  public long evaluationNanos() {
    if (quiet.ease()) {
      return (suspectsOnly(Cause::permanent) ? 4 : 2) * Lookback.SECOND;
    }
    return Stream.ofNullable(lastReadings)
        .map(WatchReadings::window)
        .flatMap(all -> all.members().stream().flatMap(each -> timesLeft(each, all.nowNanos())))
        .filter(left -> left > 0)
        .map(left -> left + WAKE_UP_NANOS)
        .reduce(Lookback.SECOND, Math::min);
  }

  /** Returns the nanoseconds until a member's waiting requests and its outage can be reported. */
  private static Stream<Long> timesLeft(MemberWindow member, long now) {
    long outage =
        member.raft().reversed().stream()
            .takeWhile(each -> !Boolean.TRUE.equals(each.map(RaftReading::hasLeader).answer()))
            .mapToLong(each -> now - each.startNanos())
            .reduce(0, Math::max);
    return Stream.of(
        Lookback.SECOND - member.canary().putWaitingNanos(),
        Lookback.SECOND - member.canary().linearizableWaitingNanos(),
        Thresholds.OUTAGE_NANOS - outage);
  }

  /**
   * Speeds up polling to get the fresh data that {@code can-stop} needs before a member is stopped.
   * For 5s after each call, all members are polled every second. During that time, reports also
   * compare the members' revisions. They also show who holds the lock for stopping a member ({@code
   * can-stop --hold}). Any thread may call this.
   */
  public void inspect() {
    inspectedUntil = clock.nanoTime() + QuietPeriod.HURRY_NANOS;
    quiet.hurry();
  }

  /** Asks for a {@link Survey}. This has an effect only before the first report. */
  public void startSurvey() {
    survey = lastEvaluation == null ? new Survey(clock) : survey;
  }

  /**
   * Returns whether the survey goes on. A suspected problem ends it, to spare the member its load.
   */
  public boolean surveying() {
    return survey != null;
  }

  /** Returns whether the survey has met a member that needs an evaluation every second. */
  public boolean surveyInTrouble() {
    return survey != null && survey.inTrouble(members.samplers());
  }

  /**
   * Takes the survey's next step, which lasts less than a second. Call this from the thread that
   * calls {@link #judge}.
   *
   * @return whether it is time to evaluate
   */
  public boolean survey() throws InterruptedException {
    Survey script = Objects.requireNonNull(survey);
    if (readyAt == null) {
      clock.sleep(CONNECT_CHECK_NANOS);
      if (members.list() == null && members.first().members.answers()) {
        collect(); // Discovers the other members.
      }
      return connected() || clock.nanoTime() - startedAt >= Survey.LONGEST_NANOS;
    }
    if (!ready && polled()) {
      details(collect().window()); // Opens the way for test writes, and starts the comparisons.
    }
    return script.round(members.samplers());
  }

  /** Returns whether all members are known and connected, so that a pause of one would be seen. */
  private boolean connected() {
    return polled()
        || (members.list() != null
            && members.samplers().stream().allMatch(each -> each.member.raft.answers()));
  }

  private boolean inspecting(long now) {
    return inspectedUntil - now > 0;
  }

  /**
   * Polls each member once, and returns whether all requests have finished within 400ms. Call this
   * from the thread that calls {@link #judge}.
   */
  public boolean pollNow() throws InterruptedException {
    long start = clock.nanoTime();
    if (inspecting(start)) {
      inspector.readHold(members.responding(), 0);
    }
    for (Predicate<String> sources : MemberSampler.STAGES) {
      members.samplers().forEach(sampler -> sampler.threads.pollNow(sources));
      while (!members.samplers().stream().allMatch(sampler -> sampler.threads.polled())) {
        if (clock.nanoTime() - start > ROUND_NANOS) {
          return false;
        }
        clock.sleep(ROUND_CHECK_NANOS);
      }
    }
    return true;
  }

  /** Returns whether the last report has only normal responses in a period, with test writes. */
  public boolean steady(Duration period) {
    return lastEvaluation != null
        && ready
        && SettledVerdict.steady(lastEvaluation.facts(), period.toNanos());
  }

  /** Returns whether each problem that is found or suspected has one of these causes. */
  public boolean suspectsOnly(Predicate<Cause> causes) {
    return judge.tracker().causes().stream().allMatch(causes);
  }

  /** Returns whether the last report still lacks the step that fails at an unreachable member. */
  public boolean climbing() {
    return climbing;
  }

  /** Returns whether the local member's flags are visible. */
  public boolean seesFlags() {
    return members.first().start != null;
  }

  /** Returns whether the local member's volume is visible. */
  public boolean seesVolume() {
    return !local.host().isEmpty() && local.host().getLast().ok();
  }

  /**
   * Returns the client that polls an endpoint, or null if that endpoint is not watched. The watch
   * closes it. Call this from the thread that calls {@link #judge}.
   */
  public @Nullable MemberSource source(URI endpoint) {
    return members.samplers().stream()
        .filter(sampler -> sampler.member.endpoint.equals(endpoint))
        .map(sampler -> sampler.source)
        .findFirst()
        .orElse(null);
  }

  /**
   * Registers a task that runs when something unusual happens. A caller may evaluate less often
   * while nothing is unusual (see {@link #quiet}). The task is meant to wake that caller.
   *
   * @param wakeUp the task, which must be fast and may run on any thread
   */
  public void whenUnusual(Runnable wakeUp) {
    quiet.add(wakeUp);
  }

  /**
   * Returns whether the last report has a result of each essential request to every endpoint,
   * successful or not. The essential requests are the Raft state, the status, the metrics, the
   * member list and a linearizable read. The probe must also have tried to read the startup flags.
   * Call this from the thread that calls {@link #judge}.
   */
  public boolean ready() {
    return ready;
  }

  private boolean polled() {
    return members.samplers().stream().allMatch(sampler -> sampler.member.ready());
  }

  /**
   * Returns whether the watch can stop early, because its verdict is not expected to change. No
   * problem may be found or suspected. Each diagnosis rule must have seen enough responses, and all
   * of them must be normal.
   *
   * <p>Some problems last until an operator changes the setup. Such problems do not prevent an
   * early stop, because waiting cannot change them.
   *
   * @param length the planned duration, measured from the start of this watch
   */
  public boolean settled(Duration length) {
    return lastEvaluation != null
        && lastEvaluation.facts().window().nowNanos() - startedAt
            >= SettledVerdict.neededNanos(length.toNanos())
        && ready
        && readyAt != null
        && lastEvaluation.facts().window().nowNanos() - readyAt >= Survey.LEAST_NANOS
        && !judge.tracker().suspects(startedAt + length.toNanos())
        && judge.tracker().recent().stream().allMatch(found -> found.cause().permanent())
        && !busy
        && SettledVerdict.is(
            lastEvaluation.facts(), options.canary().written(), options.interval().toNanos());
  }

  /**
   * Evaluates the cluster and returns the current report. The evaluation takes a while, and the
   * etcd member on this machine may be waiting for the CPU. So this method yields the CPU several
   * times.
   */
  public WatchReport judge() {
    WatchReadings readings = inputs.read(Input.EVALUATION, this::collect);
    ready = inputs.read(READY, () -> ready);
    localMember = inputs.read(LOCAL_MEMBER, () -> members.first().displayName());
    ClusterWindow window = readings.window();
    lastReadings = readings;
    trace.accept(readings);
    String first = options.endpoints().getFirst().toString();
    window.members().stream()
        .filter(member -> member.endpoint().equals(first))
        .forEach(member -> timing = window.knownTiming(member));
    clock.yieldCpu();
    Evaluation evaluation = judge.evaluate(window);
    lastEvaluation = evaluation;
    List<Finding> findings = evaluation.findings();
    quiet.found(findings);
    if (readyAt == null && inputs.read(POLLED, this::connected)) {
      readyAt = window.nowNanos();
    }
    if (window.nowNanos() - Objects.requireNonNullElse(readyAt, startedAt) >= Survey.LONGEST_NANOS
        || !suspectsOnly(Cause::permanent)) {
      survey = null;
    }
    local.saw(evaluation, localMember);

    clock.yieldCpu();
    Details details = inputs.read(DETAILS, () -> details(window));
    climbing = details.climbing();
    busy =
        inputs.read(
            BUSY,
            () ->
                !local.settled()
                    || (node != null && !node.settled())
                    || certificates.busy()
                    || data.busy());
    WatchReport report =
        ClusterReport.of(
            readings,
            evaluation,
            findings,
            AvailabilityFacts.of(
                evaluation.facts(), details.list(), findings, details.inspection(), probation));
    report = details.peers() == null ? report : report.with(details.peers());

    history.add(window);
    report = ranked.apply(report);
    history.addHangs(report);
    return protection == null
        ? report
        : report.withProtection(protection.update(evaluation, report));
  }

  /** Puts a member on {@link Probation} for an earlier episode. Call {@link #judge} first. */
  public void recall(String id, Instant from, Instant to, String text) {
    ClusterWindow window = Objects.requireNonNull(lastEvaluation).facts().window();
    probation.recall(id, window.nanosAt(from), window.nanosAt(to), text);
  }

  /** Collects what the samplers have read, and updates {@link #ready}. */
  private WatchReadings collect() {
    // A response that arrives during the evaluation is not in the report, so check this first.
    boolean wasReady = polled();
    boolean listed =
        members.samplers().stream()
            .allMatch(each -> WriteGate.tried(each.member.members, clock.nanoTime()));
    members.update(
        clock.nanoTime(),
        node == null || ladder == null
            ? NodeReading.NONE
            : node.update(members.samplers().iterator().next()).with(ladder.reading()));
    // The update may have discovered more members.
    ready = wasReady && polled();
    long now = clock.nanoTime();
    writes.update(
        members.watched(), listed || !members.listed().isEmpty(), !members.alarms(now).isEmpty());
    Instant wall = clock.instant();
    List<String> awaited = awaited(wasReady, now);
    return new WatchReadings(
        window(now, wall),
        members.listed(),
        members.unwatched(),
        leaders.term(),
        leaders.count(),
        leaders.moveCount(),
        awaited);
  }

  /** Starts the requests that an evaluation calls for, and returns the results so far. */
  private Details details(ClusterWindow window) {
    Map<String, MemberSource> responding = members.responding();
    boolean onDemand = inspecting(window.nowNanos());
    data.refresh(
        window, responding, judge.tracker().causes().contains(Cause.DATA_DIVERGED), onDemand);
    return new Details(
        members.list(),
        inspector.update(members.listed(), responding, certificates.ofPeers(), data, onDemand),
        local.peersReport(),
        ladder != null && ladder.refresh(window));
  }

  /** Returns {@link WatchReadings#awaited}. */
  private List<String> awaited(boolean wasReady, long now) {
    List<String> names = new ArrayList<>();
    boolean written = !options.canary().written() || writes.overQuota();
    for (MemberSampler sampler : members.samplers()) {
      RecentResults<Long> puts = sampler.member.puts;
      written |= puts.latest() != null;
      // One page shows no latency, because the counters have no earlier value.
      boolean onePage =
          survey != null
              && sampler.member.metrics.answers()
              && sampler.member.metrics.all().size() < 2;
      if (onePage
          || !sampler.member.ready()
          || (puts.latest() == null && puts.waitingNanos(now) > 0)) {
        names.add(sampler.member.displayName());
      }
    }
    if (!written || (!wasReady && names.isEmpty()) || now - startedAt < SHORTEST_NANOS) {
      names.add(Finding.CLUSTER);
    }
    return names;
  }

  /** Returns the time since polling started. */
  public Duration age() {
    return Duration.ofNanos(inputs.nanoTime(clock) - startedAt);
  }

  /** Returns whether this process was held up for most of its {@linkplain #age age}. */
  public boolean hardlyRan(Duration age) {
    if (lastEvaluation == null) {
      return false;
    }
    // The readings do not show a pause that came after them.
    long read = lastEvaluation.facts().window().nowNanos();
    return 2 * (read - startedAt) < age.toNanos()
        || lastEvaluation.facts().probe().starved(startedAt, read);
  }

  /** Returns the endpoint at which keys should be read, which is preferably that of a follower. */
  public URI follower() {
    return lastReadings == null ? options.endpoints().getFirst() : follower(lastReadings.window());
  }

  /**
   * Returns the endpoint of a follower that responds. If no follower responds, returns the first
   * endpoint.
   */
  private URI follower(ClusterWindow window) {
    return window.members().stream()
        .filter(member -> !member.learner() && !window.leads(member))
        .filter(member -> Lookback.fresh(member.raft(), window.nowNanos()) != null)
        .map(member -> URI.create(member.endpoint()))
        .findFirst()
        .orElse(options.endpoints().getFirst());
  }

  private ClusterWindow window(long now, Instant wall) {
    List<MemberWindow> windows = members.met().stream().map(member -> window(member, now)).toList();
    Membership membership = members.membership(windows, machine != null, now);
    List<Alarm> alarms = members.alarms(now);
    KubernetesReadings apiServers =
        kubernetes.update(
            members.listed(), members.anySource(), inspecting(now), IndexWalk.isShort(windows));
    return new ClusterWindow(
        now,
        wall,
        windows,
        membership,
        alarms,
        TimingMeter.common(members.met(), options.fallbackTiming()),
        leaders.changes(),
        leaders.moves(),
        Stream.concat(ownDelay.recent(now).stream(), local.probeDelays().stream())
            .sorted(Comparator.comparingLong(delay -> delay.endNanos() - now))
            .toList(),
        wallClock.look(now, 1_000_000 * wall.toEpochMilli()),
        apiServers,
        revisions.update(windows, membership, apiServers, !alarms.isEmpty(), now),
        certificates.update(windows, wall, inspecting(now)),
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
        member.everResponded(),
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
            member.start,
            here ? local.waits() : List.of(),
            here ? local.trend() : List.of()),
        member.sizes.all(),
        member.shutdownNanos);
  }

  @Override
  public void close() {
    ownDelay.close();
    if (protection != null) {
      protection.close();
    }
    if (node != null) {
      node.close();
    }
    if (ladder != null) {
      ladder.close();
    }
    inspector.close();
    kubernetes.close();
    certificates.close();
    data.close();
    members.samplers().forEach(MemberSampler::close);
  }
}
