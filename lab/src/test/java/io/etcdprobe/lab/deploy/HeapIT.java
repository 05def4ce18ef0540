package io.etcdprobe.lab.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.testing.Nightly;
import io.etcdprobe.testing.SilentEndpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the sidecar with a heap that is too small. */
@Nightly
class HeapIT {

  /**
   * The exit status after SIGKILL. The sidecar must exit with this status when the heap runs out.
   * It must not use status 3, because systemd would then not restart it.
   */
  private static final int KILLED = 128 + 9;

  private static final int TIMEOUT_SECONDS = 90;

  /**
   * The first heap size to try, which is the launcher's initial size. The test then tries larger
   * sizes, until it starts.
   */
  private static final int SMALLEST_MIB = 12;

  private static final int LARGEST_MIB = 24;

  /**
   * The number of members to watch, far more than any real cluster has. The sidecar keeps one
   * minute of responses per member, so this many members fill the heap.
   */
  private static final int MEMBERS = 250;

  @Test
  void reportsOutOfMemoryAndNextRunDeletesLeftoverProbeFiles(@TempDir Path directory)
      throws Exception {
    Path probed = Files.createDirectory(directory.resolve("probed"));

    Tool.Result ended = run(SMALLEST_MIB, probed, directory);
    for (int heap = SMALLEST_MIB + 1; heap <= LARGEST_MIB && names(probed).isEmpty(); heap++) {
      // The heap ran out before the disk probe started, so retry with a larger one.
      assertThat(ended.output()).contains("OutOfMemoryError");
      ended = run(heap, probed, directory);
    }

    assertThat(ended.output()).contains("OutOfMemoryError").doesNotContain("\tat ");
    assertThat(ended.status()).isEqualTo(KILLED);
    assertThat(names(probed)).singleElement().asString().startsWith(".etcd-probe-");

    Tool.Result next =
        Tool.run(
            "sh",
            "-c",
            Tool.untilItProbes(
                """
                "$1" sidecar --listen=127.0.0.1:0 --endpoints=$endpoint --probe-dir="$2" >"$3" 2>&1 &
                """),
            "sh",
            Tool.distribution().resolve("bin/etcd-probe").toString(),
            probed.toString(),
            directory.resolve("log").toString());

    assertThat(next.output()).contains("ended with 0");
    assertThat(names(probed)).isEmpty();
  }

  private static Tool.Result run(int heapMib, Path probed, Path directory) throws Exception {
    return Tool.run(
        "timeout",
        Integer.toString(TIMEOUT_SECONDS),
        Tool.launcherWith("-Xmx" + heapMib + "m", directory.resolve("heap-" + heapMib)).toString(),
        "sidecar",
        "--listen=127.0.0.1:0",
        "--interval=200ms",
        "--peer-interval=200ms",
        "--probe-interval=200ms",
        "--endpoints=" + SilentEndpoint.URL + "," + unreachableEndpoints(),
        "--probe-dir=" + probed);
  }

  private static List<String> names(Path directory) throws IOException {
    try (var files = Files.list(directory)) {
      return files.map(file -> file.getFileName().toString()).toList();
    }
  }

  private static String unreachableEndpoints() {
    return IntStream.rangeClosed(1, MEMBERS)
        .mapToObj(host -> "http://127.0.0." + host + ":1")
        .collect(Collectors.joining(","));
  }
}
