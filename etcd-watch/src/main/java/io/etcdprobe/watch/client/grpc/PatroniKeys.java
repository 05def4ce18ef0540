package io.etcdprobe.watch.client.grpc;

import io.etcd.jetcd.api.KeyValue;
import io.etcdprobe.core.member.ReadResult;
import java.util.List;

/**
 * Detects Patroni from the names of its keys. For each PostgreSQL cluster, Patroni writes {@code
 * NAMESPACE/SCOPE/initialize}, and each running node keeps {@code NAMESPACE/SCOPE/members/NAME}
 * with a lease (patroni/dcs/etcd3.py).
 */
public final class PatroniKeys {

  /** Patroni's default namespace, followed by common alternatives. */
  private static final List<String> NAMESPACES = List.of("/service", "/patroni", "/db", "/pg");

  private PatroniKeys() {}

  /** Returns whether a running Patroni has keys in one of the known namespaces. */
  public static ReadResult<Boolean> read(MemberGrpc member) {
    ReadResult<Boolean> result = read(member, NAMESPACES.getFirst());
    for (String namespace : NAMESPACES.subList(1, NAMESPACES.size())) {
      if (Boolean.FALSE.equals(result.answer())) {
        result = read(member, namespace);
      }
    }
    return result;
  }

  private static ReadResult<Boolean> read(MemberGrpc member, String namespace) {
    return KubernetesKeys.range(member, namespace + "/", namespace + "0").map(PatroniKeys::running);
  }

  private static boolean running(List<KeyValue> keys) {
    List<String> names = keys.stream().map(key -> key.getKey().toStringUtf8()).toList();
    return keys.stream()
        .filter(key -> key.getLease() != 0)
        .map(key -> key.getKey().toStringUtf8())
        .filter(name -> name.contains("/members/"))
        .map(name -> name.substring(0, name.lastIndexOf("/members/")) + "/initialize")
        .anyMatch(names::contains);
  }
}
