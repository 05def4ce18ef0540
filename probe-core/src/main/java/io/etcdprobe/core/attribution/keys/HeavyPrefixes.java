package io.etcdprobe.core.attribution.keys;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Finds the smallest groups of keys with a notable part of all (hierarchical heavy hitters:
 * Mitzenmacher, Steinke and Thaler, 2012): one key that is used all the time has an entry of its
 * own, and ten thousand leases that are each used now and then are one group.
 */
final class HeavyPrefixes {

  private static final Comparator<String> SMALLEST_FIRST =
      Comparator.comparingInt((String name) -> -KeyName.groups(name).size())
          .thenComparing(name -> name.endsWith(KeyName.ALL))
          .thenComparing(Comparator.naturalOrder());

  private HeavyPrefixes() {}

  /**
   * Finds them.
   *
   * @param figures of keys, and of their {@linkplain KeyName#groups groups} with all their keys: 0
   *     or more, in the same order for all
   * @param notable whether figures deserve an entry; larger ones do if smaller ones do
   * @return the figures of each such key and group, without those of the smaller ones that have an
   *     entry
   */
  static Map<String, long[]> of(Map<String, long[]> figures, Predicate<long[]> notable) {
    Map<String, long[]> reported = new HashMap<>();
    Map<String, long[]> found = new LinkedHashMap<>();
    for (Map.Entry<String, long[]> each :
        figures.entrySet().stream()
            .filter(entry -> notable.test(entry.getValue()))
            .sorted(Map.Entry.comparingByKey(SMALLEST_FIRST))
            .toList()) {
      String name = each.getKey();
      long[] all = each.getValue();
      long[] rest = sum(all, reported.getOrDefault(name, new long[all.length]), -1);
      if (notable.test(rest)) {
        found.put(name, rest);
        for (String group : KeyName.groups(name)) {
          reported.merge(group, rest, (one, other) -> sum(one, other, 1));
        }
      }
    }
    return found;
  }

  private static long[] sum(long[] one, long[] other, int sign) {
    long[] sum = new long[one.length];
    for (int i = 0; i < sum.length; i++) {
      sum[i] = Math.max(0, one[i] + sign * other[i]);
    }
    return sum;
  }
}
