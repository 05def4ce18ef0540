package io.etcdprobe.core.watch.window;

import io.etcdprobe.core.member.ApiServerKeys;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What the probe has read from etcd about the Kubernetes API servers that use the cluster.
 *
 * @param served whether the probe has found Kubernetes data in any read since it started watching
 * @param latest the latest successful read; null if there was none
 * @param error why the latest read failed; null if it succeeded
 * @param nodes maps an API server's address to the ID of the etcd member on the same node. An entry
 *     stays even after the API server's key in etcd expires
 * @param patroni whether the probe has found Patroni's keys in any read. It looks for them only if
 *     there is no Kubernetes data
 */
public record KubernetesReadings(
    boolean served,
    @Nullable ReadResult<ApiServerKeys> latest,
    @Nullable ReadError error,
    Map<String, String> nodes,
    boolean patroni) {

  public KubernetesReadings {
    nodes = Map.copyOf(nodes);
  }

  /** Creates the readings of a cluster without Patroni. */
  public KubernetesReadings(
      boolean served,
      @Nullable ReadResult<ApiServerKeys> latest,
      @Nullable ReadError error,
      Map<String, String> nodes) {
    this(served, latest, error, nodes, false);
  }

  /** Returns the keys of the latest successful read. */
  public List<ApiServerKeys.Key> keys() {
    ApiServerKeys answer = latest == null ? null : latest.answer();
    return answer == null ? List.of() : answer.keys();
  }
}
