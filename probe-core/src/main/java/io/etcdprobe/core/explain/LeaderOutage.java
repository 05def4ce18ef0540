package io.etcdprobe.core.explain;

import static com.fasterxml.jackson.annotation.JsonProperty.Access.READ_ONLY;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.etcdprobe.core.explain.event.TimeRange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A time without a leader, by the logs of members: from the first that lost its leader to the first
 * that has the next one.
 *
 * @param time when it was; if no log shows its end, up to the last line of that time
 * @param ended whether a log shows the next leader
 * @param member that lost its leader first
 * @param leader that it lost; null if its log does not name it
 * @param silent whether the sources have nothing of that leader from that time: then only its own
 *     log can show why it fell silent
 * @param voters how many members the sources name
 * @param out the members whose absence left no quorum; empty if there may have been one
 */
@JsonPropertyOrder("quorumLost")
public record LeaderOutage(
    TimeRange time,
    boolean ended,
    String member,
    @Nullable String leader,
    boolean silent,
    int voters,
    List<String> out) {

  /**
   * What usually makes a leader fall silent. It is what operators and etcd's maintainers report
   * most (etcd's FAQ, "What does the etcd warning 'failed to send out heartbeat on time' mean?").
   */
  public static final String EXPERIENCE =
      "The usual causes are the leader's disk, then its CPU, then the network. The sources do not"
          + " confirm any of them.";

  /** Takes a copy of the list. */
  public LeaderOutage {
    out = List.copyOf(out);
  }

  /** Whether too few members were left to elect a leader. */
  @JsonProperty(access = READ_ONLY)
  public boolean quorumLost() {
    return !out.isEmpty();
  }
}
