package io.etcdprobe.core.canstop;

import io.etcdprobe.core.availability.ClusterAvailability;
import io.etcdprobe.core.availability.MemberAvailability;
import io.etcdprobe.core.availability.NextLeader;
import io.etcdprobe.core.availability.StopHold;
import io.etcdprobe.core.common.limit.Ranked;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.timing.StallRanking;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Decides whether the cluster will keep accepting writes if a member is stopped. */
public final class StopJudge {

  private StopJudge() {}

  /**
   * Decides whether the member may be stopped, based on the latest data about the cluster. Does not
   * check how old that data is, or {@link ClusterAvailability#doubt}. Also does not check whether
   * somebody has the exclusive permission to stop a member ({@link StopHold}).
   *
   * @param time the time of the cluster state
   * @param member a member of the cluster
   * @param ranking helps to choose a successor for the leader, and never changes the verdict
   */
  public static StopAnswer judge(
      Instant time,
      ClusterAvailability cluster,
      MemberAvailability member,
      StopPurpose purpose,
      StallRanking ranking) {
    return judge(time, cluster, member, purpose, Instant.MIN, ranking);
  }

  /**
   * Decides for each member whether it may be stopped. Each answer assumes that all other members
   * are left running. Returns an empty list if the cluster state is unknown.
   */
  public static List<StopAnswer> all(
      Instant time,
      @Nullable ClusterAvailability cluster,
      StopPurpose purpose,
      StallRanking ranking) {
    return cluster == null
        ? List.of()
        : cluster.members().stream()
            .map(member -> doubted(judge(time, cluster, member, purpose, ranking), cluster, member))
            .toList();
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
      Instant requestTime,
      StallRanking ranking) {
    StopAnswer answer =
        doubted(judge(time, cluster, member, purpose, requestTime, ranking), cluster, member);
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

  /** Adds the doubt about all voters, unless the cluster loses no vote. */
  private static StopAnswer doubted(
      StopAnswer answer, ClusterAvailability cluster, MemberAvailability member) {
    return cluster.doubt() != null && member.votes() && answer.purpose() != StopPurpose.Kind.DEFRAG
        ? answer.with(StopReason.unknown(cluster.doubt(), StopReason.WAIT))
        : answer;
  }

  private static StopAnswer judge(
      Instant time,
      ClusterAvailability cluster,
      MemberAvailability member,
      StopPurpose purpose,
      Instant notBefore,
      StallRanking ranking) {
    QuorumCheck quorum = new QuorumCheck(cluster, member, purpose, notBefore);
    List<StopReason> reasons = new ArrayList<>(quorum.check());
    if (cluster.listError() == null) {
      reasons.addAll(AlarmCheck.check(cluster, member, purpose));
      reasons.addAll(DataCheck.check(cluster, member));
      reasons.addAll(CertificateCheck.check(time, cluster, member, purpose));
      reasons.addAll(ApiServerCheck.check(time, cluster, member, purpose, notBefore));
      reasons.addAll(VersionCheck.check(cluster, member, purpose));
      reasons.addAll(FlagCheck.check(member, purpose));
      reasons.addAll(VolumeSpaceCheck.check(member, purpose));
    }
    NextLeader successor = member.leader() ? successor(cluster, ranking).orElse(null) : null;
    if (successor == null) {
      reasons.replaceAll(
          each -> each.equals(ElectionCheck.UNVERIFIED) ? each.withoutAdvice() : each);
    } else {
      reasons.add(
          StopReason.note(
              "it is the leader",
              Step.of(
                  "To move the leadership to "
                      + Step.name(successor.member().name())
                      + " before the stop, add --move-leader."
                      + (successor.reason().isEmpty()
                          ? ""
                          : " It is preferred, because " + successor.reason() + "."))));
    }
    StopVerdict verdict =
        reasons.stream().map(StopReason::verdict).max(Ranked.order()).orElse(StopVerdict.YES);
    if (verdict == StopVerdict.YES) {
      reasons.addFirst(StopReason.note(quorum.margin()));
      ApiServerCheck.note(cluster, member).ifPresent(reasons::add);
    }
    return new StopAnswer(
        time,
        member.name(),
        member.id(),
        purpose.kind(),
        purpose.versionText(),
        verdict,
        reasons,
        successor == null ? null : successor.member().name(),
        null);
  }

  /** Returns who should lead after the leader has stopped. It must be proven to serve. */
  public static Optional<NextLeader> successor(ClusterAvailability cluster, StallRanking ranking) {
    return NextLeader.choose(
        cluster, cluster.voters().stream().filter(MemberAvailability::serves).toList(), ranking);
  }
}
