package io.etcdprobe.core.canstop;

import io.etcdprobe.core.availability.ClusterAvailability;
import io.etcdprobe.core.availability.MemberAvailability;
import io.etcdprobe.core.common.quorum.Majority;
import io.etcdprobe.core.common.text.Step;
import java.util.List;

/**
 * Refuses a stop while members hold different data. If a member with the correct data stops, more
 * clients read the wrong data, and the correct data could be lost. So only a member that differs
 * from the majority may be stopped.
 */
final class DataCheck {

  private DataCheck() {}

  static List<StopReason> check(ClusterAvailability cluster, MemberAvailability member) {
    if (isOutlier(cluster, member)) {
      return List.of(
          StopReason.note(
              "its data differs from that of "
                  + MemberAvailability.names(differing(cluster, member)),
              member.etcdctl(
                  "Save its data first, in case it is the right copy",
                  "snapshot save diverged.db")));
    }
    List<MemberAvailability> outliers =
        cluster.members().stream().filter(each -> isOutlier(cluster, each)).toList();
    if (!outliers.isEmpty()) {
      String names = MemberAvailability.names(outliers);
      return List.of(
          StopReason.no(
              "the data of " + names + " differs from that of the majority",
              Step.of("Replace " + Step.name(names) + " first.")));
    }
    if (cluster.members().stream().anyMatch(each -> !each.differsFrom().isEmpty())) {
      return List.of(
          StopReason.no(
              "the members hold different data, and no majority agrees",
              cluster.etcdctl("Compare the members", "endpoint hashkv --cluster")));
    }
    return cluster.comparing()
        ? List.of(StopReason.unknown("the members' data is still being compared"))
        : List.of();
  }

  /**
   * Returns whether this member's data differs from the majority. This requires a majority of the
   * voters that all hold the same data.
   */
  static boolean isOutlier(ClusterAvailability cluster, MemberAvailability member) {
    List<MemberAvailability> others = differing(cluster, member);
    return others.stream()
        .map(
            one -> others.stream().filter(other -> !one.differsFrom().contains(other.id())).count())
        .anyMatch(agreeing -> Majority.reached(agreeing, cluster.voters().size()));
  }

  private static List<MemberAvailability> differing(
      ClusterAvailability cluster, MemberAvailability member) {
    return cluster.voters().stream()
        .filter(other -> other.id() != null && member.differsFrom().contains(other.id()))
        .toList();
  }
}
