package io.etcdprobe.core.watch.sidecar;

import io.etcdprobe.core.finding.InterfaceReading;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The connections of the local member to its peers at one moment.
 *
 * @param here whether a process listens on the member's peer port in the probe's network namespace.
 *     If not, the member's connections are in another namespace, and {@code connections} is
 *     meaningless
 * @param connections the connections whose other end is known to be a peer
 * @param clients the most active connections from this node to the peers' client ports. They take
 *     the same path, and two followers exchange too few packets to measure loss
 * @param device the interface that has the member's peer address; null if unknown
 * @param bond the bond that this interface is, or is built on; null if there is none
 * @param uncalled whether the member listens, but no connection to its peer port is open from any
 *     address
 */
public record PeerReading(
    boolean here,
    List<PeerConnection> connections,
    List<PeerConnection> clients,
    @Nullable InterfaceReading device,
    @Nullable Bond bond,
    boolean uncalled) {

  /** Creates a reading without a bond. */
  public PeerReading(
      boolean here,
      List<PeerConnection> connections,
      List<PeerConnection> clients,
      @Nullable InterfaceReading device) {
    this(here, connections, clients, device, null, false);
  }

  public PeerReading {
    connections = List.copyOf(connections);
    clients = List.copyOf(clients);
  }

  /** Returns the member's connections to one peer. */
  public List<TcpConnection> to(String peer) {
    return select(connections, peer);
  }

  /** Returns the connections to one peer's client port. */
  public List<TcpConnection> clientsOf(String peer) {
    return select(clients, peer);
  }

  private static List<TcpConnection> select(List<PeerConnection> all, String peer) {
    return all.stream().filter(each -> each.peer().equals(peer)).map(PeerConnection::tcp).toList();
  }
}
