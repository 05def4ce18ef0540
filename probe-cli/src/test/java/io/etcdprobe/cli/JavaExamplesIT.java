package io.etcdprobe.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.watch.history.Fsyncs;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.HistoryInterval;
import io.etcdprobe.export.json.DocumentType;
import io.etcdprobe.testing.EtcdCluster;
import io.etcdprobe.testing.Nightly;
import io.etcdprobe.testing.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the programs in {@code examples/java} as docs/reference/java-api.md says. */
class JavaExamplesIT {

  @TempDir Path scratch;

  @Test
  void testsADiskAndLeavesNoFiles() throws Exception {
    assertThat(run("TestDisk", scratch.toString(), "2"))
        .containsPattern("(?m)^(OK|UNKNOWN|WARNING|CRITICAL)\n")
        .contains("fsync");
    assertThat(scratch).isEmptyDirectory();
  }

  @Nightly
  @Test
  void watchesAClusterAndNamesTheMemberThatIsDown() throws Exception {
    try (EtcdCluster cluster = new EtcdCluster(scratch, 3)) {
      cluster.lead(0);
      cluster.member(2).kill();

      assertThat(run("WatchCluster", cluster.url(0)))
          .containsPattern("(?m)^CRITICAL\n")
          .contains("m3 member-down");
    }
  }

  @Test
  void ranksTheMembersOfAHistory() throws Exception {
    Instant start = Instant.now().minusSeconds(600);
    Fsyncs fast = new Fsyncs(1000, 1_000_000, 2_000_000, List.of());
    Fsyncs stall = new Fsyncs(1000, 2_000_000, 700_000_000, List.of());
    Map<String, Fsyncs> members = Map.of("m1", fast, "m2", stall, "m3", fast);
    List<HistoryInterval> intervals =
        Stream.of(start, start.plusSeconds(300))
            .map(at -> new HistoryInterval(at, at.plusSeconds(300), "ab", members, null))
            .toList();
    Files.writeString(
        scratch.resolve("latency-" + LocalDate.ofInstant(start, ZoneOffset.UTC) + ".jsonl"),
        DocumentType.HISTORY.line(new History(start, intervals, List.of())) + "\n");

    assertThat(run("RankMembers", scratch.toString()))
        .contains("WARNING\nm2 WARNING\nm1 UNKNOWN\nm3 UNKNOWN");
  }

  private static String run(String program, String... arguments) throws Exception {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-cp",
                System.getProperty("java.class.path"),
                "../examples/java/" + program + ".java"));
    command.addAll(List.of(arguments));
    return Programs.run(new ProcessBuilder(command));
  }
}
