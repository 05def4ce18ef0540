package io.etcdprobe.core.common.timing;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A cluster's heartbeat interval ({@code --heartbeat-interval}) and election timeout ({@code
 * --election-timeout}), which determine how dangerous a stall is.
 *
 * <p>Like etcd, this type rejects an election timeout under five heartbeat intervals or over 50s
 * (embed/config.go, Validate). A tick is one heartbeat interval. With an election timeout of E
 * ticks, a follower waits a random time of E to 2E-1 ticks (raft.go,
 * resetRandomizedElectionTimeout). The first tick can come right after the leader's last message.
 * So an election is possible after E-1 heartbeat intervals, and certain after 2E-1.
 *
 * @param heartbeat the heartbeat interval in whole milliseconds, at least 1ms
 * @param election the election timeout, from five heartbeat intervals to 50s
 */
public record ElectionTiming(Duration heartbeat, Duration election) {

  /** etcd's upper limit of the election timeout (embed/config.go, maxElectionMs). */
  public static final Duration MAX_ELECTION = Duration.ofSeconds(50);

  /** etcd's defaults: a heartbeat interval of 100ms and an election timeout of 1s. */
  public static final ElectionTiming DEFAULT =
      new ElectionTiming(Duration.ofMillis(100), Duration.ofMillis(1000));

  /**
   * Validates the timing.
   *
   * @throws IllegalArgumentException with a message for the user, if etcd would reject these values
   */
  public ElectionTiming {
    if (heartbeat.compareTo(Duration.ofMillis(1)) < 0 || heartbeat.toNanosPart() % 1_000_000 != 0) {
      throw new IllegalArgumentException(
          "heartbeat interval " + text(heartbeat) + " must be whole milliseconds, 1ms or more");
    }
    if (election.compareTo(MAX_ELECTION) > 0) {
      throw new IllegalArgumentException(
          "election timeout "
              + text(election)
              + " is over 50s, which etcd rejects. Use a shorter one");
    }
    if (election.compareTo(heartbeat.multipliedBy(5)) < 0) {
      throw new IllegalArgumentException(
          "election timeout "
              + text(election)
              + " is under five heartbeats of "
              + text(heartbeat)
              + ", which etcd rejects. Use at least "
              + text(heartbeat.multipliedBy(5)));
    }
  }

  /**
   * Returns a copy with the given values replaced.
   *
   * @param otherHeartbeat the new heartbeat interval, or null to keep the current one
   * @param otherElection the new election timeout, or null to keep the current one
   * @throws IllegalArgumentException with a message for the user, if etcd would reject the
   *     resulting values
   */
  public ElectionTiming with(@Nullable Duration otherHeartbeat, @Nullable Duration otherElection) {
    return new ElectionTiming(
        otherHeartbeat == null ? heartbeat : otherHeartbeat,
        otherElection == null ? election : otherElection);
  }

  /** Returns the flags of etcd that set this timing. */
  public List<String> flags() {
    return List.of(
        "--heartbeat-interval=" + heartbeat.toMillis(),
        "--election-timeout=" + election.toMillis());
  }

  /** Returns the heartbeat interval in nanoseconds. */
  public long heartbeatNanos() {
    return heartbeat.toNanos();
  }

  /**
   * Returns the election timeout in ticks (at least 5). Like etcd, it rounds down to whole
   * heartbeat intervals.
   */
  public int electionTicks() {
    return (int) (election.toMillis() / heartbeat.toMillis());
  }

  /**
   * Returns two heartbeat intervals, in nanoseconds. A longer stall always makes a heartbeat late
   * (server/etcdserver/raft.go, TimeoutDetector).
   */
  public long lateHeartbeatNanos() {
    return 2 * heartbeatNanos();
  }

  /**
   * Returns the shortest leader stall that can trigger an election, in nanoseconds. This is the
   * election timeout minus one heartbeat interval.
   */
  public long leadershipAtRiskNanos() {
    return (electionTicks() - 1) * heartbeatNanos();
  }

  /**
   * Returns the shortest leader stall that always triggers an election, in nanoseconds. This is
   * twice the election timeout minus one heartbeat interval.
   */
  public long leadershipLostNanos() {
    return (2L * electionTicks() - 1) * heartbeatNanos();
  }

  private static String text(Duration duration) {
    return duration.toNanosPart() % 1_000_000 == 0
        ? duration.toMillis() + "ms"
        : duration.toNanos() + "ns";
  }
}
