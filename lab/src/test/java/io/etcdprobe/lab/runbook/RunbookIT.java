package io.etcdprobe.lab.runbook;

import static io.etcdprobe.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.testing.Concurrent;
import io.etcdprobe.testing.Nightly;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the procedures of docs/runbook.md on three real members. m2 has a separate WAL directory.
 * The script lab/e2e/runbook runs them on kubeadm.
 */
@Nightly
class RunbookIT extends ThreeNodes {

  private static final String CAN_REMOVE =
      "ETCDCTL_ENDPOINTS=$OTHERS etcd-probe can-stop $NAME --purpose remove";

  @BeforeEach
  void startCluster(@TempDir Path directory) throws Exception {
    boot(directory, false);
    m2.configure("ETCD_WAL_DIR=/var/lib/fast/wal");
    m2.fill("WAL= ", "WAL=/var/lib/fast/wal ");
    start();
    // As with kubeadm, the first member lists only itself, so it starts a cluster of its own if it
    // has no data.
    m1.run("sed -i 's/,m2=.*//' $CONFIG");
  }

  @Test
  @Concurrent
  void replacesTheFirstMemberWithPausesBetweenSteps() throws Exception {
    m1.eventually(CAN_REMOVE);
    m1.step("Replace 1");
    pause(m1);
    m1.step("Replace 2");
    pause(m1);
    m1.eventually(
        "env -u ETCDCTL_ENDPOINTS etcd-probe can-stop 2>&1 | grep 'not a member. Use one of'");
    m2.eventually("etcdctl put meanwhile 1");

    // A learner that cannot start leaves the cluster writable, and can be removed again.
    m1.run("echo ETCD_QUOTA_BACKEND_BYTES=8Gi >>$CONFIG");
    m1.step("Add 1");
    assertThat(m2.run("etcdctl member list")).containsPattern("unstarted.*true");
    m1.run("stop_etcd; sed -i /8Gi/d $CONFIG");
    m1.step("Replace 2");
    assertThat(m2.run("etcdctl member list")).hasLineCount(2);

    // The step cannot edit an indented setting, so it must not start a cluster of one.
    m1.run("sed -i \"s|^ETCD_INITIAL_CLUSTER=.*| ETCD_INITIAL_CLUSTER=m1=$PEER_URL|\" $CONFIG");
    m1.refuses("Add 1", "Then repeat this step");
    m1.refuses("Add 2", "not running");
    m1.run("sed -i 's/^ //' $CONFIG");
    add(m1);

    assertClusterHas("first", "meanwhile");
    m1.run("grep -q first $DATA/member.*/snap/db");
  }

  @Test
  @Concurrent
  void keepsAMemberThatTheQuorumNeeds() throws Exception {
    m3.crash();
    // m3 may be removed, but this is the shell of m2.
    assertThat(m2.attempt("NAME=m3" + m2.block("Replace 1")).output()).contains("NAME differs");
    assertThat(m2.attempt("DATA=/var/lib" + m2.block("Recover")).output()).contains("DATA differs");
    m2.run("! switched_off");

    m1.refuses("Replace 1", "quorum");
    m1.refuses("Replace 2", "not stopped");
    m1.refuses("Add 1", "not stopped");
    m3.run("start_etcd");

    m1.eventually(CAN_REMOVE);
    m1.step("Replace 1");
    assertThat(m1.attempt("PEER_URL=http://10.99.2.2:2380" + m1.block("Replace 2")).output())
        .contains("PEER_URL differs", "FAILED");
    m1.refuses("Add 1", "Error: etcdserver");
    m3.crash();
    m1.refuses("Replace 2", "Error");
    m1.run("start_etcd");
    m1.eventually("etcdctl put back 1");

    // A member that is already down and has no data can be replaced.
    m3.run("rm -r $DATA/member");
    m3.eventually(CAN_REMOVE);
    m3.step("Replace 1");
    m3.step("Replace 2");
    add(m3);
    assertClusterHas("first", "back");
  }

  @Test
  @Concurrent
  void recoversTheNewestSurvivorWithWritesThatAreOnlyInItsWal() throws Exception {
    m1.crash();
    m2.run("stop_etcd; cp $DATA/member/snap/db /var/old.db; start_etcd");
    m2.eventually("etcdctl put only-in-wal 1");
    m3.crash();
    m3.run("rm -r $DATA/member");
    // After a crash, the database lacks the last writes.
    m2.run("stop_etcd; cp /var/old.db $DATA/member/snap/db");

    m3.refuses("Recover", "No such file");
    assertThat(m2.attempt("WAL=" + m2.block("Recover")).output()).contains("WAL differs", "FAILED");
    String checksums = "cksum $DATA/member/snap/* $WAL/*.wal";
    String before = m2.run(checksums);
    m1.run("start_etcd");
    assertThat(revision(m1.step("Recover"))).isLessThan(revision(m2.step("Recover")));
    assertThat(m2.run(checksums)).isEqualTo(before);

    m2.fill("SNAPSHOT_FILE", m2.run("ls /var/backups/*/snapshot.db"));
    m2.step("Restore 1");
    pause(m2);
    m2.step("Restore 2");
    add(m1);
    add(m3);

    assertClusterHas("first", "only-in-wal");
  }

  @Test
  @Concurrent
  void restoresOnlyAnIntactSnapshotAndCanUndoIt() throws Exception {
    m1.step("Save a snapshot");
    m1.eventually("etcdctl put later 1");
    String snapshot = m1.run("ls /var/backups/*.db");
    m1.fill("SNAPSHOT_FILE", snapshot);
    m1.step("Restore 1");
    m1.refuses("Restore 2", "is still running");
    assertThat(m1.attempt("OTHERS=https://ADDRESS2:2379" + m1.block("Restore 2")).output())
        .contains("does not resolve");

    m1.run("head -c -32 " + snapshot + " >/var/damaged.db");
    m1.fill("SNAPSHOT_FILE", "/var/damaged.db");
    m1.refuses("Restore 1", "missing hash");
    m1.refuses("Restore 2", "No such file");
    assertClusterHas("first", "later");

    m1.fill("SNAPSHOT_FILE", snapshot);
    m1.step("Restore 1");
    m2.run("stop_etcd");
    m3.run("stop_etcd");
    m1.step("Restore 2");
    m2.run("start_etcd");
    m3.run("start_etcd");
    await("the split is noticed").untilAsserted(() -> m1.refuses("Confirm", "different clusters"));
    m2.run("stop_etcd");
    m3.run("stop_etcd");
    add(m2);
    m2.step("Add 2");
    add(m3);
    assertClusterHas("first");
    assertThat(m3.attempt("etcdctl get first --rev 3").output()).contains("has been compacted");

    for (Node node : nodes()) {
      node.run("stop_etcd");
    }
    for (Node node : nodes()) {
      node.refuses("Undo", "No such file");
      node.fill("TIME", node.run("ls $DATA | sed -n 's/^member[.]//p'"));
      node.step("Undo");
    }
    for (Node node : nodes()) {
      node.run("start_etcd");
    }
    assertClusterHas("first", "later");
    m1.step("Confirm");
  }

  @Test
  @Concurrent
  void clearsNospaceWithAMemberDownAndWithAllMembers() throws Exception {
    String fill = "printf %200000s | etcdctl put big; etcdctl alarm list | grep NOSPACE";
    String defrag = m1.block("Free space").strip() + " --yes";
    m1.run("stop_etcd; echo ETCD_QUOTA_BACKEND_BYTES=2000000 >>$CONFIG; start_etcd");
    m1.eventually(fill);
    m3.crash();
    m1.eventually("etcdctl get first");

    assertThat(m1.attempt(defrag).output()).contains("m3 is not available");
    // The shorter timeout only ends the wait for m3 sooner.
    m1.run(m1.block("Clear the alarm while").replace("=5m", "=5s"));
    m1.eventually("etcdctl put meanwhile 1");

    m3.run("start_etcd");
    m3.eventually("etcdctl get meanwhile");
    m1.eventually(fill);
    assertThat(m1.attempt(defrag).output()).contains("disk space unknown");
    m2.attempt(defrag);
    m3.run(defrag);
    m1.eventually("etcdctl put again 1");
    assertClusterHas("first", "big", "meanwhile", "again");
  }

  @Test
  @Concurrent
  void replacesADivergedLeaderDuringACorruptAlarm() throws Exception {
    m1.eventually("etcdctl put key right-value");
    assertClusterHas("first", "key");
    m2.run(
        "stop_etcd; LC_ALL=C sed -i s/right-value/wrong-value/g $DATA/member/snap/db; start_etcd");
    m2.eventually("etcdctl get key | grep wrong-value");
    m2.eventually(
        "ETCDCTL_ENDPOINTS=$OTHERS,http://127.0.0.1:2379 etcdctl move-leader $(member_id)");
    m2.run(
        """
        printf '{"action": "ACTIVATE", "alarm": "CORRUPT", "memberID": "%u"}' 0x$(member_id) |
          curl -fsS -d @- 127.0.0.1:2379/v3/maintenance/alarm
        """);

    m2.step("Save a snapshot");
    m2.eventually(CAN_REMOVE);
    m2.step("Replace 1");
    m2.step("Replace 2");
    add(m2);
    m2.run("etcdctl alarm disarm");

    assertClusterHas("first", "key");
    assertThat(m2.run("etcdctl get key")).contains("right-value");
  }

  /** Asserts that etcd stays down for 25 times the supervisor's restart delay. */
  private static void pause(Node node) {
    await("etcd stays down")
        .during(Duration.ofSeconds(5))
        .pollInterval(Duration.ofMillis(500))
        .untilAsserted(() -> node.run("switched_off && port_closed"));
  }

  private static long revision(String output) {
    return Long.parseLong(output.replaceFirst("(?s).* has \"Revision\" : (\\d+).*", "$1"));
  }
}
