package io.etcdprobe.cli.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.stall.StallReason;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Contributor;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.LoadSource;
import io.etcdprobe.core.finding.ProcessExit;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.HistoryInterval;
import io.etcdprobe.core.watch.history.HistoryRecord;
import io.etcdprobe.core.watch.history.LeaderChange;
import io.etcdprobe.core.watch.history.RecordedFinding;
import io.etcdprobe.core.watch.history.WeekBuilder;
import io.etcdprobe.export.json.DocumentType;
import io.etcdprobe.export.text.Style;
import io.etcdprobe.export.text.explain.ExplainText;
import io.etcdprobe.export.text.explain.IncidentSummary;
import io.etcdprobe.export.text.watch.HistoryText;
import io.etcdprobe.logs.log.EvidenceReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests what explain says about the files of a sidecar's history. */
class ExplainHistoryTest {
  private static final String ID = "20261201T031502Z";
  private static final String SLOW_FDATASYNC =
      """
      {"level":"info","ts":"2026-12-01T03:00:00Z","caller":"etcdserver/server.go:2118","msg":"published local member to cluster through raft","local-member-id":"dbf5dc14efe8abc1","local-member-attributes":"{Name:m1 ClientURLs:[]}","cluster-id":"c1c1c1c1c1c1c1c1"}
      {"level":"warn","ts":"2026-12-01T03:15:25Z","caller":"wal/wal.go:805","msg":"slow fdatasync","took":"25s"}
      """;
  private static final String CLUSTER = "c1c1c1c1c1c1c1c1";

  @TempDir private Path directory;

  @Test
  void namesMemberTimeLengthReasonAndProcess() throws IOException {
    Contributor backup =
        new Contributor(
            Contributor.Use.DISK_WRITES,
            "dd",
            7,
            null,
            null,
            "jobs/backup",
            28e6,
            null,
            null,
            null);
    incident(
        CLUSTER,
        stall(Cause.DISK_STALL, WaitReason.BUSY_DEVICE).withCulprit(LoadSource.of(List.of(backup))),
        new LeaderChange(at("03:15:03"), "m1", "m2", false));
    Files.createFile(directory.resolve("lock"));
    Files.write(directory.resolve("incident-" + ID + ".trace.gz"), new byte[] {0x1f, (byte) 0x8b});

    assertThat(explain())
        .startsWith("CRITICAL m1: disk stalls because another process keeps it busy")
        .contains(
            "2026-12-01 03:15:00 to 03:15:25 Z, longest stall 25s",
            "dd (pod jobs/backup) wrote 28 MB/s",
            "1 election",
            "Limit dd (pod jobs/backup)",
            "watch --replay")
        .doesNotContain("input", "truncated");
  }

  @Test
  void prefersTheMeasuredReasonToTheSlowFdatasyncInALog() throws IOException {
    Files.writeString(directory.resolve("m1.log"), SLOW_FDATASYNC);
    assertThat(explain()).contains("m1: disk stalls");

    incident(CLUSTER, stall(Cause.CPU_STARVED, WaitReason.STOPPED));
    assertThat(explain())
        .startsWith("CRITICAL m1: etcd was stopped by a signal")
        .doesNotContain("disk stalls", "more incident", "--replay");
  }

  @Test
  void blamesTheMembersThatWereDownForALostQuorumAndNotTheStealAtThatTime() throws IOException {
    incident(
        "20261201T031000Z",
        List.of(),
        lasting("m1", Cause.CPU_STARVED, Severity.WARNING),
        lasting(Finding.CLUSTER, Cause.NO_LEADER, Severity.CRITICAL),
        lasting("m2", Cause.MEMBER_DOWN, Severity.CRITICAL),
        lasting("m3", Cause.MEMBER_DOWN, Severity.CRITICAL));

    assertThat(explain())
        .startsWith("CRITICAL No quorum for 1m (m2 and m3 missing); m2, m3: member down")
        .contains("culprit m2 and m3");
  }

  @Test
  void doesNotGiveOneMembersExitStatusToBothMembersThatAreDown() throws IOException {
    incident(
        "20261201T031000Z",
        List.of(),
        lasting(Finding.CLUSTER, Cause.NO_LEADER, Severity.CRITICAL),
        exited("m2", new ProcessExit(ProcessExit.Kind.STOPPED, 15)),
        exited("m3", new ProcessExit(ProcessExit.Kind.FAILED, 2)));

    assertThat(explain()).contains("m2, m3: member down (");
  }

  private static RecordedFinding exited(String member, ProcessExit exit) {
    RecordedFinding down = lasting(member, Cause.MEMBER_DOWN, Severity.CRITICAL);
    return new RecordedFinding(exit.addTo(down.finding()), down.from(), down.to());
  }

  @Test
  void givesTheStepsForBothFaultsOfAnOutageWithTheLastSeenFirst() throws IOException {
    incident(
        "20261201T031000Z",
        List.of(),
        during("m1", Cause.NETWORK_PARTITION, "03:10:00", "03:12:10"),
        during(Finding.CLUSTER, Cause.NO_LEADER, "03:11:00", "03:12:10"),
        during("m3", Cause.MEMBER_DOWN, "03:11:00", "03:13:00"));

    assertThat(explain()).containsSubsequence("Next", "(on m3)", "m1");
  }

  private static RecordedFinding during(String member, Cause cause, String from, String to) {
    return new RecordedFinding(
        lasting(member, cause, Severity.CRITICAL).finding(), at(from), at(to));
  }

  @Test
  void namesASecondMemberThatHadAFaultAtTheSameTime() throws IOException {
    incident(
        "20261201T031000Z",
        List.of(),
        lasting("m1", Cause.DISK_SLOW, Severity.CRITICAL),
        lasting("m2", Cause.NETWORK_LOSS, Severity.CRITICAL));

    assertThat(explain()).containsSubsequence("m1: disk slow", "m2: packet loss");
  }

  @ParameterizedTest
  @EnumSource(
      names = {"NETWORK_SLOW", "NETWORK_LOSS", "NETWORK_MTU", "NETWORK_PARTITION", "NOT_REACHABLE"})
  void givesTheStepsForALinkInsteadOfAnotherCheck(Cause cause) throws IOException {
    incident("20261201T031000Z", List.of(), lasting("m1", cause, Severity.WARNING));

    assertThat(explain())
        .contains("m1: " + cause.text(), "Next")
        .doesNotContain("etcd-probe check");
  }

  @Test
  void putsAStallBeforeARestartThatMayHaveBeenPlanned() throws IOException {
    incident(
        "20261201T031000Z",
        List.of(new LeaderChange(at("03:10:00"), "m2", "m3", false)),
        lasting("m2", Cause.MEMBER_DOWN, Severity.CRITICAL));
    assertThat(explain())
        .startsWith("UNKNOWN m2 restarted, 1m, quorum kept, but the history cannot tell a crash")
        .contains("Get the log of m2");

    incident(CLUSTER, stall(Cause.DISK_STALL, WaitReason.DEVICE).withSeverity(Severity.WARNING));
    assertThat(explain()).startsWith("WARNING m1: disk stalls");
  }

  @Test
  void ratesAMemberThatIsStillDownAsCheckDoesUntilTheHistoryGoesOnWithoutIt() throws IOException {
    HistoryRecord open =
        WeekBuilder.record(
            ID,
            CLUSTER,
            false,
            List.of(
                lasting("m1", Cause.CPU_STARVED, Severity.WARNING),
                lasting("m2", Cause.MEMBER_DOWN, Severity.CRITICAL)),
            List.of());
    append("incident-" + ID + ".json", new History(open.to(), List.of(), List.of(open)));
    assertThat(explain()).startsWith("CRITICAL m2: member down");

    watched("04:00:00");
    assertThat(explain()).startsWith("UNKNOWN m2: member down, but the history cannot tell");
  }

  @Test
  void doesNotCallATransferInAFollowersLogAnIncident() throws IOException {
    Files.writeString(
        directory.resolve("m1.log"),
        SLOW_FDATASYNC.lines().findFirst().orElseThrow()
            + """

            {"level":"info","ts":"2026-12-01T03:02:00Z","logger":"raft","caller":"etcdserver/zap_raft.go:77","msg":"raft.node: dbf5dc14efe8abc1 changed leader from b2b2b2b2b2b2b2b2 to b3b3b3b3b3b3b3b3 at term 3"}
            """);
    assertThat(explain()).contains("cause unknown");

    LeaderChange transfer = new LeaderChange(at("03:02:01"), "m2", "m3", true);
    HistoryInterval interval =
        new HistoryInterval(
            at("03:00:00"),
            at("03:02:05"),
            CLUSTER,
            Map.of(),
            null,
            List.of(transfer),
            Duration.ZERO,
            null,
            Map.of());
    append("latency-2026-12-01.jsonl", new History(interval.to(), List.of(interval), List.of()));
    assertThat(explain()).startsWith("OK No incident");
  }

  private static RecordedFinding lasting(String member, Cause cause, Severity severity) {
    return new RecordedFinding(
        new Finding(member, cause, severity, at("03:10:00"), "it is bad", List.of(), List.of()),
        at("03:10:00"),
        at("03:11:00"));
  }

  @Test
  void skipsTheRecordsOfAnotherClusterThanTheLogs() throws IOException {
    Files.writeString(directory.resolve("m1.log"), SLOW_FDATASYNC);
    incident("a0", stall(Cause.CPU_STARVED, WaitReason.STOPPED));

    assertThat(explain()).contains("m1: disk stalls", "another cluster").doesNotContain("signal");
  }

  @Test
  void skipsAnEarlierClusterUnlessItsTimeIsSelected() throws IOException {
    incident("a0", stall(Cause.CPU_STARVED, WaitReason.STOPPED));
    watched("04:00:00");

    assertThat(explain()).startsWith("OK No incident in 5m of history").contains("another cluster");
    assertThat(explain(nanos("03:00:00"), nanos("03:30:00"))).contains("signal");
  }

  @Test
  void saysOkOnlyForTheTimeThatWasWatched() throws IOException {
    watched("03:00:00");
    watched("03:05:00");
    watched("04:00:00");

    assertThat(explain()).startsWith("OK No incident in 15m of history").contains("1 gap (50m)");
    assertThat(explain(nanos("03:01:00"), nanos("03:09:00"))).startsWith("OK No incident in 8m");
    assertThat(explain(nanos("03:01:00"), nanos("04:01:00"))).startsWith("UNKNOWN");
    assertThat(explain(nanos("03:01:00"), Long.MAX_VALUE)).startsWith("UNKNOWN");
    assertThat(explain(nanos("03:20:00"), nanos("03:30:00")))
        .startsWith("UNKNOWN The history does not cover the time range");
  }

  @Test
  void reportsADamagedRecordAndUsesTheRest() throws IOException {
    Files.writeString(directory.resolve("latency-2026-12-01.jsonl"), "{\"sche\n");
    watched("03:00:00");

    assertThat(explain())
        .startsWith("UNKNOWN")
        .contains("03:00:00 to 03:05:00", "has 1 damaged record");
  }

  @Test
  void doesNotSendTheUserToCheckForAStallThatIsOver() throws IOException {
    Files.writeString(directory.resolve("m1.log"), SLOW_FDATASYNC);
    assertThat(explain()).contains("etcd-probe check");

    EvidenceReader reader =
        new EvidenceReader(
            new EvidenceReader.Given(ZoneOffset.UTC, Long.MIN_VALUE, Long.MAX_VALUE, null));
    reader.read(directory);
    reader.endsAt(at("03:30:00"));
    Incident incident = reader.explain("test").incidents().getFirst();

    assertThat(IncidentSummary.advice(incident, incident.culprit().orElseThrow()))
        .contains(HistoryText.WATCH.on("m1"))
        .noneMatch(step -> step.action() == Step.Action.CHECK);
  }

  @Test
  void isNotOkWithARecordOfANewerVersion() throws IOException {
    Files.writeString(
        directory.resolve("incident-" + ID + ".json"), "{\"schema\":\"etcd-probe/history/v2\"}");
    watched("03:00:00");

    assertThat(explain()).startsWith("UNKNOWN").contains("1 record from a newer etcd-probe");
  }

  private static Finding stall(Cause cause, WaitReason reason) {
    return new Finding(
            "m1",
            cause,
            Severity.CRITICAL,
            at("03:15:02"),
            "fsync took 25s",
            List.of(new Evidence("longest_fsync_seconds", 25, "")),
            List.of())
        .withReason(cause, new StallReason(reason, null, 1, Map.of(reason, 1L)));
  }

  private void incident(String cluster, Finding finding, LeaderChange... changes)
      throws IOException {
    RecordedFinding recorded = new RecordedFinding(finding, at("03:15:00"), at("03:15:25"));
    HistoryRecord incident =
        WeekBuilder.record(ID, cluster, true, List.of(recorded), List.of(changes));
    append("incident-" + ID + ".json", new History(incident.to(), List.of(), List.of(incident)));
  }

  private void incident(String id, List<LeaderChange> changes, RecordedFinding... findings)
      throws IOException {
    HistoryRecord incident = WeekBuilder.record(id, CLUSTER, true, List.of(findings), changes);
    append("incident-" + id + ".json", new History(incident.to(), List.of(), List.of(incident)));
  }

  private void watched(String from) throws IOException {
    HistoryInterval interval =
        new HistoryInterval(at(from), at(from).plusSeconds(300), CLUSTER, Map.of(), null);
    append("latency-2026-12-01.jsonl", new History(interval.to(), List.of(interval), List.of()));
  }

  private void append(String name, History part) throws IOException {
    Files.write(
        directory.resolve(name),
        DocumentType.HISTORY.bytes(part),
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
  }

  private static Instant at(String time) {
    return Instant.parse("2026-12-01T" + time + "Z");
  }

  private static long nanos(String time) {
    return at(time).toEpochMilli() * 1_000_000;
  }

  private String explain() throws IOException {
    return explain(Long.MIN_VALUE, Long.MAX_VALUE);
  }

  private String explain(long from, long to) throws IOException {
    EvidenceReader reader =
        new EvidenceReader(new EvidenceReader.Given(ZoneOffset.UTC, from, to, null));
    reader.read(directory);
    StringBuilder text = new StringBuilder();
    ExplainText.render(
        reader.explain("test"), new Style(false, false, 80, true), ZoneOffset.UTC, text);
    return text.toString().replaceAll("\\s+", " ");
  }
}
