package io.etcdprobe.export.text.explain;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.text.Plural;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.Where;
import io.etcdprobe.core.common.text.Where.Role;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.incident.CountedProblem;
import io.etcdprobe.core.incident.CpuLimit;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/** Describes a problem that a member's counters show. */
public final class CounterText {

  private CounterText() {}

  /** Returns a phrase such as {@code m1 lost contact with the leader 4 times in 2h of uptime}. */
  public static String of(CountedProblem problem) {
    Duration uptime = problem.totals().uptime();
    String age = uptime == null ? "" : LatencyText.span(uptime);
    String during = uptime == null ? " since it started" : " in " + age + " of uptime";
    long count = problem.count();
    return (problem.kind() == CountedProblem.Kind.ELECTIONS
            ? "The cluster"
            : problem.totals().member())
        + switch (problem.kind()) {
          case THROTTLED -> ": etcd was " + Objects.requireNonNull(problem.throttling()).text();
          case DISK_STALLS -> ": disk stalled or etcd paused " + times(count) + during;
          case SLOW_FSYNCS -> ": disk was slow for " + Plural.of(count, "fsync") + during;
          case SLOW_TO_PEERS -> " was slow to respond to all its peers at least once" + during;
          case ELECTIONS -> " had " + Plural.of(count, "unplanned leader change") + during;
          case LOST_LEADER -> " lost contact with the leader " + times(count) + during;
          case DISCONNECTS ->
              " lost its connection to " + problem.peer() + " " + times(count) + during;
          case FAILED_REQUESTS -> " failed " + Plural.of(count, "client request") + during;
          case SLOW_READS -> ": reads waited for the leader " + times(count) + during;
          case LATE_START -> " started only " + age + " ago (its log says why)";
        };
  }

  /** Describes the counters that show a problem. */
  public static String evidence(CountedProblem problem) {
    String member = problem.totals().member();
    return switch (problem.kind()) {
      case SLOW_TO_PEERS ->
          "every peer measured round trips of over 200ms to " + member + ", which measured none";
      case LOST_LEADER -> "only " + member + " counted that, and a quorum kept its leader";
      case THROTTLED ->
          member + " has counted " + problem.totals().text() + ", including its waits for a CPU";
      case DISK_STALLS ->
          member
              + " has counted since its start: "
              + problem.totals().text()
              + ". A pause of etcd during an fsync counts the same";
      default -> member + " has counted since its start: " + problem.totals().text();
    };
  }

  /** Returns {@code once} or a phrase such as {@code 4 times}. */
  public static String times(long count) {
    return count == 1 ? "once" : count + " times";
  }

  /** Returns the way to the time and the cause, which only the members' logs have. */
  public static List<Step> next(CountedProblem problem) {
    if (problem.throttling() != null) {
      return Cause.forMember(List.of(CpuLimit.lift(problem.throttling())), problem.member());
    }
    if (problem.kind() == CountedProblem.Kind.SLOW_FSYNCS) {
      // etcd logs no fsync under 1s.
      return List.of(Cause.DISK_SLOW.advice(problem.totals().member()).getLast());
    }
    return List.of(
        Step.run(
                "Counters have no dates. To get the time and the cause from the log",
                "sudo etcd-probe explain")
            .on(
                problem.kind().blamesMember()
                    ? Where.of(problem.totals().member())
                    : Role.EACH_MEMBER));
  }
}
