package io.etcdprobe.export.server;

import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;

/**
 * Runs the exchanges of the JDK's HTTP server, each on a virtual thread, up to a limit that
 * protects the heap. An exchange begins with the first byte of a connection or of its next request.
 *
 * <p>If there are too many, one that waits for its client is cancelled. Some wait for a handshake
 * or headers, others until the client reads the answer. The one that has waited longest in the
 * larger group is cancelled, so unfinished requests do not block others. If none waits for its
 * client, the new one is refused.
 *
 * <p>The JDK gives no access to a connection before its request is complete. Interrupting its
 * thread closes it.
 */
final class ExchangeExecutor implements Executor, AutoCloseable {

  private final ThreadFactory threads = Thread.ofVirtual().name("http-client-", 0).factory();
  private final int most;
  private final Semaphore places;

  /** Threads of all exchanges that have not ended and are not cancelled. Guarded by this. */
  private final SequencedSet<Thread> running = new LinkedHashSet<>();

  /** Those whose request is not complete, the longest wait first. Guarded by this. */
  private final SequencedSet<Thread> incomplete = new LinkedHashSet<>();

  /** Those whose answer is being sent, the longest wait first. Guarded by this. */
  private final SequencedSet<Thread> unread = new LinkedHashSet<>();

  private boolean closed;

  /**
   * @param most exchanges at a time
   */
  ExchangeExecutor(int most) {
    this.most = most;
    this.places = new Semaphore(most);
  }

  /**
   * Begins an exchange.
   *
   * @throws RejectedExecutionException if the limit is reached; the server then closes the
   *     connection
   */
  @Override
  public synchronized void execute(Runnable exchange) {
    SequencedSet<Thread> larger = unread.size() > incomplete.size() ? unread : incomplete;
    if (closed || (running.size() >= most && larger.isEmpty())) {
      throw new RejectedExecutionException("too many requests at once");
    }
    if (running.size() >= most) {
      Thread oldest = larger.removeFirst();
      running.remove(oldest);
      oldest.interrupt();
    }
    Thread thread = threads.newThread(() -> run(exchange));
    running.add(thread);
    incomplete.add(thread);
    thread.start();
  }

  private void run(Runnable exchange) {
    boolean placed = false;
    try {
      // A cancelled exchange keeps its buffers until its thread ends.
      places.acquire();
      placed = true;
    } catch (InterruptedException brokenOff) {
      // Only the exchange itself can close its connection. It does so when it begins to read.
      Thread.currentThread().interrupt();
    }
    try {
      exchange.run();
    } finally {
      if (placed) {
        places.release();
      }
      ended();
    }
  }

  private synchronized void ended() {
    running.remove(Thread.currentThread());
    incomplete.remove(Thread.currentThread());
    unread.remove(Thread.currentThread());
  }

  /** The request of this thread's exchange is complete; the client waits for the answer. */
  synchronized void answering() {
    incomplete.remove(Thread.currentThread());
  }

  /** This thread's exchange waits for its client to read the answer. */
  synchronized void sending() {
    incomplete.remove(Thread.currentThread());
    if (running.contains(Thread.currentThread())) {
      unread.add(Thread.currentThread());
    }
  }

  /** Cancels all exchanges. */
  @Override
  public synchronized void close() {
    closed = true;
    running.forEach(Thread::interrupt);
  }
}
