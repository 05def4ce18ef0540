package io.etcdprobe.watch.peer;

import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.client.access.HostResolver;
import io.etcdprobe.watch.client.access.NameService;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;

/** Tells whether a connection comes from the host of a member. Thread-safe. */
final class PeerHosts {

  private static final Duration LOOKUP = Duration.ofSeconds(1);

  private final List<HostResolver> hosts;

  /** Each host's latest addresses, which still count while DNS fails. */
  private final Map<HostResolver, List<InetAddress>> known = new ConcurrentHashMap<>();

  PeerHosts(List<ClientUrl> urls) {
    hosts = urls.stream().map(url -> new HostResolver(url, NameService.SYSTEM)).toList();
  }

  /** Returns whether one of the hosts has an address. It waits up to 1s for each lookup. */
  boolean contain(InetAddress address) throws InterruptedException {
    for (HostResolver host : hosts) {
      if (!isKnown(address)) {
        lookUp(host);
      }
    }
    return isKnown(address);
  }

  private boolean isKnown(InetAddress address) {
    return known.values().stream().anyMatch(each -> each.contains(address));
  }

  private void lookUp(HostResolver host) throws InterruptedException {
    try {
      known.put(
          host,
          host.addresses(LOOKUP.toNanos()).stream().map(InetSocketAddress::getAddress).toList());
    } catch (UnknownHostException | TimeoutException failed) {
      // The previous addresses stay.
    }
  }
}
