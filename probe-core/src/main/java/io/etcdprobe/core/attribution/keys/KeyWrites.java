package io.etcdprobe.core.attribution.keys;

import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The keys that were written in a short period. etcd raises a key's version by one with each put,
 * so the difference between two revisions is the number of puts. Keys that were deleted in that
 * period have no version left, and are missing.
 *
 * @param periodNanos the length of the period, in nanoseconds
 * @param revisions the cluster's revisions in the period. A put, a deletion or a transaction makes
 *     one revision
 * @param puts the puts that were found
 * @param complete whether all keys were searched
 * @param groups the keys and prefixes with the most puts, most first. No put is in two of them
 */
public record KeyWrites(
    long periodNanos, long revisions, long puts, boolean complete, List<Group> groups) {

  /** A key or prefix is listed if it has this share of the puts. */
  private static final double LISTED_SHARE = 0.05;

  /**
   * The puts to a key, or to the keys with a prefix.
   *
   * @param name the key, or the prefix followed by {@code /*}. Kubernetes objects are named
   *     RESOURCE/NAMESPACE/NAME
   * @param puts the number of puts
   */
  public record Group(String name, long puts) {}

  /** Copies the list. */
  public KeyWrites {
    groups = List.copyOf(groups);
  }

  /**
   * Groups the puts. Each key is counted under its longest name that has 5% of all puts and more
   * than one put, so that many keys that are written once appear as their prefix.
   *
   * @param putsByKey the puts by key, with one character per byte (ISO 8859-1)
   */
  public static KeyWrites of(
      long periodNanos, long revisions, boolean complete, Map<String, Long> putsByKey) {
    long all = putsByKey.values().stream().mapToLong(Long::longValue).sum();
    long least = Math.min(all, Math.max(2, Math.round(LISTED_SHARE * all)));
    Map<String, long[]> byName = new HashMap<>();
    putsByKey.forEach((key, puts) -> {
      String name = KeyName.of(key.getBytes(StandardCharsets.ISO_8859_1));
      byName.computeIfAbsent(name, _ -> new long[1])[0] += puts;
    });
    return new KeyWrites(
        periodNanos,
        revisions,
        all,
        complete,
        HeavyPrefixes.of(byName, puts -> puts[0] >= least).entrySet().stream()
            .map(each -> new Group(each.getKey(), each.getValue()[0]))
            .sorted(Comparator.comparingLong(Group::puts).reversed().thenComparing(Group::name))
            .toList());
  }

  /** Returns whether a prefix leaves out some of its keys, because they have their own group. */
  public boolean isRemainder(Group prefix) {
    return groups.stream().anyMatch(each -> KeyName.groups(each.name).contains(prefix.name));
  }

  /** Returns a count as a rate per second. */
  public double perSecond(long count) {
    return count / (periodNanos / 1e9);
  }
}
