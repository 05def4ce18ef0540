package io.etcdprobe.core.finding;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.etcdprobe.core.availability.ClusterAvailability;
import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.json.MaybeUnknown;
import io.etcdprobe.core.common.limit.Ranked;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.timing.MemberTiming;
import io.etcdprobe.core.common.timing.StallRanking;
import io.etcdprobe.core.member.ApiServer;
import io.etcdprobe.core.timeline.Harm;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of a cluster at one point in time. In JSON, null means that a value is unknown.
 *
 * @param time the time of the report, in UTC
 * @param status the worst status of the incidents: ok, warning or critical. It is unknown instead
 *     of ok if there is a doubt
 * @param cluster the state of the cluster as a whole
 * @param members the watched members, sorted by worst finding and then by name
 * @param unwatched the members and endpoints that are not watched, and why
 * @param findings the cause of each incident, then the other problems, and then the notes. Across
 *     reports, a finding is identified by its member and its cause
 * @param doubts the reasons that rule out the status ok
 * @param peers the local member's connections to its peers. Null if etcd-probe does not run on a
 *     member's machine
 * @param availability the facts that decide whether a member can be stopped safely (see etcd-probe
 *     can-stop)
 * @param certificates the certificates that could be read
 * @param protection the state of --protect; null if it is off
 * @param machine the local member's machine; null if it was not measured
 * @param incidents the incidents that have not ended, the leading one first
 */
public record WatchReport(
    Instant time,
    Status status,
    Cluster cluster,
    List<MemberReport> members,
    List<UnwatchedMember> unwatched,
    List<Finding> findings,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<Doubt> doubts,
    @Nullable PeersReport peers,
    @Nullable ClusterAvailability availability,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<CertificateExpiry> certificates,
    @Nullable Protection protection,
    @Nullable MachineReading machine,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<OngoingIncident> incidents) {

  /**
   * The state of the cluster as a whole.
   *
   * @param id the cluster ID in lowercase hexadecimal
   * @param term the highest Raft term of any member
   * @param leader the leader's name; null if there is none
   * @param size the number of voting members, including those that were never started
   * @param learners the number of non-voting members
   * @param quorum the number of voting members needed for a quorum
   * @param leaderChanges the number of leader changes since the watch started
   * @param leaderMoves how many of those changes were planned transfers (etcdctl move-leader)
   * @param longestCommitStallNanos the longest commit stall of the last minute, in nanoseconds. In
   *     a commit stall, requests wait and no write is committed. This is checked about once per
   *     second, so the real stall can be about 1s longer. Null if no member has responded to a test
   *     request
   * @param apiServers the Kubernetes API servers. Null if it is not known that Kubernetes uses this
   *     cluster
   */
  public record Cluster(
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

    /** Creates a state without planned leadership transfers, commit stalls and API servers. */
    public Cluster(
        String id,
        long term,
        String leader,
        int size,
        int learners,
        int quorum,
        long leaderChanges) {
      this(id, term, leader, size, learners, quorum, leaderChanges, 0, null, null);
    }

    /** Returns whether the quorum needs every voting member, as with one or two of them. */
    public boolean toleratesNoFailure() {
      return size > 0 && size == quorum;
    }
  }

  /** Raises the status to that of the worst incident or finding. A doubt rules out OK. */
  public WatchReport {
    status =
        incidents.stream()
            .map(OngoingIncident::status)
            .reduce(status.worse(Finding.worst(findings)), Status::worse)
            .worse(doubts.isEmpty() ? Status.OK : Status.UNKNOWN);
    members = List.copyOf(members);
    unwatched = List.copyOf(unwatched);
    findings = List.copyOf(findings);
    doubts = doubts.stream().sorted(Ranked.by(Doubt::kind)).toList();
    certificates = List.copyOf(certificates);
    incidents = List.copyOf(incidents);
  }

  /** Creates a report that has no certificate expiry dates and no {@code --protect} state. */
  public WatchReport(
      Instant time,
      Status status,
      Cluster cluster,
      List<MemberReport> members,
      List<UnwatchedMember> unwatched,
      List<Finding> findings,
      @Nullable PeersReport peers,
      @Nullable ClusterAvailability availability) {
    this(
        time,
        status,
        cluster,
        members,
        unwatched,
        findings,
        List.of(),
        peers,
        availability,
        List.of(),
        null,
        null,
        List.of());
  }

  private WatchReport with(
      List<MemberReport> itsMembers,
      List<UnwatchedMember> others,
      List<Finding> its,
      List<Doubt> itsDoubts,
      Status itsStatus,
      @Nullable PeersReport connections) {
    return new WatchReport(
        time,
        itsStatus,
        cluster,
        itsMembers,
        others,
        its,
        itsDoubts,
        connections,
        availability,
        certificates,
        protection,
        machine,
        incidents.stream()
            .filter(each -> its.stream().anyMatch(found -> found.member().equals(each.member())))
            .toList());
  }

  /** Returns a copy with the ongoing incidents, and the findings in their order. */
  public WatchReport withIncidents(List<OngoingIncident> ongoing, List<Finding> ordered) {
    return new WatchReport(
        time,
        status,
        cluster,
        members,
        unwatched,
        ordered,
        doubts,
        peers,
        availability,
        certificates,
        protection,
        machine,
        ongoing);
  }

  /** Returns a copy with another time, for findings from that time. */
  public WatchReport at(Instant then) {
    return new WatchReport(
        then,
        status,
        cluster,
        members,
        unwatched,
        findings,
        doubts,
        peers,
        availability,
        certificates,
        protection,
        machine,
        incidents);
  }

  /** Returns the finding that the headline names, if any needs action. */
  public Optional<Finding> lead() {
    return findings.stream().filter(each -> each.severity() != Severity.INFO).findFirst();
  }

  /** Returns a copy in which a member leads if its problem is like the leading one. */
  public WatchReport preferring(String member) {
    Finding own =
        lead()
            .flatMap(lead ->
                findings.stream()
                    .filter(each -> each.member().equals(member) && each.isLike(lead))
                    .findFirst())
            .orElse(null);
    return own == null
        ? this
        : withIncidents(
            incidents.stream()
                .sorted(
                    Comparator.comparing(
                        each -> !each.member().equals(member) || each.cause() != own.cause()))
                .toList(),
            findings.stream().sorted(Comparator.comparing(each -> !each.isSameAs(own))).toList());
  }

  /** Returns the problems, without those of the setup. They make a sidecar poll often. */
  public List<Finding> trouble() {
    return findings.stream()
        .filter(each -> each.severity() != Severity.INFO && !each.cause().permanent())
        .toList();
  }

  /** Returns a copy with the peer connections of the local member. */
  public WatchReport with(PeersReport connections) {
    return with(members, unwatched, findings, doubts, status, connections);
  }

  /** Returns a copy with the given findings. The status never becomes milder. */
  public WatchReport withFindings(List<Finding> same) {
    return with(members, unwatched, same, doubts, status, peers);
  }

  /** Returns a copy with other findings and doubts, their status, and no incidents yet. */
  public WatchReport judgedAgain(List<Finding> other, List<Doubt> open) {
    return withIncidents(List.of(), findings)
        .with(members, unwatched, other, open, Status.OK, peers);
  }

  /** Returns a copy with other reports on the same members. */
  public WatchReport withMembers(List<MemberReport> same) {
    return with(same, unwatched, findings, doubts, status, peers);
  }

  /** Returns how many bytes of a member's database file are in use, or null if that is unknown. */
  public @Nullable Long dbInUseBytes(MemberReport member) {
    return availability == null
        ? null
        : availability.members().stream()
            .filter(each -> each.name().equals(member.name()))
            .flatMap(each -> Stream.ofNullable(each.dbInUseBytes()))
            .findFirst()
            // The two sizes may have been read at different times.
            .map(inUse -> Math.min(inUse, member.dbBytes()))
            .orElse(null);
  }

  /** Returns a copy with additional doubts. */
  public WatchReport withDoubts(List<Doubt> more) {
    return with(
        members,
        unwatched,
        findings,
        Stream.concat(doubts.stream(), more.stream()).toList(),
        status,
        peers);
  }

  /** Returns a copy with different facts about whether a member can be stopped. */
  public WatchReport withAvailability(ClusterAvailability facts) {
    return new WatchReport(
        time,
        status,
        cluster,
        members,
        unwatched,
        findings,
        doubts,
        peers,
        facts,
        certificates,
        protection,
        machine,
        incidents);
  }

  /** Returns a copy with the state of {@code --protect}. */
  public WatchReport withProtection(Protection state) {
    return new WatchReport(
        time,
        status,
        cluster,
        members,
        unwatched,
        findings,
        doubts,
        peers,
        availability,
        certificates,
        state,
        machine,
        incidents);
  }

  /** Creates the report for a cluster about which nothing is known. */
  public static WatchReport unknown(Instant time) {
    return new WatchReport(
        time,
        Status.UNKNOWN,
        new Cluster("", 0, "", 0, 0, 0, 0),
        List.of(),
        List.of(),
        List.of(),
        null,
        null);
  }

  /**
   * Returns a report for only one member. It contains that member's findings and the status that
   * follows from them. The status is {@link Status#UNKNOWN} if the member does not respond and has
   * no findings.
   *
   * @param name the member's name, as in {@link MemberReport#name}
   */
  public WatchReport of(String name) {
    List<MemberReport> itself =
        members.stream().filter(member -> member.name().equals(name)).toList();
    List<Finding> its = findings.stream().filter(finding -> finding.member().equals(name)).toList();
    List<Doubt> open =
        doubts.stream()
            .filter(doubt ->
                doubt.member().equals(name)
                    || (doubt.member().equals(Finding.CLUSTER) && doubt.suspected() == null))
            .toList();
    boolean seen =
        itself.stream().anyMatch(MemberReport::reachable)
            && (status != Status.UNKNOWN || !doubts.isEmpty());
    return with(itself, List.of(), its, open, seen ? Status.OK : Status.UNKNOWN, peers);
  }

  /** Returns whether the status is unknown only until more has been measured. */
  public boolean provisional() {
    return status == Status.UNKNOWN
        && !doubts.isEmpty()
        && doubts.stream().allMatch(doubt -> doubt.kind().temporary());
  }

  /** Returns the suspected problems that have not yet lasted long enough to be findings. */
  public List<Finding> unconfirmed() {
    return doubts.stream().flatMap(doubt -> Stream.ofNullable(doubt.suspected())).toList();
  }

  /** Returns the names of all members, also of those that are not watched. */
  public List<String> memberNames() {
    return Stream.concat(
            members.stream().map(MemberReport::name),
            unwatched.stream().filter(UnwatchedMember::isMember).map(UnwatchedMember::name))
        .distinct()
        .toList();
  }

  /** Returns the timing of the first member that was evaluated, or etcd's defaults. */
  public MemberTiming memberTiming() {
    return members.stream()
        .flatMap(each -> Stream.ofNullable(each.timing()))
        .findFirst()
        .orElse(MemberTiming.ASSUMED);
  }

  /** Returns the members' longest stalls, for choosing a new leader. */
  public StallRanking ranking() {
    Map<String, Long> stalls = new HashMap<>();
    long heartbeatNanos = StallRanking.NONE.heartbeatNanos();
    for (MemberReport member : members) {
      if (member.longestStallNanos() != null && member.timing() != null) {
        stalls.put(member.name(), member.longestStallNanos());
        heartbeatNanos = member.timing().timing().heartbeatNanos();
      }
    }
    return new StallRanking(stalls, heartbeatNanos);
  }

  /** Returns an installation whose steps do not depend on what this report finds to be down. */
  public Installation limit(Installation installation) {
    return installation.during(
        members.stream()
            .filter(member -> !member.reachable())
            .map(MemberReport::name)
            .collect(Collectors.toSet()),
        findings.stream().anyMatch(each -> each.harm().filter(Harm.Kind::outage).isPresent()));
  }

  /** Returns the number of watched members that respond. */
  public int respondingCount() {
    return (int) members.stream().filter(MemberReport::reachable).count();
  }

  /** Returns the number of known members, whether watched or not. */
  public int known() {
    // A pod that never responded has no ID, so the member list seems to have one more.
    return members.size()
        + (int)
            unwatched.stream()
                .filter(UnwatchedMember::isMember)
                .filter(each ->
                    members.stream()
                        .noneMatch(own -> own.id().isEmpty() && own.name().equals(each.name())))
                .count();
  }

  /** Returns this node's network interface if its link has gone down since the boot. */
  public Optional<InterfaceReading> flappedInterface() {
    return Optional.ofNullable(peers).map(PeersReport::device).filter(InterfaceReading::flapped);
  }
}
