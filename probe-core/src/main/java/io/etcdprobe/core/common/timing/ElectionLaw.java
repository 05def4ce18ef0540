package io.etcdprobe.core.common.timing;

import io.etcdprobe.core.common.quorum.Majority;
import java.util.Arrays;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * Models the probability that a leader loses its leadership when its Raft loop stalls.
 *
 * <p>The leader sends its messages just before the write that stalls. So its followers receive
 * nothing for about the length of the stall. Each follower ticks once per heartbeat interval, but
 * at its own moment within the interval (its phase).
 *
 * <p>Let E be the election timeout in ticks. A follower starts an election after a random number of
 * ticks, chosen uniformly from E to 2E-1 (raft.go, resetRandomizedElectionTimeout). With PreVote
 * and CheckQuorum (etcd's defaults since 3.5), another follower gives its vote in only two cases.
 * Either it has had no message from the leader for E ticks, or it has started an election itself
 * (raft.go, the lease in Step). A new leader needs votes from a quorum, and the stalled leader does
 * not vote.
 *
 * <p>The probability is averaged over many simulated elections. Each one uses a different
 * combination of phases and random timeouts. The combinations are fixed and evenly spread (a
 * low-discrepancy set), so results are reproducible. Network delay and the voters' own fdatasync
 * calls are ignored. They make a leader change slower, but not less likely.
 */
public final class ElectionLaw {

  /** The largest cluster size that the model supports. etcd advises against larger clusters. */
  public static final int MAX_MEMBERS = 7;

  private static final int POINTS = 20_000;

  /**
   * The simulated elections are divided into this many groups. In each election, every follower has
   * a random election timeout. The shortest of these timeouts decides the group.
   */
  private static final int GROUPS = 32;

  private static final int[] PRIMES = {2, 3, 5, 7, 11, 13, 17, 19, 23, 29, 31, 37};

  /**
   * The most recently used model. It is cached because a command needs the same model repeatedly.
   */
  private static volatile @Nullable ElectionLaw latest;

  private final int electionTicks;
  private final int members;

  /**
   * The duration of each simulated election in ticks (heartbeat intervals), in ascending order. A
   * duration starts at the old leader's last message and ends when a new leader is elected.
   */
  private final float[] elected;

  /**
   * Holds the group number of each simulated election in {@code elected} (see {@link #GROUPS}).
   * {@code groupSizes} holds the number of elections in each group.
   */
  private final byte[] groups;

  private final int[] groupSizes = new int[GROUPS];

  private ElectionLaw(int electionTicks, int members) {
    this.electionTicks = electionTicks;
    this.members = members;
    int followers = members - 1;
    int quorum = Majority.of(members);
    elected = new float[followers < quorum ? 0 : POINTS];
    groups = new byte[elected.length];
    double[] leaseEnd = new double[followers];
    double[] campaign = new double[followers];
    long[] points = new long[elected.length];
    for (int point = 1; point <= elected.length; point++) {
      int shortest = electionTicks;
      for (int i = 0; i < followers; i++) {
        double phase = halton(point, PRIMES[2 * i]);
        int wait = (int) (halton(point, PRIMES[2 * i + 1]) * electionTicks);
        leaseEnd[i] = electionTicks - phase;
        campaign[i] = leaseEnd[i] + wait;
        shortest = Math.min(shortest, wait);
      }
      float after = (float) elected(leaseEnd, campaign, quorum);
      long group = (long) shortest * Math.min(GROUPS, electionTicks) / electionTicks;
      // The bit patterns of positive floats sort in the same order as their values.
      points[point - 1] = (long) Float.floatToIntBits(after) << 32 | group;
    }
    Arrays.sort(points);
    for (int i = 0; i < points.length; i++) {
      elected[i] = Float.intBitsToFloat((int) (points[i] >>> 32));
      groups[i] = (byte) points[i];
      groupSizes[groups[i]]++;
    }
  }

  private static ElectionLaw of(ElectionTiming timing, int members) {
    if (members < 1 || members > MAX_MEMBERS) {
      throw new IllegalArgumentException(
          "the number of voting members must be 1 to 7, but is " + members);
    }
    ElectionLaw law = latest;
    if (law == null || law.electionTicks != timing.electionTicks() || law.members != members) {
      law = new ElectionLaw(timing.electionTicks(), members);
      latest = law;
    }
    return law;
  }

  /**
   * Returns the probability that a leader is replaced when its Raft loop stalls for the given time.
   *
   * @param stallNanos the duration of the stall, in nanoseconds
   * @param members the number of voting members, 1 to {@value #MAX_MEMBERS}. With one or two
   *     members, the leader cannot be replaced
   */
  public static double leadershipLossProbability(
      long stallNanos, ElectionTiming timing, int members) {
    ElectionLaw law = of(timing, members);
    if (law.elected.length == 0 || stallNanos < timing.leadershipAtRiskNanos()) {
      return 0;
    }
    if (stallNanos >= timing.leadershipLostNanos()) {
      return 1;
    }
    double ticks = (double) stallNanos / timing.heartbeatNanos();
    return (double) law.before(ticks) / law.elected.length;
  }

  /**
   * Returns how long the cluster is expected to commit no writes when the leader's Raft loop
   * stalls, in nanoseconds. The outage lasts until the stall ends or a new leader is elected.
   * Followers tick at different moments and choose random election timeouts, so the result is an
   * average over these cases. The time for sending the election messages is not included.
   *
   * @param stallNanos the duration of the stall, in nanoseconds
   * @param members the number of voting members, 1 to {@value #MAX_MEMBERS}
   */
  public static double outageNanos(long stallNanos, ElectionTiming timing, int members) {
    ElectionLaw law = of(timing, members);
    if (law.elected.length == 0 || stallNanos < timing.leadershipAtRiskNanos()) {
      return stallNanos;
    }
    double ticks = (double) stallNanos / timing.heartbeatNanos();
    int sooner = law.before(ticks);
    double sum = ticks * (law.elected.length - sooner);
    for (int i = 0; i < sooner; i++) {
      sum += law.elected[i];
    }
    return sum / law.elected.length * timing.heartbeatNanos();
  }

  /**
   * Returns the expected number of leader changes during a period in which stalls occur at random
   * times.
   *
   * <p>A follower picks its random timeout once per term, not once per stall (raft.go, reset). It
   * also picks a new timeout after a failed election, but that is rare and ignored here. If the
   * followers picked long timeouts, the leader survives many stalls. If they picked short timeouts,
   * the leader is soon replaced, and they pick again. So most of the time, the followers have long
   * timeouts. As a result, there are fewer leader changes than the probability for a single stall
   * suggests. The model is a Markov chain that starts with newly picked timeouts.
   *
   * @param stallNanos the stall durations in nanoseconds, in any order
   * @param times for each duration, how many such stalls occur during the period on average; 0 or
   *     more
   * @param members the number of voting members, 1 to {@value #MAX_MEMBERS}
   */
  public static double losses(
      long[] stallNanos, double[] times, ElectionTiming timing, int members) {
    return of(timing, members).losses(stallNanos, times, timing);
  }

  private double losses(long[] stallNanos, double[] times, ElectionTiming timing) {
    Integer[] order = new Integer[stallNanos.length];
    double longer = 0;
    for (int i = 0; i < order.length; i++) {
      order[i] = i;
      longer += times[i];
    }
    Arrays.sort(order, (a, b) -> Long.compare(stallNanos[a], stallNanos[b]));
    double[] rates = new double[GROUPS];
    int next = 0;
    for (int point = 0; point < elected.length; point++) {
      // Each point is one simulated election. A stall that is shorter than this election causes no
      // leader change, so remove such stalls from the count.
      while (next < order.length && ticks(stallNanos[order[next]], timing) < elected[point]) {
        longer -= times[order[next++]];
      }
      if (next == order.length) {
        break;
      }
      rates[groups[point]] += longer / groupSizes[groups[point]];
    }
    return ElectionTimeoutChain.losses(rates, draws());
  }

  private double[] draws() {
    double[] draws = new double[GROUPS];
    for (int group = 0; group < GROUPS; group++) {
      draws[group] = (double) groupSizes[group] / Math.max(1, elected.length);
    }
    return draws;
  }

  /**
   * Returns a function that computes {@link #losses(long[], double[], ElectionTiming, int)} for
   * fixed stall durations. The function's argument says how often each duration occurs. Use the
   * function when you have a few durations and want to try many different counts.
   *
   * @param stallNanos the stall durations in nanoseconds, in any order
   * @param members the number of voting members, 1 to {@value #MAX_MEMBERS}
   */
  public static ToDoubleFunction<double[]> lossesByTimes(
      long[] stallNanos, ElectionTiming timing, int members) {
    ElectionLaw law = of(timing, members);
    double[] draws = law.draws();
    double[][] lost = new double[stallNanos.length][];
    for (int i = 0; i < lost.length; i++) {
      lost[i] = law.lostByGroup(ticks(stallNanos[i], timing));
    }
    return times -> {
      double[] rates = new double[GROUPS];
      for (int i = 0; i < lost.length; i++) {
        for (int group = 0; group < GROUPS; group++) {
          rates[group] += times[i] * lost[i][group];
        }
      }
      return ElectionTimeoutChain.losses(rates, draws);
    };
  }

  /**
   * Returns the probability of a leader change within the given number of ticks. The array has one
   * value for each group of simulated elections (see {@link #GROUPS}).
   */
  private double[] lostByGroup(double ticks) {
    double[] lost = new double[GROUPS];
    for (int point = 0; point < elected.length && elected[point] <= ticks; point++) {
      lost[groups[point]] += 1.0 / groupSizes[groups[point]];
    }
    return lost;
  }

  private static double ticks(long nanos, ElectionTiming timing) {
    return nanos >= timing.leadershipLostNanos()
        ? Double.POSITIVE_INFINITY
        : nanos < timing.leadershipAtRiskNanos() ? 0 : (double) nanos / timing.heartbeatNanos();
  }

  /**
   * Returns the number of simulated elections in {@code elected} that complete within the given
   * number of ticks.
   */
  private int before(double ticks) {
    int low = 0;
    int high = elected.length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (elected[middle] <= ticks) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  private static double elected(double[] leaseEnd, double[] campaign, int quorum) {
    double first = Double.POSITIVE_INFINITY;
    for (double start : campaign) {
      // A follower votes only after its leader lease expires. That happens one election timeout
      // after the leader's last message. A candidate's own lease has also expired, and it votes for
      // itself. So the number of expired leases is the number of votes that this candidate can get,
      // including the votes of other candidates.
      if (start < first && ended(leaseEnd, start) >= quorum) {
        first = start;
      }
    }
    return first;
  }

  private static int ended(double[] leaseEnd, double at) {
    int ended = 0;
    for (double end : leaseEnd) {
      ended += end <= at ? 1 : 0;
    }
    return ended;
  }

  private static double halton(int index, int base) {
    double result = 0;
    double part = 1.0 / base;
    for (int i = index; i > 0; i /= base) {
      result += part * (i % base);
      part /= base;
    }
    return result;
  }
}
