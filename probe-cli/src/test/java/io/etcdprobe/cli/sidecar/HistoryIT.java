package io.etcdprobe.cli.sidecar;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.cli.LoopDisk;
import io.etcdprobe.cli.ProbeProcess;
import io.etcdprobe.cli.ProbeProcess.Result;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdMember;
import io.etcdprobe.testing.MemoryDirectory;
import io.etcdprobe.testing.Nightly;
import io.etcdprobe.testing.Programs;
import io.etcdprobe.testing.Require;
import io.etcdprobe.testing.Waits;
import io.etcdprobe.watch.history.HistoryFiles;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a real sidecar whose history is on a disk that hangs, fills up and loses its power. */
@Nightly
class HistoryIT {

  @TempDir Path scratch;

  @TempDir(factory = MemoryDirectory.class)
  Path memory;

  private final Deque<AutoCloseable> undo = new ArrayDeque<>();
  private LoopDisk disk;
  private Path volume;
  private EtcdMember member;

  @BeforeEach
  void startMemberAndDisk() throws Exception {
    EtcdBuild.onPath().require();
    Require.programs("fsfreeze");
    disk = LoopDisk.create(memory, 16 << 20);
    undo.push(disk);
    // Without a periodic commit, only what the sidecar flushes reaches the device.
    volume = disk.mountExt4(scratch.resolve("volume"), "commit=600");
    member = EtcdMember.launch(EtcdBuild.onPath(), memory);
    undo.push(member);
    EtcdMember.awaitHealthy(member.url());
  }

  @AfterEach
  void cleanUp() throws Exception {
    while (!undo.isEmpty()) {
      undo.pop().close();
    }
  }

  @Test
  void reportsAtOnceWhileItsDiskHangsAndRemembersAfterAPowerCut() throws Exception {
    Path history = volume.resolve("history");
    ProbeProcess sidecar = start(history);
    run("fsfreeze", "--freeze", volume.toString());
    undo.push(() -> LoopDisk.run("fsfreeze", "--unfreeze", volume.toString()));

    stall(sidecar);
    assertThat(get(sidecar, "/metrics")).contains("cause=\"cpu-starved\"");
    assertThat(get(sidecar, "/")).contains("SIGSTOP");
    run("fsfreeze", "--unfreeze", volume.toString());

    Path recovered =
        Waits.await("the incident has reached the device")
            .pollInterval(Duration.ofSeconds(2))
            .until(this::afterPowerCut, HistoryIT::hasTheStall);
    sidecar.signal("KILL");

    assertThat(sidecar.stderr()).doesNotContain("history:");
    Result result =
        ProbeProcess.inside("check", "--endpoints=" + member.url(), "--history=" + recovered, "-v");
    assertThat(result.status()).as("%s", result).isBetween(1, 2);
    assertThat(result.text())
        .contains("etcd was stopped by a signal (SIGSTOP)")
        .containsPattern("stall.* [0-9:]{8} UTC");
  }

  /** Returns the history on a copy of the device. Direct I/O leaves out the page cache. */
  private Path afterPowerCut() throws Exception {
    Path image = Files.createTempFile(memory, "copy", "");
    run("dd", "if=" + disk.device(), "of=" + image, "bs=1M", "iflag=direct", "conv=sparse");
    Path copy = Files.createTempDirectory(scratch, "copy");
    run("mount", "-o", "loop", image.toString(), copy.toString());
    undo.push(() -> run("umount", "--lazy", copy.toString()));
    return copy.resolve("history");
  }

  private static boolean hasTheStall(Path history) {
    try {
      return new HistoryFiles(history)
          .read(Instant.now()).history().records().stream()
              .flatMap(each -> each.findings().stream())
              .anyMatch(each -> each.finding().reason() != null && each.stalled());
    } catch (IOException notYet) {
      return false;
    }
  }

  @Test
  void saysThatItsDiskIsFullAndSavesTheIncidentAfterward() throws Exception {
    Path history = volume.resolve("history");
    Path filler = volume.resolve("filler");
    ProbeProcess sidecar = start(history);
    sidecar.until("the directory is created", () -> Files.exists(history.resolve("lock")));
    fillWith(filler);

    sidecar.until("the log line", () -> sidecar.stderr().contains("history: cannot write"));
    stall(sidecar);
    assertThat(get(sidecar, "/metrics")).contains("\netcd_probe_self_history_failing 1");
    assertThat(get(sidecar, "/")).contains("A restart will lose the history", "No space left");
    Files.delete(filler);
    sidecar.until("the history is saved", () -> sidecar.stderr().contains("history: saving to"));

    sidecar.until(
        "the metric is reset",
        () -> get(sidecar, "/metrics").contains("\netcd_probe_self_history_failing 0"));
    assertThat(sidecar.stderr()).containsOnlyOnce("No space left on device");
    assertThat(new HistoryFiles(history).read(Instant.now()).history().records()).isNotEmpty();
  }

  @Test
  void deletesExpiredFilesFromAFullDisk() throws Exception {
    Path history = Files.createDirectory(volume.resolve("history"));
    Path expired = history.resolve("incident-20200101T000000Z.trace.gz");
    fillWith(expired);

    ProbeProcess sidecar = start(history);

    sidecar.until("the log line", () -> sidecar.stderr().contains("history: cannot write"));
    sidecar.until("the history is saved", () -> sidecar.stderr().contains("history: saving to"));
    assertThat(expired).doesNotExist();
  }

  private static void fillWith(Path file) throws Exception {
    LoopDisk.run("dd", "if=/dev/zero", "of=" + file, "bs=1k", "conv=fsync");
    // ext4 releases some reserved blocks after a flush.
    LoopDisk.run(
        "dd", "if=/dev/zero", "of=" + file, "bs=1k", "conv=fsync,notrunc", "oflag=append,dsync");
  }

  private ProbeProcess start(Path history) throws IOException {
    ProbeProcess sidecar =
        ProbeProcess.start(
            scratch,
            List.of(),
            "sidecar",
            "--endpoints=" + member.url(),
            "--listen=127.0.0.1:0",
            "--history=" + history);
    undo.push(() -> {
      if (sidecar.alive()) {
        sidecar.signal("KILL");
      }
      sidecar.await();
    });
    sidecar.until("the member is watched", () -> sidecar.stderr().contains(" is reachable"));
    return sidecar;
  }

  private void stall(ProbeProcess sidecar) throws Exception {
    member.halt();
    try {
      sidecar.until(
          "the stall is reported", () -> sidecar.printed().contains("\"kind\":\"stopped\""));
    } finally {
      member.resume();
    }
  }

  private static String get(ProbeProcess sidecar, String page) throws IOException {
    String address = sidecar.stderr().replaceFirst("(?s).*listening on ([0-9.:]+).*", "$1");
    try (InputStream in = URI.create("http://" + address + page).toURL().openStream()) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private static void run(String... command) throws Exception {
    Programs.run(new ProcessBuilder(command));
  }
}
