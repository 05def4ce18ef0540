package io.etcdprobe.core.canstop;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Whether a member may be stopped now.
 *
 * @param time when it was judged, UTC
 * @param cluster as the user calls it; null if only one is asked about
 * @param member its etcd name; its address if it has none
 * @param id lower-case hexadecimal; null if unknown
 * @param purpose what it is to be stopped for: restart, defrag, remove or upgrade
 * @param version to upgrade to; null for another purpose
 * @param verdict the worst of the reasons
 * @param reasons at least one, worst first
 * @param successor the member to move the leadership to; null if it does not lead or none can take
 *     it
 * @param hold who holds the cluster's only permission to stop a member; null if nobody does or it
 *     is unknown
 */
public record StopAnswer(
    Instant time,
    @Nullable String cluster,
    String member,
    @Nullable String id,
    StopPurpose.Kind purpose,
    @Nullable String version,
    StopVerdict verdict,
    List<StopReason> reasons,
    @Nullable String successor,
    @Nullable StopHold hold) {

  /** Sorts the reasons. */
  public StopAnswer {
    reasons =
        reasons.stream().sorted(Comparator.comparing(StopReason::verdict).reversed()).toList();
  }

  /** An answer for lack of facts. */
  public static StopAnswer unknown(Instant time, String member, StopPurpose purpose, String why) {
    return new StopAnswer(
        time,
        null,
        member,
        null,
        purpose.kind(),
        purpose.versionText(),
        StopVerdict.UNKNOWN,
        List.of(new StopReason(StopVerdict.UNKNOWN, why, null)),
        null,
        null);
  }

  /** Returns whether the member may be stopped. */
  public boolean allowed() {
    return verdict == StopVerdict.YES;
  }

  /** The same for one of many clusters. */
  public StopAnswer of(String name) {
    return new StopAnswer(
        time, name, member, id, purpose, version, verdict, reasons, successor, hold);
  }

  /** The same with the permission that is in force; null for none. */
  public StopAnswer held(@Nullable StopHold present) {
    return new StopAnswer(
        time, cluster, member, id, purpose, version, verdict, reasons, successor, present);
  }

  /** The same if another caller holds the permission: then no other member may be stopped. */
  public StopAnswer refused(StopHold other) {
    return with(StopReason.no(
            other.text(),
            other.member().isEmpty() ? "Delete the key: `etcdctl del etcd-probe/hold`" : null))
        .held(other);
  }

  /** The same with one more reason. */
  public StopAnswer with(StopReason reason) {
    List<StopReason> all = new ArrayList<>(reasons);
    all.add(reason);
    return new StopAnswer(
        time,
        cluster,
        member,
        id,
        purpose,
        version,
        reason.verdict().compareTo(verdict) > 0 ? reason.verdict() : verdict,
        all,
        successor,
        hold);
  }
}
