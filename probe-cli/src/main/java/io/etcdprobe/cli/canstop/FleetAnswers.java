package io.etcdprobe.cli.canstop;

import io.etcdprobe.cli.common.FaultsException;
import io.etcdprobe.cli.common.Screen;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.fleet.FleetWatch;
import io.etcdprobe.core.canstop.StopAnswer;
import io.etcdprobe.core.canstop.StopJudge;
import io.etcdprobe.core.canstop.StopPurpose;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.fleet.ClusterState;
import io.etcdprobe.core.watch.fleet.FleetReport;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/**
 * Decides for each member of several clusters whether it can safely be stopped. This implements
 * {@code can-stop --fleet}.
 */
final class FleetAnswers {

  private static final Duration ROUND = Duration.ofSeconds(5);

  private FleetAnswers() {}

  /**
   * Watches the clusters for a few seconds. Then returns one answer per member, which says whether
   * that member can safely be stopped.
   *
   * @param place a file or directory that lists clusters
   * @return the answers sorted by cluster. A cluster with no known members gets a single answer
   *     with the verdict "unknown"
   */
  static List<StopAnswer> of(Path place, StopPurpose purpose, CountDownLatch stop)
      throws UsageException, InterruptedException {
    FleetReport report;
    try {
      report = new FleetWatch(place, ROUND, false, true, Screen.style(true)).look(null, stop);
    } catch (FaultsException refused) {
      throw new UsageException(String.valueOf(refused.getMessage()));
    }
    List<StopAnswer> answers = new ArrayList<>();
    report.clusters().stream()
        .sorted(Comparator.comparing(ClusterState::name))
        .forEach(cluster -> answers.addAll(of(cluster, report.time(), purpose)));
    return answers;
  }

  private static List<StopAnswer> of(ClusterState cluster, Instant time, StopPurpose purpose) {
    WatchReport report = cluster.report();
    List<StopAnswer> answers =
        report == null
            ? List.of()
            : StopJudge.all(report.time(), report.availability(), purpose, report.ranking());
    List<StopAnswer> known =
        answers.isEmpty()
            ? List.of(
                StopAnswer.unknown(
                    time,
                    "-",
                    purpose,
                    cluster.error().isEmpty() ? "no member is responding" : cluster.error()))
            : answers;
    return known.stream()
        .map(answer -> answer.of(cluster.name()))
        .sorted(Comparator.comparing(StopAnswer::member))
        .toList();
  }
}
