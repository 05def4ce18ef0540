package io.etcdprobe.core.canstop;

import io.etcdprobe.core.common.text.Step;
import java.util.List;

/**
 * One reason for the decision whether a member may be stopped.
 *
 * @param verdict the verdict that this reason alone leads to
 * @param text one sentence, in lowercase and without a final period
 * @param advice the steps to take first; empty if the only option is to wait
 */
public record StopReason(StopVerdict verdict, String text, List<Step> advice) {

  /** The step after a problem that comes and goes. */
  public static final Step WAIT =
      Step.of("Use --wait 5m instead of asking again, because a new run may miss the problem.")
          .as(Step.Action.WAIT);

  public StopReason {
    advice = List.copyOf(advice);
  }

  /** Returns a reason that does not prevent the stop. Its text must not start with a name. */
  public static StopReason note(String text, Step... advice) {
    return new StopReason(StopVerdict.YES, text, List.of(advice));
  }

  /** Returns a reason why the stop cannot be proven safe. */
  public static StopReason unknown(String text, Step... advice) {
    return new StopReason(StopVerdict.UNKNOWN, text, List.of(advice));
  }

  /** Returns a reason against the stop. */
  public static StopReason no(String text, Step... advice) {
    return new StopReason(StopVerdict.NO, text, List.of(advice));
  }

  StopReason withoutAdvice() {
    return new StopReason(verdict, text, List.of());
  }
}
