package io.etcdprobe.core.finding;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.etcdprobe.core.canstop.ClusterAvailability;
import io.etcdprobe.core.common.json.MaybeUnknown;
import io.etcdprobe.core.watch.member.ApiServer;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A cluster at one moment. In JSON null means that the value is unknown.
 *
 * @param time when, UTC
 * @param status the worst severity of the findings: ok, warning or critical; unknown if no member
 *     answers, or if nothing is found although test requests fail
 * @param cluster the cluster as a whole
 * @param members the watched members, by worst finding, then by name
 * @param unwatched parts of the cluster that are not watched, and why
 * @param findings what is wrong, worst first. The same member and cause in the next report is the
 *     same finding
 * @param peers the member's connections to its peers; null elsewhere than on a member's machine
 * @param availability what matters if a member is to be stopped: see etcd-probe can-stop
 * @param certificates the certificates that could be read
 * @param protection the state of --protect; null if that is off
 */
public record WatchReport(
    Instant time,
    WatchStatus status,
    Cluster cluster,
    List<MemberReport> members,
    List<UnwatchedMember> unwatched,
    List<Finding> findings,
    @Nullable PeersReport peers,
    @Nullable ClusterAvailability availability,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<CertificateExpiry> certificates,
    @Nullable Protection protection) {

  /**
   * The cluster as a whole.
   *
   * @param name as the user calls it; null if only one is watched
   * @param labels that the user gave it
   * @param trouble why it cannot be watched as it should be; null if nothing is wrong
   * @param id lower-case hexadecimal
   * @param term highest raft term that any member knows
   * @param leader the leader's name; null if there is none
   * @param size voting members, including those that were never started
   * @param learners members that do not vote
   * @param quorum how many voting members are needed
   * @param leaderChanges changes of the leader since the watch began
   * @param leaderMoves how many of them were planned moves (etcdctl move-leader)
   * @param longestCommitStallNanos the longest time in the last minute for which requests waited
   *     and no write committed, nanoseconds. It is sampled about once a second, so a stall can be
   *     that much longer. Null if no member has answered a test request
   * @param apiServers the Kubernetes API servers; null unless the cluster is known to serve
   *     Kubernetes
   */
  public record Cluster(
      @Nullable String name,
      Map<String, String> labels,
      @MaybeUnknown String trouble,
      @MaybeUnknown String id,
      @MaybeUnknown long term,
      @MaybeUnknown String leader,
      @MaybeUnknown int size,
      int learners,
      @MaybeUnknown int quorum,
      long leaderChanges,
      @JsonSetter(nulls = Nulls.SET) long leaderMoves,
      @Nullable Long longestCommitStallNanos,
      @Nullable List<ApiServer> apiServers) {

    /** Creates the only watched cluster, without planned moves. */
    public Cluster(
        String id,
        long term,
        String leader,
        int size,
        int learners,
        int quorum,
        long leaderChanges) {
      this(
          null,
          Map.of(),
          "",
          id,
          term,
          leader,
          size,
          learners,
          quorum,
          leaderChanges,
          0,
          null,
          null);
    }
  }

  /** Takes copies of the lists. */
  public WatchReport {
    members = List.copyOf(members);
    unwatched = List.copyOf(unwatched);
    findings = List.copyOf(findings);
    certificates = List.copyOf(certificates);
  }

  /** Creates the report of a cluster without certificates. */
  public WatchReport(
      Instant time,
      WatchStatus status,
      Cluster cluster,
      List<MemberReport> members,
      List<UnwatchedMember> unwatched,
      List<Finding> findings,
      @Nullable PeersReport peers,
      @Nullable ClusterAvailability availability) {
    this(time, status, cluster, members, unwatched, findings, peers, availability, List.of(), null);
  }

  private WatchReport with(
      List<MemberReport> itsMembers,
      List<UnwatchedMember> others,
      List<Finding> its,
      WatchStatus itsStatus,
      @Nullable PeersReport connections) {
    return new WatchReport(
        time,
        itsStatus,
        cluster,
        itsMembers,
        others,
        its,
        connections,
        availability,
        certificates,
        protection);
  }

  /** The same with the connections of the member on this machine. */
  public WatchReport with(PeersReport connections) {
    return with(members, unwatched, findings, status, connections);
  }

  /** The same with findings that have the same severities. */
  public WatchReport withFindings(List<Finding> same) {
    return with(members, unwatched, same, status, peers);
  }

  /** Returns the same report with other facts for stopping a member. */
  public WatchReport withAvailability(ClusterAvailability facts) {
    return new WatchReport(
        time,
        status,
        cluster,
        members,
        unwatched,
        findings,
        peers,
        facts,
        certificates,
        protection);
  }

  /** Returns the same report with the state of {@code --protect}. */
  public WatchReport withProtection(Protection state) {
    return new WatchReport(
        time,
        status,
        cluster,
        members,
        unwatched,
        findings,
        peers,
        availability,
        certificates,
        state);
  }

  /** The report of a cluster of which nothing is known. */
  public static WatchReport unknown(Instant time) {
    return new WatchReport(
        time,
        WatchStatus.UNKNOWN,
        new Cluster("", 0, "", 0, 0, 0, 0),
        List.of(),
        List.of(),
        List.of(),
        null,
        null);
  }

  /** The same as the report of one of many clusters. */
  public WatchReport named(String name, Map<String, String> labels, String trouble) {
    return new WatchReport(
        time,
        status,
        new Cluster(
            name,
            labels,
            trouble,
            cluster.id,
            cluster.term,
            cluster.leader,
            cluster.size,
            cluster.learners,
            cluster.quorum,
            cluster.leaderChanges,
            cluster.leaderMoves,
            cluster.longestCommitStallNanos,
            cluster.apiServers),
        members,
        unwatched,
        findings,
        peers,
        availability,
        certificates,
        protection);
  }

  /**
   * What of this concerns one member: itself and its own findings, and the status that follows from
   * these. If it does not answer and nothing is found, that is {@link WatchStatus#UNKNOWN}.
   *
   * @param name of the member, as in {@link MemberReport#name}
   */
  public WatchReport of(String name) {
    List<MemberReport> itself =
        members.stream().filter(member -> member.name().equals(name)).toList();
    List<Finding> its = findings.stream().filter(finding -> finding.member().equals(name)).toList();
    WatchStatus found = WatchStatus.of(its);
    boolean unseen =
        status == WatchStatus.UNKNOWN || itself.stream().noneMatch(MemberReport::reachable);
    WatchStatus alone = found == WatchStatus.OK && unseen ? WatchStatus.UNKNOWN : found;
    return with(itself, List.of(), its, alone, peers);
  }

  /** Returns why the status is unknown, as a phrase. Call it only for that status. */
  public String whyUnknown() {
    for (MemberReport member : members) {
      for (String source : List.of("put", "linearizable-read")) {
        String error = member.troubles().get(source);
        if (member.reachable() && error != null) {
          return "test %s through %s fail (%s)"
              .formatted(source.equals("put") ? "writes" : "reads", member.name(), error);
        }
      }
    }
    return answering() == 0 ? "no member is responding" : "no test request has succeeded";
  }

  /** How many of the watched members answer. */
  public int answering() {
    return (int) members.stream().filter(MemberReport::reachable).count();
  }

  /** How many members the cluster has as far as is known, watched or not. */
  public int known() {
    return members.size() + (int) unwatched.stream().filter(UnwatchedMember::isMember).count();
  }
}
