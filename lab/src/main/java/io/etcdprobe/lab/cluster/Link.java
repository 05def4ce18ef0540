package io.etcdprobe.lab.cluster;

/**
 * Describes the delay and loss on a network link.
 *
 * @param delayNanos the minimum delay of each chunk of data, in nanoseconds
 * @param jitterNanos the maximum random delay that is added to {@code delayNanos}, in nanoseconds
 * @param loss the fraction of chunks, from 0 to 1, that are lost and must be retransmitted
 * @param held whether the link is blocked and delivers no data
 */
public record Link(long delayNanos, long jitterNanos, double loss, boolean held) {

  /** A link with no delay and no loss. */
  public static final Link CLEAN = new Link(0, 0, 0, false);

  /**
   * The minimum TCP retransmission timeout on Linux. The timeout doubles each time the same segment
   * is lost.
   */
  public static final long RETRANSMISSION_NANOS = 200_000_000L;

  private static final int MAX_RETRANSMISSIONS = 6;

  /** Returns a link that combines the delay and loss of this link and the other link. */
  public Link and(Link other) {
    return new Link(
        delayNanos + other.delayNanos,
        jitterNanos + other.jitterNanos,
        1 - (1 - loss) * (1 - other.loss),
        held || other.held);
  }

  /**
   * Returns a random delay in nanoseconds for one chunk of data sent over this link. The delay
   * includes jitter and retransmissions.
   *
   * @param random a source of random numbers from 0 (inclusive) to 1 (exclusive)
   */
  public long sampleDelayNanos(java.util.function.DoubleSupplier random) {
    long late = delayNanos;
    if (jitterNanos > 0) {
      late += (long) (random.getAsDouble() * jitterNanos);
    }
    long wait = RETRANSMISSION_NANOS;
    for (int i = 0; loss > 0 && i < MAX_RETRANSMISSIONS && random.getAsDouble() < loss; i++) {
      late += wait;
      wait *= 2;
    }
    return late;
  }
}
