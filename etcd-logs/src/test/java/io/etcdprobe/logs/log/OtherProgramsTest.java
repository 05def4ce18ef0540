package io.etcdprobe.logs.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.incident.Explanation.Conclusion;
import io.etcdprobe.core.incident.evidence.MemberCoverage;
import io.etcdprobe.core.incident.evidence.SourceFacts;
import io.etcdprobe.testing.Steps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a directory of pod logs, only some of which are from etcd. */
class OtherProgramsTest {

  private static final String CLIENT =
      "2026-12-18T19:32:31.1Z stderr F"
          + " {\"level\":\"warn\",\"ts\":\"2026-12-18T19:32:31.000Z\",\"logger\":\"etcd-client\","
          + "\"caller\":\"v3@v3.5.30/retry_interceptor.go:63\",\"msg\":\"retrying of unary invoker"
          + " failed\",\"error\":\"rpc error: code = DeadlineExceeded\"}\n";

  private static final String OPERATOR =
      "2026-12-18T19:32:31.1Z stderr F"
          + " {\"level\":\"info\",\"ts\":\"2026-12-18T19:32:31.000Z\",\"caller\":\"cmd/main.go:63\",\"msg\":\"reconciled\"}\n";

  /** A line in the format of the etcd 3.4 client. */
  private static final String OLD_CLIENT =
      CLIENT
          .replace("\"logger\":\"etcd-client\",", "")
          .replace("v3@v3.5.30/retry_interceptor.go:63", "clientv3/retry_interceptor.go:61");

  /**
   * Error lines from a Kubernetes operator. They start with the same words as etcd's own errors.
   */
  private static final String FAILED_OPERATOR =
      OPERATOR.replace("info", "error").replace("reconciled", "failed to start controller")
          + "2026-12-18T19:32:31.1Z stderr F 2026-12-18T19:32:31.000Z\tERROR\tsetup\tcmd/main.go:63"
          + "\tfailed to start manager\t{\"error\": \"timed out\"}\n";

  @TempDir Path pods;

  private void write(String pod, String container, String text) throws IOException {
    Path directory = pods.resolve("kube-system_" + pod + "_" + "0f".repeat(16)).resolve(container);
    Files.createDirectories(directory);
    Files.writeString(directory.resolve("0.log"), text);
  }

  private Explanation explained() throws IOException {
    EvidenceReader reader =
        new EvidenceReader(
            new EvidenceReader.Given(ZoneOffset.UTC, Long.MIN_VALUE, Long.MAX_VALUE, null));
    reader.read(pods);
    return reader.explain("test");
  }

  /** If a member fails to join or etcd is down, users often have only client logs. */
  @Test
  void reportsClientErrorWhenThereIsNoEtcdLog() throws IOException {
    write(
        "kube-apiserver-cp1",
        "kube-apiserver",
        CLIENT.replace(
            "DeadlineExceeded",
            "DeadlineExceeded desc = dial tcp 10.0.0.1:2379: connect: no route to host"));

    Explanation explanation = explained();

    assertThat(explanation.unknown())
        .isEqualTo(
            "no etcd log lines; a client could not reach 10.0.0.1:2379: no route to host"
                + " (kube-system_kube-apiserver-cp1_%s/kube-apiserver/0.log:1)"
                    .formatted("0f".repeat(16)));
    assertThat(Steps.flat(explanation.unseen())).contains("Try the port");
  }

  /**
   * The kubelet and containerd also log gRPC errors. Such an error can contain the word "etcd", for
   * example when pulling the etcd image fails.
   */
  @Test
  void ignoresGrpcErrorsThatAreNotFromEtcdClients() throws IOException {
    String kubelet =
        """
        E1218 19:32:31.000001 812 pod_workers.go:1] "Error syncing pod" err="rpc error: code = Unknown desc = failed to set up the network: dial tcp 10.96.0.1:443: i/o timeout"
        E1218 19:32:32.000001 812 pod_workers.go:1] "Error syncing pod" err="rpc error: code = Unknown desc = failed to pull registry.example/etcd:3.5.30: dial tcp: lookup registry.example on 10.0.0.10:53: no such host"
        """;
    write("kubelet", "kubelet", kubelet);

    assertThat(explained().unknown()).doesNotContain("a client");

    write(
        "kubelet",
        "kubelet",
        kubelet
            + "failed to get etcd MemberList: rpc error: code = Unavailable desc = connection"
            + " error: desc = \"transport: authentication handshake failed: context deadline"
            + " exceeded\"\n");

    assertThat(explained().unknown())
        .contains(
            "a client could not reach etcd: authentication handshake failed: context deadline"
                + " exceeded")
        .endsWith("0.log:3)");
  }

  @Test
  void doesNotTreatProgramsWithEtcdLogFormatAsMembers() throws IOException {
    write("kube-apiserver-cp1", "kube-apiserver", CLIENT);
    write("flannel", "flanneld", OLD_CLIENT);
    write("operator", "manager", OPERATOR);
    write("operator-failed", "manager", FAILED_OPERATOR);

    assertThat(explained().status()).isEqualTo(Conclusion.UNKNOWN);

    for (String member : new String[] {"m1", "m2", "m3"}) {
      write(
          "etcd-" + member,
          "etcd",
          Files.readString(
              Path.of("src/test/resources/io/etcdprobe/logs/log/3.5.30", member + ".log")));
    }
    Explanation explanation = explained();

    assertThat(explanation.members())
        .extracting(MemberCoverage::member)
        .containsExactlyInAnyOrder("m1", "m2", "m3");
    assertThat(explanation.sources())
        .filteredOn(SourceFacts::useful)
        .allSatisfy(source -> assertThat(source.name()).contains("etcd-m"))
        .hasSize(3);
  }
}
