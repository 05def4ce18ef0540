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
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

class SuppressionTest {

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

  /** Lets the rows about a bad link apply too. */
  private static Samples cutFromM2(Samples member) {
    TcpConnection dial =
        new TcpConnection(
            1,
            "10.0.0.1",
            40_000,
            "10.0.0.2",
            2380,
            TcpConnection.State.DIALLING,
            new TcpConnection.Sending(0, 1, 1, 0, 1, 0, 0),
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

  private static boolean suppresses(Suspicion cause, Suspicion effect) {
    return SuppressionTable.ROWS.stream().anyMatch(row -> row.applies(cause, effect, FACTS));
  }

  /**
   * A suspected problem is hidden (suppressed) when another problem explains it. If two problems
   * hid each other, both would disappear. An unhealthy cluster would then be reported as healthy.
   */
  @Test
  void twoSuspectedProblemsNeverHideEachOther() {
    List<Suspicion> all = allSuspicions();
    List<String> mutual = new ArrayList<>();
    for (Suspicion one : all) {
      for (Suspicion other : all) {
        if (suppresses(one, other) && suppresses(other, one)) {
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
    assertThat(SuppressionTable.ROWS).anyMatch(row -> row.applies(link, failures, facts));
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

    assertThat(suppresses(defragmenting, Suspicion.of("m1", Cause.RAFT_STUCK, Severity.WARNING)))
        .isTrue();
    assertThat(suppresses(defragmenting, Suspicion.of("m1", Cause.RAFT_STUCK, Severity.CRITICAL)))
        .isFalse();
  }

  @ParameterizedTest
  @EnumSource(names = {"CPU_STARVED", "DISK_STALL", "DISK_SLOW"})
  void onlyAMeasuredCauseReplacesAnUnresponsiveMember(Cause cause) {
    Suspicion silent = Suspicion.of("m1", Cause.UNRESPONSIVE, Severity.WARNING);
    Suspicion inferred = Suspicion.of("m1", cause, Severity.WARNING);
    Suspicion notice = inferred.asMeasured().withSeverity(Severity.INFO);

    assertThat(suppresses(inferred.asMeasured(), silent.withSeverity(Severity.CRITICAL))).isTrue();
    assertThat(suppresses(notice, silent.withSeverity(Severity.INFO))).isTrue();
    assertThat(suppresses(notice, silent)).isFalse();
    assertThat(suppresses(inferred, silent)).isFalse();
  }

  @Test
  void followerProblemDoesNotSuppressProblemsOfOtherMembers() {
    Suspicion effect = Suspicion.of("m3", Cause.NETWORK_LOSS, Severity.WARNING);

    assertThat(suppresses(Suspicion.of("m1", Cause.DISK_SLOW, Severity.WARNING), effect)).isTrue();
    assertThat(suppresses(Suspicion.of("m2", Cause.DISK_SLOW, Severity.WARNING), effect)).isFalse();
  }

  @Test
  void everySuppressionRuleHasAReason() {
    assertThat(SuppressionTable.ROWS).extracting(Suppression::reason).doesNotContain("");
  }

  static List<Suppression> rows() {
    return SuppressionTable.ROWS;
  }

  /**
   * Covers a cause that is present, unconfirmed or over, and an effect that is reported or does
   * harm.
   */
  @Sweep
  @ParameterizedTest
  @MethodSource("rows")
  void noRowMakesAReportedOrHarmfulProblemMilder(Suppression row) {
    int pairs = 0;
    for (Suspicion effect :
        ALL.stream()
            .filter(
                each -> row.effects().contains(each.cause()) && each.severity() != Severity.INFO)
            .toList()) {
      for (Suspicion cause :
          ALL.stream().filter(each -> row.applies(each, effect, FACTS)).toList()) {
        pairs++;
        List<Finding> open = List.of(finding(effect));
        List<Finding> ended = List.of(finding(cause));
        assertThat(
                List.of(
                    worst(FACTS, open, List.of(), cause, effect),
                    worst(FACTS, open, List.of(), cause.after(1), effect),
                    worst(FACTS, open, ended, effect),
                    worst(HARMED, List.of(), List.of(), cause, effect),
                    worst(HARMED, List.of(), ended, effect)))
            .as("%s behind %s", effect, cause)
            .allMatch(shown -> shown.compareTo(effect.severity()) >= 0);
      }
    }
    assertThat(pairs).isPositive();
  }

  @Test
  void aCompactionExcusesOnlyWhatIsNewAndHarmless() {
    Suspicion compaction = Suspicion.of("m2", Cause.MAINTENANCE, Severity.INFO);
    Suspicion disk = Suspicion.of("m2", Cause.DISK_SLOW, Severity.WARNING);
    Suspicion requests = Suspicion.of(Finding.CLUSTER, Cause.SLOW_REQUESTS, Severity.WARNING);

    assertThat(worst(FACTS, List.of(), List.of(), compaction, disk)).isEqualTo(Severity.INFO);
    // The disk would hide the requests, and the compaction the disk.
    assertThat(worst(FACTS, List.of(finding(requests)), List.of(), compaction, disk, requests))
        .isEqualTo(Severity.WARNING);
  }

  private static Finding finding(Suspicion of) {
    return new Finding(
        of.member(), of.cause(), of.severity(), Instant.EPOCH, "", List.of(), List.of());
  }

  /** Returns the highest severity that is reported at once. */
  private static Severity worst(
      Facts facts, List<Finding> open, List<Finding> ended, Suspicion... present) {
    return ClusterJudge.remaining(
            ClusterJudge.fire(List.of(_ -> List.of(present)), facts, open, ended, () -> {}), facts)
        .stream()
        .filter(each -> each.afterNanos() == 0)
        .map(Suspicion::severity)
        .max(Comparator.naturalOrder())
        .orElse(Severity.INFO);
  }
}
