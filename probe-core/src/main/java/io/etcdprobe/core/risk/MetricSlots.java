package io.etcdprobe.core.risk;

import io.etcdprobe.core.common.timing.MemberTiming;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MetricsReading;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Converts etcd's metrics to {@link Measurements}, one reading at a time. Not thread-safe. */
public final class MetricSlots {

  /** The metrics that are used. */
  public static final Set<String> FAMILIES =
      Set.of(
          EtcdMetric.WAL_FSYNC,
          EtcdMetric.WAL_WRITE,
          EtcdMetric.PEER_RTT,
          EtcdMetric.HEARTBEAT_SEND_FAILURES,
          EtcdMetric.PROPOSALS_COMMITTED,
          EtcdMetric.SNAPSHOT_RECEIVED,
          EtcdMetric.DB_SIZE,
          EtcdMetric.QUOTA,
          EtcdMetric.SERVER_ID,
          EtcdMetric.IS_LEADER);

  private final MemberTiming timing;
  private final Map<String, MemberMetrics> members = new TreeMap<>();

  /** Creates a converter without readings. */
  public MetricSlots(MemberTiming timing) {
    this.timing = timing;
  }

  /** Returns what the members have counted since their start, from one reading of each. */
  public static Measurements ofCounters(
      Map<String, MetricsReading> pages, List<String> members, MemberTiming timing, Instant now) {
    Map<String, MemberMetrics> read = new LinkedHashMap<>();
    members.forEach(name -> read.put(name, new MemberMetrics(timing.timing())));
    read.forEach((name, metrics) ->
        Optional.ofNullable(pages.get(name)).ifPresent(page -> metrics.addSinceStart(now, page)));
    return new Measurements(
        Measurements.Source.COUNTERS, now, timing, read.size(), withLateResponses(read), List.of());
  }

  private static List<Measurements.Member> withLateResponses(Map<String, MemberMetrics> members) {
    LateResponses late = new LateResponses(List.copyOf(members.values()));
    List<Measurements.Member> all = new ArrayList<>();
    members.forEach((name, metrics) ->
        all.add(new Measurements.Member(name, late.addTo(metrics), metrics.joined())));
    return all;
  }

  /** Adds a member's reading. One that is not newer than the member's latest is ignored. */
  public void add(String member, Instant time, MetricsReading page) {
    members.computeIfAbsent(member, _ -> new MemberMetrics(timing.timing())).add(time, page);
  }

  /** Returns the measurements of a period that ends at a time. */
  public Measurements until(Instant time) {
    List<Measurements.Member> all = withLateResponses(members);
    return new Measurements(
        Measurements.Source.PROMETHEUS,
        time,
        timing,
        members.values().stream()
            .mapToInt(MemberMetrics::voters)
            .filter(n -> n > 1)
            .max()
            .orElse(all.size()),
        all,
        members.values().stream()
            .map(MemberMetrics::sizes)
            .filter(each -> !each.isEmpty())
            .max(
                Comparator.comparing((List<Measurements.Size> each) -> each.getLast().time())
                    .thenComparingDouble(each -> each.getLast().bytes()))
            .orElse(List.of()));
  }
}
