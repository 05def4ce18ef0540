package io.etcdprobe.watch.peer;

import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.client.access.Credentials;
import java.net.InetAddress;
import java.util.List;
import java.util.stream.Stream;

/**
 * How the other sidecars are reached. They are expected to listen as this one does.
 *
 * @param credentials the credentials for etcd
 * @param signed whether etcd uses TLS, so that views must be signed
 * @param secure whether the listeners use TLS
 * @param port the listeners' port
 * @param loopback whether this sidecar listens only on a loopback address
 */
public record Route(
    Credentials credentials, boolean signed, boolean secure, int port, boolean loopback) {

  private static final int MAX_ADDRESSES = 3;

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

  private static boolean isLoopback(String host) {
    return new ClientUrl(false, host, 1).numeric()
        && InetAddress.ofLiteral(host).isLoopbackAddress();
  }
}
