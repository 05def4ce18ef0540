package io.etcdprobe.logs.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.explain.Explanation;
import io.etcdprobe.core.explain.Incident;
import io.etcdprobe.core.explain.event.EventType;
import io.etcdprobe.core.finding.Contributor;
import io.etcdprobe.core.timeline.Harm;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests records from several runs of {@code etcd-probe watch}, and from one run that monitors
 * several clusters.
 */
class ProbeRecordsTest {

  private final EvidenceReader reader =
      new EvidenceReader(
          new EvidenceReader.Given(ZoneOffset.UTC, Long.MIN_VALUE, Long.MAX_VALUE, null));

  private void read(String file, String... lines) {
    String text = String.join("\n", lines) + "\n";
    reader.read(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), file);
  }

  private static String report(String time, String leader) {
    return "{\"schema\":\"etcd-probe/watch/v1\",\"time\":\"2026-12-18T%sZ\",\"cluster\":{\"leader\":\"%s\"},\"members\":[],\"findings\":[]}"
        .formatted(time, leader);
  }

  private int elections() {
    Explanation explanation = reader.explain("test");
    assertThat(explanation.members()).isNotEmpty();
    return explanation.incidents().stream().mapToInt(Incident::elections).sum();
  }

  @Test
  void countsElectionOnceWhenSeveralWatchCommandsReportIt() {
    for (String file : new String[] {"node1.jsonl", "node2.jsonl", "node3.jsonl"}) {
      read(
          file,
          report("10:00:00", "m1"),
          report("10:30:0" + file.charAt(4), "m2"),
          report("11:00:00", "m2"));
    }

    assertThat(elections()).isEqualTo(1);
  }

  private static String report(String time, String leader, int moves) {
    return report(time, leader).replace("},", ",\"leader_moves\":" + moves + "},");
  }

  @Test
  void ignoresLeaderChangeThatLaterReportShowsAsPlanned() {
    read("node1.jsonl", report("10:00:00", "m1", 0), report("10:30:00", "m2", 0));
    read(
        "node2.jsonl",
        report("10:00:00", "m1", 4),
        report("10:30:04", "m2", 4),
        report("10:30:05", "m2", 5));

    assertThat(reader.explain("test").incidents()).isEmpty();
  }

  @Test
  void countsElectionBetweenTwoLeaderTransfers() {
    read(
        "record.jsonl",
        report("10:00:00", "m1", 0),
        report("10:30:00", "m2", 1),
        report("10:30:10", "m3", 1),
        report("10:30:20", "m1", 2));

    assertThat(elections()).isEqualTo(1);
  }

  @Test
  void doesNotCountLeaderTransferMadeByProtectModeAsElection() {
    String report =
        """
        {"schema":"etcd-probe/watch/v1","time":"2026-12-18T02:00:%sZ","cluster":{"leader":"%s"},\
        "findings":[{"member":"m3","cause":"disk-slow","severity":"critical",\
        "since":"2026-12-18T02:00:07Z","text":"","advice":[]},\
        {"member":"m3","cause":"disk-stall","severity":"warning",\
        "since":"2026-12-18T02:00:07Z","text":"","advice":[]}],"protection":{"events":[%s]}}\
        """;
    String moved =
        """
        {"time":"2026-12-18T02:00:12.9Z","event":"moved","member":"m3","target":"m1"}\
        """;
    read(
        "watch.jsonl",
        report.formatted("07", "m3", ""),
        report.formatted("13", "m1", moved),
        report.formatted("23", "m1", moved));

    assertThat(reader.explain("test").incidents())
        .singleElement()
        .satisfies(incident -> {
          assertThat(incident.elections()).isZero();
          assertThat(incident.course())
              .filteredOn(each -> each.is(EventType.LEADER_MOVED))
              .hasSize(1);
          assertThat(incident.culprit().orElseThrow().member()).isEqualTo("m3");
        });
  }

  @Test
  void listsLeaderTransferMadeByProtectModeInTheIncident() {
    String protection =
        """
        {"schema":"etcd-probe/protection/v1","time":"2026-12-18T02:00:%sZ","event":"%s",\
        "reason":"disk","member":"m3","target":"m1"}\
        """;
    read(
        "events.jsonl",
        """
        {"schema":"etcd-probe/event/v1","time":"2026-12-18T02:00:07Z","event":"began",\
        "member":"m3","cause":"disk-slow","severity":"critical","text":"",\
        "since":"2026-12-18T02:00:07Z","advice":[]}\
        """,
        protection.formatted("12", "moving"),
        protection.formatted("13", "moved"),
        protection.formatted("23", "helped"));

    assertThat(reader.explain("test").incidents())
        .singleElement()
        .satisfies(incident -> {
          assertThat(incident.kind()).isEqualTo(Incident.Kind.SLOW);
          assertThat(incident.course())
              .extracting(event -> event.member() + " " + event.text())
              .containsExactly(
                  "m3 had a warning from etcd-probe: disk slow",
                  "m3 moved the leadership to m1 on request");
        });
  }

  @Test
  void quotesProcessThatUsedDiskDuringStall() {
    String event =
        """
        {"schema":"etcd-probe/event/v1","time":"2026-12-18T02:00:%s","event":"%s","member":"m3",\
        "cause":"disk-stall","severity":"critical","text":"it hung",\
        "since":"2026-12-18T02:00:07Z","advice":[],"culprit":%s}\
        """;
    read(
        "events.jsonl",
        event.formatted("07Z", "began", "null"),
        event.formatted(
            "09Z",
            "attributed",
"""
{"kind":"processes","contributors":[{"use":"disk-writes",\
"process":"backup","unit":"backup.service","per_second":31e6}],\
"discarded_bytes":0,"skipped":false}\
"""),
        event.formatted("12Z", "worse", "null"));

    Incident incident = reader.explain("test").incidents().getFirst();

    assertThat(incident.main().orElseThrow().finding().contributors())
        .extracting(Contributor::name)
        .containsExactly("backup (backup.service)");
  }

  @Test
  void keepsTheHarmThatWasReportedLive() {
    String event =
        """
        {"schema":"etcd-probe/event/v1","time":"2026-12-18T02:0%s:00Z","event":"%s","member":"m3",\
        "cause":"alarm","severity":"critical","since":"2026-12-18T02:00:00Z","text":"","advice":[]}\
        """;
    read("events.jsonl", event.formatted(0, "began"), event.formatted(5, "ended"));

    Explanation explanation = reader.explain("test");

    assertThat(explanation.verdict()).isEqualTo(Status.CRITICAL);
    assertThat(explanation.incidents().getFirst().harm())
        .extracting(Harm::kind, Harm::length)
        .containsExactly(Harm.Kind.WRITES_REFUSED, Duration.ofMinutes(5));
  }

  private static String warning(String time, String leader, String member, String cause) {
    String finding =
        """
        "findings":[{"member":"%s","cause":"%s","severity":"warning",\
        "since":"2026-12-18T10:00:10Z","text":"","advice":[]}]\
        """;
    return report(time, leader).replace("\"findings\":[]", finding.formatted(member, cause));
  }

  @Test
  void cannotTellRestartOfLeaderFromCrash() {
    read(
        "watch.jsonl",
        report("10:00:00", "m1"),
        report("10:00:10", "m2"),
        warning("10:00:12", "m2", "m1", "member-down"),
        report("10:00:25", "m2"));

    Explanation explanation = reader.explain("test");

    assertThat(explanation.incidents()).singleElement().matches(Incident::crashOrRestart);
    assertThat(explanation.verdict()).isEqualTo(Status.UNKNOWN);
  }

  @Test
  void warnsAboutMemberThatIsStillDownInTheLastReport() {
    read("watch.jsonl", report("10:00:00", "m2"), warning("10:00:12", "m2", "m1", "member-down"));

    assertThat(reader.explain("test").verdict()).isEqualTo(Status.WARNING);
  }

  @Test
  void blamesElectionOnLeaderWithWarning() {
    read("watch.jsonl", warning("10:00:10", "m1", "m1", "disk-stall"), report("10:00:11", "m2"));

    assertThat(reader.explain("test").incidents())
        .singleElement()
        .satisfies(incident -> {
          assertThat(incident.status()).isEqualTo(Status.CRITICAL);
          assertThat(incident.culprit().orElseThrow().member()).isEqualTo("m1");
        });
  }

  @Test
  void joinsWarningThatRepeatsForAnHour() {
    read(
        "watch.jsonl",
        IntStream.range(0, 60)
            .mapToObj(minute -> warning("10:%02d:10".formatted(minute), "m1", "m1", "cpu-starved"))
            .toArray(String[]::new));

    assertThat(reader.explain("test").incidents())
        .singleElement()
        .satisfies(incident -> assertThat(incident.findings()).hasSize(1));
  }

  @Test
  void isNotOkWithUnreadableFinding() {
    read("watch.jsonl", report("10:00:00", "m1"), warning("10:00:12", "m1", "m1", "novel"));

    assertThat(reader.explain("test").verdict()).isEqualTo(Status.UNKNOWN);
  }

  private static String alarm(String time, String event, String more) {
    return """
    {"schema":"etcd-probe/event/v1","time":"2026-12-18T%sZ","event":"%s","member":"m3",\
    "cause":"alarm","severity":"critical","since":"2026-12-18T02:00:00Z","text":"","advice":[]%s}\
    """
        .formatted(time, event, more);
  }

  @Test
  void findsTheEndOfAFindingInAnotherFile() {
    read("events", alarm("03:00:00", "ended", ""));
    read("events.1", alarm("02:00:00", "began", ""));

    assertThat(reader.explain("test").incidents())
        .singleElement()
        .satisfies(incident -> {
          assertThat(incident.phase()).isNotEqualTo(Incident.Phase.ONGOING);
          assertThat(incident.harm()).extracting(Harm::length).isEqualTo(Duration.ofHours(1));
        });
  }

  @Test
  void keepsAFindingWhoseCulpritIsUnreadable() {
    read(
        "events",
        alarm("02:00:00", "began", ",\"culprit\":{\"contributors\":[null,{\"use\":\"novel\"}]}"));

    assertThat(reader.explain("test").verdict()).isEqualTo(Status.CRITICAL);
  }

  @Test
  void keepsAWarningOpenThatCameBackFromANote() {
    read(
        "events",
        alarm("02:00:00", "began", ""),
        alarm("02:10:00", "better", "").replace("critical", "info"),
        alarm("02:20:00", "worse", ""));

    assertThat(reader.explain("test").incidents().getLast().phase())
        .isEqualTo(Incident.Phase.ONGOING);
  }

  @ParameterizedTest
  @CsvSource({"01:00, 0", "02:20, 1", "04:00, 0"})
  void findsAFindingWhoseLinesAreOutsideTheSelectedTime(String from, int count) {
    long nanos = Instant.parse("2026-12-18T" + from + ":00Z").getEpochSecond() * 1_000_000_000L;
    ProbeRecords records = new ProbeRecords(nanos, nanos + Duration.ofMinutes(10).toNanos());

    records.line(alarm("02:00:00", "began", ""), "events", 1);
    records.line(alarm("03:00:00", "ended", ""), "events", 2);

    assertThat(records.finish().findings()).hasSize(count);
  }

  @Test
  void ignoresAFindingThatWasOnlyANoteAtTheSelectedTime() {
    long to = Instant.parse("2026-12-18T02:30:00Z").getEpochSecond() * 1_000_000_000L;
    ProbeRecords records = new ProbeRecords(0, to);

    records.line(alarm("04:00:00", "ended", ""), "events", 1);
    records.file();
    records.line(alarm("03:00:00", "worse", ",\"severity_before\":\"info\""), "events.1", 1);

    assertThat(records.finish().findings()).isEmpty();
  }

  private static Status from(String time, String... lines) {
    long nanos = Instant.parse("2026-12-18T" + time + "Z").getEpochSecond() * 1_000_000_000L;
    EvidenceReader later =
        new EvidenceReader(new EvidenceReader.Given(ZoneOffset.UTC, nanos, Long.MAX_VALUE, null));
    String healthy = report(time, "m1") + "\n" + report("05:00:00", "m1") + "\n";
    later.read(new ByteArrayInputStream(healthy.getBytes(StandardCharsets.UTF_8)), "watch.jsonl");
    String events = String.join("\n", lines) + "\n";
    later.read(new ByteArrayInputStream(events.getBytes(StandardCharsets.UTF_8)), "events");
    return later.explain("test").verdict();
  }

  @Test
  void isOkOnlyIfAWarningBeforeTheSelectedTimeHasEnded() {
    String began = alarm("02:00:00", "began", "");

    assertThat(from("04:00:00", began, alarm("03:00:00", "ended", ""))).isEqualTo(Status.OK);
    assertThat(from("04:00:00", began)).isEqualTo(Status.UNKNOWN);
  }

  @Test
  void reportsAnEarlierFindingThatBecomesANoteInTheSelectedTime() {
    String better =
        alarm("04:30:00", "better", ",\"severity_before\":\"critical\"")
            .replaceFirst("critical", "info");

    assertThat(from("04:00:00", alarm("02:00:00", "began", ""), better)).isEqualTo(Status.CRITICAL);
  }

  @ParameterizedTest
  @CsvSource({"m1.events, 0", "m2.events, 1"})
  void takesTheEndOfAnEarlierProblemOnlyFromTheSameSidecar(String file, int problems) {
    long from = Instant.parse("2026-12-18T04:00:00Z").getEpochSecond() * 1_000_000_000L;
    ProbeRecords records = new ProbeRecords(from, Long.MAX_VALUE);

    records.line(alarm("02:00:00", "began", ""), "m1.events", 1);
    records.line(alarm("03:00:00", "ended", "").replace("T02:00", "T02:30"), file, 2);
    records.finish();

    assertThat(records.problems()).hasSize(problems);
  }
}
