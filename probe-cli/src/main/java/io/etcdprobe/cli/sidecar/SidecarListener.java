package io.etcdprobe.cli.sidecar;

import io.etcdprobe.cli.common.FaultsException;
import io.etcdprobe.cli.settings.ListenAddress;
import io.etcdprobe.export.server.HttpListener;
import io.etcdprobe.export.server.ListenException;
import io.etcdprobe.export.server.ListenOptions;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP listener for Prometheus and people, as the configuration wants it. What keeps it from
 * listening may pass by itself, as at boot: an address that this machine does not have yet, a file
 * on a volume that is not mounted yet. Then it tries again and again, and the rest goes on.
 */
final class SidecarListener implements AutoCloseable {

  private static final long RETRY_MILLIS = 2000;

  private final ListenAddress address;
  private final @Nullable Path webConfig;
  private final Opening opening;
  private @Nullable HttpListener listener;
  private List<String> faults = List.of();
  private List<String> logged = List.of();
  private @Nullable Thread waiting;
  private boolean closed;

  /** Begins to listen, with the pages that there are. */
  @FunctionalInterface
  interface Opening {
    HttpListener open(ListenOptions options) throws ListenException;
  }

  private SidecarListener(ListenAddress address, @Nullable Path webConfig, Opening opening) {
    this.address = address;
    this.webConfig = webConfig;
    this.opening = opening;
  }

  /**
   * Begins to listen, or to wait until that is possible.
   *
   * @throws FaultsException if a person has to mend the address or the web configuration
   */
  static SidecarListener start(ListenAddress address, @Nullable Path webConfig, Opening opening)
      throws FaultsException {
    SidecarListener listener = new SidecarListener(address, webConfig, opening);
    try {
      listener.open();
    } catch (ListenException refused) {
      if (!refused.passes()) {
        throw new FaultsException(refused.faults());
      }
      listener.await(refused);
    }
    return listener;
  }

  /**
   * Checks everything that listening needs, without listening.
   *
   * @throws FaultsException if something cannot be used
   */
  static void check(@Nullable ListenAddress address, @Nullable Path webConfig)
      throws FaultsException {
    if (address == null) {
      return;
    }
    try {
      HttpListener.check(options(address, webConfig));
    } catch (ListenException refused) {
      throw new FaultsException(refused.faults());
    }
  }

  private static ListenOptions options(ListenAddress address, @Nullable Path webConfig) {
    return new ListenOptions(address.host(), address.port(), webConfig);
  }

  private void open() throws ListenException {
    // Not under the lock: a name service may take long to answer.
    HttpListener opened = opening.open(options(address, webConfig));
    synchronized (this) {
      if (closed) {
        opened.close();
      } else {
        listener = opened;
        faults = List.of();
      }
    }
  }

  private synchronized void await(ListenException refused) {
    faults = refused.faults();
    waiting = Thread.ofPlatform().daemon().name("listen").start(this::tryAgain);
  }

  private void tryAgain() {
    while (true) {
      try {
        TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
        open();
        return;
      } catch (ListenException still) {
        synchronized (this) {
          faults = still.faults();
        }
      } catch (InterruptedException ended) {
        return;
      }
    }
  }

  /**
   * Closes this listener and listens at the same address with another web configuration. If that is
   * not possible now, it is tried again and again.
   */
  SidecarListener again(@Nullable Path webConfig) {
    // If a free port was chosen, it is kept.
    SidecarListener next = new SidecarListener(bound(), webConfig, opening);
    close();
    try {
      next.open();
    } catch (ListenException refused) {
      next.await(refused);
    }
    return next;
  }

  /** Reports new faults of the web configuration and its files, and why it does not listen. */
  synchronized void logChanges(NoticeLog log) {
    HttpListener open = listener;
    if (open != null && waiting != null) {
      waiting = null;
      log.write("listen", state());
    }
    List<String> now = open == null ? faults : open.notices();
    now.stream()
        .filter(notice -> !logged.contains(notice))
        .forEach(notice -> log.write("web " + notice, notice));
    logged = now;
  }

  /** {@code listening on 127.0.0.1:9579}, or that it does not. */
  synchronized String state() {
    return listener == null ? "not listening yet (will retry)" : "listening on " + this;
  }

  @Override
  public synchronized void close() {
    closed = true;
    if (waiting != null) {
      waiting.interrupt();
    }
    if (listener != null) {
      listener.close();
    }
  }

  private synchronized ListenAddress bound() {
    return listener == null
        ? address
        : new ListenAddress(address.host(), listener.address().getPort());
  }

  /** {@code 127.0.0.1:9579}. */
  @Override
  public String toString() {
    return bound().toString();
  }
}
