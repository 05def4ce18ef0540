package io.etcdprobe.fsync.host.supervisor;

import io.etcdprobe.core.attribution.host.Place;
import io.etcdprobe.core.check.Supervision;
import io.etcdprobe.core.common.stall.LimitOwner;
import io.etcdprobe.core.common.stall.LimitOwner.Kind;
import io.etcdprobe.core.common.stall.Throttling;
import io.etcdprobe.core.common.stall.WaitDetail;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.fsync.host.facts.Cgroups;
import io.etcdprobe.fsync.host.facts.SmallFile;
import io.etcdprobe.fsync.host.usage.PodNames;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds what sets the limits of a process's cgroups. */
public record LimitOwners(Cgroups cgroups) {

  /** Matches a slice that someone made, which may be for etcd alone. */
  private static final Pattern OWN_SLICE =
      Pattern.compile("(?!system\\.slice$|user\\.|machine\\.|kube)([\\w-]+\\.slice/?)+");

  private static final Pattern DOCKER =
      Pattern.compile("docker[-/]([0-9a-f]{12})[0-9a-f]{52}(\\.scope)?$");

  /** Fewer throttled periods or reloaded pages than these cannot add up to a second. */
  private static final long LEAST_PERIODS = 10;

  private static final long LEAST_PAGES = 1000;

  /** Returns the limits that the process has hit, without their owners. */
  public List<Supervision.Hit> hits() {
    long pages = cgroups.reloadedPages();
    return Stream.concat(
            cgroups.cpuLimits().stream()
                .filter(limit -> limit.count() >= LEAST_PERIODS)
                .map(limit ->
                    new Supervision.Hit(WaitReason.CPU_LIMIT, limit.detail(), limit.count())),
            cgroups.memoryLimits().stream()
                .filter(limit -> limit.count() > 0 && pages >= LEAST_PAGES)
                .map(limit -> new Supervision.Hit(WaitReason.MEMORY_LIMIT, limit.detail(), pages)))
        .toList();
  }

  /** Returns the innermost {@linkplain Throttling#heavy heavy} throttling, or null. */
  public @Nullable Throttling throttling() {
    return cgroups.cpuLimits().stream()
        .map(Cgroups::throttling)
        .filter(Throttling::heavy)
        .findFirst()
        .map(each ->
            new Throttling(
                each.limit().with(of(each.limit())), each.throttledNanos(), each.countedNanos()))
        .orElse(null);
  }

  /** Returns the owner of a limit, or null if it has none. This can take a second. */
  public @Nullable LimitOwner of(WaitDetail limit) {
    Path file = Path.of(limit.place());
    Path group = file.resolveSibling("");
    String name = String.valueOf(file.getFileName());
    String controller = name.startsWith("io.") ? "blkio" : name.replaceFirst("\\..*", "");
    List<Path> lineage = cgroups.lineage(controller);
    if (lineage.isEmpty() || group.equals(lineage.getLast())) {
      // Only a container sees a limit on its root cgroup.
      return LimitOwner.of(Kind.OTHER, "");
    }
    String path = lineage.getLast().relativize(group).toString();
    Place place = Place.of(path);
    String resource =
        Stream.of("high", "iops", "bps", "weight", "shares")
            .filter((name + limit.reset())::contains)
            .findFirst()
            .orElse(controller);
    boolean io = controller.equals("blkio");
    if (place.pod() != null) {
      // Kubernetes has no limits on I/O.
      return io ? null : LimitOwner.of(Kind.POD, "");
    }
    if (OWN_SLICE.matcher(path).matches() && Cgroups.processesIn(group) == 1) {
      return Systemd.owner(String.valueOf(group.getFileName()), resource);
    }
    // With cgroup v1, a process is in its slice's cgroup unless its unit uses that controller.
    if (path.endsWith(".slice") || !group.equals(lineage.getFirst())) {
      return LimitOwner.of(Kind.SHARED, controller.equals("memory") ? largest(group) : "");
    }
    Matcher docker = DOCKER.matcher(path);
    if (docker.find() && !io && !Place.isDelegated(path)) {
      if (resource.equals("weight") || resource.equals("shares")) {
        return Docker.moreWeight(docker.group(1));
      }
      return controller.equals("cpu")
          ? Docker.moreCpu(docker.group(1))
          : Docker.moreMemory(
              docker.group(1), Cgroups.number(String.valueOf(SmallFile.text(file))));
    }
    Optional<String> unit = Cgroups.unit(path);
    if (unit.isPresent() && place.container() == null) {
      return Systemd.owner(unit.get(), resource);
    }
    return place.equals(Place.UNKNOWN) ? null : LimitOwner.of(Kind.OTHER, "");
  }

  /** Returns the pod, container, unit or cgroup below a cgroup that holds the most memory. */
  private static String largest(Path group) {
    Path leaf = Cgroups.largestBelow(group);
    if (leaf == null) {
      return "";
    }
    PodNames names = new PodNames(Path.of("/var/log"));
    names.refresh();
    String path = group.relativize(leaf).toString();
    Place place = names.named(Place.of(path)).brief();
    return Stream.of(place.pod(), place.container(), place.unit())
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(path);
  }
}
