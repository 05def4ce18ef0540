package io.etcdprobe.cli.check;

import io.etcdprobe.core.check.CheckReport;
import io.etcdprobe.core.check.PastJudge;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.explain.LookbackPeriod;
import io.etcdprobe.core.explain.MemberLog;
import io.etcdprobe.core.explain.evidence.ProcessTotals;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.export.text.check.PastText;
import io.etcdprobe.watch.discovery.EtcdFinder;
import io.etcdprobe.watch.discovery.LocalEtcd;
import io.etcdprobe.watch.discovery.LogSource;
import io.etcdprobe.watch.engine.ClusterProbe;
import io.etcdprobe.watch.explain.local.LocalLog;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Collects what the members' counters and the local log say about the time before a check. */
final class PastCheck {

  private static final Duration LOG_LIMIT = Duration.ofSeconds(3);

  private PastCheck() {}

  /**
   * Adds the earlier problems to a result.
   *
   * @param local the member on this machine, or null
   * @param scrubbed whether to remove keys and credentials from the log first
   */
  static CheckReport lookBack(
      CheckReport present, ClusterProbe probe, @Nullable LocalEtcd local, LookbackPeriod period, boolean scrubbed)
      throws InterruptedException {
    WatchReport all = probe.latest();
    Map<String, MetricsReading> metrics = probe.firstMetrics();
    List<ProcessTotals> totals = new ArrayList<>();
    Map<String, String> names = new HashMap<>();
    String localId = "";
    for (MemberReport member : all.members()) {
      MetricsReading page = metrics.get(member.name());
      if (page != null) {
        // The member's own clock, because its start time comes from that clock too.
        Long seconds = page.serverSeconds();
        totals.add(
            ProcessTotals.of(
                member.name(),
                page,
                member.timing() == null ? ElectionTiming.DEFAULT : member.timing().timing(),
                seconds == null ? all.time() : Instant.ofEpochSecond(seconds)));
      }
      if (!member.id().isEmpty()) {
        names.put(member.id(), member.name());
      }
      localId = member.name().equals(probe.watch().localMember()) ? member.id() : localId;
    }

    LogSource source = local == null || !local.running() ? null : EtcdFinder.SYSTEM.log(local);
    MemberLog log =
        local == null || source == null
            ? null
            : new LocalLog(source, localId, names, local.timing(), scrubbed)
                .read(ZoneId.systemDefault(), LOG_LIMIT);
    return new PastText(present)
        .with(new PastJudge(present.time(), period).judge(totals, all.known(), log), log);
  }

  /** Reads the log of a member that is down. */
  static MemberLog log(LogSource source, boolean scrubbed) throws InterruptedException {
    return new LocalLog(source, "", Map.of(), null, scrubbed)
        .readLastProcess(ZoneId.systemDefault(), LOG_LIMIT);
  }
}
