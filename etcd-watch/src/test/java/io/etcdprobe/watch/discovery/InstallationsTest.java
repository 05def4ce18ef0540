package io.etcdprobe.watch.discovery;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.installation.ContainerRuntime;
import io.etcdprobe.core.common.installation.ControlPlane;
import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.installation.InstallationKind;
import io.etcdprobe.core.common.installation.Shell;
import io.etcdprobe.core.common.text.Argument.Trusted;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Remedies;
import io.etcdprobe.testing.RecordBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InstallationsTest {

  @Test
  void changesAFlagInTheEnvironmentFileThatTheUnitNames(@TempDir Path root) throws IOException {
    Files.createDirectories(root.resolve("var/lib/etcd"));
    Path units = Files.createDirectories(root.resolve("etc/systemd/system"));
    Files.writeString(units.resolve("etcd.service"), "[Service]\nEnvironmentFile=-/etc/%p.vars\n");
    Files.writeString(root.resolve("etc/etcd.vars"), "ETCD_QUOTA_BACKEND_BYTES=8Gi\n");

    Installation installation =
        new Installations(new EtcdFinder(root), Shell.UNKNOWN).withoutData();
    List<Step> steps =
        installation.fit(
            List.of(Step.changeFlags("Fix it", "default", List.of("--quota-backend-bytes=1"))));

    assertThat(steps.getLast().command()).contains("sed", "/etc/etcd.vars");
  }

  @Test
  void aStoppedMemberOfDebiansPackageHasTheNameOfItsHost(@TempDir Path root) throws IOException {
    Files.createDirectories(root.resolve("var/lib/etcd/default/member"));
    Files.writeString(Files.createDirectories(root.resolve("etc/default")).resolve("etcd"), "");
    Files.writeString(
        Files.createDirectories(root.resolve("lib/systemd/system")).resolve("etcd.service"),
        "[Service]\nEnvironment=ETCD_NAME=%H\n");
    Files.writeString(
        Files.createDirectories(root.resolve("proc/sys/kernel")).resolve("hostname"), "m3\n");
    EtcdFinder finder = new EtcdFinder(root);

    assertThat(
            new Installations(finder, Shell.UNKNOWN)
                .of(requireNonNull(finder.ofNode()).etcd())
                .member())
        .isEqualTo("m3");
  }

  @ParameterizedTest
  @CsvSource({
    "server.crt, ExecStart=etcd --cert-file=/etc/kubernetes/pki/etcd/server.crt, false, SYSTEMD",
    "ca.crt, ExecStart=etcd --cert-file=/etc/etcd/server.crt, false, SYSTEMD",
    "server.crt, ExecStart=etcd, false, KUBEADM",
    "server.crt, ExecStart=etcd --data-dir=/var/lib/etcd, true, SYSTEMD",
    "server.crt, Environment=ETCD_DATA_DIR=/var/lib/etcd/default, true, KUBEADM"
  })
  void tellsAUnitFromAStaticPodThatHasLeftOnlyItsCertificates(
      String certificate, String start, boolean enabled, InstallationKind kind, @TempDir Path root)
      throws IOException {
    Files.createDirectories(root.resolve("var/lib/etcd/member"));
    Files.createFile(
        Files.createDirectories(root.resolve("etc/kubernetes/pki/etcd")).resolve(certificate));
    Path units = Files.createDirectories(root.resolve("etc/systemd/system"));
    Files.writeString(units.resolve("etcd.service"), "[Service]\n" + start + "\n");
    if (enabled) {
      Path wanted = Files.createDirectories(units.resolve("multi-user.target.wants"));
      Files.createSymbolicLink(wanted.resolve("etcd.service"), Path.of("../etcd.service"));
    }
    EtcdFinder finder = new EtcdFinder(root);

    assertThat(
            new Installations(finder, Shell.UNKNOWN)
                .of(requireNonNull(finder.ofNode()).etcd())
                .kind())
        .isEqualTo(kind);
  }

  @Test
  void recognizesKubeadmInASidecarsPodThatHasOnlyCertificates(@TempDir Path root)
      throws IOException {
    Files.createDirectories(root.resolve("etc/kubernetes/pki/etcd"));
    Shell pod =
        Shell.UNKNOWN.withControlPlane(
            ControlPlane.inPod("kube-system", "etcd-probe-x", "cp-1", ContainerRuntime.CONTAINERD));

    assertThat(new Installations(new EtcdFinder(root), pod).of(null).kind())
        .isEqualTo(InstallationKind.KUBEADM);
  }

  @ParameterizedTest
  @CsvSource({"manifests/etcd.yaml, systemctl", "etcd.yaml, mv"})
  void recognizesAStoppedStaticPodWithoutCertificates(String file, String start, @TempDir Path root)
      throws IOException {
    Installation installation = staticPod(root, file, "--snapshot-count=10000");

    assertThat(installation.kind()).isEqualTo(InstallationKind.KUBEADM);
    assertThat(installation.fit(List.of(Step.start("Start it.", "m1"))).getFirst().command())
        .contains(start);
  }

  @ParameterizedTest
  @CsvSource({"0, true", "0s, true", "8h, false", "1000, false"})
  void turnsOnAutoCompactionOnlyIfItIsOff(String retention, boolean edits, @TempDir Path root)
      throws IOException {
    Installation installation =
        staticPod(root, "manifests/etcd.yaml", "--auto-compaction-retention=" + retention);

    assertThat(
            installation.fit(List.of(Remedies.autoCompact())).stream()
                .anyMatch(step -> step.command().contains("sed")))
        .isEqualTo(edits);
  }

  @Test
  void givesASidecarNoLogThatEndsWithTheProcess(@TempDir Path root) throws IOException {
    staticPod(root, "manifests/etcd.yaml", "--log-level=info");
    EtcdFinder finder = new EtcdFinder(root);
    LocalEtcd etcd =
        RecordBuilder.from(requireNonNull(finder.ofNode()).etcd())
            .with("log", new LogSource.OpenFile(Path.of("/proc/7/fd/2"), "etcd.log"))
            .build();
    Shell present = RecordBuilder.from(Shell.UNKNOWN).with("user", Shell.User.ROOT).build();

    assertThat(new Installations(finder, Shell.UNKNOWN).of(etcd).log()).isEmpty();
    assertThat(new Installations(finder, present).of(etcd).log()).contains("/proc/7/fd/2");
  }

  private static Installation staticPod(Path root, String file, String flag) throws IOException {
    Files.createDirectories(root.resolve("data/member"));
    Files.createDirectories(root.resolve("etc/kubernetes/manifests"));
    Files.writeString(
        root.resolve("etc/kubernetes/" + file),
        """
            - etcd
            - --name=m1
            - --data-dir=/data
            - --listen-client-urls=http://127.0.0.1:1
            - %s
        """
            .formatted(flag));
    EtcdFinder finder = new EtcdFinder(root);
    return new Installations(finder, Shell.UNKNOWN).of(requireNonNull(finder.ofNode()).etcd());
  }

  @Test
  void takesTheDataDirectoryFromTheConfigurationFileOfADropIn(@TempDir Path root)
      throws IOException {
    Files.createDirectories(root.resolve("var/lib/etcd"));
    Path dropIns = Files.createDirectories(root.resolve("etc/systemd/system/etcd.service.d"));
    Files.writeString(
        dropIns.resolveSibling("etcd.service"), "Environment=ETCD_DATA_DIR=/var/lib/etcd\n");
    Files.writeString(
        dropIns.resolve("override.conf"), "ExecStart=/usr/bin/etcd --config-file /etc/e.yml\n");
    Files.writeString(root.resolve("etc/e.yml"), "data-dir: /volume/d\n");

    assertThat(new Installations(new EtcdFinder(root), Shell.UNKNOWN).withoutData().dataDirectory())
        .isEqualTo(new Trusted(root.toRealPath() + "/volume/d"));
  }
}
