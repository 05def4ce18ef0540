package io.etcdprobe.core.canstop;

import io.etcdprobe.core.common.json.Keyed;

/** Whether a member takes part in the cluster's work. */
public enum ServingState implements Keyed {
  /** It answers requests that need the quorum, or writes what the leader commits. */
  SERVING(""),
  /** It lacks entries that were committed seconds ago. */
  BEHIND("is behind or stuck"),
  /** Another member sends it the whole database. */
  RECEIVING_SNAPSHOT("is receiving a snapshot"),
  /** It rewrites its database and applies nothing meanwhile. */
  DEFRAGMENTING("is being defragmented"),
  /** It runs, but follows no leader. */
  NO_LEADER("has no leader"),
  /** It does not answer. */
  DOWN("is not responding"),
  /** It was added and has never been started. */
  NEVER_STARTED("has never been started"),
  /** Nothing proves that it serves. */
  UNKNOWN("could not be checked");

  private final String text;

  ServingState(String text) {
    this.text = text;
  }

  /** What follows the member's name in a sentence about why it does not count; else empty. */
  String text() {
    return text;
  }
}
