package io.etcdprobe.core.watch.rule;

import io.etcdprobe.core.common.installation.ClientPort;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Builds advice on how to move clients away from a hanging member.
 *
 * <p>A gRPC client keeps using a member while its connection is open. Killing the member may not
 * close the connection. After SIGKILL, the sockets stay open while a thread waits for the disk.
 * SIGTERM works only if the process can still run. So the advice is to block the client port and
 * reset the connections. {@code docs/runbook.md} has the measurements.
 */
public final class Failover {

  private Failover() {}

  /**
   * Returns advice on how to move clients away from a hanging member. It is the last resort, so
   * callers put it after their other steps. Returns empty if the member is the leader, or if there
   * is no proof that the cluster works without the member.
   *
   * @param fromNanos the monotonic time from which the member was seen hanging
   * @param toNanos the monotonic time until which the member was seen hanging
   */
  public static Optional<List<Step>> advice(
      MemberWindow member, Facts facts, long fromNanos, long toNanos) {
    ClusterWindow cluster = facts.window();
    if (cluster.leads(member)
        || !facts.hasQuorumWithout(member)
        || facts.apiServers().onlyOn(member)
        || !othersServed(member, cluster, fromNanos, toNanos)) {
      return Optional.empty();
    }
    // The advice has a condition, because etcd does not know which endpoints an API server is
    // configured to use.
    // The key of its own API server expires during a hang, so the other nodes show the layout.
    boolean stacked =
        facts.apiServers().all().stream().anyMatch(server -> server.memberId() != null);
    String text =
        stacked && !facts.apiServers().bypassed().contains(member.id())
            ? "If it still hangs and its API server uses only this member (kubeadm), take that"
                + " server out of the load balancer. Otherwise, make its clients fail over"
            : "If it still hangs, make its clients fail over";
    return Optional.of(List.of(ClientPort.block(text, member.name(), member.endpoint())));
  }

  /** Returns whether a request through another member started and succeeded within the period. */
  private static boolean othersServed(
      MemberWindow member, ClusterWindow cluster, long fromNanos, long toNanos) {
    return cluster.members().stream()
        .filter(other -> !other.is(member))
        .flatMap(other ->
            Stream.concat(other.canary().puts().stream(), other.canary().linearizable().stream()))
        .anyMatch(request ->
            request.ok()
                && request.startNanos() - fromNanos >= 0
                && toNanos - request.endNanos() >= 0);
  }
}
