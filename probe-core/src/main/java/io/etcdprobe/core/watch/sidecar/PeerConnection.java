package io.etcdprobe.core.watch.sidecar;

/**
 * A connection between the local member and another member.
 *
 * @param peer the other member's id, lower-case hexadecimal
 * @param dialled whether the local member opened the connection. etcd sends messages over
 *     connections that the receiver opened (rafthttp/stream.go), and snapshots, and messages
 *     without a working stream, over those that it opened itself (rafthttp/pipeline.go)
 */
public record PeerConnection(String peer, boolean dialled, TcpConnection tcp) {}
