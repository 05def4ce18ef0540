package io.etcdprobe.lab.fault;

import org.jspecify.annotations.Nullable;

/**
 * Schedules one fault in a scenario's timeline. The timeline starts when the monitoring tool under
 * test prints its first line.
 *
 * @param at when the fault starts, in seconds since the start of the timeline
 * @param until when the fault ends, in seconds since the start of the timeline. It is null if the
 *     fault ends by itself or lasts until the end of the scenario.
 * @param member the member that gets the fault
 */
public record Step(double at, @Nullable Double until, Target member, Fault fault) {

  public Step {
    if (!(at >= 0)) {
      throw new IllegalArgumentException("at " + at + " is before the beginning");
    }
    if (until != null && !(until > at)) {
      throw new IllegalArgumentException("until " + until + " is not after at " + at);
    }
    if (until != null && fault.instant()) {
      throw new IllegalArgumentException(fault + " is over by itself and takes no until");
    }
  }
}
