package io.etcdprobe.lab.score;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * One report of a watchdog, which is the monitoring command under test (by default {@code
 * etcd-probe watch}).
 *
 * @param status the reported status of the whole cluster, which is ok, warning, critical or unknown
 */
public record WatchdogReport(String status, List<Finding> findings) {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Set<String> STATUSES = Set.of("ok", "warning", "critical", "unknown");

  /**
   * One finding in a report of the monitoring command under test.
   *
   * @param member a member's name, or {@code cluster}
   * @param cause the cause as the command reported it. A value that is not a {@link Cause} always
   *     counts as incorrect.
   */
  public record Finding(String member, String cause, Severity severity) {}

  public WatchdogReport {
    findings = List.copyOf(findings);
  }

  /** Extracts the fields that are needed for scoring from a full report. */
  public static WatchdogReport of(WatchReport report) {
    return new WatchdogReport(
        report.status().key(),
        report.findings().stream()
            .map(found -> new Finding(found.member(), found.cause().key(), found.severity()))
            .toList());
  }

  /**
   * Parses one JSON line that the monitoring command under test has printed. Ignores fields that
   * are not needed for scoring.
   *
   * @throws IllegalArgumentException if the line is not a valid report. The message gives the
   *     reason.
   */
  public static WatchdogReport parse(String line) {
    JsonNode json;
    try {
      json = JSON.readTree(line);
    } catch (JacksonException malformed) {
      throw new IllegalArgumentException(malformed.getOriginalMessage(), malformed);
    }
    String status = text(json, "status");
    if (!STATUSES.contains(status)) {
      throw new IllegalArgumentException("no status: " + status);
    }
    JsonNode list = json.path("findings");
    if (!list.isArray()) {
      throw new IllegalArgumentException("findings is not an array");
    }
    List<Finding> findings = new ArrayList<>();
    for (JsonNode found : list) {
      findings.add(
          new Finding(
              text(found, "member"), text(found, "cause"), severity(text(found, "severity"))));
    }
    return new WatchdogReport(status, findings);
  }

  private static String text(JsonNode node, String name) {
    JsonNode field = node.path(name);
    if (!field.isTextual() || field.asText().isEmpty()) {
      throw new IllegalArgumentException(name + " is not a text");
    }
    return field.asText();
  }

  private static Severity severity(String name) {
    for (Severity severity : Severity.values()) {
      if (severity.key().equals(name)) {
        return severity;
      }
    }
    throw new IllegalArgumentException("no severity: " + name);
  }
}
