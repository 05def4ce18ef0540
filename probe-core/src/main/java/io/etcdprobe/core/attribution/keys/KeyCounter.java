package io.etcdprobe.core.attribution.keys;

import io.etcdprobe.core.finding.KeyGroup;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Counts writes per key and per key prefix. Reports the {@linkplain HeavyPrefixes longest prefixes}
 * that have a significant share of the writes. Keeps at most about 4,000 names in memory. Not
 * thread-safe.
 */
public final class KeyCounter {

  /**
   * Each {@link HeavyHitters} counter has room for at least this many keys and prefixes. With this
   * capacity, the reported share of a key can be too low by at most 0.8% of all writes.
   */
  private static final int CAPACITY = 512;

  /**
   * A key or key prefix is reported only if it has at least this share of all changes or of all
   * bytes.
   */
  private static final double NOTABLE = 0.05;

  private final HeavyHitters puts = new HeavyHitters(CAPACITY);
  private final HeavyHitters deletes = new HeavyHitters(CAPACITY);
  private final HeavyHitters bytes = new HeavyHitters(CAPACITY);

  /**
   * Maps each key or prefix to its puts, deletes and bytes. The counts start when the entry is
   * added. An entry stays as long as at least one of the three {@link HeavyHitters} counters tracks
   * its key. So a key with few but large writes does not lose its put count.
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

  /**
   * Creates a counter that shows the names of Kubernetes Secrets. It is used only if the user asks
   * to see these names.
   */
  public static KeyCounter showingSecrets() {
    return new KeyCounter(KeyName::showingSecrets);
  }

  /**
   * Counts a put.
   *
   * @param valueBytes size of the value in bytes, 0 or more
   */
  public void put(byte[] key, long valueBytes) {
    long size = key.length + valueBytes;
    allPuts++;
    allBytes += size;
    count(key, 1, 0, size);
  }

  /** Counts a delete, whether a client requested it or the key's lease expired. */
  public void delete(byte[] key) {
    allDeletes++;
    count(key, 0, 1, 0);
  }

  private void count(byte[] key, long morePuts, long moreDeletes, long moreBytes) {
    String name = naming.apply(key);
    add(name, morePuts, moreDeletes, moreBytes);
    KeyName.groups(name).forEach(group -> add(group, morePuts, moreDeletes, moreBytes));
    // Removes a name from totals when none of the counters "puts", "deletes" and "bytes" tracks it
    // anymore. At most 6 * CAPACITY names remain, because each counter holds at most 2 * CAPACITY.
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

  /** Returns the total number of puts and deletes. */
  public long changes() {
    return allPuts + allDeletes;
  }

  /** Returns the total size of all written keys and values, in bytes. */
  public long bytes() {
    return allBytes;
  }

  /**
   * Returns the counted writes as rates.
   *
   * @param nanos duration of the counting in nanoseconds, greater than 0
   */
  public KeyActivity over(long nanos) {
    double seconds = nanos / 1e9;
    List<KeyGroup> groups = new ArrayList<>();
    HeavyPrefixes.of(totals, counts -> notable(counts[0] + counts[1], counts[2]))
        .forEach((name, counts) -> groups.add(group(name, counts, seconds)));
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

  private KeyGroup group(String name, long[] counts, double seconds) {
    return new KeyGroup(
        name,
        counts[0] / seconds,
        counts[1] / seconds,
        counts[2] / seconds,
        share(counts[0] + counts[1], changes()),
        share(counts[2], allBytes));
  }

  private boolean notable(long groupChanges, long groupBytes) {
    return share(groupChanges, changes()) >= NOTABLE || share(groupBytes, allBytes) >= NOTABLE;
  }

  private static double share(double part, double all) {
    return all > 0 ? part / all : 0;
  }
}
