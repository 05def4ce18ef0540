package io.etcdprobe.core.canstop;

import io.etcdprobe.core.common.text.Step;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decides whether the cluster will keep accepting writes if a member is stopped. */
public final class StopJudge {

  private StopJudge() {}

  /**
   * Decides whether the member may be stopped, based on the latest data about the cluster. Does not
   * check how old that data is. Also does not check whether somebody has the exclusive permission
   * to stop a member ({@link StopHold}).
   *
   * @param time the time of the cluster state
   * @param member a member of the cluster
   */
  public static StopAnswer judge(
      Instant time, ClusterAvailability cluster, MemberAvailability member, StopPurpose purpose) {
    return judge(time, cluster, member, purpose, Instant.MIN);
  }

  /**
   * Decides for each member whether it may be stopped. Each answer assumes that all other members
   * are left running. Returns an empty list if the cluster state is unknown.
   */
  public static List<StopAnswer> all(
      Instant time, @Nullable ClusterAvailability cluster, StopPurpose purpose) {
    return cluster == null
        ? List.of()
        : cluster.members().stream().map(member -> judge(time, cluster, member, purpose)).toList();
  }

  /**
   * Decides whether the member may be stopped now, for a caller that will really stop it. The
   * answer is yes only if two conditions hold. First, data collected after the caller's request
   * proves that the stop is safe. Second, no other member has the exclusive permission to stop
   * ({@link StopHold}).
   *
   * @param requestTime the time of the caller's request, on the same clock as {@code time}
   */
  public static StopAnswer confirm(
      Instant time,
      ClusterAvailability cluster,
      MemberAvailability member,
      StopPurpose purpose,
      Instant requestTime) {
    StopAnswer answer = judge(time, cluster, member, purpose, requestTime);
    ClusterAvailability.HoldReading reading = cluster.hold();
    StopHold hold = reading == null ? null : reading.held();
    if (hold != null && !hold.member().equals(member.id())) {
      return answer.refused(hold);
    }
    if (!answer.allowed() && !answer.doubtsOnlyElection()) {
      return answer.held(hold);
    }
    if (reading == null || reading.time().isBefore(requestTime)) {
      return answer.with(StopReason.unknown("the hold has not been read yet"));
    }
    return reading.error() == null
        ? answer.held(hold)
        : answer.with(StopReason.unknown(reading.error()));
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
      reasons.addAll(FlagCheck.check(member, purpose));
      reasons.addAll(VolumeSpaceCheck.check(member, purpose));
    }
    MemberAvailability successor = member.leader() ? successor(cluster, member) : null;
    if (successor != null) {
      reasons.add(
          StopReason.note(
              "it is the leader",
              Step.of(
                  "To move the leadership to "
                      + successor.name()
                      + " before the stop, add --move-leader.")));
    }
    StopVerdict verdict =
        reasons.stream()
            .map(StopReason::verdict)
            .max(Comparator.naturalOrder())
            .orElse(StopVerdict.YES);
    if (verdict == StopVerdict.YES) {
      reasons.addFirst(StopReason.note(quorum.margin()));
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
   * Returns the best member to take over the leadership, or null if none can. Prefers the voter
   * that reaches the most peers. If there is a tie, prefers a voter without a known slowdown.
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
