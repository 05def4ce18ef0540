package io.etcdprobe.core.risk;

import static io.etcdprobe.core.risk.SimulatedMember.STEP_SECONDS;
import static io.etcdprobe.core.risk.SimulatedMember.WEEK;
import static io.etcdprobe.core.watch.history.WeekBuilder.MEMBERS;

import io.etcdprobe.core.common.timing.MemberTiming;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.member.Buckets;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.risk.SimulatedMember.Pattern;
import io.etcdprobe.core.risk.SimulatedMember.Stall;
import io.etcdprobe.core.risk.SimulatedMember.Step;
import io.etcdprobe.core.watch.history.Fsyncs;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.HistoryInterval;
import io.etcdprobe.core.watch.history.HistoryRecord;
import io.etcdprobe.core.watch.history.HistoryRecorder;
import io.etcdprobe.core.watch.history.WeekBuilder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Three simulated members, and what each source shows of their first week. m1 leads. */
final class SimulatedCluster {

  private static final double[] FSYNC_BOUNDS = bounds(0.001, 14);
  private static final double[] TRIP_BOUNDS = bounds(0.0001, 16);

  final List<SimulatedMember> members;
  private final double[] load = new double[2 * WEEK];
  private final Random random;

  /** A histogram that grows. */
  private static final class Counter {
    private final double[] bounds;
    private final long[] cumulative;
    private double sum;

    Counter(double[] bounds) {
      this.bounds = bounds;
      cumulative = new long[bounds.length];
    }

    void add(double seconds, long times) {
      sum += seconds * times;
      for (int i = bounds.length - 1; i >= 0 && seconds <= bounds[i]; i--) {
        cumulative[i] += times;
      }
    }

    void add(Step step) {
      add(0.8 * step.meanSeconds(), step.calls() * 9 / 10);
      add(2.8 * step.meanSeconds(), step.calls() / 10);
      step.stalls().stream()
          .filter(each -> each.kind() == Stalls.Kind.DISK)
          .forEach(each -> add(each.seconds(), 1));
    }

    Buckets read() {
      return Buckets.of(bounds, cumulative, sum);
    }
  }

  SimulatedCluster(List<Pattern> patterns, Random random) {
    this.random = random;
    double usual = 5 * Math.pow(20, random.nextDouble());
    Arrays.setAll(
        load,
        i ->
            usual * Math.exp(0.6 * Math.sin(2 * Math.PI * i / 288) + 0.15 * random.nextGaussian()));
    double disk = 0.0003 * Math.pow(10, random.nextDouble());
    members = patterns.stream().map(each -> new SimulatedMember(each, load, disk, random)).toList();
  }

  private static double[] bounds(double first, int count) {
    return IntStream.rangeClosed(0, count)
        .mapToDouble(i -> i == count ? Double.POSITIVE_INFINITY : first * (1 << i))
        .toArray();
  }

  static Instant at(int step) {
    return WeekBuilder.START.plusSeconds((long) step * STEP_SECONDS);
  }

  Measurements measure(Measurements.Source source) {
    if (source == Measurements.Source.HISTORY) {
      History history = history();
      return HistorySlots.of(history, MEMBERS, MemberTiming.ASSUMED);
    }
    MetricSlots slots = new MetricSlots(MemberTiming.ASSUMED);
    Map<String, MetricsReading> latest = new HashMap<>();
    for (int member = 0; member < members.size(); member++) {
      List<MetricsReading> pages = pages(member);
      for (int i = 0; i < pages.size() && source == Measurements.Source.PROMETHEUS; i++) {
        slots.add(MEMBERS.get(member), at(i + 1), pages.get(i));
      }
      latest.put(MEMBERS.get(member), pages.getLast());
    }
    return source == Measurements.Source.PROMETHEUS
        ? slots.until(at(WEEK))
        : MetricSlots.ofCounters(latest, MEMBERS, MemberTiming.ASSUMED, at(WEEK));
  }

  /** Returns the p99 of a member's week, as {@code histogram_quantile} interpolates it. */
  double p99(int member) {
    Counter all = new Counter(FSYNC_BOUNDS);
    members.get(member).steps.subList(0, WEEK).forEach(all::add);
    double rank = 0.99 * all.read().count();
    int bucket = (int) Arrays.stream(all.cumulative).filter(each -> each < rank).count();
    double lower = bucket == 0 ? 0 : FSYNC_BOUNDS[bucket - 1];
    long below = bucket == 0 ? 0 : all.cumulative[bucket - 1];
    return lower
        + (FSYNC_BOUNDS[bucket] - lower) * (rank - below) / (all.cumulative[bucket] - below);
  }

  double longestStall(int member) {
    return members.get(member).steps.subList(0, WEEK).stream()
        .filter(each -> !each.restart())
        .flatMap(each -> each.stalls().stream())
        .mapToDouble(Stall::seconds)
        .max()
        .orElse(0);
  }

  private List<MetricsReading> pages(int member) {
    List<MetricsReading> pages = new ArrayList<>();
    Counter syncs = new Counter(FSYNC_BOUNDS);
    Map<Integer, Counter> trips = new HashMap<>();
    double start = (double) at(0).getEpochSecond();
    double committed = 0;
    double late = 0;
    for (int i = 0; i < WEEK; i++) {
      Step step = members.get(member).steps.get(i);
      if (step.restart()) {
        syncs = new Counter(FSYNC_BOUNDS);
        trips.clear();
        late = 0;
        start = at(i).getEpochSecond() + 100.0;
      }
      syncs.add(step);
      committed += load[i] * STEP_SECONDS;
      late +=
          member > 0
              ? 0
              : 2
                  * step.stalls().stream()
                      .filter(each -> each.kind() != Stalls.Kind.LINK && each.seconds() > 0.2)
                      .count();
      Map<String, Buckets> byPeer = new HashMap<>();
      for (int peer = 0; peer < members.size(); peer++) {
        if (peer != member) {
          Counter counter = trips.computeIfAbsent(peer, _ -> new Counter(TRIP_BOUNDS));
          counter.add(0.0006, 20);
          Stream.concat(
                  step.stalls().stream().filter(each -> each.kind() == Stalls.Kind.LINK),
                  members.get(peer).steps.get(i).stalls().stream())
              .filter(each -> each.kind() != Stalls.Kind.DISK)
              .forEach(each -> probe(each, counter));
          byPeer.put("a" + peer, counter.read());
        }
      }
      pages.add(
          new MetricsReading(
              Map.of(
                  EtcdMetric.PROCESS_START,
                  start,
                  EtcdMetric.PROPOSALS_COMMITTED,
                  committed,
                  EtcdMetric.HEARTBEAT_SEND_FAILURES,
                  late),
              Map.of(EtcdMetric.SERVER_ID, Map.of("a" + member, 1.0)),
              Map.of(EtcdMetric.WAL_FSYNC, syncs.read()),
              Map.of(EtcdMetric.PEER_RTT, byPeer),
              null));
    }
    return pages;
  }

  /** etcd probes a peer every 4s, and records a moving average of the responses every 30s. */
  private void probe(Stall stall, Counter trips) {
    double waited = stall.seconds() - random.nextDouble(4);
    if (waited > 0) {
      trips.add(waited / 8 * Math.pow(7 / 8.0, random.nextInt(8)), 1);
    }
  }

  /** A sidecar keeps a limited number of records, and reports no pause under 450ms. */
  private History history() {
    List<HistoryInterval> intervals = new ArrayList<>();
    List<HistoryRecord> records = new ArrayList<>();
    for (int i = 0; i < WEEK; i++) {
      Map<String, Fsyncs> calls = new HashMap<>();
      List<Finding> found = new ArrayList<>();
      for (int member = 0; member < members.size(); member++) {
        Step step = members.get(member).steps.get(i);
        String name = MEMBERS.get(member);
        Counter syncs = new Counter(FSYNC_BOUNDS);
        syncs.add(step);
        double longest =
            step.stalls().stream()
                .filter(each -> each.kind() == Stalls.Kind.DISK)
                .mapToDouble(Stall::seconds)
                .max()
                .orElse(0);
        calls.put(name, Fsyncs.of(syncs.read(), Math.max(longest, 2.8 * step.meanSeconds())));
        double hours = (i + 0.1 + 0.3 * member) / 12;
        if (step.restart()) {
          found.add(WeekBuilder.finding(name, Cause.MEMBER_DOWN, hours, 0));
        }
        step.stalls().stream()
            .filter(each ->
                each.kind() != Stalls.Kind.DISK && each.seconds() >= 0.45 && !step.restart())
            .max(Comparator.comparingDouble(Stall::seconds))
            .ifPresent(each ->
                found.add(
                    WeekBuilder.finding(
                        name,
                        each.kind() == Stalls.Kind.PAUSE ? Cause.UNRESPONSIVE : Cause.NETWORK_LOSS,
                        hours,
                        Math.round(each.seconds() * 1e9))));
      }
      intervals.add(new HistoryInterval(at(i), at(i + 1), "c1", calls, null));
      found.forEach(each ->
          records.add(
              WeekBuilder.record(
                  each.since().toString().replaceAll("[-:]", ""),
                  "c1",
                  true,
                  WeekBuilder.recorded(each),
                  List.of())));
    }
    return new History(
        at(WEEK),
        intervals,
        records.subList(Math.max(0, records.size() - HistoryRecorder.MAX_RECORDS), records.size()));
  }
}
