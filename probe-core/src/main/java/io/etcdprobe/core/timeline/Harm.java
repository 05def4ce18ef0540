package io.etcdprobe.core.timeline;

import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.limit.Ranked;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.text.WordList;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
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
 */
public record Harm(Kind kind, List<String> members, Instant from, Instant to, boolean ended) {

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

    /** Returns the mildest status that a result with this harm can have. */
    public Status least() {
      return outage() ? Status.CRITICAL : Status.WARNING;
    }
  }

  /** Copies and sorts the members. */
  public Harm {
    members = members.stream().distinct().sorted().toList();
  }

  /** Creates an episode that has ended. */
  public Harm(Kind kind, List<String> members, Instant from, Instant to) {
    this(kind, members, from, to, true);
  }

  Harm as(Kind other) {
    return new Harm(other, members, from, to, ended);
  }

  /** Returns whether the kind is one of the given ones. */
  public boolean is(Kind... kinds) {
    return List.of(kinds).contains(kind);
  }

  /** Returns whether the episode has a moment in common with a time range. */
  public boolean overlaps(Instant start, Instant end) {
    return !from.isAfter(end) && !to.isBefore(start);
  }

  /** Returns the time that at least one of the episodes covers. */
  public static Duration total(Stream<Harm> all) {
    Duration sum = Duration.ZERO;
    Instant counted = Instant.MIN;
    for (Harm each : all.sorted(Comparator.comparing(Harm::from)).toList()) {
      if (each.to.isAfter(counted)) {
        sum = sum.plus(Duration.between(each.from.isAfter(counted) ? each.from : counted, each.to));
        counted = each.to;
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
