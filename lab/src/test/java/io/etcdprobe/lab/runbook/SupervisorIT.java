package io.etcdprobe.lab.runbook;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.testing.MemoryDirectory;
import io.etcdprobe.testing.Nightly;
import io.etcdprobe.testing.Programs;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Breaks a member through its systemd unit, follows the printed steps, and checks that they last.
 */
@Nightly
class SupervisorIT extends ThreeNodes {

  private static final String LOAD =
      "curl -s -m 2 --rate 50/s -d '{\"key\":\"Zmlyc3Q=\"}' 'localhost:2379/v3/kv/put?[1-100000]'"
          + " &>/dev/null &";

  @TempDir(factory = MemoryDirectory.class)
  private Path directory;

  @BeforeEach
  void bootNodes() throws Exception {
    boot(directory, false);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void liftsACpuQuotaForGood(boolean inDropIn) throws Exception {
    start();
    m1.run(LOAD);
    if (inDropIn) {
      override("CPUQuota=0.2%");
    } else {
      m1.run("systemctl set-property etcd CPUQuota=0.2%");
    }

    assertThat(follow("")).contains("CPU limit");
    assertLasts("CPUQuotaPerSecUSec", "infinity");
  }

  @Test
  void liftsAnIoLimitForGood() throws Exception {
    m1.mountData(
        Programs.run(
                new ProcessBuilder(
                        "sh", "-c", "mkfs.ext4 -q disk 4G >/dev/null && losetup --find --show disk")
                    .directory(directory.toFile()))
            .strip());
    start();
    m1.run(LOAD);
    override("IOWriteBandwidthMax=/var/lib/etcd 16K");

    assertThat(follow("")).contains("I/O limit");
    m1.run("! grep -rs 16000 /sys/fs/cgroup --include=io.max --include=*bps_device | grep .");
    assertLasts("IOWriteBandwidthMax", "");
  }

  @Test
  void liftsAMemoryLimitAfterOomKills() throws Exception {
    start();
    override("MemoryMax=3M");
    m1.run("systemctl restart --no-block etcd");
    m1.eventually("systemctl is-failed etcd");

    assertThat(follow("ran out of memory")).contains("memory limit of 3.15 MB");
    assertLasts("MemoryMax", "infinity");
  }

  @Test
  void keepsTheLimitOfASlice() throws Exception {
    start();
    m1.run(LOAD);
    m1.run("systemctl set-property system.slice CPUQuota=0.2%");

    assertThat(follow(""))
        .contains("shared CPU limit", "system.slice")
        .doesNotContain("set-property", "| tee");
    m1.run("systemctl set-property system.slice CPUQuota=");
  }

  @Test
  void namesTheLineOfARefusedSetting() throws Exception {
    start();
    m1.configure("ETCD_HEARTBEAT_INTERVAL=500");
    m1.run("! systemctl restart etcd");

    assertThat(follow("")).contains("/etc/default/etcd, line 8 (ETCD_HEARTBEAT_INTERVAL)");
    assertLasts("ActiveState", "active");
  }

  @ParameterizedTest
  @ValueSource(strings = {"stop", "disable --now", "mask --now"})
  void startsAStoppedUnit(String command) throws Exception {
    start();
    m1.run("systemctl " + command + " etcd");

    assertThat(follow("should run")).contains("stopped on request").doesNotContain("kubelet");
    assertLasts("UnitFileState", "enabled");
  }

  @Test
  void givesTheDataBackToTheUserOfTheUnit() throws Exception {
    start();
    m1.run("systemctl stop etcd && chown -R root: /var/lib/etcd && ! systemctl start etcd");

    assertThat(follow("")).contains("chown -R etcd: /var/lib/etcd");
    assertLasts("ActiveState", "active");
  }

  @Test
  void changesAPeerUrlThroughAnotherMember() throws Exception {
    start();
    m1.configure("ETCD_LISTEN_CLIENT_URLS=http://10.99.1.9:2379");
    m1.run("! systemctl restart etcd");

    String update =
        m1.attempt(
                "env -u ETCDCTL_ENDPOINTS etcd-probe check --format json | jq -r '.next[].command |"
                    + " join(\" \")' | grep 'member update'")
            .output();
    assertThat(m1.run(update.strip().replace("=URL", "=http://10.99.1.3:2380")))
        .contains("updated");
  }

  @Test
  void countsTheTimeoutsOfAStartWithoutAQuorum() throws Exception {
    start();
    for (Node node : nodes()) {
      node.run("systemctl stop etcd");
    }
    override("TimeoutStartSec=3");
    m1.run("start_etcd");
    m1.eventually("(($(systemctl show --value -p NRestarts etcd) >= 2))");
    override("TimeoutStartSec=90");

    assertThat(follow("should run"))
        .contains("No quorum")
        .containsPattern("start timeout \\d times");
    assertThat(m1.attempt("etcd-probe explain -v").output().replaceAll("\\s+", " "))
        .contains("start timeout");
    follow(m2, "should run");
    follow(m3, "should run");
    assertLasts("ActiveState", "active");
  }

  @Test
  void endsARestartLoopAtTheStartTimeout() throws Exception {
    start();
    override("TimeoutStartSec=1\nRestartSec=3\nCPUQuota=2%");
    m1.run("systemctl restart --no-block etcd");
    m1.eventually("(($(systemctl show --value -p NRestarts etcd) >= 3))");

    assertThat(follow("")).contains("restart loop", "start timeout");
    assertLasts("TimeoutStartUSec", "infinity");
  }

  @Test
  void reportsAUnitThatCannotBeLaunched() throws Exception {
    override("User=missing");
    m1.run("! systemctl start etcd");

    assertThat(follow("")).contains("CRITICAL", "217/USER");
  }

  @Test
  void findsAUnitOfAnotherNameAndTheLineInIt() throws Exception {
    m1.run(
        "printf '[Service]\\nType=notify\\nExecStart=/var/bin/etcd --max-wal=3\\n'"
            + " >/etc/systemd/system/kv.service; ! systemctl start kv");

    assertThat(follow("")).contains("CRITICAL", "kv.service, line 3 (--max-wal)");
  }

  @Test
  void sidecarLogsTextWithPrioritiesAndItsHistoryIsTrusted() throws Exception {
    start();
    m1.startSidecar();
    m1.eventually("journalctl -u etcd-probe -o cat | grep '^OK'");
    m2.crash();

    m1.eventually("journalctl -u etcd-probe -o cat -p warning | grep '^[A-Z]* m2: member down'");
    assertThat(m1.run("journalctl -u etcd-probe -o cat -p warning")).doesNotContain("{", "healthy");
    m1.eventually(
        "etcd-probe explain --format json | jq 'any(.incidents[]; .recorded)' | grep true");
  }

  /** Adds a setting as systemctl edit does. */
  private void override(String setting) throws Exception {
    m1.run(
        "printf '[Service]\\n%s\\n' '"
            + setting
            + "' | install -Dm 644 /dev/stdin /etc/systemd/system/etcd.service.d/override.conf &&"
            + " systemctl daemon-reload");
  }

  private String follow(String facts) throws Exception {
    return follow(m1, facts);
  }

  private static String follow(Node node, String facts) throws Exception {
    String screens = node.follow(facts);
    assertThat(screens).doesNotContain("! exit");
    return screens.replaceAll("\\s+", " ");
  }

  private void assertLasts(String property, String value) throws Exception {
    assertClusterHas("first");
    m1.run("systemctl daemon-reload && systemctl reset-failed && systemctl restart etcd");
    assertThat(m1.run("systemctl show --value etcd -p " + property)).isEqualTo(value);
    assertClusterHas("first");
  }
}
