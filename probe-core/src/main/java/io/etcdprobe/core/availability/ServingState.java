package io.etcdprobe.core.availability;

import io.etcdprobe.core.common.json.Keyed;

/** Whether a member is serving as part of the cluster, and if not, why. */
public enum ServingState implements Keyed {
  /**
   * The member responds to requests that need a quorum, or it writes the entries that the leader
   * commits.
   */
  SERVING(""),
  /** The member lacks entries that were committed seconds ago. */
  BEHIND("is behind or stuck"),
  /** The member applies new entries, but too slowly to respond to a read in time. */
  SLOW("applies writes but times out"),
  /** The member is receiving the whole database from another member. */
  RECEIVING_SNAPSHOT("is receiving a snapshot"),
  /** The member is rewriting its database and applies no entries until it finishes. */
  DEFRAGMENTING("is being defragmented"),
  /** The member is running but has no leader. */
  NO_LEADER("has no leader"),
  /** The member does not respond. */
  DOWN("is not responding"),
  /** The member was added to the cluster but has never been started. */
  NEVER_STARTED("has never been started"),
  /** The collected data does not prove that the member is serving. */
  UNKNOWN("could not be checked");

  private final String text;

  ServingState(String text) {
    this.text = text;
  }

  /**
   * Returns the phrase that follows a member's name to explain why it is not serving. The phrase is
   * empty for a serving member.
   */
  public String text() {
    return text;
  }
}
