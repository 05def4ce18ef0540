package io.etcdprobe.core.finding;

import java.util.List;
import java.util.Locale;

/** The {@link Evidence} that decisions depend on. Other evidence is only shown. */
public enum Measure {
  BACKOFF_SECONDS,
  BLOCKED_SECONDS,
  CARRIER_LOSSES,
  COMPACTION_SECONDS,
  CONNTRACK_FULL,
  CPU_STEAL_RATIO,
  DB_BYTES,
  DB_IN_USE_BYTES,
  DB_LIVE_BYTES,
  GROWTH_BYTES_PER_SECOND,
  HANGING_SECONDS,
  INTERFACE_BYTES_PER_SECOND,
  LARGEST_QUOTA_BYTES,
  LATE_HEARTBEATS,
  LONGEST_FSYNC_SECONDS,
  LONGEST_REQUEST_SECONDS,
  MEAN_COMMIT_SECONDS,
  MEDIAN_LATENESS_SECONDS,
  MEDIAN_LINEARIZABLE_READ_SECONDS,
  MEMBERS_RESPONDING,
  MEMORY_PRESSURE_RATIO,
  NOSPACE_ALARMS,
  ONE_LINK,
  HOST_SILENT,
  /** Present if nothing listens at a client URL that the member advertises on its own node. */
  NO_CLIENT_LISTENER,
  NODE_FROZEN_SECONDS,
  P99_FSYNC_SECONDS,
  PAUSES,
  PAUSE_SECONDS,
  PEER_ROUND_TRIP_SECONDS,
  PEER_SILENT_SECONDS,
  PEER_UNANSWERED_DIALS,
  PROBE_FSYNC_P99_SECONDS,
  PROBE_LONGEST_FSYNC_SECONDS,
  QUORUM,
  QUORUM_UNSEEN,
  LISTED,
  NEEDS_SETUP,
  QUOTA_BYTES,
  FILL_BYTES_PER_SECOND,
  REACHED_BY_PEERS,
  READ_ONLY,
  SNAPSHOTS_APPLIED,
  SNAPSHOTS_SENT_TO,
  SNAPSHOTS_TAKEN_FROM,
  SWAPPED_BYTES,
  TABLE_FULL,
  TERM_BEFORE,
  TREND_SECONDS,
  VOLUME_FREE_BYTES,
  VOLUME_FREE_INODES,
  SECONDS_UNTIL_FULL,
  SECONDS_UNTIL_QUOTA,
  SILENT_SECONDS,
  UNANSWERED_SECONDS,
  UNREACHED_SECONDS,
  WITHOUT_COMMIT_SECONDS;

  private final String key = name().toLowerCase(Locale.ROOT);

  /** Returns the name in JSON. */
  public String key() {
    return key;
  }

  /** Returns whether the evidence has this measure. */
  public boolean isIn(List<Evidence> evidence) {
    return evidence.stream().anyMatch(each -> each.key().equals(key));
  }

  /** Returns the largest finite value of this measure in the evidence, or 0 if there is none. */
  public double of(List<Evidence> evidence) {
    return evidence.stream()
        .filter(each -> each.key().equals(key))
        .mapToDouble(Evidence::value)
        .filter(Double::isFinite)
        .max()
        .orElse(0);
  }
}
