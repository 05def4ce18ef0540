package io.etcdprobe.cli.fleet;

import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.core.watch.fleet.ClusterState;
import io.etcdprobe.watch.live.fleet.ClusterPlan;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Reads a fleet (the list of clusters to watch) from one file or from a directory of files. Direct
 * subdirectories are included, so that each Kubernetes Secret can be mounted in its own directory.
 * Names that start with a dot are skipped, because Kubernetes uses such names internally for the
 * content of a mount.
 *
 * <p>If a file or a cluster in it becomes invalid, the previous configuration stays in use until
 * the error is fixed. Not thread-safe.
 */
public final class FleetFiles {

  private final Path location;
  private Map<Path, FleetPlan> files = new LinkedHashMap<>();
  private String seen = "";

  /**
   * Creates a reader.
   *
   * @param location a fleet file or a directory of fleet files
   */
  public FleetFiles(Path location) {
    this.location = location;
  }

  /** Returns whether a file was added, removed or modified since the last {@link #read}. */
  public boolean changed() {
    try {
      return !seen.equals(stamp(listed()));
    } catch (UsageException gone) {
      return !seen.isEmpty();
    }
  }

  /**
   * Reads all files.
   *
   * @throws UsageException if the path cannot be read or contains no YAML file
   */
  public FleetPlan read() throws UsageException {
    Set<Path> found = listed();
    if (found.isEmpty()) {
      throw new UsageException(
          location + " has no .yaml or .yml file. Add one that lists the clusters.");
    }
    seen = stamp(found);
    Map<Path, FleetPlan> now = new LinkedHashMap<>();
    for (Path file : found) {
      now.put(file, FleetFile.read(file, files.get(file)));
    }
    files = now;
    return joined();
  }

  private FleetPlan joined() {
    Map<String, Path> names = new LinkedHashMap<>();
    List<ClusterPlan> clusters = new ArrayList<>();
    List<ClusterState> refused = new ArrayList<>();
    List<String> faults = new ArrayList<>();
    List<Path> exposed = new ArrayList<>();
    files.forEach((path, file) -> {
      refused.addAll(file.refused());
      faults.addAll(file.faults());
      exposed.addAll(file.exposed());
      for (ClusterPlan cluster : file.clusters()) {
        Path before = names.putIfAbsent(cluster.name(), path);
        if (before == null) {
          clusters.add(cluster);
        } else {
          faults.add(
              "%s: cluster %s is already in %s. Give each cluster a unique name."
                  .formatted(path, cluster.name(), before));
        }
      }
    });
    refused.removeIf(cluster -> names.containsKey(cluster.name()));
    return new FleetPlan(clusters, refused, faults, exposed);
  }

  private Set<Path> listed() throws UsageException {
    Set<Path> found = new TreeSet<>();
    if (!Files.isDirectory(location)) {
      if (!Files.exists(location)) {
        throw new UsageException(location + " does not exist");
      }
      found.add(location);
      return found;
    }
    list(location, true, found);
    return found;
  }

  private static void list(Path directory, boolean includeSubdirectories, Set<Path> found)
      throws UsageException {
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
      for (Path entry : entries) {
        String name = entry.getFileName().toString();
        if (name.startsWith(".")) {
          continue;
        }
        if (Files.isDirectory(entry)) {
          if (includeSubdirectories) {
            list(entry, false, found);
          }
        } else if (name.endsWith(".yaml") || name.endsWith(".yml")) {
          found.add(entry);
        }
      }
    } catch (IOException | java.nio.file.DirectoryIteratorException unreadable) {
      throw new UsageException(directory + " cannot be read: " + unreadable.getMessage());
    }
  }

  /** Returns a fingerprint that changes whenever one of the files changes. */
  private static String stamp(Set<Path> found) {
    StringBuilder stamp = new StringBuilder();
    for (Path file : found) {
      stamp.append(file);
      try {
        BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class);
        stamp.append(' ').append(now.lastModifiedTime()).append(' ').append(now.size());
        stamp.append(' ').append(now.fileKey()).append('\n');
      } catch (IOException gone) {
        stamp.append(" gone\n");
      }
    }
    return stamp.toString();
  }
}
