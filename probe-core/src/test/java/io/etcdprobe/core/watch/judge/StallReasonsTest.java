package io.etcdprobe.core.watch.judge;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.json.Json;
import io.etcdprobe.core.common.stall.StallReason;
import io.etcdprobe.core.common.stall.WaitDetail;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.common.storage.Layer;
import io.etcdprobe.core.common.storage.LayerFault;
import io.etcdprobe.core.common.storage.StackFaults;
import io.etcdprobe.core.common.storage.StorageStack;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Headline;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Remedies;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.testing.Steps;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StallReasonsTest {
  private static final WaitDetail QUOTA =
      new WaitDetail("/sys/fs/cgroup/etcd.service/cpu.max", "0.1 CPUs", "max");

  private static Samples silent() {
    return Samples.follower("m2").healthy(20).silent(ReadError.Kind.TIMEOUT, 5);
  }

  private static Samples stalled() {
    return Samples.follower("m2").healthy(24).fsync(0.8).healthy(1);
  }

  private static List<Finding> judge(Samples member) {
    return new ClusterJudge(() -> {})
        .evaluate(
            Samples.cluster(
                Samples.leader().healthy(25), member, Samples.follower("m3").healthy(25)))
        .findings();
  }

  private static Finding only(Samples member) {
    List<Finding> findings = judge(member);
    assertThat(findings).hasSize(1);
    return findings.getFirst();
  }

  @Test
  void aMeasuredLimitGivesASilentMemberItsCauseAndItsCommand() {
    Finding finding = only(silent().waited(5, WaitReason.CPU_LIMIT, QUOTA));

    assertThat(finding.cause()).isEqualTo(Cause.CPU_STARVED);
    assertThat(Headline.title(finding)).isEqualTo("m2: etcd hit its CPU limit of 0.1 CPUs");
    assertThat(Steps.flat(finding.advice())).contains("echo max | sudo tee " + QUOTA.place());
  }

  @Test
  void aSilentMemberWhoseDeviceHangsHasADiskStall() {
    Finding finding = only(silent().waited(5, WaitReason.DEVICE, WaitDetail.at("vda")));

    assertThat(finding.cause()).isEqualTo(Cause.DISK_STALL);
    assertThat(Headline.title(finding))
        .isEqualTo("m2: disk stalls because the device is slow to write or flush");
  }

  @Test
  void keepsTheFailoverWhenThreadsAndMetricsBothShowAHang() {
    Samples member =
        Samples.follower("m2")
            .value(EtcdMetric.PROPOSALS_APPLIED, 100)
            .healthy(17)
            .unsynced(5)
            .hanging(8);

    Finding finding = only(member.waited(20, WaitReason.DEVICE, WaitDetail.at("vda")));

    assertThat(finding.advice().getLast().action()).isEqualTo(Step.Action.FAIL_OVER);
  }

  @Test
  void aBlockedLogIsNeitherTheDiskNorTheCpu() {
    Finding finding = only(silent().waited(5, WaitReason.LOG_OUTPUT, null));

    assertThat(finding.cause()).isEqualTo(Cause.UNRESPONSIVE);
    assertThat(Headline.title(finding)).isEqualTo("m2: etcd's log output was blocked");
  }

  @Test
  void ordinarySyncsDoNotExplainASilentMember() {
    Finding finding = only(silent().waited(5, WaitReason.DISK, null));

    assertThat(Headline.title(finding)).isEqualTo("m2 is not responding");
    assertThat(finding.reason()).isNull();
  }

  @Test
  void aSlowFsyncOfAStoppedProcessIsNotTheDisk() {
    assertThat(only(stalled()).cause()).isEqualTo(Cause.DISK_STALL);
    assertThat(only(stalled().waited(1, WaitReason.STOPPED, WaitDetail.at("42"))).cause())
        .isEqualTo(Cause.CPU_STARVED);
  }

  @Test
  void waitsAtAnotherTimeExplainNothing() {
    Samples member =
        Samples.follower("m2").healthy(15).waited(5, WaitReason.CPU_WAIT, null).healthy(9);

    Finding finding = only(member.fsync(0.8).healthy(1).waited(9, null, null));

    assertThat(finding.cause()).isEqualTo(Cause.DISK_STALL);
    assertThat(finding.reason()).isNull();
  }

  @Test
  void aStopKeepsItsEndWhileItsFindingLingers() {
    Samples member = Samples.follower("m2").healthy(15);
    member.waited(5, WaitReason.STOPPED, WaitDetail.at("42")).healthy(10).waited(10, null, null);
    Finding reported = only(member);
    ClusterWindow later = Samples.cluster(Samples.leader().healthy(37), member.healthy(12));

    Finding lingering =
        LatestStall.add(reported, Facts.of(later), later.nowNanos() - 2 * Samples.SECOND);

    assertThat(later.nowNanos() - later.nanosAt(lingering.latestStall().to()))
        .isEqualTo(22 * Samples.SECOND);
  }

  @Test
  void aFreezeIsReportedAfterItEndedAlthoughEtcdCountedNothing() {
    Samples member = Samples.follower("m2").healthy(15);
    member.waited(2, WaitReason.FROZEN_FILESYSTEM, WaitDetail.at("/var/lib/etcd"));

    Finding finding = only(member.healthy(10).waited(10, null, null));

    assertThat(Headline.title(finding))
        .isEqualTo("m2: disk stalls because the file system was frozen");
    assertThat(finding.text()).startsWith("etcd was blocked for at least 2s on a follower");
    assertThat(Steps.flat(finding.advice())).contains("fsfreeze").doesNotContain("iptables");
  }

  @Test
  void aBlockedLogIsReportedBesideAnotherMeasuredProblem() {
    Samples member = Samples.follower("m2").healthy(15);
    for (long second = 0; second < 10; second++) {
      HostReading.Volume volume =
          new HostReading.Volume(1L << 40, 1L << 39, null, false, List.of());
      HostReading.Pressure memory = new HostReading.Pressure(null, null, second * 900_000_000);
      member.machine(new HostReading(volume, 4, null, null, memory, null)).healthy(1);
    }
    member.waited(5, WaitReason.LOG_OUTPUT, null);

    assertThat(
            Samples.judge(
                Samples.cluster(
                    Samples.leader().healthy(25), member, Samples.follower("m3").healthy(25))))
        .extracting(Suspicion::cause)
        .containsExactlyInAnyOrder(Cause.CPU_STARVED, Cause.UNRESPONSIVE);
  }

  @ParameterizedTest
  @CsvSource({"CPU_LIMIT, false", "CPU_WAIT, false", "STOPPED, false", "PAGE_FAULT, true"})
  void memoryPressureGetsOnlyAReasonAboutMemory(WaitReason kind, boolean explains) {
    Finding pressure =
        new Finding(
            "m2",
            Cause.CPU_STARVED,
            Severity.WARNING,
            Instant.EPOCH,
            "",
            List.of(new Evidence(Measure.MEMORY_PRESSURE_RATIO, 0.9, "memory.pressure")),
            List.of());

    assertThat(
            StallReasons.apply(pressure, new StallReason(kind, null, 10, Map.of())).reason()
                != null)
        .isEqualTo(explains);
  }

  private static HostReading onIscsi(boolean lost, @Nullable LayerFault stopped) {
    Layer disk =
        new Layer(
            Layer.Kind.DISK,
            "sda",
            "sda",
            null,
            "8:0",
            1,
            false,
            null,
            Layer.Io.NONE,
            null,
            null,
            List.of(),
            new Layer.Remote("iSCSI", "iqn.2026-01.example:etcd at 10.9.1.2", lost));
    HostReading.Volume volume =
        new HostReading.Volume(
            1L << 40,
            1L << 39,
            null,
            false,
            List.of(),
            null,
            new StorageStack("ext4", List.of(disk), stopped));
    return new HostReading(volume, 4, null, null, new HostReading.Pressure(null, null, null), null);
  }

  @Test
  void aLostIscsiTargetIsNamedWithoutAdviceAboutLocalDisks() {
    HostReading host = onIscsi(true, null);
    LayerFault lost = new StackFaults(host.stacks().getFirst()).blocking().orElseThrow();
    Samples member =
        Samples.follower("m2").value(EtcdMetric.PROPOSALS_APPLIED, 100).healthy(12).unsynced(5);
    for (int second = 0; second < 13; second++) {
      member.machine(host).hanging(1);
    }

    Finding finding = only(member.waited(13, WaitReason.BLOCKED_LAYER, WaitDetail.of(lost)));

    assertThat(finding.cause()).isEqualTo(Cause.DISK_STALL);
    assertThat(finding.severity()).isEqualTo(Severity.CRITICAL);
    assertThat(Headline.title(finding)).contains("iSCSI", "10.9.1.2");
    assertThat(Steps.flat(finding.advice()))
        .contains("connection to the storage")
        .doesNotContain("dmesg", "faster disk", "Check the disk");
  }

  @Test
  void anAbortedJournalIsCriticalBeforeTheNextWriteFails() {
    HostReading host =
        onIscsi(false, new LayerFault(LayerFault.Kind.JOURNAL_ABORTED, "sda", "/var/lib/etcd", 0));

    Finding finding = only(Samples.follower("m2").healthy(24).machine(host).healthy(1));

    assertThat(finding.severity()).isEqualTo(Severity.CRITICAL);
    assertThat(Headline.title(finding)).doesNotContain("full");
    assertThat(Steps.flat(finding.advice())).contains("umount /var/lib/etcd");
  }

  @Test
  void aHeavyWriterExplainsASlowDeviceOnlyIfItRoseOrFillsTheQueue() {
    Map<WaitReason, Long> waited = Map.of(WaitReason.DEVICE, 1L);
    StallReason slow = new StallReason(WaitReason.DEVICE, WaitDetail.at("vda"), 1, waited);
    StallReason full =
        new StallReason(
            WaitReason.DEVICE, new WaitDetail("vda", "", "", true, null, null, true), 1, waited);

    assertThat(slow.withBusyDevice(false).kind()).isEqualTo(WaitReason.DEVICE);
    assertThat(slow.withBusyDevice(true).kind()).isEqualTo(WaitReason.BUSY_DEVICE);
    assertThat(full.withBusyDevice(false).kind()).isEqualTo(WaitReason.BUSY_DEVICE);
  }

  @Test
  void waitsForACpuAloneAreNoProblem() {
    assertThat(judge(Samples.follower("m2").healthy(25).waited(20, WaitReason.CPU_WAIT, null)))
        .isEmpty();
  }

  @Test
  void takesNoCommandFromADetailThatCameAsJson() throws Exception {
    WaitDetail sent =
        Json.mapper()
            .readValue(
"""
{"place": "/sent", "limit": "", "reset": "sent", "measured": true}\
""",
                WaitDetail.class);

    for (WaitReason kind : WaitReason.values()) {
      assertThat(Remedies.of("m1", new StallReason(kind, sent, 1, Map.of())))
          .flatMap(Step::command)
          .noneMatch(word -> word.contains("sent"));
    }
  }

  @Test
  void memoryPressureIsNotCalledCpuStarvation() {
    List<Evidence> pressure =
        List.of(new Evidence(Measure.MEMORY_PRESSURE_RATIO, 0.9, "memory.pressure"));
    Finding finding =
        new Finding(
            "m2", Cause.CPU_STARVED, Severity.WARNING, Instant.EPOCH, "", pressure, List.of());

    assertThat(Headline.detailed(finding)).contains("memory");
  }
}
