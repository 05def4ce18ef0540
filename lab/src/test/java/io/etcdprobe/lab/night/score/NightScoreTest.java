package io.etcdprobe.lab.night.score;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.core.common.json.Json;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.HistoryRecord;
import io.etcdprobe.core.watch.history.RecordedFinding;
import io.etcdprobe.core.watch.history.WeekBuilder;
import io.etcdprobe.lab.campaign.Observation.Injected;
import io.etcdprobe.lab.campaign.Observation.Machine;
import io.etcdprobe.lab.fault.Fault;
import io.etcdprobe.lab.night.Entry;
import io.etcdprobe.lab.night.Journal;
import io.etcdprobe.lab.night.Trouble;
import io.etcdprobe.lab.night.score.Flaw.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each test spoils a perfect night, in which m2's disk does harm at 110-150s and at 170-200s. */
class NightScoreTest {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Entry.Happened DISK =
      new Entry.Happened(
          Trouble.Kind.WORSENING_DISK,
          List.of(new Injected(new Fault.DiskIops(5), "m2", 100, 200)));
  private static final Entry.Happened REBOOT =
      new Entry.Happened(
          Trouble.Kind.REBOOT, List.of(new Injected(new Fault.Stop(), "m3", 300, 340)));

  private final List<Entry> entries =
      new ArrayList<>(
          List.of(new Entry.Began(1, 0), DISK, REBOOT, new Entry.Ended(400, List.of())));

  @BeforeEach
  void recordPerfectNight() {
    for (int at = 0; at < 400; at++) {
      entries.add(
          new Entry.Request(
              "m2", true, at, 0, (at >= 110 && at <= 150) || (at >= 170 && at <= 200)));
      entries.add(new Entry.Request("m3", true, at, 0, at >= 300 && at < 340));
      entries.add(new Entry.Sample("m1", at, 1000, status("ok")));
    }
    says(105, 210, status("critical", "m2"));
    lists(incident("m2", 108, 203));
  }

  @Test
  void countsNothingInPerfectNight() {
    asks("m1", "check", "critical", "m2: disk slow");
    asks("m2", "check", "critical", "m2: disk slow");
    asks("m1", "explain", "critical", "Slow requests,\n   culprit m2\n\nm1 leads");
    assertCounts(Map.of());
  }

  @Test
  void splitsOkDuringHarmByWhatWasDetected() {
    says(100, 112, status("ok"));
    says(130, 136, status("ok"));
    says(155, 171, status("ok"));
    assertCounts(
        Map.of(Kind.OK_BEFORE_DETECTION, 3, Kind.OK_AFTER_DETECTION, 7, Kind.OK_AT_RECURRENCE, 2));
    assertThat(score().text()).contains("00:02:10 (130s) 7 on m1, worsening-disk of m2");
  }

  @Test
  void steadilySlowRequestsAreHarm() {
    says(160, 162, status("ok"));
    assertCounts(Map.of());
    IntStream.range(450, 510)
        .forEach(i -> entries.add(new Entry.Request("m2", true, i / 3.0, 0.3, false)));
    assertCounts(Map.of(Kind.OK_AFTER_DETECTION, 3));
  }

  @Test
  void countsUnknownAndSilence() {
    says(120, 121, status("unknown"));
    says(130, 132, JSON.createObjectNode());
    assertCounts(Map.of(Kind.BLIND, 5));
  }

  @Test
  void incidentOfAnotherMemberIsInventedAndMissesTheTrouble() {
    lists(incident("m1", 108, 203));
    assertCounts(Map.of(Kind.MISSED, 1, Kind.INVENTED, 1));
  }

  @Test
  void countsAnIncidentWhoseTimeDiffersFromTheClients() {
    lists(incident("m2", 108, 210));
    assertCounts(Map.of(Kind.TIME_OFF, 1));
  }

  @Test
  void countsACommandThatTellsOfAnotherHarmThanThePage() {
    Map<String, ?> incident =
        Map.of(
            "status",
            "warning",
            "status_afterward",
            "warning",
            "time",
            Map.of("from", time(110), "to", time(200)),
            "harm",
            Map.of("kind", "no-leader"),
            "culprit",
            Map.of("member", "m2"));
    JsonNode answer =
        json(Map.of("status", "warning", "earlier", Map.of("incidents", List.of(incident))));
    entries.add(new Entry.Asked("m1", "after", "check", 390, 395, 1, "WARNING  m2", answer));
    assertCounts(Map.of(Kind.STORIES_DIFFER, 1));
  }

  @Test
  void countsSurplusIncidents() {
    lists(
        incident("m2", 20, 30),
        incident("m2", 108, 120),
        incident("m2", 190, 203),
        incident("m3", 300, 340));
    assertCounts(Map.of(Kind.INVENTED, 1, Kind.SPLIT, 1, Kind.PLANNED, 1, Kind.TIME_OFF, 1));
  }

  @Test
  void countsWrongMemberOncePerSource() {
    says(120, 140, status("critical", "m2", "m3"));
    Map<String, ?> incident =
        Map.of(
            "status",
            "warning",
            "member",
            "m3",
            "cause",
            "disk-slow",
            "status_afterward",
            "warning",
            "time",
            Map.of("from", time(120), "to", time(130)));
    entries.add(
        new Entry.Asked(
            "m1",
            "after",
            "check",
            250,
            251,
            1,
            "",
            json(Map.of("earlier", Map.of("incidents", List.of(incident))))));
    entries.add(
        new Entry.Asked(
            "m1",
            "after",
            "explain",
            250,
            251,
            1,
            "",
            json(
                Map.of(
                    "incidents",
                    List.of(Map.of("culprit", incident, "time", incident.get("time")))))));
    assertCounts(Map.of(Kind.WRONG_MEMBER, 3, Kind.STORIES_DIFFER, 1));
  }

  @Test
  void countsMildAnswers() {
    asks("m1", "check", "ok", "All 3 members are healthy.");
    asks("m2", "check", "warning", "m2: disk slow. It is\n   fine now.");
    assertCounts(Map.of(Kind.FALSE_OK, 2, Kind.MILDER, 1, Kind.NODES_DISAGREE, 1));
  }

  @Test
  void countsHeadlineAboutAnotherMember() {
    asks("m1", "check", "critical", "m2: disk slow");
    asks("m1", "explain", "critical", "m1: disk stalls");
    assertCounts(Map.of(Kind.WRONG_LEAD, 1, Kind.COMMANDS_DISAGREE, 1));
  }

  @Test
  void countsCrashesAndMissingAnswers() {
    entries.add(new Entry.Crash("m1", 220, 137));
    entries.add(new Entry.Page("m1", "after", 221, false, JSON.createObjectNode()));
    entries.add(new Entry.Asked("m1", "after", "check", 221, 281, -1, "", JSON.createObjectNode()));
    assertCounts(Map.of(Kind.CRASH, 1, Kind.NO_ANSWER, 2));
  }

  @Test
  void creditsAlertToTheTroubleThatMadeItPending() {
    notifies("EtcdRequestsFailing", 140, 170);
    notifies("EtcdRequestsFailing", 140, 390);
    notifies("etcdNoLeader", 320, 350);
    Map<String, ?> series =
        Map.of(
            "metric",
            Map.of("alertname", "etcdNoLeader", "severity", "critical"),
            "values",
            List.of(List.of(320, "130")));
    entries.add(new Entry.Pending(json(Map.of("data", Map.of("result", List.of(series))))));
    assertThat(score().notified(DISK, true)).isEqualTo("60s");
    assertThat(score().notified(DISK, false)).isEqualTo("240s");
    assertThat(score().notified(REBOOT, false)).isEqualTo("none");
    assertThat(score().text()).contains("2 of ours and 1 of the mixin");
  }

  @Test
  void measuresPagesAgainstTheClientsWrites() {
    entries.removeIf(each ->
        each instanceof Entry.Request sent
            && sent.sent() >= 110
            && sent.sent() <= 150
            && !sent.failed());
    entries.add(new Entry.Request("m2", true, 160, 1.5, false));
    notifies("EtcdUnavailable", 130, 135);
    notifies("EtcdRequestsFailing", 205, 210);
    notifies("EtcdRequestsFailing", 320, 325);
    SavedNight night = new SavedNight(entries);

    assertThat(AlertScore.of(night, new Truth(night), true))
        .returns(List.of("26s"), AlertScore::outageDelays)
        .returns("25s", AlertScore::diskLead)
        .returns(1L, AlertScore::latePages)
        .returns(1L, AlertScore::needlessPages)
        .returns(2L, AlertScore::mostNotifications);
    assertThat(AlertScore.of(night, new Truth(night), false).outageDelays())
        .containsExactly("none");
  }

  @Test
  void reportsMemoryAndTheMachine() {
    entries.add(new Entry.Sample("m1", 400, 100_000, status("ok")));
    entries.add(new Entry.Load(0, 10, new Machine(0, 0.9, 0)));
    entries.add(new Entry.Load(10, 20, new Machine(0, 0.2, 0)));
    entries.add(new Entry.Request("m1", true, 5, 3, false));
    assertThat(score().text())
        .contains("102.4 MB", "disturbed for 10s", "harm without a fault, for 2s");
  }

  @Test
  void readsOnlyCompleteJournal(@TempDir Path directory) throws IOException {
    Journal journal = new Journal(directory, 1);
    assertThatThrownBy(() -> SavedNight.read(directory)).hasMessageContaining("did not end");
    entries.removeFirst();
    entries.forEach(journal::add);
    assertThat(SavedNight.read(directory).entries()).containsSequence(entries);
  }

  private NightScore score() {
    return new NightScore(new SavedNight(entries));
  }

  private void assertCounts(Map<Kind, Integer> expected) {
    NightScore score = score();
    for (Kind kind : Kind.values()) {
      assertThat(score.count(kind)).as(kind.label).isEqualTo(expected.getOrDefault(kind, 0));
    }
  }

  private void says(int from, int to, JsonNode json) {
    entries.replaceAll(entry ->
        entry instanceof Entry.Sample old && new Span(from, to).contains(old.at())
            ? new Entry.Sample("m1", old.at(), 1000, json)
            : entry);
  }

  private void lists(HistoryRecord... records) {
    History history = new History(Instant.ofEpochSecond(399), List.of(), List.of(records));
    entries.add(new Entry.Page("m1", "morning", 399, true, Json.mapper().valueToTree(history)));
  }

  private void asks(String node, String command, String status, String headline) {
    entries.add(
        new Entry.Asked(
            node,
            "during",
            command,
            180,
            190,
            0,
            status.toUpperCase(Locale.ROOT) + "  " + headline,
            status(status)));
  }

  private void notifies(String name, int fired, int at) {
    Map<String, ?> alert =
        Map.of(
            "status",
            "firing",
            "labels",
            Map.of("alertname", name, "severity", "critical"),
            "startsAt",
            time(fired));
    entries.add(
        new Entry.Notification(at, json(Map.of("status", "firing", "alerts", List.of(alert)))));
  }

  private static JsonNode status(String status, String... members) {
    return json(
        Map.of(
            "status",
            status,
            "findings",
            Stream.of(members).map(NightScoreTest::finding).toList()));
  }

  private static HistoryRecord incident(String member, int from, int to) {
    Instant start = Instant.ofEpochSecond(from);
    Finding slow =
        new Finding(
            member, Cause.DISK_SLOW, Severity.CRITICAL, start, "slow", List.of(), List.of());
    return WeekBuilder.record(
        time(from).replaceAll("[-:]", ""),
        "",
        true,
        List.of(new RecordedFinding(slow, start, Instant.ofEpochSecond(to))),
        List.of());
  }

  private static JsonNode finding(String member) {
    return json(Map.of("member", member, "cause", "disk-slow", "severity", "critical"));
  }

  private static String time(int seconds) {
    return Instant.ofEpochSecond(seconds).toString();
  }

  private static JsonNode json(Object value) {
    return JSON.valueToTree(value);
  }
}
