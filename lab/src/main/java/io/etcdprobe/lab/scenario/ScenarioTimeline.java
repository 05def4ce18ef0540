package io.etcdprobe.lab.scenario;

import io.etcdprobe.lab.fault.FaultRecord;
import io.etcdprobe.lab.fault.Target;
import io.etcdprobe.lab.score.Expectation;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Fills in the actual member names and fault times of one run. A scenario describes its expected
 * findings only with roles, such as "leader", and with planned times.
 */
public final class ScenarioTimeline {

  private static final double SAME_SECOND = 1e-6;

  private final long beginNanos;
  private final List<FaultRecord> faults;
  private final Map<Target, String> roles;

  /**
   * Creates the timeline of one scenario run.
   *
   * @param faults the injected faults with their actual times
   * @param roles maps the roles "leader", "follower" and "any" to the names of the chosen members
   */
  public ScenarioTimeline(long beginNanos, List<FaultRecord> faults, Map<Target, String> roles) {
    this.beginNanos = beginNanos;
    this.faults = List.copyOf(faults);
    this.roles = Map.copyOf(roles);
  }

  public Expectation expectation(ExpectedFinding truth) {
    long from = plannedNanos(truth.from());
    long to = plannedNanos(truth.to());
    boolean begun = false;
    boolean ended = false;
    for (FaultRecord fault : faults) {
      if (same(fault.step().at(), truth.from())) {
        from = begun ? Math.min(from, fault.fromNanos()) : fault.fromNanos();
        begun = true;
      }
      Double until = fault.step().until();
      boolean instantEnd = fault.step().fault().instant() && same(fault.step().at(), truth.to());
      if (instantEnd || (until != null && same(until, truth.to()))) {
        to = ended ? Math.max(to, fault.toNanos()) : fault.toNanos();
        ended = true;
      }
    }
    return new Expectation(
        name(truth.member(), roles),
        truth.causes(),
        truth.severity(),
        !truth.may(),
        from,
        Math.max(from, to));
  }

  private static boolean same(double one, double other) {
    return Math.abs(one - other) < SAME_SECOND;
  }

  private long plannedNanos(double seconds) {
    return beginNanos + (long) (seconds * TimeUnit.SECONDS.toNanos(1));
  }

  /**
   * Returns the name of the member that a finding must be about. Returns null if a finding about
   * any member is accepted.
   */
  public static @Nullable String name(Target target, Map<Target, String> roles) {
    return switch (target) {
      case ALL -> null;
      case CLUSTER -> "cluster";
      case M1 -> "m1";
      case M2 -> "m2";
      case M3 -> "m3";
      case M4 -> "m4";
      case LEADER, FOLLOWER, ANY -> roles.getOrDefault(target, "nobody");
    };
  }
}
