package io.etcdprobe.export.text.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.check.CheckReport;
import io.etcdprobe.core.check.CheckReport.Item;
import io.etcdprobe.core.check.MachineChecklist;
import io.etcdprobe.core.check.Topic;
import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.installation.Shell;
import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.disk.DiskReport;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.CertificateExpiry;
import io.etcdprobe.core.finding.Doubt;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.MachineReading;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.export.Golden;
import io.etcdprobe.export.Reports;
import io.etcdprobe.export.WatchReports;
import io.etcdprobe.export.json.DocumentType;
import io.etcdprobe.export.json.ResultObject;
import io.etcdprobe.export.report.CheckChapter;
import io.etcdprobe.export.report.Report;
import io.etcdprobe.export.text.StepText;
import io.etcdprobe.export.text.Style;
import io.etcdprobe.export.text.disk.DiskAdvice;
import io.etcdprobe.testing.RecordBuilder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

class CheckTextTest {

  private static final Tool TOOL = Tool.version("0.1.0");
  private static final Style SCREEN = new Style(false, true, 80);

  static Stream<Arguments> results() {
    MachineReading node = new MachineReading(4, 0.0, 70_000_000_000L, List.of());
    Instant expires = WatchReports.NOW.plus(Duration.ofDays(300));
    CertificateExpiry certificate =
        new CertificateExpiry("m1", "server", expires.minus(Duration.ofDays(30)), expires);
    return Stream.of(
        Arguments.of(
            "check-healthy",
            new ClusterChecklist(
                    RecordBuilder.from(WatchReports.healthy())
                        .with("certificates", List.of(certificate))
                        .with("machine", node)
                        .build())
                .report(TOOL, " (kubeadm), data in /var/lib/etcd")),
        Arguments.of("check-faulty", cluster(WatchReports.troubled())),
        Arguments.of("check-disks-not-visible", cluster(WatchReports.unseen())),
        Arguments.of("check-machine-healthy", machine(Reports.healthy(), true)),
        Arguments.of("check-machine-faulty", machine(Reports.stalling(), false)));
  }

  @ParameterizedTest
  @CsvSource({"1, 1, true", "2, 2, true", "3, 2, false", "0, 0, false"})
  void saysWhenAHealthyClusterToleratesNoFailure(int voters, int quorum, boolean said) {
    WatchReport.Cluster size = new WatchReport.Cluster("1", 7, "m1", voters, 1, quorum, 0);
    CheckReport report =
        cluster(RecordBuilder.from(WatchReports.healthy()).with("cluster", size).build());

    assertThat(report.status()).isEqualTo(Status.OK);
    assertThat(report.headline().contains("tolerates no failure")).isEqualTo(said);
    assertThat(report.items().getFirst().text().contains("tolerates no failure")).isEqualTo(said);
  }

  @Test
  void claimsNoClusterSizeWithoutAMemberList() {
    WatchReport.Cluster unknown = new WatchReport.Cluster("", 7, "m1", 0, 0, 0, 0);
    WatchReport one =
        RecordBuilder.from(WatchReports.healthy().of("m1")).with("cluster", unknown).build();

    assertThat(render(cluster(one), SCREEN))
        .contains("it has not listed the others")
        .doesNotContain("1 member.", "has no peers");
  }

  @Test
  void saysThatDiskAndCpuCoverOnlyTheRespondingMembers() {
    List<MemberReport> members = new ArrayList<>(WatchReports.healthy().members());
    members.add(RecordBuilder.from(members.removeLast()).with("reachable", false).build());

    assertThat(
            cluster(RecordBuilder.from(WatchReports.healthy()).with("members", members).build())
                .items())
        .filteredOn(item -> item.text().startsWith("only m1 and m2 checked: "))
        .extracting(CheckReport.Item::topic)
        .containsExactly(Topic.DISK, Topic.CPU);
  }

  @Test
  void countsAMemberThatKeepsUpBehindAClosedClientPortAndGivesItsStep() {
    List<MemberReport> members = new ArrayList<>(WatchReports.healthy().members());
    members.add(RecordBuilder.from(members.removeLast()).with("reachable", false).build());
    Step open = Step.of("Allow the port.");
    List<Evidence> reached = List.of(new Evidence(Measure.REACHED_BY_PEERS, 1, ""));
    Finding closed =
        new Finding(
            "m3", Cause.NOT_REACHABLE, Severity.INFO, WatchReports.NOW, "", reached, List.of(open));

    CheckReport report =
        cluster(
            RecordBuilder.from(WatchReports.healthy())
                .with("members", members)
                .with("findings", List.of(closed))
                .build());

    assertThat(report.items().getFirst().text())
        .startsWith("3 of 3 members up")
        .doesNotContain("one more failure");
    assertThat(report.next()).contains(open);
  }

  @Test
  void doesNotWarnAboutTheQuorumBecauseOnlyThisMachineCannotReachAMember() {
    List<MemberReport> members = new ArrayList<>(WatchReports.healthy().members());
    members.add(RecordBuilder.from(members.removeLast()).with("reachable", false).build());
    Instant now = WatchReports.NOW;
    List<Finding> findings =
        List.of(
            new Finding("m1", Cause.DISK_SLOW, Severity.WARNING, now, "", List.of(), List.of()),
            new Finding("m3", Cause.NOT_REACHABLE, Severity.INFO, now, "", List.of(), List.of()));

    CheckReport report =
        cluster(
            RecordBuilder.from(WatchReports.healthy())
                .with("status", Status.WARNING)
                .with("members", members)
                .with("findings", findings)
                .build());

    assertThat(report.items())
        .filteredOn(item -> item.status() == Status.WARNING)
        .extracting(CheckReport.Item::topic)
        .containsExactly(Topic.DISK);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("results")
  void fitsOneScreen(String name, CheckReport report) {
    String text = render(report, SCREEN);

    Golden.assertMatches(name + ".txt", text);
    Golden.assertFitsScreen(text);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("results")
  void roundTripsThroughJsonAndRendersAsHtml(String name, CheckReport report) throws Exception {
    ResultObject saved =
        ResultObject.parse(DocumentType.CHECK.line(report).getBytes(StandardCharsets.UTF_8));

    assertThat(render(DocumentType.CHECK.read(saved), SCREEN)).isEqualTo(render(report, SCREEN));
    Report page = new Report(new CheckChapter(report));
    assertThat(page.html()).contains(report.status().name() + ":", "CPU");
  }

  @ParameterizedTest
  @EnumSource(Cause.class)
  void showsEveryKindOfFindingInTheHeadlineAndInExactlyOneRow(Cause cause) {
    Finding finding =
        new Finding(
            "m1",
            cause,
            Severity.CRITICAL,
            WatchReports.NOW,
            "the details",
            List.of(),
            cause.advice("m1"));
    CheckReport report =
        cluster(WatchReports.report("m1", List.of(WatchReports.member("m1")), List.of(finding)));

    boolean late = cause == Cause.UNRESPONSIVE;
    assertThat(render(report, SCREEN)).startsWith("CRITICAL  " + WatchReports.headline(cause));
    assertThat(report.items())
        .filteredOn(item -> item.status() == Status.CRITICAL)
        .extracting(Item::text)
        .containsExactly("m1: the details" + (late ? "; 1 of 1 member up, m1 leads" : ""));
  }

  @ParameterizedTest
  @EnumSource(names = {"WAITING", "TOO_EARLY"})
  void marksNoMeasurementOkBeforeTheFirstRequestsHaveFinished(Doubt.Kind kind) {
    WatchReport early = WatchReports.healthy().withDoubts(List.of(new Doubt(kind, "m3")));

    assertThat(cluster(early).items())
        .filteredOn(item -> item.topic() != Topic.QUORUM)
        .extracting(Item::status)
        .contains(Status.UNKNOWN)
        .doesNotContain(Status.OK);
  }

  @Test
  void pointsAtItsOwnCpuWhenItIsStarved() {
    CheckReport report =
        cluster(
            WatchReports.healthy().withDoubts(List.of(new Doubt(Doubt.Kind.PROBE_STARVED, "m3"))));

    assertThat(report.items())
        .contains(
            new Item(
                Topic.QUORUM,
                Status.UNKNOWN,
                "requests are slow while etcd-probe is short of CPU"));
    assertThat(StepText.line(report.next())).startsWith("Run etcd-probe without a CPU limit");
  }

  @Test
  void marksNoRowOkWhenNoMemberResponds() {
    assertThat(cluster(WatchReports.blind()).items()).extracting(Item::status).containsOnlyNulls();
  }

  @Test
  void marksARowUnknownWhileAProblemIsSuspectedButNotConfirmed() {
    CheckReport report =
        new ClusterChecklist(
                WatchReports.healthy()
                    .withDoubts(
                        List.of(new Doubt(Doubt.Kind.UNCONFIRMED, "m2", WatchReports.stalls()))))
            .report(TOOL, "");

    assertThat(report.items())
        .contains(
            new Item(
                Topic.DISK, Status.UNKNOWN, "not confirmed: m2: " + WatchReports.stalls().text()));
    assertThat(report.headline()).isEqualTo("m2: disk stalls (not confirmed yet)");
    assertThat(report.status()).isEqualTo(Status.UNKNOWN);
    assertThat(StepText.line(report.next())).contains("--duration 1m");
  }

  @Test
  void saysSoIfAP99IsOverTheLimitWithoutCausingAFinding() {
    MemberReport slow =
        RecordBuilder.from(WatchReports.member("m1"))
            .with("latency", Map.of(MemberReport.DISK, 32_000_000L))
            .build();

    assertThat(cluster(WatchReports.report("m1", List.of(slow), List.of())).items())
        .contains(
            new Item(Topic.DISK, Status.OK, "fsync p99 32ms (10ms is ideal, warning from 50ms)"));
  }

  @ParameterizedTest
  @CsvSource({"silent_seconds, m1 is not responding", "pause_seconds, m1 responds slowly"})
  void namesNoCauseForAnUnresponsiveMember(String evidence, String headline) {
    Finding late =
        new Finding(
            "m1",
            Cause.UNRESPONSIVE,
            Severity.CRITICAL,
            WatchReports.NOW,
            "no response for 4s",
            List.of(new Evidence(evidence, 4, "/debug/vars")),
            List.of());

    CheckReport report =
        cluster(WatchReports.report("m1", List.of(WatchReports.member("m1")), List.of(late)));

    assertThat(report.headline()).isEqualTo(headline);
    assertThat(report.items()).contains(new Item(Topic.CPU, null, "not ruled out for m1"));
  }

  @Test
  void doesNotCallTheCpuOkInAnOutageWhileASilentMemberHasNoFinding() {
    Finding outage =
        new Finding(
            Finding.CLUSTER,
            Cause.NO_LEADER,
            Severity.CRITICAL,
            WatchReports.NOW,
            "2 of 3 members are up, but none has a leader",
            List.of(),
            List.of());
    List<MemberReport> members =
        List.of(WatchReports.member("m1"), WatchReports.member("m2"), WatchReports.down());

    assertThat(cluster(WatchReports.report("m1", members, List.of(outage))).items())
        .contains(new Item(Topic.CPU, null, "not ruled out for m3"));
  }

  @Test
  void reportsUnknownForAMachineWhoseDiskWasNotMeasured() {
    assertThat(machine(Reports.empty(), true).status()).isEqualTo(Status.UNKNOWN);
  }

  @Test
  void leadsWithTheClockOnlyIfItIsWrong() {
    CheckReport report = machine(Reports.healthy(), false);

    assertThat(render(report, SCREEN)).startsWith("OK").contains("timedatectl");
    DiskReport early = RecordBuilder.from(Reports.healthy()).with("start", Instant.EPOCH).build();
    assertThat(render(machine(early, false), SCREEN)).startsWith("WARNING  The clock");
  }

  @Test
  void printsNoControlCharactersFromNames() {
    CheckReport report = cluster(WatchReports.hostile());

    assertThat(render(report, SCREEN).replace("\n", "")).doesNotContainPattern("\\p{C}");
  }

  @Test
  void mergesOkRowsToMakeRoomForCommands() {
    Map<String, String> files =
        Map.of(
            "ETCDCTL_CACERT",
            "/etc/kubernetes/pki/etcd/ca.crt",
            "ETCDCTL_CERT",
            "/etc/kubernetes/pki/etcd/client.crt",
            "ETCDCTL_KEY",
            "/etc/my keys/client.key");
    List<Step> advice =
        Installation.without(Shell.UNKNOWN.connected(List.of(), files))
            .fit(
                List.of(
                    Step.etcdctl("Compact", "https://m1:2379", "compact 7"),
                    Step.etcdctl("Then", "https://m1:2379", "alarm disarm"),
                    Step.run("Finally", "sudo etcd-probe check")));
    Finding finding =
        new Finding(
            "m1", Cause.ALARM, Severity.CRITICAL, WatchReports.NOW, "NOSPACE", List.of(), advice);

    String text =
        render(
            cluster(
                WatchReports.report("m1", List.of(WatchReports.member("m1")), List.of(finding))),
            SCREEN);

    Golden.assertFitsScreen(text);
    assertThat(text)
        .contains("Quorum, Disk, CPU", "ETCDCTL_KEY='/etc/my keys/client.key'", "Compact:")
        .doesNotContain("TLS flags");
  }

  @Test
  void showsALongRowWholeAndKeepsOnlyTheRemarkOfTheSubject() {
    Finding finding =
        new Finding(
            "m1",
            Cause.QUOTA,
            Severity.WARNING,
            WatchReports.NOW,
            "word ".repeat(300) + "end",
            List.of(),
            List.of(Step.of("Compact.")));
    CheckReport report =
        cluster(WatchReports.report("m1", List.of(WatchReports.member("m1")), List.of(finding)))
            .withRemark("This node's sidecar is stuck");

    String text = render(report, SCREEN);

    assertThat(text.split("word", -1)).hasSize(301);
    assertThat(text)
        .contains("end", "Quorum, Disk, CPU", "This node's sidecar is stuck.", "Compact.")
        .doesNotContain("...", "10.0.0.1");
  }

  private static CheckReport cluster(WatchReport watch) {
    return new ClusterChecklist(watch).report(TOOL, " at 10.0.0.1:2379");
  }

  private static CheckReport machine(DiskReport disk, boolean synchronizedClock) {
    return new MachineChecklist(disk, synchronizedClock)
        .report(
            "No etcd found, so this machine was checked as a future member",
            new MachineChecklist.Footer(DiskAdvice.impact(disk), DiskAdvice.next(disk)));
  }

  private static String render(CheckReport report, Style style) {
    StringBuilder text = new StringBuilder();
    CheckText.render(report, style, ZoneOffset.UTC, text);
    return text.toString();
  }
}
