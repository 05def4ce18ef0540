package io.etcdprobe.core.watch.rule;

import static io.etcdprobe.core.watch.window.Retransmissions.RESENT_NANOS;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.member.Buckets;
import io.etcdprobe.core.watch.member.EtcdMetric;
import io.etcdprobe.core.watch.member.ReadError;
import io.etcdprobe.core.watch.member.ReadResult;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.FigureText;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import io.etcdprobe.core.watch.window.Retransmissions;
import java.util.ArrayList;
import java.util.List;

/**
 * The network between members, judged by reads. A linearizable read through a member needs the
 * quorum's answer over the member's links; a serializable read needs no other member. If the first
 * takes longer, the network or the disks are slow, and the disks have metrics.
 *
 * <p>Without metrics of the disks, the cause remains open ({@link Cause#SLOW_REQUESTS}).
 *
 * <p>A follower's bad links slow only its own reads. A leader's bad links slow all reads, so if all
 * followers are affected, the finding is on the leader. Slow is a median of half a heartbeat
 * interval or more on a member's own links (by etcd's tuning guide, the interval is about the round
 * trip). Members that are always so far apart are no fault. Loss is when some requests take long
 * and others do not ({@link Retransmissions}).
 */
final class NetworkRule implements Rule {

  static final long WINDOW_NANOS = 12 * Lookback.SECOND;

  /** Where members are polled seldom, it takes this long to have enough reads. */
  private static final long LONG_WINDOW_NANOS = 25 * Lookback.SECOND;

  /**
   * As long as the probe's own pauses are remembered. A late request must not outlive what explains
   * it.
   */
  private static final long LOSS_WINDOW_NANOS = 15 * Lookback.SECOND;

  /** Time after an election in which requests are slower than usual. */
  private static final long SETTLING_NANOS = 3 * Lookback.SECOND;

  /** A request waits for several such fdatasyncs. */
  private static final double SLOW_DISK_SECONDS = 0.02;

  static final int ENOUGH = 5;

  /** Most slow fdatasyncs, of leader and followers, that a read can wait for. */
  static final double DISKS = 3;

  /**
   * A read that needs the quorum may take this many times as long as a read that needs no other
   * member. The latter waits once or twice for a processor. The former is passed on about eight
   * times as often: to the leader's raft loop, to its peers' loops and back, and to the thread that
   * applies. With busy processors it takes that long.
   */
  static final double TURNS = 8;

  private enum Links {
    GOOD,
    SLOW,
    LOSING
  }

  @Override
  public List<Suspicion> suspect(ClusterWindow cluster) {
    MemberWindow leader = cluster.leader().orElse(null);
    if (leader == null || cluster.members().size() < 2) {
      return List.of();
    }
    List<MemberWindow> slow = new ArrayList<>();
    List<MemberWindow> losing = new ArrayList<>();
    int followers = 0;
    for (MemberWindow member : cluster.members()) {
      boolean follows = !member.is(leader);
      followers += follows && !member.raft().isEmpty() ? 1 : 0;
      boolean well = disksSeen(member, leader, cluster) && linksHealthy(member, leader, cluster);
      switch (well ? Links.GOOD : links(member, leader, cluster)) {
        case SLOW -> slow.add(member);
        case LOSING -> losing.add(member);
        case GOOD -> {}
      }
    }
    List<Suspicion> suspicions = new ArrayList<>();
    blame(slow, leader, followers, Cause.NETWORK_SLOW, cluster, suspicions);
    blame(losing, leader, followers, Cause.NETWORK_LOSS, cluster, suspicions);
    return suspicions;
  }

  /**
   * Whether the links used by a member's reads are healthy, according to the kernel. A follower's
   * reads use its link to the leader, the leader's all of its links.
   */
  private static boolean linksHealthy(
      MemberWindow member, MemberWindow leader, ClusterWindow cluster) {
    if (!member.is(leader)) {
      return PathRule.clear(member, leader, cluster);
    }
    for (MemberWindow other : cluster.members()) {
      if (!other.is(leader) && !PathRule.clear(leader, other, cluster)) {
        return false;
      }
    }
    return true;
  }

  /**
   * Whether metrics exist for the disks behind a request through a member: its own, the leader's,
   * and those of a quorum.
   */
  private static boolean disksSeen(
      MemberWindow member, MemberWindow leader, ClusterWindow cluster) {
    long seen =
        cluster.members().stream().filter(each -> !each.learner() && each.diskSeen()).count();
    return member.diskSeen() && leader.diskSeen() && seen >= cluster.quorum();
  }

  private static void blame(
      List<MemberWindow> bad,
      MemberWindow leader,
      int followers,
      Cause cause,
      ClusterWindow cluster,
      List<Suspicion> suspicions) {
    if (bad.isEmpty()) {
      return;
    }
    long badFollowers =
        cluster.members().stream()
            .filter(member -> !member.is(leader))
            .filter(member -> bad.contains(member) || lastReadSlow(member, leader, cluster))
            .count();
    if ((followers > 1 && badFollowers == followers) || bad.stream().anyMatch(leader::is)) {
      suspicions.add(suspicion(leader, bad.getFirst(), leader, cause, cluster));
      return;
    }
    for (MemberWindow member : bad) {
      suspicions.add(suspicion(member, member, leader, cause, cluster));
    }
  }

  /**
   * Whether a member's latest read was slow too. For members that are polled too seldom for a
   * finding of their own: a sidecar polls its local member more often than the others. If all are
   * slow, the leader is the cause.
   */
  private static boolean lastReadSlow(
      MemberWindow member, MemberWindow leader, ClusterWindow cluster) {
    List<ReadResult<Long>> reads = reads(member, cluster);
    if (reads.isEmpty() || reads.size() >= ENOUGH || !answered(reads.getLast())) {
      return false;
    }
    long extra = reads.getLast().nanos() - alone(member, cluster);
    return extra - ofQuorum(member, leader, cluster) >= cluster.timing(member).heartbeatNanos() / 2;
  }

  private static List<ReadResult<Long>> reads(MemberWindow member, ClusterWindow cluster) {
    return Lookback.within(
        member.canary().linearizable(),
        cluster.nowNanos(),
        Math.min(WINDOW_NANOS, settled(member, cluster)));
  }

  /** The usual time of a read that needs no other member. */
  private static long alone(MemberWindow member, ClusterWindow cluster) {
    List<ReadResult<Long>> reads =
        Lookback.within(member.canary().serializable(), cluster.nowNanos(), WINDOW_NANOS);
    return reads.isEmpty() ? member.distanceNanos() : Lookback.median(reads);
  }

  /**
   * The part of a follower's reads that is not on its own link: the leader asks a quorum for each
   * (etcd's v3_server.go, linearizableReadLoop), and its own reads show how long that takes.
   */
  private static long ofQuorum(MemberWindow member, MemberWindow leader, ClusterWindow cluster) {
    List<ReadResult<Long>> reads = member.is(leader) ? List.of() : reads(leader, cluster);
    return reads.isEmpty() ? 0 : Math.max(0, Lookback.median(reads) - alone(leader, cluster));
  }

  private static Links links(MemberWindow member, MemberWindow leader, ClusterWindow cluster) {
    long alone = alone(member, cluster);
    long distance = member.distanceNanos();
    long busy = Math.max(0, alone - distance);
    double disks = 1e9 * slowTenth(cluster, WINDOW_NANOS);
    long limit = cluster.timing(member).heartbeatNanos() / 2;
    List<ReadResult<Long>> reads = reads(member, cluster);
    long extra = Lookback.median(reads) - alone;
    double stalls = 0;
    for (MemberWindow other : cluster.members()) {
      stalls = Math.max(stalls, 1e9 * DiskStallRule.longest(other, cluster));
    }
    // Without metrics of the disks, no packet loss is reported, so it is enough that the probe
    // itself was not as late.
    boolean disksSeen = disksSeen(member, leader, cluster);
    long own = cluster.ownDelayNanos();
    boolean ours = disksSeen && own >= RESENT_NANOS / 2;
    long lateNanos = distance + (disksSeen ? RESENT_NANOS : Math.max(RESENT_NANOS, 2 * own));
    boolean others =
        ours || stalls >= RESENT_NANOS / 2.0 || disks >= 1e9 * SLOW_DISK_SECONDS || busy >= limit;
    boolean slow =
        distance > 0
            && extra - ofQuorum(member, leader, cluster) >= limit
            && extra >= DISKS * disks + TURNS * busy
            && busy < limit;
    if (reads.size() >= ENOUGH && slow) {
      if (cluster.ownDelayNanos() >= extra / 2) {
        return Links.GOOD; // The probe itself was late, and more reads need the quorum than do not.
      }
      return !others && Retransmissions.uneven(reads) ? Links.LOSING : Links.SLOW;
    }
    if (others || slowTenth(cluster, LOSS_WINDOW_NANOS) >= SLOW_DISK_SECONDS) {
      return Links.GOOD;
    }
    boolean bimodal = Retransmissions.some(requests(member, cluster), lateNanos);
    return bimodal && !lateAlone(member, cluster.nowNanos()) ? Links.LOSING : Links.GOOD;
  }

  /** The latest requests that need the quorum. */
  private static List<ReadResult<Long>> requests(MemberWindow member, ClusterWindow cluster) {
    long window = settled(member, cluster, LOSS_WINDOW_NANOS);
    List<ReadResult<Long>> requests =
        new ArrayList<>(
            Lookback.within(member.canary().linearizable(), cluster.nowNanos(), window));
    requests.addAll(Lookback.within(member.canary().puts(), cluster.nowNanos(), window));
    return requests;
  }

  /**
   * Whether a request that needs no other member was late too: a processor was busy, or packets
   * between the member and the probe were lost.
   */
  private static boolean lateAlone(MemberWindow member, long now) {
    long distance = member.distanceNanos();
    return Lookback.within(member.canary().serializable(), now, LOSS_WINDOW_NANOS).stream()
            .anyMatch(read -> Retransmissions.late(read, distance + RESENT_NANOS / 2))
        || Lookback.within(member.raft(), now, LOSS_WINDOW_NANOS).stream()
            .anyMatch(answer -> Retransmissions.late(answer, distance + RESENT_NANOS));
  }

  /**
   * The p90 of fdatasyncs on the slowest disk, seconds. A request waits for several fdatasyncs, the
   * leader's and the followers', one after the other.
   */
  static double slowTenth(ClusterWindow cluster, long window) {
    double slowest = 0;
    for (MemberWindow member : cluster.members()) {
      Buckets syncs = Lookback.growth(member, EtcdMetric.WAL_FSYNC, cluster.nowNanos(), window);
      slowest = Math.max(slowest, syncs == null ? 0 : syncs.quantileAtMost(0.9));
    }
    return slowest;
  }

  /**
   * The start of the period in which requests measure the network. Around an election, they are
   * late because of the election or its cause.
   */
  static long settled(MemberWindow member, ClusterWindow cluster) {
    return settled(member, cluster, LONG_WINDOW_NANOS);
  }

  static long settled(MemberWindow member, ClusterWindow cluster, long longest) {
    long window = longest;
    for (ReadResult<Long> read : member.canary().linearizable()) {
      // A request without an answer means cut off or down, not a retransmission.
      if (!answered(read)) {
        window =
            Math.min(window, Math.max(0, cluster.nowNanos() - read.endNanos() - SETTLING_NANOS));
      }
    }
    for (long change : cluster.leaderChangesNanos()) {
      window = Math.min(window, Math.max(0, cluster.nowNanos() - change - SETTLING_NANOS));
    }
    return window;
  }

  private static Suspicion suspicion(
      MemberWindow suspect,
      MemberWindow seen,
      MemberWindow leader,
      Cause cause,
      ClusterWindow cluster) {
    List<ReadResult<Long>> reads =
        Lookback.within(seen.canary().linearizable(), cluster.nowNanos(), WINDOW_NANOS);
    long median = Lookback.median(reads);
    long slowest =
        (cause == Cause.NETWORK_LOSS ? requests(seen, cluster) : reads)
            .stream().filter(ReadResult::ok).mapToLong(ReadResult::nanos).max().orElse(0);
    long alone = alone(seen, cluster);
    boolean disksSeen = disksSeen(seen, leader, cluster);
    boolean usual = cause == Cause.NETWORK_SLOW && usual(seen, leader, median - alone, cluster);
    String what =
        cause == Cause.NETWORK_SLOW
            ? "reads that need its peers take "
                + FigureText.nanos(median)
                + ", reads that do not "
                + FigureText.nanos(alone)
                + (usual
                    ? ", as in all of the last "
                        + FigureText.nanos(
                            cluster.nowNanos()
                                - seen.canary().linearizable().getFirst().startNanos())
                    : "")
                + (!disksSeen
                    ? ""
                    : usual
                        ? ": the members are far apart, or the network was slow before"
                        : "; neither disks nor processors explain it")
                + FigureText.assumed(seen, cluster)
            : "some requests that need its peers take up to "
                + FigureText.nanos(slowest)
                + " and most do not"
                + (disksSeen ? ": messages get lost and are sent again" : "");
    return Suspicion.of(
            suspect,
            disksSeen ? cause : Cause.SLOW_REQUESTS,
            usual ? Severity.INFO : Severity.WARNING)
        .text(
            what
                + (suspect.is(seen) ? "" : " (measured through " + seen.name() + " and the others)")
                + (disksSeen ? "" : "; " + unseen(cluster)))
        .evidence("median_linearizable_read_seconds", median / 1e9, "KV.Range")
        .evidence("slowest_linearizable_read_seconds", slowest / 1e9, "KV.Range")
        .evidence("median_serializable_read_seconds", alone / 1e9, "KV.Range")
        .after(Lookback.SECOND);
  }

  /**
   * Whether the way between the members is long rather than slow: it takes less than a heartbeat
   * interval, as etcd's tuning guide wants it, and took as long in each read that is kept, those of
   * the last minute.
   */
  private static boolean usual(
      MemberWindow seen, MemberWindow leader, long extra, ClusterWindow cluster) {
    long quickest =
        seen.canary().linearizable().stream()
                .filter(NetworkRule::answered)
                .mapToLong(ReadResult::nanos)
                .min()
                .orElse(0)
            - alone(seen, cluster);
    return extra - ofQuorum(seen, leader, cluster) < cluster.timing(seen).heartbeatNanos()
        && quickest >= extra / 2;
  }

  /** Whether a read was answered: a missing right is found only after the quorum was asked. */
  static boolean answered(ReadResult<Long> read) {
    ReadError error = read.error();
    return error == null || error.kind() == ReadError.Kind.FORBIDDEN;
  }

  private static String unseen(ClusterWindow cluster) {
    List<String> names = cluster.disksUnseen().stream().map(MemberWindow::name).sorted().toList();
    return (names.isEmpty() ? "the disks" : "the disks of " + String.join(", ", names))
        + " are not seen, so it may be a disk that stalls or the network";
  }
}
