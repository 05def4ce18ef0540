package io.etcdprobe.lab.scenario;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.lab.fault.Target;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Describes a finding that the monitoring command under test is expected to report in a scenario.
 *
 * @param member the member that the finding must name
 * @param causes the causes that count as correct. The first is the exact cause, and the others are
 *     accepted alternatives.
 * @param from when the finding is first expected, in seconds since the start of the scenario. If a
 *     fault is scheduled to start at this time, the fault's actual start time is used.
 * @param to when the finding is last expected, in seconds since the start of the scenario. If a
 *     fault is scheduled to end at this time, the fault's actual end time is used.
 * @param severity the lowest severity that the finding must have. The default is warning. If it is
 *     info, a warning or a critical finding counts as wrong.
 * @param may whether the finding is optional, for example because it is a side effect of a fault
 */
public record ExpectedFinding(
    Target member, List<Cause> causes, Severity severity, double from, double to, boolean may) {

  public ExpectedFinding(
      Target member,
      List<Cause> causes,
      @Nullable Severity severity,
      double from,
      double to,
      boolean may) {
    this.member = member;
    this.causes = List.copyOf(causes);
    this.severity = severity == null ? Severity.WARNING : severity;
    this.from = from;
    this.to = to;
    this.may = may;
    if (causes.isEmpty()) {
      throw new IllegalArgumentException("a truth without causes");
    }
    if (!(to >= from)) {
      throw new IllegalArgumentException("a truth from " + from + " to " + to);
    }
  }
}
