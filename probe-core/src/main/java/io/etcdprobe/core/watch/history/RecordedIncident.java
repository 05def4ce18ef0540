package io.etcdprobe.core.watch.history;

import io.etcdprobe.core.common.json.MaybeUnknown;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Severity;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Findings that began at about the same time.
 *
 * @param id the time at which the first finding was reported, such as 20261229T031502Z. It is part
 *     of the names of the incident's files
 * @param clusterId the cluster ID in lowercase hexadecimal
 * @param ended whether the sidecar saw all findings end. If not, they continue, or the sidecar
 *     stopped first
 * @param findings the findings, at least one. The one that best explains the incident is first
 * @param leaderChanges the leader changes during the incident, oldest first
 */
public record RecordedIncident(
    String id,
    @MaybeUnknown String clusterId,
    boolean ended,
    List<RecordedFinding> findings,
    List<LeaderChange> leaderChanges) {

  private static final Pattern ID = Pattern.compile("[0-9]{8}T[0-9]{6}Z");

  /**
   * Copies the lists, and sorts the findings.
   *
   * @throws IllegalArgumentException if the ID is invalid, or there is no finding
   */
  public RecordedIncident {
    findings = findings.stream().sorted(RecordedFinding.BY_IMPORTANCE.reversed()).toList();
    leaderChanges = List.copyOf(leaderChanges);
    if (!ID.matcher(id).matches() || findings.isEmpty()) {
      throw new IllegalArgumentException("an incident needs an ID and a finding");
    }
  }

  /** Returns the finding that best explains the incident. */
  public RecordedFinding main() {
    return findings.getFirst();
  }

  /** Returns when the first problem began. */
  public Instant from() {
    return Collections.min(findings.stream().map(RecordedFinding::from).toList());
  }

  /** Returns when the last problem was last seen. */
  public Instant to() {
    return Collections.max(findings.stream().map(RecordedFinding::to).toList());
  }

  /**
   * Returns the worst severity. It is info if there was only a short stall. In a disruption, a
   * member that was down at about the same time does not count.
   */
  public Severity severity() {
    return findings.stream()
        .filter(each -> each.disrupted() || !main().disrupted())
        .map(each -> each.finding().severity())
        .max(Comparator.naturalOrder())
        .orElseThrow();
  }

  /** Returns whether members were only down for a while, as in a planned restart. */
  public boolean mayBePlanned() {
    Cause cause = main().finding().cause();
    return cause == Cause.MEMBER_DOWN || cause == Cause.NOT_STARTED || cause == Cause.NOT_SERVING;
  }

  /** Returns the number of leader changes that nobody asked for. */
  public int elections() {
    return (int) leaderChanges.stream().filter(change -> !change.planned()).count();
  }
}
