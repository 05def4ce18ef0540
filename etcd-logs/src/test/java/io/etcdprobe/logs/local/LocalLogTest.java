package io.etcdprobe.logs.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.etcdprobe.core.check.PastReport;
import io.etcdprobe.core.check.Retrospect;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.incident.Culprit;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.incident.LookbackPeriod;
import io.etcdprobe.core.incident.MemberLog;
import io.etcdprobe.core.incident.evidence.ProcessTotals;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.timeline.Restart;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.watch.discovery.LogSource;
import io.etcdprobe.watch.trace.Inputs;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how the end of a member's log is read and judged. */
class LocalLogTest {

  private static final Instant NOW = Instant.parse("2026-06-01T12:00:00Z");
  private static final String ID = "4e2319131e2a3e41";
  private static final String BAD_FLAG = "flag provided but not defined: -no-such-flag\n";

  @TempDir Path directory;

  private static String line(Duration ago, String level, String rest) {
    return "{\"level\":\"%s\",\"ts\":\"%s\",\"caller\":\"wal/wal.go:805\",%s}\n"
        .formatted(level, NOW.minus(ago), rest);
  }

  private static String stall(Duration ago) {
    return line(
        ago, "warn", "\"msg\":\"slow fdatasync\",\"took\":\"3.1s\",\"expected-duration\":\"1s\"");
  }

  private static String compaction(Duration ago) {
    return line(
        ago,
        "info",
        "\"msg\":\"finished scheduled compaction\",\"compact-revision\":5,\"took\":\"1ms\"");
  }

  private static MemberLog read(LogSource source) throws InterruptedException {
    return new LocalLog(Inputs.LIVE, source, ID, Map.of(ID, "m1"), null, false)
        .read(NOW.minus(Duration.ofDays(1)), ZoneOffset.UTC, Duration.ofMinutes(1));
  }

  private LogSource file(String content) throws IOException {
    return new LogSource.OpenFile(Files.writeString(directory.resolve("log"), content), "etcd.log");
  }

  private Path pod() throws IOException {
    return Files.createDirectories(
        directory.resolve("kube-system_etcd-m1_" + "0".repeat(32) + "/etcd"));
  }

  private static List<Incident> problems(MemberLog log, LookbackPeriod period) {
    PastReport past = past(log, period);
    return Stream.concat(past.incidents().stream(), past.notes().stream()).toList();
  }

  private static Instant end(Incident incident) {
    return incident.timeWithStalls().to();
  }

  private static PastReport past(MemberLog log, LookbackPeriod period) {
    return new Retrospect(History.empty(NOW), log, List.of(), period)
        .report(List.of(), 3, List.of(), _ -> true);
  }

  @ParameterizedTest
  @CsvSource({
    "PT35S, true",
    "PT2H, false",
    "PT5H30M PT5H20M PT5H10M, false",
    "PT20H PT10H PT5H, true"
  })
  void warnsOnlyAboutRecentOrRecurringStalls(String ages, boolean warning) throws Exception {
    List<Duration> stalls = Stream.of(ages.split(" ")).map(Duration::parse).toList();
    String log = stalls.stream().map(LocalLogTest::stall).collect(Collectors.joining());

    PastReport past = past(read(file(log + compaction(Duration.ZERO))), LookbackPeriod.DEFAULT);

    assertThat(past.status()).isEqualTo(warning ? Status.WARNING : Status.OK);
    assertThat(warning ? past.incidents() : past.notes())
        .extracting(Incident::member, LocalLogTest::end)
        .containsExactlyInAnyOrderElementsOf(
            stalls.stream().map(age -> tuple("m1", NOW.minus(age))).toList());
  }

  @ParameterizedTest
  @CsvSource({
    "PT35S, true",
    "PT5S, false",
    "PT60S PT40S PT20S, false",
    "PT11M PT6M PT1M, false",
    "PT40M PT35M PT30M, true"
  })
  void callsTroubleOverOnlyAfterMuchLongerThanItsGaps(String ages, boolean over) throws Exception {
    String log =
        Stream.of(ages.split(" "))
            .map(age -> stall(Duration.parse(age)))
            .collect(Collectors.joining());

    assertThat(past(read(file(log + compaction(Duration.ZERO))), LookbackPeriod.DEFAULT).over())
        .isEqualTo(over);
  }

  @Test
  void reportsAStallRightAfterALeaderChangeThatItDidNotCause() throws Exception {
    String raft = "\"logger\":\"raft\",\"msg\":\"raft.node: " + ID + " %s at term 3\"";
    String log =
        line(Duration.ofSeconds(40), "info", raft.formatted("lost leader e795a6c206b91fe"))
            + line(
                Duration.ofSeconds(40), "info", raft.formatted("elected leader 6b0b93d51f99e5b1"))
            + stall(Duration.ofSeconds(35));

    assertThat(problems(read(file(log + compaction(Duration.ZERO))), LookbackPeriod.DEFAULT))
        .filteredOn(incident -> incident.cause() != null)
        .extracting(Incident::member, Incident::cause)
        .containsExactly(tuple("m1", Cause.DISK_STALL));
  }

  @ParameterizedTest
  @CsvSource({
    "connection refused, false, 3, WARNING",
    "i/o timeout, false, 3, UNKNOWN",
    "i/o timeout, true, 3, OK",
    "i/o timeout, false, 5, OK"
  })
  void isNotOkAfterACleanStopIfThatMayHaveEndedTheQuorum(
      String error, boolean peerIsBack, int members, Status expected) throws Exception {
    String peer = "\"msg\":\"peer became %s\",\"peer-id\":\"6b0b93d51f99e5b1\"";
    String log =
        line(
                Duration.ofSeconds(60),
                "warn",
                peer.formatted("inactive (message send to peer failed)")
                    + ",\"error\":\""
                    + error
                    + "\"")
            + (peerIsBack ? line(Duration.ofSeconds(55), "info", peer.formatted("active")) : "")
            + line(
                Duration.ofSeconds(50),
                "info",
                "\"msg\":\"received signal; shutting down\",\"signal\":\"terminated\"");
    List<ProcessTotals> totals = List.of(started("m1", ID, 20));

    Retrospect judge =
        new Retrospect(History.empty(NOW), read(file(log)), List.of(), LookbackPeriod.DEFAULT);

    assertThat(judge.report(totals, members, List.of(), _ -> true).status()).isEqualTo(expected);
  }

  @Test
  void doesNotSuspectACrashOfAPeerThatRestartedAsPlanned() throws Exception {
    String peer = "\"msg\":\"peer became %s\",\"peer-id\":\"b2b2b2b2b2b2b2b2\"";
    String log =
        line(Duration.ofMinutes(50), "info", peer.formatted("active"))
            + line(
                Duration.ofSeconds(60),
                "warn",
                "\"msg\":\"lost TCP streaming connection with remote peer\","
                    + "\"remote-peer-id\":\"b2b2b2b2b2b2b2b2\",\"error\":\"EOF\"")
            + line(
                Duration.ofSeconds(60),
                "warn",
                peer.formatted("inactive (message send to peer failed)")
                    + ",\"error\":\"failed to read b2b2b2b2b2b2b2b2 on stream Message (EOF)\"")
            + line(Duration.ofSeconds(55), "info", peer.formatted("active"))
            + line(Duration.ofSeconds(5), "info", "\"msg\":\"finished scheduled compaction\"");
    MemberLog read =
        new LocalLog(
                Inputs.LIVE, file(log), ID, Map.of(ID, "m1", "b2b2b2b2b2b2b2b2", "m2"), null, false)
            .read(NOW.minus(Duration.ofDays(1)), ZoneOffset.UTC, Duration.ofMinutes(1));

    PastReport past =
        new Retrospect(History.empty(NOW), read, List.of(), LookbackPeriod.DEFAULT)
            .report(
                List.of(started("m1", ID, 3600), started("m2", "b2b2b2b2b2b2b2b2", 56)),
                3,
                List.of(),
                _ -> true);

    assertThat(past.planned()).extracting(Restart::member).containsExactly("m2");
    assertThat(past.incidents()).isEmpty();
    assertThat(past.notes()).isEmpty();
    assertThat(past.counts()).isEmpty();
  }

  /** The first errors that etcd 3.4.23 logged with peer TLS after SIGTERM, and after SIGKILL. */
  @ParameterizedTest
  @CsvSource({
    "dial, EOF, OK",
    "dial, read tcp 192.0.2.1:34762->192.0.2.2:2380: read: connection reset by peer, OK",
    "read, unexpected EOF, WARNING"
  })
  void tellsAPeersShutdownFromItsCrashInATextLog(String action, String error, Status status)
      throws Exception {
    String log =
        """
        2026-06-01 11:10:00.000000 I | rafthttp: peer %1$s became active
        2026-06-01 11:59:00.807058 W | rafthttp: lost the TCP streaming connection with peer %1$s (stream Message reader)
        2026-06-01 11:59:00.808624 E | rafthttp: failed to %2$s %1$s on stream Message (%3$s)
        2026-06-01 11:59:00.808632 I | rafthttp: peer %1$s became inactive (message send to peer failed)
        2026-06-01 11:59:00.809352 W | rafthttp: lost the TCP streaming connection with peer %1$s (stream MsgApp v2 reader)
        2026-06-01 11:59:00.822707 W | rafthttp: lost the TCP streaming connection with peer %1$s (stream MsgApp v2 writer)
        2026-06-01 11:59:03.440037 I | rafthttp: peer %1$s became active
        2026-06-01 12:00:00.000000 I | mvcc: finished scheduled compaction at 1200 (took 1.2ms)
        """
            .formatted("b2b2b2b2b2b2b2b2", action, error);

    PastReport past = past(read(file(log)), LookbackPeriod.DEFAULT);

    assertThat(past.status()).isEqualTo(status);
    assertThat(past.planned()).hasSize(status == Status.OK ? 1 : 0);
  }

  @Test
  void warnsAboutAPeerThatCrashedAndThenRefusedAConnectionWhileStarting() throws Exception {
    String peer = "\"msg\":\"peer became %s\",\"peer-id\":\"b2b2b2b2b2b2b2b2\"";
    String inactive = peer.formatted("inactive (message send to peer failed)") + ",\"error\":";
    String log =
        line(Duration.ofMinutes(50), "info", peer.formatted("active"))
            + line(
                Duration.ofSeconds(60),
                "warn",
                "\"msg\":\"lost TCP streaming connection with remote peer\","
                    + "\"remote-peer-id\":\"b2b2b2b2b2b2b2b2\",\"error\":\"unexpected EOF\"")
            + line(Duration.ofSeconds(60), "warn", inactive + "\"unexpected EOF\"")
            + line(Duration.ofSeconds(55), "info", peer.formatted("active"))
            + line(
                Duration.ofSeconds(55),
                "warn",
                inactive + "\"peer b2b2b2b2b2b2b2b2 failed to find local node " + ID + "\"")
            + line(Duration.ofSeconds(55), "info", peer.formatted("active"))
            + compaction(Duration.ZERO);

    assertThat(past(read(file(log)), LookbackPeriod.DEFAULT).status()).isEqualTo(Status.WARNING);
  }

  @ParameterizedTest
  @CsvSource({"429ms, false", "2ms, true"})
  void blamesTheClocksOnlyIfTheRoundTripIsShort(String roundTrip, boolean blamed) throws Exception {
    String drift =
        "\"msg\":\"prober found high clock drift\",\"remote-peer-id\":\"b2b2b2b2b2b2b2b2\","
            + "\"clock-drift\":\"2.58s\",\"rtt\":\"%s\"".formatted(roundTrip);
    String log = line(Duration.ofSeconds(40), "warn", drift) + compaction(Duration.ZERO);

    assertThat(
            problems(read(file(log)), LookbackPeriod.DEFAULT).stream()
                .anyMatch(each -> each.cause() == Cause.CLOCK))
        .isEqualTo(blamed);
  }

  private static ProcessTotals started(String name, String id, int secondsAgo) {
    MetricsReading page =
        new MetricsReading(
            Map.of(EtcdMetric.PROCESS_START, (double) NOW.getEpochSecond() - secondsAgo),
            Map.of(EtcdMetric.SERVER_ID, Map.of(id, 1.0)),
            Map.of(),
            Map.of(),
            null);
    return ProcessTotals.of(name, page, ElectionTiming.DEFAULT, NOW);
  }

  @Test
  void includesTheStallsThatFollowAnElectionInItsIncident() throws Exception {
    String raft = "\"logger\":\"raft\",\"msg\":\"raft.node: " + ID + " %s at term 3\"";
    String log =
        line(
                Duration.ofSeconds(61),
                "info",
                raft.formatted("changed leader from " + ID + " to 6b0b93d51f99e5b1"))
            + stall(Duration.ofSeconds(60))
            + stall(Duration.ofSeconds(45));

    assertThat(problems(read(file(log + compaction(Duration.ZERO))), LookbackPeriod.DEFAULT))
        .extracting(Incident::cause, LocalLogTest::end)
        .containsExactly(tuple(Cause.DISK_STALL, NOW.minusSeconds(45)));
  }

  @Test
  void skipsLinesThatAreDaysOlderThanThePeriod() throws Exception {
    MemberLog log =
        read(
            file(
                stall(Duration.ofDays(9))
                    + compaction(Duration.ofDays(8)).repeat(5000)
                    + stall(Duration.ofHours(23))
                    + compaction(Duration.ZERO).repeat(5000)));

    assertThat(problems(log, new LookbackPeriod(Duration.ofDays(10), true)))
        .extracting(LocalLogTest::end)
        .containsExactly(NOW.minus(Duration.ofHours(23)));
  }

  @Test
  void leavesOutWhatIsOlderThanTheChosenPeriod() throws Exception {
    MemberLog log = read(file(stall(Duration.ofMinutes(20)) + compaction(Duration.ZERO)));

    assertThat(problems(log, new LookbackPeriod(Duration.ofMinutes(10), true))).isEmpty();
    assertThat(problems(log, new LookbackPeriod(Duration.ofMinutes(30), true))).hasSize(1);
  }

  @Test
  void readsOnlyTheEndOfALargeLogAndSaysHowFarBackThatGoes() throws Exception {
    LogSource source = file(stall(Duration.ofMinutes(50)));
    String filler = compaction(Duration.ofMinutes(5));
    try (RandomAccessFile log = new RandomAccessFile(directory.resolve("log").toFile(), "rw")) {
      log.seek(1L << 30);
      log.write(
          filler.repeat(LogTail.MAX_BYTES / filler.length() + 1).getBytes(StandardCharsets.UTF_8));
      log.write(stall(Duration.ofMinutes(1)).getBytes(StandardCharsets.UTF_8));
    }

    MemberLog log = read(source);

    assertThat(problems(log, LookbackPeriod.DEFAULT)).hasSize(1);
    assertThat(past(log, LookbackPeriod.DEFAULT).coverage())
        .containsExactly(new PastReport.Coverage(PastReport.Source.LOG, Duration.ofMinutes(5)));
  }

  @Test
  void readsTheRotatedAndPreviousFilesOfAPod() throws Exception {
    Path pod = pod();
    int minutes = 30;
    for (String name : List.of("0.log.20260601-113000", "0.log", "1.log")) {
      Duration ago = Duration.ofMinutes(minutes);
      Files.writeString(pod.resolve(name), NOW.minus(ago) + " stderr F " + stall(ago));
      Files.setLastModifiedTime(pod.resolve(name), FileTime.from(NOW.minus(ago)));
      minutes -= 10;
    }

    assertThat(problems(read(new LogSource.Pods(directory, "kube-system")), LookbackPeriod.DEFAULT))
        .hasSize(3);
  }

  @Test
  void namesALogThatIsMissingEmptyOrNotFromEtcd() throws Exception {
    assertThat(read(new LogSource.Pods(directory, "kube-system")).problem())
        .isEqualTo("cannot read /var/log/pods/kube-system_etcd-*: it does not exist");
    assertThat(read(file("")).problem())
        .isEqualTo("cannot read etcd.log: it is empty or was rotated");
    assertThat(read(file("hello\n")).problem()).isEqualTo("etcd.log has no lines of etcd");
  }

  @Test
  void reportsTheLatestOfSeveralErrorsAndCountsOnlyThat() throws Exception {
    String error = "\"msg\":\"discovery failed\",\"error\":\"%s\"";
    String log =
        line(
                Duration.ofSeconds(30),
                "fatal",
                error.formatted("listen tcp 127.0.0.1:2380: bind: address already in use"))
            + line(Duration.ofSeconds(20), "fatal", error.formatted("no space left on device"));

    Culprit culprit = read(file(log)).incidents().getLast().culprit().orElseThrow();

    assertThat(culprit.cause()).isEqualTo(Cause.DISK_FULL);
    assertThat(culprit.evidence()).noneMatch(event -> event.quote().contains("already in use"));
  }

  private Optional<Cause> exit(String log) throws Exception {
    Files.writeString(pod().resolve("0.log"), log);
    return new LocalLog(
            Inputs.LIVE, new LogSource.Pods(directory, "kube-system"), "", Map.of(), null, false)
        .readLastProcess(ZoneOffset.UTC, Duration.ofMinutes(1))
        .exit()
        .map(Culprit::cause);
  }

  @Test
  void takesTheReasonForAnExitOnlyFromTheLastProcess() throws Exception {
    String failed = compaction(Duration.ofSeconds(9)) + BAD_FLAG;
    String started =
        line(Duration.ofSeconds(5), "info", "\"msg\":\"Running: \",\"args\":[\"etcd\"]");
    String full =
        line(
            Duration.ZERO,
            "fatal",
            "\"msg\":\"failed to save Raft hard state and entries\",\"error\":\"no space left on"
                + " device\"");

    assertThat(exit(failed)).contains(Cause.CONFIGURATION);
    assertThat(exit(failed + started + compaction(Duration.ZERO))).isEmpty();
    assertThat(exit(failed + started + full)).contains(Cause.DISK_FULL);
    assertThat(exit(started + full + BAD_FLAG)).contains(Cause.CONFIGURATION);
  }

  @Test
  void reportsAFailedStartWhoseLinesJournaldLeftOutOfTheUnit() throws Exception {
    String stopped =
        """
        2027-01-04T15:50:20.159373+0000 m3 etcd[1777]: received terminated signal, shutting down...
        2027-01-04T15:50:23.312692+0000 m3 systemd[1]: etcd.service: Deactivated successfully.
        """;
    String failed =
        """
        2027-01-04T15:50:23.355238+0000 m3 systemd[1]: etcd.service: Main process exited, code=exited, status=1/FAILURE
        """;

    assertThat(exit(stopped)).contains(Cause.STOPPED);
    assertThat(exit(stopped + failed)).contains(Cause.MEMBER_DOWN);
  }

  @Test
  void reportsTheFailedStartOfARestartInTheJournalOfEtcd34() throws Exception {
    String started =
        """
        2027-01-04T15:41:56.065230+0000 m3 etcd[1035]: received terminated signal, shutting down...
        2027-01-04T15:41:59.237920+0000 m3 etcd[1673]: etcd Version: 3.4.23
        """;
    String failed =
        """
        2027-01-04T15:41:59.238676+0000 m3 etcd[1673]: open /etc/etcd/pki/m.key: permission denied
        2027-01-04T15:41:59.240281+0000 m3 systemd[1]: etcd.service: Main process exited, code=exited, status=1/FAILURE
        """;

    assertThat(exit(started)).isEmpty();
    assertThat(exit(started + failed)).contains(Cause.CERTIFICATE_FILE);
  }

  @ParameterizedTest
  @CsvSource({"PT1S, true", "PT10M, false"})
  void takesOnlyARecentErrorForWhatKeepsAMemberFromServing(Duration ago, boolean current)
      throws Exception {
    String mismatch =
        "\"msg\":\"request sent was ignored by remote peer due to cluster ID mismatch\","
            + "\"remote-peer-id\":\"%s\",\"error\":\"cluster ID mismatch\"";
    String log =
        line(ago, "warn", mismatch.formatted("25d6c83b370ba460"))
            + line(ago, "warn", mismatch.formatted("84f6e37d896118ce"));

    assertThat(read(file(log)).obstacle(NOW.minusSeconds(60)).map(Culprit::cause))
        .isEqualTo(current ? Optional.of(Cause.OTHER_CLUSTER) : Optional.empty());
  }
}
