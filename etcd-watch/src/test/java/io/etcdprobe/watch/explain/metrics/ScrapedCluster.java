package io.etcdprobe.watch.explain.metrics;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * What a Prometheus has of a cluster of three members for 20 minutes. The first one leads. After
 * ten minutes its disk stalls, and the second one leads. Immutable.
 *
 * @param labels of each member's target
 * @param stepSeconds between two scrapes
 * @param stalls whether the disk stalls at all
 * @param scraped by the member's number and the second
 * @param kept by the metric's name
 */
record ScrapedCluster(
    List<Map<String, String>> labels,
    int stepSeconds,
    boolean stalls,
    BiPredicate<Integer, Integer> scraped,
    Predicate<String> kept) {

  static final long BEGIN = 1_797_000_000;
  static final int SECONDS = 1200;
  static final char DEFAULTS = 'D';
  private static final int STALL = 605;

  /** A series with its samples, by the time in seconds since the epoch. */
  record Series(String name, Map<String, String> labels, Map<Long, Double> samples) {}

  /** One whose members have an identifier that begins with the digit. */
  static ScrapedCluster of(List<Map<String, String>> labels) {
    return new ScrapedCluster(labels, 15, true, (member, second) -> true, name -> true);
  }

  ScrapedCluster quiet() {
    return new ScrapedCluster(labels, stepSeconds, false, scraped, kept);
  }

  ScrapedCluster each(int seconds) {
    return new ScrapedCluster(labels, seconds, stalls, scraped, kept);
  }

  ScrapedCluster scraped(BiPredicate<Integer, Integer> when) {
    return new ScrapedCluster(labels, stepSeconds, stalls, when, kept);
  }

  ScrapedCluster without(String name) {
    return new ScrapedCluster(
        labels, stepSeconds, stalls, scraped, each -> kept.test(each) && !each.startsWith(name));
  }

  /**
   * All its series.
   *
   * @param cluster differs from those of other clusters; {@link #DEFAULTS} for one member that was
   *     started with etcd's defaults
   */
  List<Series> series(char cluster) {
    List<Series> all = new ArrayList<>();
    for (int member = 0; member < labels.size(); member++) {
      int number = member;
      String id = id(cluster, member);
      add(all, number, "etcd_server_id", Map.of("server_id", id), second -> 1);
      add(all, number, "process_start_time_seconds", Map.of(), second -> BEGIN - 600);
      add(all, number, "etcd_server_has_leader", Map.of(), second -> 1);
      int first = stalls ? 1 : 0;
      add(
          all,
          number,
          "etcd_server_is_leader",
          Map.of(),
          second -> number == (second < STALL ? 0 : first) ? 1 : 0);
      add(
          all,
          number,
          "etcd_server_leader_changes_seen_total",
          Map.of(),
          second -> second < STALL ? 1 : 1 + first);
      for (int peer = 0; peer < labels.size(); peer++) {
        if (peer != member) {
          add(
              all,
              number,
              "etcd_network_peer_sent_failures_total",
              Map.of("To", id(cluster, peer)),
              second -> 0);
        }
      }
      fdatasyncs(all, number);
    }
    return all;
  }

  private static String id(char cluster, int member) {
    return cluster == DEFAULTS ? "8e9e05c52164694d" : "" + cluster + member + "e7b1c2d3f4a5b6";
  }

  /** Ten each second take up to 2 ms; those of the stall between 2 and 4 s. */
  private void fdatasyncs(List<Series> all, int member) {
    String name = "etcd_disk_wal_fsync_duration_seconds";
    int slow = stalls && member == 0 ? 3 : 0;
    for (int power = 0; power <= 14; power++) {
      boolean below = power < 12;
      String bound = power == 14 ? "+Inf" : Double.toString(0.001 * (1 << power));
      boolean none = power == 0;
      add(
          all,
          member,
          name + "_bucket",
          Map.of("le", bound),
          second -> none ? 0 : 10.0 * second + 10 + (second < STALL || below ? 0 : slow));
    }
    add(
        all,
        member,
        name + "_sum",
        Map.of(),
        second -> 0.015 * second + 0.015 + (second < STALL ? 0 : 3.0 * slow));
    add(
        all,
        member,
        name + "_count",
        Map.of(),
        second -> 10.0 * second + 10 + (second < STALL ? 0 : slow));
  }

  private interface Value {
    double at(int second);
  }

  private void add(
      List<Series> all, int member, String name, Map<String, String> own, Value value) {
    if (kept.test(name)) {
      Map<String, String> both = new LinkedHashMap<>(own);
      both.putAll(labels.get(member));
      Map<Long, Double> samples = new LinkedHashMap<>();
      LongStream.iterate(member * 3L, second -> second < SECONDS, second -> second + stepSeconds)
          .filter(second -> scraped.test(member, (int) second))
          .forEach(second -> samples.put(BEGIN + second, value.at((int) second)));
      all.add(new Series(name, both, samples));
    }
  }
}
