package io.etcdprobe.core.watch.rule;

import java.util.List;

/** All rules. Their order does not matter. */
public final class Rules {

  public static final List<Rule> ALL =
      List.of(
          new AvailabilityRule(),
          new MembershipRule(),
          new ServingRule(),
          new DefragmentationRule(),
          new MaintenanceRule(),
          new ProcessorTimeRule(),
          new HostRule(),
          new PauseRule(),
          new DurabilityRule(),
          new VolumeRule(),
          new SharedStallRule(),
          new DiskStallRule(),
          new DiskHangRule(),
          new DiskSlowRule(),
          new PathRule(),
          new PeerLinkRule(),
          new RoundTripRule(),
          new NetworkRule(),
          new RaftRule(),
          new QuotaRule(),
          new CompactionRule(),
          new DivergenceRule(),
          new LoadRule(),
          new ClockRule(),
          new VersionRule());

  /** The bound of etcd's histogram above the 10 ms that etcd recommends for the p99 (faq.md). */
  public static final double SLOW_FSYNC_SECONDS = 0.016;

  private Rules() {}
}
