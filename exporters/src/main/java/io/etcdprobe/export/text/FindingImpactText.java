package io.etcdprobe.export.text;

import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.timing.ClientDeadlines;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Headline;
import io.etcdprobe.core.finding.Impact;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;

/** Describes the effect of a finding on etcd's clients. */
public final class FindingImpactText {

  private static final String LEASE = ValueText.nanos(ClientDeadlines.LEASE_NANOS);

  /** With fdatasyncs this slow, about half of the readiness checks of Kubernetes 1.34 failed. */
  private static final long UNREADY_NANOS = 300_000_000;

  private final Finding finding;
  private final Impact impact;
  private final String name;

  private FindingImpactText(Finding finding, Impact impact) {
    this.finding = finding;
    this.impact = impact;
    this.name = finding.member();
  }

  /** Returns full sentences, or an empty string if the impact is unknown. */
  public static String of(Finding finding) {
    Impact impact = finding.impact();
    if (impact == null) {
      return "";
    }
    FindingImpactText text = new FindingImpactText(finding, impact);
    return text.absentApiServer() + text.effect();
  }

  /**
   * Returns the impact of a report's leading finding. If that omits an outage, it returns the
   * impact of the outage.
   */
  public static String of(Finding lead, WatchReport report) {
    Impact own = lead.impact();
    boolean statesOutage =
        own != null
            && (own.effect() == Impact.Effect.NO_COMMITS
                || own.effect() == Impact.Effect.QUORUM_LOST);
    return of(statesOutage ? lead : Headline.worstOutage(report).orElse(lead));
  }

  private String effect() {
    if (finding.isolated()) {
      return "Writes through %s fail. If the other members are down, all writes fail. %s"
          .formatted(name, withoutLeader());
    }
    if (finding.severity() == Severity.WARNING
        && Measure.PEER_UNANSWERED_DIALS.isIn(finding.evidence())) {
      return "Open connections keep working, but a restart can leave " + name + " cut off.";
    }
    String delay = ValueText.nanos(impact.delayNanos());
    return switch (impact.effect()) {
      case IMPLIED -> implied();
      case NO_COMMITS -> "No write has committed for at least %s. %s".formatted(delay, deadline());
      case REQUESTS_WAIT ->
          (impact.delayNanos() > impact.requestTimeoutNanos()
                  ? "Requests through %s have been waiting or failing for at least %s. %s"
                  : "Requests through %s have waited for %s. %s")
              .formatted(via(), delay, deadline());
      case LEADERSHIP_LOST -> name + " lost the leadership. " + election();
      case NO_RESPONSE -> "Requests through %s get no response. %s".formatted(via(), deadline());
      case STALLS -> "Requests through %s wait during each stall. %s".formatted(via(), deadline());
      case MEMBER_DELAYS -> latency(" through " + via(), delay);
      case LEADER_DELAYS ->
          latency(" through " + via(), delay + ", and all other writes depend on this leader too");
      case CLUSTER_DELAYS -> latency("", delay);
      case CLUSTER_UNKNOWN ->
          "Clients of this member get errors. The rest of its cluster is unknown.";
      case NONE_SERVING ->
          "No write can commit, unless only etcd-probe's own connection is at fault.";
      case QUORUM_UNKNOWN -> "Clients of " + name + " need another member.";
      case QUORUM_LOST -> "Too few members are available to commit writes. " + withoutLeader();
      case NO_SPARE_MEMBER -> "One more member failure stops all writes.";
      case MEMBER_BACK -> name + " responds again.";
      case SPARE_MEMBER ->
          "Clients can use the other members, and the cluster survives another failure.";
    };
  }

  private String implied() {
    return switch (finding.cause()) {
      case NO_LEADER -> "No write can commit without a leader. " + withoutLeader();

      case NOT_REACHABLE ->
          finding.severity() == Severity.INFO
              ? "Clients may be unaffected, but a problem on " + name + " would go unnoticed."
              : "Clients on this network path cannot use " + name + ".";
      case WRONG_ADDRESS ->
          "The cluster works, but " + name + " cannot be reached at its listed address.";
      case CERTIFICATE ->
          name + " still has a leader, but may drop out after an election or a restart.";
      case NAME_LOOKUP ->
          "Open connections keep working, but " + name + " cannot rejoin after a restart.";
      case PEER_LINK_DOWN ->
          "Clients are not affected now, but if the leader fails, the others may not be able to"
              + " elect one.";
      case STORAGE_DEGRADED ->
          "Clients are not affected, but one more failure can stop etcd on " + name + ".";
      case MEMORY_LIMIT ->
          "At the limit, etcd on "
              + name
              + " stalls or is killed, and then its clients need another member.";
      case DISK_FULL, POOL_FULL ->
          "etcd on "
              + name
              + " exits when it cannot write, and then its clients need another member.";
      case SLOW_WATCHERS ->
          "The clients of these watches work with outdated data, and get no error.";
      case APPLY_BACKLOG ->
          "Reads and writes through "
              + via()
              + " wait for these entries, and at the limit writes fail at once.";
      case OPEN_FILES ->
          "Open connections keep working, but at the limit new clients of " + name + " hang.";
      case KERNEL_TABLE ->
          Measure.TABLE_FULL.isIn(finding.evidence())
              ? "Open connections may keep working, but new clients of %s can fail, and so can a restart of any member."
                  .formatted(name)
              : "Clients are not affected yet, but at the limit new clients of " + name + " fail.";
      case BOND_DEGRADED ->
          "Clients are not affected, but "
              + name
              + " is cut off if the rest of the bond fails too.";
      case QUOTA -> "At the quota, etcd rejects all writes except deletes. " + leases();
      case ALARM -> "etcd rejects writes until the alarm is disarmed. " + leases();
      case NOT_COMPACTED ->
          "Clients are not affected yet, but at the quota etcd will reject their writes.";
      case FRAGMENTATION ->
          "Clients are not affected, but the unused space counts toward the quota.";
      case LEADER_FLAPPING -> election() + " That happens again with each election.";
      case NOT_DURABLE ->
          "Clients are not affected now, but confirmed writes can be lost when a machine fails.";
      case FILE_SYSTEM, LAYER_NOT_VISIBLE -> "Clients are not affected now.";
      case VIEW_MISSING -> "Clients are not affected, but a cause on that node may not be found.";
      case DATA_DIVERGED -> "Clients get different data depending on the member that they reach.";
      case CERTIFICATE_EXPIRY ->
          "Open connections keep working, but after the expiry no new one can be made, so a restart"
              + " causes an outage.";
      case SETTINGS_DIFFER ->
          "Clients may not be affected yet. The smallest quota stops all writes when it is reached,"
              + " and a shorter election timeout causes needless elections.";
      case REVISION_WENT_BACK ->
          impact.kubernetes()
              ? "API servers that were not restarted return outdated lists, and their watches miss"
                  + " new writes."
              : "Clients that cache data or watch from a revision keep outdated data and miss new"
                  + " writes.";
      case OTHER_CLUSTER ->
          "Clients of " + name + " and clients of the other nodes do not see each other's writes.";
      case VERSION_DEFECT -> "Clients are not affected until the bug is triggered.";
      case CLOCK ->
          "Clients are not affected unless the clock is so far off that certificates or tokens are"
              + " rejected.";
      // The other causes have an observed effect, or appear only in explain.
      default -> "";
    };
  }

  private String latency(String where, String took) {
    return (impact.delayNanos() == 0
            ? "Requests%s are delayed whenever this happens.".formatted(where)
            : "Recent writes%s took %s.".formatted(where, took))
        + (finding.severity() == Severity.INFO ? "" : readiness() + " " + deadline());
  }

  private String readiness() {
    return impact.kubernetes() && impact.delayNanos() >= UNREADY_NANOS
        ? " That can fail the API server's /readyz."
        : "";
  }

  private String via() {
    if (name.equals(Finding.CLUSTER)) {
      return "a member";
    }
    return impact.apiServer() == Impact.LocalApiServer.ALIVE ? name + " and its API server" : name;
  }

  private String withoutLeader() {
    return impact.patroni()
        ? "Lease renewals fail too, so Patroni demotes its primary, unless failsafe_mode is on."
        : deadline();
  }

  private String deadline() {
    if (impact.patroni()) {
      return "Patroni demotes its primary when lease renewals fail on all members (after 10s by"
          + " default), not when writes fail.";
    }
    return impact.kubernetes()
        ? "Kubernetes controllers lose their leases if they wait for " + LEASE + "."
        : "A write fails if it waits for " + ValueText.nanos(impact.requestTimeoutNanos()) + ".";
  }

  private String leases() {
    if (impact.patroni() && outOfSpace()) {
      return "Patroni's primary then keeps running and looks healthy, but no replica can be"
          + " promoted, so failover and switchover fail.";
    }
    return impact.kubernetes()
        ? "Kubernetes controllers then lose their leases within " + LEASE + "."
        : "Clients then cannot store data or take locks.";
  }

  private boolean outOfSpace() {
    return finding.cause() == Cause.QUOTA || Measure.NOSPACE_ALARMS.isIn(finding.evidence());
  }

  private String election() {
    return "Writes sent during an election can fail after %s."
        .formatted(ValueText.nanos(impact.requestTimeoutNanos()));
  }

  private String absentApiServer() {
    if ((finding.cause() != Cause.MEMBER_DOWN && finding.cause() != Cause.NOT_SERVING)
        || impact.effect() == Impact.Effect.MEMBER_BACK) {
      return "";
    }
    return switch (impact.apiServer()) {
      case NONE -> "";
      case ONLY_ONE -> "The only API server is on its node, so Kubernetes cannot serve requests. ";
      case ALIVE, EXPIRED ->
          "The API server on its node cannot serve requests, and controllers there lose their"
              + " leases after "
              + LEASE
              + ". ";
    };
  }
}
