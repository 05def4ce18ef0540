package io.etcdprobe.lab.runbook;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.testing.Programs;
import io.etcdprobe.testing.Require;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Tests the service as it is installed, beside a member with TLS. */
class ServiceIT extends OneNode {
  private static final String METRICS = "curl -s 127.0.0.1:9579/metrics | grep ";
  private static final String LEADS =
      "curl -s 127.0.0.1:9579/api/v1/status | jq '.members[0].reachable and .cluster.term =="
          + " %d' | grep true";

  @Test
  void findsTheCertificatesFollowsTheirRotationAndReportsACrash() throws Exception {
    Require.programs("openssl", "curl", "jq");
    boot(true);
    node.configure(
"""
ETCD_CLIENT_CERT_AUTH=true
ETCD_TRUSTED_CA_FILE=/var/pki/ca.crt
ETCD_CERT_FILE=/var/pki/server.crt
ETCD_KEY_FILE=/var/pki/server.key
ETCD_PEER_AUTO_TLS=true\
""");
    restartWithANewCa();
    node.startSidecar();
    node.eventually(LEADS.formatted(2));

    restartWithANewCa();
    node.eventually(LEADS.formatted(3));

    node.eventually("test -s /var/lib/etcd-probe/history/boot");
    node.run("systemctl kill -s KILL etcd-probe");
    node.eventually(METRICS + "'^etcd_probe_self_restarted_after_crash 1'");
    assertThat(node.run("curl -s 127.0.0.1:9579/")).contains("crashed");
  }

  private void restartWithANewCa() throws Exception {
    String script =
"""
mkdir -p pki && cd pki
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 3650 -subj /CN=ca -keyout ca.key -out ca.crt
"$0" ca server m1 10.99.1.2 8000
chown -R 111 .
""";
    Programs.run(
        new ProcessBuilder("sh", "-ec", script, Path.of("e2e/issue").toAbsolutePath().toString())
            .directory(node.files().toFile()));
    node.run("systemctl restart etcd");
  }
}
