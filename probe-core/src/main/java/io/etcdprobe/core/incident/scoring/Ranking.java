package io.etcdprobe.core.incident.scoring;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.incident.Confidence;
import io.etcdprobe.core.incident.Suspect;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.evidence.MemberCoverage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides which explanations of an incident are reported as causes. It also gives each reported
 * cause a {@link Confidence}.
 *
 * @param candidates the explanations, highest weight first
 */
record Ranking(List<Candidate> candidates) {

  /**
   * A competing explanation counts as close if its weight is at least this fraction of the chosen
   * explanation's weight. A close competitor makes the confidence low.
   */
  private static final double CLOSE = 0.25;

  /**
   * Returns the suspects. If a member is blamed for the incident, it comes first.
   *
   * <p>To choose that member, the weights of all its possible causes are added up. This is because
   * the faulty member can be clear even when the cause is not. No member is blamed if any event
   * comes from an unknown member.
   */
  List<Suspect> suspects(List<Event> events) {
    Candidate best =
        candidates.stream()
            .reduce((one, next) -> shareOf(next.member()) > shareOf(one.member()) ? next : one)
            .orElse(null);
    if (best == null
        || shareOf(best.member()) < Candidate.NAMED
        || events.stream().anyMatch(event -> event.member().equals(MemberCoverage.UNKNOWN))) {
      return candidates.stream().map(each -> suspect(each, null)).toList();
    }
    List<Suspect> suspects = new ArrayList<>(List.of(suspect(best, confidence(best))));
    boolean needsAlternative = best.share() < Candidate.NAMED;
    for (Candidate other : candidates) {
      if (other.equals(best)) {
        continue;
      }
      boolean alternative = needsAlternative && other.member().equals(best.member());
      needsAlternative &= !alternative;
      boolean named = alternative || other.share() >= Candidate.NAMED;
      suspects.add(suspect(other, named ? confidence(other) : null));
    }
    return suspects;
  }

  private double shareOf(String member) {
    return candidates.stream()
        .filter(each -> each.member().equals(member))
        .mapToDouble(Candidate::share)
        .sum();
  }

  private static Suspect suspect(Candidate candidate, @Nullable Confidence confidence) {
    Comparator<Event> statementsFirst =
        Comparator.comparing(
                (Event event) -> !event.is(EventType.DIED) && !states(event, candidate))
            // If a member was down, list its start event last. The events from its peers say more
            // about the exit.
            .thenComparing(
                event -> event.is(EventType.STARTED) && candidate.cause() == Cause.MEMBER_DOWN);
    return new Suspect(
        candidate.member(),
        candidate.cause(),
        confidence,
        candidate.evidence().stream().sorted(statementsFirst).toList());
  }

  private Confidence confidence(Candidate candidate) {
    // If another explanation is strong enough to be reported as a cause, it describes a second
    // problem. So it does not lower the confidence in this candidate.
    boolean contested =
        candidate.share() < Candidate.NAMED
            || candidates.stream()
                .map(Candidate::share)
                .anyMatch(other -> other < Candidate.NAMED && other >= CLOSE * candidate.share());
    // Waits say only where the time went, on however many members.
    if (contested
        || candidate.evidence().stream()
            .allMatch(event -> event.is(EventType.RAFT_WAIT, EventType.SLOW_READ_INDEX))) {
      return Confidence.LOW;
    }
    List<Event> statements =
        candidate.evidence().stream().filter(event -> states(event, candidate)).toList();
    boolean cluster = candidate.member().equals(Finding.CLUSTER);
    // etcd's timing of an fsync includes any wait for a CPU, so that does not prove a slow disk.
    if (statements.stream()
        .filter(event -> !event.is(EventType.SLOW_FDATASYNC))
        .anyMatch(event -> cluster || event.member().equals(candidate.member()))) {
      return Confidence.HIGH;
    }
    // A log line and a metric for the same event count as one symptom.
    long signs =
        candidate.evidence().stream()
            .map(event -> List.of(event.type().key(), event.member()))
            .distinct()
            .count();
    return !statements.isEmpty() || signs > 1 ? Confidence.MEDIUM : Confidence.LOW;
  }

  /** Returns whether an event reports the cause itself, rather than one of its effects. */
  private static boolean states(Event event, Candidate candidate) {
    Cause cause = candidate.cause();
    return switch (event.type()) {
      case SLOW_FDATASYNC -> cause == Cause.DISK_STALL || cause == Cause.DISK_SLOW;
      case DEFRAGMENTATION -> cause == Cause.DEFRAGMENTATION;
      case STOPPED -> cause == Cause.STOPPED;
      case CHANGE_REFUSED -> cause == Cause.CHANGE_REFUSED;
      case UNREACHABLE -> cause == Cause.NAME_LOOKUP && event.lookupFailed();
      case NO_FIRST_QUORUM -> cause == Cause.JOIN_FAILED;
      case SNAPSHOT_FAILED -> cause == Cause.SNAPSHOT_FAILED;
      // CRASHED means that the error was not recognized, so the event does not state a cause.
      default -> event.type().stated() && cause != Cause.CRASHED;
    };
  }
}
