package io.etcdprobe.core.watch.judge;

import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.timing.ClientDeadlines;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.RequestWait;
import io.etcdprobe.core.watch.member.ApiServer;
import io.etcdprobe.core.watch.member.ReadResult;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Determines how a problem affects etcd's clients. The diagnosis rules only find a problem and rate
 * its risk. This class describes the effect on clients, and raises the severity if clients are
 * already affected.
 */
final class Impact {

  private static final String LEASE = ValueText.nanos(ClientDeadlines.LEASE_NANOS);

  private final Facts facts;
  private final ClusterWindow cluster;
  private final Cause cause;
  private final String name;

  /**
   * The affected member. Null if the problem affects the whole cluster or the member is not
   * watched.
   */
  private final @Nullable MemberWindow member;

  private Impact(String name, Cause cause, Facts facts) {
    this.facts = facts;
    this.cluster = facts.window();
    this.cause = cause;
    this.name = name;
    this.member =
        cluster.members().stream()
            .filter(each -> each.name().equals(name))
            .findFirst()
            .orElse(null);
  }

  /**
   * Returns the suspected problem, with a higher severity if the observed impact on the member's
   * clients is more severe than the problem itself.
   */
  static Suspicion escalate(Suspicion suspicion, Facts facts) {
    // Don't raise the severity of an INFO problem. Its evidence is too weak to prove that it caused
    // the impact on clients. A defragmentation is an exception, because etcd itself reports it.
    if (suspicion.severity() == Severity.INFO && suspicion.cause() != Cause.DEFRAGMENTATION) {
      return suspicion;
    }
    Severity damage = new Impact(suspicion.member(), suspicion.cause(), facts).damage();
    return damage.compareTo(suspicion.severity()) > 0 ? suspicion.withSeverity(damage) : suspicion;
  }

  /** Returns the finding with a description of its current or expected impact on clients. */
  static Finding describe(Finding finding, Facts facts) {
    return finding.withImpact(
        new Impact(finding.member(), finding.cause(), facts).text(finding.severity()));
  }

  private Severity damage() {
    if (member == null) {
      return Severity.INFO;
    }
    if (cause == Cause.MEMBER_DOWN && hasApiServer()) {
      // The API server on this node cannot fail over to another member.
      return RequestWait.severity(Lookback.failing(member.raft(), cluster.nowNanos()));
    }
    if (!blocksRequests()) {
      return Severity.INFO;
    }
    if (cause != Cause.DEFRAGMENTATION && lostElection()) {
      return Severity.CRITICAL;
    }
    // While the whole cluster stalls, requests wait even at healthy followers. So this wait does
    // not raise the severity of a follower's problem.
    return clusterStalls() && !cluster.leads(member)
        ? Severity.INFO
        : RequestWait.severity(waitNanos());
  }

  private boolean blocksRequests() {
    return cause.affectsAllMembers() || cause == Cause.NETWORK_PARTITION;
  }

  private boolean clusterStalls() {
    return RequestWait.severity(facts.commitStallNanos()) != Severity.INFO;
  }

  private long waitNanos() {
    return member == null ? 0 : facts.of(member).waitNanos();
  }

  private boolean hasApiServer() {
    return member != null && facts.apiServers().on(member).isPresent();
  }

  /** Returns whether the member was the leader when a recent election began. */
  private boolean lostElection() {
    MemberWindow own = member;
    return own != null
        && cluster.electionsNanos().stream()
            .filter(election -> cluster.nowNanos() - election <= Thresholds.EVENT_WINDOW_NANOS)
            .anyMatch(election -> own.ledBetween(election - Thresholds.FRESH_NANOS, election - 1));
  }

  private String text(Severity severity) {
    return switch (cause) {
      case WRITES_STALLED,
          SHARED_STALL,
          DISK_SLOW,
          DISK_STALL,
          CPU_STARVED,
          NETWORK_SLOW,
          NETWORK_LOSS,
          SLOW_REQUESTS,
          NETWORK_MTU,
          NETWORK_PARTITION,
          RAFT_STUCK,
          FOLLOWER_LAGGING,
          OVERLOAD,
          CLIENT_LOAD,
          DEFRAGMENTATION,
          MAINTENANCE ->
          severity == Severity.INFO ? latency() : delay();
      case NO_LEADER -> "No write can commit without a leader. " + deadline();
      case MEMBER_DOWN, NOT_SERVING -> absentApiServer() + redundancy();
      case NOT_STARTED -> redundancy();
      case NOT_REACHABLE ->
          "Clients may be unaffected, but a problem on " + name + " would go unnoticed.";
      case PEER_LINK_DOWN ->
          "Clients are not affected now, but if the leader fails, the others may not be able to"
              + " elect one.";
      case DISK_FULL ->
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
      case QUOTA -> "At the quota, etcd rejects all writes except deletes. " + leases();
      case ALARM -> "etcd rejects writes until the alarm is disarmed. " + leases();
      case NOT_COMPACTED ->
          "Clients are not affected yet, but at the quota etcd will reject their writes.";
      case FRAGMENTATION ->
          "Clients are not affected, but the unused space counts toward the quota.";
      case LEADER_FLAPPING -> election() + " That happens again with each election.";
      case NOT_DURABLE ->
          "Clients are not affected now, but confirmed writes can be lost when a machine fails.";
      case DATA_DIVERGED -> "Clients get different data depending on the member that they reach.";
      case CERTIFICATE_EXPIRY ->
          "Open connections keep working, but after the expiry no new one can be made, so a restart"
              + " causes an outage.";
      case SETTINGS_DIFFER ->
          "Clients may not be affected yet. The smallest quota stops all writes when it is reached,"
              + " and a shorter election timeout causes needless elections.";
      case REVISION_WENT_BACK ->
          facts.servesKubernetes()
              ? "API servers that were not restarted return outdated lists, and their watches miss"
                  + " new writes."
              : "Clients that cache data or watch from a revision keep outdated data and miss new"
                  + " writes.";
      case OTHER_CLUSTER ->
          "Clients of " + name + " now read and write the data of another cluster.";
      case VERSION_DEFECT -> "Clients are not affected until the bug is triggered.";
      case CLOCK ->
          "Clients are not affected unless the clock is so far off that certificates or tokens are"
              + " rejected.";
      // Only the explain command reports these causes.
      case STOPPED,
          DOWN_TOGETHER,
          RECREATED,
          OUT_OF_MEMORY,
          DATA_DAMAGED,
          DATA_LOST,
          JOIN_FAILED,
          DISK_ERROR,
          MEMBER_REMOVED,
          CERTIFICATE,
          CONFIGURATION,
          DATA_VERSION,
          ONE_SIDED_TLS,
          CRASHED,
          NAME_LOOKUP,
          DATABASE_LOCKED,
          CHANGE_REFUSED,
          HIGHER_TERM,
          SNAPSHOT_FAILED ->
          "";
    };
  }

  private String delay() {
    if (clusterStalls()) {
      return "No write has committed for %s. %s"
          .formatted(ValueText.nanos(facts.commitStallNanos()), deadline());
    }
    if (RequestWait.severity(waitNanos()) != Severity.INFO) {
      return "Requests through %s have waited for %s. %s"
          .formatted(via(), ValueText.nanos(waitNanos()), deadline());
    }
    if (blocksRequests() && lostElection()) {
      return name + " lost the leadership. " + election();
    }
    if (member != null && facts.of(member).unresponsive()) {
      return "Requests through %s get no response. %s".formatted(via(), deadline());
    }
    // The median write latency does not show individual stalls.
    return (cause == Cause.DISK_STALL
            ? "Requests through " + via() + " wait during each stall."
            : latency())
        + " "
        + deadline();
  }

  private String latency() {
    long write = writeNanos();
    String where = member == null ? "" : " through " + via();
    if (write == 0) {
      return "Requests%s are delayed whenever this happens.".formatted(where);
    }
    boolean all =
        member != null
            && cluster.leads(member)
            && cluster.voters() > 1
            && cause.affectsAllMembers()
            && cause != Cause.DEFRAGMENTATION;
    return "Recent writes%s took %s%s."
        .formatted(
            where,
            ValueText.nanos(write),
            all ? ", and all other writes depend on this leader too" : "");
  }

  /** Returns the median time of the recent test writes that succeeded; 0 if there are none. */
  private long writeNanos() {
    List<MemberWindow> members = member == null ? cluster.members() : List.of(member);
    return Lookback.median(
        members.stream()
            .flatMap(each ->
                Lookback.within(each.canary().puts(), cluster.nowNanos(), Thresholds.FRESH_NANOS)
                    .stream())
            .filter(ReadResult::ok)
            .toList());
  }

  private String via() {
    boolean alive =
        member != null && facts.apiServers().on(member).filter(ApiServer::alive).isPresent();
    return alive ? name + " and its API server" : name;
  }

  private String deadline() {
    return facts.servesKubernetes()
        ? "Kubernetes controllers lose their leases after waiting for " + LEASE + "."
        : "Writes fail after waiting for " + requestTimeout() + ".";
  }

  private String leases() {
    return facts.servesKubernetes()
        ? "Kubernetes controllers then lose their leases within " + LEASE + "."
        : "Clients then cannot store data or take locks.";
  }

  private String election() {
    return "Writes sent during an election can fail after " + requestTimeout() + ".";
  }

  private String requestTimeout() {
    MemberWindow any =
        member != null || cluster.members().isEmpty() ? member : cluster.members().getFirst();
    return ValueText.nanos(
        ClientDeadlines.requestNanos(
            any == null ? cluster.otherwise().timing() : cluster.timing(any)));
  }

  private String absentApiServer() {
    if (member == null || !hasApiServer()) {
      return "";
    }
    return facts.apiServers().onlyOn(member)
        ? "The only API server is on its node, so Kubernetes cannot serve requests. "
        : "The API server on its node cannot serve requests, and controllers there lose their"
            + " leases after "
            + LEASE
            + ". ";
  }

  private String redundancy() {
    int margin = facts.quorum().margin();
    if (facts.quorum().serving() == 0 && !facts.quorum().known() && cluster.members().size() == 1) {
      return "Clients of this member get errors. The rest of its cluster is unknown.";
    }
    if (facts.quorum().serving() == 0) {
      return "No write can commit, unless only etcd-probe's own connection is at fault.";
    }
    if (!facts.quorum().known()) {
      return "Clients of " + name + " need another member.";
    }
    return margin < 0
        ? "Too few members are available to commit writes. " + deadline()
        : margin == 0
            ? "One more member failure stops all writes."
            : "Clients can use the other members, and the cluster survives another failure.";
  }
}
