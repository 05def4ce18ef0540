package io.etcdprobe.core.watch.judge;

import static io.etcdprobe.core.finding.Cause.ALARM;
import static io.etcdprobe.core.finding.Cause.APPLY_BACKLOG;
import static io.etcdprobe.core.finding.Cause.CLIENT_LOAD;
import static io.etcdprobe.core.finding.Cause.COMPACTION;
import static io.etcdprobe.core.finding.Cause.CPU_STARVED;
import static io.etcdprobe.core.finding.Cause.DEFRAGMENTATION;
import static io.etcdprobe.core.finding.Cause.DISK_SLOW;
import static io.etcdprobe.core.finding.Cause.DISK_STALL;
import static io.etcdprobe.core.finding.Cause.FOLLOWER_LAGGING;
import static io.etcdprobe.core.finding.Cause.MAINTENANCE;
import static io.etcdprobe.core.finding.Cause.MEMBER_DOWN;
import static io.etcdprobe.core.finding.Cause.NETWORK_LOSS;
import static io.etcdprobe.core.finding.Cause.NETWORK_MTU;
import static io.etcdprobe.core.finding.Cause.NETWORK_PARTITION;
import static io.etcdprobe.core.finding.Cause.NETWORK_SLOW;
import static io.etcdprobe.core.finding.Cause.NOT_REACHABLE;
import static io.etcdprobe.core.finding.Cause.NOT_SERVING;
import static io.etcdprobe.core.finding.Cause.NO_LEADER;
import static io.etcdprobe.core.finding.Cause.OTHER_CLUSTER;
import static io.etcdprobe.core.finding.Cause.OVERLOAD;
import static io.etcdprobe.core.finding.Cause.QUOTA;
import static io.etcdprobe.core.finding.Cause.RAFT_STUCK;
import static io.etcdprobe.core.finding.Cause.REQUESTS_FAIL;
import static io.etcdprobe.core.finding.Cause.REVISION_WENT_BACK;
import static io.etcdprobe.core.finding.Cause.SHARED_STALL;
import static io.etcdprobe.core.finding.Cause.SLOW_REQUESTS;
import static io.etcdprobe.core.finding.Cause.UNRESPONSIVE;
import static io.etcdprobe.core.finding.Cause.WRITES_STALLED;
import static io.etcdprobe.core.watch.judge.Suppression.Condition.CAUSE_DISTORTS_FSYNC_TIMES;
import static io.etcdprobe.core.watch.judge.Suppression.Condition.CAUSE_IS_AS_SEVERE;
import static io.etcdprobe.core.watch.judge.Suppression.Condition.CAUSE_IS_MEASURED;
import static io.etcdprobe.core.watch.judge.Suppression.Condition.CAUSE_IS_MORE_SEVERE;
import static io.etcdprobe.core.watch.judge.Suppression.Condition.CAUSE_IS_WARNING;
import static io.etcdprobe.core.watch.judge.Suppression.Condition.EFFECT_IS_INFERRED;
import static io.etcdprobe.core.watch.judge.Suppression.Condition.NO_WARNING_IS_LOST;
import static io.etcdprobe.core.watch.judge.Suppression.Scope.CLUSTER;
import static io.etcdprobe.core.watch.judge.Suppression.Scope.LEADER;
import static io.etcdprobe.core.watch.judge.Suppression.row;

import io.etcdprobe.core.finding.Cause;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists which problems explain other problems, so that a fault and its effects become a single
 * finding.
 */
public final class SuppressionTable {

  private static final Set<Cause> DISK = Set.of(DISK_SLOW, DISK_STALL);

  /** The problems in which etcd itself is delayed. */
  private static final Set<Cause> WAITING = with(DISK, CPU_STARVED, UNRESPONSIVE);

  /** Faults that block the traffic on a network path. */
  private static final Set<Cause> BLOCKED = Set.of(NETWORK_PARTITION, NETWORK_MTU);

  /** What the rules conclude when our own requests to a member are late or fail. */
  private static final Set<Cause> LATE_OR_ABSENT =
      Set.of(
          UNRESPONSIVE, MEMBER_DOWN, NOT_REACHABLE, NOT_SERVING, FOLLOWER_LAGGING, SLOW_REQUESTS);

  /** Requests queue up or fail, which almost any fault can cause. */
  private static final Set<Cause> CONGESTED = Set.of(OVERLOAD, REQUESTS_FAIL);

  /** The symptoms of a member whose Raft loop is blocked for any reason. */
  private static final Set<Cause> BACKLOG = with(CONGESTED, FOLLOWER_LAGGING, RAFT_STUCK);

  /** The causes that the diagnosis rules report when only a few requests are slow. */
  private static final Set<Cause> SOME_SLOW = Set.of(NETWORK_LOSS, SLOW_REQUESTS);

  /**
   * The causes that the diagnosis rules report when requests are slow, whether only a few requests
   * or all of them.
   */
  private static final Set<Cause> ANY_SLOW = with(SOME_SLOW, NETWORK_SLOW);

  /** Problems of the leader that slow down the requests through every member. */
  private static final Set<Cause> FELT_BY_ALL =
      Arrays.stream(Cause.values())
          .filter(Cause::affectsAllMembers)
          .collect(Collectors.toUnmodifiableSet());

  /**
   * All entries of the table. If several entries apply, their order only decides which one {@code
   * --why} shows.
   */
  public static final List<Suppression> ROWS =
      List.of(
          // A direct measurement takes priority over an inferred cause.
          row(with(DISK, CPU_STARVED), Set.of(UNRESPONSIVE))
              .when(CAUSE_IS_MEASURED, EFFECT_IS_INFERRED, NO_WARNING_IS_LOST)
              .because("a measurement shows what etcd is waiting for"),
          row(Set.of(NETWORK_SLOW, NETWORK_LOSS, NOT_REACHABLE), LATE_OR_ABSENT)
              .on(Suppression.Scope.BEHIND_LINK)
              .when(CAUSE_IS_MEASURED, CAUSE_IS_WARNING, EFFECT_IS_INFERRED)
              .because("a healthy member looks slow or absent through a bad link"),
          row(with(BLOCKED, Cause.PEER_LINK_DOWN), LATE_OR_ABSENT)
              .on(Suppression.Scope.BEHIND_LINK)
              .when(CAUSE_IS_WARNING, EFFECT_IS_INFERRED)
              .because("a member that is cut off cannot see the state of its peers"),
          row(Set.of(NETWORK_SLOW, NETWORK_LOSS), Set.of(NETWORK_PARTITION))
              .when(CAUSE_IS_MEASURED, CAUSE_IS_WARNING, EFFECT_IS_INFERRED)
              .because("a member loses its leader if the heartbeats are late or lost"),
          row(BLOCKED, Set.of(UNRESPONSIVE))
              .when(EFFECT_IS_INFERRED)
              .lingering()
              .because("the probe's own requests use the blocked link too"),
          row(BLOCKED, Set.of(MEMBER_DOWN, NOT_REACHABLE))
              .because("the state of etcd behind a blocked link is unknown"),
          row(Set.of(NETWORK_PARTITION), Set.of(NOT_SERVING))
              .because("a starting member serves no clients until it reaches a quorum"),
          row(Set.of(NETWORK_MTU), Set.of(NETWORK_PARTITION))
              .lingering()
              .because("one large message blocks the heartbeats behind it"),
          row(
                  Set.of(Cause.KERNEL_TABLE),
                  union(union(LATE_OR_ABSENT, BLOCKED), union(ANY_SLOW, CONGESTED)))
              .when(CAUSE_IS_MEASURED, CAUSE_IS_WARNING)
              .because("a node with a full table drops packets, including those of the probe"),
          row(Set.of(Cause.KERNEL_TABLE), Set.of(NOT_REACHABLE, NETWORK_LOSS))
              .on(Suppression.Scope.OTHER_MEMBER)
              .when(CAUSE_IS_MEASURED, CAUSE_IS_WARNING)
              .because("a node with a full table cannot connect to the other members"),

          // In these rows, a fault of one member explains other problems of the same member.
          row(BLOCKED, union(BACKLOG, ANY_SLOW))
              .lingering()
              .because("requests and entries wait behind a blocked link"),
          row(with(WAITING, MEMBER_DOWN), Set.of(NETWORK_SLOW))
              .when(CAUSE_IS_WARNING, EFFECT_IS_INFERRED)
              .lingering()
              .because("a member that is slow looks far away, but not to the kernel"),
          row(with(WAITING, MEMBER_DOWN), union(BACKLOG, SOME_SLOW))
              .when(CAUSE_IS_WARNING)
              .lingering()
              .because("requests and entries wait for a member that is slow or down"),
          row(WAITING, BACKLOG)
              .when(NO_WARNING_IS_LOST)
              .because("one short stall delays some entries, but not for seconds"),
          row(WAITING, Set.of(NETWORK_LOSS)).because("even one short stall delays some requests"),
          row(WAITING, Set.of(SLOW_REQUESTS))
              .when(EFFECT_IS_INFERRED)
              .because("one short stall delays some requests, but not all"),
          row(
                  Set.of(OTHER_CLUSTER),
                  Set.of(MEMBER_DOWN, NOT_REACHABLE, NOT_SERVING, NETWORK_PARTITION))
              .because("a member that runs in another cluster is missing from this one"),
          row(
                  Set.of(Cause.ADDRESS_MISMATCH, Cause.CERTIFICATE),
                  with(union(LATE_OR_ABSENT, CONGESTED), NETWORK_PARTITION))
              .because("a member that its peers cannot connect to takes no part in the cluster"),
          row(Set.of(Cause.WRONG_ADDRESS), Set.of(MEMBER_DOWN, NOT_REACHABLE, NETWORK_PARTITION))
              .when(CAUSE_IS_MEASURED)
              .because("the member runs, but not at the address that was tried"),
          row(Set.of(Cause.WRONG_ADDRESS), Set.of(Cause.PEER_LINK_DOWN))
              .on(Suppression.Scope.ANY_MEMBER)
              .when(CAUSE_IS_MEASURED)
              .because("the other followers look for the member at its old address"),
          row(Set.of(Cause.CERTIFICATE), Set.of(Cause.PEER_LINK_DOWN))
              .on(Suppression.Scope.ANY_MEMBER)
              .because("a link stays down if one end rejects the other's certificate"),
          row(Set.of(Cause.NAME_LOOKUP), Set.of(NOT_SERVING))
              .because("a starting member serves no clients until it finds its peers"),
          row(Set.of(MEMBER_DOWN), Set.of(CPU_STARVED, UNRESPONSIVE, NOT_SERVING))
              .because("a member that is down does not respond"),
          row(Set.of(MEMBER_DOWN, CPU_STARVED, UNRESPONSIVE), DISK)
              .when(CAUSE_DISTORTS_FSYNC_TIMES, EFFECT_IS_INFERRED)
              .because("fsync times include the time in which the process did not run"),
          row(Set.of(DISK_SLOW), Set.of(DISK_STALL))
              .when(CAUSE_IS_AS_SEVERE)
              .because("the stalls are the slowest fsyncs of a slow disk"),
          row(Set.of(DISK_STALL), Set.of(DISK_SLOW))
              .when(CAUSE_IS_MORE_SEVERE)
              .because("stalls raise the average and the p99 of fsync"),
          row(Set.of(ALARM), Set.of(QUOTA))
              .because("the NOSPACE alarm means that the quota was reached"),
          row(WAITING, Set.of(CLIENT_LOAD))
              .when(CAUSE_IS_WARNING)
              .lingering()
              .because("a member that waits for its disk or a CPU is slow under any load"),
          row(Set.of(CLIENT_LOAD), union(ANY_SLOW, CONGESTED))
              .when(CAUSE_IS_WARNING)
              .lingering()
              .because("requests wait behind those that keep the member busy"),
          row(Set.of(FOLLOWER_LAGGING, APPLY_BACKLOG), CONGESTED)
              .when(CAUSE_IS_WARNING)
              .lingering()
              .because("requests through a member wait until it has applied the latest entries"),
          row(Set.of(OVERLOAD), Set.of(REQUESTS_FAIL))
              .when(CAUSE_IS_WARNING)
              .lingering()
              .because("requests time out in a long queue"),
          row(ANY_SLOW, BACKLOG)
              .when(CAUSE_IS_WARNING)
              .lingering()
              .because("entries arrive late over a bad link"),
          row(Set.of(NETWORK_SLOW), SOME_SLOW)
              .when(CAUSE_IS_WARNING)
              .because("a slow link delays every request"),
          row(Set.of(NETWORK_LOSS), Set.of(SLOW_REQUESTS))
              .lingering()
              .because("lost packets are the reason for the slow requests"),

          // These rows are for planned maintenance. It usually has only INFO severity, but it
          // explains many other problems.
          row(Set.of(NOT_SERVING), with(CONGESTED, FOLLOWER_LAGGING))
              .lingering()
              .because("a starting member has to catch up"),
          row(Set.of(NOT_SERVING), Set.of(NOT_REACHABLE))
              .when(EFFECT_IS_INFERRED)
              .because("a starting member serves no clients"),
          row(Set.of(NOT_SERVING), Set.of(MAINTENANCE))
              .because("a starting member loads its data before it responds"),
          row(
                  Set.of(DEFRAGMENTATION, MAINTENANCE),
                  with(
                      union(ANY_SLOW, CONGESTED),
                      FOLLOWER_LAGGING,
                      CLIENT_LOAD,
                      CPU_STARVED,
                      UNRESPONSIVE))
              .lingering()
              .because("requests wait for the database during maintenance"),
          row(Set.of(DEFRAGMENTATION), Set.of(RAFT_STUCK))
              .lingering()
              .because("nothing is applied during a defragmentation"),
          row(with(DISK, CPU_STARVED), Set.of(COMPACTION))
              .when(CAUSE_IS_WARNING)
              .lingering()
              .because("a compaction holds its lock while it waits for the disk or a CPU"),
          row(Set.of(COMPACTION), with(union(BACKLOG, ANY_SLOW), CLIENT_LOAD, UNRESPONSIVE))
              .lingering()
              .because("nothing is applied while a compaction locks the database"),
          row(Set.of(MAINTENANCE), DISK)
              .when(EFFECT_IS_INFERRED)
              .because("snapshots and compactions write to the same disk"),

          // In these rows, a fault of the leader explains problems of other members.
          row(with(FELT_BY_ALL, MAINTENANCE), with(CONGESTED, NETWORK_SLOW, NETWORK_LOSS))
              .on(LEADER)
              .when(CAUSE_IS_WARNING)
              .lingering()
              .because("requests through every member wait for the leader"),
          row(with(WAITING, DEFRAGMENTATION), with(CONGESTED, NETWORK_LOSS))
              .on(LEADER)
              .because("even one short stall of the leader delays some requests everywhere"),
          row(Set.of(NETWORK_SLOW, NETWORK_LOSS), Set.of(FOLLOWER_LAGGING))
              .on(LEADER)
              .when(CAUSE_IS_WARNING)
              .lingering()
              .because("every follower gets its entries over the leader's link"),
          row(Set.of(NETWORK_MTU), Set.of(NETWORK_MTU))
              .on(LEADER)
              .lingering()
              .because("the leader's fault shows on one of its links at a time"),
          row(Set.of(NETWORK_MTU), Set.of(NETWORK_PARTITION))
              .on(LEADER)
              .when(EFFECT_IS_INFERRED)
              .lingering()
              .because("one large message blocks the leader's heartbeats behind it"),

          // Problems of the whole cluster.
          row(
                  with(
                      union(FELT_BY_ALL, BACKLOG),
                      NETWORK_PARTITION,
                      MEMBER_DOWN,
                      NOT_SERVING,
                      APPLY_BACKLOG,
                      COMPACTION,
                      MAINTENANCE,
                      ALARM,
                      OTHER_CLUSTER),
                  Set.of(SLOW_REQUESTS))
              .on(Suppression.Scope.ANY_MEMBER)
              .when(CAUSE_IS_WARNING)
              .lingering()
              .because("requests wait for a member that is slow or missing"),
          row(Set.of(NO_LEADER, WRITES_STALLED, SHARED_STALL, ALARM), Set.of(SLOW_REQUESTS))
              .when(CAUSE_IS_WARNING)
              .lingering()
              .because("requests wait while nothing is committed"),
          row(Set.of(NO_LEADER), Set.of(NOT_SERVING))
              .on(CLUSTER)
              .because("a starting member serves no clients without a leader"),
          row(Set.of(NO_LEADER), Set.of(WRITES_STALLED))
              .because("nothing is committed without a leader"),
          row(Set.of(WRITES_STALLED), Set.of(NETWORK_PARTITION))
              .on(CLUSTER)
              .when(EFFECT_IS_INFERRED)
              .because("a follower gives up on a leader that is stuck"),
          row(Set.of(NO_LEADER, WRITES_STALLED, MAINTENANCE), CONGESTED)
              .on(CLUSTER)
              .lingering()
              .because("requests fail while nothing is committed and during a restore"),
          row(Set.of(REVISION_WENT_BACK), Set.of(MAINTENANCE))
              .lingering()
              .because("both report the same restore"),
          row(Set.of(SHARED_STALL), union(BACKLOG, ANY_SLOW))
              .on(CLUSTER)
              .when(CAUSE_IS_WARNING)
              .lingering()
              .because("requests and entries wait for the stalled disks"),
          row(Set.of(SHARED_STALL), union(BACKLOG, SOME_SLOW))
              .on(CLUSTER)
              .because("even one short stall of several disks delays some requests"));

  private SuppressionTable() {}

  private static Set<Cause> with(Set<Cause> causes, Cause... more) {
    return union(causes, Set.of(more));
  }

  private static Set<Cause> union(Set<Cause> one, Set<Cause> other) {
    return Stream.concat(one.stream(), other.stream()).collect(Collectors.toUnmodifiableSet());
  }
}
