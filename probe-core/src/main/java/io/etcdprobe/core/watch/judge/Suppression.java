package io.etcdprobe.core.watch.judge;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.List;
import java.util.Set;

/**
 * A row of the {@link SuppressionTable}. While one of its causes is present, its effects are
 * suppressed, which means that they are not reported.
 *
 * @param scope where the cause must be: on the same member as the effect, on the leader, or in the
 *     whole cluster
 * @param conditions additional conditions, which must all be true
 * @param lingers whether the cause still suppresses its effects for a while after its finding has
 *     ended. The diagnosis rules also look at past measurements, so they still see an effect after
 *     its cause has ended
 * @param reason one sentence that explains this row in the output of {@code watch --why}
 */
public record Suppression(
    Set<Cause> causes,
    Set<Cause> effects,
    Scope scope,
    List<Condition> conditions,
    boolean lingers,
    String reason) {

  /** Where a cause must occur to suppress its effect. */
  public enum Scope {
    /** The cause is on the same member as the effect. */
    SAME_MEMBER,
    /** The cause is on the leader, while the effect is elsewhere. */
    LEADER,
    /** The cause concerns the whole cluster, while the effect is on a member. */
    CLUSTER,
    /** The cause is on any member, while the effect concerns the whole cluster. */
    ANY_MEMBER,
    /** The cause is on one member, while the effect is on another. */
    OTHER_MEMBER,
    /** The effect is on a member that we see through a bad link, and the cause is that link's. */
    BEHIND_LINK
  }

  /** An additional condition that must hold before a cause may suppress its effect. */
  public enum Condition {
    /** The cause has the severity WARNING or CRITICAL. */
    CAUSE_IS_WARNING,
    /** The cause is at least as severe as the effect. */
    CAUSE_IS_AS_SEVERE,
    /** The cause is more severe than the effect. */
    CAUSE_IS_MORE_SEVERE,
    /**
     * The cause is a problem that can make the member's reported fdatasync times longer, even if
     * the disk is fast.
     */
    CAUSE_DISTORTS_FSYNC_TIMES,
    /** The cause was measured directly. */
    CAUSE_IS_MEASURED,
    /** The cause has the severity WARNING or CRITICAL, or the effect has only INFO. */
    NO_WARNING_IS_LOST,
    /** The effect was inferred, not measured directly. */
    EFFECT_IS_INFERRED;

    private boolean holds(Suspicion cause, Suspicion effect) {
      return switch (this) {
        case CAUSE_IS_WARNING -> cause.severity() != Severity.INFO;
        case CAUSE_IS_AS_SEVERE -> cause.severity().atLeast(effect.severity());
        case CAUSE_IS_MORE_SEVERE -> cause.severity().above(effect.severity());
        case CAUSE_DISTORTS_FSYNC_TIMES -> !cause.unrelatedToDisk();
        case CAUSE_IS_MEASURED -> cause.measured();
        case NO_WARNING_IS_LOST ->
            cause.severity() != Severity.INFO || effect.severity() == Severity.INFO;
        case EFFECT_IS_INFERRED -> !effect.measured();
      };
    }
  }

  /**
   * Returns a table entry in which the causes suppress the effects on the same member, without
   * further conditions.
   */
  static Suppression row(Set<Cause> causes, Set<Cause> effects) {
    return new Suppression(causes, effects, Scope.SAME_MEMBER, List.of(), false, "");
  }

  Suppression on(Scope where) {
    return new Suppression(causes, effects, where, conditions, lingers, reason);
  }

  Suppression when(Condition... all) {
    return new Suppression(causes, effects, scope, List.of(all), lingers, reason);
  }

  Suppression lingering() {
    return new Suppression(causes, effects, scope, conditions, true, reason);
  }

  Suppression because(String why) {
    return new Suppression(causes, effects, scope, conditions, lingers, why);
  }

  /**
   * Returns whether this table row says that the problem {@code cause} explains the problem {@code
   * effect}. If it does, the effect is not reported.
   */
  boolean applies(Suspicion cause, Suspicion effect, Facts facts) {
    return causes.contains(cause.cause())
        && effects.contains(effect.cause())
        // Two rules that find the same problem give one finding anyway.
        && (cause.cause() != effect.cause() || !cause.member().equals(effect.member()))
        && inScope(cause.member(), effect, facts)
        && outweighsKernel(cause, effect)
        && severeEnough(cause, effect)
        && conditions.stream().allMatch(condition -> condition.holds(cause, effect));
  }

  private boolean inScope(String cause, Suspicion problem, Facts facts) {
    String effect = problem.member();
    return switch (scope) {
      case SAME_MEMBER -> cause.equals(effect);
      // The followers name a leader that is too slow to respond to us.
      case LEADER -> !cause.equals(effect) && cause.equals(facts.window().leaderName());
      case ANY_MEMBER -> !cause.equals(effect) && effect.equals(Finding.CLUSTER);
      case OTHER_MEMBER ->
          !cause.equals(effect)
              && !cause.equals(Finding.CLUSTER)
              && !effect.equals(Finding.CLUSTER);
      case BEHIND_LINK -> behindLink(cause, problem, facts);
      case CLUSTER -> !cause.equals(effect) && cause.equals(Finding.CLUSTER);
    };
  }

  /**
   * Returns whether the cause is severe enough to suppress the effect. An INFO cause never hides a
   * critical effect. A WARNING cause hides a critical effect only if the effect was inferred
   * instead of measured.
   */
  private static boolean severeEnough(Suspicion cause, Suspicion effect) {
    Severity needed = effect.measured() ? Severity.CRITICAL : Severity.WARNING;
    return effect.severity() != Severity.CRITICAL || cause.severity().atLeast(needed);
  }

  private static boolean behindLink(String cause, Suspicion effect, Facts facts) {
    List<MemberWindow> members = facts.window().members();
    boolean ofLink =
        cause.equals(effect.member())
            || cause.equals(Finding.CLUSTER)
            || members.stream()
                .anyMatch(
                    each -> each.name().equals(cause) && !each.local().connections().isEmpty());
    // The member itself counts late heartbeats, so no link explains them.
    return ofLink
        && Measure.LATE_HEARTBEATS.of(effect.evidence()) <= 0
        && members.stream()
            .filter(each -> each.name().equals(effect.member()))
            .anyMatch(each ->
                facts.behindBadLink(
                    each,
                    Evidence.timed(effect.evidence())
                        ? Evidence.waitNanos(effect.evidence())
                        : Long.MAX_VALUE));
  }

  /**
   * A slow process causes no loss or delay that the kernel measures. Only traffic does, or a worse
   * fault of the link.
   */
  private static boolean outweighsKernel(Suspicion cause, Suspicion effect) {
    if (!effect.measured()
        || (effect.cause() != Cause.NETWORK_SLOW && effect.cause() != Cause.NETWORK_LOSS)) {
      return true;
    }
    return switch (cause.cause()) {
      case MAINTENANCE, CLIENT_LOAD, KERNEL_TABLE -> true;
      case NETWORK_SLOW, NETWORK_LOSS, NETWORK_MTU, NETWORK_PARTITION -> cause.measured();
      default -> false;
    };
  }
}
