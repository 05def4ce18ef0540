package io.etcdprobe.fsync.host.supervisor;

import io.etcdprobe.core.common.stall.LimitOwner;
import io.etcdprobe.core.common.stall.WaitDetail;
import io.etcdprobe.core.watch.sidecar.MemberMemory;
import io.etcdprobe.fsync.host.facts.Cgroups;
import io.etcdprobe.fsync.host.facts.ProcFs;
import io.etcdprobe.fsync.host.facts.SmallFile;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads how close a process is to its memory limit, and how much of it is in swap. Not thread-safe.
 */
public final class MemoryReader {

  /** The limits rarely change, so they are searched for again only after this many readings. */
  private static final int SEARCH_EVERY = 10;

  private final Cgroups cgroups;
  private final Map<WaitDetail, WaitDetail> owned = new HashMap<>();
  private long readings;

  /** Creates a reader for the process that has these cgroups. */
  public MemoryReader(Cgroups cgroups) {
    this.cgroups = cgroups;
  }

  /**
   * Reads the memory. A limit that is meant for other processes too, such as that of kubepods, is
   * left out.
   */
  public MemberMemory read() {
    if (readings++ % SEARCH_EVERY == 0) {
      List<WaitDetail> limits = cgroups.memoryLimits().stream().map(Cgroups.Limit::detail).toList();
      owned.keySet().retainAll(limits);
      limits.forEach(
          each -> owned.computeIfAbsent(each, _ -> each.with(new LimitOwners(cgroups).of(each))));
    }
    long swapped = swappedBytes();
    WaitDetail swap = swapped > 0 ? swap() : null;
    return owned.values().stream()
        .filter(limit -> !limit.shared())
        .map(limit -> {
          Path file = Path.of(limit.place());
          return new MemberMemory(
              limit,
              Cgroups.number(String.valueOf(SmallFile.text(file))),
              Cgroups.heldBytes(file.resolveSibling("")),
              swapped,
              swap);
        })
        .filter(each -> each.limitBytes() > 0)
        .min(Comparator.comparingLong(each -> each.limitBytes() - each.heldBytes()))
        .orElse(new MemberMemory(null, 0, 0, swapped, swap));
  }

  /** Returns how many bytes of the process are in swap. */
  public long swappedBytes() {
    return bytes(SmallFile.text(cgroups.process(), "status"), "VmSwap:");
  }

  /**
   * Returns the service that can be kept out of swap, whose name is empty if there is none. Returns
   * null if it would be unsafe to turn swap off, because its contents would take over half of the
   * available memory, or of the room below a limit of the process. The result is {@linkplain
   * WaitDetail#shared shared} if only the limit of another cgroup may be too low.
   */
  public @Nullable WaitDetail swap() {
    String node = SmallFile.text(cgroups.process().resolveSibling(""), "meminfo");
    if (2 * (bytes(node, "SwapTotal:") - bytes(node, "SwapFree:")) >= bytes(node, "MemAvailable:")
        || !fitsLimits()) {
      return null;
    }
    List<Path> lineage = cgroups.lineage("memory");
    return WaitDetail.at(
            lineage.stream()
                .limit(1)
                .filter(own -> Files.exists(own.resolve("memory.swap.max")))
                .flatMap(own -> Cgroups.unit(lineage.getLast().relativize(own).toString()).stream())
                .filter(unit -> unit.endsWith(".service"))
                .findFirst()
                .orElse(""))
        .with(withoutRoom().map(name -> LimitOwner.of(LimitOwner.Kind.SHARED, name)).orElse(null));
  }

  /**
   * Returns a cgroup that has no room for its part of the swap, because swapoff would get its
   * processes killed. The name is empty if that cannot be measured for all cgroups.
   */
  private Optional<String> withoutRoom() {
    boolean v2 = Files.exists(cgroups.mount().resolve("cgroup.controllers"));
    Path top = v2 ? cgroups.mount() : cgroups.mount().resolve("memory");
    // A container sees its own cgroup at the top. These files tell that from the node's root.
    boolean whole =
        v2
            ? !Files.exists(top.resolve("cgroup.events"))
            : Files.exists(top.resolve("release_agent"));
    return whole ? withoutRoom(top, top) : Optional.of("");
  }

  private static Optional<String> withoutRoom(Path top, Path group) {
    long swapped = Cgroups.swappedBytes(group);
    if (swapped == 0) {
      return Optional.empty();
    }
    long limit = Cgroups.memoryLimitBytes(group);
    File[] children = group.toFile().listFiles(File::isDirectory);
    if (children == null || (limit > 0 && swapped < 0)) {
      return Optional.of("");
    }
    if (limit > 0 && Cgroups.heldBytes(group) + 2 * swapped >= limit) {
      return Optional.of(top.relativize(group).toString());
    }
    return Stream.of(children)
        .sorted()
        .flatMap(child -> withoutRoom(top, child.toPath()).stream())
        .findFirst();
  }

  private boolean fitsLimits() {
    return cgroups.memoryLimits().stream()
        .map(limit -> Path.of(limit.detail().place()))
        .allMatch(file ->
            Cgroups.heldBytes(file.resolveSibling("")) + 2 * swappedBytes()
                < Cgroups.number(String.valueOf(SmallFile.text(file))));
  }

  private static long bytes(String text, String key) {
    return text.lines()
        .filter(line -> line.startsWith(key))
        .map(ProcFs::fields)
        .filter(fields -> fields.size() > 1)
        .mapToLong(fields -> 1024 * Math.max(0, Cgroups.number(fields.get(1))))
        .findFirst()
        .orElse(0);
  }
}
