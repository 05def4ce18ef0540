package io.etcdprobe.watch.peer;

import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.watch.client.access.ClientUrl;
import java.time.Instant;
import java.util.List;

/**
 * Why a sidecar shares with none of the others.
 *
 * @param why the words that follow "works alone, because"
 * @param fix what to do about it
 */
record Alone(String why, String fix) {

  static final Alone WITHOUT_CERTIFICATE =
      new Alone(
          "it has no client certificate from etcd's CA",
          "Set cacert, cert and key, and restart the sidecar.");

  /**
   * Returns the reason of a sidecar that listens on loopback, beside an etcd without TLS.
   *
   * @param hosts the hosts of our own member
   */
  static Alone onLoopback(List<String> hosts, int port) {
    // A host name may resolve to a loopback address on its own node.
    String address =
        Route.remoteHosts(hosts).stream()
            .map(host -> new ClientUrl(false, host, port))
            .filter(ClientUrl::numeric)
            .map(ClientUrl::authority)
            .findFirst()
            .orElse("NODE_ADDRESS:" + port);
    return new Alone(
        "it listens only on loopback (set share to %s)".formatted(address),
        "Set share to %s, and restart the sidecar. The package's settings are in"
                .formatted(Step.name(address))
            + " /etc/etcd-probe/probe.yaml.");
  }

  static Alone unanswered(int port) {
    return new Alone(
        "no other listens on port %d (those before 0.2.0 don't)".formatted(port),
        "Start or upgrade the sidecars on the other members' nodes.");
  }

  Finding note(Instant since) {
    return new Finding(
        Finding.CLUSTER,
        Cause.VIEW_MISSING,
        Severity.INFO,
        since,
        "this node's sidecar works alone, because " + why,
        List.of(),
        List.of(Step.of(fix)));
  }
}
