package io.etcdprobe.core.incident;

import io.etcdprobe.core.common.limit.Ranked;
import io.etcdprobe.core.common.quorum.Majority;
import io.etcdprobe.core.incident.CountedProblem.Kind;
import io.etcdprobe.core.incident.evidence.ProcessTotals;
import io.etcdprobe.core.timeline.Restart;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds earlier problems in the counters of a single scrape. Counters have no dates, so this class
 * assumes that the events were spread evenly over the member's uptime.
 */
public final class CountedProblems {

  /** The number of failed requests that one problem usually has. */
  private static final int FAILURES = 3;

  /** The number of slow fsyncs that make a slow disk, if they are also over 1% of all. */
  private static final int SLOW_FSYNCS = 10;

  /** Members that start within this time of each other were started together. */
  private static final Duration TOGETHER = Duration.ofSeconds(5);

  /** A rolling restart takes longer than this per member. Start times have whole seconds. */
  private static final Duration AT_ONCE = Duration.ofSeconds(1);

  private CountedProblems() {}

  /**
   * Returns the problems, with recent ones first and causes before effects.
   *
   * @param totals the counters of the members that were scraped
   * @param members the size of the cluster. A member without counters may have restarted
   */
  public static List<CountedProblem> judge(
      List<ProcessTotals> totals, int members, LookbackPeriod period) {
    List<CountedProblem> problems = new ArrayList<>();
    for (ProcessTotals member : totals) {
      long stalls = count(member.stalls());
      if (stalls > 0) {
        boolean likely = recent(stalls, member, period) || recurring(stalls, member, period);
        problems.add(new CountedProblem(Kind.DISK_STALLS, null, stalls, likely, member));
      }
      ProcessTotals.Share fsyncs = member.fdatasyncs();
      if (fsyncs != null
          && (fsyncs.slow() >= SLOW_FSYNCS || fsyncs.late() >= LookbackPeriod.RECURRING)
          && fsyncs.slow() * 100 > fsyncs.all()) {
        // A share needs no weighing, because it already covers the whole uptime.
        problems.add(
            new CountedProblem(
                Kind.SLOW_FSYNCS, null, fsyncs.slow(), !undated(member, period), member));
      }
      for (ProcessTotals peer : totals) {
        long lost = peer.id() == null ? 0 : member.disconnects().getOrDefault(peer.id(), 0L);
        if (lost > 0 && (!startedAfter(peer, member) || keepsRestarting(peer, totals, period))) {
          problems.add(
              new CountedProblem(
                  Kind.DISCONNECTS, peer.member(), lost, recent(lost, member, period), member));
        }
      }
      if (slowToPeers(member, totals, members)) {
        // One delay stays in the average for several samples, so their number says nothing.
        problems.add(
            new CountedProblem(Kind.SLOW_TO_PEERS, null, 1, recent(1, member, period), member));
      }
      Duration uptime = member.uptime();
      if (uptime != null
          && uptime.compareTo(period.recent()) < 0
          && totals.stream()
              .map(ProcessTotals::uptime)
              .anyMatch(other -> other != null && other.compareTo(uptime.plus(TOGETHER)) > 0)) {
        problems.add(new CountedProblem(Kind.LATE_START, null, 1, false, member));
      }
      slowReads(member, totals, plannedChanges(member, totals, members), period)
          .ifPresent(problems::add);
      long failed = count(member.failedRequests());
      if (failed > 0) {
        // Never called recurring, because one outage of a busy cluster fails thousands of requests.
        long planned = plannedChanges(member, totals, members);
        // Without planned work to account for it, even one failure is harm.
        long unplanned =
            planned == 0 ? Math.ceilDiv(failed, FAILURES) : failed / FAILURES - planned;
        problems.add(
            new CountedProblem(
                Kind.FAILED_REQUESTS, null, failed, recent(unplanned, member, period), member));
      }
    }
    // Members mostly count the same elections, so the one that saw the most speaks for all.
    totals.stream()
        .sorted(Comparator.comparing(each -> Objects.requireNonNullElse(each.since(), Instant.MAX)))
        .flatMap(member -> leaderChanges(member, totals, members, period).stream())
        .max(Comparator.comparing(CountedProblem::recent).thenComparingLong(CountedProblem::count))
        .ifPresent(problems::add);
    problems.sort(
        Comparator.comparing((CountedProblem problem) -> !problem.recent())
            .thenComparing(Ranked.by(CountedProblem::kind))
            .thenComparingLong(problem -> -problem.count()));
    return problems;
  }

  /**
   * Finds a member's unplanned leader changes. If a quorum ran as long and saw none, only this
   * member lost the leader. With pre-vote, that causes no election, but etcd counts it as a change.
   */
  private static Optional<CountedProblem> leaderChanges(
      ProcessTotals member, List<ProcessTotals> all, int members, LookbackPeriod period) {
    long lost = unplannedChanges(member, all, members);
    if (lost <= 0) {
      return Optional.empty();
    }
    List<ProcessTotals> witnesses =
        all.stream()
            .filter(peer -> !peer.equals(member) && peer.leaderChanges() != null)
            .filter(peer -> startedAfter(member, peer) || startedWithin(AT_ONCE, peer, member))
            .toList();
    boolean alone =
        Majority.reached(witnesses.size(), members)
            && witnesses.stream().allMatch(peer -> unplannedChanges(peer, all, members) <= 0);
    boolean likely = recent(lost, member, period) || recurring(lost, member, period);
    return Optional.of(
        new CountedProblem(alone ? Kind.LOST_LEADER : Kind.ELECTIONS, null, lost, likely, member));
  }

  /** Finds the waits for the leader that slowed several requests, and no planned change caused. */
  private static Optional<CountedProblem> slowReads(
      ProcessTotals member, List<ProcessTotals> all, long planned, LookbackPeriod period) {
    long waits =
        Math.min(count(member.slowReads()), count(member.slowApplies()) / FAILURES) - planned;
    if (all.size() > 1) {
      // If all members waited, only a change of the leader excuses it. A follower's restart does
      // not.
      waits =
          Math.max(
              waits,
              all.stream()
                  .mapToLong(each ->
                      Math.min(count(each.slowReads()), count(each.slowApplies()))
                          - Math.max(0, count(each.leaderChanges()) - 1))
                  .min()
                  .orElse(0));
    }
    return waits <= 0
        ? Optional.empty()
        : Optional.of(
            new CountedProblem(
                Kind.SLOW_READS,
                null,
                count(member.slowReads()),
                recent(waits, member, period),
                member));
  }

  private static long unplannedChanges(ProcessTotals member, List<ProcessTotals> all, int members) {
    // etcd also counts the first leader that a member learns of.
    return count(member.leaderChanges()) - 1 - plannedChanges(member, all, members);
  }

  /**
   * Returns whether all peers measured slow round trips to a member, and it measured none. A slow
   * link shows on both sides. A starting member is slow too, so one peer must not be older.
   */
  private static boolean slowToPeers(ProcessTotals member, List<ProcessTotals> all, int members) {
    String id = member.id();
    List<ProcessTotals> peers =
        all.stream().filter(peer -> id != null && peer.slowPeers().contains(id)).toList();
    return member.slowPeers().isEmpty()
        && peers.size() >= Math.max(2, members - 1)
        && peers.stream()
            .anyMatch(peer -> startedAfter(peer, member) || startedWithin(TOGETHER, peer, member));
  }

  /**
   * Returns whether all older members lost a member more often than a restart or two account for.
   * One of them alone often counts a restart twice.
   */
  private static boolean keepsRestarting(
      ProcessTotals member, List<ProcessTotals> all, LookbackPeriod period) {
    return all.stream()
        .filter(peer -> startedAfter(member, peer))
        .allMatch(peer ->
            expected(count(peer.disconnects().get(member.id())), peer, period.recent())
                > Restart.LOOP);
  }

  private static boolean startedWithin(Duration time, ProcessTotals one, ProcessTotals other) {
    return one.since() != null
        && other.since() != null
        && Duration.between(one.since(), other.since()).abs().compareTo(time) <= 0;
  }

  /** Returns whether the user chose a period and the counters go further back. */
  public static boolean undated(ProcessTotals member, LookbackPeriod period) {
    Duration uptime = member.uptime();
    return period.chosen() && (uptime == null || uptime.compareTo(period.length()) > 0);
  }

  /**
   * Returns how many planned leader changes a member may have seen. A leader hands over when it is
   * asked to and when it is stopped, so each member that started later accounts for one. So does
   * each member without counters, including one that has left the cluster.
   */
  private static long plannedChanges(ProcessTotals member, List<ProcessTotals> all, int members) {
    long gone =
        member.disconnects().keySet().stream()
            .filter(id -> all.stream().noneMatch(other -> id.equals(other.id())))
            .count();
    return all.stream().filter(other -> mayHaveRestarted(other, member)).count()
        + Math.max(gone, members - all.size())
        + all.stream().mapToLong(each -> count(each.leaderMoves())).sum();
  }

  /** A peer that started just after a member, which never lost it, only started with it. */
  private static boolean mayHaveRestarted(ProcessTotals peer, ProcessTotals member) {
    String id = peer.id();
    return startedAfter(peer, member)
        && (id == null
            || !startedWithin(TOGETHER, peer, member)
            || member.disconnects().containsKey(id));
  }

  private static boolean startedAfter(ProcessTotals one, ProcessTotals other) {
    return one.since() != null && other.since() != null && one.since().isAfter(other.since());
  }

  private static boolean recent(long count, ProcessTotals member, LookbackPeriod period) {
    return !undated(member, period) && expected(count, member, period.recent()) >= 0.5;
  }

  private static boolean recurring(long count, ProcessTotals member, LookbackPeriod period) {
    return !period.chosen() && expected(count, member, period.length()) >= LookbackPeriod.RECURRING;
  }

  /** Returns how many of the events fall into a period on average; 0 if the uptime is unknown. */
  private static double expected(long count, ProcessTotals member, Duration period) {
    Duration uptime = member.uptime();
    return uptime == null
        ? 0
        : count * Math.min(1, (double) period.toMillis() / Math.max(1, uptime.toMillis()));
  }

  private static long count(@Nullable Long counter) {
    return counter == null ? 0 : counter;
  }
}
