package io.etcdprobe.core.watch.history;

import io.etcdprobe.core.common.json.MaybeUnknown;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Harm;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.Thresholds;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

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

  /** Findings that are further apart than this are separate problems. */
  private static final Duration APART = Duration.ofSeconds(5);

  /**
   * Copies the lists, and sorts the findings.
   *
   * @throws IllegalArgumentException if the ID is invalid, or there is no finding
   */
  public RecordedIncident {
    List<RecordedFinding> all = findings;
    findings =
        all.stream()
            .sorted(
                Comparator.comparing((RecordedFinding each) -> each.beganDuringOutage(all))
                    .thenComparing(RecordedFinding.BY_IMPORTANCE.reversed()))
            .toList();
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

  /** Returns the worst that clients lost. */
  public Optional<Harm> harm() {
    Stream<Harm> election =
        elections() > 0 || lostLeader()
            ? Stream.of(harm(main(), Harm.Kind.LEADER_LOST))
            : Stream.empty();
    return Harm.worst(
        Stream.concat(
            election,
            findings.stream()
                .flatMap(each -> each.finding().harm().map(kind -> harm(each, kind)).stream())));
  }

  /** Returns whether a leader was lost. A leader change alone may have been a transfer. */
  public boolean lostLeader() {
    return (elections() > 0 && main().disrupted() && !main().background())
        || findings.stream().anyMatch(each -> each.finding().cause() == Cause.NO_LEADER);
  }

  private Harm harm(RecordedFinding finding, Harm.Kind kind) {
    List<String> members =
        (kind == Harm.Kind.NO_QUORUM
                ? findings.stream()
                    .filter(each ->
                        each.finding().cause() == Cause.MEMBER_DOWN
                            && !each.beganDuringOutage(findings))
                : Stream.of(finding))
            .map(each -> each.finding().member())
            .toList();
    // A finding stays open for a while after the outage.
    Instant to = finding.to().minusNanos(ended && kind.outage() ? Thresholds.LINGER_NANOS : 0);
    return new Harm(kind, members, finding.from(), Collections.max(List.of(finding.from(), to)));
  }

  /** Returns whether members were only down for a while, as in a planned restart. */
  public boolean mayBePlanned() {
    return main().absent();
  }

  /** Returns the number of leader changes that nobody asked for. */
  public int elections() {
    return (int) leaderChanges.stream().filter(change -> !change.planned()).count();
  }

  /**
   * Splits the incident into its separate problems, which keep its ID. A stall is separate from an
   * earlier one, and a restart is separate from the steal at that time.
   */
  public List<RecordedIncident> problems() {
    List<List<RecordedFinding>> parts = new ArrayList<>();
    for (RecordedFinding each : findings) {
      boolean own =
          each.explains()
              || each.absent()
              || each.finding().harm().filter(Harm.Kind::outage).isPresent();
      List<RecordedFinding> part =
          parts.stream()
              .filter(other -> belongsTo(each, other.getFirst()))
              .findFirst()
              .orElse(own || parts.isEmpty() ? new ArrayList<>() : parts.getFirst());
      if (part.isEmpty()) {
        parts.add(part);
      }
      part.add(each);
    }
    return parts.stream()
        .map(part ->
            new RecordedIncident(
                id,
                clusterId,
                ended || (part.getFirst().absent() && part.getFirst().to().isBefore(to())),
                part,
                leaderChanges.stream().filter(each -> nearest(parts, each).equals(part)).toList()))
        .toList();
  }

  private static boolean belongsTo(RecordedFinding finding, RecordedFinding main) {
    return (main.absent() || (main.disrupted() && !main.background()))
        && !finding.from().isAfter(main.to().plus(APART))
        && !main.from().isAfter(finding.to().plus(APART));
  }

  private static List<RecordedFinding> nearest(
      List<List<RecordedFinding>> parts, LeaderChange change) {
    return Collections.min(
        parts,
        Comparator.comparing(
            part -> Duration.between(part.getFirst().from(), change.time()).abs()));
  }
}
