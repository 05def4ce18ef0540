package io.etcdprobe.watch.timer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class TimerTest {

  private static final long MILLI = 1_000_000;

  @Test
  void doesNotRunCanceledTask() throws Exception {
    AtomicBoolean happened = new AtomicBoolean();
    CompletableFuture<Boolean> later = new CompletableFuture<>();

    // The timer has one thread, so no other task can start before this one has returned.
    var _ =
        Timer.after(
            0,
            () -> {
              Future<?> off = Timer.after(MILLI, () -> happened.set(true));
              var _ = Timer.after(2 * MILLI, () -> later.complete(happened.get()));
              off.cancel(false);
            });

    assertThat(later.get(20, TimeUnit.SECONDS)).isFalse();
  }
}
