package io.etcdprobe.cli.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.cli.ProbeProcess;
import io.etcdprobe.cli.ProbeProcess.Result;
import io.etcdprobe.testing.Concurrent;
import io.etcdprobe.testing.Require;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A disk that hangs answers nothing any more, so it does not remove our files either. */
@Timeout(180)
class HangingDiskIT {

  @TempDir Path scratch;
  @TempDir Path directory;

  @BeforeEach
  void needStrace() {
    Require.programs("strace");
  }

  @Concurrent
  @Test
  void shouldGiveItsVerdictAndSayWhichFilesAreLeft() throws Exception {
    ProbeProcess probe = start("--duration=2s");
    probe.until("files", () -> Files.exists(workspace().resolve("db")));
    Path workspace = workspace();
    Result result = probe.await();

    assertThat(result.status()).as(result.out() + result.err()).isEqualTo(2);
    assertThat(result.text())
        .startsWith("CRITICAL ")
        .contains("long enough to trigger an election");
    // strace has something to say, too.
    assertThat(result.errLines())
        .filteredOn(line -> line.startsWith("etcd-probe: "))
        .containsExactly(
            "etcd-probe: "
                + workspace
                + " is left behind, because removing it timed out after 5s. The next run removes"
                + " it.");
  }

  @Concurrent
  @Test
  void shouldEndWhenItIsAskedTwice() throws Exception {
    ProbeProcess probe = start("--duration=10m");
    probe.until("files", () -> Files.exists(workspace().resolve("db")));
    Path workspace = workspace();
    probe.interruptUntilExit();
    Result result = probe.await();

    assertThat(result.status()).as(result.out() + result.err()).isEqualTo(130);
    assertThat(result.err()).startsWith("etcd-probe: stopped; " + workspace + " is left");
  }

  /** Each thread that writes hangs in its eighth fdatasync, and who removes a file does so too. */
  private ProbeProcess start(String duration) throws IOException {
    return ProbeProcess.start(
        scratch,
        Strace.injecting("fdatasync:delay_enter=16000000:when=8+", "unlinkat:delay_enter=10000000"),
        "disk",
        "--warmup=0s",
        duration,
        directory.toString());
  }

  private Path workspace() {
    try (Stream<Path> children = Files.list(directory)) {
      return children.findFirst().orElse(directory.resolve("none"));
    } catch (IOException gone) {
      return directory.resolve("none");
    }
  }
}
