package io.etcdprobe.watch.explain.log;

import io.etcdprobe.watch.explain.errors.ErrorEntry.Writer;
import io.etcdprobe.watch.explain.errors.KnownErrors;
import java.util.List;

/**
 * The messages of etcd that are about its health, as they begin. The texts are those of etcd 3.4 to
 * 3.7; zap's come first, capnslog's behind.
 */
enum KnownMessage {
  /** wal.go. */
  FDATASYNC("slow fdatasync", "sync duration of "),
  /** etcdserver/raft.go. */
  HEARTBEAT("leader failed to send out heartbeat on time", "failed to send out heartbeat on time"),
  /** etcdserver/util.go. capnslog begins with what was asked. */
  REQUEST(
      "apply request took too long",
      "apply entries took too long [",
      "read-only range request ",
      "request "),
  /** etcdserver/v3_server.go: the leader did not confirm a read. */
  READ_INDEX(
      "waiting for ReadIndex response took too long",
      "timed out waiting for read index response",
      "ignored out-of-date read index response"),
  /** rafthttp/stream.go. */
  STREAM_LOST(
      "lost TCP streaming connection with remote peer",
      "lost the TCP streaming connection with peer "),
  /** rafthttp/peer_status.go. */
  PEER_INACTIVE("peer became inactive"),
  /** rafthttp/peer_status.go. */
  PEER_ACTIVE("peer became active"),
  /** rafthttp/peer_status.go of capnslog: {@code peer ID became inactive (...)}. */
  PEER("peer "),
  /** etcdserver/cluster_util.go. */
  PEER_URL("failed to reach the peer URL", "failed to reach the peerURL("),
  /** rafthttp/peer_status.go of capnslog: {@code failed to dial ID on stream Message (...)}. */
  PEER_DIALLED("failed to dial "),
  /** The same as PEER, until etcd 2.3. */
  CONNECTION("the connection with "),
  /** The same of a connection that ended. */
  PEER_READ("failed to read "),
  /** embed/config_logging.go: at a port for clients or for peers. */
  REJECTED("rejected connection"),
  /** rafthttp/http.go, stream.go and util.go. */
  OTHER_CLUSTER(
      "request sent was ignored due to cluster ID mismatch",
      "request sent was ignored by remote peer due to cluster ID mismatch",
      "request sent was ignored (cluster ID mismatch: ",
      "request cluster ID mismatch"),
  /** etcdserver/server.go: the member ends itself then. */
  REMOVED(
      "the member has been permanently removed from the cluster",
      "server error",
      "data-dir used by this member must be removed",
      "the data-dir used by this member must be removed"),
  /** rafthttp/http.go and etcdserver/server.go. */
  PEER_REMOVED(
      "rejected stream from remote peer because it was removed",
      "rejected the stream from peer ",
      "rejected Raft message from removed member",
      "reject message from removed member "),
  /** rafthttp/http.go: the caller is not known as a member, or wants another member. */
  UNKNOWN_PEER(
      "failed to find remote peer in cluster",
      "failed to find member ",
      "ignored streaming request; ID mismatch",
      "streaming request ignored (ID mismatch "),
  /** etcdhttp: the answer to a health check. */
  NO_LEADER("serving /health false; no leader", "/health error; no leader"),
  /** etcdserver/server.go: after the start, if there is no quorum. */
  NOT_PUBLISHED("failed to publish local member to cluster through raft", "publish error: "),
  /** etcdserver/corrupt.go, api/snap/snapshotter.go and embed/etcd.go. */
  DAMAGED(
      "found hash mismatch",
      "found different hash values from remote peer",
      "failed compaction hash check",
      "Detected compaction hash mismatch",
      "same compact revision then hashes must match",
      "mismatched hashes ",
      "checkInitialHashKV failed",
      "snap file is corrupt",
      "corrupted snapshot file "),
  /** etcdmain/etcd.go and embed/etcd.go: the process ends after it. Go's own lines are the last. */
  ENDS(
      "failed to verify flags",
      "error verifying flags",
      "failed to start",
      "bootstrap failed",
      "creating peer listener failed",
      "problem loading JWT options",
      "--initial-cluster ",
      "flag provided but not defined: ",
      // Under systemd the lines of etcd 3.4 have no level, so these are known by their words.
      "open wal error: ",
      "read wal error",
      "create wal error: ",
      "recovering backend from snapshot error",
      "recovered store from snapshot error",
      "raft save state and entries error",
      "raft save snapshot error",
      "cannot access data directory",
      "cannot fetch cluster info from peer urls",
      "error validating peerURLs",
      "couldn't find local name",
      "listen tcp ",
      "invalid value \"",
      "Refusing to run etcd on unsupported architecture",
      "panic: ",
      "fatal error: "),
  /** Go's HTTP server, whose lines etcd leaves out since 3.0. */
  ACCEPT("http: Accept error: "),
  /** pkg/netutil, at the start: the name of a member has no address. */
  NAME_LOOKUP("failed to resolve URL Host", "failed resolving host ", "could not resolve host "),
  /** etcdserver/backend.go, at the start. */
  DATABASE_LOCKED(
      "db file is flocked by another process, or taking too long",
      "another etcd process is using "),
  /** etcdserver/server.go and api/membership/cluster.go. */
  CHANGE_REFUSED(
      "not enough started members, rejecting ",
      "not healthy for reconfigure, rejecting ",
      "reconfigure breaks active quorum, rejecting ",
      "rejecting member ",
      "Reject add member request",
      "Reject promote member request",
      "Reject remove member request",
      "Validation on configuration change failed"),
  /** etcdserver/api/v3rpc/interceptor.go. */
  REQUEST_STATS("request stats"),
  /** etcdserver/server.go, apply.go and the client: writes are refused. */
  QUOTA(
      "message exceeded backend quota",
      "applying raft message exceeded backend quota",
      "failed to apply request",
      "retrying of unary invoker failed"),
  /** etcdserver/api/membership/cluster.go. */
  PEER_ADDED("added member", "recovered/added member from store"),
  /** etcdserver/api/membership/cluster.go. */
  PEER_GONE("removed member"),
  /** What only a member of a cluster with a leader writes. */
  SERVES(
      "published local member to cluster through raft",
      "published {Name:",
      "ready to serve client requests",
      "updated cluster version",
      "updated the cluster version from ",
      "/health OK"),
  /** rafthttp/probing_status.go. */
  UNREACHABLE("prober detected unhealthy status", "health check for peer "),
  /** rafthttp/probing_status.go. */
  CLOCK("prober found high clock drift", "the clock difference against peer "),
  /** rafthttp/peer.go. */
  QUEUE_FULL(
      "dropped internal Raft message since sending buffer is full",
      "dropped Raft message since sending buffer is full",
      "dropped internal raft message to "),
  /** etcdserver/api/v3rpc/maintenance.go: begun and ended. */
  SNAPSHOT_SAVED(
      "sending database snapshot to client",
      "successfully sent database snapshot to client",
      "sent database snapshot to client"),
  /** rafthttp/snapshot_sender.go. */
  SNAPSHOT_SENT("sent database snapshot"),
  /** rafthttp/snapshot_sender.go. */
  SNAPSHOT_FAILED("failed to send database snapshot", "failed to save incoming database snapshot"),
  /** rafthttp/snapshot_sender.go of capnslog: sent or failed. */
  SNAPSHOT("database snapshot [index: "),
  /** rafthttp/http.go. */
  SNAPSHOT_RECEIVED(
      "received and saved database snapshot", "successfully received and saved database snapshot"),
  /** etcdserver/apply.go until 3.5; since 3.6 it is only in the answer to a health check. */
  ALARM("alarm raised", "serving /health false due to an alarm", "alarm NOSPACE raised by peer "),
  /** wal/file_pipeline.go. */
  NO_SEGMENT(
      "failed to preallocate space when creating a new WAL",
      "failed to allocate space when creating new wal file"),
  /** mvcc/backend/backend.go. */
  DEFRAGMENTED("finished defragmenting directory"),
  /** mvcc/kvstore_compaction.go. */
  COMPACTED("finished scheduled compaction"),
  /** etcdserver/server.go and embed/etcd.go. */
  STARTED("starting an etcd server", "starting server... [version"),
  /** mvcc/kvstore.go: a compaction that was pending when the database was opened. */
  COMPACTION_RESUMED("resume scheduled compaction"),
  /** mvcc/kvstore.go since 3.5: the revision of the database that was opened. */
  REVISION("kvstore restored"),
  /** etcdserver/raft.go: has the member's identifier. */
  MEMBER(
      "starting local member", "restarting local member", "starting member ", "restarting member "),
  /** embed/etcd.go of capnslog: has the member's name. */
  NAME("name = "),
  /** pkg/osutil. */
  STOPPED(
      "received signal; shutting down",
      "received terminated signal, shutting down",
      "received interrupt signal, shutting down"),
  /** What a healthy member writes now and then: it shows that the log is etcd's. */
  ROUTINE(
      "established TCP streaming connection with remote peer",
      "established a TCP streaming connection with peer ",
      "triggering snapshot",
      "start to snapshot",
      "saved snapshot",
      "compacted Raft logs",
      "compacted raft log at "),
  /** The same without the member's identifier. */
  ANONYMOUS_ROUTINE("purged file", "compact tree index", "store.index: compact "),
  /** raft/node.go: {@code raft.node: ID elected leader ID at term N} and the like. */
  NODE("raft.node: "),
  /** May be a fatal error from the table of known errors. Only its beginning is checked here. */
  MAY_END(KnownErrors.beginnings(Writer.ETCD).toArray(String[]::new));

  @SuppressWarnings("ImmutableEnumChecker") // List.of
  private final List<String> texts;

  KnownMessage(String... texts) {
    this.texts = List.of(texts);
  }

  List<String> texts() {
    return texts;
  }
}
