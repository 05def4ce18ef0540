package io.etcdprobe.core.watch;

/**
 * The thresholds for the rules of the live watch. This class holds only values that were chosen by
 * tuning. A number that comes from etcd, the kernel or a calculation is declared where it is used,
 * together with its source. So is a number that is simply half or double of another value.
 *
 * <p>{@code docs/development/thresholds.md} names a recorded trace for each threshold. The result
 * for that trace changes when the threshold is halved or doubled. Reuse an existing threshold
 * instead of adding a new one, if you can.
 */
public final class Thresholds {

  private static final long MILLI = 1_000_000L;
  private static final long SECOND = 1000 * MILLI;

  // How much recent history the rules examine.

  /** Data that the probe has read counts as out of date after this time. */
  public static final long FRESH_NANOS = 5 * SECOND;

  /**
   * The shortest period of recent history that the rules examine. It is tried first, because it
   * reveals a lasting slowdown early if it has enough samples.
   */
  public static final long SHORT_WINDOW_NANOS = 6 * SECOND;

  /** How far back to look for medians and means, by default. */
  public static final long WINDOW_NANOS = 12 * SECOND;

  /**
   * How far back to look for process pauses and lost packets. Only the probe's own requests reveal
   * these problems.
   */
  public static final long RESPONSE_WINDOW_NANOS = 15 * SECOND;

  /**
   * How far back to look for events that etcd counts, such as stalls, late heartbeats and failures.
   */
  public static final long EVENT_WINDOW_NANOS = 20 * SECOND;

  /** How far back to look for rare events and for baseline values, such as a p99. */
  public static final long LONG_WINDOW_NANOS = 60 * SECOND;

  /** A finding stays open for this long after the problem was last seen. */
  public static final long LINGER_NANOS = 5 * SECOND;

  // How long a condition must last before it is reported.

  /**
   * Some problems are inferred and not measured directly. Such a problem is reported only after it
   * was seen twice, with at least this much time in between.
   */
  public static final long CONFIRM_NANOS = 1 * SECOND;

  /**
   * A member or a leader counts as missing after it has been gone for this long. A normal election
   * takes less time.
   */
  public static final long OUTAGE_NANOS = 1500 * MILLI;

  /**
   * Some states, such as a restart, are normal if they are brief. They are reported only after they
   * have lasted this long.
   */
  public static final long LASTING_NANOS = 2 * SECOND;

  /** A problem that is not urgent is reported only after it has lasted this long. */
  public static final long SUSTAINED_NANOS = 5 * SECOND;

  /**
   * The time that a cluster needs to settle after an election or an outage. During this time,
   * requests are slow and peers reconnect.
   */
  public static final long SETTLING_NANOS = 3 * SECOND;

  /** The time that a member needs to start up. During this time, slow responses are expected. */
  public static final long STARTING_NANOS = 10 * SECOND;

  /**
   * The longest time that a running member is expected to need to write a Raft entry, even with a
   * slow disk.
   */
  public static final long WRITES_WITHIN_NANOS = 4 * SECOND;

  // Thresholds for statistical significance.

  /** The minimum number of samples for computing a median read latency or a clock offset. */
  public static final int ENOUGH_SAMPLES = 5;

  /**
   * The number of events in one examined period at which they are no longer seen as a coincidence.
   * Examples of events are slow fdatasync calls and lost packets.
   */
  public static final int MANY_EVENTS = 4;

  /**
   * The number of initial responses of each kind that are ignored. They are slow because the
   * connection and the JVM are cold.
   */
  public static final int WARM_UP_RESPONSES = 2;

  /** A duration is clearly longer than another if it is at least this many times as long. */
  public static final int OUTLIER_FACTOR = 3;

  /** A duration is negligible if a second duration is at least this many times as long. */
  public static final int NEGLIGIBLE_FACTOR = 8;

  /** The relative error when the duration of a long stall is estimated from a histogram. */
  public static final double LENGTH_ERROR = 0.02;

  /**
   * The relative error when the duration of a short stall is estimated. A short stall lasts about
   * one heartbeat interval.
   */
  public static final double SHORT_LENGTH_ERROR = 0.05;

  /**
   * Decides whether simultaneous stalls have a common cause. They are assumed to have one if the
   * probability of a coincidence is at most this value.
   */
  public static final double BY_CHANCE = 0.01;

  // CPU.

  /** The minimum number of {@code /debug/vars} responses for a median. */
  public static final int ENOUGH_RESPONSES = 8;

  /**
   * If a member's response is this late, its process may have been waiting for a CPU. The fdatasync
   * latencies that it measured at that time are then unreliable.
   */
  public static final long LATE_NANOS = 20 * MILLI;

  /** A single response that is this late must have been blocked by something. */
  public static final long VERY_LATE_NANOS = 50 * MILLI;

  /** Responses or stalls that end within this time of each other count as simultaneous. */
  public static final long TOGETHER_NANOS = 50 * MILLI;

  /**
   * The measured duration of a pause is too short, because the pause starts before it blocks the
   * first request. To correct this, the duration is increased by at most this fraction.
   */
  public static final double UNSEEN_PAUSE_SHARE = 0.25;

  /** etcd counts as busy if it uses this many CPUs. The value is below typical container limits. */
  public static final double BUSY_CPUS = 0.2;

  /**
   * etcd also counts as busy if it sends this many bytes per second to clients, regardless of its
   * CPU usage.
   */
  public static final double BUSY_SENT_BYTES = 10_000_000;

  /** The threshold for CPU steal, as a fraction of CPU time. */
  public static final double STEAL_RATIO = 0.10;

  /** The threshold for CPU pressure, as the fraction of time in which a task waits for a CPU. */
  public static final double CPU_PRESSURE_RATIO = 0.60;

  /**
   * The threshold for memory pressure, as the fraction of time in which a task waits for memory.
   */
  public static final double MEMORY_PRESSURE_RATIO = 0.20;

  // Disk.

  /** A disk is slow if its mean fdatasync latency reaches this value. */
  public static final double SLOW_FSYNC_MEAN_SECONDS = 0.020;

  /** A disk is slow if its mean backend commit latency reaches this value. */
  public static final double SLOW_COMMIT_MEAN_SECONDS = 0.100;

  /** A disk is slow if this fraction of its fdatasync calls or commits exceeds etcd's limit. */
  public static final double SLOW_SHARE = 0.3;

  /**
   * The lower threshold for a disk that is slow again and again. If most polling intervals have
   * slow fdatasync calls, the disk counts as slow when this fraction of all calls is slow.
   */
  public static final double RECURRING_SLOW_SHARE = 0.1;

  /**
   * The fraction of measurements or requests at which a rule says that "most" of them are affected.
   */
  public static final double MOST = 0.75;

  /**
   * Stalls count as frequent if the mean time between them is at most this long. Such a disk may
   * stall again even during a short watch.
   */
  public static final double FREQUENT_STALL_SECONDS = 600;

  // Network.

  /**
   * The maximum number of fdatasync calls that a read waits for, one after another. This includes
   * the calls on the leader and on the followers.
   */
  public static final double FSYNCS_PER_READ = 3;

  /** A linearizable read waits for a CPU this many times as often as a serializable read. */
  public static final double WAKEUPS_PER_READ = 8;

  /**
   * Packet loss is suspected only if requests were late on at least this many separate occasions.
   */
  public static final int LOSS_MOMENTS = 3;

  /**
   * If the fraction of retransmitted segments is below this value, TCP recovers before a heartbeat
   * is late.
   */
  public static final double RETRANSMITTED_SHARE = 0.005;

  /**
   * The round-trip time at which a member counts as remote. If a remote member seems to stall, the
   * cause may also be the network between the probe and the member.
   */
  public static final long REMOTE_NANOS = 10 * MILLI;

  /**
   * Network jitter can shorten the time between two keepalive messages from a peer by up to this
   * much.
   */
  public static final long LINK_JITTER_NANOS = 250 * MILLI;

  /** A follower that lacks this many entries is lagging. */
  public static final long LAGGING_ENTRIES = 1000;

  // Load and clock.

  /** The number of pending proposals that may indicate overload. */
  public static final double PENDING_PROPOSALS = 500;

  /** Pending proposals indicate overload if they wait this long. */
  public static final double PENDING_SECONDS = 0.5;

  /**
   * The minimum number of failed client requests in the examined period for a finding. Fewer
   * failures are not reported, even if the failure ratio is high.
   */
  public static final double FAILED_REQUESTS = 20;

  /** A clock offset of at least this size causes a warning. */
  public static final double CLOCK_OFFSET_SECONDS = 30;

  // Growth of the database and its volume.

  /** Using this fraction of the quota causes a warning. */
  public static final double QUOTA_RATIO = 0.80;

  /** A warning is raised if the database is forecast to reach its quota within this time. */
  public static final double FULL_SOON_SECONDS = 3600;

  /** A volume must keep filling up for this long before its growth counts as a trend. */
  public static final long TREND_NANOS = 180 * SECOND;

  /**
   * The threshold for steady growth. The examined period is split into three parts. The growth is
   * steady if the rate in each part is at least this fraction of the mean rate.
   */
  public static final double STEADY_SHARE = 0.4;

  /** The database must have grown by this fraction of the free space before a forecast is made. */
  public static final double GROWTH_SHARE = 0.05;

  /**
   * A compaction counts as effective if it frees at least this fraction of the database's recent
   * growth.
   */
  public static final double COMPACTED_SHARE = 0.1;

  /**
   * The normal variation of the used database size, in bytes. The size varies because pages are
   * freed and reused.
   */
  public static final double FREE_PAGES_BYTES = 1_048_576;

  /**
   * A database that is never compacted causes a warning when it uses this fraction of the quota.
   */
  public static final double UNCOMPACTED_QUOTA_RATIO = 0.5;

  /**
   * The minimum number of old revisions for reporting that compaction does not run. A new cluster
   * has fewer old revisions when its first compaction runs, so it is not reported.
   */
  public static final double UNCOMPACTED_REVISIONS = 1000;

  private Thresholds() {}
}
