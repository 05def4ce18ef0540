package io.etcdprobe.cli.canstop;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.cli.ProbeProcess;
import io.etcdprobe.core.canstop.StopAnswer;
import io.etcdprobe.core.canstop.StopVerdict;
import io.etcdprobe.export.text.canstop.StopText;
import io.etcdprobe.testing.Concurrent;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdCluster;
import io.etcdprobe.testing.MemoryDirectory;
import io.etcdprobe.testing.Nightly;
import io.etcdprobe.testing.Require;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares the can-stop verdict with the real outcome. Each test checks a member of a real cluster
 * and then kills that member. The cluster counts as available if a write succeeds within a few
 * election timeouts.
 */
@Nightly
class StopTruthIT {

  /**
   * The test scenarios. Each string runs on its own cluster and is a comma-separated list of steps.
   * For example, the step {@code ok ok down: m2 m3} puts the three members into these states (see
   * {@link TroubledCluster}), and then stops m2 and m3 one at a time.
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

  /**
   * The cluster states to test with each newer etcd build, in the same format as {@link #CLUSTERS}.
   * This list can be shorter because all builds count votes the same way, although their responses
   * differ.
   */
  private static final String NEWER =
      "ok ok ok learner: m1, ok ok down learner: m2, ok ok paused learner: m3 n,"
          + " ok ok ok learner full: m2";

  private static final Duration ELECTIONS = Duration.ofSeconds(8);

  @TempDir(factory = MemoryDirectory.class)
  Path data;

  /**
   * The result of stopping one member in a test.
   *
   * @param state a description of the cluster state and the stopped member
   * @param answer the answer that can-stop gave before the stop
   * @param writes whether the cluster still accepted writes after the stop
   */
  private record Outcome(String state, StopAnswer answer, boolean writes) {

    boolean falseYes() {
      return answer.allowed() && !writes;
    }

    boolean falseNo() {
      return answer.verdict() == StopVerdict.NO && writes;
    }

    @Override
    public String toString() {
      return "%-28s writes %-5s %s".formatted(state, writes, StopText.line(answer));
    }
  }

  @Concurrent
  @Test
  void neverAllowsAStopThatBlocksWrites() throws Exception {
    Require.programs("etcd", "strace");
    List<Future<List<Outcome>>> running = new ArrayList<>();
    List<Outcome> outcomes = new ArrayList<>();
    try (ExecutorService clusters = Executors.newCachedThreadPool()) {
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

  /** A fault that a test injects into a healthy cluster led by m1. */
  private interface Fault {
    void inject(TroubledCluster cluster) throws Exception;
  }

  /**
   * Injects the fault and runs can-stop for each member. Then kills one member at a time, with the
   * same fault active, to see whether writes continue.
   *
   * @return one verdict per member, such as {@code no yes yes}. A verdict ends with {@code
   *     (outage)} if writes failed after the kill. An unknown verdict includes its reason
   */
  private static String verdicts(
      TroubledCluster cluster, String state, Fault fault, String... members) throws Exception {
    cluster.heal();
    fault.inject(cluster);
    Map<String, StopAnswer> answers = answers(cluster, List.of(members));
    List<String> verdicts = new ArrayList<>();
    for (String member : members) {
      StopAnswer answer = Objects.requireNonNull(answers.get(member));
      if (!verdicts.isEmpty()) {
        cluster.heal();
        fault.inject(cluster);
      }
      cluster.stop(member);
      Outcome outcome = new Outcome(state + ": " + member, answer, cluster.writes(ELECTIONS));
      System.out.println(outcome);
      assertThat(outcome.falseYes()).as("%s", outcome).isFalse();
      String verdict =
          answer.verdict() == StopVerdict.UNKNOWN ? StopText.line(answer) : answer.verdict().key();
      verdicts.add(verdict + (outcome.writes() ? "" : "(outage)"));
    }
    return String.join(" ", verdicts);
  }

  /**
   * The leader may be stopped only if its followers can reach each other.
   *
   * <p>A follower that is disconnected from the leader serves no requests, so can-stop does not
   * count it toward the quorum. This is cautious, because that follower could still vote after the
   * leader stops.
   */
  @Concurrent
  @ParameterizedTest(name = "{0}")
  @MethodSource("io.etcdprobe.testing.EtcdBuild#all")
  void refusesStopThatWouldLoseQuorumBecauseANetworkLinkIsCut(EtcdBuild build) throws Exception {
    build.require();
    List<Future<List<String>>> running = new ArrayList<>();
    try (ExecutorService clusters = Executors.newCachedThreadPool()) {
      for (Relay.LinkBehavior fate :
          List.of(Relay.LinkBehavior.SILENT, Relay.LinkBehavior.REJECTED)) {
        running.add(clusters.submit(() -> cuts(build, fate)));
      }
    }
    for (Future<List<String>> each : running) {
      assertThat(each.get())
          .containsExactly("no(outage) yes yes", "no yes no(outage)", "no no(outage) yes");
    }
  }

  private List<String> cuts(EtcdBuild build, Relay.LinkBehavior fate) throws Exception {
    List<String> verdicts = new ArrayList<>();
    // Enables pre-vote, which is off in 3.4. Without it, a member that is disconnected from the
    // leader forces the leader to step down.
    try (TroubledCluster cluster =
        new TroubledCluster(
            build, Files.createTempDirectory(data, "cluster"), 3, "--pre-vote=true")) {
      cluster.relayPeers();
      for (List<String> pair :
          List.of(List.of("m2", "m3"), List.of("m1", "m2"), List.of("m1", "m3"))) {
        Fault cut = it -> it.cut(pair.getFirst(), pair.getLast(), fate);
        verdicts.add(verdicts(cluster, pair + " " + fate, cut, "m1", "m2", "m3"));
      }
    }
    return verdicts;
  }

  /** The leader's node cannot see this link, so only the followers' metrics show it. */
  @Test
  void checkFindsTheBrokenLinkBetweenFollowersThatPreventsAStop() throws Exception {
    try (TroubledCluster cluster = new TroubledCluster(EtcdBuild.all().getLast(), data, 3)) {
      cluster.relayPeers();
      cluster.heal();
      cluster.cut("m2", "m3", Relay.LinkBehavior.SILENT);

      ProbeProcess.Result result =
          ProbeProcess.inside("check", "-v", "--endpoints=" + cluster.members().url(0));

      assertThat(result.text()).contains("cannot reach").doesNotStartWith("OK");
    }
  }

  @Concurrent
  @Test
  void allowsStoppingLeaderOnlyIfOneOfItsFourFollowersCanReachAQuorum() throws Exception {
    try (TroubledCluster cluster = new TroubledCluster(EtcdBuild.all().getLast(), data, 5)) {
      cluster.relayPeers();
      Fault one = it -> it.cut("m2", "m3", Relay.LinkBehavior.SILENT);
      Fault twoHalves =
          it -> {
            for (String left : List.of("m2", "m3")) {
              it.cut(left, "m4", Relay.LinkBehavior.SILENT);
              it.cut(left, "m5", Relay.LinkBehavior.SILENT);
            }
          };

      assertThat(verdicts(cluster, "one cut", one, "m1")).isEqualTo("yes");
      assertThat(verdicts(cluster, "two halves", twoHalves, "m1")).isEqualTo("no(outage)");
    }
  }

  /**
   * With an fdatasync latency of 1.2s, some writes still succeed after the stop. The test therefore
   * checks only the verdict of can-stop, and not whether writes fail.
   */
  @Concurrent
  @Test
  void refusesStopWhenARemainingMemberIsTooSlowOrHangs() throws Exception {
    try (TroubledCluster cluster = new TroubledCluster(EtcdBuild.all().getLast(), data, 3)) {
      for (String state : List.of("slower", "stuck")) {
        assertThat(
                verdicts(cluster, state, it -> it.become(List.of("ok", "ok", state)), "m2", "m3"))
            .matches("no(\\(outage\\))? yes");
      }
    }
  }

  @Concurrent
  @ParameterizedTest(name = "{0}")
  @MethodSource("io.etcdprobe.testing.EtcdBuild#all")
  void refusesStopIfMemberCouldNotRejoinBecauseItsCertificateExpired(EtcdBuild build)
      throws Exception {
    PeerTls tls = new PeerTls(Files.createTempDirectory(data, "tls"));
    try (TroubledCluster cluster =
        new TroubledCluster(build, data, 3, tls.flags().toArray(String[]::new))) {
      assertThat(cluster.ask("m2", null, Duration.ZERO).verdict()).isEqualTo(StopVerdict.YES);
      tls.expire();

      assertThat(StopText.line(cluster.ask("m2", null, Duration.ZERO)))
          .startsWith("no: m2: ")
          .contains("the peer certificate of m2 expired at 2021-01-01T00:00:00Z");
      cluster.stop("m2");
      cluster.start("m2");
      assertThat(cluster.writesThrough("m2", ELECTIONS))
          .as("with the expired certificate")
          .isFalse();
      tls.renew();
      assertThat(cluster.writesThrough("m2", Duration.ofMinutes(1)))
          .as("with the renewed certificate")
          .isTrue();
    }
  }

  /**
   * Member m3 has different data from the other members. The test runs twice. The first time, m3
   * also has a different revision. The second time, all members have the same revision, and etcd's
   * corruption check has raised an alarm.
   */
  @Concurrent
  @ParameterizedTest(name = "{0}")
  @MethodSource("io.etcdprobe.testing.EtcdBuild#all")
  void allowsStoppingOnlyTheMemberWithDivergentData(EtcdBuild build) throws Exception {
    try (TroubledCluster cluster = new TroubledCluster(build, data, 3)) {
      EtcdCluster members = cluster.members();
      Path empty = snapshot(members, "empty");
      members.member(0).ctl("put", "key", "good");
      Path good = snapshot(members, "good");
      members.restore(empty, empty, empty);
      members.member(0).ctl("put", "key", "evil");

      for (Path other : List.of(empty, snapshot(members, "evil"))) {
        members.restore(good, good, other);
        assertThat(members.member(2).ctl("get", "key")).doesNotContain("good");
        if (!other.equals(empty)) {
          members.member(2).raiseAlarm("CORRUPT");
        }
        Map<String, StopAnswer> answers = answers(cluster, List.of("m2", "m3"));

        assertThat(StopText.line(Objects.requireNonNull(answers.get("m2"))))
            .startsWith("no: m2: ")
            .contains("the data of m3 differs from that of the majority");
        assertThat(StopText.line(Objects.requireNonNull(answers.get("m3")))).startsWith("yes");
      }
    }
  }

  private Path snapshot(EtcdCluster members, String name) throws Exception {
    Path file = data.resolve(name + ".db");
    // A linearizable read ensures that the member has applied all entries before the snapshot.
    members.member(0).ctl("get", "key");
    members.member(0).ctl("snapshot", "save", file.toString());
    return file;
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
   * Runs can-stop for all given members concurrently. The leader comes first in the result, so that
   * it can be stopped first. Later, another member might be the leader.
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
