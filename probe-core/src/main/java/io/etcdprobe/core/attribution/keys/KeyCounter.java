package io.etcdprobe.core.attribution.keys;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Counts writes by key and by groups of keys. Its memory is bounded: it keeps at most about 4,000
 * names. It reports the {@linkplain HeavyPrefixes smallest groups} with a notable part. Use from
 * one thread.
 */
public final class KeyCounter {

  /** Names that are kept for certain, for each figure. A share is too low by 0.8 % at most. */
  private static final int CAPACITY = 512;

  /** The part of all puts, deletes or bytes from which a group has an entry. */
  private static final double NOTABLE = 0.05;

  private final HeavyHitters puts = new HeavyHitters(CAPACITY);
  private final HeavyHitters deletes = new HeavyHitters(CAPACITY);
  private final HeavyHitters bytes = new HeavyHitters(CAPACITY);

  /**
   * The puts, deletes and bytes of each name since it was added. A name stays while it is a heavy
   * hitter by any of the three, so a key with few but large writes keeps its number of writes.
   */
  private final Map<String, long[]> totals = new HashMap<>();

  private long allPuts;
  private long allDeletes;
  private long allBytes;
  private final Function<byte[], String> naming;

  /** Creates a counter that counts Secrets by namespace and never keeps their names. */
  public KeyCounter() {
    this(KeyName::of);
  }

  private KeyCounter(Function<byte[], String> naming) {
    this.naming = naming;
  }

  /** Creates a counter that reports Secrets by name, for a user who asked for that. */
  public static KeyCounter showingSecrets() {
    return new KeyCounter(KeyName::showingSecrets);
  }

  /**
   * Counts a write.
   *
   * @param valueBytes size of the value, 0 or more
   */
  public void put(byte[] key, long valueBytes) {
    long size = key.length + valueBytes;
    allPuts++;
    allBytes += size;
    count(key, 1, 0, size);
  }

  /** Counts a deletion, by a client or as its lease expired. */
  public void delete(byte[] key) {
    allDeletes++;
    count(key, 0, 1, 0);
  }

  private void count(byte[] key, long morePuts, long moreDeletes, long moreBytes) {
    String name = naming.apply(key);
    add(name, morePuts, moreDeletes, moreBytes);
    KeyName.groups(name).forEach(group -> add(group, morePuts, moreDeletes, moreBytes));
    // The three lists of heavy hitters hold at most 6 * CAPACITY names together.
    if (totals.size() > 8 * CAPACITY) {
      totals.keySet().removeIf(each -> !isHeavy(each));
    }
  }

  private void add(String name, long morePuts, long moreDeletes, long moreBytes) {
    puts.add(name, morePuts);
    deletes.add(name, moreDeletes);
    bytes.add(name, moreBytes);
    long[] total = totals.computeIfAbsent(name, _ -> new long[3]);
    total[0] += morePuts;
    total[1] += moreDeletes;
    total[2] += moreBytes;
  }

  private boolean isHeavy(String name) {
    return puts.weight(name) > 0 || deletes.weight(name) > 0 || bytes.weight(name) > 0;
  }

  /** How many puts and deletes were counted. */
  public long changes() {
    return allPuts + allDeletes;
  }

  /** The size of all keys and values that were counted. */
  public long bytes() {
    return allBytes;
  }

  /**
   * What was counted.
   *
   * @param nanos how long that took, above 0
   */
  public KeyActivity over(long nanos) {
    double seconds = nanos / 1e9;
    List<KeyGroup> groups = new ArrayList<>();
    HeavyPrefixes.of(totals, figures -> notable(figures[0] + figures[1], figures[2]))
        .forEach((name, figures) -> groups.add(group(name, figures, seconds)));
    groups.sort(
        Comparator.comparingDouble(KeyGroup::bytesShare)
            .thenComparingDouble(KeyGroup::changesShare)
            .reversed()
            .thenComparing(KeyGroup::name));
    return new KeyActivity(
        nanos,
        allPuts / seconds,
        allDeletes / seconds,
        allBytes / seconds,
        Math.max(share(puts.error() + deletes.error(), changes()), share(bytes.error(), allBytes)),
        groups);
  }

  private KeyGroup group(String name, long[] figures, double seconds) {
    return new KeyGroup(
        name,
        figures[0] / seconds,
        figures[1] / seconds,
        figures[2] / seconds,
        share(figures[0] + figures[1], changes()),
        share(figures[2], allBytes));
  }

  private boolean notable(long groupChanges, long groupBytes) {
    return share(groupChanges, changes()) >= NOTABLE || share(groupBytes, allBytes) >= NOTABLE;
  }

  private static double share(double part, double all) {
    return all > 0 ? part / all : 0;
  }
}
