package io.etcdprobe.core.incident;

import static io.etcdprobe.core.incident.Fault.RECURS_NANOS;
import static io.etcdprobe.core.incident.Sign.NEAR_NANOS;

import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Nature;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.timeline.Harm;
import io.etcdprobe.core.timeline.Timeline;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Chooses the fault behind harm or behind a weaker sign (decision 0105). It changes nothing, and
 * knows a cause only by its {@link Nature}.
 *
 * <ol>
 *   <li><b>Reach.</b> A member is out only through a fault of its own. Any fault can slow or fail
 *       the requests through other members, or cause an election. A bad link also reaches what was
 *       seen only through it.
 *   <li><b>Fit.</b> The fault must be acute at that time, and large enough. One that has ended
 *       cannot explain what goes on after it.
 *   <li><b>Rank.</b> The harmed member's own fault wins, then the one that covers more of the time,
 *       then a measured reason, and then the one that began closest.
 *   <li><b>Abstain.</b> Without a candidate, the result is empty.
 * </ol>
 */
final class Blame {

  /** Effects outlast their cause by this much, because members catch up and rules look back. */
  static final Duration RECOVERY = Duration.ofSeconds(30);

  private Blame() {}

  /** Returns the fault that a sign is an effect of. The faults have at least its basis. */
  static Optional<Fault> of(Sign sign, List<Fault> faults) {
    List<Fault> candidates =
        faults.stream()
            .filter(each -> each.time().gapNanos(sign.time()) <= NEAR_NANOS)
            .filter(each -> reaches(each, sign))
            .toList();
    return best(
        candidates,
        sign.time(),
        each -> !sign.ofCluster() && sign.isAbout(each.member()),
        each -> lostLeader(each, sign));
  }

  /** Returns the fault behind an episode of harm. */
  static Optional<Fault> of(Harm harm, List<Fault> faults) {
    TimeRange time = TimeRange.of(harm.from(), harm.to());
    Predicate<Fault> own =
        each ->
            harm.members().contains(each.member())
                && (harm.is(Harm.Kind.MEMBER_OUT) || began(each, time))
                && (!endedEarly(each, time) || continues(each, harm));
    List<Fault> candidates =
        faults.stream()
            .filter(each -> each.time().gapNanos(time) <= NEAR_NANOS || continues(each, harm))
            .filter(each -> reaches(each, harm, time))
            .toList();
    // During an outage, requests fail everywhere, also through a member that is slightly slow.
    boolean inOutage =
        !harm.kind().outage() && candidates.stream().anyMatch(each -> stoppedAll(each, harm));
    List<Fault> largeEnough =
        candidates.stream()
            .filter(each -> !inOutage || stoppedAll(each, harm) || (own.test(each) && each.large()))
            .toList();
    return best(
        largeEnough, time, own, each -> harm.is(Harm.Kind.FAILED_REQUESTS) && began(each, time));
  }

  /**
   * Returns when a fault ended, if requests failed for clearly longer than it can explain. For
   * example, m1 is back after a crash, and its requests keep timing out.
   */
  static Optional<Instant> endBefore(Fault fault, Harm harm) {
    Instant end = Collections.max(List.of(fault.time().to(), harm.from()));
    return Optional.of(end)
        .filter(_ -> harm.is(Harm.Kind.FAILED_REQUESTS, Harm.Kind.WRITES_STALLED))
        .filter(_ -> fault.basis() != Basis.NONE && fault.polled() && !fault.open())
        .filter(_ -> !fault.nature().delays())
        .filter(_ -> !harm.to().isBefore(end.plus(Timeline.GAP)));
  }

  /** Returns whether an effect begins with a cause, and ends at most a recovery after it. */
  static boolean covers(TimeRange cause, TimeRange effect) {
    return effect.fromNanos() >= cause.fromNanos() - NEAR_NANOS
        && effect.gapNanos(cause) <= RECOVERY.toNanos()
        && !effect.to().isAfter(cause.to().plus(RECOVERY));
  }

  private static boolean reaches(Fault fault, Sign sign) {
    if (sign.isAbout(fault.member()) && !sign.ofCluster() && blocks(fault, sign)) {
      return true;
    }
    if (!sign.polled() && !fault.polled() && fault.basis() != Basis.MEASURED) {
      // The log scorer has already compared its own candidates.
      return false;
    }
    if (!fault.acuteAt(sign.time())) {
      return !sign.polled() && blocksDials(fault, sign);
    }
    if (sign.note()) {
      return sign.isAbout(fault.member());
    }
    if (sign.basis() == Basis.NONE || (!sign.polled() && sign.basis() == Basis.GUESSED)) {
      return true;
    }
    if (!sign.nature().delays() && sign.nature() != Nature.EXIT && !sign.nature().symptom()) {
      return false;
    }
    return sign.isAbout(fault.member()) ? looksLike(fault, sign) : spreads(fault, sign);
  }

  /** Returns whether a member's fault can look like a weaker sign about that member. */
  private static boolean looksLike(Fault fault, Sign sign) {
    if (fault.nature() == Nature.EXIT) {
      return sign.nature() != Nature.EXIT && within(fault, sign);
    }
    // To its peers, a member that stalls or is cut off can look down.
    return sign.nature() == Nature.EXIT
        ? fault.nature().delays() && began(fault, sign.time())
        : !sign.polled()
            || (sign.nature().symptom() && (fault.nature().mayHide() || within(fault, sign)));
  }

  /** Returns whether a fault can show as a sign about another member. */
  private static boolean spreads(Fault fault, Sign sign) {
    if (!sign.polled()) {
      return !sign.certain() && fault.basis().above(Basis.INDIRECT) && began(fault, sign.time());
    }
    return sign.nature() == Nature.BACKLOG
        ? fault.basis() != Basis.NONE && fault.time().fromNanos() <= sign.time().fromNanos()
        : seenThrough(fault, sign);
  }

  /** Returns whether a sign was seen only through a link that is known to be bad. */
  static boolean seenThrough(Fault link, Sign sign) {
    return (sign.nature().symptom() || sign.nature().ofPath() || sign.basis() == Basis.SEEN)
        && !sign.confirmed()
        && !sign.claim().firstHand()
        // A cut takes time to recognize, and the members take up to a minute to reconnect.
        && link.time().fromNanos() - sign.time().fromNanos() <= RECOVERY.toNanos()
        && sign.time().toNanos() - link.time().toNanos() <= RECURS_NANOS
        && link.has(each ->
            each.isAbout(link.member())
                && each.nature().ofPath()
                && (each.isolated()
                    ? each.claim().hasSourceOf(sign.claim())
                    : each.confirmed() && each.isAbout(sign.claim().observer())));
  }

  /** Returns whether a fault is why new connections to its member fail. */
  private static boolean blocks(Fault fault, Sign sign) {
    return sign.nature() == Nature.NO_CONTACT && fault.nature() == Nature.BARRIER;
  }

  /** etcd opens a connection to each peer every few seconds only to test it, and logs a failure. */
  private static boolean blocksDials(Fault fault, Sign logged) {
    return (fault.nature() == Nature.BARRIER || fault.nature() == Nature.NO_CONTACT)
        && (logged.nature() == Nature.CUT || !logged.basis().above(Basis.GUESSED))
        && logged.claim().events().stream()
            .filter(each -> each.is(EventType.UNREACHABLE))
            .anyMatch(each -> List.of(each.member(), each.peer()).contains(fault.member()));
  }

  private static boolean within(Fault fault, Sign sign) {
    return began(fault, sign.time())
        && sign.time().toNanos() - fault.time().toNanos() <= RECURS_NANOS;
  }

  private static boolean reaches(Fault fault, Harm harm, TimeRange time) {
    boolean own = harm.members().contains(fault.member());
    return switch (harm.kind()) {
      case WRITES_REFUSED ->
          fault.nature() == Nature.SPACE || fault.harms().stream().anyMatch(e -> e.is(harm.kind()));
      case MEMBER_OUT -> own && fault.acuteAt(time);
      // What a sidecar sees on a survivor is not why the others are missing.
      case NO_QUORUM ->
          fault.acuteAt(time)
              && !outlasts(fault, harm)
              && (own || fault.basis() == Basis.NONE || !fault.polled());
      default ->
          fault.acuteAt(time)
              && (!fault.signs().isEmpty()
                  || began(time, fault.time())
                  || sharesMembers(fault, harm));
    };
  }

  private static boolean sharesMembers(Fault fault, Harm harm) {
    return fault.harms().stream()
        .anyMatch(each -> !each.is(harm.kind()) || each.members().equals(harm.members()));
  }

  /**
   * Returns whether a member stayed down after an outage had ended. For example, m1 is down for an
   * hour, and m2 stalls for a minute of it. The outage is then m2's incident.
   */
  static boolean outlasts(Fault fault, Harm outage) {
    return fault.nature() == Nature.EXIT
        && outage.ended()
        && fault.has(each ->
            each.time().from().isBefore(outage.to())
                && each.time().to().isAfter(outage.to().plus(RECOVERY)));
  }

  /** Returns whether a fault that can go on unseen already fails requests when more begin to. */
  private static boolean continues(Fault fault, Harm harm) {
    return harm.is(Harm.Kind.FAILED_REQUESTS)
        && fault.nature().delays()
        && fault.harms().stream()
            .anyMatch(each -> each.is(harm.kind()) && each.overlaps(harm.from(), harm.from()));
  }

  /** Returns whether a fault has caused an outage that the harm is a part of. */
  private static boolean stoppedAll(Fault fault, Harm harm) {
    return fault.harms().stream()
        .filter(each -> each.kind().outage())
        .anyMatch(each ->
            each.overlaps(harm.from(), harm.from())
                && !harm.to().isAfter(each.to().plus(Timeline.GAP)));
  }

  private static boolean lostLeader(Fault fault, Sign election) {
    return election.polled()
        && election.claim().events().stream()
            .anyMatch(
                each -> each.is(EventType.BECAME_LEADER) && each.peer().equals(fault.member()));
  }

  /** Returns whether a fault had begun at about the start of a time. */
  private static boolean began(Fault fault, TimeRange when) {
    return began(fault.time(), when);
  }

  private static boolean began(TimeRange time, TimeRange when) {
    return time.fromNanos() - when.fromNanos() <= NEAR_NANOS;
  }

  /**
   * Ranks the candidates.
   *
   * @param own selects the faults of the member that suffered
   * @param linked selects the faults that something else ties to the effect
   */
  private static Optional<Fault> best(
      List<Fault> faults, TimeRange time, Predicate<Fault> own, Predicate<Fault> linked) {
    return faults.stream()
        .min(
            Comparator.comparing((Fault each) -> !own.test(each))
                .thenComparing(each -> !linked.test(each))
                .thenComparingDouble(each -> uncovered(each, time))
                .thenComparing(each -> each.member().equals(Finding.CLUSTER))
                .thenComparing(each -> !hasReasonUntil(each, time))
                .thenComparingDouble(
                    each -> Math.abs((double) each.time().fromNanos() - time.fromNanos())));
  }

  private static boolean hasReasonUntil(Fault fault, TimeRange time) {
    return fault.best().filter(Sign::namesReason).isPresent()
        && fault.time().to().plusSeconds(2).isAfter(time.to());
  }

  private static boolean endedEarly(Fault fault, TimeRange time) {
    return fault.time().toNanos() < time.fromNanos()
        && time.toNanos() - fault.time().toNanos() > NEAR_NANOS;
  }

  /** Returns how much of an effect lies clearly outside of a fault's time. */
  private static double uncovered(Fault fault, TimeRange effect) {
    double after = (double) effect.toNanos() - NEAR_NANOS - fault.time().toNanos();
    return Math.max(0, fault.time().fromNanos() - NEAR_NANOS - (double) effect.fromNanos())
        + (fault.open() ? 0 : Math.max(0, after));
  }
}
