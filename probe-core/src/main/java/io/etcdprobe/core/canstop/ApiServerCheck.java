package io.etcdprobe.core.canstop;

import io.etcdprobe.core.availability.ClusterAvailability;
import io.etcdprobe.core.availability.ClusterAvailability.KubernetesState;
import io.etcdprobe.core.availability.MemberAvailability;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.member.ApiServer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Checks that Kubernetes keeps a working API server. When a member stops, the API server on the
 * same node is assumed to fail. The reason is that kubeadm configures an API server with only the
 * endpoint of the local member.
 */
final class ApiServerCheck {

  /**
   * How long an API server needs to reconnect to its member. The value was measured: after a member
   * returned from a 30s outage, requests still waited this long. An API server has one gRPC
   * connection per resource, and each connection reconnects with its own backoff.
   */
  private static final Duration RECONNECT = Duration.ofSeconds(16);

  /**
   * The longest gRPC reconnect backoff. The backoff grows with the outage, up to 120s plus 20%
   * (gRPC: doc/connection-backoff.md).
   */
  private static final Duration LONGEST_BACKOFF = Duration.ofSeconds(144);

  /**
   * The number of key writes after which an API server counts as reconnected. An API server writes
   * its key in etcd every 10s. So at the third write, it has been back for longer than {@link
   * #RECONNECT}.
   */
  private static final int SETTLED_WRITES = 3;

  private ApiServerCheck() {}

  /**
   * Returns the reasons against stopping the member.
   *
   * @param notBefore the earliest time of acceptable data. The check ignores data that was
   *     requested from etcd before this time. Pass {@link Instant#MIN} to accept data of any age
   */
  static List<StopReason> check(
      Instant now,
      ClusterAvailability cluster,
      MemberAvailability member,
      StopPurpose purpose,
      Instant notBefore) {
    KubernetesState kubernetes = cluster.kubernetes();
    // Skip this check during an alarm. No API server can renew its key in etcd then, and stopping
    // the member may fix the alarm. Also skip it for a single-member cluster, because the quorum
    // check already reports the downtime.
    if (kubernetes == null || !cluster.alarms().isEmpty() || cluster.members().size() == 1) {
      return List.of();
    }
    if (before(kubernetes.time(), notBefore)) {
      String error = kubernetes.error();
      return List.of(
          StopReason.unknown(
              error == null
                  ? "the keys of Kubernetes API servers have not been read yet"
                  : "the keys of Kubernetes API servers could not be read: " + error));
    }
    List<ApiServer> servers = kubernetes.apiServers();
    if (servers.stream().allMatch(server -> server.memberId() == null)) {
      return List.of();
    }
    ApiServer own = on(member, servers);
    boolean losesOne = own != null && own.alive();
    List<StopReason> reasons = new ArrayList<>();
    // The only API server can never be spared, and the user has accepted its pause in the plan.
    if (losesOne && !(purpose.rolling() && servers.size() == 1)) {
      remaining(member, servers, notBefore).ifPresent(reasons::add);
    }
    for (MemberAvailability other : cluster.members()) {
      if (member.serves() && other.serves() && !other.equals(member)) {
        reconnecting(now, other, kubernetes, losesOne).ifPresent(reasons::add);
      }
    }
    return reasons;
  }

  /** Returns a note if the member's node has a live API server. */
  static Optional<StopReason> note(ClusterAvailability cluster, MemberAvailability member) {
    return Optional.ofNullable(cluster.kubernetes())
        .map(kubernetes -> on(member, kubernetes.apiServers()))
        .filter(ApiServer::alive)
        .map(_ ->
            StopReason.note(
                "with kubeadm, the API server on its node uses only this member, so it stops"
                    + " serving too"));
  }

  /**
   * Returns a reason against the stop if no other API server is proven to be alive. An API server
   * proves this by renewing its key in etcd. The key alone is no proof, because it remains for a
   * while after the API server dies.
   */
  private static Optional<StopReason> remaining(
      MemberAvailability member, List<ApiServer> servers, Instant notBefore) {
    List<ApiServer> others =
        servers.stream().filter(server -> server.alive() && !isOn(member, server)).toList();
    if (others.isEmpty()) {
      return Optional.of(
          StopReason.no(
              "its node runs the only live Kubernetes API server",
              Step.of("Start another API server first, or plan downtime.")));
    }
    if (others.stream().allMatch(server -> before(server.renewed(), notBefore))) {
      String names = others.stream().map(ApiServer::displayName).collect(Collectors.joining(", "));
      return Optional.of(
          StopReason.unknown(
              ("its node runs a Kubernetes API server, and no other one (%s) has renewed its lease"
                      + " since this check started")
                  .formatted(names)));
    }
    return Optional.empty();
  }

  /**
   * Returns a reason against the stop if the API server on the node of {@code other} may still be
   * reconnecting. After a long outage, the API server's key in etcd has expired. In that case, the
   * time allowed for reconnecting starts when the key reappears.
   *
   * @param losesOne whether the stop also takes down an API server
   */
  private static Optional<StopReason> reconnecting(
      Instant now, MemberAvailability other, KubernetesState kubernetes, boolean losesOne) {
    Instant started = kubernetes.started().get(String.valueOf(other.id()));
    boolean restarted = started != null && now.isBefore(started.plus(LONGEST_BACKOFF));
    ApiServer server = on(other, kubernetes.apiServers());
    Step advice = Step.of("Run this command again with --wait 3m.");
    if (server == null) {
      // The node may still have an API server. Its key in etcd may have expired before etcd-probe
      // started to watch the keys.
      return restarted && losesOne
          ? Optional.of(
              StopReason.unknown(
                  other.name() + " has just restarted, and no API server is back on its node",
                  advice))
          : Optional.empty();
    }
    boolean waits =
        started == null
            ? server.alive() && server.writes() < SETTLED_WRITES
            : now.isBefore(started.plus(RECONNECT))
                || (restarted && server.writes() < SETTLED_WRITES);
    return waits
        ? Optional.of(
            StopReason.no(
                "the API server on %s may still be reconnecting after a restart"
                    .formatted(other.name()),
                advice))
        : Optional.empty();
  }

  private static boolean before(@Nullable Instant time, Instant notBefore) {
    return Objects.requireNonNullElse(time, Instant.MIN).isBefore(notBefore);
  }

  /**
   * Returns the API server on the member's node, or null if there is none. A node can have several
   * entries if its API server moved to another address. In that case, a live API server is
   * preferred.
   */
  private static @Nullable ApiServer on(MemberAvailability member, List<ApiServer> servers) {
    return servers.stream()
        .filter(server -> isOn(member, server))
        .max(Comparator.comparing(ApiServer::alive))
        .orElse(null);
  }

  private static boolean isOn(MemberAvailability member, ApiServer server) {
    return server.memberId() != null && server.memberId().equals(member.id());
  }
}
