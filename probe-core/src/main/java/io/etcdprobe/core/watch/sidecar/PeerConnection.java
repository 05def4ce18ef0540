package io.etcdprobe.core.watch.sidecar;

/**
 * A connection between the local member and another member.
 *
 * @param peer the other member's ID, in lower-case hexadecimal
 * @param dialled whether the local member opened the connection. etcd sends messages over
 *     connections that the receiver opened (rafthttp/stream.go). It uses its own connections for
 *     snapshots, and for messages when no stream works (rafthttp/pipeline.go)
 */
public record PeerConnection(String peer, boolean dialled, TcpConnection tcp) {}
