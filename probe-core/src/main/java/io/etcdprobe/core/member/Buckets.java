package io.etcdprobe.core.member;

import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A snapshot of a Prometheus histogram. The counts are cumulative, so each bucket counts all events
 * up to its upper bound.
 *
 * <p>Only the bucket of an event is known, not its exact value. That is enough to detect an event
 * above a bound, even if it is too rare to affect any quantile.
 */
public final class Buckets {

  private final double[] bounds;
  private final long[] cumulative;
  private final double sum;

  private Buckets(double[] bounds, long[] cumulative, double sum) {
    this.bounds = bounds;
    this.cumulative = cumulative;
    this.sum = sum;
  }

  /**
   * Creates a histogram from copies of the arrays.
   *
   * @param bounds the upper bounds in ascending order, ending with positive infinity
   * @param cumulative the number of events up to each bound
   * @param sum the sum of all events, in the unit of the bounds
   * @throws IllegalArgumentException if the arrays differ in length or the last bound is not
   *     infinity
   */
  public static Buckets of(double[] bounds, long[] cumulative, double sum) {
    if (bounds.length == 0
        || bounds.length != cumulative.length
        || bounds[bounds.length - 1] != Double.POSITIVE_INFINITY) {
      throw new IllegalArgumentException("a histogram must end with a +Inf bucket");
    }
    return new Buckets(bounds.clone(), cumulative.clone(), sum);
  }

  /**
   * Returns an equal histogram that reuses the unchanged parts of an earlier reading to save
   * memory. Most histograms of an idle member do not change.
   */
  Buckets sharing(Buckets earlier) {
    if (!Arrays.equals(bounds, earlier.bounds)) {
      return this;
    }
    return sum == earlier.sum && Arrays.equals(cumulative, earlier.cumulative)
        ? earlier
        : new Buckets(earlier.bounds, cumulative, sum);
  }

  /** Receives the event count of each bucket. */
  @FunctionalInterface
  public interface Reader {
    /**
     * Handles one bucket.
     *
     * @param bound the bucket's upper bound; infinity for the last bucket
     * @param events the number of events in the bucket, 1 or more
     */
    void take(double bound, long events);
  }

  /** Passes each non-empty bucket to the callback, starting with the lowest bound. */
  public void each(Reader reader) {
    for (int i = 0; i < bounds.length; i++) {
      if (inBucket(i) > 0) {
        reader.take(bounds[i], inBucket(i));
      }
    }
  }

  /** Returns the total number of events. */
  public long count() {
    return cumulative[cumulative.length - 1];
  }

  /** Returns the sum of all events, in the unit of the bounds. */
  public double sum() {
    return sum;
  }

  /** Returns the mean of all events, or 0 if there are none. */
  public double mean() {
    return count() == 0 ? 0 : sum / count();
  }

  /**
   * Returns the events that were added since the {@code earlier} histogram. If a count decreased or
   * the bounds changed, the process has restarted. In that case, returns all events of this
   * histogram.
   */
  public Buckets since(Buckets earlier) {
    if (!Arrays.equals(bounds, earlier.bounds)) {
      return this;
    }
    long[] counts = new long[cumulative.length];
    for (int i = 0; i < counts.length; i++) {
      counts[i] = cumulative[i] - earlier.cumulative[i];
      if (counts[i] < 0 || (i > 0 && counts[i] < counts[i - 1])) {
        return this;
      }
    }
    return new Buckets(bounds, counts, Math.max(0, sum - earlier.sum));
  }

  /**
   * Returns whether an event at or above the limit may have been added since the {@code earlier}
   * histogram (see {@link #since}). This method allocates no memory, because it is called every
   * second on several minutes of histograms. Most of them have no slow event.
   *
   * @param limit the threshold, in the same unit as the bucket bounds
   */
  public boolean slowSince(Buckets earlier, double limit) {
    if (!Arrays.equals(bounds, earlier.bounds)) {
      return true;
    }
    int faster = 0;
    while (bounds[faster] < limit) {
      faster++;
    }
    return above(faster) != earlier.above(faster) || count() < earlier.count();
  }

  /** Returns the number of events in this bucket and all slower ones. */
  private long above(int bucket) {
    return count() - (bucket == 0 ? 0 : cumulative[bucket - 1]);
  }

  /** Returns the sum of both histograms, which must have equal bounds. */
  public Buckets plus(Buckets other) {
    long[] counts = cumulative.clone();
    for (int i = 0; i < counts.length; i++) {
      counts[i] += other.cumulative[i];
    }
    return new Buckets(bounds, counts, sum + other.sum);
  }

  /**
   * Returns the number of events that certainly exceeded {@code limit}. If the limit lies inside a
   * bucket, that bucket is not counted.
   */
  public long surelyOver(double limit) {
    for (int i = 0; i < bounds.length; i++) {
      if (bounds[i] >= limit) {
        return count() - cumulative[i];
      }
    }
    return 0;
  }

  /**
   * Returns the first bucket bound that is at or above {@code limit}. The result may be infinity.
   */
  public double boundFrom(double limit) {
    return Arrays.stream(bounds).filter(bound -> bound >= limit).findFirst().orElseThrow();
  }

  /**
   * Returns the number of events that may have exceeded {@code limit}. If the limit lies inside a
   * bucket, that whole bucket is counted.
   */
  public long maybeOver(double limit) {
    long below = 0;
    for (int i = 0; i < bounds.length && bounds[i] <= limit; i++) {
      below = cumulative[i];
    }
    return count() - below;
  }

  /** Returns the lower bound of the slowest event's bucket, or 0 if there are no events. */
  public double slowestOver() {
    for (int i = bounds.length - 1; i >= 0; i--) {
      if (inBucket(i) > 0) {
        return lower(i);
      }
    }
    return 0;
  }

  /**
   * Returns an upper limit for the duration of the slowest event, or 0 if there are no events. The
   * limit is the smaller of two values: the upper bound of the event's bucket, and the sum of all
   * events.
   */
  public double slowestAtMost() {
    for (int i = bounds.length - 1; i >= 0; i--) {
      if (inBucket(i) > 0) {
        return Math.max(lower(i), Math.min(bounds[i], sum));
      }
    }
    return 0;
  }

  /**
   * Estimates the duration of the slowest event from the histogram's sum. First, it subtracts the
   * events in the faster buckets, and assumes that each lies in the middle of its bucket. Then it
   * divides the remainder by the number of events in the slowest bucket. The result stays within
   * the bounds of the slowest bucket.
   */
  public double slowestAbout() {
    return slowestAbout(Double.NaN);
  }

  /**
   * Estimates the duration of the slowest event by subtracting the faster events from the
   * histogram's sum. The caller passes the usual duration of the faster events. A guess would be
   * too imprecise, because small errors in thousands of fast events can add up to more than the
   * length of a stall.
   *
   * @param usual the usual mean duration of the faster events, in the same unit as the bucket
   *     bounds; NaN if unknown
   */
  public double slowestAbout(double usual) {
    int slowest = -1;
    for (int i = 0; i < bounds.length; i++) {
      slowest = inBucket(i) > 0 ? i : slowest;
    }
    if (slowest < 0) {
      return 0;
    }
    double least = 0;
    double most = 0;
    for (int i = 0; i < slowest; i++) {
      least += inBucket(i) * lower(i);
      most += inBucket(i) * bounds[i];
    }
    double others =
        Double.isNaN(usual)
            ? (least + most) / 2
            : Math.clamp((count() - inBucket(slowest)) * usual, least, most);
    double share = (sum - others) / inBucket(slowest);
    return Math.min(bounds[slowest], Math.max(lower(slowest), share));
  }

  /** Returns the number of events in each bucket, including empty ones, by upper bound. */
  public SortedMap<Double, Long> counts() {
    SortedMap<Double, Long> counts = new TreeMap<>();
    for (int i = 0; i < bounds.length; i++) {
      counts.put(bounds[i], inBucket(i));
    }
    return counts;
  }

  private long inBucket(int i) {
    return cumulative[i] - (i == 0 ? 0 : cumulative[i - 1]);
  }

  private double lower(int i) {
    return i == 0 ? 0 : bounds[i - 1];
  }

  /**
   * Returns the upper bound of the bucket that contains the quantile. Returns infinity for the last
   * bucket, and 0 if there are no events.
   *
   * @param quantile 0 to 1
   */
  public double quantileAtMost(double quantile) {
    if (count() == 0) {
      return 0;
    }
    double rank = Math.max(1, quantile * count());
    for (int i = 0; i < bounds.length; i++) {
      if (cumulative[i] >= rank) {
        return bounds[i];
      }
    }
    return Double.POSITIVE_INFINITY;
  }

  /** Returns the number of buckets. */
  public int size() {
    return cumulative.length;
  }
}
