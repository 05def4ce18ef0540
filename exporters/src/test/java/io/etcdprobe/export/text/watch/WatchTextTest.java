package io.etcdprobe.export.text.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Impact;
import io.etcdprobe.core.finding.PeersReport;
import io.etcdprobe.core.finding.Protection;
import io.etcdprobe.core.finding.ProtectionEvent;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.export.Golden;
import io.etcdprobe.export.WatchReports;
import io.etcdprobe.export.text.Style;
import io.etcdprobe.export.text.TextWidth;
import io.etcdprobe.export.text.screen.Viewport;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

class WatchTextTest {

  private static final Style PLAIN = new Style(false, true, 80);
  private static final Style VERBOSE = new Style(false, true, 80, true);
  private static final String UNPRINTABLE = "[\\p{C}\\p{Zl}\\p{Zp}]";

  @Test
  void showsAHealthyCluster() {
    Golden.assertMatches("watch-healthy.txt", text(WatchReports.healthy(), PLAIN));
    Golden.assertMatches("watch-screen-healthy.txt", screen(WatchReports.healthy(), PLAIN));
  }

  @Test
  void showsTwoFaultsAndTheNextStepOnOneScreen() {
    WatchReport report = twoFaults();

    assertThat(screen(report, PLAIN))
        .startsWith("CRITICAL  m2: disk stalls. m3: member down\n")
        .contains("\nImpact  Requests", "\nNext    Find", "\n          sudo etcd-probe check\n");
    Golden.assertFitsScreen(text(report, PLAIN));
    Golden.assertMatches("watch-faulty.txt", text(report, PLAIN));
    Golden.assertMatches("watch-screen-faulty.txt", screen(report, PLAIN));
  }

  @Test
  void showsLeaderProtectionInOneLineToLeaveRoomForTheNextSteps() {
    WatchReport report = twoFaults().withProtection(WatchReports.protection(List.of("m2")));

    assertThat(screen(report, PLAIN))
        .contains(
            "change\n"
                + "Protection on, suspended for another 9m30s; 30s ago: move did not help\n\n")
        .contains("sudo etcd-probe check\n", "journalctl -u etcd -n 50\n");
    Golden.assertFitsScreen(text(report, PLAIN));
  }

  @Test
  void showsLeaderProtectionModeHourlyLimitAndLatestDecision() {
    ProtectionEvent wouldMove = WatchReports.event(ProtectionEvent.Kind.WOULD_MOVE, "m2", null);

    assertThat(protectionLine(Protection.Mode.ON, 12)).isEqualTo("Protection on");
    assertThat(protectionLine(Protection.Mode.ON, 0))
        .isEqualTo("Protection on, hourly budget used up");
    assertThat(protectionLine(Protection.Mode.DRY_RUN, 12, wouldMove))
        .isEqualTo("Protection dry-run; 30s ago: would move the leadership to m1 (disk)");
  }

  private static String protectionLine(
      Protection.Mode mode, int budget, ProtectionEvent... events) {
    Protection protection =
        new Protection(mode, budget, null, List.of(), Map.of(), List.of(events));
    return screen(WatchReports.healthy().withProtection(protection), PLAIN).lines().toList().get(2);
  }

  private static WatchReport twoFaults() {
    return WatchReports.troubled()
        .withFindings(
            List.of(
                new Finding(
                    "m2",
                    Cause.DISK_STALL,
                    Severity.CRITICAL,
                    WatchReports.NOW.minusSeconds(42),
                    "fsync took 1.02s, long enough to trigger an election (900ms)",
                    new Impact(
                        Impact.Effect.REQUESTS_WAIT,
                        2_000_000_000,
                        Impact.LocalApiServer.NONE,
                        false,
                        7_000_000_000L),
                    List.of(),
                    List.of(
                        Step.run(
                            "Find what else writes to the disk of m2", "sudo etcd-probe check")),
                    null,
                    null,
                    null),
                new Finding(
                    "m3",
                    Cause.MEMBER_DOWN,
                    Severity.CRITICAL,
                    WatchReports.NOW.minusSeconds(3725),
                    "nothing listens on m3.example:2379",
                    new Impact(
                        Impact.Effect.NO_SPARE_MEMBER,
                        0,
                        Impact.LocalApiServer.NONE,
                        false,
                        7_000_000_000L),
                    List.of(),
                    List.of(Step.run("Check why etcd exited on m3", "journalctl -u etcd -n 50")),
                    null,
                    null,
                    null)));
  }

  @Test
  void showsOnlyTheTitlesOfInfoFindingsUnlessVerbose() {
    WatchReport report =
        WatchReports.healthy()
            .withFindings(
                List.of(
                    new Finding(
                        "m1",
                        Cause.DISK_SLOW,
                        Severity.INFO,
                        WatchReports.NOW,
                        "its text",
                        List.of(),
                        List.of(Step.of("Wait.")))));

    assertThat(text(report, PLAIN))
        .contains("m1: " + Cause.DISK_SLOW.text())
        .doesNotContain("its text");
    assertThat(text(report, VERBOSE)).contains("its text", "Wait.");
  }

  @Test
  void showsRequestTypesMetricsErrorsAndEtcdVersionOnlyIfVerbose() {
    assertThat(text(WatchReports.troubled(), PLAIN)).doesNotContain("linearizable", "metrics");
    assertThat(text(WatchReports.troubled(), VERBOSE))
        .contains("linearizable-read 12ms", "metrics failed: ", "etcd 3.4.23");
  }

  @Test
  void saysThatDiskMetricsAreMissingAndWhichElectionTimeoutIsAssumed() {
    assertThat(text(WatchReports.unseen(), PLAIN).replaceAll("\\s+", " "))
        .contains(
            "No disk metrics from m1: this port serves only gRPC.",
            "Assuming a 100ms heartbeat interval and a 1s election timeout");
  }

  @Test
  void saysWhyNoMemberIsReachable() {
    assertThat(text(WatchReports.blind(), PLAIN).replaceAll("\\s+", " "))
        .startsWith("UNKNOWN ")
        .contains("0 of 1 member responding", "is unreachable: 10.0.0.1:2379: certificate signed");
  }

  @Test
  void saysWhichMembersAreNotWatched() {
    assertThat(text(WatchReports.partly(), PLAIN))
        .contains("2 of 4 members responding (quorum 3)", "m3 is not watched: unix://m3:2379")
        .contains("10.0.0.4:2380 is not watched: it was added");
  }

  @Test
  void showsRoundTripAndRetransmissionsFromTheLocalMemberToItsPeers() {
    PeersReport.Peer path =
        new PeersReport.Peer(
            "m3",
            5,
            12_300_000L,
            0,
            9_000,
            120,
            400,
            0,
            0,
            204_000_000L,
            1_000_000L,
            3,
            1,
            1500,
            1448);
    WatchReport report = WatchReports.healthy().with(new PeersReport("", List.of(path), null));

    assertThat(text(report, new Style(false, true, 100))).contains("PEER RTT", " 12.3ms\n");
    assertThat(text(report, VERBOSE).replaceAll("\\s+", " "))
        .contains("12.3ms round trip, 120 of 9000 segments retransmitted, 3 silences");
  }

  @Test
  void tableColumnsDependOnlyOnThePageWidth() {
    for (WatchReport report : reports()) {
      assertThat(titles(report, 80)).isEqualTo("MEMBER ROLE WRITE READ FSYNC P99 DB SIZE");
      assertThat(titles(report, 60)).isEqualTo("MEMBER ROLE WRITE FSYNC P99");
      assertThat(titles(report, 40)).isEqualTo("MEMBER ROLE WRITE");
    }
  }

  private static String titles(WatchReport report, int width) {
    return text(report, new Style(false, true, width))
        .lines()
        .filter(line -> line.startsWith("MEMBER"))
        .findFirst()
        .orElseThrow()
        .replaceAll(" +", " ");
  }

  @Test
  void printsTimesInTheGivenTimeZone() {
    StringBuilder out = new StringBuilder();
    out.append(
        WatchText.view(WatchReports.troubled(), WatchHistory.EMPTY, "", ZoneId.of("Asia/Kathmandu"))
            .summary(VERBOSE));

    assertThat(out).contains("Read at 2026-01-02 08:49:05+05:45");
  }

  @Test
  void formatsDurationsWithAtMostTwoUnits() {
    assertThat(LatencyText.span(Duration.ofSeconds(-5))).isEqualTo("0s");
    assertThat(LatencyText.span(Duration.ofSeconds(59))).isEqualTo("59s");
    assertThat(LatencyText.span(Duration.ofSeconds(60))).isEqualTo("1m");
    assertThat(LatencyText.span(Duration.ofSeconds(3599))).isEqualTo("59m59s");
    assertThat(LatencyText.span(Duration.ofSeconds(3725))).isEqualTo("1h2m");
    assertThat(LatencyText.span(Duration.ofDays(40))).isEqualTo("40d");
  }

  @Property(tries = 50)
  void staysWithinAnyPageWidth(
      @ForAll @IntRange(min = 40, max = 160) int width,
      @ForAll boolean unicode,
      @ForAll boolean verbose) {
    for (WatchReport report : reports()) {
      assertFits(report, new Style(false, unicode, width, verbose));
    }
  }

  @Property(tries = 200)
  void staysWithinThePageWidthForAnyMemberName(
      @ForAll String name, @ForAll @IntRange(min = 40, max = 120) int width) {
    Finding finding =
        new Finding(
            name,
            Cause.NETWORK_PARTITION,
            Severity.WARNING,
            WatchReports.NOW,
            name,
            List.of(),
            List.of(Step.of("Wait.")));

    assertFits(
        WatchReports.report(
                name,
                List.of(WatchReports.member(name), WatchReports.member(name + name, name)),
                List.of(finding))
            .withProtection(
                new Protection(
                    Protection.Mode.ON,
                    12,
                    null,
                    List.of(name),
                    Map.of(),
                    List.of(WatchReports.event(ProtectionEvent.Kind.NOT_MOVING, name, null)))),
        new Style(false, true, width));
  }

  private static void assertFits(WatchReport report, Style style) {
    for (String line : (text(report, style) + screen(report, style)).lines().toList()) {
      // A word in a command is never split, so that the command can be pasted. Such a line may be
      // wider than the page.
      if (!line.matches(" {10,}\\S+( \\\\)?")) {
        assertThat(TextWidth.of(line)).as(line).isLessThanOrEqualTo(style.width());
      }
      assertThat(line).doesNotContainPattern(UNPRINTABLE);
    }
  }

  @Test
  void usesOnlyAsciiWhenUnicodeIsDisabled() {
    Style ascii = new Style(false, false, 80, true);
    for (WatchReport report : reports()) {
      assertThat(text(report, ascii) + screen(report, ascii)).matches("\\p{ASCII}*");
    }
  }

  @Test
  void colorsTableCellsThatShowAProblem() {
    String painted = text(WatchReports.troubled(), new Style(true, true, 80));

    for (String bad : List.of("CRITICAL", "m2", "2.13s", "stalls", "unreachable")) {
      assertThat(painted).contains("\u001b[31m" + bad + "\u001b[0m");
    }
    assertThat(painted).contains("\u001b[33m1.9 GB 88%", "\nm1  ", " 3.21ms ");
    assertThat(painted.replaceAll("\u001b\\[\\d+m", ""))
        .isEqualTo(text(WatchReports.troubled(), PLAIN));
  }

  private static List<WatchReport> reports() {
    return List.of(
        WatchReports.healthy(),
        WatchReports.troubled(),
        WatchReports.blind(),
        WatchReports.hostile());
  }

  private static String text(WatchReport report, Style style) {
    return WatchText.view(report, WatchHistory.EMPTY, "", ZoneOffset.UTC).summary(style);
  }

  /** Returns the live screen after ten healthy reports and five copies of the given report. */
  private static String screen(WatchReport report, Style style) {
    WatchHistory history = WatchHistory.EMPTY;
    for (int i = 0; i < 15; i++) {
      history = history.with(i < 10 ? WatchReports.healthy() : report);
    }
    List<String> lines =
        new Viewport(ZoneOffset.UTC)
            .lines(WatchText.view(report, history, "", ZoneOffset.UTC).frame(style), "", style, 24);
    return String.join("\n", lines).stripTrailing() + "\n";
  }
}
