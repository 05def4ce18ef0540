package io.etcdprobe.core.attribution.keys;

import io.etcdprobe.core.common.json.Tool;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Which keys a cluster writes, which requests it serves, and how its databases grow.
 *
 * @param tool what counted
 * @param time when it ended, UTC
 * @param endpoint of the member whose keys were watched
 * @param keys what was written
 * @param databases those of the given members whose metrics could be read
 * @param raft what the cluster committed meanwhile; null if no member's metrics show it
 * @param members the client load of the given members whose metrics could be read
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
