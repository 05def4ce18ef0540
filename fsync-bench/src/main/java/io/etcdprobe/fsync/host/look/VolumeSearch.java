package io.etcdprobe.fsync.host.look;

import io.etcdprobe.core.look.Seen;
import io.etcdprobe.core.look.Share;
import io.etcdprobe.fsync.host.facts.Mount;
import io.etcdprobe.fsync.host.facts.ProcFs;
import io.etcdprobe.fsync.host.facts.TargetInspector;
import io.etcdprobe.fsync.posix.FileStatus;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the largest directory of a volume, and the one that grows. It walks the volume twice, like
 * du -x. A large volume cannot be walked in time, so it starts where processes have files open.
 * etcd's own files are left out, because nobody should delete them.
 */
public final class VolumeSearch {

  /** Less growth than this is a line or two in a log. */
  private static final double LEAST_BYTES = 32 << 10;

  private final Path root;
  private final Set<Path> otherMounts;
  private final boolean countsFiles;
  private final long walkNanos;
  private final Set<Path> starts = new LinkedHashSet<>();

  /** What each directory holds by itself, and whether those are all directories. */
  private record Walk(Map<Path, Double> own, boolean complete) {}

  /** Waits between the two walks. */
  interface Pause {
    void run() throws IOException, InterruptedException;
  }

  /**
   * Prepares a search.
   *
   * @param otherMounts the mount points that are not touched, because they may hang
   * @param countsFiles whether to count files instead of bytes
   * @param walk the longest time for one walk
   */
  VolumeSearch(Path root, Set<Path> otherMounts, boolean countsFiles, Duration walk) {
    this.root = root;
    this.otherMounts = otherMounts;
    this.countsFiles = countsFiles;
    this.walkNanos = walk.toNanos();
  }

  /**
   * Searches the volume of a directory for up to 2.5s, or longer if its file system hangs. Returns
   * null if that volume is not mounted here.
   */
  public static @Nullable Seen of(Path directory, boolean countsFiles)
      throws IOException, InterruptedException {
    Mount own = new TargetInspector().mountOf(directory);
    List<Mount> mounts = ProcFs.SYSTEM.ownMounts();
    // etcd's directory can be a bind mount of a part of the volume.
    Path root =
        mounts.stream()
            .filter(each -> own != null && each.deviceNumber().equals(own.deviceNumber()))
            .filter(each -> each.equals(Mount.of(each.mountPoint(), mounts)))
            .min(Comparator.comparingInt(each -> each.root().getNameCount()))
            .map(Mount::mountPoint)
            .orElse(null);
    if (root == null) {
      return null;
    }
    Set<Path> others =
        mounts.stream()
            .map(Mount::mountPoint)
            .filter(each -> each.startsWith(root) && !each.equals(root))
            .collect(Collectors.toSet());
    Duration walk = Duration.ofSeconds(1);
    VolumeSearch search = new VolumeSearch(root, others, countsFiles, walk);
    Share deleted = search.readOpenFiles(Processes.SYSTEM);
    long second = System.nanoTime() + walk.toNanos();
    return search.run(deleted, () -> Thread.sleep(Duration.ofNanos(second - System.nanoTime())));
  }

  /** Notes where files are open, and returns the process that holds the most deleted bytes. */
  @Nullable Share readOpenFiles(Processes processes) throws IOException {
    String device = FileStatus.of(root).deviceNumber();
    Map<Long, Double> deleted = new HashMap<>();
    Set<Long> counted = new HashSet<>();
    for (Processes.OpenFile file :
        processes.openFiles(System.nanoTime() + walkNanos / 2).toList()) {
      try {
        Path path = Path.of(file.target());
        FileStatus status = isInside(path) ? FileStatus.of(file.link()) : null;
        if (status == null
            || status.type() != FileStatus.Type.FILE
            || !status.deviceNumber().equals(device)) {
          continue;
        }
        if (status.links() == 0 && counted.add(status.inode())) {
          deleted.merge(file.pid(), (double) status.allocatedBytes(), Double::sum);
        } else if (status.links() > 0 && FileStatus.ofName(path).sameFile(status)) {
          starts.add(path.resolveSibling(""));
        }
      } catch (IOException | InvalidPathException elsewhere) {
        // The file was closed, or its path is that of a container.
      }
    }
    return deleted.entrySet().stream()
        .max(Map.Entry.comparingByValue())
        .map(each -> processes.share(each.getKey(), each.getValue()))
        .orElse(null);
  }

  private boolean isInside(Path path) {
    return path.startsWith(root) && lineage(path).noneMatch(otherMounts::contains);
  }

  /** Returns a path and its parents, up to the root. */
  private Stream<Path> lineage(Path path) {
    return Stream.iterate(path, each -> each != null && each.startsWith(root), Path::getParent);
  }

  Seen run(@Nullable Share deleted, Pause pause) throws IOException, InterruptedException {
    starts.add(root);
    long start = System.nanoTime();
    Walk before = walk();
    pause.run();
    double seconds = (System.nanoTime() - start) / 1e9;
    Walk after = walk();
    Map<Path, Double> grown = new HashMap<>();
    after.own.forEach((directory, now) -> {
      Double then = before.own.get(directory);
      if (!directory.endsWith(".") && (then != null || before.complete)) {
        grown.put(directory, now - (then == null ? 0 : then));
      }
    });
    Share growing = heaviest(grown);
    boolean grows = growing.amount() >= (countsFiles ? 2 : LEAST_BYTES);
    return new Seen(
        List.of(heaviest(after.own)),
        after.own.values().stream().mapToDouble(Double::doubleValue).sum(),
        grows ? new Share(growing.name(), 0, growing.amount() / seconds) : null,
        deleted,
        after.complete ? Seen.Extent.ALL : Seen.Extent.PART);
  }

  private Walk walk() {
    long until = System.nanoTime() + walkNanos;
    Map<Path, Double> own = new HashMap<>();
    Set<Long> linked = new HashSet<>();
    Deque<Path> waiting = new ArrayDeque<>(starts);
    boolean complete = true;
    while (!waiting.isEmpty()) {
      Path directory = waiting.removeFirst();
      if (own.containsKey(directory) || isOfEtcd(directory)) {
        continue;
      }
      double sum = 0;
      try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
        for (Path entry : entries) {
          if (System.nanoTime() - until >= 0) {
            // Both walks stop at different entries, so only its size is of use, and not its growth.
            own.put(directory.resolve("."), sum);
            return new Walk(own, false);
          }
          sum += otherMounts.contains(entry) ? 0 : weigh(entry, waiting, linked);
        }
      } catch (NoSuchFileException removed) {
        continue;
      } catch (IOException | DirectoryIteratorException unreadable) {
        complete = false;
      }
      own.put(directory, sum);
    }
    return new Walk(own, complete);
  }

  private double weigh(Path entry, Deque<Path> waiting, Set<Long> linked) {
    try {
      FileStatus status = FileStatus.ofName(entry);
      if (status.type() == FileStatus.Type.DIRECTORY) {
        waiting.add(entry);
      } else if (entry.toString().endsWith(".wal")
          || (status.links() > 1 && !linked.add(status.inode()))) {
        return 0;
      }
      return countsFiles ? 1 : status.allocatedBytes();
    } catch (IOException removed) {
      return 0;
    }
  }

  private static boolean isOfEtcd(Path directory) {
    return directory.endsWith("member/snap") || directory.endsWith("member/wal");
  }

  /** Descends into the largest directory for as long as that has half of what is left. */
  private Share heaviest(Map<Path, Double> own) {
    Map<Path, Double> totals = new HashMap<>();
    own.forEach((directory, amount) ->
        lineage(directory.normalize()).forEach(each -> totals.merge(each, amount, Double::sum)));
    Path at = root;
    while (true) {
      Path parent = at;
      Map.Entry<Path, Double> child =
          totals.entrySet().stream()
              .filter(each -> parent.equals(each.getKey().getParent()))
              .max(Map.Entry.comparingByValue())
              .orElse(null);
      double total = totals.getOrDefault(at, 0.0);
      // The root itself would tell the user nothing, unless its own files are larger.
      double least = at.equals(root) ? own.getOrDefault(root, 0.0) : total / 2;
      if (child == null || child.getValue() <= least) {
        return new Share(at.toString(), 0, total);
      }
      at = child.getKey();
    }
  }
}
