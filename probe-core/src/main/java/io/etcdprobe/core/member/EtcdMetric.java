package io.etcdprobe.core.member;

import java.util.Set;

/**
 * Names of the etcd metrics that etcd-probe reads. Not every version has all of them
 * (server/etcdserver/metrics.go, server/storage/wal/metrics.go and similar files).
 */
public final class EtcdMetric {

  public static final String WAL_FSYNC = "etcd_disk_wal_fsync_duration_seconds";

  /** The write calls before an fsync. Only recent patch releases have it, such as 3.5.30. */
  public static final String WAL_WRITE = "etcd_disk_wal_write_duration_seconds";

  public static final String WAL_BYTES = "etcd_disk_wal_write_bytes_total";
  public static final String BACKEND_COMMIT = "etcd_disk_backend_commit_duration_seconds";
  public static final String DEFRAG_INFLIGHT = "etcd_disk_defrag_inflight";
  public static final String DEFRAG = "etcd_disk_backend_defrag_duration_seconds";
  public static final String COMPACTION =
      "etcd_debugging_mvcc_db_compaction_total_duration_milliseconds";
  public static final String COMPACTION_PAUSE =
      "etcd_debugging_mvcc_db_compaction_pause_duration_milliseconds";
  public static final String SNAPSHOT_SENDING = "etcd_network_snapshot_send_inflights_total";
  public static final String SNAPSHOT_SENT = "etcd_network_snapshot_send_success";
  public static final String SNAPSHOT_RECEIVING = "etcd_network_snapshot_receive_inflights_total";
  public static final String SNAPSHOT_RECEIVED = "etcd_network_snapshot_receive_success";
  public static final String SNAPSHOT_APPLYING = "etcd_server_snapshot_apply_in_progress_total";
  public static final String SERVER_VERSION = "etcd_server_version";
  public static final String CLUSTER_VERSION = "etcd_cluster_version";
  public static final String REVISION = "etcd_debugging_mvcc_current_revision";
  public static final String COMPACT_REVISION = "etcd_debugging_mvcc_compact_revision";
  public static final String KEYS = "etcd_debugging_mvcc_keys_total";
  public static final String HAS_LEADER = "etcd_server_has_leader";
  public static final String IS_LEADER = "etcd_server_is_leader";
  public static final String LEADER_CHANGES = "etcd_server_leader_changes_seen_total";
  public static final String HEARTBEAT_SEND_FAILURES = "etcd_server_heartbeat_send_failures_total";
  public static final String PROPOSALS_COMMITTED = "etcd_server_proposals_committed_total";
  public static final String PROPOSALS_APPLIED = "etcd_server_proposals_applied_total";
  public static final String PROPOSALS_PENDING = "etcd_server_proposals_pending";
  public static final String PROPOSALS_FAILED = "etcd_server_proposals_failed_total";
  public static final String SLOW_APPLY = "etcd_server_slow_apply_total";
  public static final String SLOW_READ_INDEXES = "etcd_server_slow_read_indexes_total";
  public static final String READ_INDEXES_FAILED = "etcd_server_read_indexes_failed_total";
  public static final String QUOTA = "etcd_server_quota_backend_bytes";
  public static final String DB_SIZE = "etcd_mvcc_db_total_size_in_bytes";
  public static final String DB_IN_USE = "etcd_mvcc_db_total_size_in_use_in_bytes";
  public static final String PEER_SENT_FAILURES = "etcd_network_peer_sent_failures_total";
  public static final String PEER_RECEIVED_FAILURES = "etcd_network_peer_received_failures_total";
  public static final String PEER_SENT_BYTES = "etcd_network_peer_sent_bytes_total";
  public static final String PEER_RECEIVED_BYTES = "etcd_network_peer_received_bytes_total";
  public static final String PEER_RTT = "etcd_network_peer_round_trip_time_seconds";
  public static final String ACTIVE_PEERS = "etcd_network_active_peers";
  public static final String DISCONNECTED_PEERS = "etcd_network_disconnected_peers_total";
  public static final String SERVER_ID = "etcd_server_id";

  /**
   * The number of completed requests. The probe excludes streams because of a problem in etcd
   * before 3.7. When a client closes a lease renewal stream, those versions count it as an
   * Unavailable error (v3rpc/lease.go, LeaseKeepAlive).
   */
  public static final String HANDLED = "grpc_server_handled_total";

  /** The MoveLeader requests of {@link #HANDLED} that succeeded. */
  public static final String LEADER_MOVES = HANDLED + "{grpc_method=\"MoveLeader\"}";

  public static final String SENT = "grpc_server_msg_sent_total";

  /**
   * The series of {@link #SENT} that counts the messages with snapshot data for clients. etcd sends
   * the database in chunks of 32 KiB (v3rpc/maintenance.go).
   */
  public static final String SNAPSHOT_MESSAGES = SENT + "{grpc_method=\"Snapshot\"}";

  /** Writes to the v2 store, including membership changes. A v3 watch does not see them. */
  public static final String V2_WRITES = "etcd_debugging_store_writes_total";

  /**
   * The number of requests, by gRPC method. Each message of a stream counts as a request. So this
   * metric includes lease renewals and new watches, which {@code grpc_server_started_total} does
   * not count.
   */
  public static final String REQUESTS = "grpc_server_msg_received_total";

  public static final String CLIENT_SENT_BYTES = "etcd_network_client_grpc_sent_bytes_total";
  public static final String CLIENT_RECEIVED_BYTES =
      "etcd_network_client_grpc_received_bytes_total";
  public static final String WATCHERS = "etcd_debugging_mvcc_watcher_total";

  /** Watchers that are behind, including those that have just started at an old revision. */
  public static final String SLOW_WATCHERS = "etcd_debugging_mvcc_slow_watcher_total";

  public static final String WATCH_EVENTS = "etcd_debugging_mvcc_events_total";

  /** Events in the queues of all watch streams. */
  public static final String PENDING_EVENTS = "etcd_debugging_mvcc_pending_events_total";

  public static final String DESCRIPTORS = "process_open_fds";
  public static final String DESCRIPTOR_LIMIT = "process_max_fds";
  public static final String CPU_SECONDS = "process_cpu_seconds_total";
  public static final String PROCESS_START = "process_start_time_seconds";

  /** Metrics without labels. */
  public static final Set<String> VALUES =
      Set.of(
          WAL_BYTES,
          DEFRAG_INFLIGHT,
          SNAPSHOT_APPLYING,
          HAS_LEADER,
          IS_LEADER,
          LEADER_CHANGES,
          HEARTBEAT_SEND_FAILURES,
          PROPOSALS_COMMITTED,
          PROPOSALS_APPLIED,
          PROPOSALS_PENDING,
          PROPOSALS_FAILED,
          SLOW_APPLY,
          SLOW_READ_INDEXES,
          READ_INDEXES_FAILED,
          QUOTA,
          DB_SIZE,
          DB_IN_USE,
          REVISION,
          COMPACT_REVISION,
          KEYS,
          CLIENT_SENT_BYTES,
          CLIENT_RECEIVED_BYTES,
          WATCHERS,
          SLOW_WATCHERS,
          WATCH_EVENTS,
          PENDING_EVENTS,
          DESCRIPTORS,
          DESCRIPTOR_LIMIT,
          CPU_SECONDS,
          PROCESS_START);

  /** Counters and gauges with a label {@code To}. */
  public static final Set<String> BY_RECEIVER =
      Set.of(PEER_SENT_BYTES, PEER_SENT_FAILURES, SNAPSHOT_SENDING, SNAPSHOT_SENT);

  /** Counters and gauges with a label {@code From}. */
  public static final Set<String> BY_SENDER =
      Set.of(PEER_RECEIVED_BYTES, PEER_RECEIVED_FAILURES, SNAPSHOT_RECEIVING, SNAPSHOT_RECEIVED);

  /** Counters with a label {@code action}. */
  public static final Set<String> BY_ACTION = Set.of(V2_WRITES);

  /** Gauges with a label {@code server_version}. Their value is always 1. */
  public static final Set<String> BY_VERSION = Set.of(SERVER_VERSION);

  /** Gauges with a label {@code cluster_version}: 1 for the current version, 0 for earlier ones. */
  public static final Set<String> BY_CLUSTER_VERSION = Set.of(CLUSTER_VERSION);

  /** Gauges and counters with a label {@code Remote}, which is the other member's ID. */
  public static final Set<String> BY_REMOTE = Set.of(ACTIVE_PEERS, DISCONNECTED_PEERS);

  /** Gauges with a label {@code server_id}, which is the member's own ID. */
  public static final Set<String> BY_SERVER = Set.of(SERVER_ID);

  /**
   * Counters of unary requests with a label {@code grpc_code}. Codes with a count of 0 are omitted.
   */
  public static final Set<String> BY_CODE = Set.of(HANDLED);

  /** Counters with a label {@code grpc_method}. Methods with a count of 0 are omitted. */
  public static final Set<String> BY_METHOD = Set.of(REQUESTS);

  /**
   * Counters for which the probe reads only the series with one specific label value. Series with a
   * count of 0 are omitted.
   */
  public static final Set<String> IN_PART = Set.of(SENT);

  /** Histograms without labels. */
  public static final Set<String> HISTOGRAMS =
      Set.of(WAL_FSYNC, WAL_WRITE, BACKEND_COMMIT, DEFRAG, COMPACTION, COMPACTION_PAUSE);

  /** Histograms with a label {@code To}. */
  public static final Set<String> HISTOGRAMS_BY_RECEIVER = Set.of(PEER_RTT);

  private EtcdMetric() {}
}
