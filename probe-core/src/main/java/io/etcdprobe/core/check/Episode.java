package io.etcdprobe.core.check;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.core.common.limit.Ranked;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.explain.CountedProblem;
import io.etcdprobe.core.explain.Incident;
import io.etcdprobe.core.explain.Incident.Culprit;
import io.etcdprobe.core.explain.event.EventType;
import io.etcdprobe.core.explain.event.TimeRange;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.timeline.Harm;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * An earlier period of trouble, from any source.
 *
 * @param status warning if it is recent or recurring, unknown if it may have been planned work, and
 *     ok if it is only a note
 * @param from when it began, in UTC; null if unknown
 * @param to when it was last seen, in UTC; null if unknown
 * @param harm the worst that clients lost; null if no source shows a loss
 * @param member the member that caused it, or {@code cluster}
 * @param cause the best-founded cause; null if unknown
 * @param basis how the cause is known
 * @param incident what the logs and the history show; null if it is from counters
 * @param counted what the counters show; null if it is from a log or the history
 */
public record Episode(
    Status status,
    @Nullable Instant from,
    @Nullable Instant to,
    Harm.@Nullable Kind harm,
    String member,
    @Nullable Cause cause,
    Basis basis,
    @JsonIgnore @Nullable Incident incident,
    @Nullable CountedProblem counted) {

  /**
   * Orders episodes by their status, and then as the incidents. Counts have no time, so they
   * follow.
   */
  static final Comparator<Episode> WORST_FIRST =
      Ranked.by(Episode::status)
          .reversed()
          .thenComparing(each -> !each.foundedOrSevere())
          .thenComparing(Episode::incident, Comparator.nullsLast(Incident.WORST_FIRST))
          .thenComparing(each -> each.to == null);

  /** A check watches for less time by default, so its findings understate trouble of this age. */
  private static final Duration LASTING = Duration.ofSeconds(30);

  /** How a cause is known, from the weakest basis to the best. */
  public enum Basis implements Keyed, Ranked<Basis> {
    /** The cause is unknown. */
    NONE(0),
    /** Other causes fit the evidence too. */
    GUESSED(1),
    /** The member counted it at some time since it started. */
    COUNTED(2),
    /** Several signs point to it. */
    INFERRED(3),
    /** etcd stated it. */
    STATED(4),
    /** A sidecar measured what etcd waited for. */
    MEASURED(5);

    private final int rank;

    Basis(int rank) {
      this.rank = rank;
    }

    @Override
    public int rank() {
      return rank;
    }
  }

  /**
   * Returns an incident as a check shows it if it is recent.
   *
   * @param flapped the members whose network link went down at some time
   */
  static Episode of(Incident incident, Set<String> flapped) {
    Optional<Culprit> sure =
        incident
            .culprit()
            .filter(each -> incident.main().isPresent() || !ambiguous(each, incident));
    Optional<Culprit> culprit =
        sure.or(() -> incident.culprit().filter(each -> flapped.contains(each.member())));
    Harm harm = incident.harm();
    TimeRange time = incident.timeWithStalls();
    return new Episode(
        incident.statusAfterward(),
        time.from(),
        time.to(),
        harm == null ? null : harm.kind(),
        incident.crashOrRestart()
            ? incident.suspects().getFirst().member()
            : culprit.map(Culprit::member).orElse(Finding.CLUSTER),
        culprit.map(Culprit::cause).orElse(null),
        sure.map(Episode::basis).orElse(culprit.isPresent() ? Basis.GUESSED : Basis.NONE),
        incident,
        null);
  }

  static Episode of(CountedProblem problem, Instant now) {
    Cause cause = problem.kind().cause();
    Duration uptime = problem.totals().uptime();
    return new Episode(
        problem.recent() ? Status.WARNING : Status.OK,
        null,
        problem.kind().endsAtStart() && uptime != null ? now.minus(uptime) : null,
        problem.kind().harm(),
        problem.totals().member(),
        cause,
        cause == null ? Basis.NONE : Basis.COUNTED,
        null,
        problem);
  }

  /**
   * One member's log reads the same whether its network failed or its peers hung. A peer that
   * refused it a vote shows that both were running, and no peer can remove its routes.
   */
  private static boolean ambiguous(Culprit culprit, Incident incident) {
    return culprit.cause() == Cause.NETWORK_PARTITION
        && culprit.evidence().stream().noneMatch(each -> each.is(EventType.VOTE_IGNORED))
        && incident.course().stream()
            .noneMatch(each -> each.member().equals(culprit.member()) && each.lacksRoute());
  }

  private static Basis basis(Culprit culprit) {
    return switch (culprit.confidence()) {
      case HIGH -> culprit.reason() == null ? Basis.STATED : Basis.MEASURED;
      case MEDIUM -> Basis.INFERRED;
      case LOW -> Basis.GUESSED;
    };
  }

  /**
   * Returns whether this shows harm that is at least as bad as another's. Earlier trouble and a
   * member's absence include their election.
   */
  boolean asHarmfulAs(Episode other) {
    return other.atMost(harm)
        || ((harm == Harm.Kind.MEMBER_OUT || !goesOn())
            && incident != null
            && incident.harms().stream().map(Harm::kind).anyMatch(other::atMost));
  }

  Episode with(Status other) {
    return new Episode(other, from, to, harm, member, cause, basis, incident, counted);
  }

  /** Returns whether the check itself has found this trouble too. */
  public boolean goesOn() {
    Incident.Measured recorded = incident == null ? null : incident.recorded();
    return recorded != null && recorded.present();
  }

  /** Returns whether this says no more than the findings of the present. */
  boolean isPresent(List<Finding> present) {
    if (incident == null) {
      return present.stream()
          .anyMatch(now ->
              (now.harm().isPresent() || now.cause() == cause)
                  && (cause == null || now.member().equals(member)));
    }
    Incident.Measured recorded = incident.recorded();
    if (recorded == null) {
      // A member logs that it has no leader until it has received its snapshot.
      return cause == null
          && harm == Harm.Kind.MEMBER_OUT
          && present.stream()
              .anyMatch(now -> now.cause() == Cause.NOT_SERVING && concerns(now.member()::equals));
    }
    return recorded.present()
        && (atMost(Harm.Kind.LEADER_LOST)
            || present.stream().anyMatch(now -> atMost(now.harm().orElse(null))))
        // The present findings do not say how old the trouble is, or what a log states.
        && (basis != Basis.STATED || present.stream().anyMatch(now -> now.cause() == cause))
        && incident.time().nanos() < LASTING.toNanos();
  }

  /**
   * Returns whether one of the members caused it, or had harm that nobody is known to have caused.
   */
  boolean concerns(Predicate<String> members) {
    Harm seen = incident == null || cause != null ? null : incident.harm();
    return members.test(member) || (seen != null && seen.members().stream().anyMatch(members));
  }

  /** Returns whether the member stalled, paused or lagged, in a way that can come back. */
  public boolean unsteady() {
    if (counted != null) {
      return warns()
          && switch (counted.kind()) {
            case DISK_STALLS, SLOW_TO_PEERS, LOST_LEADER, SLOW_READS -> true;
            default -> false;
          };
    }
    return warns()
        && harm != null
        && cause != null
        && cause != Cause.DEFRAGMENTATION
        && (cause.affectsAllMembers() || cause == Cause.NETWORK_PARTITION);
  }

  /** A count that names a member says more than slow requests without a cause. */
  private boolean foundedOrSevere() {
    return basis.atLeast(Basis.COUNTED)
        || (incident != null && (incident.recorded() != null || !atMost(Harm.Kind.MEMBER_OUT)));
  }

  boolean warns() {
    return status == Status.WARNING;
  }

  /** Returns whether the episode is known to have begun after another one had ended. */
  public boolean follows(Episode other) {
    return incident != null && other.incident != null && incident.follows(other.incident);
  }

  /** Returns whether the episode is known to have lasted beyond a time. */
  public boolean endsAfter(Instant time) {
    return to != null && to.isAfter(time);
  }

  /** Returns whether the harm is no worse than the given one, which is null for none. */
  boolean atMost(Harm.@Nullable Kind other) {
    return harm == null || (other != null && other.atLeast(harm));
  }

  /**
   * Returns whether both have a time, the same member and cause, and both or none was an outage.
   */
  boolean repeats(Episode other) {
    return from != null
        && other.from != null
        && member.equals(other.member)
        && cause == other.cause
        && outage() == other.outage();
  }

  boolean outage() {
    return harm != null && harm.outage();
  }
}
