package io.etcdprobe.lab.trace;

import static io.etcdprobe.lab.trace.GroundTruth.nanos;
import static io.etcdprobe.lab.trace.GroundTruth.seconds;

import io.etcdprobe.lab.score.ClientImpact;
import io.etcdprobe.lab.score.ClientImpact.Alert;
import io.etcdprobe.lab.score.ClientImpact.Failure;
import io.etcdprobe.lab.score.ClientImpact.LostLease;
import io.etcdprobe.lab.score.ClientImpact.Requests;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses and formats a {@link ClientImpact} as lines of text. These lines are part of a trace's
 * {@code .txt} file.
 */
final class ImpactLines {

  private static final Pattern FAULT = Pattern.compile("fault (\\S+) (\\S+)");
  private static final Pattern REQUEST_SUMMARY =
      Pattern.compile(
          "felt (\\S+) sent=(\\d+) failed=(\\d+) longest=(\\S+)"
              + "(?: first-failure-sent=(\\S+) first-failure=(\\S+))?");
  private static final Pattern LEASE = Pattern.compile("lease-lost (\\S+) (\\S+)");
  private static final Pattern ALERT =
      Pattern.compile("alert (\\S+) (pending|firing) (\\S+) (\\S+)");
  private static final String NO_ALERT = "alert none";

  private final Map<String, Requests> requestSummaries = new HashMap<>();
  private final List<LostLease> leases = new ArrayList<>();
  private final List<Alert> alerts = new ArrayList<>();
  private boolean alertsEvaluated;
  private long from;
  private long to;

  /** Parses one line. Returns false if the line does not describe client impact. */
  boolean read(String line) {
    Matcher match = FAULT.matcher(line);
    if (match.matches()) {
      from = nanos(match.group(1));
      to = nanos(match.group(2));
    } else if (match.usePattern(REQUEST_SUMMARY).matches()) {
      requestSummaries.put(
          match.group(1),
          new Requests(
              Integer.parseInt(match.group(2)),
              Integer.parseInt(match.group(3)),
              nanos(match.group(4)),
              match.group(5) == null
                  ? null
                  : new Failure(nanos(match.group(5)), nanos(match.group(6)))));
    } else if (match.usePattern(LEASE).matches()) {
      leases.add(new LostLease(nanos(match.group(1)), match.group(2)));
    } else if (match.usePattern(ALERT).matches()) {
      alerts.add(new Alert(nanos(match.group(1)), match.group(2), match.group(3), match.group(4)));
      alertsEvaluated = true;
    } else if (line.equals(NO_ALERT)) {
      alertsEvaluated = true;
    } else {
      return false;
    }
    return true;
  }

  /**
   * Returns the parsed impact, or null if there was no request summary. A request summary is a line
   * that starts with the keyword {@code felt}.
   *
   * @throws IllegalArgumentException if some of the required request summaries are missing
   */
  @Nullable ClientImpact impact() {
    return requestSummaries.isEmpty()
        ? null
        : new ClientImpact(
            from,
            to,
            requestSummaries("writes"),
            requestSummaries("writes-in-fault"),
            requestSummaries("reads"),
            leases,
            alertsEvaluated ? alerts : null);
  }

  private Requests requestSummaries(String kind) {
    Requests requests = requestSummaries.get(kind);
    if (requests == null) {
      throw new IllegalArgumentException("the line 'felt " + kind + "' is missing");
    }
    return requests;
  }

  /** Formats the impact as lines of text, with times in seconds since {@code startNanos}. */
  static String text(ClientImpact impact, long startNanos) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "fault %s %s"
            .formatted(
                seconds(impact.faultFromNanos() - startNanos),
                seconds(impact.faultToNanos() - startNanos)));
    lines.add(line("writes", impact.writes(), startNanos));
    lines.add(line("writes-in-fault", impact.writesInFault(), startNanos));
    lines.add(line("reads", impact.reads(), startNanos));
    for (LostLease lost : impact.lostLeases()) {
      lines.add(
          "lease-lost %s %s".formatted(seconds(lost.atNanos() - startNanos), lost.controller()));
    }
    if (impact.alerts() != null) {
      if (impact.alerts().isEmpty()) {
        lines.add(NO_ALERT);
      }
      for (Alert alert : impact.alerts()) {
        lines.add(
            "alert %s %s %s %s"
                .formatted(
                    seconds(alert.atNanos() - startNanos),
                    alert.state(),
                    alert.severity(),
                    alert.name()));
      }
    }
    return String.join("\n", lines) + "\n";
  }

  private static String line(String kind, Requests requests, long startNanos) {
    String line =
        "felt %s sent=%d failed=%d longest=%s"
            .formatted(kind, requests.sent(), requests.failed(), seconds(requests.longestNanos()));
    Failure first = requests.firstFailure();
    return first == null
        ? line
        : line
            + " first-failure-sent=%s first-failure=%s"
                .formatted(
                    seconds(first.sentNanos() - startNanos),
                    seconds(first.failedNanos() - startNanos));
  }
}
