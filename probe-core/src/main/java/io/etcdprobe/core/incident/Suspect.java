package io.etcdprobe.core.incident;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.incident.event.Event;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A member that may have caused an incident, and why.
 *
 * @param member the member's name, or {@code cluster}
 * @param cause the suspected problem
 * @param confidence low, medium or high; null if the cause is possible but the evidence is too weak
 *     to rate
 * @param evidence the supporting events, one of each kind. Events that state the cause directly
 *     come first
 */
public record Suspect(
    String member, Cause cause, @Nullable Confidence confidence, List<Event> evidence) {

  /** Copies the list. */
  public Suspect {
    evidence = List.copyOf(evidence);
  }
}
