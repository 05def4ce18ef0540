package io.etcdprobe.core.watch.rule;

import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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

  private static final Pattern PORT = Pattern.compile(":(\\d+)/?$");
  private static final String DEFAULT_PORT = "2379";

  private Failover() {}

  /**
   * Returns advice on how to move clients away from a hanging member. Returns empty if the member
   * is the leader, or if there is no proof that the cluster works without the member.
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
    // The advice starts with "If", because etcd does not know which endpoints an API server is
    // configured to use.
    String check =
        facts.apiServers().on(member).isPresent()
            ? "If its API server uses only this member (kubeadm), take that server out of the load"
                + " balancer. Otherwise, check on another node"
            : "Check on another node that the cluster can spare this member";
    return Optional.of(
        List.of(
            Advice.canStop(check, member.name()),
            Step.run(
                "If yes, make clients fail over. Run on "
                    + member.name()
                    + " (to undo, change -I to -D)",
                block(member.endpoint()))));
  }

  /** Returns the command that rejects new client connections and resets the open ones. */
  static String block(String endpoint) {
    Matcher matcher = PORT.matcher(endpoint);
    String port = matcher.find() ? matcher.group(1) : DEFAULT_PORT;
    return ("sudo %s -I INPUT -p tcp --dport %s -j REJECT --reject-with tcp-reset"
            + " && sudo ss -K sport = :%s")
        .formatted(endpoint.contains("[") ? "ip6tables" : "iptables", port, port);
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
