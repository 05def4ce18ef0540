package io.etcdprobe.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.etcdprobe.lab.cluster.Shell;
import io.etcdprobe.lab.fault.Target;
import io.etcdprobe.lab.scenario.ScenarioFile;
import io.etcdprobe.lab.score.PlayResult;
import io.etcdprobe.lab.score.Scoring;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.Nightly;
import io.etcdprobe.testing.Require;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs a scenario on a real cluster. The monitoring tool (the watchdog) is a stub that always
 * prints the same report.
 */
@Nightly
class ScenarioRunIT {

  private static final String SCENARIO =
      """
      {"name": "short", "description": "The leader's process is stopped for 3 s.",
       "healthy": false, "load": "idle", "seconds": 8,
       "timeline": [{"at": 2, "until": 5, "fault": "pause", "member": "leader"}],
       "truth": [{"member": "all", "causes": ["raft-stuck"], "from": 2, "to": 5, "may": false}]}
      """;

  @Test
  @Timeout(value = 90, unit = TimeUnit.SECONDS)
  void pausesLeaderThenRecordsElectionAndCleansUp(@TempDir Path directory) throws Exception {
    Require.root();
    Require.programs("losetup", "mkfs.ext4", "mkfs.xfs", "strace", "fio", "openssl");
    Optional<String> missing = LabOptions.missing();
    assumeTrue(missing.isEmpty(), () -> missing.orElse(""));
    EtcdBuild build = EtcdBuild.onPath();
    build.require();
    Path temporary = Files.createDirectory(directory.resolve("temporary"));
    Path line = directory.resolve("line.jsonl");
    Files.writeString(
        line,
        "{\"status\":\"warning\",\"findings\":"
            + "[{\"member\":\"m1\",\"cause\":\"raft-stuck\",\"severity\":\"warning\"}]}\n");
    Path stubWatchdog = directory.resolve("talker");
    Files.writeString(stubWatchdog, "while :; do cat \"$1\"; sleep 0.5; done\n");
    ScenarioRun.Setting setting =
        new ScenarioRun.Setting(
            build.etcd(),
            "sh " + stubWatchdog + " " + line + " {endpoints}",
            "",
            1_000_000_000L,
            0,
            null,
            null,
            null,
            null);

    PlayResult result;
    try (Testbed testbed = new Testbed(temporary, build.etcd())) {
      result = new ScenarioRun(ScenarioFile.parse(SCENARIO), 1, setting).run(testbed);
    }

    String leader = result.roles().get(Target.LEADER);
    assertThat(result.faults()).hasSize(1);
    assertThat(result.faults().getFirst().note()).isEmpty();
    assertThat(result.faults().getFirst().member()).isEqualTo(leader);
    assertThat(result.changes())
        .anySatisfy(change -> {
          assertThat(change.from()).isEqualTo(leader);
          assertThat(change.to()).isNotEqualTo(leader);
          assertThat(change.atNanos() - result.faults().getFirst().fromNanos())
              .isBetween(500_000_000L, 4_000_000_000L);
        });
    Scoring.Score score = result.score();
    assertThat(score).isNotNull();
    assertThat(score.detections().getFirst().seconds().orElseThrow()).isLessThan(1.5);
    assertThat(score.falsely()).isNotEmpty();
    assertThat(score.judgements()).isGreaterThan(10);
    assertThat(temporary).isEmptyDirectory();
    assertThat(devicesAndMounts()).doesNotContain(temporary.toString());
  }

  private static String devicesAndMounts() throws IOException {
    return Shell.run("losetup", "-a")
        + Files.readAllLines(Path.of("/proc/self/mounts")).stream().toList();
  }
}
