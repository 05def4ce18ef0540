package io.etcdprobe.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.etcdprobe.cli.common.OutputFile;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.fsync.host.ForeignFiles;
import io.etcdprobe.fsync.host.ProcessOwner;
import io.etcdprobe.logs.local.LogTail;
import io.etcdprobe.testing.Require;
import io.etcdprobe.watch.discovery.LogSource;
import io.etcdprobe.watch.history.HistoryFiles;
import io.etcdprobe.watch.history.HistoryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that root neither reads nor writes files for another user. */
class ForeignFilesIT {

  private static final int USER = 1234;
  private static final String INCIDENT = "incident-20200101T000000Z.json";

  @TempDir private Path directory;

  @BeforeEach
  void requireRoot() {
    Require.root();
  }

  private static Path set(Path path, int owner, String mode) throws IOException {
    Files.setAttribute(path, "unix:uid", owner);
    return Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(mode));
  }

  private Path create(String name, int owner, String mode) throws IOException {
    return set(Files.createDirectory(directory.resolve(name)), owner, mode);
  }

  @ParameterizedTest
  @CsvSource({
    "rw-------, , true",
    "rw-r--r--, , false",
    "rw-r--r--, u:1234:-, true",
    "rw-r--r--, g:1234:-, true",
    "rw-------, u:1234:r, false"
  })
  void readsTheLogOfAProcessOnlyIfItsUserMay(String mode, @Nullable String acl, boolean refused)
      throws Exception {
    Require.programs("setpriv", "setfacl");
    Path log = set(Files.writeString(directory.resolve("log"), "marker\n"), 0, mode);
    if (acl != null) {
      assertThat(new ProcessBuilder("setfacl", "-m", acl, log.toString()).start().waitFor())
          .isZero();
    }
    Process process =
        new ProcessBuilder("setpriv", "--reuid=" + USER, "--regid=" + USER, "--clear-groups", "cat")
            .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()))
            .start();
    try {
      Path proc = Path.of("/proc/" + process.pid());
      await().until(() -> ProcessOwner.of(proc).uid() == USER);

      LogTail tail =
          LogTail.read(new LogSource.OpenFile(proc.resolve("fd/2"), "log"), Duration.ofMinutes(1));

      assertThat(tail.isEmpty()).isEqualTo(refused);
      assertThat(tail.problem() != null).isEqualTo(refused);
    } finally {
      process.destroy();
    }
  }

  @Test
  void followsNoLinkOfAnotherUserToAHistory() throws Exception {
    Path target = create("private", 0, "rwx------");
    Path link =
        Files.createSymbolicLink(create("state", USER, "rwx------").resolve("history"), target);

    assertThatIOException().isThrownBy(() -> new HistoryFiles(link).list());
    assertThatIOException().isThrownBy(() -> HistoryStore.check(link));

    ProbeProcess sidecar =
        ProbeProcess.start(
            directory,
            List.of(),
            "sidecar",
            "--endpoints=127.0.0.1:1",
            "--listen=127.0.0.1:0",
            "--history=" + link);
    try {
      sidecar.until("the history is refused", () -> sidecar.stderr().contains("cannot write to"));
    } finally {
      sidecar.signal("TERM");
      sidecar.await();
    }
    assertThat(target).isEmptyDirectory();
  }

  @Test
  void readsTheHistoryOfAServiceAccountButDoesNotWriteThere() throws IOException {
    Path given = create("state", USER, "rwx------");
    Path file = set(Files.writeString(given.resolve(INCIDENT), "{}"), USER, "rw-------");
    Path link = Files.createSymbolicLink(directory.resolve("link"), Path.of("state"));

    assertThat(ForeignFiles.read(link.resolve(INCIDENT), 10)).hasSize(2);
    assertThatIOException().isThrownBy(() -> ForeignFiles.requireOwn(given.resolve("new")));
    set(file, 0, "rw-------");
    assertThatIOException().isThrownBy(() -> ForeignFiles.read(file, 10));
  }

  @Test
  void createsNoOutputBehindTheLinkOfAnotherUser() throws Exception {
    Path target = create("private", 0, "rwx------");
    Path link = Files.createSymbolicLink(directory.resolve("link"), target);
    Files.setAttribute(link, "unix:uid", USER, LinkOption.NOFOLLOW_LINKS);
    assertThatThrownBy(() -> OutputFile.create("--output", link.resolve("result.json")))
        .isInstanceOf(UsageException.class);
    Path chain = Files.createSymbolicLink(directory.resolve("own"), link);
    for (String option : List.of("--trace=", "--events=")) {
      ProbeProcess.Result result =
          ProbeProcess.run(
              directory,
              "sidecar",
              "--endpoints=127.0.0.1:1",
              "--listen=127.0.0.1:0",
              "--history=off",
              option + chain.resolve("file"));
      assertThat(result.status()).isEqualTo(3);
      assertThat(result.err()).contains("does not follow");
    }
    assertThat(target).isEmptyDirectory();
  }

  @Test
  void namesAnUnreadableSubdirectoryAndExplainsTheRest() throws Exception {
    Require.programs("setpriv");
    Path logs = create("logs", 0, "rwx------");
    create("logs/closed", USER, "rwx------");
    Files.writeString(
        logs.resolve("m1.log"),
        "2026-01-01 00:00:00.000000 W | wal: sync duration of 5.1s, expected less than 1s\n");
    ProbeProcess.Result result =
        ProbeProcess.start(
                directory,
                List.of("setpriv", "--bounding-set=-dac_override,-dac_read_search"),
                "explain",
                logs.toString())
            .await();
    assertThat(result.status()).isOne();
    assertThat(result.out()).contains("closed");
  }

  @Test
  void trustsNoHistoryThatAnyUserCouldHaveMade() throws IOException {
    Path open = create("open", 0, "rwxrwxrwx");
    Files.setAttribute(create("tmp", 0, "rwx------"), "unix:mode", 01777);
    Path own = create("tmp/history", USER, "rwx------");

    assertThatIOException().isThrownBy(() -> new HistoryFiles(open).read(Instant.EPOCH));
    assertThatIOException().isThrownBy(() -> new HistoryFiles(own).read(Instant.EPOCH));
  }
}
