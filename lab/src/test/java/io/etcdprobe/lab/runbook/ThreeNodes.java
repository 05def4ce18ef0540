package io.etcdprobe.lab.runbook;

import static io.etcdprobe.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.lab.path.Namespaces;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.Require;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;

/** Gives each test a cluster of three {@link Node}s. */
abstract class ThreeNodes {

  Namespaces network;
  Node m1;
  Node m2;
  Node m3;

  @BeforeAll
  static void requireTools() {
    Require.root();
    Require.programs(
        "ip", "ss", "nft", "unshare", "nsenter", "setpriv", "systemctl", "curl", "script", "jq");
    EtcdBuild.all().getLast().require();
    Require.that(Files.exists(programs().resolve("etcdutl")), "etcdutl (see build/newer-peers)");
  }

  private static Path programs() {
    return EtcdBuild.all().getLast().etcd().resolveSibling(".");
  }

  void boot(Path directory, boolean tls) throws Exception {
    network = new Namespaces("a", "b", "c");
    m1 = new Node(network, directory, programs(), 1, tls);
    m2 = new Node(network, directory, programs(), 2, tls);
    m3 = new Node(network, directory, programs(), 3, tls);
  }

  @AfterEach
  void shutDown() {
    // This also ends a simulated disk, for which a node may be waiting.
    network.close();
    Stream.of(m1, m2, m3).filter(Objects::nonNull).forEach(Node::close);
  }

  /** Starts the members, and stores the key {@code first}. */
  void start() throws Exception {
    for (Node node : nodes()) {
      node.run("start_etcd");
    }
    m1.eventually("etcdctl put first 1");
    assertClusterHas("first");
  }

  List<Node> nodes() {
    return List.of(m1, m2, m3);
  }

  static void add(Node node) throws Exception {
    node.step("Add 1");
    node.step("Add 2");
  }

  /** Asserts that each member sees three voters and exactly these keys. */
  void assertClusterHas(String... keys) {
    for (Node node : nodes()) {
      await("the member has all keys")
          .untilAsserted(() -> {
            assertThat(node.run("etcdctl get '' --prefix --keys-only").split("\\s+", -1))
                // The key of a hold that has ended stays until its lease expires.
                .filteredOn(key -> !key.equals("etcd-probe/hold"))
                .containsExactlyInAnyOrder(keys);
            assertThat(node.run("etcdctl member list").lines())
                .hasSize(3)
                .allMatch(line -> line.matches(".*, started,.*false"));
          });
    }
  }
}
