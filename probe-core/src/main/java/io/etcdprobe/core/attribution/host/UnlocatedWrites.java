package io.etcdprobe.core.attribution.host;

import io.etcdprobe.core.attribution.host.Totals.Span;
import io.etcdprobe.core.attribution.host.UsageHistory.Interval;
import java.util.List;

/**
 * Infers the target disk of writes whose files were already closed at each reading. The writes
 * probably went to etcd's disks if those disks received a similar amount at the same times that no
 * other account explains.
 */
final class UnlocatedWrites {

  /**
   * The fraction of the written and received bytes that must match. It is below 1 because the file
   * system adds journal writes.
   */
  private static final double AGREEMENT = 0.75;

  private UnlocatedWrites() {}

  /**
   * Returns the accounts whose writes match the disk writes that no account explains.
   *
   * @param intervals the intervals of the stall, with the bytes that the disks received from each
   *     account
   * @param disks the total disk writes
   * @param busier the periods in which disk usage was above the baseline
   */
  static List<Account> matching(List<Interval> intervals, Totals disks, List<Span> busier) {
    return intervals.stream()
        .flatMap(interval -> interval.users().stream())
        .filter(user -> user.unlocatedBytes() > 0)
        .map(Usage::account)
        .distinct()
        .filter(account -> matches(account, intervals, disks, busier))
        .toList();
  }

  private static boolean matches(
      Account account, List<Interval> intervals, Totals disks, List<Span> busier) {
    double written = 0;
    double received = 0;
    double common = 0;
    double pending = 0;
    for (Interval interval : intervals) {
      double its = 0;
      double rest = disks.between(interval.fromNanos(), interval.toNanos());
      for (Usage user : interval.users()) {
        its += user.account().equals(account) ? user.unlocatedBytes() : 0;
        rest -= user.amounts().writtenBytes();
      }
      boolean busy =
          busier.stream().anyMatch(span -> span.overlaps(interval.fromNanos(), interval.toNanos()));
      rest = busy ? Math.max(0, rest) : 0;
      double both = Math.min(pending + its, rest);
      // Carries unmatched bytes into the next interval, because a reading can fall between a write
      // and its fsync.
      pending = Math.min(its, pending + its - both);
      written += its;
      received += rest;
      common += both;
    }
    return common >= AGREEMENT * Math.max(written, received);
  }

  /**
   * Returns a copy of the interval in which all writes of an account are attributed to etcd's
   * disks.
   */
  static Interval located(Interval interval, Account account) {
    return new Interval(
        interval.fromNanos(),
        interval.toNanos(),
        interval.users().stream()
            .map(user -> user.account().equals(account) ? located(user) : user)
            .toList());
  }

  private static Usage located(Usage user) {
    Amounts all = user.amounts().plus(new Amounts(user.unlocatedBytes(), 0, 0, 0));
    return new Usage(user.account(), user.pid(), user.fromNanos(), all, 0, user.doubtfulBytes());
  }
}
