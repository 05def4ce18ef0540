package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.watch.member.MetricsReading;
import io.etcdprobe.core.watch.member.ReadError;
import io.etcdprobe.core.watch.member.ReadResult;
import io.etcdprobe.watch.live.timer.SleepClock;

/** Requests one member's metrics, for comparison with its earlier ones. Use from one thread. */
final class MetricsRequest {

  private final SleepClock clock;
  private final MemberSource source;
  private final WatchedMember member;
  private final ClockJumpDetector wallClock = new ClockJumpDetector();

  /** Whether this machine was suspended during the last request. */
  private boolean suspended;

  MetricsRequest(SleepClock clock, MemberSource source, WatchedMember member) {
    this.clock = clock;
    this.source = source;
    this.member = member;
  }

  /**
   * Makes the request. If this machine was suspended since the last one, the earlier readings are
   * forgotten: its monotonic clock stood still, so all that the member counted meanwhile would look
   * like the work of a second. An answer that was under way may be from before or after that, so it
   * is forgotten with the next request.
   */
  ReadResult<MetricsReading> send() throws InterruptedException {
    boolean before = suspended;
    before |= clockJumps();
    ReadResult<MetricsReading> outcome = own(source.metrics());
    suspended = clockJumps();
    if (before || suspended) {
      member.forgetMetrics();
    }
    MetricsReading earlier = member.metrics.last();
    // Shares memory with the earlier reading, as many similar readings are kept.
    return earlier == null ? outcome : outcome.map(page -> page.sharing(earlier));
  }

  private boolean clockJumps() {
    return wallClock.jumps(clock.nanoTime(), 1_000_000 * clock.instant().toEpochMilli());
  }

  /** Rejects another member's metrics, the result of a wrong metrics address. */
  private ReadResult<MetricsReading> own(ReadResult<MetricsReading> outcome) {
    MetricsReading page = outcome.answer();
    String id = member.latestId();
    return page == null || id.isEmpty() || page.memberId().isEmpty() || page.memberId().equals(id)
        ? outcome
        : outcome.failed(
            new ReadError(
                ReadError.Kind.NOT_ETCD,
                "the metrics come from member "
                    + page.memberId()
                    + ", not from this member, "
                    + id
                    + ". Check --metrics-endpoints"));
  }
}
