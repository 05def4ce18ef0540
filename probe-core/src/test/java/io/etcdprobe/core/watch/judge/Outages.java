package io.etcdprobe.core.watch.judge;

import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.installation.InstallationKind;
import io.etcdprobe.core.common.installation.Shell;
import io.etcdprobe.core.common.text.Argument.Trusted;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.watch.window.ClusterWindow;
import java.util.List;
import java.util.Map;

/** Provides reports of a cluster in which only m1 is left. */
public final class Outages {

  private Outages() {}

  /** Returns the report after requests to m2 and m3 have failed for 10s. */
  public static WatchReport of(ReadError.Kind second, ReadError.Kind third) {
    ClusterJudge judge = new ClusterJudge(() -> {});
    Samples m1 = Samples.leader().healthy(20).state("StatePreCandidate", "");
    Samples m2 = Samples.follower("m2").healthy(20);
    Samples m3 = Samples.follower("m3").healthy(20);
    for (int i = 0; i < 10; i++) {
      m1.failing(ReadError.Kind.TIMEOUT);
      judge.evaluate(Samples.cluster(m1, m2.silent(second, 1), m3.silent(third, 1)));
    }
    ClusterWindow window = Samples.cluster(m1, m2, m3);
    return WatchReport.unknown(window.now())
        .withMembers(List.of(member("m1", true), member("m2", false), member("m3", false)))
        .withFindings(judge.evaluate(window).findings());
  }

  private static MemberReport member(String name, boolean reachable) {
    return new MemberReport(
        name, name, "", "", reachable, "", 0, 0, 0, Map.of(), Map.of(), null, null, null);
  }

  /** Returns the installation of a node on which a unit runs etcd. */
  public static Installation systemd(String member, String unit) {
    Shell shell =
        new Shell(Shell.User.SUDO, _ -> true, "etcd-probe", "docs/runbook.md", List.of(), Map.of());
    return new Installation(
        InstallationKind.SYSTEMD,
        member,
        new Trusted(unit),
        List.of("log"),
        null,
        new Trusted(""),
        "",
        false,
        shell);
  }
}
