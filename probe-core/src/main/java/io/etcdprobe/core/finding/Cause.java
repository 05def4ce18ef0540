package io.etcdprobe.core.finding;

import io.etcdprobe.core.common.json.Keyed;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/** Why a member endangers the control plane. */
public enum Cause implements Keyed {
  /** Its fdatasyncs or commits are slow: all or many of them. */
  DISK_SLOW(
      "disk slow",
      Felt.THROUGH_ALL,
      "check who else writes to the disk of % or to its storage, and whether it is throttled or out"
          + " of burst credits; then measure it at a quiet hour with etcd-probe disk --no-burst"),
  /** Single fdatasyncs stand still for about as long as an election timeout. */
  DISK_STALL(
      "disk stalls",
      Felt.THROUGH_ALL,
      "check who else writes to the disk of % or to its storage, and whether it is throttled or out"
          + " of burst credits; then measure it at a quiet hour with etcd-probe disk --no-burst"),
  /** The volume is full. */
  DISK_FULL("disk full", "make room on the volume of %, and let an alert watch it"),
  /** The database nears or has reached its quota. */
  QUOTA(
      "database quota",
      "compact and defragment, or raise --quota-backend-bytes, then disarm the alarm"),
  /** The process gets no processor or is paused. */
  CPU_STARVED(
      "CPU starved",
      Felt.THROUGH_ALL,
      "look at steal, limits of control groups (CPU quota, memory) and pauses of the host of"
          + " % at that time, and whether its disk or the target of etcd's log hung"),
  /** Messages to and from its peers take long. */
  NETWORK_SLOW(
      "network slow",
      Felt.THROUGH_ALL,
      "probe the paths between % and the others with etcd-probe preflight"),
  /** Some messages to and from its peers take long or get lost. */
  NETWORK_LOSS(
      "network loses packets",
      Felt.THROUGH_ALL,
      "probe the paths between % and the others with etcd-probe preflight"),
  /**
   * Requests that need its peers take long. The disks are not seen, so it is not known whether a
   * disk or the network is why.
   */
  SLOW_REQUESTS(
      "requests slow, disks not seen",
      Felt.THROUGH_ALL,
      "give --metrics-endpoints, or run etcd-probe sidecar beside each member, so that the disks"
          + " are seen; probe the paths between % and the others with etcd-probe preflight"),
  /** Large packets to or from its peers get lost, and small ones do not. */
  NETWORK_MTU(
      "network drops large packets",
      Felt.THROUGH_ALL,
      "probe the paths between % and the others with etcd-probe preflight"),
  /** It and its peers do not reach each other. */
  NETWORK_PARTITION(
      "cut off from its peers",
      "probe the paths between % and the others with etcd-probe preflight"),
  /** Two followers do not reach each other, although both reach the leader. */
  PEER_LINK_DOWN(
      "link between followers down",
      "check the firewalls and routes between the followers' peer URLs, and do not stop the leader"
          + " until then"),
  /** It does not run or answers nobody. */
  MEMBER_DOWN(
      "member down",
      "look whether etcd runs on %, and if not, why it ended: the space on its volume, the journal"
          + " of its host or container, the kernel's out-of-memory killer"),
  /** The probe cannot reach it, while the cluster can. */
  NOT_REACHABLE(
      "not reachable from here",
      "give endpoints that reach % from here, or run etcd-probe sidecar beside it"),
  /**
   * It was added to the cluster and has never been started: it counts as a voter but casts no vote.
   */
  NOT_STARTED(
      "never started",
      "start etcd on %, or take it out with etcdctl member remove: until then it counts for"
          + " the quorum"),
  /**
   * It counts as a voter but does not serve yet: it starts, or gets its data from another member.
   */
  NOT_SERVING(
      "does not serve yet",
      "wait until % serves before you restart, drain or replace another member"),
  /** The cluster has no leader. */
  NO_LEADER(
      "no leader", "bring back the members that are down, and the network between the members"),
  /** Requests are waiting, and the cluster commits nothing. */
  WRITES_STALLED(
      "writes are not committing",
      "check the disk on each member's host, and any shared storage: iostat -x 1 5; dmesg | tail"),
  /** Leaders change again and again. */
  LEADER_FLAPPING(
      "leader changes",
      "see the members' findings; if there are none, check the network between them"),
  /** Its raft loop stands still. */
  RAFT_STUCK(
      "raft loop stuck",
      Felt.THROUGH_ALL,
      "check the volume of %, and move the leadership away (etcdctl move-leader)"),
  /** It is far behind the leader. */
  FOLLOWER_LAGGING(
      "follower lags",
      "check the disk and the network of %; beyond 5000 entries it may need a snapshot of"
          + " the whole database"),
  /** More is asked of it than it can do. */
  OVERLOAD("overload", "check for clients that write or list too much, and for large values"),
  /** It uses much CPU time itself, and even reads that need no other member are slow. */
  CLIENT_LOAD(
      "busy with client requests",
      Felt.THROUGH_ALL,
      "see which requests % serves with etcd-probe top, and reduce them; or give etcd more CPU (a"
          + " higher limit, or fewer other processes)"),
  /** Some of its watchers stay behind, so their clients work with old data. */
  SLOW_WATCHERS(
      "watchers fall behind",
      "list the clients with ss -tn on %, and restart the one that hangs or is short of CPU"),
  /** So many committed entries wait to be applied that it refuses writes, or soon will. */
  APPLY_BACKLOG(
      "entries wait to be applied",
      "check the database disk and the CPU of %, and find what writes with etcd-probe top"),
  /** It is near or at its limit of open files and connections. */
  OPEN_FILES(
      "too many open files",
      "find who holds the connections with ss -tnp on %, or raise LimitNOFILE and restart etcd"),
  /** It rewrites its database and answers no reads meanwhile. */
  DEFRAGMENTATION(
      "defragmentation",
      Felt.THROUGH_ALL,
      "defragment one member at a time, the leader last, and only where much is empty"),
  /** It does work that takes time: it sends or receives a snapshot, or compacts. */
  MAINTENANCE(
      "maintenance",
      "save snapshots of % on another disk or another machine, or write them more slowly"),
  /** Several members stall at the same moments: they share a host, storage or power. */
  SHARED_STALL(
      "members stall together",
      "give the members hosts and storage of their own; if they have, find the common cause:"
          + " a scheduled backup, or a compaction"),
  /** It confirms writes that are not on its disk ({@code --unsafe-no-fsync}). */
  NOT_DURABLE(
      "writes not durable",
      "start % without --unsafe-no-fsync (environment: ETCD_UNSAFE_NO_FSYNC; configuration"
          + " file: unsafe-no-fsync)"),
  /** Much of the database file is empty. */
  FRAGMENTATION("fragmentation", "defragment % at a quiet time, the leader last"),
  /** Old revisions pile up because the history has never been compacted. */
  NOT_COMPACTED(
      "never compacted",
      "start etcd with --auto-compaction-retention=1h, or run etcdctl compact REVISION regularly"),
  /** Members return different data. */
  DATA_DIVERGED(
      "data differs between members",
      "compare the members with etcdctl endpoint hashkv --cluster, save a snapshot of each, then"
          + " replace the member that differs"),
  /** A certificate has expired, or its renewal is overdue. */
  CERTIFICATE_EXPIRY(
      "certificate expiry",
      "renew the certificate; on a kubeadm node, sudo kubeadm certs check-expiration lists them"),
  /** Members run with different quotas, timings or versions. */
  SETTINGS_DIFFER(
      "settings differ between members",
      "give all members the same version and flags, and restart one at a time when etcd-probe"
          + " can-stop allows it"),
  /** The revision went back, so clients' watches and caches no longer match the data. */
  REVISION_WENT_BACK(
      "revision went back",
      "restart the clients that watch keys, or restore again with etcdutl snapshot restore"
          + " --bump-revision 1000000000 --mark-compacted"),

  /** An alarm is raised. */
  ALARM(
      "alarm",
      "compact, defragment each member, then etcdctl alarm disarm; after CORRUPT, replace"
          + " the member whose etcdctl endpoint hashkv differs"),
  /** Its version has a known defect that matters here. */
  VERSION_DEFECT(
      "version with a known defect", "update etcd to the latest patch of its minor version"),
  /** Its clock is wrong. */
  // The last cause that a watch reports. Add new ones above; those below are only for explain.
  CLOCK(
      "clock",
      "let chrony or another time service set the clocks of all members; leases and"
          + " certificates depend on them"),
  /** Something outside asked its process to end, with a signal. */
  STOPPED(
      "stopped from outside",
      "look who sent the signal to %: systemd, the kubelet (a liveness probe that failed),"
          + " or a person. The kernel's out-of-memory killer does not ask a process to end"),
  /** The kernel killed its process, as the host or the control group had no memory left. */
  OUT_OF_MEMORY(
      "killed for lack of memory",
      "give etcd on % more memory, or take away what else uses it; look for large requests,"
          + " and for a limit of its container"),
  /** Its data directory is damaged, or a part of it is missing. */
  DATA_DAMAGED(
      "data damaged",
      "do not start % on these data. If the others have a quorum, remove it, empty its data"
          + " directory, and add it again; if not, restore a snapshot"),
  /** The kernel reports errors of its disk, or has made the volume read-only. */
  DISK_ERROR("disk errors", "look at the kernel's log of % for its disk, and replace the disk"),
  /** It was removed from the cluster, and runs or starts with its old data. */
  MEMBER_REMOVED(
      "removed from the cluster",
      "if % is to come back, empty its data directory and add it with etcdctl member add. If"
          + " not, do not start it any more"),
  /** Its data belong to another cluster than those of its peers. */
  OTHER_CLUSTER(
      "members belong to different clusters",
      "find out which cluster is the right one. Empty the data directory of the member that"
          + " belongs to another, and add it with etcdctl member add and"
          + " --initial-cluster-state=existing"),
  /** A certificate between it and its peers is refused. */
  CERTIFICATE(
      "certificate refused",
      "look at the certificates with openssl x509 -text: their names and addresses, their"
          + " dates, and who signed them. Compare the clocks, too"),
  /** It cannot start as it is set up on this host. */
  CONFIGURATION(
      "cannot start as it is set up",
      "correct what the line names: a setting, an address, a port in use, or the rights on"
          + " the data directory of %"),
  /** It refuses data that a newer etcd wrote, or that an older one left behind. */
  DATA_VERSION(
      "data of another version of etcd",
      "start the version that wrote the data of %, and upgrade by one minor version at a time. etcd"
          + " 3.6 refuses content of the v2 API: etcdutl check v2store shows whether there is any"),
  /** One end of a connection uses TLS, and the other does not. */
  ONE_SIDED_TLS(
      "TLS on one side only",
      "use https:// in all URLs of members and clients, or http:// in all. etcdctl member list has"
          + " the URLs that the cluster knows of %"),
  /** Its process ended by an error that names no cause outside etcd. */
  CRASHED(
      "ended by an error of its own",
      "start etcd on % again. If it ends again, look for the words of the error in etcd's issues"
          + " and changelog, and update to the latest patch of its minor version"),
  /** A name in its settings has no address, so it waits or ends at its start. */
  NAME_LOOKUP(
      "name not resolved",
      "look the name up on the host of % (getent hosts NAME). In Kubernetes, look at CoreDNS and"
          + " at the headless service, which needs publishNotReadyAddresses"),
  /** It waits for its database file at its start. */
  DATABASE_LOCKED(
      "database file locked or slow to open",
      "look whether another etcd on the host of % has the file open (fuser), how large the file"
          + " is, and whether a probe ends etcd before it has read it"),
  /** A member cannot be added, promoted or removed now. */
  CHANGE_REFUSED(
      "change of the members refused",
      "look at etcdctl member list: start or remove members that were added and never started,"
          + " and promote one learner before you add the next"),
  /** It alone received nothing from the leader, and its higher term made that leader step down. */
  HIGHER_TERM(
      "made a healthy leader step down",
      "look at the network and the load of % at that time. Set --pre-vote=true, which is the"
          + " default since etcd 3.5: then a member asks before it stands for election"),
  /** The leader's snapshot does not reach it, and it needs one to go on. */
  SNAPSHOT_FAILED(
      "snapshot does not arrive",
      "look at the path to % and at the room on its disk: it takes the whole database at once");

  /** Where the trouble is felt if the leader has it. */
  private enum Felt {
    /** Only in answers of that member, or nowhere. */
    BY_ITSELF,
    /** Through every member, as each request that needs the quorum waits for the leader. */
    THROUGH_ALL
  }

  /** Those that a watch can find: only logs show the others. */
  private static final Set<Cause> WATCHED =
      Collections.unmodifiableSet(EnumSet.range(DISK_SLOW, CLOCK));

  private final String text;
  private final Felt felt;
  private final String advice;

  Cause(String text, String advice) {
    this(text, Felt.BY_ITSELF, advice);
  }

  Cause(String text, Felt felt, String advice) {
    this.text = text;
    this.felt = felt;
    this.advice = advice;
  }

  /** The causes that a watch can find. {@code explain} finds all. */
  public static Set<Cause> watched() {
    return WATCHED;
  }

  /** Whether requests through any member are slow or fail while the leader has this trouble. */
  public boolean feltThroughAll() {
    return felt == Felt.THROUGH_ALL;
  }

  /** Returns whether it lasts until an operator changes the setup, however often it is measured. */
  public boolean permanent() {
    return this == VERSION_DEFECT
        || this == NOT_COMPACTED
        || this == CERTIFICATE_EXPIRY
        || this == SETTINGS_DIFFER;
  }

  /** The cause of this {@linkplain #key name}; empty if there is none. */
  public static Optional<Cause> of(String key) {
    return Arrays.stream(values()).filter(cause -> cause.key().equals(key)).findFirst();
  }

  /** The name for people. */
  public String text() {
    return text;
  }

  /**
   * What to do about it, for whoever knows no more than the cause. It begins with a small letter
   * and has no full stop at its end.
   *
   * @param member its name
   */
  public String advice(String member) {
    return advice.replace("%", member);
  }
}
