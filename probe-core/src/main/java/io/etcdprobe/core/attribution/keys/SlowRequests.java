package io.etcdprobe.core.attribution.keys;

import io.etcdprobe.core.attribution.keys.SlowRequestGroup.Access;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Groups slow requests by the keys that they read or write. The groups are the prefixes of {@link
 * KeyName#groups}. Each request belongs to only one group, so it is never counted twice.
 */
public final class SlowRequests {

  /**
   * The maximum number of entries in the list of slow requests. Above this limit, entries with a
   * common key prefix are merged.
   */
  static final int MAX_ENTRIES = 32;

  /**
   * When entries are merged, a group is kept only if it has at least this share of all requests or
   * of all bytes. So at most 20 groups remain, 10 by requests and 10 by bytes.
   */
  private static final double MIN_KEPT_SHARE = 0.1;

  /** The minimum share of all requests or bytes that a group needs to be reported. */
  private static final double MIN_NAMED_SHARE = 0.2;

  /**
   * A response of at least this size counts as large. A few such responses at once keep a member
   * busy. For example, etcd 3.4 took 130ms for a 32 MB response on a machine with two CPUs.
   */
  private static final long LARGE_BYTES = 10_000_000;

  /** The maximum number of groups that one sentence names. */
  private static final int MAX_GROUPS_IN_TEXT = 2;

  private static final Comparator<SlowRequestGroup> BY_NAME =
      Comparator.comparing(SlowRequestGroup::access)
          .thenComparing(SlowRequestGroup::keys)
          .thenComparing(each -> String.valueOf(each.user()));

  private static final Comparator<SlowRequestGroup> LARGEST_FIRST =
      Comparator.comparingLong(SlowRequestGroup::bytes)
          .thenComparingLong(SlowRequestGroup::count)
          .reversed()
          .thenComparing(BY_NAME);

  /**
   * The requests with the same operation and user. Requests of different kinds are never merged.
   */
  private record Kind(Access access, @Nullable String user, Map<String, long[]> byKeys) {}

  /** Accumulates request counts and sizes. Not thread-safe. */
  public static final class Sum {
    private final List<Kind> kinds = new ArrayList<>();
    private long count;
    private long bytes;

    /** Adds the requests to the totals. */
    public void add(List<SlowRequestGroup> requests) {
      for (int i = 0, size = requests.size(); i < size; i++) {
        SlowRequestGroup each = requests.get(i);
        long[] sums = sums(kind(each).byKeys, each.keys());
        sums[0] += each.count();
        sums[1] += each.sized();
        sums[2] += each.found();
        sums[3] += each.bytes();
        sums[4] += each.overSecond();
        count += each.count();
        bytes += each.bytes();
      }
    }

    /**
     * Finds or creates the entry for the requests' operation and user. A linear search is enough,
     * because a cluster has few users.
     */
    private Kind kind(SlowRequestGroup requests) {
      for (int i = 0; i < kinds.size(); i++) {
        Kind kind = kinds.get(i);
        if (kind.access == requests.access() && Objects.equals(kind.user, requests.user())) {
          return kind;
        }
      }
      kinds.add(new Kind(requests.access(), requests.user(), new HashMap<>()));
      return kinds.getLast();
    }

    /**
     * Returns the request groups in no particular order. If there are too many groups, they are
     * merged to keep the list short.
     */
    public List<SlowRequestGroup> groups() {
      List<SlowRequestGroup> all = new ArrayList<>();
      for (Kind kind : kinds) {
        if (all.size() + kind.byKeys.size() > MAX_ENTRIES) {
          return notable(count, MIN_KEPT_SHARE);
        }
        kind.byKeys.forEach((keys, sums) -> all.add(requests(kind, keys, sums)));
      }
      return all;
    }

    /**
     * Returns the keys and key prefixes that have at least the given fraction of all requests or of
     * all bytes. A key or a longer prefix is preferred to a shorter prefix.
     */
    private List<SlowRequestGroup> notable(long requests, double fraction) {
      Predicate<long[]> notable =
          sums -> sums[0] >= fraction * requests || (bytes > 0 && sums[3] >= fraction * bytes);
      List<SlowRequestGroup> groups = new ArrayList<>();
      for (Kind kind : kinds) {
        // Do not merge list requests, because listing several namespaces is not the same as listing
        // all of them.
        Map<String, long[]> counts =
            kind.access == Access.LIST ? kind.byKeys : HeavyPrefixes.of(kind.byKeys, notable);
        counts.forEach((keys, sums) -> {
          if (notable.test(sums)) {
            groups.add(requests(kind, keys, sums));
          }
        });
      }
      return groups;
    }
  }

  private SlowRequests() {}

  /**
   * Returns the groups that have a significant share of all requests or of all bytes. The group
   * with the most bytes is first.
   *
   * @param count total number of slow requests. It includes the requests that were logged without a
   *     key
   */
  public static List<SlowRequestGroup> largest(List<SlowRequestGroup> all, long count) {
    Sum sum = new Sum();
    sum.add(all);
    return sum.notable(count, MIN_NAMED_SHARE).stream().sorted(LARGEST_FIRST).toList();
  }

  /**
   * Counts the list requests that were both slow and large. Slow means that the request took 1s or
   * longer. Large means that the average response in its {@link SlowRequestGroup} is 10 MB or more.
   */
  public static long largeLists(List<SlowRequestGroup> all) {
    return all.stream()
        .filter(each -> each.access() == Access.LIST)
        .filter(each -> each.bytes() >= LARGE_BYTES * Math.max(1, each.sized()))
        .mapToLong(SlowRequestGroup::overSecond)
        .sum();
  }

  /** Returns whether some requests deleted a range, or had 10 MB of data on average. */
  public static boolean anyLarge(List<SlowRequestGroup> all) {
    return all.stream()
        .anyMatch(each ->
            each.access() == Access.DELETION
                || each.bytes() >= LARGE_BYTES * Math.max(1, each.sized()));
  }

  /**
   * Returns a text that describes the first {@link #MAX_GROUPS_IN_TEXT} groups. Returns an empty
   * string if the list is empty.
   */
  public static String text(List<SlowRequestGroup> largest) {
    return largest.stream()
        .limit(MAX_GROUPS_IN_TEXT)
        .map(SlowRequestGroup::text)
        .collect(Collectors.joining(", "));
  }

  /**
   * Returns the five counters for a key or key prefix, and creates them if needed. The counters are
   * in the same order as the numeric components of {@link SlowRequestGroup}.
   */
  private static long[] sums(Map<String, long[]> counts, String keys) {
    return counts.computeIfAbsent(keys, _ -> new long[5]);
  }

  private static SlowRequestGroup requests(Kind kind, String keys, long[] sums) {
    return new SlowRequestGroup(
        kind.access, keys, kind.user, sums[0], sums[1], sums[2], sums[3], sums[4]);
  }
}
