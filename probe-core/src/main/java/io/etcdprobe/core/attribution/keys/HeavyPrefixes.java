package io.etcdprobe.core.attribution.keys;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Finds the smallest key groups that have a significant share of the total. For example, one
 * heavily used key gets its own entry, but 10,000 rarely used leases are reported as one group. The
 * method is called hierarchical heavy hitters (Mitzenmacher, Steinke and Thaler, 2012).
 */
final class HeavyPrefixes {

  private static final Comparator<String> SMALLEST_FIRST =
      Comparator.comparingInt((String name) -> -KeyName.groups(name).size())
          .thenComparing(name -> name.endsWith(KeyName.ALL))
          .thenComparing(Comparator.naturalOrder());

  private HeavyPrefixes() {}

  /**
   * Returns the keys and key groups (prefixes) whose counts are large enough to report. A key or a
   * longer prefix is preferred to a shorter prefix.
   *
   * @param byKey the counts of each key. They are 0 or more, and all arrays use the same order
   * @param notable tests whether counts are large enough to report. If it accepts some counts, it
   *     must also accept all larger counts
   * @return the counts of each reported key and group. If a key or subgroup has its own entry, its
   *     counts are subtracted from its parent groups
   */
  static Map<String, long[]> of(Map<String, long[]> byKey, Predicate<long[]> notable) {
    Map<String, long[]> counts = new HashMap<>(byKey);
    byKey.forEach((key, own) -> addToGroups(counts, key, own));
    Map<String, long[]> reported = new HashMap<>();
    Map<String, long[]> found = new LinkedHashMap<>();
    for (Map.Entry<String, long[]> each :
        counts.entrySet().stream()
            .filter(entry -> notable.test(entry.getValue()))
            .sorted(Map.Entry.comparingByKey(SMALLEST_FIRST))
            .toList()) {
      String name = each.getKey();
      long[] all = each.getValue();
      long[] rest = sum(all, reported.getOrDefault(name, new long[all.length]), -1);
      if (notable.test(rest)) {
        found.put(name, rest);
        addToGroups(reported, name, rest);
      }
    }
    return found;
  }

  private static void addToGroups(Map<String, long[]> counts, String name, long[] more) {
    for (String group : KeyName.groups(name)) {
      counts.merge(group, more, (one, other) -> sum(one, other, 1));
    }
  }

  private static long[] sum(long[] one, long[] other, int sign) {
    long[] sum = new long[one.length];
    for (int i = 0; i < sum.length; i++) {
      sum[i] = Math.max(0, one[i] + sign * other[i]);
    }
    return sum;
  }
}
