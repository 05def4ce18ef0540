package io.etcdprobe.watch.peer;

import io.etcdprobe.core.watch.history.PeerView;
import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.peer.Missing.ViewException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Polls one member's sidecar on a virtual thread. No method waits for the peer. */
final class PeerPoller implements AutoCloseable {

  /** The member, and where its sidecar may listen. */
  record Target(ViewClient.Member member, Route route, List<ClientUrl> addresses) {}

  /**
   * Why the view is missing.
   *
   * @param since when the peer was lost
   */
  record Failure(ClientUrl address, Missing reason, Instant since) {

    /** Describes it. {@code check} shows no step for a note, so this names a port to open. */
    String text(boolean memberResponds) {
      return "its sidecar at "
          + address.authority()
          + " "
          + reason.text()
          + (memberResponds && reason == Missing.BLOCKED
              ? " (open TCP port " + address.port() + " on its node)"
              : "");
    }
  }

  private final Target target;
  private final PeerViews.Listener listener;
  private final Supplier<PeerViews.@Nullable Self> self;
  private final Thread thread;
  private final PeerHosts hosts;

  /** The client that last succeeded is first. Only the thread uses the list. */
  private final List<ViewClient> clients = new ArrayList<>();

  /** Guarded by this. */
  private final PollSchedule schedule = new PollSchedule();

  private volatile @Nullable Failure failure;
  private volatile @Nullable ClientUrl answered;

  PeerPoller(
      Target target,
      Instant since,
      PeerViews.Listener listener,
      Supplier<PeerViews.@Nullable Self> self) {
    this.target = target;
    this.listener = listener;
    this.self = self;
    hosts = new PeerHosts(target.addresses());
    for (ClientUrl address : target.addresses()) {
      clients.add(
          new ViewClient(
              target.member(),
              target.route(),
              address,
              since,
              InstantSource.system(),
              System::nanoTime));
    }
    thread = Thread.ofVirtual().name("view-" + target.member().id()).unstarted(this::run);
  }

  void start() {
    thread.start();
  }

  Target target() {
    return target;
  }

  PeerHosts hosts() {
    return hosts;
  }

  /** Returns why the view is missing, or null if it is not. */
  @Nullable Failure failure() {
    return failure;
  }

  /** Returns where the sidecar last responded, or null if it never has. */
  @Nullable ClientUrl answered() {
    return answered;
  }

  /**
   * Adapts the rate to our side of the exchange.
   *
   * @param serving whether we serve a view, so that the peer can tell us when it has news
   */
  synchronized void update(boolean trouble, boolean serving) {
    schedule.ownTrouble(trouble, System.nanoTime());
    schedule.serving(serving);
    if (trouble || !serving) {
      notifyAll();
    }
  }

  synchronized void hasNews() {
    schedule.announce();
    notifyAll();
  }

  private void run() {
    try {
      while (!Thread.interrupted()) {
        boolean first = awaitTurn();
        PeerViews.Self own = self.get();
        // The first request announces us, because the peer may have given up before we started.
        poll(own != null && (first || own.news()) ? own.memberId() : "");
      }
    } catch (InterruptedException closed) {
      // The member has left, or the watch has ended.
    } finally {
      clients.forEach(ViewClient::close);
      listener.lost(target.member().id());
    }
  }

  private synchronized boolean awaitTurn() throws InterruptedException {
    for (long nanos = schedule.waitNanos(System.nanoTime());
        nanos > 0;
        nanos = schedule.waitNanos(System.nanoTime())) {
      TimeUnit.NANOSECONDS.timedWait(this, nanos);
    }
    return schedule.start(System.nanoTime());
  }

  private void poll(String news) throws InterruptedException {
    Failure known = failure;
    Failure found = null;
    for (int i = 0; i < clients.size(); i++) {
      ViewClient client = clients.get(i);
      try {
        client.fetch(news, this::add);
        Collections.swap(clients, 0, i);
        succeeded(client.address());
        return;
      } catch (ViewException failed) {
        // A sidecar that listens on one address refuses connections to the others.
        if (found == null || found.reason() == Missing.NOT_LISTENING) {
          found =
              new Failure(
                  client.address(), failed.reason(), known == null ? Instant.now() : known.since());
        }
      }
    }
    failed(Objects.requireNonNull(found));
  }

  private void add(PeerView view) {
    listener.add(target.member().id(), view);
    boolean begins;
    synchronized (this) {
      begins = schedule.peerTrouble(PollSchedule.inTrouble(view), System.nanoTime());
    }
    if (begins) {
      listener.troubleBegins();
    }
  }

  private void succeeded(ClientUrl address) {
    synchronized (this) {
      schedule.succeeded();
    }
    if (failure != null || answered == null) {
      log("exchanging views with its sidecar at " + address.authority());
    }
    failure = null;
    answered = address;
  }

  private void failed(Failure found) {
    synchronized (this) {
      if (!schedule.failed()) {
        return;
      }
    }
    listener.lost(target.member().id());
    if (!found.equals(failure)) {
      log(found.text(false));
    }
    failure = found;
  }

  private void log(String text) {
    listener.log(target.member().name(), target.member().name() + ": " + text);
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
