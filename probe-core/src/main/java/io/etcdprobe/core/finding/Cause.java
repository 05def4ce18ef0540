package io.etcdprobe.core.finding;

import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.common.text.Step;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The reasons why a member can endanger the control plane. */
public enum Cause implements Keyed {
  /** Many or all of the member's fdatasync calls or commits are slow. */
  DISK_SLOW(
      "disk slow",
      Felt.THROUGH_ALL,
      Step.run("On %, find what else uses the disk (needs sysstat)", CulpritSearch.DISK),
      Step.run(
          "If nothing does, check for throttling or exhausted burst credits, and measure the disk"
              + " at a quiet time",
          "sudo etcd-probe disk --no-burst")),
  /** Individual fdatasync calls block for about as long as an election timeout. */
  DISK_STALL(
      "disk stalls",
      Felt.THROUGH_ALL,
      Step.run("On %, find what else uses the disk (needs sysstat)", CulpritSearch.DISK),
      Step.run(
          "If nothing does, check for throttling or exhausted burst credits, and measure the disk"
              + " at a quiet time",
          "sudo etcd-probe disk --no-burst")),
  /** The volume is full. */
  DISK_FULL(
      "disk full",
      Step.run(
          "Free space on the data volume of %, but delete nothing in etcd's directory. To see the"
              + " volumes",
          "df -h")),
  /** The database is near or at its quota. */
  QUOTA(
      "database running out of space",
      Step.run(
          "Compact and defragment the database, or raise --quota-backend-bytes, then disarm the"
              + " alarm. To get the commands, run on %",
          "sudo etcd-probe check")),
  /** The kernel or etcd's log shows that the process gets no CPU time or is paused. */
  CPU_STARVED(
      "CPU starved",
      Felt.THROUGH_ALL,
      Step.run(
          "Log in to %. See whether etcd is stopped (state T) or waits for the disk (D), and look"
              + " for steal (st) and swapping",
          "ps -L -o stat,wchan -C etcd,k3s-server | sort | uniq -c; vmstat 1 5"),
      Step.of("If not, check its cgroup limits and whether its log output is blocked.")),
  /** The member responds late or not at all, and no measurement shows why. */
  UNRESPONSIVE(
      "slow or not responding",
      Felt.THROUGH_ALL,
      Step.run("To see what etcd is waiting for, run on %", "sudo etcd-probe check")),
  /** The network latency between the member and its peers is high. */
  NETWORK_SLOW(
      "network slow",
      Felt.THROUGH_ALL,
      Step.run("On %, see the round trip (rtt) to each peer", "ss -ti 'dport = :2380'"),
      Step.of("Look for traffic that fills the link, such as a backup.")),
  /** Some messages between the member and its peers are delayed or lost. */
  NETWORK_LOSS(
      "packet loss",
      Felt.THROUGH_ALL,
      Step.run("Look for dropped packets and errors on %", "ip -s link"),
      Step.run("Then see which link retransmits", "ss -ti 'dport = :2380'")),
  /**
   * Requests that need the member's peers are slow. Without disk metrics, the cause could be either
   * a disk or the network.
   */
  SLOW_REQUESTS(
      "slow requests (disk or network)",
      Felt.THROUGH_ALL,
      Step.run(
          "To tell the disk from the network, pass --metrics-endpoints, or run on %",
          "sudo etcd-probe check")),
  /** Large packets between the member and its peers are lost, but small ones arrive. */
  NETWORK_MTU(
      "network drops large packets",
      Felt.THROUGH_ALL,
      Step.run(
          "Compare the MTU on % with that of its peers and the network between them", "ip link")),
  /** The member and its peers cannot reach each other. */
  NETWORK_PARTITION(
      "cut off from its peers",
      Step.run(
          "Check the firewalls and routes between % and its peers. To see its connections to them,"
              + " run there",
          "ss -tan 'dport = :2380'")),
  /** Two followers cannot reach each other, although both can reach the leader. */
  PEER_LINK_DOWN(
      "link between followers down",
      Step.run(
          "Check the firewalls and routes between the followers' peer URLs", "etcdctl member list"),
      Step.of("Do not stop the leader until the link is back.")),
  /** The member is not running or does not respond to anyone. */
  MEMBER_DOWN(
      "member down",
      Step.run("Check whether etcd runs on %", "pgrep -a 'etcd|k3s'"),
      Step.of("If not, look in its log for the reason, such as a full disk or an OOM kill.")),
  /** etcd-probe cannot reach the member, but the rest of the cluster can. */
  NOT_REACHABLE(
      "not reachable from here",
      Step.run(
          "Pass --endpoints that reach % from here, or run on its node", "sudo etcd-probe check")),
  /** The member was added but never started, so it counts toward the quorum but cannot vote. */
  NOT_STARTED(
      "never started",
      Step.run(
          "Start etcd on % or remove the member, because it counts toward the quorum. To see its"
              + " ID",
          "etcdctl member list")),
  /**
   * The member counts as a voter but does not serve requests yet, because it is starting or
   * receiving its data from another member.
   */
  NOT_SERVING(
      "not serving yet",
      Step.of("Wait until % serves requests before you restart, drain or replace another member.")),
  /** The cluster has no leader. */
  NO_LEADER(
      "no leader",
      Step.run(
          "Start the members that are down, and check the network between the members. Run on each"
              + " node",
          "sudo etcd-probe check")),
  /** Requests are waiting, and the cluster commits nothing. */
  WRITES_STALLED(
      "writes are not committing",
      Step.run(
          "Check the disk on each member's node, and any shared storage",
          "iostat -x 1 5; sudo dmesg | tail")),
  /** The leader changes frequently. */
  LEADER_FLAPPING(
      "frequent leader elections",
      Step.run(
          "Fix the members' findings first. If there are none, check the disk and the network on"
              + " each node",
          "iostat -x 1 5; ip -s link")),
  /** The member's Raft loop is blocked. */
  RAFT_STUCK(
      "Raft loop stuck",
      Felt.THROUGH_ALL,
      Step.run("Check the disk on %", "iostat -x 1 5; sudo dmesg | tail")),
  /** The member is far behind the leader. */
  FOLLOWER_LAGGING(
      "lagging behind the leader",
      Step.run("On %, check the disk and the network", "iostat -x 1 5; ip -s link")),
  /** The member receives more requests than it can handle. */
  OVERLOAD(
      "overloaded",
      Step.run("Find the clients that write or list too much. Run on %", "sudo etcd-probe top")),
  /** The member itself uses a lot of CPU, and even local reads are slow. */
  CLIENT_LOAD(
      "busy with client requests",
      Felt.THROUGH_ALL,
      Step.run("See which requests keep % busy", "sudo etcd-probe top"),
      Step.of("Reduce them, or give etcd more CPU.")),
  /** Some of the member's watchers lag behind, so their clients use stale data. */
  SLOW_WATCHERS(
      "watchers fall behind",
      Step.run(
          "Restart the client that hangs or is short of CPU. To list the clients, run on %",
          "ss -tn")),
  /**
   * The member has so many committed entries waiting to be applied that it rejects writes, or soon
   * will.
   */
  APPLY_BACKLOG(
      "apply backlog",
      Step.run(
          "Check the database disk and the CPU on %, and find what writes", "sudo etcd-probe top")),
  /** The member is near or at its limit of open files and connections. */
  OPEN_FILES(
      "too many open files",
      Step.run("Find the client that holds the connections on %", "sudo ss -tnp"),
      Step.of("If all are needed, raise etcd's open file limit and restart it.")),
  /** The member is rewriting its database and serves no reads in the meantime. */
  DEFRAGMENTATION(
      "defragmentation",
      Felt.THROUGH_ALL,
      Step.of(
          "Defragment one member at a time, the leader last, and only when much of the file is"
              + " unused.")),
  /** The member is busy sending or receiving a snapshot, or compacting. */
  MAINTENANCE(
      "snapshot, restore or compaction",
      Step.of(
          "Save the snapshots of % to another disk or another machine, or limit their write"
              + " rate.")),
  /** Several members stall at the same time because they share a host, storage or power. */
  SHARED_STALL(
      "members stall together, probably on shared storage",
      Step.of(
          "Give each member its own host and storage. If they already have that, look for a backup"
              + " or another job that runs on all of them at once.")),
  /** The member acknowledges writes that are not yet on disk ({@code --unsafe-no-fsync}). */
  NOT_DURABLE(
      "writes not durable",
      Step.of(
          "Restart % without --unsafe-no-fsync (also ETCD_UNSAFE_NO_FSYNC, or unsafe-no-fsync in"
              + " its configuration file).")),
  /** Much of the database file is unused space. */
  FRAGMENTATION(
      "database fragmented",
      Step.run(
          "Defragment % at a quiet time, because it serves no requests meanwhile",
          "etcdctl defrag")),
  /** Old revisions pile up because the history has never been compacted. */
  NOT_COMPACTED(
      "history never compacted",
      Step.of("Restart the members one at a time with --auto-compaction-retention=1h.")),
  /** Members return different data. */
  DATA_DIVERGED(
      "data differs between members",
      Step.run("Compare the members", "etcdctl endpoint hashkv --cluster"),
      Step.of("Save a snapshot of each, then replace the one that differs.")),
  /** A certificate has expired, or its renewal is overdue. */
  CERTIFICATE_EXPIRY(
      "certificate needs renewal",
      Step.run(
          "Renew the certificate. To list them on a kubeadm node",
          "sudo kubeadm certs check-expiration")),
  /** Members run with different quotas, timings or versions. */
  SETTINGS_DIFFER(
      "settings differ between members",
      Step.run(
          "Give all members the same version and flags, and restart one at a time. Before each"
              + " restart, run on its node",
          "sudo etcd-probe can-stop")),
  /** The revision went back, so clients' watches and caches no longer match the data. */
  REVISION_WENT_BACK(
      "revision went back",
      Step.of(
          "Restart the clients that watch keys, or restore the snapshot again with --bump-revision"
              + " 1000000000 --mark-compacted. That discards all writes since the first restore.")),

  /** An etcd alarm, such as NOSPACE or CORRUPT, is active. */
  ALARM(
      "alarm blocks writes",
      Step.run("See which alarm is raised", "etcdctl alarm list"),
      Step.of(
          "For NOSPACE, compact, defragment and disarm it. For CORRUPT, replace the member whose"
              + " data differs.")),
  /** The member's etcd version has a known bug that matters here. */
  VERSION_DEFECT(
      "etcd version has a known bug",
      Step.of("Update etcd to the latest patch release of its minor version.")),
  /** The member's data and its peers' data belong to different clusters. */
  OTHER_CLUSTER(
      "members belong to different clusters",
      Step.run(
          "Ask each member, to see which cluster has your data",
          "etcdctl endpoint status -w fields"),
      Step.of("For the other member, follow \"other-cluster\" in docs/runbook.md.")),
  /** The member's clock is wrong. */
  // CLOCK must be the last cause that the watch command reports, so add new causes above it. Only
  // the explain command reports the causes below it.
  CLOCK(
      "clock is wrong",
      Step.run("Synchronize the clocks of all members with NTP. To check it on %", "timedatectl")),
  /** The member's process was stopped by an external signal. */
  STOPPED(
      "stopped by a signal",
      Step.of(
          "Find out who stopped etcd on %: systemd, the kubelet after a failed liveness probe, or a"
              + " person. It was not the OOM killer, which gives no warning.")),
  /** No member was running for a while, and no member's log states an error that explains it. */
  DOWN_TOGETHER(
      "members were down at the same time",
      Step.run(
          "Look for what the members share, such as a host, power, or a script that restarts them."
              + " To see whether a node rebooted",
          "journalctl --list-boots")),
  /** The members started with empty data directories, so they formed a new, empty cluster. */
  RECREATED(
      "members started again without their data",
      Step.of(
          "Unless you recreated the cluster on purpose, stop etcd and check that --data-dir is on a"
              + " persistent, mounted volume. If the data is gone, follow \"Backup and recovery\""
              + " in docs/runbook.md.")),
  /** The kernel killed the member's process because the host or the cgroup ran out of memory. */
  OUT_OF_MEMORY(
      "out of memory",
      Step.run(
          "Give etcd on % more memory, and look for large requests. To see what the kernel killed",
          "sudo dmesg | grep -i oom")),
  /** The member's data directory is damaged or incomplete. */
  DATA_DAMAGED(
      "data damaged",
      Step.run(
          "Keep the data of every member. If the others have a quorum, replace %. Otherwise,"
              + " recover from a member that still has its data. Follow \"Backup and recovery\" in"
              + " docs/runbook.md. To see whether there is a quorum",
          "sudo etcd-probe check")),
  /**
   * The member lost data that it had acknowledged, because its data directory is empty or an older
   * copy.
   */
  DATA_LOST(
      "data lost",
      Step.run(
          "If the right volume is not mounted, mount it. Otherwise, replace % if the others have a"
              + " quorum, or recover from a member that still has its data. Follow \"Backup and"
              + " recovery\" in docs/runbook.md. To see whether there is a quorum",
          "sudo etcd-probe check")),
  /** The member has no data yet, and the cluster does not respond to it or rejects it. */
  JOIN_FAILED(
      "cannot join the cluster",
      Step.run(
          "Check from % that a peer runs and is reachable, with the peer certificates if it uses"
              + " TLS",
          "curl PEER_URL/members"),
      Step.of("For a new cluster, set --initial-cluster-state=new.")),
  /** The kernel reports errors on the member's disk, or has made the volume read-only. */
  DISK_ERROR(
      "disk errors",
      Step.run("Replace the disk of %. To see the errors", "sudo dmesg --level err")),
  /** The member was removed from the cluster, but still runs or starts with its old data. */
  MEMBER_REMOVED(
      "removed from the cluster",
      Step.run(
          "Stop etcd on %. To bring it back, follow \"Add a member\" in docs/runbook.md. To confirm"
              + " the removal on another member",
          "etcdctl member list -w table")),
  /** A certificate is rejected on a connection between the member and its peers. */
  CERTIFICATE(
      "certificate rejected",
      Step.run(
          "Check the names, addresses, dates and issuer of each certificate",
          "openssl x509 -noout -text -in FILE"),
      Step.of("Compare the clocks too.")),
  /** The member cannot start with its current configuration on this host. */
  CERTIFICATE_FILE(
      "certificate or key file missing or unreadable",
      Step.run(
          "Check on % that the file exists, is mounted into the container, and is readable by"
              + " etcd's user",
          "namei -l FILE")),
  PORT_IN_USE(
      "port already in use",
      Step.run(
          "Find the process on %, and stop it or change etcd's port",
          "sudo ss -ltnp 'sport = :PORT'")),
  CONFIGURATION(
      "invalid configuration",
      Step.run(
          "Fix the setting that the error names on %, in etcd's flags, its ETCD_ variables or its"
              + " configuration file. To list the settings",
          "etcd --help")),
  /** The member rejects data that a newer etcd wrote, or that an older one left behind. */
  DATA_VERSION(
      "data from another etcd version",
      Step.run(
          "Start the version that wrote the data of %, and upgrade one minor version at a time."
              + " Before 3.6, check for v2 data with the etcdutl of 3.5",
          "etcdutl check v2store --data-dir DIR")),
  /** One end of a connection uses TLS, and the other does not. */
  ONE_SIDED_TLS(
      "TLS on one side only",
      Step.run(
          "Use https:// in all member and client URLs, or http:// in all. To see the URLs of %",
          "etcdctl member list")),
  /** The member's process exited with an error that does not point to a cause outside etcd. */
  CRASHED(
      "etcd crashed",
      Step.of(
          "Start etcd on % again. If it crashes again, search etcd's issues for the error, and"
              + " update to the latest patch release.")),
  /**
   * A host name in the member's configuration does not resolve, so the member hangs or exits at
   * startup.
   */
  NAME_LOOKUP(
      "hostname not resolved",
      Step.run("Look up the name on %", "getent hosts NAME"),
      Step.of(
          "In Kubernetes, check CoreDNS and the headless service, which needs"
              + " publishNotReadyAddresses.")),
  /** The member is waiting to open its database file at startup. */
  DATABASE_LOCKED(
      "database file locked or slow to open",
      Step.run("Check whether a second etcd runs on %", "pgrep -a etcd"),
      Step.of(
          "If not, check whether a liveness probe kills etcd before it has read a large file.")),
  /** A member cannot be added, promoted or removed now. */
  CHANGE_REFUSED(
      "membership change rejected",
      Step.run(
          "Start or remove the members that never started, and promote one learner before you add"
              + " the next. To see them",
          "etcdctl member list")),
  /**
   * Only this member lost contact with the leader. Its higher term then forced the leader to step
   * down.
   */
  HIGHER_TERM(
      "made a healthy leader step down",
      Step.of(
          "Check the network and the load of % at that time. Set --pre-vote=true (the default since"
              + " etcd 3.5), so that one member cannot force an election.")),
  /** The member needs a snapshot from the leader to catch up, but the transfer fails. */
  SNAPSHOT_FAILED(
      "snapshot transfer fails",
      Step.of(
          "Check the link to % and its free disk space, because it has to receive the whole"
              + " database."));

  /** Which requests are affected when the leader has this problem. */
  private enum Felt {
    /** The problem can affect only the requests that are sent to the faulty member. */
    BY_ITSELF,
    /**
     * Requests to all members are affected, because every request that needs a quorum waits for the
     * leader.
     */
    THROUGH_ALL
  }

  /** The causes that {@code watch} can detect. The others appear only in logs. */
  private static final Set<Cause> WATCHED =
      Collections.unmodifiableSet(EnumSet.range(DISK_SLOW, CLOCK));

  private final String text;
  private final Felt felt;

  @SuppressWarnings("ImmutableEnumChecker") // The list and its steps are immutable.
  private final List<Step> advice;

  Cause(String text, Step... advice) {
    this(text, Felt.BY_ITSELF, advice);
  }

  Cause(String text, Felt felt, Step... advice) {
    this.text = text;
    this.felt = felt;
    this.advice = List.of(advice);
  }

  /** Returns the causes that {@code watch} can detect. {@code explain} can detect all causes. */
  public static Set<Cause> watched() {
    return WATCHED;
  }

  /**
   * Returns whether requests to every member are slow or fail while the leader has this problem.
   */
  public boolean affectsAllMembers() {
    return felt == Felt.THROUGH_ALL;
  }

  /**
   * Returns whether the problem lasts until an operator changes the setup. For such a problem,
   * measuring again does not help.
   */
  public boolean permanent() {
    return this == VERSION_DEFECT
        || this == NOT_COMPACTED
        || this == CERTIFICATE_EXPIRY
        || this == SETTINGS_DIFFER;
  }

  /** Returns whether etcd itself is held up, so that its threads can show the reason. */
  public boolean stalls() {
    return this == DISK_SLOW
        || this == DISK_STALL
        || this == CPU_STARVED
        || this == UNRESPONSIVE
        || this == RAFT_STUCK;
  }

  /** Returns the cause of a stall that has this reason. */
  public static Cause implied(WaitReason reason) {
    return reason.ofDisk()
        ? DISK_STALL
        : reason == WaitReason.LOG_OUTPUT ? UNRESPONSIVE : CPU_STARVED;
  }

  /** Returns the cause with the given {@linkplain #key name}, or empty if there is none. */
  public static Optional<Cause> of(String key) {
    return Arrays.stream(values()).filter(cause -> cause.key().equals(key)).findFirst();
  }

  /**
   * Returns a short phrase that reads well after a member's name, or on its own for the whole
   * cluster.
   */
  public String text() {
    return text;
  }

  /**
   * Returns general advice for this cause, for when no further details are known.
   *
   * @param member the member's name, or {@link Finding#CLUSTER}
   */
  public List<Step> advice(String member) {
    return forMember(advice, member);
  }

  /** Returns the steps with a member's name in place of each {@code %} in their texts. */
  public static List<Step> forMember(List<Step> templates, String member) {
    String name = member.equals(Finding.CLUSTER) ? "each member" : member;
    return templates.stream()
        .map(step -> new Step(step.text().replace("%", name), step.command()))
        .toList();
  }
}
