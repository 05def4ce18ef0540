package io.etcdprobe.export.prometheus;

import io.etcdprobe.core.alert.Problem;
import io.etcdprobe.core.alert.ProblemSanitizer;
import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.Where;
import io.etcdprobe.core.common.text.Where.Role;
import io.etcdprobe.core.common.text.WordList;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Headline;
import io.etcdprobe.core.finding.Impact;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.QuorumSteps;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.timeline.Harm;
import io.etcdprobe.export.text.CulpritText;
import io.etcdprobe.export.text.FindingImpactText;
import io.etcdprobe.export.text.StepText;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The words of a notification. It is read later, without other context, and away from the node.
 *
 * @param writesFail whether the sidecar sees no write succeed now
 */
record ProblemText(Problem problem, boolean writesFail) {

  private static final int IMPACT_LENGTH = 700;

  /** Without a time range, {@code explain} would lead with the worst incident of the week. */
  private static final Duration AROUND = Duration.ofSeconds(30);

  ProblemText {
    problem = ProblemSanitizer.limit(problem);
  }

  /** Returns the headline of {@code check}, for this problem's findings. It has no final period. */
  String headline() {
    return title() + margin();
  }

  private String margin() {
    if (!leavesNoSpare()) {
      return "";
    }
    // A node that is cut off cannot see whether the others fail later.
    if (problem.id().kind() == Problem.Kind.CUT_OFF) {
      return ". If the others work, one more failure stops all writes";
    }
    return writesFail || problem.report().cluster().leader().isEmpty()
        ? ""
        : ". One more failure stops all writes";
  }

  /** Returns the parts of the texts that must not be out of date, without their measurements. */
  List<?> claims() {
    return List.of(
        lead().map(each -> List.of(each.member(), each.cause())),
        lead().map(Finding::impact).map(Impact::effect).filter(Impact.Effect::countsMembers),
        margin(),
        Optional.ofNullable(problem.incident()),
        recovery(Installation.UNKNOWN));
  }

  /** Returns whether the problem's member is lost, and the other voters are just a quorum. */
  private boolean leavesNoSpare() {
    WatchReport report = problem.report();
    String member = problem.id().member();
    boolean cutOff = problem.id().kind() == Problem.Kind.CUT_OFF;
    // A node that is cut off reaches nobody. Its alert is sent only if the others commit.
    List<MemberReport> lost =
        report.members().stream()
            .filter(each -> !isLearner(each))
            .filter(each ->
                each.name().equals(member) ? cutOff || isLost(each) : !cutOff && !each.reachable())
            .toList();
    return lost.stream().anyMatch(each -> each.name().equals(member))
        && report.cluster().size() - lost.size() == report.cluster().quorum();
  }

  /** The role of a member that does not respond is unknown, so this reads the member list. */
  private boolean isLearner(MemberReport member) {
    return Stream.ofNullable(problem.report().availability())
        .flatMap(all -> all.members().stream())
        .anyMatch(each -> each.learner() && each.name().equals(member.name()));
  }

  private boolean isLost(MemberReport member) {
    Cause cause = lead().map(Finding::cause).orElse(null);
    // A member that only its clients cannot reach still votes.
    boolean votes =
        cause == Cause.NOT_REACHABLE
            || lead().filter(each -> Measure.REACHED_BY_PEERS.of(each.evidence()) > 0).isPresent();
    return problem.id().kind() != Problem.Kind.DISRUPTED
        && (cause == Cause.NETWORK_PARTITION || (!member.reachable() && !votes));
  }

  private String title() {
    Problem.Loss loss = problem.loss();
    List<Finding> findings = problem.report().findings();
    Headline found = Headline.of(problem.report(), 2, CulpritText::title);
    if (loss == null) {
      return (found.finding().isPresent() ? found.title() : Headline.title(findings.getFirst()))
          + (problem.episodes() > 1 ? ", " + problem.episodes() + " times" : "");
    }
    if (findings.stream().anyMatch(each -> each.harm().filter(Harm.Kind::outage).isPresent())) {
      return found.title();
    }
    String lost =
        loss.members().isEmpty()
            ? "No write succeeds"
            : "Requests through " + WordList.of(loss.members()) + " time out";
    // This alert is sent only if another sidecar sees the cluster commit.
    Optional<Finding> cutOff = lead().filter(each -> each.isolated() && !loss.members().isEmpty());
    if (cutOff.isPresent()) {
      return lost + ". " + cutOff.get().member() + ": " + Headline.detailed(cutOff.get());
    }
    return findings.isEmpty() ? lost : lost + ". " + found.title();
  }

  /** Returns what clients lose and what was measured, in full sentences. */
  String impact() {
    Problem.Loss loss = problem.loss();
    String effect;
    if (problem.id().kind() == Problem.Kind.DISRUPTED) {
      effect = "";
    } else if (loss == null) {
      effect = lead().map(this::withPresentImpact).map(FindingImpactText::of).orElse("");
    } else if (loss.members().isEmpty()) {
      effect = "No write has succeeded for " + LatencyText.span(loss.time()) + ".";
    } else {
      effect =
          "Test requests through %s timed out for %ds of the last minute."
              .formatted(WordList.of(loss.members()), loss.time().toSeconds());
    }
    String measured =
        lead()
            .map(each ->
                (each.member().equals(Finding.CLUSTER)
                        ? "Finding"
                        : "Finding about " + each.member())
                    + ": "
                    + CulpritText.detail(each)
                    + ".")
            .orElse("The cause is not known yet.");
    return "As of %s: %s%s"
        .formatted(
            ValueText.time(problem.report().time()),
            OneLine.cut(effect + " " + measured, IMPACT_LENGTH),
            problem.incident() == null ? "" : " Incident " + problem.incident() + ".");
  }

  private Finding withPresentImpact(Finding finding) {
    Impact impact = finding.impact();
    return impact != null && writesFail && impact.effect() != Impact.Effect.QUORUM_LOST
        ? finding.withImpact(impact.withoutCount())
        : finding;
  }

  private List<Step> recovery(Installation installation) {
    return problem.id().kind() == Problem.Kind.UNAVAILABLE
        ? new QuorumSteps(problem.report(), installation).harmless()
        : List.of();
  }

  /**
   * Returns the step that looks at the problem again, with its command and its node. The finding's
   * own steps are left out, because their conditions can expire (decision 0085). In an outage,
   * starting the missing members comes first.
   *
   * @param local the name of the sidecar's member; empty if it has none
   */
  String next(String local, Installation installation) {
    Where here = local.isEmpty() ? Role.MEMBERS_NODE : Where.of(local);
    String member = visited(local);
    Where there = member.isEmpty() || member.equals(Finding.CLUSTER) ? here : Where.of(member);
    Instant worst = problem.report().time().truncatedTo(ChronoUnit.SECONDS);
    Step step =
        problem.id().kind() == Problem.Kind.DISRUPTED
            ? Step.run("See what happened", "sudo etcd-probe explain --from")
                .reported(worst.minus(AROUND).toString())
                .words("--to")
                .reported(worst.plus(AROUND).toString())
                .on(there)
            : Step.check("Measure again, and see what to do", there);
    Installation limited =
        problem.id().kind() == Problem.Kind.UNAVAILABLE
            ? installation.during(Set.of(), true)
            : problem.id().kind() == Problem.Kind.DISRUPTED
                ? installation.during(Set.of(), false)
                : problem.report().limit(installation);
    return OneLine.of(
        StepText.line(limited.fit(Step.concat(recovery(installation), List.of(step)))));
  }

  /** Returns the member whose node shows most, or else the local one. */
  private String visited(String local) {
    if (problem.id().kind() == Problem.Kind.UNAVAILABLE) {
      return problem.report().findings().stream()
          .filter(each -> each.cause() != Cause.NOT_REACHABLE)
          .filter(each -> each.member().equals(local) || isNodeUp(each))
          .map(Finding::member)
          .findFirst()
          .orElse(local);
    }
    // A node cannot see that its own port is blocked, and a silent one may be off.
    return lead()
        .map(each -> each.cause() == Cause.NOT_REACHABLE || isSilent(each) ? local : each.member())
        .orElse(problem.id().member());
  }

  /** Returns whether the member responds, or its node refuses connections. */
  private boolean isNodeUp(Finding finding) {
    return !isSilent(finding)
        && (finding.cause() == Cause.MEMBER_DOWN
            || problem.report().members().stream()
                .anyMatch(each -> each.name().equals(finding.member()) && each.reachable()));
  }

  private static boolean isSilent(Finding finding) {
    return Measure.HOST_SILENT.isIn(finding.evidence());
  }

  /** Returns the runbook's entry for the main cause, or for the alerts if none is known. */
  String runbook() {
    return lead().map(each -> each.cause().key()).orElse("alerts");
  }

  private Optional<Finding> lead() {
    return problem.report().findings().stream().findFirst();
  }
}
