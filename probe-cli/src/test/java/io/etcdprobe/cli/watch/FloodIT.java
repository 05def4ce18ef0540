package io.etcdprobe.cli.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.cli.ProbeProcess;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdMember;
import io.etcdprobe.testing.MemoryDirectory;
import io.etcdprobe.testing.Nightly;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code watch} while a client writes one key repeatedly until the quota is reached. */
@Nightly
class FloodIT {

  private static final String KEY = "configmaps/kube-system/extension-apiserver-authentication";

  @TempDir Path scratch;

  @TempDir(factory = MemoryDirectory.class)
  Path data;

  @Test
  void reportsAHeavilyWrittenKeyLongBeforeTheQuotaIsReached() throws Exception {
    EtcdBuild build = EtcdBuild.onPath();
    build.require();
    try (EtcdMember etcd = EtcdMember.launch(build, data, "--quota-backend-bytes=120000000")) {
      EtcdMember.awaitHealthy(etcd.url());
      ProbeProcess watch =
          ProbeProcess.start(scratch, List.of(), "watch", "--endpoints", etcd.url());
      watch.until("the first verdict", () -> watch.printed().contains("Leader m1"));

      Thread writer = Thread.ofPlatform().daemon().start(() -> flood(etcd));
      watch.until("the warning", () -> watch.printed().contains("[quota]"));
      assertThat(
              ProbeProcess.inside("top", "--endpoints", etcd.url(), "--format=json")
                  .json()
                  .at("/writes/groups/0/name")
                  .asText())
          .isEqualTo(KEY);
      watch.until("the quota is reached", () -> watch.printed().contains("[alarm]"));
      writer.join();
      watch.signal("TERM");
      watch.await();

      String first = line(watch, "[quota]");
      String alarm = line(watch, "[alarm]");
      assertThat(first).contains(" WARNING m1: ").contains("will be full in ", "etcd-probe top");
      assertThat(alarm).contains(" CRITICAL ", "NOSPACE");
      assertThat(Duration.between(time(first), time(alarm))).isGreaterThan(Duration.ofSeconds(15));
    }
  }

  /** Writes 3 MB per second to one key until the quota is reached. */
  private static void flood(EtcdMember etcd) {
    try {
      for (long due = System.nanoTime(); ; due += 100_000_000) {
        etcd.put("/registry/" + KEY, new byte[300_000]);
        TimeUnit.NANOSECONDS.sleep(
            due - System.nanoTime()); // Limits the rate to one write every 100ms.
      }
    } catch (IOException full) {
      // The write failed because the quota was reached.
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    }
  }

  private static String line(ProbeProcess watch, String text) {
    return watch
        .printed()
        .lines()
        .filter(line -> line.contains(text))
        .findFirst()
        .orElseThrow(() -> new AssertionError("no " + text + " in " + watch.printed()));
  }

  private static Instant time(String line) {
    return Instant.parse(line.substring(0, line.indexOf(' ')));
  }
}
