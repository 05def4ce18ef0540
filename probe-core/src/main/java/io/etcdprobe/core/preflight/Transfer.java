package io.etcdprobe.core.preflight;

/**
 * The result of a data transfer over one TCP connection.
 *
 * @param bytes number of bytes that arrived
 * @param nanos duration of the transfer; 0 if it did not start
 * @param complete whether all requested bytes arrived in time
 * @param intact whether the data arrived without corruption
 */
public record Transfer(long bytes, long nanos, boolean complete, boolean intact) {

  /** A transfer in which nothing was sent. */
  public static final Transfer NONE = new Transfer(0, 0, false, true);

  /** A transfer that the user chose to skip. */
  public static final Transfer SKIPPED = new Transfer(0, 0, true, true);

  /** Returns the throughput in bytes per second, or 0 if nothing arrived. */
  public double bytesPerSecond() {
    return nanos == 0 ? 0 : bytes * 1e9 / nanos;
  }
}
