package io.etcdprobe.core.watch.pod;

import io.etcdprobe.core.availability.ClusterAvailability;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.limit.Ranked;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.quorum.Majority;
import io.etcdprobe.core.common.text.Plural;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Doubt;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Impact;
import io.etcdprobe.core.finding.Impairments;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.HealthReading;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.timeline.MemberPeriod;
import io.etcdprobe.core.timeline.MemberPeriod.State;
import io.etcdprobe.core.timeline.Timeline;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.PeerReachability;
import io.etcdprobe.core.watch.history.ReportedFinding;
import io.etcdprobe.core.watch.pod.PodReadings.LoggedExit;
import io.etcdprobe.core.watch.pod.PodState.Phase;
import io.etcdprobe.core.watch.rule.ClusterSteps;
import io.etcdprobe.core.watch.sidecar.SidecarVerdict;
import io.etcdprobe.core.watch.space.SpaceAdvice;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Completes a report that was measured through port-forwards with the state of the pods (decision
 * 0066), and has it assessed together with the records of their sidecars (decision 0096).
 *
 * <p>A tunnel can delay or lose any response. So a finding that rests on our own timing counts only
 * if something inside the cluster confirms it. Otherwise it is a doubt.
 *
 * @param window the members' recent responses; null if only the sidecars were asked
 * @param lookback for how long an OOM kill is reported after the member has come back
 */
public record PodFindings(
    PodReadings readings, Instant now, @Nullable ClusterWindow window, Duration lookback) {

  /**
   * The share of its CPU limit above which a process counts as throttled. The quota applies to each
   * 100ms, so a process with bursts is throttled well before its average reaches the limit.
   */
  private static final double AT_LIMIT = 0.8;

  /** How long after an exit a member that does not respond is still taken to be restarting. */
  private static final Duration RESTARTING = Duration.ofMinutes(2);

  private static final Set<Impact.Effect> DELAYS =
      Set.of(
          Impact.Effect.MEMBER_DELAYS, Impact.Effect.LEADER_DELAYS, Impact.Effect.CLUSTER_DELAYS);

  /** The causes that a node shows from outside when it is off or frozen. */
  private static final Set<Cause> MISSED =
      Set.of(Cause.MEMBER_DOWN, Cause.NETWORK_PARTITION, Cause.UNRESPONSIVE);

  /** A leader and its follower exchange dozens of heartbeats in this time. */
  private static final Duration SILENCE = Duration.ofSeconds(4);

  private static final String SOURCE = "pod status";

  /**
   * Returns the completed report, with its incidents.
   *
   * @param assessor adds the incidents to a report that has only our own warnings. It also gets the
   *     findings for the members that Kubernetes knows to be down
   */
  public WatchReport complete(
      WatchReport measured, BiFunction<WatchReport, List<Finding>, WatchReport> assessor) {
    List<Finding> down = new ArrayList<>();
    WatchReport own = observe(measured, down).at(now);
    return withSteps(assessor.apply(withImpairments(withNotes(own, down)), down));
  }

  /**
   * Returns a report with only what we and Kubernetes have found.
   *
   * @param down receives the findings for the members that Kubernetes knows to be down
   */
  private WatchReport observe(WatchReport measured, List<Finding> down) {
    WatchReport report = readings.overview().orElse(measured);
    boolean tunneled = readings.overview().isEmpty();
    List<Finding> findings = new ArrayList<>(report.findings());
    findings.removeIf(each -> !tunneled && each.severity() != Severity.INFO);
    List<Finding> reported = readings.warnings().stream().map(ReportedFinding::finding).toList();
    List<Doubt> doubts = new ArrayList<>(report.doubts());
    for (PodState pod : readings.pods()) {
      MemberWindow member = member(pod);
      String name = name(pod);
      List<Finding> own = take(findings, each -> each.member().equals(name));
      List<Finding> all =
          Stream.concat(own.stream(), reported.stream().filter(each -> each.member().equals(name)))
              .toList();
      List<Doubt> open = take(doubts, each -> each.member().equals(name));
      Response response = tunneled ? Response.of(member) : Response.of(report, name);
      if (down(pod, response, all)) {
        down.add(absent(pod, name, all, report));
        findings.add(down.getLast());
        continue;
      }
      if (window != null && member != null && all.stream().noneMatch(PodFindings::hasReason)) {
        throttled(pod, window, member, own);
      }
      if (window != null && member != null && tunneled) {
        discountTunnel(pod, window, member, own, open);
      }
      killedRecently(pod, name).ifPresent(own::add);
      own.forEach(each -> findings.add(tunneled ? withoutOurLatency(each) : each));
      doubts.addAll(open);
    }
    if (tunneled
        && findings.removeIf(
            each -> each.member().equals(Finding.CLUSTER) && each.cause() == Cause.SLOW_REQUESTS)) {
      doubts.add(new Doubt(Doubt.Kind.TUNNEL, Finding.CLUSTER));
    }
    if (!readings.direct()
        && quorumLost(report)
        && Stream.concat(findings.stream(), reported.stream())
            .noneMatch(each -> each.cause() == Cause.NO_LEADER)) {
      String text = "%d of %d members run".formatted(running(), voters(report));
      findings.add(
          new Finding(
              Finding.CLUSTER,
              Cause.NO_LEADER,
              Severity.CRITICAL,
              now,
              text,
              List.of(
                  new Evidence(Measure.MEMBERS_RESPONDING, (double) running(), SOURCE),
                  new Evidence(Measure.QUORUM, Majority.of(voters(report)), SOURCE)),
              List.of()));
    }
    return report.judgedAgain(findings, doubts);
  }

  private static boolean hasReason(Finding finding) {
    return finding.reason() != null && finding.severity() != Severity.INFO;
  }

  /** Returns what the sidecars say about their own members. */
  private Stream<Finding> firstHand() {
    return new TreeMap<>(readings.sidecars())
        .values().stream().flatMap(each -> each.local().findings().stream());
  }

  /** Adds the notes of the running members' sidecars, because a history has few of them. */
  private WatchReport withNotes(WatchReport own, List<Finding> down) {
    Stream<Finding> notes =
        firstHand()
            .filter(each -> each.severity() == Severity.INFO)
            .filter(each -> down.stream().noneMatch(other -> other.member().equals(each.member())));
    return own.withFindings(
        Stream.concat(notes, own.findings().stream())
            .filter(
                each -> each.cause() != Cause.VIEW_MISSING || !readings.hasReportOf(each.member()))
            .sorted(Ranked.by(Finding::severity).reversed())
            .toList());
  }

  /** A finding that the assessment overrules must still count against stopping another member. */
  private WatchReport withImpairments(WatchReport own) {
    ClusterAvailability cluster = own.availability();
    Stream<Finding> overview =
        readings.overview().stream().flatMap(each -> each.findings().stream());
    List<Finding> all =
        Stream.of(own.findings().stream(), overview, firstHand()).flatMap(each -> each).toList();
    return cluster == null ? own : own.withAvailability(Impairments.addTo(cluster, all));
  }

  /** Gives the assessed findings the steps for someone who has only kubectl. */
  private WatchReport withSteps(WatchReport report) {
    List<Finding> findings = new ArrayList<>(report.findings());
    for (PodState pod : readings.pods()) {
      PodAdvice advice = new PodAdvice(readings, pod);
      findings.replaceAll(each -> each.member().equals(name(pod)) ? advice.fit(each) : each);
    }
    scaledDown(report, findings);
    leaveCompactionToApiServer(findings);
    findings.replaceAll(PodFindings::withAlarmSteps);
    findings.replaceAll(this::withoutKeys);
    return report.withFindings(findings);
  }

  /** Without credentials, the rule cannot see that the control plane's etcd serves Kubernetes. */
  private void leaveCompactionToApiServer(List<Finding> findings) {
    if (readings.statefulSet().isEmpty()) {
      findings.removeIf(
          each -> each.cause() == Cause.NOT_COMPACTED && each.severity() == Severity.INFO);
      findings.replaceAll(each ->
          each.cause() == Cause.NOT_COMPACTED
              ? each.withAdvice(List.of(ClusterSteps.apiServerCompacts()))
              : each);
    }
  }

  /** Explains the members that are missing because the StatefulSet has too few replicas. */
  private void scaledDown(WatchReport report, List<Finding> findings) {
    int replicas = readings.pods().size();
    int members = report.cluster().size() > 0 ? report.cluster().size() : readings.initialMembers();
    // A cluster with more members than its pods were set up for has some elsewhere.
    if (readings.statefulSet().isEmpty()
        || replicas >= members
        || members > readings.initialMembers()) {
      return;
    }
    List<String> inPods = readings.pods().stream().map(this::name).toList();
    // --initial-cluster can be outdated, so it counts only if nothing else explains the outage.
    boolean outage =
        !Majority.reached(replicas, members)
            && running() == replicas
            && findings.stream().anyMatch(each -> each.cause() == Cause.NO_LEADER);
    Predicate<Finding> podless =
        each -> each.cause() == Cause.MEMBER_DOWN && !inPods.contains(each.member());
    String text =
        "the StatefulSet has %s for %d members".formatted(Plural.of(replicas, "replica"), members);
    List<Step> scale = List.of(new PodAdvice(readings, readings.pods().getFirst()).scale(members));
    List<Evidence> evidence =
        List.of(
            new Evidence(Measure.MEMBERS_RESPONDING, (double) running(), SOURCE),
            new Evidence(Measure.QUORUM, Majority.of(members), SOURCE));
    findings.removeIf(podless.and(_ -> outage));
    Predicate<Finding> missing = outage ? each -> each.cause() == Cause.NO_LEADER : podless;
    findings.replaceAll(each -> {
      if (!missing.test(each)) {
        return each;
      }
      Finding explained =
          new Finding(
              each.member(), each.cause(), each.severity(), each.since(), text, evidence, scale);
      return each.impact() == null ? explained : explained.withImpact(each.impact());
    });
  }

  /** Replaces the general advice for a sidecar's alarm, which is to run a check on the node. */
  private static Finding withAlarmSteps(Finding finding) {
    if (finding.cause() != Cause.ALARM
        || finding.advice().stream().noneMatch(step -> step.action() == Step.Action.CHECK)) {
      return finding;
    }
    SpaceAdvice space = SpaceAdvice.of(finding);
    return finding.withAdvice(
        space.alarm()
            ? space.steps()
            : List.of(
                Step.etcdctl("Compare the members", "endpoint hashkv --cluster"),
                Step.etcdctl(
                    "Replace the one that differs, then disarm the alarm", "alarm disarm")));
  }

  /** Gives the steps for NOSPACE that need no count of the keys, if we have no credentials. */
  private Finding withoutKeys(Finding finding) {
    SpaceAdvice space = SpaceAdvice.of(finding);
    return space.alarm() && !readings.lacking().isEmpty()
        ? finding.withAdvice(space.stepsWithoutAccess())
        : finding;
  }

  private String name(PodState pod) {
    MemberWindow member = member(pod);
    return member == null ? pod.member() : member.name();
  }

  private static <T> List<T> take(List<T> from, Predicate<T> wanted) {
    List<T> taken = new ArrayList<>(from.stream().filter(wanted).toList());
    from.removeIf(wanted);
    return taken;
  }

  private @Nullable MemberWindow member(PodState pod) {
    return (window == null ? List.<MemberWindow>of() : window.members())
        .stream()
            .filter(member -> member.endpoint().equals(pod.endpoint()))
            .findFirst()
            .orElse(null);
  }

  /** How the last request to a member ended. */
  private enum Response {
    RECEIVED,
    PENDING,
    NONE;

    static Response of(@Nullable MemberWindow member) {
      if (member == null) {
        return NONE;
      }
      return member.raft().isEmpty() ? PENDING : member.raft().getLast().ok() ? RECEIVED : NONE;
    }

    static Response of(WatchReport report, String member) {
      return report.of(member).respondingCount() > 0 ? RECEIVED : NONE;
    }
  }

  /** The API server learns of a start a few seconds late, so a response overrules it. */
  private boolean down(PodState pod, Response response, List<Finding> own) {
    if (response == Response.RECEIVED) {
      return false;
    }
    PodState.Exit exit = pod.exit();
    boolean missed =
        own.stream()
            .anyMatch(each -> MISSED.contains(each.cause()) && each.severity() != Severity.INFO);
    return !pod.phase().runs()
        || (exit != null && age(exit).compareTo(RESTARTING) < 0 && response == Response.NONE)
        || (nodeSilent(pod) && (missed || peersHearOnlyEachOther()))
        || (pod.phase() == Phase.NOT_READY
            && own.stream().anyMatch(each -> each.cause() == Cause.MEMBER_DOWN));
  }

  /**
   * Returns whether the members that respond to us receive nothing from any other member. Without
   * this, a lost kubelet would look like a lost node, because it also carries the tunnel.
   */
  private boolean peersHearOnlyEachOther() {
    if (window == null) {
      return false;
    }
    Set<String> heard = new HashSet<>();
    int witnesses = 0;
    for (MemberWindow member : window.members()) {
      if (Response.of(member) != Response.RECEIVED) {
        continue;
      }
      List<ReadResult<MetricsReading>> pages =
          member.metrics().stream().filter(ReadResult::ok).toList();
      MetricsReading last = Lookback.last(pages);
      MetricsReading before =
          Lookback.last(
              pages.stream()
                  .filter(
                      page -> pages.getLast().startNanos() - page.endNanos() >= SILENCE.toNanos())
                  .toList());
      if (last == null || before == null) {
        return false;
      }
      witnesses++;
      last.growthByLabel(EtcdMetric.PEER_RECEIVED_BYTES, before).entrySet().stream()
          // etcd counts the link heartbeats of all peers under the ID 0.
          .filter(peer -> peer.getValue() > 0 && !peer.getKey().equals("0"))
          .forEach(peer -> heard.add(peer.getKey()));
    }
    return witnesses > 1 && heard.size() == witnesses;
  }

  /** Returns whether the pod's kubelet does not respond to the API server, or report to it. */
  private boolean nodeSilent(PodState pod) {
    NodeState node = readings.nodes().get(pod.node());
    // A kubelet that uses its own node's API server cannot report while etcd is down there.
    return readings.silent().contains(pod.name())
        || (node != null
            && node.readiness() == NodeState.Readiness.SILENT
            && !readings.sidecars().containsKey(pod.name()));
  }

  /** Describes a node that does not respond. From outside, the three reasons look the same. */
  private String lostNode(PodState pod) {
    NodeState node = readings.nodes().get(pod.node());
    Instant since = node == null || node.ready() ? null : node.since();
    return since == null
        ? "its node does not respond to the API server either"
        : "its node became NotReady " + ago(since);
  }

  private Duration age(PodState.Exit exit) {
    return Duration.between(exit.time(), now);
  }

  /** Returns the finding for a member that is down, with the reason that Kubernetes knows. */
  private Finding absent(PodState pod, String name, List<Finding> own, WatchReport report) {
    Optional<Finding> seen = own.stream().max(Ranked.by(Finding::severity));
    boolean critical =
        quorumLost(report) || seen.filter(each -> each.severity() == Severity.CRITICAL).isPresent();
    PodAdvice advice = new PodAdvice(readings, pod);
    PodState.Exit exit = pod.exit();
    LoggedExit logged = readings.exits().get(pod.name());
    Cause cause = Cause.MEMBER_DOWN;
    String text;
    List<Step> steps = advice.describe();
    List<Evidence> evidence =
        new ArrayList<>(List.of(new Evidence("restarts", pod.restarts(), SOURCE)));
    if (pod.phase() == Phase.MISSING) {
      text = "its pod does not exist";
    } else if (nodeSilent(pod)) {
      // The rest of the pod's status is from before the node was lost.
      text = lostNode(pod);
      steps = advice.lostNode();
      evidence.add(new Evidence(Measure.HOST_SILENT, 1, SOURCE));
    } else if (pod.phase() == Phase.PENDING) {
      text = "its pod is pending" + (pod.reason().isEmpty() ? "" : " (" + pod.reason() + ")");
    } else if (exit == null || (pod.phase().runs() && age(exit).compareTo(RESTARTING) >= 0)) {
      text = "its pod is not ready, and it does not respond";
      if (readings.statefulSet().isEmpty()) {
        // Its kubelet may be unable to report an exit, because it uses its node's API server.
        steps = List.of(Step.readLog("Find out why", name));
      }
    } else if (exit.outOfMemory()) {
      cause = Cause.OUT_OF_MEMORY;
      text = killed(pod, exit);
      steps = advice.moreMemory();
    } else if (logged != null) {
      cause = logged.cause();
      // The last error of a removed member is often only an effect of its shutdown.
      text =
          (cause == Cause.MEMBER_REMOVED
                  ? "it was removed from the cluster, but starts with its old data"
                  : "etcd " + logged.text())
              + restarts(pod);
      steps = advice.afterExit(logged);
    } else {
      text = "etcd exited with status " + exit.status() + " " + ago(exit.time()) + restarts(pod);
      steps = List.of(Step.readLog("Find out why", name));
    }
    Finding finding =
        new Finding(
            name,
            cause,
            critical ? Severity.CRITICAL : Severity.WARNING,
            seen.map(Finding::since).orElse(now),
            text,
            evidence,
            steps);
    return seen.map(Finding::impact)
        .map(impact -> quorumLost(report) ? with(impact, Impact.Effect.QUORUM_LOST) : impact)
        .map(finding::withImpact)
        .orElse(finding);
  }

  private int voters(WatchReport report) {
    return report.cluster().size() > 0 ? report.cluster().size() : readings.pods().size();
  }

  private long running() {
    return readings.pods().stream().filter(pod -> pod.phase().runs()).count();
  }

  /** A cluster can have members outside of the pods, so a known leader overrules their number. */
  private boolean quorumLost(WatchReport report) {
    List<MemberPeriod> periods = new ArrayList<>();
    readings
        .pods()
        .forEach(pod ->
            periods.add(period(pod.name(), pod.phase().runs() ? State.RUNNING : State.DOWN)));
    // A member without a pod does not run.
    for (int i = readings.pods().size(); i < voters(report); i++) {
      periods.add(period("member " + i, State.DOWN));
    }
    if (!report.cluster().leader().isEmpty() && !periods.isEmpty()) {
      periods.add(period(periods.getFirst().member(), State.LED));
    }
    return Timeline.quorumLost(periods, now);
  }

  private MemberPeriod period(String member, State state) {
    return new MemberPeriod(member, state, now, now, MemberPeriod.POLLED);
  }

  private Optional<Finding> killedRecently(PodState pod, String name) {
    return Optional.ofNullable(pod.exit())
        .filter(exit -> exit.outOfMemory() && age(exit).compareTo(lookback) < 0)
        .map(exit ->
            new Finding(
                name,
                Cause.OUT_OF_MEMORY,
                Severity.WARNING,
                exit.time(),
                killed(pod, exit) + ". It runs again",
                List.of(new Evidence("restarts", pod.restarts(), SOURCE)),
                new PodAdvice(readings, pod).moreMemory()));
  }

  private String killed(PodState pod, PodState.Exit exit) {
    long limit = pod.limits().memoryBytes();
    return "OOM-killed %s, and %s%s"
        .formatted(
            ago(exit.time()),
            limit == 0
                ? "it has no memory limit"
                : "its memory limit is now " + PodAdvice.mebibytes(limit),
            restarts(pod));
  }

  private String ago(Instant time) {
    return LatencyText.span(time.isAfter(now) ? Duration.ZERO : Duration.between(time, now))
        + " ago";
  }

  private static String restarts(PodState pod) {
    return pod.restarts() > 1 ? " (" + pod.restarts() + " restarts)" : "";
  }

  /** Replaces a member's stalls, which include the wait for a CPU, if it uses up its CPU limit. */
  private void throttled(
      PodState pod, ClusterWindow window, MemberWindow member, List<Finding> own) {
    List<ReadResult<MetricsReading>> pages =
        Lookback.within(member.metrics(), window.nowNanos(), Thresholds.WINDOW_NANOS).stream()
            .filter(ReadResult::ok)
            .toList();
    double limit = pod.limits().cpus();
    long nanos = pages.isEmpty() ? 0 : pages.getLast().endNanos() - pages.getFirst().endNanos();
    if (limit == 0 || nanos < Thresholds.LASTING_NANOS) {
      return;
    }
    double cpus =
        Objects.requireNonNull(pages.getLast().answer())
                .growth(EtcdMetric.CPU_SECONDS, Objects.requireNonNull(pages.getFirst().answer()))
            / (nanos / 1e9);
    if (!(cpus >= AT_LIMIT * limit)) {
      return;
    }
    List<Finding> effects =
        take(own, each -> each.cause().stalls() || Evidence.timed(each.evidence()));
    Optional<Finding> worst = effects.stream().max(Ranked.by(Finding::severity));
    Finding finding =
        new Finding(
            member.name(),
            Cause.CPU_STARVED,
            Finding.worst(effects) == Status.CRITICAL ? Severity.CRITICAL : Severity.WARNING,
            worst.map(Finding::since).orElse(now),
            "etcd uses %s of its CPU limit of %s"
                .formatted(
                    ValueText.percent(Math.min(1, cpus / limit)), PodAdvice.millicores(limit)),
            List.of(
                new Evidence("etcd_cpus", cpus, EtcdMetric.CPU_SECONDS),
                new Evidence("cpu_limit", limit, SOURCE)),
            new PodAdvice(readings, pod).moreCpu());
    own.add(worst.map(Finding::impact).map(finding::withImpact).orElse(finding));
  }

  /** Turns what only our own timing shows into a doubt, unless a sidecar knows better. */
  private void discountTunnel(
      PodState pod,
      ClusterWindow window,
      MemberWindow member,
      List<Finding> own,
      List<Doubt> open) {
    SidecarVerdict sidecar = readings.sidecars().get(pod.name());
    List<HealthReading> health =
        member.health().stream().flatMap(each -> Stream.ofNullable(each.answer())).toList();
    // To answer /health, a member makes a linearizable read, so that replaces our test requests.
    if (!readings.lacking().isEmpty() && !health.isEmpty() && health.getLast().healthy()) {
      open.removeIf(doubt -> doubt.kind() == Doubt.Kind.TESTS_FAIL);
    }
    if (pod.phase() != Phase.READY
        || PeerReachability.of(member, window) == PeerReachability.UNREACHED) {
      return;
    }
    List<Finding> dropped = take(own, each -> Evidence.timed(each.evidence()));
    List<Doubt> unsure =
        take(
            open,
            doubt ->
                doubt.kind() == Doubt.Kind.NO_RESPONSE
                    || doubt.kind() == Doubt.Kind.TESTS_SLOW
                    || (doubt.suspected() != null && Evidence.timed(doubt.suspected().evidence())));
    boolean late =
        Finding.worst(dropped) != Status.OK
            || !unsure.isEmpty()
            || Response.of(member) == Response.NONE;
    if (late && (sidecar == null || sidecar.local().status() == Status.UNKNOWN)) {
      open.add(new Doubt(Doubt.Kind.TUNNEL, member.name()));
    }
  }

  /** Leaves out how long our test writes took, because that includes the tunnel. */
  private static Finding withoutOurLatency(Finding finding) {
    Impact impact = finding.impact();
    return impact == null || !DELAYS.contains(impact.effect())
        ? finding
        : finding.withImpact(with(impact, impact.effect()));
  }

  private static Impact with(Impact impact, Impact.Effect effect) {
    return new Impact(
        effect,
        0,
        impact.apiServer(),
        impact.kubernetes(),
        impact.requestTimeoutNanos(),
        impact.patroni());
  }
}
