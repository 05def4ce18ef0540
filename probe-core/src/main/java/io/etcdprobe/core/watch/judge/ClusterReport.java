package io.etcdprobe.core.watch.judge;

import io.etcdprobe.core.canstop.ClusterAvailability;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.CertificateExpiry;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.member.Certificate;
import io.etcdprobe.core.watch.member.CertificateChain;
import io.etcdprobe.core.watch.member.MemberInfo;
import io.etcdprobe.core.watch.member.ReadResult;
import io.etcdprobe.core.watch.member.StatusReading;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import io.etcdprobe.core.watch.window.WatchReadings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the report on a cluster at one moment. The report has the cluster's status and lists its
 * members, least healthy first.
 */
public final class ClusterReport {

  /**
   * The minimum number of failed test requests that indicates a problem. Fewer failures can be
   * caused by a normal election.
   */
  private static final int FAILURES = 3;

  private static final int RECENT = 10;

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
    boolean answered = false;
    boolean overGrpc = false;
    boolean unproven = false;
    String cluster = "";
    for (MemberWindow member : window.members()) {
      MemberReport report = MemberReports.report(member, facts, findings);
      members.add(report);
      answered |= report.reachable();
      overGrpc |= report.reachable() && answersGrpc(member);
      unproven |= report.reachable() && !explained(member, findings) && testsFail(member);
      StatusReading status = Lookback.last(member.status());
      cluster = status != null ? status.clusterId() : cluster;
    }
    members.sort(
        Comparator.comparingInt(
                (MemberReport report) -> -MemberReports.worst(report.name(), findings))
            .thenComparing(MemberReport::name));
    WatchReport.Cluster whole =
        new WatchReport.Cluster(
            null,
            Map.of(),
            "",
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
        status(findings, answered, overGrpc && !unproven),
        whole,
        members,
        readings.unwatched(),
        findings,
        null,
        availability,
        certificates(window.certificates()),
        null);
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

  /**
   * Returns whether the member responds to at least one type of gRPC request. Only the latest
   * request of each type counts. A member may deny status requests but serve reads, because the two
   * need different permissions.
   */
  private static boolean answersGrpc(MemberWindow member) {
    return Stream.of(
            member.status(),
            member.canary().linearizable(),
            member.canary().serializable(),
            member.canary().puts())
        .anyMatch(outcomes -> !outcomes.isEmpty() && outcomes.getLast().ok());
  }

  /**
   * Returns whether a finding, such as a defragmentation, may explain a member's failed requests.
   */
  private static boolean explained(MemberWindow member, List<Finding> findings) {
    return findings.stream()
        .anyMatch(
            finding -> finding.member().equals(member.name()) && !finding.cause().permanent());
  }

  /**
   * Returns whether the test writes or the test reads through this member keep failing. Always
   * returns false for a learner.
   */
  private static boolean testsFail(MemberWindow member) {
    return !member.learner()
        && Stream.of(member.canary().puts(), member.canary().linearizable())
            .anyMatch(ClusterReport::keepFailing);
  }

  /**
   * Returns whether requests keep failing. This is true if the latest request failed and at least
   * three of the last ten requests failed. If there are fewer than three requests, all of them must
   * have failed.
   */
  private static boolean keepFailing(List<ReadResult<Long>> results) {
    List<ReadResult<Long>> recent =
        results.subList(Math.max(0, results.size() - RECENT), results.size());
    long failed = recent.stream().filter(result -> !result.ok()).count();
    return Lookback.failures(recent) > 0 && failed >= Math.min(FAILURES, recent.size());
  }

  /**
   * Returns the overall status of the cluster.
   *
   * @param answered whether any member responds
   * @param tested whether test requests succeed. If they fail, the cluster may be unhealthy even
   *     though there are no findings
   */
  private static Status status(List<Finding> findings, boolean answered, boolean tested) {
    if (!answered) {
      // If no member responds, the findings may come from a failure of the probe's own network.
      // Only an expired certificate and a response from another cluster are certain.
      boolean certain =
          findings.stream()
              .anyMatch(it ->
                  (it.cause() == Cause.CERTIFICATE_EXPIRY || it.cause() == Cause.OTHER_CLUSTER)
                      && it.severity() == Severity.CRITICAL);
      return certain ? Status.CRITICAL : Status.UNKNOWN;
    }
    Status status = Finding.worst(findings);
    return status == Status.OK && !tested ? Status.UNKNOWN : status;
  }
}
