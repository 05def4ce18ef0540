package io.etcdprobe.core.canstop;

import io.etcdprobe.core.availability.StopHold;
import io.etcdprobe.core.common.limit.Ranked;
import io.etcdprobe.core.common.text.Step;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The decision whether a member may be stopped now.
 *
 * @param time when the decision was made, in UTC
 * @param member the member's etcd name, or its address if it has no name
 * @param id the member ID in lowercase hexadecimal; null if unknown
 * @param purpose the purpose of the stop: restart, defrag, remove or upgrade
 * @param version the target version of an upgrade; null for other purposes
 * @param verdict the worst verdict among the reasons
 * @param reasons at least one reason, worst first
 * @param successor the member to move the leadership to; null if the member to stop is not the
 *     leader or no other member can take over
 * @param hold the active hold, which is the exclusive permission to stop a member of the cluster;
 *     null if there is none or it is unknown
 */
public record StopAnswer(
    Instant time,
    String member,
    @Nullable String id,
    StopPurpose.Kind purpose,
    @Nullable String version,
    StopVerdict verdict,
    List<StopReason> reasons,
    @Nullable String successor,
    @Nullable StopHold hold) {

  /** Sorts the reasons, worst first. A no drops the notes' steps, which say how to go ahead. */
  public StopAnswer {
    reasons =
        reasons.stream()
            .map(each ->
                verdict == StopVerdict.NO && each.verdict() == StopVerdict.YES
                    ? each.withoutAdvice()
                    : each)
            .sorted(Ranked.by(StopReason::verdict).reversed())
            .toList();
  }

  /** Returns an UNKNOWN answer for a case where the required data is missing. */
  public static StopAnswer unknown(Instant time, String member, StopPurpose purpose, String why) {
    return new StopAnswer(
        time,
        member,
        null,
        purpose.kind(),
        purpose.versionText(),
        StopVerdict.UNKNOWN,
        List.of(new StopReason(StopVerdict.UNKNOWN, why, List.of())),
        null,
        null);
  }

  /** Returns whether the member may be stopped. */
  public boolean allowed() {
    return verdict == StopVerdict.YES;
  }

  /**
   * Returns whether the only doubt is that the other members can elect a leader. Moving the
   * leadership removes this doubt.
   */
  public boolean doubtsOnlyElection() {
    return reasons.stream()
        .filter(reason -> reason.verdict() != StopVerdict.YES)
        .toList()
        .equals(List.of(ElectionCheck.UNVERIFIED));
  }

  /**
   * Returns a copy that contains the given {@link StopHold}, which is the exclusive permission to
   * stop one member. If the argument is null, the copy has no hold.
   */
  public StopAnswer held(@Nullable StopHold present) {
    return new StopAnswer(time, member, id, purpose, version, verdict, reasons, successor, present);
  }

  /**
   * Returns a copy that refuses the stop because another caller has the exclusive permission
   * ({@link StopHold}) to stop a different member.
   */
  public StopAnswer refused(StopHold other) {
    return with(new StopReason(
            StopVerdict.NO,
            other.text(),
            other.member().isEmpty()
                ? List.of(Step.etcdctl("Delete the key", "del etcd-probe/hold"))
                : List.of(
                    Step.of(
                        "If that stop was called off, its caller can end the hold with"
                            + " --release."))))
        .held(other);
  }

  /**
   * Returns a copy with one more reason. If the new reason has a worse verdict, the copy takes that
   * verdict.
   */
  public StopAnswer with(StopReason reason) {
    List<StopReason> all = new ArrayList<>(reasons);
    all.add(reason);
    return new StopAnswer(
        time,
        member,
        id,
        purpose,
        version,
        reason.verdict().above(verdict) ? reason.verdict() : verdict,
        all,
        successor,
        hold);
  }
}
