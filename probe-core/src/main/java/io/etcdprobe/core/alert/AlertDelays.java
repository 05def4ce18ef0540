package io.etcdprobe.core.alert;

import static io.etcdprobe.core.alert.AlertFacts.MINUTE;
import static io.etcdprobe.core.alert.AlertFacts.RECOVERY;
import static io.etcdprobe.core.alert.AlertFacts.findings;
import static io.etcdprobe.core.alert.AlertFacts.max;
import static io.etcdprobe.core.alert.AlertFacts.mayBeEffect;
import static io.etcdprobe.core.alert.AlertFacts.min;

import io.etcdprobe.core.alert.Problem.Kind;
import io.etcdprobe.core.common.timing.ClientDeadlines;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.incident.Assessment;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.timeline.Harm;
import io.etcdprobe.core.timeline.Timeline;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Says which incidents have lasted long enough for an alert (decision 0095). It takes the member,
 * the cause and the order from the incidents. The times are our own choice. Not thread-safe.
 */
final class AlertDelays {

  /** Kubernetes controllers survive a shorter outage. */
  private static final Duration OUTAGE = Duration.ofNanos(ClientDeadlines.LEASE_NANOS);

  /** By then, Prometheus knows whether the others commit: a scrape interval and its timeout. */
  private static final Duration CUT_OFF = Duration.ofSeconds(30);

  /** The longest pause in failures that a page outlasts, if their cause stays critical. */
  private static final Duration HOLD = Duration.ofMinutes(5);

  /**
   * The first report's time. Earlier failures don't count, because their member may have been
   * restarting.
   */
  private Instant started = Instant.MAX;

  /** When all members were first out since the last commit. */
  private Optional<Harm> allOut = Optional.empty();

  private final AlertFacts seen = new AlertFacts();
  private final Tickets tickets = new Tickets(seen);

  /**
   * Returns the problems that are due, in the order of their incidents.
   *
   * @param latest the latest report, with the incidents of the assessment
   * @param findings the findings of this sidecar alone
   * @param own the name of this node's member; empty if there is none
   * @param sinceCommit the time since a test request proved a quorum, on the monotonic clock, so
   *     that a step of the wall clock cannot page; null if test requests cannot show that
   */
  List<Problem> due(
      Assessment concluded,
      WatchReport latest,
      List<Finding> findings,
      String own,
      @Nullable Duration sinceCommit) {
    seen.update(concluded, latest, findings, own);
    started = min(started, seen.now());
    Duration outage = outage(sinceCommit);
    boolean unavailable = outage.compareTo(OUTAGE) >= 0;
    seen.paging(unavailable);
    List<Problem> all =
        new ArrayList<>(
            unavailable ? unavailable(outage).stream().map(this::inLeading).toList() : failing());
    all.addAll(tickets.due());
    Map<Problem.Id, Problem> first = new LinkedHashMap<>();
    all.stream()
        // To a node that is cut off, all healthy members look as if they went down at that moment.
        .filter(each ->
            !unavailable
                || each.id().kind() != Kind.MEMBER_DOWN
                || each.length().compareTo(outage.plus(RECOVERY)) >= 0)
        .forEach(each -> first.putIfAbsent(each.id(), each));
    return List.copyOf(first.values());
  }

  private Problem inLeading(Problem outage) {
    return seen.assessment().ongoing().stream().findFirst().map(outage::in).orElse(outage);
  }

  /** Returns the length of the present outage, or zero. Only a commit ends one. */
  private Duration outage(@Nullable Duration sinceCommit) {
    Instant last = seen.now().minus(sinceCommit == null ? Timeline.GAP : sinceCommit);
    // Polls have gaps, so the members can seem to be back for a moment without any commit.
    allOut =
        allOut
            .filter(each ->
                sinceCommit != null && each.to().isAfter(last) && !each.to().isAfter(seen.now()))
            .or(this::allOut);
    return Stream.concat(outages(), allOut.stream())
        .filter(each -> each.to().isAfter(last))
        .map(each -> seen.age((sinceCommit == null ? each : each.since(last)).from()))
        .reduce(Duration.ZERO, BinaryOperator.maxBy(Duration::compareTo));
  }

  /** Returns the times without writes. A possible outage counts too. */
  private Stream<Harm> outages() {
    Timeline timeline = seen.assessment().timeline();
    return Stream.concat(
        timeline.harms().stream()
            .filter(each -> each.kind().outage() && !each.is(Harm.Kind.WRITES_REFUSED)),
        timeline.doubts().stream()
            .map(each -> new Harm(Harm.Kind.NO_QUORUM, List.of(), each.from(), each.to())));
  }

  /** Returns the time for which every member has been away or has failed its requests. */
  private Optional<Harm> allOut() {
    List<Optional<Instant>> starts = seen.members().map(this::outSince).toList();
    return starts.stream()
        .filter(
            _ -> seen.report().lead().isPresent() && starts.stream().allMatch(Optional::isPresent))
        .flatMap(Optional::stream)
        .max(Instant::compareTo)
        .map(from -> new Harm(Harm.Kind.NO_QUORUM, List.of(), from, seen.now()));
  }

  private Optional<Instant> outSince(String member) {
    return Stream.concat(
            seen.failures(member).filter(seen::goesOn).map(Harm::from),
            seen.absences(member).map(Finding::since))
        .min(Instant::compareTo);
  }

  /**
   * Returns the outage. A node that is cut off sees the same, so it also reports its own member.
   * The alert rules drop the one that the other sidecars contradict.
   */
  private List<Problem> unavailable(Duration withoutWrites) {
    // The last commit can be a poll older than the first sign of the incident.
    Duration length =
        seen.assessment().ongoing().stream()
            .map(seen::length)
            .max(Duration::compareTo)
            .filter(longest -> longest.compareTo(withoutWrites) < 0)
            .orElse(withoutWrites);
    List<Finding> findings =
        seen.report().findings().stream()
            .filter(each -> each.severity() != Severity.INFO)
            .filter(each -> !each.cause().permanent() || each.severity() == Severity.CRITICAL)
            .toList();
    Problem outage =
        new Problem(
            new Problem.Id(Kind.UNAVAILABLE, Finding.CLUSTER, null),
            length,
            1,
            seen.with(findings),
            new Problem.Loss(List.of(), length));
    Harm present =
        new Harm(Harm.Kind.NO_QUORUM, List.of(), seen.now().minus(withoutWrites), seen.now());
    Duration lost = inMinuteBefore(seen.now(), Stream.concat(outages(), Stream.of(present)));
    if (seen.local().isEmpty() || seen.away(seen.local()) || lost.compareTo(CUT_OFF) < 0) {
      return List.of(outage);
    }
    return List.of(
        outage,
        new Problem(
            new Problem.Id(Kind.CUT_OFF, seen.local(), null),
            seen.assessment().ongoing().stream()
                .filter(each -> each.member().equals(seen.local()))
                .findFirst()
                .map(seen::length)
                .orElse(length),
            1,
            seen.with(
                findings.stream().filter(each -> each.member().equals(seen.local())).toList()),
            new Problem.Loss(List.of(seen.local()), lost)));
  }

  /**
   * Returns the pages for requests that keep failing. If they fail through all members, only the
   * leading incident pages, and those that add a fault of their own later.
   */
  private List<Problem> failing() {
    List<Problem> pages = new ArrayList<>();
    boolean shared =
        seen.members()
            .filter(each -> !seen.away(each))
            .allMatch(each ->
                unexcused(each)
                    .anyMatch(harm ->
                        seen.age(harm.to()).compareTo(HOLD) < 0
                            && harm.length().compareTo(Timeline.GAP) >= 0));
    for (Incident incident : seen.assessment().ongoing()) {
      if (!seen.mayBeOwnLink(incident) && (pages.isEmpty() || !shared || isSecondFault(incident))) {
        failing(incident).ifPresent(each -> pages.add(each.in(incident)));
      }
    }
    return pages;
  }

  /** For example, m2's disk hangs while the leader m1 is slow. Fixing m1 no longer helps m2. */
  private boolean isSecondFault(Incident incident) {
    return hasOwnFault(incident)
        && seen.assessment().ongoing().stream()
            .anyMatch(other ->
                Duration.between(other.time().from(), incident.time().from())
                        .abs()
                        .compareTo(Incident.FAILING)
                    >= 0);
  }

  private boolean hasOwnFault(Incident incident) {
    return isCritical(incident)
        && !mayBeEffect(incident)
        && seen.length(incident).compareTo(Incident.FAILING) >= 0;
  }

  private boolean isCritical(Incident incident) {
    return !seen.away(incident.member())
        && incident.open().stream()
            .anyMatch(each -> each.severity() == Severity.CRITICAL && each.cause().delays());
  }

  /**
   * Returns an incident's page. Requests that take about as long as their timeout fail on and off,
   * so the page is held while the cause stays critical.
   */
  private Optional<Problem> failing(Incident incident) {
    SortedSet<String> through = new TreeSet<>();
    boolean held = false;
    List<Harm> failures =
        Stream.concat(
                incident.harms().stream().filter(AlertFacts::isFailure),
                seen.failures(incident.member())
                    .filter(each -> seen.goesOn(each) && hasOwnFault(incident)))
            .filter(each -> seen.age(each.to()).compareTo(HOLD) < 0)
            .toList();
    for (Harm harm : failures) {
      for (String member : harm.members()) {
        Instant since = endOfOwnIncident(member, incident);
        Stream<Harm> counted =
            unexcused(member)
                .filter(each -> each.to().isAfter(since))
                .map(each -> each.since(since));
        if (inMinuteBefore(harm.to(), counted).compareTo(Incident.FAILING) >= 0) {
          held |= isCritical(incident);
          if (seen.goesOn(harm)) {
            through.add(member);
          }
        }
      }
    }
    if (through.isEmpty() && !held) {
      return Optional.empty();
    }
    Duration lost = inMinuteBefore(seen.now(), through.stream().flatMap(this::unexcused));
    return Optional.of(
        new Problem(
            new Problem.Id(Kind.REQUESTS_FAILING, seen.memberOf(incident), null),
            seen.length(incident),
            1,
            seen.with(findings(incident)),
            through.isEmpty() ? null : new Problem.Loss(List.copyOf(through), lost)));
  }

  /**
   * Returns from when a member's failures count for an incident. For example, m3 was cut off until
   * 20s ago, and one request through it fails when the leader m2 exits. That is no page for m2.
   */
  private Instant endOfOwnIncident(String member, Incident counting) {
    return seen.assessment().all().stream()
        .filter(each -> each.member().equals(member) && !member.equals(counting.member()))
        .filter(each -> !each.ongoing() && each.time().to().isBefore(counting.time().from()))
        .map(each -> each.time().to())
        .reduce(Instant.MIN, AlertFacts::max);
  }

  /** Returns a member's failures since the last outage that paged, and since it was last away. */
  private Stream<Harm> unexcused(String member) {
    // The clients of a single member have no other to use while it restarts.
    Instant first =
        max(
            started,
            seen.report().cluster().size() == 1 ? seen.pagedAt() : seen.excusedUntil(member));
    return seen.failures(member)
        .filter(each -> each.to().isAfter(first))
        .map(each -> each.since(first));
  }

  private static Duration inMinuteBefore(Instant end, Stream<Harm> harms) {
    List<Harm> all = harms.toList();
    return totalSince(end.minus(MINUTE), all).minus(totalSince(end, all));
  }

  private static Duration totalSince(Instant start, List<Harm> harms) {
    return Harm.total(
        harms.stream().filter(each -> each.to().isAfter(start)).map(each -> each.since(start)));
  }
}
