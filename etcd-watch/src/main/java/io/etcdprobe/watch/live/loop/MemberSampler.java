package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.common.timing.NanoClock;
import io.etcdprobe.core.watch.heatmap.HeatmapRecorder;
import io.etcdprobe.core.watch.member.MetricsReading;
import io.etcdprobe.core.watch.member.RaftReading;
import io.etcdprobe.core.watch.member.ReadError;
import io.etcdprobe.core.watch.member.ReadResult;
import io.etcdprobe.watch.live.polling.PollingPolicy;
import io.etcdprobe.watch.live.polling.PollingThreads;
import io.etcdprobe.watch.live.polling.QuietPeriod;
import io.etcdprobe.watch.live.polling.SharedLimits;
import io.etcdprobe.watch.live.polling.SourceInterval;
import io.etcdprobe.watch.live.timer.SleepClock;
import java.net.URI;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * Polls one member: which source is asked when, where the result goes, and whether it is unusual.
 */
final class MemberSampler implements AutoCloseable {

  private static final long SECOND = 1_000_000_000L;

  /** A test request that takes this much longer than the fastest one is unusual. */
  private static final long PULSE_HANGS_NANOS = SECOND / 4;

  /** The window of the network rules. */
  private static final long SLOW_REMEMBERED_NANOS = 30 * SECOND;

  /** Time until a member without a leader is polled again. */
  private static final long LEADERLESS_NANOS = 750_000_000;

  final WatchedMember member;
  final PollingThreads threads;
  private final SleepClock clock;
  final MemberSource source;
  private final MetricsRequest metricsRequest;
  private final LeaderLog leaders;
  private final SharedLimits sharedLimits;
  private final QuietPeriod quiet;
  private final PollingPolicy policy;
  private final RareRequest rareRaft = new RareRequest();
  private final RareRequest rareStatus = new RareRequest();
  private final RareRequest rareSerializable = new RareRequest();

  /** Used by the pulse's thread only. */
  private boolean pulseWasLate;

  /** When the quorum was last slow or silent; initially long ago. */
  private volatile long quorumSlowAt;

  /**
   * @param clock for everything here, including the source
   * @param sharedLimits collects scheduling delays and limits concurrent requests
   * @param quiet is ended by unusual results, and reduces polling while it lasts
   * @param heatmap counts its fdatasyncs
   * @param heartbeatNanos the heartbeat interval of a member that does not show its own. A stall of
   *     this length is kept, and a quorum that takes a quarter of it is polled more often
   */
  MemberSampler(
      SleepClock clock,
      URI endpoint,
      MemberSource source,
      LeaderLog leaders,
      SharedLimits sharedLimits,
      QuietPeriod quiet,
      PollingPolicy policy,
      HeatmapRecorder heatmap,
      long heartbeatNanos) {
    this.clock = clock;
    this.source = source;
    this.leaders = leaders;
    this.sharedLimits = sharedLimits;
    this.quiet = quiet;
    this.policy = policy;
    this.member =
        new WatchedMember(
            endpoint,
            policy.rounds() != null,
            heartbeatNanos,
            (fsyncs, longest) -> heatmap.add(clock.instant().toEpochMilli(), fsyncs, longest));
    this.threads =
        new PollingThreads(clock, endpoint.getAuthority(), policy, quiet, sharedLimits.ownDelay());
    this.metricsRequest = new MetricsRequest(clock, source, member);
    this.quorumSlowAt = clock.nanoTime() - SLOW_REMEMBERED_NANOS;
  }

  /** Starts polling. */
  void start(MemberIntervals intervals, Canary canary) {
    SourceInterval usual = intervals.usual();
    String key = canary.key();
    long nanos = usual.nanos();
    threads.start(
        "raft",
        SourceInterval.always(nanos / 2),
        () -> pollRaft(Math.min(nanos / 2, LEADERLESS_NANOS), intervals.read().idles()));
    // By this small request most faults show first.
    threads.start(
        "linearizable",
        intervals.read(),
        unlessSilent(() -> pollPulse(key)),
        () -> policy.pollsEachSecond(member.linearizable.latest()));
    start("metrics", intervals.metrics(), this::pollMetrics);
    start("status", usual, this::pollStatus);
    start("serializable", usual, () -> pollSerializable(key));
    if (canary.written()) {
      start("put", intervals.write(), () -> pollWrite(key, intervals.supervised()));
    }
    start("health", intervals.health(), this::pollHealth);
    // These two have the same answer on every member.
    start("alarms", intervals.alarms(), () -> poll(member.alarms, source::alarms));
    start("members", intervals.members(), () -> pollMembers(nanos));
  }

  private void start(String what, SourceInterval interval, PollingThreads.Request request) {
    threads.start(what, interval, unlessSilent(request));
  }

  /** A request that is left out if the policy has none for a member that answers nothing. */
  private PollingThreads.Request unlessSilent(PollingThreads.Request request) {
    return () -> {
      if (policy.pollsSilentMember(quiet.at(clock.nanoTime())) || !member.silent()) {
        request.send();
      }
    };
  }

  /**
   * Polls the live raft state. If the member does not serve it, the status is used instead, and the
   * live state is rarely polled.
   *
   * @param rarelyTested whether linearizable reads of this member are rare while all is quiet
   */
  private void pollRaft(long leaderlessNanos, boolean rarelyTested) throws InterruptedException {
    RaftReading answer = pollRaftOnce();
    if (rarelyTested && answer != null && quiet.at(clock.nanoTime())) {
      checkProgress(answer);
    }
    for (int again = 0; again < policy.leaderlessRequests(); again++) {
      if (answer == null || answer.hasLeader() || threads.closed()) {
        return;
      }
      clock.sleep(leaderlessNanos);
      answer = pollRaftOnce();
    }
  }

  /**
   * Ends the quiet period if committed entries wait for half a heartbeat interval. Raft applies
   * them only after the WAL is synced, so this shows a slow disk without a test write.
   */
  private void checkProgress(RaftReading before) throws InterruptedException {
    if (before.applied() < before.commit()) {
      clock.sleep(member.heartbeatNanos() / 2);
      RaftReading after = pollRaftOnce();
      if (after != null && after.applied() < before.commit()) {
        quiet.disturb();
      }
    }
  }

  private @Nullable RaftReading pollRaftOnce() throws InterruptedException {
    ReadResult<RaftReading> result =
        rareRaft.due(member.servesRaft())
            ? poll(member.raft, source::raft)
            : poll(member.status, source::status).map(RaftReading::of);
    RaftReading answer = result.answer();
    if (answer == null || member.foreign()) {
      return answer;
    }
    boolean changed = leaders.see(answer, result.endNanos());
    if (changed || !answer.hasLeader()) {
      quiet.alarm();
    }
    if (changed && policy.rounds() == null) {
      // The previous leader's vote proves a planned move, and it is gone after the next change.
      quiet.hurry();
    }
    return answer;
  }

  /**
   * Polls the status. It repeats most of the raft state and the metrics, so it is rarely polled if
   * these are available, or if {@link #pollRaft} polls it anyway. Behind a load balancer it comes
   * from another member, and {@link ProxyDetector} needs several answers to see that.
   */
  private void pollStatus() throws InterruptedException {
    boolean repeated = (member.raft.answers() || !member.servesRaft()) && member.status.answers();
    if (rareStatus.due(!repeated || member.answersWithTwoIds())) {
      poll(member.status, source::status);
    }
    member.timingMeter.poll(member, source);
  }

  /**
   * Polls the member list. Without it a member has no name, so a failed first request is repeated
   * soon if the member answers others.
   */
  private void pollMembers(long againNanos) throws InterruptedException {
    poll(member.members, source::members);
    if (member.members.last() == null && member.raft.answers()) {
      clock.sleep(againNanos);
      poll(member.members, source::members);
    }
  }

  /**
   * Polls the health and reads the start options. Both may take long, and nothing waits for them.
   */
  private void pollHealth() throws InterruptedException {
    if (policy.readsStartOptions()) {
      member.start = source.start();
    }
    member.triedStart = true;
    poll(member.health, source::health);
  }

  private void pollPulse(String key) throws InterruptedException {
    ReadResult<Long> pulse = pollQuorum(member.linearizable, () -> source.linearizableRead(key));
    boolean late =
        pulse.ok()
            && sharedLimits
                .ownDelay()
                .late(pulse, member.linearizable.quickest() + member.heartbeatNanos() / 2);
    if (late && pulseWasLate) {
      quiet.disturb();
    }
    pulseWasLate = late;
  }

  /** Returns whether a linearizable read has been in progress for unusually long. */
  boolean pulseHangs(long now) {
    long waiting = member.linearizable.waitingNanos(now);
    return waiting > PULSE_HANGS_NANOS
        && waiting - sharedLimits.ownDelay().within(now - waiting, now)
            > hangLimit(member.linearizable);
  }

  private static long hangLimit(History<Long> requests) {
    long quickest = requests.quickest();
    return (quickest == Long.MAX_VALUE ? 0 : quickest) + PULSE_HANGS_NANOS;
  }

  /**
   * Sends a test write.
   *
   * @param supervised whether all members are polled at once if this write hangs. Otherwise that is
   *     noticed only when it times out
   */
  private void pollWrite(String key, boolean supervised) throws InterruptedException {
    if (supervised) {
      long limit = hangLimit(member.puts);
      clock.start(Thread.ofVirtual(), () -> hurryIfWriteHangs(limit));
    }
    pollQuorum(member.puts, () -> source.emptyWrite(key));
  }

  private void hurryIfWriteHangs(long limitNanos) {
    try {
      clock.sleep(limitNanos);
    } catch (InterruptedException closing) {
      return;
    }
    // A write that has waited for less time is the next one.
    if (member.puts.waitingNanos(clock.nanoTime()) >= limitNanos / 2) {
      quiet.hurry();
    }
  }

  /** Makes a request that needs the quorum. */
  private ReadResult<Long> pollQuorum(History<Long> history, Callable<ReadResult<Long>> request)
      throws InterruptedException {
    ReadResult<Long> outcome = poll(history, request);
    if (!outcome.ok() || outcome.nanos() >= member.heartbeatNanos() / 4) {
      quorumSlowAt = outcome.endNanos();
    }
    return outcome;
  }

  /**
   * Makes a serializable read, for comparison if the quorum is or was slow; else rarely. Rules call
   * a quorum slow that takes half a heartbeat interval longer than the member alone.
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
    if (!member.foreign()) {
      leaders.see(outcome);
    }
    if (member.stalls.see(outcome) >= policy.unusualStallNanos(member.heartbeatNanos())) {
      quiet.alarm();
    }
  }

  /**
   * Makes a request, and ends the quiet period if the result is unusual: a failure after an answer,
   * or an answer slower than recent ones. Requests that have always failed (writes to a learner,
   * missing permissions) are not unusual, nor is a slow page of metrics: large ones vary.
   */
  private <T> ReadResult<T> poll(History<T> history, Callable<ReadResult<T>> request)
      throws InterruptedException {
    ReadResult<T> outcome =
        history == member.linearizable
            ? send(history, request) // a pulse never waits for others, or it would seem to hang
            : sharedLimits
                .requestLimiter()
                .send(!history.fails() && !quorumSilent(), () -> send(history, request));
    long quickest = history.quickest();
    history.add(outcome); // first, so that a woken thread sees it
    if (quickest == Long.MAX_VALUE) {
      return outcome;
    }
    if (!outcome.ok()) {
      quiet.alarm();
    } else if (history != member.metrics
        && policy.late(outcome, quickest, member.heartbeatNanos(), sharedLimits.ownDelay())) {
      quiet.disturb();
    }
    return outcome;
  }

  private <T> ReadResult<T> send(History<T> history, Callable<ReadResult<T>> request)
      throws InterruptedException {
    history.sent(clock.nanoTime());
    return guarded(clock, request);
  }

  /** Whether the linearizable read hangs, or the last one did. */
  private boolean quorumSilent() {
    ReadResult<Long> latest = member.linearizable.latest();
    ReadError error = latest == null ? null : latest.error();
    return (error != null && error.ofMember()) || pulseHangs(clock.nanoTime());
  }

  /**
   * Turns a defect in a source into a failed result, so that its sampling continues. The same holds
   * for a machine that refuses another thread.
   */
  static <T> ReadResult<T> guarded(NanoClock clock, Callable<ReadResult<T>> request)
      throws InterruptedException {
    long start = clock.nanoTime();
    try {
      return request.call();
    } catch (InterruptedException ended) {
      throw ended;
    } catch (Exception | OutOfMemoryError | StackOverflowError defect) {
      return ReadResult.failed(
          start,
          clock.nanoTime(),
          new ReadError(ReadError.Kind.OTHER, "defect in etcd-probe: " + defect));
    }
  }

  @Override
  public void close() {
    threads.close();
    source.close();
  }
}
