package io.etcdprobe.core.incident;

import io.etcdprobe.core.common.json.Keyed;
import java.util.List;

/**
 * Input that would make the cause of an incident more certain.
 *
 * @param kind the type of input
 * @param members the members that it should come from; empty if the kind names none. For
 *     member-name, the ID to look up, followed by the names that it may have
 */
public record MissingInput(Kind kind, List<String> members) {

  /** The type of input. */
  public enum Kind implements Keyed {
    /** The log of a member that was not read at all. */
    LOG,
    /** The log of the leader, whose name is unknown. */
    LEADER_LOG,
    /** The log of any other member, because none is known by name. */
    OTHER_LOG,
    /** The log of a member that ran while the quorum may have been lost. */
    WITNESS_LOG,
    /** The name that belongs to a member ID. */
    MEMBER_NAME,
    /** The first lines after etcd started. */
    STARTUP_LOG,
    /** The name of a container that the kernel killed. */
    CONTAINER_NAME,
    /** Any data of members whose inputs do not cover the incident. */
    LOGS_OR_METRICS,
    /** The metrics of members that have none from that time. */
    METRICS,
    /** The logs of members that have none from that time. */
    LOGS,
    /** The logs of all members, because only other programs' logs were read. */
    ETCD_LOGS,
    /** The logs of all members. */
    ALL_LOGS,
    /** The metrics of all members. */
    ALL_METRICS
  }

  public MissingInput {
    members = List.copyOf(members);
  }

  /** Creates a request for input from the given members. */
  public static MissingInput of(Kind kind, String... members) {
    return new MissingInput(kind, List.of(members));
  }
}
