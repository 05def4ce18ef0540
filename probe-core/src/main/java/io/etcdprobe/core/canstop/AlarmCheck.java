package io.etcdprobe.core.canstop;

import io.etcdprobe.core.watch.member.Alarm;
import java.util.ArrayList;
import java.util.List;

/**
 * Refuses a stop while an alarm blocks writes (etcd's applierV3Capped and applierV3Corrupt), unless
 * the stop is part of the cure.
 */
final class AlarmCheck {

  private AlarmCheck() {}

  static List<StopReason> check(
      ClusterAvailability cluster, MemberAvailability member, StopPurpose purpose) {
    List<StopReason> reasons = new ArrayList<>();
    for (Alarm alarm : cluster.alarms()) {
      reasons.add(
          switch (alarm.type()) {
            case Alarm.NOSPACE -> noSpace(cluster, member, purpose);
            case Alarm.CORRUPT -> corrupt(cluster, member);
            default -> StopReason.no("the alarm " + alarm.type() + " is raised", null);
          });
    }
    if (!cluster.alarmsSeen()) {
      reasons.add(StopReason.unknown("no member shows whether an alarm is raised", null));
    }
    return reasons.stream().distinct().toList();
  }

  private static StopReason noSpace(
      ClusterAvailability cluster, MemberAvailability member, StopPurpose purpose) {
    String text = "the NOSPACE alarm blocks writes";
    if (!purpose.stops()) {
      return StopReason.note(text, "after the last defragmentation, run etcdctl alarm disarm");
    }
    boolean raisedIt =
        cluster.alarms().contains(new Alarm(String.valueOf(member.id()), Alarm.NOSPACE));
    return !purpose.removes() && (raisedIt || member.quotaTooSmall())
        ? StopReason.note(
            text, "restart it with a larger --quota-backend-bytes, then run etcdctl alarm disarm")
        : StopReason.no(text, "compact, defragment each member, then run etcdctl alarm disarm");
  }

  /** The member in the alarm only differs from the leader, so the data decides which is corrupt. */
  private static StopReason corrupt(ClusterAvailability cluster, MemberAvailability member) {
    String text = "the CORRUPT alarm blocks writes";
    return DataCheck.isOutlier(cluster, member)
        ? StopReason.note(text, "after its removal, run etcdctl alarm disarm")
        : StopReason.no(
            text + ", and this member is not proven to be the corrupt one",
            "compare the members with etcdctl endpoint hashkv --cluster");
  }
}
