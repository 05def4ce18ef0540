package io.etcdprobe.logs.log;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.incident.event.ErrorSign;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.event.KnownError;
import io.etcdprobe.core.incident.evidence.ClientCounter;
import io.etcdprobe.core.incident.evidence.ClientRequests;
import io.etcdprobe.core.incident.evidence.PeerNames;
import io.etcdprobe.logs.catalog.LineRule;
import io.etcdprobe.logs.catalog.LogMessage;
import io.etcdprobe.logs.catalog.MessageCatalog;
import io.etcdprobe.logs.log.LogRecord.Level;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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

  /** etcd waits for 5s plus two election timeouts. An earlier end may be an impatient client. */
  private static final double TIMEOUT_SECONDS = 5;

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
          "tls: internal error",
          "TLS handshake timeout",
          "context deadline exceeded");

  /** Matches the host that a certificate lacks (HostnameError in Go's crypto/x509). */
  private static final Pattern DIALED =
      Pattern.compile(
          "x509: (?:certificate is valid for .*, not|.* but wanted to match|cannot validate"
              + " certificate for) ([\\w.:-]{1,253})");

  /** Matches Go's error for a failed lookup, with the name, any server, and the reason. */
  private static final Pattern LOOKUP =
      Pattern.compile(
          "lookup ([\\w.-]{1,253})( on \\S{1,60}:\\d+)?: .{0,200}?(no such host|server"
              + " misbehaving|i/o timeout|connection refused|network is unreachable|no route to"
              + " host)");

  /** etcd traces the requests that take this long (traceThreshold in v3_server.go). */
  private static final double TRACED_SECONDS = 0.1;

  private static final String NO_SPACE = "no space left on device";
  private static final String NO_DESCRIPTOR = "too many open files";

  /** The errors that a TLS client gets from a port without TLS. */
  private static final List<String> WITHOUT_TLS =
      List.of("HTTP response to HTTPS client", "malformed HTTP response");

  private static final KnownError NO_OWN_CERTIFICATE =
      new KnownError(
          Cause.CERTIFICATE_FILE,
          "New connections fail because the member cannot load its own certificate.",
          List.of());

  private final OwnText own;
  private final PeerNames peers;
  private final ClientCounter clients;

  /**
   * Creates a converter.
   *
   * @param peers receives the names and addresses of other members
   * @param clients receives the clients of slow requests
   */
  MessageEvents(OwnText own, PeerNames peers, ClientCounter clients) {
    this.own = own;
    this.peers = peers;
    this.clients = clients;
  }

  /** Adds the events for a line whose message has a reader. */
  void read(LogMessage message, LogLine line) {
    LogStream writer = line.writer();
    LineRule how = message.rule();
    switch (how.reader()) {
      case NONE, FAILED_CHECK, REJECTED -> {}
      case EVENT -> line.add(event(how));
      case QUOTE -> quote(line, event(how), message);
      case ERROR -> line.quoted(event(how), "", own.error());
      case TOOK -> line.took(event(how), "", seconds(how));
      case PEER -> about(line, event(how), peer(how));
      case SENDER -> sender(line, message);
      case REQUEST -> request(line);
      case REQUEST_STATS -> requestStats(line);
      case TRACE -> trace(line);
      case STREAM_OPENED -> {
        writer.id(own.word("local-member-id", null));
        stream(writer, peer(how), true);
      }
      case STREAM_LOST -> {
        stream(writer, peer(how), false);
        writer.id(own.word("local-member-id", null));
        lost(line, peer(how));
      }
      case PEER_URL -> {
        String peer = own.word("remote-member-id", "of member ");
        peers.address(peer, own.word("address", "peerURL("));
        about(line, EventType.UNREACHABLE, peer);
      }
      case NOT_PUBLISHED -> {
        published(writer);
        addIf(line, EventType.NOT_PUBLISHED, "timed out", "deadline exceeded");
        if (own.contains("timed out") || own.contains("deadline exceeded")) {
          writer.address().mismatch().ifPresent(text -> line.quoted(EventType.MOVED, "", text));
        }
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
        line.took(EventType.COMPACTION, "", own.seconds("took", "(took "));
      }
      case SERVES -> {
        published(writer);
        writer.worked(line.at());
      }
      case PEER_ADDED -> added(line);
      case PEER_REMOVED -> {
        String id = own.word("removed-remote-peer-id", "removed member ");
        peers.remove(id);
        line.about(EventType.MEMBER_REMOVED, id);
      }
      case STARTED -> {
        names(own.field("initial-cluster"));
        writer.name(own.word("name", null));
        writer.timing(
            own.seconds("heartbeat-interval", null), own.seconds("election-timeout", null));
        writer
            .address()
            .started(own.words("initial-advertise-peer-urls"), own.words("listen-peer-urls"));
        writer.preVotes(!own.field("pre-vote").equals("false"));
        writer.started(line);
      }
      case REVISION -> {
        String revision = own.field("current-rev");
        if (writer.opensRestored(revision)) {
          line.quoted(EventType.RESTORED, "", "revision " + revision);
        }
      }
      case COMPACTION_RESUMED -> {
        if (writer.restoredAt(own.field("scheduled-compact-revision"))) {
          line.add(EventType.REVISION_BUMPED);
        }
      }
      case MEMBER -> {
        writer.id(own.word("local-member-id", "starting member "));
        if (!own.contains("restarting ")) {
          line.add(EventType.STARTED_EMPTY);
        }
      }
      case NAME -> {
        writer.name(own.word(null, "name = "));
        writer.opened(line.at());
      }
      case ROUTINE -> writer.id(own.word("local-member-id", null));
      case LEADER -> node(line);
    }
  }

  private static EventType event(LineRule how) {
    return Objects.requireNonNull(how.event());
  }

  private String peer(LineRule how) {
    return own.word(how.field(), how.before());
  }

  private double seconds(LineRule how) {
    return own.seconds(how.field(), how.before());
  }

  /** Adds an event that quotes the line, with the cause and the meaning of its message. */
  private void quote(LogLine line, EventType type, @Nullable LogMessage message) {
    Cause cause = message == null ? null : message.cause();
    cause = cause == null && type == EventType.FAILED ? Cause.OPERATION_FAILED : cause;
    line.explained(
        type,
        own.failure(),
        message == null || cause == null
            ? null
            : new KnownError(cause, message.meaning(), List.of()));
  }

  /** Records the ID and name that a member publishes after it starts. */
  private void published(LogStream writer) {
    writer.id(own.word("local-member-id", null));
    writer.name(own.word(null, "{Name:"));
  }

  /** Adds an event if the line contains any of these texts. */
  private void addIf(LogLine line, EventType type, String... texts) {
    for (String text : texts) {
      if (own.contains(text)) {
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
    double took = own.seconds("took", "took too long (");
    took = Double.isNaN(took) ? own.seconds("took", "took too long [") : took;
    if (!Double.isNaN(took)) {
      line.writer().warnedOfRequest(line.at());
      // A read or a login changes no data.
      boolean reads = own.contains("read-only ") || own.isLogin();
      line.request(
          reads ? EventType.SLOW_REQUEST : EventType.SLOW_APPLY,
          took,
          line.writer().needsKeys(line.at(), took) ? own.slowRequest(took) : Optional.empty());
    }
  }

  /** Adds what a slow request waited for. */
  private void trace(LogLine line) {
    double took = own.seconds("duration", null);
    if (!(took >= TRACED_SECONDS)) {
      return;
    }
    // Before etcd 3.7, the operation ends the message.
    String operation = own.lastWord("] ") + own.field("operation");
    boolean read = operation.equals("range");
    // With a high --warning-apply-duration, the trace is all that a slow read leaves.
    if (read && took >= HARMFUL_SECONDS && !line.writer().warnsOfRequests(line.at())) {
      line.took(EventType.SLOW_REQUEST, "", took);
    }
    if (read) {
      if (own.tracesOneKey() && own.step("in-memory index tree") > took / 2) {
        line.took(EventType.LOCK_WAIT, "", took);
      }
      return;
    }
    boolean loop = operation.equals("linearizableReadLoop");
    double raft = own.step(loop ? "'read index received" : "'process raft request");
    if (raft > took / 2) {
      line.took(EventType.RAFT_WAIT, "", took);
    }
    if (loop && line.writer().missedRetries(raft)) {
      line.add(EventType.LATE_TIMER);
    }
  }

  private void requestStats(LogLine line) {
    double took = own.seconds("time spent", null);
    if (took >= HARMFUL_SECONDS && WRITES.stream().anyMatch(own::contains)) {
      line.took(EventType.SLOW_REQUEST, "", took);
      // Every response has a header, so one of size 0 is an error.
      if (took >= TIMEOUT_SECONDS && own.word("response size", null).equals("0")) {
        line.add(EventType.WRITE_TIMED_OUT);
      }
    }
    if (took >= SLOW_SECONDS
        && line.writer().inTimeRange(line.at())
        && (own.contains("/etcdserverpb.KV/") || own.contains("/etcdserverpb.Lease/"))) {
      String remote = own.word("remote", null);
      int port = remote.lastIndexOf(':');
      if (port > 0 && port <= LONGEST_ADDRESS) {
        long bytes = own.size("request size") + own.size("response size");
        clients.add(
            line.at(),
            new ClientRequests(remote.substring(0, port), line.writer().lineKey(), 1, bytes));
      }
    }
  }

  private void about(
      LogLine line, EventType type, @Nullable String field, @Nullable String before) {
    about(line, type, own.word(field, before));
  }

  private void about(LogLine line, EventType type, String peer) {
    peers.peer(peer);
    Matcher lookup = LOOKUP.matcher(own.contains("dial tcp: lookup ") ? own.error() : "");
    boolean unresolved = lookup.find();
    if (type == EventType.UNREACHABLE || type == EventType.PEER_INACTIVE) {
      line.writer().peers().outbound(peer, !unresolved && own.contains("connection refused"));
      line.writer().peers().failed(line.at());
    }
    if (unresolved) {
      // The rest of the error is about the DNS server, and says nothing about the peer.
      peers.host(peer, lookup.group(1));
      String server = Objects.requireNonNullElse(lookup.group(2), "");
      line.quoted(type, peer, "lookup " + lookup.group(1) + server + ": " + lookup.group(3));
      return;
    }
    if (own.contains(NO_DESCRIPTOR)) {
      // Skip lines at level error or above, because classify adds the event for them.
      if (!own.level().isError()) {
        line.add(EventType.DESCRIPTORS_EXHAUSTED);
      }
      return;
    }
    // "tls: internal error" means that the peer has no certificate of its own. It does not mean
    // that the peer rejected this member's certificate.
    boolean refused = own.contains("remote error: tls: ") && !own.contains("tls: internal error");
    // etcd loads its certificate again for each connection to a peer.
    boolean unreadable =
        type == EventType.UNREACHABLE && ErrorSign.OWN_CERTIFICATE_UNREADABLE.isIn(own.error());
    if (refused
        || unreadable
        || own.contains("x509: ")
        || WITHOUT_TLS.stream().anyMatch(own::contains)) {
      Matcher dialed = DIALED.matcher(own.error());
      if (dialed.find()) {
        peers.host(peer, dialed.group(1));
      }
      line.quoted(EventType.CERTIFICATE_REFUSED, peer, own.error());
      return;
    }
    if (showsShutdown(line, peer)) {
      line.quoted(EventType.CONNECTION_CLOSED, peer, "EOF");
    }
    line.quoted(type, peer, reason(type));
    if (own.contains("connection refused")) {
      line.about(EventType.REFUSED, peer);
    }
    if (own.contains("dial tcp ")) {
      peers.address(peer, own.word(null, "dial tcp "));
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
    return own.contains(" failed to find local node ")
        || (own.contains("failed to dial ") && line.writer().justEndedStream(peer, line.at()));
  }

  /**
   * Returns the event type for a Raft message that was dropped because the send buffer was full. If
   * the peer is inactive, a full buffer does not indicate a slow link.
   */
  private EventType dropped() {
    if (!own.field("remote-peer-active").equals("false")) {
      return EventType.QUEUE_FULL;
    }
    return own.field("message-type").equals("MsgHeartbeat")
        ? EventType.HEARTBEAT_DROPPED
        : EventType.UNREACHABLE;
  }

  private String reason(EventType type) {
    return switch (type) {
      case UNREACHABLE -> REASONS.stream().filter(own::contains).findFirst().orElse("");
      case OTHER_CLUSTER -> "cluster ID mismatch";
      default -> "";
    };
  }

  /**
   * Records a clock difference, unless one late response accounts for it. The logged round trip is
   * an average, in which that response has a weight of 1/8 (xiang90/probing, status.go).
   */
  private void clock(LogLine line) {
    double drift = own.seconds("clock-drift", "too high [");
    boolean late = 8 * own.seconds("rtt", null) >= drift;
    if (!late) {
      line.took(EventType.CLOCK_DIFFERENCE, own.word("remote-peer-id", "against peer "), drift);
    }
  }

  /**
   * Records a lost Raft stream to a peer. Records nothing if the member closed the connection
   * itself while shutting down.
   */
  private void lost(LogLine line, String peer) {
    if (!own.contains(" writer)")) {
      line.writer().streamEnded(own.contains(" reader)") ? peer : "", line.at());
    }
    if (own.contains("EOF")) {
      peers.peer(peer);
      line.quoted(
          EventType.CONNECTION_CLOSED,
          peer,
          own.contains("unexpected EOF") ? "unexpected EOF" : "EOF");
    } else if (!own.contains("context canceled")) {
      about(line, EventType.STREAM_LOST, peer);
    }
  }

  /** Notes a stream that opened or ended. A stream that this member writes is the peer's call. */
  private void stream(LogStream writer, String peer, boolean open) {
    if (own.contains(" writer)") || !own.field("stream-writer-type").isEmpty()) {
      writer.peers().inbound(peer, open);
    } else if (open) {
      writer.peers().outbound(peer, false);
    }
  }

  /**
   * Handles a request that the peer port refused for its headers. Only a member sends an ID in
   * them, so a request without one is from a port scanner or a misdirected client.
   */
  private void sender(LogLine line, LogMessage message) {
    String id = own.sender();
    EventType type = event(message.rule());
    if (id.isEmpty() || !line.writer().mayLackPeer(line.at())) {
      return;
    }
    if (type == EventType.FAILED) {
      quote(line, type, message);
    } else {
      // A text log has the ID of the sender's cluster instead.
      about(line, type, own.isZap() ? id : "");
    }
  }

  /**
   * Adds the event for a failed inbound handshake, unless the caller may be a stranger. It must be
   * a peer, or the fault must be the member's own.
   */
  void handshake(Handshake handshake, LogLine line) {
    LogStream writer = line.writer();
    if (handshake.reason() == Handshake.Reason.OWN_CERTIFICATE) {
      line.explained(EventType.FAILED, handshake.text(), NO_OWN_CERTIFICATE);
    } else if ((handshake.reason() == Handshake.Reason.ADDRESS_NOT_LISTED
            && writer.mayLackPeer(line.at()))
        || (handshake.reason() == Handshake.Reason.REJECTED
            && !handshake.clientPort()
            && peers.on(handshake.host()).filter(writer::awaits).isPresent())) {
      line.quoted(EventType.CERTIFICATE_REFUSED, handshake.host(), handshake.error());
    }
  }

  /**
   * Handles {@code added member ID [URL] to cluster ID}. Also handles the equivalent message that
   * etcd logs after a restart with existing data. During startup, a member logs "added member"
   * again for every member that joined earlier.
   */
  private void added(LogLine line) {
    for (String prefix : List.of("added-peer", "recovered-remote", "updated-remote")) {
      String member =
          own.word(prefix.equals("added-peer") ? "added-peer-id" : prefix + "-peer-id", null);
      if (!member.isEmpty() && line.writer().is(member)) {
        line.writer().address().listed(own.words(prefix + "-peer-urls"));
      }
    }
    String id = own.word("added-peer-id", "added member ");
    if (id.isEmpty()) {
      peers.address(
          own.word("recovered-remote-peer-id", null), own.word("recovered-remote-peer-urls", null));
      return;
    }
    peers.address(id, own.word("added-peer-peer-urls", "["));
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
    line.writer().id(own.word(null, "raft.node: "));
    line.writer().elected();
    if (own.contains(" elected leader ")) {
      line.writer().worked(line.at());
      about(line, EventType.LEADER_FOUND, null, "elected leader ");
    } else if (own.contains(" changed leader ")) {
      about(line, EventType.LEADER_LOST, null, "changed leader from ");
      about(line, EventType.LEADER_FOUND, null, " to ");
    } else if (own.contains(" lost leader ")) {
      line.writer().preVote(line.at());
      about(line, EventType.LEADER_LOST, null, "lost leader ");
    }
  }

  /** Adds the events that follow from the level of a line and from the class of its message. */
  void classify(@Nullable LogMessage message, LogLine line) {
    Level level = own.level();
    if (level.isError() && (message == null || message.rule().event() != EventType.NO_SEGMENT)) {
      addIf(line, EventType.VOLUME_FULL, NO_SPACE);
      addIf(line, EventType.DESCRIPTORS_EXHAUSTED, NO_DESCRIPTOR);
    }
    LogMessage.Kind kind =
        message == null || message.hasReader() ? LogMessage.Kind.HARMLESS : message.kind();
    // The fatal line that follows a warning may no longer say that the volume is full.
    boolean exits =
        kind == LogMessage.Kind.EXIT && (level == Level.UNKNOWN || own.contains(NO_SPACE));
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
