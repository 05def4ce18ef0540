package io.etcdprobe.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.etcdprobe.cli.ProbeProcess.Result;
import io.etcdprobe.testing.Concurrent;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdCluster;
import io.etcdprobe.testing.EtcdMember;
import io.etcdprobe.testing.Require;
import io.etcdprobe.testing.Waits;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses etcdctl's connection options with real members. */
class EtcdctlOptionsIT {

  @TempDir Path directory;

  @Concurrent
  @Test
  void acceptsUntrustedCertificateOnlyWithSkipTlsVerify() throws Exception {
    // The test passes an unrelated CA, so that the member's certificate is untrusted. Without
    // --cacert, etcd-probe would find the local member's certificate and trust it.
    Require.programs("openssl");
    Path otherCa = directory.resolve("other.crt");
    String request =
        "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=other -keyout other.key -out"
            + " other.crt";
    assertThat(
            new ProcessBuilder(request.split(" ", -1))
                .directory(directory.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start()
                .waitFor())
        .isZero();
    try (EtcdMember member =
        EtcdMember.launchTls(EtcdBuild.onPath(), directory, "--auto-tls", "--log-level=info")) {
      String address = member.endpoint().getAuthority();

      Waits.await("the member serves")
          .until(() -> Files.readString(member.log()).contains("ready to serve client requests"));
      Result insecure =
          ProbeProcess.inside(
              "--endpoint",
              address,
              "--cacert=" + otherCa,
              "--insecure-skip-tls-verify",
              "--command-timeout=30s",
              "check",
              "-w",
              "json");
      Result verified =
          ProbeProcess.inside(
              "top",
              "--scan-time=1s",
              "--timeout=30s",
              "--cacert=" + otherCa,
              "--endpoints=" + member.url());

      JsonNode measured = insecure.json().at("/watch/members/0");
      assertThat(measured.at("/name").asText()).isEqualTo("m1");
      assertThat(measured.at("/reachable").asBoolean()).as("%s", insecure).isTrue();
      assertThat(insecure.err()).contains("warning: server certificates are not verified");
      assertThat(verified.status()).isEqualTo(3);
      assertThat(verified.err()).contains("certificate");
    }
  }

  @Concurrent
  @Test
  void logsInWithAPasswordFromTheCommandLine() throws Exception {
    try (EtcdCluster cluster = new EtcdCluster(directory, 1)) {
      cluster.member(0).ctl("user", "add", "root:hunter2");
      cluster.member(0).ctl("auth", "enable");

      Result joined = top(cluster, "--user=root:hunter2");
      Result separate = top(cluster, "--user=root", "--password=hunter2");
      Result wrong = top(cluster, "--user=root:hunter2x");

      assertThat(joined.status()).as(joined.err()).isZero();
      assertThat(separate.status()).as(separate.err()).isZero();
      assertThat(wrong.status()).isEqualTo(3);
      for (Result result : List.of(joined, separate, wrong)) {
        assertThat(result.out() + result.err())
            .contains("warning: other users can see the password")
            .doesNotContain("hunter2");
      }
    }
  }

  private static Result top(EtcdCluster cluster, String... login) {
    return ProbeProcess.inside(
        Stream.concat(
                Stream.of(login),
                Stream.of(
                    "--command-timeout=30s",
                    "--endpoints=" + cluster.url(0),
                    "top",
                    "--scan-time=1s"))
            .toArray(String[]::new));
  }
}
