package io.etcdprobe.core.attribution.host;

import static io.etcdprobe.core.attribution.host.ScriptedMachine.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.attribution.host.FindingUsers.Sight;
import io.etcdprobe.core.common.stall.StallReason;
import io.etcdprobe.core.common.stall.WaitDetail;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Contributor;
import io.etcdprobe.core.finding.Contributor.Use;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Remedies;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.StallPeriod;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.testing.Culprits;
import io.etcdprobe.testing.RecordBuilder;
import io.etcdprobe.testing.Steps;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class FindingUsersTest {
  private static final Instant MIDNIGHT = Instant.parse("2026-12-21T00:00:00Z");
  private static final String POD = "11111111-2222-3333-4444-555555555555";

  /**
   * Returns a disk finding that began at second 600. Its latest stall lasted from second {@code
   * from} to second {@code to}.
   */
  private static Finding stall(int from, int to) {
    return finding("m3", Cause.DISK_STALL).withLatestStall(new StallPeriod(at(from), at(to)));
  }

  private static Instant at(int second) {
    return MIDNIGHT.plusSeconds(second);
  }

  private static Finding finding(String member, Cause cause, Evidence... evidence) {
    return new Finding(
        member,
        cause,
        Severity.WARNING,
        at(600),
        "fsync took 1.4s",
        List.of(evidence),
        List.of(Step.of("Look.")));
  }

  private static ScriptedMachine node() {
    return new ScriptedMachine().writes("etcd", 0, 5000, 2);
  }

  private static FindingUsers users(UsageHistory history) {
    return new FindingUsers(List.of(history), Place::of, _ -> Optional.empty());
  }

  private static Finding completed(FindingUsers users, Sight sight, int now, Finding finding) {
    WatchReport report = WatchReport.unknown(at(now)).withFindings(List.of(finding));
    return users.search(report, "m3", sight, now * SECOND).addTo(report).findings().getFirst();
  }

  private static Finding completed(ScriptedMachine node, int now, Finding finding) {
    return completed(users(node.until(600, now)), Sight.ALL, now, finding);
  }

  private static List<String> names(Finding finding) {
    return finding.contributors().stream().map(each -> String.valueOf(each.process())).toList();
  }

  /** Returns a stall in which etcd's threads waited for a device that completed little. */
  private static Finding atDevice(int from, int to, boolean backlog) {
    StallReason reason =
        new StallReason(
            WaitReason.DEVICE,
            new WaitDetail("sda", "", "", backlog, null, null, true),
            1,
            Map.of());
    return stall(from, to)
        .withReason(Cause.DISK_STALL, reason)
        .withAdvice(Remedies.of("m3", reason));
  }

  private static WaitReason reason(Finding finding) {
    return Objects.requireNonNull(finding.reason()).kind();
  }

  @ParameterizedTest
  @EnumSource
  void doesNotBlameTheDeviceForALoadWhoseWriterItCannotSee(Sight sight) {
    UsageHistory history = node().unseen(598, 80).until(600, 610);

    Finding found = completed(users(history), sight, 610, atDevice(600, 610, false));

    assertThat(reason(found)).isEqualTo(WaitReason.DISK);
    assertThat(found.advice().getFirst().action()).isEqualTo(Step.Action.CHECK);
  }

  @ParameterizedTest
  @CsvSource({"ALL, false, DEVICE", "ALL, true, DISK", "PART, false, DISK", "NONE, false, DISK"})
  void blamesTheDeviceWithoutABaselineOnlyIfItSeesAllProcessesAndNoQueue(
      Sight sight, boolean backlog, WaitReason expected) {
    Finding stall = atDevice(0, 610, backlog);

    assertThat(reason(completed(users(node().until(0, 610)), sight, 610, stall)))
        .isEqualTo(expected);
  }

  @Test
  void blamesTheDeviceIfItsLoadDidNotRise() {
    Finding found =
        completed(users(node().until(600, 610)), Sight.PART, 610, atDevice(600, 610, true));

    assertThat(reason(found)).isEqualTo(WaitReason.DEVICE);
  }

  @Test
  void givesTheWritersStepsToTheWritesThatItStalls() {
    Finding stall = atDevice(600, 605, true);
    Finding writes = finding(Finding.CLUSTER, Cause.WRITES_STALLED).withAdvice(stall.advice());
    WatchReport report = WatchReport.unknown(at(605)).withFindings(List.of(writes, stall));
    FindingUsers users = users(node().writes("backup", 594, 1000, 31).until(600, 605));

    assertThat(users.search(report, "m3", Sight.ALL, 605 * SECOND).addTo(report).findings())
        .allSatisfy(each ->
            assertThat(Steps.flat(each.advice())).contains("backup").doesNotContain("dmesg"));
  }

  /** Returns the finding after a stall from second 600 on, which was searched every second. */
  private static Finding followed(ScriptedMachine node, int until) {
    UsageHistory history = node.until(600, 600);
    FindingUsers users = users(history);
    Finding found = stall(600, 600);
    for (int now = 601; now <= until; now++) {
      history.clear();
      node.until(600, now);
      found = completed(users, Sight.ALL, now, atDevice(600, now, true));
    }
    return found;
  }

  @Test
  void keepsAWriterWhileItsDataCanStillBeFlushed() {
    ScriptedMachine node = node().writes("backup", 598, 610, 80).unseen(610, 80);

    assertThat(names(followed(node, 640))).containsExactly("backup");
    assertThat(reason(followed(node, 640))).isEqualTo(WaitReason.BUSY_DEVICE);
    assertThat(names(followed(node, 700))).isEmpty();
  }

  @Test
  void keepsAWriterThatTheStallHasSlowedDownButNotOneThatHasStopped() {
    ScriptedMachine slowed = node().writes("backup", 598, 610, 80).writes("backup", 610, 800, 0.5);

    assertThat(names(followed(slowed, 700))).containsExactly("backup");
    assertThat(names(followed(node().writes("backup", 598, 610, 80), 640))).isEmpty();
  }

  @Test
  void reportsWhichProcessWroteHowFastAndWhen() {
    Finding found = completed(node().writes("backup", 594, 1000, 31), 605, stall(600, 605));

    assertThat(Culprits.flat(found))
        .isEqualTo(
            "processes backup (backup.service) disk-writes 31 MB/s, 94%, from 00:09:54 to 00:10:05"
                + " UTC");
    assertThat(found.contributors())
        .containsExactly(
            new Contributor(
                Use.DISK_WRITES,
                "backup",
                101,
                "backup.service",
                null,
                null,
                31e6,
                31 / 33.0,
                at(594),
                at(605)));
  }

  @Test
  void blamesTheSecondOfTwoWritersOnceTheFirstHasStopped() {
    ScriptedMachine node = node().writes("first", 598, 630, 90).writes("second", 630, 700, 20);

    assertThat(names(completed(node, 638, stall(600, 638)))).containsExactly("second");
  }

  @Test
  void doesNotBlameAWriterThatStartsAfterTheStall() {
    ScriptedMachine node = node().writes("backup", 598, 605, 31).writes("bystander", 610, 700, 200);

    assertThat(names(completed(node, 620, stall(600, 605)))).containsExactly("backup");
  }

  @Test
  void doesNotBlameAWriterThatStartsWhileTheDiskIsAlreadySlow() {
    Finding found = completed(node().writes("bystander", 732, 1000, 40), 750, stall(600, 750));

    assertThat(found.contributors()).isEmpty();
    assertThat(Culprits.flat(found)).endsWith("stalled-first");
  }

  @Test
  void blamesNoWriterForAFindingWithoutAStall() {
    Finding over = finding("m3", Cause.DISK_SLOW);

    assertThat(completed(node().writes("backup", 594, 610, 31), 700, over)).isEqualTo(over);
  }

  @Test
  void blamesAPeriodicJobThatAlsoCausedEarlierStalls() {
    FindingUsers users = users(node().writes("backup", 100, 1000, 50, 50, 35).until(100, 610));
    for (int start = 100; start < 600; start += 50) {
      completed(users, Sight.ALL, start + 35, stall(start, start + 35));
    }

    assertThat(names(completed(users, Sight.ALL, 610, stall(600, 610)))).containsExactly("backup");
  }

  private static UsageHistory flush(int unmountFrom, int now) {
    UsageHistory history = node().writesBack("cache", 580, 600, 50, 20).until(600, now);
    Account shim = new Account("containerd-shim", "/kubepods/pod" + POD);
    for (int second = unmountFrom; second <= now; second++) {
      history.saw(new RuntimeActivity(Use.CONTAINER_REMOVAL, shim, 77, second * SECOND));
    }
    return history;
  }

  @Test
  void blamesAPodDeletionFirstAndTheWriterOfTheFlushedDataSecond() {
    Finding found = completed(users(flush(601, 606)), Sight.ALL, 606, stall(600, 606));

    assertThat(Culprits.flat(found))
        .contains(
            "processes containerd-shim (pod "
                + POD
                + ") container-removal 52 MB/s, from 00:10:00 to 00:10:06 UTC; cache"
                + " (cache.service) disk-writes 50 MB/s");
    assertThat(Steps.flat(found.advice()))
        .startsWith("Move etcd's data to a disk that the container runtime");
  }

  @Test
  void doesNotBlameAPodDeletionThatStartedDuringTheStall() {
    Finding found = completed(users(flush(610, 615)), Sight.ALL, 615, stall(600, 615));

    assertThat(names(found)).containsExactly("cache");
  }

  @Test
  void distinguishesAnImagePullFromOtherRuntimeWrites() {
    UsageHistory history = node().writes("containerd", 598, 700, 40).until(600, 605);
    assertThat(Culprits.flat(completed(users(history), Sight.ALL, 605, stall(600, 605))))
        .contains("processes containerd (containerd.service) disk-writes");

    history.saw(
        new RuntimeActivity(
            Use.IMAGE_PULL, ScriptedMachine.account("containerd"), 9, 599 * SECOND));
    assertThat(Culprits.flat(completed(users(history), Sight.ALL, 605, stall(600, 605))))
        .contains("processes containerd (containerd.service) image-pull 40 MB/s");
  }

  @Test
  void leavesUnrelatedFindingsUnchanged() {
    FindingUsers users = users(node().writes("backup", 594, 1000, 31).until(600, 605));
    for (Finding other :
        List.of(
            finding("m1", Cause.DISK_STALL),
            finding("m3", Cause.QUOTA),
            finding("m3", Cause.CPU_STARVED, new Evidence("cpu_steal_ratio", 0.5, "/proc/stat")))) {
      Finding stalled = other.withLatestStall(new StallPeriod(at(600), at(605)));

      assertThat(completed(users, Sight.ALL, 605, stalled)).isEqualTo(stalled);
    }
  }

  @Test
  void explainsWhyNoProcessIsBlamedForAStall() {
    UsageHistory unseen = new ScriptedMachine().unseen(590, 40).until(600, 605);
    Finding stall = stall(600, 605);

    assertThat(
            Culprits.flat(
                completed(new ScriptedMachine().writes("etcd", 0, 1000, 0.2), 605, stall)))
        .endsWith("as-before");
    assertThat(Culprits.flat(completed(users(unseen), Sight.PART, 605, stall)))
        .endsWith("partly-visible");
    assertThat(Culprits.flat(completed(users(unseen), Sight.ALL, 605, stall)))
        .endsWith("unaccounted");
    assertThat(Culprits.flat(completed(users(new UsageHistory()), Sight.NONE, 605, stall)))
        .endsWith("not-visible");
  }

  @Test
  void replacesControlCharactersInProcessNames() {
    assertThat(
            Culprits.flat(
                completed(node().writes("a\nb\u0007c", 594, 1000, 31), 605, stall(600, 605))))
        .contains("processes a b?c (system.slice) disk-writes");
  }

  @Test
  void stallingIsFalseAfterTheStallEndsAndForALongStallWithSeverityInfo() {
    FindingUsers users = users(node().until(600, 700));
    Finding info = RecordBuilder.from(stall(600, 630)).with("severity", Severity.INFO).build();

    completed(users, Sight.ALL, 630, stall(600, 630));
    assertThat(users.stalling()).isTrue();
    completed(users, Sight.ALL, 630, info);
    assertThat(users.stalling()).as("a long-lasting notice").isFalse();
    completed(users, Sight.ALL, 640, stall(600, 630));
    assertThat(users.stalling()).as("a stall that is over").isFalse();
  }

  @Test
  void doesNotBlameALightWriterWhileTheDiskRecoversFromHeavyWrites() {
    ScriptedMachine node = node().writes("backup", 598, 605, 100).writes("small", 605, 700, 3);

    assertThat(Culprits.flat(completed(node, 612, stall(600, 612))))
        .doesNotContain("small", "as-before", "stalled-first");
  }

  /**
   * The disk first stalls under normal load. It stalls again only 5s later, so it had not
   * recovered. During the second stall, etcd writes briefly and the unrelated job "late" starts.
   * Neither must be blamed, because the disk was already slow without them.
   */
  @Test
  void blamesNoProcessForASecondStallSoonAfterTheDiskStalledUnderNormalLoad() {
    FindingUsers users =
        users(
            node()
                .writes("etcd", 664, 666, 3)
                .writes("late", 670, 690, 30)
                .writes("next", 750, 800, 30)
                .until(600, 760));
    completed(users, Sight.ALL, 640, stall(600, 640));

    assertThat(Culprits.flat(completed(users, Sight.ALL, 680, stall(645, 680))))
        .contains("stalled-first");
    assertThat(names(completed(users, Sight.ALL, 760, stall(752, 760)))).containsExactly("next");
  }
}
