package io.etcdprobe.core.watch.judge;

import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.RaftReading;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.HarmedRequests;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the delays that would make writes fail if the member were needed for the quorum.
 *
 * <p>A leader steps down if a quorum does not respond within an election timeout (Raft's
 * CheckQuorum). Half of that is already too long. A follower's response can wait for two
 * fdatasyncs, and a request sees only the rest of a pause.
 */
record Delays(Facts facts) {

  /**
   * One delay, on the monotonic clock.
   *
   * @param text a phrase such as "took 1s for an fsync"
   */
  record Delay(long fromNanos, long toNanos, String text) {
    static Delay of(ReadResult<?> request, String what) {
      return new Delay(
          request.startNanos(), request.endNanos(), what + " " + ValueText.nanos(request.nanos()));
    }
  }

  /** Returns the delays that are the member's own. */
  Stream<Delay> of(MemberWindow member) {
    Stream<Delay> pauses =
        late(member, member.raft())
            .filter(each -> !facts.probe().explains(each))
            .map(each -> Delay.of(each, "did not respond for"));
    Stream<Delay> requests =
        slow(member)
            .filter(each -> overtaken(each, member))
            .map(each -> Delay.of(each, "held a request for"));
    return Stream.of(fsyncs(member), pauses, requests).flatMap(each -> each);
  }

  /** Returns the slow test requests through a member, which may have waited for any member. */
  Stream<Delay> through(MemberWindow member) {
    return slow(member).map(each -> Delay.of(each, "a test request took"));
  }

  /** Returns whether a delay of the probe itself may just have hidden that of a member. */
  boolean hidden() {
    long now = facts.window().nowNanos();
    return facts.probe().starved(now - Thresholds.FRESH_NANOS, now)
        || facts.window().members().stream()
            .flatMap(this::excusedEnds)
            .anyMatch(end -> now - end <= Thresholds.FRESH_NANOS);
  }

  /**
   * Returns when the probe's own delays last may have hidden that of a member, on the monotonic
   * clock.
   */
  Optional<Long> blindUntil() {
    long now = facts.window().nowNanos();
    if (facts.probe().starved(now - Thresholds.FRESH_NANOS, now)) {
      return Optional.of(now);
    }
    return facts.window().members().stream()
        .flatMap(this::blindEnds)
        .max(Comparator.comparingLong(end -> end - now));
  }

  private Stream<Long> blindEnds(MemberWindow member) {
    // A probe that pauses between two requests sees no late response at all.
    return Stream.concat(facts.probe().endsOfDelays(limitNanos(member)), excusedEnds(member));
  }

  /** Returns the ends of the late responses that the probe's own delay may explain. */
  private Stream<Long> excusedEnds(MemberWindow member) {
    return Stream.of(member.raft(), member.canary().puts())
        .flatMap(all -> late(member, all))
        .filter(facts.probe()::explains)
        .map(ReadResult::endNanos);
  }

  private long limitNanos(MemberWindow member) {
    return facts.window().timing(member).election().toNanos() / 2;
  }

  private Stream<Delay> fsyncs(MemberWindow member) {
    double limit = limitNanos(member) / 1e9;
    long now = facts.window().nowNanos();
    return Lookback.slowSteps(
            member, EtcdMetric.WAL_FSYNC, now, Thresholds.LONG_WINDOW_NANOS, limit)
        .stream()
        .flatMap(step -> {
          double seconds = Lookback.slowest(member, EtcdMetric.WAL_FSYNC, now, step);
          return seconds < limit
              ? Stream.empty()
              : Stream.of(
                  new Delay(
                      step.toNanos() - Math.round(seconds * 1e9),
                      step.toNanos(),
                      "took " + ValueText.seconds(seconds) + " for an fsync"));
        });
  }

  /** Skips the requests sent before the first success, which include the time to connect. */
  private Stream<? extends ReadResult<?>> late(
      MemberWindow member, List<? extends ReadResult<?>> results) {
    ReadResult<?> first = results.stream().filter(ReadResult::ok).findFirst().orElse(null);
    long limit = member.distanceNanos() + limitNanos(member);
    return results.stream()
        .filter(each ->
            each.nanos() >= limit && first != null && each.startNanos() - first.endNanos() >= 0);
  }

  private Stream<ReadResult<Long>> slow(MemberWindow member) {
    return HarmedRequests.of(member, facts)
        .filter(each -> each.nanos() >= member.distanceNanos() + limitNanos(member));
  }

  /** Returns whether a later write through another member was committed long before it ended. */
  private boolean overtaken(ReadResult<Long> request, MemberWindow member) {
    // A leader sends nothing during an fdatasync, so two requests can end two of those apart.
    long byLeader =
        facts
            .window()
            .leader()
            .filter(leader -> !leader.is(member))
            .map(leader -> Math.round(2e9 * facts.of(leader).longestFsyncSeconds()))
            .orElse(0L);
    long margin = Math.max(request.nanos() / 2, byLeader);
    // A proposal that an election dropped is overtaken too.
    return request.ok()
        && facts.window().members().stream()
            .filter(other -> !other.endpoint().equals(member.endpoint()))
            .flatMap(other -> other.canary().puts().stream())
            .anyMatch(other ->
                other.ok()
                    && other.startNanos() - request.startNanos() >= 0
                    && request.endNanos() - other.endNanos() >= margin);
  }

  /**
   * Returns the longest time for which a follower recently lacked a committed entry. The leader
   * tracks that, whatever the cause, and also for members that the probe cannot reach.
   */
  Optional<Delay> lag(String id) {
    MemberWindow leader = facts.window().leader().orElse(null);
    if (leader == null || leader.id().equals(id)) {
      return Optional.empty();
    }
    List<ReadResult<RaftReading>> readings =
        Lookback.within(leader.raft(), facts.window().nowNanos(), Thresholds.SHORT_WINDOW_NANOS);
    long longest = 0;
    long end = 0;
    for (ReadResult<RaftReading> earlier : readings) {
      for (ReadResult<RaftReading> later : readings) {
        if (lacks(id, earlier.answer(), later.answer())
            && later.startNanos() - earlier.endNanos() >= longest) {
          longest = later.startNanos() - earlier.endNanos();
          end = later.startNanos();
        }
      }
    }
    return longest < limitNanos(leader)
        ? Optional.empty()
        : Optional.of(
            new Delay(
                end - longest,
                end,
                "confirmed a write at least " + ValueText.nanos(longest) + " late"));
  }

  private static boolean lacks(
      String id, @Nullable RaftReading earlier, @Nullable RaftReading later) {
    return earlier != null
        && later != null
        && earlier.leads()
        && later.match().getOrDefault(id, Long.MAX_VALUE) < earlier.commit();
  }
}
