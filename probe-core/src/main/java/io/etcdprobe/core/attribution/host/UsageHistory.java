package io.etcdprobe.core.attribution.host;

import io.etcdprobe.core.attribution.host.Totals.Span;
import io.etcdprobe.core.attribution.host.Totals.Total;
import io.etcdprobe.core.finding.Contributor;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Stores the last 15 minutes of resource usage. It has the usage of each {@link Account}, and the
 * disk and CPU totals of the whole machine.
 *
 * <p>To limit memory use, each interval keeps only the accounts with the highest usage, and old
 * intervals are merged. Times are monotonic nanoseconds. This class is thread-safe.
 */
public final class UsageHistory {

  static final long SECOND = 1_000_000_000L;

  /** How long the history keeps usage data. */
  static final long KEPT_NANOS = 900 * SECOND;

  /** Intervals that are newer than this are not merged into longer intervals. */
  private static final long FINE_NANOS = 90 * SECOND;

  /** Old intervals are merged into longer intervals, up to this length. */
  private static final long COARSE_NANOS = 15 * SECOND;

  /**
   * For each resource, an interval keeps only this many {@link Account} entries. The accounts with
   * the highest usage are kept.
   */
  private static final int LARGEST = 8;

  /**
   * The history drops an {@link Account} whose usage is negligible. The threshold is this fraction
   * of {@link Resource#minPerSecond}, which is the lowest rate that can disturb etcd.
   */
  private static final double NEGLIGIBLE = 0.1;

  /**
   * Discards (TRIM) during a stall are reported only if they exceed the usual amount by this many
   * bytes. Smaller amounts are normal, because etcd itself deletes WAL files of 64 MB.
   */
  private static final double MIN_DISCARDED = 100e6;

  /** At this CPU utilization, the CPUs count as so busy that processes compete for them. */
  private static final double SATURATED = 0.85;

  /**
   * The maximum number of stored container runtime activities, such as image pulls. It is enough
   * for a few minutes.
   */
  private static final int MAX_ACTIVITIES = 512;

  /** The bytes that the disks discarded (TRIM) in the second before the given time. */
  private record Discard(long nanos, long bytes) {}

  /** The usage of each {@link Account} between two reads of the process counters. */
  record Interval(long fromNanos, long toNanos, List<Usage> users) {}

  private final Deque<Discard> discards = new ArrayDeque<>();
  private final Deque<RuntimeActivity> activities = new ArrayDeque<>();
  private final Deque<Total> totals = new ArrayDeque<>();
  private final List<Interval> intervals = new ArrayList<>();
  private @Nullable Long skippedNanos;
  private int cpus;

  /**
   * Records a sample of the machine-wide disk and CPU counters. It is called about once per second.
   *
   * @param amounts the cumulative counters since any fixed time. Memory growth is ignored
   * @param dirtyBytes the bytes that the kernel has not yet written to any disk, or {@link
   *     Long#MAX_VALUE} if unknown
   */
  public synchronized void total(long nanos, Amounts amounts, long dirtyBytes) {
    totals.addLast(new Total(nanos, amounts, dirtyBytes));
    while (nanos - totals.getFirst().nanos() > KEPT_NANOS) {
      totals.removeFirst();
    }
  }

  /**
   * Records the resources, such as CPU time and disk I/O, that each {@link Account} used since the
   * previous call. The first call records everything since the account's processes started.
   */
  public synchronized void add(long nanos, Collection<Usage> users) {
    long from = intervals.isEmpty() ? nanos : intervals.getLast().toNanos();
    intervals.add(new Interval(from, nanos, largest(byAccount(users), nanos)));
    while (nanos - intervals.getFirst().toNanos() > KEPT_NANOS) {
      intervals.removeFirst();
    }
    for (int i = 0; i + 1 < intervals.size(); i++) {
      Interval first = intervals.get(i);
      Interval second = intervals.get(i + 1);
      if (nanos - second.toNanos() < FINE_NANOS) {
        break;
      }
      // The very first interval is never merged. It has zero length and holds the usage from before
      // monitoring began.
      if (first.fromNanos() < first.toNanos()
          && second.toNanos() - first.fromNanos() <= COARSE_NANOS) {
        intervals.set(i, merged(first, second));
        intervals.remove(i + 1);
      }
    }
  }

  private static List<Usage> largest(Collection<Usage> users, long nanos) {
    Set<Usage> largest = new LinkedHashSet<>();
    for (Resource resource : Resource.values()) {
      double least = NEGLIGIBLE * resource.minPerSecond();
      users.stream()
          .filter(user -> rate(user, nanos, resource) >= least)
          .sorted(
              Comparator.comparingDouble((Usage user) -> user.amounts().of(resource)).reversed())
          .limit(LARGEST)
          .forEach(largest::add);
    }
    // The write counter of a process can be far too high, so the top writers chosen above may be
    // wrong. Therefore, also keep the processes that wrote the most bytes with system calls.
    if (users.stream().anyMatch(user -> user.doubtfulBytes() > 0)) {
      users.stream()
          .filter(
              user -> rate(user, nanos, Resource.DISK) >= NEGLIGIBLE * Resource.DISK.minPerSecond())
          .sorted(Comparator.comparingLong(Usage::confirmedBytes).reversed())
          .limit(LARGEST)
          .forEach(largest::add);
    }
    List<Usage> unlocated = new ArrayList<>();
    for (Usage user : users) {
      if (user.unlocatedBytes() > 0) {
        unlocated.add(user);
      }
    }
    if (unlocated.size() > LARGEST) {
      unlocated.sort(Comparator.comparingLong(Usage::unlocatedBytes).reversed());
    }
    largest.addAll(unlocated.subList(0, Math.min(LARGEST, unlocated.size())));
    return List.copyOf(largest);
  }

  /**
   * Returns the usage per second of one {@link Account} in the interval that ends at the given
   * time.
   */
  static double rate(Usage user, long toNanos, Resource resource) {
    return user.amounts().of(resource) * SECOND / Math.max(1, toNanos - user.fromNanos());
  }

  private static Interval merged(Interval first, Interval second) {
    List<Usage> both = new ArrayList<>(first.users());
    both.addAll(second.users());
    return new Interval(first.fromNanos(), second.toNanos(), List.copyOf(byAccount(both)));
  }

  private static Collection<Usage> byAccount(Collection<Usage> users) {
    Map<Account, Usage> each = new LinkedHashMap<>();
    users.forEach(user -> each.merge(user.account(), user, UsageHistory::sum));
    return each.values();
  }

  static Usage sum(Usage first, Usage second) {
    return new Usage(
        first.account(),
        second.pid(),
        Math.min(first.fromNanos(), second.fromNanos()),
        first.amounts().plus(second.amounts()),
        first.unlocatedBytes() + second.unlocatedBytes(),
        first.doubtfulBytes() + second.doubtfulBytes());
  }

  /**
   * Finds each {@link Account} that used more of a resource during the latest stall than in periods
   * without a stall.
   *
   * @param named the accounts that the previous report blamed. They can be blamed again, even if
   *     the history no longer has a stall-free period to compare with
   */
  synchronized Attribution attribute(Resource resource, Stalls stalls, Set<Account> named) {
    return intervals.isEmpty() || (resource == Resource.CPU && hadIdleCpus(stalls))
        ? Attribution.of(Attribution.State.UNKNOWN)
        : new Attributor(resource, List.copyOf(totals), List.copyOf(intervals), stalls, named)
            .attribute();
  }

  /** Returns the accounts that wrote in the intervals since a time, with their mean rates. */
  synchronized List<Attribution.User> writers(long fromNanos) {
    return intervals.stream()
        .filter(each -> each.toNanos() >= fromNanos && each.fromNanos() < each.toNanos())
        .reduce(UsageHistory::merged)
        .stream()
        .flatMap(all ->
            all.users().stream()
                .map(user ->
                    new Attribution.User(
                        user.account(),
                        user.pid(),
                        (double) user.confirmedBytes() * SECOND / (all.toNanos() - all.fromNanos()),
                        null,
                        false,
                        null,
                        all.toNanos(),
                        0)))
        .toList();
  }

  /** Returns whether the usage was read at a time without a stall. */
  synchronized boolean hasBaseline(Stalls stalls) {
    return !intervals.isEmpty() && !stalls.calm(intervals.getFirst().fromNanos()).isEmpty();
  }

  /** Sets the number of CPUs. */
  public synchronized void cpus(int count) {
    cpus = count;
  }

  /**
   * Returns whether the CPUs had spare capacity in every second of the stall. If so, no process can
   * have taken CPU time away from etcd.
   */
  private boolean hadIdleCpus(Stalls stalls) {
    Span stall = stalls.examined(intervals.getFirst().fromNanos(), readNanos());
    return new Totals(Resource.CPU, List.copyOf(totals))
        .above(stall.fromNanos(), stall.toNanos(), SATURATED * cpus * SECOND)
        .isEmpty();
  }

  /** Records that the container runtime was seen doing something, such as pulling an image. */
  public synchronized void saw(RuntimeActivity activity) {
    activities.addLast(activity);
    while (activities.size() > MAX_ACTIVITIES) {
      activities.removeFirst();
    }
  }

  /** Returns the container runtime's activities of one kind between two times, oldest first. */
  synchronized List<RuntimeActivity> activities(Contributor.Use use, long fromNanos, long toNanos) {
    return activities.stream()
        .filter(each -> each.use() == use && each.nanos() >= fromNanos && each.nanos() <= toNanos)
        .toList();
  }

  /** Returns the bytes per second that the disks wrote between two different times. */
  synchronized double writtenPerSecond(long fromNanos, long toNanos) {
    return Totals.ofWrites(List.copyOf(totals)).between(fromNanos, toNanos)
        * SECOND
        / (toNanos - fromNanos);
  }

  /**
   * Updates the dirty bytes (unwritten data in the page cache) in the latest sample. Call this
   * method after reading the process counters. Those counters include data written after the sample
   * was taken. Without the update, that data would be in neither the page cache nor the disk
   * counters, and would look deleted.
   */
  public synchronized void dirty(long bytes) {
    Total last = totals.removeLast();
    totals.addLast(new Total(last.nanos(), last.amounts(), Math.max(last.dirtyBytes(), bytes)));
  }

  /** Records the bytes that the disks discarded (TRIM) since the previous sample. */
  public synchronized void discarded(long nanos, long bytes) {
    if (bytes > 0) {
      discards.addLast(new Discard(nanos, bytes));
    }
    while (!discards.isEmpty() && nanos - discards.getFirst().nanos() > KEPT_NANOS) {
      discards.removeFirst();
    }
  }

  /**
   * Returns how many bytes the disks discarded (TRIM) since the last stall-free period. Returns 0
   * if the amount is not clearly higher than usual.
   */
  synchronized long discardedBytes(Stalls stalls) {
    List<Span> calm = totals.isEmpty() ? List.of() : stalls.calm(totals.getFirst().nanos());
    if (calm.isEmpty()) {
      return 0;
    }
    long to = stalls.examined(totals.getFirst().nanos(), totals.getLast().nanos()).toNanos();
    Span stall = new Span(Math.max(calm.getLast().toNanos(), to - FINE_NANOS), to);
    long during = discardedIn(stall);
    double usual =
        calm.stream().mapToDouble(this::discardedIn).sum() * stall.nanos() / Span.nanos(calm);
    return during >= Totals.MORE * usual + MIN_DISCARDED ? during : 0;
  }

  private long discardedIn(Span span) {
    return discards.stream()
        .filter(discard -> discard.nanos() > span.fromNanos() && discard.nanos() <= span.toNanos())
        .mapToLong(Discard::bytes)
        .sum();
  }

  /** Removes all recorded usage. */
  public synchronized void clear() {
    discards.clear();
    activities.clear();
    totals.clear();
    intervals.clear();
  }

  /**
   * Records that the read at the given time was incomplete. etcd-probe reached a limit and skipped
   * the counters of some processes or cgroups.
   */
  public synchronized void skipped(long nanos) {
    skippedNanos = nanos;
  }

  /**
   * Returns whether a read of the usage counters skipped any process or cgroup. It checks the
   * latest read and all reads since the given time.
   */
  synchronized boolean skippedSince(long nanos) {
    return skippedNanos != null && (skippedNanos - nanos >= 0 || skippedNanos == readNanos());
  }

  /** Returns when the process counters were last read, or 0 if they have never been read. */
  synchronized long readNanos() {
    return intervals.isEmpty() ? 0 : intervals.getLast().toNanos();
  }

  /** Returns the number of stored samples and usage entries. */
  synchronized int size() {
    return totals.size() + intervals.stream().mapToInt(each -> each.users().size()).sum();
  }
}
