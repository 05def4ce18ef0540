package io.etcdprobe.core.canstop;

import org.jspecify.annotations.Nullable;

/**
 * A reason for an answer.
 *
 * @param verdict what follows from it alone
 * @param text one sentence, in lower case and without a full stop
 * @param advice what to do first; null if there is nothing to do but wait
 */
public record StopReason(StopVerdict verdict, String text, @Nullable String advice) {

  /** Returns a reason that does not prevent the stop. */
  public static StopReason note(String text, @Nullable String advice) {
    return new StopReason(StopVerdict.YES, text, advice);
  }

  /** Returns a reason for which the stop cannot be proven safe. */
  public static StopReason unknown(String text, @Nullable String advice) {
    return new StopReason(StopVerdict.UNKNOWN, text, advice);
  }

  /** Returns a reason against the stop. */
  public static StopReason no(String text, @Nullable String advice) {
    return new StopReason(StopVerdict.NO, text, advice);
  }
}
