package io.etcdprobe.core.watch.judge;

import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.HarmedRequests;
import io.etcdprobe.core.watch.judge.Evaluation.Suppressed;
import io.etcdprobe.core.watch.rule.Suspicion;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Applies the {@link SuppressionTable} to one evaluation, so that nothing milder ends something
 * worse.
 *
 * <p>A warning that is already reported, or whose member's requests are being harmed, is hidden
 * only behind a finding that takes over its severity. No row can override that. So a note such as a
 * compaction, or a cause that has ended, excuses only what is new and harmless.
 */
final class Suppressor {
  private final List<Suspicion> present;
  private final List<Finding> open;
  private final List<Suspicion> recent;
  private final Facts facts;
  private final IdentityHashMap<Suspicion, List<Suppressed>> matches = new IdentityHashMap<>();

  /**
   * Prepares an evaluation.
   *
   * @param present what the rules suspect now
   * @param open the findings that are being reported
   * @param ended the findings that have ended recently
   */
  Suppressor(List<Suspicion> present, List<Finding> open, List<Finding> ended, Facts facts) {
    // The first cause that fits takes over an effect's severity, and steal can go on beside
    // anything.
    this.present =
        present.stream()
            .sorted(Comparator.comparing(each -> Measure.CPU_STEAL_RATIO.isIn(each.evidence())))
            .toList();
    this.open = open;
    this.recent =
        Stream.concat(ended.stream(), open.stream())
            .map(found -> Suspicion.of(found.member(), found.cause(), found.severity()))
            .toList();
    this.facts = facts;
  }

  /** Returns what hides a suspicion, or empty if it must be reported. */
  Optional<Suppressed> of(Suspicion effect) {
    return of(effect, List.of());
  }

  /** The path has the suspicions that would be hidden behind this one, and prevents a cycle. */
  private Optional<Suppressed> of(Suspicion effect, List<Suspicion> path) {
    List<Suspicion> longer = Stream.concat(path.stream(), Stream.of(effect)).toList();
    return matches.computeIfAbsent(effect, this::rows).stream()
        .filter(match -> !keepsSeverity(effect) || takesOver(match, effect, longer))
        .findFirst();
  }

  private List<Suppressed> rows(Suspicion effect) {
    return Stream.concat(
            rows(effect, present, false),
            rows(effect, recent, true).filter(match -> match.row().lingers()))
        .toList();
  }

  private Stream<Suppressed> rows(Suspicion effect, List<Suspicion> causes, boolean earlier) {
    return SuppressionTable.ROWS.stream()
        .flatMap(row ->
            causes.stream()
                .filter(cause -> row.applies(cause, effect, facts))
                .map(cause -> new Suppressed(cause, earlier, row)));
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

  /** Returns whether a cause, or what hides it in turn, is reported as severely as the effect. */
  private boolean takesOver(Suppressed match, Suspicion effect, List<Suspicion> path) {
    Suspicion cause = match.by();
    if (match.recent()) {
      return isOpen(cause, ImpactJudge.severity(effect, facts));
    }
    if (path.contains(cause)) {
      return false;
    }
    Optional<Suppressed> next = of(cause, path);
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
