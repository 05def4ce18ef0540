package io.etcdprobe.core.attribution.keys;

import io.etcdprobe.core.common.json.Tool;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A report of the keys that a cluster writes, the requests that it serves, and the growth of its
 * databases.
 *
 * @param tool the tool that produced the report
 * @param time end of the measurement, in UTC
 * @param endpoint client URL of the member whose keys were watched
 * @param keys the observed key writes
 * @param databases database size and growth of each given member whose metrics could be read
 * @param raft the cluster's commit rate during the measurement; null if no member's metrics show it
 * @param members client load of each given member whose metrics could be read
 */
public record TopReport(
    Tool tool,
    Instant time,
    String endpoint,
    KeyActivity keys,
    List<DatabaseGrowth> databases,
    @Nullable RaftTraffic raft,
    List<MemberLoad> members) {

  /** Copies the lists. */
  public TopReport {
    databases = List.copyOf(databases);
    members = List.copyOf(members);
  }
}
