package io.etcdprobe.core.watch.space;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The keys that a member stores at one revision.
 *
 * @param revision the revision
 * @param keys the exact number of keys
 * @param readKeys the number of keys whose size was read. If it is less than {@code keys}, the
 *     sizes are estimates
 * @param grouped whether the count got far enough to tell which prefixes are large. If not, the
 *     sizes can be far off
 * @param bytes the size of the keys and their values, in bytes
 * @param pageBytes the space that they need in the database file, in bytes. It is always an
 *     estimate
 * @param kubernetesPrefix the prefix of Kubernetes' keys, such as {@code /registry}; null if the
 *     cluster has no Kubernetes data
 * @param groups up to 100 prefixes, largest first
 */
public record StoredData(
    long revision,
    long keys,
    long readKeys,
    boolean grouped,
    long bytes,
    long pageBytes,
    @Nullable String kubernetesPrefix,
    List<StoredGroup> groups) {

  /** Copies the list. */
  public StoredData {
    groups = List.copyOf(groups);
  }

  /** Returns whether the sizes come from a sample of the keys. */
  public boolean estimated() {
    return readKeys < keys;
  }

  /** Returns the groups directly below a group, or the top groups for null, largest first. */
  public List<StoredGroup> below(@Nullable StoredGroup parent) {
    String name = parent == null ? null : parent.name();
    return groups.stream().filter(group -> Objects.equals(group.parent(), name)).toList();
  }

  /**
   * Returns the largest group, narrowed down for as long as one part has most of its bytes. Returns
   * empty if the keys outside of all groups are larger.
   */
  public Optional<StoredGroup> largest() {
    long rest = bytes - below(null).stream().mapToLong(StoredGroup::bytes).sum();
    return below(null).stream()
        .findFirst()
        .filter(group -> grouped && group.bytes() >= rest)
        .map(this::narrowed);
  }

  private StoredGroup narrowed(StoredGroup group) {
    return below(group).stream()
        .filter(part -> part.bytes() > group.bytes() / 2)
        .findFirst()
        .map(this::narrowed)
        .orElse(group);
  }

  /** Returns a group's share of all bytes, 0 to 1. */
  public double share(StoredGroup group) {
    return (double) group.bytes() / Math.max(1, bytes);
  }
}
