package io.etcdprobe.fsync.host.wait;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.stall.LimitOwner;
import io.etcdprobe.core.common.stall.Wait;
import io.etcdprobe.core.common.stall.WaitDetail;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.testing.MemoryDirectory;
import io.etcdprobe.testing.Programs;
import io.etcdprobe.testing.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the reasons on files like those of a cgroup v2 host. The faults are in StallReasonsIT. */
class WaitReaderTest {
  private static final boolean ARM = System.getProperty("os.arch").equals("aarch64");
  private static final String SYNC_WAL = (ARM ? "83" : "75") + " 0x7 0x0";
  private static final String SYNC_OTHER = (ARM ? "83" : "75") + " 0x8 0x0";
  private static final String WRITE_LOG = (ARM ? "64" : "1") + " 0x2 0x0";
  private static final String UNIT = "sys/fs/cgroup/system.slice/etcd.service/";
  private static final long STEP_NANOS = 300_000_000;

  @TempDir(factory = MemoryDirectory.class)
  Path root;

  private WaitReader reader;
  private long now;

  @BeforeEach
  void createProcess() throws IOException {
    write("proc/42/stat", stat('S', 0, 1000));
    write("proc/42/cgroup", "0::/system.slice/etcd.service\n");
    String mounts = "30 1 254:1 / /var/lib/etcd rw - ext4 /dev/vda1 rw\n";
    write("proc/42/mountinfo", mounts);
    write("proc/self/mountinfo", mounts);
    write(UNIT + "cgroup.freeze", "0");
    write("sys/devices/vda/dev", "254:0");
    write("sys/devices/vda/vda1/partition", "1");
    link("sys/class/block/vda", root.resolve("sys/devices/vda"));
    link("sys/class/block/vda1", root.resolve("sys/devices/vda/vda1"));
    link("sys/dev/block/254:1", root.resolve("sys/devices/vda/vda1"));
    link("proc/42/fd/7", Path.of("/var/lib/etcd/member/wal/0.wal"));
    link("proc/42/fd/8", Path.of("/var/lib/etcd/audit.log"));
    disk(0, 0, 0);
    reader =
        new WaitReader(root.resolve("proc/42"), root.resolve("sys"), file -> file.endsWith(".wal"));
  }

  private void write(String path, String text) throws IOException {
    Files.createDirectories(root.resolve(path).resolveSibling(""));
    Files.writeString(root.resolve(path), text);
  }

  private void link(String path, Path target) throws IOException {
    Files.createDirectories(root.resolve(path).resolveSibling(""));
    Files.createSymbolicLink(root.resolve(path), target);
  }

  private static String stat(char state, long faults, long started) {
    return "42 (et) cd) %s 1 1 1 0 -1 0 0 0 %s 0 0 0 0 0 20 0 8 0 %s 0"
        .formatted(state, faults, started);
  }

  private void thread(char state, String call, String channel) throws IOException {
    write("proc/42/task/43/stat", stat(state, 0, 1000));
    write("proc/42/task/43/schedstat", "5000 100 3");
    write("proc/42/task/43/syscall", call);
    write("proc/42/task/43/wchan", channel);
  }

  private void disk(long writes, long millis, long inFlight) throws IOException {
    write("sys/devices/vda/stat", "0 0 0 0 %s 0 0 %s %s 0 0".formatted(writes, millis, inFlight));
  }

  private Wait sample() {
    now += STEP_NANOS;
    return reader.read(now - STEP_NANOS, now);
  }

  private Wait sampleTwice() {
    sample();
    return sample();
  }

  @Test
  void aRequestThatStaysInFlightMeansASlowDevice() throws IOException {
    thread('D', SYNC_WAL, "submit_bio_wait");
    disk(0, 0, 1);
    Wait wait = sampleTwice();
    assertThat(wait.reason()).isEqualTo(WaitReason.DEVICE);
    assertThat(wait.detail()).isEqualTo(WaitDetail.at("vda"));
  }

  @ParameterizedTest
  @CsvSource({"290, DISCARDS", "3, DEVICE"})
  void discardsAreTheReasonOnlyIfTheyTakeTheTime(int millis, WaitReason reason) throws IOException {
    thread('D', SYNC_WAL, "submit_bio_wait");
    disk(0, 0, 1);
    sample();
    write("sys/devices/vda/stat", "0 0 0 0 3 0 0 290 1 300 0 3 0 6000 " + millis);
    assertThat(sample().reason()).isEqualTo(reason);
  }

  @Test
  void aBacklogCountsWhileTheQueueDrains() throws IOException {
    thread('D', SYNC_WAL, "submit_bio_wait");
    disk(0, 0, 32);
    sampleTwice();
    disk(31, 31_000, 1);
    assertThat(sample().detail()).isEqualTo(new WaitDetail("vda", "", "", true, null, null, true));
  }

  @Test
  void aBusyButFastDeviceAndAnUnknownSymbolGiveTheGeneralReason() throws IOException {
    thread('D', SYNC_WAL, "some_future_wait");
    sample();
    disk(5000, 2000, 8);
    assertThat(sample().reason()).isEqualTo(WaitReason.DISK);
  }

  @Test
  void anIoLimitIsTheReasonOnlyWhileItIsUsed() throws IOException {
    thread('D', SYNC_WAL, "submit_bio_wait");
    write(UNIT + "../io.max", "254:0 rbps=max wbps=max riops=max wiops=100");
    write(UNIT + "../io.stat", "254:0 rbytes=0 wbytes=0 rios=0 wios=0");
    sample();
    write(UNIT + "../io.stat", "254:0 rbytes=0 wbytes=0 rios=0 wios=2");
    assertThat(sample().reason()).isEqualTo(WaitReason.DISK);

    write(UNIT + "../io.stat", "254:0 rbytes=0 wbytes=0 rios=0 wios=40");
    Wait wait = sample();
    assertThat(wait.reason()).isEqualTo(WaitReason.IO_LIMIT);
    assertThat(wait.detail())
        .isEqualTo(
            new WaitDetail(
                    root + "/sys/fs/cgroup/system.slice/io.max", "100 writes/s", "254:0 wiops=max")
                .with(LimitOwner.of(LimitOwner.Kind.SHARED, "")));

    for (int i = 0; i < 20; i++) {
      assertThat(sample().reason()).as("the same wait").isEqualTo(WaitReason.IO_LIMIT);
    }
  }

  @Test
  void aFrozenFileSystemIsNamedByItsMountPoint() throws IOException {
    thread('D', SYNC_WAL, "percpu_rwsem_wait");
    Wait wait = sample();
    assertThat(wait.reason()).isEqualTo(WaitReason.FROZEN_FILESYSTEM);
    assertThat(wait.detail()).isEqualTo(WaitDetail.at("/var/lib/etcd"));
  }

  @Test
  void aSyncOfAnotherFileIsNotEtcdsDisk() throws IOException {
    thread('D', SYNC_OTHER, "submit_bio_wait");
    disk(0, 0, 1);
    assertThat(sampleTwice().reason()).isNull();
  }

  @Test
  void theStateAloneIsNoEvidenceOfTheDisk() throws IOException {
    thread('D', "", "0");
    disk(0, 0, 1);
    assertThat(sampleTwice().reason()).isNull();
  }

  @Test
  void aStoppedOrFrozenThreadIsNotWaitingForItsLastCall() throws IOException {
    disk(0, 0, 1);
    thread('T', SYNC_WAL, "do_signal_stop");
    assertThat(sample().reason()).isEqualTo(WaitReason.STOPPED);

    thread('t', SYNC_WAL, "ptrace_stop");
    assertThat(sample().reason()).as("a tracer can stop a thread at any call").isNull();

    thread('S', SYNC_WAL, "get_signal");
    write(UNIT + "cgroup.freeze", "1");
    assertThat(sample().reason()).isEqualTo(WaitReason.FROZEN_CGROUP);
  }

  @Test
  void aCpuLimitIsTheReasonOnlyWhileTheCgroupIsThrottled() throws IOException {
    thread('R', "running", "0");
    write(UNIT + "cpu.max", "50000 100000");
    write(UNIT + "cpu.stat", "nr_periods 9\nnr_throttled 3\n");
    assertThat(sampleTwice().reason()).isEqualTo(WaitReason.CPU_WAIT);

    write(UNIT + "cpu.stat", "nr_periods 12\nnr_throttled 6\n");
    Wait wait = sample();
    assertThat(wait.reason()).isEqualTo(WaitReason.CPU_LIMIT);
    assertThat(wait.detail().with(null))
        .isEqualTo(new WaitDetail(root + "/" + UNIT + "cpu.max", "0.5 CPUs", "max"));
  }

  @Test
  void aRunningThreadIsNotWaitingEvenWithoutSchedulerCounters() throws IOException {
    thread('R', "running", "0");
    sample();
    write("proc/42/task/43/schedstat", "250005000 50000100 9");
    assertThat(sample().reason()).isNull();

    write("proc/42/task/43/schedstat", "0 0 0");
    assertThat(sampleTwice().reason()).isNull();
  }

  @Test
  void aMemoryLimitIsTheReasonOnlyIfEtcdReloadsItsPages() throws IOException {
    thread('S', "202 0xc000 0x80", "futex_wait");
    write(UNIT + "memory.max", "100000000");
    write(UNIT + "memory.events.local", "high 0\nmax 5\n");
    sample();
    write(UNIT + "memory.events.local", "high 0\nmax 90\n");
    assertThat(sample().reason()).as("the page cache always fills the limit").isNull();

    thread('D', "-1 0x7ffc 0x55d0", "folio_wait_bit_common");
    assertThat(sample().reason()).isEqualTo(WaitReason.MEMORY_LIMIT);

    write(UNIT + "memory.max", "max");
    assertThat(sample().reason()).isEqualTo(WaitReason.PAGE_FAULT);
  }

  @Test
  void theLogIsTheReasonOnlyIfItsWriteDoesNotProceed() throws IOException {
    thread('S', WRITE_LOG, "pipe_write");
    assertThat(sample().reason()).isNull();
    assertThat(sample().reason()).isEqualTo(WaitReason.LOG_OUTPUT);

    write("proc/42/task/44/stat", stat('D', 0, 1000));
    write("proc/42/task/44/syscall", SYNC_WAL);
    write("proc/42/task/44/wchan", "percpu_rwsem_wait");
    assertThat(sample().reason())
        .as("both are on one disk")
        .isEqualTo(WaitReason.FROZEN_FILESYSTEM);
  }

  @Test
  void ignoresThreadsThatExitAndAProcessThatReusesTheId() throws IOException {
    thread('T', "", "0");
    Files.createDirectories(root.resolve("proc/42/task/44"));
    assertThat(sample().reason()).isEqualTo(WaitReason.STOPPED);

    write("proc/42/stat", stat('T', 0, 2000));
    assertThat(sample().reason()).isNull();
  }

  @Test
  void aHiddenProcessGivesNoReason() {
    reader = new WaitReader(root.resolve("proc/99"), root.resolve("sys"), _ -> true);
    assertThat(sampleTwice().reason()).isNull();
  }

  @Test
  void aReadThatBlocksDelaysNoCaller() throws Exception {
    thread('T', "", "0");
    try (WaitSampler sampler = new WaitSampler()) {
      sampler.hurryWhile(() -> true);
      sampler.follow(reader);
      Waits.await("a sample").until(() -> !sampler.recent().isEmpty());

      Path pipe = root.resolve("pipe");
      Programs.run(new ProcessBuilder("mkfifo", pipe.toString()));
      link("proc/42/task/45/schedstat", pipe);
      // Opening returns once the sampler is in its read, which blocks until the stream is closed.
      try (var _ = Files.newOutputStream(pipe)) {
        Files.delete(root.resolve("proc/42/task/45/schedstat"));
        assertThat(sampler.recent()).allMatch(wait -> wait.reason() == WaitReason.STOPPED);
        assertThat(sampler.totals())
            .containsEntry(WaitReason.IO_LIMIT, 0L)
            .doesNotContainKey(WaitReason.BUSY_DEVICE)
            .allSatisfy(
                (reason, nanos) -> assertThat(nanos > 0).isEqualTo(reason == WaitReason.STOPPED));
      }
    }
  }
}
