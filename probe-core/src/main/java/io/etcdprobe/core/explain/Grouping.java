package io.etcdprobe.core.explain;

import io.etcdprobe.core.common.limit.Ranked;
import io.etcdprobe.core.explain.event.TimeRange;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.timeline.Harm;
import io.etcdprobe.core.timeline.Outage;
import io.etcdprobe.core.timeline.Timeline;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides which claims and which harm are one incident. Claims about different members stay apart,
 * so that long trouble on one does not hide another's, unless they lost the quorum together.
 */
final class Grouping {

  /** How far the times of one event differ between sources. */
  static final long NEAR_NANOS = Duration.ofSeconds(10).toNanos();

  private final List<Trouble> troubles = new ArrayList<>();

  Grouping(List<Claim> claims, List<Harm> harms) {
    List<TimeRange> outages =
        harms.stream()
            .filter(each -> each.is(Harm.Kind.NO_QUORUM) && each.members().size() > 1)
            .map(each -> TimeRange.of(each.from(), each.to()))
            .toList();
    Map<List<Object>, Trouble> latest = new HashMap<>();
    for (Claim claim :
        claims.stream()
            .sorted(Comparator.comparingLong(each -> each.time().fromNanos()))
            .toList()) {
      Trouble next = new Trouble(claim);
      Trouble earlier = latest.get(next.key());
      if (earlier != null
          && earlier.continuesWith(earlier.decisive(claim, claims))
          && !apart(earlier, next, outages)) {
        earlier.add(next);
      } else {
        troubles.add(next);
        latest.put(next.key(), next);
      }
    }
    List<Trouble> polled = troubles.stream().filter(Trouble::polled).toList();
    for (Trouble weak : troubles.stream().sorted(Trouble.WEAKEST_FIRST).toList()) {
      // Two troubles from logs are not merged, because the log scorer has already compared them.
      List<Trouble> better =
          (weak.polled() ? troubles : polled)
              .stream()
                  .filter(other -> other.time().gapNanos(weak.time()) <= NEAR_NANOS)
                  .filter(other -> !other.equals(weak) && !other.empty() && other.accountsFor(weak))
                  .toList();
      closest(weak.time(), better.stream().filter(weak::replacedLeaderOf))
          .or(() -> closest(weak.time(), better.stream()))
          .ifPresent(best -> merge(best, weak));
    }
    troubles.removeIf(Trouble::onlyTransfers);
  }

  /** One member's trouble before or after an outage of several is not a part of that outage. */
  private static boolean apart(Trouble earlier, Trouble next, List<TimeRange> outages) {
    return earlier.time().gapNanos(next.time()) > NEAR_NANOS
        && during(outages, earlier) != during(outages, next);
  }

  private static boolean during(List<TimeRange> outages, Trouble trouble) {
    return outages.stream().anyMatch(each -> each.gapNanos(trouble.time()) <= NEAR_NANOS);
  }

  List<Trouble> troubles() {
    return troubles;
  }

  private void merge(Trouble into, Trouble other) {
    into.add(other);
    troubles.remove(other);
  }

  /**
   * Returns the trouble that shares most of a time. Of equal ones, that with a measured reason
   * wins, because it says what to do, and then the one that began closest.
   */
  private static Optional<Trouble> closest(TimeRange time, Stream<Trouble> candidates) {
    return candidates
        .filter(each -> each.time().gapNanos(time) <= NEAR_NANOS)
        .min(
            Comparator.comparingDouble((Trouble each) ->
                    Math.max(0, each.time().fromNanos() - NEAR_NANOS - (double) time.fromNanos())
                        + Math.max(0, (double) time.toNanos() - NEAR_NANOS - each.time().toNanos()))
                .thenComparing(each -> each.member().equals(Finding.CLUSTER))
                .thenComparing(each -> !each.hasReasonUntil(time))
                .thenComparingDouble(
                    each -> Math.abs((double) each.time().fromNanos() - time.fromNanos())));
  }

  /**
   * Adds each episode of harm to the trouble that explains it. An outage that none explains becomes
   * an incident of its own.
   */
  void add(List<Harm> harms) {
    for (Harm harm :
        harms.stream()
            .sorted(Ranked.by(Harm::kind).reversed().thenComparing(Harm::from))
            .toList()) {
      TimeRange time = TimeRange.of(harm.from(), harm.to());
      List<Trouble> near =
          troubles.stream()
              .filter(each -> each.time().gapNanos(time) <= NEAR_NANOS && !each.outlasts(harm))
              .toList();
      // Requests that keep failing continue their trouble, whose findings may have ended.
      Optional<Trouble> failing =
          troubles.stream().filter(each -> each.failsAlike(harm)).findFirst();
      List<Trouble> blamed =
          near.stream()
              .filter(each -> harm.members().contains(each.member()) && each.canCause(harm))
              // Harm that began much earlier may be due to another member.
              .filter(each -> harm.is(Harm.Kind.MEMBER_OUT) || each.began(time))
              .toList();
      Optional<Trouble> own = closest(time, blamed.stream());
      if (own.isEmpty() && !harm.is(Harm.Kind.MEMBER_OUT)) {
        List<Trouble> possible = near.stream().filter(each -> each.mayHaveCaused(harm)).toList();
        Stream<Trouble> earlier =
            possible.stream()
                .filter(each -> harm.is(Harm.Kind.FAILED_REQUESTS) && each.began(time));
        own = failing.or(() -> closest(time, earlier)).or(() -> closest(time, possible.stream()));
      }
      if (own.isEmpty() && standsAlone(harm)) {
        own = Optional.of(begin(time));
      }
      Instant end = own.flatMap(trouble -> trouble.endBefore(harm)).orElse(null);
      if (end != null) {
        if (end.isAfter(harm.from())) {
          own.orElseThrow().add(harm.until(end));
        }
        addRest(harm.since(end), own.orElseThrow());
        continue;
      }
      own.ifPresent(trouble -> {
        trouble.add(harm);
        if (harm.is(Harm.Kind.NO_QUORUM, Harm.Kind.WRITES_REFUSED)) {
          near.stream()
              .filter(each -> !each.equals(trouble) && each.belongsTo(harm))
              .forEach(each -> merge(trouble, each));
        }
      });
    }
  }

  /** Adds failures that outlast their first cause to the next cause, or else to a new incident. */
  private void addRest(Harm rest, Trouble first) {
    TimeRange time = TimeRange.of(rest.from(), rest.to());
    Stream<Trouble> possible =
        troubles.stream()
            .filter(each -> !each.equals(first) && each.endBefore(rest).isEmpty())
            .filter(each -> each.time().gapNanos(time) == 0 && each.mayHaveCaused(rest));
    closest(time, possible).orElseGet(() -> begin(time)).add(rest);
  }

  private Trouble begin(TimeRange time) {
    troubles.add(new Trouble(time));
    return troubles.getLast();
  }

  /** A few slow or failed requests are normal, and a rule would have reported more. */
  private static boolean standsAlone(Harm harm) {
    return harm.kind().outage()
        || (harm.is(Harm.Kind.FAILED_REQUESTS)
            && Harm.total(Stream.of(harm)).compareTo(Timeline.GAP) >= 0);
  }

  /**
   * Adds a possible outage. It joins a critical incident at that time, or the cut that hides the
   * quorum from us. Otherwise it is an incident of its own.
   */
  void add(Outage doubt) {
    TimeRange time = TimeRange.of(doubt.from(), doubt.to());
    Trouble own =
        closest(
                time,
                troubles.stream().filter(each -> each.critical() || each.isolatedDuring(time)))
            .orElseGet(() -> begin(time));
    own.add(doubt);
  }
}
