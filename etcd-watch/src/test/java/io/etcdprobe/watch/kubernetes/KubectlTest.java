package io.etcdprobe.watch.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.watch.kubernetes.KubernetesException.Kind;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KubectlTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          nodes is forbidden: User "a" cannot list resource "nodes" in API group "" at the cluster scope | ClusterRole: {apiGroups: [""], resources: [nodes], verbs: [get, list]}
          statefulsets.apps is forbidden: User "a" cannot list resource "statefulsets" in API group "apps" in the namespace "shop" | Role: {apiGroups: ["apps"], resources: [statefulsets], verbs: [list]}
          secrets "login" is forbidden: User "a" cannot get resource "secrets" in API group "" in the namespace "shop" | Role: {apiGroups: [""], resources: [secrets], resourceNames: [login], verbs: [get]}
          pods "etcd-1" is forbidden: User "a" cannot create resource "pods/portforward" in API group "" in the namespace "shop" | Role: {apiGroups: [""], resources: [pods/portforward], verbs: [get, create]}
          """)
  void namesTheRuleThatGrantsAMissingPermission(String error, String rule) {
    KubernetesException failure = Kubectl.failure(1, "Error from server (Forbidden): " + error);

    assertThat(failure.kind()).isEqualTo(Kind.FORBIDDEN);
    assertThat(failure).hasMessageContaining("your " + rule);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          error: error upgrading connection: error dialing backend: dial tcp 192.0.2.12:10250: connect: no route to host | NODE
          Error from server: Get "https://192.0.2.12:10250/containerLogs/kube-system/etcd-cp-2/etcd": dial tcp 192.0.2.12:10250: i/o timeout | NODE
          Error from server: Get "https://192.0.2.12:10250/containerLogs/kube-system/etcd-cp-2/etcd": http2: client connection lost | NODE
          Unable to connect to the server: EOF | API_SERVER
          Error from server: etcdserver: request timed out | API_SERVER
          error: You must be logged in to the server (Unauthorized) | OTHER
          """)
  void tellsADeadNodeFromADeadApiServer(String error, Kind kind) {
    assertThat(Kubectl.failure(1, error).kind()).isEqualTo(kind);
  }
}
