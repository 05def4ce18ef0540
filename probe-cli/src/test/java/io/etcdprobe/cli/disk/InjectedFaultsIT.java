package io.etcdprobe.cli.disk;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.cli.LoopDisk;
import io.etcdprobe.cli.ProbeProcess;
import io.etcdprobe.cli.ProbeProcess.Result;
import io.etcdprobe.testing.Concurrent;
import io.etcdprobe.testing.MemoryDirectory;
import io.etcdprobe.testing.Nightly;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Tests disk errors, stalls and hangs, which strace injects into the command's system calls. */
@Timeout(180)
class InjectedFaultsIT {

  @TempDir Path scratch;
  @TempDir Path directory;

  @Concurrent
  @Test
  void reportsCriticalWhenDiskReturnsIoError() throws Exception {
    Result result = runUntilError("fdatasync:error=EIO:when=100");

    assertThat(result.status()).isEqualTo(2);
    assertThat(result.text())
        .startsWith("CRITICAL fdatasync failed with EIO (input/output error)")
        .contains("see which device failed", "dmesg");
    assertThat(directory).isEmptyDirectory();
  }

  @Concurrent
  @Test
  void suspectsThinProvisioningWhenEnospcOccursDespiteFreeSpace() throws Exception {
    Result result = runUntilError("fdatasync:error=ENOSPC:when=100");

    assertThat(result.errLines())
        .singleElement()
        .asString()
        .contains("reports no space, though", "a thin pool");
    assertThat(result.status()).isEqualTo(3);
    assertThat(directory).isEmptyDirectory();
  }

  @Concurrent
  @Test
  void reportsCriticalWhenFirstWriteReturnsIoError() throws Exception {
    Instant before = Instant.now();
    Path report = scratch.resolve("report.json");
    Result result =
        strace("fdatasync:error=EIO", "--output=" + report, directory.toString()).await();

    assertThat(result.status()).as(result.out() + result.err()).isEqualTo(2);
    assertThat(result.text()).startsWith("CRITICAL fdatasync failed with EIO (input/output error)");
    assertThat(result.err()).isEmpty();
    assertThat(Instant.parse(new ObjectMapper().readTree(report.toFile()).at("/start").asText()))
        .isAfter(before);
    assertThat(directory).isEmptyDirectory();
  }

  @Nightly
  @ResourceLock(Concurrent.MACHINE)
  @Test
  void warnsAboutStallAndExplainsItsImpact() throws Exception {
    Result result =
        strace(
                "fdatasync:delay_exit=300000:when=100",
                "-v",
                "--duration=6s",
                "--warmup=500ms",
                directory.toString())
            .await();

    // The injected fault stalls each of the four writer threads once. If other work keeps the disk
    // busy, these take longer, there are real stalls too, and the result may be critical.
    assertThat(result.text())
        .containsPattern(
            "Stalls over 100ms: \\d+(.*? ([3-9]\\d\\dms|[\\d.]+s) in [^,]*, caused by the"
                + " disk){4}");
    assertThat(result.text()).contains("long enough to delay heartbeats");
    assertThat(result.status()).isEqualTo(result.text().startsWith("CRITICAL ") ? 2 : 1);
  }

  @Nightly
  @ResourceLock(Concurrent.MACHINE)
  @Test
  void appliesMaxStallOptionEvenIfItIsBelowHeartbeatInterval() throws Exception {
    Result result =
        strace(
                "fdatasync:delay_exit=300000:when=60",
                "--heartbeat-interval=2s",
                "--election-timeout=20s",
                "--max-stall=20ms,200ms",
                directory.toString())
            .await();

    assertThat(result.status()).as(result.out()).isEqualTo(2);
    assertThat(result.text()).contains(", over the limit of 20ms");
  }

  @Nightly
  @ResourceLock(Concurrent.MACHINE)
  @Test
  void reportsCriticalWhenDiskStallsLongerThanElectionTimeout(
      @TempDir(factory = MemoryDirectory.class) Path memory) throws Exception {
    Result result;
    // The advice is different for a disk that is shared, or slow between its stalls.
    try (LoopDisk disk = LoopDisk.create(memory, 1L << 30)) {
      directory = disk.mountExt4(scratch.resolve("volume"), "noinit_itable");
      result = strace("fdatasync:delay_exit=1200000:when=100").await();
    }

    assertThat(result.text())
        .containsSubsequence(
            "long enough to trigger an election", "another disk", "--heartbeat-interval=")
        .doesNotContain("per day");
    assertThat(result.status()).isEqualTo(2);
  }

  @Nightly
  @Concurrent
  @Test
  void endsRunEarlyAsCriticalWhenDiskIsVerySlow() throws Exception {
    Result result = strace("fdatasync:delay_enter=200000").await();

    assertThat(result.status()).as(result.out()).isEqualTo(2);
    assertThat(result.text())
        .startsWith("CRITICAL disk is too slow for etcd: ")
        .containsPattern(" for [0-5](\\.\\d+)?s ");
    assertThat(directory).isEmptyDirectory();
  }

  @Concurrent
  @Test
  void reportsExhaustedDiskQuota() throws Exception {
    Result result = runUntilError("pwrite64:error=EDQUOT:when=60");

    FaultsIT.oneLine(result, "the disk quota in " + directory + " was exhausted after");
  }

  /** A pause of the JVM can leave EAGAIN in errno, whatever the reason of the failure was. */
  @Concurrent
  @Test
  void doesNotBlameTheDiskForAWriteErrorThatNoDiskReturns() throws Exception {
    Result result = runUntilError("write:error=EAGAIN:when=60+");

    assertThat(result.out() + result.err()).doesNotContain("EIO", "See which device failed");
    FaultsIT.oneLine(result, "cannot measure in " + directory);
  }

  /** Simulates a file system that does not support locks, such as NFS without its lock service. */
  @Concurrent
  @Test
  void measuresOnFileSystemWithoutLocks() throws Exception {
    Path other = Files.createDirectory(directory.resolve(".etcd-probe-4711-0badcafe"));
    Result result =
        strace("flock:error=ENOLCK", "--duration=1s", "--warmup=0s", directory.toString()).await();

    assertThat(result.err()).doesNotContain("cannot ");
    assertThat(result.text()).contains("Measured ");
    assertThat(result.err())
        .contains(".etcd-probe-4711-0badcafe may be left over from a killed run");
    assertThat(Files.list(directory)).containsExactly(other);
  }

  @Nightly
  @Concurrent
  @Test
  void exitsImmediatelyOnSecondInterruptWhileDiskHangs() throws Exception {
    ProbeProcess probe = strace("fdatasync:delay_enter=30000000:when=8+");
    probe.until("the test files are created", () -> FaultsIT.writing(directory));
    probe.signal("INT");
    // The first SIGINT takes effect only when the hanging file system call returns. Send the second
    // one as fast as a user can press Ctrl-C again.
    probe.interruptUntilExit();
    Result result = probe.await();

    assertThat(result.status()).as(result.out() + result.err()).isEqualTo(130);
    assertThat(result.err()).isEqualTo("etcd-probe: stopped\n");
    assertThat(directory).isEmptyDirectory();
  }

  @Nightly
  @Concurrent
  @Test
  void reportsHangingDiskInsteadOfBlocking() throws Exception {
    Path other = Files.createDirectory(scratch.resolve("other"));
    // The test starts two runs. In the first, a thread hangs at its 8th fdatasync call, during the
    // warm-up. In the second, a thread hangs at its 40th call, during the measurement. The command
    // stops waiting for a hanging call after 10s, but the process cannot exit until the call
    // returns.
    List<ProbeProcess> probes = new ArrayList<>();
    for (Map.Entry<Path, Integer> first : Map.of(directory, 8, other, 40).entrySet()) {
      probes.add(
          strace(
              "fdatasync:delay_enter=16000000:when=" + first.getValue() + "+",
              "--full",
              "--rate=150",
              "--duration=3s",
              "--warmup=500ms",
              first.getKey().toString()));
    }

    for (ProbeProcess probe : probes) {
      Result result = probe.await();
      assertThat(result.status()).as(result.out() + result.err()).isEqualTo(2);
      assertThat(result.text())
          .startsWith("CRITICAL ")
          .contains("long enough to trigger an election");
    }
    assertThat(directory).isEmptyDirectory();
    assertThat(other).isEmptyDirectory();
  }

  @Concurrent
  @Test
  void reportsDamagedFileSystem() throws Exception {
    FaultsIT.oneLine(
        strace("mkdirat:error=EUCLEAN").await(),
        directory + " is not writable: the file system is damaged. Unmount");
  }

  /**
   * Runs the command until the injected error ends it. Without --full, a slow disk or busy CPUs can
   * end the run before it reaches the call that fails.
   */
  private Result runUntilError(String injection) throws Exception {
    return strace(injection, "--full", "--rate=150", "--warmup=500ms", directory.toString())
        .await();
  }

  /**
   * Starts a 6s disk run under strace, which injects the given fault. The run has four writer
   * threads, and strace counts calls per thread. So {@code when=100} injects the fault at the 100th
   * call of each thread.
   */
  private ProbeProcess strace(String injection) throws IOException {
    return strace(injection, "--rate=150", "--duration=6s", "--warmup=500ms", directory.toString());
  }

  private ProbeProcess strace(String injection, String... arguments) throws IOException {
    return ProbeProcess.start(
        scratch,
        Strace.injecting(injection),
        Stream.concat(Stream.of("disk"), Arrays.stream(arguments)).toArray(String[]::new));
  }
}
