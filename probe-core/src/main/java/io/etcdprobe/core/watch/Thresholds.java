package io.etcdprobe.core.watch;

/**
 * The tuned numbers of the live rules. A number that comes from etcd, the kernel or a derivation is
 * declared where it is used, with its source. So is a plain half or double of another quantity.
 *
 * <p>{@code docs/development/thresholds.md} names the trace that changes when each of these is
 * halved or doubled. Use an existing threshold before you add one.
 */
public final class Thresholds {

  private static final long MILLI = 1_000_000L;
  private static final long SECOND = 1000 * MILLI;

  // How far the rules look back.

  /** A reading of this age still describes the present. */
  public static final long FRESH_NANOS = 5 * SECOND;

  /** The window in which a lasting slowdown is found quickly if there are enough samples. */
  public static final long SHORT_WINDOW_NANOS = 6 * SECOND;

  /** The usual window for medians and means. */
  public static final long WINDOW_NANOS = 12 * SECOND;

  /** The window for single very late responses. */
  public static final long VERY_LATE_WINDOW_NANOS = 8 * SECOND;

  /** The window for events that only the probe's own requests show: pauses and lost packets. */
  public static final long RESPONSE_WINDOW_NANOS = 15 * SECOND;

  /** The window for events that etcd counts: stalls, late heartbeats and failures. */
  public static final long EVENT_WINDOW_NANOS = 20 * SECOND;

  /** The window for what is rare or usual, such as a p99. */
  public static final long LONG_WINDOW_NANOS = 60 * SECOND;

  /** A finding stays open for this long after its last evidence. */
  public static final long LINGER_NANOS = 5 * SECOND;

  // How long something must last.

  /** An inferred problem is reported once it has been seen twice, this far apart. */
  public static final long CONFIRM_NANOS = 1 * SECOND;

  /** A member or a leader is missing after this long. An ordinary election is shorter. */
  public static final long OUTAGE_NANOS = 1500 * MILLI;

  /** A state that is normal for a moment, such as a restart, is reported after this long. */
  public static final long LASTING_NANOS = 2 * SECOND;

  /** A state that is not urgent is reported after this long. */
  public static final long SUSTAINED_NANOS = 5 * SECOND;

  /** Requests are slow and peers reconnect for this long after an election or an outage. */
  public static final long SETTLING_NANOS = 3 * SECOND;

  /** A member responds late for this long after it has started. */
  public static final long STARTING_NANOS = 10 * SECOND;

  /** A live member writes an entry within this time, however slow its disk is. */
  public static final long WRITES_WITHIN_NANOS = 4 * SECOND;

  // What is significant.

  /** Samples needed for a median of reads, or for a clock offset. */
  public static final int ENOUGH_SAMPLES = 5;

  /** This many events in one window are no coincidence. */
  public static final int MANY_EVENTS = 4;

  /** The first responses of each kind are slow, because the connection and the JVM are cold. */
  public static final int WARM_UP_RESPONSES = 2;

  /** A time is clearly longer than another from this factor on. */
  public static final int OUTLIER_FACTOR = 3;

  /** A time is negligible beside another that is this many times as long. */
  public static final int NEGLIGIBLE_FACTOR = 8;

  /** The relative error of a long stall's length, which is estimated from a histogram. */
  public static final double LENGTH_ERROR = 0.02;

  /** The relative error for a stall of about a heartbeat interval. */
  public static final double SHORT_LENGTH_ERROR = 0.05;

  /** Stalls that meet by chance with at most this probability have a common cause. */
  public static final double BY_CHANCE = 0.01;

  // CPU.

  /** Responses of {@code /debug/vars} needed for a median. */
  public static final int ENOUGH_RESPONSES = 8;

  /** A process waits for a CPU if its median response is this late. */
  public static final long LATE_NANOS = 20 * MILLI;

  /** A single response this late makes the fdatasync times of that moment doubtful. */
  public static final long DOUBTFUL_NANOS = 25 * MILLI;

  /** A single response has waited for something if it is this late. */
  public static final long VERY_LATE_NANOS = 50 * MILLI;

  /** Responses or stalls that end within this time end together. */
  public static final long TOGETHER_NANOS = 50 * MILLI;

  /** At most this share is added to a pause for the time before a request saw it. */
  public static final double UNSEEN_PAUSE_SHARE = 0.25;

  /** etcd is busy if it uses this many CPUs. That is below the usual container limits. */
  public static final double BUSY_CPUS = 0.2;

  /**
   * etcd is also busy if it sends this many bytes per second to clients, however little CPU it
   * gets.
   */
  public static final double BUSY_SENT_BYTES = 10_000_000;

  /** The share of CPU time that a hypervisor may take. */
  public static final double STEAL_RATIO = 0.10;

  /** The share of the time in which some task may wait for a CPU. */
  public static final double CPU_PRESSURE_RATIO = 0.60;

  /** The share of the time in which some task may wait for memory. */
  public static final double MEMORY_PRESSURE_RATIO = 0.20;

  // Disk.

  /** A disk is slow from this mean fdatasync time on. */
  public static final double SLOW_FSYNC_MEAN_SECONDS = 0.020;

  /** A disk is slow from this mean backend commit time on. */
  public static final double SLOW_COMMIT_MEAN_SECONDS = 0.100;

  /** The share of the fdatasyncs or commits of a slow disk that are over etcd's limit. */
  public static final double SLOW_SHARE = 0.3;

  /** The smaller share that is enough if slow fdatasyncs come in most readings. */
  public static final double RECURRING_SLOW_SHARE = 0.1;

  /** The share of readings or requests that counts as most of them. */
  public static final double MOST = 0.75;

  /** A disk that stalls this often on average may stall again before a short watch ends. */
  public static final double FREQUENT_STALL_SECONDS = 600;

  /** A volume with this much free space is not nearly full, however large it is. */
  public static final long PLENTY_BYTES = 10_000_000_000L;

  /** A volume with fewer free inodes is full. */
  public static final long FEW_INODES = 100;

  // Network.

  /** The most fdatasyncs, of the leader and followers in turn, that a read waits for. */
  public static final double FSYNCS_PER_READ = 3;

  /** A linearizable read waits for a CPU this many times as often as a serializable one. */
  public static final double WAKEUPS_PER_READ = 8;

  /** Requests must be late at this many separate moments to show packet loss. */
  public static final int LOSS_MOMENTS = 3;

  /** Below this share of retransmitted segments, TCP recovers before a heartbeat is late. */
  public static final double RETRANSMITTED_SHARE = 0.005;

  /** From this round trip on, the path between the probe and a member may stall too. */
  public static final long REMOTE_NANOS = 10 * MILLI;

  /** Two link heartbeats may arrive this much closer together than they were sent. */
  public static final long LINK_JITTER_NANOS = 250 * MILLI;

  /** A follower that lacks this many entries is lagging. */
  public static final long LAGGING_ENTRIES = 1000;

  // Load and clock.

  /** This many pending proposals may be an overload. */
  public static final double PENDING_PROPOSALS = 500;

  /** Pending proposals are an overload if they wait this long. */
  public static final double PENDING_SECONDS = 0.5;

  /** Fewer failed client requests in one window are not reported, whatever their share. */
  public static final double FAILED_REQUESTS = 20;

  /** A clock offset is a warning from this size on. */
  public static final double CLOCK_OFFSET_SECONDS = 30;

  // Growth of the database and its volume.

  /** The share of the quota from which there is a warning. */
  public static final double QUOTA_RATIO = 0.80;

  /** A quota that is reached within this time is a warning. */
  public static final double FULL_SOON_SECONDS = 3600;

  /** The window in which a volume must keep filling. */
  public static final long TREND_NANOS = 180 * SECOND;

  /** Growth is steady if each third of a window has this share of the mean rate. */
  public static final double STEADY_SHARE = 0.4;

  /** Growth must take this share of the free space before it is extrapolated. */
  public static final double GROWTH_SHARE = 0.05;

  /** A compaction helps if it frees this share of the growth before it. */
  public static final double COMPACTED_SHARE = 0.1;

  /** The space in use varies by this much as pages are freed and reused. */
  public static final double FREE_PAGES_BYTES = 1_048_576;

  /** The share of the quota from which a database that is never compacted is a warning. */
  public static final double UNCOMPACTED_QUOTA_RATIO = 0.5;

  /** A new cluster has fewer old revisions than this before its first compaction. */
  public static final double UNCOMPACTED_REVISIONS = 1000;

  private Thresholds() {}
}
