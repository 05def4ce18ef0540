package io.etcdprobe.cli.sidecar;

import io.etcdprobe.cli.common.FaultsException;
import io.etcdprobe.cli.settings.ListenAddress;
import io.etcdprobe.cli.settings.OutputOptions;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.history.Roster;
import io.etcdprobe.export.server.HttpListener;
import io.etcdprobe.export.server.ViewPages;
import io.etcdprobe.watch.client.access.Credentials;
import io.etcdprobe.watch.engine.ClusterProbe;
import io.etcdprobe.watch.history.HistoryStore;
import io.etcdprobe.watch.peer.PeerViews;
import io.etcdprobe.watch.peer.Route;
import io.etcdprobe.watch.peer.ViewServer;
import java.net.InetAddress;
import java.net.URI;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Exchanges views with the other sidecars. Its port is open only while the sidecar has a view and a
 * peer. Call its methods from one thread, except for {@link #hosts}.
 */
final class ViewSharing implements AutoCloseable {

  /** What the open port depends on. */
  private record Port(ListenAddress address, Credentials credentials, boolean secure) {}

  private final OutputOptions options;
  private final HistoryStore history;
  private final NoticeLog log;
  private final PeerViews peers;
  private final ViewServer server;
  private boolean remotePeers;
  private @Nullable Port port;
  private @Nullable SidecarListener listener;

  ViewSharing(OutputOptions options, HistoryStore history, EvaluationTimer timer, NoticeLog log) {
    this.options = options;
    this.history = history;
    this.log = log;
    peers = new PeerViews(new PeerListener(history, timer, log), Instant.EPOCH);
    server = new ViewServer(history::view, peers, InstantSource.system(), System::nanoTime);
  }

  /**
   * Follows the member list, and returns the report with a note for each missing view.
   *
   * @param roster the members; null keeps the previous ones
   */
  WatchReport exchange(ClusterProbe cluster, @Nullable Roster roster, WatchReport report) {
    remotePeers = roster == null ? remotePeers : Route.hasRemotePeers(roster);
    ListenAddress address =
        options.share().resolve(options.listen(), remotePeers && cluster.usesTls()).orElse(null);
    Route route =
        address == null ? null : cluster.routeToSidecars(address.port(), address.loopback());
    peers.update(route, roster, report, history.view(report.time()));
    use(
        address == null || route == null || !peers.serves()
            ? null
            : new Port(address, route.credentials(), route.secure()));
    if (listener != null) {
      listener.logChanges(log);
    }
    return peers.addNotes(report);
  }

  private void use(@Nullable Port wanted) {
    if (Objects.equals(wanted, port)) {
      return;
    }
    closePort();
    port = wanted;
    if (wanted == null) {
      return;
    }
    try {
      listener =
          SidecarListener.start(
              wanted.address(),
              null,
              at -> {
                HttpListener open =
                    ViewPages.listen(at, wanted.secure(), new Source(server, wanted.credentials()));
                log.write(
                    "share",
                    "sharing this sidecar's view on "
                        + wanted.address()
                        + (wanted.secure() ? " with mutual TLS" : " with the members' addresses"));
                return open;
              });
    } catch (FaultsException refused) {
      log.write("share", "share: " + refused.getMessage());
    }
  }

  /** Returns the hosts of the sidecars that have responded, by member name. */
  Map<String, String> hosts() {
    return peers.hosts();
  }

  private void closePort() {
    if (listener != null) {
      listener.close();
      listener = null;
    }
  }

  @Override
  public void close() {
    closePort();
    peers.close();
  }

  private record Source(ViewServer server, Credentials credentials) implements ViewPages.Source {
    @Override
    public SSLContext tls() {
      return credentials.identity().forSidecars();
    }

    @Override
    public boolean affordsHandshake(InetAddress client) throws InterruptedException {
      return server.affordsHandshake(client);
    }

    @Override
    public ViewPages.Reply respond(
        URI target, InetAddress client, boolean local, List<X509Certificate> chain)
        throws InterruptedException {
      ViewServer.Response response = server.respond(target, client, local, chain);
      return new ViewPages.Reply(response.status(), response.body());
    }
  }
}
