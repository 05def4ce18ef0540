package io.etcdprobe.core.alert;

import io.etcdprobe.core.alert.Problem.Kind;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.incident.Assessment;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.timeline.Harm;
import io.etcdprobe.core.timeline.Timeline;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.RecordedFinding;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What pages and tickets both need to know about the present. Not thread-safe. */
final class AlertFacts {

  /** A member is slow for this long after its start, and effects outlast their cause by as much. */
  static final Duration RECOVERY = Duration.ofSeconds(30);

  /** No node reboots in less time. */
  private static final Duration REBOOT = Duration.ofSeconds(10);

  static final Duration MINUTE = Duration.ofMinutes(1);

  /** Elections and crashes are counted for this long, and a slightly slow disk is tolerated. */
  static final Duration QUARTER_HOUR = Duration.ofMinutes(15);

  private static final Set<Cause> ABSENCES =
      Set.of(
          Cause.MEMBER_DOWN,
          Cause.NOT_SERVING,
          Cause.NOT_STARTED,
          Cause.NOT_REACHABLE,
          Cause.DEFRAGMENTATION);

  /** What a healthy member can show because of another one. */
  private static final Set<Cause> EFFECTS =
      Set.of(
          Cause.FOLLOWER_LAGGING,
          Cause.NETWORK_LOSS,
          Cause.NETWORK_SLOW,
          Cause.OVERLOAD,
          Cause.REQUESTS_FAIL,
          Cause.SLOW_REQUESTS);

  /** What else a healthy member can look like from behind a bad link. */
  private static final Set<Cause> SILENCES =
      EnumSet.of(
          Cause.MEMBER_DOWN,
          Cause.NETWORK_MTU,
          Cause.NETWORK_PARTITION,
          Cause.NOT_REACHABLE,
          Cause.NOT_SERVING,
          Cause.UNRESPONSIVE);

  /** When each member was last away. Its delays count from then. */
  private final Map<String, Instant> awayAt = new HashMap<>();

  /** When an outage last paged. All delays count from then, so that it sends one notification. */
  private Instant pagedAt = Instant.MIN;

  private Assessment assessment = Assessment.of(History.empty(Instant.EPOCH));
  private WatchReport report = WatchReport.unknown(Instant.EPOCH);
  private List<Finding> measured = List.of();
  private String local = "";

  /** Takes the latest conclusion. The parameters are those of {@link AlertDelays#due}. */
  void update(Assessment concluded, WatchReport latest, List<Finding> findings, String own) {
    assessment = concluded;
    report = latest;
    measured = findings;
    local = own;
    awayAt.values().removeIf(time -> time.isAfter(now()) || age(time).compareTo(QUARTER_HOUR) > 0);
    members().filter(this::away).forEach(member -> awayAt.put(member, now()));
    awayAt.keySet().removeIf(this::portBlocked);
  }

  /** Notes whether an outage pages now. */
  void paging(boolean outage) {
    pagedAt = outage ? now() : min(pagedAt, now());
  }

  Assessment assessment() {
    return assessment;
  }

  WatchReport report() {
    return report;
  }

  String local() {
    return local;
  }

  Instant pagedAt() {
    return pagedAt;
  }

  Instant excusedUntil(String member) {
    return max(pagedAt, awayAt.getOrDefault(member, Instant.MIN));
  }

  /**
   * Returns the member for an incident's alert. A lost quorum that has ended belongs to the
   * cluster, because a member that was just down gets no ticket, and the outage would go
   * unreported.
   */
  String memberOf(Incident incident) {
    boolean shared = findings(incident).stream().limit(1).anyMatch(this::isShared);
    return shared || (incident.noQuorum().isPresent() && !incident.ongoing() && !isDelay(incident))
        ? Finding.CLUSTER
        : incident.member();
  }

  static boolean isDelay(Incident incident) {
    return incident.cause() != null && incident.cause().delays();
  }

  /**
   * Returns whether a bad link of this node can account for another member's incident. One
   * sidecar's word is enough for an alert, so this one leaves the incident to the others.
   */
  boolean mayBeOwnLink(Incident incident) {
    Instant to = end(incident);
    return !incident.member().equals(local)
        && !incident.member().equals(Finding.CLUSTER)
        && (mayBeEffect(incident) || SILENCES.contains(incident.cause()))
        && assessment.all().stream()
            .filter(own -> own.member().equals(local))
            .filter(own -> own.cause() != null && own.cause().ofLink())
            // TCP can take 40s to recover after a link is back.
            .anyMatch(own -> own.time().from().isBefore(to) && end(own).plus(MINUTE).isAfter(to));
  }

  static boolean mayBeEffect(Incident incident) {
    return incident.cause() == null || EFFECTS.contains(incident.cause());
  }

  boolean isShared(Finding finding) {
    long same = warnings().filter(each -> each.cause() == finding.cause()).count();
    return finding.cause().ofCluster() || (same > 1 && same >= report.members().size());
  }

  /**
   * Returns whether a member may be restarting or defragmenting. From another node, a reboot can
   * look like a hang or a partition, so only the member's own sidecar tells them apart.
   */
  boolean away(String member) {
    boolean silent =
        !member.equals(local)
            && report.members().stream()
                .anyMatch(each -> each.name().equals(member) && !each.reachable())
            && failures(member)
                .anyMatch(each -> goesOn(each) && each.length().compareTo(REBOOT) >= 0);
    return silent || absences(member).findAny().isPresent();
  }

  /**
   * Returns the absences that this sidecar sees itself, unless a better witness has overruled them.
   * An absence holds a page back, so a peer's word is not enough. For example, a member behind a
   * firewall is down for its peers.
   */
  Stream<Finding> absences(String member) {
    return report.findings().stream()
        .filter(each -> each.member().equals(member) && ABSENCES.contains(each.cause()))
        // Its open connections work, so it is not restarting.
        .filter(each -> !Measure.PEER_UNANSWERED_DIALS.isIn(each.evidence()))
        .filter(each -> measured.stream().anyMatch(each::isSameAs));
  }

  /**
   * Returns whether a member keeps up with the leader, but its client port stays blocked. It is
   * then not restarting.
   */
  boolean portBlocked(String member) {
    return warnings()
        .filter(each -> each.member().equals(member) && each.cause() == Cause.NOT_REACHABLE)
        .anyMatch(each -> Measure.REACHED_BY_PEERS.of(each.evidence()) > 0);
  }

  Stream<String> members() {
    return report.members().stream().map(MemberReport::name);
  }

  Stream<Harm> failures(String member) {
    return assessment.timeline().harms().stream()
        .filter(each -> isFailure(each) && each.members().contains(member));
  }

  static boolean isFailure(Harm harm) {
    return harm.is(Harm.Kind.FAILED_REQUESTS, Harm.Kind.MEMBER_OUT);
  }

  /** Polls have gaps, so harm that was seen a moment ago goes on. */
  boolean goesOn(Harm harm) {
    return harm.to().plus(Timeline.GAP).isAfter(now());
  }

  static List<Finding> findings(Incident incident) {
    return incident.ongoing()
        ? Assessment.shown(incident).toList()
        : incident.findings().stream()
            .map(RecordedFinding::finding)
            .filter(each -> each.severity() != Severity.INFO)
            .limit(1)
            .toList();
  }

  Stream<Finding> warnings() {
    return report.findings().stream().filter(each -> each.severity() != Severity.INFO);
  }

  Problem problem(
      Kind kind, String member, @Nullable Cause cause, Duration length, List<Finding> findings) {
    return new Problem(new Problem.Id(kind, member, cause), length, 1, with(findings), null);
  }

  WatchReport with(List<Finding> findings) {
    return report.judgedAgain(findings, List.of());
  }

  Instant end(Incident incident) {
    return incident.ongoing() ? now() : incident.time().to();
  }

  Duration length(Incident incident) {
    return Duration.between(incident.time().from(), end(incident));
  }

  Duration age(Instant time) {
    return Duration.between(time, now());
  }

  Instant now() {
    return report.time();
  }

  static Instant max(Instant one, Instant other) {
    return one.isAfter(other) ? one : other;
  }

  static Instant min(Instant one, Instant other) {
    return one.isBefore(other) ? one : other;
  }
}
