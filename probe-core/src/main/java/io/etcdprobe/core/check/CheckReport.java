package io.etcdprobe.core.check;

import io.etcdprobe.core.common.json.MaybeUnknown;
import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.disk.DiskReport;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.finding.WatchStatus;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One run of etcd-probe check.
 *
 * @param tool the program that made the result
 * @param time when the check ended, UTC
 * @param status ok, warning, critical, or unknown if the measurements allow no verdict
 * @param headline the member and the reason, in a few words
 * @param subject what was checked, as a sentence
 * @param items the checklist
 * @param impact what clients feel now, or will feel if the problem lasts; null if there is none
 * @param next what to do, with commands in backticks; null if there is nothing to do
 * @param watch the cluster's state, as watch prints it; null on a machine without etcd
 * @param disk the disk test, as disk prints it; null unless this machine has no etcd
 */
public record CheckReport(
    Tool tool,
    Instant time,
    WatchStatus status,
    String headline,
    String subject,
    List<Item> items,
    @MaybeUnknown String impact,
    @MaybeUnknown String next,
    @Nullable WatchReport watch,
    @Nullable DiskReport disk) {

  /** Copies the list. */
  public CheckReport {
    items = List.copyOf(items);
  }

  /**
   * A row of the checklist.
   *
   * @param topic what was checked
   * @param status ok, warning, critical, or unknown if it was not measured or is not confirmed
   * @param text the measurements or the problems, worst first
   */
  public record Item(Topic topic, WatchStatus status, String text) {}
}
