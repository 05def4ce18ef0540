package io.etcdprobe.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.cli.LoopDisk;
import io.etcdprobe.cli.ProbeProcess;
import io.etcdprobe.cli.ProbeProcess.Result;
import io.etcdprobe.testing.Concurrent;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdMember;
import io.etcdprobe.testing.MemoryDirectory;
import io.etcdprobe.testing.Programs;
import io.etcdprobe.testing.Require;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Stalls a real member with the kernel's own mechanisms. The first line of {@code check} must give
 * the reason, and its command must end the stall.
 */
class StallReasonsIT {
  private static final Path CGROUPS = Path.of("/sys/fs/cgroup");
  private static final List<String> WITHOUT_CAPABILITIES =
      List.of("setpriv", "--bounding-set=-all", "--inh-caps=-all");

  @TempDir Path scratch;

  @TempDir(factory = MemoryDirectory.class)
  Path memory;

  private final Deque<AutoCloseable> undo = new ArrayDeque<>();
  private Path mount;
  private String device;
  private EtcdMember member;

  @BeforeEach
  void startMemberOnItsOwnDisk() throws Exception {
    EtcdBuild.onPath().require();
    Require.programs("fsfreeze", "setpriv");
    LoopDisk disk = LoopDisk.create(memory, 1L << 30);
    undo.push(disk);
    Path name = Path.of(disk.device()).getFileName();
    device = Files.readString(Path.of("/sys/class/block/" + name + "/dev")).strip();
    mount = disk.mountExt4(scratch.resolve("volume"), "noinit_itable");
    member = EtcdMember.launch(EtcdBuild.onPath(), mount);
    undo.push(member);
    EtcdMember.awaitHealthy(member.url());
  }

  @AfterEach
  void cleanUp() throws Exception {
    while (!undo.isEmpty()) {
      undo.pop().close();
    }
  }

  @Concurrent
  @Test
  void namesAStopSignalEvenWithoutCapabilities() throws Exception {
    member.halt();
    assertThat(check(WITHOUT_CAPABILITIES).text()).contains("etcd was stopped by a signal");
    isExplainedAndFixed(member.name() + ": etcd was stopped by a signal", "kill");
  }

  @Concurrent
  @Test
  void namesAFrozenFileSystemOnlyIfItCanSeeTheCall() throws Exception {
    run("fsfreeze", "--freeze", mount.toString());
    undo.push(() -> LoopDisk.run("fsfreeze", "--unfreeze", mount.toString()));
    Result blind = check(WITHOUT_CAPABILITIES);
    assertThat(blind.status()).as("%s", blind).isBetween(1, 2);
    assertThat(blind.text()).doesNotContain("frozen", "etcd had to wait", "the device is slow");
    isExplainedAndFixed("because the file system was frozen", "fsfreeze");
  }

  @Concurrent
  @Test
  void namesAnIoLimit() throws Exception {
    limit("blkio", "blkio.throttle.write_iops_device", device + " 4", device + " 0");
    isExplainedAndFixed("because etcd hit its I/O limit of 4 writes/s", "write_iops_device");
  }

  @Concurrent
  @Test
  void namesACpuLimit() throws Exception {
    Path group = limit("cpu", "cpu.cfs_period_us", "500000", "100000");
    Files.writeString(group.resolve("cpu.cfs_quota_us"), "1000");
    undo.push(() -> Files.writeString(group.resolve("cpu.cfs_quota_us"), "-1"));
    isExplainedAndFixed("etcd hit its CPU limit of 0.002 CPUs", "cpu.cfs_quota_us");
  }

  @Concurrent
  @Test
  void namesAFrozenCgroup() throws Exception {
    limit("freezer", "freezer.state", "FROZEN", "THAWED");
    isExplainedAndFixed("etcd's cgroup was frozen", "freezer.state");
  }

  /** Moves the member into a new cgroup with a setting, and returns the cgroup. */
  private Path limit(String controller, String file, String value, String lifted)
      throws IOException {
    Path top = CGROUPS.resolve(controller);
    Require.that(Files.isWritable(top), "the cgroup v1 controller " + controller);
    String pid = String.valueOf(member.pid());
    Path group = Files.createDirectory(top.resolve("etcd-probe-test-" + pid));
    undo.push(() -> Files.delete(group));
    undo.push(() -> Files.writeString(top.resolve("cgroup.procs"), pid));
    undo.push(() -> Files.writeString(group.resolve(file), lifted));
    Files.writeString(group.resolve("cgroup.procs"), pid);
    Files.writeString(group.resolve(file), value);
    return group;
  }

  private Result check(List<String> prefix) throws Exception {
    return ProbeProcess.start(scratch, prefix, "check", "--endpoints=" + member.url()).await();
  }

  private void isExplainedAndFixed(String reason, String remedy) throws Exception {
    Result result = check(List.of());
    String verdict = result.out().split("\n\n", 2)[0].replaceAll("\\s+", " ");
    assertThat(verdict).as("%s", result).contains(reason);

    String command =
        result
            .out()
            .replace("\\\n", "")
            .lines()
            .dropWhile(line -> !line.startsWith("Next"))
            .filter(line -> line.startsWith(" ".repeat(10)))
            .findFirst()
            .orElseThrow();
    assertThat(command).as("%s", result).contains(remedy).doesNotContain("etcd-probe check");
    run("sh", "-c", "sudo() { \"$@\"; }; " + command);

    EtcdMember.awaitHealthy(member.url());
    assertThat(
            ProbeProcess.onceHealthy("check", "--since=0s", "--endpoints=" + member.url()).status())
        .isZero();
  }

  private static void run(String... command) throws IOException, InterruptedException {
    Programs.run(new ProcessBuilder(command));
  }
}
