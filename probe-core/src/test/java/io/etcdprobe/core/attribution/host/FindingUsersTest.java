package io.etcdprobe.core.attribution.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.attribution.host.FindingUsers.Sight;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Contributor;
import io.etcdprobe.core.finding.Contributor.Use;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.finding.WatchStatus;
import io.etcdprobe.testing.RecordBuilder;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class FindingUsersTest {

  private static final Instant MIDNIGHT = Instant.parse("2026-12-21T00:00:00Z");

  private final FindingUsers users = new FindingUsers();

  private static Finding finding(String member, Cause cause, int since, Evidence... evidence) {
    return new Finding(
        member,
        cause,
        Severity.WARNING,
        MIDNIGHT.plusSeconds(since),
        "fsync took 1.4s",
        List.of(evidence),
        "look");
  }

  private static WatchReport report(int now, Finding... findings) {
    return new WatchReport(
        MIDNIGHT.plusSeconds(now),
        WatchStatus.WARNING,
        new WatchReport.Cluster("", 1, "m1", 3, 0, 2, 0),
        List.of(),
        List.of(),
        List.of(findings),
        null,
        null);
  }

  private Finding completed(UsageHistory history, Sight sight, int now, Finding finding) {
    return users
        .complete(
            report(now, finding),
            "m3",
            List.of(history),
            sight,
            now * ScriptedMachine.SECOND,
            Place::of)
        .findings()
        .getFirst();
  }

  @Test
  void shouldSayWhoWroteMeanwhile() {
    UsageHistory history =
        new ScriptedMachine()
            .writes("etcd", 0, 1000, 2)
            .writes("nightly-backup", 594, 1000, 31)
            .until(600, 605);

    Finding found = completed(history, Sight.ALL, 605, finding("m3", Cause.DISK_STALL, 600));

    assertThat(found.text())
        .isEqualTo(
            "fsync took 1.4s. Meanwhile nightly-backup (nightly-backup.service) wrote 31 MB/s to"
                + " the same device, 94% of the total, starting 6s earlier (high confidence)");
    assertThat(found.contributors())
        .containsExactly(
            new Contributor(
                Use.DISK_WRITES,
                "nightly-backup",
                101,
                "nightly-backup.service",
                null,
                null,
                31e6,
                31 / 33.0,
                MIDNIGHT.plusSeconds(594),
                Contributor.Confidence.HIGH));
  }

  private static UsageHistory backupUntil(int now) {
    return new ScriptedMachine()
        .writes("etcd", 0, 1000, 2)
        .writes("backup", 594, 610, 31)
        .until(600, now);
  }

  @Test
  void shouldKeepTheNameUntilTheFindingEnds() {
    UsageHistory during = backupUntil(612);
    UsageHistory history = backupUntil(800);
    Finding stall = finding("m3", Cause.DISK_STALL, 600);

    assertThat(completed(during, Sight.ALL, 612, stall).text()).contains("backup");
    assertThat(users.recent()).isTrue();
    assertThat(completed(history, Sight.ALL, 800, stall).text()).contains("backup");
    assertThat(users.recent()).as("a reason to read often").isFalse();
    Finding next = finding("m3", Cause.DISK_STALL, 790);
    assertThat(completed(history, Sight.ALL, 800, next).text()).doesNotContain("backup");
  }

  @Test
  void shouldLeaveOtherFindingsAsTheyAre() {
    UsageHistory history = new ScriptedMachine().writes("backup", 594, 1000, 31).until(600, 605);

    for (Finding other :
        List.of(
            finding("m1", Cause.DISK_STALL, 600),
            finding("m3", Cause.QUOTA, 600),
            finding(
                "m3",
                Cause.CPU_STARVED,
                600,
                new Evidence("cpu_stolen_ratio", 0.5, "/proc/stat")))) {
      assertThat(completed(history, Sight.ALL, 605, other)).isEqualTo(other);
    }
  }

  @Test
  void shouldSayWhatIsNotSeen() {
    UsageHistory idle = new ScriptedMachine().writes("etcd", 0, 1000, 0.2).until(600, 605);
    UsageHistory unseen = new ScriptedMachine().unseen(590, 40).until(600, 605);
    Finding stall = finding("m3", Cause.DISK_STALL, 600);

    assertThat(completed(idle, Sight.ALL, 605, stall).text())
        .endsWith(
            ". No process on this node used more disk I/O than before, so check the underlying"
                + " storage");
    users.complete(report(606), "m3", List.of(idle), Sight.ALL, 0, Place::of);
    assertThat(completed(unseen, Sight.PART, 605, stall).text())
        .endsWith(
            ". Disk use rose, but no process accounts for it (etcd-probe cannot read all"
                + " processes)");
    users.complete(report(606), "m3", List.of(idle), Sight.ALL, 0, Place::of);
    assertThat(completed(unseen, Sight.ALL, 605, stall).text())
        .endsWith(". Disk use rose, but no process accounts for it");
    users.complete(report(606), "m3", List.of(idle), Sight.ALL, 0, Place::of);
    assertThat(completed(new UsageHistory(), Sight.NONE, 605, stall).text())
        .endsWith(". Naming the process that uses disk I/O needs root on the host");
  }

  @Test
  void shouldWriteHostileNamesOnOneLine() {
    UsageHistory history =
        new ScriptedMachine().writes("a\nb\u0007c", 594, 1000, 31).until(600, 605);

    assertThat(completed(history, Sight.ALL, 605, finding("m3", Cause.DISK_SLOW, 600)).text())
        .contains("Meanwhile a b?c (system.slice) wrote");
  }

  @Test
  void shouldReadOftenOnlyBrieflyForAFindingOfSeverityInfo() {
    Finding warning = finding("m3", Cause.DISK_STALL, 600);
    Finding info = RecordBuilder.from(warning).with("severity", Severity.INFO).build();

    assertThat(completed(backupUntil(612), Sight.ALL, 612, info).text()).contains("backup");
    assertThat(users.recent()).isTrue();
    assertThat(completed(backupUntil(630), Sight.ALL, 630, info).text()).contains("backup");
    assertThat(users.recent()).isFalse();
    assertThat(completed(backupUntil(630), Sight.ALL, 630, warning).text()).contains("backup");
    assertThat(users.recent()).isTrue();
  }
}
