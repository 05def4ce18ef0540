package io.etcdprobe.core.timeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.etcdprobe.core.incident.evidence.CountedPeriods;
import io.etcdprobe.core.incident.evidence.LoggedPeriods;
import io.etcdprobe.core.incident.evidence.ProcessTotals;
import io.etcdprobe.core.timeline.TrueCluster.Loss;
import io.etcdprobe.core.timeline.TrueCluster.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

/** Compares the outages that logs, counters and sidecars prove with the true ones. */
class SourcesTest {

  /** In a set of sources, bit n is the log of member n, and bit n + 5 its counters. */
  private static final int ALL = (1 << 10) - 1;

  private static final int LOGS = (1 << 5) - 1;
  private static final int COUNTERS = ALL - LOGS;
  private static final List<Integer> SAME_CLOCKS = List.of(0, 0, 0, 0, 0);

  @Provide
  Arbitrary<List<Step>> steps() {
    return Combinators.combine(Arbitraries.integers().between(0, 14), Arbitraries.of(true, false))
        .as(Step::new)
        .list()
        .ofMaxSize(12);
  }

  private static List<Outage> outages(TrueCluster cluster, int sources, List<Integer> clocks) {
    List<Integer> logs = chosen(cluster, sources);
    List<MemberPeriod> logged =
        LoggedPeriods.of(
            logs.stream().flatMap(each -> cluster.log(each).stream()).toList(),
            logs.stream().map(cluster::coverage).toList());
    List<ProcessTotals> totals =
        chosen(cluster, sources >> 5).stream()
            .map(each -> cluster.counters(each, clocks.get(each)))
            .toList();
    List<MemberPeriod> counted = CountedPeriods.of(totals, logged, Duration.ofDays(1));
    return new QuorumSweep(
            Stream.concat(logged.stream(), counted.stream()).toList(), cluster.size())
        .outages();
  }

  private static List<Integer> chosen(TrueCluster cluster, int bits) {
    return IntStream.range(0, cluster.size()).filter(i -> (bits & (1 << i)) != 0).boxed().toList();
  }

  private static List<Outage> proven(TrueCluster cluster, int sources) {
    return outages(cluster, sources, SAME_CLOCKS).stream().filter(Outage::proven).toList();
  }

  private static boolean includes(Loss loss, Instant time) {
    return loss.from() <= time.getEpochSecond() && time.getEpochSecond() <= loss.to();
  }

  private static boolean shows(Outage outage, Loss loss) {
    return outage.overlaps(Instant.ofEpochSecond(loss.from()), Instant.ofEpochSecond(loss.to()));
  }

  @Property
  void noSourcesProveAnOutageAtATimeWithAQuorum(
      @ForAll boolean five,
      @ForAll("steps") List<Step> steps,
      @ForAll @IntRange(max = ALL) int sources) {
    TrueCluster cluster = new TrueCluster(five ? 5 : 3, steps);

    for (Outage outage : proven(cluster, sources)) {
      assertThat(cluster.losses)
          .as("%s", outage)
          .anyMatch(loss -> includes(loss, outage.from()))
          .anyMatch(loss -> includes(loss, outage.to()));
    }
  }

  @Property
  void anotherSourceNeverRemovesAProvenOutage(
      @ForAll boolean five,
      @ForAll("steps") List<Step> steps,
      @ForAll @IntRange(max = ALL) int sources,
      @ForAll @IntRange(max = 9) int another) {
    TrueCluster cluster = new TrueCluster(five ? 5 : 3, steps);
    List<Outage> more = proven(cluster, sources | (1 << another));

    for (Outage outage : proven(cluster, sources)) {
      assertThat(more).as("%s", outage).anyMatch(each -> each.overlaps(outage.from(), outage.to()));
    }
  }

  @Property
  void allLogsProveEveryOutageAndDoubtNothingElse(
      @ForAll boolean five, @ForAll("steps") List<Step> steps) {
    TrueCluster cluster = new TrueCluster(five ? 5 : 3, steps);

    List<Outage> outages = outages(cluster, LOGS, SAME_CLOCKS);

    assertThat(outages).allMatch(Outage::proven);
    assertThat(cluster.losses)
        .allMatch(loss -> outages.stream().anyMatch(each -> shows(each, loss)));
  }

  @Property
  void aSidecarBehindAFirewallNeitherAddsNorRemovesAnOutage(
      @ForAll boolean five,
      @ForAll("steps") List<Step> steps,
      @ForAll @IntRange(max = 2) int rejected,
      @ForAll @IntRange(min = 1, max = 2) int offset) {
    TrueCluster cluster = new TrueCluster(five ? 5 : 3, steps);
    List<MemberPeriod> periods = new ArrayList<>(cluster.polls(rejected, true));
    periods.addAll(cluster.polls((rejected + offset) % 3, false));

    List<Harm> outages =
        Timeline.of(periods, cluster.size()).harms().stream()
            .filter(each -> each.kind().outage())
            .toList();

    assertThat(outages).hasSameSizeAs(cluster.losses);
    for (int i = 0; i < outages.size(); i++) {
      Loss loss = cluster.losses.get(i);
      assertThat(outages.get(i).from().getEpochSecond()).isCloseTo(loss.from(), within(1L));
      assertThat(outages.get(i).to().getEpochSecond()).isCloseTo(loss.to(), within(1L));
    }
  }

  /** This is what check has on a node. Another restart would reset the counters. */
  @Property
  void oneLogAndTheCountersProveThatTwoMembersWereStopped(
      @ForAll @IntRange(max = 2) int node,
      @ForAll boolean sameOrder,
      @ForAll boolean firstReconnects,
      @ForAll boolean secondReconnects) {
    TrueCluster cluster =
        new TrueCluster(
            3,
            List.of(
                new Step(1, false),
                new Step(2, false),
                new Step(sameOrder ? 1 : 2, firstReconnects),
                new Step(sameOrder ? 2 : 1, secondReconnects)));

    assertThat(proven(cluster, COUNTERS | (1 << node)))
        .singleElement()
        .matches(outage -> shows(outage, cluster.losses.getFirst()))
        .returns(List.of("m1", "m2"), Outage::missing);
  }

  @Property
  void clocksThatDifferTurnNoRollingRestartIntoAnOutage(
      @ForAll boolean five,
      @ForAll("steps") List<Step> restarts,
      @ForAll @Size(5) List<@IntRange(min = -120, max = 120) Integer> clocks,
      @ForAll @IntRange(max = 4) int node) {
    TrueCluster cluster =
        new TrueCluster(
            five ? 5 : 3, restarts.stream().flatMap(each -> Stream.of(each, each)).toList());

    // The times of the log count as the true ones.
    List<Integer> ahead = clocks.stream().map(each -> each - clocks.get(node)).toList();

    assertThat(outages(cluster, COUNTERS | (1 << node), ahead)).isEmpty();
  }
}
