package io.etcdprobe.watch.client.grpc;

import io.etcdprobe.watch.client.access.Identity;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The one channel to a member. A new one replaces it in three cases, in which gRPC alone would wait
 * too long:
 *
 * <ul>
 *   <li>A connection attempt failed. gRPC waits up to two minutes before the next attempt, and
 *       answers with the old failure meanwhile.
 *   <li>No answer came for twice the timeout. The connection may be dead, with the kernel's next
 *       retransmission far off.
 *   <li>The credential files were rotated. The new channel takes over as soon as it is connected,
 *       so that no call waits for it, or as soon as it fails to connect in time.
 * </ul>
 *
 * Calls that are under way on the old channel end at their deadline.
 */
final class KeptChannel implements AutoCloseable {

  private final ChannelFactory opening;
  private final ScheduledExecutorService timer;
  private final Duration timeout;

  private Line line;
  private @Nullable Line next;
  private boolean closed;

  /** A channel, with its latest answers and timeouts. */
  static final class Line {

    private final ManagedChannel channel;
    private final @Nullable Identity identity;
    private final long openedAt = System.nanoTime();
    private boolean proven;
    private boolean silent;
    private long silentSince;

    Line(ManagedChannel channel, @Nullable Identity identity) {
      this.channel = channel;
      this.identity = identity;
    }

    ManagedChannel channel() {
      return channel;
    }

    boolean connected() {
      return channel.getState(false) == ConnectivityState.READY;
    }

    /** Whether it ever brought an answer. */
    synchronized boolean proven() {
      return proven;
    }

    /** Records an answer of the member, also an error. */
    synchronized void answered() {
      proven = true;
      silent = false;
    }

    /** Records a call without an answer in time. */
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

  KeptChannel(ChannelFactory opening, ScheduledExecutorService timer, Duration timeout) {
    this.opening = opening;
    this.timer = timer;
    this.timeout = timeout;
    this.line = open(opening.identity());
  }

  private Line open(@Nullable Identity identity) {
    return new Line(opening.open(identity), identity);
  }

  /** The channel to use now. */
  Line line() {
    // This reads files. It is outside the lock, so that no other call waits for it.
    opening.refresh();
    return newest();
  }

  private synchronized Line newest() {
    if (closed) {
      return line;
    }
    Identity identity = opening.identity();
    if (line.dead(2 * timeout.toNanos())) {
      replaceBy(open(identity));
    } else if (line.identity != identity) {
      follow(identity);
    }
    return line;
  }

  private void follow(@Nullable Identity identity) {
    Line successor = next;
    if (successor == null || successor.identity != identity) {
      if (successor != null) {
        retire(successor.channel);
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
    retire(line.channel);
    if (next != null) {
      retire(next.channel);
      next = null;
    }
    line = successor;
  }

  private void retire(ManagedChannel old) {
    old.shutdown();
    if (!old.isTerminated()) {
      var _ = timer.schedule(old::shutdownNow, timeout.toNanos(), TimeUnit.NANOSECONDS);
    }
  }

  /** Cancels the calls under way. */
  @Override
  public synchronized void close() {
    closed = true;
    line.channel.shutdownNow();
    if (next != null) {
      next.channel.shutdownNow();
    }
  }
}
