package io.etcdprobe.watch.kubernetes;

import static io.etcdprobe.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class CallsTest {

  private final CountDownLatch thawed = new CountDownLatch(1);
  private final AtomicInteger attempts = new AtomicInteger();

  private final Callable<Boolean> frozen =
      () -> {
        attempts.incrementAndGet();
        thawed.await();
        return true;
      };

  @Test
  void givesUpOnANodeOnceAndNoticesItsReturn() throws Exception {
    try (Calls calls = new Calls(Duration.ZERO)) {
      calls.toNodes(Map.of("up", () -> true, "frozen", frozen));
      assertThat(calls.silent()).containsExactly("frozen");

      // This would never return if it waited.
      calls.toNodes(Map.of("frozen", frozen));
      thawed.countDown();

      await("the node is back").until(() -> calls.silent().isEmpty());
      assertThat(attempts).hasValue(1);
    }
  }

  @Test
  void doesNotTakeAQuickFailureForTheFastestNode() throws Exception {
    try (Calls calls = new Calls(Duration.ZERO)) {
      Callable<Boolean> slow =
          () -> {
            await("the other call has failed").until(() -> !calls.silent().isEmpty());
            return true;
          };

      calls.toNodes(Map.of("refuses", () -> false, "slow", slow));

      assertThat(calls.silent()).containsExactly("refuses");
    }
  }
}
