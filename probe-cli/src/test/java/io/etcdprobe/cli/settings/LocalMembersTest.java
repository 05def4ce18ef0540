package io.etcdprobe.cli.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.fsync.host.EtcdProcess;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdCluster;
import io.etcdprobe.testing.EtcdMember;
import io.etcdprobe.testing.MemoryDirectory;
import io.etcdprobe.watch.client.start.StartSettings;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** etcd's configuration file, whoever wrote it. */
class LocalMembersTest {

  @Test
  void shouldFindTheDataDirectoryOfAMemberOnThisMachine() throws Exception {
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
  void shouldReadTheKeysThatHaveASingleValue() {
    String file =
        """
        # as k3s writes it
        client-transport-security:
          cert-file: /server.crt
          client-cert-auth: true
        election-timeout: 5000
        heartbeat-interval: 500
        listen-metrics-urls: http://127.0.0.1:2381
        log-outputs:
        - stderr
        name:
        unsafe-no-fsync: yes
        """;

    assertThat(LocalMembers.keys(file))
        .isEqualTo(
            Map.of(
                "election-timeout", "5000",
                "heartbeat-interval", "500",
                "listen-metrics-urls", "http://127.0.0.1:2381",
                "unsafe-no-fsync", "true"));
  }

  @Test
  void shouldReadJsonAndNothing() {
    assertThat(LocalMembers.keys("{\"heartbeat-interval\": 500}"))
        .isEqualTo(Map.of("heartbeat-interval", "500"));
    assertThat(LocalMembers.keys("")).isEmpty();
    assertThat(LocalMembers.keys("# nothing\n")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "- a\n- b\n",
        "word",
        "a: [",
        "a: 1\na: 2\n",
        "a: &x 1\nb: *x\n",
        "a: !!java.lang.Runtime x\n",
        "a: \u0001\n",
        "\u0000\u0000"
      })
  void shouldTakeNothingFromWhatIsNoConfiguration(String file) {
    assertThat(LocalMembers.keys(file)).isNull();
  }

  @Test
  void shouldTakeNothingFromAFileThatIsNestedWithoutEnd() {
    assertThat(LocalMembers.keys("[".repeat(100_000))).isNull();
  }

  @Test
  void shouldReadTheSettingsAnewOnlyAfterARestart(
      @TempDir(factory = MemoryDirectory.class) Path data) throws Exception {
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
