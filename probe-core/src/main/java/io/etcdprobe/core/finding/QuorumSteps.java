package io.etcdprobe.core.finding;

import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.installation.InstallationKind;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.WordList;
import io.etcdprobe.core.timeline.Harm;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Builds the steps that restore a lost quorum. A rule sees only one missing member, so it cannot
 * tell which is the fastest to bring back. That is a member whose node is up.
 */
public record QuorumSteps(WatchReport report, Installation installation) {

  private static final Step GONE =
      Step.of(
          "If a majority is gone for good, follow \"Recover from a lost majority\" in"
              + " docs/runbook.md.");

  /** Returns the step that starts etcd on the nodes of these members, with safe names. */
  public static Step start(List<String> members, Installation installation) {
    String names = names(members);
    String text = "Start etcd on " + names + " to restore the quorum";
    return installation
        .startIfStopped("Start etcd to restore the quorum", names)
        .orElse(Step.of(text + "."));
  }

  /** Returns the steps that do no harm if they are followed after the outage has ended. */
  public List<Step> harmless() {
    List<Step> steps = new ArrayList<>();
    if (!stopped().isEmpty()) {
      steps.add(
          // The kubelet starts a static pod by itself, so something keeps this one from running.
          installation.inKubernetes()
              ? Step.readLog("See why etcd does not start", names(stopped()))
              : start(stopped(), installation));
    }
    List<String> silent = installation.inKubernetes() && stopped().isEmpty() ? List.of() : silent();
    if (!silent.isEmpty()) {
      steps.add(
          Step.of(
              silent.size() == 1
                  ? "If the node of " + names(silent) + " is off or hangs, restart it."
                  : "If the nodes of " + names(silent) + " are off or hang, restart them."));
    }
    return steps;
  }

  /**
   * Returns the report's findings, with these steps in place of the advice that only looks for the
   * reason of an absence. A leading finding about another member gets them before its own.
   */
  public List<Finding> findings() {
    // A member that reaches nobody has its own steps, because its link may be at fault.
    if (harmless().isEmpty()
        || (stopped().isEmpty() && report.findings().stream().anyMatch(Finding::isolated))) {
      return report.findings();
    }
    Finding lead = report.lead().orElseThrow();
    return report.findings().stream()
        .map(each -> {
          if (each.cause().ofOutage() || each.isolated() || isOnlyMissing(each)) {
            return each.withAdvice(all());
          }
          return each.equals(lead) && responds(each.member())
              ? each.withAdvice(
                  Stream.concat(installation.fit(harmless()).stream(), each.advice().stream())
                      .distinct()
                      .toList())
              : each;
        })
        .toList();
  }

  private List<Step> all() {
    List<String> stopped = stopped();
    String local = installation.member();
    List<Step> steps = new ArrayList<>(harmless());
    if (installation.inKubernetes()) {
      return Step.concat(steps, List.of(GONE));
    }
    if (stopped.contains(local)) {
      if (steps.getFirst().command().isEmpty()) {
        steps.add(1, Step.start("Start it on this node first.", local));
      }
      steps.add(Step.readLog("If it does not start, see why", local));
    } else if (!stopped.isEmpty()) {
      steps.add(Step.check("If it does not start, see why", names(stopped)));
    } else {
      steps.add(Step.check("Otherwise, see the interface and the links", names(silent())));
    }
    steps.add(GONE);
    return steps;
  }

  /** Returns the missing members whose nodes are up, and which have no known reason to fail. */
  private List<String> stopped() {
    return missing(member ->
        about(member).anyMatch(each -> each.cause() == Cause.MEMBER_DOWN)
            && about(member).noneMatch(each -> isSilent(each) || blocksStart(each)));
  }

  /** Returns the missing members whose nodes acknowledge nothing. */
  private List<String> silent() {
    boolean isolated = report.findings().stream().anyMatch(Finding::isolated);
    return missing(member ->
        about(member).anyMatch(QuorumSteps::isSilent)
            || (isolated && about(member).noneMatch(each -> each.cause().endsProcess())));
  }

  private List<String> missing(Predicate<String> wanted) {
    boolean lost = report.findings().stream().anyMatch(QuorumSteps::lacksQuorum);
    boolean applies =
        !installation.inKubernetes() || installation.kind() == InstallationKind.KUBEADM;
    return report.members().stream()
        .filter(each -> lost && applies && !each.reachable())
        .map(MemberReport::name)
        .filter(name -> !isLearner(name))
        .filter(wanted)
        .sorted()
        .toList();
  }

  private boolean isLearner(String member) {
    return Stream.ofNullable(report.availability())
        .flatMap(all -> all.members().stream())
        .anyMatch(each -> each.learner() && each.name().equals(member));
  }

  private boolean responds(String member) {
    return report.members().stream()
        .anyMatch(each -> each.name().equals(member) && each.reachable());
  }

  private boolean isOnlyMissing(Finding finding) {
    return (finding.cause() == Cause.MEMBER_DOWN || isSilent(finding))
        && about(finding.member()).noneMatch(QuorumSteps::blocksStart);
  }

  private Stream<Finding> about(String member) {
    return report.findings().stream()
        .filter(each -> each.member().equals(member) && each.severity() != Severity.INFO);
  }

  private static boolean lacksQuorum(Finding finding) {
    Impact impact = finding.impact();
    return finding.severity() != Severity.INFO
        && (finding.isolated()
            || finding.harm().equals(Optional.of(Harm.Kind.NO_QUORUM))
            || (impact != null && impact.effect() == Impact.Effect.QUORUM_LOST));
  }

  private static boolean isSilent(Finding finding) {
    return Measure.HOST_SILENT.isIn(finding.evidence());
  }

  private static boolean blocksStart(Finding finding) {
    Cause cause = finding.cause();
    return Measure.NEEDS_SETUP.isIn(finding.evidence())
        || Measure.LISTED.isIn(finding.evidence())
        || cause == Cause.NOT_STARTED
        || cause.needsRecovery()
        || ((cause == Cause.DISK_FULL || cause == Cause.POOL_FULL)
            && finding.severity() == Severity.CRITICAL);
  }

  private static String names(List<String> members) {
    return WordList.of(members.stream().map(Step::name).toList());
  }
}
