package io.etcdprobe.export.text.preflight;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.preflight.PathCheck;
import io.etcdprobe.core.preflight.PathResult;
import io.etcdprobe.core.preflight.PreflightReport;
import io.etcdprobe.export.text.CommandText;
import java.util.List;
import java.util.Optional;

/** Summarizes a preflight result: its main problem, the impact, and the next step. */
public final class PreflightSummary {

  /** A check that determined the verdict, together with the network link where the check ran. */
  public record Problem(PathResult link, PathCheck check) {}

  private PreflightSummary() {}

  /**
   * Returns the first network check that has the same status as the whole report. Returns empty if
   * the report is OK.
   */
  public static Optional<Problem> mainProblem(PreflightReport report) {
    return report.deciding().stream()
        .flatMap(link -> link.open().stream().map(check -> new Problem(link, check)))
        .filter(
            problem -> !problem.check().ignored() && problem.check().status() == report.status())
        .findFirst();
  }

  /** Returns the reason for the verdict, as a phrase without a final period. */
  public static String reason(PreflightReport report) {
    int links = report.deciding().size();
    if (report.status() == Status.OK) {
      return "all " + links + " links are good enough for etcd";
    }
    Optional<Problem> main = mainProblem(report);
    if (main.isEmpty() || (report.status() == Status.UNKNOWN && !report.complete())) {
      return "stopped before all links were measured";
    }
    PathCheck.Name name = main.get().check().name();
    PathResult.Ends ends = main.get().link().ends();
    long affected =
        report.deciding().stream()
            .filter(link ->
                link.checks().stream()
                    .anyMatch(check -> check.name() == name && check.counted() == report.status()))
            .count();
    String unknown =
        name == PathCheck.Name.PROBE
            ? "could not measure the link"
            : "could not rule out " + problem(name);
    return "%s between %s and %s (%s of %s links)"
        .formatted(
            report.status() == Status.UNKNOWN ? unknown : problem(name),
            ends.from(),
            ends.to(),
            affected,
            links);
  }

  private static String problem(PathCheck.Name name) {
    return switch (name) {
      case NAMES -> "slow or failing DNS";
      case PORTS -> "a closed port";
      case MTU -> "an MTU mismatch";
      case LOSS -> "packet loss";
      case BURST -> "network outages";
      case RTT -> "high latency";
      case STREAM -> "TCP stalls";
      case BANDWIDTH -> "low bandwidth";
      case CLOCK -> "clock skew";
      case INTEGRITY -> "data corruption";
      case HOST -> "an overloaded host on the link";
      case PROBE -> "a failed measurement";
    };
  }

  /** Returns the impact of the main problem on etcd, or an empty string if it is unknown. */
  public static String impact(PreflightReport report) {
    return mainProblem(report)
        .filter(problem -> report.status() != Status.UNKNOWN)
        .map(problem -> impact(problem.check().name()))
        .orElse("");
  }

  private static String impact(PathCheck.Name name) {
    return switch (name) {
      case NAMES -> "Members connect to each other slowly, or not at all.";
      case PORTS -> "Members or clients can't connect to this port.";
      case MTU -> "Large writes and snapshots can hang while heartbeats still get through.";
      case LOSS, BURST, STREAM -> "Writes pause, and late heartbeats can trigger elections.";
      case RTT -> "Every write waits for a round trip, and heartbeats can be late.";
      case BANDWIDTH -> "A member that joins or falls behind takes a long time to catch up.";
      case CLOCK -> "etcd logs clock drift warnings, and new certificates can be rejected.";
      case INTEGRITY -> "Connections between members break, or carry corrupted data.";
      case HOST -> "etcd on this host would be delayed in the same way.";
      case PROBE -> "";
    };
  }

  /** Returns the next steps for the user, if there are any. */
  public static List<Step> next(PreflightReport report) {
    Optional<PathCheck> main = mainProblem(report).map(Problem::check);
    List<Step> advice =
        main.map(PathCheck::advice)
            .filter(steps -> !steps.isEmpty())
            .orElse(
                report.complete() ? List.of() : List.of(Step.of("Run again, and let it finish.")));
    // Advise longer timeouts only if the problem is latency. For any other problem, longer timeouts
    // would only hide the cause.
    boolean latency = main.map(check -> check.name() == PathCheck.Name.RTT).orElse(true);
    return latency && report.advice().changes()
        ? Step.concat(advice, List.of(timing(report)))
        : advice;
  }

  private static Step timing(PreflightReport report) {
    ElectionTiming advised = report.advice().timing();
    return advised == null
        ? Step.of("Changing etcd's timing won't help: " + report.advice().reason() + ".")
        : CommandText.flagsStep(
            "Because " + report.advice().reason() + ", set these etcd flags on all members",
            advised);
  }
}
