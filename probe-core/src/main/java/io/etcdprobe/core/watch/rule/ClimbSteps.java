package io.etcdprobe.core.watch.rule;

import io.etcdprobe.core.common.text.Argument.Trusted;
import io.etcdprobe.core.common.text.HostCommand;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.WordList;
import io.etcdprobe.core.member.Climb;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the fix for each step at which a connection can fail. Names and addresses come from the
 * member list, so they appear only in texts, and never in a command (decision 0079).
 */
public final class ClimbSteps {

  private ClimbSteps() {}

  /** Returns the fix for a failed connection to a member, or no step if it did not fail. */
  public static List<Step> fix(Climb climb, String member, ClusterWindow cluster) {
    if (climb.error() == null) {
      return List.of();
    }
    String name = Step.name(member);
    String host = Step.name(climb.host());
    String port = Step.name(climb.port());
    String here = here(cluster);
    // With an address to send from, only the port can be missing.
    if (climb.result().equals(ReadError.NO_LOCAL_PORT) && !climb.from().isEmpty()) {
      return List.of(
          Step.of("Restart the program that has used up the local ports of %s.".formatted(here)));
    }
    return switch (climb.rung()) {
      case NAME -> lookUp(List.of(climb), cluster);
      case ROUTE ->
          climb.detour() != null || climb.discarded()
              ? wrongRoute(climb, cluster)
              : List.of(Step.of("Restore the route from %s to %s.".formatted(here, host)));
      case NEIGHBOR ->
          List.of(
              Step.of(
                  "Start the node of %s. If it runs, reconnect it, or give it the address %s again."
                      .formatted(name, Step.name(climb.address()))));
      case TCP ->
          climb.failedWith(ReadError.Kind.REFUSED)
              ? List.of(
                  Step.of(
                      "Make etcd on %s listen at %s, or remove the firewall rule that rejects it."
                          .formatted(name, Step.name(climb.authority()))))
              : List.of(allow(port, name, climb.from().isEmpty() ? here : Step.name(climb.from())));
      case TLS ->
          List.of(
              Step.of(
                  "Give %s the same scheme for port %s in its flags and in the member list."
                      .formatted(name, port)));
      case CERTIFICATE ->
          List.of(
              Step.of(
                  "Issue a peer certificate for %s that includes %s. etcd loads it without a restart."
                      .formatted(name, host)));
      case MEMBER ->
          List.of(
              Step.of(
                  "Stop the other server at %s, or give its host another address."
                      .formatted(Step.name(climb.authority()))));
      case SERVING -> List.of(Step.check("See what etcd is waiting for", member));
    };
  }

  /**
   * Returns the fix for a route that discards the packets or leads to the wrong interface, or no
   * step without one.
   */
  public static List<Step> wrongRoute(Climb climb, ClusterWindow cluster) {
    Climb.Detour detour = climb.detour();
    if (detour == null) {
      return climb.discarded()
          ? List.of(
              Step.run(
                      "A blackhole route discards peer traffic. Unless that is intended, remove it"
                          + " with \"ip route del\". To list such routes",
                      HostCommand.BLACKHOLE_ROUTES)
                  .on(cluster.localMember().map(MemberWindow::name).orElse(null)))
          : List.of();
    }
    String device = Step.name(detour.device());
    return List.of(
        Step.run(
                ("A route sends peer traffic to %s, but the peer address of %s is on %s. Unless"
                        + " that is intended, remove the route")
                    .formatted(device, here(cluster), Step.name(detour.usual())),
                HostCommand.REMOVE_ROUTE)
            .fill(
                Map.of(
                    "SUBNET", new Trusted(detour.route()),
                    "INTERFACE", new Trusted(detour.device())))
            .on(cluster.localMember().map(MemberWindow::name).orElse(null)),
        Step.of(
            "Then give the container network or VPN on %s another subnet, or the route comes back."
                .formatted(device)));
  }

  /** Returns the step that opens a member's port. The arguments must be safe for a step's text. */
  public static Step allow(String port, String member, String source) {
    return Step.of(
        "Allow TCP port %s of %s from %s in the firewalls and security groups."
            .formatted(port, member, source));
  }

  /** Returns the fix for names that do not resolve on this machine. */
  public static List<Step> lookUp(List<Climb> failed, ClusterWindow cluster) {
    String entries =
        failed.stream()
            .map(each -> Step.name(address(each, cluster)) + " " + Step.name(each.host()))
            .collect(Collectors.joining(", "));
    return List.of(
        Step.of(
            failed.stream().anyMatch(Climb::lookupHangs)
                ? "Fix the DNS server in /etc/resolv.conf on %s, which does not respond."
                    .formatted(here(cluster))
                : "Restore the DNS records for %s."
                    .formatted(
                        WordList.of(failed.stream().map(each -> Step.name(each.host())).toList()))),
        Step.of("Until then, add to /etc/hosts on %s: %s.".formatted(here(cluster), entries)));
  }

  /** Returns a name's last address, or else the one in its member's client URL. */
  private static String address(Climb climb, ClusterWindow cluster) {
    Stream<String> clientHosts =
        cluster.membership().listed().stream()
            .filter(each -> each.peerUrls().contains(climb.url()))
            .map(MemberInfo::clientUrls)
            .flatMap(List::stream)
            .map(url -> Climb.of(url, null))
            .filter(Climb::numeric)
            .map(Climb::host)
            .map(host -> host.replaceAll("[\\[\\]]", ""))
            .filter(host -> !host.matches("127\\..*|0\\.0\\.0\\.0|::1?"));
    return climb.address().isEmpty() ? clientHosts.findFirst().orElse("ADDRESS") : climb.address();
  }

  /** Returns the step that ends TCP's wait on a member's peer connections. */
  public static Step reconnect(String when, String member, Climb peerPort) {
    String text = when + ", close its peer connections so that etcd reconnects";
    return peerPort.port().equals("2380")
        ? Step.run(text, HostCommand.CLOSE_PEER_CONNECTIONS).on(member)
        : Step.of(text + " (ss -K on " + Step.name(member) + ").");
  }

  private static String here(ClusterWindow cluster) {
    return cluster
        .localMember()
        .map(each -> Step.name(each.name()))
        .orElse("the machine that runs etcd-probe");
  }
}
