package io.etcdprobe.export.server;

import io.etcdprobe.export.server.Users.Match;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Verifies passwords one at a time, in order of arrival. Cached results are returned without
 * waiting.
 *
 * <p>After a wrong password, the worker thread sleeps for as long as the check took. Wrong
 * passwords can therefore use at most half a CPU. This matters because the process runs on the same
 * machine as etcd.
 */
final class PasswordVerifier implements AutoCloseable {

  /**
   * The maximum wait for a password check. The JDK's server closes a connection that gets no
   * response within 30s.
   */
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private final Worker worker;

  /**
   * Creates a verifier.
   *
   * @param queueCapacity the maximum number of checks that can wait in the queue
   */
  PasswordVerifier(int queueCapacity) {
    worker = new Worker("etcd-probe-http-passwords", queueCapacity);
  }

  /**
   * Verifies credentials. Returns null if the queue is full or the check times out.
   *
   * @throws InterruptedException if the request is canceled or the listener is closed
   */
  @Nullable Match check(Users users, BasicCredentials credentials) throws InterruptedException {
    Match known = users.known(credentials);
    if (known != null) {
      return known;
    }
    try {
      FutureTask<Match> result = worker.submit(() -> checkInTurn(users, credentials));
      try {
        return result.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
      } catch (TimeoutException late) {
        return null;
      } finally {
        worker.withdraw(result);
      }
    } catch (RejectedExecutionException full) {
      return null;
    } catch (ExecutionException defect) {
      throw new IllegalStateException(defect.getCause());
    }
  }

  private static Match checkInTurn(Users users, BasicCredentials credentials)
      throws InterruptedException {
    Match known = users.known(credentials);
    if (known != null) {
      return known;
    }
    long start = System.nanoTime();
    Match found = users.check(credentials);
    if (found == Match.WRONG) {
      TimeUnit.NANOSECONDS.sleep(System.nanoTime() - start);
    }
    return found;
  }

  /**
   * Stops the worker thread. The caller must interrupt any threads that are still waiting for a
   * result.
   */
  @Override
  public void close() {
    worker.close();
  }
}
