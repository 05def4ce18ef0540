package io.etcdprobe.export.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.export.Golden;
import io.etcdprobe.export.WatchReports;
import io.etcdprobe.export.text.check.CheckText;
import io.etcdprobe.export.text.check.ClusterChecklist;
import io.etcdprobe.export.text.watch.WatchHistory;
import io.etcdprobe.export.text.watch.WatchText;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WaitTextTest {
  private static final Style PLAIN = new Style(false, true, 80);
  private static final Style VERBOSE = new Style(false, true, 80, true);
  private static final String POD = "6a3c1f0e9b7d45a2c8e1f3b5d7a9c0e2";
  private static final String CONTAINER =
      "0123456789ab" + "cdef" + "0123456789abcdef0123456789abcdef0123456789abcdef";

  private final WatchReport limited =
      WatchReports.limited("/sys/fs/cgroup/system.slice/etcd.service");

  @ParameterizedTest
  @CsvSource({
    "system.slice/etcd.service, etcd.service",
    "system.slice, system.slice",
    "kubepods/burstable/pod" + POD + ", pod " + POD,
    "kubepods/burstable/pod" + POD + "/" + CONTAINER + ", container 0123456789ab",
    "slow, the cgroup /sys/fs/cgroup/slow"
  })
  void saysWhereALimitIsSet(String cgroup, String owner) {
    WatchReport report = WatchReports.limited("/sys/fs/cgroup/" + cgroup);

    assertThat(CulpritText.detail(report.findings().getFirst()))
        .endsWith(". The limit is set on " + owner);
  }

  @Test
  void checkShowsTheLimitAndItsPlaceOnOneScreen() {
    Golden.assertFitsScreen(check(PLAIN));
    Golden.assertMatches("check-io-limit.txt", check(PLAIN));
  }

  @Test
  void verboseOutputDividesTheStallAmongItsReasons() {
    assertThat(new String[] {check(VERBOSE), watch(VERBOSE)})
        .allSatisfy(text ->
            assertThat(text.replaceAll("\\s+", " "))
                .contains(
                    "Waits 90% I/O limit, 5% waiting for the disk, <1% waiting for a CPU, 5% no"
                        + " wait seen (5s sampled)",
                    "Where 10 writes/s in /sys/fs/cgroup/system.slice/etcd.service/io.max"));
    assertThat(watch(PLAIN)).doesNotContain("Waits", "Where");
  }

  private String check(Style style) {
    StringBuilder text = new StringBuilder();
    CheckText.render(
        new ClusterChecklist(limited).report(Tool.version("0.1.0"), ""),
        style,
        ZoneOffset.UTC,
        text);
    return text.toString();
  }

  private String watch(Style style) {
    return WatchText.view(limited, WatchHistory.EMPTY, "", ZoneOffset.UTC).summary(style);
  }
}
