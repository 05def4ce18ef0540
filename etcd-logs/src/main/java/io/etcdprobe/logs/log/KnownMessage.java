package io.etcdprobe.logs.log;

import io.etcdprobe.logs.errors.ErrorEntry.Writer;
import io.etcdprobe.logs.errors.KnownErrors;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The health-related log messages of etcd 3.4 to 3.7, identified by their prefixes. Each constant
 * lists the zap messages first and then the capnslog messages.
 */
enum KnownMessage {
  /** A slow WAL fdatasync (wal.go). */
  FDATASYNC("slow fdatasync", "sync duration of "),
  /** The leader sent a heartbeat late (etcdserver/raft.go). */
  HEARTBEAT("leader failed to send out heartbeat on time", "failed to send out heartbeat on time"),
  /** A slow request (etcdserver/util.go). The capnslog message starts with the request. */
  REQUEST(
      "apply request took too long",
      "apply entries took too long [",
      "read-only range request ",
      "request "),
  /** The leader did not confirm a read (etcdserver/v3_server.go). */
  READ_INDEX(
      "waiting for ReadIndex response took too long",
      "timed out waiting for read index response",
      "ignored out-of-date read index response"),
  /** The streaming connection to a peer was lost (rafthttp/stream.go). */
  STREAM_LOST(
      "lost TCP streaming connection with remote peer",
      "lost the TCP streaming connection with peer "),
  /** A peer became inactive (rafthttp/peer_status.go). */
  PEER_INACTIVE("peer became inactive"),
  /** A peer became active (rafthttp/peer_status.go). */
  PEER_ACTIVE("peer became active"),
  /**
   * A peer status change in capnslog format: {@code peer ID became inactive (...)}
   * (rafthttp/peer_status.go).
   */
  PEER("peer "),
  /** A peer URL is unreachable (etcdserver/cluster_util.go). */
  PEER_URL("failed to reach the peer URL", "failed to reach the peerURL("),
  /**
   * A failed connection attempt in capnslog format: {@code failed to dial ID on stream Message
   * (...)} (rafthttp/peer_status.go).
   */
  PEER_DIALLED("failed to dial "),
  /** A peer status change, as logged up to etcd 2.3. */
  CONNECTION("the connection with "),
  /** A read from a peer failed because the connection ended. */
  PEER_READ("failed to read "),
  /** A connection was rejected on the client or peer port (embed/config_logging.go). */
  REJECTED("rejected connection"),
  /** A peer has a different cluster ID (rafthttp/http.go, stream.go and util.go). */
  OTHER_CLUSTER(
      "request sent was ignored due to cluster ID mismatch",
      "request sent was ignored by remote peer due to cluster ID mismatch",
      "request sent was ignored (cluster ID mismatch: ",
      "request cluster ID mismatch"),
  /** This member was removed from the cluster and then exits (etcdserver/server.go). */
  REMOVED(
      "the member has been permanently removed from the cluster",
      "server error",
      "data-dir used by this member must be removed",
      "the data-dir used by this member must be removed"),
  /** A message from a removed member was rejected (rafthttp/http.go and etcdserver/server.go). */
  PEER_REMOVED(
      "rejected stream from remote peer because it was removed",
      "rejected the stream from peer ",
      "rejected Raft message from removed member",
      "reject message from removed member "),
  /**
   * A peer request was rejected because its sender is not a known member, or because it is
   * addressed to a different member (rafthttp/http.go).
   */
  UNKNOWN_PEER(
      "failed to find remote peer in cluster",
      "failed to find member ",
      "ignored streaming request; ID mismatch",
      "streaming request ignored (ID mismatch "),
  /** A health check failed because there is no leader (etcdhttp). */
  NO_LEADER("serving /health false; no leader", "/health error; no leader"),
  /** A request to /health, /livez or /readyz failed for any reason (etcdhttp). */
  UNHEALTHY("/health error", "serving /health false", "Health check error"),
  /** The member found no quorum after startup (etcdserver/server.go). */
  NOT_PUBLISHED("failed to publish local member to cluster through raft", "publish error: "),
  /**
   * Data corruption was detected (etcdserver/corrupt.go, api/snap/snapshotter.go and
   * embed/etcd.go).
   */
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
  /**
   * A fatal error, after which the process exits (etcdmain/etcd.go and embed/etcd.go). The last
   * prefixes are from the Go runtime.
   */
  ENDS(
      "failed to verify flags",
      "error verifying flags",
      "failed to start",
      "bootstrap failed",
      "creating peer listener failed",
      "problem loading JWT options",
      "--initial-cluster ",
      "flag provided but not defined: ",
      // Under systemd, etcd 3.4 logs no level, so these fatal errors are recognized by their text.
      "open wal error: ",
      "read wal error",
      "create wal error: ",
      "create snapshot directory error",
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
  /** An accept error from Go's HTTP server. etcd has not logged these since 3.0. */
  ACCEPT("http: Accept error: "),
  /** A member's host name could not be resolved at startup (pkg/netutil). */
  NAME_LOOKUP("failed to resolve URL Host", "failed resolving host ", "could not resolve host "),
  /** Another process holds the database lock at startup (etcdserver/backend.go). */
  DATABASE_LOCKED(
      "db file is flocked by another process, or taking too long",
      "another etcd process is using "),
  /** A membership change was rejected (etcdserver/server.go and api/membership/cluster.go). */
  CHANGE_REFUSED(
      "not enough started members, rejecting ",
      "not healthy for reconfigure, rejecting ",
      "reconfigure breaks active quorum, rejecting ",
      "rejecting member ",
      "Reject add member request",
      "Reject promote member request",
      "Reject remove member request",
      "Validation on configuration change failed"),
  /** The steps of a slow request (pkg/traceutil). */
  TRACE("trace["),
  /** The statistics of one client request (etcdserver/api/v3rpc/interceptor.go). */
  REQUEST_STATS("request stats"),
  /**
   * Writes are rejected because of the database quota (etcdserver/server.go, apply.go and the
   * client).
   */
  QUOTA(
      "message exceeded backend quota",
      "applying raft message exceeded backend quota",
      "failed to apply request",
      "retrying of unary invoker failed"),
  /** A member was added (etcdserver/api/membership/cluster.go). */
  PEER_ADDED("added member", "recovered/added member from store"),
  /** A member was removed (etcdserver/api/membership/cluster.go). */
  PEER_GONE("removed member"),
  /** Messages that a member logs only when the cluster has a leader. */
  SERVES(
      "published local member to cluster through raft",
      "published {Name:",
      "ready to serve client requests",
      "updated cluster version",
      "updated the cluster version from ",
      "/health OK"),
  /** The health probe of a peer failed (rafthttp/probing_status.go). */
  UNREACHABLE("prober detected unhealthy status", "health check for peer "),
  /** A peer's clock differs too much (rafthttp/probing_status.go). */
  CLOCK("prober found high clock drift", "the clock difference against peer "),
  /** A Raft message was dropped because the send buffer is full (rafthttp/peer.go). */
  QUEUE_FULL(
      "dropped internal Raft message since sending buffer is full",
      "dropped Raft message since sending buffer is full",
      "dropped internal raft message to "),
  /** A snapshot transfer to a client started or finished (etcdserver/api/v3rpc/maintenance.go). */
  SNAPSHOT_SAVED(
      "sending database snapshot to client",
      "successfully sent database snapshot to client",
      "sent database snapshot to client"),
  /** A snapshot was sent to a peer (rafthttp/snapshot_sender.go). */
  SNAPSHOT_SENT("sent database snapshot"),
  /** A snapshot transfer between peers failed (rafthttp/snapshot_sender.go). */
  SNAPSHOT_FAILED("failed to send database snapshot", "failed to save incoming database snapshot"),
  /** A successful or failed snapshot transfer in capnslog format (rafthttp/snapshot_sender.go). */
  SNAPSHOT("database snapshot [index: "),
  /** A snapshot was received from a peer (rafthttp/http.go). */
  SNAPSHOT_RECEIVED(
      "received and saved database snapshot", "successfully received and saved database snapshot"),
  /**
   * An alarm was raised (etcdserver/apply.go up to 3.5). Since 3.6, alarms appear only in health
   * check messages.
   */
  ALARM("alarm raised", "serving /health false due to an alarm", "alarm NOSPACE raised by peer "),
  /** Space for a new WAL segment could not be allocated (wal/file_pipeline.go). */
  NO_SEGMENT(
      "failed to preallocate space when creating a new WAL",
      "failed to allocate space when creating new wal file"),
  /** A defragmentation finished (mvcc/backend/backend.go). */
  DEFRAGMENTED("finished defragmenting directory"),
  /** A compaction finished (mvcc/kvstore_compaction.go). */
  COMPACTED("finished scheduled compaction"),
  /** The server is starting (etcdserver/server.go and embed/etcd.go). */
  STARTED("starting an etcd server", "starting server... [version"),
  /** A compaction that was pending when the database was opened has resumed (mvcc/kvstore.go). */
  COMPACTION_RESUMED("resume scheduled compaction"),
  /** Reports the revision of the database that was opened (mvcc/kvstore.go, since 3.5). */
  REVISION("kvstore restored"),
  /** A startup message that contains the member ID (etcdserver/raft.go). */
  MEMBER(
      "starting local member", "restarting local member", "starting member ", "restarting member "),
  /** A capnslog startup message that contains the member name (embed/etcd.go). */
  NAME("name = "),
  /** The process received a signal and is shutting down (pkg/osutil). */
  STOPPED(
      "received signal; shutting down",
      "received terminated signal, shutting down",
      "received interrupt signal, shutting down"),
  /** Routine messages of a healthy member, which show that the log is from etcd. */
  ROUTINE(
      "established TCP streaming connection with remote peer",
      "established a TCP streaming connection with peer ",
      "triggering snapshot",
      "start to snapshot",
      "saved snapshot",
      "compacted Raft logs",
      "compacted raft log at "),
  /** Routine messages that do not contain the member ID. */
  ANONYMOUS_ROUTINE("purged file", "compact tree index", "store.index: compact "),
  /** A leader change such as {@code raft.node: ID elected leader ID at term N} (raft/node.go). */
  NODE("raft.node: "),
  /**
   * A message that starts like one of the fatal errors in {@link KnownErrors}. Only the start is
   * compared here, so the message may turn out to be something else.
   */
  MAY_END(KnownErrors.beginnings(Writer.ETCD).toArray(String[]::new));

  /** The prefixes of all constants. Longer ones come first, because they are more specific. */
  private static final Map<Character, List<Map.Entry<String, KnownMessage>>> BY_FIRST_LETTER =
      Stream.of(values())
          .flatMap(known -> known.texts.stream().map(text -> Map.entry(text, known)))
          .sorted(Comparator.comparingInt(each -> -each.getKey().length()))
          .collect(Collectors.groupingBy(each -> each.getKey().charAt(0)));

  @SuppressWarnings("ImmutableEnumChecker") // The list comes from List.of, so it is immutable.
  private final List<String> texts;

  KnownMessage(String... texts) {
    this.texts = List.of(texts);
  }

  /** Returns the known message that a message starts with, or null if there is none. */
  static @Nullable KnownMessage of(String message) {
    char first = message.isEmpty() ? ' ' : message.charAt(0);
    for (Map.Entry<String, KnownMessage> each : BY_FIRST_LETTER.getOrDefault(first, List.of())) {
      if (message.startsWith(each.getKey())) {
        return each.getValue();
      }
    }
    return null;
  }

  /** Returns the prefixes that are long enough to identify etcd anywhere in a line. */
  static Stream<String> distinctive() {
    Set<KnownMessage> brief = Set.of(FDATASYNC, ALARM, REJECTED, PEER_INACTIVE, UNHEALTHY, DAMAGED);
    return Stream.of(values())
        .filter(known -> known != NAME_LOOKUP)
        .flatMap(known ->
            known.texts.stream().filter(text -> text.length() > 20 || brief.contains(known)))
        // Clients and other Go programs log these too.
        .filter(text -> !text.startsWith("retrying ") && !text.startsWith("flag "));
  }
}
