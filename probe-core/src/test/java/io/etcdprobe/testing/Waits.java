package io.etcdprobe.testing;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Awaitility with the settings that all tests share. */
public final class Waits {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final long LONGEST_INTERVAL_MILLIS = 100;

  private Waits() {}

  /**
   * Starts a wait of at most one minute. It polls immediately, and then at growing intervals of up
   * to 100ms. It polls in the caller's thread and installs no handler for uncaught exceptions,
   * because tests count threads and run concurrently.
   *
   * @param what names the condition in the failure message
   */
  public static ConditionFactory await(String what) {
    return Awaitility.await(what)
        .atMost(TIMEOUT)
        .pollDelay(Duration.ZERO)
        .pollInterval((polls, _) -> Duration.ofMillis(Math.min(polls, LONGEST_INTERVAL_MILLIS)))
        .pollInSameThread()
        .dontCatchUncaughtExceptions();
  }
}
