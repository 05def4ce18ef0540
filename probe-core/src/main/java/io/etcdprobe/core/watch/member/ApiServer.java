package io.etcdprobe.core.watch.member;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A Kubernetes API server, as its key in etcd shows it.
 *
 * @param address the IP address that it advertises
 * @param member the name of the etcd member on the same node; null if there is none
 * @param memberId the ID of that member; null if there is none
 * @param alive whether its key exists. The key outlives a dead API server by up to 15s
 * @param renewed it renewed its key after this time, UTC; null if no recent renewal is proven
 * @param writes how often it has written its key, once every 10s, since it started or the key last
 *     expired; 0 without a key
 */
public record ApiServer(
    String address,
    @Nullable String member,
    @Nullable String memberId,
    boolean alive,
    @Nullable Instant renewed,
    long writes) {

  /** Returns the name of the member on its node, or else its address. */
  public String displayName() {
    return member == null ? address : member;
  }
}
