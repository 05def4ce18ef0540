package io.etcdprobe.core.check;

import io.etcdprobe.core.common.json.MaybeUnknown;
import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.disk.DiskReport;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.incident.MemberLog;
import io.etcdprobe.core.incident.Verdict;
import io.etcdprobe.core.kernel.KernelLog;
import io.etcdprobe.core.watch.pod.PodReadings;
import io.etcdprobe.core.watch.sidecar.SidecarSummary;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of one run of etcd-probe check.
 *
 * @param tool the program that produced the result
 * @param time when the check ended, in UTC
 * @param status ok, warning, critical, or unknown if the measurements allow no verdict
 * @param headline the affected member and the reason, in a few words
 * @param subject a sentence that describes what was checked
 * @param remark a sentence on why this node's sidecar did not give the result; null if it did, or
 *     if there is none
 * @param items the checklist
 * @param impact the effect on clients, now or if the problem continues; null if there is none
 * @param next the recommended steps; empty if there is nothing to do
 * @param watch the cluster's state, as the watch command prints it; null on a machine without etcd,
 *     or if there is only a summary
 * @param summary what a sidecar on another host tells a client without a login; otherwise null
 * @param disk the disk test, as the disk command prints it. It is present only on a machine without
 *     etcd; otherwise null
 * @param earlier what the counters and the local log say about the time before the check; null if
 *     only the present was checked
 */
public record CheckReport(
    Tool tool,
    Instant time,
    Status status,
    String headline,
    String subject,
    @MaybeUnknown String remark,
    List<Item> items,
    @MaybeUnknown String impact,
    List<Step> next,
    @Nullable WatchReport watch,
    @Nullable SidecarSummary summary,
    @Nullable DiskReport disk,
    @Nullable PastReport earlier) {

  /** Starts the result for a cluster, with its status but no words yet. */
  public static CheckReport of(Tool tool, WatchReport watch, String subject) {
    return new CheckReport(
        tool, watch.time(), watch.status(), "", subject, List.of(), "", List.of(), watch, null);
  }

  /** Starts the result from a sidecar's summary, with its status but no words yet. */
  public static CheckReport of(Tool tool, SidecarSummary summary, String subject) {
    return new CheckReport(
        tool,
        summary.time(),
        summary.status(),
        "",
        subject,
        "",
        List.of(),
        "",
        List.of(),
        null,
        summary,
        null,
        null);
  }

  /** Returns a copy with another remark, which may be empty. */
  public CheckReport withRemark(String sentence) {
    return new CheckReport(
        tool, time, status, headline, subject, sentence, items, impact, next, watch, summary, disk,
        earlier);
  }

  /** Returns the subject and the remark, without a final period. */
  public String scope() {
    return remark.isEmpty() ? subject : subject + ". " + remark;
  }

  /** Returns a copy with other steps. */
  public CheckReport withNext(List<Step> steps) {
    return withLead(headline, impact, steps);
  }

  /** Returns a copy with another headline, impact and steps. */
  public CheckReport withLead(String title, String effect, List<Step> steps) {
    return new CheckReport(
        tool, time, status, title, subject, remark, items, effect, steps, watch, summary, disk,
        earlier);
  }

  /** Returns a copy with more rows. Rows never change the status. */
  public CheckReport withRows(List<Item> rows) {
    return with(status, Stream.concat(items.stream(), rows.stream()).toList(), earlier);
  }

  /** Returns a copy in which a row takes the place of those on its topic. */
  public CheckReport withOnly(Item row) {
    return with(status, items.stream().filter(each -> each.topic != row.topic).toList(), earlier)
        .withRows(List.of(row));
  }

  /** Returns a copy whose findings have what the kernel logged. Their status stays as it is. */
  public CheckReport withReasonsFrom(KernelLog log) {
    WatchReport logged =
        watch == null
            ? null
            : watch.withFindings(
                watch.findings().stream().map(each -> log.addTo(each, time)).toList());
    return new CheckReport(
        tool, time, status, headline, subject, remark, items, impact, next, logged, summary, disk,
        earlier);
  }

  /** What a result is about in the first place. */
  public enum Lead {
    /** What was measured now. A problem of the present always leads. */
    PRESENT,
    /** An incident that has ended, or else what a member has counted. */
    EARLIER,
    /** The first member at risk. */
    RISK
  }

  /** Returns what has set the status, and so gives the headline, the impact and the steps. */
  public Lead lead() {
    if (earlier == null || status == earlier.present()) {
      return Lead.PRESENT;
    }
    return earlier.status() == Status.WARNING || earlier.risks().isEmpty()
        ? Lead.EARLIER
        : Lead.RISK;
  }

  /** Returns a copy whose status includes the incidents and the risks of the past. */
  public CheckReport with(PastReport past) {
    Status risk = past.risks().isEmpty() ? status : Verdict.AT_RISK;
    return with(
        risk.worse(Objects.requireNonNullElse(past.status(), status)), items, past.beside(status));
  }

  /** Returns a copy whose status includes the placement of the pods. */
  public CheckReport with(PodReadings pods) {
    return with(pods.status(status), items, earlier);
  }

  /**
   * Returns a copy whose status includes that the supervisor or the log shows the member as down.
   */
  public CheckReport with(Supervision node, MemberLog log) {
    boolean down = node.knowsExit(log) || log.exit().isPresent();
    return with(down ? Verdict.AT_RISK : status, items, earlier);
  }

  private CheckReport with(Status least, List<Item> rows, @Nullable PastReport past) {
    return new CheckReport(
        tool,
        time,
        status.worse(least),
        headline,
        subject,
        remark,
        rows,
        impact,
        next,
        watch,
        summary,
        disk,
        past);
  }

  /** Copies the lists. */
  public CheckReport {
    items = List.copyOf(items);
    next = List.copyOf(next);
  }

  /** Creates a result that covers only the present. */
  public CheckReport(
      Tool tool,
      Instant time,
      Status status,
      String headline,
      String subject,
      List<Item> items,
      String impact,
      List<Step> next,
      @Nullable WatchReport watch,
      @Nullable DiskReport disk) {
    this(tool, time, status, headline, subject, "", items, impact, next, watch, null, disk, null);
  }

  /**
   * A row of the checklist.
   *
   * @param topic the area that was checked
   * @param status ok, warning, critical, or unknown if a problem is not confirmed; null if the area
   *     could not be measured
   * @param text the measurements or the problems, worst first
   */
  public record Item(Topic topic, @Nullable Status status, String text) {}
}
