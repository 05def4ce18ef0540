package io.etcdprobe.fsync.host.facts;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The CPU lines of /proc/stat, which show how the CPUs spent their time, in ticks of 10ms.
 *
 * @param all the sum over all CPUs
 * @param each one entry per online CPU
 */
public record CpuTimes(Ticks all, List<Ticks> each) {

  private static final int IDLE = 4;
  private static final int STEAL = 8;

  /**
   * The tick counters of one CPU.
   *
   * @param name the CPU name such as {@code cpu0}, or {@code cpu} for the sum over all CPUs
   * @param total all ticks, with guest ticks counted only once
   * @param busy the ticks in which the CPU was in use
   * @param steal the ticks that the hypervisor gave to other guests
   */
  public record Ticks(String name, long total, long busy, long steal) {

    private static @Nullable Ticks parse(String line) {
      if (!line.startsWith("cpu")) {
        return null;
      }
      List<String> fields = ProcFs.fields(line);
      if (fields.size() <= STEAL) {
        return null;
      }
      try {
        long total = 0;
        // Sum user, nice, system, idle, iowait, irq, softirq and steal. Guest time is already
        // included in user time.
        for (int i = 1; i <= STEAL; i++) {
          total += Long.parseLong(fields.get(i));
        }
        long steal = Long.parseLong(fields.get(STEAL));
        long idle = Long.parseLong(fields.get(IDLE)) + Long.parseLong(fields.get(IDLE + 1));
        return new Ticks(fields.getFirst(), total, total - steal - idle, steal);
      } catch (NumberFormatException malformed) {
        return null;
      }
    }

    private double stealRatioSince(Ticks earlier) {
      long ticks = total - earlier.total;
      return ticks <= 0 ? 0 : Math.clamp((double) (steal - earlier.steal) / ticks, 0.0, 1.0);
    }
  }

  public CpuTimes {
    each = List.copyOf(each);
  }

  /** Parses the text of /proc/stat, or returns null if it is malformed. */
  public static @Nullable CpuTimes parse(String stat) {
    Ticks all = null;
    List<Ticks> each = new ArrayList<>();
    // Split lazily, because the interrupt line after the CPU lines can be very long.
    for (Iterator<String> lines = stat.lines().iterator(); lines.hasNext(); ) {
      String line = lines.next();
      Ticks ticks = Ticks.parse(line);
      if (ticks == null) {
        break;
      }
      if (ticks.name.equals("cpu")) {
        all = ticks;
      } else {
        each.add(ticks);
      }
    }
    return all == null ? null : new CpuTimes(all, each);
  }

  /** Returns the fraction of all CPU time that was stolen since {@code earlier}, 0 to 1. */
  public double stealRatioSince(CpuTimes earlier) {
    return all.stealRatioSince(earlier.all);
  }

  /**
   * Returns the fraction of time that was stolen from the worst affected CPU since {@code earlier}.
   * The worst CPU matters because our thread may have been waiting for it.
   */
  public double worstStealRatioSince(CpuTimes earlier) {
    double worst = 0;
    for (Ticks now : each) {
      for (Ticks before : earlier.each) {
        if (before.name.equals(now.name)) {
          worst = Math.max(worst, now.stealRatioSince(before));
        }
      }
    }
    return worst;
  }
}
