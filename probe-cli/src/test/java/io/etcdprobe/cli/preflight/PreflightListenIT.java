package io.etcdprobe.cli.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.cli.ProbeProcess;
import io.etcdprobe.cli.ProbeProcess.Result;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code preflight listen} in a separate process. */
class PreflightListenIT {

  @TempDir private Path scratch;
  private Path token;

  @BeforeEach
  void makeToken() throws Exception {
    token = Files.writeString(scratch.resolve("token"), "a token of all members\n");
  }

  @Test
  void listenerRunsUntilIdleTimeoutOrSignal() throws Exception {
    String[] listen = {"preflight", "listen", "--listen=127.0.0.1:0", "--token-file=" + token};
    ProbeProcess asked = ProbeProcess.start(scratch, List.of(), listen);
    asked.until(
        "the listener has started",
        () -> asked.stderr().contains("(TCP and UDP), and exiting 15m after the last connection"));
    Matcher port = Pattern.compile("listening on (\\d+)").matcher(asked.stderr());
    assertThat(port.find()).isTrue();
    try (Socket stranger =
        new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(port.group(1)))) {
      stranger.shutdownOutput();
      assertThat(stranger.getInputStream().read()).isEqualTo(-1);
    }
    asked.signal("TERM");
    Result stopped = asked.await();
    assertThat(stopped.status()).isZero();
    assertThat(stopped.err())
        .contains("1 connection without the token and 0 UDP packets outside a test");

    Result ended =
        ProbeProcess.inside(
            listen[0],
            listen[1],
            listen[2],
            listen[3],
            "--idle-timeout=100ms",
            "--data-dir=/dev/shm/no/such/directory");
    assertThat(ended.status()).isZero();
    assertThat(ended.err())
        .contains(
            "disk of /dev/shm/no/such/directory: tmpfs is in memory, so a reboot erases",
            "stopped after --idle-timeout");
  }
}
