package io.etcdprobe.fsync.host.wait;

import io.etcdprobe.core.common.stall.LimitOwner;
import io.etcdprobe.core.common.stall.Wait;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.fsync.host.facts.Cgroups;
import io.etcdprobe.fsync.host.facts.Cgroups.CpuCounters;
import io.etcdprobe.fsync.host.usage.PodNames;
import io.etcdprobe.fsync.host.usage.UsageReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Samples how long a CPU limit holds up etcd's static pod. It is for a sidecar that sees the node's
 * cgroups, but not its processes, as with the chart's defaults. Not thread-safe.
 */
public final class StaticPodThrottling {

  /** A search lists the node's cgroups, so it is repeated only after this time. */
  private static final long SEARCH_NANOS = Duration.ofSeconds(10).toNanos();

  /** A sample says nothing about a longer period than this. */
  private static final long GAP_NANOS = Duration.ofSeconds(3).toNanos();

  private final Path cgroups;
  private final PodNames names;
  private @Nullable Path container;
  private @Nullable Long searchedAt;
  private @Nullable CpuCounters last;
  private long lastAt;

  /** Creates a reader for the mounts of the chart. Without them, it finds nothing. */
  public StaticPodThrottling() {
    this(UsageReader.HOST_CGROUPS, Path.of("/var/log"));
  }

  StaticPodThrottling(Path cgroups, Path logs) {
    this.cgroups = cgroups;
    this.names = new PodNames(logs);
  }

  /**
   * Reads the counters. Call this about once a second.
   *
   * @return the time since the previous call, with a reason if etcd was throttled for half of it.
   *     It is empty if the pod has no CPU limit, or if there is no recent call to compare with
   */
  public Optional<Wait> read(long nowNanos) {
    CpuCounters before = last;
    long from = lastAt;
    CpuCounters now = find(nowNanos).flatMap(Cgroups::cpuLimit).map(Cgroups::counters).orElse(null);
    last = now;
    lastAt = nowNanos;
    if (before == null
        || now == null
        || !now.limit().isAt(before.limit())
        || nowNanos - from > GAP_NANOS) {
      return Optional.empty();
    }
    return Optional.of(
        2 * now.since(before).throttledNanos() < nowNanos - from
            ? new Wait(from, nowNanos, null, null)
            : new Wait(
                from,
                nowNanos,
                WaitReason.CPU_LIMIT,
                now.limit().with(LimitOwner.of(LimitOwner.Kind.POD, ""))));
  }

  /** Returns the cgroup of the container. An exited container has a name, but no cgroup. */
  private Optional<Path> find(long nowNanos) {
    if (container != null && !Files.isDirectory(container)) {
      container = null;
    }
    if (container == null
        && (searchedAt == null || nowNanos - searchedAt >= SEARCH_NANOS)
        && Files.isDirectory(cgroups)) {
      searchedAt = nowNanos;
      names.refresh();
      List<String> ids = names.containers("kube-system/etcd-", "etcd");
      Path v1 = cgroups.resolve("cpu");
      List<Path> found =
          ids.isEmpty() ? List.of() : Cgroups.ofContainers(Files.exists(v1) ? v1 : cgroups, ids);
      container = found.size() == 1 ? found.getFirst() : null;
    }
    return Optional.ofNullable(container);
  }
}
