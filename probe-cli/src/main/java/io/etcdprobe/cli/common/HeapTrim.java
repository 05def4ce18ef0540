package io.etcdprobe.cli.common;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the process as small as its live data. The serial collector lets the old generation grow to
 * its limit before it collects it, and the process never gives that memory back. A watch must have
 * room for a large cluster or thousands of members, but must not use that room for a small one. So
 * this class starts a collection as soon as some garbage may be there. Beside one cluster that
 * stops the process for some 25 ms every few minutes. This pause is noted like any other.
 */
public final class HeapTrim {

  /**
   * The old generation of the serial collector. Other collectors give memory back by themselves.
   */
  private static final String OLD = "Tenured Gen";

  private final long leastBytes;
  private final double share;
  private final @Nullable MemoryPoolMXBean old;

  /**
   * For many clusters: half as much garbage as live data. With a thousand members a collection
   * takes a quarter of a second, and so comes about once a minute.
   */
  public static HeapTrim ofMany() {
    return new HeapTrim(16L << 20, 0.5);
  }

  /**
   * Lets the old generation grow by the larger of two amounts between collections.
   *
   * @param leastBytes the one amount
   * @param share the other, as a part of what the last collection has left
   */
  public HeapTrim(long leastBytes, double share) {
    this.leastBytes = leastBytes;
    this.share = share;
    this.old =
        ManagementFactory.getMemoryPoolMXBeans().stream()
            .filter(pool -> pool.getName().equals(OLD))
            .findFirst()
            .orElse(null);
  }

  /** Collects if the old generation has grown enough since the last collection. */
  public void look() {
    if (old != null && worth(old.getUsage(), old.getCollectionUsage())) {
      System.gc();
    }
  }

  /**
   * @param afterLast what was in use after the last collection; zero before the first one, so that
   *     the first one removes what only the start needed
   */
  boolean worth(MemoryUsage now, @Nullable MemoryUsage afterLast) {
    return afterLast != null
        && now.getUsed() - afterLast.getUsed() > Math.max(leastBytes, share * afterLast.getUsed());
  }
}
