package io.etcdprobe.fsync.host.facts;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.storage.TargetFacts;
import io.etcdprobe.core.common.storage.TargetFacts.BlockDevice;
import io.etcdprobe.core.common.storage.TargetWarning;
import io.etcdprobe.testing.RecordBuilder;
import io.etcdprobe.testing.Steps;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TargetInspectorTest {

  private static final long GB = 1_000_000_000;

  private final TargetInspector inspector = new TargetInspector();

  private static TargetFacts target(
      String type, List<String> options, long free, @Nullable BlockDevice device) {
    return RecordBuilder.of(TargetFacts.class)
        .with("fileSystem", type)
        .with("mountOptions", options)
        .with("totalBytes", 1000 * GB)
        .with("freeBytes", free * GB)
        .with("device", device)
        .build();
  }

  private static TargetFacts target(String type) {
    return target(type, List.of("rw"), 500, null);
  }

  private static BlockDevice device(String name, @Nullable Boolean rotational, String... backing) {
    return RecordBuilder.of(BlockDevice.class)
        .with("name", name)
        .with("rotational", rotational)
        .with("backing", List.of(backing))
        .build();
  }

  private List<String> codes(TargetFacts target) {
    return inspector.warnings(target).stream().map(TargetWarning::code).toList();
  }

  @ParameterizedTest
  @CsvSource({
    "tmpfs, tmpfs, true",
    "ramfs, tmpfs, true",
    "overlay, overlay, true",
    "nfs, network-file-system, true",
    "nfs4, network-file-system, true",
    "cifs, network-file-system, true",
    "smb3, network-file-system, true",
    "ceph, network-file-system, true",
    "fuse.glusterfs, network-file-system, true",
    "lustre, network-file-system, true",
    "afs, network-file-system, true",
    "9p, host-directory, true",
    "virtiofs, host-directory, true",
    "fuse.mergerfs, fuse, true",
    "btrfs, copy-on-write, false",
    "zfs, copy-on-write, false",
  })
  void warnsAboutUnsuitableFileSystems(String type, String code, boolean judged) {
    assertThat(inspector.warnings(target(type)))
        .singleElement()
        .satisfies(warning -> {
          assertThat(warning.code()).isEqualTo(code);
          assertThat(warning.judged()).isEqualTo(judged);
          assertThat(warning.text()).contains(type);
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"ext4", "xfs"})
  void doesNotWarnAboutLocalDisk(String type) {
    assertThat(codes(target(type, List.of("rw"), 500, device("nvme0n1", false)))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"nobarrier", "barrier=0", "fsync_mode=nobarrier"})
  void warnsAboutMountsWithoutBarriers(String option) {
    assertThat(inspector.warnings(target("ext4", List.of("rw", option), 500, null)))
        .singleElement()
        .satisfies(warning -> {
          assertThat(warning.code()).isEqualTo("nobarrier");
          assertThat(warning.judged()).isTrue();
        });
    assertThat(codes(target("ext4", List.of("barrier=1"), 500, null))).isEmpty();
  }

  @Test
  void reportsNearlyFullDisk() {
    assertThat(codes(target("ext4", List.of(), 99, null))).containsExactly("nearly-full");
    assertThat(codes(target("ext4", List.of(), 100, null))).isEmpty();
  }

  @Test
  void reportsVolumeTooSmallForEtcd() {
    TargetFacts small =
        RecordBuilder.from(target("xfs", List.of(), 1, null))
            .with("totalBytes", 383_000_000)
            .build();

    assertThat(codes(small)).containsExactly("small-volume");
    assertThat(codes(RecordBuilder.from(small).with("totalBytes", 385_000_000).build())).isEmpty();
  }

  @Test
  void detectsExt4FastCommitsAndIoLimitsOfOtherCgroups(@TempDir Path root) throws Exception {
    Path commits = root.resolve("proc/fs/ext4/vda1/fc_info");
    Path dev = root.resolve("sys/class/block/vda/dev");
    Path group = root.resolve("sys/fs/cgroup/system.slice/backup.service/io.max");
    for (Path file : List.of(commits, dev, group)) {
      Files.createDirectories(file.resolveSibling(""));
    }
    Files.writeString(dev, "254:0\n");
    TargetInspector there = new TargetInspector(root.resolve("proc"), root.resolve("sys"));
    BlockDevice vda1 = RecordBuilder.from(device("vda", null)).with("partition", "vda1").build();
    TargetFacts ext4 = target("ext4", List.of("rw"), 500, vda1);
    TargetFacts btrfs = target("btrfs", List.of("rw"), 500, vda1);

    Files.writeString(commits, "fc stats:\n0 commits\n0 ineligible\n");
    Files.writeString(group, "254:0 rbps=1 wbps=max riops=max wiops=max\n254:16 wbps=1\n");
    assertThat(there.fileSystem(ext4).warnings()).isEmpty();
    assertThat(there.fileSystem(btrfs).warnings()).isEmpty();

    Files.writeString(commits, "fc stats:\n40 commits\n0 ineligible\n");
    Files.writeString(group, "254:0 rbps=max wbps=max riops=max wiops=120\n");
    assertThat(there.warnings(ext4))
        .extracting(TargetWarning::code)
        .containsExactly("ext4-fast-commit");
    assertThat(there.fileSystem(btrfs).limitedGroups())
        .containsExactly("/system.slice/backup.service");
  }

  @Test
  void detectsCgroupV1IoLimits(@TempDir Path groups) throws Exception {
    Path group = Files.createDirectories(groups.resolve("blkio/batch"));
    Files.writeString(group.resolve("blkio.throttle.write_bps_device"), "7:1 1000000\n");
    Files.writeString(groups.resolve("blkio/blkio.throttle.write_bps_device"), "7:2 1000000\n");

    assertThat(IoLimits.of(groups, "7:1")).containsExactly("/batch");
    assertThat(IoLimits.of(groups, "7:2"))
        .as("a limit on the root cgroup applies to all processes")
        .isEmpty();
  }

  /**
   * The last case simulates a container, where the cgroup mount starts at the process's own cgroup.
   */
  @Test
  void reportsIoLimitOfOwnCgroup(@TempDir Path root) throws Exception {
    Path proc = Files.createDirectories(root.resolve("proc/self")).resolveSibling("");
    Path groups = Files.createDirectories(root.resolve("sys/fs/cgroup/pods/a"));
    Path vda = Files.createDirectories(root.resolve("sys/class/block/vda"));
    Files.writeString(vda.resolve("dev"), "254:0\n");
    Files.writeString(
        groups.resolve("../io.max"),
        "254:16 rbps=max wbps=9 riops=max wiops=9\n254:0 rbps=max wbps=max riops=max wiops=120\n");
    TargetInspector there = new TargetInspector(proc, root.resolve("sys"));
    TargetFacts target = target("ext4", List.of("rw"), 500, device("vda", false));

    Files.writeString(proc.resolve("self/cgroup"), "0::/pods/a\n");
    assertThat(there.warnings(target))
        .singleElement()
        .satisfies(warning -> {
          assertThat(warning.code()).isEqualTo("io-limit");
          assertThat(warning.judged()).isFalse();
          assertThat(warning.text())
              .startsWith("etcd-probe's cgroup is limited to 120 writes/s on vda");
        });
    assertThat(
            new Cgroups(proc.resolve("self"), root.resolve("sys/fs/cgroup")).writeLimits("254:1"))
        .as("the limit on 254:16 does not apply to 254:1")
        .isEmpty();
    Files.writeString(proc.resolve("self/cgroup"), "0::/other\n");
    assertThat(there.warnings(target)).isEmpty();

    Path first = Files.createDirectories(root.resolve("sys/fs/cgroup/blkio"));
    Files.writeString(first.resolve("blkio.throttle.write_iops_device"), "254:0 0\n");
    Files.writeString(first.resolve("blkio.throttle.write_bps_device"), "254:0 5000000\n");
    Files.writeString(proc.resolve("self/cgroup"), "7:cpu:/x\n4:blkio:/docker/1f\n0::/other\n");
    assertThat(there.warnings(target).toString()).contains("limited to 5 MB/s on vda");
  }

  @Test
  void warnsAboutLoopDevicesSpinningDisksAndRamDisks() {
    assertThat(codes(target("ext4", List.of(), 500, device("loop0", false, "/a.img"))))
        .containsExactly("loop");
    assertThat(codes(target("ext4", List.of(), 500, device("sda", true))))
        .containsExactly("rotational");
    assertThat(codes(target("ext4", List.of(), 500, device("dm-0", true, "sda3"))))
        .containsExactly("rotational");
    assertThat(codes(target("ext4", List.of(), 500, device("zram0", false))))
        .containsExactly("memory-device");
  }

  /** VMware, Hyper-V and QEMU name their disks sda and report them as rotational. */
  @Test
  void ignoresRotationalFlagOfVirtualDisk() {
    assertThat(codes(on("vmware", "sda", "write back"))).isEmpty();
    assertThat(codes(on("none", "sda", "write back"))).containsExactly("rotational");
    assertThat(codes(target("ext4", List.of(), 500, device("vda", true)))).isEmpty();
    assertThat(codes(target("ext4", List.of(), 500, device("dm-0", true, "vda2")))).isEmpty();
  }

  @Test
  void warnsWhenFdatasyncIsTooFastToBeDurable() {
    assertThat(inspector.notDurable(target("ext4"), 14_999))
        .hasValueSatisfying(warning -> {
          assertThat(warning.code()).isEqualTo("not-durable");
          assertThat(warning.judged()).isTrue();
          assertThat(Steps.flat(warning.advice())).contains("power-loss protection", "disk cache");
        });
    assertThat(inspector.notDurable(target("ext4"), 15_000)).isEmpty();
    assertThat(inspector.notDurable(target("ext4"), 0)).isEmpty();
    assertThat(inspector.notDurable(target("tmpfs"), 1_000)).isEmpty();
  }

  private static TargetFacts on(String machine, String device, String cache) {
    BlockDevice block =
        new BlockDevice(device, null, null, true, null, cache, null, null, null, null, List.of());
    return new TargetFacts(
        "/d",
        "ext4",
        "/",
        "/dev/x",
        List.of("rw"),
        1000 * GB,
        500 * GB,
        block,
        machine,
        null,
        null);
  }

  /**
   * A drive with power-loss protection reports that it has no volatile cache, so a very fast
   * fdatasync is plausible. A virtual disk is not trusted, because a hypervisor can also report
   * that there is no volatile cache.
   */
  @Test
  void trustsFastDriveWithoutVolatileCache() {
    assertThat(inspector.notDurable(on("none", "nvme0n1", "write through"), 9_000)).isEmpty();
    assertThat(inspector.notDurable(on("none", "nvme0n1", "write back"), 9_000)).isPresent();
    assertThat(inspector.notDurable(on("none", "sda", "write through"), 9_000)).isPresent();
    assertThat(inspector.notDurable(on("kvm", "nvme0n1", "write through"), 9_000)).isPresent();
  }

  @Test
  void collectsMountAndSizeOfDirectory(@TempDir Path root) throws Exception {
    Path directory = root.toRealPath();
    Path proc = Files.createDirectories(root.resolve("proc/self")).resolveSibling("");
    Files.writeString(
        proc.resolve("self/mountinfo"),
        MountTest.mountinfo()
            + "60 27 254:9 / "
            + directory
            + " rw,ro - xfs /dev/vdz rw,noquota\n");
    TargetFacts facts = new TargetInspector(proc, root.resolve("sys")).inspect(directory);

    assertThat(facts.path()).isEqualTo(directory.toString());
    assertThat(facts.fileSystem()).isEqualTo("xfs");
    assertThat(facts.mountPoint()).isEqualTo(directory.toString());
    assertThat(facts.mountSource()).isEqualTo("/dev/vdz");
    assertThat(facts.mountOptions()).containsExactly("rw", "ro", "noquota");
    assertThat(facts.totalBytes()).isGreaterThanOrEqualTo(facts.freeBytes());
    assertThat(facts.freeBytes()).isPositive();
    assertThat(facts.device()).isNull();
  }

  @Test
  void parsesMountinfoThatContainsInvalidUtf8(@TempDir Path root) throws Exception {
    Path directory = root.toRealPath();
    Path proc = Files.createDirectories(root.resolve("proc/self")).resolveSibling("");
    Files.write(
        proc.resolve("self/mountinfo"),
        ("60 27 254:9 / /\u00ff\u00fe rw - ext4 /dev/a rw\n"
                + "\u0000\u00c3\n"
                + "27 1 254:0 / / rw - xfs /dev/b rw")
            .getBytes(StandardCharsets.ISO_8859_1));

    assertThat(new TargetInspector(proc, root).inspect(directory).mountSource())
        .isEqualTo("/dev/b");
  }

  @Test
  void inspectsDirectoryWhenMountinfoIsMissing(@TempDir Path root) throws Exception {
    TargetFacts facts = new TargetInspector(root, root).inspect(root.toRealPath());

    assertThat(facts.fileSystem()).isNotEmpty();
    assertThat(facts.device()).isNull();
  }

  /** ext4 with errors=remount-ro becomes read-only after a disk error. */
  @Test
  void detectsFileSystemMadeReadOnlyByKernel() {
    assertThat(readOnlyAfterError("rw,relatime", "ro,errors=remount-ro")).isTrue();
    assertThat(readOnlyAfterError("rw,relatime", "rw,errors=remount-ro,emergency_ro")).isTrue();
    assertThat(readOnlyAfterError("ro,relatime", "ro"))
        .as("deliberately mounted read-only")
        .isFalse();
    assertThat(readOnlyAfterError("ro,relatime", "rw"))
        .as("a read-only mount of a writable file system")
        .isFalse();
    assertThat(readOnlyAfterError("rw,relatime", "rw")).isFalse();
  }

  private static boolean readOnlyAfterError(String mount, String superblock) {
    return Mount.parse("27 1 254:0 / / " + mount + " - ext4 /dev/vda " + superblock)
        .orElseThrow()
        .isReadOnlyAfterError();
  }

  @Test
  void inspectsRootDirectoryOfCurrentHost() throws Exception {
    TargetFacts facts = inspector.inspect(Path.of("/"));

    assertThat(facts.mountPoint()).isEqualTo("/");
    assertThat(facts.fileSystem()).isNotEmpty();
    assertThat(facts.mountOptions()).isNotEmpty();
  }
}
