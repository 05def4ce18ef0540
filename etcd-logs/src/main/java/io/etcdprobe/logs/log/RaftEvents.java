package io.etcdprobe.logs.log;

import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.evidence.PeerNames;

/** Converts one of Raft's log lines about elections to events. */
final class RaftEvents {

  private static final int MAX_VOTERS = 30;

  /**
   * Matches {@code sent MsgVote request to ID}. Also matches {@code sent vote request to ID}, which
   * etcd 3.1 and earlier log.
   */
  private static final String VOTE_REQUEST = "ote request to ";

  private static final String HIGHER_VOTE = "received a MsgVote message with higher term from ";

  private final OwnText own;
  private final PeerNames peers;
  private final VoteRequests votes;

  /**
   * Creates a converter.
   *
   * @param peers receives the IDs of other members
   * @param votes receives the vote requests
   */
  RaftEvents(OwnText own, PeerNames peers, VoteRequests votes) {
    this.own = own;
    this.peers = peers;
    this.votes = votes;
  }

  /** Reads a Raft log line, which starts with the member ID. */
  void read(LogLine line, String id) {
    LogStream writer = line.writer();
    if (own.contains(" is starting a new election")) {
      campaign(line);
    } else if (own.contains(" became leader at term ")) {
      line.add(EventType.BECAME_LEADER);
      if (writer.votesAlone()) {
        line.add(EventType.LEADS_ALONE);
      }
    } else if (own.contains(" stepped down to follower since quorum is not active")) {
      writer.preVote(line.at());
      line.add(EventType.QUORUM_INACTIVE);
    } else if (own.contains(" no leader at term ")) {
      line.add(EventType.REQUEST_WITHOUT_LEADER);
    } else if (own.contains(" received MsgTimeoutNow from ")) {
      line.about(EventType.HANDED_OVER, own.word(null, "MsgTimeoutNow from "));
    } else if (own.contains(" starts to transfer leadership to ")) {
      line.about(EventType.HANDING_OVER, own.word(null, "leadership to "));
    } else if (own.contains(" sends MsgTimeoutNow to ")) {
      line.about(EventType.HANDING_OVER, own.word(null, "MsgTimeoutNow to "));
    } else if (own.contains(" received a MsgAppResp message with ")
        || own.contains(" received a MsgHeartbeatResp message with ")) {
      line.about(EventType.HIGHER_TERM, own.word(null, "higher term from "));
    } else if (own.contains("VoteResp from ")) {
      writer.vote(own.word(null, "VoteResp from ").equals(id));
    } else if (own.contains("Vote ") || own.contains(VOTE_REQUEST)) {
      vote(line, id);
    } else if (own.contains(" switched to configuration voters=(")) {
      voters(writer);
    } else if (own.contains(" became follower at term ")) {
      writer.term(own.word(null, "became follower at term "));
    } else if (!own.contains(" became ") && !own.contains(" received ")) {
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
    for (String id : own.after("voters=(").split("\\)", 2)[0].split(" ", MAX_VOTERS)) {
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
    String asked = own.word(null, VOTE_REQUEST);
    if (!asked.isEmpty()) {
      peers.peer(asked);
      line.writer().vote(false);
      campaign(line);
    } else if (own.contains("lease is not expired")) {
      line.about(EventType.VOTE_IGNORED, own.word(null, "Vote from "));
    }
    if (own.contains("MsgPreVote")) {
      line.writer().preVote(line.at());
    } else if (own.contains(HIGHER_VOTE)
        // Only etcd 3.5 and later name the logger, and 3.4 has no pre-votes by default.
        && own.field("logger").equals("raft")
        && line.writer().skippedPreVote(line.at())) {
      line.about(EventType.DIRECT_VOTE, own.word(null, "term from "));
    }
    if (line.latest() > line.at() || !line.writer().inTimeRange(line.at())) {
      return;
    }
    String kind = own.contains("MsgPreVote") ? "MsgPreVote" : "MsgVote";
    if (own.contains(" sent " + kind + " request to ")) {
      votes.sent(request(member, own.word(null, "request to "), kind, "at term "), line);
    } else if (own.contains(HIGHER_VOTE)) {
      votes.read(request(own.word(null, "term from "), member, kind, "[term: "), line);
    } else if (own.contains(" cast MsgPreVote for ")) {
      votes.read(request(own.word(null, "MsgPreVote for "), member, kind, "at term "), line);
    } else if (own.contains(" MsgPreVote from ")) {
      votes.read(request(own.word(null, "MsgPreVote from "), member, kind, "at term "), line);
    }
  }

  private VoteRequests.Request request(String from, String to, String kind, String beforeTerm) {
    return new VoteRequests.Request(from, to, kind, own.lastWord(beforeTerm));
  }
}
