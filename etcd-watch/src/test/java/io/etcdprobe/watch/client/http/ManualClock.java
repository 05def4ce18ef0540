package io.etcdprobe.watch.client.http;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/** A clock that stands still until the test advances it. */
final class ManualClock implements DeadlineClock {

  private record Planned(long dueNanos, FutureTask<?> task) {}

  private final List<Planned> planned = new ArrayList<>();
  private long now;

  @Override
  public synchronized long nanoTime() {
    return now;
  }

  @Override
  public synchronized Future<?> after(long nanos, Runnable task) {
    FutureTask<?> handle = new FutureTask<>(task, null);
    planned.add(new Planned(now + nanos, handle));
    advance(Duration.ZERO);
    return handle;
  }

  /** Moves the time forward, runs the tasks that are due, and returns how many there were. */
  synchronized int advance(Duration time) {
    now += time.toNanos();
    planned.removeIf(each -> each.task().isDone());
    List<Planned> due = planned.stream().filter(each -> each.dueNanos() <= now).toList();
    due.forEach(each -> each.task().run());
    return due.size();
  }
}
