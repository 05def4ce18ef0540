package io.etcdprobe.core.watch.member;

import java.util.List;

/**
 * The keys by which Kubernetes API servers announce themselves, {@code PREFIX/masterleases/IP}.
 *
 * <p>An API server writes its key every 10s with a TTL of 15s, and deletes it when it starts and
 * when it shuts down (Kubernetes: pkg/controlplane/reconcilers/lease.go).
 *
 * @param kubernetes whether the cluster holds Kubernetes data. It may do so without any of these
 *     keys, during an outage or with {@code --endpoint-reconciler-type=none}
 * @param keys one for each API server whose TTL has not expired
 */
public record ApiServerKeys(boolean kubernetes, List<Key> keys) {

  /**
   * The key of one API server.
   *
   * @param address its {@code --advertise-address}, as Kubernetes writes it
   * @param createRevision the revision that created the key
   * @param modRevision the revision of its latest renewal
   * @param version the number of writes since the key was created, including the first
   */
  public record Key(String address, long createRevision, long modRevision, long version) {}

  public ApiServerKeys {
    keys = List.copyOf(keys);
  }
}
