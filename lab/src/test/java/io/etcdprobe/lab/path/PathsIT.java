package io.etcdprobe.lab.path;

import static io.etcdprobe.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.lab.deploy.Tool;
import io.etcdprobe.testing.Nightly;
import io.etcdprobe.testing.Require;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Injects faults into real network paths between two hosts. Verifies that the {@code preflight}
 * command reports each fault and the affected direction. The command must report no other problems.
 */
@Nightly
class PathsIT {

  /**
   * The number of scenarios that run in parallel. A scenario spends most of its time waiting, but
   * it starts three processes at once.
   */
  private static final int PARALLELISM = 3;

  /** If this environment variable is set, all scenarios run, which takes several minutes. */
  private static final String ALL = "ETCD_PROBE_ALL_PATHS";

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @TempDir private static Path scratch;
  private static Path relay;
  private static String program;

  @BeforeAll
  static void prepare() throws Exception {
    Require.root();
    Require.programs("ip", "nft", "tc", "cc");
    program = Tool.distribution().resolve("bin/etcd-probe").toString();
    relay = scratch.resolve("relay");
    Process compiled =
        new ProcessBuilder("cc", "-O2", "-o", relay.toString(), "c/relay.c").inheritIO().start();
    assertThat(compiled.waitFor()).as("exit status of compiling lab/c/relay.c").isZero();
    Files.writeString(scratch.resolve("token"), "a token of all members\n");
    Files.writeString(scratch.resolve("other"), "a token of somebody else\n");
  }

  @Test
  void reportsEachFaultWithItsDirectionAndNoOtherProblems() throws Exception {
    List<PathScenario> scenarios =
        System.getenv(ALL) == null ? PathScenarios.few() : PathScenarios.all();

    assertThat(scenarios).hasSizeGreaterThanOrEqualTo(8);
    assertThat(
            failuresByScenario(
                scenarios.stream().filter(play -> !play.alone).toList(), PARALLELISM))
        .isEmpty();
    assertThat(failuresByScenario(scenarios.stream().filter(play -> play.alone).toList(), 1))
        .isEmpty();
  }

  /** Runs the scenarios and returns their failure messages, keyed by scenario name. */
  private static Map<String, List<String>> failuresByScenario(
      List<PathScenario> scenarios, int parallelism) throws Exception {
    Map<String, List<String>> failuresByScenario = new ConcurrentHashMap<>();
    List<Future<?>> running = new ArrayList<>();
    try (ExecutorService executor = Executors.newFixedThreadPool(parallelism)) {
      for (PathScenario play : scenarios) {
        running.add(
            executor.submit(() -> {
              List<String> failures = failures(play, play(play));
              if (!failures.isEmpty()) {
                failuresByScenario.put(play.name, failures);
              }
              return null;
            }));
      }
      for (Future<?> one : running) {
        one.get();
      }
    }
    return failuresByScenario;
  }

  private static JsonNode play(PathScenario play) throws Exception {
    Path directory = Files.createTempDirectory(scratch, "play");
    try (Namespaces net = new Namespaces()) {
      for (String line : play.lines) {
        String where = line.substring(0, 1);
        String what = line.substring(2);
        if (what.startsWith("RELAY ")) {
          List<String> words = new ArrayList<>(List.of(relay.toString()));
          words.addAll(List.of(what.substring(6).split(" ")));
          net.start(where, directory.resolve("relay"), words);
        } else {
          net.in(where, what);
        }
      }
      listen(net, "a", "token", directory);
      if (!play.name.equals("nothing listens on b")) {
        listen(net, "b", play.name.startsWith("another token") ? "other" : "token", directory);
      }
      if (!play.flapping.isEmpty()) {
        net.start(
            "r",
            directory.resolve("flapping"),
            List.of(
                "sh",
                "-c",
                "while :; do nft 'add rule inet paths through "
                    + play.flapping
                    + "'; sleep 0.7; nft flush chain inet paths through; sleep 2.3; done"));
      }
      Path json = directory.resolve("run.json");
      List<String> run =
          new ArrayList<>(
              List.of(
                  program,
                  "preflight",
                  "run",
                  "--members=" + play.members,
                  "--token-file=" + scratch.resolve("token"),
                  "--output=" + json));
      run.addAll(play.options);
      Process mesh = net.start("a", directory.resolve("run"), run);
      if (!mesh.waitFor(5, TimeUnit.MINUTES)) {
        throw new IOException(
            play.name + " did not end: " + Files.readString(directory.resolve("run")));
      }
      if (!Files.exists(json)) {
        throw new IOException(play.name + ": " + Files.readString(directory.resolve("run")));
      }
      return new ObjectMapper().readTree(json.toFile());
    }
  }

  private static void listen(Namespaces net, String name, String token, Path directory)
      throws IOException {
    Path log = directory.resolve("listen-" + name);
    net.start(
        name,
        log,
        List.of(
            program,
            "preflight",
            "listen",
            "--token-file=" + scratch.resolve(token),
            "--idle-timeout=10m"));
    await("the process is listening")
        .atMost(TIMEOUT)
        .untilAsserted(() -> assertThat(log).content().contains("listening on 2380 and 2379"));
  }

  private static List<String> failures(PathScenario play, JsonNode report) {
    List<String> failures = new ArrayList<>();
    List<JsonNode> named = new ArrayList<>();
    for (PathScenario.Expected expected : play.expected) {
      List<JsonNode> seen = new ArrayList<>();
      for (JsonNode pair : report.at("/pairs")) {
        for (JsonNode check : pair.at("/checks")) {
          if (pair.at("/from").asText().equals(expected.from())
              && pair.at("/to").asText().equals(expected.to())
              && check.at("/name").asText().equals(expected.check())) {
            seen.add(check);
          }
        }
      }
      List<JsonNode> found = seen.stream().filter(expected::matches).toList();
      named.addAll(found);
      if (found.isEmpty()) {
        failures.add("not found: " + expected + " in " + seen);
      }
    }
    for (JsonNode pair : report.at("/pairs")) {
      for (JsonNode check : pair.at("/checks")) {
        String name = check.at("/name").asText();
        boolean blamed = List.of("warning", "critical").contains(check.at("/status").asText());
        if (blamed
            && !named.contains(check)
            && !play.touched.contains(name)
            && !name.equals("host")) {
          failures.add(
              "blamed: " + pair.at("/from").asText() + ">" + pair.at("/to").asText() + " " + check);
        }
      }
    }
    return failures;
  }
}
