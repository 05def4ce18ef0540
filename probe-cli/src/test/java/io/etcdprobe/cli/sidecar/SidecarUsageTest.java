package io.etcdprobe.cli.sidecar;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.cli.ProbeProcess;
import io.etcdprobe.cli.ProbeProcess.Result;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the errors that {@code sidecar} reports before it starts. */
class SidecarUsageTest {

  private static final String CLOSED_ENDPOINT = "--endpoints=http://127.0.0.1:1";

  @TempDir Path scratch;
  private Path disk;

  @BeforeEach
  void makeDisk() throws Exception {
    disk = Files.createDirectory(scratch.resolve("disk"));
  }

  @Test
  void checkConfigPrintsTheConfigurationIfValidAndOtherwiseOneLinePerError() throws Exception {
    Path file = Files.writeString(scratch.resolve("probe.yaml"), "probe-dir: /x\nintervall: 1s\n");
    Result bad =
        ProbeProcess.inside("sidecar", "--check-config", "--config=" + file, "--timeout=3");
    Result good = ProbeProcess.inside("sidecar", "--check-config", "--probe-off", CLOSED_ENDPOINT);
    Result started = ProbeProcess.inside("sidecar", "--config=" + file, "--password=hunter2");
    Path nowhere = scratch.resolve("missing/events");
    Path events = scratch.resolve("events");
    Result lost =
        ProbeProcess.inside("sidecar", "--check-config", CLOSED_ENDPOINT, "--events=" + nowhere);
    Result kept =
        ProbeProcess.inside("sidecar", "--check-config", CLOSED_ENDPOINT, "--events=" + events);

    assertThat(bad.status()).isEqualTo(3);
    assertThat(bad.errLines())
        .containsExactly(
            "etcd-probe: " + file + ":2: intervall: unknown key. Did you mean 'interval'?",
            "etcd-probe: --timeout: '3' has no unit. Use 3s or 3ms.");
    assertThat(good.status()).isZero();
    assertThat(good.text()).contains("off: true # --probe-off", "interval: \"1s\" # default");
    assertThat(lost.status()).isEqualTo(3);
    assertThat(lost.errLines())
        .containsExactly(
            "etcd-probe: events: cannot append to " + nowhere + ": its directory does not exist");
    assertThat(kept.status()).isZero();
    assertThat(events).doesNotExist();
    assertThat(started.status()).isEqualTo(3);
    assertThat(started.errLines()).hasSize(1);
    assertThat(started.err()).doesNotContain("hunter2").contains("Did you mean '--password-file'?");
  }

  @Test
  void reportsAllWebConfigErrorsWithLineNumbers() throws Exception {
    Path web =
        Files.writeString(
            scratch.resolve("web.yml"), "tls_server_conf: {}\nbasic_auth_users:\n  bob: hunter2\n");

    Result checked =
        ProbeProcess.inside("sidecar", CLOSED_ENDPOINT, "--check-config", "--web-config=" + web);

    assertThat(checked.status()).isEqualTo(3);
    assertThat(checked.errLines())
        .containsExactly(
            "etcd-probe: "
                + web
                + ":1: tls_server_conf: unknown key. Did you mean 'tls_server_config'?",
            "etcd-probe: "
                + web
                + ":3: basic_auth_users.bob: is not a bcrypt hash (2a, 2b or 2y). Create one with"
                + " htpasswd -nBC 10 bob");
  }

  @Test
  void printsOneErrorLineForEachFatalStartupProblem() throws Exception {
    Path noKey = Files.writeString(scratch.resolve("no.crt"), "-----BEGIN");
    Path web = Files.writeString(scratch.resolve("web.yml"), "tls_server_conf: {}\n");

    for (List<String> options :
        List.of(
            List.of("--listen=off", "--cacert=" + noKey),
            List.of("--listen=off", "--events=" + disk),
            List.of("--listen=127.0.0.1:0", "--web-config=" + web))) {
      Result result =
          ProbeProcess.inside(
              Stream.concat(Stream.of("sidecar", CLOSED_ENDPOINT), options.stream())
                  .toArray(String[]::new));

      assertThat(result.status()).as(options.toString()).isEqualTo(3);
      assertThat(result.errLines()).as(options.toString()).hasSize(1);
      assertThat(result.err()).startsWith("etcd-probe: ").doesNotContain("internal error");
    }
  }

  @Test
  void checkConfigRejectsAHistoryThatCannotBeSaved() throws Exception {
    Path file = Files.createFile(scratch.resolve("file"));
    Files.createDirectories(disk.resolve("member/wal"));

    assertThat(checkHistory(file.resolve("history")).errLines())
        .singleElement()
        .asString()
        .contains("history: cannot write", file + " is not a directory");
    assertThat(checkHistory(disk.resolve("history")))
        .returns(3, Result::status)
        .satisfies(result -> assertThat(result.err()).contains("inside etcd's data directory"));
    assertThat(checkHistory(scratch.resolve("new/history")).status()).isZero();
    assertThat(scratch.resolve("new")).doesNotExist();
  }

  private static Result checkHistory(Path directory) {
    return ProbeProcess.inside(
        "sidecar", "--check-config", CLOSED_ENDPOINT, "--history=" + directory);
  }
}
