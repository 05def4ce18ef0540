package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.member.Alarm;
import io.etcdprobe.core.member.ApiServerKeys;
import io.etcdprobe.core.member.Buckets;
import io.etcdprobe.core.member.DataHash;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.FlagsReading;
import io.etcdprobe.core.member.HealthReading;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.RaftReading;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.member.StatusReading;
import io.etcdprobe.watch.client.grpc.LateResponse;
import io.etcdprobe.watch.timer.ScriptedClock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A fake member of a three-member cluster, into which tests inject faults. m1 is the initial
 * leader. Tests change its state only while the fake clock is stopped.
 */
public final class ScriptedMember implements PollingOnlySource {

  private static final long MILLI = 1_000_000;
  private static final long SECOND = 1_000 * MILLI;
  private static final long TIMEOUT = 2 * SECOND;
  private static final List<MemberInfo> LISTED = List.of(listed("1"), listed("2"), listed("3"));

  private final ScriptedClock clock;
  private final long begin;
  private volatile String id;
  private final Function<String, ScriptedMember> others;

  /** The ID of the member's cluster. */
  volatile String cluster = "c";

  /** The latency of each response, in nanoseconds. */
  public volatile long takes = 2 * MILLI;

  /** Whether all requests time out instead of getting a response or being refused. */
  public volatile boolean hangs;

  public volatile boolean syncs = true;

  /** No responses arrive before this time, which is a nanoTime value. */
  public volatile long silentUntil;

  /** Whether the member's process has exited. */
  public volatile boolean down;

  /** Whether the member is partitioned from its peers. */
  public volatile boolean cutOff;

  /** The round trip between this follower and the leader. Requests that need no quorum avoid it. */
  volatile long linkNanos;

  /** The member list that this member returns. */
  public volatile List<MemberInfo> memberList = LISTED;

  /** The number of upcoming member list requests that time out. */
  public volatile int memberListTimeouts;

  /**
   * The values of the metric that shows whether this member is sending a snapshot to a peer. The
   * map key is the peer's member ID.
   */
  public volatile Map<String, Double> sendsTo = Map.of();

  /**
   * The number of database chunks that this member has sent to clients while they save a snapshot.
   */
  public volatile double saved;

  /** The number of requests received. */
  public volatile int requestCount;

  /** The number of metrics requests received. */
  public volatile int metricsReads;

  public volatile int writes;

  /** The latency of a write, or 0 for that of other responses. */
  volatile long writeNanos;

  volatile boolean forbidsWrites;

  /** The number of committed entries that are waiting for the member's disk. */
  volatile long backlog;

  /** Whether this source has been closed. */
  public volatile boolean closed;

  /** The database quota, in bytes. */
  public volatile double quotaBytes = 2L << 30;

  /** The growth rate of the database, in bytes per second. */
  private volatile double growth;

  private volatile long growsSince;

  /** The revision that linearizable reads return. */
  volatile long revision = 1;

  volatile List<Alarm> alarms = List.of();
  volatile boolean patroni;

  /** Replaces the metrics page if it is set. */
  volatile @Nullable MetricsReading page;

  /** The results of all hash requests. Each takes one second. */
  final List<ReadResult<DataHash>> hashes = new CopyOnWriteArrayList<>();

  /** The keys of the API servers, or null if reading them is not permitted. */
  volatile @Nullable ApiServerKeys apiServers;

  /** The ID of the member's leader, which is its own ID if it is the leader. */
  volatile String leader = "1";

  /** Whether the cluster receives no writes. */
  private volatile boolean idle;

  private volatile boolean stuck;

  /**
   * The recorded HTTP responses that this member serves while its disk hangs. They were recorded
   * from a real member before and during a disk hang. Null if the disk is healthy.
   */
  private volatile @Nullable RecordedPages recorded;

  private volatile long hangsSince;

  private volatile long lastIndex;
  private volatile long stalls;
  private volatile double stalledSeconds;

  /** The time at which the latest stalled fdatasync finishes. */
  private volatile long stalledUntil;

  /**
   * Creates a healthy member.
   *
   * @param id the member ID, which is 1, 2 or 3
   * @param others looks up the members of the cluster by ID
   */
  public ScriptedMember(ScriptedClock clock, String id, Function<String, ScriptedMember> others) {
    this.clock = clock;
    this.begin = clock.nanoTime();
    this.stalledUntil = begin;
    this.silentUntil = begin;
    this.id = id;
    this.others = others;
  }

  private static MemberInfo listed(String id) {
    return new MemberInfo(
        id, "m" + id, List.of("http://m" + id + ":2379"), List.of("http://m" + id), false);
  }

  /** Simulates a process exit. Connections are refused, and the member's log stops growing. */
  public void die() {
    lastIndex = index();
    down = true;
  }

  /**
   * Refuses connections from now on, but replicates for two more seconds, as in a clean shutdown.
   */
  void shutDown() {
    lastIndex = index() + 10;
    down = true;
  }

  /** Starts the member without its data, as a cluster of its own with the same IDs. */
  void startOver() {
    memberList = memberList.stream().filter(info -> info.id().equals(id)).toList();
    lastIndex = 2;
    idle = true;
    down = false;
  }

  /** Blocks the Raft loop, as a hanging disk does. The process still responds. */
  void blockRaftLoop() {
    stopWrites();
    stuck = true;
  }

  private ReadResult<Long> timesOut() {
    long start = clock.nanoTime();
    answered(1L, TIMEOUT);
    return ReadResult.failed(
        start, clock.nanoTime(), new ReadError(ReadError.Kind.TIMEOUT, "no answer in 2s"));
  }

  /** Stops all writes, so that the member's Raft index no longer grows. */
  void stopWrites() {
    lastIndex = index();
    idle = true;
  }

  /** Makes the database grow from its initial 5 MB until it reaches the quota. */
  public void grow(double bytesPerSecond) {
    growsSince = clock.nanoTime();
    growth = bytesPerSecond;
  }

  private double databaseBytes() {
    double grown = growth * (clock.nanoTime() - growsSince) / SECOND;
    return Math.min(quotaBytes, 5e6 + grown);
  }

  /**
   * Makes this member serve the recorded responses of a real member whose disk hung. The hang
   * begins the given number of seconds after this member was created.
   */
  void replay(RecordedPages pages, int hangsAfterSeconds) {
    hangsSince = begin + hangsAfterSeconds * SECOND;
    recorded = pages;
  }

  private double hangsForSeconds() {
    return (double) (clock.nanoTime() - hangsSince) / SECOND;
  }

  /**
   * Replaces the member with a new member that has no data. The new member serves no requests until
   * it has received the cluster's data.
   */
  public void replace(String newId) {
    id = newId;
    down = false;
    hangs = true;
  }

  private static long matchOf(ScriptedMember member) {
    return member.down
        ? Math.min(member.lastIndex, member.index())
        : member.index() - Math.ceilDiv(5 * member.linkNanos, SECOND);
  }

  /**
   * Stalls one WAL fdatasync for the given time. Linearizable reads are blocked until the stall is
   * over.
   */
  public void stall(double seconds) {
    stalls++;
    stalledSeconds += seconds;
    stalledUntil = clock.nanoTime() + (long) (seconds * SECOND);
  }

  /**
   * Adds a WAL stall to the metrics, but does not block any reads. This simulates a stall that
   * happened while the probe was suspended.
   */
  public void stalledUnseen(double seconds) {
    stalls++;
    stalledSeconds += seconds;
  }

  private <T> ReadResult<T> answered(T answer) {
    return answered(answer, takes);
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // Only one thread runs at a time.
  private <T> ReadResult<T> answered(T answer, long takes) {
    requestCount++;
    long start = clock.nanoTime();
    long silence = silentUntil - start;
    if (down) {
      return ReadResult.failed(start, start, new ReadError(ReadError.Kind.REFUSED, "refused"));
    }
    try {
      clock.sleep(hangs || silence > TIMEOUT ? TIMEOUT : Math.max(0, silence) + takes);
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    }
    return hangs || silence > TIMEOUT
        ? ReadResult.failed(
            start, clock.nanoTime(), new ReadError(ReadError.Kind.TIMEOUT, "no answer in 2s"))
        : ReadResult.answered(start, clock.nanoTime(), answer);
  }

  /** Returns the Raft index, which grows by five proposals per second. */
  private long index() {
    return idle ? lastIndex : 1000 + 5 * ((clock.nanoTime() - begin) / SECOND);
  }

  @Override
  public ReadResult<StatusReading> status() {
    return answered(
        new StatusReading(
            cluster, id, "1", 2, index(), index(), 1, 1, false, "3.5.30", List.of(), "", null, ""));
  }

  @Override
  public ReadResult<RaftReading> raft() {
    RecordedPages pages = recorded;
    if (pages != null) {
      return answered(pages.raft(hangsForSeconds()));
    }
    boolean leads = id.equals(leader);
    return answered(
        new RaftReading(
            id,
            2,
            index(),
            index() - backlog,
            cutOff ? "0" : leader,
            cutOff ? "StateCandidate" : leads ? "StateLeader" : "StateFollower",
            leads
                ? Map.of(
                    "1", index(), "2", index(), others.apply("3").id, matchOf(others.apply("3")))
                : Map.of(),
            ElectionTiming.DEFAULT,
            false));
  }

  @Override
  @SuppressWarnings("NonAtomicVolatileUpdate") // Only one thread runs at a time.
  public ReadResult<MetricsReading> metrics() {
    metricsReads++;
    if (page != null) {
      return answered(page);
    }
    RecordedPages pages = recorded;
    if (pages != null) {
      return answered(pages.metrics(hangsForSeconds()));
    }
    double[] bounds = {0.001, 0.002, 0.512, 1.024, 2.048, Double.POSITIVE_INFINITY};
    long fast = syncs ? index() : 0;
    long all = fast + stalls;
    return answered(
        new MetricsReading(
            Map.of(
                EtcdMetric.HAS_LEADER,
                1.0,
                EtcdMetric.IS_LEADER,
                id.equals(leader) ? 1.0 : 0.0,
                EtcdMetric.PROPOSALS_COMMITTED,
                (double) index(),
                EtcdMetric.PROPOSALS_APPLIED,
                (double) index(),
                EtcdMetric.SNAPSHOT_MESSAGES,
                saved,
                EtcdMetric.DB_SIZE,
                databaseBytes(),
                EtcdMetric.DB_IN_USE,
                databaseBytes(),
                EtcdMetric.QUOTA,
                quotaBytes,
                EtcdMetric.PROCESS_START,
                1.0),
            Map.of(EtcdMetric.SERVER_ID, Map.of(id, 1.0), EtcdMetric.SNAPSHOT_SENDING, sendsTo),
            Map.of(
                EtcdMetric.WAL_FSYNC,
                Buckets.of(
                    bounds,
                    new long[] {fast, fast, fast, fast, all, all},
                    fast * 0.0008 + stalledSeconds)),
            Map.of(),
            clock.correctTime().getEpochSecond()));
  }

  @Override
  public ReadResult<HealthReading> health() {
    return answered(new HealthReading(true, ""));
  }

  @Override
  public ReadResult<List<Alarm>> alarms() {
    return answered(alarms);
  }

  @Override
  @SuppressWarnings("NonAtomicVolatileUpdate") // Only one thread runs at a time.
  public ReadResult<List<MemberInfo>> members() {
    if (memberListTimeouts > 0) {
      memberListTimeouts--;
      long now = clock.nanoTime();
      return ReadResult.failed(
          now, now, new ReadError(ReadError.Kind.TIMEOUT, "no answer in time"));
    }
    return answered(memberList);
  }

  @Override
  public ReadResult<Long> emptyWrite(String key, @Nullable LateResponse<Long> late) {
    writes++;
    if (writeNanos > 0) {
      return answered(revision, writeNanos);
    }
    if (forbidsWrites) {
      return answered(1L).failed(new ReadError(ReadError.Kind.FORBIDDEN, "permission denied"));
    }
    return stuck ? timesOut() : answered(1L, takes + linkNanos);
  }

  @Override
  public ReadResult<Long> shortestLeaseSeconds() {
    return answered(2L);
  }

  @Override
  public ReadResult<Long> linearizableRead(String key, @Nullable LateResponse<Long> late) {
    if (stuck || (recorded != null && hangsForSeconds() >= 0)) {
      return timesOut();
    }
    return answered(
        revision, cutOff ? TIMEOUT : Math.max(takes + linkNanos, stalledUntil - clock.nanoTime()));
  }

  @Override
  public ReadResult<Boolean> patroni() {
    return patroni ? answered(true) : PollingOnlySource.super.patroni();
  }

  @Override
  public ReadResult<DataHash> hash(long at) {
    ReadResult<DataHash> result = answered(new DataHash(at, 0, 7), SECOND);
    hashes.add(result);
    return result;
  }

  @Override
  public ReadResult<Long> serializableRead(String key) {
    return answered(1L);
  }

  @Override
  public ReadResult<ApiServerKeys> apiServers() {
    ApiServerKeys keys = apiServers;
    return keys == null ? PollingOnlySource.super.apiServers() : answered(keys);
  }

  @Override
  public @Nullable FlagsReading start() {
    return null;
  }

  @Override
  public void close() {
    closed = true;
  }
}
