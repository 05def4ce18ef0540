package io.etcdprobe.watch.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated
class CarrierWatchdogTest {

  private static final CountDownLatch RELEASE = new CountDownLatch(1);

  /**
   * A class whose initializer blocks. A virtual thread that uses this class also blocks its carrier
   * thread.
   */
  private static final class Waiting {
    static {
      try {
        RELEASE.await();
      } catch (InterruptedException unexpected) {
        throw new IllegalStateException(unexpected);
      }
    }

    static void use() {}
  }

  private static final Object MONITOR = new Object();

  /** A class whose initializer waits for a monitor, as one does that loads a class from a jar. */
  private static final class Locking {
    static {
      synchronized (MONITOR) {
        Thread.onSpinWait();
      }
    }

    static void use() {}
  }

  /** Such a carrier uses a little CPU time, because it wakes up once a second. */
  @Test
  void breaksDeadlockWhenACarrierWaitsForAMonitor() throws Exception {
    List<Thread> threads = new ArrayList<>();
    synchronized (MONITOR) {
      for (int i = 0; i < Runtime.getRuntime().availableProcessors() + 20; i++) {
        threads.add(Thread.startVirtualThread(() -> Locking.use()));
      }
      Thread last = Thread.startVirtualThread(() -> {});

      CarrierWatchdog.check(Duration.ofMillis(2400));

      assertThat(last.join(Duration.ofSeconds(60))).as("the last thread has run").isTrue();
    }
    for (Thread thread : threads) {
      thread.join();
    }
  }

  @Test
  void addsNoCarrierThreadsWhileTheCarriersAreBusy() throws Exception {
    AtomicBoolean busy = new AtomicBoolean(true);
    AtomicInteger started = new AtomicInteger();
    int waiting = Runtime.getRuntime().availableProcessors() + 20;
    try {
      for (int i = 0; i < waiting; i++) {
        Thread.startVirtualThread(() -> {
          started.incrementAndGet();
          while (busy.get()) {
            Thread.onSpinWait();
          }
        });
      }
      CarrierWatchdog.check(Duration.ofMillis(400));

      assertThat(started.get()).isLessThan(waiting);
    } finally {
      busy.set(false);
    }
  }

  @Test
  void breaksDeadlockWhenAllCarrierThreadsArePinned() throws Exception {
    List<Thread> threads = new ArrayList<>();
    try {
      // Starts more threads than there are carriers, so that the scheduler's queue is not empty.
      int waiting = Runtime.getRuntime().availableProcessors() + 20;
      for (int i = 0; i < waiting; i++) {
        threads.add(Thread.startVirtualThread(() -> Waiting.use()));
      }
      Thread last = Thread.startVirtualThread(RELEASE::countDown);
      threads.add(last);
      last.join(Duration.ofMillis(200));

      CarrierWatchdog.check(Duration.ofMillis(200));

      for (Thread thread : threads) {
        assertThat(thread.join(Duration.ofSeconds(60))).as("the thread has exited").isTrue();
      }
    } finally {
      RELEASE.countDown();
    }
  }
}
