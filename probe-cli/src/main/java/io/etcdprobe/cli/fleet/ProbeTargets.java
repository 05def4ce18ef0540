package io.etcdprobe.cli.fleet;

import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.core.watch.fleet.ClusterState;
import io.etcdprobe.core.watch.heatmap.Heatmap;
import io.etcdprobe.core.watch.history.ClusterHistory;
import io.etcdprobe.export.server.TargetJudge;
import io.etcdprobe.watch.live.fleet.ClusterPlan;
import io.etcdprobe.watch.live.fleet.Fleet;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The clusters that scrapers name. A judgement needs a while of watching, so a target is watched
 * from the first scrape on, and until nobody has asked for it for some minutes. Any thread may use
 * it.
 */
public final class ProbeTargets implements TargetJudge, AutoCloseable {

  private static final int MOST = 2000;

  /**
   * What a watched member takes of the heap: a thousand have some 150 MB of live data. All members
   * of all targets get at most a third of the heap.
   */
  private static final long MEMBER_BYTES = 150_000;

  private static final long FORGOTTEN_NANOS = Duration.ofMinutes(5).toNanos();

  private final Duration round;
  private final Consumer<ClusterState> judged;
  private final int mostMembers;
  private final Map<String, Asked> asked = new HashMap<>();
  private List<ProbeModule> modules = List.of();
  private @Nullable Fleet fleet;

  /**
   * A target that is watched.
   *
   * @param at when somebody asked for it last, a nanoTime tick
   * @param members that it names
   */
  private record Asked(long at, int members) {}

  /**
   * @param round between two rounds of questions to a target
   * @param judged receives each target after each judgement; it must not wait
   */
  public ProbeTargets(Duration round, Consumer<ClusterState> judged) {
    this(round, judged, (int) (Runtime.getRuntime().maxMemory() / 3 / MEMBER_BYTES));
  }

  /**
   * @param mostMembers of all targets together
   */
  ProbeTargets(Duration round, Consumer<ClusterState> judged, int mostMembers) {
    this.round = round;
    this.judged = judged;
    this.mostMembers = mostMembers;
  }

  /** Takes the modules that are configured now. */
  public synchronized void use(List<ProbeModule> now) {
    modules = now;
  }

  @Override
  public ClusterState judge(String target, String module, Duration patience)
      throws RefusedException, InterruptedException {
    String name = module + " " + target;
    long end = System.nanoTime() + patience.toNanos();
    synchronized (this) {
      ClusterPlan plan = plan(target, module, name);
      forget();
      int members = plan.endpoints().size();
      if (!asked.containsKey(name)) {
        checkRoomFor(members);
      }
      Fleet watching = fleet == null ? Fleet.start(round, this::judged) : fleet;
      fleet = watching;
      asked.put(name, new Asked(System.nanoTime(), members));
      watching.add(plan);
      while (true) {
        ClusterState state = watching.cluster(name);
        long left = (end - System.nanoTime()) / 1_000_000;
        if (state != null && (state.report() != null || !state.trouble().isEmpty() || left <= 0)) {
          return state;
        }
        wait(Math.max(1, left));
      }
    }
  }

  private void checkRoomFor(int members) throws RefusedException {
    int watched = asked.values().stream().mapToInt(Asked::members).sum();
    if (asked.size() >= MOST || watched + members > mostMembers) {
      throw new FullException(
          ("already watching %d targets with %d members, and the limit is %d targets with %d"
                  + " members. Spread them over more probes.")
              .formatted(asked.size(), watched, MOST, mostMembers));
    }
  }

  private ClusterPlan plan(String target, String module, String name) throws RefusedException {
    try {
      return module(module).planFor(target, name);
    } catch (UsageException refused) {
      throw new RefusedException(String.valueOf(refused.getMessage()));
    }
  }

  private ProbeModule module(String name) throws RefusedException {
    for (ProbeModule module : modules) {
      if (module.name().equals(name)) {
        return module;
      }
    }
    throw new RefusedException(
        (name.isEmpty()
                ? "the module parameter is missing. "
                : "module " + name + " is not configured. ")
            + (modules.isEmpty()
                ? "The fleet file has no modules."
                : "Available modules: "
                    + modules.stream().map(ProbeModule::name).collect(Collectors.joining(", "))));
  }

  /** Ends the watch of targets that nobody has asked for lately. Call it now and then. */
  public synchronized void forget() {
    Fleet watching = fleet;
    if (watching == null) {
      return;
    }
    long now = System.nanoTime();
    asked
        .entrySet()
        .removeIf(target -> {
          boolean forgotten = now - target.getValue().at() > FORGOTTEN_NANOS;
          if (forgotten) {
            watching.remove(target.getKey());
          }
          return forgotten;
        });
  }

  /** The targets that are watched now. Each is called by its module and its address. */
  public synchronized List<ClusterState> clusters() {
    return fleet == null ? List.of() : fleet.report().clusters();
  }

  /** The fdatasyncs of a target's members in the last day; null if it is not watched. */
  public synchronized @Nullable Heatmap heatmap(String name) {
    return fleet == null ? null : fleet.heatmap(name);
  }

  /** Returns a target's recent latencies and statuses, or null if it is not watched. */
  public synchronized @Nullable ClusterHistory history(String name) {
    return fleet == null ? null : fleet.history(name);
  }

  private void judged(ClusterState target) {
    synchronized (this) {
      notifyAll();
    }
    judged.accept(target);
  }

  @Override
  public void close() {
    Fleet watching;
    synchronized (this) {
      watching = fleet;
      fleet = null;
    }
    if (watching != null) {
      watching.close();
    }
  }
}
