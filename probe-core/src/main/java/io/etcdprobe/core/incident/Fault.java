package io.etcdprobe.core.incident;

import static io.etcdprobe.core.incident.Sign.NEAR_NANOS;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Nature;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.timeline.Harm;
import io.etcdprobe.core.timeline.Restart;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One episode on one member, which is a candidate for {@link Blame}. It collects its own signs and
 * what is blamed on it. Without a sign, it stands for harm whose cause is unknown. Not thread-safe.
 */
final class Fault {

  /** The same fault recurs if it comes back within this time. */
  static final long RECURS_NANOS = Duration.ofSeconds(60).toNanos();

  private final List<Sign> signs = new ArrayList<>();
  private final List<Harm> harms = new ArrayList<>();
  private @Nullable Sign best;
  private TimeRange time;
  private boolean severe;
  private boolean polled;

  Fault(TimeRange time) {
    this.time = time;
  }

  Fault(Sign sign) {
    this(sign.time());
    add(sign);
  }

  /** Joins the faults that continue each other, and returns them oldest first. */
  static List<Fault> chain(Stream<Fault> faults, List<TimeRange> outages) {
    List<Fault> all = new ArrayList<>();
    Map<List<Object>, Fault> latest = new HashMap<>();
    Map<String, Fault> unexplained = new HashMap<>();
    for (Fault next :
        faults.sorted(Comparator.comparingLong(each -> each.time.fromNanos())).toList()) {
      List<Object> key = next.key();
      Fault joined =
          Optional.ofNullable(latest.get(key))
              .filter(earlier -> earlier.continuesWith(next, outages))
              // Without a reason, a member that is late and one that is away look alike.
              .or(() ->
                  Optional.ofNullable(unexplained.get(next.member()))
                      .filter(earlier -> next.lacksReason() && earlier.lacksReason())
                      .filter(earlier -> next.polled || earlier.polled)
                      .filter(earlier -> earlier.time.gapNanos(next.time) <= NEAR_NANOS))
              .orElse(next);
      if (joined == next) {
        all.add(next);
      } else {
        next.signs.forEach(joined::add);
      }
      latest.put(key, joined);
      if (joined.lacksReason()) {
        unexplained.put(joined.member(), joined);
      }
    }
    return all;
  }

  private boolean lacksReason() {
    return best != null && !best.note() && best.lacksReason();
  }

  /** Returns what two faults must have in common for one to continue the other. */
  private List<Object> key() {
    Cause cause = best == null ? null : best.cause();
    if (cause == null || best == null) {
      return List.of();
    }
    if (best.note()) {
      return List.of(member());
    }
    Nature nature = nature();
    boolean state =
        nature == Nature.RISK || nature == Nature.SPARE_LINK || nature == Nature.BARRIER;
    return List.of(
        cause.ofCluster() ? Finding.CLUSTER : member(),
        state
            ? cause
            : nature.delays() ? Nature.SLOWNESS : nature == Nature.UNREADY ? Nature.EXIT : nature);
  }

  private boolean continuesWith(Fault next, List<TimeRange> outages) {
    boolean logged = !polled && !next.polled;
    boolean near = time.gapNanos(next.time) <= NEAR_NANOS;
    if (basis() == Basis.NONE) {
      // The log scorer has already decided which of its lines belong together.
      return near && !logged;
    }
    if (near && (nature() == next.nature() || !nature().delays() || acuteAt(next.time))) {
      return true;
    }
    // A supervisor waits longer and longer before it starts a member again.
    boolean restarts =
        next.has(each -> each.claim().has(EventType.DIED)) || (logged && nature() == Nature.EXIT);
    long recurs = restarts ? Restart.BACKOFF.toNanos() : RECURS_NANOS;
    return isNear(outages) == next.isNear(outages)
        && reasons()
            .anyMatch(own ->
                own.time().gapNanos(next.time) <= recurs
                    && next.reasons().anyMatch(other -> alike(own, other, logged)));
  }

  /** A log shows any wait of etcd as a slow fsync, and one round of a loop may lack its error. */
  private static boolean alike(Sign one, Sign other, boolean logged) {
    if (one.nature() == Nature.EXIT && logged) {
      return one.cause() == other.cause()
          || Stream.of(one.cause(), other.cause())
              .anyMatch(each -> each != null && each.onlyAbsence());
    }
    return one.nature() == other.nature()
        || (!one.polled() && one.nature() == Nature.DISK && other.basis() == Basis.MEASURED)
        || (!other.polled() && other.nature() == Nature.DISK && one.basis() == Basis.MEASURED);
  }

  /** Returns the signs that can be the cause: not its symptoms, and nothing that is too small. */
  private Stream<Sign> reasons() {
    return own().filter(each -> each.nature().symptom() == nature().symptom() && !outweighed(each));
  }

  private Stream<Sign> own() {
    return signs.stream().filter(each -> best != null && each.isAbout(best.member()));
  }

  private boolean isNear(List<TimeRange> times) {
    return times.stream().anyMatch(each -> each.gapNanos(time) <= NEAR_NANOS);
  }

  /** Adds one of its own signs, or an effect. An effect never has the better basis. */
  void add(Sign sign) {
    signs.add(sign);
    time = time.and(sign.time());
    severe |= sign.severe();
    polled |= sign.polled();
    boolean own = best == null || sign.isAbout(best.member()) || sign.nature() == nature();
    if (own && (best == null || Sign.BY_EVIDENCE.compare(sign, best) > 0)) {
      best = sign;
    }
  }

  void add(Harm harm) {
    harms.add(harm);
  }

  /** Returns the signs, with the one that gives the cause first. */
  List<Sign> ranked() {
    List<Sign> open = signs.stream().filter(Sign::open).toList();
    record Rank(Sign sign, boolean own, boolean current, boolean largeEnough) {}
    return signs.stream()
        .map(each ->
            new Rank(each, each.isAbout(member()), isCurrent(each, open), !outweighed(each)))
        .sorted(
            Comparator.comparing(Rank::current)
                .thenComparing(each -> each.own || each.sign.nature() == nature())
                .thenComparing(Rank::largeEnough)
                .thenComparing(Rank::sign, Sign.BY_EVIDENCE)
                .reversed())
        .map(Rank::sign)
        .toList();
  }

  /** Returns the sign that gives the cause, and the other reasons that rules found beside it. */
  Stream<Sign> blamed() {
    List<Sign> ranked = ranked();
    return Stream.concat(
        ranked.stream().limit(1),
        ranked.stream()
            .skip(1)
            .filter(each -> each.isAbout(member()) && each.polled() && !each.note())
            .filter(each -> each.basis().atLeast(Basis.INDIRECT) && !each.nature().symptom())
            .filter(each -> ranked.stream().noneMatch(other -> other.overrules(each))));
  }

  /** A reason that has ended stays the cause only while nothing but its symptoms goes on. */
  private static boolean isCurrent(Sign sign, List<Sign> open) {
    if (open.isEmpty() || sign.open()) {
      return true;
    }
    Predicate<Sign> hides =
        sign.nature() == Nature.EXIT
            ? each -> each.nature() == Nature.EXIT || each.nature() == Nature.UNREADY
            : each -> each.nature().symptom() || each.basis() == Basis.INDIRECT;
    boolean reason =
        sign.nature() == Nature.EXIT
            ? !sign.polled() && sign.certain()
            : sign.nature().mayHide() && sign.basis().atLeast(Basis.ONE_SIDED);
    return reason
        && open.stream().filter(each -> !each.ofCluster()).allMatch(hides)
        && open.stream().anyMatch(each -> each.isNear(sign.time()));
  }

  /** Returns whether a critical fault at the same time is more than a sign can account for. */
  private boolean outweighed(Sign sign) {
    return !sign.severe()
        && own()
            .filter(each -> each.basis().atLeast(Basis.ONE_SIDED) && each.severe())
            .anyMatch(each -> each.isNear(sign.time()) && !sign.canLookLike(each));
  }

  /** Returns whether it can disturb etcd at a time. Something mild that has lasted cannot. */
  boolean acuteAt(TimeRange when) {
    if (best != null && best.note()) {
      return false;
    }
    return switch (nature()) {
      case OUTAGE -> signs.isEmpty() || has(each -> !each.claim().isTransfer());
      case SPACE, SPARE_LINK, RISK, BARRIER, NO_CONTACT ->
          !polled || has(each -> each.isNear(when) && each.claim().hasOutage());
      default -> severe || when.fromNanos() - time.fromNanos() < Incident.CHRONIC.toNanos();
    };
  }

  Optional<Sign> best() {
    return Optional.ofNullable(best);
  }

  /** Returns the member that is blamed, or else {@code cluster}. */
  String member() {
    return best == null ? Finding.CLUSTER : best.member();
  }

  Nature nature() {
    return best == null ? Nature.OUTAGE : best.nature();
  }

  Basis basis() {
    return best == null ? Basis.NONE : best.basis();
  }

  TimeRange time() {
    return time;
  }

  List<Sign> signs() {
    return Collections.unmodifiableList(signs);
  }

  List<Harm> harms() {
    return Collections.unmodifiableList(harms);
  }

  /** Returns whether any of its signs was measured, and is not from a log. */
  boolean polled() {
    return polled;
  }

  /** Returns whether it can fail requests by itself. */
  boolean large() {
    return severe || !nature().mayHide() || has(each -> each.claim().stalled());
  }

  boolean open() {
    return has(Sign::open);
  }

  boolean has(Predicate<Sign> selected) {
    return signs.stream().anyMatch(selected);
  }
}
