package io.etcdprobe.watch.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.installation.InstallationKind;
import io.etcdprobe.core.common.installation.Shell;
import io.etcdprobe.core.common.storage.Layer;
import io.etcdprobe.core.common.storage.LayerSteps;
import io.etcdprobe.core.common.storage.StorageStack;
import io.etcdprobe.core.common.text.Argument.Trusted;
import io.etcdprobe.core.common.text.HostCommand;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.kernel.KernelLog;
import io.etcdprobe.core.kernel.KernelMessage;
import io.etcdprobe.core.kernel.KernelMessage.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads scripted records. The node has been up for 1000s, and etcd uses sda and bond0. */
class KernelReaderTest {

  private static final Instant NOW = Instant.parse("2026-12-01T06:30:00Z");
  private static final String FAILED = "I/O error, dev sda, sector 4812 op 0x1:(WRITE)";
  private static final Step LOOK = Step.run("Look", HostCommand.KERNEL_ERRORS);

  @TempDir Path sys;
  private long uptime = 1_000_000_000_000L;
  private Layer.@Nullable Remote remote;
  private @Nullable String owner;

  private static String record(int priority, int secondsAgo, String text) {
    return "%d,7,%d,-;%s\n SUBSYSTEM=x\n"
        .formatted(priority, (1000 - secondsAgo) * 1_000_000L, text);
  }

  private @Nullable KernelLines read(KernelReader.Source source) {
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
            remote);
    return new KernelReader(source, () -> uptime, () -> NOW, sys)
        .read(NOW, List.of(new StorageStack("ext4", List.of(disk))), "bond0", owner);
  }

  private KernelLines lines(String... records) {
    return Objects.requireNonNull(
        read(consumer ->
            Stream.concat(Stream.of(record(5, 1000, "Linux version 6.1")), Stream.of(records))
                .forEach(consumer::test)));
  }

  private KernelLog log(String... records) {
    return lines(records).around("m1", NOW, NOW);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          3  | 5   | FAILED   | I/O error, dev sda, sector 4812 op 0x1:(WRITE)
          3  | 200 | FAILED   | I/O error, dev sda, sector 4812 op 0x1:(WRITE)
          3  | 5   | KILLED   | Memory cgroup out of memory: Killed process 8 (etcd) total-vm:1kB
          3  | 5   | EVIDENCE | Out of memory: Killed process 8 (java) total-vm:1kB
          6  | 5   | LINK     | ixgbe 0000:03:00.0 eth0: NIC Link is Down
          4  | 5   | EVIDENCE | nf_conntrack: table full, dropping packet
          3  | 5   | UNKNOWN  | megaraid_sas 0000:18:00.0: FW in FAULT state
          # Too old, written by a process, about others, a file's name, and the usual lines of a busy node
          3  | 400 |          | I/O error, dev sda, sector 4812 op 0x1:(WRITE)
          6  | 200 |          | ixgbe 0000:03:00.0 eth0: NIC Link is Down
          3  | 200 |          | megaraid_sas 0000:18:00.0: FW in FAULT state
          11 | 5   |          | I/O error, dev sda, sector 4812 op 0x1:(WRITE)
          3  | 5   |          | I/O error, dev sdaa, sector 4812 op 0x1:(WRITE)
          3  | 5   |          | Memory cgroup out of memory: Killed process 8 (java) total-vm:1kB
          6  | 5   |          | ixgbe 0000:03:00.1 eth1: NIC Link is Down
          1  | 5   |          | XFS (sdb): Please unmount the filesystem and rectify the problem(s)
          6  | 5   |          | x[9]: segfault at 0 in I/O error, dev sda, sector 1
          6  | 5   |          | cni0: port 3(veth1) entered disabled state
          3  | 5   |          | IPVS: rr: TCP 10.96.0.10:53 - no destination available
          3  | 5   |          | operation not supported error, dev sda, sector 1 op 0x3:(DISCARD)
          """)
  void keepsOnlyTheKernelsLinesThatCanConcernEtcd(
      int priority, int secondsAgo, @Nullable Kind kind, String text) throws IOException {
    Files.createDirectories(sys.resolve("class/net/bond0/lower_eth0"));

    KernelLog log = log(record(priority, secondsAgo, text));

    assertThat(log.messages().stream().map(KernelMessage::kind))
        .isEqualTo(Stream.ofNullable(kind).toList());
    assertThat(log.problem()).isNull();
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          SYSTEMD, true,  /system.slice/etcd.service
          SYSTEMD, false, /system.slice/etcd-events.service
          SYSTEMD, false, /user.slice/user-1000.slice/user@1000.service/app.slice/run-1.scope
          SYSTEMD, false, /kubepods/burstable/pod0a1b2c3d-1111-2222-3333-444455556666/9f8e
          KUBEADM, true,  /kubepods/burstable/pod0a1b2c3d111122223333444455556666/9f8e
          KUBEADM, true,  /kubepods.slice/kubepods-pod0a1b2c3d111122223333444455556666.slice/cri-9f8e.scope
          KUBEADM, false, /kubepods.slice/kubepods-pod0a1b2c3d_1111_2222_3333_444455556666.slice/cri-9f8e.scope
          KUBEADM, false, /system.slice/etcd.service
          # A unit that runs a container, a unit without memory accounting, and an unknown installation
          SYSTEMD, true,  /system.slice/docker-9f8e.scope
          SYSTEMD, true,  /system.slice
          OTHER,   true,  /system.slice/supervisor.service
          """)
  void tellsTheKillOfAnotherEtcdByItsCgroup(InstallationKind kind, boolean ours, String cgroup) {
    Trusted unit = new Trusted("etcd");
    owner =
        CgroupOwner.of(
                new Installation(kind, "m1", unit, List.of(), null, unit, "", false, Shell.UNKNOWN))
            .orElse(null);

    KernelLog log =
        log(
            record(
                6,
                5,
                "oom-kill:constraint=CONSTRAINT_MEMCG,nodemask=(null),cpuset=/,mems_allowed=0,"
                    + "oom_memcg=%1$s,task_memcg=%1$s,task=etcd,pid=8,uid=0".formatted(cgroup)),
            record(3, 5, "Memory cgroup out of memory: Killed process 8 (etcd) total-vm:1kB"));

    assertThat(log.reason(Cause.MEMBER_DOWN).isPresent()).isEqualTo(ours);
  }

  @Test
  void forgetsAnAbortedJournalAfterANewMountButNotAfterARemount() {
    String abort = record(3, 9, "Aborting journal on device sda-8.");

    assertThat(lines(abort, record(6, 5, "EXT4-fs (sda): re-mounted. Quota mode: none.")).stopped())
        .isTrue();
    assertThat(lines(abort, record(6, 5, "EXT4-fs (sda): mounted filesystem 1 r/w")).stopped())
        .isFalse();
  }

  @Test
  void ignoresTheErrorsOfAnEarlierMount() {
    assertThat(
            log(record(3, 9, FAILED), record(5, 5, "XFS (sda): Mounting V5 Filesystem")).messages())
        .isEmpty();
  }

  @Test
  void replacesTheStepThatReadsTheLogOnlyOnThisNode() {
    Finding stall =
        new Finding(
            "m1",
            Cause.DISK_STALL,
            Severity.WARNING,
            NOW,
            "",
            List.of(),
            List.of(LOOK.on("m1"), LOOK.on("m2")));
    KernelLog log = log(record(3, 6, FAILED), record(3, 5, FAILED));

    assertThat(log.messages()).extracting(KernelMessage::count).containsExactly(2);
    assertThat(log.addTo(stall, NOW).advice())
        .containsExactly(Step.of(log.messages().getFirst().fix()), LOOK.on("m2"));
    assertThat(log().addTo(stall, NOW).advice()).containsExactly(LOOK.on("m2"));
  }

  @Test
  void givesNoAdviceAboutLocalDisksForStorageOnTheNetwork() {
    remote = new Layer.Remote("iSCSI", "", false);

    assertThat(log(record(3, 5, FAILED)).messages())
        .extracting(KernelMessage::fix)
        .containsExactly(LayerSteps.CHECK_TARGET.text());
  }

  @Test
  void stopsReadingAnEndlessLogAndKeepsTheStep() {
    String line = record(6, 5, "eth0: renamed from veth1");
    KernelLines lines =
        read(consumer -> {
          while (consumer.test(line)) {
            uptime += 20_000;
          }
        });
    KernelLog log = Objects.requireNonNull(lines).around("m1", NOW, NOW);

    assertThat(log.problem()).contains("too long");
    assertThat(log.resolve(List.of(LOOK), null)).containsExactly(LOOK);
  }

  @Test
  void keepsTheLineThatStoppedTheFileSystemDuringAFloodOfErrors() {
    KernelLines lines =
        lines(
            Stream.concat(
                    Stream.of(record(3, 9, "Aborting journal on device sda-8.")),
                    Stream.generate(() -> record(3, 5, FAILED)).limit(1000))
                .toArray(String[]::new));

    assertThat(lines.stopped()).isTrue();
    assertThat(lines.lines()).hasSize(201);
    assertThat(lines.problem()).isNotNull();
  }

  @Test
  void quotesAnErrorOfAnyDeviceWithoutNamingACauseIfEtcdsAreUnknown() {
    KernelLines lines =
        new KernelLines(
            List.of(new KernelLines.Line(NOW, true, FAILED, null)),
            List.of(),
            List.of(),
            false,
            null,
            null);

    assertThat(lines.messages()).extracting(KernelMessage::kind).containsExactly(Kind.UNKNOWN);
  }

  @Test
  void returnsNothingWithoutPermission() {
    assertThat(
            read(_ -> {
              throw new IOException("operation not permitted");
            }))
        .isNull();
  }
}
