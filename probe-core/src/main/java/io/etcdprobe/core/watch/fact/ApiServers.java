package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.member.ApiServer;
import io.etcdprobe.core.member.ApiServerKeys;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.KubernetesReadings;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The Kubernetes API servers that use the cluster. Each API server regularly renews a lease key in
 * etcd.
 *
 * @param all the API servers that have a lease key. If a key expired during the watch, its API
 *     server stays in the list only if it runs on a member's node. The list is empty if the keys
 *     cannot be read
 * @param bypassed the IDs of failing members that the API server on the same node does not need.
 *     That API server still renews its key, so it must also be using other members
 */
public record ApiServers(List<ApiServer> all, Set<String> bypassed) {

  /** Copies the collections. */
  public ApiServers {
    all = List.copyOf(all);
    bypassed = Set.copyOf(bypassed);
  }

  static ApiServers of(ClusterWindow cluster) {
    KubernetesReadings readings = cluster.kubernetes();
    if (readings == null) {
      return new ApiServers(List.of(), Set.of());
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
    return new ApiServers(
        all,
        cluster.members().stream()
            .filter(member -> all.stream().anyMatch(server -> bypasses(server, member, cluster)))
            .map(MemberWindow::id)
            .collect(Collectors.toSet()));
  }

  private static boolean bypasses(ApiServer server, MemberWindow member, ClusterWindow cluster) {
    Instant renewed = server.renewed();
    if (renewed == null || !member.id().equals(server.memberId())) {
      return false;
    }
    List<ReadResult<Long>> reads = member.canary().linearizable();
    int failures = Lookback.failures(reads);
    return failures > 0
        && renewed.isAfter(cluster.instantAt(reads.get(reads.size() - failures).endNanos()));
  }

  /**
   * Estimates when an API server last wrote its lease key. The real write happened after the
   * returned time. Returns null if there is no estimate.
   *
   * <p>An etcd key has no timestamp, so the probe's linearizable reads are used. If a read returned
   * a revision below the key's revision, the read started before the write. The start of the latest
   * such read is returned.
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

  /**
   * Returns the API server on the member's node, which fails when this member fails. The result is
   * empty if that API server was seen working without the member. An API server whose lease key in
   * etcd has expired is still returned.
   */
  public Optional<ApiServer> on(MemberWindow member) {
    return all.stream()
        .filter(server -> member.id().equals(server.memberId()) && !bypassed.contains(member.id()))
        .findFirst();
  }

  /** Returns whether an API server depends on this member and no other API server is alive. */
  public boolean onlyOn(MemberWindow member) {
    return on(member).isPresent()
        && all.stream().noneMatch(other -> other.alive() && !member.id().equals(other.memberId()));
  }
}
