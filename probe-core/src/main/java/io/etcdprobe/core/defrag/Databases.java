package io.etcdprobe.core.defrag;

import io.etcdprobe.core.member.Alarm;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of a cluster's databases, as needed to plan a defragmentation.
 *
 * @param members the members that responded
 * @param failure the first member that did not respond, or null if all did
 * @param alarms the active alarms
 * @param revision the highest revision that all members have applied
 * @param history whether older revisions are still stored
 * @param kubernetes whether Kubernetes is known to use the cluster
 */
public record Databases(
    List<Member> members,
    @Nullable Failure failure,
    List<Alarm> alarms,
    long revision,
    boolean history,
    boolean kubernetes) {

  /**
   * One member's database.
   *
   * @param id the member ID in lowercase hexadecimal
   * @param bytes the size of the file
   * @param inUseBytes the part of the file that is in use. It can be stale after a compaction
   * @param quotaBytes the quota; infinite if it is disabled, and NaN if it is unknown
   * @param freeDiskBytes the free space on the database's volume; null if unknown
   * @param earlierPauseNanos the mean duration of its defragmentations since it started; null if
   *     there were none
   */
  public record Member(
      String name,
      String id,
      boolean learner,
      boolean leader,
      long bytes,
      long inUseBytes,
      double quotaBytes,
      @Nullable Long freeDiskBytes,
      @Nullable Long earlierPauseNanos) {}

  /** A member whose database could not be read, the error, and whether it is defragmenting. */
  public record Failure(String member, String error, boolean defragmenting) {}

  /** Copies the lists. */
  public Databases {
    members = List.copyOf(members);
    alarms = List.copyOf(alarms);
  }

  /** Returns whether an alarm of this type is active for any member. */
  public boolean raised(String type) {
    return alarms.stream().anyMatch(alarm -> alarm.type().equals(type));
  }
}
