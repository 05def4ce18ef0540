package io.etcdprobe.cli.settings;

import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.core.common.timing.ElectionTiming;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;

/** The options for a cluster's heartbeat interval and election timeout. */
public final class TimingOptions {

  @Mixin
  private final SettingOptions options =
      SettingOptions.of(ClusterOptions.HEARTBEAT_INTERVAL, ClusterOptions.ELECTION_TIMEOUT);

  /** Whether both are given. */
  public boolean complete() {
    return options.given().size() == 2;
  }

  /**
   * The timing that the user gives.
   *
   * @param other has what the user does not give
   * @throws UsageException if etcd would refuse the two
   */
  public ElectionTiming or(ElectionTiming other) throws UsageException {
    Duration heartbeat = options.get(ClusterOptions.HEARTBEAT_INTERVAL);
    Duration election = options.get(ClusterOptions.ELECTION_TIMEOUT);
    try {
      return other.with(heartbeat, election);
    } catch (IllegalArgumentException refused) {
      throw new UsageException(String.valueOf(refused.getMessage()));
    }
  }

  /** The timing that the user gives, with etcd's defaults; null if the user gives none. */
  public @Nullable ElectionTiming orNull() throws UsageException {
    return options.given().isEmpty() ? null : or(ElectionTiming.DEFAULT);
  }
}
