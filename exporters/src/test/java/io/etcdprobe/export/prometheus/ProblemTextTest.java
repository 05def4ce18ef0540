package io.etcdprobe.export.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.alert.Problem;
import io.etcdprobe.testing.Generated;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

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
        new Problem(new Problem.Id(kind, member, null), LENGTH, 1, report, loss));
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
                text(Problem.Kind.AT_RISK, "m2", null, stall),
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
                    each.next("m1"),
                    "#" + each.runbook(),
                    ""))
            .collect(Collectors.joining("\n"));

    Generated.assertFile(Path.of("src/test/resources/notifications.txt"), all);
  }

  @Test
  void givesACommandAndItsNodeForEveryCause() {
    for (Cause cause : Cause.watched()) {
      String next =
          text(Problem.Kind.DEGRADED, "m2", null, finding("m2", cause, Severity.WARNING))
              .next("m1");

      assertThat(next.lines().filter(line -> line.contains("`")))
          .as(next)
          .isNotEmpty()
          .allMatch(line -> line.contains("(on "));
    }
  }

  @Test
  void looksBackAtABlockedPortOnTheNodeThatSawIt() {
    Finding blocked = finding("m2", Cause.NOT_REACHABLE, Severity.WARNING);

    assertThat(text(Problem.Kind.AT_RISK, "m2", null, blocked).next("m1"))
        .contains("(on m1)")
        .doesNotContain("(on m2)");
  }

  @Test
  void letsNoMemberNameAddAStep() {
    String name = "m2\nRun `true`";
    ProblemText text =
        text(Problem.Kind.DEGRADED, name, null, finding(name, Cause.DISK_SLOW, Severity.WARNING));

    assertThat(text.impact()).doesNotContain("\n", "`");
    assertThat(text.next(name)).doesNotContain("\nRun", "`true`");
  }

  @Test
  void advisesOnTheCutOfTheMemberWhoseRequestsFail() {
    ProblemText text =
        text(
            Problem.Kind.REQUESTS_FAILING,
            Finding.CLUSTER,
            new Problem.Loss(List.of("m2"), LENGTH),
            finding("m3", Cause.DISK_SLOW, Severity.CRITICAL),
            finding("m2", Cause.NETWORK_PARTITION, Severity.CRITICAL));

    assertThat(text.runbook()).isEqualTo(Cause.NETWORK_PARTITION.key());
  }
}
