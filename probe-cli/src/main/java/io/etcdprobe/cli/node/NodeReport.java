package io.etcdprobe.cli.node;

import io.etcdprobe.cli.common.Version;
import io.etcdprobe.core.check.Retrospect;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.incident.evidence.ProcessTotals;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.window.WatchReadings;
import io.etcdprobe.watch.trace.Message;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a sidecar gives a command on its node, all as of one evaluation (decision 0078). It is read
 * without its steps.
 *
 * @param origin the sidecar's build and network namespace
 * @param endpoint the client URL of the sidecar's member
 * @param member the name of that member
 * @param watch the sidecar's latest report
 * @param state whether that report can replace a measurement
 * @param steady whether the cluster has had no delays for 30s, and was polled for this command
 * @param seesFlags whether the sidecar sees its member's process. In a pod, it usually does not
 * @param totals the members' counters
 * @param unsaved the end of the history, which is newer than the files
 * @param readings the readings behind the findings, oldest first; empty if there are no findings
 */
public record NodeReport(
    String origin,
    String endpoint,
    String member,
    WatchReport watch,
    State state,
    boolean steady,
    boolean seesFlags,
    List<ProcessTotals> totals,
    History unsaved,
    List<WatchReadings> readings) {
  /** Names this build and its network namespace, within which a URL identifies a member. */
  public static final String ORIGIN = Version.text() + " " + network();

  private static final Message<NodeReport> FORMAT = new Message<>(NodeReport.class);

  /** Whether a report can replace a command's own measurement. */
  public enum State {
    /** It can. */
    SETTLED,
    /** A few more seconds may change its status or its cause. */
    UNSETTLED,
    /** It has no problem, but the sidecar polls too rarely to judge the delays that it has seen. */
    UNSTEADY,
    /** The sidecar has watched for less time than a command would. */
    STARTING,
    /** The sidecar lacks credentials, CPU time or a source. */
    BLIND
  }

  /** Rejects a response that lacks a part, and copies the lists. */
  public NodeReport {
    Stream.of(origin, endpoint, member, watch, state, unsaved).forEach(Objects::requireNonNull);
    totals = List.copyOf(totals);
    readings = List.copyOf(readings);
  }

  /** Reads a response. Returns empty if it is not in the format of this build. */
  public static Optional<NodeReport> parse(byte[] json) {
    return FORMAT.decode(json);
  }

  /** Returns this report as JSON. */
  public byte[] json() {
    return FORMAT.encode(this);
  }

  /** Returns the members' counters from their metrics, which are given by name. */
  public static List<ProcessTotals> totalsOf(
      WatchReport report, Map<String, MetricsReading> pages) {
    return Retrospect.totals(report, pages);
  }

  /** Returns a report's problems, without those of the setup. They make a sidecar poll often. */
  public static List<Finding> trouble(WatchReport report) {
    return report.trouble();
  }

  /** Returns whether the sidecar's own member has a finding with this cause. */
  public boolean has(Cause cause) {
    return watch.findings().stream()
        .anyMatch(each -> each.member().equals(member) && each.cause() == cause);
  }

  private static String network() {
    try {
      return Files.readSymbolicLink(Path.of("/proc/self/ns/net")).toString();
    } catch (IOException noProc) {
      return "unknown to process " + ProcessHandle.current().pid();
    }
  }
}
