package io.etcdprobe.export.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.alert.Problem;
import io.etcdprobe.core.alert.Problems;
import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.common.stall.StallOrigin;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.common.timing.MemberTiming;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.CertificateExpiry;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.Protection;
import io.etcdprobe.core.finding.ProtectionEvent;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.risk.HistorySlots;
import io.etcdprobe.core.risk.RiskPolicy;
import io.etcdprobe.core.risk.RiskReport;
import io.etcdprobe.core.watch.history.WeekBuilder;
import io.etcdprobe.core.watch.sidecar.DiskProbeReport;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.core.watch.sidecar.MemberVolumes;
import io.etcdprobe.core.watch.sidecar.SidecarReport;
import io.etcdprobe.export.SidecarReports;
import io.etcdprobe.export.WatchReports;
import io.etcdprobe.testing.RecordBuilder;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SidecarMetricsTest {

  private static final long MILLI = 1_000_000;
  private static final String FSYNC = "etcd_probe_disk_fsync_duration_seconds";

  private final AtomicLong now = new AtomicLong(-5_000_000_000L);
  private final SidecarMetrics metrics = new SidecarMetrics(ElectionTiming.DEFAULT, now::get);

  private static Stream<MetricCatalog> allMetrics() {
    return Arrays.stream(MetricCatalog.values());
  }

  private static Problems outage(long seconds) {
    Duration length = Duration.ofSeconds(seconds);
    Problem.Id id = new Problem.Id(Problem.Kind.UNAVAILABLE, Finding.CLUSTER, null);
    WatchReport report = WatchReport.unknown(Instant.ofEpochSecond(seconds));
    return new Problems(
        "ab",
        length,
        List.of(new Problem(id, length, 1, report, new Problem.Loss(List.of(), length))));
  }

  @Test
  void makesFewSeriesOfAProblemWhoseTextKeepsChanging() throws IOException {
    metrics.update(SidecarReports.healthy());
    Set<String> series = new HashSet<>();
    for (int second = 15; second <= 3600; second += 15) {
      metrics.updateProblems(outage(second), Installation.UNKNOWN);
      String line =
          Scrape.of(metrics).series().stream()
              .filter(each -> each.startsWith("etcd_probe_problem"))
              .findFirst()
              .orElseThrow();
      assertThat(line).endsWith(" " + second + ".0");
      series.add(line.substring(0, line.lastIndexOf(' ')));
    }

    assertThat(series).hasSizeBetween(30, 40);
  }

  @Test
  void replacesTheTextOfAProblemWhenItsCauseChanges() throws IOException {
    metrics.update(SidecarReports.healthy());
    Problem.Id id = new Problem.Id(Problem.Kind.DEGRADED, "m1", null);
    for (Cause cause : List.of(Cause.DISK_SLOW, Cause.DISK_STALL)) {
      Finding finding =
          new Finding("m1", cause, Severity.WARNING, Instant.EPOCH, "slow", List.of(), List.of());
      WatchReport report = WatchReport.unknown(Instant.EPOCH).withFindings(List.of(finding));
      Problem problem = new Problem(id, Duration.ofHours(1), 1, report, null);
      metrics.updateProblems(new Problems("ab", null, List.of(problem)), Installation.UNKNOWN);

      assertThat(Scrape.of(metrics).text()).contains("headline=\"m1: " + cause.text());
    }
  }

  @Test
  void exportsOnlyTheOutageWhileTheClusterIsUnknown() throws IOException {
    Problem outage = outage(20).open().getFirst();
    Problem.Id id = new Problem.Id(Problem.Kind.CUT_OFF, "m1", null);
    Problem own = new Problem(id, outage.length(), 1, outage.report(), outage.loss());
    metrics.update(SidecarReports.healthy());
    metrics.updateProblems(new Problems("", null, List.of(outage, own)), Installation.UNKNOWN);

    assertThat(Scrape.of(metrics).text())
        .contains("\"unavailable\",member")
        .doesNotContain("cut-off");
  }

  private static RiskReport ranking(WeekBuilder week, double hours) {
    return RiskPolicy.rank(
        HistorySlots.of(week.until(hours), WeekBuilder.MEMBERS, MemberTiming.ASSUMED),
        null,
        Tool.version("test"));
  }

  @Test
  void hasAProblemWithASteadyTextWhileTheRankingWarns() throws IOException {
    WeekBuilder week = new WeekBuilder().watched(0, 12).counted("m1", 1, 6000 * MILLI);
    for (int quarter = 0; quarter < 16; quarter++) {
      week.counted("m2", quarter / 4.0 + 0.01, 620 * MILLI);
    }
    metrics.update(SidecarReports.healthy());
    metrics.updateProblems(new Problems("ab", null, List.of()), Installation.UNKNOWN);

    metrics.updateRanking(ranking(week, 3), Installation.UNKNOWN);
    String first = problems().getFirst();
    metrics.updateRanking(ranking(week, 3.5), Installation.UNKNOWN);

    assertThat(first)
        .contains("kind=\"at-risk\",member=\"m2\"", "m2 is the most likely", "etcd-probe risk");
    assertThat(problems()).containsExactly(first.replaceFirst(" 0.0$", " 1800.0"));
    assertThat(Scrape.of(metrics).text())
        .containsPattern("per_day.member=\"m2\",concern=\"long-stalls\",?. [0.]*[1-9]")
        .containsPattern("per_day.member=\"m1\",concern=\"none\",?. 0.0");

    metrics.updateRanking(ranking(week, 12), Installation.UNKNOWN);
    assertThat(problems()).isEmpty();
  }

  private List<String> problems() throws IOException {
    return Scrape.of(metrics).series().stream()
        .filter(each -> each.startsWith("etcd_probe_problem"))
        .toList();
  }

  @Test
  void agesTheLastCommitEvenIfTheReportsStop() throws IOException {
    metrics.update(SidecarReports.healthy());
    metrics.updateProblems(
        new Problems("ab", Duration.ofSeconds(1), List.of()), Installation.UNKNOWN);
    now.addAndGet(60_000 * MILLI);

    assertThat(Scrape.of(metrics).text()).containsPattern("last_commit_age_seconds\\{.*} 61.0");
  }

  @Test
  void exportsWaitsByReasonOnlyIfEtcdsProcessIsVisible() throws IOException {
    SidecarReport visible = SidecarReports.healthy();
    metrics.update(visible);
    assertThat(Scrape.of(metrics).text())
        .containsPattern("member_wait_seconds_total\\{reason=\"io-limit\",?} 4.5")
        .containsPattern("member_wait_seconds_total\\{reason=\"stopped\",?} 0");

    metrics.update(RecordBuilder.from(visible).with("waitedNanos", Map.of()).build());
    assertThat(Scrape.of(metrics).text()).doesNotContain("member_wait");
  }

  @Test
  void exportsAllCatalogMetricsAndNoOthersWhenAllValuesAreKnown() throws IOException {
    metrics.observe(SidecarReports.sample(20_000, 400_000, StallOrigin.DISK));
    SidecarReport partly = SidecarReports.partly();
    List<Finding> findings = SidecarReports.named("m1").watch().findings();
    WatchReport watch =
        RecordBuilder.from(partly.watch().withFindings(findings))
            .with(
                "members",
                partly.watch().members().stream()
                    .map(each ->
                        RecordBuilder.from(each)
                            .with("timing", MemberTiming.ASSUMED)
                            .build()
                            .withStall(1))
                    .toList())
            .with("protection", WatchReports.protection(List.of("m2")))
            .with(
                "certificates",
                List.of(new CertificateExpiry("m1", "peer", Instant.EPOCH, Instant.EPOCH)))
            .with(
                "cluster",
                RecordBuilder.from(partly.watch().cluster())
                    .with("longestCommitStallNanos", 0L)
                    .build())
            .build();
    metrics.update(withDataVolume(SidecarReports.with(partly, watch)));
    metrics.updateWaits(Map.of("m1", MILLI));
    metrics.updateProblems(outage(10), Installation.UNKNOWN);
    metrics.updateRanking(ranking(new WeekBuilder().watched(0, 2), 2), Installation.UNKNOWN);

    Scrape scrape = Scrape.of(metrics);

    List<String> types = scrape.text().lines().filter(line -> line.startsWith("# TYPE")).toList();
    assertThat(types)
        .containsExactly(
            allMetrics()
                .map(metric ->
                    "# TYPE "
                        + metric.metric()
                        + " "
                        + metric.type().name().toLowerCase(Locale.ROOT))
                .toArray(String[]::new));
    Set<String> labelled =
        scrape.series().stream()
            .filter(line -> !line.contains("_bucket{"))
            .map(line -> line.replaceAll("=\"[^\"]*\"", "").replaceAll(" .*", ""))
            .map(line -> line.replaceAll("_(count|sum)$", "").replace(",}", "}"))
            .collect(Collectors.toSet());
    Stream<String> withoutVolume =
        allMetrics()
            .filter(metric -> metric.labels().contains("volume"))
            .map(MetricCatalog::metric);
    Stream<String> withAllLabels =
        allMetrics()
            .map(metric ->
                metric.metric()
                    + (metric.labels().isEmpty()
                        ? ""
                        : "{" + String.join(",", metric.labels()) + "}"));
    assertThat(labelled)
        .isEqualTo(Stream.concat(withAllLabels, withoutVolume).collect(Collectors.toSet()));
  }

  /**
   * Returns a copy of the report in which the member uses two volumes. Its WAL is on the volume
   * that the disk probe writes to. Its database is on another volume.
   */
  private static SidecarReport withDataVolume(SidecarReport report) {
    HostReading host = SidecarReports.host();
    MemberVolumes volumes =
        new MemberVolumes(
            new MemberVolumes.Storage(
                new HostReading.Volume(900, 10, 5L, false, List.of()),
                new HostReading.Device("sdb", 7, 0, 0, null, null, 0),
                false),
            new MemberVolumes.Storage(host.volume(), host.device(), true));
    return RecordBuilder.from(report).with("host", host.with(volumes)).build();
  }

  @Test
  void exportsBothVolumesOfAMemberWithASeparateWal() throws IOException {
    metrics.update(withDataVolume(SidecarReports.healthy()));

    assertThat(Scrape.of(metrics).series())
        .filteredOn(line -> line.matches("etcd_probe_(volume_free_bytes|device_writes_total).*"))
        .containsExactlyInAnyOrder(
            "etcd_probe_volume_free_bytes 6.1E10",
            "etcd_probe_volume_free_bytes{volume=\"data\",} 10.0",
            "etcd_probe_device_writes_total{device=\"nvme0n1\",} 1.24E7",
            "etcd_probe_device_writes_total{device=\"sdb\",} 7.0");
  }

  @Test
  void exportsAllMetricsOfTheProtectOptionEvenIfTheirValueIsZero() throws IOException {
    assertThat(protectionSeries(WatchReports.protection(List.of("m2", "unwatched"))))
        .containsExactlyInAnyOrder(
            "mode{mode=\"dry-run\",} 0.0",
            "mode{mode=\"on\",} 1.0",
            "events_total{event=\"not-moving\",} 0.0",
            "events_total{event=\"would-move\",} 0.0",
            "events_total{event=\"moving\",} 1.0",
            "events_total{event=\"moved\",} 1.0",
            "events_total{event=\"failed\",} 0.0",
            "events_total{event=\"helped\",} 0.0",
            "events_total{event=\"did-not-help\",} 1.0",
            "budget_left 11.0",
            "suspended 1.0",
            "member_recovering{member=\"m1\",} 0.0",
            "member_recovering{member=\"m2\",} 1.0",
            "member_recovering{member=\"m3\",} 0.0",
            "member_recovering{member=\"unwatched\",} 1.0",
            "move_write_latency_seconds{when=\"before\",} 0.819",
            "move_write_latency_seconds{when=\"after\",} 0.79");
  }

  @Test
  void exportsWriteLatenciesOnlyForTheLatestLeadershipTransfer() throws IOException {
    ProtectionEvent helped = WatchReports.event(ProtectionEvent.Kind.HELPED, "m2", 20 * MILLI);
    ProtectionEvent moved = WatchReports.event(ProtectionEvent.Kind.MOVED, "m2", null);
    ProtectionEvent stayed = WatchReports.event(ProtectionEvent.Kind.NOT_MOVING, "m2", null);

    assertThat(moveLatencies(stayed)).isEmpty();
    assertThat(moveLatencies(helped, stayed)).hasSize(2);
    assertThat(moveLatencies(helped, moved))
        .containsExactly("move_write_latency_seconds{when=\"before\",} 0.819");
  }

  @Test
  void omitsProtectionMetricsWhenTheProtectOptionIsOff() throws IOException {
    metrics.update(SidecarReports.named("m1"));
    metrics.update(SidecarReports.critical());

    assertThat(Scrape.of(metrics).text()).doesNotContain("etcd_probe_protection");
  }

  private List<String> moveLatencies(ProtectionEvent... events) throws IOException {
    return protectionSeries(
            new Protection(Protection.Mode.ON, 11, null, List.of(), Map.of(), List.of(events)))
        .stream()
        .filter(line -> line.startsWith("move_"))
        .toList();
  }

  /**
   * Exports the given state of the {@code --protect} option and returns the resulting series. The
   * prefix {@code etcd_probe_protection_} is removed from their names.
   */
  private List<String> protectionSeries(Protection protection) throws IOException {
    String prefix = "etcd_probe_protection_";
    metrics.update(
        SidecarReports.with(
            SidecarReports.healthy(), WatchReports.healthy().withProtection(protection)));
    return Scrape.of(metrics).series().stream()
        .filter(line -> line.startsWith(prefix))
        .map(line -> line.substring(prefix.length()))
        .toList();
  }

  @Test
  void hasHistogramBucketsDerivedFromHeartbeatIntervalAndElectionTimeout() throws IOException {
    Scrape scrape = Scrape.of(metrics);

    for (String bound : List.of("0.00005", "0.01", "0.1", "0.2", "0.9", "1.9", "10.0", "+Inf")) {
      assertThat(scrape.value(FSYNC + "_bucket{le=\"" + bound + "\",}")).isZero();
    }
  }

  @Test
  void countsLatencyEqualToLimitAsWithinLimit() throws IOException {
    metrics.observe(SidecarReports.sample(0, 900 * MILLI, StallOrigin.DISK));
    metrics.observe(SidecarReports.sample(0, 900 * MILLI + 1, StallOrigin.DISK));
    metrics.observe(SidecarReports.sample(5, -5, StallOrigin.DISK));

    Scrape scrape = Scrape.of(metrics);

    assertThat(scrape.value(FSYNC + "_bucket{le=\"0.5\",}")).isEqualTo(1);
    assertThat(scrape.value(FSYNC + "_bucket{le=\"0.9\",}")).isEqualTo(2);
    assertThat(scrape.value(FSYNC + "_bucket{le=\"1.0\",}")).isEqualTo(3);
    assertThat(scrape.value(FSYNC + "_bucket{le=\"+Inf\",}")).isEqualTo(3);
    assertThat(scrape.value(FSYNC + "_count")).isEqualTo(3);
    assertThat(scrape.value(FSYNC + "_sum")).isEqualTo(1.800000001);
    String stalls =
        "etcd_probe_disk_stalls_total{longer_than=\"leadership_at_risk\",origin=\"%s\",}";
    assertThat(scrape.value(stalls.formatted("disk"))).isEqualTo(1);
    assertThat(scrape.value(stalls.formatted("host"))).isZero();
  }

  @Test
  void countsAStallOnceForEachLimitThatItExceeds() throws IOException {
    metrics.observe(SidecarReports.sample(MILLI, 250 * MILLI, StallOrigin.HOST));

    Scrape scrape = Scrape.of(metrics);

    String stalls = "etcd_probe_disk_stalls_total{longer_than=\"%s\",origin=\"host\",}";
    assertThat(scrape.value(stalls.formatted("heartbeat"))).isEqualTo(1);
    assertThat(scrape.value(stalls.formatted("late_heartbeat"))).isEqualTo(1);
    assertThat(scrape.value(stalls.formatted("leadership_at_risk"))).isZero();
    assertThat(scrape.value(stalls.formatted("leadership_lost"))).isZero();
  }

  @Test
  void resetsHistogramsAndUsesNewBucketsWhenElectionTimingChanges() throws IOException {
    metrics.observe(SidecarReports.sample(0, 250 * MILLI, StallOrigin.DISK));
    metrics.update(SidecarReports.healthy());
    assertThat(Scrape.of(metrics).value(FSYNC + "_count")).isEqualTo(1);

    ElectionTiming own = new ElectionTiming(Duration.ofMillis(300), Duration.ofMillis(3000));
    metrics.update(SidecarReports.with(SidecarReports.healthy(), own));
    metrics.observe(SidecarReports.sample(0, 250 * MILLI, StallOrigin.DISK));

    Scrape scrape = Scrape.of(metrics);
    assertThat(scrape.value(FSYNC + "_bucket{le=\"0.3\",}")).isEqualTo(1);
    assertThat(scrape.value(FSYNC + "_bucket{le=\"2.7\",}")).isEqualTo(1);
    assertThat(scrape.value(FSYNC + "_bucket{le=\"5.7\",}")).isEqualTo(1);
    assertThat(scrape.has(FSYNC + "_bucket{le=\"0.9\",}")).isFalse();
    assertThat(scrape.value(FSYNC + "_count")).isEqualTo(1);
    assertThat(scrape.value("etcd_probe_heartbeat_interval_seconds")).isEqualTo(0.3);
    assertThat(scrape.value("etcd_probe_election_timeout_seconds")).isEqualTo(3);
    assertThat(
            scrape.value(
                "etcd_probe_disk_stalls_total{longer_than=\"heartbeat\",origin=\"disk\",}"))
        .as("250ms counts as a stall only under the earlier timing")
        .isEqualTo(1);
  }

  @Test
  void forgetsAMaximumLatencyWhenItIsOlderThanTheTimeWindow() throws IOException {
    String longest = "etcd_probe_disk_service_max_seconds{window=\"%s\",}";
    assertThat(Scrape.of(metrics).has(longest.formatted("1h"))).as("no sample yet").isFalse();

    metrics.observe(SidecarReports.sample(MILLI, 1_999 * MILLI, StallOrigin.DISK));
    now.addAndGet(Duration.ofSeconds(30).toNanos());
    metrics.observe(SidecarReports.sample(MILLI, 4 * MILLI, StallOrigin.HOST));
    metrics.observe(SidecarReports.sample(MILLI, 9_000 * MILLI, StallOrigin.PROBE));
    assertThat(Scrape.of(metrics).value(longest.formatted("1m"))).isEqualTo(2);

    now.addAndGet(Duration.ofSeconds(32).toNanos());
    Scrape minuteOver = Scrape.of(metrics);
    assertThat(minuteOver.value(longest.formatted("1m"))).isEqualTo(0.005);
    assertThat(minuteOver.value(longest.formatted("5m"))).isEqualTo(2);

    now.addAndGet(Duration.ofMinutes(58).toNanos());
    Scrape hourNearlyOver = Scrape.of(metrics);
    assertThat(hourNearlyOver.has(longest.formatted("5m"))).isFalse();
    assertThat(hourNearlyOver.value(longest.formatted("1h"))).isEqualTo(2);

    now.addAndGet(Duration.ofMinutes(3).toNanos());
    assertThat(Scrape.of(metrics).has(longest.formatted("1h"))).isFalse();
  }

  @Test
  void includesUnfinishedDiskWriteInMaximumLatency() throws IOException {
    metrics.observe(SidecarReports.sample(MILLI, 4 * MILLI, StallOrigin.DISK));
    metrics.update(SidecarReports.critical());

    Scrape scrape = Scrape.of(metrics);

    assertThat(scrape.value("etcd_probe_disk_service_max_seconds{window=\"1m\",}")).isEqualTo(2.34);
    assertThat(scrape.value("etcd_probe_disk_sample_in_progress_seconds")).isEqualTo(2.34);
  }

  @Test
  void exportsOneSeverityPerMemberAndCauseWithZeroForNoFinding() throws IOException {
    metrics.update(SidecarReports.critical());

    Scrape scrape = Scrape.of(metrics);

    String severity = "etcd_probe_finding_severity{member=\"%s\",cause=\"%s\",}";
    for (Cause cause : Cause.watched()) {
      for (String member : List.of("m1", "cluster")) {
        assertThat(scrape.value(severity.formatted(member, cause.key()))).isZero();
      }
    }
    assertThat(scrape.value(severity.formatted("m2", "disk-stall"))).isEqualTo(3);
    assertThat(scrape.value(severity.formatted("m2", "quota"))).isEqualTo(2);
    assertThat(scrape.value(severity.formatted("m3", "member-down"))).isEqualTo(3);
    assertThat(scrape.value("etcd_probe_status{status=\"critical\",}")).isEqualTo(1);
    assertThat(scrape.value("etcd_probe_status{status=\"ok\",}")).isZero();
    assertThat(scrape.value("etcd_probe_member_is_leader{member=\"m2\",}")).isEqualTo(1);
    assertThat(scrape.value("etcd_probe_member_is_leader{member=\"m1\",}")).isZero();
  }

  @Test
  void exportsTheProcessThatCausedAFindingUntilTheFindingEnds() throws IOException {
    metrics.update(SidecarReports.named("m1"));

    assertThat(
            Scrape.of(metrics)
                .value(
                    "etcd_probe_finding_contributor_ratio{member=\"m1\",cause=\"disk-slow\","
                        + "process=\"m1\",place=\"m1.service\",}"))
        .isEqualTo(0.94);

    metrics.update(SidecarReports.healthy());

    assertThat(Scrape.of(metrics).text()).doesNotContain("contributor");
  }

  /**
   * Only m1 is monitored. Without a series for the leader m3, the cluster would appear to have no
   * leader.
   */
  @Test
  void exportsLeaderThatIsNotMonitored() throws IOException {
    metrics.update(
        SidecarReports.with(
            SidecarReports.healthy(),
            WatchReports.report("m3", List.of(WatchReports.member("m1")), List.of())));

    Scrape scrape = Scrape.of(metrics);

    assertThat(scrape.value("etcd_probe_member_is_leader{member=\"m3\",}")).isEqualTo(1);
    assertThat(scrape.value("etcd_probe_member_is_leader{member=\"m1\",}")).isZero();
  }

  @Test
  void removesSeriesOfMemberThatLeftCluster() throws IOException {
    metrics.update(SidecarReports.critical());
    metrics.update(
        SidecarReports.with(
            SidecarReports.healthy(),
            WatchReports.report("m1", List.of(WatchReports.member("m1")), List.of())));

    assertThat(Scrape.of(metrics).text()).contains("member=\"m1\"").doesNotContain("m2\"", "m3\"");
  }

  @Test
  void omitsSeriesWithUnknownValues() throws IOException {
    metrics.update(SidecarReports.blind());

    Scrape scrape = Scrape.of(metrics);

    String blind = "{member=\"https://10.0.0.1:2379\",}";
    assertThat(scrape.value("etcd_probe_member_reachable" + blind)).isZero();
    for (String unknown :
        List.of(
            "etcd_probe_member_is_leader",
            "etcd_probe_member_database_bytes",
            "etcd_probe_member_quota_bytes",
            "etcd_probe_member_latency",
            "etcd_probe_cluster_term",
            "etcd_probe_cluster_size",
            "etcd_probe_volume",
            "etcd_probe_host",
            "etcd_probe_device",
            "etcd_probe_local_member_info",
            "etcd_probe_disk_last",
            "etcd_probe_disk_samples",
            FSYNC)) {
      assertThat(scrape.text()).as(unknown).doesNotContain(unknown);
    }
    assertThat(scrape.value("etcd_probe_disk_probe_state{state=\"off\",}")).isEqualTo(1);
    assertThat(scrape.value("etcd_probe_status{status=\"unknown\",}")).isEqualTo(1);
    assertThat(scrape.text()).doesNotContain("NaN");
  }

  @Test
  void exportsOnlyDiskProbeSamplesBeforeFirstReport() throws IOException {
    metrics.observe(SidecarReports.sample(1, 1, StallOrigin.DISK));

    Scrape scrape = Scrape.of(metrics);

    assertThat(scrape.value(FSYNC + "_count")).isEqualTo(1);
    assertThat(scrape.text()).doesNotContain("etcd_probe_status", "build_info");
  }

  @Test
  void keepsSeriesUniqueAndOnOneLineForAnyMemberName() throws IOException {
    metrics.update(
        SidecarReports.named(
            "m\"},x=\"1", "a\nb\\", "nul\u0000", "nul\u0001", "same", "same", "\ud83d", "ü"));
    assertUnique(Scrape.of(metrics));
    assertThat(Scrape.of(metrics).series())
        .contains("etcd_probe_member_is_leader{member=\"m\\\"},x=\\\"1\",} 1.0")
        .contains("etcd_probe_member_is_leader{member=\"a\\nb\\\\\",} 0.0")
        .contains("etcd_probe_member_is_leader{member=\"nul\ufffd\",} 0.0")
        .contains("etcd_probe_member_is_leader{member=\"\ufffd\",} 0.0")
        .contains("etcd_probe_member_is_leader{member=\"ü\",} 0.0");

    metrics.update(SidecarReports.hostile());
    assertUnique(Scrape.of(metrics));
    assertThat(Scrape.of(metrics).text()).doesNotContain("\r", "\u0000", "\u001b", "NaN", "Inf ");
  }

  private static void assertUnique(Scrape scrape) {
    Set<String> seen = new HashSet<>();
    assertThat(scrape.series())
        .allSatisfy(line -> {
          assertThat(line).matches("(?s)[a-z_]+(\\{.*\\})? -?[0-9.E-]+");
          assertThat(seen.add(line.substring(0, line.lastIndexOf(' ')))).as(line).isTrue();
        });
  }

  @Test
  void exportsNoDiskMetricExceptTheProbeStateWhenTheDiskProbeIsOff() throws IOException {
    metrics.update(
        SidecarReports.sidecar(
            "m1", WatchReports.healthy(), DiskProbeReport.off(), SidecarReports.host()));

    assertThat(Scrape.of(metrics).series())
        .filteredOn(line -> line.startsWith("etcd_probe_disk"))
        .hasSize(6)
        .allMatch(line -> line.startsWith("etcd_probe_disk_probe_state"));
  }

  @Test
  void writesUnitsAndEofMarkerInOpenMetricsFormat() throws IOException {
    metrics.update(SidecarReports.healthy());

    String page = Scrape.openMetrics(metrics).text();

    assertThat(page)
        .endsWith("# EOF\n")
        .contains("# TYPE etcd_probe_host_pressure_seconds counter\n")
        .contains("# UNIT etcd_probe_host_pressure_seconds seconds\n")
        .contains("etcd_probe_host_pressure_seconds_total{resource=\"io\"} 5630.0\n");
  }

  @Test
  void replacesAnOldTextAtOnceWhenTheMembersThatAreLeftChange() throws IOException {
    String warning = "One more failure stops all writes";
    metrics.update(SidecarReports.healthy());

    assertThat(scrape(down("m3"))).contains(warning);
    assertThat(scrape(down("m2", "m3"))).doesNotContain(warning);
    assertThat(scrape(down("m3"))).contains(warning);
    assertThat(scrape(down("m3"), outage(20).open().getFirst())).doesNotContain(warning);
    assertThat(scrape(down("m3"))).contains(warning);
    assertThat(scrape(down())).doesNotContain(warning);
  }

  private String scrape(Problem... open) throws IOException {
    metrics.updateProblems(new Problems("ab", null, List.of(open)), Installation.UNKNOWN);
    return Scrape.of(metrics).text();
  }

  /** Returns the ticket for m3, which is an hour old. */
  private static Problem down(String... silent) {
    Finding finding =
        new Finding(
            "m3", Cause.MEMBER_DOWN, Severity.WARNING, Instant.EPOCH, "down", List.of(), List.of());
    WatchReport report =
        RecordBuilder.from(WatchReport.unknown(Instant.EPOCH))
            .with("cluster", new WatchReport.Cluster("ab", 1, "m1", 3, 0, 2, 0))
            .build()
            .withMembers(
                Stream.of("m1", "m2", "m3")
                    .map(name ->
                        RecordBuilder.of(MemberReport.class)
                            .with("name", name)
                            .with("reachable", !List.of(silent).contains(name))
                            .build())
                    .toList())
            .withFindings(List.of(finding));
    Problem.Id id = new Problem.Id(Problem.Kind.MEMBER_DOWN, "m3", null);
    return new Problem(id, Duration.ofHours(1), 1, report, null);
  }
}
