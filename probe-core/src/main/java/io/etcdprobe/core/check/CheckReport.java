package io.etcdprobe.core.check;

import io.etcdprobe.core.common.json.MaybeUnknown;
import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.disk.DiskReport;
import io.etcdprobe.core.finding.WatchReport;
import java.time.Instant;
import java.util.List;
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
 * @param items the checklist
 * @param impact the effect on clients, now or if the problem continues; null if there is none
 * @param next the recommended steps; empty if there is nothing to do
 * @param watch the cluster's state, as the watch command prints it; null on a machine without etcd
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
    List<Item> items,
    @MaybeUnknown String impact,
    List<Step> next,
    @Nullable WatchReport watch,
    @Nullable DiskReport disk,
    @Nullable PastReport earlier) {

  /** Returns a copy with other steps. */
  public CheckReport withNext(List<Step> steps) {
    return new CheckReport(
        tool, time, status, headline, subject, items, impact, steps, watch, disk, earlier);
  }

  /** Raises the status to that of the worst row. */
  public CheckReport {
    status =
        items.stream()
            .flatMap(item -> Stream.ofNullable(item.status()))
            .reduce(status, Status::worse);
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
    this(tool, time, status, headline, subject, items, impact, next, watch, disk, null);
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
