package io.etcdprobe.logs.log;

import io.etcdprobe.core.explain.event.ErrorSign;
import io.etcdprobe.core.explain.event.EventType;
import io.etcdprobe.core.explain.event.KnownError;
import io.etcdprobe.core.explain.evidence.ClientCounter;
import io.etcdprobe.core.explain.evidence.ClientRequests;
import io.etcdprobe.core.explain.evidence.PeerNames;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.logs.catalog.LineRule;
import io.etcdprobe.logs.catalog.LogMessage;
import io.etcdprobe.logs.catalog.MessageCatalog;
import io.etcdprobe.logs.log.LogRecord.Level;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Converts one log line to events, as its row in the {@link MessageCatalog} says. */
final class MessageEvents {

  private static final int MAX_MEMBERS = 30;
  private static final int LONGEST_ADDRESS = 64;

  /**
   * etcd logs a warning for a request that takes this long (v3rpc/interceptor.go). At level debug,
   * etcd logs faster requests too.
   */
  private static final double SLOW_SECONDS = 0.3;

  /**
   * A write that takes this long is harm. No other line shows it if it waited before its commit.
   */
  private static final double HARMFUL_SECONDS = 1;

  /**
   * The gRPC methods that write. Reads are left out because etcd logs a separate message for slow
   * reads. Other methods, such as defragmentation, are slow by design.
   */
  private static final List<String> WRITES =
      List.of(
          "etcdserverpb.KV/Put",
          "etcdserverpb.KV/Txn",
          "etcdserverpb.KV/DeleteRange",
          "etcdserverpb.Lease/");

  /** Error texts from Go and the kernel that explain why a peer was unreachable. */
  private static final List<String> REASONS =
      List.of(
          "i/o timeout",
          "no route to host",
          "network is unreachable",
          "invalid argument",
          "no such host",
          "tls: internal error",
          "TLS handshake timeout",
          "context deadline exceeded");

  /** etcd traces the requests that take this long (traceThreshold in v3_server.go). */
  private static final double TRACED_SECONDS = 0.1;

  private static final String STEP_DURATION = "(duration: ";
  private static final String NO_SPACE = "no space left on device";
  private static final String NO_DESCRIPTOR = "too many open files";

  /** The errors that a TLS client gets from a port without TLS. */
  private static final List<String> WITHOUT_TLS =
      List.of("HTTP response to HTTPS client", "malformed HTTP response");

  private final LogRecord record;
  private final PeerNames peers;
  private final ClientCounter clients;

  /**
   * Creates a converter.
   *
   * @param peers receives the names and addresses of other members
   * @param clients receives the clients of slow requests
   */
  MessageEvents(LogRecord record, PeerNames peers, ClientCounter clients) {
    this.record = record;
    this.peers = peers;
    this.clients = clients;
  }

  /** Adds the events for a line whose message has a reader. */
  void read(LogMessage message, LogLine line) {
    LogStream writer = line.writer();
    LineRule how = message.rule();
    switch (how.reader()) {
      case NONE, FAILED_CHECK -> {}
      case EVENT -> line.add(event(how));
      case QUOTE -> quote(line, event(how), message);
      case ERROR -> line.quoted(event(how), "", record.error());
      case TOOK -> line.took(event(how), "", seconds(how));
      case PEER -> about(line, event(how), peer(how));
      case REQUEST -> request(line);
      case REQUEST_STATS -> requestStats(line);
      case TRACE -> trace(line);
      case STREAM_LOST -> {
        writer.id(record.word("local-member-id", null));
        lost(line, peer(how));
      }
      case PEER_URL -> {
        String peer = record.word("remote-member-id", "of member ");
        peers.address(peer, record.word("address", "peerURL("));
        about(line, EventType.UNREACHABLE, peer);
      }
      case REJECTED -> rejected(line);
      case NOT_PUBLISHED -> {
        published(writer);
        addIf(line, EventType.NOT_PUBLISHED, "timed out", "deadline exceeded");
      }
      case UNKNOWN_PEER -> {
        if (writer.keepsRefusing(line.at())) {
          line.about(EventType.UNKNOWN_PEER, peer(how));
        }
      }
      case CLOCK -> clock(line);
      case QUEUE_FULL -> about(line, dropped(), peer(how));
      case COMPACTED -> {
        writer.worked(line.at());
        line.took(EventType.COMPACTION, "", record.seconds("took", "(took "));
      }
      case SERVES -> {
        published(writer);
        writer.worked(line.at());
      }
      case PEER_ADDED -> added(line);
      case PEER_REMOVED -> {
        String id = record.word("removed-remote-peer-id", "removed member ");
        peers.remove(id);
        line.about(EventType.MEMBER_REMOVED, id);
      }
      case STARTED -> {
        names(record.field("initial-cluster"));
        writer.name(record.word("name", null));
        writer.timing(
            record.seconds("heartbeat-interval", null), record.seconds("election-timeout", null));
        writer.preVotes(!record.contains("\"pre-vote\":false"));
        writer.started(line);
      }
      case REVISION -> {
        String revision = record.field("current-rev");
        if (writer.opensRestored(revision)) {
          line.quoted(EventType.RESTORED, "", "revision " + revision);
        }
      }
      case COMPACTION_RESUMED -> {
        if (writer.restoredAt(record.field("scheduled-compact-revision"))) {
          line.add(EventType.REVISION_BUMPED);
        }
      }
      case MEMBER -> {
        writer.id(record.word("local-member-id", "starting member "));
        if (!record.contains("restarting ")) {
          line.add(EventType.STARTED_EMPTY);
        }
      }
      case NAME -> {
        writer.name(record.word(null, "name = "));
        writer.opened(line.at());
      }
      case ROUTINE -> writer.id(record.word("local-member-id", null));
      case LEADER -> node(line);
    }
  }

  private static EventType event(LineRule how) {
    return Objects.requireNonNull(how.event());
  }

  private String peer(LineRule how) {
    return record.word(how.field(), how.before());
  }

  private double seconds(LineRule how) {
    return record.seconds(how.field(), how.before());
  }

  /** Adds an event that quotes the line, with the cause and the meaning of its message. */
  private void quote(LogLine line, EventType type, @Nullable LogMessage message) {
    Cause cause = message == null ? null : message.cause();
    cause = cause == null && type == EventType.FAILED ? Cause.OPERATION_FAILED : cause;
    line.explained(
        type,
        record.failure(),
        message == null || cause == null
            ? null
            : new KnownError(cause, message.meaning(), List.of()));
  }

  /** Records the ID and name that a member publishes after it starts. */
  private void published(LogStream writer) {
    writer.id(record.word("local-member-id", null));
    writer.name(record.word(null, "{Name:"));
  }

  /** Adds an event if the line contains any of these texts. */
  private void addIf(LogLine line, EventType type, String... texts) {
    for (String text : texts) {
      if (record.contains(text)) {
        line.add(type);
        return;
      }
    }
  }

  /**
   * Adds an event for a slow request. A read counts as a slow request, because it may have waited
   * for the leader. Any other request counts as a slow apply, because it was already committed.
   */
  private void request(LogLine line) {
    double took = record.seconds("took", "took too long (");
    took = Double.isNaN(took) ? record.seconds("took", "took too long [") : took;
    if (!Double.isNaN(took)) {
      line.writer().warnedOfRequest(line.at());
      // A read or a login changes no data.
      boolean reads = record.contains("read-only ") || record.contains("authenticate:");
      line.request(
          reads ? EventType.SLOW_REQUEST : EventType.SLOW_APPLY,
          took,
          line.writer().needsKeys(line.at(), took) ? record.slowRequest(took) : Optional.empty());
    }
  }

  /** Adds what a slow request waited for. */
  private void trace(LogLine line) {
    double took = record.seconds("duration", null);
    if (!(took >= TRACED_SECONDS)) {
      return;
    }
    boolean read = record.message().endsWith("] range");
    // With a high --warning-apply-duration, the trace is all that a slow read leaves.
    if (read && took >= HARMFUL_SECONDS && !line.writer().warnsOfRequests(line.at())) {
      line.took(EventType.SLOW_REQUEST, "", took);
    }
    if (read) {
      if (record.contains("range_end:;") && step("in-memory index tree'") > took / 2) {
        line.took(EventType.LOCK_WAIT, "", took);
      }
      return;
    }
    boolean loop = record.message().endsWith("] linearizableReadLoop");
    double raft = step(loop ? "'read index received'" : "'process raft request'");
    if (raft > took / 2) {
      line.took(EventType.RAFT_WAIT, "", took);
    }
    if (loop && line.writer().missedRetries(raft)) {
      line.add(EventType.LATE_TIMER);
    }
  }

  /** Returns the seconds of a step of a trace, or NaN if there is no such step. */
  private double step(String name) {
    String rest = record.after(name);
    int at = rest.indexOf(STEP_DURATION);
    return at < 0 ? Double.NaN : GoDuration.seconds(rest.substring(at + STEP_DURATION.length()));
  }

  private void requestStats(LogLine line) {
    double took = record.seconds("time spent", null);
    if (took >= HARMFUL_SECONDS && WRITES.stream().anyMatch(record::contains)) {
      line.took(EventType.SLOW_REQUEST, "", took);
    }
    if (took >= SLOW_SECONDS
        && line.writer().inTimeRange(line.at())
        && (record.contains("/etcdserverpb.KV/") || record.contains("/etcdserverpb.Lease/"))) {
      String remote = record.word("remote", null);
      int port = remote.lastIndexOf(':');
      if (port > 0 && port <= LONGEST_ADDRESS) {
        long bytes = record.size("request size") + record.size("response size");
        clients.add(
            line.at(),
            new ClientRequests(remote.substring(0, port), line.writer().lineKey(), 1, bytes));
      }
    }
  }

  private void about(
      LogLine line, EventType type, @Nullable String field, @Nullable String before) {
    about(line, type, record.word(field, before));
  }

  private void about(LogLine line, EventType type, String peer) {
    peers.peer(peer);
    if (record.contains(NO_DESCRIPTOR)) {
      // Skip lines at level error or above, because classify adds the event for them.
      if (!record.level().isError()) {
        line.add(EventType.DESCRIPTORS_EXHAUSTED);
      }
      return;
    }
    // "tls: internal error" means that the peer has no certificate of its own. It does not mean
    // that the peer rejected this member's certificate.
    boolean refused =
        record.contains("remote error: tls: ") && !record.contains("tls: internal error");
    // etcd loads its certificate again for each connection to a peer.
    boolean unreadable =
        type == EventType.UNREACHABLE && ErrorSign.OWN_CERTIFICATE_UNREADABLE.isIn(record.error());
    if (refused
        || unreadable
        || record.contains("x509: ")
        || WITHOUT_TLS.stream().anyMatch(record::contains)) {
      // The error names the address that was dialed: "certificate is valid for A, B, not ADDRESS".
      if (record.contains("certificate is valid for ")) {
        peers.host(peer, record.word(null, ", not "));
      }
      line.quoted(EventType.CERTIFICATE_REFUSED, peer, record.error());
      return;
    }
    if (showsShutdown(line, peer)) {
      line.quoted(EventType.CONNECTION_CLOSED, peer, "EOF");
    }
    line.quoted(type, peer, reason(type));
    if (record.contains("connection refused")) {
      line.about(EventType.REFUSED, peer);
    }
    if (record.contains("dial tcp ")) {
      peers.address(peer, record.word(null, "dial tcp "));
    }
  }

  /**
   * Returns whether a failed connection attempt shows that the peer shuts down. Such a peer does
   * not know its members while its port is still open, but with TLS it rarely gets to say so. A
   * text log has only the first error of a peer, and none for a stream that ends in an orderly way
   * (rafthttp/stream.go, streamReader.run). So if the first error is from the next attempt, the
   * stream ended that way.
   */
  private boolean showsShutdown(LogLine line, String peer) {
    return record.contains(" failed to find local node ")
        || (record.contains("failed to dial ") && line.writer().justEndedStream(peer, line.at()));
  }

  /**
   * Returns the event type for a Raft message that was dropped because the send buffer was full. If
   * the peer is inactive, a full buffer does not indicate a slow link.
   */
  private EventType dropped() {
    if (!record.contains("\"remote-peer-active\":false")) {
      return EventType.QUEUE_FULL;
    }
    return record.contains("\"MsgHeartbeat\"")
        ? EventType.HEARTBEAT_DROPPED
        : EventType.UNREACHABLE;
  }

  private String reason(EventType type) {
    return switch (type) {
      case UNREACHABLE -> REASONS.stream().filter(record::contains).findFirst().orElse("");
      case OTHER_CLUSTER -> "cluster ID mismatch";
      default -> "";
    };
  }

  /**
   * Records a clock difference, unless one late response accounts for it. The logged round trip is
   * an average, in which that response has a weight of 1/8 (xiang90/probing, status.go).
   */
  private void clock(LogLine line) {
    double drift = record.seconds("clock-drift", "too high [");
    boolean late = 8 * record.seconds("rtt", null) >= drift;
    if (!late) {
      line.took(EventType.CLOCK_DIFFERENCE, record.word("remote-peer-id", "against peer "), drift);
    }
  }

  /**
   * Records a lost Raft stream to a peer. Records nothing if the member closed the connection
   * itself while shutting down.
   */
  private void lost(LogLine line, String peer) {
    if (!record.contains(" writer)")) {
      line.writer().streamEnded(record.contains(" reader)") ? peer : "", line.at());
    }
    if (record.contains("EOF")) {
      peers.peer(peer);
      line.quoted(
          EventType.CONNECTION_CLOSED,
          peer,
          record.contains("unexpected EOF") ? "unexpected EOF" : "EOF");
    } else if (!record.contains("context canceled")) {
      about(line, EventType.STREAM_LOST, peer);
    }
  }

  /**
   * Handles a rejected connection on a TLS port. Port probes and clients without a certificate are
   * ignored, because they are common and are not a cluster problem.
   */
  private void rejected(LogLine line) {
    boolean remote = record.contains("remote error: tls: ");
    boolean ofMembers =
        record.contains("x509: ")
            || record.contains("does not match any of DNSNames")
            || (remote && record.contains("peer endpoint"));
    boolean plain = record.contains("first record does not look like a TLS handshake");
    if (!ofMembers && !plain && !(remote && record.contains("certificate"))) {
      return;
    }
    String from = record.word("remote-addr", "from \"");
    int port = from.lastIndexOf(':');
    String host = port < 0 ? from : from.substring(0, port);
    if (ofMembers) {
      line.quoted(EventType.CERTIFICATE_REFUSED, host, record.error());
    } else if (!host.startsWith("127.") && !host.equals("[::1]")) {
      // Connections from loopback are ignored, because some etcd versions reject their own
      // gateway's connection at every start.
      line.quoted(EventType.DISTRUSTED, host, record.error());
    }
  }

  /**
   * Handles {@code added member ID [URL] to cluster ID}. Also handles the equivalent message that
   * etcd logs after a restart with existing data. During startup, a member logs "added member"
   * again for every member that joined earlier.
   */
  private void added(LogLine line) {
    String id = record.word("added-peer-id", "added member ");
    if (id.isEmpty()) {
      peers.address(
          record.word("recovered-remote-peer-id", null),
          record.word("recovered-remote-peer-urls", null));
      return;
    }
    peers.address(id, record.word("added-peer-peer-urls", "["));
    if (!line.writer().starting()) {
      line.about(EventType.MEMBER_ADDED, id);
    }
  }

  /** Records the member names from a list such as {@code m1=https://10.0.0.1:2380,m2=...}. */
  private void names(String cluster) {
    for (String member : cluster.split(",", MAX_MEMBERS)) {
      int equals = member.indexOf('=');
      if (equals > 0) {
        peers.name(member.substring(0, equals), member.substring(equals + 1));
      }
    }
  }

  /**
   * Handles {@code raft.node: ID elected leader ID at term N} and the messages for a changed or
   * lost leader.
   */
  private void node(LogLine line) {
    line.writer().id(record.word(null, "raft.node: "));
    line.writer().elected();
    if (record.contains(" elected leader ")) {
      line.writer().worked(line.at());
      about(line, EventType.LEADER_FOUND, null, "elected leader ");
    } else if (record.contains(" changed leader ")) {
      about(line, EventType.LEADER_LOST, null, "changed leader from ");
      about(line, EventType.LEADER_FOUND, null, " to ");
    } else if (record.contains(" lost leader ")) {
      line.writer().preVote(line.at());
      about(line, EventType.LEADER_LOST, null, "lost leader ");
    }
  }

  /** Adds the events that follow from the level of a line and from the class of its message. */
  void classify(@Nullable LogMessage message, LogLine line) {
    Level level = record.level();
    if (level.isError() && (message == null || message.rule().event() != EventType.NO_SEGMENT)) {
      addIf(line, EventType.VOLUME_FULL, NO_SPACE);
      addIf(line, EventType.DESCRIPTORS_EXHAUSTED, NO_DESCRIPTOR);
    }
    LogMessage.Kind kind =
        message == null || message.hasReader() ? LogMessage.Kind.HARMLESS : message.kind();
    // The fatal line that follows a warning may no longer say that the volume is full.
    boolean exits =
        kind == LogMessage.Kind.EXIT && (level == Level.UNKNOWN || record.contains(NO_SPACE));
    if (level == Level.FATAL || exits) {
      quote(line, EventType.DIED, message);
    } else if (message != null && kind == LogMessage.Kind.REFUSED) {
      // A member that starts applies old requests again.
      if (!line.writer().starting()) {
        quote(
            line,
            message.cause() == Cause.CHANGE_REFUSED ? EventType.CHANGE_REFUSED : EventType.FAILED,
            message);
      }
    } else if (kind.serious()) {
      quote(line, EventType.FAILED, message);
    }
  }
}
