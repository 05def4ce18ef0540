package io.etcdprobe.core.member;

import java.util.List;

/**
 * The keys that Kubernetes API servers write to etcd to show that they are running, {@code
 * PREFIX/masterleases/IP}.
 *
 * <p>An API server writes its key every 10s with a TTL of 15s. It deletes the key when it starts
 * and when it shuts down (Kubernetes: pkg/controlplane/reconcilers/lease.go).
 *
 * @param kubernetes whether the cluster holds Kubernetes data. This can be true even if {@code
 *     keys} is empty, for example during an outage or with {@code --endpoint-reconciler-type=none}
 * @param keys the keys that have not expired, one per API server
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
