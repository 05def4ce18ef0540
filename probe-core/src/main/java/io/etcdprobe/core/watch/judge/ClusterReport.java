package io.etcdprobe.core.watch.judge;

import io.etcdprobe.core.availability.ClusterAvailability;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.CertificateExpiry;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.MachineReading;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.member.Certificate;
import io.etcdprobe.core.member.CertificateChain;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.member.StatusReading;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.core.watch.sidecar.MemberVolumes;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import io.etcdprobe.core.watch.window.WatchReadings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Builds the report on a cluster at one moment. The report has the cluster's status and lists its
 * members, least healthy first.
 */
public final class ClusterReport {

  private ClusterReport() {}

  /**
   * Builds the cluster report from the result of evaluating all rules once.
   *
   * @param findings the findings, most severe first
   * @param availability the data for deciding whether a member can be stopped safely (see {@link
   *     AvailabilityFacts}). It is null when a recording is replayed
   */
  public static WatchReport of(
      WatchReadings readings,
      Evaluation evaluation,
      List<Finding> findings,
      @Nullable ClusterAvailability availability) {
    ClusterWindow window = readings.window();
    Facts facts = evaluation.facts();
    List<MemberReport> members = new ArrayList<>();

    boolean overGrpc = false;

    String cluster = "";
    for (MemberWindow member : window.members()) {
      MemberReport report = MemberReports.report(member, facts, findings);
      members.add(report);

      overGrpc |= report.reachable() && Doubts.answersGrpc(member);

      StatusReading status = Lookback.last(member.status());
      cluster = status != null ? status.clusterId() : cluster;
    }
    members.sort(
        Comparator.comparingInt(
                (MemberReport report) -> -MemberReports.worst(report.name(), findings))
            .thenComparing(MemberReport::name));
    WatchReport.Cluster whole =
        new WatchReport.Cluster(
            cluster,
            readings.term(),
            leader(window, readings.listed()),
            window.membership().known() ? window.voters() : 0,
            window.membership().learners(),
            window.membership().known() ? window.quorum() : 0,
            readings.leaderChanges(),
            readings.leaderMoves(),
            overGrpc || evaluation.longestCommitStallNanos() > 0
                ? evaluation.longestCommitStallNanos()
                : null,
            facts.servesKubernetes() ? facts.apiServers().all() : null);
    return new WatchReport(
        window.now(),
        Status.OK,
        whole,
        members,
        readings.unwatched(),
        findings,
        Doubts.of(readings, evaluation, findings),
        null,
        availability,
        certificates(window.certificates()),
        null,
        machine(window),
        List.of());
  }

  /**
   * Returns when each certificate expires. The list also includes one CA certificate: the one that
   * must be renewed first.
   */
  private static List<CertificateExpiry> certificates(List<CertificateChain> chains) {
    List<CertificateExpiry> all = new ArrayList<>();
    for (CertificateChain chain : chains) {
      all.add(expiry(chain.member(), chain.use().key(), chain.certificates().getFirst()));
    }
    chains.stream()
        .flatMap(chain -> chain.certificates().stream().skip(1))
        .min(Comparator.comparing(Certificate::overdueAt))
        .ifPresent(authority -> all.add(expiry(Finding.CLUSTER, "ca", authority)));
    return all;
  }

  private static CertificateExpiry expiry(String member, String use, Certificate certificate) {
    return new CertificateExpiry(member, use, certificate.overdueAt(), certificate.notAfter());
  }

  /**
   * Returns the leader's name, even if only its followers respond. Returns an empty string if it is
   * unknown.
   */
  private static String leader(ClusterWindow window, List<MemberInfo> listed) {
    MemberWindow leader = window.leader().orElse(null);
    if (leader != null) {
      return leader.name();
    }
    String id = window.leaderId();
    return listed.stream()
        .filter(member -> member.id().equals(id))
        .map(MemberInfo::displayName)
        .findFirst()
        .orElse("");
  }

  /** Returns the values of the member on this machine, or null if none was measured. */
  private static @Nullable MachineReading machine(ClusterWindow window) {
    List<ReadResult<HostReading>> all =
        window.members().stream()
            .map(member -> member.local().host())
            .filter(host -> !host.isEmpty())
            .findFirst()
            .orElse(List.of());
    HostReading last = Lookback.fresh(all, window.nowNanos());
    if (last == null) {
      return null;
    }
    ReadResult<HostReading> first = all.stream().filter(ReadResult::ok).findFirst().orElseThrow();
    long nanos = all.getLast().endNanos() - first.endNanos();
    Long before = Objects.requireNonNull(first.answer()).stealNanos();
    Long after = last.stealNanos();
    MemberVolumes volumes = last.memberVolumes();
    return new MachineReading(
        last.cpus(),
        before == null || after == null || nanos <= 0
            ? null
            : (Double) ((double) (after - before) / nanos / last.cpus()),
        last.stacks().stream().anyMatch(each -> each.hiddenPool().isPresent())
            ? null
            : (volumes == null ? last.volume() : volumes.data().volume()).usableBytes(),
        StackActivity.between(all, window.nowNanos() - Thresholds.WINDOW_NANOS, window.nowNanos()));
  }
}
