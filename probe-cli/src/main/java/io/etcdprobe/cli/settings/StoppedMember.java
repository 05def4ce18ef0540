package io.etcdprobe.cli.settings;

import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.client.start.StoredMembers;
import io.etcdprobe.watch.discovery.LocalEndpoint;
import io.etcdprobe.watch.discovery.LocalEtcd;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the cluster of this node's member in its files, while the member is not running. */
public final class StoppedMember {
  private StoppedMember() {}

  /** Returns whether this node runs no member, and nothing listens at the first endpoint. */
  public static boolean nothingRuns(Settings settings) throws UsageException {
    LocalEtcd etcd = settings.local();
    if (etcd != null && etcd.running()) {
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
    Path data = stopped.dataDirectory();
    // Keep the scheme, so that credentials that were meant for TLS are never sent unencrypted.
    String scheme = AccessOptions.uris(settings).getFirst().getScheme();
    List<URI> members =
        data == null
            ? List.of()
            : StoredMembers.clientUrls(data).stream()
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
