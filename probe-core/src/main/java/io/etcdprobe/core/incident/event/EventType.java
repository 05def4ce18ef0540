package io.etcdprobe.core.incident.event;

import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.core.common.limit.Ranked;
import io.etcdprobe.core.timeline.Harm;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The types of event that can happen to a member. An event is found in a log line or in the change
 * between two scrapes.
 */
public enum EventType implements Keyed {
  /** A WAL fdatasync was slow. etcd logs calls that take over 1s (warnSyncDuration in wal.go). */
  SLOW_FDATASYNC(Weight.ANCHOR, "had {n} slow fsync{s}{up to}"),
  /** A database commit was slow. */
  SLOW_COMMIT(Weight.HINT, "had {n} slow database commit{s}{up to}"),
  /**
   * The leader sent a heartbeat more than two heartbeat intervals after the previous one (raft.go).
   */
  LATE_HEARTBEAT(Weight.ANCHOR, "sent {n} heartbeat{s} late{by}"),
  /** The member's cgroup has counted that its CPU limit held it up. */
  THROTTLED(Weight.HINT, "hit its CPU limit"),
  /** A request took longer than 100ms. */
  SLOW_REQUEST(Weight.FREQUENT, "had {n} slow request{s}{took}"),
  /** A write ended with an error after etcd's timeout. It is also a slow request. */
  WRITE_TIMED_OUT(Weight.HINT, "had {n} write{s} time out"),
  /** The member was slow to apply a change to its database. */
  SLOW_APPLY(Weight.FREQUENT, "applied {n} change{s} too slowly{took}"),
  /** A trace shows that a request spent most of its time waiting for Raft, and then went on. */
  RAFT_WAIT(Weight.FREQUENT, "waited for Raft{times}{took}"),
  /** A trace shows that a request for one key waited for the lock that a database commit holds. */
  LOCK_WAIT(Weight.FREQUENT, "waited for its database's lock{times}{took}"),
  /** A waiting read was retried less often than its timer demands, so the process did not run. */
  LATE_TIMER(Weight.HINT, "missed a timer while a read waited{times}"),
  /** The leader's confirmation of a read was slow or never arrived. */
  SLOW_READ_INDEX(Weight.ANCHOR, "waited for the leader to confirm reads{times}"),
  /** The member started an election. */
  CAMPAIGN(Weight.LEADERSHIP, "asked for votes{times}"),
  /** The member was elected leader. */
  BECAME_LEADER(Weight.LEADERSHIP, "became the leader{times}"),
  /** The leader asked the member to take over in a planned leadership transfer. */
  HANDED_OVER(Weight.HINT, "was asked by the leader{name} to take over"),
  /** The leader started a leadership transfer, which may still fail. */
  HANDING_OVER(Weight.HINT, "started to hand the leadership to{peer}"),
  /**
   * The member completed a requested leadership transfer. The transfer involves an election, and
   * this event replaces the events of that election.
   */
  LEADER_MOVED(Weight.HINT, "moved the leadership to{peer} on request"),
  /**
   * A peer asked for the member's vote without a pre-vote, although the cluster uses pre-votes.
   * Raft does that only in a leadership transfer.
   */
  DIRECT_VOTE(Weight.HINT, "was asked for a vote by{peer} without a pre-vote"),
  /** The member no longer has a leader. */
  LEADER_LOST(Weight.LEADERSHIP, "lost its leader{name}{times}"),
  /** The member started to follow a leader. */
  LEADER_FOUND(Weight.HINT, "follows{peer}"),
  /** The leader stepped down because too few members responded. */
  QUORUM_INACTIVE(Weight.LEADERSHIP, "stepped down because too few members responded{times}"),
  /** The leader stepped down because a peer responded with a higher term. */
  HIGHER_TERM(Weight.LEADERSHIP, "stepped down because{peer} had a higher term"),
  /** The member ignored a peer's vote request because the leader was recently active. */
  VOTE_IGNORED(Weight.ANCHOR, "refused{peer} a vote because the leader was active{times}"),
  /** The member is the only voter, so it elects itself whenever it starts. */
  LEADS_ALONE(Weight.HINT, "leads as the only voter{times}"),
  /** The member could not publish its addresses after starting, because there was no quorum. */
  NOT_PUBLISHED(Weight.ANCHOR, "found no quorum after starting{times}"),
  /** The member found no quorum, and does not listen at its peer URL in the member list. */
  MOVED(Weight.ANCHOR, "is not at its listed peer URL"),
  /** systemd stopped the member, because it was not ready in time. */
  START_TIMEOUT(Weight.ANCHOR, "hit systemd's start timeout{times}"),
  /** The member saw a leader change. */
  LEADER_CHANGE(Weight.LEADERSHIP, "saw {n} leader change{s}"),
  /** The member had no leader when it was scraped. */
  NO_LEADER(Weight.LEADERSHIP, "had no leader when it was scraped{times}"),
  /** The member dropped a request or failed a health check because it had no leader. */
  REQUEST_WITHOUT_LEADER(Weight.ANCHOR, "had no leader for {n} request{s}"),
  /** A connection to or from a peer was lost. */
  STREAM_LOST(Weight.ANCHOR, "lost {n} connection{s} with{peer}"),
  /** A peer closed the connection because its process exited or was killed. */
  CONNECTION_CLOSED(Weight.ANCHOR, "had {n} connection{s} closed by{peer}"),
  /** The member marked a peer as inactive. */
  PEER_INACTIVE(Weight.ANCHOR, "found{peer} inactive"),
  /**
   * A peer was inactive in all of the member's scrapes so far, so it is unknown when the peer
   * disconnected.
   */
  PEER_OUT(Weight.ANCHOR, "had no connection with{peer}{times}"),
  /** The member marked a peer as active again. */
  PEER_ACTIVE(Weight.HINT, "found{peer} active again"),
  /** The member could not reach a peer. */
  UNREACHABLE(Weight.FREQUENT, "could not reach{peer}{times}"),
  /** A peer's host refused the connection because no process listens on the port. */
  REFUSED(Weight.ANCHOR, "found the peer port of{peer} closed{times}"),
  /** The TLS handshake with a peer failed. */
  CERTIFICATE_REFUSED(Weight.ANCHOR, "failed the TLS handshake with{peer}{times}"),
  /** A peer belongs to another cluster. */
  OTHER_CLUSTER(Weight.ANCHOR, "found{peer} in another cluster{times}"),
  /**
   * If the event names no peer, the member itself was removed from the cluster. If it names a peer,
   * that peer was removed but still sends messages.
   */
  REMOVED(Weight.ANCHOR, "refused{peer}, which was removed from the cluster{times}"),
  /** The member repeatedly rejected a peer because their member lists differ. */
  UNKNOWN_PEER(Weight.ANCHOR, "refused{peer}, which has a different member list{times}"),
  /** A member was added to the cluster. */
  MEMBER_ADDED(Weight.HINT, "learned that{peer} was added to the cluster"),
  /** A learner became a voter. */
  MEMBER_PROMOTED(Weight.HINT, "learned that a learner was promoted"),
  /** A member was removed from the cluster. */
  MEMBER_REMOVED(Weight.HINT, "learned that{peer} was removed from the cluster"),
  /**
   * The member was removed on request and stayed away. This event replaces the events that were
   * logged while its connections closed.
   */
  LEFT(Weight.HINT, "was removed from the cluster on request"),
  /** The member started for the first time, and reached too few peers to form a quorum. */
  NO_FIRST_QUORUM(Weight.ANCHOR, "has had no quorum since its first start"),
  /**
   * The member was added to the cluster, and it connected within the usual time. This event
   * replaces the events that were logged while the cluster waited for the member.
   */
  JOINED(Weight.HINT, "joined the cluster{took} after it was added"),
  /** The leader dropped heartbeats to a peer that had been inactive for a while. */
  HEARTBEAT_DROPPED(Weight.ANCHOR, "was the leader and could not send heartbeats to{peer}{times}"),

  /** The member dropped messages to a peer because the send queue was full. */
  QUEUE_FULL(Weight.FREQUENT, "dropped messages to{peer}{times}"),
  /** The round-trip time to a peer, as measured by etcd, was high. */
  SLOW_ROUND_TRIP(Weight.HINT, "had slow round trips to{peer}{up to}"),
  /** The member sent a database snapshot to a peer. */
  SNAPSHOT_SENT(Weight.HINT, "sent its database to{peer}"),
  /** The member could not send a database snapshot to a peer. */
  SNAPSHOT_FAILED(Weight.ANCHOR, "could not send its database to{peer}{times}"),
  /** The member received a database snapshot from the leader. */
  SNAPSHOT_RECEIVED(Weight.HINT, "received a database snapshot"),
  /** A client took a snapshot of the member's database ({@code etcdctl snapshot save}). */
  SNAPSHOT_SAVED(Weight.HINT, "sent a snapshot to a client"),
  /** An API server responded with status 500, because its request to etcd failed. */
  API_REQUEST_FAILED(Weight.CONTROL_PLANE, "failed {n} request{s}"),
  /** A request to an API server reached its deadline, or the client stopped waiting. */
  API_REQUEST_TIMED_OUT(Weight.CONTROL_PLANE, "had {n} request{s} time out"),
  /** A request to an API server took at least 1s. */
  API_REQUEST_SLOW(Weight.CONTROL_PLANE, "had {n} slow request{s}{took}"),
  /** An API server logged an error from etcd. A retry of the request may have succeeded. */
  API_ETCD_ERROR(Weight.CONTROL_PLANE, "logged {n} etcd error{s}"),
  /** Another program logged that its request to etcd failed. */
  CLIENT_ERROR(Weight.CONTROL_PLANE, "logged {n} etcd error{s}"),
  /** A controller could not read or renew its leader election lease. */
  LEASE_REQUEST_FAILED(Weight.CONTROL_PLANE, "had {n} failed lease request{s}"),
  /** A controller lost its leader election lease, which makes it exit. */
  LEASE_LOST(Weight.CONTROL_PLANE, "lost its lease{times}"),
  /** A controller acquired its leader election lease and resumed its work. */
  LEASE_ACQUIRED(Weight.CONTROL_PLANE, "acquired its lease{times}"),
  /** The database reached its quota, which raised the NOSPACE alarm. */
  QUOTA_REACHED(Weight.ANCHOR, "reached its database quota (NOSPACE)"),
  /** The member's volume is full. */
  VOLUME_FULL(Weight.ANCHOR, "has a full volume (no space left on device)"),
  /**
   * The volume had no space for the next WAL segment. The member keeps running until the current
   * segment is full, often for hours.
   */
  NO_SEGMENT(Weight.ANCHOR, "had no room for the next WAL segment (64 MB){times}"),
  /** The member defragmented its database. */
  DEFRAGMENTATION(Weight.HINT, "defragmented its database{took}"),
  /** The member compacted its database. */
  COMPACTION(Weight.HINT, "compacted its database{took}"),
  /** The member's process started. */
  STARTED(Weight.ANCHOR, "started{times}"),
  /** A start that did not get ready, in a series of such starts. */
  FAILED_START(Weight.ANCHOR, "had {n} start{s} that did not get ready"),
  /**
   * The member started from a restored snapshot. This event is dropped if {@link #REVISION_BUMPED}
   * follows.
   */
  RESTORED(Weight.ANCHOR, "was restored without a revision bump"),
  /**
   * The member was restored from a snapshot with {@code --bump-revision}. That option requires the
   * restored data to be marked as compacted, so this mark is the evidence for the event.
   */
  REVISION_BUMPED(Weight.HINT, "was restored with a revision bump"),
  /** The member found no data at startup and created a new WAL, as every new member does. */
  STARTED_EMPTY(Weight.HINT, "started without data{times}"),
  /** The member started without data although it had run before and was not replaced. */
  DATA_LOST(Weight.ANCHOR, "had run before, but started without data{times}"),
  /** The member's process received a signal to stop. */
  STOPPED(Weight.ANCHOR, "was stopped on request"),
  /** The member's process exited with an error. */
  DIED(Weight.ANCHOR, "exited with an error{times}"),
  /**
   * The member logged a message that the catalog classes as a risk, harm or a refused operation.
   */
  FAILED(Weight.HINT, "logged a problem{times}"),
  /** The member ran out of file descriptors. */
  DESCRIPTORS_EXHAUSTED(Weight.ANCHOR, "ran out of file descriptors{times}"),
  /** The member could not resolve a host name from its configuration. */
  NAME_UNRESOLVED(Weight.ANCHOR, "could not resolve a name{times}"),
  /** The member waited more than 10s to open its database file. */
  DATABASE_LOCKED(Weight.ANCHOR, "could not open its database file within 10s{times}"),
  /** The member rejected a request to add, promote or remove a member. */
  CHANGE_REFUSED(Weight.HINT, "refused a membership change{times}"),
  /** The kernel killed a container on the member's host. The log does not name the process. */
  CONTAINER_KILLED(Weight.ANCHOR, "had a container killed at its memory limit{times}"),
  /** The kernel killed the member's process because there was not enough memory. */
  OUT_OF_MEMORY(Weight.ANCHOR, "was killed by the kernel for lack of memory"),
  /**
   * The kernel on the member's host logged a disk or file system error, possibly for storage that
   * etcd does not use.
   */
  STORAGE_ERROR(Weight.HINT, "had {n} storage error{s} in the kernel log"),
  /** The member's data is unreadable or differs from that of its peers. */
  DATA_DAMAGED(Weight.ANCHOR, "has damaged data{times}"),
  /** The member did not respond to a scrape. */
  UNANSWERED(Weight.ANCHOR, "did not respond to a scrape{times}"),
  /**
   * The member read a peer's message long after it was sent, because the member or the network was
   * blocked.
   */
  LATE_MESSAGE(Weight.HINT, "read a request from{peer} late{took} after it was sent"),
  /** The clocks of the member and a peer differ by more than 1s. */
  CLOCK_DIFFERENCE(Weight.ANCHOR, "had clock skew with{peer}{took}"),
  /** The {@code watch} command of etcd-probe raised a warning for the member. */
  WARNED_OF(Weight.ANCHOR, "had a warning from etcd-probe:{peer}{times}");

  /** The role of an event type in incident detection, from the least relevant to the most. */
  private enum Weight implements Ranked<Weight> {
    /** An event with this weight adds detail to an incident, but does not start one. */
    HINT(0),
    /**
     * An event with this weight starts an incident only if the event is severe. Mild events of
     * these types are common in a busy cluster.
     */
    FREQUENT(1),
    /** A single event with this weight is enough to start an incident. */
    ANCHOR(2),
    /**
     * An event with this weight comes from Kubernetes rather than an etcd member. It shows the
     * impact of an incident, but is never evidence for a cause.
     */
    CONTROL_PLANE(3),
    /** An event with this weight starts an incident and shows that the leadership was at risk. */
    LEADERSHIP(4);

    private final int rank;

    Weight(int rank) {
      this.rank = rank;
    }

    @Override
    public int rank() {
      return rank;
    }
  }

  private static final Set<EventType> STATED =
      Collections.unmodifiableSet(
          EnumSet.of(
              CERTIFICATE_REFUSED,
              OTHER_CLUSTER,
              REMOVED,
              DIED,
              FAILED_START,
              OUT_OF_MEMORY,
              DATA_DAMAGED,
              DATA_LOST,
              DESCRIPTORS_EXHAUSTED,
              NAME_UNRESOLVED,
              MOVED,
              DATABASE_LOCKED,
              QUOTA_REACHED,
              VOLUME_FULL,
              NO_SEGMENT,
              CLOCK_DIFFERENCE));

  /** Orders event types by their relevance to an incident's timeline, most relevant first. */
  public static final Comparator<EventType> MOST_RELEVANT_FIRST =
      Ranked.by((EventType type) -> type.weight).reversed();

  private final Weight weight;
  private final String text;

  EventType(Weight weight, String text) {
    this.weight = weight;
    this.text = text;
  }

  /** Returns the description template, with placeholders that {@link EventText} fills in. */
  String text() {
    return text;
  }

  /** Returns what clients lose in an event of this type, or null if it does not show a loss. */
  public Harm.@Nullable Kind harm() {
    return switch (this) {
      case QUOTA_REACHED -> Harm.Kind.WRITES_REFUSED;
      case DIED,
          OUT_OF_MEMORY,
          STOPPED,
          REFUSED,
          CONNECTION_CLOSED,
          NOT_PUBLISHED,
          START_TIMEOUT,
          FAILED_START,
          NO_FIRST_QUORUM ->
          Harm.Kind.MEMBER_OUT;
      case API_REQUEST_FAILED,
          API_ETCD_ERROR,
          CLIENT_ERROR,
          REQUEST_WITHOUT_LEADER,
          WRITE_TIMED_OUT ->
          Harm.Kind.FAILED_REQUESTS;
      case SLOW_REQUEST, API_REQUEST_SLOW, SLOW_APPLY, SLOW_READ_INDEX, SLOW_FDATASYNC, RAFT_WAIT ->
          Harm.Kind.SLOW_REQUESTS;
      default -> ofLeadership() ? Harm.Kind.LEADER_LOST : null;
    };
  }

  /** Returns whether this type means that the leadership was at risk. */
  public boolean ofLeadership() {
    return weight == Weight.LEADERSHIP;
  }

  /** Returns whether an event of this type starts an incident on its own. */
  public boolean anchors() {
    return weight == Weight.ANCHOR || weight == Weight.LEADERSHIP;
  }

  /** Returns whether an event of this type is a problem even while a cluster is starting. */
  public boolean stated() {
    return STATED.contains(this);
  }

  /** Returns whether events of this type can be too numerous to store individually. */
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
