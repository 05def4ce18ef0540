package io.etcdprobe.core.watch.judge;

import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.HarmedRequests;
import io.etcdprobe.core.watch.judge.Evaluation.Explained;
import io.etcdprobe.core.watch.rule.Suspicion;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the suspicions of one evaluation that are only effects of others, so that nothing milder
 * ends something worse.
 *
 * <p>A warning that is already reported, or whose member's requests are being harmed, gives way
 * only to a finding that takes over its severity. So a note such as a compaction, or a cause that
 * has ended, excuses only what is new and harmless.
 *
 * @param present what the rules suspect now
 * @param open what is being reported
 * @param ended what was reported until recently
 */
record Effects(List<Suspicion> present, List<Suspicion> open, List<Suspicion> ended, Facts facts) {

  /** The first cause that fits takes over an effect's severity, and steal is beside anything. */
  Effects {
    present =
        present.stream()
            .sorted(Comparator.comparing(each -> Measure.CPU_STEAL_RATIO.isIn(each.evidence())))
            .toList();
  }

  /** Returns what explains a suspicion, or empty if it must be reported. */
  Optional<Explained> of(Suspicion effect) {
    return of(effect, List.of());
  }

  /** The path has the suspicions that this one would explain, and prevents a cycle. */
  private Optional<Explained> of(Suspicion effect, List<Suspicion> path) {
    List<Suspicion> longer = Stream.concat(path.stream(), Stream.of(effect)).toList();
    return Stream.concat(
            present.stream()
                .filter(
                    cause -> !longer.contains(cause) && Causality.explains(cause, effect, facts))
                .map(cause -> new Explained(cause, false)),
            Stream.concat(ended.stream(), open.stream())
                .filter(cause -> Causality.explainsAfterward(cause, effect, facts))
                .map(cause -> new Explained(cause, true)))
        .filter(match -> !keepsSeverity(effect) || takesOver(match, effect, longer))
        .findFirst();
  }

  private boolean keepsSeverity(Suspicion effect) {
    return effect.severity() != Severity.INFO
        && (isOpen(effect, Severity.WARNING) || harmLasts(effect.member()));
  }

  private boolean harmLasts(String name) {
    return facts.window().members().stream()
        .filter(member -> name.equals(Finding.CLUSTER) || name.equals(member.name()))
        .anyMatch(member -> HarmedRequests.justNow(member, facts));
  }

  /**
   * Returns whether a cause, or what explains it in turn, is reported as severely as the effect.
   */
  private boolean takesOver(Explained match, Suspicion effect, List<Suspicion> path) {
    Suspicion cause = match.by();
    if (match.recent()) {
      return isOpen(cause, ImpactJudge.severity(effect, facts));
    }
    Optional<Explained> next = of(cause, path);
    if (next.isPresent()) {
      return takesOver(next.get(), effect, Stream.concat(path.stream(), Stream.of(cause)).toList());
    }
    // An unconfirmed cause rules out OK, but cannot replace a finding yet.
    boolean confirmed =
        isOpen(cause, Severity.INFO)
            || (cause.afterNanos() == 0 && !ClusterJudge.unprovable(cause, facts));
    return ImpactJudge.severity(cause, facts) != Severity.INFO
        && (confirmed || !isOpen(effect, Severity.WARNING));
  }

  private boolean isOpen(Suspicion suspicion, Severity least) {
    return open.stream()
        .anyMatch(found ->
            found.member().equals(suspicion.member())
                && found.cause() == suspicion.cause()
                && found.severity().atLeast(least));
  }
}
