package io.etcdprobe.watch.live.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.MemberReport;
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
import io.etcdprobe.watch.timer.ScriptedClock;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests a watch when a member's address differs from its URL in the member list. The members are
 * fakes that respond immediately.
 */
@Timeout(ScriptedClock.TEST_SECONDS)
class WatchFollowTest {

  private static final URI HERE = URI.create("http://127.0.0.1:2379");
  private static final URI FIRST = URI.create("http://10.0.0.1:2379");
  private static final URI SECOND = URI.create("http://10.0.0.2:2379");
  private static final URI MOVED = URI.create("https://10.0.0.2:2379");

  private static final long MINUTE = Duration.ofMinutes(1).toNanos();

  private final ScriptedClock clock = new ScriptedClock();

  /** Maps an address to the ID of the member that responds there. */
  private final Map<URI, String> memberAt = new ConcurrentHashMap<>();

  private final Set<URI> polled = ConcurrentHashMap.newKeySet();
  private final AtomicInteger refused = new AtomicInteger();
  private volatile List<MemberInfo> listed = List.of();

  @AfterEach
  void endThreads() {
    clock.run(0);
  }

  @Test
  void doesNotCountMemberTwiceIfItHasTwoAddresses() {
    listed = List.of(member("1", "m1", FIRST), member("2", "m2", SECOND));
    memberAt.putAll(Map.of(FIRST, "1", SECOND, "2"));
    try (Watch watch = watch(HERE, SECOND)) {
      // Nothing responds at the configured endpoint HERE yet, so the watch cannot know that HERE
      // belongs to m1. Instead, the watch finds m1 through its URL in the member list.
      clock.runUntil("m1 is found", MINUTE, () -> names(watch).contains("m1"));
      assertThat(polled).contains(FIRST);

      memberAt.put(HERE, "1");
      clock.runUntil(
          "the member is identified again", MINUTE, () -> names(watch).equals(List.of("m1", "m2")));

      int before = refused.get();
      memberAt.remove(HERE);
      clock.runUntil(
          "connections to the local address are refused",
          MINUTE,
          () -> refused.get() >= before + 10);
      assertThat(reachable(watch)).as("the member responds at its other address").isEqualTo(2);
      assertThat(names(watch)).containsExactly("m1", "m2");
    }
  }

  @Test
  void followsMemberToItsNewUrl() {
    listed = List.of(member("1", "m1", FIRST), member("2", "m2", SECOND));
    memberAt.putAll(Map.of(HERE, "1", SECOND, "2"));
    try (Watch watch = watch(HERE)) {
      clock.runUntil("both members respond", MINUTE, () -> reachable(watch) == 2);

      memberAt.remove(SECOND);
      memberAt.put(MOVED, "2");
      listed = List.of(member("1", "m1", FIRST), member("2", "m2", MOVED));
      clock.runUntil(
          "the member responds again",
          MINUTE,
          () -> reachable(watch) == 2 && polled.contains(MOVED));
      assertThat(names(watch)).containsExactly("m1", "m2");
    }
  }

  private Watch watch(URI... endpoints) {
    Duration often = Duration.ofMillis(20);
    return new Watch(
        clock,
        new WatchOptions(
            List.of(endpoints), often, new Canary("key", false), true, null, often, false),
        FakeSource::new,
        null);
  }

  private static List<String> names(Watch watch) {
    return watch.judge().members().stream().map(MemberReport::name).sorted().toList();
  }

  private static long reachable(Watch watch) {
    return watch.judge().members().stream().filter(MemberReport::reachable).count();
  }

  private static MemberInfo member(String id, String name, URI at) {
    return new MemberInfo(id, name, List.of(at.toString()), List.of(), false);
  }

  /**
   * A fake connection to one address. It responds as the member that currently has this address. If
   * no member has the address, it refuses the connection.
   */
  private final class FakeSource implements PollingOnlySource {

    private final URI endpoint;

    FakeSource(URI endpoint) {
      this.endpoint = endpoint;
      polled.add(endpoint);
    }

    private interface Answer<T> {
      T by(String id);
    }

    private <T> ReadResult<T> outcome(Answer<T> answer) {
      long now = clock.nanoTime();
      String id = memberAt.get(endpoint);
      refused.addAndGet(id == null ? 1 : 0);
      return id == null
          ? ReadResult.failed(now, now, new ReadError(ReadError.Kind.REFUSED, "refused"))
          : ReadResult.answered(now, now, answer.by(id));
    }

    @Override
    public ReadResult<StatusReading> status() {
      return outcome(id ->
          new StatusReading("c", id, "1", 1, 1, 1, 1, 1, false, "3.4.23", List.of(), "", null, ""));
    }

    @Override
    public ReadResult<MetricsReading> metrics() {
      return outcome(id -> new MetricsReading(Map.of(), Map.of(), Map.of(), Map.of(), null));
    }

    @Override
    public ReadResult<RaftReading> raft() {
      return outcome(id ->
          new RaftReading(
              id,
              1,
              1,
              1,
              "1",
              id.equals("1") ? "StateLeader" : "StateFollower",
              Map.of(),
              null,
              false));
    }

    @Override
    public ReadResult<HealthReading> health() {
      return outcome(id -> new HealthReading(true, ""));
    }

    @Override
    public ReadResult<List<Alarm>> alarms() {
      return outcome(id -> List.of());
    }

    @Override
    public ReadResult<List<MemberInfo>> members() {
      return outcome(id -> listed);
    }

    @Override
    public ReadResult<Long> emptyWrite(String key, @Nullable LateResponse<Long> late) {
      return outcome(id -> 1L);
    }

    @Override
    public ReadResult<Long> shortestLeaseSeconds() {
      return outcome(id -> 2L);
    }

    @Override
    public ReadResult<Long> linearizableRead(String key, @Nullable LateResponse<Long> late) {
      return outcome(id -> 1L);
    }

    @Override
    public ReadResult<Long> serializableRead(String key) {
      return outcome(id -> 1L);
    }

    @Override
    public @Nullable FlagsReading start() {
      return null;
    }

    @Override
    public void close() {}
  }
}
