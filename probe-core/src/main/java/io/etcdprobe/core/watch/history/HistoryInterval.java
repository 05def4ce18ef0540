package io.etcdprobe.core.watch.history;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.etcdprobe.core.common.json.MaybeUnknown;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Up to five minutes in which a sidecar watched the cluster. Time outside all intervals is a gap,
 * about which nothing is known.
 *
 * @param from the start, in UTC
 * @param to the end, in UTC
 * @param clusterId the cluster ID in lowercase hexadecimal
 * @param members the WAL fdatasync calls of each member that made any, by name
 * @param probe the disk probe's fdatasync calls; null if it made none
 * @param transfers the leader changes that were found to be requested with move-leader
 * @param tested for how long test writes were sent, in nanoseconds
 * @param database the largest database at its end; null if unknown
 * @param pauses the pauses of each member that had any, by name
 */
public record HistoryInterval(
    Instant from,
    Instant to,
    @MaybeUnknown String clusterId,
    Map<String, Fsyncs> members,
    @Nullable Fsyncs probe,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<LeaderChange> transfers,
    Duration tested,
    @Nullable Database database,
    @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, PauseCount> pauses) {

  /**
   * The size of a database.
   *
   * @param bytes the size of its file, in bytes
   * @param quotaBytes its quota, in bytes
   */
  public record Database(long bytes, long quotaBytes) {}

  /** Intervals end at multiples of this time, so each lies within one column of the heat map. */
  public static final Duration LENGTH = Duration.ofMinutes(5);

  /**
   * Copies the collections.
   *
   * @throws IllegalArgumentException if the interval is negative or too long
   */
  public HistoryInterval {
    members = Map.copyOf(members);
    transfers = List.copyOf(transfers);
    pauses = Map.copyOf(pauses);
    if (to.isBefore(from) || Duration.between(from, to).compareTo(LENGTH) > 0) {
      throw new IllegalArgumentException("an interval lasts from " + from + " to " + to);
    }
  }

  /** Creates an interval without a leadership transfer. */
  public HistoryInterval(
      Instant from,
      Instant to,
      String clusterId,
      Map<String, Fsyncs> members,
      @Nullable Fsyncs probe) {
    this(from, to, clusterId, members, probe, List.of(), Duration.ZERO, null, Map.of());
  }

  /** Returns the time from the start to the end. */
  public Duration length() {
    return Duration.between(from, to);
  }

  boolean hasCounts() {
    return Stream.concat(members.values().stream(), Stream.ofNullable(probe))
        .anyMatch(Fsyncs::hasSpareCounts);
  }

  /** Returns a smaller copy without the histograms that only the last day's heat map needs. */
  public HistoryInterval withoutCounts() {
    Map<String, Fsyncs> totals = new HashMap<>(members);
    totals.replaceAll((_, fsyncs) -> fsyncs.withoutCounts());
    return new HistoryInterval(
        from,
        to,
        clusterId,
        totals,
        probe == null ? null : probe.withoutCounts(),
        transfers,
        tested,
        database,
        pauses);
  }
}
