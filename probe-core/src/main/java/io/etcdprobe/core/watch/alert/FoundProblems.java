package io.etcdprobe.core.watch.alert;

import io.etcdprobe.core.common.limit.Ranked;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.timeline.Harm;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.alert.Problem.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Turns findings into problems. One fault has many findings, which come and go, so they are
 * followed as {@link Streak}s. The times are our own choice. Not thread-safe.
 */
final class FoundProblems {

  /** One stall has a finding for about 25s after its end, and must not count as lasting. */
  private static final Duration LASTING = Duration.ofSeconds(40);

  /** A member is slow for this long after its start, and effects outlast their cause by as much. */
  private static final Duration SETTLING = Duration.ofSeconds(30);

  /** A problem of this age no longer accounts for what begins later. */
  private static final Duration CHRONIC = Duration.ofMinutes(10);

  /** Elections are counted for this long, and a slightly slow disk is tolerated for as long. */
  private static final Duration QUARTER_HOUR = Duration.ofMinutes(15);

  /** What runs out sooner cannot wait for somebody to read a ticket. */
  private static final Duration SOON = Duration.ofMinutes(15);

  /** The causes that are fixed for all members at once. */
  private static final Set<Cause> OF_CLUSTER =
      Set.of(
          Cause.ALARM,
          Cause.CERTIFICATE_EXPIRY,
          Cause.DATA_DIVERGED,
          Cause.NOT_COMPACTED,
          Cause.PEER_LINK_DOWN,
          Cause.QUOTA,
          Cause.REVISION_WENT_BACK,
          Cause.SETTINGS_DIFFER);

  private final Map<Problem.Id, Streak> streaks = new LinkedHashMap<>();

  /** When each member was last down, or without a quorum. */
  private final Map<String, Instant> excused = new HashMap<>();

  private Instant unavailableAt = Instant.MIN;

  /** When a member last had a problem that can cause elections. */
  private Instant troubled = Instant.MIN;

  /** Adds a moment, with the problems of {@link LostWrites}, which need no second notification. */
  List<Problem> update(Moment moment, List<Problem> lost) {
    streaks.values().removeIf(each -> each.forgotten(moment));
    Optional<Problem> outage =
        lost.stream().filter(each -> each.id().kind() == Kind.UNAVAILABLE).findFirst();
    excuse(moment, outage.isPresent());
    Map<Problem.Id, List<Finding>> present = new LinkedHashMap<>();
    for (Finding finding : moment.report().findings()) {
      id(finding, moment)
          .ifPresent(id -> present.computeIfAbsent(id, _ -> new ArrayList<>()).add(finding));
    }
    present.forEach((id, findings) -> follow(id, findings, moment));
    streaks.entrySet().stream()
        .filter(each ->
            each.getKey().kind() == Kind.DEGRADED && isEffect(each.getKey(), each.getValue()))
        .forEach(each -> each.getValue().forgetEarlier());
    Map<Problem.Id, Problem> open = new LinkedHashMap<>();
    streaks.entrySet().stream()
        .sorted(Map.Entry.comparingByValue(mostTellingFirst()))
        .flatMap(each -> problem(each.getKey(), each.getValue(), moment).stream())
        .filter(problem -> outage.filter(each -> isPartOf(problem, each)).isEmpty())
        .forEach(problem -> open.putIfAbsent(problem.id(), problem));
    return List.copyOf(open.values());
  }

  /** To a node that is cut off, all healthy members look as if they went down at that moment. */
  private static boolean isPartOf(Problem problem, Problem outage) {
    return problem.id().kind() == Kind.MEMBER_DOWN
        && problem.length().compareTo(outage.length().plus(SETTLING)) < 0;
  }

  private static Comparator<Streak> mostTellingFirst() {
    return Comparator.comparing((Streak each) -> each.finding().reason() != null)
        .thenComparing(each -> !Moment.mayBeEffect(each.finding()))
        .thenComparing(Ranked.by(each -> each.finding().severity()))
        .reversed();
  }

  private void excuse(Moment moment, boolean unavailable) {
    unavailableAt = unavailable ? moment.now() : unavailableAt;
    excused.values().removeIf(time -> moment.passed(SETTLING, time));
    for (MemberReport member : moment.report().members()) {
      if (moment.portBlocked(member.name())) {
        excused.remove(member.name());
      } else if (unavailable || moment.away(member.name())) {
        excused.put(member.name(), moment.now());
      }
    }
    // What a member showed while it went away is a part of that.
    streaks
        .entrySet()
        .removeIf(each ->
            each.getKey().kind() == Kind.DEGRADED
                && excused.containsKey(each.getKey().member())
                && !moment.passed(SETTLING, each.getValue().since()));
  }

  private void follow(Problem.Id id, List<Finding> findings, Moment moment) {
    WatchReport report = moment.report().judgedAgain(findings, List.of());
    Streak streak = streaks.computeIfAbsent(id, _ -> new Streak(moment.now(), report, id.kind()));
    streak.add(moment.now(), report);
    if (streak.since().equals(moment.now())) {
      streak.setApart(followsChronic(id, streak));
    }
    if (disturbsOthers(id, streak) && !streak.lasted(CHRONIC)) {
      troubled = moment.now();
    }
  }

  private static boolean disturbsOthers(Problem.Id id, Streak streak) {
    return (id.kind() == Kind.DEGRADED || id.kind() == Kind.MEMBER_DOWN)
        && streak.finding().cause() != Cause.NOT_REACHABLE
        && !id.member().equals(Finding.CLUSTER);
  }

  /** Returns the streak that a finding belongs to, or empty if it needs no alert. */
  private Optional<Problem.Id> id(Finding finding, Moment moment) {
    Cause cause = finding.cause();
    String member = isShared(finding, moment) ? Finding.CLUSTER : finding.member();
    // These are only notes while the cluster can spare the member, but they must not last.
    if (cause == Cause.NOT_SERVING
        || (cause == Cause.NOT_REACHABLE && member.equals(moment.local()))) {
      return Optional.of(new Problem.Id(Kind.MEMBER_DOWN, finding.member(), null));
    }
    if (finding.severity() == Severity.INFO) {
      return cause == Cause.DISK_SLOW
          ? Optional.of(new Problem.Id(Kind.MAINTENANCE, finding.member(), cause))
          : Optional.empty();
    }
    if (moment.warnings().anyMatch(later -> isLaterStage(later.cause(), cause))) {
      return Optional.empty();
    }
    Kind kind = kind(finding);
    if (kind != Kind.DEGRADED || moment.portBlocked(finding.member())) {
      return Optional.of(new Problem.Id(kind, member, cause));
    }
    if (moment.away(finding.member())) {
      return Optional.of(new Problem.Id(Kind.MEMBER_DOWN, finding.member(), null));
    }
    return excused.containsKey(finding.member())
        ? Optional.empty()
        : Optional.of(new Problem.Id(kind, member, cause));
  }

  /** Missing compaction, the quota and the alarm are stages of one problem. */
  private static boolean isLaterStage(Cause later, Cause earlier) {
    List<Cause> stages = List.of(Cause.NOT_COMPACTED, Cause.QUOTA, Cause.ALARM);
    return stages.contains(earlier) && stages.indexOf(later) > stages.indexOf(earlier);
  }

  private static boolean isShared(Finding finding, Moment moment) {
    long same = moment.warnings().filter(each -> each.cause() == finding.cause()).count();
    return OF_CLUSTER.contains(finding.cause())
        || (same > 1 && same >= moment.report().members().size());
  }

  private static Kind kind(Finding finding) {
    boolean critical = finding.severity() == Severity.CRITICAL;
    return switch (finding.cause()) {
      case ALARM -> Kind.WRITES_REFUSED;
      case DISK_FULL, POOL_FULL, QUOTA ->
          critical || fullSoon(finding) ? Kind.IN_DANGER : Kind.MAINTENANCE;
      case CERTIFICATE_EXPIRY,
          DATA_DIVERGED,
          MEMORY_LIMIT,
          OPEN_FILES,
          OTHER_CLUSTER,
          REVISION_WENT_BACK ->
          critical ? Kind.IN_DANGER : Kind.MAINTENANCE;
      case APPLY_BACKLOG -> critical ? Kind.IN_DANGER : Kind.DEGRADED;
      case CLOCK,
          FILE_SYSTEM,
          NOT_COMPACTED,
          NOT_DURABLE,
          PEER_LINK_DOWN,
          SETTINGS_DIFFER,
          STORAGE_DEGRADED ->
          Kind.MAINTENANCE;
      default -> finding.onlySteal() && !critical ? Kind.MAINTENANCE : Kind.DEGRADED;
    };
  }

  /** A short trend can be a single download, which must wake nobody. */
  private static boolean fullSoon(Finding finding) {
    double trend = Measure.TREND_SECONDS.of(finding.evidence());
    return (trend == 0 || trend >= Thresholds.TREND_NANOS / 1e9)
        && Stream.of(Measure.SECONDS_UNTIL_FULL, Measure.SECONDS_UNTIL_QUOTA)
            .anyMatch(left ->
                left.isIn(finding.evidence()) && left.of(finding.evidence()) < SOON.toSeconds());
  }

  private Optional<Problem> problem(Problem.Id id, Streak streak, Moment moment) {
    if (id.kind() == Kind.DEGRADED) {
      return isEffect(id, streak) ? Optional.empty() : slowness(id, streak, moment);
    }
    boolean due =
        id.kind() == Kind.MEMBER_DOWN
            ? streak.goesOn(moment)
            : streak.seen().equals(moment.now())
                && (streak.finding().severity() != Severity.INFO || streak.lasted(QUARTER_HOUR));
    return due ? Optional.of(streak.problem(id)) : Optional.empty();
  }

  private Optional<Problem> slowness(Problem.Id id, Streak streak, Moment moment) {
    boolean paged =
        id.member().equals(Finding.CLUSTER) && unavailableAt.plus(SETTLING).isAfter(streak.seen());
    if (streak.goesOn(moment) && streak.lasted(LASTING) && !paged) {
      Problem.Id named =
          new Problem.Id(Kind.DEGRADED, id.member(), streak.apart() ? id.cause() : null);
      return Optional.of(streak.problem(named));
    }
    boolean justEnded =
        moment.passed(Streak.GAP, streak.seen())
            && !moment.passed(Streak.GAP.multipliedBy(2), streak.seen());
    return justEnded && (streak.lasted(LASTING) || isSerious(streak))
        ? Optional.of(streak.problem(new Problem.Id(Kind.AT_RISK, id.member(), null)))
        : Optional.empty();
  }

  /** Returns whether it was critical, or had a stall of half the election timeout. */
  private static boolean isSerious(Streak streak) {
    Finding worst = streak.finding();
    return worst.severity() == Severity.CRITICAL
        || streak.worst().members().stream()
            .flatMap(each -> Stream.ofNullable(each.timing()))
            .anyMatch(each -> 2 * worst.stallNanos() >= each.timing().election().toNanos());
  }

  /** Returns whether the member already had an old ticket, which would hide this problem. */
  private boolean followsChronic(Problem.Id id, Streak streak) {
    return streaks.entrySet().stream()
        .filter(each -> each.getKey().kind() == Kind.DEGRADED)
        .filter(each -> each.getKey().member().equals(id.member()))
        .map(Map.Entry::getValue)
        .anyMatch(old ->
            old.recurs()
                || (old.lasted(CHRONIC) && old.seen().plus(Streak.GAP).isAfter(streak.since())));
  }

  /** Returns whether a recent problem of another member accounts for a streak. */
  private boolean isEffect(Problem.Id id, Streak streak) {
    if (id.cause() == Cause.LEADER_FLAPPING) {
      return troubled.plus(QUARTER_HOUR).plus(SETTLING).isAfter(streak.seen());
    }
    boolean ofCluster = streak.finding().member().equals(Finding.CLUSTER);
    // A member that is down has no ticket for five minutes, so it must not hide a short outage.
    boolean lostQuorum = streak.finding().harm().equals(Optional.of(Harm.Kind.NO_QUORUM));
    return Moment.mayBeEffect(streak.finding())
        && !lostQuorum
        && (ofCluster || !streak.lasted(CHRONIC))
        && streaks.entrySet().stream()
            .filter(each -> disturbsOthers(each.getKey(), each.getValue()))
            .filter(each -> !each.getKey().member().equals(id.member()))
            .map(Map.Entry::getValue)
            .filter(other -> ofCluster || !Moment.mayBeEffect(other.finding()))
            .anyMatch(other ->
                other.seen().plus(SETTLING).isAfter(streak.seen())
                    && other.since().isBefore(streak.latestStart().plus(LASTING))
                    && other.latestStart().plus(CHRONIC).isAfter(streak.latestStart()));
  }
}
