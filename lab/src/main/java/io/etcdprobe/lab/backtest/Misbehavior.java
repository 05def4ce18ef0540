package io.etcdprobe.lab.backtest;

import io.etcdprobe.lab.cluster.Member;
import io.etcdprobe.lab.fault.Fault;
import io.etcdprobe.lab.fault.Injector;
import java.io.IOException;
import java.time.Duration;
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
      hold(new Fault.LinkLoss(habit.amount()), whole);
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
    Injector.ActiveFault active = injector.begin(fault, member);
    try {
      Thread.sleep(time);
    } finally {
      active.lift();
    }
  }

  private static Duration seconds(double seconds) {
    return Duration.ofMillis(Math.round(seconds * 1000));
  }
}
