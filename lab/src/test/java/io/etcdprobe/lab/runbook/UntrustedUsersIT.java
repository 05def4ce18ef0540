package io.etcdprobe.lab.runbook;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.lab.deploy.Tool;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that neither etcd's account nor another user chooses root's steps, under a real systemd.
 */
class UntrustedUsersIT extends OneNode {
  private static final String AS_ETCD = "setpriv --reuid=111 --regid=111 --clear-groups ";
  private static final String AS_STRANGER = "setpriv --reuid=61001 --regid=61001 --clear-groups ";
  private static final String DENY_ACCESS =
      "systemctl stop etcd && chown -R root: /var/lib/etcd/. && ! systemctl start etcd";

  @BeforeEach
  void startMember() throws Exception {
    boot(false);
    node.run("systemctl start etcd");
  }

  @Test
  void takesTheDataDirectoryOnlyFromRootsSettings() throws Exception {
    node.run(DENY_ACCESS);
    // A shell named etcd stands for any process in the sidecar's unit.
    node.run(
        "cp /bin/sh /tmp/etcd && systemd-run --unit etcd-probe --uid etcd --service-type exec env"
            + " /tmp/etcd -c 'sleep 600; :' --data-dir=/srv/other");
    assertThat(check())
        .contains("chown -R etcd: /var/lib/etcd ", "not trusted")
        .doesNotContain("/srv/other");

    node.run(
        "systemctl stop etcd-probe && chmod -R a+rX /var/lib/etcd && systemd-run --unit etcd-backup"
            + " --uid etcd --service-type exec env /tmp/etcd -c 'exec"
            + " 5</var/lib/etcd/member/snap/db; sleep 600; :'");
    assertThat(check()).contains("chown -R etcd: /var/lib/etcd ", "not trusted");

    node.run(
        "systemctl stop etcd-backup && mv /var/lib/etcd/member /var/lib/fast && chown 0"
            + " /var/lib/fast && chown 111 /var/lib/etcd");
    node.run(AS_ETCD + "ln -s /var/lib/fast /var/lib/etcd/default");
    node.configure("ETCD_DATA_DIR=/var/lib/etcd/default");
    assertThat(check()).contains("chown -R etcd: DATA_DIR", "link /var/lib/etcd/default");

    node.configure("ETCD_DATA_DIR=/var/lib/fast");
    node.run("chown 111 /etc/default/etcd");
    assertThat(check()).contains("chown -R etcd: DATA_DIR");
  }

  @Test
  void ignoresAStrangersLinesWithEtcdsTag() throws Exception {
    // Without this file, it is no known distribution.
    node.run("systemctl stop etcd && rm /etc/default/etcd");
    log(AS_STRANGER, "flag provided but not defined: -of-stranger");
    assertThat(check()).contains("stopped on request").doesNotContain("of-stranger");
    assertThat(probe("explain")).doesNotContain("of-stranger");

    node.run("rm /lib/systemd/system/etcd.service && systemctl daemon-reload");
    assertThat(check()).doesNotContain("of-stranger");
    log("", "flag provided but not defined: -of-root");
    assertThat(check()).contains("of-root");
  }

  @Test
  void refusesAStrangersSidecarAndTakesThePortWhenItIsFree() throws Exception {
    node.run(
        "systemd-run --unit other "
            + AS_STRANGER
            + Tool.distribution()
            + "/bin/etcd-probe sidecar --endpoints 127.0.0.1:2379");
    node.eventually("ss -ltn | grep :9579");
    assertThat(probe("check --timeout 30s --sidecar localhost:9579")).contains("user 61001");
    assertThat(probe("can-stop --timeout 30s --sidecar 127.0.0.1:9579")).contains("user 61001");

    node.startSidecar();
    node.eventually("journalctl -u etcd-probe | grep 'port is in use'");
    node.run("systemctl stop other");
    node.eventually(
        "etcd-probe check --timeout 30s --sidecar 127.0.0.1:9579 | grep 'through the sidecar'");
  }

  @Test
  void startOfTheServiceGivesItNoFileOfRoot() throws Exception {
    node.run("install -d -o etcd -g etcd /var/lib/etcd-probe && touch /var/lib/etcd-probe/file");

    node.startSidecar();

    assertThat(node.run("stat -c %U /var/lib/etcd-probe/file")).isEqualTo("root");
  }

  private void log(String as, String line) throws Exception {
    node.run(as + "systemd-cat -t etcd echo '" + line + "'");
    node.eventually("journalctl -t etcd | grep '" + line + "'");
  }

  private String check() throws Exception {
    return probe("check --timeout 30s");
  }

  private String probe(String arguments) throws Exception {
    return node.attempt("env -u ETCDCTL_ENDPOINTS etcd-probe " + arguments)
        .output()
        .replaceAll("\\s+", " ");
  }
}
