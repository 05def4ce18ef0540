package io.etcdprobe.watch.explain.log;

import io.etcdprobe.core.explain.event.EventStore;
import io.etcdprobe.core.explain.event.EventType;
import io.etcdprobe.core.explain.evidence.PeerNames;
import java.util.function.Predicate;

/** Converts Raft's log messages about elections to events. Not thread-safe. */
final class RaftEvents {

  private static final int MAX_VOTERS = 30;

  /**
   * Matches {@code sent MsgVote request to ID}. Also matches {@code sent vote request to ID}, which
   * etcd 3.1 and earlier log.
   */
  private static final String VOTE_REQUEST = "ote request to ";

  private static final String HIGHER_VOTE = "received a MsgVote message with higher term from ";

  private static final SearchText RAFT_LOGGER = SearchText.of("\"logger\":\"raft\"");

  private final LineFields fields;
  private final PeerNames peers;
  private final long fromNanos;
  private final long toNanos;
  private final VoteRequests votes = new VoteRequests();

  /**
   * Creates a converter for a time range.
   *
   * @param parts the parsed parts of the current line
   * @param peers receives the IDs of other members
   * @param fromNanos vote requests before this time, in nanoseconds since the epoch, are ignored
   * @param toNanos vote requests after this time are ignored
   */
  RaftEvents(LineParts parts, PeerNames peers, long fromNanos, long toNanos) {
    this.fields = new LineFields(parts);
    this.peers = peers;
    this.fromNanos = fromNanos;
    this.toNanos = toNanos;
  }

  /** Adds the vote requests of other logs. */
  void merge(RaftEvents other) {
    votes.merge(other.votes);
  }

  /**
   * Adds the events that can be derived only from all logs together. Call this once, at the end.
   *
   * @param leftOut tests whether the log with a given key must be ignored
   */
  void finish(EventStore events, Predicate<String> leftOut) {
    votes.addLate(events, leftOut);
  }

  /** Reads a Raft log line, which starts with the member ID. */
  void read(LogLine line, String id) {
    LogStream writer = line.writer();
    if (fields.contains(" is starting a new election")) {
      campaign(line);
    } else if (fields.contains(" became leader at term ")) {
      line.add(EventType.BECAME_LEADER);
      if (writer.votesAlone()) {
        line.add(EventType.LEADS_ALONE);
      }
    } else if (fields.contains(" stepped down to follower since quorum is not active")) {
      writer.preVote(line.at());
      line.add(EventType.QUORUM_INACTIVE);
    } else if (fields.contains(" no leader at term ")) {
      line.add(EventType.REQUEST_WITHOUT_LEADER);
    } else if (fields.contains(" received MsgTimeoutNow from ")) {
      line.about(EventType.HANDED_OVER, fields.word(null, "MsgTimeoutNow from "));
    } else if (fields.contains(" starts to transfer leadership to ")) {
      line.about(EventType.HANDING_OVER, fields.word(null, "leadership to "));
    } else if (fields.contains(" sends MsgTimeoutNow to ")) {
      line.about(EventType.HANDING_OVER, fields.word(null, "MsgTimeoutNow to "));
    } else if (fields.contains(" received a MsgAppResp message with ")
        || fields.contains(" received a MsgHeartbeatResp message with ")) {
      line.about(EventType.HIGHER_TERM, fields.word(null, "higher term from "));
    } else if (fields.contains("VoteResp from ")) {
      writer.vote(fields.word(null, "VoteResp from ").equals(id));
    } else if (fields.contains("Vote ") || fields.contains(VOTE_REQUEST)) {
      vote(line, id);
    } else if (fields.contains(" switched to configuration voters=(")) {
      voters(writer);
    } else if (fields.contains(" became follower at term ")) {
      writer.term(fields.word(null, "became follower at term "));
    } else if (!fields.contains(" became ") && !fields.contains(" received ")) {
      return;
    }
    writer.id(id);
  }

  /** Adds one event per election, although each election produces several lines. */
  private static void campaign(LogLine line) {
    if (line.writer().campaigns(line.at())) {
      line.add(EventType.CAMPAIGN);
    }
  }

  /**
   * Records the peers in {@code switched to configuration voters=(ID ID ID)}. The IDs are decimal
   * up to etcd 3.6.
   */
  private void voters(LogStream writer) {
    for (String id : fields.between("voters=(", ')').split(" ", MAX_VOTERS)) {
      try {
        boolean hexadecimal = id.chars().anyMatch(Character::isLetter);
        peers.peer(hexadecimal ? id : Long.toHexString(Long.parseUnsignedLong(id)));
        writer.listsVoters();
      } catch (NumberFormatException none) {
        return;
      }
    }
  }

  private void vote(LogLine line, String member) {
    String asked = fields.word(null, VOTE_REQUEST);
    if (!asked.isEmpty()) {
      peers.peer(asked);
      line.writer().vote(false);
      campaign(line);
    } else if (fields.contains("lease is not expired")) {
      line.about(EventType.VOTE_IGNORED, fields.word(null, "Vote from "));
    }
    if (fields.contains("MsgPreVote")) {
      line.writer().preVote(line.at());
    } else if (fields.contains(HIGHER_VOTE)
        // Only etcd 3.5 and later name the logger, and 3.4 has no pre-votes by default.
        && fields.lineContains(RAFT_LOGGER)
        && line.writer().skippedPreVote(line.at())) {
      line.about(EventType.DIRECT_VOTE, fields.word(null, "term from "));
    }
    if (line.latest() > line.at() || line.at() < fromNanos || line.at() > toNanos) {
      return;
    }
    String kind = fields.contains("MsgPreVote") ? "MsgPreVote" : "MsgVote";
    if (fields.contains(" sent " + kind + " request to ")) {
      votes.sent(request(member, fields.word(null, "request to "), kind, "at term "), line);
    } else if (fields.contains(HIGHER_VOTE)) {
      votes.read(request(fields.word(null, "term from "), member, kind, "[term: "), line);
    } else if (fields.contains(" cast MsgPreVote for ")) {
      votes.read(request(fields.word(null, "MsgPreVote for "), member, kind, "at term "), line);
    } else if (fields.contains(" MsgPreVote from ")) {
      votes.read(request(fields.word(null, "MsgPreVote from "), member, kind, "at term "), line);
    }
  }

  private VoteRequests.Request request(String from, String to, String kind, String beforeTerm) {
    return new VoteRequests.Request(from, to, kind, fields.lastWord(beforeTerm));
  }
}
