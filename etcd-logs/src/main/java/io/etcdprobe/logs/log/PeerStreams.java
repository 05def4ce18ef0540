package io.etcdprobe.logs.log;

import java.util.HashMap;
import java.util.Map;

/**
 * Follows which peers have a Raft stream to one member, to tell whether a failed handshake can have
 * come from a peer. An address alone does not show that, because the pods and users of a node share
 * its address. Not thread-safe.
 */
final class PeerStreams {

  private static final int MAX_PEERS = 64;

  /** A member logs a peer that it cannot reach every 5s (rafthttp/probing_status.go). */
  private static final long MISSED_NANOS = 30_000_000_000L;

  private enum State {
    /** The log does not show it. */
    UNKNOWN,
    /** The peer has opened a stream, so its handshakes work. */
    CONNECTED,
    /** The peer has no stream, and may be trying to open one. */
    DISCONNECTED,
    /** Nothing listens on the peer's port, so it makes no handshakes. */
    DOWN
  }

  private final Map<String, State> peers = new HashMap<>();
  private State others = State.UNKNOWN;
  private long failedAt = Long.MIN_VALUE / 2;

  /** Notes that the member started, so no peer is connected. */
  void started() {
    peers.clear();
    others = State.DISCONNECTED;
  }

  /** Notes that a peer opened or lost its stream to this member. */
  void inbound(String peer, boolean open) {
    put(peer, open ? State.CONNECTED : State.DISCONNECTED);
  }

  /** Notes whether a peer's host refused a connection from this member. */
  void outbound(String peer, boolean refused) {
    if (refused || state(peer) == State.DOWN) {
      put(peer, refused ? State.DOWN : State.DISCONNECTED);
    }
  }

  /** Notes that the member failed to reach a peer. */
  void failed(long at) {
    failedAt = at;
  }

  /** Returns whether the member has just failed to reach a peer. */
  boolean missesOne(long at) {
    return Math.abs(at - failedAt) <= MISSED_NANOS;
  }

  /** Returns whether the log shows that a peer has no stream, and not that it is down. */
  boolean mayBeConnecting(String peer) {
    return state(peer) == State.DISCONNECTED;
  }

  private State state(String peer) {
    return peers.getOrDefault(peer, others);
  }

  private void put(String peer, State state) {
    if (peers.size() < MAX_PEERS || peers.containsKey(peer)) {
      peers.put(peer, state);
    }
  }
}
