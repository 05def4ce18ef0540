package io.etcdprobe.core.risk;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.timing.MemberTiming;
import io.etcdprobe.core.member.Buckets;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.watch.history.WeekBuilder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;

class MetricSlotsTest {

  private static final double[] BOUNDS = {0.001, Double.POSITIVE_INFINITY};

  private static Buckets fast(long count) {
    return Buckets.of(BOUNDS, new long[] {count, count}, count * 0.0005);
  }

  /** Ranks two hours in which the members a, b and c also have round trips to a member d. */
  private static Status status(IntUnaryOperator tripsToD) {
    MetricSlots slots = new MetricSlots(MemberTiming.ASSUMED);
    List<String> ids = List.of("a", "b", "c");
    for (int minute = 1; minute <= 120; minute++) {
      for (String id : ids) {
        Map<String, Buckets> trips = new HashMap<>(Map.of("d", fast(tripsToD.applyAsInt(minute))));
        for (String peer : ids) {
          trips.put(peer, fast(4L * minute));
        }
        trips.remove(id);
        slots.add(
            id,
            WeekBuilder.at(minute / 60.0),
            new MetricsReading(
                Map.of(),
                Map.of(EtcdMetric.SERVER_ID, Map.of(id, 1.0)),
                Map.of(EtcdMetric.WAL_FSYNC, fast(600L * minute)),
                Map.of(EtcdMetric.PEER_RTT, trips),
                null));
      }
    }
    return RiskPolicy.rank(slots.until(WeekBuilder.at(2)), null, Tool.version("test")).status();
  }

  /** Ranks the counters of a week, in which a and c have recorded 20 late responses of b. */
  private static RiskReport ofCounters(double uptimeHoursOfB, boolean bothWays) {
    double[] bounds = {0.001, 0.0512, 0.1024, 0.2048, Double.POSITIVE_INFINITY};
    Buckets late = Buckets.of(bounds, new long[] {40_000, 40_000, 40_000, 40_020, 40_020}, 23);
    List<String> ids = List.of("a", "b", "c");
    Map<String, MetricsReading> pages = new HashMap<>();
    for (String id : ids) {
      Map<String, Buckets> trips = new HashMap<>();
      ids.forEach(peer ->
          trips.put(peer, peer.equals("b") || (bothWays && id.equals("b")) ? late : fast(40_000)));
      trips.remove(id);
      double start = WeekBuilder.at(id.equals("b") ? 168 - uptimeHoursOfB : 0).getEpochSecond();
      pages.put(
          id,
          new MetricsReading(
              Map.of(EtcdMetric.PROCESS_START, start),
              Map.of(EtcdMetric.SERVER_ID, Map.of(id, 1.0)),
              Map.of(EtcdMetric.WAL_FSYNC, fast(100_000)),
              Map.of(EtcdMetric.PEER_RTT, trips),
              null));
    }
    return RiskPolicy.rank(
        MetricSlots.ofCounters(pages, ids, MemberTiming.ASSUMED, WeekBuilder.at(168)),
        null,
        Tool.version("test"));
  }

  @Test
  void findsAFollowersPausesInItsPeersCounters() {
    assertThat(ofCounters(168, false).atRisk())
        .singleElement()
        .returns("b", MemberRisk::name)
        .returns(MemberRisk.Concern.LONG_STALLS, MemberRisk::concern);
  }

  @Test
  void takesLateResponsesInBothDirectionsForALink() {
    MemberRisk first = ofCounters(168, true).members().getFirst();

    assertThat(first.name()).isEqualTo("b");
    assertThat(first.stalls())
        .isNotNull()
        .returns(Stalls.Kind.LINK, MemberRisk.Recurring::kind)
        .returns(0.0, MemberRisk.Recurring::electionsPerDay);
  }

  @Test
  void doesNotCrowdAWeekOfLateResponsesIntoTheTimeSinceARestart() {
    assertThat(ofCounters(2, false).status()).isEqualTo(Status.OK);
  }

  @Test
  void doesNotMissAMemberThatWasRemoved() {
    assertThat(status(minute -> 4 * Math.min(minute, 30))).isEqualTo(Status.OK);
  }

  @Test
  void givesNoOkIfAMemberIsNotScraped() {
    assertThat(status(minute -> 4 * minute)).isEqualTo(Status.UNKNOWN);
  }
}
