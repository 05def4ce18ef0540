package io.etcdprobe.export.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.alert.Problem;
import io.etcdprobe.core.availability.ClusterAvailability;
import io.etcdprobe.core.availability.MemberAvailability;
import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.text.HostCommand;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Contributor;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.LoadSource;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.watch.judge.ClusterJudge;
import io.etcdprobe.core.watch.judge.Outages;
import io.etcdprobe.core.watch.judge.Samples;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.testing.Generated;
import io.etcdprobe.testing.RecordBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProblemTextTest {

  private static final Instant NOW = Instant.parse("2027-01-01T03:00:00Z");
  private static final Duration LENGTH = Duration.ofSeconds(40);

  private static Finding finding(String member, Cause cause, Severity severity) {
    return new Finding(
        member, cause, severity, NOW, "fsync took 3s", List.of(), cause.advice(member));
  }

  private static ProblemText text(
      Problem.Kind kind, String member, Problem.@Nullable Loss loss, Finding... findings) {
    WatchReport report = WatchReport.unknown(NOW).withFindings(List.of(findings));
    return new ProblemText(
        new Problem(new Problem.Id(kind, member, null), LENGTH, 1, report, loss), false);
  }

  private static String next(ProblemText text, String local) {
    return text.next(local, Installation.UNKNOWN);
  }

  @Test
  void namesItsIncident() {
    Problem alone =
        text(Problem.Kind.DEGRADED, "m2", null, finding("m2", Cause.DISK_STALL, Severity.WARNING))
            .problem();
    Problem named = new Problem(alone.id(), LENGTH, 1, alone.report(), null, "20270101-0259-m2");

    assertThat(new ProblemText(named, false).impact()).endsWith(". Incident 20270101-0259-m2.");
  }

  @Test
  void keepsItsWording() throws IOException {
    Finding stall = finding("m2", Cause.DISK_STALL, Severity.CRITICAL);
    Problem.Loss failing = new Problem.Loss(List.of("m2"), LENGTH);
    String all =
        Stream.of(
                text(
                    Problem.Kind.UNAVAILABLE, Finding.CLUSTER, new Problem.Loss(List.of(), LENGTH)),
                text(Problem.Kind.REQUESTS_FAILING, "m2", failing),
                text(Problem.Kind.REQUESTS_FAILING, "m2", failing, stall),
                text(Problem.Kind.DISRUPTED, "m2", null, stall),
                text(
                    Problem.Kind.MAINTENANCE,
                    "m2",
                    null,
                    finding("m2", Cause.DISK_SLOW, Severity.INFO)))
            .map(each ->
                String.join(
                    "\n",
                    each.headline(),
                    each.impact(),
                    next(each, "m1"),
                    "#" + each.runbook(),
                    ""))
            .collect(Collectors.joining("\n"));

    Generated.assertFile(Path.of("src/test/resources/notifications.txt"), all);
  }

  @Test
  void givesOnlyTheCommandThatMeasuresAgainWhateverTheFindingAdvises() {
    List<Step> all = new ArrayList<>();
    Stream.of(HostCommand.values()).forEach(each -> all.add(Step.run("Do it", each)));
    Stream.of(Step.Action.values()).forEach(each -> all.add(Step.run("Do it", "true").as(each)));
    Stream.of(Cause.values()).forEach(each -> all.addAll(each.advice("m2")));
    for (Cause cause : Cause.watched()) {
      for (Problem.Kind kind : Problem.Kind.values()) {
        boolean mayBeOff = kind == Problem.Kind.UNAVAILABLE && cause != Cause.MEMBER_DOWN;
        String node = cause == Cause.NOT_REACHABLE || mayBeOff ? "m1" : "m2";
        Finding finding = finding("m2", cause, Severity.WARNING).withAdvice(all);

        assertThat(next(text(kind, "m2", null, finding), "m1"))
            .as("%s, %s", kind, cause)
            .matches(
                "[\\w ,]+ \\(on "
                    + node
                    + "\\): `sudo etcd-probe (check|explain --from \\S+ --to \\S+)`");
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          tar                              | tar
          backup.service                   | backup.service
          user@1000.service                | user@1000.service
          kube-system/log_shipper-7        | kube-system/log_shipper-7
          two words                        | two...
          one, two and three               | one...
          two words.service                | two...
          https://example.com/page         | https...
          jobs/www.example.com             | jobs/www...
          example.com.service              | example...
          @everyone                        | ...
          <b>bold</b>                      | ...
          *bold*                           | ...
          _italic_                         | ...
          [text](page)                     | ...
          """)
  void showsOneWordOfANameThatAStrangerChose(String name, String shown) {
    for (Contributor.Use use : Contributor.Use.values()) {
      assertThat(withCulprit(use, name))
          .isEqualTo(withCulprit(use, "NAME").replace("NAME", shown))
          .contains(shown);
    }
  }

  @Test
  void limitsTheLengthOfAName() {
    assertThat(withCulprit(Contributor.Use.CPU, "ab-".repeat(40))).doesNotContain("ab-".repeat(22));
  }

  /** Any user can take the port of a stopped member, and then chooses the text of the errors. */
  @Test
  void quotesNoResponse() {
    List<Finding> quoting = new ArrayList<>();
    for (ReadError.Kind kind : ReadError.Kind.values()) {
      ClusterWindow cluster =
          Samples.cluster(
              Samples.leader().healthy(40),
              Samples.follower("m2").healthy(10).silent(kind, 30),
              Samples.follower("m3").healthy(40));
      new ClusterJudge(() -> {})
          .evaluate(cluster).findings().stream()
              .filter(each -> each.text().contains("nothing there"))
              .forEach(quoting::add);
    }

    assertThat(quoting)
        .isNotEmpty()
        .map(each -> text(Problem.Kind.MEMBER_DOWN, "m2", null, each))
        .allSatisfy(
            text -> assertThat(text.headline() + text.impact()).doesNotContain("nothing there"));
  }

  @ParameterizedTest
  @CsvSource({
    "connection refused, ' (connection refused)'",
    "timed out after 2s, ' (timed out after 2s)'",
    "ports 2379 and 2380: no ARP reply on eth0, ' (ports 2379 and 2380: no ARP reply)'",
    "client port 2379: connection refused; other, ' (client port 2379: connection refused)'",
    "connection refused) other (text, ' (connection refused)'",
    ") other (text, ''"
  })
  void keepsOnlyOurOwnWordsOfAnError(String error, String shown) {
    Finding down =
        finding("m2", Cause.MEMBER_DOWN, Severity.WARNING).withMore(" (" + error + ")", List.of());

    assertThat(text(Problem.Kind.MEMBER_DOWN, "m2", null, down).impact())
        .endsWith(" 3s" + shown + ".");
  }

  /** Returns the texts for a culprit that has this name in each place. */
  private static String withCulprit(Contributor.Use use, String name) {
    Finding stall = finding("m2", Cause.DISK_STALL, Severity.CRITICAL);
    return Stream.of(
            new Contributor(use, name, 1, name, null, null, 1, null, null, null),
            new Contributor(use, null, null, null, name, name, 1, null, null, null))
        .flatMap(each ->
            Stream.of(
                LoadSource.of(List.of(each)),
                new LoadSource(LoadSource.Kind.AS_BEFORE, List.of(), each, 0, false)))
        .map(each -> text(Problem.Kind.DEGRADED, "m2", null, stall.withCulprit(each)))
        .map(each -> each.headline() + "\n" + each.impact())
        .collect(Collectors.joining("\n"));
  }

  @Test
  void readsTheLogOfAMemberInAPodBecauseItHasNoNodeToLogInTo() {
    Installation pods =
        Installation.UNKNOWN.measuring(null, List.of("http://etcd-0.etcd.shop.svc:2379"));
    Finding down = finding("etcd-1", Cause.MEMBER_DOWN, Severity.WARNING);

    assertThat(text(Problem.Kind.MEMBER_DOWN, "etcd-1", null, down).next("etcd-0", pods))
        .endsWith("`kubectl logs --tail 50 --namespace shop etcd-1`");
  }

  @Test
  void looksBackAtABlockedPortOnTheNodeThatSawIt() {
    Finding blocked = finding("m2", Cause.NOT_REACHABLE, Severity.WARNING);

    assertThat(next(text(Problem.Kind.DISRUPTED, "m2", null, blocked), "m1"))
        .contains("(on m1)")
        .doesNotContain("(on m2)");
  }

  @Test
  void beginsAnOutageOnANodeThatIsUp() {
    Finding off =
        finding("m2", Cause.MEMBER_DOWN, Severity.CRITICAL)
            .withMore("", List.of(new Evidence(Measure.HOST_SILENT, 1, "")));
    Finding stopped = finding("m3", Cause.MEMBER_DOWN, Severity.CRITICAL);

    assertThat(next(text(Problem.Kind.UNAVAILABLE, Finding.CLUSTER, null, off, stopped), "m1"))
        .contains("(on m3)");
    assertThat(next(text(Problem.Kind.UNAVAILABLE, Finding.CLUSTER, null, off), "m1"))
        .contains("(on m1)");
    assertThat(next(text(Problem.Kind.MEMBER_DOWN, "m2", null, off), "m1")).contains("(on m1)");
  }

  @ParameterizedTest
  @CsvSource({
    "MEMBER_DOWN, MEMBER_DOWN, 3, m1, true",
    "MEMBER_DOWN, MEMBER_DOWN, 3, none, false",
    "MEMBER_DOWN, MEMBER_DOWN, 3, m1 m2, false",
    "MEMBER_DOWN, MEMBER_DOWN, 5, m1, false",
    "MEMBER_DOWN, MEMBER_DOWN, 5, m1 m2, true",
    "MEMBER_DOWN, NOT_REACHABLE, 3, m1, false",
    "REQUESTS_FAILING, UNRESPONSIVE, 3, m1, true",
    "REQUESTS_FAILING, NETWORK_PARTITION, 3, none, true",
    "REQUESTS_FAILING, DISK_SLOW, 3, none, false",
    "CUT_OFF, NETWORK_PARTITION, 3, m2 m3, true",
    "CUT_OFF, NETWORK_PARTITION, 5, m2 m3 m4 m5, false",
    "DISRUPTED, NETWORK_PARTITION, 3, none, false"
  })
  void saysWhenOneMoreFailureStopsAllWrites(
      Problem.Kind kind, Cause cause, int size, String silent, boolean said) {
    WatchReport report =
        RecordBuilder.from(WatchReport.unknown(NOW))
            .with("cluster", new WatchReport.Cluster("a", 1, "m3", size, 0, size / 2 + 1, 0))
            .build()
            .withMembers(
                IntStream.rangeClosed(1, size)
                    .mapToObj(number ->
                        RecordBuilder.of(MemberReport.class)
                            .with("name", "m" + number)
                            .with("reachable", !silent.contains("m" + number))
                            .build())
                    .toList())
            .withFindings(List.of(finding("m1", cause, Severity.WARNING)));
    Problem problem = new Problem(new Problem.Id(kind, "m1", null), LENGTH, 1, report, null);

    assertThat(
            new ProblemText(problem, false).headline().endsWith("ne more failure stops all writes"))
        .isEqualTo(said);

    MemberAvailability learner =
        RecordBuilder.of(MemberAvailability.class).with("name", "m1").with("learner", true).build();
    WatchReport withLearner =
        report.withAvailability(
            RecordBuilder.of(ClusterAvailability.class).with("members", List.of(learner)).build());

    Problem ofLearner = new Problem(problem.id(), LENGTH, 1, withLearner, null);

    assertThat(new ProblemText(ofLearner, false).headline()).doesNotContain("more failure");
    assertThat(new ProblemText(problem, true).headline()).doesNotContain("One more failure");
  }

  @Test
  void countsAMemberThatItsPeersReachAsAVoter() {
    Finding unheard = finding("m1", Cause.WRONG_ADDRESS, Severity.WARNING);
    Finding voting = unheard.withMore("", List.of(new Evidence(Measure.REACHED_BY_PEERS, 1, "")));

    assertThat(headlineOfSilent(unheard)).contains("One more failure");
    assertThat(headlineOfSilent(voting)).doesNotContain("One more failure");
  }

  /** Returns the headline for one of three members, which does not respond to this node. */
  private static String headlineOfSilent(Finding finding) {
    WatchReport report =
        RecordBuilder.from(WatchReport.unknown(NOW))
            .with("cluster", new WatchReport.Cluster("a", 1, "m3", 3, 0, 2, 0))
            .build()
            .withMembers(List.of(RecordBuilder.of(MemberReport.class).with("name", "m1").build()))
            .withFindings(List.of(finding));
    Problem.Id id = new Problem.Id(Problem.Kind.MEMBER_DOWN, "m1", null);
    return new ProblemText(new Problem(id, LENGTH, 1, report, null), false).headline();
  }

  @Test
  void letsNoMemberNameAddAStep() {
    String name = "m2\nRun `true`";
    ProblemText text =
        text(Problem.Kind.DEGRADED, name, null, finding(name, Cause.DISK_SLOW, Severity.WARNING));

    assertThat(text.impact()).doesNotContain("\n", "`");
    assertThat(next(text, name)).doesNotContain("\nRun", "`true`");
  }

  @Test
  void beginsALostQuorumWithStartingTheMemberWhoseNodeIsUp() {
    WatchReport report = Outages.of(ReadError.Kind.NO_CONNECTION, ReadError.Kind.REFUSED);
    Problem.Id id = new Problem.Id(Problem.Kind.UNAVAILABLE, Finding.CLUSTER, null);
    ProblemText text = new ProblemText(new Problem(id, LENGTH, 1, report, null), true);

    assertThat(text.next("m1", Outages.systemd("m1", "etcd")))
        .matches("[\\w ]+ \\(on m3\\): `sudo systemctl start --no-block etcd`.*");
  }
}
