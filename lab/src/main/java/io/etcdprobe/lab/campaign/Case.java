package io.etcdprobe.lab.campaign;

import io.etcdprobe.lab.cluster.Layout;
import io.etcdprobe.lab.fault.Fault;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.SplittableRandom;

/**
 * The plan of a case, drawn from a seed or listed in {@link Baseline}. Members are given by rank: 0
 * is the leader at the start, and the followers come after it in the order of their names.
 *
 * @param name the name of its files
 * @param seed the seed, or {@link #NO_SEED}
 * @param newer whether the members run the build of {@code --etcd-next}
 * @param putsPerSecond the load besides that of the recording client
 * @param actions what happens, in this order. Two faults overlap
 * @param seconds how long the faults last, or have lasted when the user asks during them
 * @param node the rank of the member on whose node the user asks, or {@link #OUTSIDE}
 * @param stop the rank of the member that the user asks to stop after {@code check}, or {@link
 *     #WATCH} if the user runs {@code watch} instead
 */
public record Case(
    String name,
    int seed,
    int size,
    boolean newer,
    Layout layout,
    boolean authentication,
    int putsPerSecond,
    List<Action> actions,
    int seconds,
    When when,
    int node,
    Source source,
    int stop) {

  public static final int OUTSIDE = -1;
  public static final int WATCH = -1;
  public static final int NO_SEED = 0;

  /** Lower seeds keep the plans with which their results were recorded. */
  private static final int FIRST_RECURRING_SEED = 9001;

  /** From this seed on, link faults affect real packets, and there are more kinds of them. */
  private static final int FIRST_ROUTED_SEED = 13001;

  /** Where the commands get their data. A seed always draws {@link #MEMBERS}. */
  public enum Source {
    /** The members, and no sidecar runs. */
    MEMBERS(""),
    /** The members, and the history of a sidecar on the node. */
    HISTORY(", with a sidecar"),
    /** Only the sidecar on the node, through {@code --sidecar URL}. */
    SIDECAR(", with --sidecar URL"),
    /** The members as pods, through the kubectl plugin. */
    PODS(", with kubectl");

    private final String text;

    Source(String text) {
      this.text = text;
    }
  }

  /** When the user asks. */
  public enum When {
    /** While the faults last, or just before the last planned operation begins. */
    DURING(0),
    SOON_AFTER(1),
    WELL_AFTER(12),
    /** To confirm a fix, with a {@code --since} that excludes the faults. */
    AFTER_THE_FIX(15),
    /** While one fault comes back for 2s of every 8s. It ends after {@code check}. */
    RECURRING(0);

    /** The time from the end of the last action to the question. */
    public final int seconds;

    When(int seconds) {
      this.seconds = seconds;
    }
  }

  /** A fault or a planned operation, and the rank of its member. */
  public record Action(Fault fault, int rank) {}

  /** Returns whether an administrator does this on purpose to a healthy cluster. */
  public static boolean planned(Fault fault) {
    return fault.instant();
  }

  /** Returns whether a fault is on the links between members. */
  public static boolean ofNetwork(Fault fault) {
    return fault instanceof Fault.LinkDelay
        || fault instanceof Fault.LinkLoss
        || fault instanceof Fault.LinkFull
        || fault instanceof Fault.LinkDown
        || fault instanceof Fault.Partition;
  }

  /** Returns whether link faults are injected by a router instead of proxies. */
  public boolean routed() {
    return seed >= FIRST_ROUTED_SEED;
  }

  /** Draws a case. The result depends only on the seed. */
  public static Case draw(int seed) {
    // Random's algorithm is specified, but its first values are similar for consecutive seeds.
    Random random = new Random(new SplittableRandom(seed).nextLong());
    int size = pick(random, 1, 2, 3, 3, 3, 3, 3, 3, 5, 5);
    Layout layout =
        pick(
            random,
            Layout.PLAIN,
            Layout.PLAIN,
            Layout.KUBEADM,
            Layout.KUBEADM,
            Layout.KUBEADM,
            Layout.K3S,
            Layout.IPV6,
            Layout.SEVERAL_CLIENT_URLS);
    boolean newer = random.nextBoolean() || layout.httpApart();
    boolean authentication = random.nextInt(5) == 0;
    int puts = pick(random, 0, 0, 10, 30);
    When when =
        pick(
            random,
            When.DURING,
            When.DURING,
            When.DURING,
            When.DURING,
            When.SOON_AFTER,
            When.SOON_AFTER,
            When.SOON_AFTER,
            When.WELL_AFTER,
            When.WELL_AFTER,
            When.AFTER_THE_FIX);
    List<Action> actions = actions(random, size);
    if (when == When.DURING && actions.size() == 2 && !planned(actions.getFirst().fault)) {
      // The fault still lasts when the user asks, so a planned operation must come before it.
      actions = actions.reversed();
    }
    int seconds = pick(random, 2, 3, 5, 8);
    // Users tend to log in to the node that has the trouble.
    int affected = actions.isEmpty() ? 0 : actions.getLast().rank;
    int node = pick(random, OUTSIDE, affected, random.nextInt(size));
    int stop = random.nextInt(4) == 0 ? WATCH : random.nextInt(size);
    if (seed >= FIRST_RECURRING_SEED
        && actions.size() == 1
        && !planned(actions.getFirst().fault)
        && random.nextBoolean()) {
      when = When.RECURRING;
    }
    if (seed >= FIRST_ROUTED_SEED && actions.stream().anyMatch(each -> ofNetwork(each.fault))) {
      layout = Layout.KUBEADM;
      actions =
          actions.stream()
              .map(
                  each -> ofNetwork(each.fault) ? new Action(routedFault(random), each.rank) : each)
              .toList();
    }
    return new Case(
        "seed-" + seed,
        seed,
        size,
        newer,
        layout,
        authentication,
        puts,
        List.copyOf(actions),
        seconds,
        actions.isEmpty() ? When.DURING : when,
        node,
        Source.MEMBERS,
        stop);
  }

  private static List<Action> actions(Random random, int size) {
    int count = Math.min(size, pick(random, 0, 1, 1, 1, 1, 2, 2, 2));
    List<Action> actions = new ArrayList<>();
    while (actions.size() < count) {
      Fault fault = random.nextInt(4) == 0 ? operation(random) : fault(random);
      int rank = random.nextInt(3) == 0 ? 0 : random.nextInt(size);
      boolean taken =
          actions.stream()
              .anyMatch(other -> other.rank == rank && !planned(other.fault) && !planned(fault));
      if (!taken && size >= membersNeeded(fault)) {
        actions.add(new Action(fault, rank));
      }
    }
    return actions;
  }

  private static Fault fault(Random random) {
    return pick(
        random,
        new Fault.DiskIops(pick(random, 5, 20, 60, 200)),
        new Fault.DiskNeighbour(pick(random, 50, 150)),
        new Fault.DiskHang(),
        new Fault.Freeze(),
        new Fault.FillDisk(pick(random, 0, 20_000)),
        new Fault.Pause(),
        new Fault.Kill(),
        new Fault.Kill(),
        new Fault.CpuQuota(pick(random, 1, 3, 10), pick(random, 0, 4)),
        new Fault.LinkDelay(pick(random, 10, 100, 300, 1500), pick(random, 0, 20)),
        new Fault.LinkLoss(pick(random, 2, 10, 30)),
        new Fault.Partition());
  }

  private static Fault routedFault(Random random) {
    return pick(
        random,
        new Fault.LinkDelay(pick(random, 5, 50, 150, 500), pick(random, 0, 20)),
        new Fault.LinkLoss(pick(random, 1, 10, 20, 40)),
        new Fault.LinkFull(20),
        new Fault.LinkDown(),
        new Fault.Partition());
  }

  private static Fault operation(Random random) {
    return pick(
        random,
        new Fault.Restart(),
        new Fault.Restart(),
        new Fault.MoveLeader(),
        new Fault.Defragment(),
        new Fault.Compact(),
        new Fault.Replace());
  }

  private static int membersNeeded(Fault fault) {
    return fault instanceof Fault.Replace
        ? 3
        : fault instanceof Fault.MoveLeader || ofNetwork(fault) ? 2 : 1;
  }

  /** Returns one of the choices. */
  @SafeVarargs
  public static <T> T pick(Random random, T... choices) {
    return choices[random.nextInt(choices.length)];
  }

  /** Describes the cluster and the question in one line. */
  public String text() {
    return "%d members, %s, %s%s, %d puts/s, %s"
            .formatted(
                size,
                newer ? "newer etcd" : "older etcd",
                layout,
                authentication ? ", authentication" : "",
                putsPerSecond,
                when)
            .toLowerCase(Locale.ROOT)
            .replace('_', ' ')
        + source.text;
  }
}
