package io.etcdprobe.watch.client.http;

import java.util.concurrent.Future;

/** Closes a connection at a deadline, which aborts the call that is blocked on it. */
final class CallTimeout implements AutoCloseable {

  private final Connection connection;
  private final Future<?> expiry;
  private volatile boolean expired;

  CallTimeout(Connection connection, DeadlineClock clock, long deadline) {
    this.connection = connection;
    this.expiry = clock.after(deadline - clock.nanoTime(), this::expire);
  }

  private void expire() {
    expired = true;
    connection.close();
  }

  /** Returns whether the deadline passed and the connection was closed. */
  boolean expired() {
    return expired;
  }

  @Override
  public void close() {
    expiry.cancel(false);
  }
}
