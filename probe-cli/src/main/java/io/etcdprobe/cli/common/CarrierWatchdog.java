package io.etcdprobe.cli.common;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import jdk.management.VirtualThreadSchedulerMXBean;

/**
 * Ends a deadlock of the virtual threads by giving their scheduler more carriers for a moment.
 *
 * <p>A virtual thread that loads or initializes a class keeps its carrier while it waits (JEP 491).
 * There are only as many carriers as processors. If all of them wait for something that needs
 * another virtual thread to run, no member is asked any more. In JDK 25 a monitor that a virtual
 * and a platform thread want at the same time is enough for that (JDK-8369019).
 */
public final class CarrierWatchdog {

  private static final Duration EVERY = Duration.ofSeconds(5);

  /** How long a new virtual thread may wait for a carrier. */
  private static final Duration PATIENCE = Duration.ofSeconds(2);

  /** The JDK's own limit. Carriers are made only for threads that can run, and end when idle. */
  private static final int MOST_CARRIERS = 256;

  /** More than the scheduler's queues have room for. */
  private static final int MOST_TASKS = 10_000;

  private static final AtomicBoolean STARTED = new AtomicBoolean();

  private CarrierWatchdog() {}

  /** Starts the checks, once for the process. A deadlock then lasts about eight seconds at most. */
  public static void start() {
    if (!STARTED.getAndSet(true)) {
      Thread.ofPlatform().daemon().name("carrier-watchdog").start(CarrierWatchdog::run);
    }
  }

  private static void run() {
    try {
      while (true) {
        Thread.sleep(EVERY);
        check(PATIENCE);
      }
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Adds carriers if a new virtual thread does not run in time. It loads no class from a jar, as
   * that could block.
   */
  static synchronized void check(Duration patience) throws InterruptedException {
    if (Thread.startVirtualThread(() -> {}).join(patience)) {
      return;
    }
    VirtualThreadSchedulerMXBean scheduler =
        ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
    int usual = scheduler.getParallelism();
    scheduler.setParallelism(Math.max(MOST_CARRIERS, 2 * usual));
    try {
      // The scheduler makes a carrier only for a task that finds its queue empty or full.
      for (int i = 0; i < MOST_TASKS && scheduler.getQueuedVirtualThreadCount() > 0; i++) {
        Thread.startVirtualThread(() -> {});
        Thread.sleep(1);
      }
    } finally {
      scheduler.setParallelism(usual);
    }
  }
}
