package io.etcdprobe.lab.deploy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.etcdprobe.core.alert.Problems;
import io.etcdprobe.core.availability.ClusterAvailability;
import io.etcdprobe.core.availability.MemberAvailability;
import io.etcdprobe.core.availability.ServingState;
import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.latency.LatencyProfile;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.stall.StallOrigin;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.common.timing.MemberTiming;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.CertificateExpiry;
import io.etcdprobe.core.finding.Contributor;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.LoadSource;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.PeersReport;
import io.etcdprobe.core.finding.Protection;
import io.etcdprobe.core.finding.ProtectionEvent;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.risk.HistorySlots;
import io.etcdprobe.core.risk.RiskPolicy;
import io.etcdprobe.core.risk.RiskReport;
import io.etcdprobe.core.watch.history.WeekBuilder;
import io.etcdprobe.core.watch.history.WriteTimes;
import io.etcdprobe.core.watch.sidecar.DiskProbeReport;
import io.etcdprobe.core.watch.sidecar.DiskSample;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.core.watch.sidecar.ProbeState;
import io.etcdprobe.core.watch.sidecar.SelfReading;
import io.etcdprobe.core.watch.sidecar.SidecarReport;
import io.etcdprobe.export.prometheus.SidecarMetrics;
import io.etcdprobe.testing.RecordBuilder;
import io.prometheus.client.exporter.common.TextFormat;
import java.io.IOException;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Serves a metrics page that looks like that of a sidecar reporting problems. The page is produced
 * by the real exporter code. Its counters increase with every scrape.
 */
final class SidecarPage implements AutoCloseable {

  private static final long MILLI = 1_000_000;
  private static final long SECOND = 1_000 * MILLI;

  private final SidecarMetrics metrics = new SidecarMetrics(ElectionTiming.DEFAULT);
  private final AtomicLong scrapes = new AtomicLong();
  private final HttpServer server;

  SidecarPage() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/metrics", this::serve);
    server.start();
  }

  String address() {
    return "127.0.0.1:" + server.getAddress().getPort();
  }

  private void serve(HttpExchange exchange) throws IOException {
    long scrape = scrapes.incrementAndGet();
    for (long fsync : new long[] {2 * MILLI, 3 * MILLI, 1_200 * MILLI}) {
      metrics.observe(
          new DiskSample(Instant.now(), 0, MILLI, 2 * MILLI, 2 * MILLI + fsync, StallOrigin.DISK));
    }
    metrics.update(report(scrape));
    metrics.updateProblems(new Problems("cdf818194e3a8c32", null, List.of()), Installation.UNKNOWN);
    metrics.updateRanking(ranking(), Installation.UNKNOWN);
    metrics.updateWaits(Map.of("m1", 1_200 * MILLI));
    metrics.updateWrites(
        new WriteTimes(
            Duration.ofMillis(900L * scrape), Duration.ZERO, Duration.ofMillis(100L * scrape)));
    StringWriter page = new StringWriter();
    TextFormat.write004(page, metrics.registry().metricFamilySamples());
    byte[] body = page.toString().getBytes(StandardCharsets.UTF_8);
    exchange.getResponseHeaders().set("Content-Type", TextFormat.CONTENT_TYPE_004);
    exchange.sendResponseHeaders(200, body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  private static RiskReport ranking() {
    WeekBuilder week = new WeekBuilder().watched(0, 2);
    week.counted("m1", 1, 1_200 * MILLI).counted("m1", 1.5, 1_200 * MILLI);
    return RiskPolicy.rank(
        HistorySlots.of(week.until(2), WeekBuilder.MEMBERS, MemberTiming.ASSUMED),
        null,
        io.etcdprobe.core.common.json.Tool.version("0.1.0"));
  }

  private static SidecarReport report(long scrape) {
    Finding finding =
        new Finding(
            "m1",
            Cause.DISK_STALL,
            Severity.CRITICAL,
            Instant.now(),
            "fdatasync took 1.2s",
            null,
            List.of(),
            List.of(Step.of("move the leader")),
            null,
            null,
            LoadSource.of(
                List.of(
                    new Contributor(
                        Contributor.Use.DISK_WRITES,
                        "tar",
                        4711,
                        "backup.service",
                        null,
                        null,
                        31e6,
                        0.94,
                        null,
                        null))));
    WatchReport watch =
        new WatchReport(
            Instant.now(),
            Status.CRITICAL,
            new WatchReport.Cluster(
                "cdf818194e3a8c32", scrape, "m1", 3, 0, 2, scrape, 0, 1_200 * MILLI, null),
            List.of(member("m1", "leader"), member("m2", "follower"), member("m3", "")),
            List.of(),
            List.of(finding),
            List.of(),
            null,
            availability(),
            List.of(
                new CertificateExpiry(
                    "m1", "peer", Instant.now(), Instant.now().plusSeconds(3600))),
            protection(scrape),
            null,
            List.of());
    DiskProbeReport probe =
        new DiskProbeReport(
            ProbeState.BACKING_OFF,
            "the disk stalls",
            "/var/lib/etcd/etcd-probe",
            5 * SECOND,
            3 * scrape,
            scrape,
            scrape,
            4096 * scrape,
            354_000_000,
            Instant.now(),
            1_500 * MILLI,
            new DiskProbeReport.Latency(LatencyProfile.empty(), LatencyProfile.empty()),
            List.of());
    return new SidecarReport(
        "0.1.0",
        "abc",
        "m1",
        MemberTiming.ASSUMED,
        watch.with(
            new PeersReport(
                "",
                List.of(
                    new PeersReport.Peer(
                        "m2",
                        5,
                        300_000L,
                        0,
                        100 * scrape,
                        scrape,
                        400,
                        0,
                        0,
                        204_000_000L,
                        50_000_000L,
                        scrape,
                        0,
                        1500,
                        1448)),
                null)),
        probe,
        host(scrape),
        Map.of(WaitReason.IO_LIMIT, 100 * scrape * MILLI),
        self(scrape),
        false);
  }

  private static Protection protection(long scrape) {
    ProtectionEvent event =
        new ProtectionEvent(
            Instant.now(),
            scrape,
            ProtectionEvent.Kind.HELPED,
            ProtectionEvent.Reason.DISK,
            "m2",
            "m1",
            "The move helped.",
            800 * MILLI,
            20 * MILLI);
    return new Protection(
        Protection.Mode.ON, 11, null, List.of("m2"), Map.of("moved", scrape), List.of(event));
  }

  private static ClusterAvailability availability() {
    return RecordBuilder.of(ClusterAvailability.class)
        .with("members", Stream.of("m1", "m2", "m3").map(SidecarPage::available).toList())
        .with("alarmsSeen", true)
        .build();
  }

  private static MemberAvailability available(String name) {
    return RecordBuilder.of(MemberAvailability.class)
        .with("name", name)
        .with("leader", name.equals("m1"))
        .with("service", new MemberAvailability.Service(ServingState.SERVING, Instant.EPOCH, null))
        .with("links", new MemberAvailability.Links(2, 2, List.of(), Instant.EPOCH))
        .build();
  }

  private static MemberReport member(String name, String role) {
    return new MemberReport(
        name,
        "8e9e05c52164694d",
        "http://127.0.0.1:2379",
        role,
        true,
        "3.5.16",
        2,
        100_000_000,
        2_000_000_000,
        Map.of(
            "put",
            5 * MILLI,
            "linearizable-read",
            2 * MILLI,
            "serializable-read",
            MILLI,
            "status",
            MILLI,
            "fsync-p99",
            8 * MILLI),
        Map.of(),
        null,
        MemberTiming.ASSUMED,
        300 * MILLI);
  }

  private static @Nullable HostReading host(long scrape) {
    return new HostReading(
        new HostReading.Volume(
            100_000_000_000L, 40_000_000_000L - 1_000_000 * scrape, 6_000_000L, true, List.of()),
        2,
        scrape * SECOND,
        scrape * MILLI,
        new HostReading.Pressure(scrape * MILLI, scrape * MILLI, scrape * MILLI),
        new HostReading.Device(
            "vda", scrape, 4096 * scrape, scrape * MILLI, scrape, scrape * MILLI, scrape * MILLI));
  }

  private static SelfReading self(long scrape) {
    return new SelfReading(
        scrape * 10 * MILLI,
        120_000_000,
        80_000_000,
        30,
        60,
        scrape,
        scrape * MILLI,
        2 * MILLI,
        scrape,
        null,
        false,
        (double) Instant.now().getEpochSecond());
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
