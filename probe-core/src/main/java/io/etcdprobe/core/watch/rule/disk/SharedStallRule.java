package io.etcdprobe.core.watch.rule.disk;

import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.stall.WalStall;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.Where.Role;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.SharedStalls;
import io.etcdprobe.core.watch.fact.StallSeverity;
import io.etcdprobe.core.watch.rule.Rule;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Reports members whose WALs stalled at the same time, if that is unlikely to be a coincidence
 * ({@link SharedStalls}). The cause is then not a single member. The members may share a host,
 * storage or a power supply. The cause can also be a compaction, because all members compact at the
 * same time.
 *
 * <p>The finding gets the severity of the worst individual stall. A compaction is maintenance
 * rather than a fault. So its severity is INFO if it did not put the leadership at risk.
 */
public final class SharedStallRule implements Rule {

  /**
   * How far back to look for compaction pauses. It is the time for which a stall is reported, plus
   * the longest polling interval.
   */
  private static final long PAUSES_NANOS = Thresholds.EVENT_WINDOW_NANOS + Lookback.POLL_NANOS;

  @Override
  public List<Suspicion> suspect(Facts facts) {
    ClusterWindow cluster = facts.window();
    SharedStalls shared = facts.sharedStalls();
    if (shared.recent().isEmpty()) {
      return List.of();
    }
    Map<String, List<SharedStalls.Share>> byMember = new LinkedHashMap<>();
    for (SharedStalls.Meeting meeting : shared.recent()) {
      for (SharedStalls.Share share : meeting.shares()) {
        byMember.computeIfAbsent(share.member().name(), name -> new ArrayList<>()).add(share);
      }
    }
    Severity worst = Severity.INFO;
    for (List<SharedStalls.Share> shares : byMember.values()) {
      Severity severity = severity(shares, cluster);
      worst = severity.above(worst) ? severity : worst;
    }
    SharedStalls.Meeting longest =
        shared.recent().stream()
            .max(Comparator.comparingLong(SharedStalls.Meeting::longestNanos))
            .orElseThrow();
    return List.of(suspicion(shared, longest, worst, cluster));
  }

  private static Severity severity(List<SharedStalls.Share> shares, ClusterWindow cluster) {
    MemberWindow member = shares.getFirst().member();
    StallSeverity scale = StallSeverity.of(member, cluster);
    long longest = 0;
    boolean led = cluster.leads(member);
    for (SharedStalls.Share share : shares) {
      WalStall stall = share.stall();
      longest = Math.max(longest, stall.nanos());
      led |=
          scale.risky(stall.nanos() / 1e9)
              && member.ledBetween(stall.afterNanos() - stall.nanos(), stall.atNanos());
    }
    return scale.severity(new StallSeverity.Stalls(longest / 1e9, shares.size(), led));
  }

  private static Suspicion suspicion(
      SharedStalls shared, SharedStalls.Meeting meeting, Severity severity, ClusterWindow cluster) {
    long middle = meeting.fromNanos() / 2 + meeting.toNanos() / 2;
    String when = ValueText.time(cluster.instantAt(middle));
    String names =
        meeting.shares().stream()
            .sorted(Comparator.comparing(share -> share.member().name()))
            .map(share -> share.member().name() + " " + ValueText.nanos(share.stall().nanos()))
            .collect(Collectors.joining(", "));
    boolean all = meeting.shares().size() >= cluster.voters();
    boolean compacting = meeting.shares().stream().allMatch(share -> compacts(share, cluster));
    boolean notice = compacting && severity != Severity.CRITICAL;
    Suspicion suspicion =
        Suspicion.of(Finding.CLUSTER, Cause.SHARED_STALL, notice ? Severity.INFO : severity)
            .text(
                (all
                        ? "all members"
                        : meeting.shares().size() + " of " + cluster.voters() + " members")
                    + " stalled at about "
                    + when
                    + " ("
                    + names
                    + ")"
                    + (shared.all() > 1 ? " and " + times(shared.all() - 1) + " before" : "")
                    + (compacting
                        ? ", during a compaction"
                        : ", so they may share a host or storage"))
            .evidence("members_stalled", meeting.shares().size(), EtcdMetric.WAL_FSYNC)
            .evidence(
                Measure.LONGEST_FSYNC_SECONDS, meeting.longestNanos() / 1e9, EtcdMetric.WAL_FSYNC)
            .evidence("shared_stalls", shared.all(), EtcdMetric.WAL_FSYNC)
            .evidence("expected_by_chance", shared.byChance(), EtcdMetric.WAL_FSYNC);
    return compacting
        ? suspicion.advice(
            Step.run(
                    "Compact more often (kube-apiserver --etcd-compaction-interval), and measure"
                        + " the disk at a quiet time",
                    "sudo etcd-probe disk --no-burst")
                .on(Role.EACH_MEMBER))
        : suspicion;
  }

  /**
   * Returns whether the member was compacting during a stall. A running compaction adds an event to
   * etcd's pause histogram after each batch of keys.
   */
  private static boolean compacts(SharedStalls.Share share, ClusterWindow cluster) {
    WalStall stall = share.stall();
    return Lookback.steps(
            share.member(), EtcdMetric.COMPACTION_PAUSE, cluster.nowNanos(), PAUSES_NANOS)
        .stream()
        .filter(step -> step.fromNanos() - stall.atNanos() <= 0)
        .filter(step -> stall.afterNanos() - step.toNanos() <= 0)
        .anyMatch(step -> step.events().count() > 0);
  }

  private static String times(int times) {
    return times == 1 ? "once" : times + " times";
  }
}
