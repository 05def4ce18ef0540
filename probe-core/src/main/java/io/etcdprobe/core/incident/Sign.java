package io.etcdprobe.core.incident;

import io.etcdprobe.core.common.limit.Ranked;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Nature;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.incident.evidence.MemberDirectory;
import io.etcdprobe.core.timeline.Harm;
import io.etcdprobe.core.watch.history.RecordedFinding;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A claim in the terms that {@link Blame} decides by.
 *
 * @param member the member that it names, or {@code cluster}
 * @param cause the cause that it names, which serves only to tell states apart; null if none
 * @param confirmed whether a second node has a warning about the member at that time, or the member
 *     is known to have been missing from the quorum
 */
record Sign(
    Claim claim,
    String member,
    @Nullable Cause cause,
    Nature nature,
    Basis basis,
    TimeRange time,
    boolean confirmed) {

  /** How far the times of one event differ between sources. */
  static final long NEAR_NANOS = Duration.ofSeconds(10).toNanos();

  /** Orders signs so that the one with the best evidence is the greatest. */
  static final Comparator<Sign> BY_EVIDENCE =
      Comparator.comparing((Sign each) -> !each.note())
          .thenComparing(each -> each.nature != Nature.SPACE || each.claim.hasOutage())
          .thenComparing(Ranked.by(Sign::basis))
          .thenComparing(each -> each.nature != Nature.NO_CONTACT)
          .thenComparing(each -> each.basis != Basis.SEEN || each.severe())
          .thenComparingInt(Sign::detail)
          .thenComparing(Sign::open)
          .thenComparing(each -> each.claim.firstHand())
          .thenComparing(
              each -> each.claim.finding(), Comparator.nullsFirst(RecordedFinding.BY_IMPORTANCE))
          .thenComparing(Ranked.by(each -> each.claim.kind()))
          .thenComparingInt(each -> each.claim.elections())
          .thenComparingDouble(each -> each.time.nanos());

  /**
   * Returns the signs of all claims. What a single peer says about another member's present is left
   * out (decision 0096).
   */
  static List<Sign> of(List<Claim> claims, List<Harm> harms) {
    List<Harm> outages = harms.stream().filter(each -> each.is(Harm.Kind.NO_QUORUM)).toList();
    Map<String, List<Claim>> warnings =
        claims.stream()
            .filter(each -> !each.observer().isEmpty() && each.warns())
            .collect(Collectors.groupingBy(Claim::member));
    return claims.stream()
        .map(each -> of(each, warnings.getOrDefault(each.member(), List.of()), outages))
        .filter(each -> !(each.oneSided() && each.open() && each.claim.ofPeer()))
        .toList();
  }

  private static Sign of(Claim claim, List<Claim> sameMember, List<Harm> outages) {
    Optional<Culprit> culprit = claim.culprit();
    boolean confirmed =
        sameMember.stream()
                .filter(other -> !other.observer().equals(claim.observer()))
                .anyMatch(other -> other.time().gapNanos(claim.time()) <= NEAR_NANOS)
            || outages.stream()
                .filter(each -> each.members().contains(claim.member()))
                .anyMatch(each -> each.overlaps(claim.time().from(), claim.time().to()));
    Nature nature = culprit.map(each -> nature(claim, each.cause())).orElse(Nature.OUTAGE);
    return new Sign(
        claim,
        claim.member(),
        culprit.map(Culprit::cause).orElse(null),
        nature,
        culprit.map(each -> basis(claim, each, nature, confirmed)).orElse(Basis.NONE),
        Incident.withStalls(claim.time(), claim.events(), culprit),
        confirmed);
  }

  private static Nature nature(Claim claim, Cause cause) {
    RecordedFinding found = claim.finding();
    return found == null ? Nature.of(cause) : found.nature();
  }

  private static Basis basis(Claim claim, Culprit culprit, Nature nature, boolean confirmed) {
    RecordedFinding found = claim.finding();
    if (culprit.evidence().stream().anyMatch(each -> each.is(EventType.THROTTLED))) {
      return Basis.MEASURED;
    }
    if (found == null) {
      return switch (culprit.confidence()) {
        case LOW -> Basis.GUESSED;
        case MEDIUM ->
            claim.polled() != null
                ? Basis.SEEN
                : nature == Nature.EXIT && !culprit.cause().onlyAbsence()
                    ? Basis.INFERRED
                    : Basis.INDIRECT;
        case HIGH -> nature == Nature.EXIT ? Basis.STATED : Basis.INDIRECT;
      };
    }
    if (found.measured()) {
      return Basis.MEASURED;
    }
    if (nature == Nature.EXIT) {
      return found.failed() || !culprit.cause().onlyAbsence()
          ? Basis.STATED
          : claim.firstHand() ? Basis.INFERRED : Basis.SEEN;
    }
    if (nature.symptom()) {
      return found.hostSilent() ? Basis.INDIRECT : Basis.SEEN;
    }
    return found.finding().inferredHang()
        ? Basis.INDIRECT
        : claim.secondHand() && !confirmed ? Basis.ONE_SIDED : Basis.INFERRED;
  }

  /** Returns a number by which a sign can be the effect only of those with a higher one. */
  int strength() {
    boolean first = claim.firstHand() ? basis != Basis.SEEN : polled() && basis == Basis.INDIRECT;
    int within = nature == Nature.BACKLOG ? 0 : first ? 3 : nature.symptom() ? 1 : 2;
    return note() ? -1 : 4 * basis.rank() + within;
  }

  /** An exit with its reason says the most, and an absence that was seen from afar the least. */
  private int detail() {
    return cause != null && cause.onlyAbsence()
        ? (claim.firstHand() && nature == Nature.EXIT ? 1 : 0)
        : (nature == Nature.EXIT ? 2 : 1);
  }

  /** Returns whether etcd's threads show more than that it waited for its disk. */
  boolean namesReason() {
    return claim
        .culprit()
        .map(Culprit::reason)
        .filter(e -> e.kind() != WaitReason.DISK)
        .isPresent();
  }

  /** Returns whether it names a member, but only says that it is late or away. */
  boolean lacksReason() {
    return cause != null && (nature.symptom() || (cause.onlyAbsence() && basis != Basis.STATED));
  }

  boolean isAbout(String name) {
    return MemberDirectory.sameNode(member, name);
  }

  boolean ofCluster() {
    return member.equals(Finding.CLUSTER);
  }

  /** Returns whether a sidecar or a check measured it, so that it is not from a log. */
  boolean polled() {
    return claim.polled() != null;
  }

  /** Returns whether it still needs action. */
  boolean open() {
    return claim.lasts();
  }

  /** Returns whether it is a finding that needed no action. */
  boolean note() {
    return claim.finding() != null && !claim.warns();
  }

  /** Returns whether a rule rated it as critical. A log has only what is worth logging. */
  boolean severe() {
    RecordedFinding found = claim.finding();
    return found == null || claim.open().orElse(found.finding()).severity() == Severity.CRITICAL;
  }

  /** Returns whether only one node saw it, which is not that of its member. */
  boolean oneSided() {
    return claim.secondHand() && !confirmed;
  }

  /** Returns whether its member reached no quorum, as only the member's own node can report. */
  boolean isolated() {
    RecordedFinding found = claim.finding();
    return found != null && found.finding().isolated();
  }

  /** Returns whether a log is sure of the cause, or has the member's own exit. */
  boolean certain() {
    return claim.culprit().stream()
        .anyMatch(each ->
            each.confidence() == Confidence.HIGH
                || each.evidence().stream().anyMatch(this::isOwnExit));
  }

  private boolean isOwnExit(Event event) {
    return event.is(EventType.DIED, EventType.STARTED) && event.member().equals(member);
  }

  boolean isNear(TimeRange other) {
    return time.gapNanos(other) <= NEAR_NANOS;
  }

  /** Returns whether this is from the member's own node, and accounts for what another one saw. */
  boolean overrules(Sign other) {
    return claim.firstHand()
        && (other.claim.secondHand() || (basis == Basis.STATED && other.lacksReason()))
        && other.isAbout(member)
        && other.isNear(time)
        && !nature.symptom()
        && basis.atLeast(other.basis)
        && (other.nature.symptom() || nature != other.nature || nature == Nature.EXIT)
        && canLookLike(other);
  }

  /** Returns whether this fault can look like another one. A slow disk delays no packets. */
  boolean canLookLike(Sign other) {
    return severe() || nature != Nature.DISK || !other.nature.ofPath();
  }
}
