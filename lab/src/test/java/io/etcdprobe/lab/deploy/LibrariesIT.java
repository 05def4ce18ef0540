package io.etcdprobe.lab.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdMember;
import io.etcdprobe.testing.Require;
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

    try (EtcdMember member =
        EtcdMember.launchTls(
            EtcdBuild.onPath(),
            directory,
            "--cert-file=" + directory.resolve("server.crt"),
            "--key-file=" + directory.resolve("server.key"),
            "--log-level=info")) {
      Tool.Result result =
          Tool.run(
              "sh",
              "-euc",
              """
              cd "$1"
              url=$3
              export ETCDCTL_API=3 ETCDCTL_ENDPOINTS=$url ETCDCTL_CACERT=ca.crt
              tries=0
              until etcdctl endpoint health >/dev/null 2>&1 || [ $((tries += 1)) -gt 30 ]; do sleep 1; done
              etcdctl user add root:secret
              etcdctl auth enable
              echo secret >password
              "$2" check --duration=20s --endpoints=$url --cacert=ca.crt --user=root --password-file=password || true
              zstd -q m1.log
              "$2" explain -v m1.log.zst || true
              xz -9 m1.log
              "$2" explain -v m1.log.xz || true
              """,
              "sh",
              directory.toString(),
              Tool.distribution().resolve("bin/etcd-probe").toString(),
              member.url());

      assertThat(result.output())
          .contains("Authentication Enabled", "1 of 1 member up", "m1.log.zst")
          .containsPattern("m1.log.xz: \\d+ ")
          .doesNotContain("UNKNOWN  Quorum", "the request failed", "java.lang");
      assertThat(result.status()).as(result.output()).isZero();
    }
  }
}
