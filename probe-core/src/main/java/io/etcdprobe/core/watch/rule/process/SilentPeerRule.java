package io.etcdprobe.core.watch.rule.process;

import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.PathState;
import io.etcdprobe.core.watch.fact.PeerPath;
import io.etcdprobe.core.watch.rule.Rule;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import java.util.List;

/** Reports a peer whose etcd sends nothing while its host acknowledges every packet. */
public final class SilentPeerRule implements Rule {
  private static final String SOCKETS = "NETLINK_SOCK_DIAG";

  @Override
  public List<Suspicion> suspect(Facts facts) {
    return facts.members().stream()
        .flatMap(local ->
            local.paths().stream()
                .filter(state -> state.fault() == PathState.Fault.MUTE)
                .filter(state -> !serves(state.path().peer(), facts.window()))
                .map(state ->
                    silent(
                        local.member().name(),
                        facts.window().displayName(state.path().peer()),
                        state.path())))
        .toList();
  }

  /** If a peer serves reads, its process runs, and its data is lost on the way. */
  private static boolean serves(String peer, ClusterWindow cluster) {
    return cluster.members().stream()
        .filter(each -> each.id().equals(peer))
        .anyMatch(each -> Lookback.reachedQuorum(each.canary().linearizable(), cluster.nowNanos()));
  }

  private static Suspicion silent(String from, String to, PeerPath path) {
    return Suspicion.of(to, Cause.UNRESPONSIVE, Severity.WARNING)
        .asMeasured()
        .text(
            "etcd on %s has sent nothing to %s for %s while its host still responds"
                .formatted(to, from, ValueText.nanos(path.silentNanos())))
        .evidence(Measure.PEER_SILENT_SECONDS, path.silentNanos() / 1e9, SOCKETS)
        .evidence("peer_unacknowledged_seconds", path.unacknowledgedNanos() / 1e9, SOCKETS)
        .after(Thresholds.CONFIRM_NANOS);
  }
}
