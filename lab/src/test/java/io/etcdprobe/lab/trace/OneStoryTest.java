package io.etcdprobe.lab.trace;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.check.Episode;
import io.etcdprobe.core.check.PastJudge;
import io.etcdprobe.core.check.PastReport;
import io.etcdprobe.core.explain.LookbackPeriod;
import io.etcdprobe.core.explain.scoring.RecordedCauses;
import io.etcdprobe.core.finding.Harm;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.HistoryInterval;
import io.etcdprobe.core.watch.history.HistoryRecorder;
import io.etcdprobe.core.watch.history.RecordedIncident;
import io.etcdprobe.watch.trace.Replay;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Follows each recorded incident from the live report to everything that tells of it later. */
class OneStoryTest implements HistoryRecorder.Listener {

  @ParameterizedTest
  @MethodSource("io.etcdprobe.lab.trace.WithoutCausesTest#damaged")
  void watchThePageExplainAndCheckGiveTheSameWorstHarm(Path trace) throws IOException {
    HistoryRecorder recorder = new HistoryRecorder(this);
    List<Harm.Kind> live = new ArrayList<>();
    Set<String> leaders = new HashSet<>();
    boolean elected = false;
    Instant end = Instant.EPOCH;
    try (Replay replay = new Replay(trace)) {
      for (Replay.Step step = replay.next(); step != null; step = replay.next()) {
        recorder.add(step.evaluation().facts().window(), step.report());
        step.report().findings().forEach(each -> each.harm().ifPresent(live::add));
        WatchReport.Cluster cluster = step.report().cluster();
        leaders.add(cluster.leader());
        leaders.remove("");
        elected = leaders.size() > 1 && cluster.leaderChanges() > cluster.leaderMoves();
        end = step.report().time();
      }
    }
    if (elected) {
      // watch shows a new leader beside its findings.
      live.add(Harm.Kind.LEADER_LOST);
    }
    History history = recorder.snapshot(end.plusSeconds(60));

    Stream<Harm> page = history.incidents().stream().flatMap(each -> each.harm().stream());
    Stream<Harm> explain =
        new RecordedCauses(history, Map.of())
            .join(List.of(), List.of()).stream().flatMap(each -> Stream.ofNullable(each.harm()));
    PastReport check =
        new PastJudge(history, null, List.of(), LookbackPeriod.DEFAULT)
            .judge(List.of(), 3, List.of(), _ -> true);

    assertThat(
            List.of(
                worst(page.map(Harm::kind)),
                worst(explain.map(Harm::kind)),
                worst(check.episodes().stream().map(Episode::harm))))
        .as("%s", trace)
        .containsOnly(worst(live.stream()));
  }

  private static Optional<Harm.Kind> worst(Stream<Harm.Kind> all) {
    return all.filter(Objects::nonNull).max(Comparator.naturalOrder());
  }

  @Override
  public void interval(HistoryInterval interval) {}

  @Override
  public void incident(RecordedIncident incident) {}

  @Override
  public void clockJumped(Duration step) {}
}
