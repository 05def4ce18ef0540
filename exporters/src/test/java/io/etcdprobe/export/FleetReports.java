package io.etcdprobe.export;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.timing.MemberTiming;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Contributor;
import io.etcdprobe.core.finding.Contributor.Use;
import io.etcdprobe.core.finding.Culprit;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.fleet.ClusterState;
import io.etcdprobe.core.watch.fleet.FleetReport;
import io.etcdprobe.core.watch.history.LongestStalls;
import io.etcdprobe.testing.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Provides test reports that cover many clusters. */
public final class FleetReports {

  public static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");

  private FleetReports() {}

  /**
   * Returns a report on clusters named c0, c1, and so on. In c1, a disk stalls. Cluster c2 has no
   * report. All other clusters are healthy.
   */
  public static FleetReport of(int clusters) {
    List<ClusterState> states = new ArrayList<>();
    for (int i = 0; i < clusters; i++) {
      states.add(
          new ClusterState(
              "c" + i, Map.of("region", i % 2 == 0 ? "eu" : "us"), i == 2 ? null : report(i), ""));
    }
    return FleetReport.of(NOW, states);
  }

  /**
   * Returns a report in which the leader's disk stalls in cluster c1. The leader's sidecar has
   * identified another process that writes to the same disk.
   */
  public static FleetReport disturbed() {
    WatchReport report = report(1);
    Contributor backup =
        new Contributor(
            Use.DISK_WRITES, "tar", 4711, "backup.service", null, null, 31e6, 0.94, NOW, null);
    Finding named = report.findings().getFirst().withCulprit(Culprit.of(List.of(backup)));
    return FleetReport.of(
        NOW, List.of(new ClusterState("c1", Map.of(), report.withFindings(List.of(named)), "")));
  }

  /** Returns a report on healthy clusters. In c3, m2 stalled for 700ms. Nothing is known of c0. */
  public static FleetReport nearMiss() {
    List<ClusterState> states = new ArrayList<>();
    for (int i : List.of(0, 2, 3)) {
      LongestStalls stalls =
          new LongestStalls(
              i == 0
                  ? Map.of()
                  : Map.of("m1", 9_000_000L, "m2", i == 3 ? 700_000_000L : 4_000_000L),
              Duration.ofDays(1));
      WatchReport report = report(i);
      List<MemberReport> timed =
          report.members().stream()
              .map(each -> RecordBuilder.from(each).with("timing", MemberTiming.ASSUMED).build())
              .toList();
      states.add(new ClusterState("c" + i, Map.of(), stalls.addTo(report.withMembers(timed)), ""));
    }
    return FleetReport.of(NOW, states);
  }

  private static WatchReport report(int cluster) {
    boolean stalls = cluster == 1;
    List<MemberReport> members = new ArrayList<>();
    for (String name : List.of("m1", "m2", "m3")) {
      members.add(
          new MemberReport(
              name,
              cluster + name,
              "http://" + name + ".c" + cluster + ":2379",
              name.equals("m1") ? "leader" : "follower",
              true,
              "3.5.30",
              2,
              1_000_000,
              2_000_000_000,
              Map.of("put", 3_000_000L),
              Map.of(),
              null,
              null,
              null));
    }
    return new WatchReport(
        NOW,
        stalls ? Status.CRITICAL : Status.OK,
        new WatchReport.Cluster("id" + cluster, 2, "m1", 3, 0, 2, 0),
        members,
        List.of(),
        stalls
            ? List.of(
                new Finding(
                    "m1",
                    Cause.DISK_STALL,
                    Severity.CRITICAL,
                    NOW,
                    "an fdatasync took 1.2s",
                    List.of(),
                    List.of(Step.of("look at its disk"))))
            : List.of(),
        null,
        null);
  }
}
