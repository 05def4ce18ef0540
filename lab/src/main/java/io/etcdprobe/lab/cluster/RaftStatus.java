package io.etcdprobe.lab.cluster;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;

/**
 * Holds a member's Raft state as reported at {@code /debug/vars}. That endpoint stays up to date
 * even while the Raft loop is blocked on the disk.
 *
 * @param id the member's ID, in hexadecimal without leading zeros
 * @param leads whether the member considers itself the leader
 * @param lead the ID of the member's current leader, or 0 if it has no leader
 */
record RaftStatus(String id, long term, boolean leads, String lead, long commit, long applied) {

  private static final ObjectMapper JSON = new ObjectMapper();

  /**
   * Parses the response of {@code /debug/vars}.
   *
   * @throws IllegalArgumentException if the response contains no Raft status
   */
  static RaftStatus parse(String debugVars) {
    JsonNode status;
    try {
      status = JSON.readTree(debugVars).path("raft.status");
    } catch (JacksonException malformed) {
      throw new IllegalArgumentException(malformed.getOriginalMessage(), malformed);
    }
    if (!status.path("id").isTextual() || !status.path("term").canConvertToLong()) {
      throw new IllegalArgumentException("no raft.status");
    }
    return new RaftStatus(
        status.path("id").asText(),
        status.path("term").asLong(),
        status.path("raftState").asText().equals("StateLeader"),
        status.path("lead").asText(),
        status.path("commit").asLong(),
        status.path("applied").asLong());
  }
}
