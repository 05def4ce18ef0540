package io.etcdprobe.logs.catalog;

import io.etcdprobe.core.incident.event.EventType;
import org.jspecify.annotations.Nullable;

/**
 * Says how to read a line of etcd.
 *
 * @param event the event that the line shows; null if the reader decides
 * @param field the zap field with the duration or the peer; null if there is none
 * @param before the text before that value in the message; null if there is none
 */
public record LineRule(
    Reader reader, @Nullable EventType event, @Nullable String field, @Nullable String before) {

  static final LineRule NONE = new LineRule(Reader.NONE, null, null, null);

  /** The ways to read a line. */
  public enum Reader {
    /** Only the message's class counts. */
    NONE,
    /** The line is an event. */
    EVENT,
    /** An event that quotes the message and its error. */
    QUOTE,
    /** An event that quotes only the error. */
    ERROR,
    /** An event with a duration. */
    TOOK,
    /** An event about a peer. */
    PEER,
    /** A refused request on the peer port. It counts only if it has a member's or cluster's ID. */
    SENDER,
    /** A failed health check or internal request, which rules out OK after the start. */
    FAILED_CHECK,
    /** Shows only that the log is from etcd, and possibly the member's ID. */
    ROUTINE,
    // Each of the others is the one message, in its zap and capnslog forms, that it is named after.
    REQUEST,
    REQUEST_STATS,
    TRACE,
    STREAM_OPENED,
    STREAM_LOST,
    PEER_URL,
    REJECTED,
    NOT_PUBLISHED,
    UNKNOWN_PEER,
    CLOCK,
    QUEUE_FULL,
    COMPACTED,
    COMPACTION_RESUMED,
    SERVES,
    PEER_ADDED,
    PEER_REMOVED,
    STARTED,
    REVISION,
    MEMBER,
    NAME,
    LEADER
  }
}
