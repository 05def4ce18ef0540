package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.watch.member.ApiServer;
import io.etcdprobe.core.watch.member.ApiServerKeys;
import io.etcdprobe.core.watch.member.ReadResult;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.KubernetesReadings;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The Kubernetes API servers that use the cluster.
 *
 * @param all those that have a key, and those on a member's node whose key has expired since the
 *     watch began. Empty if the keys cannot be read
 */
public record ApiServers(List<ApiServer> all) {

  /** Copies the list. */
  public ApiServers {
    all = List.copyOf(all);
  }

  static ApiServers of(ClusterWindow cluster) {
    KubernetesReadings readings = cluster.kubernetes();
    if (readings == null) {
      return new ApiServers(List.of());
    }
    Map<String, ApiServerKeys.Key> keys = new HashMap<>();
    readings.keys().forEach(key -> keys.put(key.address(), key));
    List<ApiServer> all = new ArrayList<>();
    for (String address :
        Stream.concat(keys.keySet().stream(), readings.nodes().keySet().stream())
            .distinct()
            .toList()) {
      ApiServerKeys.Key key = keys.get(address);
      String id = readings.nodes().get(address);
      all.add(
          new ApiServer(
              address,
              id == null ? null : cluster.displayName(id),
              id,
              key != null,
              key == null ? null : renewed(key, cluster),
              key == null ? 0 : key.version()));
    }
    all.sort(Comparator.comparing(ApiServer::displayName));
    return new ApiServers(all);
  }

  /**
   * A key has no time, but a linearizable read that returned a lower revision began before the key
   * was written.
   */
  private static @Nullable Instant renewed(ApiServerKeys.Key key, ClusterWindow cluster) {
    Instant latest = null;
    for (MemberWindow member : cluster.members()) {
      for (ReadResult<Long> read : member.canary().linearizable().reversed()) {
        Long revision = read.answer();
        if (revision != null && revision < key.modRevision()) {
          Instant began = cluster.instantAt(read.startNanos());
          latest = latest == null || began.isAfter(latest) ? began : latest;
          break;
        }
      }
    }
    return latest;
  }

  /** Returns the API server on a member's node, even if its key has expired. */
  public Optional<ApiServer> on(MemberWindow member) {
    return all.stream().filter(server -> member.id().equals(server.memberId())).findFirst();
  }

  /** Returns whether a member's node has an API server and no other API server is alive. */
  public boolean onlyOn(MemberWindow member) {
    return on(member).isPresent()
        && all.stream().noneMatch(other -> other.alive() && !member.id().equals(other.memberId()));
  }
}
