package io.etcdprobe.lab.runbook;

import io.etcdprobe.lab.deploy.Tool;
import io.etcdprobe.lab.path.Namespaces;
import io.etcdprobe.testing.MemoryDirectory;
import io.etcdprobe.testing.Require;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test a {@link Node} whose member is a cluster of its own. */
abstract class OneNode {
  @TempDir(factory = MemoryDirectory.class)
  Path directory;

  private Namespaces network;
  Node node;

  @BeforeAll
  static void requireTools() {
    Require.root();
    Require.programs(
        "ip", "ss", "nft", "unshare", "nsenter", "setpriv", "systemctl", "etcd", "etcdctl");
  }

  void boot(boolean tls) throws Exception {
    network = new Namespaces("a");
    Path etcd = Path.of(Tool.run("sh", "-c", "command -v etcd").output().strip());
    node = new Node(network, directory, etcd.resolveSibling("."), 1, tls);
    node.configure("ETCD_INITIAL_CLUSTER=m1=" + (tls ? "https" : "http") + "://10.99.1.2:2380");
  }

  @AfterEach
  void shutDown() {
    network.close();
    node.close();
  }
}
