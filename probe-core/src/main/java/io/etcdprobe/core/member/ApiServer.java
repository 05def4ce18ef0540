package io.etcdprobe.core.member;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A Kubernetes API server. The data comes from the key that the API server writes to etcd every
 * 10s.
 *
 * @param address the IP address that the API server advertises
 * @param member the name of the etcd member on the same node; null if there is none
 * @param memberId the ID of that member; null if there is none
 * @param alive whether the API server's key exists. The key remains for up to 15s after the API
 *     server dies
 * @param renewed the API server has renewed its key at least once since this time (UTC); null if
 *     there is no proof of a recent renewal
 * @param writes how many times the API server has written its key (once every 10s). The count
 *     restarts when the API server starts or the key expires. It is 0 if there is no key
 */
public record ApiServer(
    String address,
    @Nullable String member,
    @Nullable String memberId,
    boolean alive,
    @Nullable Instant renewed,
    long writes) {

  /**
   * Returns the name of the etcd member on the API server's node. If there is no such member,
   * returns the API server's address.
   */
  public String displayName() {
    return member == null ? address : member;
  }
}
