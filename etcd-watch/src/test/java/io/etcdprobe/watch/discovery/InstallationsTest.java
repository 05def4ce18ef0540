package io.etcdprobe.watch.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.installation.Shell;
import io.etcdprobe.core.common.text.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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

    assertThat(steps.getFirst().command()).contains("sed", "/etc/etcd.vars");
  }
}
