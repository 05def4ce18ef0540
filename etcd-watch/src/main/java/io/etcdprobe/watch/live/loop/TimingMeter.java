package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.common.timing.MemberTiming;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Measures a member's election timeout if the member does not report it. The measurement runs once
 * per etcd process, and is described in {@link MemberTiming#ofShortestLease}. One thread measures,
 * and any thread may read the result.
 */
final class TimingMeter {

  private volatile boolean enabled;
  private volatile @Nullable MemberTiming timing;

  /**
   * The start time of the etcd process whose election timeout was measured. NaN if its metrics have
   * no start time, and null before the first measurement.
   */
  private @Nullable Double process;

  /**
   * Enables measuring the election timeout. Measuring is unnecessary if the user specified the
   * timing.
   */
  void enable() {
    enabled = true;
  }

  /**
   * Measures the election timeout if needed. The measurement writes to etcd, so it runs only while
   * test writes succeed.
   */
  void poll(WatchedMember member, MemberSource source) {
    if (!enabled || !member.ready() || !member.puts.answers() || member.timing() != null) {
      return;
    }
    MetricsReading page = member.metrics.last();
    double start = page == null ? Double.NaN : page.value(EtcdMetric.PROCESS_START);
    if (process != null && Double.compare(process, start) == 0) {
      return;
    }
    ReadResult<Long> lease = source.shortestLeaseSeconds();
    Long seconds = lease.answer();
    timing = seconds == null ? null : MemberTiming.ofShortestLease(seconds);
    ReadError error = lease.error();
    if (error == null || error.kind() != ReadError.Kind.TIMEOUT) {
      process = start;
    }
  }

  /**
   * Returns the measured election timing if it is the same for all members that were measured.
   * Returns {@code otherwise} if the results differ or no member was measured.
   */
  static MemberTiming common(Collection<WatchedMember> members, MemberTiming otherwise) {
    List<MemberTiming> measured =
        members.stream()
            .map(member -> member.timingMeter.timing)
            .filter(Objects::nonNull)
            .distinct()
            .toList();
    return measured.size() == 1 ? measured.getFirst() : otherwise;
  }
}
