package io.etcdprobe.fsync.host.facts;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.storage.LayerFault;
import io.etcdprobe.core.common.storage.LayerFault.Kind;
import io.etcdprobe.core.common.storage.LayerSteps;
import io.etcdprobe.core.common.storage.StackFaults;
import io.etcdprobe.core.common.storage.StackText;
import io.etcdprobe.core.common.storage.StorageStack;
import io.etcdprobe.core.common.storage.TargetWarning;
import io.etcdprobe.core.disk.StackWarnings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests stacks on files like those of sysfs. The real ones are in lab/stacks. */
class StackReaderTest {

  @TempDir Path sys;
  private String status = "";
  private String tables = "";

  private void write(String path, String text) throws IOException {
    Path file = sys.resolve("class/block").resolve(path);
    Files.createDirectories(file.resolveSibling(""));
    Files.writeString(file, text + "\n");
  }

  private void device(String name, String... below) throws IOException {
    write(name + "/size", "20000000");
    for (String each : below) {
      link(name, "slaves", each);
      link(each, "holders", name);
    }
  }

  private void link(String from, String list, String to) throws IOException {
    Path block = sys.resolve("class/block");
    Files.createSymbolicLink(
        Files.createDirectories(block.resolve(from).resolve(list)).resolve(to), block.resolve(to));
  }

  private void mapped(String device, String name, String uuid, String... below) throws IOException {
    device(device, below);
    write(device + "/dm/name", name);
    write(device + "/dm/uuid", uuid);
  }

  @BeforeEach
  void buildThinVolumeOnMirror() throws IOException {
    device("md0", "vdc", "vdd");
    write("md0/md/level", "raid1");
    write("md0/md/raid_disks", "2");
    write("md0/md/dev-vdc/state", "in_sync");
    write("md0/md/dev-vdd/state", "in_sync");
    mapped("dm-0", "my--vg-pool_tmeta", "LVM-a-tmeta", "md0");
    mapped("dm-1", "my--vg-pool_tdata", "LVM-b-tdata", "md0");
    mapped("dm-2", "my--vg-pool-tpool", "LVM-c-tpool", "dm-0", "dm-1");
    mapped("dm-3", "my--vg-pool", "LVM-c-pool", "dm-2");
    mapped("dm-4", "my--vg-etcd", "LVM-d", "dm-2");
    mapped("dm-5", "secret", "CRYPT-LUKS2-e-secret", "dm-4");
  }

  private StorageStack read(String device) {
    return new StackReader(sys, _ -> status, () -> tables).read("ext4", device);
  }

  private Stream<String> warnings(String device) {
    return StackWarnings.of(read(device)).stream().map(TargetWarning::code);
  }

  @Test
  void namesTheLayersAsTheirToolsDo() {
    status = "0 20000000 thin-pool 1 112/1024 97/100 - rw discard_passdown queue_if_no_space - 256";

    assertThat(new StackText(read("dm-5"), false).line())
        .isEqualTo(
            "ext4 on secret (dm-crypt) on my-vg/etcd (thin, pool 97% full) on md0 (RAID 1) on vdc,"
                + " vdd");
    assertThat(read("dm-5").freeBytes(Long.MAX_VALUE)).isEqualTo(307_200_000);
    assertThat(warnings("dm-5")).containsExactly(TargetWarning.LAYER);
    assertThat(read("gone").layers()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "1 112/1024 100/100 - rw,",
    "1 112/1024 100/100 - out_of_data_space, POOL_FULL",
    "1 1024/1024 5/100 - ro, METADATA_FULL",
    "1 112/1024 5/100 - ro, POOL_FAILED",
    "Fail, POOL_FAILED",
    "1 0/0 0/0,"
  })
  void aPoolBlocksWritesOnlyIfItsModeSaysSo(String line, @Nullable Kind expected) {
    status = "0 20000000 thin-pool " + line;

    assertThat(new StackFaults(read("dm-5")).blocking().map(LayerFault::kind))
        .isEqualTo(Optional.ofNullable(expected));
  }

  @ParameterizedTest
  @CsvSource({
    "dm-4, dm-4, Live Live, sudo lvchange --refresh my-vg/etcd",
    "dm-4, dm-1 dm-2 dm-4, Live Live, sudo lvchange --refresh my-vg/etcd",
    "dm-5, dm-4, Live Live, sudo dmsetup resume my--vg-etcd",
    "dm-5, dm-1 dm-2 dm-4, Live Live, sudo dmsetup resume my--vg-pool_tdata",
    "dm-5, dm-1, Live Live, sudo dmsetup resume my--vg-pool_tdata",
    "dm-5, dm-5, Live Live, sudo dmsetup resume secret",
    "dm-5, dm-4, Live Both, sudo dmsetup info",
    "dm-5, dm-5, Both Live, sudo dmsetup info",
    "dm-5, dm-4, '', sudo dmsetup info"
  })
  void resumesADeviceOnlyIfThatActivatesNoOtherTableAndCannotHang(
      String top, String devices, String loaded, String command) throws IOException {
    for (String device : devices.split(" ", -1)) {
      write(device + "/dm/suspended", "1");
    }
    tables = loaded.replace(' ', '\n');

    assertThat(LayerSteps.MEASURED.of(new StackFaults(read(top)).blocking().orElseThrow()))
        .map(step -> String.join(" ", step.command()))
        .singleElement()
        .asString()
        .startsWith(command);
  }

  @Test
  void notesWhatALayerRisksEvenWithoutRoot() throws IOException {
    assertThat(warnings("dm-4")).containsExactly(TargetWarning.HIDDEN_POOL);

    mapped("dm-6", "my--vg-other", "LVM-f", "dm-2");
    assertThat(warnings("dm-4")).contains("overcommitted-pool");

    mapped("dm-7", "vg-old-real", "LVM-g-real", "md0");
    mapped("dm-8", "vg-old", "LVM-g", "dm-7");
    write("md0/md/sync_action", "check");
    assertThat(warnings("dm-8")).containsExactly(TargetWarning.RAID, "classic-snapshot");

    status = "0 6291456 snapshot 24/1024 16";
    assertThat(new StackReader(sys, _ -> status, () -> tables).snapshotRoom(read("dm-8")))
        .isEqualTo(512_000);

    write("md0/md/degraded", "1");
    assertThat(warnings("md0")).contains(TargetWarning.LAYER);
  }

  /** Takes the writes, their milliseconds, the sectors and the requests in flight. */
  private void activity(String device, String counts) throws IOException {
    write(
        device + "/stat",
        "0 0 0 0 %1$s 0 %3$s %2$s %4$s 0 0".formatted((Object[]) counts.split(" ")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # vdc            | vdd               | vdc's state         | action  | fault
          10 10 80 0       | 10 1400 80 1      | in_sync             | idle    | SLOW_DISK
          10 10 80 0       | 10 1400 80 1      | in_sync,write_error | idle    | SLOW_NEEDED_DISK
          10 10 80 0       | 10 1400 80 1      | spare               | recover | SLOW_NEEDED_DISK
          0 0 0 0          | 0 0 0 1           | in_sync             | idle    | HUNG_DISK
          10 900 9000 4    | 10 900 9000 4     | in_sync             | check   | SYNCING
          # A harmless check, two slow or hung disks, a blip, a backlog, and another partition's writes
          10 10 9000 4     | 10 10 9000 4      | in_sync             | check   |
          10 900 80 1      | 10 1400 80 1      | in_sync             | idle    |
          0 0 0 1          | 0 0 0 1           | in_sync             | idle    |
          1 1 8 0          | 1 12 8 0          | in_sync             | idle    |
          10 10 80 0       | 10 1400 80 30     | in_sync             | idle    |
          10 10 80 0       | 90 9000 80000 2   | in_sync             | idle    |
          """)
  void blamesOneDiskOnlyIfItStandsOut(
      String vdc, String vdd, String state, String action, @Nullable Kind expected)
      throws IOException {
    activity("md0", "10 10 80 0");
    activity("vdc", vdc);
    activity("vdd", vdd);
    write("md0/md/dev-vdc/state", state);
    write("md0/md/sync_action", action);

    assertThat(new StackFaults(read("dm-5")).slowArray().map(LayerFault::kind))
        .isEqualTo(Optional.ofNullable(expected));
  }

  @Test
  void blamesTheLowestSlowLayerUnlessItIsUnknown() throws IOException {
    activity("dm-5", "10 1000 80 1");
    assertThat(new StackFaults(read("dm-5")).slowByItself().map(LayerFault::layer))
        .contains("secret");

    activity("dm-4", "10 900 80 1");
    assertThat(new StackFaults(read("dm-5")).slowByItself().map(LayerFault::layer))
        .contains("my-vg/etcd");

    write("dm-4/dm/uuid", "other");
    assertThat(new StackFaults(read("dm-5")).slowByItself()).isEmpty();
  }

  /** Creates a device below /sys/devices, whose path names its transport. */
  private void attached(String parent, String name) throws IOException {
    Path device = Files.createDirectories(sys.resolve("devices").resolve(parent).resolve(name));
    Files.createSymbolicLink(sys.resolve("class/block").resolve(name), device);
  }

  private void iscsi(String name, int session, String state) throws IOException {
    attached("platform/host2/session" + session + "/target2:0:0/2:0:0:1/block", name);
    write(name + "/device/state", state);
    for (String file :
        List.of(
            "iscsi_session/session%d/targetname=iqn.2026-01.example:etcd",
            "iscsi_connection/connection%d:0/persistent_address=10.9.1.2")) {
      String[] pair = file.formatted(session).split("=", 2);
      Path path = sys.resolve("class").resolve(pair[0]);
      Files.createDirectories(path.resolveSibling(""));
      Files.writeString(path, pair[1]);
    }
  }

  @ParameterizedTest
  @CsvSource({"running,", "blocked, TARGET_LOST", "transport-offline, TARGET_LOST"})
  void namesAnIscsiTargetAndItsLostConnection(String state, @Nullable Kind expected)
      throws IOException {
    iscsi("sda", 1, state);
    StorageStack stack = read("sda");

    assertThat(stack.remote().orElseThrow().target())
        .isEqualTo("iqn.2026-01.example:etcd at 10.9.1.2");
    assertThat(new StackFaults(stack).blocking().map(LayerFault::kind))
        .isEqualTo(Optional.ofNullable(expected));
    assertThat(StackReader.layoutOnly(sys).namesInLog(stack.layers().getFirst()))
        .contains("sda", "session1", "connection1", "2:0:0:1");
  }

  @Test
  void takesOneLostPathForLostRedundancyEvenWithoutRoot() throws IOException {
    iscsi("sda", 1, "running");
    iscsi("sdb", 2, "transport-offline");
    mapped("dm-9", "mpatha", "mpath-1", "sda", "sdb");
    StackFaults faults = new StackFaults(read("dm-9"));

    assertThat(faults.blocking()).isEmpty();
    assertThat(faults.degraded().map(LayerFault::kind)).contains(Kind.PATHS_LOST);
  }

  @ParameterizedTest
  @CsvSource({"pcie, resetting,", "tcp, live, false", "tcp, connecting, true"})
  void tellsNvmeOverFabricsFromALocalDrive(String transport, String state, @Nullable Boolean lost)
      throws IOException {
    attached("virtual/nvme-subsystem/nvme-subsys0", "nvme0n1");
    Path controller =
        Files.createDirectory(sys.resolve("devices/virtual/nvme-subsystem/nvme-subsys0/nvme3"));
    Files.writeString(controller.resolve("transport"), transport);
    Files.writeString(controller.resolve("state"), state);

    assertThat(read("nvme0n1").remote().map(each -> each.lost()))
        .isEqualTo(Optional.ofNullable(lost));
  }

  @ParameterizedTest
  @CsvSource({"live, live, false", "live, connecting, true", "connecting, connecting, false"})
  void findsALostNvmePath(String first, String second, boolean degraded) throws IOException {
    attached("virtual/nvme-subsystem/nvme-subsys0", "nvme0n1");
    List<String> states = List.of(first, second);
    for (int i = 0; i < states.size(); i++) {
      Path controller =
          Files.createDirectory(
              sys.resolve("devices/virtual/nvme-subsystem/nvme-subsys0/nvme" + i));
      Files.writeString(controller.resolve("transport"), "tcp");
      Files.writeString(controller.resolve("state"), states.get(i));
    }

    assertThat(new StackFaults(read("nvme0n1")).degraded().map(LayerFault::kind))
        .isEqualTo(Optional.of(Kind.PATHS_LOST).filter(_ -> degraded));
  }

  @ParameterizedTest
  @CsvSource({"UpToDate/UpToDate, false", "UpToDate/DUnknown, true"})
  void findsALostDrbdReplica(String disks, boolean degraded, @TempDir Path root)
      throws IOException {
    Path drbd = Files.createDirectories(root.resolve("sys/class/block/drbd0"));
    Files.writeString(drbd.resolve("size"), "8");
    Files.writeString(
        Files.createDirectory(root.resolve("proc")).resolve("drbd"),
        "version: 8.4.11\n 0: cs:Connected ro:Primary/Secondary ds:" + disks + " C r-----\n");

    assertThat(
            new StackFaults(StackReader.layoutOnly(root.resolve("sys")).read("ext4", "drbd0"))
                .degraded()
                .map(LayerFault::kind))
        .isEqualTo(Optional.of(Kind.REPLICA_LOST).filter(_ -> degraded));
  }

  /** The journal's thread started at second 1500. */
  @ParameterizedTest
  @CsvSource({
    "rw, , 0, false",
    "emergency_ro, , 0, true",
    "shutdown, , 0, true",
    "rw, ext4_journal_check_start, 1600, true",
    "rw, ext4_journal_check_start, 1400, false",
    "rw, ext4_lookup, 1600, false"
  })
  void findsAJournalThatWasAbortedDuringThisMount(
      String option, @Nullable String function, long time, boolean aborted, @TempDir Path proc)
      throws IOException {
    Path state = Files.createDirectories(sys.resolve("fs/ext4/sda"));
    Files.writeString(state.resolve("last_error_func"), String.valueOf(function));
    Files.writeString(state.resolve("last_error_time"), Long.toString(time));
    Files.writeString(state.resolve("journal_task"), "77");
    Files.writeString(
        Files.createDirectories(proc.resolve("fs/ext4/sda")).resolve("options"), option);
    Files.writeString(proc.resolve("stat"), "btime 1000\n");
    Files.writeString(
        Files.createDirectory(proc.resolve("77")).resolve("stat"),
        "77 (jbd2/sda-8) S" + " 0".repeat(18) + " 50000 0");

    assertThat(new StoppedFileSystems(proc, sys).find("ext4", "sda", null) != null)
        .isEqualTo(aborted);
  }

  @Test
  void ignoresASavedStatusThatIsOld() throws IOException {
    Path file = Files.writeString(sys.resolve("status"), "a-b: 0 1 linear\na: 0 2 thin-pool\n");
    Instant written = Files.getLastModifiedTime(file).toInstant();

    assertThat(MapperStatus.saved(file, "a", written.plusSeconds(5))).isEqualTo("0 2 thin-pool");
    assertThat(MapperStatus.saved(file, "a", written.plusSeconds(90))).isEmpty();
  }
}
