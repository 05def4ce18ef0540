package io.etcdprobe.core.incident.evidence;

import io.etcdprobe.core.incident.event.TimeRange;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Counts slow requests by client, member and time. The requests are not stored as events, because
 * etcd also logs most of them in a second line.
 *
 * <p>To limit memory use, the half of the totals with the smallest values is dropped when there are
 * too many. A count can therefore be too low, but never too high. This class is not thread-safe.
 */
public final class ClientCounter {

  private static final long SLOT_NANOS = 10_000_000_000L;
  private static final int MAX_SUMS = 20_000;

  /**
   * A client is listed only if it accounts for at least this share of all slow requests, or of
   * their bytes.
   */
  private static final double MIN_SHARE = 0.2;

  private static final Comparator<ClientRequests> LARGEST_FIRST =
      Comparator.comparingLong(ClientRequests::bytes)
          .thenComparingLong(ClientRequests::count)
          .reversed()
          .thenComparing(ClientRequests::address)
          .thenComparing(ClientRequests::member);

  /**
   * The totals of slow requests. The outer key is the time slot. The inner key is the pair of
   * client address and member.
   */
  private final NavigableMap<Long, Map<Map.Entry<String, String>, ClientRequests>> slots =
      new TreeMap<>();

  private int sums;

  /**
   * Records slow requests of one client.
   *
   * @param atNanos the completion time, since the epoch
   */
  public void add(long atNanos, ClientRequests requests) {
    Map<Map.Entry<String, String>, ClientRequests> slot =
        slots.computeIfAbsent(Math.floorDiv(atNanos, SLOT_NANOS), key -> new HashMap<>());
    int before = slot.size();
    merge(slot, requests);
    sums += slot.size() - before;
    if (sums > MAX_SUMS) {
      dropSmallerHalf();
    }
  }

  private static void merge(
      Map<Map.Entry<String, String>, ClientRequests> into, ClientRequests requests) {
    into.merge(Map.entry(requests.address(), requests.member()), requests, ClientRequests::plus);
  }

  private void dropSmallerHalf() {
    List<Map.Entry<Long, ClientRequests>> kept =
        slots.entrySet().stream()
            .flatMap(
                slot -> slot.getValue().values().stream().map(sum -> Map.entry(slot.getKey(), sum)))
            .sorted(Map.Entry.comparingByValue(LARGEST_FIRST))
            .limit(MAX_SUMS / 2)
            .toList();
    slots.clear();
    sums = 0;
    kept.forEach(sum -> add(sum.getKey() * SLOT_NANOS, sum.getValue()));
  }

  /**
   * Returns the clients with a significant share of the requests or bytes. The client with the most
   * bytes comes first.
   *
   * @param time the time range, which is widened to whole 10s slots
   * @param names maps a member's key, as recorded in the requests, to the member's name. If the
   *     name is empty, the member is skipped
   */
  public List<ClientRequests> largest(TimeRange time, UnaryOperator<String> names) {
    long first = Math.floorDiv(time.fromNanos(), SLOT_NANOS);
    long last = Math.max(first, Math.floorDiv(time.toNanos(), SLOT_NANOS));
    Map<Map.Entry<String, String>, ClientRequests> all = new HashMap<>();
    for (Map<Map.Entry<String, String>, ClientRequests> slot :
        slots.subMap(first, true, last, true).values()) {
      // Identical totals for one member come from duplicate copies of its log, so count them once.
      slot.values().stream()
          .map(sum ->
              new ClientRequests(
                  sum.address(), names.apply(sum.member()), sum.count(), sum.bytes()))
          .filter(sum -> !sum.member().isEmpty())
          .distinct()
          .forEach(sum -> merge(all, sum));
    }
    long count = all.values().stream().mapToLong(ClientRequests::count).sum();
    long bytes = all.values().stream().mapToLong(ClientRequests::bytes).sum();
    return all.values().stream()
        .filter(sum ->
            sum.count() >= MIN_SHARE * count || (bytes > 0 && sum.bytes() >= MIN_SHARE * bytes))
        .sorted(LARGEST_FIRST)
        .toList();
  }
}
