package io.etcdprobe.core.watch.judge;

import io.etcdprobe.core.watch.rule.Rule;
import io.etcdprobe.core.watch.rule.database.CompactionRule;
import io.etcdprobe.core.watch.rule.database.DefragmentationRule;
import io.etcdprobe.core.watch.rule.database.DivergenceRule;
import io.etcdprobe.core.watch.rule.database.MaintenanceRule;
import io.etcdprobe.core.watch.rule.database.QuotaRule;
import io.etcdprobe.core.watch.rule.database.RevisionRule;
import io.etcdprobe.core.watch.rule.disk.DiskHangRule;
import io.etcdprobe.core.watch.rule.disk.DiskSlowRule;
import io.etcdprobe.core.watch.rule.disk.DiskStallRule;
import io.etcdprobe.core.watch.rule.disk.DurabilityRule;
import io.etcdprobe.core.watch.rule.disk.FileSystemRule;
import io.etcdprobe.core.watch.rule.disk.SharedStallRule;
import io.etcdprobe.core.watch.rule.disk.StorageRule;
import io.etcdprobe.core.watch.rule.network.BondRule;
import io.etcdprobe.core.watch.rule.network.LinkRule;
import io.etcdprobe.core.watch.rule.process.BlockageRule;
import io.etcdprobe.core.watch.rule.process.ClientLoadRule;
import io.etcdprobe.core.watch.rule.process.ClockRule;
import io.etcdprobe.core.watch.rule.process.HeadroomRule;
import io.etcdprobe.core.watch.rule.process.HostRule;
import io.etcdprobe.core.watch.rule.process.LoadRule;
import io.etcdprobe.core.watch.rule.process.PauseRule;
import io.etcdprobe.core.watch.rule.process.ResponseRule;
import io.etcdprobe.core.watch.rule.process.SilentPeerRule;
import io.etcdprobe.core.watch.rule.process.SlowWatcherRule;
import io.etcdprobe.core.watch.rule.process.VersionRule;
import io.etcdprobe.core.watch.rule.raft.ApplyBacklogRule;
import io.etcdprobe.core.watch.rule.raft.AvailabilityRule;
import io.etcdprobe.core.watch.rule.raft.CommitRule;
import io.etcdprobe.core.watch.rule.raft.MembershipRule;
import io.etcdprobe.core.watch.rule.raft.NodeRule;
import io.etcdprobe.core.watch.rule.raft.RaftRule;
import io.etcdprobe.core.watch.rule.raft.RequestRule;
import io.etcdprobe.core.watch.rule.raft.ServingRule;
import io.etcdprobe.core.watch.rule.setup.CertificateRule;
import io.etcdprobe.core.watch.rule.setup.SettingsRule;
import java.util.List;
import java.util.stream.Stream;

/** Lists all rules. Their order does not matter. */
public final class Rules {

  /** The rules that measure what clients lose. They are enough to rule out OK. */
  public static final List<Rule> HARM =
      List.of(
          new AvailabilityRule(),
          new ResponseRule(),
          new PauseRule(),
          new CommitRule(),
          new RequestRule());

  /** The rules that find causes and risks. */
  private static final List<Rule> CAUSES =
      List.of(
          new MembershipRule(),
          new NodeRule(),
          new ServingRule(),
          new DefragmentationRule(),
          new MaintenanceRule(),
          new HostRule(),
          new BlockageRule(),
          new DurabilityRule(),
          new FileSystemRule(),
          new StorageRule(),
          new SharedStallRule(),
          new DiskStallRule(),
          new DiskHangRule(),
          new DiskSlowRule(),
          new LinkRule(),
          new BondRule(),
          new SilentPeerRule(),
          new RaftRule(),
          new QuotaRule(),
          new CompactionRule(),
          new DivergenceRule(),
          new RevisionRule(),
          new LoadRule(),
          new ClientLoadRule(),
          new SlowWatcherRule(),
          new ApplyBacklogRule(),
          new HeadroomRule(),
          new ClockRule(),
          new CertificateRule(),
          new SettingsRule(),
          new VersionRule());

  public static final List<Rule> ALL = Stream.concat(HARM.stream(), CAUSES.stream()).toList();

  private Rules() {}
}
