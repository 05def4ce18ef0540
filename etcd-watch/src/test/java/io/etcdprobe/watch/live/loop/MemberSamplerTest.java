package io.etcdprobe.watch.live.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.member.Alarm;
import io.etcdprobe.core.member.FlagsReading;
import io.etcdprobe.core.member.HealthReading;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.RaftReading;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.member.StatusReading;
import io.etcdprobe.watch.client.grpc.LateResponse;
import io.etcdprobe.watch.live.polling.QuietPeriod;
import io.etcdprobe.watch.live.polling.SchedulingDelay;
import io.etcdprobe.watch.live.polling.SourceInterval;
import io.etcdprobe.watch.timer.ScriptedClock;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(ScriptedClock.TEST_SECONDS)
class MemberSamplerTest {

  private static final long MINUTE = 60_000_000_000L;

  private static final SourceInterval OFTEN = SourceInterval.always(20_000_000);

  private static final Canary READ_ONLY = new Canary("key", false);

  private final ScriptedClock clock = new ScriptedClock();

  /** A fake member that counts the requests it receives. */
  private final class Counting implements PollingOnlySource {

    private final AtomicInteger raft = new AtomicInteger();
    private final AtomicInteger status = new AtomicInteger();
    private final AtomicInteger serializable = new AtomicInteger();
    private final AtomicInteger quorum = new AtomicInteger();
    private final List<LateResponse<Long>> open = new CopyOnWriteArrayList<>();
    private volatile boolean timesOut;
    private volatile boolean quorumAnswers = true;
    private volatile boolean raftServed = true;
    private volatile boolean serializableResponds = true;
    private volatile Duration quorumLatency = Duration.ofMillis(24);
    private volatile @Nullable ElectionTiming timing;
    private volatile boolean raftAnswers = true;
    private volatile boolean statusAnswers = true;
    private final AtomicInteger health = new AtomicInteger();
    private volatile boolean metricsAnswer = true;
    private volatile String leader = "8";

    private <T> ReadResult<T> outcome(boolean answers, T answer) {
      long now = clock.nanoTime();
      return answers
          ? ReadResult.answered(now, now, answer)
          : ReadResult.failed(now, now, new ReadError(ReadError.Kind.REFUSED, "refused"));
    }

    @Override
    public ReadResult<RaftReading> raft() {
      raft.incrementAndGet();
      if (!raftServed) {
        long now = clock.nanoTime();
        return ReadResult.failed(now, now, new ReadError(ReadError.Kind.FORBIDDEN, "not here"));
      }
      return outcome(
          raftAnswers,
          new RaftReading("8", 1, 1, 1, leader, "StateLeader", Map.of(), timing, false));
    }

    @Override
    public ReadResult<StatusReading> status() {
      status.incrementAndGet();
      return outcome(
          statusAnswers,
          new StatusReading(
              "c", "8", "8", 1, 1, 1, 1, 1, false, "3.4.23", List.of(), "", null, ""));
    }

    @Override
    public ReadResult<MetricsReading> metrics() {
      return outcome(
          metricsAnswer, new MetricsReading(Map.of(), Map.of(), Map.of(), Map.of(), null));
    }

    @Override
    public ReadResult<HealthReading> health() {
      health.incrementAndGet();
      return outcome(true, new HealthReading(true, ""));
    }

    @Override
    public ReadResult<List<Alarm>> alarms() {
      return outcome(true, List.of());
    }

    @Override
    public ReadResult<List<MemberInfo>> members() {
      return outcome(true, List.of());
    }

    @Override
    public ReadResult<Long> emptyWrite(String key, @Nullable LateResponse<Long> late) {
      return outcome(true, 1L);
    }

    @Override
    public ReadResult<Long> shortestLeaseSeconds() {
      return outcome(true, 2L);
    }

    @Override
    public ReadResult<Long> linearizableRead(String key, @Nullable LateResponse<Long> late) {
      quorum.incrementAndGet();
      if (timesOut) {
        open.add(Objects.requireNonNull(late));
        return outcome(true, 1L).failed(new ReadError(ReadError.Kind.TIMEOUT, "timed out"));
      }
      if (!quorumAnswers) {
        return outcome(false, 0L);
      }
      long now = clock.nanoTime();
      return ReadResult.answered(now - quorumLatency.toNanos(), now, 1L);
    }

    @Override
    public ReadResult<Long> serializableRead(String key) {
      serializable.incrementAndGet();
      return outcome(serializableResponds, 1L);
    }

    @Override
    public @Nullable FlagsReading start() {
      return null;
    }

    @Override
    public void close() {}
  }

  /**
   * Waits until the member has received the given number of status requests. Returns how many Raft
   * state requests it received in that time.
   */
  private int raftDuring(Counting member, int requests) {
    return raftDuring(member, member.status, requests);
  }

  private int raftDuring(Counting member, AtomicInteger other, int requests) {
    int before = member.raft.get();
    int until = other.get() + requests;
    clock.runUntil("enough requests are sent", MINUTE, () -> other.get() >= until);
    return member.raft.get() - before;
  }

  @Test
  void replacesATimeoutWithTheLateResponseAndKeepsSending() {
    Counting member = new Counting();
    member.timesOut = true;
    try (MemberSampler sampler =
        sampler("http://m1:1", member, new QuietPeriod(clock, QuietPeriod.NEVER))) {
      sampler.start(MemberIntervals.of(OFTEN, OFTEN), READ_ONLY, new WriteGate());
      raftDuring(member, member.quorum, 3);
      ReadResult<Long> response = ReadResult.answered(0, clock.nanoTime(), 1L);

      member.open.getFirst().receiver().accept(response);

      assertThat(member.open.getFirst().limit()).hasSeconds(7);
      assertThat(sampler.member.linearizable.all().getFirst()).isEqualTo(response);
      assertThat(sampler.member.linearizable.fails()).isTrue();
    }
  }

  @Test
  void sendsSerializableReadsOftenOnlyIfTheyFailOrLinearizableReadsAreSlow() {
    Counting member = new Counting();
    try (MemberSampler sampler =
        sampler("http://m1:1", member, new QuietPeriod(clock, QuietPeriod.NEVER))) {
      sampler.start(MemberIntervals.of(OFTEN, OFTEN), READ_ONLY, new WriteGate());
      raftDuring(member, member.serializable, 3);
      assertThat(raftDuring(member, member.serializable, 10))
          .as("all responses are fast")
          .isGreaterThan(50);

      member.serializableResponds = false;
      raftDuring(member, member.serializable, 3);
      assertThat(raftDuring(member, member.serializable, 20))
          .as("the member does not respond")
          .isLessThan(70);

      member.serializableResponds = true;
      raftDuring(member, member.serializable, 3);
      assertThat(raftDuring(member, member.serializable, 10))
          .as("the member responds")
          .isGreaterThan(50);

      member.quorumLatency = Duration.ofMillis(25);
      raftDuring(member, member.serializable, 3);
      member.quorumLatency = Duration.ofMillis(24);
      assertThat(raftDuring(member, member.serializable, 20))
          .as("the member was slow recently")
          .isLessThan(70);
    }
  }

  @Test
  void pollsStatusOftenOnlyWhileRaftStateOrStatusRequestsFail() {
    Counting member = new Counting();
    try (MemberSampler sampler =
        sampler("http://m1:1", member, new QuietPeriod(clock, QuietPeriod.NEVER))) {
      sampler.start(MemberIntervals.of(OFTEN, OFTEN), READ_ONLY, new WriteGate());
      // The Raft state is polled twice per interval, and the status once every four intervals. So
      // there are 8 Raft state requests for each status request.
      assertThat(raftDuring(member, 10)).as("all requests get a response").isGreaterThan(50);

      member.raftAnswers = false;
      raftDuring(member, 3);
      assertThat(raftDuring(member, 20)).as("Raft state requests get no response").isLessThan(70);

      member.raftAnswers = true;
      member.statusAnswers = false;
      raftDuring(member, 3);
      assertThat(raftDuring(member, 20)).as("status requests get no response").isLessThan(70);

      member.statusAnswers = true;
      raftDuring(member, 3);
      assertThat(raftDuring(member, 10)).as("all requests get a response again").isGreaterThan(50);
    }
  }

  private int quorumDuring(Counting member, Counting other, int requests) {
    int before = member.quorum.get();
    int until = other.quorum.get() + requests;
    clock.runUntil("enough requests are sent", MINUTE, () -> other.quorum.get() >= until);
    return member.quorum.get() - before;
  }

  /**
   * All members share one {@link QuietPeriod}, so an unusual result from one member speeds up the
   * polling of all members.
   */
  @Test
  void pollsLessOftenWhileNothingIsUnusual() {
    Counting quietly = new Counting();
    Counting always = new Counting();
    Counting troubled = new Counting();
    QuietPeriod quiet = new QuietPeriod(clock, 200_000_000);
    try (MemberSampler first = sampler("http://m1:1", quietly, quiet);
        MemberSampler second = sampler("http://m2:1", troubled, quiet);
        MemberSampler third =
            sampler("http://m3:1", always, new QuietPeriod(clock, QuietPeriod.NEVER))) {
      SourceInterval eased = new SourceInterval(OFTEN.nanos(), Duration.ofHours(2).toNanos());
      first.start(MemberIntervals.of(eased, eased), READ_ONLY, new WriteGate());
      second.start(MemberIntervals.of(OFTEN, OFTEN), READ_ONLY, new WriteGate());
      third.start(MemberIntervals.of(OFTEN, OFTEN), READ_ONLY, new WriteGate());
      clock.runUntil("a quiet period begins", MINUTE, () -> quiet.at(clock.nanoTime()));
      quorumDuring(quietly, always, 5);
      int raft = quietly.raft.get();
      assertThat(quorumDuring(quietly, always, 50))
          .as("quorum requests during a quiet period")
          .isZero();
      assertThat(quietly.raft.get() - raft)
          .as("Raft state polling does not slow down")
          .isBetween(70, 130);

      troubled.raftAnswers = false;
      quorumDuring(quietly, always, 20);
      assertThat(quorumDuring(quietly, always, 50))
          .as("one member does not respond")
          .isBetween(35, 65);
    }
  }

  @Test
  void usesMembersOwnHeartbeatIntervalToDecideWhetherAResponseIsSlow() {
    Counting member = new Counting();
    QuietPeriod quiet = new QuietPeriod(clock, 100_000_000);
    try (MemberSampler sampler = sampler("http://m1:1", member, quiet)) {
      sampler.start(MemberIntervals.of(OFTEN, OFTEN), READ_ONLY, new WriteGate());
      clock.runUntil("a quiet period begins", MINUTE, () -> quiet.at(clock.nanoTime()));

      member.quorumLatency = member.quorumLatency.plusMillis(16);
      quorumDuring(member, member, 10);
      assertThat(quiet.at(clock.nanoTime()))
          .as("still quiet at 16ms above the best latency")
          .isTrue();

      member.timing = new ElectionTiming(Duration.ofMillis(40), Duration.ofMillis(400));
      clock.runUntil(
          "a slow response ends the quiet period", MINUTE, () -> !quiet.at(clock.nanoTime()));
    }
  }

  /**
   * Some requests always fail in a healthy cluster. For example, a learner rejects all linearizable
   * reads.
   */
  @Test
  void doesNotTreatRequestThatAlwaysFailedAsUnusual() {
    Counting member = new Counting();
    member.quorumAnswers = false;
    QuietPeriod quiet = new QuietPeriod(clock, 100_000_000);
    try (MemberSampler sampler = sampler("http://m1:1", member, quiet)) {
      sampler.start(MemberIntervals.of(OFTEN, OFTEN), READ_ONLY, new WriteGate());
      quorumDuring(member, member, 3);
      clock.runUntil("a quiet period begins", MINUTE, () -> quiet.at(clock.nanoTime()));

      member.quorumAnswers = true;
      quorumDuring(member, member, 3);
      member.quorumAnswers = false;
      clock.runUntil(
          "a member that stops responding ends the quiet period",
          MINUTE,
          () -> !quiet.at(clock.nanoTime()));
    }
  }

  @Test
  void fallsBackToStatusWhenRaftStateIsNotServed() {
    Counting member = new Counting();
    member.raftServed = false;
    LeaderLog leaders = new LeaderLog();
    try (MemberSampler sampler =
        new MemberSampler(
            clock,
            URI.create("http://m1:1"),
            member,
            leaders,
            new SchedulingDelay(clock),
            new QuietPeriod(clock, QuietPeriod.NEVER),
            100_000_000)) {
      sampler.start(MemberIntervals.of(OFTEN, OFTEN), READ_ONLY, new WriteGate());
      quorumDuring(member, member, 5);
      int status = member.status.get();
      int raft = member.raft.get();
      quorumDuring(member, member, 40);

      // The member does not serve its Raft state, so most of the 80 polls read the status instead.
      // A quarter of the polls still request the Raft state, in case it has become available.
      assertThat(member.status.get() - status).isBetween(50, 90);
      assertThat(member.raft.get() - raft).isBetween(10, 30);
      assertThat(leaders.term()).as("the member's leader and term are recorded").isEqualTo(1);
    }
  }

  @Test
  void doesNotAskAMemberWithoutALeaderForItsHealthIfItsMetricsAreMissing() {
    Counting member = new Counting();
    member.metricsAnswer = false;
    member.leader = "0";
    try (MemberSampler sampler =
        sampler("http://m1:1", member, new QuietPeriod(clock, QuietPeriod.NEVER))) {
      sampler.start(MemberIntervals.of(OFTEN, OFTEN), READ_ONLY, new WriteGate());
      clock.runUntil("many polls", MINUTE, () -> member.raft.get() > 50);
      assertThat(member.health).hasValue(0);

      member.leader = "8";
      clock.runUntil("it is asked for its health", 2 * MINUTE, () -> member.health.get() > 0);
    }
  }

  private MemberSampler sampler(String endpoint, MemberSource member, QuietPeriod quiet) {
    return new MemberSampler(
        clock,
        URI.create(endpoint),
        member,
        new LeaderLog(),
        new SchedulingDelay(clock),
        quiet,
        100_000_000);
  }
}
