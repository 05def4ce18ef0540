package io.etcdprobe.core.explain.event;

import io.etcdprobe.core.common.json.Keyed;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.Set;

/** What a line of a log, or a step between two scrapes, can show of a member. */
public enum EventType implements Keyed {
  /** An fdatasync of the WAL took long. etcd logs those over 1 s (wal.go: warnSyncDuration). */
  SLOW_FDATASYNC(Weight.ANCHOR, "had {n} slow fdatasync{s}{up to}"),
  /** A commit of the database took long. */
  SLOW_COMMIT(Weight.HINT, "had {n} slow database commit{s}{up to}"),
  /** As leader, it sent a heartbeat later than 2H after the one before (raft.go). */
  LATE_HEARTBEAT(Weight.ANCHOR, "sent {n} heartbeat{s} late{by}"),
  /** A request took longer than 100 ms. */
  SLOW_REQUEST(Weight.FREQUENT, "had {n} slow request{s}{took}"),
  /** It took long to apply a change to its database. */
  SLOW_APPLY(Weight.FREQUENT, "applied {n} change{s} too slowly{took}"),
  /** It waited for the leader's confirmation of a read, in vain or for long. */
  SLOW_READ_INDEX(Weight.ANCHOR, "waited for the leader to confirm reads{times}"),
  /** It started an election. */
  CAMPAIGN(Weight.LEADERSHIP, "started {n} election{s}"),
  /** It was elected. */
  BECAME_LEADER(Weight.LEADERSHIP, "became the leader{times}"),
  /** The leader asked it to take over: a leadership that is moved on purpose. */
  HANDED_OVER(Weight.HINT, "was asked by the leader{peer} to take over"),
  /** As leader, it started a transfer, which may still fail. */
  HANDING_OVER(Weight.HINT, "started to hand the leadership to{peer}"),
  /** It completed a requested transfer. This event replaces those of the transfer's election. */
  LEADER_MOVED(Weight.HINT, "moved the leadership to{peer} on request"),
  /** It knows no leader any more. */
  LEADER_LOST(Weight.LEADERSHIP, "lost its leader{peer}{times}"),
  /** It follows this leader from now on. */
  LEADER_FOUND(Weight.HINT, "follows{peer}"),
  /** As leader, it stepped down because too few members answered. */
  QUORUM_INACTIVE(Weight.LEADERSHIP, "stepped down because too few members responded{times}"),
  /** As leader, it stepped down because this peer answered with a higher term. */
  HIGHER_TERM(Weight.LEADERSHIP, "stepped down because{peer} had a higher term"),
  /** It ignored that a peer stands for election, as the leader was active just before. */
  VOTE_IGNORED(Weight.ANCHOR, "refused{peer} a vote because the leader was active{times}"),
  /** It is the cluster's only voter, and so elects itself whenever it starts. */
  LEADS_ALONE(Weight.HINT, "leads as the only voter{times}"),
  /** It could not publish its addresses after its start: it found no quorum. */
  NOT_PUBLISHED(Weight.ANCHOR, "found no quorum after starting{times}"),
  /** It saw another leader than before. */
  LEADER_CHANGE(Weight.LEADERSHIP, "saw {n} leader change{s}"),
  /** It had no leader when it was scraped. */
  NO_LEADER(Weight.LEADERSHIP, "had no leader when it was scraped{times}"),
  /** It dropped a request or failed a health check, as it knew no leader. */
  REQUEST_WITHOUT_LEADER(Weight.ANCHOR, "had no leader for {n} request{s}"),
  /** A connection to or from a peer ended. */
  STREAM_LOST(Weight.ANCHOR, "lost {n} connection{s} with{peer}"),
  /** A peer closed the connection: its process ended, or was ended. */
  CONNECTION_CLOSED(Weight.ANCHOR, "had {n} connection{s} closed by{peer}"),
  /** It considers a peer inactive. */
  PEER_INACTIVE(Weight.ANCHOR, "found{peer} inactive"),
  /** A peer was active in none of its scrapes so far. They do not show when it was lost. */
  PEER_OUT(Weight.ANCHOR, "had no connection with{peer}{times}"),
  /** It considers a peer active again. */
  PEER_ACTIVE(Weight.HINT, "found{peer} active again"),
  /** It could not reach a peer. */
  UNREACHABLE(Weight.FREQUENT, "could not reach{peer}{times}"),
  /** A peer's host refused the connection: no process listens there. */
  REFUSED(Weight.ANCHOR, "was refused by the host of{peer}{times}"),
  /** No TLS came about between it and a peer, or an address. */
  CERTIFICATE_REFUSED(Weight.ANCHOR, "failed the TLS handshake with{peer}{times}"),
  /** Clients refuse the certificate that it shows, or use no TLS. */
  DISTRUSTED(Weight.HINT, "failed the TLS handshake with the client{peer}{times}"),
  /** A peer belongs to another cluster. */
  OTHER_CLUSTER(Weight.ANCHOR, "found{peer} in another cluster{times}"),
  /** It was removed from the cluster; with a peer: that one was, and still sends messages. */
  REMOVED(Weight.ANCHOR, "refused{peer}, which was removed from the cluster{times}"),
  /** It went on refusing a peer: the two have different lists of the members. */
  UNKNOWN_PEER(Weight.ANCHOR, "refused{peer}, which has a different member list{times}"),
  /** A member was added to the cluster. */
  MEMBER_ADDED(Weight.HINT, "learned that{peer} was added to the cluster"),
  /** It was added and connected in the usual time. This event replaces those of the wait. */
  JOINED(Weight.HINT, "joined the cluster{took} after it was added"),

  /** As leader, it dropped heartbeats to a peer that had been inactive for a while. */
  HEARTBEAT_DROPPED(Weight.ANCHOR, "was the leader and could not send heartbeats to{peer}{times}"),

  /** It dropped messages to a peer, since they piled up. */
  QUEUE_FULL(Weight.FREQUENT, "dropped messages to{peer}{times}"),
  /** Its round trips to a peer, as etcd measures them, took long. */
  SLOW_ROUND_TRIP(Weight.HINT, "had slow round trips to{peer}{up to}"),
  /** It sent its database to a peer. */
  SNAPSHOT_SENT(Weight.HINT, "sent its database to{peer}"),
  /** It could not send its database to a peer. */
  SNAPSHOT_FAILED(Weight.ANCHOR, "could not send its database to{peer}{times}"),
  /** It took over the database of the leader. */
  SNAPSHOT_RECEIVED(Weight.HINT, "received a database snapshot"),
  /** A client took a snapshot of its database ({@code etcdctl snapshot save}). */
  SNAPSHOT_SAVED(Weight.HINT, "sent a snapshot to a client"),
  /** An API server responded with status 500, because its request to etcd failed. */
  API_REQUEST_FAILED(Weight.CONTROL_PLANE, "failed {n} request{s}"),
  /** A request to an API server reached its deadline, or the client stopped waiting. */
  API_REQUEST_TIMED_OUT(Weight.CONTROL_PLANE, "had {n} request{s} time out"),
  /** A request to an API server took at least 1 s. */
  API_REQUEST_SLOW(Weight.CONTROL_PLANE, "had {n} slow request{s}{took}"),
  /** An API server logged an error from etcd. It may have retried the request with success. */
  API_ETCD_ERROR(Weight.CONTROL_PLANE, "logged {n} etcd error{s}"),
  /** A controller could not read or renew its leader election lease. */
  LEASE_REQUEST_FAILED(Weight.CONTROL_PLANE, "had {n} failed lease request{s}"),
  /** A controller lost its leader election lease, which makes it exit. */
  LEASE_LOST(Weight.CONTROL_PLANE, "lost its lease{times}"),
  /** A controller acquired its leader election lease and resumed its work. */
  LEASE_ACQUIRED(Weight.CONTROL_PLANE, "acquired its lease{times}"),
  /** The alarm NOSPACE was raised: the database reached its quota. */
  QUOTA_REACHED(Weight.ANCHOR, "reached its database quota (NOSPACE)"),
  /** Its volume is full. */
  VOLUME_FULL(Weight.ANCHOR, "has a full volume (no space left on device)"),
  /**
   * Its volume had no room for the next segment of the WAL. The member goes on until the one under
   * way is full, often for hours.
   */
  NO_SEGMENT(Weight.ANCHOR, "had no room for the next WAL segment (64 MB){times}"),
  /** It defragmented its database. */
  DEFRAGMENTATION(Weight.HINT, "defragmented its database{took}"),
  /** It compacted its database. */
  COMPACTION(Weight.HINT, "compacted its database{took}"),
  /** Its process began. */
  STARTED(Weight.ANCHOR, "started{times}"),
  /** It started from a restored snapshot. It is dropped if {@link #REVISION_BUMPED} follows. */
  RESTORED(Weight.ANCHOR, "was restored without a revision bump"),
  /** Its restored data is marked as compacted, which {@code --bump-revision} requires. */
  REVISION_BUMPED(Weight.HINT, "was restored with a revision bump"),
  /** It found no data at its start and created a new WAL, as every new member does. */
  STARTED_EMPTY(Weight.HINT, "started without data{times}"),
  /** It started without data although it had run before, and its peers had kept theirs. */
  DATA_LOST(Weight.ANCHOR, "had run before, but started without data{times}"),
  /** Its process was asked to end. */
  STOPPED(Weight.ANCHOR, "was stopped by a signal"),
  /** Its process exited with an error of its own. */
  DIED(Weight.ANCHOR, "exited with an error{times}"),
  /** It had no file descriptor left for a file or a connection. */
  DESCRIPTORS_EXHAUSTED(Weight.ANCHOR, "ran out of file descriptors{times}"),
  /** It could not find the address of a name in its settings. */
  NAME_UNRESOLVED(Weight.ANCHOR, "could not resolve a name{times}"),
  /** It waited for more than 10 s for its database file. */
  DATABASE_LOCKED(Weight.ANCHOR, "could not open its database file within 10s{times}"),
  /** It refused to add, promote or remove a member. */
  CHANGE_REFUSED(Weight.HINT, "refused a membership change{times}"),
  /** The kernel killed a container on its host; the lines do not name the process. */
  CONTAINER_KILLED(Weight.ANCHOR, "had a container killed at its memory limit{times}"),
  /** The kernel killed its process, as there was no memory left. */
  OUT_OF_MEMORY(Weight.ANCHOR, "was killed by the kernel for lack of memory"),
  /** The kernel of its host logged an error of a disk or a file system, which may not be etcd's. */
  STORAGE_ERROR(Weight.HINT, "had {n} storage error{s} in the kernel log"),
  /** Its data differ from those of its peers, or cannot be read. */
  DATA_DAMAGED(Weight.ANCHOR, "has damaged data{times}"),
  /** A scrape got nothing from it. */
  UNANSWERED(Weight.ANCHOR, "did not respond to a scrape{times}"),
  /** It read a message of a peer long after that was sent: it stood still, or the path did. */
  LATE_MESSAGE(Weight.HINT, "read a request from{peer} late{took} after it was sent"),
  /** Its clock and a peer's differ by more than a second. */
  CLOCK_DIFFERENCE(Weight.ANCHOR, "had clock skew with{peer}{took}"),
  /** A watch of etcd-probe warned of it at that time. */
  WARNED_OF(Weight.ANCHOR, "etcd-probe warned:{peer}{times}");

  /** What a type is for when incidents are looked for. */
  private enum Weight {
    /** Shows more about what was wrong, but does not make an incident. */
    HINT,
    /** Makes an incident only if it is bad. A busy cluster has many of them. */
    FREQUENT,
    /** Makes an incident. */
    ANCHOR,
    /** Comes from Kubernetes, not from a member. It shows impact and never counts for a cause. */
    CONTROL_PLANE,
    /** Makes an incident in which the leadership was at stake. */
    LEADERSHIP
  }

  private static final Set<EventType> STATED =
      Collections.unmodifiableSet(
          EnumSet.of(
              CERTIFICATE_REFUSED,
              OTHER_CLUSTER,
              REMOVED,
              DIED,
              OUT_OF_MEMORY,
              DATA_DAMAGED,
              DATA_LOST,
              DESCRIPTORS_EXHAUSTED,
              NAME_UNRESOLVED,
              DATABASE_LOCKED,
              QUOTA_REACHED,
              VOLUME_FULL,
              NO_SEGMENT,
              CLOCK_DIFFERENCE));

  /** Those that show most of an incident's course first. */
  public static final Comparator<EventType> MOST_TELLING =
      Comparator.<EventType, Weight>comparing(type -> type.weight).reversed();

  private final Weight weight;
  private final String text;

  EventType(Weight weight, String text) {
    this.weight = weight;
    this.text = text;
  }

  /** What the member did, with places that {@link EventText} fills. */
  String text() {
    return text;
  }

  /** Whether it means that the leadership was at stake. */
  public boolean ofLeadership() {
    return weight == Weight.LEADERSHIP;
  }

  /** Returns whether a Kubernetes component logged it, and not an etcd member. */
  public boolean ofControlPlane() {
    return weight == Weight.CONTROL_PLANE;
  }

  /** Whether it makes an incident by itself. */
  public boolean anchors() {
    return weight == Weight.ANCHOR || weight == Weight.LEADERSHIP;
  }

  /** Whether it is trouble by itself, even while a cluster begins. */
  public boolean stated() {
    return STATED.contains(this);
  }

  /** Whether there may be so many of them that single ones are not kept. */
  boolean frequent() {
    return weight == Weight.FREQUENT
        || this == SLOW_COMMIT
        || this == SLOW_READ_INDEX
        || this == LATE_HEARTBEAT
        || this == REQUEST_WITHOUT_LEADER
        || this == UNKNOWN_PEER
        || this == HEARTBEAT_DROPPED
        || this == WARNED_OF;
  }
}
