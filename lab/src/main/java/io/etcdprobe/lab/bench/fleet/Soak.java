package io.etcdprobe.lab.bench.fleet;

import io.etcdprobe.lab.bench.fleet.ReplayedMembers.Address;
import io.etcdprobe.lab.bench.parts.ProcessUsage;
import io.etcdprobe.lab.report.Table;
import java.io.IOException;
import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * Runs a soak test to check that the resource usage of etcd-probe does not grow over time. For
 * hours, members hang, exit, recover and are replaced. Clusters are also removed from the list of
 * watched clusters and added again.
 */
final class Soak {

  private static final int TROUBLE_SECONDS = 45;
  private static final int ROWS = 12;

  /** Rewrites the list of clusters that etcd-probe watches. */
  @FunctionalInterface
  interface Roster {
    /**
     * Rewrites the list of clusters that etcd-probe watches.
     *
     * @param absent the clusters to omit
     */
    void write(BitSet absent) throws IOException;
  }

  private final ReplayedMembers members;
  private final int clusters;
  private final Roster roster;
  private final RandomGenerator random;

  /**
   * Maps each member with an active fault to the {@link System#nanoTime} at which the fault ends.
   */
  private final Map<Address, Long> troubled = new HashMap<>();

  private final BitSet absent = new BitSet();
  private long troubles;

  Soak(ReplayedMembers members, int clusters, Roster roster, RandomGenerator random) {
    this.members = members;
    this.clusters = clusters;
    this.roster = roster;
    this.random = random;
  }

  /** Runs the soak test and returns the resource usage of the process over time. */
  Table run(long pid, Duration length) throws IOException, InterruptedException {
    Table table =
        new Table(
            "members come, go, hang and are replaced, for " + length.toMinutes() + " min",
            "minute",
            "troubles so far",
            "resident MB",
            "of it no file's",
            "threads",
            "descriptors");
    long begin = System.nanoTime();
    for (int row = 0; row <= ROWS; row++) {
      while (System.nanoTime() - begin < length.toNanos() * row / ROWS) {
        trouble();
        TimeUnit.SECONDS.sleep(1);
      }
      ProcessUsage now = ProcessUsage.of(pid);
      table.row(
          (System.nanoTime() - begin) / 60e9,
          troubles,
          now.residentKib() * 1024 / 1e6,
          now.anonymousKib() * 1024 / 1e6,
          now.threads(),
          now.descriptors());
    }
    return table;
  }

  private void trouble() throws IOException {
    long now = System.nanoTime();
    for (Iterator<Map.Entry<Address, Long>> all = troubled.entrySet().iterator(); all.hasNext(); ) {
      Map.Entry<Address, Long> each = all.next();
      if (now - each.getValue() >= 0) {
        members.recover(each.getKey());
        all.remove();
      }
    }
    Address member = new Address(random.nextInt(clusters), 1 + random.nextInt(3));
    if (troubled.containsKey(member)) {
      return;
    }
    troubles++;
    switch (random.nextInt(4)) {
      case 0 -> members.hang(member);
      case 1 -> members.end(member);
      case 2 -> members.replace(member);
      default -> {
        absent.flip(member.cluster());
        roster.write(absent);
      }
    }
    troubled.put(member, now + TimeUnit.SECONDS.toNanos(TROUBLE_SECONDS));
  }
}
