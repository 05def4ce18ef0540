package io.etcdprobe.cli.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.etcdprobe.cli.common.LibraryLogs;
import io.etcdprobe.core.availability.ServingState;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.export.text.canstop.StopText;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdCluster;
import io.etcdprobe.testing.EtcdMember;
import io.etcdprobe.testing.MemoryDirectory;
import io.etcdprobe.watch.client.access.Access;
import io.etcdprobe.watch.client.grpc.HoldKey;
import io.etcdprobe.watch.live.loop.MemberSources;
import io.etcdprobe.watch.trace.Inputs;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the hold (the lock for stopping a member) on a real etcd, with fake cluster reports. */
class HoldsIT {

  private static final Duration TIME = Duration.ofMinutes(10);

  @TempDir(factory = MemoryDirectory.class)
  Path data;

  private EtcdMember etcd;
  private MemberSources sources;

  @BeforeEach
  void start() throws Exception {
    EtcdBuild.onPath().require();
    LibraryLogs.silence();
    etcd = EtcdMember.launch(EtcdBuild.onPath(), data);
    sources = new MemberSources(Access.PLAIN, Duration.ofSeconds(20));
    EtcdMember.awaitHealthy(etcd.url());
  }

  @AfterEach
  void stop() {
    if (etcd != null) {
      sources.close();
      etcd.close();
    }
  }

  /**
   * Returns a client whose first endpoint is down. The client must therefore switch to its second
   * endpoint.
   */
  private Holds holds(String holder) {
    List<URI> endpoints = List.of(URI.create("http://127.0.0.1:1"), etcd.endpoint());
    return new Holds(sources, endpoints, holder, InstantSource.system(), Inputs.LIVE);
  }

  private String ask(ScriptedReports reports, String member, String holder, Duration time)
      throws Exception {
    try (Holds holds = holds(holder)) {
      return StopText.line(
          reports.gate(member).awaitHolding(Duration.ZERO, holds, HoldTerms.of(time)));
    }
  }

  private String ask(String member, String holder) throws Exception {
    return ask(new ScriptedReports(), member, holder, TIME);
  }

  private String release(String holder) throws Exception {
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    try (Holds holds = holds(holder)) {
      int status = holds.release(null, new PrintStream(printed, true, StandardCharsets.UTF_8));
      return status + " " + printed.toString(StandardCharsets.UTF_8).strip();
    }
  }

  private String key() throws Exception {
    return etcd.ctl("get", HoldKey.KEY, "--print-value-only").strip();
  }

  private void assertLeases(int count) throws Exception {
    assertThat(etcd.ctl("lease", "list")).contains("found " + count + " leases");
  }

  @Test
  void lockLetsOnlyItsOwnerStopOnlyTheChosenMember() throws Exception {
    assertThat(ask("m2", "node2")).startsWith("yes");
    assertThat(ask("m3", "node3")).startsWith("no: m3: node2 has a hold for stopping m2 until 20");
    assertThat(ask("m2", "node3")).startsWith("no");
    assertThat(ask("m3", "node2")).startsWith("no");
    assertThat(ask("m2", "node2")).startsWith("yes");
    assertLeases(1);

    assertThat(release("node3")).startsWith("2 not released: node2 has a hold");
    assertThat(release("node2")).isEqualTo("0 released the hold for m2");
    assertThat(release("node2")).isEqualTo("0 nothing to release: there is no hold");
    assertLeases(0);
  }

  @Test
  void doesNotAcquireStopLockWhileStoppingIsUnsafe() throws Exception {
    ScriptedReports reports = new ScriptedReports();
    reports.third = time -> ServingState.DOWN;
    String before = etcd.ctl("get", HoldKey.KEY, "-w=json");

    try (Holds holds = holds("node2")) {
      assertThat(reports.gate("m2").awaitHolding(TIME, holds, HoldTerms.of(TIME)).allowed())
          .isFalse();
    }

    assertThat(etcd.ctl("get", HoldKey.KEY, "-w=json")).as("the same revision").isEqualTo(before);
  }

  @Test
  void releasesStopLockIfNewerDataShowsThatStoppingIsUnsafe() throws Exception {
    ScriptedReports reports = new ScriptedReports();
    reports.third = time -> time <= 5000 ? ServingState.SERVING : ServingState.DOWN;

    assertThat(ask(reports, "m2", "node2", TIME)).startsWith("no");

    assertThat(key()).isEmpty();
    assertLeases(0);
  }

  @Test
  void releasesStopLockThroughAnotherMemberIfTheFirstHasGone() throws Exception {
    try (EtcdCluster cluster = new EtcdCluster(Files.createTempDirectory(data, "cluster"), 3);
        Holds holds =
            new Holds(
                sources,
                cluster.members().stream().map(EtcdMember::endpoint).toList(),
                "node2",
                InstantSource.system(),
                Inputs.LIVE)) {
      cluster.lead(1);
      Holds.Claim claim = holds.claim(HoldTerms.of(TIME), new ScriptedReports());
      claim.take(new ScriptedReports().gate("m2").await(Duration.ZERO));
      assertThat(cluster.member(1).ctl("get", HoldKey.KEY)).contains("node2");

      cluster.member(0).kill();
      claim.close();

      assertThat(cluster.member(1).ctl("get", HoldKey.KEY)).isBlank();
    }
  }

  @Test
  void keepsExistingLockIfItsOwnerAsksAgainAndFailsOrRequestsAShorterLock() throws Exception {
    ask("m2", "node2");
    String held = key();
    ScriptedReports refuted = new ScriptedReports();
    refuted.third = time -> time <= 5000 ? ServingState.SERVING : ServingState.DOWN;
    ScriptedReports interrupted = new ScriptedReports();
    interrupted.meanwhile =
        () -> {
          if (interrupted.millis >= 5000) {
            interrupted.interrupt.countDown();
          }
        };

    assertThat(ask(refuted, "m2", "node2", TIME)).startsWith("no");
    assertThat(ask(interrupted, "m2", "node2", TIME)).endsWith("interrupted");
    assertThat(ask(new ScriptedReports(), "m2", "node2", Duration.ofSeconds(30))).startsWith("yes");

    assertThat(key()).isEqualTo(held).contains("node2");
    assertLeases(1);
  }

  @Test
  void acquiresStopLockBeforeLeadershipMoveAndReleasesItIfTheMoveFails() throws Exception {
    ScriptedReports reports = new ScriptedReports();
    reports.handover =
        new Handover((leader, target) -> {
          assertThatCode(() -> assertThat(key()).contains("node1")).doesNotThrowAnyException();
          return new ReadError(
              ReadError.Kind.TIMEOUT, "the leadership transfer timed out after 10s");
        });

    assertThat(ask(reports, "m1", "node1", TIME)).startsWith("unknown: m1: moving the leadership");
    assertThat(key()).isEmpty();
    assertLeases(0);
  }

  @Test
  void treatsUnrecognizedValueInTheLockKeyAsLocked() throws Exception {
    etcd.ctl("put", HoldKey.KEY, "locked by hand");

    assertThat(ask("m2", "node2")).startsWith("no: m2: the hold key has a value");
    assertThat(release("node2")).startsWith("2 not released");
  }

  @Test
  void reportsUnknownIfAnEtcdAlarmPreventsWritingTheLock() throws Exception {
    etcd.raiseAlarm("NOSPACE");

    assertThat(ask("m2", "node2"))
        .startsWith("unknown: m2: no hold can be taken")
        .contains("Remove --hold");
  }

  private String askByDefault(String member, String holder) throws Exception {
    try (Holds holds = holds(holder)) {
      return StopText.line(
          new ScriptedReports().gate(member).awaitHolding(Duration.ZERO, holds, HoldTerms.DEFAULT));
    }
  }

  @Test
  void defaultHoldRefusesOtherMembersButSharesItsOwnWithoutWeakeningAChosenHold() throws Exception {
    ask("m2", "node2");
    String chosen = key();

    assertThat(askByDefault("m2", "laptop")).startsWith("yes");
    assertThat(askByDefault("m3", "node2")).startsWith("no");
    assertThat(key()).isEqualTo(chosen);
    assertLeases(1);
  }

  @Test
  void goesAheadWithoutTheDefaultHoldWhileAnAlarmBlocksWrites() throws Exception {
    etcd.raiseAlarm("NOSPACE");

    assertThat(askByDefault("m2", "node2")).startsWith("yes");
  }
}
