package io.etcdprobe.core.watch.rule.process;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Remedies;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.core.watch.sidecar.TableReading;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the kernel's tables that are not just filling up, but refuse entries. */
record FullTables(MemberWindow member, ClusterWindow cluster) {

  /** Entries come and go all the time, so a full table is rarely exactly at its limit. */
  private static final double FULL = 0.98;

  Stream<Suspicion> find() {
    HostReading latest = Lookback.fresh(member.local().host(), cluster.nowNanos());
    if (latest == null) {
      return Stream.empty();
    }
    return latest.tables().stream()
        .filter(table -> !table.roomy())
        .flatMap(table -> judge(table).stream());
  }

  private static boolean full(TableReading table) {
    return table.used() >= FULL * table.limit();
  }

  /** conntrack evicts what it can first, and also counts other drops. So both signs are needed. */
  private Optional<Suspicion> judge(TableReading table) {
    List<TableReading> recent =
        Lookback.within(member.local().host(), cluster.nowNanos(), Thresholds.EVENT_WINDOW_NANOS)
            .stream()
            .flatMap(each -> Stream.ofNullable(each.answer()))
            .flatMap(each -> each.tables().stream())
            .filter(each -> each.kind() == table.kind() && each.limit() == table.limit())
            .toList();
    LongSummaryStatistics counted =
        recent.stream()
            .flatMap(each -> Stream.ofNullable(each.refusals()))
            .mapToLong(Long::longValue)
            .summaryStatistics();
    long refused = counted.getCount() == 0 ? 0 : counted.getMax() - counted.getMin();
    boolean refuses =
        table.refusals() == null
            ? full(table) && !table.kind().overcounts()
            : refused > 0 && recent.stream().anyMatch(FullTables::full);
    if (!refuses) {
      return Optional.empty();
    }
    Suspicion found =
        Suspicion.of(member, Cause.KERNEL_TABLE, full(table) ? Severity.CRITICAL : Severity.WARNING)
            .text(
                "%s %s full (%d of %d in use), so %s"
                    .formatted(
                        table.kind().text(),
                        full(table) ? "is" : "was just",
                        table.used(),
                        table.limit(),
                        table.kind().effect()))
            .evidence("table_used", table.used(), table.kind().setting())
            .evidence("table_limit", table.limit(), table.kind().setting())
            .evidence(Measure.TABLE_FULL, 1, table.kind().setting())
            .advice(Remedies.on(member.name(), table.steps()));
    if (table.kind() == TableReading.Kind.CONNTRACK) {
      found = found.evidence(Measure.CONNTRACK_FULL, 1, table.kind().setting());
    }
    if (refused > 0) {
      found = found.evidence("table_refusals", refused, "/proc/net/stat");
    }
    // Only a measured one explains other problems, and it must not hide that etcd has exited.
    return Optional.of(
        table.kind().dropsPackets() && full(table) && cluster.membership().node().stopped() == null
            ? found.asMeasured()
            : found);
  }
}
