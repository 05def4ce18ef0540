package io.etcdprobe.watch.client.grpc;

import io.etcdprobe.watch.client.access.Identity;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one channel to a member open. It replaces the channel in three cases in which gRPC would
 * take too long to recover:
 *
 * <ul>
 *   <li>A connection attempt failed. gRPC waits up to two minutes before the next attempt, and
 *       fails all calls with the old error until then.
 *   <li>No response arrived for twice the timeout. The connection may be dead, and the kernel may
 *       not retransmit for a long time.
 *   <li>The credential files were rotated. The old channel stays in use until the new one has
 *       connected, failed or timed out, so that no call has to wait for the new connection.
 * </ul>
 *
 * <p>Calls in flight on the old channel can run until their deadline.
 */
final class KeptChannel implements AutoCloseable {

  private final ChannelFactory factory;
  private final ScheduledExecutorService timer;
  private final Duration timeout;

  private Line line;
  private @Nullable Line next;
  private boolean closed;

  /** Wraps a channel and tracks whether its calls get responses or time out. */
  static final class Line {

    private final ManagedChannel channel;
    private final @Nullable Identity identity;
    private final long openedAt = System.nanoTime();

    /** Counts the calls that have taken this channel, plus one until it is replaced. */
    private final AtomicInteger users = new AtomicInteger(1);

    private boolean everResponded;
    private boolean silent;
    private long silentSince;

    Line(ManagedChannel channel, @Nullable Identity identity) {
      this.channel = channel;
      this.identity = identity;
    }

    ManagedChannel channel() {
      return channel;
    }

    /** Ends one use. An earlier shutdown would fail a call that has not started yet. */
    void release() {
      if (users.decrementAndGet() == 0) {
        channel.shutdown();
      }
    }

    boolean connected() {
      return channel.getState(false) == ConnectivityState.READY;
    }

    /** Returns whether this channel has ever received a response. */
    synchronized boolean everResponded() {
      return everResponded;
    }

    /** Records that the member responded, even if the response was an error. */
    synchronized void answered() {
      everResponded = true;
      silent = false;
    }

    /** Records that a call timed out. */
    synchronized void timedOut() {
      if (!silent) {
        silent = true;
        silentSince = System.nanoTime();
      }
    }

    private boolean failed() {
      return channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE;
    }

    private synchronized boolean dead(long silenceNanos) {
      return failed() || (silent && System.nanoTime() - silentSince > silenceNanos);
    }
  }

  KeptChannel(ChannelFactory factory, ScheduledExecutorService timer, Duration timeout) {
    this.factory = factory;
    this.timer = timer;
    this.timeout = timeout;
    this.line = open(factory.identity());
  }

  private Line open(@Nullable Identity identity) {
    return new Line(factory.open(identity), identity);
  }

  /** Returns the channel to use for the next call. The caller must {@link Line#release} it. */
  Line line() {
    // This reads files, so it runs outside the lock to avoid blocking other calls.
    factory.refresh();
    return newest();
  }

  private synchronized Line newest() {
    if (closed) {
      return line;
    }
    Identity identity = factory.identity();
    if (line.dead(2 * timeout.toNanos())) {
      replaceBy(open(identity));
    } else if (line.identity != identity) {
      follow(identity);
    }
    line.users.incrementAndGet();
    return line;
  }

  private void follow(@Nullable Identity identity) {
    Line successor = next;
    if (successor == null || successor.identity != identity) {
      if (successor != null) {
        retire(successor);
      }
      successor = open(identity);
      successor.channel.getState(true);
      next = successor;
    }
    boolean late = System.nanoTime() - successor.openedAt > timeout.toNanos();
    if (successor.connected() || successor.failed() || late) {
      next = null;
      replaceBy(successor);
    }
  }

  private void replaceBy(Line successor) {
    retire(line);
    if (next != null) {
      retire(next);
      next = null;
    }
    line = successor;
  }

  private void retire(Line old) {
    old.release();
    if (!old.channel.isTerminated()) {
      var _ = timer.schedule(old.channel::shutdownNow, timeout.toNanos(), TimeUnit.NANOSECONDS);
    }
  }

  /** Closes the channel and cancels the calls in flight. */
  @Override
  public synchronized void close() {
    closed = true;
    line.channel.shutdownNow();
    if (next != null) {
      next.channel.shutdownNow();
    }
  }
}
