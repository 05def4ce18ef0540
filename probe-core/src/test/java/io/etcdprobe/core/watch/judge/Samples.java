package io.etcdprobe.core.watch.judge;

import io.etcdprobe.core.common.stall.Wait;
import io.etcdprobe.core.common.stall.WaitDetail;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.common.stall.WalStall;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.common.timing.MemberTiming;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.member.Alarm;
import io.etcdprobe.core.member.Buckets;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.RaftReading;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.member.StatusReading;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.sidecar.DiskProbeReport;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.core.watch.sidecar.PeerReading;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.DataComparison;
import io.etcdprobe.core.watch.window.DatabaseSize;
import io.etcdprobe.core.watch.window.MemberWindow;
import io.etcdprobe.core.watch.window.Membership;
import io.etcdprobe.core.watch.window.ProbeDelay;
import io.etcdprobe.testing.RecordBuilder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * Builds simulated responses of an etcd member, second by second. The member is healthy by default,
 * and tests add faults to it.
 */
public final class Samples {

  public static final long SECOND = 1_000_000_000L;
  public static final long MS = 1_000_000L;

  /** etcd's bucket bounds, which double from 1ms to 8.192s. */
  private static final double[] BOUNDS = bounds();

  private final String name;
  private final boolean leader;
  private final List<ReadResult<StatusReading>> status = new ArrayList<>();
  private final List<ReadResult<MetricsReading>> metrics = new ArrayList<>();
  private final List<ReadResult<RaftReading>> raft = new ArrayList<>();
  private final List<ReadResult<Long>> puts = new ArrayList<>();
  private final List<ReadResult<Long>> linearizable = new ArrayList<>();
  private final List<ReadResult<Long>> serializable = new ArrayList<>();
  private final List<WalStall> stalls = new ArrayList<>();
  private final List<ReadResult<HostReading>> host = new ArrayList<>();
  private final List<Wait> waits = new ArrayList<>();
  private Map<String, Map<String, Double>> byLabel = Map.of();
  private Map<String, Buckets> roundTrips = Map.of();
  private final List<ReadResult<PeerReading>> peers = new ArrayList<>();
  private @Nullable HostReading machine;
  private @Nullable DiskProbeReport probe;
  private final Map<String, Double> values = new HashMap<>();
  private final Map<String, Buckets> histograms = new HashMap<>();
  private final Map<String, Long> match = new HashMap<>();
  private final long[] fsyncs = new long[BOUNDS.length];
  private final long[] commits = new long[BOUNDS.length];
  private double fsyncSum;
  private double commitSum;
  private long now;
  private long writeWaitingNanos;
  private Long shutdownNanos;
  private long aheadNanos;
  private String version = "3.5.30";
  private String state;
  private String leaderId = "leader";
  private boolean learner;
  private List<String> errors = List.of();
  private long committed = 10_000;
  private long unsynced;
  private long revision = 1;
  private boolean stated = true;
  private long term = 5;
  private boolean unsafe;
  private @Nullable ElectionTiming timing;

  private Samples(String name, boolean leader) {
    this.name = name;
    this.leader = leader;
    this.state = leader ? "StateLeader" : "StateFollower";
    values.put(EtcdMetric.PROCESS_START, 1.0);
    values.put(EtcdMetric.DB_SIZE, 2e7);
    values.put(EtcdMetric.DB_IN_USE, 1.9e7);
    values.put(EtcdMetric.QUOTA, 2e9);
    values.put(EtcdMetric.HEARTBEAT_SEND_FAILURES, 0.0);
  }

  public static Samples leader() {
    return new Samples("m1", true);
  }

  public static Samples follower(String name) {
    return new Samples(name, false);
  }

  private static double[] bounds() {
    double[] bounds = new double[15];
    for (int i = 0; i < 14; i++) {
      bounds[i] = 0.001 * (1 << i);
    }
    bounds[14] = Double.POSITIVE_INFINITY;
    return bounds;
  }

  public Samples version(String version) {
    this.version = version;
    return this;
  }

  public Samples value(String family, double value) {
    values.put(family, value);
    return this;
  }

  /** Sets a histogram with a single bucket for all later readings. */
  public Samples histogram(String family, long count, double sum) {
    double[] bounds = {Double.POSITIVE_INFINITY};
    histograms.put(family, Buckets.of(bounds, new long[] {count}, sum));
    return this;
  }

  /** Sets the Raft term for all later readings. */
  public Samples term(long term) {
    this.term = term;
    return this;
  }

  public Samples match(String member, long index) {
    match.put(member, index);
    return this;
  }

  /** Sets the number of committed entries from now on. */
  public Samples committed(long index) {
    committed = index;
    return this;
  }

  /** Sets how many entries the member has committed but not yet synced and applied. */
  public Samples unsynced(long entries) {
    unsynced = entries;
    return this;
  }

  /** Sets the revision that all later reads return. */
  public Samples revision(long revision) {
    this.revision = revision;
    return this;
  }

  public Samples state(String state, String leaderId) {
    this.state = state;
    this.leaderId = leaderId;
    return this;
  }

  /** Makes the member run with {@code --unsafe-no-fsync}. */
  public Samples unsafe() {
    unsafe = true;
    return this;
  }

  /** Sets the election timing that the member's flags show. */
  public Samples timing(ElectionTiming timing) {
    this.timing = timing;
    return this;
  }

  /** Sets the error that the member's status reports from now on. */
  public Samples error(String text) {
    errors = List.of(text);
    return this;
  }

  /** Makes the member a learner. */
  public Samples learner() {
    learner = true;
    return this;
  }

  /** Promotes the learner to a voting member. */
  public Samples promoted() {
    learner = false;
    return this;
  }

  /** Restarts the member, which resets its disk histograms. */
  public Samples restart() {
    java.util.Arrays.fill(fsyncs, 0);
    java.util.Arrays.fill(commits, 0);
    fsyncSum = 0;
    commitSum = 0;
    values.put(EtcdMetric.PROCESS_START, values.getOrDefault(EtcdMetric.PROCESS_START, 1.0) + 1);
    return this;
  }

  public Samples fsync(double seconds) {
    add(fsyncs, seconds);
    fsyncSum += seconds;
    return this;
  }

  public Samples commit(double seconds) {
    add(commits, seconds);
    commitSum += seconds;
    return this;
  }

  /** Adds samples of the member's threads for the last seconds. Null means that none waited. */
  public Samples waited(int seconds, @Nullable WaitReason reason, @Nullable WaitDetail detail) {
    waits.add(new Wait(now - seconds * SECOND, now, reason, detail));
    return this;
  }

  /** Sets the host reading that is recorded once per second from now on. */
  public Samples machine(HostReading reading) {
    machine = reading;
    return this;
  }

  public Samples probe(DiskProbeReport report) {
    probe = report;
    return this;
  }

  /** Sets how far the member's clock is ahead of all other clocks from now on. */
  public Samples ahead(long nanos) {
    aheadNanos = nanos;
    return this;
  }

  /** Adds a past WAL stall. */
  public Samples stalled(long atNanos, long nanos) {
    stalls.add(new WalStall(atNanos, nanos));
    return this;
  }

  /**
   * Adds a past WAL stall that lasted {@code nanos}. The stall ended between two metrics requests,
   * the first at {@code afterNanos} and the second at {@code atNanos}.
   */
  public Samples stalled(long atNanos, long nanos, long afterNanos) {
    stalls.add(new WalStall(atNanos, nanos, afterNanos));
    return this;
  }

  public Samples byLabel(String family, Map<String, Double> values) {
    byLabel = new HashMap<>(byLabel);
    byLabel.put(family, values);
    return this;
  }

  public Samples roundTrips(String peer, Buckets trips) {
    Map<String, Buckets> peers = new HashMap<>(roundTrips);
    peers.put(peer, trips);
    roundTrips = peers;
    return this;
  }

  private static void add(long[] cumulative, double seconds) {
    for (int i = 0; i < BOUNDS.length; i++) {
      if (seconds <= BOUNDS[i]) {
        cumulative[i]++;
      }
    }
  }

  /** Advances time, with ten fast fdatasyncs per second. */
  public Samples healthy(int seconds) {
    for (int i = 0; i < seconds; i++) {
      for (int j = 0; j < 10; j++) {
        fsync(0.0008);
        commit(0.002);
      }
      second(2 * MS, 2 * MS, 3 * MS, 1 * MS);
    }
    return this;
  }

  /**
   * Advances time by one second. All types of requests get a response, with the given latencies.
   */
  public Samples second(
      long raftNanos, long putNanos, long linearizableNanos, long serializableNanos) {
    now += SECOND;
    if (machine != null) {
      host.add(ReadResult.answered(now - MS, now, machine));
    }
    metrics.add(ReadResult.answered(now - 2 * MS, now, metrics()));
    raft.add(ReadResult.answered(now - raftNanos, now, raft()));
    status.add(ReadResult.answered(now - 2 * MS, now, status()));
    puts.add(ReadResult.answered(now - putNanos, now, revision));
    linearizable.add(ReadResult.answered(now - linearizableNanos, now, revision));
    serializable.add(ReadResult.answered(now - serializableNanos, now, 1L));
    return this;
  }

  /** Removes the leader's ID from the Raft states, as if they came from a follower's metrics. */
  public Samples withoutLeaderId() {
    raft.replaceAll(
        each -> each.map(state -> RecordBuilder.from(state).with("leaderId", "").build()));
    return this;
  }

  private RaftReading raft() {
    return new RaftReading(
        leader ? "leader" : name,
        term,
        committed + unsynced,
        committed,
        leaderId,
        state,
        match,
        timing,
        unsafe);
  }

  private MetricsReading metrics() {
    Map<String, Buckets> all = new HashMap<>(histograms);
    all.put(EtcdMetric.WAL_FSYNC, Buckets.of(BOUNDS, fsyncs, fsyncSum));
    all.put(EtcdMetric.BACKEND_COMMIT, Buckets.of(BOUNDS, commits, commitSum));
    return new MetricsReading(
        values,
        byLabel,
        all,
        Map.of(EtcdMetric.PEER_RTT, roundTrips),
        Math.floorDiv(now - MS + aheadNanos, SECOND));
  }

  private StatusReading status() {
    return new StatusReading(
        "c", name, leaderId, term, 10_000, 10_000, 1, 1, learner, version, errors, "", null, "");
  }

  /** A period in which the process is paused. */
  public record Stop(long atNanos, long nanos) {

    public static Stop at(double seconds, double length) {
      return new Stop(Math.round(seconds * SECOND), Math.round(length * SECOND));
    }
  }

  /**
   * Advances time and simulates the probe's requests. Each type of request has its own interval and
   * starts at a random offset. The member's process is paused during each of the {@code stops}. The
   * times of the stops are relative to now.
   */
  public Samples asked(int seconds, Random random, Stop... stops) {
    long from = now;
    now += seconds * SECOND;
    for (long[] request : requests(from, SECOND / 2, random, stops)) {
      raft.add(ReadResult.answered(request[0], request[1], raft()));
    }
    for (long[] request : requests(from, SECOND, random, stops)) {
      for (int i = 0; i < 10; i++) {
        fsync(0.0008);
        commit(0.002);
      }
      long late = 0;
      for (Stop stop : stops) {
        late +=
            leader && stop.nanos > 200 * MS && request[1] - from > stop.atNanos + stop.nanos
                ? 2
                : 0;
      }
      values.put(EtcdMetric.HEARTBEAT_SEND_FAILURES, (double) late);
      metrics.add(ReadResult.answered(request[0], request[1], metrics()));
    }
    for (long[] request : requests(from, 4 * SECOND, random, stops)) {
      status.add(ReadResult.answered(request[0], request[1], status()));
    }
    read(puts, requests(from, SECOND, random, stops));
    read(linearizable, requests(from, SECOND, random, stops));
    read(serializable, requests(from, 4 * SECOND, random, stops));
    return this;
  }

  private static void read(List<ReadResult<Long>> outcomes, List<long[]> requests) {
    requests.forEach(request -> outcomes.add(ReadResult.answered(request[0], request[1], 1L)));
  }

  /** Returns the start and end time of each request. */
  private List<long[]> requests(long from, long interval, Random random, Stop... stops) {
    List<long[]> requests = new ArrayList<>();
    long at = from + random.nextLong(interval);
    while (at < now) {
      long end = at + MS + random.nextLong(2 * MS);
      for (Stop stop : stops) {
        long stopped = from + stop.atNanos;
        if (end > stopped && at < stopped + stop.nanos) {
          end = stopped + stop.nanos + random.nextLong(5 * MS);
        }
      }
      if (end <= now) {
        requests.add(new long[] {at, end});
      }
      at = Math.max(at + interval, end);
    }
    return requests;
  }

  /** Delays the last Raft status response without changing the start time of its request. */
  public Samples lateRaft(long nanos) {
    ReadResult<RaftReading> last = raft.removeLast();
    raft.add(
        new ReadResult<>(last.startNanos(), last.endNanos() + nanos, last.answer(), last.error()));
    return this;
  }

  /**
   * Makes the last metrics request slower by moving its start time earlier. The time of its
   * response stays the same.
   */
  public Samples lateMetrics(long nanos) {
    ReadResult<MetricsReading> last = metrics.removeLast();
    metrics.add(
        new ReadResult<>(last.startNanos() - nanos, last.endNanos(), last.answer(), last.error()));
    return this;
  }

  /** Advances time without any requests. */
  public Samples unwatched(int seconds) {
    now += seconds * SECOND;
    return this;
  }

  /** Advances time while requests fail with the given error. */
  public Samples silent(ReadError.Kind kind, int seconds) {
    for (int i = 0; i < seconds; i++) {
      now += SECOND;
      ReadError error = new ReadError(kind, "nothing there");
      raft.add(ReadResult.failed(now - SECOND, now, error));
      status.add(ReadResult.failed(now - SECOND, now, error));
      metrics.add(ReadResult.failed(now - SECOND, now, error));
      puts.add(ReadResult.failed(now - SECOND, now, error));
      linearizable.add(ReadResult.failed(now - SECOND, now, error));
    }
    return this;
  }

  /** Advances time by one second without an fsync. Writes and linearizable reads fail. */
  public Samples failing(ReadError.Kind kind) {
    second(2 * MS, MS, MS, MS);
    ReadError error = new ReadError(kind, "no");
    puts.set(puts.size() - 1, ReadResult.failed(now - SECOND, now, error));
    linearizable.set(linearizable.size() - 1, ReadResult.failed(now - SECOND, now, error));
    return this;
  }

  /** Advances time without any fsync. Requests that need authentication are denied. */
  public Samples refusing(ReadError.Kind kind, int seconds) {
    for (int i = 0; i < seconds; i++) {
      second(2 * MS, MS, MS, MS);
      ReadError error = new ReadError(kind, "permission denied");
      status.set(status.size() - 1, ReadResult.failed(now - MS, now, error));
      puts.set(puts.size() - 1, ReadResult.failed(now - MS, now, error));
      linearizable.set(linearizable.size() - 1, ReadResult.failed(now - MS, now, error));
      serializable.set(serializable.size() - 1, ReadResult.failed(now - MS, now, error));
    }
    return this;
  }

  /**
   * Works like {@link #refusing}, but the request for the Raft state is denied too. This happens
   * when the probe has to read the Raft state through gRPC, because the member offers no other way.
   */
  public Samples refusingAll(ReadError.Kind kind, int seconds) {
    for (int i = 0; i < seconds; i++) {
      refusing(kind, 1);
      raft.set(
          raft.size() - 1,
          ReadResult.failed(now - MS, now, new ReadError(kind, "permission denied")));
    }
    return this;
  }

  /** Turns all linearizable reads into permission errors, and keeps their latency. */
  public Samples unpermitted() {
    ReadError error = new ReadError(ReadError.Kind.FORBIDDEN, "permission denied");
    linearizable.replaceAll(read -> ReadResult.failed(read.startNanos(), read.endNanos(), error));
    return this;
  }

  /** Makes the member look as if it has not responded to a status request yet. */
  public Samples unstated() {
    stated = false;
    return this;
  }

  /** Turns all metrics readings into errors with the given reason. */
  public Samples withoutMetrics(String reason) {
    ReadError error = new ReadError(ReadError.Kind.NOT_ETCD, reason);
    metrics.replaceAll(asked -> ReadResult.failed(asked.startNanos(), asked.endNanos(), error));
    return this;
  }

  /** Removes all metrics, and adds a status with the given database size and quota. */
  public Samples unmeasured(long dbBytes, @Nullable Long quotaBytes) {
    metrics.clear();
    status.add(
        ReadResult.answered(
            now - MS,
            now,
            RecordBuilder.from(status())
                .with("dbBytes", dbBytes)
                .with("dbInUseBytes", dbBytes)
                .with("storageVersion", "3.6.0")
                .with("quotaBytes", quotaBytes)
                .build()));
    return this;
  }

  /** Advances time without any fsync. Writes and linearizable reads time out. */
  public Samples hanging(int seconds) {
    for (int i = 0; i < seconds; i++) {
      second(2 * MS, MS, MS, MS);
      ReadError error = new ReadError(ReadError.Kind.TIMEOUT, "no answer in time");
      puts.set(puts.size() - 1, ReadResult.failed(now - SECOND, now, error));
      linearizable.set(linearizable.size() - 1, ReadResult.failed(now - SECOND, now, error));
    }
    return this;
  }

  /** Sets how long the current, unfinished test write has been waiting. */
  public Samples writeWaiting(long nanos) {
    writeWaitingNanos = nanos;
    return this;
  }

  /**
   * Simulates a member that is polled only once every {@code seconds} seconds, by dropping the
   * responses in between. All Raft status responses are kept.
   */
  public Samples polledEvery(int seconds) {
    thin(metrics, seconds);
    thin(status, seconds);
    thin(puts, seconds);
    thin(linearizable, seconds);
    thin(serializable, seconds);
    return this;
  }

  private static <T> void thin(List<ReadResult<T>> outcomes, int every) {
    List<ReadResult<T>> kept = new ArrayList<>();
    for (int i = every - 1; i < outcomes.size(); i += every) {
      kept.add(outcomes.get(i));
    }
    outcomes.clear();
    outcomes.addAll(kept);
  }

  /** Returns the number of elapsed seconds. */
  public int seconds() {
    return (int) (now / SECOND);
  }

  /** Adds a reading of the kernel's statistics for the member's peer connections. */
  public Samples peers(PeerReading reading) {
    peers.add(ReadResult.answered(now - MS, now, reading));
    return this;
  }

  public MemberWindow window() {
    return new MemberWindow(
        name,
        leader ? "leader" : name,
        "http://" + name,
        learner,
        raft.stream().anyMatch(ReadResult::ok),
        stated ? status : List.of(),
        metrics,
        raft,
        true,
        List.of(),
        new MemberWindow.CanaryResults(puts, linearizable, serializable, writeWaitingNanos, 0),
        stalls,
        new MemberWindow.LocalReadings(host, peers, probe, null, waits),
        metrics.stream().map(DatabaseSize::of).filter(Objects::nonNull).toList(),
        shutdownNanos);
  }

  /** Lets the member announce its shutdown now. */
  public Samples shutsDown() {
    shutdownNanos = now;
    return this;
  }

  /**
   * Runs all rules on a cluster without earlier findings. Returns the suspected problems that no
   * other problem explains.
   */
  public static List<Suspicion> judge(ClusterWindow cluster) {
    return judge(cluster, List.of());
  }

  /**
   * Runs all rules on a cluster with these recent findings. Returns the suspected problems that no
   * other problem explains.
   */
  public static List<Suspicion> judge(ClusterWindow cluster, List<Finding> recent) {
    Facts facts = Facts.of(cluster);
    List<Suspicion> ended =
        recent.stream()
            .map(each -> Suspicion.of(each.member(), each.cause(), each.severity()))
            .map(each -> each.cause() == Cause.NETWORK_MTU ? each.asMeasured() : each)
            .toList();
    return ClusterJudge.remaining(
        ClusterJudge.fire(Rules.ALL, facts, List.of(), ended, () -> {}), facts);
  }

  public static ClusterWindow cluster(Samples... members) {
    return cluster(List.of(), List.of(), members);
  }

  public static ClusterWindow cluster(List<Alarm> alarms, List<Long> changes, Samples... members) {
    long now = 0;
    List<MemberWindow> windows = new ArrayList<>();
    for (Samples member : members) {
      now = Math.max(now, member.now);
      windows.add(member.window());
    }
    return new ClusterWindow(
        now,
        Instant.EPOCH.plusNanos(now),
        windows,
        Membership.of((int) windows.stream().filter(member -> !member.learner()).count()),
        alarms,
        MemberTiming.given(ElectionTiming.DEFAULT),
        changes,
        List.of(),
        List.of(),
        0,
        null,
        null,
        List.of(),
        DataComparison.NONE);
  }

  /** Returns a copy of the cluster in which the probe itself was just paused. */
  public static ClusterWindow ownDelay(ClusterWindow cluster, long nanos) {
    return ownDelay(cluster, nanos, cluster.nowNanos());
  }

  /** Returns a copy of the cluster with a pause of the probe that ended at {@code endNanos}. */
  public static ClusterWindow ownDelay(ClusterWindow cluster, long nanos, long endNanos) {
    return RecordBuilder.from(cluster)
        .with("probeDelays", List.of(new ProbeDelay(endNanos, nanos)))
        .build();
  }

  /** Returns a copy of the cluster in which two threads of the probe lost part of every 100ms. */
  public static ClusterWindow throttled(ClusterWindow cluster, int percent) {
    List<ProbeDelay> delays = new ArrayList<>();
    for (int period = 599; period >= 0; period--) {
      ProbeDelay delay = new ProbeDelay(cluster.nowNanos() - period * 100 * MS, percent * MS);
      delays.addAll(List.of(delay, delay));
    }
    return RecordBuilder.from(cluster).with("probeDelays", delays).build();
  }

  /** Returns a copy of the cluster in which the member list could not be read. */
  public static ClusterWindow unlisted(ClusterWindow cluster) {
    return withMembership(
        cluster, new Membership(cluster.voters(), 0, false, List.of(), List.of()));
  }

  /** Returns a copy of the cluster in which the user did not specify the election timing. */
  public static ClusterWindow assuming(ClusterWindow cluster) {
    return RecordBuilder.from(cluster).with("otherwise", MemberTiming.ASSUMED).build();
  }

  /** Returns a copy of the cluster with the given membership. */
  public static ClusterWindow withMembership(ClusterWindow cluster, Membership membership) {
    return RecordBuilder.from(cluster).with("membership", membership).build();
  }

  /** Returns a copy of the cluster in which the probe's own clock has jumped. */
  public static ClusterWindow clockStep(ClusterWindow cluster, long nanos) {
    return RecordBuilder.from(cluster).with("clockStepNanos", nanos).build();
  }
}
