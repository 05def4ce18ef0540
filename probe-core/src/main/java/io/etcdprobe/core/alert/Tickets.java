package io.etcdprobe.core.alert;

import static io.etcdprobe.core.alert.AlertFacts.MINUTE;
import static io.etcdprobe.core.alert.AlertFacts.QUARTER_HOUR;
import static io.etcdprobe.core.alert.AlertFacts.RECOVERY;
import static io.etcdprobe.core.alert.AlertFacts.findings;
import static io.etcdprobe.core.alert.AlertFacts.isDelay;
import static io.etcdprobe.core.alert.AlertFacts.max;
import static io.etcdprobe.core.alert.AlertFacts.mayBeEffect;
import static io.etcdprobe.core.alert.AlertFacts.min;

import io.etcdprobe.core.alert.Problem.Kind;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.incident.Assessment;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.timeline.Restart;
import io.etcdprobe.core.watch.history.RecordedFinding;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Says which incidents have lasted long enough for a ticket. Not thread-safe. */
final class Tickets {

  /** One stall has a finding for about 25s after its end, and must not count as lasting. */
  private static final Duration LASTING = Duration.ofSeconds(40);

  /** This many incidents with short gaps keep a ticket open between them. */
  private static final int RECURRING = 3;

  private static final Duration RECURS_WITHIN = Duration.ofMinutes(6);

  /** An upgrade and a reboot can restart a member three times, so a crash loop needs more. */
  private static final int CRASH_LOOP = 5;

  private final DangerDelays dangers = new DangerDelays();

  private final AlertFacts seen;

  Tickets(AlertFacts seen) {
    this.seen = seen;
  }

  /** Returns the tickets that are due, in the order of their incidents. */
  List<Problem> due() {
    List<Problem> all = new ArrayList<>();
    for (Incident incident : seen.assessment().all().stream().sorted(Incident.ORDER).toList()) {
      if (incident.ongoing()) {
        states(incident).forEach(each -> all.add(each.in(incident)));
      }
      slowness(incident).ifPresent(each -> all.add(each.in(incident)));
    }
    all.addAll(lastingNotes());
    seen.members().forEach(member -> crashLoop(member).ifPresent(all::add));
    return all;
  }

  /** Returns the problems that are states. Their alert rules wait, or {@link DangerDelays} does. */
  private List<Problem> states(Incident incident) {
    List<Problem> problems = new ArrayList<>();
    List<Finding> findings = Assessment.shown(incident).toList();
    for (Finding finding : findings) {
      Kind kind = dangers.due(finding, seen.now());
      String member = finding.member();
      boolean shared = kind != Kind.DEGRADED && seen.isShared(finding);
      Duration length =
          shared || member.equals(incident.member())
              ? seen.length(incident)
              : seen.age(finding.since());
      if (kind == Kind.DEGRADED && seen.away(member) && !seen.portBlocked(member)) {
        List<Finding> own = findings.stream().filter(each -> each.member().equals(member)).toList();
        problems.add(seen.problem(Kind.MEMBER_DOWN, member, null, length, own));
      } else if (kind != Kind.DEGRADED
          && seen.warnings()
              .noneMatch(later -> AlertKinds.isLaterStage(later.cause(), finding.cause()))) {
        List<Finding> same =
            shared
                ? seen.warnings().filter(each -> each.cause() == finding.cause()).toList()
                : List.of(finding);
        problems.add(
            seen.problem(kind, shared ? Finding.CLUSTER : member, finding.cause(), length, same));
      }
    }
    return problems;
  }

  /** Returns the notes that need a ticket if they last, such as a member that never gets ready. */
  private List<Problem> lastingNotes() {
    List<Problem> problems = new ArrayList<>();
    for (Finding note : seen.report().findings()) {
      Duration length = seen.age(note.since());
      Cause cause = note.cause();
      if (note.severity() != Severity.INFO) {
        continue;
      }
      if (cause == Cause.NOT_SERVING
          || (cause == Cause.NOT_REACHABLE && note.member().equals(seen.local()))) {
        problems.add(seen.problem(Kind.MEMBER_DOWN, note.member(), null, length, List.of(note)));
      } else if (cause == Cause.DISK_SLOW && length.compareTo(QUARTER_HOUR) >= 0) {
        problems.add(seen.problem(Kind.MAINTENANCE, note.member(), cause, length, List.of(note)));
      }
    }
    return problems;
  }

  /** Keeps a member's ticket open between the rounds of a crash loop. */
  private Optional<Problem> crashLoop(String member) {
    List<Restart> rounds =
        seen.assessment().timeline().loops().stream()
            .filter(each -> each.member().equals(member))
            .sorted(Comparator.comparing(Restart::from))
            .toList();
    if (rounds.size() < CRASH_LOOP
        || seen.age(rounds.getLast().to()).compareTo(QUARTER_HOUR) >= 0) {
      return Optional.empty();
    }
    Instant first = rounds.getFirst().from();
    Finding restarts =
        new Finding(
            member,
            Cause.MEMBER_DOWN,
            Severity.WARNING,
            first,
            "it restarts again and again",
            List.of(),
            List.of());
    return Optional.of(
        new Problem(
            new Problem.Id(Kind.MEMBER_DOWN, member, null),
            seen.age(first),
            rounds.size(),
            seen.with(List.of(restarts)),
            null));
  }

  /** Returns the ticket for a member that keeps being slow, or whose long stall has just ended. */
  private Optional<Problem> slowness(Incident incident) {
    Duration quiet = incident.ongoing() ? Duration.ZERO : seen.age(incident.time().to());
    if (quiet.compareTo(RECURS_WITHIN) >= 0 || !isSlowness(incident)) {
      return Optional.empty();
    }
    List<Finding> findings = findings(incident);
    String member = seen.memberOf(incident);
    List<Incident> series = series(incident);
    boolean recurs = series.size() >= RECURRING;
    boolean lasted = !reported(incident).plus(LASTING).isAfter(seen.end(incident));
    if (recurs || (incident.ongoing() && lasted)) {
      Incident first = recurs ? series.getLast() : incident;
      Cause apart = followsChronic(first) ? findings.getFirst().cause() : null;
      return Optional.of(
          new Problem(
              new Problem.Id(Kind.DEGRADED, member, apart),
              Duration.between(first.time().from(), seen.now().minus(quiet)),
              recurs ? series.size() : 1,
              seen.with(findings),
              null));
    }
    // Within a minute, the incident would continue if its cause came back.
    boolean justEnded = quiet.compareTo(MINUTE) >= 0 && quiet.compareTo(MINUTE.multipliedBy(2)) < 0;
    if (!justEnded || incident.risk() || !(lasted || isSerious(incident))) {
      return Optional.empty();
    }
    Instant worst =
        incident
            .longestStall()
            .or(incident::main)
            .map(RecordedFinding::longestStallAt)
            .orElse(incident.time().from());
    return Optional.of(
        new Problem(
            new Problem.Id(Kind.DISRUPTED, member, null),
            seen.length(incident),
            1,
            seen.with(List.of(withLongestStall(findings.getFirst(), incident))).at(worst),
            null));
  }

  /** Adds the stall that {@code check} shows, because a slow disk's finding has only an average. */
  private static Finding withLongestStall(Finding lead, Incident incident) {
    long longest = incident.longestStall().map(each -> each.finding().stallNanos()).orElse(0L);
    return longest > lead.stallNanos()
        ? lead.withMore(". The longest stall took " + LatencyText.of(longest), List.of())
        : lead;
  }

  /**
   * Returns whether an incident's member was slow by itself, and not restarting or delayed by
   * another member.
   */
  private boolean isSlowness(Incident incident) {
    List<Finding> findings = findings(incident);
    if (incident.findings().isEmpty()
        || findings.isEmpty()
        || AlertKinds.of(findings.getFirst()) != Kind.DEGRADED) {
      return false;
    }
    String member = seen.memberOf(incident);
    Instant excused = seen.excusedUntil(member);
    return (!excused.plus(RECOVERY).isAfter(seen.end(incident))
            || excused.isAfter(seen.end(incident).plus(MINUTE)))
        && !incident.crashOrRestart()
        && !isEffect(incident)
        && !seen.mayBeOwnLink(incident);
  }

  /** Returns since when an incident has had a warning that no other alert has covered. */
  private Instant reported(Incident incident) {
    Instant first =
        incident.findings().stream()
            .map(RecordedFinding::finding)
            .filter(each -> each.severity() != Severity.INFO)
            // The clock may have been set back since a finding began.
            .map(each -> each.since().isAfter(seen.now()) ? Instant.MIN : each.since())
            .map(since -> max(since, incident.time().from()))
            .min(Instant::compareTo)
            .orElse(incident.time().from());
    String member = seen.memberOf(incident);
    return max(first, min(seen.excusedUntil(member), seen.end(incident)));
  }

  /** Returns an incident and the same ones shortly before it, the latest first. */
  private List<Incident> series(Incident incident) {
    List<Incident> series = new ArrayList<>(List.of(incident));
    for (Incident each : seen.assessment().all().reversed()) {
      Incident next = series.getLast();
      if (next.follows(each)
          && each.hasCauseOf(incident)
          && each.time().to().plus(RECURS_WITHIN).isAfter(next.time().from())
          && isSlowness(each)) {
        series.add(each);
      }
    }
    return series;
  }

  /** Returns whether the member already had an old ticket, which would hide this incident. */
  private boolean followsChronic(Incident incident) {
    Instant from = incident.time().from();
    return seen.assessment().all().stream()
        .filter(old -> old.member().equals(incident.member()) && old.cause() != incident.cause())
        .filter(old -> old.ongoing() || old.time().to().plus(MINUTE).isAfter(from))
        .filter(old -> old.time().from().isBefore(from) && isDelay(old))
        .anyMatch(old ->
            old.time().from().plus(Incident.CHRONIC).isBefore(from)
                || series(old).size() >= RECURRING);
  }

  /** Returns whether it was critical, or had a stall of half the election timeout. */
  private boolean isSerious(Incident incident) {
    long stall =
        incident.findings().stream().mapToLong(each -> each.finding().stallNanos()).max().orElse(0);
    return incident.status() == Status.CRITICAL
        || seen.report().members().stream()
            .flatMap(each -> Stream.ofNullable(each.timing()))
            .anyMatch(each -> 2 * stall >= each.timing().election().toNanos());
  }

  /**
   * Returns whether another member's incident may account for this one, whose ticket then waits.
   * For example, m2 lags while the leader m1 has a slow disk. No ticket waits for a chronic one.
   */
  private boolean isEffect(Incident incident) {
    Instant from = incident.time().from();
    Instant to = seen.end(incident);
    Stream<Incident> others =
        seen.assessment().all().stream()
            .filter(each -> !each.member().equals(incident.member()))
            .filter(each -> !each.member().equals(Finding.CLUSTER))
            .filter(each -> isDelay(each) || each.cause() == Cause.MEMBER_DOWN);
    if (findings(incident).getFirst().cause() == Cause.LEADER_FLAPPING) {
      return others.anyMatch(each ->
          min(seen.end(each), each.time().from().plus(Incident.CHRONIC))
              .plus(QUARTER_HOUR)
              .plus(RECOVERY)
              .isAfter(to));
    }
    boolean ofCluster = incident.member().equals(Finding.CLUSTER);
    return (ofCluster
            || (mayBeEffect(incident) && seen.length(incident).compareTo(Incident.CHRONIC) < 0))
        && incident.noQuorum().isEmpty()
        && others
            .filter(each -> ofCluster || !mayBeEffect(each))
            .anyMatch(each ->
                seen.end(each).plus(RECOVERY).isAfter(to)
                    && each.time().from().isBefore(from.plus(LASTING))
                    && each.time().from().plus(Incident.CHRONIC).isAfter(from));
  }
}
