package io.etcdprobe.core.watch.rule.process;

import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.EtcdVersion;
import io.etcdprobe.core.member.StatusReading;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.rule.MemberRule;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import org.jspecify.annotations.Nullable;

/**
 * Reports etcd versions with known bugs that endanger the cluster. Before 3.4.31 and 3.5.13, a
 * leader that was blocked on its disk kept revoking leases after another leader had been elected
 * (etcd issue 15247). Before 3.5.26, an upgrade to 3.6 can turn voters into learners (issue 19557)
 * or bring back removed members (issue 20967). etcd's guide "Upgrade etcd from v3.5 to v3.6"
 * requires 3.5.26 first.
 */
public final class VersionRule implements MemberRule {

  private static final EtcdVersion FIXED_IN_34 = new EtcdVersion(3, 4, 31);
  private static final EtcdVersion FIXED_IN_35 = new EtcdVersion(3, 5, 13);
  private static final EtcdVersion READY_FOR_36 = new EtcdVersion(3, 5, 26);

  @Override
  public @Nullable Suspicion suspect(MemberWindow member, Facts facts) {
    StatusReading status = Lookback.last(member.status());
    if (status == null
        || !(revokesLeases(status.version()) || breaksUpgradeTo36(status.version()))) {
      return null;
    }
    String version = "etcd " + status.version();
    double risk = facts.window().timing(member).leadershipAtRiskNanos() / 1e9;
    boolean stalls = facts.of(member).longestFsyncSeconds() >= risk;
    // A stall is reported in a separate finding. This finding only explains why a stall is more
    // dangerous with this etcd version.
    return Suspicion.of(member, Cause.VERSION_DEFECT, Severity.INFO)
        .text(
            revokesLeases(status.version())
                ? version
                    + " can revoke live leases when a disk stall costs it the leadership"
                    + (stalls ? ", and it has such stalls" : "")
                : "an upgrade from " + version + " to 3.6 can bring removed members back or fail")
        .advice(
            breaksUpgradeTo36(status.version())
                ? Step.of("Update all members to 3.5.26 or later before you upgrade to 3.6.")
                : Step.of("Update all members to 3.4.31 or later."));
  }

  /** Returns whether a version can wrongly revoke leases after a disk stall (etcd issue 15247). */
  static boolean revokesLeases(String version) {
    return lacks(version, FIXED_IN_34) || lacks(version, FIXED_IN_35);
  }

  /** Returns whether an upgrade from this version to 3.6 can corrupt the member list. */
  static boolean breaksUpgradeTo36(String version) {
    return lacks(version, READY_FOR_36);
  }

  private static boolean lacks(String version, EtcdVersion fix) {
    return EtcdVersion.parse(version).filter(it -> it.isEarlierPatchThan(fix)).isPresent();
  }
}
