package io.etcdprobe.watch.explain.log;

import io.etcdprobe.core.explain.event.EventStore;
import io.etcdprobe.core.explain.event.EventType;
import io.etcdprobe.core.explain.evidence.PeerNames;

/** Makes events of raft's messages, which are about elections. Use from one thread. */
final class RaftEvents {

  private static final int MOST_VOTERS = 30;

  /** {@code sent MsgVote request to ID}, or {@code sent vote request to ID} until etcd 3.1. */
  private static final String ASKED = "ote request to ";

  private final LineFields words;
  private final PeerNames peers;
  private final long fromNanos;
  private final long toNanos;
  private final VoteRequests votes = new VoteRequests();

  /**
   * @param shape of the line that is read
   * @param peers takes which other members there are
   * @param fromNanos requests for votes before this time, since the epoch, are left out
   * @param toNanos those after this time are left out
   */
  RaftEvents(LineParts shape, PeerNames peers, long fromNanos, long toNanos) {
    this.words = new LineFields(shape);
    this.peers = peers;
    this.fromNanos = fromNanos;
    this.toNanos = toNanos;
  }

  /** Adds the vote requests of other logs. */
  void merge(RaftEvents other) {
    votes.merge(other.votes);
  }

  /** Adds what only all lines together show. Call it once, at the end. */
  void finish(EventStore events) {
    votes.addLate(events);
  }

  /** Takes a line of raft, which begins with the member's identifier. */
  void read(LogLine line, String id) {
    LogStream writer = line.writer();
    if (words.contains(" is starting a new election")) {
      campaign(line);
    } else if (words.contains(" became leader at term ")) {
      line.add(EventType.BECAME_LEADER);
      if (writer.votesAlone()) {
        line.add(EventType.LEADS_ALONE);
      }
    } else if (words.contains(" stepped down to follower since quorum is not active")) {
      line.add(EventType.QUORUM_INACTIVE);
    } else if (words.contains(" no leader at term ")) {
      line.add(EventType.REQUEST_WITHOUT_LEADER);
    } else if (words.contains(" received MsgTimeoutNow from ")) {
      line.about(EventType.HANDED_OVER, words.word(null, "MsgTimeoutNow from "));
    } else if (words.contains(" starts to transfer leadership to ")) {
      line.about(EventType.HANDING_OVER, words.word(null, "leadership to "));
    } else if (words.contains(" received a MsgAppResp message with ")
        || words.contains(" received a MsgHeartbeatResp message with ")) {
      line.about(EventType.HIGHER_TERM, words.word(null, "higher term from "));
    } else if (words.contains("VoteResp from ")) {
      writer.vote(words.word(null, "VoteResp from ").equals(id));
    } else if (words.contains("Vote ") || words.contains(ASKED)) {
      vote(line, id);
    } else if (words.contains(" switched to configuration voters=(")) {
      voters();
    } else if (words.contains(" became follower at term ")) {
      writer.term(words.word(null, "became follower at term "));
    } else if (!words.contains(" became ") && !words.contains(" received ")) {
      return;
    }
    writer.id(id);
  }

  /** Several lines are about one election. */
  private static void campaign(LogLine line) {
    if (line.writer().campaigns(line.at())) {
      line.add(EventType.CAMPAIGN);
    }
  }

  /** {@code switched to configuration voters=(ID ID ID)}: in decimal until etcd 3.6. */
  private void voters() {
    for (String id : words.between("voters=(", ')').split(" ", MOST_VOTERS)) {
      try {
        boolean hexadecimal = id.chars().anyMatch(Character::isLetter);
        peers.peer(hexadecimal ? id : Long.toHexString(Long.parseUnsignedLong(id)));
      } catch (NumberFormatException none) {
        return;
      }
    }
  }

  private void vote(LogLine line, String member) {
    String asked = words.word(null, ASKED);
    if (!asked.isEmpty()) {
      peers.peer(asked);
      line.writer().vote(false);
      campaign(line);
    } else if (words.contains("lease is not expired")) {
      line.about(EventType.VOTE_IGNORED, words.word(null, "Vote from "));
    }
    if (line.latest() > line.at() || line.at() < fromNanos || line.at() > toNanos) {
      return;
    }
    String kind = words.contains("MsgPreVote") ? "MsgPreVote" : "MsgVote";
    if (words.contains(" sent " + kind + " request to ")) {
      votes.sent(request(member, words.word(null, "request to "), kind, "at term "), line.at());
    } else if (words.contains("received a MsgVote message with higher term from ")) {
      votes.read(request(words.word(null, "term from "), member, kind, "[term: "), line);
    } else if (words.contains(" cast MsgPreVote for ")) {
      votes.read(request(words.word(null, "MsgPreVote for "), member, kind, "at term "), line);
    } else if (words.contains(" MsgPreVote from ")) {
      votes.read(request(words.word(null, "MsgPreVote from "), member, kind, "at term "), line);
    }
  }

  private VoteRequests.Request request(String from, String to, String kind, String beforeTerm) {
    return new VoteRequests.Request(from, to, kind, words.lastWord(beforeTerm));
  }
}
