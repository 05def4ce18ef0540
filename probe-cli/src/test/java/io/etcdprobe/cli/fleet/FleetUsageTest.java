package io.etcdprobe.cli.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.cli.ProbeProcess;
import io.etcdprobe.cli.ProbeProcess.Result;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the options that {@code --fleet} rejects. */
@Timeout(180)
class FleetUsageTest {

  @TempDir Path scratch;

  @Test
  void rejectsSingleClusterOptions() throws Exception {
    Path file = Files.writeString(scratch.resolve("f.yaml"), "clusters: [{name: a}]");

    Result fault = ProbeProcess.inside("watch", "--fleet=" + file);
    Result option = ProbeProcess.inside("watch", "--fleet=" + file, "--cacert=x");
    Result key = ProbeProcess.inside("sidecar", "--fleet=" + file, "--endpoints=h:1");

    assertThat(fault.errLines())
        .singleElement()
        .asString()
        .startsWith("etcd-probe: " + file + ":1: a: needs endpoints");
    assertThat(option.errLines())
        .singleElement()
        .asString()
        .contains("--cacert applies to a single cluster");
    assertThat(key.errLines())
        .singleElement()
        .asString()
        .contains("--endpoints: applies to a single cluster");
    assertThat(List.of(fault.status(), option.status(), key.status())).containsOnly(3);
  }
}
