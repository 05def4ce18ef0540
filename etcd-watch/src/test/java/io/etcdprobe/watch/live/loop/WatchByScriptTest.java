package io.etcdprobe.watch.live.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.UnwatchedMember;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.watch.window.MemberWindow;
import io.etcdprobe.testing.Steps;
import io.etcdprobe.testing.Sweep;
import io.etcdprobe.watch.timer.ScriptedClock;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a complete watch of three scripted members, using a fake clock. */
@Timeout(ScriptedClock.TEST_SECONDS)
class WatchByScriptTest {

  private static final long MILLI = 1_000_000;
  private static final long SECOND = 1_000 * MILLI;

  private final ScriptedClock clock = new ScriptedClock();
  private final Map<URI, ScriptedMember> members = new LinkedHashMap<>();
  private final List<WatchReport> reports = new ArrayList<>();
  private Watch watch;

  WatchByScriptTest() {
    for (String id : List.of("1", "2", "3")) {
      members.put(
          URI.create("http://m" + id + ":2379"), new ScriptedMember(clock, id, this::member));
    }
    watch = SingleClusterWatch.start(clock, List.copyOf(members.keySet()), members::get);
  }

  @AfterEach
  void close() {
    watch.close();
    clock.run(0);
  }

  /**
   * Advances the clock and evaluates the cluster once per second, as the {@code watch} command
   * does.
   */
  private void seconds(int number) {
    for (int i = 0; i < number; i++) {
      clock.run(SECOND);
      reports.add(watch.judge());
    }
  }

  private ScriptedMember member(String id) {
    return members.get(URI.create("http://m" + id + ":2379"));
  }

  /**
   * Returns the findings of the most recent reports. Each string has the member and the cause, such
   * as {@code m2 member-down}.
   */
  private List<String> found(int lastReports) {
    TreeSet<String> found = new TreeSet<>();
    for (WatchReport report : reports.subList(reports.size() - lastReports, reports.size())) {
      for (Finding finding : report.findings()) {
        if (finding.severity() != Severity.INFO) {
          found.add(finding.member() + " " + finding.cause().key());
        }
      }
    }
    return List.copyOf(found);
  }

  /**
   * Stalls the leader's disk for 1.2s and returns the findings, except for stalled writes. Writes
   * do stall, but the watch sees that only if it happens to send a request as the stall begins.
   */
  private List<String> foundAfterLeaderStall() {
    member("1").stall(1.2);
    seconds(5);
    return found(3).stream().filter(finding -> !finding.equals("cluster writes-stalled")).toList();
  }

  @Test
  void reportsOkAndHalvesPollingRateWhileNothingIsUnusual() {
    seconds(20);
    int before = requestCount();
    seconds(10);
    int awake = requestCount() - before;
    seconds(30);
    before = requestCount();
    seconds(10);

    assertThat(requestCount() - before)
        .as("requests during a quiet period")
        .isBetween(awake / 3, 2 * awake / 3);
    assertThat(found(70)).isEmpty();
    assertThat(reports.getLast().status()).isEqualTo(Status.OK);
  }

  /** A sidecar that starts during an outage discovers members that are still down. */
  @Test
  void namesADiscoveredMemberFromItsFirstEvaluation() {
    close();
    member("3").down = true;
    watch = SingleClusterWatch.start(clock, List.of(URI.create("http://m1:2379")), members::get);

    seconds(5);

    assertThat(reports.stream().flatMap(report -> report.members().stream()))
        .extracting(MemberReport::name)
        .containsOnly("m1", "m2", "m3");
  }

  @Test
  void pollsEverySourceOfAQuietClusterOnDemand() throws Exception {
    seconds(60);
    long asked = clock.nanoTime();

    assertThat(pollNow()).isTrue();

    watch.judge();
    assertThat(watch.readings().window().members())
        .hasSize(3)
        .allSatisfy(member ->
            assertThat(List.of(member.raft(), member.metrics(), member.canary().linearizable()))
                .allMatch(results -> results.getLast().startNanos() - asked >= 0));
  }

  @Test
  void givesUpAPollOnDemandIfAMemberHangs() throws Exception {
    seconds(60);
    member("3").hangs = true;

    assertThat(pollNow()).isFalse();
  }

  private boolean pollNow() throws Exception {
    FutureTask<Boolean> poll = new FutureTask<>(watch::pollNow);
    clock.start(Thread.ofVirtual(), poll);
    clock.run(SECOND / 2);
    return poll.get();
  }

  @Test
  void readsMetricsOfRemoteMemberRarelyUntilItHasUnappliedEntries() {
    seconds(60);
    int own = member("1").metricsReads;
    int other = member("2").metricsReads;
    seconds(100);
    assertThat(member("1").metricsReads - own).isGreaterThanOrEqualTo(24);
    assertThat(member("2").metricsReads - other).isLessThanOrEqualTo(2);

    other = member("2").metricsReads;
    member("2").backlog = 10;
    clock.run(4 * SECOND);

    assertThat(member("2").metricsReads - other).isGreaterThanOrEqualTo(3);
  }

  @Test
  void reportsDiskStallThatOccurredBetweenInfrequentMetricsRequests() {
    seconds(75);
    member("2").stalledUnseen(1.5);
    member("2").backlog = 10;
    seconds(1);
    member("2").backlog = 0;
    seconds(10);

    assertThat(found(10)).contains("m2 disk-stall");
  }

  @Test
  void speedsUpPollingAfterTheFirstSlowResponse() {
    seconds(60);
    assertThat(watch.quiet()).isTrue();
    member("2").takes = 60 * MILLI;
    clock.run(3 * SECOND);

    assertThat(watch.quiet()).as("the quiet period ends before the next evaluation").isFalse();
  }

  @Test
  void reportsHangingMemberAndKeepsPollingTheOthers() {
    seconds(40);
    int others = member("1").requestCount + member("3").requestCount;
    member("2").hangs = true;
    seconds(20);

    assertThat(found(10)).isNotEmpty().allMatch(finding -> finding.startsWith("m2 "));
    assertThat(found(20)).as("a paused process").doesNotContain("m2 disk-stall");
    assertThat(member("1").requestCount + member("3").requestCount - others)
        .as("polling of the other members continues")
        .isGreaterThan(100);

    member("2").hangs = false;
    seconds(60);
    assertThat(found(10)).isEmpty();
  }

  @Test
  void reportsMemberDownUntilItComesBack() {
    seconds(40);
    member("3").die();
    seconds(10);
    assertThat(found(1)).containsExactly("m3 member-down");

    member("3").down = false;
    seconds(30);
    assertThat(found(5)).isEmpty();
  }

  /**
   * m3 is replaced by an empty member that is still receiving the database. All members are
   * running, but one more failure would stop the cluster.
   */
  @Test
  void reportsReplacedMemberAsNotServingWhileItReceivesTheDatabase() {
    seconds(40);
    member("3").die();
    seconds(3);
    MemberInfo anew =
        new MemberInfo("4", "m3", List.of("http://m3:2379"), List.of("http://m3"), false);
    for (String id : List.of("1", "2")) {
      member(id).memberList =
          List.of(member(id).memberList.get(0), member(id).memberList.get(1), anew);
    }
    member("3").replace("4");
    member("1").sendsTo = Map.of("4", 1.0);
    seconds(30);
    assertThat(found(15)).containsExactly("m3 not-serving");
    assertThat(reports.getLast().findings().getFirst().text())
        .contains("m1 is sending it the whole database", "none to spare");

    member("1").sendsTo = Map.of("4", 0.0);
    member("3").hangs = false;
    seconds(30);
    assertThat(found(10)).isEmpty();
  }

  @Test
  void blamesMaintenanceIfDiskStallsAfterASnapshotDownload() {
    seconds(40);
    member("1").saved += 9000;
    seconds(10);
    assertThat(found(50)).as("a snapshot without a stall causes no finding").isEmpty();

    assertThat(foundAfterLeaderStall()).containsExactly("m1 maintenance");
  }

  /**
   * If the watch forgot the cluster size, the lost-quorum alert would resolve while all members are
   * still down.
   */
  @Sweep
  @Test
  void remembersClusterSizeDuringLongOutage() {
    seconds(40);
    members.values().forEach(ScriptedMember::die);
    seconds(600);

    assertThat(reports.getLast().cluster().quorum()).isEqualTo(2);
    assertThat(reports.getLast().members()).extracting(MemberReport::name).contains("m1", "m3");
  }

  /**
   * The names come from the member list. On a busy machine, the first request for that list may
   * time out.
   */
  @Test
  void isNotReadyUntilMemberNamesAreKnown() {
    members.values().forEach(member -> member.memberListTimeouts = 1);
    while (!watch.ready() && reports.size() < 500) {
      clock.run(SECOND / 100);
      reports.add(watch.judge());
    }

    assertThat(watch.ready()).isTrue();
    assertThat(reports.getLast().members())
        .extracting(MemberReport::name)
        .containsExactlyInAnyOrder("m1", "m2", "m3");
  }

  @Test
  void isNotReadyUntilAReportContainsTheFirstResponses() {
    watch.judge();
    clock.run(SECOND);
    assertThat(watch.ready()).isFalse();

    watch.judge();
    assertThat(watch.ready()).isTrue();
  }

  /** Replaces the watch with one that is given only these members, as a reload does. */
  private void replaceWatch(String... ids) {
    List<URI> endpoints = Stream.of(ids).map(id -> URI.create("http://m" + id + ":2379")).toList();
    Watch next = SingleClusterWatch.start(clock, endpoints, members::get);
    next.continueFrom(watch);
    watch.close();
    watch = next;
  }

  private void removeThirdMember() {
    member("3").die();
    for (String id : List.of("1", "2")) {
      member(id).memberList = member(id).memberList.subList(0, 2);
    }
  }

  @Test
  void newWatchStillKnowsTheOtherMembersIfItsOnlyEndpointIsDown() {
    watch.close();
    watch = SingleClusterWatch.start(clock, List.of(URI.create("http://m3:2379")), members::get);
    seconds(10);
    member("3").die();
    replaceWatch("3");
    seconds(10);

    assertThat(reports.getLast().members())
        .extracting(MemberReport::name, MemberReport::reachable)
        .containsExactlyInAnyOrder(tuple("m1", true), tuple("m2", true), tuple("m3", false));
    assertThat(found(1)).containsExactly("m3 member-down");
  }

  @Test
  void newWatchDropsAMemberThatWasRemovedJustBefore() {
    seconds(10);
    removeThirdMember();
    replaceWatch("1");
    seconds(20);

    assertThat(found(5)).isEmpty();
    assertThat(reports.getLast().members()).hasSize(2);
  }

  @Test
  void newWatchDoesNotReportAGivenEndpointWhoseMemberWasRemoved() {
    seconds(10);
    removeThirdMember();
    seconds(60);
    replaceWatch("1", "2", "3");
    seconds(20);

    assertThat(found(20)).isEmpty();
  }

  @Test
  void doesNotReportRemovedMemberAsDown() {
    seconds(40);
    removeThirdMember();
    seconds(60);

    assertThat(found(10)).isEmpty();
    assertThat(reports.getLast().members()).hasSize(2);
    assertThat(reports.getLast().unwatched())
        .singleElement()
        .satisfies(left -> {
          assertThat(left.name()).isEqualTo("m3");
          assertThat(left.kind()).isEqualTo(UnwatchedMember.Kind.LEFT);
        });
  }

  @Test
  void forgetsDiscoveredMemberThatLeft() {
    URI given = URI.create("http://m1:2379");
    try (Watch alone = SingleClusterWatch.start(clock, List.of(given), members::get)) {
      judge(alone, 30);
      assertThat(alone.judge().members()).hasSize(3);

      member("3").die();
      member("1").memberList = member("1").memberList.subList(0, 2);
      member("2").memberList = member("1").memberList;
      judge(alone, 60);

      assertThat(alone.judge().members()).hasSize(2);
      assertThat(alone.judge().unwatched()).isEmpty();
    }
  }

  /**
   * The endpoints belong to two different clusters. The watch must choose the cluster that still
   * responds, regardless of the order of the endpoints.
   */
  @Test
  void doesNotMixMembersOfTwoClusters() {
    ScriptedMember lost = member("1");
    lost.memberList = lost.memberList.subList(0, 1);
    ScriptedMember other = member("2");
    other.cluster = "d";
    other.memberList = other.memberList.subList(1, 2);
    List<URI> endpoints = List.of(URI.create("http://m1:2379"), URI.create("http://m2:2379"));
    try (Watch both = SingleClusterWatch.start(clock, endpoints, members::get)) {
      judge(both, 10);
      lost.die();
      judge(both, 10);

      WatchReport report = both.judge();
      assertThat(report.members()).extracting(MemberReport::name).containsExactly("m2");
      assertThat(report.unwatched())
          .singleElement()
          .satisfies(apart -> {
            assertThat(apart.name()).isEqualTo("http://m1:2379");
            assertThat(apart.kind()).isEqualTo(UnwatchedMember.Kind.OTHER_CLUSTER);
          });
    }
  }

  @ParameterizedTest
  @CsvSource({"c, a cluster of its own", "d, came back in cluster d"})
  void reportsAMemberInAnotherClusterUntilItRejoins(String cluster, String text) {
    judge(watch, 10);
    ScriptedMember moved = member("2");
    moved.cluster = cluster;
    moved.memberList = moved.memberList.subList(1, 2);
    judge(watch, 40);

    WatchReport split = watch.judge();
    assertThat(split.status()).isEqualTo(Status.CRITICAL);
    assertThat(split.members()).extracting(MemberReport::name).containsOnly("m1", "m3");
    assertThat(split.findings().getFirst().member()).isEqualTo("m2");
    assertThat(split.findings().getFirst().text()).contains(text);

    moved.cluster = "c";
    moved.memberList = member("1").memberList;
    judge(watch, 60);
    assertThat(watch.judge().findings()).isEmpty();
  }

  @Test
  void doesNotAdviseReplacingTheFirstRestoredMember() {
    judge(watch, 10);
    member("2").die();
    member("3").die();
    member("1").cluster = "restored";
    judge(watch, 40);

    assertThat(watch.judge().findings())
        .filteredOn(found -> found.cause() == Cause.OTHER_CLUSTER)
        .singleElement()
        .satisfies(found -> assertThat(Steps.flat(found.advice())).startsWith("If you restored"));
  }

  @Test
  void acceptsASurvivorThatContinuesAloneAfterTheOthersAreGone() {
    judge(watch, 10);
    member("2").die();
    member("3").die();
    member("1").memberList = member("1").memberList.subList(0, 1);
    judge(watch, 40);

    assertThat(watch.judge().cluster().size()).isOne();
    assertThat(watch.judge().findings()).noneMatch(found -> found.cause() == Cause.OTHER_CLUSTER);
  }

  @Test
  void reportsAFounderThatStartedOverAlthoughNoEvaluationSawItsOldLog() {
    clock.run(SECOND / 2);
    member("1").silentUntil = clock.nanoTime() + 5 * SECOND;
    List.of("2", "3").forEach(id -> member(id).die());
    clock.run(4 * SECOND);
    watch.judge();
    member("1").startOver();
    judge(watch, 40);

    assertThat(watch.judge().findings())
        .anyMatch(found -> found.text().contains("a cluster of its own"));
  }

  private void judge(Watch other, int seconds) {
    for (int i = 0; i < seconds; i++) {
      clock.run(SECOND);
      other.judge();
    }
  }

  @Test
  void ignoresMemberListOfPartitionedMember() {
    seconds(20);
    member("2").cutOff = true;
    seconds(5);
    member("2").memberList = member("2").memberList.subList(0, 2);
    seconds(60);

    assertThat(reports)
        .extracting(report -> report.cluster().size())
        .endsWith(3, 3)
        .doesNotContain(2);
  }

  /**
   * A pause of the probe itself, such as a stopped container or a suspended machine, says nothing
   * about the members.
   */
  @Test
  void blamesNoMemberWhenProbeItselfIsPaused() {
    for (int length : new int[] {20, 60, 600}) {
      seconds(40);
      clock.pauseProcess(length * SECOND);
      seconds(20);
    }

    assertThat(found(reports.size())).isEmpty();
  }

  /**
   * The monotonic clock stops while a laptop is suspended, but the members keep counting disk
   * stalls. After the laptop wakes up, those stalls must not look as if they happened in the last
   * second.
   */
  @Test
  void ignoresStallsThatOccurredWhileProbeMachineWasSuspended() {
    for (int hours = 8; hours <= 24; hours += 8) {
      seconds(40);
      clock.setWallClockError(Duration.ofHours(hours));
      members.values().forEach(member -> member.stalledUnseen(1.2));
      seconds(40);
    }
    assertThat(found(reports.size())).isEmpty();

    assertThat(foundAfterLeaderStall()).containsExactly("m1 disk-stall");
  }

  /** Simulates a brief VPN outage, in which no member responds and no connection is refused. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4})
  void blamesNoMemberWhenAllAreBrieflyUnreachable(int length) {
    seconds(40);
    long until = clock.nanoTime() + length * SECOND;
    members.values().forEach(member -> member.silentUntil = until);
    seconds(30);

    assertThat(found(reports.size())).isEmpty();
  }

  @Test
  void blamesNoMemberWhenProbeClockJumps() {
    seconds(40);
    for (int hour : new int[] {1, 0, -1, 0}) {
      boolean forwards = clock.instant().isBefore(clock.correctTime().plus(Duration.ofHours(hour)));
      clock.setWallClockError(Duration.ofHours(hour));
      seconds(2);
      assertThat(reports.getLast().findings())
          .extracting(Finding::text)
          .containsExactly(
              "the clock of etcd-probe's machine jumped "
                  + (forwards ? "forward by 1h, or the machine was suspended" : "back by 1h"));
      seconds(100);
      assertThat(reports.getLast().findings()).isEmpty();
    }

    assertThat(found(reports.size())).isEmpty();
    assertThat(reports.stream().dropWhile(WatchReport::provisional))
        .hasSize(reports.size() - 1)
        .extracting(WatchReport::status)
        .containsOnly(Status.OK);
  }

  /**
   * Reproduces a real case. A client rewrote one 300 kB key at 2.4 MB/s and filled a quota of 200
   * MB. The warning used to come only 13s before the quota was reached. Now it must come at least
   * 130s before. If the database fills up too fast for that, the warning must come within 20s after
   * the growth starts.
   */
  @Sweep
  @ParameterizedTest(name = "{1} MB/s after {0} s")
  @CsvSource({"0, 2.4, 81", "60, 2.4, 81", "0, 1.3, 150", "60, 1.3, 150", "60, 0.4, 487"})
  void warnsAboutRapidGrowthLongBeforeQuotaIsReached(
      int quietSeconds, double megabytesPerSecond, int lastsSeconds) {
    members.values().forEach(member -> member.quotaBytes = 200e6);
    seconds(quietSeconds);
    for (ScriptedMember member : members.values()) {
      member.grow(megabytesPerSecond * 1e6);
    }
    int seen = 0;
    do {
      seconds(1);
      seen++;
    } while (found(1).isEmpty() && seen < lastsSeconds);

    assertThat(found(1)).isNotEmpty().allMatch(finding -> finding.endsWith(" quota"));
    assertThat(lastsSeconds - seen)
        .as("seconds before NOSPACE")
        .isGreaterThanOrEqualTo(Math.min(130, lastsSeconds - 20));
  }

  @Test
  void detectsDiskStallInTheLeadersMetrics() {
    seconds(40);
    assertThat(foundAfterLeaderStall()).containsExactly("m1 disk-stall");
    assertThat(watch.quiet()).isFalse();
  }

  /**
   * Replays responses that were recorded from real members. Each member's disk hung and never
   * recovered. If the member was the leader, it lost the leadership after 2s.
   */
  @ParameterizedTest
  @ValueSource(strings = {"3.4.23-leader", "3.5.30-leader", "3.4.23-follower", "3.5.30-follower"})
  void reportsDiskStallWhileDiskIsStillHanging(String recorded) throws IOException {
    boolean led = recorded.endsWith("leader");
    member(led ? "1" : "2").replay(new RecordedPages(recorded, same -> same), 20);
    seconds(20);
    if (led) {
      member("2").leader = "2";
      member("3").leader = "2";
    }
    seconds(5);
    // Writes also stall before the election. The watch may or may not see this stall, depending on
    // when it sent its requests. So ignore the writes-stalled finding.
    assertThat(found(1))
        .filteredOn(finding -> !led || !finding.equals("cluster writes-stalled"))
        .containsExactly(led ? "m1 disk-stall" : "m2 disk-stall");

    seconds(60);
    assertThat(found(50)).containsExactly(led ? "m1 disk-stall" : "m2 disk-stall");
    assertThat(reports.getLast().status()).isEqualTo(Status.CRITICAL);
  }

  /**
   * The disks of all members hang, so no member can take over the leadership, and no Raft entry
   * reveals the stall.
   */
  @Test
  void reportsHangingDiskOfLeaderThatKeepsLeadership() throws IOException {
    member("1").replay(new RecordedPages("3.5.30-all", same -> same), 20);
    seconds(20);
    seconds(5);

    assertThat(found(1)).contains("m1 disk-stall");
  }

  /**
   * A blocked Raft loop does not always mean a hanging disk. The loop also waits while the member
   * applies a snapshot or the entries in its log.
   */
  @ParameterizedTest
  @ValueSource(
      strings = {"etcd_server_snapshot_apply_in_progress", "etcd_server_proposals_applied"})
  void doesNotBlameDiskWhenMemberIsBusyApplyingEntriesOrASnapshot(String family)
      throws IOException {
    AtomicInteger grows = new AtomicInteger();
    member("2")
        .replay(
            new RecordedPages(
                "3.5.30-follower",
                page ->
                    page.replaceAll(
                        family + "_total .*", family + "_total " + grows.incrementAndGet())),
            40);
    seconds(60);

    assertThat(found(20)).doesNotContain("m2 disk-stall");
  }

  /**
   * The fdatasync counter stops growing in an idle cluster, just as it does when a disk hangs. The
   * watch must not confuse the two.
   */
  @Test
  void reportsNothingForIdleCluster() {
    seconds(40);
    members.values().forEach(ScriptedMember::stopWrites);
    seconds(60);

    assertThat(found(60)).isEmpty();
  }

  private int requestCount() {
    return members.values().stream().mapToInt(member -> member.requestCount).sum();
  }

  @Test
  void keepsFewerPagesOfAMemberWhosePagesAreHuge() {
    Map<String, Double> peers =
        IntStream.range(0, 5000).boxed().collect(Collectors.toMap(n -> "peer" + n, _ -> 1.0));
    member("1").page =
        new MetricsReading(Map.of(), Map.of("family", peers), Map.of(), Map.of(), null);
    member("3").die();

    seconds(30);

    List<MemberWindow> windows = Objects.requireNonNull(watch.readings()).window().members();
    assertThat(windows.get(0).metrics()).hasSizeLessThan(13);
    assertThat(windows.get(1).metrics()).hasSizeGreaterThan(13);
    assertThat(found(1)).contains("m3 member-down");
  }
}
