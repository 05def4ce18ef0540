package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.watch.window.LadderReading.Unserved;
import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.client.start.StartSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

/** Finds a client URL that this node's member advertises, although nothing listens there. */
final class OwnClientUrls {

  /** The questions to this machine, from the cheapest to the most expensive. */
  interface Node {
    /** Returns the addresses of a URL's host, or none if another machine has any of them. */
    List<InetAddress> ownAddresses(ClientUrl url)
        throws IOException, TimeoutException, InterruptedException;

    /** Returns the addresses at which any program listens on a port. */
    List<InetAddress> listeners(int port) throws IOException;

    /** Connects to a URL, because a firewall rule or IPVS can forward it without a socket. */
    boolean refuses(ClientUrl url) throws InterruptedException;
  }

  private OwnClientUrls() {}

  /**
   * Returns the first such URL. The flags must lack it too, so that a start or a shutdown cannot
   * look like this.
   *
   * @param listed the member's client URLs in the member list, which can be older than the flags
   */
  static Optional<Unserved> find(String id, List<String> listed, StartSettings flags, Node node)
      throws InterruptedException {
    List<String> listening = flags.listenClientUrls();
    for (ClientUrl url : flags.urls("advertise-client-urls")) {
      if (listening.isEmpty() || !listed.contains(url.toString()) || flags.listensAt(url)) {
        continue;
      }
      try {
        // Many nodes map their own name to a loopback address, which the clients never see.
        List<InetAddress> own =
            node.ownAddresses(url).stream().filter(each -> !each.isLoopbackAddress()).toList();
        if (!own.isEmpty()
            && flags.clientUrls(List.of()).stream().noneMatch(each -> isAt(each, own, url.port()))
            && node.listeners(url.port()).stream()
                .noneMatch(each -> each.isAnyLocalAddress() || own.contains(each))
            && node.refuses(url)) {
          // etcd accepts no host name in --listen-client-urls.
          ClientUrl bind = new ClientUrl(url.secure(), own.getFirst().getHostAddress(), url.port());
          return Optional.of(
              new Unserved(
                  id,
                  url.toString(),
                  bind.toString(),
                  listening.stream().map(OneLine::of).toList()));
        }
      } catch (IOException | TimeoutException unknown) {
        // A failed lookup proves nothing about this URL.
      }
    }
    return Optional.empty();
  }

  private static boolean isAt(ClientUrl url, List<InetAddress> addresses, int port) {
    return url.port() == port
        && url.numeric()
        && addresses.contains(InetAddress.ofLiteral(url.host()));
  }
}
