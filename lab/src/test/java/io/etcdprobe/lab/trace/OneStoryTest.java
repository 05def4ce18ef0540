package io.etcdprobe.lab.trace;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.check.PastReport;
import io.etcdprobe.core.check.Retrospect;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.incident.Assessment;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.incident.LookbackPeriod;
import io.etcdprobe.core.timeline.Harm;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.watch.trace.Replay;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Follows each recorded incident from the live report to everything that tells of it later. */
class OneStoryTest {

  @Execution(ExecutionMode.CONCURRENT)
  @ParameterizedTest
  @MethodSource("io.etcdprobe.lab.trace.WithoutCausesTest#damaged")
  void laterAnswersAgreeAndAreNoMilderThanTheWatch(Path trace) throws IOException {
    History history;
    List<Harm.Kind> live = new ArrayList<>();
    Set<String> leaders = new HashSet<>();
    boolean elected = false;
    Instant end = Instant.EPOCH;
    try (Replay replay = new Replay(trace)) {
      for (Replay.Step step = replay.next(); step != null; step = replay.next()) {
        step.report().findings().forEach(each -> each.harm().ifPresent(live::add));
        WatchReport.Cluster cluster = step.report().cluster();
        leaders.add(cluster.leader());
        leaders.remove("");
        elected = leaders.size() > 1 && cluster.leaderChanges() > cluster.leaderMoves();
        end = step.report().time();
      }
      history = replay.history(end.plusSeconds(60));
    }
    if (elected) {
      // watch shows a new leader beside its findings.
      live.add(Harm.Kind.LEADER_LOST);
    }

    // The page and explain show the assessment as it is.
    List<Incident> incidents = Assessment.of(history).incidents();
    PastReport check =
        new Retrospect(history, null, List.of(), LookbackPeriod.DEFAULT)
            .report(List.of(), 3, List.of(), _ -> true);

    // The timeline can know more than the findings, such as that slow requests also failed.
    List<Harm> harms = incidents.stream().flatMap(each -> each.harms().stream()).toList();
    if (incidents.stream().anyMatch(Incident::crashOrRestart)) {
      // Only a log tells the election after a crash from the handover at a shutdown.
      live.remove(Harm.Kind.LEADER_LOST);
    }
    Harm.Kind seen = worst(live.stream()).orElse(null);
    assertThat(harms.stream().anyMatch(each -> each.kind().outage()))
        .as("%s has an outage", trace)
        .isEqualTo(seen != null && seen.outage());
    if (seen != null && !seen.outage()) {
      assertThat(harms).as("%s", trace).anyMatch(each -> each.kind().compareTo(seen) >= 0);
    }
    assertThat(
            worst(
                Stream.concat(check.incidents().stream(), check.notes().stream())
                    .flatMap(each -> Stream.ofNullable(each.harm()))
                    .map(Harm::kind)))
        .as("%s", trace)
        .isEqualTo(
            worst(
                incidents.stream()
                    .flatMap(each -> Stream.ofNullable(each.harm()))
                    .map(Harm::kind)));
  }

  private static Optional<Harm.Kind> worst(Stream<Harm.Kind> all) {
    return all.filter(Objects::nonNull).max(Comparator.naturalOrder());
  }
}
