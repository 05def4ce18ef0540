package io.etcdprobe.cli.canstop;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.availability.StopAnswer;
import io.etcdprobe.core.availability.StopVerdict;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.FullTier;
import io.etcdprobe.testing.HighPriority;
import io.etcdprobe.testing.MemoryDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the answer with what happens: real clusters in many states are asked about a member,
 * which is then killed. Writes go on if one succeeds within some election timeouts.
 */
@FullTier("ten real clusters that go through thirty states")
@HighPriority
class StopTruthTest {

  /**
   * Each line is a cluster. It goes through states of {@link TroubledCluster}; the members after
   * the colon are stopped in that state, one at a time.
   */
  private static final List<String> CLUSTERS =
      List.of(
          "ok ok ok: m1 m2 m3, ok ok down: m2 m3, ok ok ok learner: m2 n",
          "ok ok slow: m2 m3, ok ok stuck: m2 m3, ok ok ok full: m2",
          "ok ok ok ok ok: m1, ok ok ok ok down: m4, ok ok ok ok paused: m2",
          "ok ok: m1 m2, ok down: m1, ok ok learner: n",
          "ok ok ok down down: m3, ok ok ok down paused: m1, ok ok ok stuck down: m3",
          "ok ok paused: m2 m3, ok ok ok joining: m2",
          "down ok ok: m2, paused ok ok: m3, ok ok ok new: m2",
          "ok ok ok ok: m3, ok ok ok down: m3",
          "ok: m1, ok learner: n");

  /** For each newer build: it answers in its own way, and counts votes as all do. */
  private static final String NEWER =
      "ok ok ok learner: m1, ok ok down learner: m2, ok ok paused learner: m3 n,"
          + " ok ok ok learner full: m2";

  private static final int AT_ONCE = 4;
  private static final Duration ELECTIONS = Duration.ofSeconds(5);

  @TempDir(factory = MemoryDirectory.class)
  Path data;

  /** A state with the member that is stopped, the answer, and whether writes went on. */
  private record Outcome(String state, StopAnswer answer, boolean writes) {

    boolean falseYes() {
      return answer.verdict().allows() && !writes;
    }

    boolean falseNo() {
      return answer.verdict() == StopVerdict.NO && writes;
    }

    @Override
    public String toString() {
      return "%-28s writes %-5s %s".formatted(state, writes, StopText.line(answer));
    }
  }

  @Test
  void shouldNeverSayYesWhereWritesStop() throws Exception {
    EtcdBuild.onPath().require();
    List<Future<List<Outcome>>> running = new ArrayList<>();
    List<Outcome> outcomes = new ArrayList<>();
    try (ExecutorService clusters = Executors.newFixedThreadPool(AT_ONCE)) {
      for (String states : CLUSTERS) {
        running.add(clusters.submit(() -> outcomes(EtcdBuild.onPath(), states)));
      }
      for (EtcdBuild build : EtcdBuild.all()) {
        if (build.exists() && !build.toString().equals(EtcdBuild.onPath().toString())) {
          running.add(clusters.submit(() -> outcomes(build, NEWER)));
        }
      }
      for (Future<List<Outcome>> each : running) {
        outcomes.addAll(each.get());
      }
    }

    assertThat(outcomes).hasSizeGreaterThanOrEqualTo(32);
    assertThat(outcomes).noneMatch(Outcome::falseYes);
    assertThat(outcomes.stream().filter(Outcome::falseNo)).hasSizeLessThanOrEqualTo(2);
    assertThat(outcomes.stream().filter(each -> each.answer.verdict() == StopVerdict.UNKNOWN))
        .hasSizeLessThanOrEqualTo(2);
  }

  private List<Outcome> outcomes(EtcdBuild build, String states) throws Exception {
    List<Outcome> outcomes = new ArrayList<>();
    List<String> order = List.of(states.split(", ", -1));
    int size = order.getFirst().replaceAll(":.*|learner", "").strip().split(" +").length;
    try (TroubledCluster cluster =
        new TroubledCluster(build, Files.createTempDirectory(data, "cluster"), size)) {
      for (String state : order) {
        List<String> members = List.of(state.replaceFirst(".*: ", "").split(" ", -1));
        List<String> wanted = List.of(state.replaceFirst(":.*", "").split(" ", -1));
        cluster.become(wanted);
        for (Map.Entry<String, StopAnswer> asked : answers(cluster, members).entrySet()) {
          String member = asked.getKey();
          StopAnswer answer = asked.getValue();
          cluster.become(wanted);
          if (answer.successor() != null) {
            cluster.moveLeadership(member, String.valueOf(answer.reasons().getLast().advice()));
          }
          cluster.stop(member);
          Outcome outcome =
              new Outcome(
                  String.join(" ", wanted) + ": " + member, answer, cluster.writes(ELECTIONS));
          System.out.println(outcome);
          outcomes.add(outcome);
        }
      }
    }
    return outcomes;
  }

  /**
   * The answers of one state, all asked for at the same time. That of the leader is the first,
   * because the leadership moves when a member is stopped.
   */
  private static Map<String, StopAnswer> answers(TroubledCluster cluster, List<String> members)
      throws Exception {
    Map<String, Future<StopAnswer>> asked = new LinkedHashMap<>();
    try (ExecutorService callers = Executors.newCachedThreadPool()) {
      for (String member : members) {
        asked.put(member, callers.submit(() -> cluster.ask(member, null, Duration.ZERO)));
      }
    }
    SequencedMap<String, StopAnswer> answers = new LinkedHashMap<>();
    for (Map.Entry<String, Future<StopAnswer>> each : asked.entrySet()) {
      StopAnswer answer = each.getValue().get();
      if (answer.successor() == null) {
        answers.putLast(each.getKey(), answer);
      } else {
        answers.putFirst(each.getKey(), answer);
      }
    }
    return answers;
  }
}
