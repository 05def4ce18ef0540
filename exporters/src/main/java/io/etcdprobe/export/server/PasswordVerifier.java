package io.etcdprobe.export.server;

import io.etcdprobe.export.server.Users.Verdict;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Checks passwords, one at a time in the order of arrival. Earlier results are cached and need no
 * wait. After a wrong password the thread sleeps for as long as the check took, so checks use at
 * most half a processor, beside an etcd.
 */
final class PasswordVerifier implements AutoCloseable {

  /** The JDK's server closes a connection that gets no answer for half a minute. */
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private final Worker worker;

  /**
   * @param places most checks that wait for their turn
   */
  PasswordVerifier(int places) {
    worker = new Worker("etcd-probe-http-passwords", places);
  }

  /**
   * Checks credentials; null if too many other checks are waiting.
   *
   * @throws InterruptedException if the request is cancelled or the listener ends
   */
  @Nullable Verdict check(Users users, BasicCredentials credentials) throws InterruptedException {
    Verdict known = users.known(credentials);
    if (known != null) {
      return known;
    }
    try {
      FutureTask<Verdict> result = worker.submit(() -> checkInTurn(users, credentials));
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

  private static Verdict checkInTurn(Users users, BasicCredentials credentials)
      throws InterruptedException {
    Verdict known = users.known(credentials);
    if (known != null) {
      return known;
    }
    long start = System.nanoTime();
    Verdict found = users.check(credentials);
    if (found == Verdict.WRONG) {
      TimeUnit.NANOSECONDS.sleep(System.nanoTime() - start);
    }
    return found;
  }

  /** Ends. Threads that wait for a result have to be interrupted. */
  @Override
  public void close() {
    worker.close();
  }
}
