package io.etcdprobe.lab.campaign;

import java.util.Locale;

/**
 * A broken invariant.
 *
 * @param byMachine whether the machine was disturbed, and that can make the answer true
 */
public record Violation(Kind kind, String text, boolean byMachine) {

  /** The invariants, which {@code lab/campaign.md} defines. */
  public enum Kind {
    FALSE_OK,
    FALSE_YES,
    FALSE_ALARM,
    WRONG_MEMBER,
    WRONG_CAUSE,
    NO_ANSWER,
    DISAGREEMENT;

    String text() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ').replace("ok", "OK");
    }
  }
}
