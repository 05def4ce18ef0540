package io.etcdprobe.core.watch.judge;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.rule.Suspicion;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SuppressionTest {

  private static final Facts FACTS =
      Facts.of(
          Samples.cluster(
              Samples.leader().healthy(5),
              Samples.follower("m2").healthy(5),
              Samples.follower("m3").healthy(5)));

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
}
