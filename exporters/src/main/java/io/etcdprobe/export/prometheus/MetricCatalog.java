package io.etcdprobe.export.prometheus;

import static io.prometheus.client.Collector.Type.COUNTER;
import static io.prometheus.client.Collector.Type.GAUGE;
import static io.prometheus.client.Collector.Type.HISTOGRAM;

import io.prometheus.client.Collector;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * Every metric that a sidecar exports, in the order of the page. Scrapes and the documentation have
 * no others. A series is absent, never 0, while its value is unknown.
 */
public enum MetricCatalog {
  DISK_FSYNC_DURATION(
      "etcd_probe_disk_fsync_duration_seconds",
      HISTOGRAM,
      "Time of the probe's fdatasync(2), seconds; the buckets hold H, 2H, (E-1)H and (2E-1)H of the"
          + " member's timing and begin anew when that changes."),
  DISK_WRITE_DURATION(
      "etcd_probe_disk_write_duration_seconds",
      HISTOGRAM,
      "Time of the probe's write(2) before the fdatasync, seconds; buckets as those of the"
          + " fdatasync."),
  DISK_RESPONSE_DURATION(
      "etcd_probe_disk_response_duration_seconds",
      HISTOGRAM,
      "Time from when the probe's sample was due until it was durable, seconds: a stall counts for"
          + " all samples that waited for it; buckets as those of the fdatasync."),
  DISK_SERVICE_MAX(
      "etcd_probe_disk_service_max_seconds",
      GAUGE,
      "Longest write and fdatasync of the window, seconds; one under way counts with its time so"
          + " far, pauses of the probe itself do not count.",
      "window"),
  DISK_STALLS(
      "etcd_probe_disk_stalls_total",
      COUNTER,
      "Samples whose write and fdatasync took longer than H (heartbeat), 2H (late_heartbeat),"
          + " (E-1)H (leadership_at_risk), (2E-1)H (leadership_lost) of the timing at that time;"
          + " each counts under every limit it exceeds. origin is the part that paused.",
      "beyond",
      "origin"),
  DISK_SAMPLES("etcd_probe_disk_samples_total", COUNTER, "Samples of the probe."),
  DISK_FAILURES(
      "etcd_probe_disk_failures_total", COUNTER, "Failed writes and fdatasyncs of the probe."),
  DISK_SKIPPED_SAMPLES(
      "etcd_probe_disk_skipped_samples_total",
      COUNTER,
      "Samples skipped because the probe backed off or one hung."),
  DISK_WRITTEN_BYTES("etcd_probe_disk_written_bytes_total", COUNTER, "Bytes written by the probe."),
  DISK_PROBE_STATE(
      "etcd_probe_disk_probe_state", GAUGE, "1 for the probe's present state, else 0.", "state"),
  DISK_LAST_SAMPLE(
      "etcd_probe_disk_last_sample_timestamp_seconds",
      GAUGE,
      "When the probe's last sample began, seconds since the epoch."),
  DISK_UNDER_WAY(
      "etcd_probe_disk_sample_under_way_seconds",
      GAUGE,
      "How long the sample under way has taken so far, seconds; 0 if none is."),
  VOLUME_SIZE(
      "etcd_probe_volume_size_bytes",
      GAUGE,
      "Size of a volume with etcd's files, bytes. The volume of probe-dir has no volume label. Any"
          + " other is data or wal.",
      "volume"),
  VOLUME_FREE(
      "etcd_probe_volume_free_bytes",
      GAUGE,
      "Free on it for an unprivileged user, bytes.",
      "volume"),
  VOLUME_FREE_INODES(
      "etcd_probe_volume_free_inodes",
      GAUGE,
      "Free inodes of it; absent where the file system counts none.",
      "volume"),
  VOLUME_READ_ONLY("etcd_probe_volume_read_only", GAUGE, "1 if it is read-only, else 0.", "volume"),
  HOST_PRESSURE(
      "etcd_probe_host_pressure_seconds_total",
      COUNTER,
      "Time in which some task of the machine waited for the resource, seconds (/proc/pressure,"
          + " some).",
      "resource"),
  HOST_STEAL(
      "etcd_probe_host_steal_seconds_total",
      COUNTER,
      "Steal time of all processors together, seconds."),
  DEVICE_FLUSHES(
      "etcd_probe_device_flushes_total",
      COUNTER,
      "Completed cache flushes of the volume's device.",
      "device"),
  DEVICE_FLUSH_SECONDS(
      "etcd_probe_device_flush_seconds_total",
      COUNTER,
      "Time of these flushes, summed, seconds.",
      "device"),
  DEVICE_WRITES(
      "etcd_probe_device_writes_total", COUNTER, "Completed writes of the device.", "device"),
  DEVICE_WRITE_SECONDS(
      "etcd_probe_device_write_seconds_total",
      COUNTER,
      "Time of these writes, summed, seconds.",
      "device"),
  DEVICE_BUSY_SECONDS(
      "etcd_probe_device_busy_seconds_total",
      COUNTER,
      "Time with input or output under way at the device, seconds.",
      "device"),
  PEER_ROUND_TRIP(
      "etcd_probe_peer_round_trip_seconds",
      GAUGE,
      "The kernel's smoothed round trip to a peer of the local member, seconds: the smallest of"
          + " their connections.",
      "peer"),
  PEER_SENT_SEGMENTS(
      "etcd_probe_peer_sent_segments_total",
      COUNTER,
      "TCP segments with data that the local member's host sent to a peer since etcd-probe"
          + " started.",
      "peer"),
  PEER_RESENT_SEGMENTS(
      "etcd_probe_peer_resent_segments_total",
      COUNTER,
      "Retransmissions among them, without those that arrived as duplicates.",
      "peer"),
  PEER_QUEUED(
      "etcd_probe_peer_queued_bytes",
      GAUGE,
      "Written by the local member and not acknowledged by the peer's host, bytes.",
      "peer"),
  PEER_SILENT(
      "etcd_probe_peer_silent_seconds",
      GAUGE,
      "Time since the last data from the peer over any connection, seconds.",
      "peer"),
  PEER_SILENCES(
      "etcd_probe_peer_silences_total",
      COUNTER,
      "Periods without data from the peer longer than two heartbeat intervals or the election"
          + " timeout, sampled each second or two while one of the two leads.",
      "peer",
      "longer_than"),
  PEER_PATH_MTU(
      "etcd_probe_peer_path_mtu_bytes",
      GAUGE,
      "MTU of the path to the peer as known to the kernel, bytes.",
      "peer"),
  FINDING_SEVERITY(
      "etcd_probe_finding_severity",
      GAUGE,
      "Severity of the findings: 0 none, 1 info, 2 warning, 3 critical; each known member"
          + " and the whole (cluster) with each cause.",
      "member",
      "cause"),
  FINDING_CONTRIBUTOR(
      "etcd_probe_finding_contributor_ratio",
      GAUGE,
      "Part of all use, 0 to 1, by each of up to three that used the disk, the processors or the"
          + " memory of the local member's machine more than before while a finding lasts. place is"
          + " the pod, the container or the systemd unit.",
      "member",
      "cause",
      "process",
      "place"),
  STATUS(
      "etcd_probe_status",
      GAUGE,
      "1 for the status of the cluster, else 0; unknown: no member answers, or none over gRPC.",
      "status"),
  REDUCED_POLLING(
      "etcd_probe_reduced_polling",
      GAUGE,
      "1 while polling is reduced because nothing was unusual for 30s, else 0."),
  LAST_JUDGEMENT(
      "etcd_probe_last_judgement_timestamp_seconds",
      GAUGE,
      "Time of the latest report on the cluster, seconds since the epoch; every second or other"
          + " second."),
  MEMBER_REACHABLE(
      "etcd_probe_member_reachable",
      GAUGE,
      "1 if any source of the member answered lately, else 0.",
      "member"),
  MEMBER_IS_LEADER(
      "etcd_probe_member_is_leader", GAUGE, "1 if the member leads the cluster, else 0.", "member"),
  MEMBER_LATENCY(
      "etcd_probe_member_latency_seconds",
      GAUGE,
      "Latest latency through the member, seconds; fsync-p99 is its WAL's own.",
      "member",
      "operation"),
  MEMBER_DATABASE(
      "etcd_probe_member_database_bytes", GAUGE, "Size of the member's database, bytes.", "member"),
  MEMBER_QUOTA(
      "etcd_probe_member_quota_bytes", GAUGE, "Quota of the member's database, bytes.", "member"),
  CERTIFICATE_EXPIRY(
      "etcd_probe_certificate_expiry_timestamp_seconds",
      GAUGE,
      "When the certificate expires, seconds since the epoch. The use is server, peer, client"
          + " (etcd-probe's own) or ca (the CA that is due first).",
      "member",
      "use"),
  CERTIFICATE_OVERDUE(
      "etcd_probe_certificate_overdue_timestamp_seconds",
      GAUGE,
      "When its renewal is overdue, seconds since the epoch: 30 days before it expires, or a tenth"
          + " of its lifetime if that is shorter.",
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
      "1 for each member that is not watched, with the reason: never-started, no-address,"
          + " misleading-address, not-given, proxy, other-cluster or left.",
      "member",
      "reason"),
  CLUSTER_LABELS(
      "etcd_probe_cluster_labels",
      GAUGE,
      "Always 1, with the cluster's labels from the list of clusters: region is label_region"
          + " here."),
  CLUSTER_SIZE(
      "etcd_probe_cluster_size",
      GAUGE,
      "Voting members of the cluster, those never started included; absent if unknown."),
  CLUSTER_LEARNERS("etcd_probe_cluster_learners", GAUGE, "Members of the cluster without a vote."),
  CLUSTER_QUORUM("etcd_probe_cluster_quorum", GAUGE, "Voting members that are needed."),
  CLUSTER_LEADER_CHANGES(
      "etcd_probe_cluster_leader_changes_total",
      COUNTER,
      "Changes of the leader since the watch began."),
  CLUSTER_LEADER_MOVES(
      "etcd_probe_cluster_leader_moves_total",
      COUNTER,
      "Planned moves (etcdctl move-leader) among the leader changes."),
  CLUSTER_COMMIT_STALL(
      "etcd_probe_cluster_longest_commit_stall_seconds",
      GAUGE,
      "Longest time in the last minute for which requests waited and no write committed, seconds."),
  HEARTBEAT_INTERVAL(
      "etcd_probe_heartbeat_interval_seconds",
      GAUGE,
      "Heartbeat interval H of the rules, seconds."),
  ELECTION_TIMEOUT(
      "etcd_probe_election_timeout_seconds", GAUGE, "Election timeout E*H of the rules, seconds."),
  TIMING_ASSUMED(
      "etcd_probe_timing_assumed",
      GAUGE,
      "1 if these two are etcd's defaults because the member's timing is unknown, else 0."),
  SELF_LONGEST_DELAY(
      "etcd_probe_self_longest_delay_seconds",
      GAUGE,
      "Longest wake-up delay of a sleeping thread in the last 15s, seconds: a pause of etcd-probe"
          + " or its machine."),
  SELF_GC_SECONDS(
      "etcd_probe_self_gc_seconds_total",
      COUNTER,
      "Time of etcd-probe's garbage collections, seconds."),
  SELF_GC_COLLECTIONS(
      "etcd_probe_self_gc_collections_total", COUNTER, "Garbage collections of etcd-probe."),
  SELF_DROPPED_EVENTS(
      "etcd_probe_self_dropped_events_total",
      COUNTER,
      "Events that could not be written to their sink."),
  SELF_ANONYMOUS_MEMORY(
      "etcd_probe_self_anonymous_memory_bytes",
      GAUGE,
      "Anonymous resident memory of etcd-probe, bytes."),
  SELF_THREADS("etcd_probe_self_threads", GAUGE, "Threads of etcd-probe."),
  PROCESS_CPU(
      "process_cpu_seconds_total", COUNTER, "Processor time that etcd-probe used, seconds."),
  PROCESS_RESIDENT("process_resident_memory_bytes", GAUGE, "Resident memory of etcd-probe, bytes."),
  PROCESS_DESCRIPTORS("process_open_fds", GAUGE, "Open file descriptors of etcd-probe."),
  PROCESS_START(
      "process_start_time_seconds", GAUGE, "When etcd-probe started, seconds since the epoch."),
  BUILD_INFO("etcd_probe_build_info", GAUGE, "1; which etcd-probe this is.", "version", "revision"),
  LOCAL_MEMBER_INFO(
      "etcd_probe_local_member_info", GAUGE, "1; the local member of this etcd-probe.", "member");

  private static final String TOTAL = "_total";

  /** Suffixes of a histogram's series. */
  private static final List<String> OF_HISTOGRAM = List.of("_bucket", "_count", "_sum");

  private final String metric;
  private final Collector.Type type;
  private final String help;

  @SuppressWarnings("ImmutableEnumChecker") // List.of
  private final List<String> labels;

  MetricCatalog(String metric, Collector.Type type, String help, String... labels) {
    this.metric = metric;
    this.type = type;
    this.help = help;
    this.labels = List.of(labels);
  }

  /** The name, {@code _total} included. */
  public String metric() {
    return metric;
  }

  /** The kind of metric. */
  public Collector.Type type() {
    return type;
  }

  /** The meaning of the metric, with its unit. */
  public String help() {
    return help;
  }

  /** Names of its labels, without the {@code le} of histograms. */
  public List<String> labels() {
    return labels;
  }

  /** The name without {@code _total}: the name of the family in OpenMetrics. */
  String family() {
    return metric.endsWith(TOTAL) ? metric.substring(0, metric.length() - TOTAL.length()) : metric;
  }

  /** OpenMetrics' unit: seconds, bytes, or empty. */
  String unit() {
    for (String unit : List.of("seconds", "bytes")) {
      if (family().endsWith("_" + unit)) {
        return unit;
      }
    }
    return "";
  }

  /** The names of the requested series: a histogram's name selects all of its series. */
  public static List<String> series(List<String> names) {
    return names.stream().flatMap(MetricCatalog::series).distinct().toList();
  }

  private static Stream<String> series(String name) {
    boolean histogram =
        Arrays.stream(values())
            .anyMatch(known -> known.type == HISTOGRAM && known.metric.equals(name));
    return histogram ? OF_HISTOGRAM.stream().map(name::concat) : Stream.of(name);
  }
}
