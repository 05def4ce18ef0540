package io.etcdprobe.core.watch.judge;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.rule.Rule;
import io.etcdprobe.core.watch.rule.Rules;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Applies all rules and removes suspicions that another one explains, so that a member's problem
 * and its effects are one finding.
 */
public final class ClusterJudge {

  /** The causes that each cause explains on the same member. */
  private static final Map<Cause, Set<Cause>> EXPLAINS = new EnumMap<>(Cause.class);

  static {
    Set<Cause> symptoms = EnumSet.of(Cause.FOLLOWER_LAGGING, Cause.RAFT_STUCK, Cause.OVERLOAD);
    Set<Cause> disk = EnumSet.of(Cause.DISK_SLOW, Cause.DISK_STALL);
    Set<Cause> network = EnumSet.of(Cause.NETWORK_SLOW, Cause.NETWORK_LOSS, Cause.SLOW_REQUESTS);
    Set<Cause> gone = EnumSet.of(Cause.MEMBER_DOWN, Cause.NOT_REACHABLE);
    EXPLAINS.put(
        Cause.MEMBER_DOWN,
        all(symptoms, disk, network, Set.of(Cause.CPU_STARVED, Cause.NOT_SERVING)));
    EXPLAINS.put(
        Cause.NOT_SERVING,
        Set.of(Cause.FOLLOWER_LAGGING, Cause.OVERLOAD, Cause.NOT_REACHABLE, Cause.MAINTENANCE));
    EXPLAINS.put(Cause.CPU_STARVED, all(symptoms, disk, network));
    // If a host acknowledges nothing, the state of its etcd is unknown.
    EXPLAINS.put(Cause.NETWORK_PARTITION, all(symptoms, network, gone));
    EXPLAINS.put(
        Cause.NETWORK_MTU,
        all(symptoms, network, gone, Set.of(Cause.NETWORK_PARTITION, Cause.LEADER_FLAPPING)));
    EXPLAINS.put(Cause.DISK_STALL, all(symptoms, network));
    EXPLAINS.put(Cause.DISK_SLOW, all(symptoms, network));
    EXPLAINS.put(
        Cause.NETWORK_SLOW, all(symptoms, Set.of(Cause.NETWORK_LOSS, Cause.SLOW_REQUESTS)));
    EXPLAINS.put(Cause.NETWORK_LOSS, all(symptoms, Set.of(Cause.SLOW_REQUESTS)));
    EXPLAINS.put(Cause.SLOW_REQUESTS, symptoms);
    // The disk's rules already exclude what a disk did in that time, but nothing later.
    EXPLAINS.put(Cause.DEFRAGMENTATION, all(symptoms, network, Set.of(Cause.CPU_STARVED)));
    EXPLAINS.put(
        Cause.MAINTENANCE,
        all(Set.of(Cause.FOLLOWER_LAGGING, Cause.OVERLOAD, Cause.CPU_STARVED), disk, network));
  }

  /** Causes that may still be suspected after their own cause has passed. */
  private static final Set<Cause> AFTERMATH =
      EnumSet.of(
          Cause.NETWORK_SLOW,
          Cause.NETWORK_LOSS,
          Cause.SLOW_REQUESTS,
          Cause.FOLLOWER_LAGGING,
          Cause.RAFT_STUCK,
          Cause.OVERLOAD);

  /** Operators' work rather than faults. Only a notice, but with many effects. */
  private static final Set<Cause> WORK = EnumSet.of(Cause.DEFRAGMENTATION, Cause.MAINTENANCE);

  /** Faults of a network path that delay all its traffic. */
  private static final Set<Cause> PATH = EnumSet.of(Cause.NETWORK_PARTITION, Cause.NETWORK_MTU);

  private ClusterJudge() {}

  @SafeVarargs
  private static Set<Cause> all(Set<Cause>... sets) {
    Set<Cause> all = EnumSet.noneOf(Cause.class);
    for (Set<Cause> set : sets) {
      all.addAll(set);
    }
    return all;
  }

  /**
   * The suspicions of this window without an explanation.
   *
   * @param found recent findings. Rules look back up to 25 s, each over its own time, so the
   *     effects of a fault are suspected longer than the fault itself. A finding of severity info
   *     explains nothing here unless it is work on the same member. No finding explains a disk: a
   *     disk may begin to fail after something else has.
   * @param between runs between two rules, for example to yield the processor
   */
  public static List<Suspicion> judge(
      ClusterWindow cluster, List<Finding> found, Runnable between) {
    List<Suspicion> suspicions = new ArrayList<>();
    for (Rule rule : Rules.ALL) {
      suspicions.addAll(rule.suspect(cluster));
      between.run();
    }
    suspicions.addAll(SavedSnapshots.behind(suspicions, cluster));
    String leader = cluster.leader().map(MemberWindow::name).orElse("");
    Set<Suspicion> explained = new HashSet<>();
    for (Suspicion cause : suspicions) {
      for (Suspicion effect : suspicions) {
        if (explains(cause, effect, leader)) {
          explained.add(effect);
        }
      }
    }
    suspicions.removeAll(explained);
    suspicions.replaceAll(cause -> asSevereAsItsEffects(cause, explained, leader));
    suspicions.removeIf(
        effect -> found.stream().anyMatch(cause -> explained(cause, effect, leader)));
    return suspicions;
  }

  /** A path's fault is critical if its effects are, such as an unreachable member. */
  private static Suspicion asSevereAsItsEffects(
      Suspicion cause, Set<Suspicion> explained, String leader) {
    boolean critical =
        PATH.contains(cause.cause())
            && explained.stream()
                .anyMatch(
                    effect ->
                        effect.severity() == Severity.CRITICAL
                            && effect.member().equals(cause.member())
                            && explains(cause, effect, leader));
    return critical ? cause.withSeverity(Severity.CRITICAL) : cause;
  }

  private static boolean explained(Finding cause, Suspicion effect, String leader) {
    boolean notice = cause.severity() == Severity.INFO;
    boolean work = WORK.contains(cause.cause()) && cause.member().equals(effect.member());
    if ((notice && (!work || effect.severity() == Severity.CRITICAL))
        || allWritesHang(effect, cause.severity())) {
      return false;
    }
    boolean starved = effect.cause() == Cause.CPU_STARVED && !effect.measured();
    boolean path = PATH.contains(cause.cause()) && cause.member().equals(effect.member());
    if (starved && path) {
      return true;
    }
    if (throughHole(cause.cause(), effect)) {
      // The fault is not visible at each moment: on a new connection nothing is stuck yet.
      return explains(cause.member(), cause.cause(), effect, leader);
    }
    // Maintenance of a member is more than a notice only if it held up the disk.
    boolean heldUp = cause.cause() == Cause.MAINTENANCE && !notice;
    return (AFTERMATH.contains(effect.cause()) || (work && effect.cause() == Cause.CPU_STARVED))
        && (explains(cause.member(), cause.cause(), effect, leader)
            || (heldUp && explains(cause.member(), Cause.DISK_STALL, effect, leader)));
  }

  private static boolean explains(Suspicion cause, Suspicion effect, String leader) {
    if (cause.equals(effect)
        || allWritesHang(effect, cause.severity())
        || (cause.severity() == Severity.INFO && beyondNotice(cause, effect))) {
      return false;
    }
    if (cause.member().equals(effect.member())
        && cause.cause() == Cause.DISK_SLOW
        && effect.cause() == Cause.DISK_STALL) {
      return cause.severity().compareTo(effect.severity()) >= 0;
    }
    if (cause.measured()
        && !effect.measured()
        && cause.member().equals(effect.member())
        && PATH.contains(cause.cause())
        && effect.cause() == Cause.CPU_STARVED) {
      // Our own requests to that member take the same path.
      return true;
    }
    boolean disk = effect.cause() == Cause.DISK_STALL || effect.cause() == Cause.DISK_SLOW;
    // Maintenance that is as severe as a slow disk is its reason, see SavedSnapshots.
    boolean reason =
        cause.cause() == Cause.MAINTENANCE && cause.severity().compareTo(effect.severity()) >= 0;
    boolean certain = effect.measured() && !reason;
    return !((cause.unrelatedToDisk() || certain) && disk)
        && explains(cause.member(), cause.cause(), effect, leader);
  }

  /**
   * Whether a leader surely applies nothing, which is worse than the cause. A disk is often slow
   * before it hangs, and must not hide that.
   */
  private static boolean allWritesHang(Suspicion effect, Severity cause) {
    return effect.cause() == Cause.RAFT_STUCK
        && effect.measured()
        && effect.severity() == Severity.CRITICAL
        && cause != Severity.CRITICAL;
  }

  /**
   * Effects that a mere notice, such as one late heartbeat, cannot explain. These are critical
   * effects, and links with a slow median of requests. The exception for links is work on the same
   * member, as requests to that member wait for it. A notice that members are far apart never ends,
   * so it explains no warning either.
   */
  private static boolean beyondNotice(Suspicion cause, Suspicion effect) {
    boolean work = WORK.contains(cause.cause()) && cause.member().equals(effect.member());
    boolean distant = cause.cause() == Cause.NETWORK_SLOW || cause.cause() == Cause.SLOW_REQUESTS;
    return effect.severity() == Severity.CRITICAL
        || (distant && effect.severity() == Severity.WARNING)
        || (effect.cause() == Cause.NETWORK_SLOW && !work);
  }

  private static boolean explains(String member, Cause cause, Suspicion effect, String leader) {
    if (member.equals(effect.member())) {
      return EXPLAINS.getOrDefault(cause, Set.of()).contains(effect.cause());
    }
    boolean noLeader = cause == Cause.NO_LEADER && member.equals(Finding.CLUSTER);
    if (noLeader) {
      return (effect.cause() == Cause.NETWORK_PARTITION && !effect.measured())
          || effect.cause() == Cause.OVERLOAD;
    }
    if (cause == Cause.SHARED_STALL) {
      return EXPLAINS.getOrDefault(Cause.DISK_STALL, Set.of()).contains(effect.cause());
    }
    if (cause == Cause.MAINTENANCE && member.equals(Finding.CLUSTER)) {
      return effect.cause() == Cause.LEADER_FLAPPING || effect.cause() == Cause.OVERLOAD;
    }
    return member.equals(leader)
        && cause.feltThroughAll()
        && (effect.cause() == Cause.NETWORK_SLOW
            || effect.cause() == Cause.NETWORK_LOSS
            || effect.cause() == Cause.OVERLOAD
            || throughHole(cause, effect));
  }

  /**
   * Whether it follows from lost large packets: a large message blocks the heartbeats to a member,
   * or the fault is visible on one path of several only.
   */
  private static boolean throughHole(Cause cause, Suspicion effect) {
    return cause == Cause.NETWORK_MTU
        && (effect.cause() == Cause.NETWORK_MTU
            || (effect.cause() == Cause.NETWORK_PARTITION && !effect.measured()));
  }
}
