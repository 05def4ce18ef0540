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
                .map(state ->
                    silent(
                        local.member().name(),
                        facts.window().displayName(state.path().peer()),
                        state.path())))
        .toList();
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
