package io.etcdprobe.watch.peer;

import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.watch.history.Roster;
import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.client.access.Credentials;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * How the other sidecars are reached. They are expected to share their views as this one does.
 *
 * @param credentials the credentials for etcd
 * @param secure whether etcd uses TLS, so that the sidecars use mutual TLS
 * @param port the port on which the sidecars share their views
 * @param loopback whether only sidecars at loopback addresses may be asked
 * @param timeout the total timeout of a request
 */
public record Route(
    Credentials credentials, boolean secure, int port, boolean loopback, Duration timeout) {

  /** What is added to the port of a sidecar's pages to get the default port of its views. */
  public static final int PORT_OFFSET = 1000;

  private static final int MAX_ADDRESSES = 3;

  /** Creates a route on which a peer has 2s to respond. */
  public Route(Credentials credentials, boolean secure, int port, boolean loopback) {
    this(credentials, secure, port, loopback, Duration.ofSeconds(2));
  }

  /** Returns whether TLS is needed, but the client certificate or the CA is missing. */
  boolean lacksCertificate() {
    return secure && !credentials.identity().servesSidecars();
  }

  /** Returns whether another member is on another machine. */
  public static boolean hasRemotePeers(Roster roster) {
    return roster.members().stream()
        .filter(each -> !each.neverStarted() && !each.id().equals(roster.memberId()))
        .anyMatch(each -> !remoteHosts(hosts(each)).isEmpty());
  }

  /**
   * Returns where a member's sidecar may listen, the likeliest address first.
   *
   * @param own the hosts of our own member, where we would only find ourselves
   */
  List<ClientUrl> addresses(MemberInfo member, List<String> own) {
    List<String> hosts = hosts(member);
    // A member on another machine may advertise a loopback address too.
    boolean here = remoteHosts(hosts).isEmpty();
    return hosts.stream()
        .filter(host -> !own.contains(host) && isLoopback(host) == here && (here || !loopback))
        .limit(MAX_ADDRESSES)
        .map(host -> new ClientUrl(secure, host, port))
        .toList();
  }

  /** Returns the hosts of a member's peer URLs, and then those of its client URLs. */
  static List<String> hosts(MemberInfo member) {
    return Stream.concat(member.peerUrls().stream(), member.clientUrls().stream())
        .filter(url -> ClientUrl.unusable(url) == null)
        .map(url -> ClientUrl.of(url).host())
        .map(host -> host.equals("localhost") ? "127.0.0.1" : host)
        .distinct()
        .toList();
  }

  /** Returns the hosts at which another machine can be reached. */
  static List<String> remoteHosts(List<String> hosts) {
    return hosts.stream().filter(host -> !isLoopback(host)).toList();
  }

  /** Returns whether a host is localhost or a loopback address. It looks no name up. */
  public static boolean isLoopback(String host) {
    return host.equals("localhost")
        || (new ClientUrl(false, host, 1).numeric()
            && InetAddress.ofLiteral(host).isLoopbackAddress());
  }
}
