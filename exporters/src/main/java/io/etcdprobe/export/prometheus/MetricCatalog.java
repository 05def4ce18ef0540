package io.etcdprobe.export.prometheus;

import static io.prometheus.client.Collector.Type.COUNTER;
import static io.prometheus.client.Collector.Type.GAUGE;
import static io.prometheus.client.Collector.Type.HISTOGRAM;

import io.prometheus.client.Collector;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * Lists every metric that a sidecar exports, in output order. Only these metrics appear in scrapes
 * and in the documentation. If a value is unknown, its series is omitted. It is not reported as 0.
 */
public enum MetricCatalog {
  DISK_FSYNC_DURATION(
      "etcd_probe_disk_fsync_duration_seconds",
      HISTOGRAM,
      "Duration of the disk probe's fdatasync(2). The buckets include the limits of"
          + " etcd_probe_disk_stalls_total, and reset when the member's timing changes."),
  DISK_WRITE_DURATION(
      "etcd_probe_disk_write_duration_seconds",
      HISTOGRAM,
      "Duration of the disk probe's write(2). The buckets are those of the fsync histogram."),
  DISK_RESPONSE_DURATION(
      "etcd_probe_disk_response_duration_seconds",
      HISTOGRAM,
      "Time from when a disk sample was due until it was durable, so a stall counts for"
          + " every sample that waited for it. The buckets are those of the fsync histogram."),
  DISK_SERVICE_MAX(
      "etcd_probe_disk_service_max_seconds",
      GAUGE,
      "Longest write plus fsync in the window. A write in progress counts with its time so"
          + " far. Pauses of etcd-probe itself do not count.",
      "window"),
  DISK_STALLS(
      "etcd_probe_disk_stalls_total",
      COUNTER,
      "Disk samples that took longer than one heartbeat interval (heartbeat) or two"
          + " (late_heartbeat), or long enough that an election is possible (leadership_at_risk)"
          + " or certain (leadership_lost). A sample counts under every limit that it exceeds. "
          + "The origin label shows what paused: disk, host or probe.",
      "longer_than",
      "origin"),
  DISK_SAMPLES("etcd_probe_disk_samples_total", COUNTER, "Samples taken by the disk probe."),
  DISK_FAILURES(
      "etcd_probe_disk_failures_total", COUNTER, "Failed writes and fsyncs of the disk probe."),
  DISK_SKIPPED_SAMPLES(
      "etcd_probe_disk_skipped_samples_total",
      COUNTER,
      "Samples skipped because the disk probe backed off or a write hung."),
  DISK_WRITTEN_BYTES(
      "etcd_probe_disk_written_bytes_total", COUNTER, "Bytes written by the disk probe."),
  DISK_PROBE_STATE(
      "etcd_probe_disk_probe_state",
      GAUGE,
      "1 for the disk probe's current state, otherwise 0.",
      "state"),
  DISK_LAST_SAMPLE(
      "etcd_probe_disk_last_sample_timestamp_seconds",
      GAUGE,
      "Unix time at which the last disk sample started."),
  DISK_IN_PROGRESS(
      "etcd_probe_disk_sample_in_progress_seconds",
      GAUGE,
      "How long the disk sample in progress has taken so far, or 0 if there is none."),
  VOLUME_SIZE(
      "etcd_probe_volume_size_bytes",
      GAUGE,
      "Size of a volume with etcd's files. The volume label is absent for the volume of "
          + "probe-dir, and data or wal for any other.",
      "volume"),
  VOLUME_FREE(
      "etcd_probe_volume_free_bytes",
      GAUGE,
      "Space on the volume that is available to an unprivileged user, within that of its thin pool."
          + " Absent if that is not visible.",
      "volume"),
  VOLUME_FREE_INODES(
      "etcd_probe_volume_free_inodes",
      GAUGE,
      "Free inodes on the volume. Absent if the file system does not count them.",
      "volume"),
  VOLUME_READ_ONLY(
      "etcd_probe_volume_read_only", GAUGE, "1 if the volume is read-only, otherwise 0.", "volume"),
  HOST_PRESSURE(
      "etcd_probe_host_pressure_seconds_total",
      COUNTER,
      "Time in which some task on the machine waited for the resource (/proc/pressure).",
      "resource"),
  HOST_STEAL("etcd_probe_host_steal_seconds_total", COUNTER, "Steal time, summed over all CPUs."),
  DEVICE_FLUSHES(
      "etcd_probe_device_flushes_total",
      COUNTER,
      "Completed cache flushes of the volume's device.",
      "device"),
  DEVICE_FLUSH_SECONDS(
      "etcd_probe_device_flush_seconds_total",
      COUNTER,
      "Total time of the device's cache flushes.",
      "device"),
  DEVICE_WRITES(
      "etcd_probe_device_writes_total",
      COUNTER,
      "Completed writes of the volume's device.",
      "device"),
  DEVICE_WRITE_SECONDS(
      "etcd_probe_device_write_seconds_total",
      COUNTER,
      "Total time of the device's writes.",
      "device"),
  DEVICE_BUSY_SECONDS(
      "etcd_probe_device_busy_seconds_total",
      COUNTER,
      "Time in which the device had I/O in progress.",
      "device"),
  PEER_ROUND_TRIP(
      "etcd_probe_peer_round_trip_seconds",
      GAUGE,
      "The kernel's smoothed round trip time from the local member to a peer, on their"
          + " fastest connection.",
      "peer"),
  PEER_SENT_SEGMENTS(
      "etcd_probe_peer_sent_segments_total",
      COUNTER,
      "TCP segments with data that the local member's host sent to a peer since etcd-probe"
          + " started.",
      "peer"),
  PEER_RETRANSMITTED_SEGMENTS(
      "etcd_probe_peer_retransmitted_segments_total",
      COUNTER,
      "TCP segments retransmitted to a peer, except those that arrived as duplicates.",
      "peer"),
  PEER_QUEUED(
      "etcd_probe_peer_queued_bytes",
      GAUGE,
      "Bytes that the local member wrote and the peer's host has not acknowledged.",
      "peer"),
  PEER_SILENT(
      "etcd_probe_peer_silent_seconds",
      GAUGE,
      "Time since data last arrived from the peer on any connection.",
      "peer"),
  PEER_SILENCES(
      "etcd_probe_peer_silences_total",
      COUNTER,
      "Periods without data from the peer that were longer than two heartbeat intervals, or"
          + " than the election timeout. Sampled every 1 to 2s while one of the two members is the"
          + " leader.",
      "peer",
      "longer_than"),
  PEER_PATH_MTU(
      "etcd_probe_peer_path_mtu_bytes", GAUGE, "The kernel's path MTU to the peer.", "peer"),
  FINDING_SEVERITY(
      "etcd_probe_finding_severity",
      GAUGE,
      "Severity of the finding for a member, or for cluster, and a cause: 0 none, 1 info, 2"
          + " warning, 3 critical.",
      "member",
      "cause"),
  FINDING_CONTRIBUTOR(
      "etcd_probe_finding_contributor_ratio",
      GAUGE,
      "Share (0 to 1) of the disk, CPU or memory used by a process that increased its use"
          + " during a finding. At most three processes per finding. The place is its pod,"
          + " container or systemd unit.",
      "member",
      "cause",
      "process",
      "place"),
  PROBLEM(
      "etcd_probe_problem_duration_seconds",
      GAUGE,
      "How long each open problem has lasted. The kind selects the alert, and the last four labels"
          + " are its text.",
      "cluster_id",
      "kind",
      "member",
      "cause",
      "headline",
      "impact",
      "next",
      "runbook"),
  STATUS(
      "etcd_probe_status",
      GAUGE,
      "1 for the cluster's current status, otherwise 0. The status is unknown while a problem is"
          + " being confirmed, or if requests fail without a finding.",
      "status"),
  REDUCED_POLLING(
      "etcd_probe_reduced_polling",
      GAUGE,
      "1 while polling is reduced because nothing was unusual for 30s, otherwise 0."),
  LAST_REPORT(
      "etcd_probe_last_report_timestamp_seconds",
      GAUGE,
      "Unix time of the latest report on the cluster. There is one every 1 to 4s."),
  MEMBER_REACHABLE(
      "etcd_probe_member_reachable",
      GAUGE,
      "1 if the member responded recently, otherwise 0.",
      "member"),
  MEMBER_IS_LEADER(
      "etcd_probe_member_is_leader",
      GAUGE,
      "1 if the member is the leader, otherwise 0.",
      "member"),
  MEMBER_LATENCY(
      "etcd_probe_member_latency_seconds",
      GAUGE,
      "Latency of the latest test request through the member. fsync-p99 is from etcd's WAL"
          + " histogram.",
      "member",
      "operation"),
  MEMBER_LONGEST_WAIT(
      "etcd_probe_member_longest_wait_seconds",
      GAUGE,
      "Longest wait of a test write or linearizable read through the member in the last minute."
          + " Timeouts in a row are one wait.",
      "member"),
  MEMBER_HEADROOM(
      "etcd_probe_member_headroom_ratio",
      GAUGE,
      "Part of the election timeout that the longest of the member's recurring stalls left unused."
          + " It is 1 if none recur, and negative if the stall was longer. Absent for a single"
          + " member, and until stalls recur or the member has been watched for an hour.",
      "member"),
  MEMBER_RISK(
      "etcd_probe_member_risk_elections_per_day",
      GAUGE,
      "Elections that the member's recurring stalls could cause in a day if it led. The concern is"
          + " why it is at risk, or none. Absent while there is too little data.",
      "member",
      "concern"),
  MEMBER_DATABASE(
      "etcd_probe_member_database_bytes", GAUGE, "Size of the member's database.", "member"),
  MEMBER_QUOTA("etcd_probe_member_quota_bytes", GAUGE, "Quota of the member's database.", "member"),
  MEMBER_WAIT(
      "etcd_probe_member_wait_seconds_total",
      COUNTER,
      "Time that the local member's threads waited, by reason. It counts only while they are"
          + " sampled often, mainly during stalls. Absent if etcd's process is not visible.",
      "reason"),
  CERTIFICATE_EXPIRY(
      "etcd_probe_certificate_expiry_timestamp_seconds",
      GAUGE,
      "Unix time at which the certificate expires. The use is server, peer, client"
          + " (for tools such as etcd-probe), api-server or ca (the CA that is due first).",
      "member",
      "use"),
  CERTIFICATE_OVERDUE(
      "etcd_probe_certificate_overdue_timestamp_seconds",
      GAUGE,
      "Unix time at which the certificate's renewal is overdue. That is 30 days before it "
          + "expires, or a tenth of its lifetime if that is shorter.",
      "member",
      "use"),
  MEMBER_CAN_STOP(
      "etcd_probe_member_can_stop",
      GAUGE,
      "1 if the latest readings show that the member could be restarted, 0 if not, absent if"
          + " unknown. Gate a restart on etcd-probe can-stop instead, which takes new readings.",
      "member"),
  CLUSTER_TERM("etcd_probe_cluster_term", GAUGE, "Highest raft term of any member."),
  MEMBER_UNWATCHED(
      "etcd_probe_member_unwatched",
      GAUGE,
      "1 for each member that is not monitored, with the reason: never-started, no-address,"
          + " misleading-address, not-given, proxy, other-cluster or left.",
      "member",
      "reason"),
  CLUSTER_SIZE(
      "etcd_probe_cluster_size",
      GAUGE,
      "Voting members, including those that never started. Absent if unknown."),
  CLUSTER_LEARNERS("etcd_probe_cluster_learners", GAUGE, "Members that do not vote."),
  CLUSTER_QUORUM("etcd_probe_cluster_quorum", GAUGE, "Voting members needed for a quorum."),
  CLUSTER_LEADER_CHANGES(
      "etcd_probe_cluster_leader_changes_total",
      COUNTER,
      "Leader changes since etcd-probe started."),
  CLUSTER_LEADER_MOVES(
      "etcd_probe_cluster_leader_moves_total",
      COUNTER,
      "Planned moves (etcdctl move-leader) among the leader changes."),
  CLUSTER_WRITES(
      "etcd_probe_cluster_write_state_seconds_total",
      COUNTER,
      "Time in which writes were available, slow or failing through some member, or unavailable"
          + " through all. Time without a test write counts for none.",
      "state"),
  CLUSTER_COMMIT_AGE(
      "etcd_probe_cluster_last_commit_age_seconds",
      GAUGE,
      "Time since a test write last succeeded, or a linearizable read if writes are off or"
          + " refused.",
      "cluster_id"),
  CLUSTER_COMMIT_STALL(
      "etcd_probe_cluster_longest_commit_stall_seconds",
      GAUGE,
      "Longest time in the last minute for which requests waited and no write committed."),
  PROTECTION_MODE(
      "etcd_probe_protection_mode",
      GAUGE,
      "1 for the current mode of --protect (dry-run or on), otherwise 0. All protection metrics are"
          + " absent while it is off.",
      "mode"),
  PROTECTION_EVENTS(
      "etcd_probe_protection_events_total",
      COUNTER,
      "Decisions of this sidecar's protection and their outcomes: not-moving, would-move, moving,"
          + " moved, failed, helped or did-not-help.",
      "event"),
  PROTECTION_BUDGET(
      "etcd_probe_protection_budget_left",
      GAUGE,
      "Leader changes left in the hourly budget. At 0, protection does not move the leadership."),
  PROTECTION_SUSPENDED(
      "etcd_probe_protection_suspended",
      GAUGE,
      "1 while protection is suspended after a move that failed or did not help, otherwise 0."),
  PROTECTION_RECOVERING(
      "etcd_probe_protection_member_recovering",
      GAUGE,
      "1 if the member is in its recovery period, otherwise 0.",
      "member"),
  PROTECTION_WRITE_LATENCY(
      "etcd_probe_protection_move_write_latency_seconds",
      GAUGE,
      "Median test write through the other members before and after this sidecar's latest move."
          + " Absent once five newer events have followed the move.",
      "when"),
  HEARTBEAT_INTERVAL(
      "etcd_probe_heartbeat_interval_seconds",
      GAUGE,
      "The heartbeat interval that the checks use."),
  ELECTION_TIMEOUT(
      "etcd_probe_election_timeout_seconds", GAUGE, "The election timeout that the checks use."),
  TIMING_ASSUMED(
      "etcd_probe_timing_assumed",
      GAUGE,
      "1 if the member's heartbeat interval and election timeout are unknown and etcd's"
          + " defaults are used, otherwise 0."),
  SELF_LONGEST_DELAY(
      "etcd_probe_self_longest_delay_seconds",
      GAUGE,
      "Longest wake-up delay of a sleeping thread in the last 15s. It shows a pause of"
          + " etcd-probe or of its machine."),
  SELF_GC_SECONDS(
      "etcd_probe_self_gc_seconds_total",
      COUNTER,
      "Time that etcd-probe spent in garbage collection."),
  SELF_GC_COLLECTIONS(
      "etcd_probe_self_gc_collections_total", COUNTER, "Garbage collections of etcd-probe."),
  SELF_DROPPED_EVENTS(
      "etcd_probe_self_dropped_events_total", COUNTER, "Events that could not be written."),
  SELF_HISTORY_FAILING(
      "etcd_probe_self_history_failing",
      GAUGE,
      "1 while the history cannot be saved, so that a restart would lose it."),
  SELF_AFTER_CRASH(
      "etcd_probe_self_restarted_after_crash",
      GAUGE,
      "1 if the previous sidecar on this node crashed or was killed. It needs the history."),
  SELF_ANONYMOUS_MEMORY(
      "etcd_probe_self_anonymous_memory_bytes", GAUGE, "Anonymous resident memory of etcd-probe."),
  SELF_THREADS("etcd_probe_self_threads", GAUGE, "Threads of etcd-probe."),
  PROCESS_CPU("process_cpu_seconds_total", COUNTER, "CPU time used by etcd-probe."),
  PROCESS_RESIDENT("process_resident_memory_bytes", GAUGE, "Resident memory of etcd-probe."),
  PROCESS_DESCRIPTORS("process_open_fds", GAUGE, "Open file descriptors of etcd-probe."),
  PROCESS_START("process_start_time_seconds", GAUGE, "Unix time at which etcd-probe started."),
  BUILD_INFO(
      "etcd_probe_build_info",
      GAUGE,
      "Always 1. Has etcd-probe's version and revision.",
      "version",
      "revision"),
  LOCAL_MEMBER_INFO(
      "etcd_probe_local_member_info",
      GAUGE,
      "Always 1. Has the name of the member on this node.",
      "member");

  private static final String TOTAL = "_total";

  /** Suffixes of a histogram's series. */
  private static final List<String> HISTOGRAM_SUFFIXES = List.of("_bucket", "_count", "_sum");

  private final String metric;
  private final Collector.Type type;
  private final String help;

  @SuppressWarnings("ImmutableEnumChecker") // List.of returns an immutable list.
  private final List<String> labels;

  MetricCatalog(String metric, Collector.Type type, String help, String... labels) {
    this.metric = metric;
    this.type = type;
    this.help = help;
    this.labels = List.of(labels);
  }

  /** Returns the metric name, including any {@code _total} suffix. */
  public String metric() {
    return metric;
  }

  /** Returns the metric type, such as counter or gauge. */
  public Collector.Type type() {
    return type;
  }

  /** Returns the help text, which describes the metric and its unit. */
  public String help() {
    return help;
  }

  /** Returns the label names, excluding the {@code le} label of histograms. */
  public List<String> labels() {
    return labels;
  }

  /** Returns the OpenMetrics family name, which is the metric name without {@code _total}. */
  String family() {
    return metric.endsWith(TOTAL) ? metric.substring(0, metric.length() - TOTAL.length()) : metric;
  }

  /** Returns the OpenMetrics unit, which is "seconds", "bytes" or an empty string. */
  String unit() {
    for (String unit : List.of("seconds", "bytes")) {
      if (family().endsWith("_" + unit)) {
        return unit;
      }
    }
    return "";
  }

  /**
   * Expands metric names to series names. The name of a histogram expands to its bucket, count and
   * sum series.
   */
  public static List<String> series(List<String> names) {
    return names.stream().flatMap(MetricCatalog::series).distinct().toList();
  }

  private static Stream<String> series(String name) {
    boolean histogram =
        Arrays.stream(values())
            .anyMatch(known -> known.type == HISTOGRAM && known.metric.equals(name));
    return histogram ? HISTOGRAM_SUFFIXES.stream().map(name::concat) : Stream.of(name);
  }
}
