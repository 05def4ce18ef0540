package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.watch.fact.Divergence;
import io.etcdprobe.core.watch.fact.RaisedAlarms;
import io.etcdprobe.core.watch.member.Alarm;
import io.etcdprobe.core.watch.member.DataHash;
import io.etcdprobe.core.watch.member.ReadError;
import io.etcdprobe.core.watch.member.ReadResult;
import io.etcdprobe.core.watch.member.RevisionRead;
import io.etcdprobe.core.watch.member.StatusReading;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.DataComparison;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import io.etcdprobe.watch.live.timer.SleepClock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Takes the readings of a {@link DataComparison}. Use it from one thread.
 *
 * <p>The regular reads of two members are seconds apart, so on a busy cluster they miss a small
 * difference of revisions. A series of reads without pauses shows it. A hash is expensive, so it is
 * requested only during a CORRUPT alarm, after a difference was found, or for can-stop.
 */
final class DataSampler implements AutoCloseable {

  private static final long ROUTINE_NANOS = 600 * Lookback.SECOND;
  private static final long ON_DEMAND_NANOS = 60 * Lookback.SECOND;

  /**
   * A member commits nothing to its database while it computes a hash, about 40ms for 100 MB of
   * large values. So a larger database is hashed only if the CORRUPT alarm blocks writes anyway.
   */
  private static final long LARGEST_HASHED_BYTES = 128_000_000;

  private final SleepClock clock;
  private final String key;
  private final BackgroundRequest<List<RevisionRead>> revisions;

  /** The members in the latest series of reads. */
  private Set<String> visited = Set.of();

  /** The hashes that are being computed, by member ID. They count once all have ended. */
  private final Map<String, BackgroundRequest<DataHash>> pending = new HashMap<>();

  private final Map<String, DataHash> hashes = new HashMap<>();

  /** The members whose hash was requested last, including those whose request failed. */
  private final Set<String> hashed = new HashSet<>();

  private long hashedAt;

  /**
   * @param key that the reads ask for; it need not exist
   */
  DataSampler(SleepClock clock, String key) {
    this.clock = clock;
    this.key = key;
    this.revisions = new BackgroundRequest<>(clock);
  }

  /** Returns the latest readings. */
  DataComparison latest() {
    if (hashing() && pending.values().stream().noneMatch(BackgroundRequest::running)) {
      hashes.clear();
      pending.forEach(
          (id, request) -> Stream.ofNullable(request.answer()).forEach(it -> hashes.put(id, it)));
      pending.clear();
    }
    if (!hashing() && clock.nanoTime() - hashedAt > 2 * ROUTINE_NANOS) {
      hashes.clear();
    }
    return new DataComparison(Objects.requireNonNullElse(revisions.answer(), List.of()), hashes);
  }

  /** Returns whether hashes were requested that {@link #latest} has not returned yet. */
  boolean hashing() {
    return !pending.isEmpty();
  }

  /** Returns whether a request is under way. */
  boolean busy() {
    return hashing() || revisions.running();
  }

  /**
   * Starts the requests that are due.
   *
   * @param sources of the members that responded to their latest linearizable read, by member ID
   * @param suspected whether the readings so far show a difference
   * @param onDemand whether somebody asks whether a member may be stopped
   */
  void refresh(
      ClusterWindow window,
      Map<String, MemberSource> sources,
      boolean suspected,
      boolean onDemand) {
    if (sources.size() < 2) {
      return;
    }
    long every = onDemand ? ON_DEMAND_NANOS : ROUTINE_NANOS;
    if (!revisions.running()) {
      // A member that joins or returns may bring other data.
      boolean now = suspected || !visited.containsAll(sources.keySet());
      visited = Set.copyOf(sources.keySet());
      revisions.refresh(now ? 0 : every, every, () -> readInTurn(sources));
    }
    if (hashing()) {
      return;
    }
    for (MemberWindow member : window.members()) {
      if (hashed.contains(member.id()) && sources.containsKey(member.id()) && restarted(member)) {
        hashed.remove(member.id());
        hashes.remove(member.id());
      }
    }
    boolean complete = hashes.keySet().containsAll(sources.keySet());
    boolean due =
        !hashed.containsAll(sources.keySet())
            || clock.nanoTime() - hashedAt >= (complete ? every : ON_DEMAND_NANOS);
    if (due && (corrupt(window) || ((suspected || onDemand) && small(window)))) {
      hash(window, sources);
    }
  }

  /** Visits all members twice, so that each one is read between two reads of each other one. */
  private ReadResult<List<RevisionRead>> readInTurn(Map<String, MemberSource> sources) {
    long start = clock.nanoTime();
    List<RevisionRead> reads = new ArrayList<>();
    for (int round = 0; round < 2; round++) {
      sources.forEach((id, source) ->
          Stream.ofNullable(source.linearizableRead(key).answer())
              .forEach(revision -> reads.add(new RevisionRead(id, revision))));
    }
    return ReadResult.answered(start, clock.nanoTime(), List.copyOf(reads));
  }

  /** Returns whether its port was closed since it was hashed, so that its data may be new. */
  private boolean restarted(MemberWindow member) {
    return member.raft().stream()
        .filter(result -> result.startNanos() - hashedAt > 0)
        .map(ReadResult::error)
        .anyMatch(error -> error != null && error.kind() == ReadError.Kind.REFUSED);
  }

  /**
   * Hashes the same revision on all members. A member whose revision is an outlier does not choose
   * it, because the others may differ only after that revision.
   */
  private void hash(ClusterWindow window, Map<String, MemberSource> sources) {
    Map<Long, Long> lowestByDifferences = new TreeMap<>();
    for (MemberWindow member : window.members()) {
      Long own = Lookback.last(member.canary().linearizable());
      if (own != null && sources.containsKey(member.id())) {
        long differences =
            window.members().stream()
                .filter(other -> !other.is(member) && Divergence.byRevision(member, other, window))
                .count();
        lowestByDifferences.merge(differences, own, Math::min);
      }
    }
    long revision = lowestByDifferences.values().stream().findFirst().orElse(0L);
    if (revision == 0) {
      return;
    }
    hashedAt = clock.nanoTime();
    hashed.clear();
    hashed.addAll(sources.keySet());
    sources.forEach((id, source) -> {
      BackgroundRequest<DataHash> request = new BackgroundRequest<>(clock);
      request.refresh(0, 0, () -> source.hash(revision));
      pending.put(id, request);
    });
  }

  private static boolean corrupt(ClusterWindow window) {
    return RaisedAlarms.of(window).keySet().stream()
        .anyMatch(alarm -> alarm.type().equals(Alarm.CORRUPT));
  }

  private static boolean small(ClusterWindow window) {
    return window.members().stream()
        .flatMap(member -> Stream.ofNullable(Lookback.last(member.status())))
        .map(StatusReading::dbInUseBytes)
        .max(Comparator.naturalOrder())
        .filter(bytes -> bytes <= LARGEST_HASHED_BYTES)
        .isPresent();
  }

  @Override
  public void close() {
    revisions.cancel();
    pending.values().forEach(BackgroundRequest::cancel);
  }
}
