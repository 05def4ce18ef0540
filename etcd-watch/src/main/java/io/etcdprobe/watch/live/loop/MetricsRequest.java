package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.member.Buckets;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.watch.timer.SleepClock;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Requests one member's metrics, and makes sure that they can be compared with the earlier
 * responses. This class is not thread-safe.
 */
final class MetricsRequest {

  /**
   * The memory for one member's labels and buckets. Usual pages of seven members fit for the whole
   * five minutes.
   */
  private static final int BUDGET_BYTES = 4 << 20;

  private static final int FEWEST_PAGES = 4;

  /** A string, a boxed value and their place in a map. */
  private static final int ENTRY_BYTES = 72;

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
   * Requests the metrics. If this machine was suspended since the last request, the earlier
   * responses are discarded. The reason is that the monotonic clock stops during a suspend, but the
   * member's counters keep growing. All of that growth would appear to have happened in one second.
   *
   * <p>If the machine was suspended during a request, the response may be from before or after the
   * suspend. So the next call discards that response too.
   */
  ReadResult<MetricsReading> send() throws InterruptedException {
    boolean before = suspended;
    before |= clockJumps();
    ReadResult<MetricsReading> outcome = own(source.metrics());
    suspended = clockJumps();
    if (before || suspended) {
      member.forgetMetrics();
    }
    MetricsReading latest = outcome.answer();
    if (latest != null) {
      member.metrics.keepLast(Math.max(FEWEST_PAGES, BUDGET_BYTES / Math.max(1, bytes(latest))));
    }
    MetricsReading earlier = member.metrics.last();
    // Reuse the unchanged parts of the previous response to save memory, because many similar
    // responses are kept.
    return earlier == null ? outcome : outcome.map(page -> page.sharing(earlier));
  }

  private boolean clockJumps() {
    return wallClock.jumps(clock.nanoTime(), 1_000_000 * clock.instant().toEpochMilli());
  }

  /**
   * Rejects metrics that come from another member, which happens if the metrics address is wrong.
   */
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

  /** Estimates the part of a page that the member can make larger, if none of it is shared. */
  private static int bytes(MetricsReading page) {
    int labels =
        Stream.<Map<String, ?>>concat(
                page.byLabel().values().stream(), page.histogramsByLabel().values().stream())
            .flatMap(family -> family.keySet().stream())
            .mapToInt(label -> ENTRY_BYTES + label.length())
            .sum();
    int buckets =
        Stream.concat(Stream.of(page.histograms()), page.histogramsByLabel().values().stream())
            .flatMap(family -> family.values().stream())
            .mapToInt(Buckets::size)
            .sum();
    return labels + Long.BYTES * buckets;
  }
}
