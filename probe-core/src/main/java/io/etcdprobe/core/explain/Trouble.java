package io.etcdprobe.core.explain;

import io.etcdprobe.core.common.limit.Ranked;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.explain.Incident.Culprit;
import io.etcdprobe.core.explain.event.Event;
import io.etcdprobe.core.explain.event.EventType;
import io.etcdprobe.core.explain.event.TimeRange;
import io.etcdprobe.core.explain.evidence.MemberDirectory;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.timeline.Harm;
import io.etcdprobe.core.timeline.Outage;
import io.etcdprobe.core.timeline.Restart;
import io.etcdprobe.core.timeline.Timeline;
import io.etcdprobe.core.watch.history.RecordedFinding;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the claims and the harm of one incident, and chooses its member and its cause. */
final class Trouble {

  /** Orders troubles by the evidence for their cause, the weakest first. */
  static final Comparator<Trouble> WEAKEST_FIRST = Ranked.by(Trouble::support);

  /** The same trouble recurs if it comes back within this time. */
  private static final long RECURS_NANOS = Duration.ofSeconds(60).toNanos();

  /** Mild trouble that has lasted longer than this does not explain what happens next. */
  private static final long LASTING_NANOS = Duration.ofMinutes(10).toNanos();

  /** The kinds of cause. Only claims of one kind continue each other. */
  private enum Family {
    /** No member is blamed. */
    UNKNOWN,
    /** The member was slow or cut off. */
    DELAY,
    /** The member's process ended or did not start. */
    EXIT,
    /** A stall that needs no action. */
    NOTE,
    /** A state that can go on beside anything else, such as a nearly full database. */
    STATE
  }

  /** The strength of the evidence for a claim's cause, from the weakest to the strongest. */
  private enum Support implements Ranked<Support> {
    NONE(0),
    GUESS(1),
    SYMPTOM(2),
    LOG(3),
    RULE(4),
    STATED_EXIT(5),
    MEASURED(6);

    private final int rank;

    Support(int rank) {
      this.rank = rank;
    }

    @Override
    public int rank() {
      return rank;
    }
  }

  private static final Comparator<Claim> BY_EVIDENCE =
      Comparator.comparing((Claim each) -> family(each) != Family.NOTE)
          .thenComparing(Ranked.by(Trouble::support))
          .thenComparing(each -> cause(each) != Cause.NOT_REACHABLE)
          .thenComparing(each -> cause(each) != Cause.MEMBER_DOWN || statesFailure(each))
          .thenComparing(Claim::lasts)
          .thenComparing(Claim::firstHand)
          .thenComparing(Claim::finding, Comparator.nullsFirst(RecordedFinding.BY_IMPORTANCE))
          .thenComparing(Ranked.by(Claim::kind))
          .thenComparingInt(Claim::elections)
          .thenComparingDouble(each -> each.time().nanos());

  private final List<Claim> claims = new ArrayList<>();
  private final List<Harm> harms = new ArrayList<>();
  private @Nullable Claim best;
  private @Nullable Outage doubt;
  private @Nullable Restart restart;
  private TimeRange time;

  /** Whether any claim is from a log, or is a critical finding. */
  private boolean severe;

  Trouble(TimeRange time) {
    this.time = time;
  }

  Trouble(Claim claim) {
    this(Incident.withStalls(claim.time(), claim.events(), claim.culprit()));
    claims.add(claim);
    best = claim;
    severe =
        claim
            .open()
            .or(() -> Optional.ofNullable(claim.finding()).map(RecordedFinding::finding))
            .map(each -> each.severity() == Severity.CRITICAL)
            .orElse(true);
  }

  /** Returns a restart that may have been a crash, with the findings that it caused. */
  static Trouble of(Restart restart, List<Claim> claims) {
    Trouble trouble = new Trouble(TimeRange.of(restart.from(), restart.to()));
    trouble.restart = restart;
    trouble.claims.addAll(claims);
    trouble.harms.add(
        new Harm(Harm.Kind.MEMBER_OUT, List.of(restart.member()), restart.from(), restart.to()));
    return trouble;
  }

  static boolean isTransfer(Claim claim) {
    return claim.polled() != null && claim.events().getFirst().is(EventType.LEADER_MOVED);
  }

  private static @Nullable Cause cause(Claim claim) {
    return claim.culprit().map(Culprit::cause).orElse(null);
  }

  private static boolean statesFailure(Claim claim) {
    RecordedFinding recorded = claim.finding();
    return recorded != null && recorded.failed();
  }

  private static Family family(Claim claim) {
    Cause cause = cause(claim);
    RecordedFinding recorded = claim.finding();
    if (recorded != null && recorded.finding().severity() == Severity.INFO) {
      return Family.NOTE;
    }
    if (cause == null) {
      return Family.UNKNOWN;
    }
    if (recorded != null && recorded.background()) {
      return Family.STATE;
    }
    if (recorded != null && recorded.hostSilent()) {
      return Family.DELAY;
    }
    if (cause.endsProcess() && (recorded == null || cause != Cause.DISK_FULL)) {
      return Family.EXIT;
    }
    return cause.delays() ? Family.DELAY : Family.STATE;
  }

  private static Support support(Claim claim) {
    Culprit culprit = claim.culprit().orElse(null);
    RecordedFinding recorded = claim.finding();
    if (culprit == null) {
      return Support.NONE;
    }
    if (recorded != null) {
      return recorded.measured()
          ? Support.MEASURED
          : recorded.explains() ? Support.RULE : Support.SYMPTOM;
    }
    return switch (culprit.confidence()) {
      case LOW -> Support.GUESS;
      case MEDIUM -> Support.LOG;
      case HIGH -> culprit.cause().endsProcess() ? Support.STATED_EXIT : Support.LOG;
    };
  }

  private Support support() {
    return best == null ? Support.NONE : support(best);
  }

  private Family family() {
    return best == null ? Family.UNKNOWN : family(best);
  }

  private @Nullable Cause cause() {
    return best == null ? null : cause(best);
  }

  /** Returns the member that is blamed, or else {@code cluster}. */
  String member() {
    return best == null
        ? Finding.CLUSTER
        : best.culprit().map(Culprit::member).orElse(Finding.CLUSTER);
  }

  TimeRange time() {
    return time;
  }

  boolean empty() {
    return claims.isEmpty();
  }

  boolean polled() {
    return claims.stream().anyMatch(each -> each.polled() != null);
  }

  /** Returns whether a sidecar found the cause. It may also have seen only the effects. */
  private boolean causePolled() {
    return best != null && best.polled() != null;
  }

  /**
   * Returns whether this has an election that replaced the other trouble's member as the leader.
   */
  boolean replacedLeaderOf(Trouble other) {
    return claims.stream()
        .filter(each -> each.polled() != null)
        .map(each -> each.events().getFirst())
        .anyMatch(event ->
            event.is(EventType.BECAME_LEADER)
                && event.peer().equals(other.member())
                && other.time.gapNanos(event.time()) <= Grouping.NEAR_NANOS);
  }

  boolean onlyTransfers() {
    return claims.stream().allMatch(Trouble::isTransfer);
  }

  /** Returns what two troubles must have in common for one to continue the other. */
  List<Object> key() {
    Cause cause = cause();
    return cause != null && cause.ofCluster()
        ? List.of(cause == Cause.ALARM ? Cause.QUOTA : cause)
        : List.of(member(), family() == Family.STATE && cause != null ? cause : family());
  }

  /** Returns whether a later claim with the same {@link #key} is this trouble again, or worse. */
  boolean continuesWith(Claim next) {
    long gap = next.time().fromNanos() - time.toNanos();
    Cause cause = cause(next);
    boolean logged = next.polled() == null && !polled();
    if (family() == Family.UNKNOWN) {
      return !logged && gap <= Grouping.NEAR_NANOS;
    }
    if (family() == Family.EXIT) {
      // One round of a crash loop may show only the restart, and not why the process exited.
      return (alike(cause(), cause)
              || cause == Cause.MEMBER_DOWN
              || cause() == Cause.MEMBER_DOWN
              || !logged)
          && gap <= (logged ? Restart.BACKOFF.toNanos() : RECURS_NANOS);
    }
    // For example, m1's disk has been slow for hours when m1 gets a CPU limit.
    if (family() == Family.DELAY
        && !disrupts(next.time())
        && claims.stream().noneMatch(each -> alike(cause(each), cause))) {
      return false;
    }
    boolean loops = next.events().stream().anyMatch(each -> each.is(EventType.DIED));
    long recurs = loops ? Restart.BACKOFF.toNanos() : RECURS_NANOS;
    // Only recent claims are compared. Otherwise a symptom from an hour ago, at the start of this
    // trouble, would match a new fault that begins after its end.
    return gap <= Grouping.NEAR_NANOS
        || claims.stream()
            .filter(each -> each.time().gapNanos(next.time()) <= recurs && !isMinorBesideLink(each))
            .anyMatch(
                each -> alike(cause(each), cause) || measures(each, next) || measures(next, each));
  }

  /**
   * Returns the claim that decides whether a later one continues this trouble. For a symptom after
   * a pause, that is its own cause. For example, m1 responds slowly during packet loss, and again
   * 45s later, when it hits a CPU limit.
   */
  Claim decisive(Claim next, List<Claim> all) {
    if (support(next) != Support.SYMPTOM
        || family() != Family.DELAY
        || !support().atLeast(Support.RULE)
        || time.gapNanos(next.time()) <= Grouping.NEAR_NANOS) {
      return next;
    }
    return all.stream()
        .filter(each -> each.time().gapNanos(next.time()) <= Grouping.NEAR_NANOS)
        .filter(
            each -> support(each).atLeast(Support.RULE) && new Trouble(each).key().equals(key()))
        .max(BY_EVIDENCE)
        .orElse(next);
  }

  /**
   * Returns whether a measured reason can be behind a logged disk stall. For example, m1 hits its
   * CPU limit, and its log shows that wait as a slow fsync.
   */
  private static boolean measures(Claim measured, Claim logged) {
    return support(measured) == Support.MEASURED
        && logged.polled() == null
        && alike(cause(logged), Cause.DISK_STALL);
  }

  static boolean alike(@Nullable Cause one, @Nullable Cause other) {
    return one == other
        || Stream.of(one, other)
            .allMatch(each -> each == Cause.DISK_SLOW || each == Cause.DISK_STALL);
  }

  /** Returns whether other trouble at the same time is only an effect of this, or a guess at it. */
  boolean accountsFor(Trouble other) {
    boolean sameMember = MemberDirectory.sameNode(member(), other.member());
    if (blocksConnections() && other.loggedFailedDials(member())) {
      return true;
    }
    // Only m2's own node sees why m2 refuses our connections.
    if (sameMember
        && other.cause() == Cause.NOT_REACHABLE
        && (lacksListener() || isDownDuring(other))) {
      return true;
    }
    if (!disrupts(other.time) || !support().atLeast(other.support())) {
      return false;
    }
    boolean congested = other.cause() == Cause.OVERLOAD || other.cause() == Cause.REQUESTS_FAIL;
    if (other.polled() && congested && family() != Family.UNKNOWN) {
      // Its rule sees only requests that wait or fail, which another member can cause too.
      return time.fromNanos() <= other.time.fromNanos();
    }
    return switch (other.family()) {
      case UNKNOWN -> true;
      case NOTE -> sameMember;
      case STATE -> !other.polled() && other.support() == Support.GUESS;
      // To its peers, a member that stalls looks cut off or down.
      case DELAY, EXIT ->
          other.causePolled()
              ? (sameMember && other.support() == Support.SYMPTOM)
                  || (hidesPeersDuring(other) && other.onlyMissed())
              : other.support() != Support.STATED_EXIT
                  && (sameMember || other.support() == Support.GUESS || support() != Support.LOG)
                  && (sameMember || !other.stated());
    };
  }

  /** A member that shuts down closes its client port some seconds before it leaves its peers. */
  private boolean isDownDuring(Trouble other) {
    return family() == Family.EXIT
        && time.fromNanos() - other.time.fromNanos() <= Grouping.NEAR_NANOS
        && other.time.toNanos() - time.toNanos() <= Grouping.NEAR_NANOS;
  }

  private boolean lacksListener() {
    return !found(each -> Measure.NO_CLIENT_LISTENER.isIn(each.finding().evidence())).isEmpty();
  }

  /** Returns whether new connections to the member fail, although it runs. */
  private boolean blocksConnections() {
    return family() == Family.STATE
        && (cause() == Cause.NOT_REACHABLE
            || !found(each -> Measure.TABLE_FULL.isIn(each.finding().evidence())).isEmpty());
  }

  /**
   * Returns whether a log shows failed connections from or to a member, and no other cause. etcd
   * opens a new connection to each peer every few seconds, only to test it.
   */
  private boolean loggedFailedDials(String member) {
    List<Event> events =
        claims.stream().flatMap(each -> each.events().stream()).filter(Event::trouble).toList();
    Predicate<Event> dial =
        each ->
            each.is(EventType.UNREACHABLE)
                && (each.member().equals(member) || each.peer().equals(member));
    return !polled()
        && events.stream().anyMatch(dial)
        && (!support().above(Support.GUESS)
            || (cause() == Cause.NETWORK_PARTITION && events.stream().allMatch(dial)));
  }

  /**
   * Returns whether other trouble was seen only by a sidecar whose own node was cut off. A cut
   * takes some seconds to recognize, and the members take up to a minute to reconnect after it.
   */
  private boolean hidesPeersDuring(Trouble other) {
    List<Claim> inside = found(each -> each.finding().isolated());
    TimeRange cut = inside.stream().map(Claim::time).reduce(TimeRange::and).orElse(null);
    if (cut == null
        || other.time.fromNanos() < time.fromNanos() - Grouping.NEAR_NANOS
        || other.time.toNanos() > time.toNanos() + RECURS_NANOS) {
      return false;
    }
    Instant recovery = cut.to().minusNanos(Grouping.NEAR_NANOS);
    List<Claim> witnesses = other.found(each -> each.from().isBefore(recovery));
    return witnesses.isEmpty()
        ? other.family() == Family.DELAY
        : records(inside).containsAll(records(witnesses));
  }

  /** Returns whether all that is known is that the member did not respond. */
  private boolean onlyMissed() {
    RecordedFinding found = best == null ? null : best.finding();
    return support() == Support.SYMPTOM || (found != null && found.hostSilent());
  }

  private List<Claim> found(Predicate<RecordedFinding> selected) {
    return claims.stream()
        .filter(each -> Stream.ofNullable(each.finding()).anyMatch(selected))
        .toList();
  }

  private static List<String> records(List<Claim> claims) {
    return claims.stream()
        .flatMap(each -> Stream.ofNullable(each.polled()))
        .map(Claim.Polled::record)
        .toList();
  }

  /** Returns whether a log states the cause or the exit, or a sidecar confirms that exit. */
  private boolean stated() {
    return (best != null
            && best.culprit()
                .filter(each -> each.confidence() == Confidence.HIGH || loggedExit(each))
                .isPresent())
        || (family() == Family.EXIT
            && !found(each -> each.finding().cause() == Cause.MEMBER_DOWN).isEmpty());
  }

  private static boolean loggedExit(Culprit culprit) {
    return culprit.evidence().stream()
        .anyMatch(each ->
            each.is(EventType.DIED, EventType.STARTED) && each.member().equals(culprit.member()));
  }

  /** Returns whether this trouble can account for harm or an election at a time. */
  private boolean disrupts(TimeRange when) {
    boolean acute = severe || when.fromNanos() - time.fromNanos() < LASTING_NANOS;
    return switch (family()) {
      case UNKNOWN -> !onlyTransfers() || empty();
      case DELAY, EXIT -> acute;
      // A database can stay nearly full long after its alarm, and that stops nothing.
      case STATE ->
          !polled()
              || claims.stream()
                  .filter(each -> cause(each) == Cause.ALARM)
                  .anyMatch(each -> each.time().gapNanos(when) <= Grouping.NEAR_NANOS);
      case NOTE -> false;
    };
  }

  /** Returns whether this trouble can be why its own member had some harm. */
  boolean canCause(Harm harm) {
    return harm.is(Harm.Kind.WRITES_REFUSED)
        ? key().equals(List.of(Cause.QUOTA))
        : disrupts(TimeRange.of(harm.from(), harm.to()));
  }

  /** Returns whether this trouble can account for harm to other members. */
  boolean mayHaveCaused(Harm harm) {
    // What a sidecar sees on a survivor during an outage is not its cause.
    if (harm.is(Harm.Kind.NO_QUORUM)) {
      return belongsTo(harm) || !polled();
    }
    // If m2's requests have failed for minutes for no known reason, m3's later ones are new.
    boolean unrelated =
        empty()
            && harm.is(Harm.Kind.FAILED_REQUESTS)
            && time.from().plusNanos(Grouping.NEAR_NANOS).isBefore(harm.from())
            && harms.stream()
                .allMatch(each -> each.is(harm.kind()) && !each.members().equals(harm.members()));
    return !unrelated && canCause(harm);
  }

  /** Returns whether this had begun at about the start of a time. */
  boolean began(TimeRange when) {
    return time.fromNanos() - when.fromNanos() <= Grouping.NEAR_NANOS;
  }

  /** Returns whether this already made requests fail when another episode of failures began. */
  boolean failsAlike(Harm harm) {
    return family() == Family.DELAY
        && harm.is(Harm.Kind.FAILED_REQUESTS)
        && harms.stream()
            .anyMatch(each -> each.is(harm.kind()) && each.overlaps(harm.from(), harm.from()));
  }

  /** Returns whether etcd's threads show why it stalled until about the end of a time. */
  boolean hasReasonUntil(TimeRange when) {
    return best != null
        && best.culprit()
            .map(Culprit::reason)
            .filter(each -> each.kind() != WaitReason.DISK)
            .isPresent()
        && time.to().plusSeconds(2).isAfter(when.to());
  }

  /** Returns whether this is a part of an outage, whichever member it is about. */
  boolean belongsTo(Harm outage) {
    if (outage.is(Harm.Kind.WRITES_REFUSED)) {
      return canCause(outage) || harms.stream().anyMatch(each -> each.is(outage.kind()));
    }
    TimeRange during = TimeRange.of(outage.from(), outage.to());
    return disrupts(during)
        && (outage.members().contains(member())
            || family() == Family.UNKNOWN
            || isolatedDuring(during)
            // In its own log, a survivor looks cut off.
            || ((support() == Support.SYMPTOM || cause() == Cause.NETWORK_PARTITION)
                && during.overlaps(time.fromNanos(), time.fromNanos())));
  }

  /**
   * Returns whether the member reached no quorum at a time, and only its own sidecar blames it.
   * Hosts without power are silent, so they are known to be down only when they boot, at the end of
   * the outage.
   */
  boolean isolatedDuring(TimeRange when) {
    List<Claim> blames = found(each -> each.finding().member().equals(member()));
    List<Claim> inside =
        found(each -> each.finding().isolated() && each.finding().member().equals(member()));
    // In its sidecar's next record, the finding may already have lost that evidence.
    return blames.stream()
            .filter(each ->
                inside.stream()
                    .anyMatch(own ->
                        own.time().overlaps(each.time().fromNanos(), each.time().fromNanos())))
            .anyMatch(each -> each.time().gapNanos(when) == 0)
        && blames.stream()
            .allMatch(each -> inside.stream().anyMatch(own -> sameSidecar(own, each)));
  }

  /** A finding keeps its start when it goes on in its sidecar's next record. */
  private static boolean sameSidecar(Claim one, Claim other) {
    return records(List.of(one)).equals(records(List.of(other)))
        || one.time().fromNanos() == other.time().fromNanos();
  }

  /**
   * Returns whether its member stayed down after an outage had ended. For example, m1 is down for
   * an hour, and m2 stalls for a minute of it. The outage is then m2's incident.
   */
  boolean outlasts(Harm outage) {
    return family() == Family.EXIT
        && outage.is(Harm.Kind.NO_QUORUM)
        && outage.ended()
        && claims.stream()
            .map(Claim::time)
            .filter(each -> each.from().isBefore(outage.to()))
            .anyMatch(each -> each.to().isAfter(outage.to().plus(MergedClaims.LINGER)));
  }

  /**
   * Returns when this ended, if requests clearly failed for longer than it can explain. A sidecar
   * sees the end of an alarm or an exit directly. For example, m1 is back after a crash, and its
   * requests keep timing out.
   */
  Optional<Instant> endBefore(Harm harm) {
    Cause cause = cause();
    Instant end = Collections.max(List.of(time.to(), harm.from()));
    return Optional.of(end)
        .filter(_ -> harm.is(Harm.Kind.FAILED_REQUESTS, Harm.Kind.WRITES_STALLED))
        .filter(_ -> cause != null && !cause.delays() && polled())
        .filter(_ -> claims.stream().noneMatch(Claim::lasts))
        .filter(_ -> !harm.to().isBefore(end.plus(Timeline.GAP)));
  }

  /** Takes over the claims and the harm of other trouble. */
  void add(Trouble other) {
    claims.addAll(other.claims);
    harms.addAll(other.harms);
    time = time.and(other.time);
    severe |= other.severe;
    best =
        best == null || (other.best != null && BY_EVIDENCE.compare(other.best, best) > 0)
            ? other.best
            : best;
    other.claims.clear();
  }

  void add(Harm harm) {
    harms.add(harm);
  }

  void add(Outage possible) {
    doubt = possible;
  }

  /** Returns whether this is known to be worse than a possible outage. */
  boolean critical() {
    return (claims.stream().anyMatch(each -> each.kind() == Incident.Kind.LEADERSHIP)
            && (support() != Support.NONE || polled()))
        || harms.stream().anyMatch(each -> each.kind().outage());
  }

  /**
   * Returns whether a delay is less important than an exit of the same member. For example, m2 is
   * slightly slow and then crashes, or it seems cut off while it starts again. The exit is the
   * cause.
   */
  private boolean isMinorBesideExit(Claim claim) {
    RecordedFinding found = claim.finding();
    return found != null
        && family(claim) == Family.DELAY
        && claims.stream()
            .filter(each -> family(each) == Family.EXIT)
            .filter(each ->
                found.finding().severity() != Severity.CRITICAL
                    || claim.time().fromNanos() - each.time().fromNanos() > Grouping.NEAR_NANOS)
            .flatMap(each -> each.culprit().stream())
            .anyMatch(each -> each.member().equals(found.finding().member()));
  }

  /** A disk that is only slow delays no packets, so a critical link beside it is the cause. */
  private boolean isMinorBesideLink(Claim claim) {
    RecordedFinding found = claim.finding();
    return found != null
        && found.finding().cause() == Cause.DISK_SLOW
        && found.finding().severity() != Severity.CRITICAL
        && found(each -> each.explains() && each.finding().cause().ofLink()).stream()
            .filter(each -> each.time().gapNanos(claim.time()) <= Grouping.NEAR_NANOS)
            .flatMap(each -> Stream.ofNullable(each.finding()))
            .anyMatch(each -> each.finding().severity() == Severity.CRITICAL);
  }

  /**
   * Returns whether a claim is a hang that was only inferred while the member's link lost packets.
   * For example, m1's acknowledgments are lost, which looks to m2 as if m1 could not write.
   */
  private boolean isRefuted(Claim claim) {
    RecordedFinding found = claim.finding();
    return found != null
        && found.finding().inferredHang()
        && found(each -> each.finding().cause() == Cause.NETWORK_LOSS).stream()
            .anyMatch(each -> each.time().gapNanos(claim.time()) <= Grouping.NEAR_NANOS);
  }

  /**
   * Returns whether a claim can be the cause of trouble that goes on. One that has ended stays the
   * cause while the open findings show only symptoms. For example, m1's disk is so slow that m1
   * stops serving its metrics, and only "not serving clients" is left.
   */
  private boolean isCurrent(Claim claim, List<Claim> open) {
    return open.isEmpty()
        || claim.lasts()
        || open.stream().anyMatch(each -> isLoopBehind(claim, each))
        || (claim.finding() != null
            && support(claim).atLeast(Support.RULE)
            && slowsDown(cause(claim))
            && open.stream().allMatch(this::hidesCause)
            && open.stream()
                .anyMatch(each -> each.time().gapNanos(claim.time()) <= Grouping.NEAR_NANOS));
  }

  /** Returns whether a log shows the restart loop of a member that a sidecar only misses. */
  private static boolean isLoopBehind(Claim logged, Claim open) {
    RecordedFinding found = open.finding();
    return found != null
        && found.absent()
        && logged.time().gapNanos(open.time()) <= Grouping.NEAR_NANOS
        && logged
            .culprit()
            .filter(each -> each.failedStarts() > 0)
            .filter(each -> each.member().equals(found.finding().member()))
            .isPresent();
  }

  /**
   * Returns whether a cause can go on unseen behind its symptoms. A cut, an exit or an alarm
   * cannot, because its end is seen directly.
   */
  private static boolean slowsDown(@Nullable Cause cause) {
    return cause != null && cause.delays() && cause != Cause.NETWORK_PARTITION;
  }

  private boolean hidesCause(Claim claim) {
    RecordedFinding found = Objects.requireNonNull(claim.finding());
    return isRefuted(claim) || found.onlySymptom();
  }

  /**
   * Returns the members that were already missing when this incident's outage began. For example,
   * m3 is down when m1's disk hangs. The list is empty for a lost quorum, whose harm names them.
   */
  private List<String> alreadyOut(List<Trouble> all) {
    List<Harm> outages = harms.stream().filter(each -> each.kind().outage()).toList();
    if (outages.isEmpty()
        || outages.stream()
            .anyMatch(each -> each.is(Harm.Kind.NO_QUORUM, Harm.Kind.WRITES_REFUSED))) {
      return List.of();
    }
    return all.stream()
        .filter(other -> outages.stream().allMatch(other::wasOutBefore))
        .map(Trouble::member)
        .filter(other -> !other.equals(member()))
        .distinct()
        .sorted()
        .toList();
  }

  private boolean wasOutBefore(Harm outage) {
    return harms.stream()
        .filter(each -> each.is(Harm.Kind.MEMBER_OUT) && each.members().contains(member()))
        .anyMatch(out ->
            out.from().plus(Timeline.GAP).isBefore(outage.from())
                && out.to().isAfter(outage.from()));
  }

  /**
   * Returns the incident, with the best-supported cause first.
   *
   * @param all every trouble of the assessment
   */
  Incident incident(List<Trouble> all, MergedClaims.End end) {
    List<String> missing =
        harms.stream()
            .filter(each -> each.is(Harm.Kind.NO_QUORUM))
            .flatMap(each -> each.members().stream())
            .toList();
    Predicate<Claim> secondary = each -> !missing.isEmpty() && isMinorBesideExit(each);
    List<Claim> open = claims.stream().filter(Claim::lasts).toList();
    List<Claim> ranked =
        claims.stream()
            .filter(
                each -> each.lasts() || !secondary.test(each) || support(each) != Support.SYMPTOM)
            .sorted(
                Comparator.comparing((Claim each) -> isCurrent(each, open))
                    .thenComparing(each ->
                        each.culprit()
                            .filter(blamed -> missing.contains(blamed.member()))
                            .isPresent())
                    .thenComparing(each ->
                        !secondary.test(each) && !isRefuted(each) && !isMinorBesideLink(each))
                    .thenComparing(BY_EVIDENCE)
                    .reversed())
            .toList();
    return new MergedClaims(ranked, harms, time, end).incident(restart, doubt, alreadyOut(all));
  }
}
