package io.etcdprobe.export.html;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.check.PastReport;
import io.etcdprobe.core.check.Retrospect;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.LoadSource;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.incident.LookbackPeriod;
import io.etcdprobe.core.timeline.MemberPeriod;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.HistoryInterval;
import io.etcdprobe.core.watch.history.HistoryRecord;
import io.etcdprobe.core.watch.history.WeekBuilder;
import io.etcdprobe.core.watch.sidecar.SidecarReport;
import io.etcdprobe.export.Histories;
import io.etcdprobe.export.SidecarReports;
import io.etcdprobe.export.WatchReports;
import io.etcdprobe.export.Weeks;
import io.etcdprobe.export.text.watch.HistoryText;
import io.etcdprobe.testing.RecordBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WeekTest {
  private static final Instant NOW = WatchReports.NOW;
  private static final Instant EARLIER = Instant.parse("2026-01-02T01:00:00Z");
  private static final Finding STALL = Weeks.stall("m1", Severity.CRITICAL, 25);
  private static final String OPEN = "incident=20260102-0100-m1";

  @Test
  void showsLastIncidentAndRiskInTheBannerOfAHealthyCluster() {
    History history =
        Weeks.of(
            Weeks.incident(EARLIER, true, STALL),
            Weeks.incident(NOW.minusSeconds(3600), true, Weeks.stall("m3", Severity.INFO, 0.7)),
            Weeks.incident(NOW.minusSeconds(60), true, Weeks.stall("m3", Severity.INFO, 0.7)));

    assertThat(banner(SidecarReports.healthy(), history))
        .contains(
            "All 3 members are healthy",
            "Earlier CRITICAL m1: disk stalls (2h3m ago) stalled for 25s at 01:00:00 UTC,"
                + " while dd (pod jobs/backup) wrote 28 MB/s",
            "At risk m3 is the most likely to cause an election: its disk stalled 2 times in");
    assertThat(banner(SidecarReports.healthy(), Weeks.quiet()))
        .doesNotContain("Earlier", "At risk");
  }

  @Test
  void leadsWithTheSameEarlierIncidentAsCheck() {
    History history =
        Weeks.of(
            Weeks.incident(EARLIER, true, STALL),
            Weeks.incident(NOW.minusSeconds(90), true, Weeks.stall("m3", Severity.WARNING, 1.5)));
    PastReport checked =
        new Retrospect(history, null, List.of(), LookbackPeriod.DEFAULT)
            .report(List.of(), 3, List.of(), _ -> true);

    assertThat(checked.first()).map(Incident::member).contains("m3");
    assertThat(new Week(history, SidecarReports.healthy(), Map.of(), "").last().incident())
        .isEqualTo(checked.first().orElseThrow());
  }

  @Test
  void opensTheIncidentInTheUrlAndOffersOnlyATraceThatExists() {
    History history = Weeks.of(Weeks.incident(EARLIER, true, STALL));
    SidecarReport report = SidecarReports.healthy();
    Map<String, Path> traces = Map.of(Weeks.id(EARLIER), Path.of("/my history/a.trace.gz"));

    assertThat(text(page(report, history, traces, OPEN)))
        .contains(
            "m1 lost the leadership to m2 at 01:00:02 UTC",
            "90% of the total",
            "sudo etcd-probe watch --replay '/my history/a.trace.gz'");
    assertThat(page(report, history, Map.of(), OPEN))
        .contains("lost the leadership")
        .doesNotContain("--replay");
    assertThat(page(report, history, traces, ""))
        .contains("href=\"?" + OPEN + "#incident\"")
        .doesNotContain("lost the leadership");
    assertThat(page(report, history, traces, "incident=<b>")).contains("is not in the history");
  }

  @Test
  void tellsAnOngoingIncidentFromOneWhoseEndWasNotSeen() {
    SidecarReport report = SidecarReports.critical();
    Finding present = Weeks.stall("m2", Severity.CRITICAL, 40);
    History history =
        Weeks.of(
            Weeks.incident(EARLIER, false, present),
            Weeks.incident(NOW.minusSeconds(42), false, present));

    assertThat(new Week(history, report, Map.of(), "").listed())
        .extracting(WeekEntry::state)
        .containsExactly("ongoing", "last seen 2h3m ago, end not seen");
    assertThat(banner(report, history)).contains("end not seen").doesNotContain("ongoing");
  }

  @Test
  void drawsEvenAShortGapAndTheTimeBeforeTheFirstStart() {
    List<HistoryInterval> intervals = Weeks.watched(EARLIER, EARLIER.plusSeconds(3660));
    intervals.addAll(Weeks.watched(EARLIER.plusSeconds(3665), NOW));

    assertThat(DayStrip.of(new History(NOW, intervals, List.of()), List.of()))
        .containsExactly(new DayStrip("Fri 2", "M12 1H24M25 1H37", "M37 1H288", List.of()));
    assertThat(DayStrip.of(History.empty(NOW), List.of()))
        .extracting(DayStrip::watched)
        .containsExactly("");
  }

  @Test
  void staysSmallWithAFullWeek() {
    SidecarReport report = SidecarReports.healthy();
    String empty = page(report, History.empty(NOW), Map.of(), "");

    assertThat(page(report, Weeks.full(), Map.of(), "").length() - empty.length())
        .isLessThan(50_000);
    assertThat(new Week(Weeks.full(), report, Map.of(), Week.ALL).listed()).hasSizeGreaterThan(190);
  }

  @Test
  void givesAPercentageOnlyForAnOutage() {
    assertThat(availability()).isEqualTo("No cluster-wide outage in the 5m that were measured.");
    assertThat(availability(record(MemberPeriod.State.FAILING)))
        .startsWith("Some requests were slow or failed for 30s")
        .doesNotContain("%");
    assertThat(availability(record(MemberPeriod.State.REFUSING)))
        .isEqualTo("No write could succeed for 30s of the 5m that were measured (90% available).");
  }

  @Test
  void neverGivesMoreSlowTimeThanWasMeasured() {
    MemberPeriod failing =
        new MemberPeriod("m1", MemberPeriod.State.FAILING, EARLIER, EARLIER.plusMillis(6012), "");
    HistoryRecord record =
        RecordBuilder.from(record(failing.state())).with("periods", List.of(failing)).build();
    HistoryInterval tested =
        new HistoryInterval(
            EARLIER,
            EARLIER.plusSeconds(10),
            "",
            Map.of(),
            null,
            List.of(),
            Duration.ofSeconds(2),
            null,
            Map.of());
    History history = new History(NOW, List.of(tested), List.of(record));

    assertThat(new Week(history, SidecarReports.healthy(), Map.of(), "").availability())
        .startsWith("Some requests were slow or failed for 7s of the 7s that were measured.");
  }

  @Test
  void givesTheCulpritsWholeRateBesideAStallFromItsFirstSeconds() {
    Finding slow =
        loaded(WeekBuilder.finding("m2", Cause.DISK_SLOW, 1, 0), 29e6)
            .withSeverity(Severity.CRITICAL);
    Finding stall =
        loaded(WeekBuilder.finding("m2", Cause.DISK_STALL, 1, 900 * WeekBuilder.MS), 3e6)
            .withSeverity(Severity.WARNING);
    HistoryRecord record =
        WeekBuilder.record(
            "20261201T010000Z", "", true, WeekBuilder.recorded(slow, stall), List.of());
    History history = new History(WeekBuilder.at(2), List.of(), List.of(record));

    assertThat(new Week(history, SidecarReports.healthy(), Map.of(), "").listed())
        .singleElement()
        .satisfies(entry -> assertThat(entry.facts()).contains("29 MB/s"));
  }

  private static Finding loaded(Finding finding, double perSecond) {
    return finding.withCulprit(
        LoadSource.of(
            List.of(RecordBuilder.from(WeekBuilder.BACKUP).with("perSecond", perSecond).build())));
  }

  @Test
  void doesNotRuleOutAnOutageWhileTheSidecarWasStopped() {
    Duration length = HistoryInterval.LENGTH;
    List<HistoryInterval> watched =
        Stream.of(EARLIER, EARLIER.plus(length).plusSeconds(90))
            .map(from ->
                new HistoryInterval(
                    from, from.plus(length), "", Map.of(), null, List.of(), length, null, Map.of()))
            .toList();
    History history = new History(NOW, watched, List.of(record(MemberPeriod.State.FAILING)));
    Week week = new Week(history, SidecarReports.healthy(), Map.of(), "");

    assertThat(week.availability()).doesNotContain("No cluster-wide outage");
    assertThat(week.members().getFirst())
        .contains(
            HistoryText.time(watched.getFirst().to(), NOW),
            HistoryText.time(watched.getLast().from(), NOW));
  }

  private static HistoryRecord record(MemberPeriod.State state) {
    MemberPeriod period =
        new MemberPeriod("m1", state, EARLIER, EARLIER.plusSeconds(30), MemberPeriod.POLLED, true);
    return RecordBuilder.from(
            Weeks.incident(EARLIER, true, Weeks.stall("m1", Severity.WARNING, 30)))
        .with("periods", List.of(period))
        .build();
  }

  private static String availability(HistoryRecord... records) {
    Duration length = HistoryInterval.LENGTH;
    HistoryInterval tested =
        new HistoryInterval(
            EARLIER, EARLIER.plus(length), "", Map.of(), null, List.of(), length, null, Map.of());
    History history = new History(NOW, List.of(tested), List.of(records));
    return new Week(history, SidecarReports.healthy(), Map.of(), "").availability();
  }

  private static String banner(SidecarReport report, History history) {
    String page = page(report, history, Map.of(), "");
    return text(
        page.substring(page.indexOf("<section id=\"verdict\""), page.indexOf("</section>")));
  }

  private static String text(String html) {
    return html.replaceAll("<[^>]*>", "").replace("&#39;", "'").replaceAll("\\s+", " ");
  }

  private static String page(
      SidecarReport report, History history, Map<String, Path> traces, String query) {
    Week week = new Week(history, report, traces, query);
    return new StatusPage(report, null, Histories.healthy(60), week, NOW, Map.of(), Map.of())
        .render();
  }
}
