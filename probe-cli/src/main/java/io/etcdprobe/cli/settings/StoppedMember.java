package io.etcdprobe.cli.settings;

import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.client.start.StoredMembers;
import io.etcdprobe.watch.discovery.EtcdFinder;
import io.etcdprobe.watch.discovery.LocalEndpoint;
import io.etcdprobe.watch.discovery.LocalEtcd;
import io.etcdprobe.watch.live.loop.MemberSources;
import java.net.URI;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the cluster of this node's member in its files, while the member is not running. */
public final class StoppedMember {
  private StoppedMember() {}

  /** Returns whether this node runs no member, and nothing listens at the first endpoint. */
  public static boolean nothingRuns(Settings settings) throws UsageException {
    LocalEtcd etcd = settings.local();
    if (settings.pods() != null || (etcd != null && etcd.running())) {
      return false;
    }
    // In a container, etcd can be reachable although its process is not visible.
    return !LocalEndpoint.accepts(ClientUrl.of(AccessOptions.uris(settings).getFirst()));
  }

  /**
   * Replaces the endpoints with the members in the stopped member's database. Returns false and
   * changes nothing if it lists no other member.
   */
  public static boolean connectToOthers(LocalEtcd stopped, Settings settings)
      throws UsageException {
    return connect(stopped.storedMembers(), settings);
  }

  /**
   * Replaces the endpoints with the members that a peer in {@code --initial-cluster} lists. Use it
   * when the stopped member's database is damaged. Returns false if no peer lists other members.
   */
  public static boolean connectThroughPeers(
      LocalEtcd stopped, Settings settings, AccessOptions access)
      throws UsageException, ProbeException, InterruptedException {
    Set<String> peers = EtcdFinder.SYSTEM.flags(stopped).initialPeers().keySet();
    if (peers.isEmpty()) {
      return false;
    }
    try (MemberSources sources = access.sources(settings)) {
      for (String peer : peers) {
        List<MemberInfo> listed = sources.peerMembers(peer).answer();
        if (listed != null && connect(listed, settings)) {
          return true;
        }
      }
    }
    return false;
  }

  private static boolean connect(List<MemberInfo> listed, Settings settings) throws UsageException {
    // Keep the scheme, so that credentials that were meant for TLS are never sent unencrypted.
    String scheme = AccessOptions.uris(settings).getFirst().getScheme();
    List<URI> members =
        StoredMembers.clientUrls(listed).stream()
            .filter(url -> url.getScheme().equals(scheme))
            .toList();
    if (members.size() < 2) {
      return false;
    }
    settings.connectToCluster(members);
    return true;
  }

  /** Returns the stopped member's ID, or null if its WAL cannot be read. */
  public static @Nullable String id(LocalEtcd stopped) {
    StoredMembers.Owner owner = stopped.storedOwner();
    return owner == null ? null : owner.id();
  }
}
