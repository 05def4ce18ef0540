package io.etcdprobe.core.canstop;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decides whether a member may be stopped, so that the cluster keeps accepting writes. */
public final class StopJudge {

  private StopJudge() {}

  /**
   * Returns the answer by the latest readings, whatever their age, and without regard to a hold.
   *
   * @param time of the facts
   * @param member one of the cluster's
   */
  public static StopAnswer judge(
      Instant time, ClusterAvailability cluster, MemberAvailability member, StopPurpose purpose) {
    return judge(time, cluster, member, purpose, Instant.MIN);
  }

  /** Returns the answer for each member as if it alone were stopped; none if nothing is known. */
  public static List<StopAnswer> all(
      Instant time, @Nullable ClusterAvailability cluster, StopPurpose purpose) {
    return cluster == null
        ? List.of()
        : cluster.members().stream().map(member -> judge(time, cluster, member, purpose)).toList();
  }

  /**
   * Returns an answer that a caller may act on. It is a yes only if readings from after the
   * question prove it, and if nobody has a hold for another member.
   *
   * @param question when the caller asked, by the same clock as {@code time}
   */
  public static StopAnswer confirm(
      Instant time,
      ClusterAvailability cluster,
      MemberAvailability member,
      StopPurpose purpose,
      Instant question) {
    StopAnswer answer = judge(time, cluster, member, purpose, question);
    ClusterAvailability.HoldReading reading = cluster.hold();
    StopHold hold = reading == null ? null : reading.held();
    if (hold != null && !hold.member().equals(member.id())) {
      return answer.refused(hold);
    }
    if (!answer.allowed()) {
      return answer.held(hold);
    }
    if (reading == null || reading.time().isBefore(question)) {
      return answer.with(StopReason.unknown("the hold has not been read yet", null));
    }
    return reading.error() == null
        ? answer.held(hold)
        : answer.with(StopReason.unknown(reading.error(), null));
  }

  private static StopAnswer judge(
      Instant time,
      ClusterAvailability cluster,
      MemberAvailability member,
      StopPurpose purpose,
      Instant notBefore) {
    QuorumCheck quorum = new QuorumCheck(cluster, member, purpose, notBefore);
    List<StopReason> reasons = new ArrayList<>(quorum.check());
    if (cluster.listError() == null) {
      reasons.addAll(AlarmCheck.check(cluster, member, purpose));
      reasons.addAll(DataCheck.check(cluster, member));
      reasons.addAll(CertificateCheck.check(time, cluster, member, purpose));
      reasons.addAll(ApiServerCheck.check(time, cluster, member, notBefore));
      reasons.addAll(VersionCheck.check(cluster, member, purpose));
      reasons.addAll(VolumeSpaceCheck.check(member, purpose));
    }
    MemberAvailability successor = member.leader() ? successor(cluster, member) : null;
    if (successor != null) {
      reasons.add(
          StopReason.note(
              "it is the leader",
              "To move the leadership to "
                  + successor.name()
                  + " before the stop, add --move-leader."));
    }
    StopVerdict verdict =
        reasons.stream()
            .map(StopReason::verdict)
            .max(Comparator.naturalOrder())
            .orElse(StopVerdict.YES);
    if (verdict == StopVerdict.YES) {
      reasons.addFirst(StopReason.note(quorum.margin(), null));
    }
    return new StopAnswer(
        time,
        null,
        member.name(),
        member.id(),
        purpose.kind(),
        purpose.versionText(),
        verdict,
        reasons,
        successor == null ? null : successor.name(),
        null);
  }

  /**
   * Returns the member that is best able to take the leadership; null if none can. It prefers the
   * voter that can reach the most peers, and then one without an impairment.
   */
  public static @Nullable MemberAvailability successor(
      ClusterAvailability cluster, MemberAvailability leader) {
    return cluster.voters().stream()
        .filter(voter -> !voter.equals(leader) && voter.keepsUp())
        .filter(voter -> !DataCheck.isOutlier(cluster, voter))
        .min(
            Comparator.comparingInt(StopJudge::peers)
                .reversed()
                .thenComparing(voter -> voter.impairment() != null))
        .orElse(null);
  }

  private static int peers(MemberAvailability voter) {
    MemberAvailability.Links links = voter.links();
    return links == null ? 0 : links.atMost();
  }
}
