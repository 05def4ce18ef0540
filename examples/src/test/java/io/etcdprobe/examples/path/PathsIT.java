package io.etcdprobe.examples.path;

import static io.etcdprobe.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.examples.deploy.Tool;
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
 * Injects faults into real network paths between two listeners. Verifies that preflight reports each fault with its direction and reports no other problems.
 */
class PathsIT {

  /**
   * The number of scenarios that run in parallel. They mostly wait, but each one starts three processes at once.
   */
  private static final int AT_A_TIME = 3;

  /**
   * If this environment variable is set, all scenarios run, which takes several minutes.
   */
  private static final String ALL = "ETCD_PROBE_ALL_PATHS";

  private static final Duration PATIENCE = Duration.ofSeconds(30);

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
        new ProcessBuilder("cc", "-O2", "-o", relay.toString(), "lab/c/relay.c")
            .inheritIO()
            .start();
    assertThat(compiled.waitFor()).as("cc of lab/c/relay.c").isZero();
    Files.writeString(scratch.resolve("token"), "a token of all members\n");
    Files.writeString(scratch.resolve("other"), "a token of somebody else\n");
  }

  @Test
  void reportsEachFaultWithItsDirectionAndNoOtherProblems() throws Exception {
    List<Play> plays = System.getenv(ALL) == null ? Plays.few() : Plays.all();

    assertThat(plays).hasSizeGreaterThanOrEqualTo(8);
    assertThat(wrong(plays.stream().filter(play -> !play.alone).toList(), AT_A_TIME)).isEmpty();
    assertThat(wrong(plays.stream().filter(play -> play.alone).toList(), 1)).isEmpty();
  }

  /**
   * Runs the scenarios and returns their failure messages, keyed by scenario name.
   */
  private static Map<String, List<String>> wrong(List<Play> plays, int atATime) throws Exception {
    Map<String, List<String>> wrong = new ConcurrentHashMap<>();
    List<Future<?>> running = new ArrayList<>();
    try (ExecutorService stage = Executors.newFixedThreadPool(atATime)) {
      for (Play play : plays) {
        running.add(
            stage.submit(() -> {
              List<String> complaints = complaints(play, play(play));
              if (!complaints.isEmpty()) {
                wrong.put(play.name, complaints);
              }
              return null;
            }));
      }
      for (Future<?> one : running) {
        one.get();
      }
    }
    return wrong;
  }

  private static JsonNode play(Play play) throws Exception {
    Path folder = Files.createTempDirectory(scratch, "play");
    try (Namespaces net = new Namespaces()) {
      for (String line : play.lines) {
        String where = line.substring(0, 1);
        String what = line.substring(2);
        if (what.startsWith("RELAY ")) {
          List<String> words = new ArrayList<>(List.of(relay.toString()));
          words.addAll(List.of(what.substring(6).split(" ")));
          net.start(where, folder.resolve("relay"), words);
        } else {
          net.in(where, what);
        }
      }
      listen(net, "a", "token", folder);
      if (!play.name.equals("nothing listens on b")) {
        listen(net, "b", play.name.startsWith("another token") ? "other" : "token", folder);
      }
      if (!play.flapping.isEmpty()) {
        net.start(
            "r",
            folder.resolve("flapping"),
            List.of(
                "sh",
                "-c",
                "while :; do nft 'add rule inet paths through "
                    + play.flapping
                    + "'; sleep 0.7; nft flush chain inet paths through; sleep 2.3; done"));
      }
      Path json = folder.resolve("run.json");
      List<String> run =
          new ArrayList<>(
              List.of(
                  program,
                  "preflight",
                  "run",
                  "--members=" + play.members,
                  "--token-file=" + scratch.resolve("token"),
                  "--bulk=500ms",
                  "--output=" + json));
      run.addAll(play.options);
      Process mesh = net.start("a", folder.resolve("run"), run);
      if (!mesh.waitFor(5, TimeUnit.MINUTES)) {
        throw new IOException(
            play.name + " did not end: " + Files.readString(folder.resolve("run")));
      }
      if (!Files.exists(json)) {
        throw new IOException(play.name + ": " + Files.readString(folder.resolve("run")));
      }
      return new ObjectMapper().readTree(json.toFile());
    }
  }

  private static void listen(Namespaces net, String name, String token, Path folder)
      throws IOException {
    Path log = folder.resolve("listen-" + name);
    net.start(
        name,
        log,
        List.of(
            program,
            "preflight",
            "listen",
            "--token-file=" + scratch.resolve(token),
            "--duration=10m"));
    await("it listens")
        .atMost(PATIENCE)
        .untilAsserted(() -> assertThat(log).content().contains("listening on 2380 and 2379"));
  }

  private static List<String> complaints(Play play, JsonNode report) {
    List<String> complaints = new ArrayList<>();
    List<JsonNode> named = new ArrayList<>();
    for (Play.Expected expected : play.expected) {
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
        complaints.add("not found: " + expected + " in " + seen);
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
          complaints.add(
              "blamed: " + pair.at("/from").asText() + ">" + pair.at("/to").asText() + " " + check);
        }
      }
    }
    return complaints;
  }
}
