package io.etcdprobe.core.attribution.host;

/**
 * Resource usage, either for an interval or as a running total.
 *
 * @param writtenBytes bytes written to the disks that hold etcd's data
 * @param readBytes bytes read from those disks
 * @param processorNanos CPU time, in nanoseconds
 * @param memoryBytes memory growth in bytes, negative if memory use shrank
 */
public record Amounts(long writtenBytes, long readBytes, long processorNanos, long memoryBytes) {

  /** Zero usage of every resource. */
  public static final Amounts NONE = new Amounts(0, 0, 0, 0);

  /** Returns the sum of these amounts and the other amounts. */
  public Amounts plus(Amounts other) {
    return new Amounts(
        writtenBytes + other.writtenBytes,
        readBytes + other.readBytes,
        processorNanos + other.processorNanos,
        memoryBytes + other.memoryBytes);
  }

  /** Returns these amounts with the opposite sign, for subtraction. */
  public Amounts negated() {
    return new Amounts(-writtenBytes, -readBytes, -processorNanos, -memoryBytes);
  }

  /**
   * Returns the increase since the {@code earlier} amounts. If a disk or CPU counter decreased, it
   * must have been reset, so its increase is zero.
   */
  public Amounts since(Amounts earlier) {
    return new Amounts(
        Math.max(0, writtenBytes - earlier.writtenBytes),
        Math.max(0, readBytes - earlier.readBytes),
        Math.max(0, processorNanos - earlier.processorNanos),
        memoryBytes - earlier.memoryBytes);
  }

  /** Returns the amount of one resource, in bytes or in nanoseconds of CPU time. */
  double of(Resource resource) {
    return switch (resource) {
      case DISK -> (double) writtenBytes + readBytes;
      case CPU -> processorNanos;
      case MEMORY -> memoryBytes;
    };
  }
}
