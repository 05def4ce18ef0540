package io.etcdprobe.cli.check;

import io.etcdprobe.cli.common.Environment;
import io.etcdprobe.cli.common.Interrupt;
import io.etcdprobe.cli.common.StopSignals;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.common.Version;
import io.etcdprobe.cli.node.NodeReport;
import io.etcdprobe.cli.node.NodeSidecar;
import io.etcdprobe.cli.settings.HistoryOption;
import io.etcdprobe.cli.settings.SidecarAddress;
import io.etcdprobe.cli.settings.StoppedMember;
import io.etcdprobe.cli.settings.Target;
import io.etcdprobe.cli.watch.ClusterArguments;
import io.etcdprobe.core.check.CheckReport;
import io.etcdprobe.core.check.Retrospect;
import io.etcdprobe.core.check.Supervision;
import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.storage.LayerFault;
import io.etcdprobe.core.common.text.HostCommand;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.ProcessExit;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.incident.LookbackPeriod;
import io.etcdprobe.core.incident.MemberLog;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.pod.PodFindings;
import io.etcdprobe.core.watch.pod.PodReadings;
import io.etcdprobe.core.watch.sidecar.SidecarSummary;
import io.etcdprobe.core.watch.sidecar.SidecarVerdict;
import io.etcdprobe.export.text.check.ClusterChecklist;
import io.etcdprobe.export.text.check.PodText;
import io.etcdprobe.export.text.check.SummaryChecklist;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.client.grpc.StoredKeys;
import io.etcdprobe.watch.client.http.SidecarHttp;
import io.etcdprobe.watch.discovery.LocalEtcd;
import io.etcdprobe.watch.discovery.LocalMachine;
import io.etcdprobe.watch.engine.ClusterProbe;
import io.etcdprobe.watch.engine.KeyCount;
import io.etcdprobe.watch.engine.NodeEvidence;
import io.etcdprobe.watch.kubernetes.Pods;
import io.etcdprobe.watch.live.loop.MemberSources;
import io.etcdprobe.watch.trace.Input;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Gives the result of {@code check} for one {@link Target}. */
final class Check {

  /**
   * What the user asked for.
   *
   * @param duration the longest time to check; null for the default
   * @param past how far to look back from a given time; null to check only the present
   * @param localOnly whether to report only the local member
   * @param monitors whether the result is for a monitoring system
   * @param bundle whether the result goes into a bundle, which must not name keys
   * @param keys whether the stored keys may be counted for a finding about space
   */
  record Request(
      @Nullable Duration duration,
      @Nullable Function<Instant, LookbackPeriod> past,
      boolean localOnly,
      boolean monitors,
      boolean bundle,
      boolean keys) {

    /** Returns the age up to which a single problem counts at a given time. */
    Duration recent(Instant now) {
      return past == null ? Duration.ZERO : past.apply(now).recent();
    }
  }

  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /** How many more times a sidecar is asked while it is confirming a problem. */
  private static final int SIDECAR_REPEATS = 6;

  private static final String STOPPED = " (stopped on this node)";

  private static final Input<Boolean> KUBECONFIG = Input.of("has kubeconfig", Boolean.class);

  private final Environment environment;
  private final LocalMachine machine;
  private final ClusterArguments cluster;
  private final HistoryOption history;
  private final Request request;
  private final CountDownLatch stop;
  private final Interrupt interrupt;
  private volatile @Nullable ClusterProbe running;
  private @Nullable Installation withoutEngine;

  /** Why this node's sidecar did not give the result; empty if it did, or if there is none. */
  private String remark = "";

  /** The latest report of this node's sidecar that was received, or null. */
  private @Nullable NodeReport received;

  /**
   * Prepares a check.
   *
   * @param stop ends it early, with the result so far
   */
  Check(
      Environment environment,
      ClusterArguments cluster,
      HistoryOption history,
      Request request,
      CountDownLatch stop) {
    this.environment = environment;
    this.machine = environment.machine();
    this.cluster = cluster;
    this.history = history;
    this.request = request;
    this.stop = stop;
    this.interrupt = new Interrupt(stop, environment.inputs());
  }

  /**
   * Checks the target.
   *
   * @throws ProbeException if it cannot be reached, so that there is no result
   */
  CheckReport run(Target target, NodeSidecar nodeSidecar)
      throws UsageException, ProbeException, InterruptedException {
    if (request.localOnly() || request.monitors()) {
      target.requireNodeMember();
    }
    return switch (target) {
      case Target.Sidecar sidecar -> ask(sidecar);
      case Target.InPods pods -> complete(inPods(pods), target);
      case Target.None _ -> withoutEtcd(target);
      case Target.Stopped stopped when !stopped.endpointsChosen() ->
          besideStopped(stopped, nodeSidecar);
      case Target.Running member -> onNode(member, nodeSidecar);
      case Target.Remote remote -> remote(remote, nodeSidecar);
      case Target.Stopped stopped -> atStopped(stopped, nodeSidecar);
    };
  }

  /** Fits the steps, and adds what this node's kernel and its looks show, if it has a member. */
  private CheckReport complete(CheckReport report, Target target) throws InterruptedException {
    return request.monitors() || target.local() == null
        ? fit(report, target)
        : ownNode(target).explain(report);
  }

  private OwnNode ownNode(Target target) {
    return new OwnNode(environment, installation(target), target.local(), request);
  }

  /**
   * Returns the latest report on the cluster, or null if there is none. Any thread may call this.
   */
  @Nullable WatchReport latest() {
    ClusterProbe probe = running;
    return probe == null ? null : report(probe);
  }

  private CheckReport watch(Target target, String place, @Nullable PastCheck past)
      throws UsageException, ProbeException, InterruptedException {
    return watch(target, place, past, NodeSidecar.none(environment), target);
  }

  /**
   * Measures the cluster. If this node's sidecar was only slow, what it knows still counts.
   *
   * @param asked the target that the sidecar was asked about
   */
  private CheckReport watch(
      Target target, String place, @Nullable PastCheck past, NodeSidecar sidecar, Target asked)
      throws UsageException, ProbeException, InterruptedException {
    StopSignals.handle(stop::countDown, () -> {});
    List<URI> given = target.settings().endpoints();
    NodeReport known;
    try (ClusterProbe probe =
        cluster.start(
            target,
            request.localOnly() ? given : machine.localFirst(given),
            INTERVAL,
            builder ->
                (request.keys() ? builder.nameKeys() : builder).reportKillsFor(request::recent))) {
      running = probe;
      WatchReport measured =
          probe.awaitVerdict(
              request.duration(),
              () -> interrupt.requested() || sidecar.caughtUp(asked, each -> answers(each, asked)));
      NodeSidecar.Late late = sidecar.late(history, past == null ? null : past.history());
      known = late == null ? null : late.report();
      if (known == null || Finding.worst(measured.findings()).above(known.watch().status())) {
        if (late != null && !probe.recall(late.saved()).equals(measured)) {
          remark = "This node's sidecar is slow, so the result includes its saved history";
        }
        if (request.keys()) {
          probe.explainSpace(interrupt::requested);
        }
        Function<WatchReport, CheckReport> checklist =
            each -> new ClusterChecklist(each).report(tool(), place).withRemark(remark);
        return past == null
            ? checklist.apply(report(probe))
            : past.lookBack(report(probe), checklist, probe);
      }
    }
    running = null;
    received = known;
    return from(known, asked, past);
  }

  /**
   * Returns whether a sidecar's report can be the result. Beside a stopped member, keys can be
   * counted only at another member, whose address we must find ourselves.
   */
  private boolean answers(NodeReport sidecar, Target target) {
    return !(target instanceof Target.Stopped)
        || (sidecar.has(Cause.MEMBER_DOWN) && !needsKeys(sidecar));
  }

  private WatchReport report(ClusterProbe probe) {
    String member = probe.watch().localMember();
    WatchReport all = probe.latest();
    return request.localOnly() ? all.of(member) : probe.onNode() ? all.preferring(member) : all;
  }

  /** Starts to read the history. Returns null if only the present is checked. */
  private @Nullable PastCheck past(Target target) throws UsageException, ProbeException {
    return past(target, null);
  }

  private @Nullable PastCheck past(Target target, @Nullable PodReadings pods)
      throws UsageException, ProbeException {
    Function<Instant, LookbackPeriod> period = request.past();
    return period == null
        ? null
        : PastCheck.of(environment, target, pods, history, cluster.access(), period, request);
  }

  private CheckReport inPods(Target.InPods target)
      throws UsageException, ProbeException, InterruptedException {
    if (request.localOnly()) {
      throw new UsageException("--format npd reports on one node. Run etcd-probe there.");
    }
    if (!request.monitors()) {
      cluster.access().announce(target);
    }
    Pods pods = target.pods();
    PodReadings first = pods.readings();
    if (first.summary().isPresent()) {
      return fromSummaries(pods, first);
    }
    boolean polls = first.overview().isEmpty() || (request.duration() != null && !first.direct());
    CheckReport report =
        polls
            ? watch(target, PodText.place(first), past(target, first))
            : fromSidecars(target, first);
    PodReadings readings = pods.readings();
    return PodText.addTo(report, report.with(readings), readings);
  }

  /** Gives what the sidecars tell anyone, for when the API server is down. */
  private CheckReport fromSummaries(Pods pods, PodReadings first) throws InterruptedException {
    PodReadings latest = first;
    if (!first.silent().isEmpty()) {
      // The summaries may be older than the failure of a node that we have just waited for.
      pods.askSidecars();
      latest =
          Optional.of(pods.readings()).filter(each -> each.summary().isPresent()).orElse(first);
    }
    CheckReport report =
        new SummaryChecklist(latest.summary().orElseThrow()).report(tool(), PodText.place(latest));
    return PodText.addTo(report, report, latest);
  }

  /** Gives the result of the sidecars, which have watched for longer and can see more than we. */
  private CheckReport fromSidecars(Target.InPods target, PodReadings first)
      throws UsageException, ProbeException, InterruptedException {
    Pods pods = target.pods();
    WatchReport report = assess(pods, first);
    // The reports may be older than the failure of a node that we have just waited for.
    boolean outdated = !first.silent().isEmpty();
    for (int repeat = 0; repeat < SIDECAR_REPEATS && (outdated || report.provisional()); repeat++) {
      if (!outdated && interrupt.await(INTERVAL)) {
        break;
      }
      pods.askSidecars();
      PodReadings later = pods.readings();
      report = later.overview().isPresent() ? assess(pods, later) : report;
      outdated = false;
    }
    report = ClusterProbe.withSteps(report, report.limit(installation(target)));
    CheckReport present =
        new ClusterChecklist(report, "one node").report(tool(), PodText.place(first));
    PastCheck past = past(target, first);
    return past == null ? present : past.lookBack(present, report, List.of(), "", false);
  }

  private WatchReport assess(Pods pods, PodReadings readings) {
    WatchReport overview = readings.overview().orElseThrow();
    Instant now = overview.time();
    return new PodFindings(readings, now, null, request.recent(now))
        .complete(
            overview,
            (own, down) -> pods.sidecars(readings, now).assess(own, History.empty(now), down));
  }

  private CheckReport onNode(Target.Running target, NodeSidecar sidecar)
      throws UsageException, ProbeException, InterruptedException {
    try {
      PastCheck past = past(target);
      NodeReport known = ask(sidecar, target);
      CheckReport report =
          known != null
              ? from(known, target, past)
              : watch(target, place(target), past, sidecar, target);
      if (Objects.requireNonNull(report.watch()).respondingCount() > 0 || !hasExited(target)) {
        return request.monitors() || report.status() == Status.OK
            ? complete(report, target)
            : ownNode(target).explain(report, target.local());
      }
    } catch (ProbeException unreachable) {
      if (!hasExited(target)) {
        throw unreachable;
      }
    }
    return besideStopped(new Target.Stopped(target.settings(), target.local()), sidecar);
  }

  /** Returns the report of this node's sidecar, or null if it has no current one on the target. */
  private @Nullable NodeReport ask(NodeSidecar sidecar, Target target)
      throws UsageException, InterruptedException {
    StopSignals.handle(stop::countDown, () -> {});
    NodeSidecar.Response response = sidecar.about(target, interrupt);
    remark = response.remark();
    received = response.report();
    return received;
  }

  /** Gives the result of this node's sidecar, with our own steps (decision 0078). */
  private CheckReport from(NodeReport sidecar, Target target, @Nullable PastCheck past)
      throws UsageException, ProbeException, InterruptedException {
    String label =
        switch (target) {
          case Target.Running own -> own.local().label();
          case Target.Stopped _ -> STOPPED;
          default -> "";
        };
    WatchReport all = withSteps(sidecar, target);
    WatchReport watch =
        request.localOnly() ? all.of(sidecar.member()) : all.preferring(sidecar.member());
    CheckReport present =
        new ClusterChecklist(watch).report(tool(), label + " through this node's sidecar");
    return past == null
        ? present
        : past.with(sidecar.unsaved())
            .lookBack(present, all, sidecar.totals(), sidecar.member(), true);
  }

  private WatchReport withSteps(NodeReport sidecar, Target target)
      throws UsageException, ProbeException, InterruptedException {
    // Our credentials go only to the target, and never to an address that the sidecar names.
    URI endpoint = target.settings().endpoints().getFirst();
    WatchReport report =
        NodeEvidence.addTo(
            sidecar.watch(), sidecar.member(), sidecar.readings(), endpoint, machine);
    boolean down = sidecar.has(Cause.MEMBER_DOWN);
    if (needsKeys(sidecar) && !down) {
      try (MemberSources sources = cluster.access().sources(target);
          StoredKeys keys = sources.storedKeys(endpoint)) {
        report = KeyCount.addTo(report, keys, interrupt::requested);
      }
    }
    if (down && target.local() == null) {
      report = withoutSupervisor(report, sidecar.member());
    } else if (down && !request.monitors()) {
      // We ask the supervisor ourselves, and its journal says more than the sidecar can read.
      report =
          report.withFindings(
              report.findings().stream()
                  .map(each ->
                      each.member().equals(sidecar.member()) ? ProcessExit.removeFrom(each) : each)
                  .toList());
    }
    withoutEngine =
        ClusterProbe.installation(
            report, target.installation(environment), down ? null : sidecar.member());
    return ClusterProbe.withSteps(report, withoutEngine);
  }

  private boolean needsKeys(NodeReport sidecar) {
    return request.keys()
        && sidecar.watch().status().atLeast(Status.WARNING)
        && !sidecar.readings().isEmpty()
        && KeyCount.isDue(sidecar.watch(), sidecar.readings().getLast().window());
  }

  /** In a sidecar's pod, another check would not show why its member is down. */
  private static WatchReport withoutSupervisor(WatchReport report, String member) {
    List<Step> steps =
        List.of(
            Step.readLog("Find out why etcd exited", member),
            Step.of("If it was not started again, check its unit or its static pod's manifest."));
    return report.withFindings(
        report.findings().stream()
            .map(each ->
                each.cause() == Cause.MEMBER_DOWN && each.member().equals(member)
                    ? each.withAdvice(steps)
                    : each)
            .toList());
  }

  /** A member that exits at each start has a process for a moment, and may even open its port. */
  private boolean hasExited(Target.Running target) {
    return target.local().ofNode()
        && !target.endpointsChosen()
        && !machine.isListening(ClientUrl.of(target.local().endpoint()));
  }

  /** Checks endpoints that the user chose, one of which is this node's stopped member. */
  private CheckReport atStopped(Target.Stopped target, NodeSidecar sidecar)
      throws UsageException, ProbeException, InterruptedException {
    // If other endpoints fail too, the reason may be a wrong option, which the error must name.
    return target.local().ofNode() && target.settings().endpoints().size() == 1
        ? besideStopped(target, sidecar)
        : complete(watch(target, place(target), past(target)), target);
  }

  private CheckReport besideStopped(Target.Stopped target, NodeSidecar sidecar)
      throws UsageException, ProbeException, InterruptedException {
    PastCheck past = past(target);
    NodeReport known = request.localOnly() ? null : ask(sidecar, target);
    CheckReport present =
        known != null && answers(known, target)
            ? from(known, target, null)
            : otherMembers(target, sidecar);
    if (past != null && received != null) {
      past = past.with(received.unsaved());
    }
    ClusterProbe probe = running;
    if (present.status() == Status.OK && probe != null) {
      // The member came back during the check, so the problem is now one of the past.
      WatchReport all = probe.latest();
      CheckReport back = new ClusterChecklist(all).report(tool(), " (restarted on this node)");
      return complete(
          past == null
              ? back
              : past.lookBack(back, all, Retrospect.totals(all, probe.pastMetrics()), "", true),
          target);
    }
    OwnNode node = ownNode(target);
    OwnNode.Down why = request.monitors() ? null : node.readStopped(target.local().log());
    if (past != null && present.status() != Status.UNKNOWN) {
      present = past.lookBack(present, "");
    }
    if (why == null) {
      return fit(present, target);
    }
    CheckReport down = node.explain(present, why);
    Step stray =
        Step.of("A process named etcd outside of etcd's unit was not trusted.")
            .then(Step.run("To see it", HostCommand.ETCD_PROCESSES));
    return installation(target).traits().contains(Installation.Trait.STRAY_PROCESS)
        ? down.withNext(Step.concat(down.next(), installation(target).fit(List.of(stray))))
        : down;
  }

  /**
   * Checks the members that are listed in the stopped member's database, or in its flags if the
   * database is damaged.
   */
  private CheckReport otherMembers(Target.Stopped target, NodeSidecar sidecar)
      throws UsageException, InterruptedException {
    try {
      Target others =
          request.localOnly()
              ? null
              : machine.storedMembers(target.local()).isEmpty()
                  ? StoppedMember.othersThroughPeers(target, machine, cluster.access())
                  : StoppedMember.others(target, machine);
      return others == null
          ? new MachineCheck(environment)
              .stopped(target.local(), "no other member was checked", List.of(), tool())
          : watch(others, STOPPED, null, sidecar, target);
    } catch (ProbeException unreachable) {
      return new MachineCheck(environment)
          .stopped(
              target.local(),
              "the others gave no result: " + unreachable.getMessage(),
              StoppedMember.missingMajority(target, machine, cluster.access()),
              tool());
    }
  }

  private CheckReport ask(Target.Sidecar target)
      throws UsageException, ProbeException, InterruptedException {
    String address = target.address();
    for (int repeat = 0; ; repeat++) {
      SidecarVerdict verdict =
          SidecarAddress.ask(address, cluster.access(), SidecarHttp.MAX_REPORT_AGE, false);
      SidecarSummary summary = verdict.summary();
      if (summary != null) {
        return new SummaryChecklist(request.localOnly() ? summary.local() : summary)
            .report(tool(), " through the sidecar at " + address);
      }
      WatchReport report = request.localOnly() ? verdict.local() : verdict.watch();
      if (request.localOnly() && report.members().isEmpty() && !verdict.watch().provisional()) {
        throw new ProbeException("the sidecar knows no member on its node. Remove --local.");
      }
      if (!report.provisional() || repeat == SIDECAR_REPEATS || interrupt.await(INTERVAL)) {
        CheckReport present =
            new ClusterChecklist(report, "its node")
                .report(tool(), " through the sidecar at " + address);
        PastCheck past = past(target);
        return past == null
            ? present
            : past.lookBack(present, verdict, SidecarAddress.url(address, cluster.access()));
      }
    }
  }

  private CheckReport withoutEtcd(Target target)
      throws UsageException, ProbeException, InterruptedException {
    // A monitoring system or a script expects an etcd member here. If this machine has no etcd,
    // they must get an error instead of OK.
    if (request.localOnly() || request.monitors()) {
      throw new ProbeException("no etcd found on this machine. Pass --endpoints or --sidecar.");
    }
    Optional<CheckReport> failed = neverStarted(target);
    if (failed.isPresent()) {
      return failed.get();
    }
    // A member in an unusual directory is found only while it runs, but its sidecar knows of it.
    CheckReport recorded =
        MachineCheck.recorded(history.start().await(environment.now()).history(), tool());
    return fit(
        recorded != null
            ? recorded
            : withPlugin(
                new MachineCheck(environment)
                    .run(request.duration(), cluster.timing().or(ElectionTiming.DEFAULT))),
        target);
  }

  /** Returns the result for an installed etcd that fails before it has stored anything. */
  private Optional<CheckReport> neverStarted(Target target) throws InterruptedException {
    OwnNode.Down why = ownNode(target).readInstalled();
    MemberLog log = why.last();
    Instant recent = environment.now().minus(LookbackPeriod.DEFAULT.recent());
    Supervision node = why.supervision();
    Supervision.Unit unit = node.unit();
    LayerFault fault = node.blocked();
    // A file system that has shut down hides etcd's data, however long ago etcd failed.
    boolean hidden =
        fault != null && fault.kind().ofFileSystem() && (unit != null || log.time().isPresent());
    if (hidden || log.failedSince(recent) || (unit != null && unit.failedSince(recent))) {
      CheckReport present = MachineCheck.neverStarted(tool(), environment.now(), fault != null);
      return Optional.of(ownNode(target).explain(present, why));
    }
    return Optional.empty();
  }

  /** The variables of etcdctl often name this node's member, even before it has ever run. */
  private CheckReport remote(Target.Remote target, NodeSidecar sidecar)
      throws UsageException, ProbeException, InterruptedException {
    // In a sidecar's pod, the member is on this node although its process is not visible.
    NodeReport known = ask(sidecar, target);
    if (known != null) {
      return complete(from(known, target, past(target)), target);
    }
    try {
      return complete(watch(target, place(target), past(target), sidecar, target), target);
    } catch (ProbeException unreachable) {
      ClientUrl first = ClientUrl.of(target.settings().endpoints().getFirst());
      if (request.monitors()
          || request.localOnly()
          || !machine.isLocal(first)
          || machine.isListening(first)) {
        throw unreachable;
      }
      // In a sidecar's pod, only the sidecar still knows the other members.
      NodeReport last = sidecar.asked() ? null : ask(NodeSidecar.ask(history, environment), target);
      if (last != null && last.has(Cause.MEMBER_DOWN)) {
        return complete(from(last, target, past(target)), target);
      }
      if (!target.endpointFromShell()) {
        throw unreachable;
      }
      return neverStarted(target).orElseThrow(() -> unreachable);
    }
  }

  /** Mentions the plugin to a user who probably meant a cluster, not this workstation. */
  private CheckReport withPlugin(CheckReport report) {
    Map<String, String> variables = environment.variables();
    String home = variables.get("HOME");
    boolean kubeconfig =
        environment
            .inputs()
            .read(
                KUBECONFIG,
                () ->
                    variables.containsKey("KUBECONFIG")
                        || (home != null && Files.exists(Path.of(home, ".kube/config"))));
    Step plugin =
        Step.run(
                "To check the etcd of the cluster in your kubeconfig instead",
                "kubectl etcd-probe check")
            .optional();
    return kubeconfig ? report.withNext(Step.concat(List.of(plugin), report.next())) : report;
  }

  /** Fits the steps that were added after the engine's report, or without one. */
  private CheckReport fit(CheckReport report, Target target) {
    return report.next().isEmpty()
        ? report
        : report.withNext(installation(target).fit(report.next()));
  }

  private Installation installation(Target target) {
    ClusterProbe probe = running;
    if (probe != null) {
      return probe.installation();
    }
    if (withoutEngine == null) {
      withoutEngine =
          target.local() == null && !(target instanceof Target.InPods)
              ? machine.installationWithoutData(environment.shell())
              : target.installation(environment);
    }
    return withoutEngine;
  }

  private static String place(Target target) throws UsageException {
    LocalEtcd etcd = target.local();
    Path data = etcd == null ? null : etcd.dataDirectory();
    if (etcd == null || data == null || !etcd.running()) {
      return (etcd == null || etcd.ofNode() ? "" : etcd.label())
          + " at "
          + target.settings().endpoints().getFirst().getAuthority();
    }
    return etcd.label() + ", data in " + data;
  }

  private static Tool tool() {
    return Tool.version(Version.number());
  }
}
