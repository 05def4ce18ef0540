package io.etcdprobe.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.etcdprobe.lab.deploy.Tool;
import io.etcdprobe.lab.kubernetes.ControlPlane;
import io.etcdprobe.lab.score.ClientImpact;
import io.etcdprobe.lab.score.ImpactVerdict;
import io.etcdprobe.lab.trace.TraceCase;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.Nightly;
import io.etcdprobe.testing.Require;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the packaged {@code watch} command alongside real API servers and controllers. */
@Nightly
class ControlPlaneIT {

  private static final String SCENARIO =
      """
      {"name": "short", "description": "The disks of all members hang for 15s.",
       "healthy": false, "load": "none", "seconds": 23, "layout": "stacked",
       "timeline": [{"at": 2, "until": 17, "fault": "disk-hang", "member": "all"}],
       "truth": [{"member": "cluster", "causes": ["writes-stalled"], "severity": "critical",
                  "from": 2, "to": 17, "may": false}]}
      """;

  @Test
  @Timeout(value = 4, unit = TimeUnit.MINUTES)
  void reportsCriticalBeforeKubernetesWritesFailAndBeforeLeaseIsLost(@TempDir Path directory)
      throws Exception {
    Require.root();
    Require.programs(
        "losetup", "mkfs.ext4", "mkfs.xfs", "strace", "fio", "openssl", "unshare", "ip");
    Require.that(
        ControlPlane.programs().isPresent(),
        "Kubernetes on the path or in "
            + ControlPlane.DIRECTORY
            + " (see build/unpack-test-tools)");
    Optional<String> missing = LabOptions.missing();
    assumeTrue(missing.isEmpty(), () -> missing.orElse(""));
    EtcdBuild etcd = EtcdBuild.all().getLast();
    etcd.require();
    Path probe = Tool.distribution().resolve("bin/etcd-probe");
    Path disks = Files.createDirectory(directory.resolve("disks"));
    Files.writeString(directory.resolve("short.json"), SCENARIO);

    // The lab runs as a child process, because a JVM cannot enter a network namespace.
    Tool.Result lab =
        Tool.run(
            "./isolated",
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            Lab.class.getName(),
            "scenario",
            "--scenarios",
            directory.toString(),
            "--disks",
            disks.toString(),
            "--traces",
            directory.toString(),
            "--etcd",
            etcd.etcd().getParent().toString(),
            "--probe",
            probe.toString());

    assertThat(lab.status()).as(lab.output()).isZero();
    assertThat(TraceCase.in(directory)).as(lab.output()).hasSize(1);
    TraceCase trace = TraceCase.in(directory).getFirst();
    String recorded = Files.readString(trace.textFile());
    ImpactVerdict verdict = Objects.requireNonNull(trace.replay().verdict());
    assertThat(verdict.impact().writesInFault().failed()).as(recorded).isPositive();
    assertThat(verdict.impact().lostLeases())
        .as(recorded)
        .extracting(ClientImpact.LostLease::controller)
        .contains("kube-controller-manager");
    assertThat(verdict.missed()).as(recorded).isFalse();
    assertThat(disks).isEmptyDirectory();
  }
}
