package io.etcdprobe.lab.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.testing.Require;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that the distribution includes the libraries and JDK modules for TLS, authentication and
 * decompression.
 */
class LibrariesIT {

  @Test
  void authenticatesOverTlsAndReadsCompressedLogs(@TempDir Path directory) throws Exception {
    Require.programs("etcd", "etcdctl", "openssl", "zstd", "xz");
    Certificates.makeAsKubeadm(directory, "127.0.0.1");

    Tool.Result result =
        Tool.run(
            "sh",
            "-euc",
            """
            cd "$1"
            url=https://127.0.0.1:$3 peers=http://127.0.0.1:$4
            etcd --data-dir=data --listen-client-urls=$url --advertise-client-urls=$url --listen-peer-urls=$peers \\
              --initial-advertise-peer-urls=$peers --initial-cluster=default=$peers --cert-file=server.crt \\
              --key-file=server.key >member.log 2>&1 &
            trap 'kill $!' EXIT
            export ETCDCTL_API=3 ETCDCTL_ENDPOINTS=$url ETCDCTL_CACERT=ca.crt
            tries=0
            until etcdctl endpoint health >/dev/null 2>&1 || [ $((tries += 1)) -gt 30 ]; do sleep 1; done
            etcdctl user add root:secret
            etcdctl auth enable
            echo secret >password
            "$2" check --duration=20s --endpoints=$url --cacert=ca.crt --user=root --password-file=password || true
            zstd -q member.log
            "$2" explain -v member.log.zst || true
            xz -9 member.log
            "$2" explain -v member.log.xz || true
            """,
            "sh",
            directory.toString(),
            Tool.distribution().resolve("bin/etcd-probe").toString(),
            freePort(),
            freePort());

    assertThat(result.output())
        .contains("Authentication Enabled", "1 of 1 member up", "member.log.zst")
        .containsPattern("member.log.xz: \\d+ ")
        .doesNotContain("UNKNOWN  Quorum", "the request failed", "java.lang");
    assertThat(result.status()).as(result.output()).isZero();
  }

  private static String freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return Integer.toString(socket.getLocalPort());
    }
  }
}
