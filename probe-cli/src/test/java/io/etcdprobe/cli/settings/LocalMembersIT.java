package io.etcdprobe.cli.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.fsync.host.EtcdProcess;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdCluster;
import io.etcdprobe.testing.EtcdMember;
import io.etcdprobe.testing.MemoryDirectory;
import io.etcdprobe.watch.client.start.StartSettings;
import io.etcdprobe.watch.discovery.LocalMembers;
import java.net.URI;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests finding the process and the settings of a real local member. */
class LocalMembersIT {

  @Test
  void findsDataDirectoryOfLocalMember() throws Exception {
    URI endpoint = URI.create(EtcdCluster.shared(EtcdBuild.onPath()).url(1));

    EtcdProcess process = Objects.requireNonNull(LocalMembers.serving(endpoint));
    EtcdProcess.Directories directories = Objects.requireNonNull(process.sharedDirectories());

    assertThat(directories.data().resolve("db")).exists();
    assertThat(directories.wal()).isEqualTo(directories.data().resolveSibling("wal"));
    assertThat(LocalMembers.serving(URI.create("http://192.0.2.1:2379"))).isNull();
    assertThat(LocalMembers.serving(URI.create("http://127.0.0.2:" + endpoint.getPort())))
        .as("a tunnel at the same port of another address")
        .isNull();
  }

  @Test
  void rereadsSettingsOnlyAfterMemberRestarts(@TempDir(factory = MemoryDirectory.class) Path data)
      throws Exception {
    EtcdBuild.onPath().require();
    try (EtcdMember etcd = EtcdMember.launch(EtcdBuild.onPath(), data)) {
      EtcdMember.awaitHealthy(etcd.url());
      LocalMembers members = new LocalMembers();
      StartSettings first = members.at(etcd.endpoint());
      assertThat(members.at(etcd.endpoint())).isNotNull().isSameAs(first);

      etcd.kill();
      etcd.restart("--heartbeat-interval=70");
      EtcdMember.awaitHealthy(etcd.url());

      assertThat(members.at(etcd.endpoint())).isNotNull().isNotEqualTo(first);
    }
  }
}
