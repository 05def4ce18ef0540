package io.etcdprobe.cli.settings;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.cli.ProbeProcess;
import io.etcdprobe.cli.ProbeProcess.Result;
import io.etcdprobe.testing.Concurrent;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdCluster;
import io.etcdprobe.testing.Mounts;
import io.etcdprobe.testing.Nightly;
import io.etcdprobe.testing.Require;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that commands find a real local member without any connection options. The member and the
 * command run in separate Linux namespaces from the host, so the host's other members are not
 * visible.
 */
class LocalEtcdIT {

  private static final String MACHINE =
      "set -e\n"
          + Mounts.over("/var/lib", "-t tmpfs -o mode=755 tmpfs")
          + "\n"
          + """
          ip link set lo up
          mount -t sysfs sysfs /sys
          mkdir /var/lib/bin
          cp "$ETCD" /var/lib/bin/etcd
          start() {
            "$@" >/var/lib/log 2>&1 &
            until grep -qs 'ready to serve client requests' /var/lib/log; do kill -0 $!; sleep 0.1; done
          }
          """;

  /**
   * A script that starts etcd in the same way as Debian's etcd.service. It uses a system account
   * and sets only two environment variables.
   */
  private static final String DEBIAN =
      """
      install -d -m 700 -o 123 -g 123 /var/lib/etcd
      start env ETCD_NAME=node1 ETCD_DATA_DIR=/var/lib/etcd/default \\
        setpriv --reuid=123 --regid=123 --clear-groups /var/lib/bin/etcd
      """;

  private static final String RKE2_SERVER = "/var/lib/rancher/rke2/server";

  @TempDir Path scratch;

  @Nightly
  @Concurrent
  @Test
  void findsAMemberThatRke2Started() throws Exception {
    Result result = start(rke2(), "watch", "--duration=3s", "--format=json").await();

    assertThat(result.errLines())
        .containsExactly(
            "Found etcd (RKE2) at https://127.0.0.1:2379, data in " + RKE2_SERVER + "/db/etcd");
    JsonNode member = member(result);
    assertThat(member.at("/name").asText()).isEqualTo("node1-5f3a");
    assertThat(member.at("/timing/election_ns").asLong()).isEqualTo(2_500_000_000L);
    assertThat(member.at("/quota_bytes").asLong()).as("from the metrics").isPositive();
  }

  @Concurrent
  @Test
  void findsEtcdOfDebianPackageAndItsDisk() throws Exception {
    String both = "\"$@\" disk --count=5 --warmup=0s >/dev/null || true\n";
    Result result = start(DEBIAN + both + "set -- \"$@\" top --scan-time=1s\n").await();

    assertThat(result.status()).as(result.err()).isZero();
    assertThat(result.errLines())
        .contains(
            "Found etcd (Debian package). Testing its disk in /var/lib/etcd",
            "Found etcd (Debian package) at http://localhost:2379, data in /var/lib/etcd/default");
  }

  @Concurrent
  @Test
  void remindsOfTheFirewallRuleThatRejectsTheClientPort() throws Exception {
    Require.programs("iptables");
    String script =
        """
        iptables -I INPUT -p tcp --dport 2379 -j REJECT --reject-with tcp-reset
        "$@" check 2>/var/lib/error || cat /var/lib/error >&2
        eval "$(grep -o 'iptables [^`]*' /var/lib/error)"
        set -- "$@" top --scan-time=1s
        """;

    Result result = start(DEBIAN + script).await();

    assertThat(result.err()).contains("but a firewall rule rejects connections");
    assertThat(result.status()).as("%s", result).isZero();
  }

  @Nightly
  @Concurrent
  @Test
  void findsAMemberInAContainer() throws Exception {
    String container =
        """
        ip link add docker0 up type bridge
        ip address add 172.17.0.1/16 dev docker0
        mkdir /var/lib/etcd /var/lib/inside
        start unshare --net --mount sh -ec '
          ip link set lo up
          ip link add eth0 up type veth peer name veth0 netns 1
          ip address add 172.17.0.2/16 dev eth0
          mount --bind /var/lib/etcd /var/lib/inside
          ETCD_HEARTBEAT_INTERVAL=70 exec /var/lib/bin/etcd --data-dir /var/lib/inside \\
            --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://localhost:2379'
        ip link set veth0 up master docker0
        """;

    Result result = start(container, "watch", "--duration=3s", "--format=json").await();

    assertThat(result.errLines())
        .containsExactly(
            "Found etcd (container, not this node's member) at http://172.17.0.2:2379, data in"
                + " /var/lib/etcd");
    assertThat(member(result).at("/timing/heartbeat_ns").asLong()).isEqualTo(70_000_000);
  }

  @Concurrent
  @Test
  void sidecarWaitsForAMemberThatStartsLater() throws Exception {
    Path go = scratch.resolve("go");
    String later = "(until [ -e " + go + " ]; do sleep 0.1; done\n" + rke2() + ") &\n";
    ProbeProcess sidecar = start(later, "sidecar", "--listen=off");
    try {
      sidecar.until(
          "the sidecar reports that it is waiting",
          () -> sidecar.stderr().contains("No etcd found on this machine yet"));
      Files.createFile(go);
      sidecar.until(
          "the sidecar finds etcd", () -> sidecar.stderr().contains("Found etcd (RKE2) at https"));
      sidecar.until("the member responds", () -> sidecar.stderr().contains("node1-5f3a"));
    } finally {
      sidecar.signal("TERM");
      sidecar.await();
    }
  }

  @Concurrent
  @Test
  void usesLocalClientCertificateOnlyForMembersOfTheLocalCluster() throws Exception {
    String script =
        """
        "$@" sidecar --check-config --timeout=30s --endpoints=192.0.2.1:2379 | grep '^key'
        set -- "$@" top --timeout=30s --endpoints=127.0.0.1:2379,192.0.2.2:2379
        """;

    Result result = start(rke2() + script).await();

    assertThat(result.out()).as(result.err()).contains("/tls/etcd/server-client.key");
    assertThat(result.status()).isEqualTo(3);
    assertThat(result.err()).contains("192.0.2.2:2379 is not in the local cluster's member list");
  }

  @Concurrent
  @Test
  void reportsThatEndpointIsAPeerPort() throws Exception {
    String peer = EtcdCluster.shared(EtcdBuild.onPath()).member(0).flag("--listen-peer-urls");

    Result result = ProbeProcess.inside("top", "--endpoints=" + peer);

    assertThat(result.status()).isEqualTo(3);
    assertThat(result.errLines()).singleElement().asString().contains("peer port");
  }

  /**
   * Returns a script that starts etcd in the same way as RKE2. All options are in a configuration
   * file, and they enable TLS and a metrics port.
   */
  private String rke2() throws IOException, InterruptedException {
    Path files = Files.createTempDirectory(scratch, "rke2");
    TestCa ca = new TestCa(files.resolve("tls/etcd"), "server-ca");
    ca.issue("server-client", "serverAuth,clientAuth");
    Files.writeString(
        Files.createDirectories(files.resolve("db/etcd")).resolve("config"),
        """
        advertise-client-urls: https://127.0.0.1:2379,https://192.0.2.1:2379
        client-transport-security:
          cert-file: %1$s/tls/etcd/server-client.crt
          client-cert-auth: true
          key-file: %1$s/tls/etcd/server-client.key
          trusted-ca-file: %1$s/tls/etcd/server-ca.crt
        data-dir: %1$s/db/etcd
        election-timeout: 2500
        heartbeat-interval: 250
        listen-client-urls: https://127.0.0.1:2379
        listen-metrics-urls: http://127.0.0.1:2381
        name: node1-5f3a
        """
            .formatted(RKE2_SERVER));
    return """
    mkdir -p /var/lib/rancher/rke2
    cp -r %s %2$s
    start /var/lib/bin/etcd --config-file=%2$s/db/etcd/config
    """
        .formatted(files, RKE2_SERVER);
  }

  private ProbeProcess start(String script, String... arguments) throws Exception {
    Require.root();
    Require.programs("unshare", "setpriv", "ip");
    EtcdBuild.onPath().require();
    String etcd = "ETCD=$(command -v " + EtcdBuild.onPath().etcd() + ")\n";
    return ProbeProcess.start(
        scratch,
        List.of(
            "unshare",
            "--mount",
            "--net",
            "--pid",
            "--mount-proc",
            "--kill-child",
            "sh",
            "-c",
            etcd + MACHINE + script + "exec \"$@\"",
            "sh"),
        arguments);
  }

  private static JsonNode member(Result result) throws IOException {
    JsonNode member =
        new ObjectMapper().readTree(result.out().lines().toList().getLast()).at("/members/0");
    assertThat(member.at("/reachable").asBoolean()).as(result.out()).isTrue();
    return member;
  }
}
