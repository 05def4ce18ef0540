package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.common.timing.ClientDeadlines;
import io.etcdprobe.core.common.timing.NanoClock;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.RaftReading;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.watch.client.grpc.LateResponse;
import io.etcdprobe.watch.live.polling.PollingThreads;
import io.etcdprobe.watch.live.polling.QuietPeriod;
import io.etcdprobe.watch.live.polling.SchedulingDelay;
import io.etcdprobe.watch.live.polling.SourceInterval;
import io.etcdprobe.watch.timer.SleepClock;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls one member. It schedules the requests, stores their results and detects unusual results.
 */
final class MemberSampler implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(MemberSampler.class);

  private static final long SECOND = 1_000_000_000L;

  /**
   * A test read or write counts as hanging if it takes this much longer than the fastest recent
   * one.
   */
  private static final long HANG_NANOS = SECOND / 4;

  /**
   * How long serializable reads are sent more often after a slow request. Only requests that need
   * the quorum count. The rules that diagnose the network examine a period of the same length.
   */
  private static final long SLOW_REMEMBERED_NANOS = 30 * SECOND;

  /**
   * A response counts as late if it takes this much longer than the fastest response. The rules
   * that diagnose the etcd process use the same threshold.
   */
  private static final long LATE_NANOS = 20_000_000;

  /** The time between two linearizable reads for 30s after one has hung. */
  private static final long FOLLOW_NANOS = SECOND / 4;

  /** The greatest age of the Raft state. The rules need one from the last 5s. */
  private static final long IDLE_RAFT_NANOS = 4 * SECOND + SECOND / 4;

  /** The delay before a member without a leader is polled again. */
  private static final long LEADERLESS_NANOS = 750_000_000;

  /**
   * The order in which all sources are polled on demand. Requests whose latency counts go alone,
   * and the metrics follow the write, so that they include its fsync.
   */
  static final List<Predicate<String>> STAGES =
      List.of(
          "raft"::equals,
          "linearizable"::equals,
          "put"::equals,
          Set.of("metrics", "alarms", "members", "host")::contains);

  final WatchedMember member;
  final PollingThreads threads;
  private final SleepClock clock;
  final MemberSource source;
  private final MetricsRequest metricsRequest;
  private final LeaderLog leaders;
  private final SchedulingDelay ownDelay;
  private final QuietPeriod quiet;
  private final RareRequest rareRaft = new RareRequest();
  private final RareRequest rareStatus = new RareRequest();
  private final RareRequest rareSerializable = new RareRequest();

  /**
   * Whether the previous linearizable read was slow. Only the thread that sends these reads uses
   * it.
   */
  private boolean readWasLate;

  /** When a linearizable read last hung. Only the thread that sends these reads uses it. */
  private long stalledAt;

  /**
   * The last time that a request was slow or failed. Only requests that need the quorum count. The
   * initial value is in the past.
   */
  private volatile long quorumSlowAt;

  /** When the latest late response arrived. */
  private volatile long lateAt;

  /**
   * Creates a sampler without starting it.
   *
   * @param clock the clock for this sampler and its requests
   * @param ownDelay records pauses of this process
   * @param quiet tracks whether anything unusual was seen recently. If not, polling slows down.
   * @param heartbeatNanos the heartbeat interval to assume if the member does not report its own.
   *     WAL stalls of at least this length are kept. Requests that need the quorum count as slow at
   *     a quarter of this interval, and then cause more polling.
   */
  MemberSampler(
      SleepClock clock,
      URI endpoint,
      MemberSource source,
      LeaderLog leaders,
      SchedulingDelay ownDelay,
      QuietPeriod quiet,
      long heartbeatNanos) {
    this.clock = clock;
    this.source = source;
    this.leaders = leaders;
    this.ownDelay = ownDelay;
    this.quiet = quiet;

    this.member = new WatchedMember(endpoint, heartbeatNanos);

    this.threads = new PollingThreads(clock, endpoint.getAuthority(), quiet, ownDelay);
    this.metricsRequest = new MetricsRequest(clock, source, member);
    this.quorumSlowAt = clock.nanoTime() - SLOW_REMEMBERED_NANOS;
    this.stalledAt = quorumSlowAt;
    this.lateAt = quorumSlowAt;
  }

  /** Starts one polling thread for each kind of request to the member. */
  void start(MemberIntervals intervals, Canary canary, WriteGate writes) {
    SourceInterval usual = intervals.usual();
    String key = canary.key();
    long nanos = usual.nanos();
    threads.start(
        "raft",
        SourceInterval.always(nanos / 2),
        () -> {
          if (!intervals.supervised() || threads.asked("raft") || !provenByWrites(nanos / 2)) {
            pollRaft(Math.min(nanos / 2, LEADERLESS_NANOS));
          }
        });
    // Most faults show up first in the linearizable read, which is a small request.
    threads.start(
        "linearizable", intervals.read(), () -> pollLinearizable(key, intervals.read().idles()));
    threads.start("metrics", intervals.metrics(), this::pollMetrics);
    threads.start("status", usual, this::pollStatus);
    threads.start("serializable", usual, () -> pollSerializable(key));
    if (canary.written()) {
      threads.start("put", intervals.write(), () -> pollWrite(key, intervals.supervised(), writes));
    }
    threads.start("health", intervals.health(), this::pollHealth);
    // The alarms and the member list are the same on every member.
    threads.start("alarms", intervals.alarms(), () -> poll(member.alarms, source::alarms));
    threads.start("members", intervals.members(), () -> pollMembers(nanos));
  }

  /**
   * Returns whether the Raft state can wait, because all is well and test writes keep succeeding. A
   * write needs the member, its disk and a leader, so it is late whenever the state would be.
   */
  private boolean provenByWrites(long untilNextNanos) {
    long now = clock.nanoTime();
    ReadResult<?> state = member.raft.latest();
    ReadResult<?> write = member.puts.latest();
    return quiet.at(now)
        && quiet.nothingFound()
        && state != null
        && state.ok()
        && now + untilNextNanos - state.endNanos() < IDLE_RAFT_NANOS
        && write != null
        && write.ok()
        && now - write.endNanos() < SECOND
        && member.puts.waitingNanos(now) == 0;
  }

  /**
   * Polls the Raft state from {@code /debug/vars}. If the member does not serve that path, the
   * status is used instead and the path is retried only occasionally.
   */
  private void pollRaft(long leaderlessNanos) throws InterruptedException {
    RaftReading response = pollRaftOnce();
    if (response != null && quiet.at(clock.nanoTime())) {
      checkProgress(response);
    }
    while (response != null && !response.hasLeader() && !threads.closed()) {
      clock.sleep(leaderlessNanos);
      response = pollRaftOnce();
    }
  }

  /**
   * Ends the quiet period if committed entries are late, because few test requests are sent during
   * it. Raft applies entries only after the WAL is synced, so late ones show a slow disk. The
   * leader also knows which entries each follower has confirmed. That shows a follower's slow link,
   * which need not delay our own requests for its state. A healthy round trip is shorter than a
   * heartbeat interval (etcd's tuning guide).
   */
  private void checkProgress(RaftReading raft) throws InterruptedException {
    long heartbeat = member.heartbeatNanos();
    if (staysBehind(raft, RaftReading::applied, heartbeat / 2)
        || staysBehind(raft, RaftReading::replicated, heartbeat)) {
      quiet.disturb();
    }
  }

  /** Returns whether an index needs more than the given time to reach a reading's commit index. */
  private boolean staysBehind(RaftReading before, ToLongFunction<RaftReading> index, long nanos)
      throws InterruptedException {
    if (index.applyAsLong(before) >= before.commit()) {
      return false;
    }
    clock.sleep(nanos);
    RaftReading after = pollRaftOnce();
    return after != null && index.applyAsLong(after) < before.commit();
  }

  private @Nullable RaftReading pollRaftOnce() throws InterruptedException {
    ReadResult<RaftReading> result =
        rareRaft.due(member.servesRaft())
            ? poll(member.raft, source::raft)
            : poll(member.status, source::status).map(RaftReading::of);
    noteDelay(result, result.nanos());
    RaftReading response = result.answer();
    if (response == null || member.foreign()) {
      return response;
    }
    boolean changed = leaders.see(response, result.endNanos());
    if (changed || !response.hasLeader()) {
      quiet.disturb();
    }
    if (changed) {
      // Poll all members now to see how the previous leader voted. If it voted for the new leader,
      // this is evidence of a planned leadership transfer. The next leader change would overwrite
      // that vote.
      quiet.hurry();
    }
    return response;
  }

  /**
   * Polls the status. The status mostly duplicates the Raft state and the metrics. So most status
   * requests are skipped while the member responds to Raft state requests. They are also skipped
   * while {@link #pollRaft} already polls the status.
   *
   * <p>No request is skipped if the Raft state and the status have different member IDs. The
   * endpoint may then be a load balancer, and {@link ProxyDetector} needs several responses to
   * detect a load balancer.
   */
  private void pollStatus() throws InterruptedException {
    boolean repeated = (member.raft.answers() || !member.servesRaft()) && member.status.answers();
    if (rareStatus.due(!repeated || member.respondsWithTwoIds())) {
      poll(member.status, source::status);
    }
    member.timingMeter.poll(member, source);
  }

  /**
   * Polls the member list. The members' names come from this list, so it is needed early. If the
   * first request fails although Raft state requests succeed, it is retried soon.
   */
  private void pollMembers(long againNanos) throws InterruptedException {
    poll(member.members, source::members);
    if (member.members.last() == null && member.raft.answers()) {
      clock.sleep(againNanos);
      poll(member.members, source::members);
    }
  }

  /**
   * Polls the health endpoint and reads the member's startup flags. Both steps may be slow, but
   * they do not delay other requests. A member without a leader is not asked for its health,
   * because it would log a warning, and its metrics already show the reason.
   */
  private void pollHealth() throws InterruptedException {
    member.start = source.start();
    member.triedStart = true;
    while (!WriteGate.tried(member.metrics, clock.nanoTime()) && !threads.closed()) {
      clock.sleep(member.heartbeatNanos() / 4);
    }
    MetricsReading page = member.metrics.last();
    // The metrics can take long on a busy node, and the Raft state is much smaller.
    RaftReading state = member.raft.last();
    if (page == null
        ? state == null || state.hasLeader()
        : page.value(EtcdMetric.HAS_LEADER) != 0) {
      poll(member.health, source::health);
    }
  }

  /**
   * Sends a linearizable read.
   *
   * @param follows whether to keep sending them in quick succession after a stall. A read sees only
   *     the rest of a stall, so at the usual rate, the next stalls would look up to a second
   *     shorter
   */
  private void pollLinearizable(String key, boolean follows) throws InterruptedException {
    readOnce(key);
    while (follows && clock.nanoTime() - stalledAt < SLOW_REMEMBERED_NANOS && !threads.closed()) {
      clock.sleep(FOLLOW_NANOS);
      readOnce(key);
    }
  }

  private void readOnce(String key) throws InterruptedException {
    ReadResult<Long> read =
        pollQuorum(member.linearizable, late -> source.linearizableRead(key, late));
    boolean late =
        read.ok()
            && ownDelay.late(read, member.linearizable.minLatency() + member.heartbeatNanos() / 2);
    if (late && readWasLate) {
      quiet.disturb();
    }
    readWasLate = late;
    if (read.ok() && ownDelay.late(read, hangLimit(member.linearizable))) {
      stalledAt = read.endNanos();
    }
  }

  private static long hangLimit(RecentResults<Long> requests) {
    long minLatency = requests.minLatency();
    return (minLatency == Long.MAX_VALUE ? 0 : minLatency) + HANG_NANOS;
  }

  /**
   * Sends a test write.
   *
   * @param supervised whether all members are polled immediately if this write hangs. Otherwise, a
   *     hang is noticed only when the write times out.
   */
  private void pollWrite(String key, boolean supervised, WriteGate gate)
      throws InterruptedException {
    while (gate.waits(clock.nanoTime()) && !threads.closed()) {
      clock.sleep(member.heartbeatNanos() / 4);
    }
    if (threads.closed() || gate.overQuota() || WriteGate.refused(member, clock.nanoTime())) {
      return;
    }
    if (supervised) {
      long limit = hangLimit(member.puts);
      clock.start(Thread.ofVirtual(), () -> hurryIfWriteHangs(limit));
    }
    boolean worked = member.puts.answers();
    if (!pollQuorum(member.puts, late -> source.emptyWrite(key, late)).ok() && worked) {
      threads.pollNow("raft"::equals);
    }
  }

  private void hurryIfWriteHangs(long limitNanos) {
    try {
      clock.sleep(limitNanos);
    } catch (InterruptedException closing) {
      return;
    }
    // Check that the pending write is still the write that this thread supervises. A write that has
    // waited for less than half of the limit is a newer write.
    if (member.puts.waitingNanos(clock.nanoTime()) >= limitNanos / 2) {
      // Only a late Raft state tells a pause from a slow disk.
      if (quiet.at(clock.nanoTime())) {
        threads.pollNow("raft"::equals);
      }
      quiet.hurry();
    }
  }

  /**
   * Sends a request that needs the quorum, and records if it was slow or failed. After a timeout,
   * the next request is sent, but this one stays open for as long as a client's would. If it still
   * succeeds, that result replaces the timeout (decision 0090).
   */
  private ReadResult<Long> pollQuorum(
      RecentResults<Long> history, Function<LateResponse<Long>, ReadResult<Long>> request)
      throws InterruptedException {
    CompletableFuture<ReadResult<Long>> late = new CompletableFuture<>();
    Duration limit = Duration.ofNanos(ClientDeadlines.requestNanos(member.electionNanos()));
    ReadResult<Long> outcome =
        poll(history, () -> request.apply(new LateResponse<>(limit, late::complete)));
    var _ = late.thenAccept(response -> history.replace(outcome, response));
    if (!outcome.ok() || outcome.nanos() >= member.heartbeatNanos() / 4) {
      quorumSlowAt = outcome.endNanos();
    }
    return outcome;
  }

  /**
   * Sends a serializable read. It needs no quorum, so it shows the member's own latency. The
   * diagnosis rules consider the quorum slow if it adds half a heartbeat interval to that latency.
   *
   * <p>Normally, the read is sent only occasionally. It is sent on every call if a request that
   * needs the quorum was recently slow.
   */
  private void pollSerializable(String key) throws InterruptedException {
    boolean slow = clock.nanoTime() - quorumSlowAt <= SLOW_REMEMBERED_NANOS;
    if (rareSerializable.due(slow || !member.serializable.answers())) {
      poll(member.serializable, () -> source.serializableRead(key));
    }
  }

  private void pollMetrics() throws InterruptedException {
    ReadResult<MetricsReading> outcome = poll(member.metrics, metricsRequest::send);
    member.sizes.see(outcome);
    long stall = member.stalls.see(outcome);
    noteDelay(outcome, stall);
    if (!member.foreign()) {
      leaders.see(outcome);
    }
    if (stall >= member.heartbeatNanos() / 2) {
      quiet.disturb();
    }
  }

  /** Notes a delay that could explain an election. A poll may see only a part of it. */
  private void noteDelay(ReadResult<?> result, long nanos) {
    RaftReading known = member.raft.last();
    if (known != null && (!result.ok() || nanos >= member.electionNanos() / 4)) {
      leaders.heldUp(known.memberId(), result.endNanos());
    }
  }

  /**
   * Sends a request and stores the result. An unusual result speeds up polling by ending the {@link
   * QuietPeriod}. A result is unusual if it is a failure after a success, or if it is slower than
   * recent responses. The first failure also has the cluster evaluated at once.
   *
   * <p>There are two exceptions. A request that has always failed is treated as normal, such as a
   * write to a learner or a request without permission. A slow metrics response is also treated as
   * normal, because the latency of such large responses varies.
   */
  private <T> ReadResult<T> poll(RecentResults<T> history, Callable<ReadResult<T>> request)
      throws InterruptedException {
    history.sent(clock.nanoTime());
    ReadResult<T> outcome = guarded(clock, request);
    long minLatency = history.minLatency();
    boolean answered = history.answers();
    member.shutdownNanos = source.shutdownNanos();
    ReadResult<T> previous = history.latest();
    history.add(outcome); // Store the result before waking threads that read it.
    if (minLatency == Long.MAX_VALUE) {
      return outcome;
    }
    if (!outcome.ok() && answered && history == member.raft) {
      quiet.failed();
    } else if (!outcome.ok() && answered) {
      quiet.hurry();
    } else if (!outcome.ok()) {
      quiet.disturb();
    } else if (history != member.metrics && isUnusual(outcome, previous, minLatency)) {
      quiet.disturb();
    }
    return outcome;
  }

  /**
   * Returns whether a response was a heartbeat interval late, or slightly late for the second time
   * in a row or within three seconds. Every machine has single short delays, and each would triple
   * the polling for 30s.
   */
  private boolean isUnusual(
      ReadResult<?> response, @Nullable ReadResult<?> previous, long usualNanos) {
    long heartbeat = member.heartbeatNanos();
    long late = usualNanos + Math.min(LATE_NANOS, heartbeat / 4);
    if (response.nanos() < late) {
      return false;
    }
    // Requests that overlap share one delay.
    long since = response.startNanos() - lateAt;
    lateAt = response.endNanos();
    return response.nanos() - usualNanos >= heartbeat
        || (previous != null && previous.nanos() >= late)
        || (since > 0 && since < 3 * SECOND);
  }

  /**
   * Runs a request and converts an unexpected exception into a failed result, so that sampling
   * continues. This includes the {@code OutOfMemoryError} that is thrown when the machine cannot
   * start another thread.
   */
  static <T> ReadResult<T> guarded(NanoClock clock, Callable<ReadResult<T>> request)
      throws InterruptedException {
    long start = clock.nanoTime();
    try {
      ReadResult<T> result = request.call();
      if (!result.ok()) {
        LOG.debug("Request failed after {}ms: {}", result.nanos() / 1_000_000, result.error());
      }
      return result;
    } catch (InterruptedException ended) {
      throw ended;
    } catch (Exception | OutOfMemoryError | StackOverflowError defect) {
      LOG.debug("Request failed unexpectedly", defect);
      return ReadResult.failed(
          start,
          clock.nanoTime(),
          new ReadError(
              ReadError.Kind.OTHER, "internal error (please report this bug): " + defect));
    }
  }

  @Override
  public void close() {
    threads.close();
    source.close();
  }
}
