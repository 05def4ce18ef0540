package io.etcdprobe.core.watch.judge;

import io.etcdprobe.core.common.limit.Ranked;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Nature;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Says whether one problem can be the reason for another at the same moment (decision 0105). It
 * knows a cause only by its {@link Nature}. The reason must be in an earlier {@link Layer}, be
 * large enough, and reach the other problem's member.
 */
final class Causality {

  /** Orders two descriptions of one fault. The name only keeps the choice from changing. */
  private static final Comparator<Suspicion> DESCRIBES_BETTER =
      Comparator.comparing((Suspicion each) -> Layer.of(each) != Layer.NONE)
          .thenComparing(Ranked.by(Suspicion::severity))
          .thenComparing(each -> !Nature.delaysFew(each.cause()))
          .thenComparing(each -> each.cause().key(), Comparator.reverseOrder());

  private Causality() {}

  static boolean explains(Suspicion cause, Suspicion effect, Facts facts) {
    if (Layer.of(cause) == Layer.NONE || !largeEnough(cause, effect)) {
      return false;
    }
    if (cause.member().equals(effect.member()) && alike(cause, effect)) {
      return cause.cause() != effect.cause() && DESCRIBES_BETTER.compare(cause, effect) > 0;
    }
    return seenThrough(cause, effect, facts)
        || (precedes(cause, effect) && reaches(cause, effect, facts));
  }

  /**
   * Works like {@link #explains} for a problem that no rule sees any more. The rules look back, so
   * they still see the requests that it has delayed.
   */
  static boolean explainsAfterward(Suspicion cause, Suspicion effect, Facts facts) {
    Layer from = Layer.of(cause);
    if (cause.cause() == effect.cause() && from == Layer.PATH && nature(cause) == Nature.LINK) {
      // A fault at the leader shows on one of its links at a time.
      return leads(cause, facts) && !leads(effect, facts) && largeEnough(cause, effect);
    }
    boolean lingers =
        switch (Layer.of(effect)) {
          case SLOWNESS -> from == Layer.ACTIVITY || nature(cause).ofPath();
          case CUT, PATH -> from == Layer.PATH || from == Layer.ACTIVITY;
          case Layer other -> other.atLeast(Layer.LOAD);
        };
    return lingers
        && !(cause.member().equals(effect.member()) && alike(cause, effect))
        && (cause.severity() != Severity.INFO || planned(cause))
        && explains(cause, effect, facts);
  }

  private static boolean alike(Suspicion one, Suspicion other) {
    Layer layer = Layer.of(one);
    return one.cause() == other.cause()
        || (layer == Layer.of(other) && layer != Layer.SETUP)
        || (nature(one) == nature(other) && (nature(one) == Nature.DISK || layer == Layer.REFUSAL));
  }

  /**
   * A note excuses a warning only if it is planned work, or the warning is about a few requests.
   */
  private static boolean largeEnough(Suspicion cause, Suspicion effect) {
    return switch (effect.severity()) {
      // Load causes a little pressure itself.
      case INFO ->
          cause.severity() != Severity.INFO || planned(cause) || nature(effect) != Nature.LOAD;
      case WARNING ->
          cause.severity() != Severity.INFO
              || planned(cause)
              || (!effect.measured() && Nature.delaysFew(effect.cause()));
      case CRITICAL ->
          cause.severity().atLeast(effect.measured() ? Severity.CRITICAL : Severity.WARNING);
    };
  }

  private static boolean planned(Suspicion problem) {
    return nature(problem) == Nature.ACTIVITY || nature(problem) == Nature.UNREADY;
  }

  private static boolean precedes(Suspicion cause, Suspicion effect) {
    Layer from = Layer.of(cause);
    Layer to = Layer.of(effect);
    if (effect.measured() && !nature(effect).symptom()) {
      return switch (nature(effect)) {
        // A slow process causes no loss or delay that the kernel measures. Only traffic does.
        case LINK ->
            !cause.cause().permanent()
                && (from == Layer.ACTIVITY || from == Layer.LOAD || from == Layer.SETUP);
        case CUT -> from == Layer.SETUP;
        case CPU -> from == Layer.EXIT;
        default -> false;
      };
    }
    if (from == Layer.REFUSAL) {
      return to == Layer.BACKLOG && ofCluster(effect);
    }
    // What is wrong for weeks does not explain why requests are slow now.
    if ((cause.cause().permanent() || from == Layer.NO_CONTACT) && to.atLeast(Layer.SLOWNESS)) {
      return false;
    }
    return (from.leadsTo(to) || (from == to && to.atLeast(Layer.ROUND_TRIP) && to != Layer.NONE))
        && to != Layer.OUTAGE
        && (to != Layer.LOAD || cause.cause().affectsAllMembers())
        && !(to == Layer.FSYNC && cause.unrelatedToDisk());
  }

  private static boolean reaches(Suspicion cause, Suspicion effect, Facts facts) {
    Layer from = Layer.of(cause);
    Layer to = Layer.of(effect);
    if (cause.member().equals(effect.member())) {
      return true;
    }
    if (to == Layer.NO_CONTACT) {
      return from == Layer.SETUP && (ofCluster(effect) || isLocal(cause.member(), facts));
    }
    if (ofCluster(effect)) {
      return to.atLeast(Layer.ROUND_TRIP);
    }
    if (ofCluster(cause) ? from == to : !leads(cause, facts)) {
      return false;
    }
    return switch (to) {
      // A member that lags may be why the cluster cannot write.
      case LAG -> !effect.measured() && from != Layer.OUTAGE;
      case ROUND_TRIP, BACKLOG -> !effect.measured() && from != Layer.BACKLOG;
      case CUT -> from == Layer.OUTAGE || nature(cause) == Nature.LINK;
      case UNREADY -> from == Layer.OUTAGE;
      default -> false;
    };
  }

  /** Returns whether a member looks slow or absent only because we see it through a bad link. */
  private static boolean seenThrough(Suspicion link, Suspicion effect, Facts facts) {
    List<Evidence> evidence = effect.evidence();
    long waited = Evidence.timed(evidence) ? Evidence.waitNanos(evidence) : Long.MAX_VALUE;
    return (nature(link).ofPath() || nature(link) == Nature.SPARE_LINK)
        && Layer.of(link).leadsTo(Layer.of(effect))
        && (ofCluster(link)
            || link.member().equals(effect.member())
            || isLocal(link.member(), facts))
        && !effect.measured()
        && (nature(effect).symptom() || nature(effect) == Nature.EXIT)
        // The member itself counts late heartbeats, so no link explains them.
        && Measure.LATE_HEARTBEATS.of(evidence) <= 0
        && named(effect.member(), facts).anyMatch(each -> facts.behindBadLink(each, waited));
  }

  /** The followers name a leader that is too slow to respond to us. */
  private static boolean leads(Suspicion problem, Facts facts) {
    return problem.member().equals(facts.window().leaderName());
  }

  private static boolean isLocal(String member, Facts facts) {
    return named(member, facts).anyMatch(each -> !each.local().connections().isEmpty());
  }

  private static Stream<MemberWindow> named(String member, Facts facts) {
    return facts.window().members().stream().filter(each -> each.name().equals(member));
  }

  private static boolean ofCluster(Suspicion problem) {
    return problem.member().equals(Finding.CLUSTER);
  }

  private static Nature nature(Suspicion problem) {
    return Nature.whileRunning(problem.cause());
  }
}
