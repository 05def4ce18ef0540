package io.etcdprobe.cli.explain;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.cli.ProbeProcess;
import io.etcdprobe.cli.ProbeProcess.Result;
import io.etcdprobe.testing.Concurrent;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdCluster;
import io.etcdprobe.testing.MemoryDirectory;
import io.etcdprobe.testing.Nightly;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests {@code explain} with the logs of a real cluster. */
@Nightly
class ExplainIT {

  private static final ObjectMapper JSON = new ObjectMapper();

  @TempDir Path scratch;

  @Concurrent
  @ParameterizedTest(name = "{0}")
  @MethodSource("io.etcdprobe.testing.EtcdBuild#all")
  void identifiesPausedLeaderFromLogs(
      EtcdBuild build, @TempDir(factory = MemoryDirectory.class) Path data) throws Exception {
    build.require();
    String leader;
    try (EtcdCluster cluster = new EtcdCluster(build, data, 3)) {
      ProbeProcess watch =
          ProbeProcess.start(
              scratch, List.of(), "watch", "--format=json", "--endpoints", cluster.endpoints());

      watch.until("a leader", () -> last(watch).at("/cluster/leader").asText().startsWith("m"));
      leader = last(watch).at("/cluster/leader").asText();
      int index = leader.charAt(1) - '1';
      Path log = data.resolve(leader + ".log");
      long before = timesFollower(log);
      cluster.member(index).halt();
      watch.until("another leader", () -> !leads(watch, leader));
      // Keep the old leader paused for a few seconds, because some etcd 3.4 log lines have
      // timestamps in whole seconds. With a shorter pause, the logs would not show that the old
      // leader missed the election.
      watch.until(
          "the paused leader is blamed for three seconds", () -> timesBlamed(watch, leader) > 4);
      cluster.member(index).resume();
      watch.until("the previous leader becomes a follower", () -> timesFollower(log) > before);
      watch.signal("TERM");
      watch.await();
    }

    JsonNode fromLogs = explained(logs(data));

    assertThat(fromLogs.at("/status").asText()).isEqualTo("explained");
    assertThat(fromLogs.at("/blames/0/member").asText()).isEqualTo(leader);
    assertThat(fromLogs.at("/blames/0/cause").asText()).isEqualTo("cpu-starved");
  }

  /** Counts how often the member's log reports that it became a follower. */
  private static long timesFollower(Path log) {
    try (Stream<String> lines = Files.lines(log)) {
      return lines.filter(line -> line.contains("became follower")).count();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /**
   * Returns whether the report lists a problem of the member with the severity warning or critical.
   */
  private static boolean blamed(JsonNode report, String member) {
    for (JsonNode finding : report.at("/findings")) {
      if (finding.at("/member").asText().equals(member)
          && !finding.at("/severity").asText().equals("info")) {
        return true;
      }
    }
    return false;
  }

  /**
   * Counts the reports that name the member as the cause of a problem. The {@code watch} command
   * prints one report per second.
   */
  private static long timesBlamed(ProbeProcess watch, String member) {
    String printed = watch.printed();
    return printed
        .substring(0, printed.lastIndexOf('\n') + 1)
        .lines()
        .filter(line -> blamed(read(line), member))
        .count();
  }

  private static boolean leads(ProbeProcess watch, String member) {
    String leader = last(watch).at("/cluster/leader").asText();
    return leader.isEmpty() || leader.equals(member);
  }

  /** Parses the last complete line that the {@code watch} command printed. */
  private static JsonNode last(ProbeProcess watch) {
    String printed = watch.printed();
    int end = printed.lastIndexOf('\n');
    return end < 0
        ? JSON.createObjectNode()
        : read(printed.substring(printed.lastIndexOf('\n', end - 1) + 1, end));
  }

  private static JsonNode read(String line) {
    try {
      return JSON.readTree(line);
    } catch (IOException half) {
      throw new AssertionError(half);
    }
  }

  private static List<String> logs(Path data) {
    return List.of(
        data.resolve("m1.log").toString(),
        data.resolve("m2.log").toString(),
        data.resolve("m3.log").toString());
  }

  private JsonNode explained(List<String> sources) throws IOException {
    List<String> arguments = new ArrayList<>(List.of("explain", "--format=json"));
    arguments.addAll(sources);
    Result result = ProbeProcess.inside(arguments.toArray(String[]::new));

    assertThat(result.err()).isEmpty();
    assertThat(result.status()).as(result.out()).isEqualTo(2);
    return JSON.readTree(result.out());
  }
}
