package io.etcdprobe.cli.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.cli.ProbeProcess;
import io.etcdprobe.testing.FreePorts;
import io.etcdprobe.testing.Nightly;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the demo on the status page. LiveScreenIT tests it in a terminal and in a pipe. */
@Nightly
class DemoIT {

  @Test
  void servesTheHistoryRecordOnTheStatusPage(@TempDir Path scratch) throws Exception {
    String address = "127.0.0.1:" + FreePorts.one();
    String url = "http://" + address + "/";
    ProbeProcess demo = ProbeProcess.start(scratch, List.of(), "demo", "--listen=" + address);
    try {
      demo.until("the demo is listening", () -> demo.printed().contains("Open " + url));
      demo.until("the fault", () -> get(url).contains("<title>Recording: m3: etcd was stopped"));
      assertThat(get(url)).contains("RECORDING", "Not your cluster", "<svg");
      assertThat(get(url + "runbook")).contains("disk");
      assertThat(ProbeProcess.inside("demo", "--listen=" + address).errLines())
          .singleElement()
          .asString()
          .contains("--listen: cannot listen on " + address);
    } finally {
      demo.signal("TERM");
    }

    ProbeProcess.Result result = demo.await();
    assertThat(result.status()).as(result.text()).isZero();
    assertThat(result.out()).contains("sudo etcd-probe check");
  }

  /** Returns the page, or the error text if the page is not available yet. */
  private static String get(String url) {
    try (InputStream page = URI.create(url).toURL().openStream()) {
      return new String(page.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException notYet) {
      return notYet.toString();
    }
  }
}
