package io.etcdprobe.cli.disk;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.etcdprobe.cli.ProbeProcess;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that nothing writes at full speed to the disk of a real member, unless asked to. */
class BesideMemberIT {

  @TempDir Path scratch;

  private JsonNode burst(String... more) throws IOException {
    Stream<String> disk =
        Stream.of("disk", "--count=20", "--warmup=0s", "--format=json", scratch.toString());
    return ProbeProcess.inside(Stream.concat(disk, Stream.of(more)).toArray(String[]::new))
        .json()
        .get("back_to_back");
  }

  @Test
  void burstsOnlyOnRequest() throws Exception {
    EtcdBuild.onPath().require();
    Path data = Files.createDirectory(scratch.resolve("etcd"));
    try (EtcdMember member = EtcdMember.launch(EtcdBuild.onPath(), data)) {
      EtcdMember.awaitHealthy(member.url());

      assertThat(burst().isNull()).as("without --burst").isTrue();
      assertThat(burst("--burst").isObject()).as("with --burst").isTrue();
    }
  }
}
