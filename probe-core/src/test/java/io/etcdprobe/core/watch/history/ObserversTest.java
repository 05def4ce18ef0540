package io.etcdprobe.core.watch.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.incident.Assessment;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.timeline.Availability;
import io.etcdprobe.core.timeline.MemberPeriod;
import io.etcdprobe.core.watch.judge.ClusterJudge;
import io.etcdprobe.core.watch.judge.ClusterReport;
import io.etcdprobe.core.watch.judge.Evaluation;
import io.etcdprobe.core.watch.judge.Samples;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.WatchReadings;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the sidecars of m2 and m3 through the same minutes, and merges their histories. */
class ObserversTest {

  /** m3 and its sidecar reach neither peer for a minute. */
  private static History cutOff(ReadError.Kind error) {
    return new Sidecar(all -> all.m3)
        .healthy(30)
        .run(
            60,
            all -> {
              List.of(all.m1, all.m2).forEach(peer -> peer.silent(error, 1));
              all.m3.state("StatePreCandidate", "0").hanging(1);
            })
        .healthy(60)
        .history();
  }

  /** m2's sidecar misses only m3, until m1 exits too. */
  private static History fromOutside(ReadError.Kind error, int withQuorum) {
    return new Sidecar(all -> all.m2)
        .healthy(30)
        .run(
            withQuorum,
            all -> {
              List.of(all.m1, all.m2).forEach(each -> each.healthy(1));
              all.m3.silent(error, 1);
            })
        .run(
            60 - withQuorum,
            all -> {
              all.m1.silent(ReadError.Kind.REFUSED, 1);
              all.m2.state("StatePreCandidate", "0").hanging(1);
              all.m3.silent(error, 1);
            })
        .healthy(60)
        .history();
  }

  private static Availability merged(History... all) {
    return Assessment.of(History.merge(List.of(all)).orElseThrow()).availability();
  }

  @ParameterizedTest
  @EnumSource(names = {"REFUSED", "TIMEOUT"})
  void takesACommitOnAnotherNodeAsProofOfAQuorum(ReadError.Kind error) {
    Availability both = merged(cutOff(error), fromOutside(error, 60));

    assertThat(both.unavailable()).isZero();
    assertThat(both.unknown()).isZero();
    assertThat(both.byMember()).containsOnlyKeys("m3");
  }

  @Test
  void blamesNoMemberThatAnotherNodeSawCommit() {
    History both =
        History.merge(
                List.of(cutOff(ReadError.Kind.REFUSED), fromOutside(ReadError.Kind.REFUSED, 60)))
            .orElseThrow();

    assertThat(Assessment.of(both).incidents())
        .flatMap(Incident::findings)
        .extracting(each -> each.finding().member())
        .contains("m3")
        .doesNotContain("m1", "m2");
  }

  @Test
  void keepsThePartOfAnOutageInWhichNobodySawACommit() {
    Availability both =
        merged(cutOff(ReadError.Kind.REFUSED), fromOutside(ReadError.Kind.REFUSED, 35));

    assertThat(both.unavailable()).isCloseTo(Duration.ofSeconds(25), Duration.ofSeconds(2));
  }

  @Test
  void namesTheObserverOfEachPeriod() {
    assertThat(cutOff(ReadError.Kind.REFUSED).records())
        .flatMap(HistoryRecord::periods)
        .extracting(MemberPeriod::seenBy)
        .containsOnly("m3");
  }

  /** What one sidecar sees of the leader m1 and its two followers. */
  private static final class Sidecar {
    final Samples m1 = Samples.leader();
    final Samples m2 = Samples.follower("m2");
    final Samples m3 = Samples.follower("m3");
    private final ClusterJudge judge = new ClusterJudge(() -> {});
    private final HistoryRecorder recorder = new HistoryRecorder(HistoryRecorder.Listener.NONE);

    Sidecar(Function<Sidecar, Samples> local) {
      local.apply(this).machine(PlannedWorkTest.host());
    }

    Sidecar healthy(int seconds) {
      m1.state("StateLeader", "leader");
      List.of(m2, m3).forEach(each -> each.state("StateFollower", "leader"));
      return run(seconds, _ -> List.of(m1, m2, m3).forEach(each -> each.healthy(1)));
    }

    Sidecar run(int seconds, Consumer<Sidecar> second) {
      for (int i = 0; i < seconds; i++) {
        second.accept(this);
        ClusterWindow window = Samples.cluster(m1, m2, m3);
        WatchReadings readings =
            new WatchReadings(window, List.of(), List.of(), 3, 0, 0, List.of());
        Evaluation evaluation = judge.evaluate(window);
        recorder.add(window, ClusterReport.of(readings, evaluation, evaluation.findings(), null));
      }
      return this;
    }

    History history() {
      return recorder.snapshot(Samples.cluster(m1, m2, m3).now());
    }
  }
}
