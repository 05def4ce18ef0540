package io.etcdprobe.cli.sidecar;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.cli.ProbeProcess;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdMember;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GivenEndpointIT {

  @TempDir Path data;

  @Test
  void probesTheDiskOfTheMemberAtTheEndpoint() throws Exception {
    EtcdBuild.onPath().require();
    try (EtcdMember member = EtcdMember.launch(EtcdBuild.onPath(), data)) {
      EtcdMember.awaitHealthy(member.url());

      assertThat(
              ProbeProcess.inside("sidecar", "--check-config", "--endpoints=" + member.url()).out())
          .contains("probe-dir: \"" + member.data());
    }
  }
}
