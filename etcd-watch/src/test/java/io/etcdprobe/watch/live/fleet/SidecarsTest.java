package io.etcdprobe.watch.live.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Contributor;
import io.etcdprobe.core.finding.Contributor.Use;
import io.etcdprobe.core.finding.Culprit;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.member.ReadError.Kind;
import io.etcdprobe.watch.client.access.Access;
import io.etcdprobe.watch.client.parse.SourceException;
import io.etcdprobe.watch.live.loop.Canary;
import io.etcdprobe.watch.live.loop.MetricsEndpoints;
import io.etcdprobe.watch.live.timer.ScriptedClock;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the sidecar queries for a two-member cluster, using a fake clock. */
class SidecarsTest {

  private static final long HOUR = 3600_000_000_000L;
  private static final SourceException REFUSED =
      new SourceException(Kind.REFUSED, "no sidecar is listening");

  private final ScriptedClock clock = new ScriptedClock();
  private final Sidecars sidecars =
      new Sidecars(
          new ClusterPlan(
              "c",
              Map.of(),
              List.of(URI.create("http://m1:2379"), URI.create("http://m2:2379")),
              Access.PLAIN,
              Duration.ofSeconds(2),
              MetricsEndpoints.NONE,
              new Canary("key", false),
              false,
              null,
              new MetricsEndpoints(Map.of(), URI.create("http://host:9579"), endpoint -> null)),
          clock,
          this::answer);

  /** The findings that each sidecar returns, or null if no sidecar responds. */
  private @Nullable List<Finding> found;

  private List<MemberReport> recorded = List.of();
  private int requests;
  private SourceException fault = REFUSED;

  @AfterEach
  void close() {
    sidecars.close();
    clock.run(0);
  }

  private WatchReport answer(ClusterPlan plan, URI address) throws SourceException {
    requests++;
    if (found == null) {
      throw fault;
    }
    return WatchReport.unknown(clock.instant()).withFindings(found).withMembers(recorded);
  }

  private static Finding finding(String member, Cause cause, Severity severity, Instant since) {
    return new Finding(member, cause, severity, since, "it is slow", List.of(), List.of());
  }

  private static MemberReport member(String name) {
    return new MemberReport(
        name,
        "1",
        "http://" + name + ":2379",
        "follower",
        true,
        "3.5.30",
        2,
        1,
        2,
        Map.of(),
        Map.of(),
        null,
        null,
        null);
  }

  /** Returns a report with these findings, after the sidecars' responses have been added to it. */
  private WatchReport completed(Finding... findings) {
    WatchReport report =
        new WatchReport(
            clock.instant(),
            Status.WARNING,
            new WatchReport.Cluster("c", 2, "m1", 2, 0, 2, 0),
            List.of(member("m1"), member("m2")),
            List.of(),
            List.of(findings),
            null,
            null);
    sidecars.complete(report, () -> {});
    clock.run(0);
    return sidecars.complete(report, () -> {});
  }

  @Test
  void stopsNamingProcessThatUsesTheDiskWhenSidecarStopsResponding() {
    Finding slow = finding("m2", Cause.DISK_SLOW, Severity.WARNING, clock.instant());
    Finding stall = finding("m2", Cause.DISK_STALL, Severity.WARNING, clock.instant());
    Contributor tar =
        new Contributor(
            Use.DISK_WRITES, "tar", 7, null, null, null, 31e6, 0.94, clock.instant(), null);
    found = List.of(stall.withCulprit(Culprit.of(List.of(tar))));
    assertThat(completed(slow, stall).findings())
        .allSatisfy(finding -> assertThat(finding.contributors()).containsExactly(tar));

    found = null;
    clock.run(HOUR);
    Finding next = finding("m2", Cause.DISK_STALL, Severity.WARNING, clock.instant());

    assertThat(completed(slow, next).findings()).containsExactly(slow, next);
  }

  @Test
  void reportsUnresponsiveSidecarOnlyIfItsMemberHasAWarningOrWorse() {
    Finding remark = finding("m1", Cause.DISK_SLOW, Severity.INFO, clock.instant());
    Finding stall = finding("m2", Cause.DISK_STALL, Severity.WARNING, clock.instant());

    assertThat(sidecars.trouble(completed(remark))).isEmpty();
    assertThat(sidecars.trouble(completed(remark, stall)))
        .isEqualTo("the sidecar of m2: no sidecar is listening");
  }

  /**
   * Unlike {@code watch --sidecar}, a {@link Fleet} has no option for a sidecar password, so the
   * error must suggest a client certificate.
   */
  @Test
  void suggestsClientCertificateWhenSidecarRequiresPassword() {
    fault = new SourceException(Kind.UNAUTHENTICATED, "give --user and --password-file");
    Finding stall = finding("m2", Cause.DISK_STALL, Severity.WARNING, clock.instant());

    assertThat(sidecars.trouble(completed(stall)))
        .isEqualTo(
            "the sidecar of m2: it requires a password, but a fleet sends none. Require a"
                + " client certificate instead (client_auth_type)");
  }

  @Test
  void takesEarlierStallsFromTheSidecarsOfAHealthyClusterWithFewRequests() {
    found = List.of();
    recorded = List.of(member("m1").withStall(700));

    assertThat(completed().members().getFirst().longestStallNanos()).isEqualTo(700);
    clock.run(HOUR / 12);
    assertThat(completed().members().getFirst().longestStallNanos()).isEqualTo(700);
    assertThat(requests).isEqualTo(2);

    found = null;
    clock.run(HOUR);
    assertThat(completed().members().getFirst().longestStallNanos()).isNull();
  }
}
