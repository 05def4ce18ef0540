package io.etcdprobe.export.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.attribution.host.LoadCulprits;
import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Contributor;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.LoadSource;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.export.Golden;
import io.etcdprobe.export.WatchReports;
import io.etcdprobe.export.text.check.CheckText;
import io.etcdprobe.export.text.check.ClusterChecklist;
import io.etcdprobe.export.text.watch.WatchHistory;
import io.etcdprobe.export.text.watch.WatchText;
import io.etcdprobe.testing.RecordBuilder;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CulpritTextTest {

  private static final Instant NOW = Instant.parse("2026-12-21T02:00:06Z");

  private static Contributor tar(Contributor.Use use, double amount) {
    return new Contributor(
        use, "tar", 7, null, null, "jobs/nightly-1", amount, 0.94, NOW.minusSeconds(5), NOW);
  }

  private static Finding finding(Cause cause, String text) {
    return new Finding(
        "m1", cause, Severity.CRITICAL, WatchReports.NOW, text, List.of(), cause.advice("m1"));
  }

  private static String detail(Cause cause, LoadSource culprit) {
    return CulpritText.detail(finding(cause, "slow").withCulprit(culprit));
  }

  @Test
  void aSmallScreenNamesThePodAndDoesNotAdviseLookingForIt() {
    Finding stall =
        finding(
            Cause.DISK_STALL,
            "fsync took 1.9s on the leader, long enough to trigger an election (900ms), with 4"
                + " stalls in 20s (assuming a 100ms heartbeat interval and a 1s election timeout)");
    Step move =
        Step.run("First move the leadership", "sudo etcd-probe can-stop m1 --move-leader")
            .as(Step.Action.MOVE_LEADER);
    Finding named =
        blamed(
            stall.withAdvice(Step.concat(List.of(move), stall.advice())),
            LoadSource.of(List.of(tar(Contributor.Use.DISK_WRITES, 31e6))));
    WatchReport report =
        WatchReports.report("m1", WatchReports.healthy().members(), List.of(named));
    Style screen = new Style(false, true, 80);
    StringBuilder check = new StringBuilder();
    StringBuilder watch = new StringBuilder();

    CheckText.render(
        new ClusterChecklist(report).report(Tool.version("1"), ""), screen, ZoneOffset.UTC, check);
    watch.append(WatchText.view(report, WatchHistory.EMPTY, "", ZoneOffset.UTC).summary(screen));

    assertThat(check).startsWith("CRITICAL  m1: disk stalls, while tar (pod jobs/nightly-1) wrote");
    assertThat(check.toString().replaceAll("\\s+", " "))
        .contains(CulpritText.detail(named))
        .doesNotContain("...");
    for (String text : List.of(check.toString(), watch.toString())) {
      Golden.assertFitsScreen(text);
      assertThat(text)
          .containsSubsequence("move-leader", "reduce the disk I/O of tar (pod jobs/nightly-1)")
          .doesNotContain("pidstat", "If nothing does");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "DISK_WRITES, 31e6, tar (pod jobs/nightly-1) wrote 31 MB/s to the same device",
    "DISK_READS, 31e6, tar (pod jobs/nightly-1) read 31 MB/s from the same device",
    "CPU, 1.9, tar (pod jobs/nightly-1) used 1.9 CPUs",
    "MEMORY, 31e6, tar (pod jobs/nightly-1) took 31 MB/s more memory",
    "IMAGE_PULL, 31e6, an image pull or import by tar (pod jobs/nightly-1) put 31 MB/s",
    "CONTAINER_REMOVAL, 31e6, the deletion of pod jobs/nightly-1"
  })
  void describesEachKindOfLoad(Contributor.Use use, double amount, String start) {
    assertThat(detail(Cause.DISK_SLOW, LoadSource.of(List.of(tar(use, amount)))))
        .startsWith("slow. Meanwhile " + start)
        .endsWith(", 94% of the total, from 02:00:01 to 02:00:06 UTC");
  }

  @ParameterizedTest
  @CsvSource({
    "AS_BEFORE, more disk I/O than before (tar (pod jobs/nightly-1) writes 31 MB/s steadily)",
    "STALLED_FIRST, so check the underlying storage",
    "UNACCOUNTED, but no process accounts for it.",
    "PARTLY_VISIBLE, cannot read all processes",
    "NOT_VISIBLE, hidden by a container or a lack of privileges",
    "UNKNOWN, deleted files). Some processes"
  })
  void explainsWhyNoProcessIsNamed(LoadSource.Kind kind, String reason) {
    LoadSource culprit =
        new LoadSource(
            kind, List.of(), tar(Contributor.Use.DISK_WRITES, 31e6), 10_000_000_000L, true);
    assertThat(detail(Cause.DISK_SLOW, culprit))
        .containsSubsequence("slow. The disk discarded 10 GB", reason, "were not examined");
  }

  private static Finding blamed(Finding finding, LoadSource culprit) {
    return new LoadCulprits(
            finding.member(),
            List.of(new LoadCulprits.Result(finding.cause(), culprit, true, null, 0)))
        .addTo(WatchReports.healthy().withFindings(List.of(finding)))
        .findings()
        .getFirst();
  }

  @Test
  void doesNotAdviseLookingForAProcessThatWasRuledOut() {
    Finding stall = finding(Cause.DISK_STALL, "slow");
    LoadSource none =
        RecordBuilder.from(LoadSource.of(List.of(tar(Contributor.Use.DISK_WRITES, 1e6))))
            .with("kind", LoadSource.Kind.AS_BEFORE)
            .with("contributors", List.of())
            .build();

    assertThat(StepText.line(blamed(stall, none).advice())).startsWith("Check the storage");
  }
}
