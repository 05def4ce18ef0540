package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.common.stall.Stall;
import io.etcdprobe.core.common.stall.WalStall;
import io.etcdprobe.core.common.stat.PoissonRate;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Simultaneous stalls of several members that have a common cause.
 *
 * <p>The exact end of a stall is unknown. The probe only knows that the stall ended between two
 * polls of the metrics. This gives a time range, from the request of the first poll to the response
 * of the second. A cause that blocks several disks at once also releases them at once. So stalls
 * count as simultaneous if their time ranges all overlap.
 *
 * <p>An overlap alone proves little. If members stall every few seconds, their ranges overlap by
 * chance, especially wide ranges. So the number of overlaps is compared with the number expected by
 * chance. For two members, the expected number is a sum over all pairs of their stalls. Each pair
 * adds the fraction of the observed time that its two ranges cover.
 *
 * <p>The probability of getting at least the observed number of overlaps by chance is then computed
 * (Poisson distribution). If it is at most 1%, the stalls have a common cause. For example, assume
 * one poll per second for five minutes. One overlap is then enough if the members had no other
 * stalls. Two members that stall ten times each need eight overlaps. An overlap of three members
 * counts as two overlaps, one for each member after the first.
 *
 * <p>A long observation time is misleading if stalls come in groups. During a short period of heavy
 * writes, the stalls of two disks often overlap by chance. But the idle minutes before and after
 * that period make these overlaps look unlikely. So the statistical test is repeated for the last
 * minute only. In this second test, the expected number comes only from pairs that did not overlap.
 *
 * <p>A large write stalls all members at once, because every member writes the same entries. So a
 * stall is ignored if the member's own writes explain at least half of its duration. The disk is
 * assumed to write 10 MB/s.
 *
 * @param recent the overlaps that are recent enough to be reported, oldest first
 * @param all the number of overlaps in the last day, including the latest
 * @param byChance the number of overlaps expected if the members stalled independently of each
 *     other
 */
public record SharedStalls(List<Meeting> recent, int all, double byChance) {

  /**
   * The tolerance for comparing the end times of stalls on two members. Even with a common cause,
   * each stall may end slightly early or late.
   */
  private static final long SLACK_NANOS = 2 * Thresholds.TOGETHER_NANOS;

  /** One member's part of a shared stall. */
  public record Share(MemberWindow member, WalStall stall) {}

  /**
   * Stalls of several members that ended at the same time.
   *
   * @param fromNanos the earliest possible end of the stalls
   * @param toNanos the latest possible end of the stalls
   */
  public record Meeting(List<Share> shares, long fromNanos, long toNanos) {
    /** Returns the length of the longest stall. */
    public long longestNanos() {
      return shares.stream().mapToLong(share -> share.stall().nanos()).max().orElse(0);
    }
  }

  /**
   * Returns the cluster's shared stalls if they are unlikely to be a coincidence. Usually there are
   * none.
   */
  static SharedStalls of(List<MemberFacts> members, ClusterWindow cluster) {
    SharedStalls none = new SharedStalls(List.of(), 0, 0);
    List<Share> shares = new ArrayList<>();
    Set<String> recent = new HashSet<>();
    for (MemberFacts facts : members) {
      MemberWindow member = facts.member();
      for (WalStall stall : member.stalls()) {
        if (counts(facts, stall, cluster)) {
          shares.add(new Share(member, stall));
          if (recent(stall, cluster, Thresholds.EVENT_WINDOW_NANOS)) {
            recent.add(member.endpoint());
          }
        }
      }
    }
    if (recent.size() < 2) {
      return none;
    }
    List<Meeting> meetings = meetings(shares);
    long watched =
        Math.max(Thresholds.LONG_WINDOW_NANOS, cluster.nowNanos() - since(shares, cluster));
    double expected = expected(shares, watched);
    if (byChance(joined(meetings), expected) > Thresholds.BY_CHANCE
        || !significantInLastMinute(shares, cluster)) {
      return none;
    }
    List<Meeting> now = new ArrayList<>(meetings);
    now.removeIf(meeting ->
        meeting.shares().stream()
            .noneMatch(share -> recent(share.stall(), cluster, Thresholds.EVENT_WINDOW_NANOS)));
    return new SharedStalls(now, meetings.size(), expected);
  }

  /**
   * Returns whether the member had a stall in the given polling interval, and other members stalled
   * at the same time.
   */
  public boolean has(MemberWindow member, Lookback.Step step) {
    return recent.stream()
        .flatMap(meeting -> meeting.shares().stream())
        .anyMatch(share -> share.member().is(member) && share.stall().atNanos() == step.toNanos());
  }

  /**
   * Returns whether a stall of etcd-probe's own test writes is part of a shared stall. That is the
   * case if it overlaps a WAL stall of this member, and other members stalled at the same time.
   */
  public boolean has(MemberWindow member, Stall stall, ClusterWindow cluster) {
    long from = cluster.nanosAt(stall.at());
    for (Meeting meeting : recent) {
      for (Share share : meeting.shares()) {
        WalStall seen = share.stall();
        if (share.member().is(member)
            && from - seen.atNanos() <= 0
            && seen.afterNanos() - seen.nanos() - (from + stall.nanos()) <= 0) {
          return true;
        }
      }
    }
    return false;
  }

  private static boolean counts(MemberFacts facts, WalStall stall, ClusterWindow cluster) {
    MemberWindow member = facts.member();
    if (stall.nanos() < StallSeverity.NEARLY * cluster.timing(member).lateHeartbeatNanos()) {
      return false;
    }
    boolean far = !recent(stall, cluster, Thresholds.EVENT_WINDOW_NANOS);
    return far
        || (!Defragmentation.overlaps(
                facts.defragmentations(), stall.afterNanos() - stall.nanos(), stall.atNanos())
            && !explainedByWrittenBytes(member, stall));
  }

  private static boolean explainedByWrittenBytes(MemberWindow member, WalStall stall) {
    MetricsReading before = null;
    for (ReadResult<MetricsReading> outcome : member.metrics()) {
      MetricsReading reading = outcome.answer();
      if (reading != null && outcome.endNanos() == stall.atNanos() && before != null) {
        double grown = reading.growth(EtcdMetric.WAL_BYTES, before);
        return WalByteCounting.of(member).transferSeconds(grown) >= stall.nanos() / 1e9 / 2;
      }
      before = reading == null ? before : reading;
    }
    return false;
  }

  private static boolean recent(WalStall stall, ClusterWindow cluster, long nanos) {
    return cluster.nowNanos() - stall.atNanos() <= nanos;
  }

  private static List<Meeting> meetings(List<Share> shares) {
    List<Share> left = new ArrayList<>(shares);
    left.sort(Comparator.comparingLong(share -> share.stall().atNanos()));
    List<Meeting> meetings = new ArrayList<>();
    while (!left.isEmpty()) {
      Meeting meeting = meeting(left);
      left.removeAll(meeting.shares());
      if (meeting.shares().size() > 1) {
        meetings.add(meeting);
      }
    }
    return meetings;
  }

  /**
   * Builds one group of simultaneous stalls, with at most one stall per member. The group starts
   * with the first stall in the list. The end of a stall is known only as a time range. A later
   * stall joins the group if its range overlaps the ranges of all stalls in the group.
   */
  private static Meeting meeting(List<Share> ascending) {
    List<Share> found = new ArrayList<>();
    long from = Long.MIN_VALUE;
    long to = Long.MAX_VALUE;
    for (Share share : ascending) {
      WalStall stall = share.stall();
      boolean first = found.isEmpty();
      long after = first ? stall.afterNanos() : Math.max(from, stall.afterNanos());
      long before = first ? stall.atNanos() : Math.min(to, stall.atNanos());
      boolean another = found.stream().noneMatch(other -> other.member().is(share.member()));
      if (first || (another && after - before <= SLACK_NANOS)) {
        found.add(share);
        from = after;
        to = before;
      }
    }
    return new Meeting(found, from, to);
  }

  private static long joined(List<Meeting> meetings) {
    return meetings.stream().mapToLong(meeting -> meeting.shares().size() - 1).sum();
  }

  private static double byChance(long joined, double expected) {
    return joined == 0 ? 1 : 1 - PoissonRate.cumulative(joined - 1, expected);
  }

  private static double expected(List<Share> shares, long watchedNanos) {
    double expected = 0;
    for (int i = 0; i < shares.size(); i++) {
      for (int j = i + 1; j < shares.size(); j++) {
        if (!shares.get(i).member().is(shares.get(j).member())) {
          expected += Math.min(1, covered(shares.get(i), shares.get(j)) / watchedNanos);
        }
      }
    }
    return expected;
  }

  private static double covered(Share one, Share other) {
    return one.stall().atNanos()
        - one.stall().afterNanos()
        + other.stall().atNanos()
        - other.stall().afterNanos()
        + 2.0 * SLACK_NANOS;
  }

  private static boolean significantInLastMinute(List<Share> shares, ClusterWindow cluster) {
    List<Share> last = new ArrayList<>(shares);
    last.removeIf(share -> !recent(share.stall(), cluster, Thresholds.LONG_WINDOW_NANOS));
    List<Meeting> meetings = meetings(last);
    double paired = 0;
    for (Meeting meeting : meetings) {
      paired += expected(meeting.shares(), Thresholds.LONG_WINDOW_NANOS);
    }
    double unpaired = Math.max(0, expected(last, Thresholds.LONG_WINDOW_NANOS) - paired);
    return byChance(joined(meetings), unpaired) <= Thresholds.BY_CHANCE;
  }

  /**
   * Returns the time of the oldest data about the cluster, either a recorded stall or a metrics
   * request. The cluster has been watched at least since then.
   */
  private static long since(List<Share> shares, ClusterWindow cluster) {
    long since = cluster.nowNanos();
    for (Share share : shares) {
      since = Math.min(since, share.stall().afterNanos());
    }
    for (MemberWindow member : cluster.members()) {
      if (!member.metrics().isEmpty()) {
        since = Math.min(since, member.metrics().getFirst().startNanos());
      }
    }
    return since;
  }
}
