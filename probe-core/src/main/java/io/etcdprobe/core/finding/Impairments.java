package io.etcdprobe.core.finding;

import io.etcdprobe.core.availability.ClusterAvailability;
import io.etcdprobe.core.availability.MemberAvailability.Impairment;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Decides which findings make a member unfit to depend on. */
public final class Impairments {

  /** The causes whose next delay can have any length. */
  private static final Set<Cause> ERRATIC =
      EnumSet.of(
          Cause.DISK_STALL,
          Cause.UNRESPONSIVE,
          Cause.RAFT_STUCK,
          Cause.NETWORK_LOSS,
          Cause.NETWORK_MTU,
          Cause.SLOW_REQUESTS);

  /** The causes that cost a known amount of time, unless they are critical. */
  private static final Set<Cause> STEADY =
      EnumSet.of(
          Cause.DISK_SLOW,
          Cause.DISK_FULL,
          Cause.POOL_FULL,
          Cause.MEMORY_LIMIT,
          Cause.CPU_STARVED,
          Cause.NETWORK_SLOW,
          Cause.CLIENT_LOAD,
          Cause.APPLY_BACKLOG,
          Cause.OPEN_FILES,
          Cause.KERNEL_TABLE,
          Cause.OVERLOAD,
          Cause.REQUESTS_FAIL);

  private Impairments() {}

  /** Returns a cluster in which the findings of other sources, such as sidecars, count too. */
  public static ClusterAvailability addTo(ClusterAvailability cluster, List<Finding> findings) {
    return cluster.with(name -> of(name, findings));
  }

  /** Returns the worst that the findings say about a member's speed. */
  public static Optional<Impairment> of(String member, List<Finding> findings) {
    return findings.stream()
        .filter(each -> each.member().equals(member) && each.severity() != Severity.INFO)
        .filter(each -> ERRATIC.contains(each.cause()) || STEADY.contains(each.cause()))
        .map(each ->
            new Impairment(
                Headline.why(each.cause(), each.reason()),
                each.severity() == Severity.CRITICAL
                    || ERRATIC.contains(each.cause())
                    || (each.cause() == Cause.CPU_STARVED && each.stallNanos() > 0)))
        .max(Comparator.comparing(Impairment::severe));
  }
}
