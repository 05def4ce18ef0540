package io.etcdprobe.core.explain;

import io.etcdprobe.core.explain.event.Event;
import io.etcdprobe.core.finding.Cause;
import java.util.List;

/**
 * A member that may have caused an incident, and why.
 *
 * @param member its name, or {@code cluster}
 * @param cause what was wrong with it
 * @param confidence how sure that is: 0 to 1
 * @param evidence what speaks for it, the strongest first; one event for each kind
 */
public record Suspect(String member, Cause cause, double confidence, List<Event> evidence) {

  /** Takes a copy of the list. */
  public Suspect {
    evidence = List.copyOf(evidence);
  }
}
