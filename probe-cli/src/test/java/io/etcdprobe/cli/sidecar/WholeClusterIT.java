package io.etcdprobe.cli.sidecar;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.cli.ProbeProcess;
import io.etcdprobe.testing.Concurrent;
import io.etcdprobe.testing.EtcdCluster;
import io.etcdprobe.testing.MemoryDirectory;
import io.etcdprobe.testing.Nightly;
import io.etcdprobe.watch.history.HistoryFiles;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Tests that m1's node knows what only m3's sidecar can measure. The members and their sidecars are
 * on 127.0.2.1 to 127.0.2.3. The sidecars have the default port, because {@code watch} needs it.
 */
@Nightly
@ResourceLock(Concurrent.MACHINE)
class WholeClusterIT {

  private static final ObjectMapper JSON = new ObjectMapper();

  private final Map<Integer, ProbeProcess> sidecars = new HashMap<>();

  @TempDir(factory = MemoryDirectory.class)
  Path scratch;

  private EtcdCluster cluster;

  @BeforeEach
  void start() throws Exception {
    cluster =
        new EtcdCluster(
            scratch,
            3,
            "--listen-client-urls=http://127.0.0.1:{port},http://127.0.2.{n}:{port}",
            "--advertise-client-urls=http://127.0.2.{n}:{port}");
    cluster.lead(0);
    startSidecar(1);
    startSidecar(3);
    for (ProbeProcess sidecar : sidecars.values()) {
      sidecar.until("it has a view", () -> sidecar.stderr().contains("exchanging views"));
    }
  }

  @AfterEach
  void stop() throws Exception {
    for (ProbeProcess sidecar : sidecars.values()) {
      kill(sidecar);
    }
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  void watchNamesTheReasonThatAnotherNodeHasMeasured() throws Exception {
    ProbeProcess watch =
        ProbeProcess.start(scratch, List.of(), "watch", "--json", "--endpoints=" + endpoint(1));
    try {
      watch.until("the first result", () -> !watch.printed().isEmpty());

      cluster.member(2).halt();

      watch.until("watch has m3's reason", () -> hasReasonOfM3(lastLine(watch)));
      kill(sidecars.get(3));
      watch.until("the note", () -> has(lastLine(watch), "m3", "view-missing"));
    } finally {
      kill(watch);
    }
  }

  @Test
  void checkHasThePeersReasonAlthoughItsSidecarIsSlowOrHangs() throws Exception {
    ProbeProcess own = sidecars.get(1);
    cluster.member(2).halt();
    own.until("check uses the sidecar", () -> usedSidecar(check()));
    own.until("m1's sidecar has saved m3's reason", this::savedReasonOfM3);
    own.signal("STOP");

    JsonNode hanging = check();
    JsonNode slow;
    try (ScheduledExecutorService later = Executors.newSingleThreadScheduledExecutor()) {
      var resumed =
          later.schedule(
              () -> {
                own.signal("CONT");
                return true;
              },
              1200,
              TimeUnit.MILLISECONDS);
      slow = check();
      resumed.get();
    }

    assertThat(hasReasonOfM3(hanging) && !usedSidecar(hanging)).as("%s", hanging).isTrue();
    assertThat(hasReasonOfM3(slow) && usedSidecar(slow)).as("%s", slow).isTrue();
  }

  @Test
  void sharesAfterARestartWhileItsMemberOrTheWholeClusterIsDown() throws Exception {
    for (int n : List.of(1, 3)) {
      sidecars.get(n).until("it saves the list", () -> Files.exists(history(n).resolve("members")));
    }
    kill(sidecars.get(3));
    cluster.member(2).kill();

    startSidecar(3).until("m1 has m3's word", () -> saysItIsDown(3, 1, Instant.EPOCH));
    assertThat(get(1, "findings").findValuesAsText("cause")).doesNotContain("no-leader");

    kill(sidecars.get(1));
    kill(sidecars.get(3));
    cluster.member(0).kill();
    cluster.member(1).kill();
    Instant restart = Instant.now();
    startSidecar(1);
    startSidecar(3)
        .until(
            "each has the other's word",
            () -> saysItIsDown(3, 1, restart) && saysItIsDown(1, 3, restart));
  }

  @Test
  void replacesTheSavedListOfAnotherCluster() throws Exception {
    Path file = history(3).resolve("members");
    sidecars.get(3).until("it saves the list", () -> Files.exists(file));
    kill(sidecars.get(3));
    String saved = Files.readString(file);
    Files.writeString(
        file,
        saved
            .replace(JSON.readTree(saved).required("cluster_id").asText(), "c1")
            .replace(cluster.member(2).id(), "a3")
            .replace("m3", "stranger"));
    cluster.member(2).kill();

    ProbeProcess sidecar = startSidecar(3);
    sidecar.until("it rejects m1's view", () -> sidecar.stderr().contains("another member"));
    assertThat(get(1, "history").toString()).doesNotContain("stranger");
    cluster.member(2).restart();

    sidecar.until("it has m1's view", () -> sidecar.stderr().contains("exchanging views"));
    sidecar.until("it saves the new list", () -> !Files.readString(file).contains("stranger"));
    assertThat(get(3, "status").findValuesAsText("name")).contains("m3").doesNotContain("stranger");
  }

  private ProbeProcess startSidecar(int n) throws IOException {
    sidecars.put(
        n,
        ProbeProcess.start(
            scratch,
            List.of(),
            "sidecar",
            "--endpoints=" + endpoint(n),
            "--history=" + history(n),
            "--listen=127.0.2." + n + ":9579"));
    return sidecars.get(n);
  }

  private static void kill(ProbeProcess process) throws Exception {
    if (process.alive()) {
      process.signal("KILL");
      process.await();
    }
  }

  private String endpoint(int n) {
    return "http://127.0.2." + n + ":" + cluster.member(n - 1).endpoint().getPort();
  }

  private Path history(int n) {
    return scratch.resolve("history" + n);
  }

  private JsonNode check() throws IOException {
    return ProbeProcess.inside(
            "check", "--json", "--endpoints=" + endpoint(1), "--history=" + history(1))
        .json();
  }

  private static boolean usedSidecar(JsonNode check) {
    return check.toString().contains("through this node's sidecar");
  }

  private boolean savedReasonOfM3() throws IOException {
    return new HistoryFiles(history(1))
        .read(Instant.now()).history().records().stream()
            .flatMap(each -> each.findings().stream())
            .anyMatch(
                each -> each.finding().member().equals("m3") && each.finding().reason() != null);
  }

  /** Returns whether one sidecar has another's own record of its member's absence. */
  private static boolean saysItIsDown(int speaker, int listener, Instant after) {
    String name = "m" + speaker;
    return get(listener, "history")
        .path("records")
        .valueStream()
        .filter(each -> each.path("observer").asText().equals(name))
        .filter(each -> Instant.parse(each.path("to").asText()).isAfter(after))
        .anyMatch(each -> has(each, name, "member-down"));
  }

  private static boolean hasReasonOfM3(JsonNode result) {
    return result
        .findPath("findings")
        .valueStream()
        .limit(1)
        .anyMatch(about("m3").and(each -> each.hasNonNull("reason")));
  }

  private static boolean has(JsonNode result, String member, String cause) {
    return result.findParents("cause").stream()
        .anyMatch(about(member).and(each -> each.path("cause").asText().equals(cause)));
  }

  private static Predicate<JsonNode> about(String member) {
    return finding -> finding.path("member").asText().equals(member);
  }

  private static JsonNode lastLine(ProbeProcess watch) throws IOException {
    String printed = watch.printed();
    List<String> lines = printed.substring(0, printed.lastIndexOf('\n') + 1).lines().toList();
    return JSON.readTree(lines.isEmpty() ? "{}" : lines.getLast());
  }

  private static JsonNode get(int n, String page) {
    try (var in = URI.create("http://127.0.2." + n + ":9579/api/v1/" + page).toURL().openStream()) {
      return JSON.readTree(in);
    } catch (IOException starting) {
      return JSON.missingNode();
    }
  }
}
