package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.watch.member.Alarm;
import io.etcdprobe.core.watch.member.ApiServerKeys;
import io.etcdprobe.core.watch.member.Buckets;
import io.etcdprobe.core.watch.member.EtcdMetric;
import io.etcdprobe.core.watch.member.FlagsReading;
import io.etcdprobe.core.watch.member.HealthReading;
import io.etcdprobe.core.watch.member.MemberInfo;
import io.etcdprobe.core.watch.member.MetricsReading;
import io.etcdprobe.core.watch.member.RaftReading;
import io.etcdprobe.core.watch.member.ReadError;
import io.etcdprobe.core.watch.member.ReadResult;
import io.etcdprobe.core.watch.member.StatusReading;
import io.etcdprobe.watch.live.timer.ScriptedClock;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A member of a cluster of three that follows a script: m1 leads, and a test says what goes wrong.
 * Its state is changed only while no time passes.
 */
public final class ScriptedMember implements UninspectedSource {

  private static final long MILLI = 1_000_000;
  private static final long SECOND = 1_000 * MILLI;
  private static final long TIMEOUT = 2 * SECOND;
  private static final List<MemberInfo> LISTED = List.of(listed("1"), listed("2"), listed("3"));

  private final ScriptedClock clock;
  private final long begin;
  private volatile String id;
  private final Function<String, ScriptedMember> others;

  /** The identifier of its cluster. */
  volatile String cluster = "c";

  /** How long an answer takes, nanoseconds. */
  public volatile long takes = 2 * MILLI;

  /** Whether it answers nothing, and refuses nothing. */
  public volatile boolean hangs;

  /** Until then, its answers do not arrive. */
  volatile long silentUntil;

  /** Whether its process has ended. */
  public volatile boolean down;

  /** Whether its peers do not reach it. */
  public volatile boolean cutOff;

  /** The members that it lists. */
  public volatile List<MemberInfo> lists = LISTED;

  /** How many times it does not give its member list in time. */
  public volatile int keepsList;

  /** The members to which it sends the whole database, by their identifiers. */
  public volatile Map<String, Double> sendsTo = Map.of();

  /** How many parts of its database it has sent to clients that save a snapshot. */
  public volatile double saved;

  /** How many times it was asked. */
  public volatile int questions;

  /** How many times its metrics were read. */
  volatile int metricsReads;

  /** How many committed entries wait for its disk. */
  volatile long backlog;

  /** Whether nobody will ask it any more. */
  public volatile boolean closed;

  /** The quota of its database, bytes. */
  volatile double quotaBytes = 2L << 30;

  /** From now on its database grows by so many bytes a second. */
  private volatile double growth;

  private volatile long growsSince;

  /** The revision that its linearizable reads return. */
  volatile long revision = 1;

  /** The keys of API servers; null if they may not be read. */
  volatile @Nullable ApiServerKeys apiServers;

  /** The member that it follows; itself if it leads. */
  volatile String leader = "1";

  /** Whether nobody writes to the cluster. */
  private volatile boolean idle;

  private volatile boolean stuck;

  /** What it shows before and while its disk hangs; null if its disk is well. */
  private volatile @Nullable RecordedPages recorded;

  private volatile long hangsSince;

  private volatile long lastIndex;
  private volatile long stalls;
  private volatile double stalledSeconds;

  /** When the latest fdatasync ends that stalls. */
  private volatile long stalledUntil;

  /**
   * @param id 1, 2 or 3
   * @param others the members of its cluster by their identifiers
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

  /** Ends its process: nobody reaches it, and its log no longer grows. */
  public void die() {
    lastIndex = index();
    down = true;
  }

  /** Stops its Raft loop, as a hanging disk does. Its process still responds. */
  void stick() {
    rest();
    stuck = true;
  }

  private ReadResult<Long> timesOut() {
    long start = clock.nanoTime();
    answered(1L, TIMEOUT);
    return ReadResult.failed(
        start, clock.nanoTime(), new ReadError(ReadError.Kind.TIMEOUT, "no answer in 2s"));
  }

  /** Nobody writes to it any more. */
  void rest() {
    lastIndex = index();
    idle = true;
  }

  /** Lets its database grow from now on, which has 5 MB, until the quota is reached. */
  void grow(double bytesPerSecond) {
    growsSince = clock.nanoTime();
    growth = bytesPerSecond;
  }

  private double databaseBytes() {
    double grown = growth * (clock.nanoTime() - growsSince) / SECOND;
    return Math.min(quotaBytes, 5e6 + grown);
  }

  /** Lets it show recorded pages from the beginning on, of a disk that hangs after some seconds. */
  void plays(RecordedPages pages, int hangsAfterSeconds) {
    hangsSince = begin + hangsAfterSeconds * SECOND;
    recorded = pages;
  }

  private double hangsForSeconds() {
    return (double) (clock.nanoTime() - hangsSince) / SECOND;
  }

  /** Its data are lost, and it starts as a new member. It does not serve until it has its data. */
  public void replace(String newId) {
    id = newId;
    down = false;
    hangs = true;
  }

  private static long matchOf(ScriptedMember member) {
    return member.down ? member.lastIndex : member.index();
  }

  /**
   * Lets an fdatasync of its WAL take this long. Meanwhile the member serves no reads of a quorum.
   */
  public void stall(double seconds) {
    stalls++;
    stalledSeconds += seconds;
    stalledUntil = clock.nanoTime() + (long) (seconds * SECOND);
  }

  /** Lets an fdatasync of its WAL have taken this long while the watch was suspended. */
  void stalledUnseen(double seconds) {
    stalls++;
    stalledSeconds += seconds;
  }

  private <T> ReadResult<T> answered(T answer) {
    return answered(answer, takes);
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // one thread at a time runs
  private <T> ReadResult<T> answered(T answer, long takes) {
    questions++;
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

  /** The raft index: it grows by five proposals a second. */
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
  @SuppressWarnings("NonAtomicVolatileUpdate") // one thread at a time runs
  public ReadResult<MetricsReading> metrics() {
    metricsReads++;
    RecordedPages pages = recorded;
    if (pages != null) {
      return answered(pages.metrics(hangsForSeconds()));
    }
    double[] bounds = {0.001, 0.002, 0.512, 1.024, 2.048, Double.POSITIVE_INFINITY};
    long quick = index();
    long all = quick + stalls;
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
                    new long[] {quick, quick, quick, quick, all, all},
                    quick * 0.0008 + stalledSeconds)),
            Map.of(),
            clock.rightTime().getEpochSecond()));
  }

  @Override
  public ReadResult<HealthReading> health() {
    return answered(new HealthReading(true, ""));
  }

  @Override
  public ReadResult<List<Alarm>> alarms() {
    return answered(List.of());
  }

  @Override
  @SuppressWarnings("NonAtomicVolatileUpdate") // one thread at a time runs
  public ReadResult<List<MemberInfo>> members() {
    if (keepsList > 0) {
      keepsList--;
      long now = clock.nanoTime();
      return ReadResult.failed(
          now, now, new ReadError(ReadError.Kind.TIMEOUT, "no answer in time"));
    }
    return answered(lists);
  }

  @Override
  public ReadResult<Long> emptyWrite(String key) {
    return stuck ? timesOut() : answered(1L);
  }

  @Override
  public ReadResult<Long> shortestLeaseSeconds() {
    return answered(2L);
  }

  @Override
  public ReadResult<Long> linearizableRead(String key) {
    if (stuck || (recorded != null && hangsForSeconds() >= 0)) {
      return timesOut();
    }
    return answered(revision, cutOff ? TIMEOUT : Math.max(takes, stalledUntil - clock.nanoTime()));
  }

  @Override
  public ReadResult<Long> serializableRead(String key) {
    return answered(1L);
  }

  @Override
  public ReadResult<ApiServerKeys> apiServers() {
    ApiServerKeys keys = apiServers;
    return keys == null ? UninspectedSource.super.apiServers() : answered(keys);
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
