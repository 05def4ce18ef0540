package io.etcdprobe.core.attribution.host;

import io.etcdprobe.core.attribution.host.Totals.Span;
import io.etcdprobe.core.attribution.host.UsageHistory.Interval;
import java.util.List;

/**
 * Infers the disk of writes whose files were closed at each reading. They probably went to etcd's
 * disks if these received about as much at the same times, and no other account has that.
 */
final class UnlocatedWrites {

  /** The part of both amounts that must agree. The file system adds its journal. */
  private static final double AGREEMENT = 0.75;

  private UnlocatedWrites() {}

  /**
   * The accounts whose writes agree with what the disks received from nobody.
   *
   * @param intervals those of the problem, with what the disks received of each account
   * @param disks what the disks wrote
   * @param busier when they were used more than before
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
      // A reading may come between a write and its fsync.
      pending = Math.min(its, pending + its - both);
      written += its;
      received += rest;
      common += both;
    }
    return common >= AGREEMENT * Math.max(written, received);
  }

  /** The same interval with all writes of an account on etcd's disks. */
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
