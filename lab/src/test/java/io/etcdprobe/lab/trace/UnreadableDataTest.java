package io.etcdprobe.lab.trace;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.judge.ClusterJudge;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.WatchReadings;
import io.etcdprobe.testing.Sweeps;
import io.etcdprobe.watch.trace.TraceReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that what could not be read is never a fault. */
class UnreadableDataTest {

  /** Enough evaluations to fill the windows of most rules, and to confirm a finding. */
  private static final int EVALUATIONS = 40;

  /** What is missing without credentials for the client port, as with kubectl on kubeadm. */
  private static final Set<String> CLIENT_PORT =
      Set.of(
          "MemberWindow.id",
          "MemberWindow.status",
          "CanaryResults.puts",
          "CanaryResults.linearizable",
          "CanaryResults.serializable",
          "ClusterWindow.kubernetes");

  static Stream<Path> healthy() throws IOException {
    return WithoutCausesTest.healthy();
  }

  @ParameterizedTest
  @MethodSource("healthy")
  void noMissingSourceOrFieldCausesAWarningAboutAHealthyCluster(Path trace) throws IOException {
    List<ClusterWindow> windows = windows(trace);
    Set<String> parts = new TreeSet<>();
    Omission.collectParts(windows, parts);
    assertThat(parts).contains("MemberWindow.id", "MemberWindow.metrics", "etcd_server_has_leader");
    assertThat(warnings(windows, new Omission(_ -> false, _ -> true))).isEmpty();

    List<String> faults = new ArrayList<>();
    String last = windows.getLast().members().getLast().endpoint();
    for (Set<String> missing :
        Stream.concat(
                Sweeps.sample(List.copyOf(parts), 10).stream().map(Set::of), Stream.of(CLIENT_PORT))
            .toList()) {
      warnings(windows, new Omission(missing::contains, _ -> true))
          .forEach(found -> faults.add("without " + missing + ": " + found));
      warnings(windows, new Omission(missing::contains, member -> member.endpoint().equals(last)))
          .forEach(found -> faults.add("one member without " + missing + ": " + found));
    }

    assertThat(faults).as("%s", trace).isEmpty();
  }

  private static Set<String> warnings(List<ClusterWindow> windows, Omission omission) {
    ClusterJudge judge = new ClusterJudge(() -> {});
    Set<String> found = new TreeSet<>();
    for (ClusterWindow window : windows) {
      judge.evaluate(omission.from(window)).findings().stream()
          .filter(finding -> finding.severity() != Severity.INFO)
          .forEach(finding -> found.add(finding.member() + " " + finding.cause().key()));
    }
    return found;
  }

  private static List<ClusterWindow> windows(Path trace) throws IOException {
    List<ClusterWindow> windows = new ArrayList<>();
    try (TraceReader reader = TraceReader.open(trace)) {
      for (WatchReadings next = reader.next();
          next != null && windows.size() < EVALUATIONS;
          next = reader.next()) {
        windows.add(next.window());
      }
    }
    return windows;
  }
}
