package io.etcdprobe.core.canstop;

import org.jspecify.annotations.Nullable;

/**
 * One reason for the decision whether a member may be stopped.
 *
 * @param verdict the verdict that this reason alone leads to
 * @param text one sentence, in lowercase and without a final period
 * @param advice the action to take first; null if the only option is to wait
 */
public record StopReason(StopVerdict verdict, String text, @Nullable String advice) {

  /** Returns a reason that does not prevent the stop. */
  public static StopReason note(String text, @Nullable String advice) {
    return new StopReason(StopVerdict.YES, text, advice);
  }

  /** Returns a reason why the stop cannot be proven safe. */
  public static StopReason unknown(String text, @Nullable String advice) {
    return new StopReason(StopVerdict.UNKNOWN, text, advice);
  }

  /** Returns a reason against the stop. */
  public static StopReason no(String text, @Nullable String advice) {
    return new StopReason(StopVerdict.NO, text, advice);
  }
}
