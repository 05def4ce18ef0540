package io.etcdprobe.core.watch.judge;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Nature;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.judge.Evaluation.Fired;
import io.etcdprobe.core.watch.rule.Rule;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.ClusterWindow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Turns the data that the probe has read from one cluster into findings. It derives the {@link
 * Facts} and runs the diagnosis rules. It drops the {@link Effects} of other problems. It then
 * tracks the remaining problems over time.
 *
 * <p>This class is used both for a live watch and for the replay of a recording. It is not
 * thread-safe.
 */
public final class ClusterJudge {

  /**
   * How long a problem is remembered after it was last seen. A remembered problem can still explain
   * its effects, such as slow requests. After this time, the rules no longer use the measurements
   * that show these effects, so there is nothing left to explain.
   */
  private static final long MEMORY_NANOS =
      Thresholds.EVENT_WINDOW_NANOS + Thresholds.FRESH_NANOS + Thresholds.LINGER_NANOS;

  private static final Set<Cause> LINK_FAULTS =
      Set.of(Cause.NETWORK_SLOW, Cause.NETWORK_LOSS, Cause.NETWORK_PARTITION);

  /** A period in which the cluster committed nothing, as measured by one run of the rules. */
  private record Stall(long atNanos, long nanos) {}

  private final List<Stall> stalls = new ArrayList<>();
  private final FindingTracker tracker;

  /** The members' names at the last evaluation, by endpoint. */
  private Map<String, String> names = Map.of();

  private final List<Rule> rules;
  private final Runnable between;

  /**
   * Creates a judge without any findings.
   *
   * @param between a callback that runs after one rule and before the next, for example to yield
   *     the CPU
   */
  public ClusterJudge(Runnable between) {
    this(Rules.ALL, between);
  }

  /** Creates a judge that runs only the given rules. */
  public ClusterJudge(List<Rule> rules, Runnable between) {
    this.rules = rules;

    this.tracker = new FindingTracker(Thresholds.LINGER_NANOS, MEMORY_NANOS);
    this.between = between;
  }

  /** Runs all rules on the cluster's latest readings and updates the findings. */
  public Evaluation evaluate(ClusterWindow window) {
    forgetProvisionalNames(window);
    Facts facts = Facts.of(window);
    List<Fired> fired = fire(rules, facts, tracker.open(), tracker.ended(), between);
    List<Finding> explained =
        tracker.update(remaining(fired, facts), window.nowNanos(), window.now()).stream()
            .map(finding -> LatestStall.add(finding, facts, tracker.suspectedNanos(finding)))
            .toList();
    List<Finding> findings =
        withoutEffects(StallReasons.merge(explained, window), facts).stream()
            .map(finding -> ImpactJudge.describe(finding, facts))
            .toList();
    return new Evaluation(facts, fired, findings, longestStall(facts));
  }

  /**
   * Removes a finding if another finding explains it. Findings stay open for a while. So without
   * this step, a fault would appear twice for a few seconds when its diagnosis changes.
   */
  private List<Finding> withoutEffects(List<Finding> open, Facts facts) {
    List<Finding> shown = new ArrayList<>(open);
    shown.removeIf(old -> open.stream().anyMatch(other -> corrects(other, old)));
    for (Finding effect : open.reversed()) {
      if (shown.stream().anyMatch(cause -> explains(cause, effect, facts))) {
        shown.remove(effect);
      }
    }
    return shown;
  }

  /**
   * Returns whether more packets have shown a link's fault to be of another kind, or at its other
   * end.
   */
  private boolean corrects(Finding newer, Finding old) {
    return LINK_FAULTS.containsAll(List.of(newer.cause(), old.cause()))
        && (newer.cause() == old.cause() || newer.member().equals(old.member()))
        && newer.severity().atLeast(old.severity())
        && suspicion(newer).measured()
        && tracker.suspectedNanos(newer) - tracker.suspectedNanos(old) > 0;
  }

  private boolean explains(Finding cause, Finding effect, Facts facts) {
    boolean ofCluster = effect.member().equals(Finding.CLUSTER);
    boolean near = ofCluster || cause.member().equals(effect.member());
    return cause.severity().atLeast(effect.severity())
        && (near || Nature.of(cause.cause()).ofPath())
        && Causality.explains(suspicion(cause), suspicion(effect), facts);
  }

  private Suspicion suspicion(Finding finding) {
    return finding.reason() == null
        ? tracker.suspicion(finding)
        : Suspicion.of(finding.member(), finding.cause(), finding.severity()).asMeasured();
  }

  /**
   * Drops the findings that are stored under a member's temporary name. Until the member list is
   * read, a member is named after its address or ID.
   */
  private void forgetProvisionalNames(ClusterWindow window) {
    Map<String, String> before = names;
    names = new HashMap<>();
    window.members().forEach(member -> names.put(member.endpoint(), member.name()));
    before.forEach((endpoint, name) -> {
      if (names.containsKey(endpoint) && !names.containsValue(name)) {
        tracker.forget(name);
      }
    });
  }

  private long longestStall(Facts facts) {
    long now = facts.window().nowNanos();
    stalls.removeIf(stall -> now - stall.atNanos > Thresholds.LONG_WINDOW_NANOS);
    if (facts.commitStallNanos() > 0) {
      stalls.add(new Stall(now, facts.commitStallNanos()));
    }
    return stalls.stream().mapToLong(Stall::nanos).max().orElse(0);
  }

  /**
   * Returns the tracker of findings. It also knows the suspected problems that have not yet lasted
   * long enough to be reported.
   */
  public FindingTracker tracker() {
    return tracker;
  }

  /**
   * Runs all diagnosis rules and collects the problems that they suspect. A problem is marked if
   * another problem explains it.
   *
   * @param open the findings that are being reported
   * @param ended the findings that have ended recently
   */
  static List<Fired> fire(
      List<Rule> rules,
      Facts facts,
      List<Suspicion> open,
      List<Suspicion> ended,
      Runnable between) {
    List<Fired> fired = new ArrayList<>();
    for (Rule rule : rules) {
      between.run();
      rule.suspect(facts)
          .forEach(
              suspicion -> fired.add(new Fired(rule.getClass().getSimpleName(), suspicion, null)));
    }
    List<Suspicion> present = fired.stream().map(Fired::suspicion).toList();
    Effects effects = new Effects(present, open, ended, facts);
    return fired.stream()
        .map(each ->
            new Fired(each.rule(), each.suspicion(), effects.of(each.suspicion()).orElse(null)))
        .toList();
  }

  /**
   * Returns the suspected problems that are not explained by another problem.
   *
   * <p>A problem's severity is raised in two cases. First, the problem explains a critical problem,
   * because an explanation must never make a result milder. Second, the problem's impact on clients
   * needs a higher severity.
   */
  static List<Suspicion> remaining(List<Fired> fired, Facts facts) {
    return ImpactJudge.shown(fired, facts).stream()
        .map(cause -> awaitingLink(cause, facts))
        .map(cause -> unprovable(cause, facts) ? cause.after(Long.MAX_VALUE) : cause)
        .toList();
  }

  /**
   * Returns whether a problem rests on our own timing while the probe is short of CPU. It then
   * stays a doubt, whichever rule found it. A refused connection needs no timing.
   */
  static boolean unprovable(Suspicion suspicion, Facts facts) {
    long now = facts.window().nowNanos();
    return Evidence.timed(suspicion.evidence())
        && !suspicion.measured()
        && !facts.refusing().contains(suspicion.member())
        && facts.probe().starved(now - Thresholds.FRESH_NANOS, now);
  }

  /** Gives the kernel time to prove a link's fault before the member behind it is blamed. */
  private static Suspicion awaitingLink(Suspicion suspicion, Facts facts) {
    return (Evidence.timed(suspicion.evidence()) || suspicion.cause() == Cause.NOT_SERVING)
            && !suspicion.measured()
            && facts.linkInDoubt(suspicion.member())
        ? suspicion.after(Math.max(suspicion.afterNanos(), Thresholds.WINDOW_NANOS))
        : suspicion;
  }
}
