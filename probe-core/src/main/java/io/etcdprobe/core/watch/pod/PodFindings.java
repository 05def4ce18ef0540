package io.etcdprobe.core.watch.pod;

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
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Completes a report that was measured through port-forwards with the state of the pods and with
 * their sidecars' findings (decision 0066).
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

  /** Returns the completed report. */
  public WatchReport complete(WatchReport measured) {
    WatchReport report = readings.bestView().orElse(measured);
    boolean tunneled = readings.bestView().isEmpty();
    List<Finding> findings = new ArrayList<>(report.findings());
    List<Doubt> doubts = new ArrayList<>(report.doubts());
    for (PodState pod : readings.pods()) {
      MemberWindow member = member(pod);
      String name = name(pod);
      List<Finding> own = take(findings, each -> each.member().equals(name));
      List<Doubt> open = take(doubts, each -> each.member().equals(name));
      Response response = tunneled ? Response.of(member) : Response.of(report, name);
      if (down(pod, response, own)) {
        findings.add(absent(pod, name, own, report));
        continue;
      }
      boolean explained = useSidecar(readings.sidecars().get(pod.name()), own);
      if (window != null && member != null && !explained) {
        throttled(pod, window, member, own);
      }
      if (window != null && member != null && tunneled) {
        discountTunnel(pod, window, member, own, open);
      }
      killedRecently(pod, name).ifPresent(own::add);
      own.forEach(each ->
          findings.add(
              new PodAdvice(readings, pod).fit(tunneled ? withoutOurLatency(each) : each)));
      doubts.addAll(open);
    }
    if (readings.direct()) {
      for (SidecarVerdict sidecar : readings.sidecars().values()) {
        List<Finding> own = take(findings, each -> each.member().equals(sidecar.member()));
        useSidecar(sidecar, own);
        findings.addAll(own);
      }
    }
    if (tunneled
        && findings.removeIf(
            each -> each.member().equals(Finding.CLUSTER) && each.cause() == Cause.SLOW_REQUESTS)) {
      doubts.add(new Doubt(Doubt.Kind.TUNNEL, Finding.CLUSTER));
    }
    if (!readings.direct()
        && quorumLost(report)
        && findings.stream().noneMatch(each -> each.cause() == Cause.NO_LEADER)) {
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
    scaledDown(report, findings);
    leaveCompactionToApiServer(findings);
    findings.replaceAll(PodFindings::withAlarmSteps);
    findings.replaceAll(this::withoutKeys);
    findings.sort(Ranked.by(Finding::severity).reversed());
    return report.judgedAgain(findings, doubts);
  }

  /** Without credentials, the rule cannot see that the control plane's etcd serves Kubernetes. */
  private void leaveCompactionToApiServer(List<Finding> findings) {
    if (readings.statefulSet().isEmpty()) {
      take(findings, each -> each.cause() == Cause.NOT_COMPACTED).stream()
          .filter(each -> each.severity() != Severity.INFO)
          .forEach(
              each -> findings.add(each.withAdvice(List.of(ClusterSteps.apiServerCompacts()))));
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
    for (Finding each :
        take(findings, outage ? found -> found.cause() == Cause.NO_LEADER : podless)) {
      Finding explained =
          new Finding(
              each.member(), each.cause(), each.severity(), each.since(), text, evidence, scale);
      findings.add(each.impact() == null ? explained : explained.withImpact(each.impact()));
    }
  }

  /** Replaces the general advice for a sidecar's alarm, which is to run a check on the node. */
  private static Finding withAlarmSteps(Finding finding) {
    if (finding.cause() != Cause.ALARM
        || finding.advice().stream().noneMatch(step -> step.action() == Step.Action.CHECK)) {
      return finding;
    }
    SpaceAdvice space = SpaceAdvice.of(finding.evidence());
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
    SpaceAdvice space = SpaceAdvice.of(finding.evidence());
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

  /**
   * Adds the findings of a member's sidecar, which measures on the node. They replace ours.
   *
   * @return whether the sidecar knows the reason for a stall
   */
  private static boolean useSidecar(@Nullable SidecarVerdict sidecar, List<Finding> own) {
    List<Finding> measured = sidecar == null ? List.of() : sidecar.local().findings();
    own.removeIf(ours -> measured.stream().anyMatch(each -> replaces(each, ours)));
    List<Cause> kept = own.stream().map(Finding::cause).toList();
    measured.stream().filter(each -> !kept.contains(each.cause())).forEach(own::add);
    return measured.stream()
        .anyMatch(each -> each.reason() != null && each.severity() != Severity.INFO);
  }

  /** A sidecar's report can be a few seconds old, so it never makes a finding milder. */
  private static boolean replaces(Finding measured, Finding ours) {
    return measured.severity().atLeast(ours.severity())
        && (measured.cause() == ours.cause()
            || (measured.reason() != null && ours.cause().stalls()));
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
    List<Finding> witnessed = sidecar == null ? List.of() : sidecar.local().findings();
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
    List<Finding> dropped =
        take(own, each -> Evidence.timed(each.evidence()) && !witnessed.contains(each));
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
