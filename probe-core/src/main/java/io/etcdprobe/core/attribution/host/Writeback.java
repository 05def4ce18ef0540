package io.etcdprobe.core.attribution.host;

import static io.etcdprobe.core.attribution.host.UsageHistory.SECOND;

import io.etcdprobe.core.attribution.host.Totals.Step;
import io.etcdprobe.core.attribution.host.UsageHistory.Interval;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * Moves writes from the time at which processes made them to the time at which the disks received
 * them. A process's account has a write at once, but the kernel keeps the page in memory until its
 * flusher, an fsync or a sync writes it back (vm.dirty_expire_centisecs, 30 s by default). So a
 * disk can be busy with the pages of a process that is idle or has ended.
 *
 * <p>{@linkplain Usage#doubtfulBytes Doubtful bytes} count only as far as the disks received more
 * than the confirmed writes of all processes explain.
 */
final class Writeback {

  /** Pages that did not reach the disks after this time were deleted before, or are not theirs. */
  private static final long LONGEST_NANOS = 60 * SECOND;

  /** The accounts are read a moment later than what the disks wrote. */
  private static final double INEXACT = 0.05;

  /** Pages in memory. */
  private record Pages(Usage writer, long writtenNanos, double bytes) {}

  private final Totals disks;
  private final ToLongFunction<Usage> bytes;
  private final Deque<Pages> pending = new ArrayDeque<>();
  private Map<Account, Double> before = Map.of();

  /**
   * @param bytes selects the part of an account's writes that this object follows
   */
  private Writeback(Totals disks, ToLongFunction<Usage> bytes) {
    this.disks = disks;
    this.bytes = bytes;
  }

  /**
   * Returns the same intervals with what the disks received of each account.
   *
   * @param disks what the disks wrote
   * @param intervals by their time
   */
  static List<Interval> atDisks(Totals disks, List<Interval> intervals) {
    Writeback confirmed = new Writeback(disks, Usage::confirmedBytes);
    Writeback doubtful = new Writeback(disks, Usage::doubtfulBytes);
    List<Interval> atDisks = new ArrayList<>();
    for (Interval interval : intervals) {
      if (interval.toNanos() <= interval.fromNanos()) {
        atDisks.add(interval);
        continue;
      }
      Map<Account, Usage> users = new LinkedHashMap<>();
      interval.users().forEach(user -> users.put(user.account(), withoutWrites(user)));
      double all = disks.between(interval.fromNanos(), interval.toNanos());
      confirmed.add(interval, all, users);
      long explained = users.values().stream().mapToLong(Usage::confirmedBytes).sum();
      doubtful.add(interval, Math.max(0, all - explained), users);
      atDisks.add(
          new Interval(interval.fromNanos(), interval.toNanos(), List.copyOf(users.values())));
    }
    return atDisks;
  }

  /**
   * Adds to the users what the disks received of them in an interval.
   *
   * @param room the bytes that the disks received and that no user has yet
   */
  private void add(Interval interval, double room, Map<Account, Usage> users) {
    long length = interval.toNanos() - interval.fromNanos();
    Map<Account, Double> received = received(interval.users(), room, length);
    Map<Account, Double> rates = new HashMap<>();
    List<Pages> kept = new ArrayList<>();
    double left = room;
    for (Usage user : interval.users()) {
      double its = received.getOrDefault(user.account(), 0.0);
      left -= its;
      rates.put(user.account(), its / length);
      credit(user, user.fromNanos(), its, users);
      double rest = bytes.applyAsLong(user) - its;
      if (rest > INEXACT * bytes.applyAsLong(user)) {
        kept.add(new Pages(user, interval.toNanos(), rest));
      }
    }
    flush(interval, left, users);
    pending.addAll(kept);
    before = rates;
  }

  /**
   * What the disks received at once. If they received less than was written, those come first whose
   * writes they received before: these processes probably wait for each write.
   */
  private Map<Account, Double> received(List<Usage> users, double room, long length) {
    Map<Account, Double> first = new HashMap<>();
    double all = 0;
    double steady = 0;
    for (Usage user : users) {
      double its = bytes.applyAsLong(user);
      double same = Math.min(its, before.getOrDefault(user.account(), 0.0) * length);
      first.put(user.account(), same);
      all += its;
      steady += same;
    }
    double ofSteady = steady <= 0 ? 0 : Math.min(1, room / steady);
    double ofRest = all <= steady ? 0 : Math.clamp((room - steady) / (all - steady), 0, 1);
    Map<Account, Double> received = new HashMap<>();
    for (Usage user : users) {
      double same = first.getOrDefault(user.account(), 0.0);
      received.put(user.account(), ofSteady * same + ofRest * (bytes.applyAsLong(user) - same));
    }
    return received;
  }

  /** Gives what else the disks received to pages that were still dirty then. */
  private void flush(Interval interval, double room, Map<Account, Usage> users) {
    pending.removeIf(pages -> interval.fromNanos() - pages.writtenNanos() > LONGEST_NANOS);
    double all = disks.between(interval.fromNanos(), interval.toNanos());
    for (Step step : disks.steps(interval.fromNanos(), interval.toNanos())) {
      dropClean(step.dirtyBytes());
      flushLatest(interval, all <= 0 ? 0 : room * step.amount() / all, users);
    }
  }

  /**
   * Drops pages if more are pending than are dirty: files were deleted. It is not known whose, so
   * each account keeps only what must be its own, whoever has the rest.
   */
  private void dropClean(double dirty) {
    double clean = pending.stream().mapToDouble(Pages::bytes).sum() - dirty;
    if (clean <= 0) {
      return;
    }
    Map<Account, Double> toDrop = new HashMap<>();
    List<Pages> kept = new ArrayList<>();
    for (Pages pages : pending) {
      Account account = pages.writer().account();
      double left = toDrop.getOrDefault(account, clean);
      double dropped = Math.min(left, pages.bytes());
      toDrop.put(account, left - dropped);
      if (dropped < pages.bytes()) {
        kept.add(new Pages(pages.writer(), pages.writtenNanos(), pages.bytes() - dropped));
      }
    }
    pending.clear();
    pending.addAll(kept);
  }

  private void flushLatest(Interval interval, double room, Map<Account, Usage> users) {
    double left = room;
    while (left >= 1 && !pending.isEmpty()) {
      Pages pages = pending.removeLast();
      double flushed = Math.min(left, pages.bytes());
      left -= flushed;
      if (flushed < pages.bytes()) {
        pending.addLast(new Pages(pages.writer(), pages.writtenNanos(), pages.bytes() - flushed));
      }
      credit(pages.writer(), interval.fromNanos(), flushed, users);
    }
  }

  private static void credit(
      Usage writer, long fromNanos, double written, Map<Account, Usage> users) {
    if (Math.round(written) > 0) {
      Amounts amounts = new Amounts(Math.round(written), 0, 0, 0);
      users.merge(
          writer.account(),
          new Usage(writer.account(), writer.pid(), fromNanos, amounts),
          UsageHistory::sum);
    }
  }

  private static Usage withoutWrites(Usage user) {
    Amounts amounts = user.amounts();
    return new Usage(
        user.account(),
        user.pid(),
        user.fromNanos(),
        new Amounts(0, amounts.readBytes(), amounts.processorNanos(), amounts.memoryBytes()),
        user.unlocatedBytes(),
        0);
  }
}
