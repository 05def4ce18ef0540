package io.etcdprobe.export.text.explain;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.text.Plural;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.explain.CountedProblem;
import java.time.Duration;
import java.util.List;

/** Describes a problem that a member's counters show. */
public final class CounterText {

  private CounterText() {}

  /** Returns a phrase such as {@code m1: disk stalled 4 times in 2h of uptime}. */
  public static String of(CountedProblem problem) {
    Duration uptime = problem.totals().uptime();
    String age = uptime == null ? "" : LatencyText.span(uptime);
    String during = uptime == null ? " since it started" : " in " + age + " of uptime";
    long count = problem.count();
    return problem.totals().member()
        + switch (problem.kind()) {
          case DISK_STALLS -> ": disk stalled " + times(count) + during;
          case SLOW_FSYNCS -> ": disk was slow for " + Plural.of(count, "fsync") + during;
          case ELECTIONS -> " saw " + Plural.of(count, "unplanned leader change") + during;
          case DISCONNECTS ->
              " lost its connection to " + problem.peer() + " " + times(count) + during;
          case FAILED_REQUESTS -> " failed " + Plural.of(count, "client request") + during;
          case LATE_START -> " started only " + age + " ago (its log says whether it crashed)";
        };
  }

  /** Returns {@code once} or a phrase such as {@code 4 times}. */
  public static String times(long count) {
    return count == 1 ? "once" : count + " times";
  }

  /** Returns the way to the time and the cause, which only the members' logs have. */
  public static List<Step> next(CountedProblem problem) {
    return List.of(
        Step.run(
            "Counters have no dates. To get the time and the cause from the log, run on "
                + (problem.kind().blamesMember() ? "that member" : "each member"),
            "sudo etcd-probe explain"));
  }
}
