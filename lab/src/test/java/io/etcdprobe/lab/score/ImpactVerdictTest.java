package io.etcdprobe.lab.score;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.lab.score.ClientImpact.Failure;
import io.etcdprobe.lab.score.ClientImpact.LostLease;
import io.etcdprobe.lab.score.ClientImpact.Requests;
import java.util.List;
import org.junit.jupiter.api.Test;

class ImpactVerdictTest {

  private static final long SECOND = 1_000_000_000L;
  private static final List<Expectation> TRUTH =
      List.of(
          new Expectation(
              "m1", List.of(Cause.DISK_STALL), Severity.CRITICAL, true, 10 * SECOND, 30 * SECOND),
          new Expectation(
              "m1", List.of(Cause.NO_LEADER), Severity.WARNING, false, 10 * SECOND, 30 * SECOND));

  /**
   * Returns the client impact of a fault that lasts from 10s to 30s. Clients send 200 writes during
   * the fault.
   */
  private static ClientImpact impact(int failed, int firstFailure, LostLease... lost) {
    Requests writes =
        new Requests(
            200,
            failed,
            SECOND,
            failed == 0 ? null : new Failure(10 * SECOND, firstFailure * SECOND));
    return new ClientImpact(10 * SECOND, 30 * SECOND, writes, writes, writes, List.of(lost), null);
  }

  private static WatchdogLine reportAt(int second, String member, String cause, Severity severity) {
    return new WatchdogLine(
        second * SECOND,
        new WatchdogReport(
            severity.key(), List.of(new WatchdogReport.Finding(member, cause, severity))));
  }

  private static boolean missed(ClientImpact impact, int criticalAt) {
    return ImpactVerdict.of(
            impact, TRUTH, List.of(reportAt(criticalAt, "m1", "disk-stall", Severity.CRITICAL)))
        .missed();
  }

  @Test
  void countsFailedWritesAsDamageOnlyIfMoreThanFivePercentFail() {
    assertThat(missed(impact(10, 17), 25)).isFalse();
    assertThat(missed(impact(11, 17), 25)).isTrue();
  }

  @Test
  void requiresCriticalFindingBeforeALeaseIsLostOrAWriteFails() {
    LostLease lost = new LostLease(20 * SECOND, "kube-scheduler");

    assertThat(missed(impact(0, 0, lost), 19)).isFalse();
    assertThat(missed(impact(0, 0, lost), 21)).isTrue();
    assertThat(missed(impact(50, 17, lost), 19)).isTrue();
  }

  @Test
  void allowsThreeSecondsForCriticalFindingEvenIfWritesFailSooner() {
    assertThat(missed(impact(50, 11), 13)).isFalse();
    assertThat(missed(impact(50, 11), 14)).isTrue();
  }

  @Test
  void ignoresCriticalFindingThatPrecedesTheFaultOrHasWrongMemberOrCause() {
    ImpactVerdict verdict =
        ImpactVerdict.of(
            impact(50, 17),
            TRUTH,
            List.of(
                reportAt(9, "m1", "disk-stall", Severity.CRITICAL),
                reportAt(11, "m1", "disk-stall", Severity.WARNING),
                reportAt(12, "m2", "disk-stall", Severity.CRITICAL),
                reportAt(13, "m1", "no-leader", Severity.CRITICAL)));

    assertThat(verdict.missed()).isTrue();
    assertThat(verdict.warning()).extracting(ImpactVerdict.Said::atNanos).isEqualTo(11 * SECOND);
  }
}
