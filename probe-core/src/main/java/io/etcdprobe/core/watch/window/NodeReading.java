package io.etcdprobe.core.watch.window;

import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.ReadError;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What this node knows about its member's cluster, apart from the client API. At most one of the
 * first four components is set. None is set while the member serves clients together with other
 * members.
 *
 * @param alone the member is a cluster of one
 * @param waiting the member responds at its peer port, but not at its client port
 * @param stopped the member is not running
 * @param hung the member responds at neither port, but a peer knows it
 * @param ladder the new connections to the members that cannot be reached
 */
public record NodeReading(
    @Nullable Alone alone,
    @Nullable Waiting waiting,
    @Nullable Stopped stopped,
    @Nullable Hung hung,
    LadderReading ladder) {

  public NodeReading {
    // Older recordings (traces) do not have this field.
    ladder = Objects.requireNonNullElse(ladder, LadderReading.NONE);
  }

  /** Creates a reading for which no connection was tried. */
  public NodeReading(
      @Nullable Alone alone,
      @Nullable Waiting waiting,
      @Nullable Stopped stopped,
      @Nullable Hung hung) {
    this(alone, waiting, stopped, hung, LadderReading.NONE);
  }

  /** Returns a copy with another {@link #ladder}. */
  public NodeReading with(LadderReading other) {
    return new NodeReading(alone, waiting, stopped, hung, other);
  }

  /** A reading with nothing to compare. */
  public static final NodeReading NONE = new NodeReading(null, null, null, null);

  /**
   * The result of requesting {@code /members} at a peer URL from this node.
   *
   * @param name the peer's name, or its address if the name is unknown
   * @param url the peer URL
   * @param members the peer's member list; empty if the request failed
   * @param error why the request failed; null if it succeeded
   */
  public record Peer(String name, String url, List<MemberInfo> members, @Nullable ReadError error) {

    public Peer {
      members = List.copyOf(members);
    }

    /** Returns whether a server responded, even if only to reject etcd-probe's certificate. */
    public boolean responds() {
      return error == null || error.kind() == ReadError.Kind.TLS;
    }
  }

  /**
   * A member that is a cluster of one.
   *
   * @param self its entry in its own member list
   * @param founder whether it was the only member when its cluster was created
   * @param peerUrls its {@code --initial-advertise-peer-urls}
   * @param configured the other members in its {@code --initial-cluster}
   * @param callers the other hosts that have a connection to its peer port
   */
  public record Alone(
      MemberInfo self,
      boolean founder,
      List<String> peerUrls,
      List<Peer> configured,
      List<Peer> callers) {

    public Alone {
      peerUrls = List.copyOf(peerUrls);
      configured = List.copyOf(configured);
      callers = List.copyOf(callers);
    }
  }

  /**
   * A member that runs but does not serve clients. etcd serves its peers from the start, but its
   * clients only after it has been part of a quorum (embed/etcd.go, servePeers and serveClients).
   *
   * @param self its entry in {@code members}
   * @param members the members that it knows
   * @param peers the other voters; empty unless the member is on this machine
   * @param receivedBytes the size of an unfinished snapshot in its data directory; 0 if it has none
   */
  public record Waiting(
      MemberInfo self, List<MemberInfo> members, List<Peer> peers, long receivedBytes) {

    public Waiting {
      members = List.copyOf(members);
      peers = List.copyOf(peers);
    }

    /** Returns whether this member is the waiting one, or has never been part of a quorum. */
    public boolean includes(String id) {
      return self.id().equals(id)
          || members.stream()
              .anyMatch(member -> member.id().equals(id) && member.clientUrls().isEmpty());
    }
  }

  /**
   * A member that is not running.
   *
   * @param name its name, or its ID if the name is unknown
   * @param id the member ID in its WAL
   * @param clusterId the cluster ID in its WAL
   * @param peerUrls its {@code --initial-advertise-peer-urls}; empty if unknown
   * @param clientPort the port on which it serves clients; null if unknown
   */
  public record Stopped(
      String name,
      String id,
      String clusterId,
      List<String> peerUrls,
      @Nullable Integer clientPort) {

    public Stopped {
      peerUrls = List.copyOf(peerUrls);
    }

    /** Returns a copy with another name. */
    public Stopped withName(String other) {
      return new Stopped(other, id, clusterId, peerUrls, clientPort);
    }
  }

  /**
   * A member whose process exists but does not respond.
   *
   * @param self its entry in {@code members}
   * @param members the member list of one of its peers
   */
  public record Hung(MemberInfo self, List<MemberInfo> members) {
    public Hung {
      members = List.copyOf(members);
    }
  }
}
