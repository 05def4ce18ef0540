package io.etcdprobe.core.attribution.host;

/**
 * What was used in some time, or since some time.
 *
 * @param writtenBytes written to the disks under etcd's data
 * @param readBytes read from them
 * @param processorNanos time on a processor
 * @param memoryBytes growth of memory; negative if it shrank
 */
public record Amounts(long writtenBytes, long readBytes, long processorNanos, long memoryBytes) {

  /** Nothing. */
  public static final Amounts NONE = new Amounts(0, 0, 0, 0);

  /** Both together. */
  public Amounts plus(Amounts other) {
    return new Amounts(
        writtenBytes + other.writtenBytes,
        readBytes + other.readBytes,
        processorNanos + other.processorNanos,
        memoryBytes + other.memoryBytes);
  }

  /** The same to be taken off. */
  public Amounts negated() {
    return new Amounts(-writtenBytes, -readBytes, -processorNanos, -memoryBytes);
  }

  /** What came after an earlier total. A total that fell began anew. */
  public Amounts since(Amounts earlier) {
    return new Amounts(
        Math.max(0, writtenBytes - earlier.writtenBytes),
        Math.max(0, readBytes - earlier.readBytes),
        Math.max(0, processorNanos - earlier.processorNanos),
        memoryBytes - earlier.memoryBytes);
  }

  /** The amount of one resource: bytes, or nanoseconds of processor time. */
  double of(Resource resource) {
    return switch (resource) {
      case DISK -> (double) writtenBytes + readBytes;
      case PROCESSOR -> processorNanos;
      case MEMORY -> memoryBytes;
    };
  }
}
