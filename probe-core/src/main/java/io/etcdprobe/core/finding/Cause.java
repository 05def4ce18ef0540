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
      "On %, find what else uses the disk (needs sysstat): `sudo pidstat -d 1 5`. If nothing does,"
          + " check for throttling or exhausted burst credits, and measure the disk at a quiet"
          + " time: `sudo etcd-probe disk --no-burst`"),
  /** Single fdatasyncs stand still for about as long as an election timeout. */
  DISK_STALL(
      "disk stalls",
      Felt.THROUGH_ALL,
      "On %, find what else uses the disk (needs sysstat): `sudo pidstat -d 1 5`. If nothing does,"
          + " check for throttling or exhausted burst credits, and measure the disk at a quiet"
          + " time: `sudo etcd-probe disk --no-burst`"),
  /** The volume is full. */
  DISK_FULL(
      "disk full",
      "Free space on the data volume of %, but delete nothing in etcd's directory. To see the"
          + " volumes: `df -h`"),
  /** The database nears or has reached its quota. */
  QUOTA(
      "database running out of space",
      "Compact and defragment the database, or raise --quota-backend-bytes, then disarm the alarm."
          + " To get the commands, run on %: `sudo etcd-probe check`"),
  /** The process gets no CPU time or is paused. */
  CPU_STARVED(
      "CPU starved",
      Felt.THROUGH_ALL,
      "Log in to %. See whether etcd is stopped (state T) or waits for the disk (D), and look for"
          + " steal (st) and swapping: `ps -L -o stat,wchan -C etcd | sort | uniq -c; vmstat 1 5`."
          + " If not, check its cgroup limits and whether its log output is blocked."),
  /** Messages to and from its peers take long. */
  NETWORK_SLOW(
      "network slow",
      Felt.THROUGH_ALL,
      "On %, see the round trip (rtt) to each peer: `ss -ti 'dport = :2380'`. Look for traffic that"
          + " fills the link, such as a backup."),
  /** Some messages to and from its peers take long or get lost. */
  NETWORK_LOSS(
      "packet loss",
      Felt.THROUGH_ALL,
      "Look for dropped packets and errors on %: `ip -s link`. Then see which link retransmits: `ss"
          + " -ti 'dport = :2380'`"),
  /**
   * Requests that need its peers take long. The disks are not seen, so it is not known whether a
   * disk or the network is why.
   */
  SLOW_REQUESTS(
      "slow requests (disk or network)",
      Felt.THROUGH_ALL,
      "To tell the disk from the network, pass --metrics-endpoints, or run on %: `sudo etcd-probe"
          + " check`"),
  /** Large packets to or from its peers get lost, and small ones do not. */
  NETWORK_MTU(
      "network drops large packets",
      Felt.THROUGH_ALL,
      "Compare the MTU on % with that of its peers and the network between them: `ip link`"),
  /** It and its peers do not reach each other. */
  NETWORK_PARTITION(
      "cut off from its peers",
      "Check the firewalls and routes between % and its peers. To see its connections to them, run"
          + " there: `ss -tan 'dport = :2380'`"),
  /** Two followers do not reach each other, although both reach the leader. */
  PEER_LINK_DOWN(
      "link between followers down",
      "Check the firewalls and routes between the followers' peer URLs: `etcdctl member list`. Do"
          + " not stop the leader until the link is back."),
  /** It does not run or answers nobody. */
  MEMBER_DOWN(
      "member down",
      "Check whether etcd runs on %: `pgrep -a etcd`. If not, look in its log for the reason, such"
          + " as a full disk or an OOM kill."),
  /** The probe cannot reach it, while the cluster can. */
  NOT_REACHABLE(
      "not reachable from here",
      "Pass --endpoints that reach % from here, or run on its node: `sudo etcd-probe check`"),
  /**
   * It was added to the cluster and has never been started: it counts as a voter but casts no vote.
   */
  NOT_STARTED(
      "never started",
      "Start etcd on % or remove the member, because it counts toward the quorum. To see its ID:"
          + " `etcdctl member list`"),
  /**
   * It counts as a voter but does not serve yet: it starts, or gets its data from another member.
   */
  NOT_SERVING(
      "not serving yet",
      "Wait until % serves requests before you restart, drain or replace another member."),
  /** The cluster has no leader. */
  NO_LEADER(
      "no leader",
      "Start the members that are down, and check the network between the members. Run on each"
          + " node: `sudo etcd-probe check`"),
  /** Requests are waiting, and the cluster commits nothing. */
  WRITES_STALLED(
      "writes are not committing",
      "Check the disk on each member's node, and any shared storage: `iostat -x 1 5; sudo dmesg |"
          + " tail`"),
  /** Leaders change again and again. */
  LEADER_FLAPPING(
      "frequent leader elections",
      "Fix the members' findings first. If there are none, check the disk and the network on each"
          + " node: `iostat -x 1 5; ip -s link`"),
  /** Its raft loop stands still. */
  RAFT_STUCK(
      "Raft loop stuck",
      Felt.THROUGH_ALL,
      "Check the disk on %: `iostat -x 1 5; sudo dmesg | tail`"),
  /** It is far behind the leader. */
  FOLLOWER_LAGGING(
      "lagging behind the leader",
      "On %, check the disk and the network: `iostat -x 1 5; ip -s link`"),
  /** More is asked of it than it can do. */
  OVERLOAD(
      "overloaded",
      "Find the clients that write or list too much. Run on %: `sudo etcd-probe top`"),
  /** It uses much CPU time itself, and even reads that need no other member are slow. */
  CLIENT_LOAD(
      "busy with client requests",
      Felt.THROUGH_ALL,
      "See which requests keep % busy: `sudo etcd-probe top`. Reduce them, or give etcd more CPU."),
  /** Some of its watchers stay behind, so their clients work with old data. */
  SLOW_WATCHERS(
      "watchers fall behind",
      "Restart the client that hangs or is short of CPU. To list the clients, run on %: `ss -tn`"),
  /** So many committed entries wait to be applied that it refuses writes, or soon will. */
  APPLY_BACKLOG(
      "apply backlog",
      "Check the database disk and the CPU on %, and find what writes: `sudo etcd-probe top`"),
  /** It is near or at its limit of open files and connections. */
  OPEN_FILES(
      "too many open files",
      "Find the client that holds the connections on %: `sudo ss -tnp`. If all are needed, raise"
          + " etcd's open file limit and restart it."),
  /** It rewrites its database and answers no reads meanwhile. */
  DEFRAGMENTATION(
      "defragmentation",
      Felt.THROUGH_ALL,
      "Defragment one member at a time, the leader last, and only when much of the file is"
          + " unused."),
  /** It does work that takes time: it sends or receives a snapshot, or compacts. */
  MAINTENANCE(
      "snapshot, restore or compaction",
      "Save the snapshots of % to another disk or another machine, or limit their write rate."),
  /** Several members stall at the same moments: they share a host, storage or power. */
  SHARED_STALL(
      "members stall together, probably on shared storage",
      "Give each member its own host and storage. If they already have that, look for a backup or"
          + " another job that runs on all of them at once."),
  /** It confirms writes that are not on its disk ({@code --unsafe-no-fsync}). */
  NOT_DURABLE(
      "writes not durable",
      "Restart % without --unsafe-no-fsync (also ETCD_UNSAFE_NO_FSYNC, or unsafe-no-fsync in its"
          + " configuration file)."),
  /** Much of the database file is empty. */
  FRAGMENTATION(
      "database fragmented",
      "Defragment % at a quiet time, because it serves no requests meanwhile: `etcdctl defrag`"),
  /** Old revisions pile up because the history has never been compacted. */
  NOT_COMPACTED(
      "history never compacted",
      "Restart the members one at a time with --auto-compaction-retention=1h."),
  /** Members return different data. */
  DATA_DIVERGED(
      "data differs between members",
      "Compare the members: `etcdctl endpoint hashkv --cluster`. Save a snapshot of each, then"
          + " replace the one that differs."),
  /** A certificate has expired, or its renewal is overdue. */
  CERTIFICATE_EXPIRY(
      "certificate needs renewal",
      "Renew the certificate. To list them on a kubeadm node: `sudo kubeadm certs"
          + " check-expiration`"),
  /** Members run with different quotas, timings or versions. */
  SETTINGS_DIFFER(
      "settings differ between members",
      "Give all members the same version and flags, and restart one at a time. Before each restart,"
          + " run on its node: `sudo etcd-probe can-stop`"),
  /** The revision went back, so clients' watches and caches no longer match the data. */
  REVISION_WENT_BACK(
      "revision went back",
      "Restart the clients that watch keys, or restore the snapshot again with --bump-revision"
          + " 1000000000 --mark-compacted. That discards all writes since the first restore."),

  /** An alarm is raised. */
  ALARM(
      "alarm blocks writes",
      "See which alarm is raised: `etcdctl alarm list`. For NOSPACE, compact, defragment and disarm"
          + " it. For CORRUPT, replace the member whose data differs."),
  /** Its version has a known defect that matters here. */
  VERSION_DEFECT(
      "etcd version has a known bug",
      "Update etcd to the latest patch release of its minor version."),
  /** Its clock is wrong. */
  // The last cause that a watch reports. Add new ones above; those below are only for explain.
  CLOCK(
      "clock is wrong",
      "Synchronize the clocks of all members with NTP. To check it on %: `timedatectl`"),
  /** Something outside asked its process to end, with a signal. */
  STOPPED(
      "stopped by a signal",
      "Find out who stopped etcd on %: systemd, the kubelet after a failed liveness probe, or a"
          + " person. It was not the OOM killer, which gives no warning."),
  /** The kernel killed its process, as the host or the cgroup had no memory left. */
  OUT_OF_MEMORY(
      "out of memory",
      "Give etcd on % more memory, and look for large requests. To see what the kernel killed:"
          + " `sudo dmesg | grep -i oom`"),
  /** Its data directory is damaged, or a part of it is missing. */
  DATA_DAMAGED(
      "data damaged",
      "If the others have a quorum, remove %: `etcdctl member remove ID`. Move its data directory"
          + " away, add it again, and start it with the printed settings: `etcdctl member add NAME"
          + " --peer-urls=URL`. Without a quorum, keep a copy of the data and restore a backup:"
          + " `etcdutl snapshot restore FILE`"),
  /** It no longer has data that it had acknowledged: its directory is empty or an older copy. */
  DATA_LOST(
      "data lost",
      "If the right volume is not mounted, mount it. Otherwise, if the others have a quorum, remove"
          + " %: `etcdctl member remove ID`. Move its data directory away, add it again, and start"
          + " it with the printed settings: `etcdctl member add NAME --peer-urls=URL`. Without a"
          + " quorum, keep a copy of the data and restore a backup: `etcdutl snapshot restore"
          + " FILE`"),
  /** It has no data yet, and the cluster does not respond to it or does not accept it. */
  JOIN_FAILED(
      "cannot join the cluster",
      "Check from % that a peer runs and is reachable, with the peer certificates if it uses TLS:"
          + " `curl PEER_URL/members`. For a new cluster, set --initial-cluster-state=new."),
  /** The kernel reports errors of its disk, or has made the volume read-only. */
  DISK_ERROR("disk errors", "Replace the disk of %. To see the errors: `sudo dmesg --level err`"),
  /** It was removed from the cluster, and runs or starts with its old data. */
  MEMBER_REMOVED(
      "removed from the cluster",
      "To bring % back, move its data directory away, add it again, and start it with the printed"
          + " settings: `etcdctl member add NAME --peer-urls=URL`. Otherwise, stop starting it."),
  /** Its data belong to another cluster than those of its peers. */
  OTHER_CLUSTER(
      "members belong to different clusters",
      "Ask each member, to see which cluster has your data: `etcdctl endpoint status -w fields`."
          + " Move the other member's data directory away, add it to that cluster, and start it"
          + " with the printed settings: `etcdctl member add NAME --peer-urls=URL`"),
  /** A certificate between it and its peers is refused. */
  CERTIFICATE(
      "certificate rejected",
      "Check the names, addresses, dates and issuer of each certificate: `openssl x509 -noout -text"
          + " -in FILE`. Compare the clocks too."),
  /** It cannot start as it is set up on this host. */
  CONFIGURATION(
      "invalid configuration",
      "Fix the setting that the error names on %, in etcd's flags, its ETCD_ variables or its"
          + " configuration file. To list the settings: `etcd --help`"),
  /** It refuses data that a newer etcd wrote, or that an older one left behind. */
  DATA_VERSION(
      "data from another etcd version",
      "Start the version that wrote the data of %, and upgrade one minor version at a time. Before"
          + " 3.6, check for v2 data: `etcdutl check v2store --data-dir DIR`"),
  /** One end of a connection uses TLS, and the other does not. */
  ONE_SIDED_TLS(
      "TLS on one side only",
      "Use https:// in all member and client URLs, or http:// in all. To see the URLs of %:"
          + " `etcdctl member list`"),
  /** Its process ended by an error that names no cause outside etcd. */
  CRASHED(
      "etcd crashed",
      "Start etcd on % again. If it crashes again, search etcd's issues for the error, and update"
          + " to the latest patch release."),
  /** A name in its settings has no address, so it waits or ends at its start. */
  NAME_LOOKUP(
      "hostname not resolved",
      "Look up the name on %: `getent hosts NAME`. In Kubernetes, check CoreDNS and the headless"
          + " service, which needs publishNotReadyAddresses."),
  /** It waits for its database file at its start. */
  DATABASE_LOCKED(
      "database file locked or slow to open",
      "Check whether a second etcd runs on %: `pgrep -a etcd`. If not, check whether a liveness"
          + " probe kills etcd before it has read a large file."),
  /** A member cannot be added, promoted or removed now. */
  CHANGE_REFUSED(
      "membership change rejected",
      "Start or remove the members that never started, and promote one learner before you add the"
          + " next. To see them: `etcdctl member list`"),
  /** It alone received nothing from the leader, and its higher term made that leader step down. */
  HIGHER_TERM(
      "made a healthy leader step down",
      "Check the network and the load of % at that time. Set --pre-vote=true (the default since"
          + " etcd 3.5), so that one member cannot force an election."),
  /** The leader's snapshot does not reach it, and it needs one to go on. */
  SNAPSHOT_FAILED(
      "snapshot transfer fails",
      "Check the link to % and its free disk space, because it has to receive the whole database.");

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

  /** Returns a short phrase that reads well after a member's name, and alone for the cluster. */
  public String text() {
    return text;
  }

  /**
   * Returns what to do when only the cause is known: full sentences, with each command in backticks
   * after a colon.
   *
   * @param member the member's name, or {@link Finding#CLUSTER}
   */
  public String advice(String member) {
    return forMember(advice, member);
  }

  /** Returns advice with each {@code %} replaced by a member's name. */
  public static String forMember(String advice, String member) {
    return advice.replace(
        "%", member.equals(Finding.CLUSTER) ? "each member" : member.replace('`', '?'));
  }
}
