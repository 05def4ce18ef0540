package io.etcdprobe.core.check;

import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import java.util.List;

/** The topic of a row in the checklist. */
public enum Topic implements Keyed {
  QUORUM("Quorum"),
  DISK("Disk"),
  FILESYSTEM("File system"),
  CPU("CPU"),
  MEMORY("Memory"),
  NETWORK("Network"),
  DATABASE("Database"),
  CERTIFICATES("Certificates"),
  SETTINGS("Settings"),
  CLOCK("Clock"),
  SERVICE("Service"),
  LIMITS("Limits"),
  PODS("Pods"),
  ACCESS("Access"),
  ONGOING("Ongoing"),
  EARLIER("Earlier"),
  RISK("Risk"),
  HISTORY("History"),
  LOG("Log"),
  KERNEL("Kernel");

  private final String title;

  Topic(String title) {
    this.title = title;
  }

  /** Returns the display name. */
  public String title() {
    return title;
  }

  /** Returns the findings that this row shows. */
  public List<Finding> select(List<Finding> findings) {
    return findings.stream().filter(found -> of(found.cause()) == this).toList();
  }

  /** Returns the row of a cluster's checklist that shows findings with this cause. */
  public static Topic of(Cause cause) {
    return switch (cause) {
      case MEMBER_DOWN,
          NOT_REACHABLE,
          NOT_STARTED,
          NOT_SERVING,
          NO_LEADER,
          WRITES_STALLED,
          LEADER_FLAPPING,
          RAFT_STUCK,
          FOLLOWER_LAGGING,
          SLOW_REQUESTS,
          REQUESTS_FAIL,
          UNRESPONSIVE,
          STOPPED,
          RESTART_LOOP,
          DOWN_TOGETHER,
          RECREATED,
          MEMBER_REMOVED,
          OTHER_CLUSTER,
          CRASHED,
          CHANGE_REFUSED,
          HIGHER_TERM ->
          QUORUM;
      case DISK_SLOW,
          DISK_STALL,
          DISK_FULL,
          DISK_ERROR,
          SHARED_STALL,
          FILE_SYSTEM,
          POOL_FULL,
          LAYER_NOT_VISIBLE,
          STORAGE_DEGRADED ->
          DISK;
      case MEMORY_LIMIT -> MEMORY;
      case KERNEL_TABLE -> LIMITS;
      case CPU_STARVED, CLIENT_LOAD, OVERLOAD, OUT_OF_MEMORY -> CPU;
      case NETWORK_SLOW,
          NETWORK_LOSS,
          NETWORK_MTU,
          BOND_DEGRADED,
          NETWORK_PARTITION,
          PEER_LINK_DOWN,
          NAME_LOOKUP,
          ADDRESS_MISMATCH,
          WRONG_ADDRESS,
          SNAPSHOT_FAILED ->
          NETWORK;
      case QUOTA,
          SLOW_WATCHERS,
          APPLY_BACKLOG,
          DEFRAGMENTATION,
          MAINTENANCE,
          COMPACTION,
          FRAGMENTATION,
          NOT_COMPACTED,
          DATA_DIVERGED,
          REVISION_WENT_BACK,
          ALARM,
          DATA_DAMAGED,
          DATA_LOST,
          DATA_VERSION,
          DATABASE_LOCKED,
          OPERATION_FAILED ->
          DATABASE;
      case CERTIFICATE_EXPIRY, CERTIFICATE, CERTIFICATE_FILE, ONE_SIDED_TLS -> CERTIFICATES;
      case SETTINGS_DIFFER,
          NOT_DURABLE,
          OPEN_FILES,
          VERSION_DEFECT,
          VIEW_MISSING,
          CLOCK,
          CONFIGURATION,
          PERMISSION_DENIED,
          PORT_IN_USE,
          JOIN_FAILED ->
          SETTINGS;
    };
  }
}
