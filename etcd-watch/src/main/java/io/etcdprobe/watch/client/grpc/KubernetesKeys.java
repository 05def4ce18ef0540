package io.etcdprobe.watch.client.grpc;

import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.RangeRequest;
import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.member.ApiServerKeys;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the keys that Kubernetes API servers write to register themselves (see {@link
 * ApiServerKeys}). It uses serializable range requests and fetches only the keys, without their
 * values.
 */
public final class KubernetesKeys {

  /**
   * The known values of the API server's {@code --etcd-prefix}. {@code /registry} is the default,
   * which k3s also uses. OpenShift uses {@code /kubernetes.io}.
   */
  private static final List<String> PREFIXES = List.of("/registry", "/kubernetes.io");

  /**
   * The maximum number of keys to request. It keeps the response small if another application
   * writes keys under the same prefix.
   */
  private static final int MAX_KEYS = 64;

  private KubernetesKeys() {}

  /**
   * Returns the keys under {@code <prefix>/masterleases/}, where each API server registers itself.
   *
   * <p>The known prefixes are tried in order, until a prefix with Kubernetes data is found. A
   * prefix has Kubernetes data if it has API server keys or the key of the kube-system namespace.
   * "Permission denied" is returned only if all prefixes are unreadable.
   */
  public static ReadResult<ApiServerKeys> read(MemberGrpc member) {
    List<ReadResult<ApiServerKeys>> results = new ArrayList<>();
    for (String prefix : PREFIXES) {
      ReadResult<ApiServerKeys> result = read(member, prefix);
      ApiServerKeys found = result.answer();
      ReadError error = result.error();
      if ((found != null && found.kubernetes()) || (error != null && !forbidden(result))) {
        return result;
      }
      results.add(result);
    }
    return results.stream().filter(ReadResult::ok).findFirst().orElse(results.getFirst());
  }

  /** Returns the prefix that has Kubernetes data, or null if there is none or a request fails. */
  static @Nullable String prefix(MemberGrpc member) {
    for (String prefix : PREFIXES) {
      ApiServerKeys found = read(member, prefix).answer();
      if (found == null || found.kubernetes()) {
        return found == null ? null : prefix;
      }
    }
    return null;
  }

  private static ReadResult<ApiServerKeys> read(MemberGrpc member, String prefix) {
    String directory = prefix + "/masterleases/";
    ReadResult<List<KeyValue>> leases = range(member, directory, prefix + "/masterleases0");
    List<KeyValue> stored = leases.answer();
    if (stored != null && stored.isEmpty()) {
      ReadResult<List<KeyValue>> namespace = range(member, prefix + "/namespaces/kube-system", "");
      if (!forbidden(namespace)) {
        return namespace.map(found -> new ApiServerKeys(!found.isEmpty(), List.of()));
      }
    }
    return leases.map(found ->
        new ApiServerKeys(
            !found.isEmpty(), found.stream().map(each -> key(each, directory)).toList()));
  }

  private static ApiServerKeys.Key key(KeyValue stored, String directory) {
    return new ApiServerKeys.Key(
        OneLine.brief(stored.getKey().substring(directory.length()).toStringUtf8()),
        stored.getCreateRevision(),
        stored.getModRevision(),
        stored.getVersion());
  }

  /** Returns the first keys of a range, without their values. */
  static ReadResult<List<KeyValue>> range(MemberGrpc member, String key, String end) {
    return member.call(
        KVGrpc.getRangeMethod(),
        RangeRequest.newBuilder()
            .setKey(MemberGrpc.bytes(key))
            .setRangeEnd(MemberGrpc.bytes(end))
            .setSerializable(true)
            .setKeysOnly(true)
            .setLimit(MAX_KEYS)
            .build(),
        response -> response.getKvsList());
  }

  private static boolean forbidden(ReadResult<?> result) {
    ReadError error = result.error();
    return error != null && error.kind() == ReadError.Kind.FORBIDDEN;
  }
}
