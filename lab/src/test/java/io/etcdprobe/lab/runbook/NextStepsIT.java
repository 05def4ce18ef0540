package io.etcdprobe.lab.runbook;

import static io.etcdprobe.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.etcdprobe.testing.Concurrent;
import io.etcdprobe.testing.MemoryDirectory;
import io.etcdprobe.testing.Nightly;
import io.etcdprobe.testing.Programs;
import io.etcdprobe.testing.Require;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Injects a fault into three plain members with TLS, follows what {@code check} prints under Next,
 * and asks etcdctl whether the cluster is healthy. lab/e2e/README.md describes the method.
 *
 * <p>The printed commands run without etcdctl and sysstat. The runbook's procedures get etcdctl and
 * etcdutl, as etcd's own package provides them.
 */
@Nightly
class NextStepsIT extends ThreeNodes {

  private static final Path SCRIPTS = Path.of("e2e").toAbsolutePath();
  private static final long QUOTA = 20_000_000;

  private static final List<String> CERTIFICATES =
      List.of("etcd/server", "etcd/peer", "etcd/healthcheck-client", "apiserver-etcd-client");

  /** Succeeds if all three members vote, accept writes, have room and still have the first key. */
  private static final String HEALTHY =
      """
      ( set -e -o pipefail
        test "$(etcdctl member list | grep -c ', started,.*false$')" = 3
        test -z "$(etcdctl alarm list)"
        etcdctl endpoint status --cluster -w json | jq -e 'all(.Status.dbSize < 0.8 * %d)'
        for n in 1 2 3; do
          export ETCDCTL_ENDPOINTS=https://10.99.$n.2:2379
          etcdctl put written $n
          etcdctl get first | grep first
        done )\
      """
          .formatted(QUOTA);

  @TempDir(factory = MemoryDirectory.class)
  private Path directory;

  /** What the user does when a step has no command, or names a procedure of the runbook. */
  private interface Response {
    void to(Screen screen) throws Exception;
  }

  /** The output of lab/e2e/follow. */
  private record Screen(String text) {

    /** Returns whether a sentence under Next that applies has this pattern. */
    boolean tells(String pattern) {
      return Pattern.compile("(?m)^> .*(" + pattern + ")").matcher(text).find();
    }
  }

  @BeforeAll
  static void requireMoreTools() {
    Require.programs("script", "openssl", "jq", "iptables", "cc", "losetup", "mkfs.ext4");
    Require.that(Files.isDirectory(Path.of("/usr/include/fuse3")), "libfuse3-dev");
  }

  @BeforeEach
  void bootNodes() throws Exception {
    boot(directory, true);
    host(
        "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 3650"
            + " -subj /CN=ca -keyout ca.key -out ca.crt");
    for (Node node : nodes()) {
      Path pki = Files.createDirectories(node.files().resolve("pki/etcd"));
      Files.copy(directory.resolve("ca.crt"), pki.resolve("ca.crt"));
      for (String name : CERTIFICATES) {
        issue(node, name, 8000);
      }
      node.run("chown -R 111 /var/pki");
      node.fill("DATA=/var/lib/etcd ", "DATA=/var/lib/etcd/default ");
      node.configure(
          """
          ETCD_DATA_DIR=/var/lib/etcd/default
          ETCD_QUOTA_BACKEND_BYTES=%d
          ETCD_TRUSTED_CA_FILE=/var/pki/etcd/ca.crt
          ETCD_CERT_FILE=/var/pki/etcd/server.crt
          ETCD_KEY_FILE=/var/pki/etcd/server.key
          ETCD_PEER_TRUSTED_CA_FILE=/var/pki/etcd/ca.crt
          ETCD_PEER_CERT_FILE=/var/pki/etcd/peer.crt
          ETCD_PEER_KEY_FILE=/var/pki/etcd/peer.key\
          """
              .formatted(QUOTA));
    }
  }

  @Concurrent
  @Test
  void clearsNospace() throws Exception {
    start();
    m1.eventually(
        "while printf %1000000s | etcdctl put big; do :; done; etcdctl alarm list | grep NOSPACE");

    follow("", _ -> {}, this::assertHealthy);
  }

  @Concurrent
  @Test
  void raisesOnlyTheQuotaThatIsSmaller() throws Exception {
    m1.configure("ETCD_QUOTA_BACKEND_BYTES=" + QUOTA / 4);
    start();
    m1.eventually(
        "while printf %200000s | etcdctl put big$((++n)); do :; done; etcdctl alarm list | grep"
            + " NOSPACE");
    String process = "systemctl show --value etcd -p MainPID";
    String other = m2.run(process);

    follow("", _ -> {}, this::assertHealthy);

    assertThat(m2.run(process)).isEqualTo(other);
  }

  @Concurrent
  @Test
  void addsTheAdvertisedClientUrlThatAMemberDoesNotListenAt() throws Exception {
    start();
    m1.configure("ETCD_LISTEN_CLIENT_URLS=https://127.0.0.1:2379");
    m1.run("systemctl restart etcd");

    follow("should connect there", _ -> {}, this::assertHealthy);
  }

  /** Only the user's own CA can issue this certificate, so Next has to name the file. */
  @Concurrent
  @Test
  void namesAPeerCertificateThatLacksAUsage() throws Exception {
    start();
    host(
        "openssl req -x509 -new -key m1/pki/etcd/peer.key -CA ca.crt -CAkey ca.key -days 300 -subj"
            + " /CN=m1 -addext subjectAltName=IP:10.99.1.2 -addext extendedKeyUsage=clientAuth"
            + " -addext basicConstraints=CA:false -out m1/pki/etcd/peer.crt");
    m1.run("systemctl stop etcd && systemctl start --no-block etcd");
    m2.eventually("journalctl | grep 'incompatible key usage'");
    String accepted =
        "openssl x509 -noout -ext extendedKeyUsage -in /var/pki/etcd/peer.crt | grep Server";

    follow(
        "",
        screen -> {
          assertThat(screen.text()).containsPattern("(WARNING|CRITICAL) +Certificates +m1");
          assertThat(screen.tells("firewall")).isFalse();
          if (screen.tells("/var/pki/etcd/peer.crt lacks the usage")) {
            issue(m1, "etcd/peer", 8000);
          }
        },
        () -> {
          m1.run(accepted);
          assertHealthy();
        });
  }

  @Concurrent
  @Test
  void namesAnExpiredCertificateForOutgoingPeerConnections() throws Exception {
    start();
    issue(m1, "etcd/peer-client", -1);
    m1.configure(
        """
        ETCD_PEER_CLIENT_CERT_FILE=/var/pki/etcd/peer-client.crt
        ETCD_PEER_CLIENT_KEY_FILE=/var/pki/etcd/peer-client.key\
        """);
    m1.run("chown -R 111 /var/pki && systemctl stop etcd && systemctl start --no-block etcd");
    m2.eventually("journalctl | grep 'certificate has expired'");

    assertThat(new Screen(m1.follow("")).tells("Replace /var/pki/etcd/peer-client.crt")).isTrue();
  }

  @Concurrent
  @Test
  void shrinksAFragmentedDatabaseNearItsQuota() throws Exception {
    start();
    m1.eventually(
        """
        status() { etcdctl endpoint status -w json | jq -e ".[0].Status | $1"; }
        until status '.dbSize > 0.82 * %d'; do ((++n)); printf %%$((n < 6 ? 1000000 : 400000))s | etcdctl put big; done
        etcdctl compact --physical "$(status .header.revision)\"\
        """
            .formatted(QUOTA));

    follow("", _ -> {}, this::assertHealthy);
  }

  /** The flood fills the database within minutes, so the user must not be slowed by other tests. */
  @ResourceLock(Concurrent.MACHINE)
  @Test
  void endsAnEventFlood() throws Exception {
    start();
    m2.run(
        """
        touch /var/flooding
        while test -e /var/flooding && ((++n)); do
          printf %20000s | etcdctl put /registry/events/billing/retry-$n; sleep 0.1
        done &>/dev/null &\
        """);
    m1.eventually("etcdctl get /registry/events/billing/retry-3 --keys-only | grep retry");

    follow(
        "",
        screen -> {
          if (screen.tells("[Ss]top the client|client that writes, and stop it")
              && screen.text().contains("events/billing")) {
            Files.deleteIfExists(m2.files().resolve("flooding"));
          }
        },
        () -> {
          m2.run("test ! -e /var/flooding");
          assertHealthy();
        });
  }

  /** Only the user's own CA can issue these certificates, so Next has to name each file. */
  @Concurrent
  @Test
  void renewsAllFourCertificates() throws Exception {
    start();
    for (String name : CERTIFICATES) {
      issue(m1, name, 10);
    }

    follow(
        "",
        screen -> {
          for (String name : CERTIFICATES) {
            if (screen.tells("/var/pki/" + name + ".crt")) {
              issue(m1, name, 8000);
            }
          }
        },
        () -> {
          for (String name : CERTIFICATES) {
            m1.run("openssl x509 -noout -checkend $((90 * 86400)) -in /var/pki/" + name + ".crt");
          }
          assertHealthy();
        });
  }

  @Concurrent
  @Test
  void startsAMemberWithABadFlag() throws Exception {
    start();
    m1.configure("ETCD_QUOTA_BACKEND_BYTES=8Gi");
    m1.run("! systemctl restart etcd");
    m1.eventually("journalctl | grep 8Gi");

    follow("should run", _ -> {}, this::assertHealthy);
  }

  @Concurrent
  @Test
  void replacesAMemberThatLostItsData() throws Exception {
    start();
    m1.crash();
    m1.run("rm -r $DATA/member; start_etcd");
    m1.eventually("journalctl | grep 'already been bootstrapped'");

    follow(
        "",
        screen -> {
          if (screen.tells("Replace a member")) {
            m2.step("Save a snapshot");
            // The runbook says so for a member that is already down.
            m1.run(m1.block("Replace 1") + "test $? = 0 || stop_etcd");
            m1.step("Replace 2");
            add(m1);
          }
        },
        this::assertHealthy);
  }

  @Concurrent
  @Test
  void recoversFromALostQuorum() throws Exception {
    start();
    for (Node lost : List.of(m2, m3)) {
      lost.crash();
      lost.run("rm -r $DATA/member");
    }

    follow(
        "gone for good",
        screen -> {
          if (screen.tells("Recover from a lost majority")) {
            m1.step("Recover");
            m1.fill("SNAPSHOT_FILE", m1.run("ls /var/backups/*/snapshot.db"));
            m1.step("Restore 1");
            m1.step("Restore 2");
            add(m2);
            add(m3);
          }
        },
        this::assertHealthy);
  }

  @ResourceLock(Concurrent.MACHINE)
  @Test
  void stopsANoisyNeighbor() throws Exception {
    startWithSimulatedDisk();
    host("echo 50 0 >disk.settings");
    String pid =
        m1.run(
            """
            perl -MFcntl -e '$0 = "nightly-backup";
              sysopen(F, "/var/lib/etcd/backup", O_WRONLY | O_CREAT | O_SYNC);
              sysseek(F, 0, 0) while syswrite(F, "x" x 32e6)' &>/dev/null &
            echo $!\
            """);
    m1.eventually("test -s /var/lib/etcd/backup");

    follow(
        "",
        screen -> {
          // This node has no systemd, so there is no unit to limit. StacksIT covers that step.
          if (screen.tells("reduce the disk I/O of nightly-backup")) {
            m1.run("kill " + pid);
          }
        },
        () -> {
          m1.run("! grep -s '^State:.[DRS]' /proc/" + pid + "/status");
          assertHealthy();
        });
  }

  /** Nothing can repair the disk, so clients that have all endpoints must stop waiting for it. */
  @Concurrent
  @Test
  void protectsClientsFromAHangingDisk() throws Exception {
    startWithSimulatedDisk();
    String served =
        """
        export ETCDCTL_ENDPOINTS=https://10.99.1.2:2379,https://10.99.2.2:2379,https://10.99.3.2:2379
        seq 30 | xargs -n 1 sh -c 'etcdctl put written $0 || exit 255' &&
          ! ss -Htnp state established dst 10.99.1.2:2379 | grep etcdctl\
        """;
    m2.run("ETCDCTL_ENDPOINTS=https://10.99.1.2:2379 etcdctl watch written &>/dev/null &");
    m2.eventually("ss -Htnp state established dst 10.99.1.2:2379 | grep etcdctl");
    host("echo 0 1000000000 >disk.settings");
    m1.eventually("! etcdctl put written 0");
    m2.eventually("etcdctl put written 0");

    follow("still hangs", _ -> {}, () -> m2.run(served));
  }

  private void follow(String facts, Response response, ThrowingRunnable fixed) throws Exception {
    follow(1, facts, response, fixed);
  }

  /**
   * Follows Next on m1, and asserts that the fault is gone.
   *
   * @param screens how many times the user runs check, which is more than once only if one screen
   *     cannot show the whole fix
   * @param facts a pattern for the conditions under Next that are true
   * @param fixed asserts that the fault is gone
   */
  private void follow(int screens, String facts, Response response, ThrowingRunnable fixed)
      throws Exception {
    assertThatThrownBy(fixed::run, "the fault has no effect").isInstanceOf(AssertionError.class);
    StringBuilder seen = new StringBuilder();
    for (int i = 0; i < screens; i++) {
      String screen = m1.follow(facts);
      seen.append(screen);
      assertThat(screen).as("every program exists").doesNotContainPattern("(?m)^! exit 12[67]");
      response.to(new Screen(screen));
    }
    await("the fault is gone after:\n" + seen).untilAsserted(fixed);
  }

  private void assertHealthy() throws Exception {
    m2.run(HEALTHY);
  }

  /** Puts m1's data on lab/e2e/disk.c, whose process that node cannot see. */
  private void startWithSimulatedDisk() throws Exception {
    assumeTrue(Files.exists(Path.of("/dev/fuse")) && Files.exists(Path.of("/dev/loop-control")));
    host(
        "cc -I/usr/include/fuse3 -o disk %s/disk.c -lfuse3 && touch disk.fuse disk.settings && mkfs.ext4 -q disk.data 4G"
            .formatted(SCRIPTS));
    Process disk =
        network.start(
            "r",
            directory.resolve("disk.log"),
            List.of(
                "env",
                "-C",
                directory.toString(),
                "./disk",
                "disk.data",
                "disk.settings",
                directory + "/disk.fuse"));
    String attach =
        "nsenter --target=%d --mount losetup --find --show %s/disk.fuse"
            .formatted(disk.pid(), directory);
    await("the disk is there")
        .until(() ->
            Files.size(Path.of("/proc/" + disk.pid() + "/root" + directory, "disk.fuse")) > 0);
    m1.mountData(host(attach).strip());
    start();
  }

  private void issue(Node node, String name, int hours) throws Exception {
    int number = nodes().indexOf(node) + 1;
    host(
        "%1$s/issue ca m%2$d/pki/%3$s m%2$d 10.99.%2$d.2 %4$d"
            .formatted(SCRIPTS, number, name, hours));
  }

  private String host(String commands) throws Exception {
    return Programs.run(new ProcessBuilder("sh", "-c", commands).directory(directory.toFile()));
  }
}
