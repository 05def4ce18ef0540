package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.member.Alarm;
import io.etcdprobe.core.member.DataHash;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.member.RevisionRead;
import io.etcdprobe.core.watch.fact.Divergence;
import io.etcdprobe.core.watch.fact.RaisedAlarms;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.DataComparison;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import io.etcdprobe.watch.timer.SleepClock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Reads the members' revisions and data hashes for a {@link DataComparison}. This class is not
 * thread-safe.
 *
 * <p>Normal polling reads the members at different times, seconds apart. On a busy cluster, it
 * therefore misses a small difference in revisions. This class detects such a difference by reading
 * one member immediately after the other. A member applies no write while it hashes its data, so
 * hashes are requested only during a CORRUPT alarm, when it refuses all writes anyway.
 */
final class DataSampler implements AutoCloseable {

  private static final long ROUTINE_NANOS = 600 * Lookback.SECOND;
  private static final long ON_DEMAND_NANOS = 60 * Lookback.SECOND;

  private final SleepClock clock;
  private final String key;
  private final BackgroundRequest<List<RevisionRead>> revisions;

  /** The IDs of the members whose revisions were read for the latest comparison. */
  private Set<String> visited = Set.of();

  /** The latest round of hash requests. Its response maps a member ID to that member's result. */
  private final BackgroundRequest<Map<String, ReadResult<DataHash>>> round;

  private boolean pending;

  /** Whether a member has stopped responding since the latest round began. */
  private boolean missed;

  private final Map<String, DataHash> hashes = new HashMap<>();

  /**
   * The IDs of the members that were asked for a hash in the latest round. A member is included
   * even if its request failed.
   */
  private final Set<String> hashed = new HashSet<>();

  private long hashedAt;

  /**
   * Creates a sampler that has not read anything yet.
   *
   * @param key the key that is read to get a member's revision. It does not have to exist.
   */
  DataSampler(SleepClock clock, String key) {
    this.clock = clock;
    this.key = key;
    this.revisions = new BackgroundRequest<>(clock);
    this.round = new BackgroundRequest<>(clock);
  }

  /** Returns the latest revisions and hashes. */
  DataComparison latest() {
    if (pending && !round.running()) {
      hashes.clear();
      Stream.ofNullable(round.answer()).forEach(results -> results.forEach(this::store));
      pending = false;
    }
    if (!hashing() && clock.nanoTime() - hashedAt > 2 * ROUTINE_NANOS) {
      hashes.clear();
    }
    return new DataComparison(Objects.requireNonNullElse(revisions.answer(), List.of()), hashes);
  }

  private void store(String id, ReadResult<DataHash> result) {
    DataHash hash = result.answer();
    if (hash != null) {
      hashes.put(id, hash);
    }
  }

  /**
   * Returns whether a request for the members' data hashes is pending. The request stays pending
   * until {@link #latest} has returned the hashes.
   */
  boolean hashing() {
    return pending;
  }

  /** Returns whether a request is in progress. */
  boolean busy() {
    return hashing() || revisions.running();
  }

  /**
   * Requests the members' revisions and data hashes, if it is time to do so.
   *
   * @param sources maps a member ID to the client for that member. A member is included only if it
   *     responded to its latest linearizable read.
   * @param suspected whether the responses so far show that the members' data differs
   * @param onDemand whether a {@code can-stop} check is in progress
   */
  void refresh(
      ClusterWindow window,
      Map<String, MemberSource> sources,
      boolean suspected,
      boolean onDemand) {
    missed |= !sources.keySet().containsAll(hashed);
    if (sources.size() < 2) {
      return;
    }
    long every = onDemand ? ON_DEMAND_NANOS : ROUTINE_NANOS;
    if (!revisions.running()) {
      // Read immediately if a member joined or came back, because it may have different data.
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
    boolean complete = !missed && hashes.keySet().containsAll(sources.keySet());
    boolean due =
        !hashed.containsAll(sources.keySet())
            || clock.nanoTime() - hashedAt >= (complete ? ROUTINE_NANOS : ON_DEMAND_NANOS);
    if (due && corrupt(window)) {
      hash(window, sources);
    }
  }

  /**
   * Reads the revision of every member twice, in the order A, B, C, A, B, C. So the two reads of
   * one member always enclose a read of each other member.
   */
  private ReadResult<List<RevisionRead>> readInTurn(Map<String, MemberSource> sources) {
    long start = clock.nanoTime();
    List<RevisionRead> reads = new ArrayList<>();
    for (int round = 0; round < 2; round++) {
      sources.forEach((id, source) ->
          Stream.ofNullable(source.linearizableRead(key, null).answer())
              .forEach(revision -> reads.add(new RevisionRead(id, revision))));
    }
    return ReadResult.answered(start, clock.nanoTime(), List.copyOf(reads));
  }

  /**
   * Returns whether the member may have restarted since its data was hashed. A refused connection
   * is the sign of a restart. After a restart, the member may have different data.
   */
  private boolean restarted(MemberWindow member) {
    return member.raft().stream()
        .filter(result -> result.startNanos() - hashedAt > 0)
        .map(ReadResult::error)
        .anyMatch(error -> error != null && error.unconnected());
  }

  /**
   * Asks all members for the hash of their data up to the same revision. That revision is taken
   * from the member whose revision agrees with the most other members. It must not come from a
   * diverged member, because the differences may begin only after that member's revision.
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
    missed = false;
    pending = true;
    round.refresh(0, 0, () -> hashInTurn(sources, revision));
  }

  private ReadResult<Map<String, ReadResult<DataHash>>> hashInTurn(
      Map<String, MemberSource> sources, long revision) {
    long start = clock.nanoTime();
    Map<String, ReadResult<DataHash>> results = new HashMap<>();
    sources.forEach((id, source) -> results.put(id, source.hash(revision)));
    return ReadResult.answered(start, clock.nanoTime(), results);
  }

  private static boolean corrupt(ClusterWindow window) {
    return RaisedAlarms.of(window).keySet().stream()
        .anyMatch(alarm -> alarm.type().equals(Alarm.CORRUPT));
  }

  @Override
  public void close() {
    revisions.cancel();
    round.cancel();
  }
}
