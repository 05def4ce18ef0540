package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.finding.InterfaceReading;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.watch.sidecar.PeerConnection;
import io.etcdprobe.core.watch.sidecar.PeerReading;
import io.etcdprobe.core.watch.sidecar.TcpConnection;
import io.etcdprobe.core.watch.sidecar.TcpConnection.State;
import io.etcdprobe.fsync.host.Bonds;
import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.client.access.HostResolver;
import io.etcdprobe.watch.client.access.NameService;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the peer that each TCP connection of the local member belongs to. It uses the peer URLs in
 * the member list.
 *
 * <p>An address is ignored if several members share it, even if one of them is the local member. A
 * connection is also ignored if it comes from an address that no peer URL contains, as with
 * multihoming or NAT.
 */
final class PeerAddresses {

  /**
   * The maximum number of different peer ports. The kernel's socket filter would accept 64, but
   * more than 32 are not useful. A cluster with so many ports runs on one machine, and there it is
   * unclear which member a connection belongs to.
   */
  private static final int MAX_PORTS = 32;

  private static final long LOOKUP_TIMEOUT_NANOS = 2_000_000_000L;

  /** How many client connections to one peer are kept. An API server has about a hundred. */
  private static final int CLIENTS = 8;

  private record HostPort(String address, int port) {}

  private final Set<Integer> own = new TreeSet<>();
  private final Set<Integer> ports = new TreeSet<>();
  private final Map<HostPort, String> byHostPort = new HashMap<>();
  private final Map<String, String> byAddress = new HashMap<>();
  private final Map<HostPort, String> byClientPort = new HashMap<>();
  private int device;

  /**
   * Whether the watched member has a peer address on this machine. The next field tells whether any
   * other member has a peer address on this machine.
   */
  private boolean ownIsLocal;

  private boolean otherIsLocal;

  private PeerAddresses() {}

  /**
   * Resolves the members' peer URLs, which may take up to 2s per URL.
   *
   * @param members the members of the cluster
   * @param self the ID of the member on this machine
   * @param local tests whether an address belongs to this machine
   */
  static PeerAddresses of(
      List<MemberInfo> members, String self, NameService names, Predicate<String> local)
      throws InterruptedException {
    PeerAddresses found = new PeerAddresses();
    Map<String, Set<String>> users = new HashMap<>();
    for (MemberInfo member : members) {
      for (HostPort place : hostPorts(member.peerUrls(), names)) {
        users.computeIfAbsent(place.address, absent -> new TreeSet<>()).add(member.id());
        if (member.id().equals(self)) {
          found.own.add(place.port);
          found.device = found.device == 0 ? interfaceOf(place.address) : found.device;
          found.ownIsLocal |= local.test(place.address);
        } else {
          found.byHostPort.put(place, member.id());
          found.otherIsLocal |= local.test(place.address);
        }
        found.ports.add(place.port);
      }
    }
    found
        .byHostPort
        .keySet()
        .removeIf(place -> users.getOrDefault(place.address, Set.of()).size() > 1);
    found.byHostPort.forEach((place, id) -> found.byAddress.put(place.address, id));
    for (MemberInfo member : members) {
      if (found.byAddress.containsValue(member.id())) {
        hostPorts(member.clientUrls(), names).stream()
            .filter(place -> member.id().equals(found.byAddress.get(place.address)))
            .forEach(place -> found.byClientPort.put(place, member.id()));
      }
    }
    return found;
  }

  private static List<HostPort> hostPorts(List<String> urls, NameService names)
      throws InterruptedException {
    List<HostPort> hostPorts = new ArrayList<>();
    for (String text : urls) {
      try {
        ClientUrl url = ClientUrl.of(text);
        for (InetSocketAddress address :
            new HostResolver(url, names).addresses(LOOKUP_TIMEOUT_NANOS)) {
          hostPorts.add(new HostPort(plain(address.getAddress()), url.port()));
        }
      } catch (IllegalArgumentException | UnknownHostException | TimeoutException unknown) {
        // Skip this URL, because the member's other URLs may still resolve.
      }
    }
    return hostPorts;
  }

  /** Returns the address as text, without an IPv6 zone. */
  private static String plain(InetAddress address) {
    return address.getHostAddress().replaceFirst("%.*", "");
  }

  /** Returns whether the address belongs to this machine. */
  static boolean local(String address) {
    try {
      return NetworkInterface.getByInetAddress(InetAddress.ofLiteral(address)) != null;
    } catch (SocketException unknown) {
      return false;
    }
  }

  private static int interfaceOf(String address) {
    try {
      NetworkInterface found = NetworkInterface.getByInetAddress(InetAddress.ofLiteral(address));
      return found == null || found.isLoopback() ? 0 : found.getIndex();
    } catch (SocketException unknown) {
      return 0;
    }
  }

  /** Returns the index of the interface with the member's peer address, or 0 if it is unknown. */
  int device() {
    return device;
  }

  /** Returns the client ports that the peers have on their peer addresses. */
  List<InetSocketAddress> clientPorts() {
    return byClientPort.keySet().stream()
        .limit(MAX_PORTS)
        .map(place -> new InetSocketAddress(InetAddress.ofLiteral(place.address), place.port))
        .toList();
  }

  /** Returns the peer ports, which the kernel uses to filter sockets. */
  Set<Integer> ports() {
    return Set.copyOf(ports);
  }

  /**
   * Returns the reason why the kernel's TCP statistics cannot be used. Returns an empty string if
   * the statistics are usable.
   */
  String unusableReason() {
    if (own.isEmpty()) {
      return "the members' peer addresses are unknown";
    }
    if (otherIsLocal && !ownIsLocal) {
      return "the endpoint leads to another machine's member";
    }
    if (ports.size() > MAX_PORTS) {
      return "the members use " + ports.size() + " peer ports";
    }
    return byHostPort.isEmpty() ? "no other member has an address of its own" : "";
  }

  /**
   * Finds the peer that each TCP connection belongs to. Connections that do not belong to a peer
   * are dropped.
   */
  PeerReading reading(List<TcpConnection> all, @Nullable InterfaceReading counters) {
    boolean here = false;
    List<PeerConnection> connections = new ArrayList<>();
    for (TcpConnection connection : all) {
      if (connection.state() == State.LISTENING) {
        here |= own.contains(connection.localPort());
        continue;
      }
      String dialled =
          byHostPort.get(new HostPort(connection.remoteAddress(), connection.remotePort()));
      String dialling =
          own.contains(connection.localPort()) ? byAddress.get(connection.remoteAddress()) : null;
      if (dialling != null) {
        connections.add(new PeerConnection(dialling, false, connection));
      } else if (dialled != null) {
        connections.add(new PeerConnection(dialled, true, connection));
      }
    }
    List<PeerConnection> clients = new ArrayList<>();
    byClientPort.forEach((place, peer) ->
        all.stream()
            .filter(tcp ->
                tcp.open() && place.equals(new HostPort(tcp.remoteAddress(), tcp.remotePort())))
            .sorted(Comparator.comparingLong(tcp -> tcp.receiving().agoNanos()))
            .limit(CLIENTS)
            .forEach(tcp -> clients.add(new PeerConnection(peer, true, tcp))));
    return new PeerReading(
        here,
        connections,
        clients,
        counters,
        counters == null ? null : Bonds.SYSTEM.under(counters.name()),
        here && all.stream().noneMatch(tcp -> tcp.open() && own.contains(tcp.localPort())));
  }
}
