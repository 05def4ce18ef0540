package io.etcdprobe.lab.backtest;

import io.etcdprobe.lab.cluster.Member;
import io.etcdprobe.lab.cluster.Shell;
import io.etcdprobe.lab.fault.Fault;
import io.etcdprobe.lab.fault.Injector;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;

/** Gives a member its habit, until the thread is interrupted. */
record Misbehavior(Injector injector, Member member, Habit habit) implements Callable<Void> {

  @Override
  public Void call() throws IOException, InterruptedException {
    long start = System.nanoTime();
    Duration whole = Duration.ofDays(1);
    if (habit.kind() == Habit.Kind.STEADILY_SLOW) {
      hold(new Fault.SyncDelay((int) habit.amount(), false), whole);
    } else if (habit.kind() == Habit.Kind.LOSSY_LINK) {
      hold(dropPackets(), whole);
    }
    for (Habit.Stall stall : habit.stalls()) {
      Thread.sleep(seconds(stall.at()).minusNanos(System.nanoTime() - start));
      hold(
          habit.kind() == Habit.Kind.PAUSES ? new Fault.Pause() : new Fault.DiskHang(),
          seconds(stall.length()));
    }
    return null;
  }

  private void hold(Fault fault, Duration time) throws IOException, InterruptedException {
    hold(injector.begin(fault, member), time);
  }

  private static void hold(Injector.ActiveFault active, Duration time)
      throws IOException, InterruptedException {
    try {
      Thread.sleep(time);
    } finally {
      active.lift();
    }
  }

  /**
   * Drops packets from and to the member's peer port. The lab's proxy would share a process with
   * all runs, and delay the healthy links too.
   */
  private Injector.ActiveFault dropPackets() throws IOException {
    firewall("-A");
    return () -> firewall("-D");
  }

  private void firewall(String action) throws IOException {
    int port = URI.create(member.addresses().listenPeer()).getPort();
    for (String side : List.of("--sport", "--dport")) {
      Shell.run(
          "iptables %s INPUT -p tcp %s %d -m statistic --mode random --probability %s -j DROP"
              .formatted(action, side, port, habit.amount() / 100)
              .split(" ", -1));
    }
  }

  private static Duration seconds(double seconds) {
    return Duration.ofMillis(Math.round(seconds * 1000));
  }
}
