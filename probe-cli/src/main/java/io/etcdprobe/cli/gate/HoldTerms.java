package io.etcdprobe.cli.gate;

import java.time.Duration;

/**
 * Which hold a yes takes.
 *
 * @param time how long the hold lasts at most
 * @param chosen whether the caller asked for it. Such a hold lasts until it is released, and nobody
 *     else may share it. Any other hold ends when its member is back
 */
public record HoldTerms(Duration time, boolean chosen) {

  /** It only has to last until the member is down, because the quorum check then takes over. */
  public static final HoldTerms DEFAULT = new HoldTerms(Duration.ofMinutes(5), false);

  /** Returns the terms of a hold that the caller asked for. */
  public static HoldTerms of(Duration time) {
    return new HoldTerms(time, true);
  }
}
