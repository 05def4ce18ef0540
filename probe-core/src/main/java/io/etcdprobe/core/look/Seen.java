package io.etcdprobe.core.look;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of a {@link Look}.
 *
 * @param largest what uses the most, in descending order
 * @param total what all of them use together
 * @param growing the directory that grows, with its growth per second; null if none was seen
 * @param deleted the process that keeps the most bytes of deleted files open; null if none does
 * @param extent how much could be read in time
 */
public record Seen(
    List<Share> largest,
    double total,
    @Nullable Share growing,
    @Nullable Share deleted,
    Extent extent) {

  /** The result of a read that hangs. */
  public static final Seen TIMED_OUT = new Seen(List.of(), 0, null, null, Extent.NOTHING);

  private static final int KEPT = 3;

  /** How much could be read in time. */
  public enum Extent {
    /** Everything was read. */
    ALL,
    /** There was too much, or some of it was not readable. */
    PART,
    /** A read did not return. */
    NOTHING
  }

  /** Copies the list. */
  public Seen {
    largest = List.copyOf(largest);
  }

  /** Returns the largest of all shares. */
  public static Seen of(Stream<Share> shares) {
    List<Share> all = shares.sorted(Comparator.comparingDouble(Share::amount).reversed()).toList();
    return new Seen(
        all.stream().limit(KEPT).toList(),
        all.stream().mapToDouble(Share::amount).sum(),
        null,
        null,
        Extent.ALL);
  }
}
