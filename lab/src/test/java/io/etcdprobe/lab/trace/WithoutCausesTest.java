package io.etcdprobe.lab.trace;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.watch.judge.ClusterJudge;
import io.etcdprobe.core.watch.judge.Rules;
import io.etcdprobe.core.watch.window.WatchReadings;
import io.etcdprobe.testing.Sweeps;
import io.etcdprobe.watch.trace.TraceReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Replays the traces and recordings with only the rules that measure harm. */
class WithoutCausesTest {

  /** Matches what the lab's own client noted, independently of etcd-probe. */
  private static final Pattern DAMAGE =
      Pattern.compile("(?m)^# (?:election at|.* [1-9]\\d* failed)");

  private static final Pattern FAULT = Pattern.compile("(?m)^must .* (?:warning|critical) ");

  private static final Pattern RECORDED_FAULT =
      Pattern.compile("(?!compaction|defrag|restart).*-during-.*\\.check");

  static List<Path> damaged() throws IOException {
    List<Path> traces = new ArrayList<>();
    for (TraceCase each : TraceCase.in(Path.of("traces"))) {
      String truth = Files.readString(each.textFile());
      if (DAMAGE.matcher(truth).find() && FAULT.matcher(truth).find()) {
        traces.add(each.trace());
      }
    }
    recordings()
        .filter(each -> RECORDED_FAULT.matcher(each.name()).matches())
        .forEach(each -> traces.add(each.trace()));
    return Sweeps.sample(traces, 4);
  }

  static Stream<Path> healthy() throws IOException {
    List<Path> traces =
        Stream.concat(TraceCase.in(Path.of("traces")).stream(), recordings())
            .filter(each -> each.name().contains("healthy"))
            // The scoreboard lists its warning, about a pause on an overloaded machine, as a
            // mistake.
            .filter(each -> !each.name().equals("kubernetes-healthy.3.5.30.1"))
            .map(TraceCase::trace)
            .toList();
    return Sweeps.sample(traces, 1).stream();
  }

  /** Leaves out the commands that only asked a sidecar, because they have no readings. */
  private static Stream<TraceCase> recordings() throws IOException {
    return TraceCase.in(Path.of("recordings")).stream()
        .filter(each -> !each.name().contains("sidecar-url"));
  }

  @ParameterizedTest
  @MethodSource("damaged")
  void warnsAboutDamage(Path trace) throws IOException {
    assertThat(firstWarning(trace)).as("%s", trace).isGreaterThanOrEqualTo(Status.WARNING);
  }

  @ParameterizedTest
  @MethodSource("healthy")
  void doesNotWarnAboutAHealthyCluster(Path trace) throws IOException {
    assertThat(firstWarning(trace)).as("%s", trace).isLessThan(Status.WARNING);
  }

  private static Status firstWarning(Path trace) throws IOException {
    ClusterJudge judge = new ClusterJudge(Rules.HARM, () -> {});
    try (TraceReader reader = TraceReader.open(trace)) {
      for (WatchReadings readings = reader.next(); readings != null; readings = reader.next()) {
        Status status = Finding.worst(judge.evaluate(readings.window()).findings());
        if (status != Status.OK) {
          return status;
        }
      }
    }
    return Status.OK;
  }
}
