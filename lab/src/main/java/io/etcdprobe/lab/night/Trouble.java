package io.etcdprobe.lab.night;

import static io.etcdprobe.lab.campaign.Case.pick;

import io.etcdprobe.lab.fault.Fault;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * One event of a night: faults that belong together, or planned work.
 *
 * @param at the start, in seconds since the night began
 */
public record Trouble(Kind kind, int at, List<Action> actions) {

  /** The kinds of trouble. A night has one of each. */
  public enum Kind {
    RECURRING_STALLS,
    WORSENING_CPU,
    MEMORY,
    WORSENING_LINK,
    OVERLAP,
    WORSENING_DISK,
    LOST_QUORUM,
    ROLLING_RESTART,
    REBOOT,
    SNAPSHOT;

    /** Returns whether this is planned work. */
    public boolean planned() {
      return this == ROLLING_RESTART || this == REBOOT || this == SNAPSHOT;
    }

    /** Returns the name for options and reports, such as {@code lost-quorum}. */
    public String key() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /**
   * What happens to one member.
   *
   * @param rank 0 for the member that leads when the trouble begins, and 1 or 2 for a follower
   * @param after the start, in seconds since the trouble began
   * @param stageSeconds the length of each stage
   * @param stages faults that follow each other without a break
   */
  public record Action(int rank, int after, int stageSeconds, List<Fault> stages) {

    Action(int rank, int after, int stageSeconds, Fault... stages) {
      this(rank, after, stageSeconds, List.of(stages));
    }

    int end() {
      return after + stageSeconds * stages.size();
    }
  }

  /** Returns the planned end, in seconds since the night began. */
  public int end() {
    return at + actions.stream().mapToInt(Action::end).max().orElseThrow();
  }

  static Trouble draw(Kind kind, int at, Random random) {
    int rank = random.nextInt(3);
    int other = (rank + random.nextInt(1, 3)) % 3;
    List<Action> actions =
        switch (kind) {
          case RECURRING_STALLS -> stalls(rank, random);
          case WORSENING_CPU ->
              List.of(
                  worsening(
                      rank,
                      20,
                      percent -> new Fault.CpuQuota(percent, 1),
                      15,
                      6,
                      3,
                      pick(random, 1, 2)));
          case MEMORY ->
              List.of(new Action(rank, 0, 60, new Fault.MemoryLimit(pick(random, 100, 120))));
          case WORSENING_LINK -> link(rank, random);
          case OVERLAP ->
              List.of(
                  new Action(rank, 0, 70, new Fault.DiskIops(pick(random, 8, 15))),
                  new Action(
                      other,
                      25,
                      50,
                      pick(
                          random,
                          new Fault.Partition(),
                          new Fault.LinkDelay(300, 20),
                          new Fault.Kill())));
          // A follower, so that no election gives the disk away.
          case WORSENING_DISK ->
              List.of(
                  worsening(
                      random.nextInt(1, 3),
                      30,
                      Fault.DiskIops::new,
                      300,
                      220,
                      160,
                      120,
                      90,
                      65,
                      48,
                      35,
                      25,
                      18,
                      12,
                      8,
                      6,
                      4));
          case LOST_QUORUM -> {
            Fault down = pick(random, new Fault.Stop(), new Fault.Kill());
            int seconds = random.nextInt(50, 70);
            yield List.of(
                new Action(rank, 0, seconds + 5, down), new Action(other, 5, seconds, down));
          }
          case ROLLING_RESTART ->
              IntStream.range(0, 3)
                  .mapToObj(i -> new Action((rank + i) % 3, 20 * i, 0, new Fault.Restart()))
                  .toList();
          case REBOOT -> List.of(new Action(rank, 0, random.nextInt(40, 55), new Fault.Stop()));
          case SNAPSHOT -> List.of(new Action(rank, 0, 0, new Fault.SaveSnapshot()));
        };
    return new Trouble(kind, at, actions);
  }

  private static List<Action> link(int rank, Random random) {
    return switch (random.nextInt(4)) {
      case 0 -> List.of(worsening(rank, 20, Fault.LinkLoss::new, 2, 10, 20, 30));
      case 1 ->
          IntStream.range(0, 6)
              .mapToObj(i -> new Action(rank, 15 * i, 5, new Fault.LinkDown()))
              .toList();
      case 2 -> List.of(new Action(rank, 0, 80, new Fault.LinkFull(20)));
      default ->
          List.of(
              worsening(rank, 20, millis -> new Fault.LinkDelay(millis, 20), 30, 150, 400, 700));
    };
  }

  private static List<Action> stalls(int rank, Random random) {
    Fault stall = pick(random, new Fault.DiskHang(), new Fault.Freeze(), new Fault.Pause());
    int every = random.nextInt(18, 30);
    return IntStream.range(0, 4)
        .mapToObj(i -> new Action(rank, i * every, random.nextInt(3, 7), stall))
        .toList();
  }

  private static Action worsening(
      int rank, int stageSeconds, IntFunction<Fault> fault, int... strengths) {
    return new Action(rank, 0, stageSeconds, Arrays.stream(strengths).mapToObj(fault).toList());
  }
}
