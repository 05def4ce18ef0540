package io.etcdprobe.core.incident;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.incident.CountedProblem.Kind;
import io.etcdprobe.core.incident.evidence.ProcessTotals;
import io.etcdprobe.core.member.Buckets;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MetricsReading;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CountedProblemsTest {

  private static final Instant NOW = Instant.parse("2026-12-01T12:00:00Z");

  /** The counters of a member that has seen only its first leader. */
  private static final class Member {
    private final String name;
    private final Duration uptime;
    private long stalls;
    private long slowFsyncs;
    private long leaderChanges = 1;
    private long moves;
    private long failed;
    private Map<String, Long> disconnects = Map.of();
    private List<String> slowPeers = List.of();

    Member(String name, Duration uptime) {
      this.name = name;
      this.uptime = uptime;
    }

    ProcessTotals totals() {
      return new ProcessTotals(
          name,
          "id-" + name,
          NOW.minus(uptime),
          NOW,
          stalls,
          new ProcessTotals.Share(slowFsyncs, 0, 10_000, 128e6),
          null,
          leaderChanges,
          moves,
          failed,
          0L,
          0L,
          0L,
          0L,
          disconnects,
          slowPeers);
    }
  }

  private final Member m1 = new Member("m1", Duration.ofMinutes(30));
  private final Member m2 = new Member("m2", Duration.ofMinutes(30));

  private static List<CountedProblem> judge(LookbackPeriod period, Member... members) {
    return CountedProblems.judge(
        Stream.of(members).map(Member::totals).toList(), members.length, period);
  }

  private static List<Kind> warnings(Member... members) {
    return judge(LookbackPeriod.DEFAULT, members).stream()
        .filter(CountedProblem::recent)
        .map(CountedProblem::kind)
        .toList();
  }

  @Test
  void doesNotTakeAPeerThatStartedASecondLaterForAPlannedLeaderChange() {
    Member later = new Member("m2", m1.uptime.minusSeconds(1));
    m1.leaderChanges = 2;
    assertThat(warnings(m1, later)).containsExactly(Kind.ELECTIONS);

    m1.disconnects = Map.of("id-m2", 1L);
    assertThat(warnings(m1, later)).isEmpty();
  }

  @Test
  void namesAMemberThatLostTheLeaderWhileAQuorumKeptIt() {
    Member m3 = new Member("m3", m1.uptime);
    m3.leaderChanges = 2;
    assertThat(judge(LookbackPeriod.DEFAULT, m1, m2, m3))
        .containsExactly(new CountedProblem(Kind.LOST_LEADER, null, 1, true, m3.totals()));

    m2.leaderChanges = 2;
    assertThat(warnings(m1, m2, m3)).containsExactly(Kind.ELECTIONS);
  }

  @Test
  void countsAWriteThatAFrozenFileSystemBlocked() {
    double[] bounds = {0.128, 1.024, 2.048, Double.POSITIVE_INFINITY};
    Buckets fast = Buckets.of(bounds, new long[] {50, 50, 50, 50}, 0.1);
    Buckets frozen = Buckets.of(bounds, new long[] {49, 49, 50, 50}, 1.7);
    MetricsReading page =
        new MetricsReading(
            Map.of(EtcdMetric.PROCESS_START, NOW.getEpochSecond() - 60.0),
            Map.of(),
            Map.of(
                EtcdMetric.WAL_FSYNC, fast,
                EtcdMetric.BACKEND_COMMIT, fast,
                EtcdMetric.WAL_WRITE, frozen),
            Map.of(),
            null);
    ProcessTotals totals = ProcessTotals.of("m1", page, ElectionTiming.DEFAULT, NOW);

    assertThat(CountedProblems.judge(List.of(totals), 1, LookbackPeriod.DEFAULT))
        .containsExactly(new CountedProblem(Kind.DISK_STALLS, null, 1, true, totals));
    assertThat(totals.text()).isEqualTo("1 WAL write took over 1s");
  }

  @Test
  void findsNothingInANewCluster() {
    assertThat(judge(LookbackPeriod.DEFAULT, m1, m2)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "1, PT5M, true",
    "1, PT2H, true",
    "1, PT3H, false",
    "1, P90D, false",
    "30, P10D, true",
    "29, P10D, false"
  })
  void weighsStallsByUptime(long stalls, Duration uptime, boolean warning) {
    Member member = new Member("m1", uptime);
    member.stalls = stalls;

    assertThat(judge(LookbackPeriod.DEFAULT, member))
        .extracting(CountedProblem::recent)
        .containsExactly(warning);
  }

  @ParameterizedTest
  @CsvSource({"PT10M, false", "PT1H, true"})
  void warnsInAChosenPeriodOnlyIfTheCountersLieInsideIt(Duration since, boolean warning) {
    m1.stalls = 100;
    m1.slowFsyncs = 500;

    assertThat(judge(new LookbackPeriod(since, true), m1))
        .extracting(CountedProblem::recent)
        .containsExactly(warning, warning);
  }

  @Test
  void callsADiskSlowAboveOnePercentOfItsFsyncs() {
    m1.slowFsyncs = 100;
    assertThat(warnings(m1)).isEmpty();

    m1.slowFsyncs = 101;
    assertThat(warnings(m1)).containsExactly(Kind.SLOW_FSYNCS);
  }

  @Test
  void subtractsRequestedTransfersFromTheLeaderChanges() {
    m1.leaderChanges = 3;
    m1.moves = 1;
    assertThat(warnings(m1, m2)).containsExactly(Kind.ELECTIONS);

    m2.moves = 1;
    assertThat(warnings(m1, m2)).isEmpty();
  }

  @Test
  void givesOnlyANoteAfterARollingRestart() {
    m1.leaderChanges = 2;
    m1.failed = 4;
    m1.disconnects = Map.of("id-m2", 1L);
    Member restarted = new Member("m2", Duration.ofMinutes(29));

    assertThat(warnings(m1, restarted)).isEmpty();
    assertThat(judge(LookbackPeriod.DEFAULT, m1, restarted))
        .extracting(CountedProblem::kind)
        .contains(Kind.LATE_START);
  }

  @Test
  void warnsAboutAPeerThatKeepsRestarting() {
    Member restarted = new Member("m2", Duration.ofSeconds(2));
    m1.disconnects = Map.of("id-m2", 3L);
    assertThat(warnings(m1, restarted)).isEmpty();

    m1.disconnects = Map.of("id-m2", 4L);
    assertThat(warnings(m1, restarted)).containsExactly(Kind.DISCONNECTS);
  }

  @Test
  void warnsAboutALostConnectionToAPeerThatKeptRunning() {
    m1.disconnects = Map.of("id-m2", 1L, "id-removed", 1L);

    assertThat(judge(LookbackPeriod.DEFAULT, m1, m2))
        .filteredOn(CountedProblem::recent)
        .extracting(CountedProblem::peer)
        .containsExactly("m2");
  }

  @Test
  void warnsAboutFailedRequestsButNotAboutAnOutageLongAgo() {
    m1.failed = 1;
    assertThat(warnings(m1)).containsExactly(Kind.FAILED_REQUESTS);

    Member old = new Member("m1", Duration.ofDays(90));
    old.failed = 1000;
    assertThat(warnings(old)).isEmpty();
  }

  @Test
  void allowsALeaderChangeForAMemberThatLeft() {
    m1.leaderChanges = 2;
    m1.disconnects = Map.of("id-removed", 1L);

    assertThat(warnings(m1, m2)).isEmpty();
  }

  @Test
  void namesAMemberThatWasSlowForAllPeersUnlessItsLinkWasSlow() {
    Member m3 = new Member("m3", Duration.ofMinutes(30));
    m1.slowPeers = List.of("id-m2");
    assertThat(warnings(m1, m2, m3)).isEmpty();
    m3.slowPeers = List.of("id-m2");
    assertThat(judge(LookbackPeriod.DEFAULT, m1, m2, m3))
        .filteredOn(CountedProblem::recent)
        .extracting(problem -> problem.totals().member())
        .containsExactly("m2");
    assertThat(warnings(m1, new Member("m2", Duration.ofMinutes(5)), m3)).isEmpty();
    m2.slowPeers = List.of("id-m1", "id-m3");
    assertThat(warnings(m1, m2, m3)).isEmpty();
  }
}
