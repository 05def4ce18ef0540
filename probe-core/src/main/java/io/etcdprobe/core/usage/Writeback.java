package io.etcdprobe.core.usage;

import static io.etcdprobe.core.usage.UsageHistory.SECOND;

import io.etcdprobe.core.usage.Totals.Step;
import io.etcdprobe.core.usage.UsageHistory.Interval;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Moves writes from the time at which processes made them to the time at which the disks received
 * them. A process's account has a write at once, but the kernel keeps the page in memory until its
 * flusher, an fsync or a sync writes it back (vm.dirty_expire_centisecs, 30 s by default). So a
 * disk can be busy with the pages of a process that is idle or has ended.
 */
final class Writeback {

  /** Pages that did not reach the disks after this time were deleted before, or are not theirs. */
  private static final long LONGEST_NANOS = 60 * SECOND;

  /** The accounts are read a moment later than what the disks wrote. */
  private static final double INEXACT = 0.05;

  /** Pages in memory. */
  private record Pages(Usage writer, long writtenNanos, double bytes) {}

  private final Totals disks;
  private final Deque<Pages> pending = new ArrayDeque<>();
  private Map<Account, Double> before = Map.of();

  /**
   * @param disks what the disks wrote
   */
  Writeback(Totals disks) {
    this.disks = disks;
  }

  /**
   * The same intervals with what the disks received of each account.
   *
   * @param intervals by their time
   */
  List<Interval> atDisks(List<Interval> intervals) {
    return intervals.stream().map(this::atDisks).toList();
  }

  private Interval atDisks(Interval interval) {
    long length = interval.toNanos() - interval.fromNanos();
    if (length <= 0) {
      return interval;
    }
    double room = disks.between(interval.fromNanos(), interval.toNanos());
    Map<Account, Double> received = received(interval.users(), room, length);
    Map<Account, Usage> users = new LinkedHashMap<>();
    Map<Account, Double> rates = new HashMap<>();
    List<Pages> kept = new ArrayList<>();
    for (Usage user : interval.users()) {
      double its = received.getOrDefault(user.account(), 0.0);
      room -= its;
      rates.put(user.account(), its / length);
      users.put(user.account(), with(user, its));
      double rest = user.amounts().writtenBytes() - its;
      if (rest > INEXACT * user.amounts().writtenBytes()) {
        kept.add(new Pages(user, interval.toNanos(), rest));
      }
    }
    flush(interval, room, users);
    pending.addAll(kept);
    before = rates;
    return new Interval(interval.fromNanos(), interval.toNanos(), List.copyOf(users.values()));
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
      double its = user.amounts().writtenBytes();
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
      received.put(
          user.account(), ofSteady * same + ofRest * (user.amounts().writtenBytes() - same));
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
      Usage writer = pages.writer();
      users.merge(
          writer.account(),
          new Usage(
              writer.account(),
              writer.pid(),
              interval.fromNanos(),
              new Amounts(Math.round(flushed), 0, 0, 0)),
          UsageHistory::sum);
    }
  }

  private static Usage with(Usage user, double written) {
    Amounts amounts = user.amounts();
    return new Usage(
        user.account(),
        user.pid(),
        user.fromNanos(),
        new Amounts(
            Math.round(written),
            amounts.readBytes(),
            amounts.processorNanos(),
            amounts.memoryBytes()),
        user.unlocatedBytes());
  }
}
