package io.etcdprobe.core.finding;

import io.etcdprobe.core.availability.ClusterAvailability;
import io.etcdprobe.core.availability.MemberAvailability;
import io.etcdprobe.core.availability.NextLeader;
import io.etcdprobe.core.common.quorum.Majority;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.Where;
import io.etcdprobe.core.common.text.WordList;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Removes the steps that the rest of a report rules out (decision 0087). A rule sees only its own
 * problem, and its steps stay while the finding is open.
 */
public final class SafeSteps {

  private final WatchReport report;
  private final ClusterAvailability cluster;

  /** The voters that are known not to serve. */
  private final List<MemberAvailability> out;

  /** Judges steps by a report and the state of its cluster. */
  public SafeSteps(WatchReport report, ClusterAvailability cluster) {
    this.report = report;
    this.cluster = Impairments.addTo(cluster, report.findings());
    this.out = voters(MemberAvailability::out);
  }

  /**
   * Returns the report's findings with the steps that are left. Call it before the steps are fitted
   * to the installation, which removes their actions.
   */
  public List<Finding> findings() {
    return report.findings().stream().map(each -> each.withAdvice(steps(each))).toList();
  }

  private List<Step> steps(Finding finding) {
    List<Step> kept = new ArrayList<>();
    for (Step step : finding.advice()) {
      List<MemberAvailability> targets = targets(step, finding);
      if (defragments(step) ? !out.isEmpty() : restarts(step) && needsAnyOf(targets)) {
        // The later steps build on this one.
        return Step.concat(kept, bringBack(defragments(step) ? "defragment" : "restart"));
      }
      boolean allowed =
          switch (step.action()) {
            case MOVE_LEADER -> targets.stream().anyMatch(this::canHandOver);
            case FAIL_OVER, STOP -> targets.stream().allMatch(this::canSpare);
            case null, default -> true;
          };
      if (allowed) {
        kept.add(step);
      }
    }
    return kept;
  }

  /** Returns the members that a step may act on. */
  private List<MemberAvailability> targets(Step step, Finding finding) {
    String name =
        step.node() instanceof Where.Named(String named)
            ? named
            : step.node() == null ? finding.member() : Finding.CLUSTER;
    return cluster.members().stream()
        .filter(each -> name.equals(Finding.CLUSTER) || each.name().equals(name))
        .toList();
  }

  private static boolean restarts(Step step) {
    return step.action() == Step.Action.CHANGE_FLAGS
        || step.action() == Step.Action.RESTART
        || step.action() == Step.Action.AUTO_COMPACT
        || step.action() == Step.Action.LIFT_POD_LIMITS;
  }

  private static boolean defragments(Step step) {
    return step.command().containsAll(List.of("etcd-probe", "defrag"))
        && !step.command().contains("--dry-run");
  }

  /**
   * Returns whether restarting one of these members would end a quorum that has lost its spare
   * voter. Slow voters still count, because the restart may be what fixes all of them.
   */
  private boolean needsAnyOf(List<MemberAvailability> members) {
    int size = cluster.voters().size();
    return !out.isEmpty()
        && size - out.size() == Majority.of(size)
        && members.stream().anyMatch(each -> !each.learner() && !each.out());
  }

  private List<Step> bringBack(String verb) {
    String names = WordList.of(out.stream().map(MemberAvailability::name).toList());
    return List.of(
        Step.of(
            "The fix is to %s a member, which is not safe now. First get %s to serve requests again."
                .formatted(verb, Step.name(names))),
        Step.check("To see what is wrong", names).optional());
  }

  /** Returns whether the other voters can take a member's clients and form a quorum. */
  private boolean canSpare(MemberAvailability member) {
    return Majority.reached(
        voters(each -> !each.equals(member) && !each.out() && !each.severelySlow()).size(),
        cluster.voters().size());
  }

  /** Returns whether {@code can-stop --move-leader} would move the leadership, or say how to. */
  private boolean canHandOver(MemberAvailability member) {
    return member.leader() && (canSpare(member) || isOnlyProblem(member)) && relief().isPresent();
  }

  /** Returns whether the report's only problems are a member's stalls. */
  public boolean isOnlyProblem(MemberAvailability member) {
    List<Finding> problems =
        problems(report.findings()).filter(each -> each.cause() != Cause.WRITES_STALLED).toList();
    return !problems.isEmpty()
        && problems.stream()
            .allMatch(each -> each.member().equals(member.name()) && each.cause().stalls());
  }

  /** Returns who should replace a slow leader. That helps only if nothing is wrong with it. */
  public Optional<NextLeader> relief() {
    List<String> blamed =
        problems(Stream.concat(report.findings().stream(), report.unconfirmed().stream()).toList())
            .filter(each -> each.cause().bearsOnLeading())
            .map(Finding::member)
            .toList();
    return NextLeader.choose(
        cluster,
        voters(each ->
            (each.serves() || each.lags())
                && each.impairment() == null
                && !blamed.contains(each.name())),
        report.ranking());
  }

  private static Stream<Finding> problems(List<Finding> findings) {
    return findings.stream().filter(each -> each.severity() != Severity.INFO);
  }

  private List<MemberAvailability> voters(Predicate<MemberAvailability> wanted) {
    return cluster.voters().stream().filter(wanted).toList();
  }
}
