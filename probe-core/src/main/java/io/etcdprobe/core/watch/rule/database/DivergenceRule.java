package io.etcdprobe.core.watch.rule.database;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Divergence;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.rule.Rule;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Reports members that return different revisions ({@link Divergence}). It names a member only if
 * that one differs from a quorum.
 */
public final class DivergenceRule implements Rule {

  @Override
  public List<Suspicion> suspect(Facts facts) {
    ClusterWindow cluster = facts.window();
    List<Suspicion> outliers = new ArrayList<>();
    List<Suspicion> unattributed = List.of();
    for (MemberWindow member : cluster.members()) {
      List<MemberWindow> others = Divergence.byRevision(member, cluster);
      if (others.stream().filter(other -> !other.learner()).count() >= cluster.quorum()) {
        outliers.add(suspicion(member.name(), member, others));
      } else if (!others.isEmpty()) {
        unattributed = List.of(suspicion(Finding.CLUSTER, member, others));
      }
    }
    return outliers.isEmpty() ? unattributed : outliers;
  }

  private static Suspicion suspicion(String named, MemberWindow member, List<MemberWindow> others) {
    return Suspicion.of(named, Cause.DATA_DIVERGED, Severity.CRITICAL)
        .text(
            "%s is at revision %d and %s, so clients read different data depending on the member"
                .formatted(
                    member.name(),
                    revision(member),
                    others.stream()
                        .map(other -> other.name() + " at " + revision(other))
                        .collect(Collectors.joining(", "))))
        .evidence("revision", revision(member), "KV.Range")
        .after(Thresholds.CONFIRM_NANOS);
  }

  private static long revision(MemberWindow member) {
    return Objects.requireNonNullElse(Lookback.last(member.canary().linearizable()), 0L);
  }
}
