package io.etcdprobe.core.risk;

import static io.etcdprobe.core.watch.history.WeekBuilder.MEMBERS;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.common.timing.MemberTiming;
import io.etcdprobe.core.disk.forecast.TimingAdvice;
import io.etcdprobe.core.risk.Measurements.Source;
import io.etcdprobe.core.risk.SimulatedMember.Pattern;
import io.etcdprobe.core.watch.history.WeekBuilder;
import io.etcdprobe.testing.Sweep;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.IntToDoubleFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Scores the ranking on simulated weeks. {@code -Dseed=N} draws other weeks. */
@Sweep
class SimulatedWeeksTest {

  private static final int WEEKS = 100;
  private static final List<Pattern> PATTERNS = List.of(Pattern.values());

  private final Random random = new Random(Long.getLong("seed", 1));

  private static RiskReport rank(Measurements measured, @Nullable Instant changedAt) {
    return RiskPolicy.rank(measured, changedAt, Tool.version("test"));
  }

  /**
   * Returns whether another member did twice as much harm in the second week. Elections decide if
   * any member caused one, and the clients' lost time otherwise.
   */
  private static boolean isWrong(SimulatedCluster cluster, int chosen) {
    ToDoubleFunction<SimulatedMember> elections = each -> each.elections(ElectionTiming.DEFAULT);
    ToDoubleFunction<SimulatedMember> harm =
        cluster.members.stream().mapToDouble(elections).max().orElseThrow() >= 1
            ? elections
            : SimulatedMember::lostSeconds;
    return cluster.members.stream().mapToDouble(harm).max().orElseThrow()
        > 2 * harm.applyAsDouble(cluster.members.get(chosen));
  }

  private static int highest(IntToDoubleFunction value) {
    return IntStream.range(0, 3)
        .boxed()
        .max(Comparator.comparingDouble(value::applyAsDouble))
        .orElseThrow();
  }

  @Test
  void ranksTheWrongMemberFirstLessOftenThanTheBaselines() {
    Map<String, Integer> wrong = new TreeMap<>();
    double before = 0;
    double after = 0;
    for (int week = 0; week < WEEKS; week++) {
      List<Pattern> patterns = random.ints(3, 0, PATTERNS.size()).mapToObj(PATTERNS::get).toList();
      SimulatedCluster cluster = new SimulatedCluster(patterns, random);
      Map<String, Integer> chosen =
          new HashMap<>(
              Map.of("p99", highest(cluster::p99), "longest", highest(cluster::longestStall)));
      for (Source source : Source.values()) {
        RiskReport report = rank(cluster.measure(source), null);
        chosen.put(source.key(), MEMBERS.indexOf(report.members().getFirst().name()));
        TimingAdvice advice = report.advice();
        if (source == Source.HISTORY && advice != null && advice.changes()) {
          before +=
              cluster.members.stream()
                  .mapToDouble(each -> each.elections(ElectionTiming.DEFAULT))
                  .sum();
          after +=
              cluster.members.stream().mapToDouble(each -> each.elections(advice.timing())).sum();
        }
      }
      chosen.forEach(
          (method, member) -> wrong.merge(method, isWrong(cluster, member) ? 1 : 0, Integer::sum));
    }
    System.out.printf(
        "wrong in %d weeks: %s. Elections: %.0f, and %.0f with the advised timing%n",
        WEEKS, wrong, before, after);

    int baseline = Math.min(wrong.get("p99"), wrong.get("longest"));
    assertThat(wrong.get("history")).isLessThanOrEqualTo(baseline / 2);
    assertThat(wrong.get("prometheus")).isLessThanOrEqualTo(baseline / 2);
    // Counters cannot show a repair, so they miss the target.
    assertThat(wrong.get("counters")).isLessThan(wrong.get("p99"));
    assertThat(after).isLessThan(before / 10);
  }

  @Test
  void findsNoTrendInStallsThatComeAtASteadyRate() {
    int trends = 0;
    for (int i = 0; i < WEEKS; i++) {
      WeekBuilder week = new WeekBuilder().watched(0, 168);
      for (double at = 0; at < 168; at += random.nextExponential() / 6) {
        week.counted("m2", at, random.nextLong(300, 700) * WeekBuilder.MS);
      }
      Measurements measured = HistorySlots.of(week.until(168), MEMBERS, MemberTiming.ASSUMED);
      trends += rank(measured, null).members().getFirst().trend() == null ? 0 : 1;
    }
    System.out.printf("%d trends in %d steady weeks%n", trends, WEEKS);

    assertThat(trends).isLessThanOrEqualTo(WEEKS / 20);
  }

  @ParameterizedTest
  @EnumSource(names = {"HISTORY", "PROMETHEUS"})
  void neitherWarnsNorClaimsAChangeInHealthyWeeks(Source source) {
    int warnings = 0;
    int changes = 0;
    for (int week = 0; week < WEEKS; week++) {
      Measurements measured =
          new SimulatedCluster(Collections.nCopies(3, Pattern.HEALTHY), random).measure(source);
      warnings += rank(measured, null).status() == Status.OK ? 0 : 1;
      RiskReport compared =
          rank(measured, SimulatedCluster.at(random.nextInt(1, SimulatedMember.WEEK)));
      changes += compared.members().stream().anyMatch(each -> each.change().changed()) ? 1 : 0;
    }
    System.out.printf(
        "%s: %d warnings and %d changes in %d healthy weeks%n",
        source.key(), warnings, changes, WEEKS);

    assertThat(warnings).isLessThanOrEqualTo(WEEKS / 20);
    assertThat(changes).isLessThanOrEqualTo(WEEKS / 20);
  }
}
