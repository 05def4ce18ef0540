package io.etcdprobe.lab.bench.verdict;

import java.util.SplittableRandom;

/**
 * Simulates a disk with random latencies. The parameters of the latency distribution, such as the
 * median, are also random. This class is not thread-safe.
 *
 * <p>The median latency is between 0.2ms and 40ms. With this range, about a third of the disks are
 * close to a limit of the {@code disk} command.
 */
final class SyntheticDisk {

  private static final double SECOND = 1e9;
  private static final double MILLI = 1e6;

  /**
   * The number of fdatasync calls that use up a disk's burst credits (its allowance of fast
   * writes). etcd makes this many calls in 20s. Each second has 150 WAL appends and 9 commits, and
   * each commit makes two calls.
   */
  private static final long CREDIT = 20 * (150 + 2 * 9);

  /** The latency pattern of a simulated disk. */
  enum Kind {
    /**
     * Most latencies follow a log-normal distribution. A few are much longer, and follow a Pareto
     * distribution.
     */
    TAIL("log-normal with a heavy tail", false),
    /** Latency increases by up to 50% during the first minute. */
    DRIFT("slower and slower", false),
    /**
     * The disk has burst credits, like a cloud volume. Under etcd's write load, they last for 20s.
     * After that, the disk is several times slower.
     */
    CREDIT("credit that ends after 20 s", false),
    /** At regular intervals, all writes stall for several milliseconds. */
    PERIODIC("periodic stalls", false),
    /**
     * Latencies form two groups, fast and slow, and each group is log-normal. A write tends to be
     * in the same group as the previous write.
     */
    TWO_HUMPS("two humps", false),
    /** The number of writes per second is capped. */
    CAP("cap on writes", true),
    /**
     * The number of writes per second is limited. The disk saves up unused capacity as credits,
     * which let it exceed the limit for a while.
     */
    REFILL("cap with a credit that fills again", true),
    /** The first write after an idle period must wait for the device to wake up. */
    SLEEP("sleeps between writes", false),
    /** Some database commits are slow, but WAL writes are not. */
    DATABASE("only some commits are slow", false),
    /** After 20s, the disk becomes several times slower, regardless of how much was written. */
    LATER("slow from the 20th second on", false);

    private final String text;
    private final boolean capped;

    Kind(String text, boolean capped) {
      this.text = text;
      this.capped = capped;
    }

    String text() {
      return text;
    }

    /**
     * Returns whether the number of writes per second is limited. With such a limit, it takes more
     * than a minute until the disk's latency stops changing.
     */
    boolean capped() {
      return capped;
    }
  }

  private final Kind kind;
  private final double median;
  private final double sigma;
  private final double tailShare;
  private final double tailScale;
  private final double tailShape;
  private final double factor;
  private final double period;
  private final double stall;
  private final double second;
  private final double toSecond;
  private final double toFirst;
  private final double perSecond;
  private final double largestCredit;
  private final double idle;
  private final double slowCommits;
  private final SplittableRandom random;
  private boolean onSecond;
  private long calls;
  private double credit;
  private double creditAt;
  private double lastEnd;
  private double waited;

  /**
   * Creates a disk of the given kind.
   *
   * @param distributionSeed the seed for the distribution's parameters. The same seed gives the
   *     same distribution.
   * @param run the seed for the individual latencies of one run
   */
  SyntheticDisk(Kind kind, long distributionSeed, long run) {
    SplittableRandom drawn = new SplittableRandom(distributionSeed);
    this.kind = kind;
    this.median = MILLI * logUniform(drawn, 0.2, 40);
    this.sigma = drawn.nextDouble(0.1, 0.7);
    this.tailShare = logUniform(drawn, 1e-4, 5e-2);
    this.tailScale = logUniform(drawn, 2, 20);
    this.tailShape = drawn.nextDouble(1.2, 3);
    this.factor =
        kind == Kind.CREDIT || kind == Kind.LATER
            ? drawn.nextDouble(3, 20)
            : drawn.nextDouble(1, 1.5);
    this.period = SECOND * logUniform(drawn, 0.5, 10);
    this.stall = MILLI * logUniform(drawn, 5, 90);
    this.second = logUniform(drawn, 2, 30);
    double share = logUniform(drawn, 2e-3, 0.3);
    this.toFirst = 1 / logUniform(drawn, 1, 50);
    this.toSecond = toFirst * share / (1 - share);
    this.perSecond = logUniform(drawn, 50, 5_000);
    this.largestCredit = kind == Kind.REFILL ? logUniform(drawn, 500, 20_000) : 0.1 * perSecond;
    this.idle = MILLI * logUniform(drawn, 2, 300);
    this.slowCommits = share;
    this.credit = largestCredit;
    this.random = new SplittableRandom(run);
  }

  private static double logUniform(SplittableRandom random, double low, double high) {
    return low * Math.exp(random.nextDouble() * Math.log(high / low));
  }

  /**
   * Returns the latency of the next fdatasync in nanoseconds.
   *
   * @param nanos the time since the run started
   */
  long fsyncNanos(double nanos) {
    double body = median * Math.exp(sigma * random.nextGaussian());
    calls++;
    waited = 0;
    double took =
        switch (kind) {
          case TAIL ->
              random.nextDouble() < tailShare
                  ? median * tailScale * Math.pow(1 - random.nextDouble(), -1 / tailShape)
                  : body;
          case DRIFT -> body * (1 + (factor - 1) * Math.min(1, nanos / (60 * SECOND)));
          case CREDIT -> calls <= CREDIT ? body : body * factor;
          case LATER -> nanos < 20 * SECOND ? body : body * factor;
          case PERIODIC -> Math.max(body, stall - nanos % period);
          case TWO_HUMPS -> body * (hump() ? second : 1);
          case CAP, REFILL -> body + waits(forCredit(nanos));
          case SLEEP -> body + waits(nanos - lastEnd > idle ? stall : 0);
          case DATABASE -> body;
        };
    lastEnd = Math.max(lastEnd, nanos + took);
    return (long) Math.min(took, 3_600 * SECOND);
  }

  /**
   * Returns the latency of the next database commit in nanoseconds. A commit makes two fdatasync
   * calls.
   *
   * @param nanos the time since the run started
   */
  long commitNanos(double nanos) {
    double slow = kind == Kind.DATABASE && random.nextDouble() < slowCommits ? stall : 0;
    long first = fsyncNanos(nanos);
    return first + fsyncNanos(nanos + first) + (long) slow;
  }

  private double waits(double nanos) {
    waited = nanos;
    return nanos;
  }

  /**
   * Returns the time in nanoseconds that the last fdatasync spent waiting. It waits when the disk's
   * write rate limit is reached, or when the device must wake up.
   */
  double waitedNanos() {
    return waited;
  }

  /** Returns the maximum sustained writes per second, or infinity if the disk has no cap. */
  double cap() {
    return kind.capped() ? perSecond : Double.POSITIVE_INFINITY;
  }

  private double forCredit(double nanos) {
    credit = Math.min(largestCredit, credit + (nanos - creditAt) / SECOND * perSecond) - 1;
    creditAt = nanos;
    return credit >= 0 ? 0 : -credit / perSecond * SECOND;
  }

  private boolean hump() {
    double change = onSecond ? toFirst : toSecond;
    if (random.nextDouble() < change) {
      onSecond = !onSecond;
    }
    return onSecond;
  }
}
