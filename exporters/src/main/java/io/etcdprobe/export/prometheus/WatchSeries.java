package io.etcdprobe.export.prometheus;

import io.etcdprobe.core.canstop.StopJudge;
import io.etcdprobe.core.canstop.StopPurpose;
import io.etcdprobe.core.canstop.StopVerdict;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.CertificateExpiry;
import io.etcdprobe.core.finding.Contributor;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.Protection;
import io.etcdprobe.core.finding.ProtectionEvent;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.UnwatchedMember;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.finding.WatchReport.Cluster;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts a report on a cluster and its members into Prometheus series. */
final class WatchSeries {

  /** The event types that indicate a completed leadership transfer. */
  private static final Set<ProtectionEvent.Kind> MOVES =
      Set.of(
          ProtectionEvent.Kind.MOVED,
          ProtectionEvent.Kind.HELPED,
          ProtectionEvent.Kind.DID_NOT_HELP);

  private final MetricFamilies families;
  private final WatchReport report;

  /**
   * The members by name. Each name is converted to a safe Prometheus label value. If two names
   * result in the same label value, only the first member is exported.
   */
  private final Map<String, MemberReport> members = new LinkedHashMap<>();

  WatchSeries(MetricFamilies families, WatchReport report) {
    this.families = families;
    this.report = report;
    for (MemberReport member : report.members()) {
      members.putIfAbsent(LabelText.of(member.name()), member);
    }
  }

  void put() {
    findings(report.findings());
    report.findings().forEach(this::contributors);
    cluster();
    members.forEach(this::member);
    certificates();
    canStop();
    Protection protection = report.protection();
    if (protection != null) {
      protection(protection);
    }
  }

  /**
   * Adds the metrics of {@code --protect}, which transfers leadership away from a slow leader.
   * Event counters are exported even when they are 0, so that the PromQL function {@code increase}
   * detects the first event.
   */
  private void protection(Protection protection) {
    for (Protection.Mode mode : List.of(Protection.Mode.DRY_RUN, Protection.Mode.ON)) {
      families.putFlag(MetricCatalog.PROTECTION_MODE, mode == protection.mode(), mode.key());
    }
    for (ProtectionEvent.Kind kind : ProtectionEvent.Kind.values()) {
      families.put(
          MetricCatalog.PROTECTION_EVENTS,
          protection.counts().getOrDefault(kind.key(), 0L),
          kind.key());
    }
    families.put(MetricCatalog.PROTECTION_BUDGET, protection.budgetLeft());
    families.putFlag(MetricCatalog.PROTECTION_SUSPENDED, protection.suspendedUntil() != null);
    Map<String, Boolean> recovering = new LinkedHashMap<>();
    members.keySet().forEach(name -> recovering.put(name, false));
    protection.recovering().forEach(name -> recovering.put(LabelText.of(name), true));
    recovering.forEach(
        (name, flag) -> families.putFlag(MetricCatalog.PROTECTION_RECOVERING, flag, name));
    protection.events().reversed().stream()
        .filter(event -> MOVES.contains(event.event()))
        .findFirst()
        .ifPresent(move -> {
          families.putSeconds(
              MetricCatalog.PROTECTION_WRITE_LATENCY, move.writeBeforeNanos(), "before");
          families.putSeconds(
              MetricCatalog.PROTECTION_WRITE_LATENCY, move.writeAfterNanos(), "after");
        });
  }

  /**
   * Adds the certificate metrics. If two certificates have the same labels, only the one that
   * expires first is exported.
   */
  private void certificates() {
    Map<List<String>, CertificateExpiry> first = new LinkedHashMap<>();
    report.certificates().stream()
        .sorted(Comparator.comparing(CertificateExpiry::expires))
        .forEach(each ->
            first.putIfAbsent(
                List.of(LabelText.of(each.member()), LabelText.of(each.use())), each));
    first.forEach((labels, each) -> {
      families.put(MetricCatalog.CERTIFICATE_EXPIRY, each.expires().getEpochSecond(), labels);
      families.put(MetricCatalog.CERTIFICATE_OVERDUE, each.overdue().getEpochSecond(), labels);
    });
  }

  private void canStop() {
    Map<String, StopVerdict> verdicts = new LinkedHashMap<>();
    StopJudge.all(report.time(), report.availability(), StopPurpose.RESTART, report.ranking())
        .stream()
        .forEach(answer ->
            verdicts.merge(
                LabelText.of(answer.member()),
                answer.verdict(),
                (one, other) -> one.above(other) ? one : other));
    verdicts.forEach((name, verdict) -> {
      switch (verdict) {
        case YES -> families.put(MetricCatalog.MEMBER_CAN_STOP, 1, name);
        case NO -> families.put(MetricCatalog.MEMBER_CAN_STOP, 0, name);
        case UNKNOWN -> {}
      }
    });
  }

  /**
   * Adds one severity series for each combination of member and cause. The value is 0 if there is
   * no such finding, so that alert rules can detect when a finding starts.
   */
  private void findings(Collection<Finding> findings) {
    Map<String, Map<Cause, Integer>> severities = new LinkedHashMap<>();
    severities.put(Finding.CLUSTER, new EnumMap<>(Cause.class));
    members.keySet().forEach(name -> severities.put(name, new EnumMap<>(Cause.class)));
    for (Finding finding : findings) {
      severities
          .computeIfAbsent(LabelText.of(finding.member()), absent -> new EnumMap<>(Cause.class))
          .merge(finding.cause(), number(finding.severity()), Math::max);
    }
    severities.forEach((member, causes) -> {
      for (Cause cause : Cause.watched()) {
        families.put(
            MetricCatalog.FINDING_SEVERITY, causes.getOrDefault(cause, 0), member, cause.key());
      }
    });
  }

  /**
   * Adds a series for each process that contributes to a finding. The value is the fraction of the
   * load that the process causes. If several processes have the same labels, their values are added
   * up in one series.
   */
  private void contributors(Finding finding) {
    Map<List<String>, Double> shares = new LinkedHashMap<>();
    for (Contributor contributor : finding.contributors()) {
      Double share = contributor.share();
      if (share != null) {
        shares.merge(
            List.of(
                LabelText.of(finding.member()),
                finding.cause().key(),
                LabelText.of(Objects.requireNonNullElse(contributor.process(), "")),
                LabelText.of(place(contributor))),
            share,
            (one, other) -> Math.min(1, one + other));
      }
    }
    shares.forEach(
        (labels, share) -> families.put(MetricCatalog.FINDING_CONTRIBUTOR, share, labels));
  }

  private static String place(Contributor contributor) {
    return Stream.of(contributor.pod(), contributor.container(), contributor.unit())
        .filter(Objects::nonNull)
        .findFirst()
        .orElse("");
  }

  private static int number(Severity severity) {
    return switch (severity) {
      case INFO -> 1;
      case WARNING -> 2;
      case CRITICAL -> 3;
    };
  }

  /** Adds the cluster-level metrics. */
  private void cluster() {
    Cluster cluster = report.cluster();
    families.put(MetricCatalog.LAST_REPORT, report.time().toEpochMilli() / 1e3);
    for (Status status : Status.values()) {
      families.putFlag(MetricCatalog.STATUS, status == report.status(), status.key());
    }
    families.put(MetricCatalog.CLUSTER_TERM, known(cluster.term()));
    families.put(MetricCatalog.CLUSTER_SIZE, known(cluster.size()));
    families.put(MetricCatalog.CLUSTER_LEARNERS, cluster.learners());
    families.put(MetricCatalog.CLUSTER_QUORUM, known(cluster.quorum()));
    Map<String, UnwatchedMember> unwatched = new LinkedHashMap<>();
    report
        .unwatched()
        .forEach(missing -> unwatched.putIfAbsent(LabelText.of(missing.name()), missing));
    unwatched.forEach((name, missing) ->
        families.put(MetricCatalog.MEMBER_UNWATCHED, 1, name, missing.kind().key()));
    families.put(MetricCatalog.CLUSTER_LEADER_CHANGES, cluster.leaderChanges());
    families.put(MetricCatalog.CLUSTER_LEADER_MOVES, cluster.leaderMoves());
    families.putSeconds(MetricCatalog.CLUSTER_COMMIT_STALL, cluster.longestCommitStallNanos());
    String leader = LabelText.of(cluster.leader());
    if (!leader.isEmpty() && !members.containsKey(leader)) {
      // Export the leader even if it is not monitored, so that the cluster does not appear to have
      // no leader.
      families.put(MetricCatalog.MEMBER_IS_LEADER, 1, leader);
    }
  }

  private void member(String name, MemberReport member) {
    families.putFlag(MetricCatalog.MEMBER_REACHABLE, member.reachable(), name);
    families.put(MetricCatalog.MEMBER_IS_LEADER, leads(member), name);
    member
        .latency()
        .forEach((operation, nanos) ->
            families.putSeconds(
                MetricCatalog.MEMBER_LATENCY, nanos, name, LabelText.of(operation)));
    families.put(MetricCatalog.MEMBER_HEADROOM, member.headroom(), name);
    families.put(MetricCatalog.MEMBER_DATABASE, known(member.dbBytes()), name);
    families.put(MetricCatalog.MEMBER_QUOTA, known(member.quotaBytes()), name);
  }

  /**
   * Returns 1 if the member is the leader and 0 if it is not. If the cluster's leader is unknown,
   * the member's own role decides. Returns null if that role is unknown too.
   */
  private @Nullable Integer leads(MemberReport member) {
    String leader = report.cluster().leader();
    if (!leader.isEmpty()) {
      return member.name().equals(leader) ? 1 : 0;
    }
    return switch (member.role()) {
      case "leader" -> 1;
      case "follower", "learner", "candidate" -> 0;
      default -> null;
    };
  }

  private static @Nullable Long known(long number) {
    return number == 0 ? null : number;
  }
}
