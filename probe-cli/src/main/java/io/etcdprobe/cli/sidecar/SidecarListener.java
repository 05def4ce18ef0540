package io.etcdprobe.cli.sidecar;

import io.etcdprobe.cli.common.FaultsException;
import io.etcdprobe.cli.settings.ListenAddress;
import io.etcdprobe.export.server.HttpListener;
import io.etcdprobe.export.server.ListenException;
import io.etcdprobe.export.server.ListenOptions;
import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.peer.Route;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs the HTTP listener for metrics and the status page. Opening the listener can fail
 * temporarily, especially at boot. For example, the address may not be assigned yet, or a volume
 * may not be mounted yet. The listener then retries in the background while the rest of the sidecar
 * runs.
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

  /** Opens an HTTP listener that serves the sidecar's pages. */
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
   * Starts listening, or starts retrying in the background if the failure is temporary.
   *
   * @throws FaultsException if the address or the web configuration needs a manual fix
   */
  static SidecarListener start(ListenAddress address, @Nullable Path webConfig, Opening opening)
      throws FaultsException {
    SidecarListener listener = new SidecarListener(address, webConfig, opening);
    try {
      listener.open();
    } catch (ListenException refused) {
      if (!refused.retryable()) {
        throw new FaultsException(refused.faults());
      }
      listener.await(refused);
    }
    return listener;
  }

  /**
   * Validates the listener's configuration without opening the port.
   *
   * @throws FaultsException if the configuration is invalid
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
    // Runs outside the lock, because a DNS lookup can be slow.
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
   * Closes this listener and returns a new listener at the same address. The new listener uses the
   * given {@code --web-config} file (TLS settings and users). If it cannot open, it keeps retrying
   * in the background.
   */
  SidecarListener reopenWith(@Nullable Path webConfig) {
    // Reuses the bound address, so that an automatically chosen port stays the same.
    SidecarListener next = new SidecarListener(bound(), webConfig, opening);
    close();
    try {
      next.open();
    } catch (ListenException refused) {
      next.await(refused);
    }
    return next;
  }

  /**
   * Logs new errors in the {@code --web-config} file and in the files that it refers to. If the
   * listener cannot open, logs the reason.
   */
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

  /** Returns the URL of the status page of a sidecar that listens as this one does, on a host. */
  synchronized Optional<String> pageAt(String host) {
    return listener == null || (address.loopback() && !Route.isLoopback(host))
        ? Optional.empty()
        : Optional.of(new ClientUrl(listener.secure(), host, listener.address().getPort()) + "/");
  }

  /** Returns the state for the log, such as {@code listening on 127.0.0.1:9579}. */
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

  /** Returns the listen address, such as {@code 127.0.0.1:9579}. */
  @Override
  public String toString() {
    return bound().toString();
  }
}
