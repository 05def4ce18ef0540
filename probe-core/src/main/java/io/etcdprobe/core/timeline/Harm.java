package io.etcdprobe.core.timeline;

import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.core.common.json.MaybeUnknown;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.limit.Ranked;
import io.etcdprobe.core.common.text.WordList;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An episode in which clients lost something, whatever the cause.
 *
 * @param kind what was lost
 * @param members the members through which it was lost, or without which there was no quorum
 * @param from when it began, in UTC
 * @param to when it was last seen, in UTC
 * @param ended whether a source saw it end
 * @param gapNanos how much of the time had no harm, because it sums up several episodes whose times
 *     were dropped; 0 for a single episode
 */
public record Harm(
    Kind kind,
    List<String> members,
    Instant from,
    Instant to,
    boolean ended,
    @MaybeUnknown long gapNanos) {

  /** What clients can lose, from the mildest to the worst. */
  public enum Kind implements Keyed, Ranked<Kind> {
    /** Requests were delayed. */
    SLOW_REQUESTS(0, "Slow requests"),
    /** Requests failed or timed out. */
    FAILED_REQUESTS(1, "Failed requests"),
    /** A member did not serve its clients. */
    MEMBER_OUT(2, "Member unavailable"),
    /** At least one member lost its leader. */
    LEADER_LOST(3, "Leader lost"),
    /** No write was committed for several seconds. */
    WRITES_STALLED(4, "Writes stalled"),
    /** No member had a leader. */
    NO_LEADER(5, "No leader"),
    /** An alarm made etcd refuse writes. */
    WRITES_REFUSED(6, "Writes refused"),
    /** Too few members were left to commit a write. */
    NO_QUORUM(7, "No quorum");

    private final int rank;
    private final String title;

    Kind(int rank, String title) {
      this.rank = rank;
      this.title = title;
    }

    @Override
    public int rank() {
      return rank;
    }

    /** Returns the words that begin a headline. */
    public String title() {
      return title;
    }

    /** Returns whether no client could write. */
    public boolean outage() {
      return switch (this) {
        case WRITES_STALLED, NO_LEADER, WRITES_REFUSED, NO_QUORUM -> true;
        case SLOW_REQUESTS, FAILED_REQUESTS, MEMBER_OUT, LEADER_LOST -> false;
      };
    }
  }

  /** Copies and sorts the members. */
  public Harm {
    members = members.stream().distinct().sorted().toList();
  }

  /** Creates a single episode. */
  public Harm(Kind kind, List<String> members, Instant from, Instant to, boolean ended) {
    this(kind, members, from, to, ended, 0);
  }

  /** Creates an episode that has ended. */
  public Harm(Kind kind, List<String> members, Instant from, Instant to) {
    this(kind, members, from, to, true);
  }

  Harm as(Kind other) {
    return new Harm(other, members, from, to, ended, gapNanos);
  }

  /** Returns the part after a time, which must be before its end. */
  public Harm since(Instant start) {
    if (!start.isAfter(from)) {
      return this;
    }
    long gaps = Math.round((1 - share()) * nanos(Duration.between(start, to)));
    return new Harm(kind, members, start, to, ended, gaps);
  }

  /** Returns the part before a time, which must not be before its start. */
  public Harm until(Instant end) {
    long gaps = Math.round((1 - share()) * nanos(Duration.between(from, end)));
    return new Harm(kind, members, from, end, true, gaps);
  }

  /** Returns the fraction of its length that had harm. */
  private double share() {
    return gapNanos == 0 ? 1 : Math.clamp(1 - gapNanos / nanos(length()), 0, 1);
  }

  /** Unlike {@link Duration#toNanos}, it cannot overflow on the times of a damaged history. */
  private static double nanos(Duration time) {
    return time.toSeconds() * 1e9 + time.toNanosPart();
  }

  /** Returns whether the kind is one of the given ones. */
  public boolean is(Kind... kinds) {
    return List.of(kinds).contains(kind);
  }

  /** Returns whether the episode has a moment in common with a time range. */
  public boolean overlaps(Instant start, Instant end) {
    return !from.isAfter(end) && !to.isBefore(start);
  }

  /**
   * Returns the time that at least one of the episodes covers. Sums of episodes are taken to have
   * the same gaps where they overlap, because slow requests tend to affect all members at once.
   */
  public static Duration total(Stream<Harm> all) {
    Deque<Harm> later = new ArrayDeque<>(all.sorted(Comparator.comparing(Harm::from)).toList());
    Queue<Harm> begun = new PriorityQueue<>(Comparator.comparingDouble(Harm::share).reversed());
    Duration sum = Duration.ZERO;
    Instant counted = Instant.MIN;
    while (!later.isEmpty() || !begun.isEmpty()) {
      Harm top = begun.peek();
      if (top == null || (!later.isEmpty() && !later.getFirst().from.isAfter(counted))) {
        counted = Collections.max(List.of(counted, later.getFirst().from));
        begun.add(later.removeFirst());
      } else if (!top.to.isAfter(counted)) {
        begun.remove();
      } else {
        Instant end =
            later.isEmpty() ? top.to : Collections.min(List.of(top.to, later.getFirst().from));
        Duration part = Duration.between(counted, end);
        sum =
            sum.plus(
                top.gapNanos == 0 ? part : Duration.ofNanos(Math.round(top.share() * nanos(part))));
        counted = end;
      }
    }
    return sum;
  }

  /** Returns the worst kind of harm, and the longest of that kind. */
  public static Optional<Harm> worst(Stream<Harm> all) {
    return all.max(Ranked.by(Harm::kind).thenComparing(Harm::length));
  }

  /**
   * Returns a phrase such as {@code No quorum for 11m (m2 and m3 missing)}. Only an outage has a
   * length.
   */
  public String text() {
    return text(null);
  }

  /**
   * Returns the same, with the longest possible length instead of the proven one if it is given.
   */
  public String text(@Nullable Duration atMost) {
    String proven =
        kind.outage() && length().toSeconds() > 0 ? " for " + LatencyText.span(length()) : "";
    return kind.title
        + (atMost == null ? proven : " for up to " + LatencyText.span(atMost))
        + (kind == Kind.NO_QUORUM && !members.isEmpty()
            ? " (" + WordList.of(members) + " missing)"
            : "");
  }

  /** Returns the time from the beginning to the end. */
  public Duration length() {
    return Duration.between(from, to);
  }
}
