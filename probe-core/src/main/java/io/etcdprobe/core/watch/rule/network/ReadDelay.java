package io.etcdprobe.core.watch.rule.network;

import static io.etcdprobe.core.watch.fact.Retransmissions.RETRANSMIT_NANOS;

import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.Retransmissions;
import io.etcdprobe.core.watch.fact.TimingText;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;

/**
 * Detects network problems between members from read latencies. A linearizable read needs a
 * response from the quorum, so it uses the links between members. A serializable read needs no
 * other member. If the linearizable read is slower, either the network or the disks are slow. The
 * disk metrics show which of the two is the cause.
 *
 * <p>Without disk metrics, the cause stays unknown ({@link Cause#SLOW_REQUESTS}).
 *
 * <p>Links count as slow if their median delay is half a heartbeat interval or more. etcd's tuning
 * guide recommends a heartbeat interval of about the round-trip time. A constant delay that comes
 * from the distance between members is not a fault. With packet loss, some requests are slow while
 * others are fast ({@link Retransmissions}).
 */
final class ReadDelay {
  /** What the reads through a member say about the links that they use. */
  enum Links {
    GOOD,
    SLOW,
    LOSING
  }

  private ReadDelay() {}

  /**
   * Returns whether the probe has metrics for all disks that can delay a request through this
   * member. These are the member's own disk, the leader's disk, and the disks of enough voters for
   * a quorum.
   */
  static boolean disksSeen(MemberWindow member, MemberWindow leader, ClusterWindow cluster) {
    long seen =
        cluster.members().stream().filter(each -> !each.learner() && each.diskSeen()).count();
    return member.diskSeen() && leader.diskSeen() && seen >= cluster.quorum();
  }

  /**
   * Returns whether the latest read through a rarely polled member was slow. A sidecar rarely polls
   * remote members, so it has too few reads to blame such a member for a slow link. But one slow
   * read helps to show that all followers are slow. In that case, the leader is the cause.
   */
  static boolean lastReadSlow(MemberWindow member, MemberWindow leader, ClusterWindow cluster) {
    List<ReadResult<Long>> reads = reads(member, cluster);
    if (reads.isEmpty()
        || reads.size() >= Thresholds.ENOUGH_SAMPLES
        || !Lookback.reachedQuorum(reads.getLast())) {
      return false;
    }
    long extra = reads.getLast().nanos() - alone(member, cluster);
    return extra - ofQuorum(member, leader, cluster) >= cluster.timing(member).heartbeatNanos() / 2;
  }

  /**
   * Returns the typical latency of a serializable read in nanoseconds. The member serves such a
   * read without other members.
   */
  private static long alone(MemberWindow member, ClusterWindow cluster) {
    List<ReadResult<Long>> reads =
        Lookback.within(
            member.canary().serializable(), cluster.nowNanos(), Thresholds.WINDOW_NANOS);
    return reads.isEmpty() ? member.distanceNanos() : Lookback.median(reads);
  }

  /**
   * Returns how long the leader needs to contact a quorum, in nanoseconds. A linearizable read
   * through a follower includes this time, but the follower's own link does not cause it. The
   * leader contacts a quorum for every linearizable read (etcd's v3_server.go,
   * linearizableReadLoop). So the time is measured from the reads through the leader.
   */
  private static long ofQuorum(MemberWindow member, MemberWindow leader, ClusterWindow cluster) {
    List<ReadResult<Long>> reads = member.is(leader) ? List.of() : reads(leader, cluster);
    return reads.isEmpty() ? 0 : Math.max(0, Lookback.median(reads) - alone(leader, cluster));
  }

  static Links links(MemberWindow member, MemberWindow leader, Facts facts) {
    ClusterWindow cluster = facts.window();
    long cpuWait = Math.max(0, alone(member, cluster) - member.distanceNanos());
    long limit = cluster.timing(member).heartbeatNanos() / 2;
    if (cpuWait >= limit) {
      return Links.GOOD;
    }
    List<ReadResult<Long>> reads = reads(member, cluster);
    long extra = Lookback.median(reads) - alone(member, cluster);
    LongPredicate slow =
        nanos ->
            nanos - ofQuorum(member, leader, cluster) >= limit
                && nanos >= QuorumReads.allowanceNanos(cluster, cpuWait);
    if (reads.size() >= Thresholds.ENOUGH_SAMPLES
        && member.distanceNanos() > 0
        && slow.test(extra)) {
      if (facts.probe().recentlyExplains(extra)) {
        return Links.GOOD;
      }
      boolean otherDelays =
          disksLookLikeLoss(facts) || facts.probe().recentlyExplains(RETRANSMIT_NANOS);
      if (Retransmissions.uneven(reads) && !otherDelays) {
        // A mix of slow and fast reads suggests packet loss. But the same mix appears just after a
        // slow link has recovered. So report packet loss only if the latest read is slow too.
        return slow.test(reads.getLast().nanos() - alone(member, cluster))
            ? Links.LOSING
            : Links.GOOD;
      }
      return slow.test(fastestOfLatest(reads) - alone(member, cluster)) ? Links.SLOW : Links.GOOD;
    }
    // Do not report packet loss if a delay of the probe itself can explain the slow requests. Skip
    // this check without disk metrics. The finding then says only "slow requests", which needs less
    // proof.
    if (disksSeen(member, leader, cluster) && facts.probe().recentlyExplains(RETRANSMIT_NANOS)) {
      return Links.GOOD;
    }
    List<ReadResult<Long>> requests = requests(member, cluster);
    requests.removeIf(request ->
        request.nanos() >= RETRANSMIT_NANOS && facts.probe().recentlyExplains(request.nanos()));
    long late =
        Math.max(
            RETRANSMIT_NANOS, Math.round(Thresholds.WAKEUPS_PER_READ * longestCpuWait(cluster)));
    boolean losing =
        Retransmissions.some(requests, member.distanceNanos() + late)
            && !lateAlone(member, cluster.nowNanos())
            && !disksLookLikeLoss(facts);
    return losing ? Links.LOSING : Links.GOOD;
  }

  /**
   * Returns the lowest latency among the latest reads, in nanoseconds. This value distinguishes a
   * slow link from a busy host. A slow link delays every read, but a busy host serves some reads at
   * full speed.
   */
  private static long fastestOfLatest(List<ReadResult<Long>> reads) {
    return reads.reversed().stream()
        .limit(Thresholds.ENOUGH_SAMPLES)
        .mapToLong(ReadResult::nanos)
        .min()
        .orElse(0);
  }

  /**
   * Returns the longest time that any member recently waited for a CPU, in nanoseconds. The wait is
   * the latency of a serializable read minus the network round trip. All members are checked,
   * because a busy CPU on any of them can delay a request that needs the quorum.
   */
  private static long longestCpuWait(ClusterWindow cluster) {
    long longest = 0;
    for (MemberWindow member : cluster.members()) {
      long distance = member.distanceNanos();
      for (ReadResult<Long> read :
          Lookback.within(
              member.canary().serializable(),
              cluster.nowNanos(),
              Thresholds.RESPONSE_WINDOW_NANOS)) {
        longest = read.ok() ? Math.max(longest, read.nanos() - distance) : longest;
      }
    }
    return longest;
  }

  /**
   * Returns whether a slow disk could be mistaken for packet loss. That is the case if the disk
   * delayed some requests about as long as a lost packet would.
   */
  private static boolean disksLookLikeLoss(Facts facts) {
    return facts.members().stream()
            .anyMatch(member -> member.longestFsyncSeconds() * 1e9 >= RETRANSMIT_NANOS / 2.0)
        || LongStream.of(Thresholds.WINDOW_NANOS, Thresholds.RESPONSE_WINDOW_NANOS)
            .anyMatch(window ->
                QuorumReads.fsyncP90Seconds(facts.window(), window)
                    >= Thresholds.SLOW_FSYNC_MEAN_SECONDS);
  }

  private static List<ReadResult<Long>> reads(MemberWindow member, ClusterWindow cluster) {
    return QuorumReads.within(member, cluster, Thresholds.WINDOW_NANOS);
  }

  /** Returns the recent requests that need the quorum. */
  private static List<ReadResult<Long>> requests(MemberWindow member, ClusterWindow cluster) {
    long window = QuorumReads.settledNanos(member, cluster, Thresholds.RESPONSE_WINDOW_NANOS);
    List<ReadResult<Long>> requests =
        new ArrayList<>(
            Lookback.within(member.canary().linearizable(), cluster.nowNanos(), window));
    requests.addAll(Lookback.within(member.canary().puts(), cluster.nowNanos(), window));
    return requests;
  }

  /**
   * Returns whether the member was also slow on a request that it handles without other members.
   * The cause is then a busy CPU, or packet loss between the member and the probe.
   */
  private static boolean lateAlone(MemberWindow member, long now) {
    long distance = member.distanceNanos();
    return Lookback.within(member.canary().serializable(), now, Thresholds.RESPONSE_WINDOW_NANOS)
            .stream()
            .anyMatch(read -> Retransmissions.late(read, distance + RETRANSMIT_NANOS / 2))
        || Lookback.within(member.raft(), now, Thresholds.RESPONSE_WINDOW_NANOS).stream()
            .anyMatch(answer -> Retransmissions.late(answer, distance + RETRANSMIT_NANOS));
  }

  static Suspicion suspicion(
      MemberWindow suspect, MemberWindow seen, MemberWindow leader, Cause cause, Facts facts) {
    ClusterWindow cluster = facts.window();
    List<ReadResult<Long>> reads =
        Lookback.within(seen.canary().linearizable(), cluster.nowNanos(), Thresholds.WINDOW_NANOS);
    long median = Lookback.median(reads);
    long slowest =
        (cause == Cause.NETWORK_LOSS ? requests(seen, cluster) : reads)
            .stream().filter(ReadResult::ok).mapToLong(ReadResult::nanos).max().orElse(0);
    long alone = alone(seen, cluster);
    boolean disksSeen = disksSeen(seen, leader, cluster);
    boolean causedByDistance =
        cause == Cause.NETWORK_SLOW && causedByDistance(seen, leader, median - alone, cluster);
    String what =
        cause == Cause.NETWORK_SLOW
            ? "quorum reads take "
                + ValueText.nanos(median)
                + " and local reads "
                + ValueText.nanos(alone)
                + (causedByDistance
                    ? " throughout the last "
                        + ValueText.nanos(
                            cluster.nowNanos()
                                - seen.canary().linearizable().getFirst().startNanos())
                    : "")
                + (!disksSeen
                    ? ""
                    : causedByDistance
                        ? ", so the members may be far apart"
                        : ", and neither disk nor CPU explains it")
                + TimingText.assumed(seen, cluster)
            : "some quorum requests take up to "
                + ValueText.nanos(slowest)
                + " while most are fast"
                + (disksSeen ? ", which points to retransmissions" : "");
    Suspicion found =
        Suspicion.of(
            suspect,
            disksSeen ? cause : Cause.SLOW_REQUESTS,
            causedByDistance ? Severity.INFO : Severity.WARNING);
    // That all requests are slow is a measurement, which a note about a short stall must not hide.
    return (!disksSeen && cause == Cause.NETWORK_SLOW ? found.asMeasured() : found)
        .text(what + scope(suspect, seen, cluster) + (disksSeen ? "" : ", and " + unseen(cluster)))
        .evidence(Measure.MEDIAN_LINEARIZABLE_READ_SECONDS, median / 1e9, "KV.Range")
        .evidence("slowest_linearizable_read_seconds", slowest / 1e9, "KV.Range")
        .evidence("median_serializable_read_seconds", alone / 1e9, "KV.Range")
        .after(Thresholds.CONFIRM_NANOS);
  }

  /** Says where the delay was measured, and whether that can tell the two ends of a link apart. */
  private static String scope(MemberWindow suspect, MemberWindow seen, ClusterWindow cluster) {
    List<String> others =
        cluster.members().stream()
            .filter(member -> !member.is(suspect))
            .filter(member -> Lookback.failures(member.raft()) == 0)
            .map(MemberWindow::name)
            .toList();
    if (others.size() == 1) {
      return " (the fault can also be at "
          + others.getFirst()
          + ", the only other member that responds)";
    }
    return suspect.is(seen) ? "" : " (measured through " + seen.name() + ")";
  }

  /**
   * Returns whether the latency comes from distance rather than a fault. Two conditions must hold.
   * The link's delay is less than a heartbeat interval, as etcd's tuning guide requires. And the
   * delay was similar in every read of the last minute.
   */
  private static boolean causedByDistance(
      MemberWindow seen, MemberWindow leader, long extra, ClusterWindow cluster) {
    long fastest =
        seen.canary().linearizable().stream()
                .filter(Lookback::reachedQuorum)
                .mapToLong(ReadResult::nanos)
                .min()
                .orElse(0)
            - alone(seen, cluster);
    return extra - ofQuorum(seen, leader, cluster) < cluster.timing(seen).heartbeatNanos()
        && fastest >= extra / 2;
  }

  private static String unseen(ClusterWindow cluster) {
    List<String> names = cluster.disksUnseen().stream().map(MemberWindow::name).sorted().toList();
    return "disk metrics are missing" + (names.isEmpty() ? "" : " for " + String.join(", ", names));
  }
}
