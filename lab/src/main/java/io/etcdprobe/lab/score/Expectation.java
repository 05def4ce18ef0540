package io.etcdprobe.lab.score;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.lab.scenario.ExpectedFinding;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An {@link ExpectedFinding} in one scenario run, with the actual member name and the actual times.
 *
 * @param member the member that the finding must name, or null if any member is accepted
 * @param causes the causes that count as correct. The first is the exact cause, and the others are
 *     accepted alternatives.
 * @param severity the lowest severity that the finding must have. If it is info, a warning or a
 *     critical finding counts as wrong.
 * @param required whether the monitoring command under test must report the finding
 * @param fromNanos when the finding is first expected, as a {@link System#nanoTime} value
 * @param toNanos when the finding is last expected, as a {@link System#nanoTime} value
 */
public record Expectation(
    @Nullable String member,
    List<Cause> causes,
    Severity severity,
    boolean required,
    long fromNanos,
    long toNanos) {

  public Expectation {
    causes = List.copyOf(causes);
  }

  /**
   * Returns whether the finding is expected at the given time. The expected period is extended by
   * {@code graceNanos} at its end.
   */
  boolean isActiveAt(long nanos, long graceNanos) {
    return nanos - fromNanos >= 0 && nanos - toNanos <= graceNanos;
  }

  /**
   * Returns whether a finding has the expected member and an accepted cause. Ignores time and
   * severity.
   */
  boolean matches(WatchdogReport.Finding finding) {
    return (member == null || member.equals(finding.member()))
        && (names(finding) || lessSpecific(finding));
  }

  /** Returns whether a finding names one of the accepted causes. */
  boolean names(WatchdogReport.Finding finding) {
    return causes.stream().anyMatch(cause -> cause.key().equals(finding.cause()));
  }

  /**
   * Returns whether a finding reports only the symptom of an expected CPU fault. A disk fault has
   * no such allowance, because etcd's metrics show it from anywhere.
   */
  private boolean lessSpecific(WatchdogReport.Finding finding) {
    return causes.contains(Cause.CPU_STARVED) && finding.cause().equals(Cause.UNRESPONSIVE.key());
  }

  /**
   * Returns whether a finding matches this expectation and has at least the expected severity.
   * Ignores time.
   */
  boolean foundBy(WatchdogReport.Finding finding) {
    return finding.severity().compareTo(severity) >= 0 && matches(finding);
  }

  /**
   * Returns whether the expected severity is warning or critical. If only an info finding is
   * expected, a reported warning is incorrect.
   */
  boolean justifiesWarning() {
    return severity.compareTo(Severity.INFO) > 0;
  }

  /**
   * Returns whether a finding matches this expectation and names the exact cause. The exact cause
   * is the first element of {@code causes}.
   */
  boolean exact(WatchdogReport.Finding finding) {
    return matches(finding) && causes.getFirst().key().equals(finding.cause());
  }
}
