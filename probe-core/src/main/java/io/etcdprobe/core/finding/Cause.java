package io.etcdprobe.core.finding;

import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.common.storage.LayerSteps;
import io.etcdprobe.core.common.text.HostCommand;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.Where;
import io.etcdprobe.core.common.text.Where.Role;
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
      Nature.DISK,
      Felt.THROUGH_ALL,
      Step.check("Find what else uses the disk", "%"),
      Step.run(
              "Check the storage for throttling or exhausted burst credits, and measure the disk at"
                  + " a quiet time",
              "sudo etcd-probe disk --no-burst")
          .on("%")),
  /** Individual fdatasync calls block for about as long as an election timeout. */
  DISK_STALL(
      "disk stalls",
      Nature.DISK,
      Felt.THROUGH_ALL,
      Step.check("Find what else uses the disk", "%"),
      Step.run(
              "Check the storage for throttling or exhausted burst credits, and measure the disk at"
                  + " a quiet time",
              "sudo etcd-probe disk --no-burst")
          .on("%")),
  /** The volume is full. */
  DISK_FULL(
      "disk full",
      Nature.EXIT,
      Step.of("Free space on the data volume, but delete nothing in etcd's directory.")
          .then(Step.run("To see the volumes", HostCommand.FREE_SPACE))
          .on("%"),
      Step.of("Then give etcd its own volume, so that nothing else can fill it.")),
  /** The thin pool under the volume is full, or nearly so. */
  POOL_FULL(
      "thin pool running out of space",
      Nature.RISK,
      Step.of("Extend the pool with lvextend.")
          .then(Step.run("To see its data and metadata", HostCommand.LOGICAL_VOLUMES))
          .on("%")),
  /** A thin pool's usage, or the redundancy of an LVM RAID or of multipath, cannot be read. */
  LAYER_NOT_VISIBLE("storage layer not monitored", Nature.RISK, LayerSteps.SHOW_POOL),
  /** An array under the volume lacks a disk, or a multipath device lacks a path. */
  STORAGE_DEGRADED(
      "storage degraded", Nature.RISK, Step.check("See which disk or path is missing", "%")),
  /** The member's memory is near the limit of its cgroup. */
  MEMORY_LIMIT(
      "nearing its memory limit",
      Nature.RISK,
      Step.of("Raise the memory limit of etcd's unit, container or pod on %."),
      Step.run("Look for large values and lists", "sudo etcd-probe top")),
  /** The database is near or at its quota. */
  QUOTA(
      "database running out of space",
      Nature.SPACE,
      Step.of("Free space in the database, or raise --quota-backend-bytes.")
          .then(Step.check("To see what fills it", "%"))),
  /** The kernel or etcd's log shows that the process gets no CPU time or is paused. */
  CPU_STARVED(
      "CPU starved",
      Nature.CPU,
      Felt.THROUGH_ALL,
      Step.check("See what holds etcd up", "%"),
      Step.of("Reserve CPUs for etcd on %, and remove any CPU limit.")),
  /** The member responds late or not at all, and no measurement shows why. */
  UNRESPONSIVE(
      "slow or not responding",
      Nature.SLOWNESS,
      Felt.THROUGH_ALL,
      Step.check("See what etcd is waiting for", "%")),
  /** The network latency between the member and its peers is high. */
  NETWORK_SLOW(
      "network slow",
      Nature.LINK,
      Felt.THROUGH_ALL,
      Step.check("Measure the link to each peer", "%"),
      Step.of("Look for traffic that fills the link, such as a backup.")),
  /** Some messages between the member and its peers are delayed or lost. */
  NETWORK_LOSS(
      "packet loss",
      Nature.LINK,
      Felt.THROUGH_ALL,
      Step.check("See which link loses packets", "%"),
      Step.run("Check the cables and the interfaces", HostCommand.INTERFACE_ERRORS).on("%")),
  /**
   * Requests that need the member's peers are slow. Without disk metrics, the cause could be either
   * a disk or the network.
   */
  SLOW_REQUESTS(
      "slow requests (cause unknown)",
      Nature.LAG,
      Felt.THROUGH_ALL,
      Step.check("Pass --metrics-endpoints, or tell the disk from the network", "%")),
  /** Large packets between the member and its peers are lost, but small ones arrive. */
  NETWORK_MTU(
      "network drops large packets",
      Nature.LINK,
      Felt.THROUGH_ALL,
      Step.run(
              "Compare the MTU with that of the peers and the network between them",
              HostCommand.INTERFACES)
          .on("%")),
  /** The member and its peers cannot reach each other. */
  NETWORK_PARTITION(
      "cut off from its peers",
      Nature.CUT,
      Step.of("Check the firewalls and routes between % and its peers."),
      Step.check("See which peers it reaches", "%")),
  /** Two followers cannot reach each other, although both can reach the leader. */
  PEER_LINK_DOWN(
      "link between followers down",
      Nature.SPARE_LINK,
      Step.etcdctl(
          "Check the firewalls and routes between the followers' peer URLs", "member list"),
      Step.of("Do not stop the leader until the link is back.")),
  /** The member is not running or does not respond to anyone. */
  MEMBER_DOWN("member down", Nature.EXIT, Step.check("See whether etcd runs, and why not", "%")),
  /** etcd-probe cannot reach the member, but the rest of the cluster can. */
  NOT_REACHABLE(
      "not reachable from here",
      Nature.NO_CONTACT,
      Step.of("Check the firewall for the client port of %, or pass --endpoints that reach it."),
      Step.check("Or check it from its own node", "%")),
  /** The member runs, but does not listen at its peer URL in the member list. */
  ADDRESS_MISMATCH(
      "address differs from the member list",
      Nature.EXIT,
      Step.check("Compare its addresses, and get the fix", "%")),
  /** The member works, but one of its URLs in the member list leads to another host, or to none. */
  WRONG_ADDRESS(
      "listed at a wrong address",
      Nature.BARRIER,
      Step.etcdctl("Compare the URLs of % with the addresses of its node", "member list")),
  /** The member was added but never started, so it counts toward the quorum but cannot vote. */
  NOT_STARTED(
      "never started",
      Nature.EXIT,
      Step.etcdctl(
          "Start etcd on % or remove the member, because it counts toward the quorum. To see its"
              + " ID",
          "member list")),
  /**
   * The member counts as a voter but does not serve requests yet, because it is starting or
   * receiving its data from another member.
   */
  NOT_SERVING(
      "not serving clients",
      Nature.UNREADY,
      Step.of("Wait until % serves requests before you restart, drain or replace another member."),
      Step.readLog("If that takes over a minute, see what it is doing", "%")),
  /** The cluster has no leader. */
  NO_LEADER(
      "no leader",
      Nature.OUTAGE,
      Step.of("Start the members that are down, and check the network between the members."),
      Step.check("See what is wrong", Role.EACH_MEMBER)),
  /** Requests are waiting, and the cluster commits nothing. */
  WRITES_STALLED(
      "writes are not committing",
      Nature.OUTAGE,
      Step.of("Check the disks, and any storage that the members share.")
          .then(Step.run("To see errors", HostCommand.KERNEL_ERRORS))
          .on(Role.EACH_MEMBER)),
  /** The leader changes frequently. */
  LEADER_FLAPPING(
      "frequent leader elections",
      Nature.RISK,
      Step.run(
              "Fix any other problem first. Then see why each leader was lost",
              "sudo etcd-probe explain -v")
          .on(Role.EACH_MEMBER)),
  /** The member's Raft loop is blocked. */
  RAFT_STUCK(
      "Raft loop stuck",
      Nature.LAG,
      Felt.THROUGH_ALL,
      Step.check("See what etcd is waiting for", "%")),
  /** The member is far behind the leader. */
  FOLLOWER_LAGGING(
      "lagging behind the leader",
      Nature.LAG,
      Step.check("See whether its disk, CPU or network is slow", "%"),
      Step.of("Restart no other member until it has caught up.")),
  /** The member receives more requests than it can handle. */
  OVERLOAD(
      "overloaded",
      Nature.BACKLOG,
      Step.run("Find the clients that write or list too much", "sudo etcd-probe top")),
  /** Many of the member's requests fail, but nothing shows that it has too many. */
  REQUESTS_FAIL(
      "requests fail (cause unknown)",
      Nature.BACKLOG,
      Step.readLog("Look for the errors in its log", "%")),
  /** The member itself uses a lot of CPU, and even local reads are slow. */
  CLIENT_LOAD(
      "busy with client requests",
      Nature.LOAD,
      Felt.THROUGH_ALL,
      Step.run("See which requests keep % busy", "sudo etcd-probe top"),
      Step.of("Reduce them, or give etcd more CPU.")),
  /** Some of the member's watchers lag behind, so their clients use stale data. */
  SLOW_WATCHERS(
      "watchers fall behind",
      Nature.RISK,
      Step.of("Restart the client that hangs or is short of CPU.")
          .then(Step.run("To find one with a large Send-Q", HostCommand.SEND_QUEUES))
          .on("%")),
  /**
   * The member has so many committed entries waiting to be applied that it rejects writes, or soon
   * will.
   */
  APPLY_BACKLOG(
      "apply backlog",
      Nature.LOAD,
      Step.run("Find the clients that write too much", "sudo etcd-probe top"),
      Step.check("See whether its disk or CPU is slow", "%")),
  /** The member is near or at its limit of open files and connections. */
  OPEN_FILES(
      "too many open files",
      Nature.RISK,
      Step.run("Find the client that holds the connections", HostCommand.CONNECTIONS).on("%"),
      Step.of(
          "If all are needed, raise etcd's open file limit, and restart it when can-stop says"
              + " yes.")),
  /** A kernel table of the member's node, such as that of conntrack, is full or nearly so. */
  KERNEL_TABLE(
      "kernel table filling up",
      Nature.BARRIER,
      Step.check("See which table it is, and get the fix", "%")),
  /** The bond that carries the member's peer traffic has lost a link. */
  BOND_DEGRADED("network bond degraded", Nature.RISK, Step.check("See which link is down", "%")),
  /** The member is rewriting its database and serves no reads in the meantime. */
  DEFRAGMENTATION(
      "defragmentation",
      Nature.ACTIVITY,
      Felt.THROUGH_ALL,
      Step.run(
          "Next time, let etcd-probe defragment one member at a time. To see its plan",
          "sudo etcd-probe defrag --dry-run")),
  /** The member is busy sending or receiving a snapshot, or compacting. */
  MAINTENANCE(
      "database maintenance",
      Nature.ACTIVITY,
      Step.of(
          "Save the snapshots of % to another disk or another machine, or limit their write"
              + " rate.")),
  /** Requests waited for a compaction (etcd issue 19406). */
  COMPACTION(
      "requests wait during compaction",
      Nature.LOAD,
      Step.of(
          "Update etcd to the latest patch release, because some releases compact without pauses."),
      Step.run("Find the keys whose writes leave many old revisions", "sudo etcd-probe top")),
  /** Several members stall at the same time because they share a host, storage or power. */
  SHARED_STALL(
      "members stall together, probably on shared storage",
      Nature.DISK,
      Step.of(
          "Give each member its own host and storage. If they already have that, look for a backup"
              + " or another job that runs on all of them at once.")),
  /** The member acknowledges writes that are not yet on disk ({@code --unsafe-no-fsync}). */
  NOT_DURABLE(
      "writes not durable",
      Nature.RISK,
      Step.changeFlags("Make its writes durable", "%", List.of("--unsafe-no-fsync"))),
  /** The member's data is on a file system that {@code disk} warns about. */
  FILE_SYSTEM(
      "file system not suitable", Nature.RISK, Step.check("See what is wrong with it", "%")),
  /** Much of the database file is unused space. */
  FRAGMENTATION(
      "database fragmented",
      Nature.RISK,
      Step.run("Defragment at a quiet time", "sudo etcd-probe defrag")),
  /** Old revisions pile up because etcd has never compacted them. */
  NOT_COMPACTED(
      "old revisions never compacted",
      Nature.RISK,
      Remedies.compactHourly("Turn on hourly compaction").as(Step.Action.AUTO_COMPACT)),
  /** Members return different data. */
  DATA_DIVERGED(
      "data differs between members",
      Nature.RISK,
      Step.etcdctl("Compare the members", "endpoint hashkv --cluster"),
      Step.of("Save a snapshot of each, then replace the one that differs.")),
  /** A certificate has expired, or its renewal is overdue. */
  CERTIFICATE_EXPIRY(
      "certificate needs renewal",
      Nature.RISK,
      Step.renewCertificates("Renew the certificates of %.", "%")),
  /** Members run with different quotas, timings or versions. */
  SETTINGS_DIFFER(
      "settings differ between members",
      Nature.RISK,
      Step.run(
              "Give all members the same version and flags, and restart one at a time. Ask before"
                  + " each restart",
              "sudo etcd-probe can-stop")
          .on(Role.EACH_MEMBER)),
  /** The revision went back, so clients' watches and caches no longer match the data. */
  REVISION_WENT_BACK(
      "revision went back",
      Nature.RISK,
      Step.of(
          "Restart the clients that watch keys, or restore the snapshot again with --bump-revision"
              + " 1000000000 --mark-compacted. That discards all writes since the first restore.")),

  /** An etcd alarm, such as NOSPACE or CORRUPT, is active. */
  ALARM(
      "alarm blocks writes",
      Nature.SPACE,
      Step.check("See which alarm is raised, and how to clear it", "%"),
      Step.of(
          "For NOSPACE, compact, defragment and disarm it. For CORRUPT, replace the member whose"
              + " data differs.")),
  /** The member's etcd version has a known bug that matters here. */
  VERSION_DEFECT(
      "etcd version has a known bug",
      Nature.RISK,
      Step.of("Update etcd to the latest patch release of its minor version.")),
  /** The member's data and its peers' data belong to different clusters. */
  OTHER_CLUSTER(
      "members belong to different clusters",
      Nature.BARRIER,
      Step.etcdctl("See which cluster has your data", "endpoint status -w fields")
          .on(Role.EACH_MEMBER),
      Step.of("For the other member, follow \"other-cluster\" in docs/runbook.md.")),
  /**
   * This sidecar gets no view from the member's own sidecar, so it sees the member only from
   * outside. As a finding about the cluster, it listens on loopback and exchanges no views.
   */
  VIEW_MISSING(
      "sidecar view missing",
      Nature.RISK,
      Step.of(
          "Run a sidecar on %, and open the TCP port of its view (10579 by default) for the other"
              + " members' nodes.")),
  /** The member's clock is wrong. */
  // CLOCK must be the last cause that the watch command reports, so add new causes above it. Only
  // the explain command reports the causes below it.
  CLOCK(
      "clock is wrong",
      Nature.RISK,
      Step.of("Synchronize the clocks of all members with NTP.")
          .then(Step.run("To turn it on", HostCommand.TIME_SYNC))
          .on("%")),
  /** The member's process shut down on SIGTERM or SIGINT, as from systemctl stop. */
  STOPPED(
      "stopped on request",
      Nature.EXIT,
      Step.of(
          "etcd on % did not crash. To find the person or supervisor that stopped it, follow"
              + " \"stopped\" in docs/runbook.md.")),
  /** The member keeps starting, and something ends it each time before it is ready. */
  RESTART_LOOP(
      "restart loop",
      Nature.EXIT,
      Step.allowSlowStart(
          "If a startup probe, a liveness probe or a start timeout ends etcd on %, give it more"
              + " time.",
          "%"),
      Step.of(
          "Remove any CPU limit, because it slows the start. If etcd was killed for lack of memory,"
              + " raise its memory limit.")),
  /** No member was running for a while, and no member's log states an error that explains it. */
  DOWN_TOGETHER(
      "members were down at the same time",
      Nature.EXIT,
      Step.of(
              "Look for what the members share, such as a host, power, or a script that restarts"
                  + " them.")
          .then(Step.run("To see whether a node rebooted", HostCommand.BOOTS))),
  /** The members started with empty data directories, so they formed a new, empty cluster. */
  RECREATED(
      "members started again without their data",
      Nature.EXIT,
      Step.of(
          "Unless you recreated the cluster on purpose, stop etcd and check that --data-dir is on a"
              + " persistent, mounted volume. If the data is gone, follow \"Backup and recovery\""
              + " in docs/runbook.md.")),
  /** The kernel killed the member's process because the host or the cgroup ran out of memory. */
  OUT_OF_MEMORY(
      "out of memory",
      Nature.EXIT,
      Step.of("Give etcd more memory, and look for large requests.")
          .then(Step.run("To see what the kernel killed", HostCommand.OOM_KILLS))
          .on("%")),
  /** The member's data directory is damaged or incomplete. */
  DATA_DAMAGED(
      "data damaged",
      Nature.EXIT,
      Step.of(
          "Keep the data of every member. If the others have a quorum without %, follow \"Replace a"
              + " member\" in docs/runbook.md. Otherwise, follow \"Recover from a lost"
              + " majority\".")),
  /**
   * The member lost data that it had acknowledged, because its data directory is empty or an older
   * copy.
   */
  DATA_LOST(
      "data lost",
      Nature.EXIT,
      Step.of(
          "If the right volume is not mounted on %, mount it. Otherwise, follow \"Replace a"
              + " member\" in docs/runbook.md, or \"Recover from a lost majority\" if the others"
              + " have no quorum.")),
  /** The member has no data yet, and the cluster does not respond to it or rejects it. */
  JOIN_FAILED(
      "cannot join the cluster",
      Nature.EXIT,
      Step.run(
              "Check that a peer runs and is reachable, with the peer certificates if it uses TLS",
              HostCommand.PEER_MEMBERS)
          .on("%"),
      Step.of("For a new cluster, set --initial-cluster-state=new.")),
  /** The kernel reports errors on the member's disk, or has made the volume read-only. */
  DISK_ERROR("I/O errors", Nature.EXIT, LayerSteps.FIND_FAILED_DEVICE.on("%")),
  /** The member was removed from the cluster, but still runs or starts with its old data. */
  MEMBER_REMOVED(
      "removed from the cluster",
      Nature.EXIT,
      Step.of("Stop etcd on %. To bring it back, follow \"Add a member\" in docs/runbook.md.")),
  /** A certificate is rejected on a connection between the member and its peers. */
  CERTIFICATE(
      "certificate rejected",
      Nature.BARRIER,
      Step.run(
          "Compare the clocks, and check the names, addresses, dates and issuer of each"
              + " certificate",
          HostCommand.CERTIFICATE_DETAILS)),
  /** The member's user may not use one of its files or directories. */
  PERMISSION_DENIED(
      "permission denied",
      Nature.EXIT,
      Step.run("Check that etcd's user can access the path in the error", HostCommand.FILE_ACCESS)
          .on("%")),
  /** The member cannot start with its current configuration on this host. */
  CERTIFICATE_FILE(
      "certificate or key file missing or unreadable",
      Nature.EXIT,
      Step.run(
              "Check that the file exists, is mounted into the container, and is readable by etcd's"
                  + " user",
              HostCommand.FILE_ACCESS)
          .on("%")),
  PORT_IN_USE(
      "port already in use",
      Nature.EXIT,
      Step.run(
              "Find the process that has the port, and stop it or change etcd's port",
              HostCommand.LISTENERS)
          .on("%")),
  CONFIGURATION(
      "invalid configuration",
      Nature.EXIT,
      Step.of(
          "Fix the setting that the error names on %, in etcd's flags, its ETCD_ variables or its"
              + " configuration file.")),
  /** The member rejects data that a newer etcd wrote, or that an older one left behind. */
  DATA_VERSION(
      "data from another etcd version",
      Nature.EXIT,
      Step.of("Start the version that wrote the data, and upgrade one minor version at a time.")
          .then(Step.run("To check for v2 data with the old etcdutl", HostCommand.V2_STORE))
          .on("%")),
  /** One end of a connection uses TLS, and the other does not. */
  ONE_SIDED_TLS(
      "TLS on one side only",
      Nature.BARRIER,
      Step.etcdctl(
          "Use https:// in all member and client URLs, or http:// in all. To see the URLs",
          "member list")),
  /** The member's process exited with an error that does not point to a cause outside etcd. */
  CRASHED(
      "etcd crashed",
      Nature.EXIT,
      Step.start("Start etcd on % again.", "%"),
      Step.of(
          "If it crashes again, search etcd's issues for the error, and update to the latest patch"
              + " release.")),
  /**
   * A host name in the member's configuration does not resolve, so the member hangs or exits at
   * startup.
   */
  NAME_LOOKUP(
      "hostname not resolved",
      Nature.EXIT,
      Step.run("Look up the name", HostCommand.LOOK_UP_NAME).on("%"),
      Step.of(
          "In Kubernetes, check CoreDNS and the headless service, which needs"
              + " publishNotReadyAddresses.")),
  /** The member is waiting to open its database file at startup. */
  DATABASE_LOCKED(
      "database file locked or slow to open",
      Nature.EXIT,
      Step.run("Check whether a second etcd runs", HostCommand.ETCD_PROCESSES).on("%"),
      Step.of(
          "If not, check whether a liveness probe kills etcd before it has read a large file.")),
  /** A member cannot be added, promoted or removed now. */
  CHANGE_REFUSED(
      "membership change rejected",
      Nature.EXIT,
      Step.etcdctl(
          "Start or remove the members that never started, and promote one learner before you add"
              + " the next. To see them",
          "member list")),
  /**
   * Only this member lost contact with the leader. Its higher term then forced the leader to step
   * down.
   */
  HIGHER_TERM(
      "made a healthy leader step down",
      Nature.LINK,
      Step.of(
          "Check the network and the load of % at that time. Set --pre-vote=true (the default since"
              + " etcd 3.5), so that one member cannot force an election.")),
  /** The member needs a snapshot from the leader to catch up, but the transfer fails. */
  SNAPSHOT_FAILED(
      "snapshot transfer fails",
      Nature.BARRIER,
      Step.of(
          "Check the link to % and its free disk space, because it has to receive the whole"
              + " database.")),
  /** etcd logged that something failed or was refused, but not for a reason that has a name. */
  OPERATION_FAILED(
      "an operation failed",
      Nature.RISK,
      Step.check("Read the log around that line, and see how the member is now", "%"));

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

  /** The causes that {@code watch} can detect. Those listed here appear only in logs. */
  private static final Set<Cause> WATCHED =
      Collections.unmodifiableSet(
          EnumSet.complementOf(
              EnumSet.of(
                  STOPPED,
                  RESTART_LOOP,
                  DOWN_TOGETHER,
                  RECREATED,
                  OUT_OF_MEMORY,
                  DATA_DAMAGED,
                  DATA_LOST,
                  JOIN_FAILED,
                  DISK_ERROR,
                  MEMBER_REMOVED,
                  CERTIFICATE_FILE,
                  PERMISSION_DENIED,
                  PORT_IN_USE,
                  CONFIGURATION,
                  DATA_VERSION,
                  ONE_SIDED_TLS,
                  CRASHED,
                  DATABASE_LOCKED,
                  CHANGE_REFUSED,
                  HIGHER_TERM,
                  SNAPSHOT_FAILED,
                  OPERATION_FAILED)));

  private final String text;
  private final Nature nature;
  private final Felt felt;

  @SuppressWarnings("ImmutableEnumChecker") // The list and its steps are immutable.
  private final List<Step> advice;

  Cause(String text, Nature nature, Step... advice) {
    this(text, nature, Felt.BY_ITSELF, advice);
  }

  Cause(String text, Nature nature, Felt felt, Step... advice) {
    this.nature = nature;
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

  /** Returns whether a member with this problem exits, or does not start. */
  public boolean endsProcess() {
    return nature == Nature.EXIT || nature == Nature.UNREADY;
  }

  Nature nature() {
    return nature;
  }

  /** Returns whether it only says that a member is missing, and not why. */
  public boolean onlyAbsence() {
    return this == MEMBER_DOWN || this == NOT_STARTED || this == NOT_SERVING;
  }

  /** Returns whether a member with this problem runs, but is slow or cut off. */
  public boolean delays() {
    return nature.delays();
  }

  /** Returns whether this only says that the cluster cannot write, and not why. */
  public boolean ofOutage() {
    return nature == Nature.OUTAGE;
  }

  /**
   * Returns whether the problem lasts until an operator changes the setup. For such a problem,
   * measuring again does not help.
   */
  public boolean permanent() {
    return this == VERSION_DEFECT
        || this == NOT_COMPACTED
        || this == FILE_SYSTEM
        || this == LAYER_NOT_VISIBLE
        || this == STORAGE_DEGRADED
        || this == BOND_DEGRADED
        || this == CERTIFICATE_EXPIRY
        || this == VIEW_MISSING
        || this == WRONG_ADDRESS
        || this == SETTINGS_DIFFER;
  }

  /**
   * Returns whether the history keeps this problem after its end. A problem with the setup is not
   * an event, and elections are recorded one by one.
   */
  public boolean isEvent() {
    return !permanent() && this != LEADER_FLAPPING;
  }

  /** Returns whether this is fixed for all members at once, so that it is one incident. */
  public boolean ofCluster() {
    return switch (this) {
      case ALARM,
          CERTIFICATE_EXPIRY,
          DATA_DIVERGED,
          NOT_COMPACTED,
          PEER_LINK_DOWN,
          QUOTA,
          REVISION_WENT_BACK,
          SETTINGS_DIFFER ->
          true;
      default -> false;
    };
  }

  /** Returns whether a member with this problem would be a worse leader than its peers. */
  public boolean bearsOnLeading() {
    return !permanent() && this != QUOTA && this != FRAGMENTATION;
  }

  /** Returns whether a member that exited for this cause cannot simply be started again. */
  public boolean needsRecovery() {
    return this == DATA_LOST
        || this == DATA_DAMAGED
        || this == MEMBER_REMOVED
        || this == OTHER_CLUSTER
        || this == RECREATED;
  }

  /** Returns whether etcd itself is held up, so that its threads can show the reason. */
  public boolean stalls() {
    return this == DISK_SLOW
        || this == DISK_STALL
        || this == CPU_STARVED
        || this == UNRESPONSIVE
        || this == RAFT_STUCK;
  }

  /** Returns whether the problem is on a network path to the member. */
  public boolean ofLink() {
    return switch (this) {
      case NETWORK_SLOW, NETWORK_LOSS, NETWORK_MTU, NETWORK_PARTITION, NOT_REACHABLE -> true;
      default -> false;
    };
  }

  /** Returns the cause of a stall that has this reason. */
  public static Cause implied(WaitReason reason) {
    return reason.ofDisk()
        ? DISK_STALL
        : reason == WaitReason.LOG_OUTPUT || reason == WaitReason.DATABASE_READ
            ? UNRESPONSIVE
            : CPU_STARVED;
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

  /** Returns the general advice for a node that has no name. */
  public List<Step> advice(Role node) {
    return forNode(advice, node);
  }

  /**
   * Returns the steps with a member's name in place of each {@code %}, in texts and as the node.
   */
  public static List<Step> forMember(List<Step> templates, String member) {
    return forNode(templates, member.equals(Finding.CLUSTER) ? Role.EACH_MEMBER : Where.of(member));
  }

  static List<Step> forNode(List<Step> templates, Where node) {
    return templates.stream()
        .map(step -> step.fillText("%", node.text()))
        .map(step -> step.isOn("%") ? step.on(node) : step)
        .toList();
  }
}
