package io.etcdprobe.core.watch.judge;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.sidecar.PeerConnection;
import io.etcdprobe.core.watch.sidecar.PeerReading;
import io.etcdprobe.core.watch.sidecar.TcpConnection;
import io.etcdprobe.testing.Sweep;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

class EffectsTest {

  private static final Facts FACTS =
      Facts.of(
          Samples.cluster(
              cutFromM2(Samples.leader().healthy(5)),
              Samples.follower("m2").healthy(5),
              Samples.follower("m3").healthy(5)));

  private static final Facts HARMED =
      Facts.of(
          Samples.cluster(
              cutFromM2(harmed(Samples.leader())),
              harmed(Samples.follower("m2")),
              harmed(Samples.follower("m3"))));
  private static final List<Suspicion> ALL = allSuspicions();

  /** Lets a bad link explain what is behind it too. */
  private static Samples cutFromM2(Samples member) {
    TcpConnection dial =
        new TcpConnection(
            1,
            "10.0.0.1",
            40_000,
            "10.0.0.2",
            2380,
            TcpConnection.State.DIALLING,
            new TcpConnection.Sending(0, 1, 1, 0, 1, 0, 0, 0),
            new TcpConnection.Path(0, 0, 0, 0, 0),
            new TcpConnection.Receiving(0, 0, 0, 0));
    return member.peers(
        new PeerReading(true, List.of(new PeerConnection("m2", true, dial)), List.of(), null));
  }

  private static Samples harmed(Samples member) {
    return member.healthy(20).second(1500 * Samples.MS, 1500 * Samples.MS, Samples.MS, Samples.MS);
  }

  private static List<Suspicion> allSuspicions() {
    List<Suspicion> all = new ArrayList<>();
    for (String member : List.of("m1", "m2", Finding.CLUSTER)) {
      for (Cause cause : Cause.watched()) {
        for (Severity severity : Severity.values()) {
          all.add(Suspicion.of(member, cause, severity));
          all.add(Suspicion.of(member, cause, severity).asMeasured());
        }
      }
    }
    return all;
  }

  private static boolean explains(Suspicion cause, Suspicion effect) {
    return Causality.explains(cause, effect, FACTS);
  }

  /**
   * A suspected problem is hidden when another problem explains it. If two problems hid each other,
   * both would disappear. An unhealthy cluster would then be reported as healthy.
   */
  @Test
  void twoSuspectedProblemsNeverHideEachOther() {
    List<Suspicion> all = allSuspicions();
    List<String> mutual = new ArrayList<>();
    for (Suspicion one : all) {
      for (Suspicion other : all) {
        if (explains(one, other) && explains(other, one)) {
          mutual.add(
              "%s %s and %s %s"
                  .formatted(one.member(), one.cause(), other.member(), other.cause()));
        }
      }
    }

    assertThat(mutual.stream().distinct()).isEmpty();
  }

  @Test
  void aLeaderThatDoesNotRespondToUsStillExplainsItsFollowersFailures() {
    Facts facts =
        Facts.of(
            Samples.cluster(
                Samples.leader().healthy(5).silent(ReadError.Kind.TIMEOUT, 10),
                Samples.follower("m2").healthy(15),
                Samples.follower("m3").healthy(15)));
    Suspicion link = Suspicion.of("m1", Cause.NETWORK_SLOW, Severity.CRITICAL);
    Suspicion failures = Suspicion.of("m2", Cause.OVERLOAD, Severity.WARNING);

    assertThat(facts.window().leader()).isEmpty();
    assertThat(Causality.explains(link, failures, facts)).isTrue();
  }

  @Test
  void aHangIsDescribedByItsBlockageAndNotByTheStealBesideIt() {
    Suspicion starved = Suspicion.of("m3", Cause.CPU_STARVED, Severity.WARNING).asMeasured();
    List<Suspicion> present =
        List.of(
            Suspicion.of("m3", Cause.UNRESPONSIVE, Severity.CRITICAL),
            starved.evidence(Measure.CPU_STEAL_RATIO, 0.12, "/proc/stat"),
            starved.evidence(Measure.BLOCKED_SECONDS, 9, "threads"));

    assertThat(
            new ClusterJudge(List.of(_ -> present), () -> {}).evaluate(FACTS.window()).findings())
        .singleElement()
        .matches(each -> each.severity() == Severity.CRITICAL)
        .matches(each -> Measure.BLOCKED_SECONDS.isIn(each.evidence()));
  }

  @Test
  void infoNeverHidesCriticalProblem() {
    Suspicion defragmenting = Suspicion.of("m1", Cause.DEFRAGMENTATION, Severity.INFO);

    assertThat(explains(defragmenting, Suspicion.of("m1", Cause.RAFT_STUCK, Severity.WARNING)))
        .isTrue();
    assertThat(explains(defragmenting, Suspicion.of("m1", Cause.RAFT_STUCK, Severity.CRITICAL)))
        .isFalse();
  }

  @ParameterizedTest
  @EnumSource(names = {"DISK_STALL", "DISK_SLOW"})
  void onlyAMeasuredCauseReplacesAnUnresponsiveMember(Cause cause) {
    Suspicion silent = Suspicion.of("m1", Cause.UNRESPONSIVE, Severity.WARNING);
    Suspicion inferred = Suspicion.of("m1", cause, Severity.WARNING);
    Suspicion notice = inferred.asMeasured().withSeverity(Severity.INFO);

    assertThat(explains(inferred.asMeasured(), silent.withSeverity(Severity.CRITICAL))).isTrue();
    assertThat(explains(notice, silent.withSeverity(Severity.INFO))).isTrue();
    assertThat(explains(notice, silent)).isFalse();
    assertThat(explains(inferred, silent)).isFalse();
  }

  @Test
  void followerProblemDoesNotExplainProblemsOfOtherMembers() {
    Suspicion effect = Suspicion.of("m3", Cause.NETWORK_LOSS, Severity.WARNING);

    assertThat(explains(Suspicion.of("m1", Cause.DISK_SLOW, Severity.WARNING), effect)).isTrue();
    assertThat(explains(Suspicion.of("m2", Cause.DISK_SLOW, Severity.WARNING), effect)).isFalse();
  }

  @ParameterizedTest
  @EnumSource(names = {"CERTIFICATE", "NAME_LOOKUP", "OTHER_CLUSTER", "WRONG_ADDRESS"})
  void anyFaultOfTheSetupExplainsAnAbsenceButNotASlowDisk(Cause cause) {
    Suspicion setup = Suspicion.of("m2", cause, Severity.WARNING).asMeasured();

    assertThat(List.of(Cause.MEMBER_DOWN, Cause.NOT_SERVING, Cause.NETWORK_PARTITION))
        .allMatch(effect -> explains(setup, Suspicion.of("m2", effect, Severity.WARNING)));
    assertThat(explains(setup, Suspicion.of("m2", Cause.DISK_SLOW, Severity.WARNING))).isFalse();
  }

  @ParameterizedTest
  @EnumSource(names = {"QUOTA", "DISK_FULL", "KERNEL_TABLE", "CERTIFICATE_EXPIRY"})
  void aRiskExplainsNothing(Cause cause) {
    Suspicion risk = Suspicion.of("m1", cause, Severity.WARNING);

    assertThat(ALL).noneMatch(effect -> explains(risk, effect));
  }

  static Set<Cause> causes() {
    return Cause.watched();
  }

  /**
   * Covers a cause that is present, unconfirmed or over, and an effect that is reported or does
   * harm.
   */
  @Sweep
  @ParameterizedTest
  @MethodSource("causes")
  void nothingMakesAReportedOrHarmfulProblemMilder(Cause kind) {
    for (Suspicion effect :
        ALL.stream()
            .filter(each -> each.cause() == kind && each.severity() != Severity.INFO)
            .toList()) {
      for (Suspicion cause : ALL.stream().filter(each -> explains(each, effect)).toList()) {
        List<Suspicion> open = List.of(effect);
        List<Suspicion> ended = List.of(cause);
        assertThat(
                List.of(
                    worst(FACTS, open, List.of(), cause, effect),
                    worst(FACTS, open, List.of(), cause.after(1), effect),
                    worst(FACTS, open, ended, effect),
                    worst(HARMED, List.of(), List.of(), cause, effect),
                    worst(HARMED, List.of(), ended, effect)))
            .as("%s behind %s", name(effect), name(cause))
            .allMatch(shown -> shown.compareTo(effect.severity()) >= 0);
      }
    }
  }

  @Test
  void aCompactionExcusesOnlyWhatIsNewAndHarmless() {
    Suspicion compaction = Suspicion.of("m2", Cause.MAINTENANCE, Severity.INFO);
    Suspicion disk = Suspicion.of("m2", Cause.DISK_SLOW, Severity.WARNING);
    Suspicion requests = Suspicion.of(Finding.CLUSTER, Cause.SLOW_REQUESTS, Severity.WARNING);

    assertThat(worst(FACTS, List.of(), List.of(), compaction, disk)).isEqualTo(Severity.INFO);
    // The disk would hide the requests, and the compaction the disk.
    assertThat(worst(FACTS, List.of(requests), List.of(), compaction, disk, requests))
        .isEqualTo(Severity.WARNING);
  }

  private static String name(Suspicion of) {
    return List.of(of.member(), of.cause(), of.severity(), of.measured()).toString();
  }

  /** Returns the highest severity that is reported at once. */
  private static Severity worst(
      Facts facts, List<Suspicion> open, List<Suspicion> ended, Suspicion... present) {
    return ClusterJudge.remaining(
            ClusterJudge.fire(List.of(_ -> List.of(present)), facts, open, ended, () -> {}), facts)
        .stream()
        .filter(each -> each.afterNanos() == 0)
        .map(Suspicion::severity)
        .max(Comparator.naturalOrder())
        .orElse(Severity.INFO);
  }
}
