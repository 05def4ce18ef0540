package io.etcdprobe.core.alert;

import io.etcdprobe.core.alert.Problem.Kind;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.timing.ClientDeadlines;
import io.etcdprobe.core.explain.Assessment;
import io.etcdprobe.core.explain.Incident;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.timeline.Harm;
import io.etcdprobe.core.timeline.Restart;
import io.etcdprobe.core.timeline.Timeline;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.RecordedFinding;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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

  /** One stall has a finding for about 25s after its end, and must not count as lasting. */
  private static final Duration LASTING = Duration.ofSeconds(40);

  /** A member is slow for this long after its start, and effects outlast their cause by as much. */
  private static final Duration RECOVERY = Duration.ofSeconds(30);

  /** No node reboots in less time. */
  private static final Duration REBOOT = Duration.ofSeconds(10);

  private static final Duration MINUTE = Duration.ofMinutes(1);

  /** Elections and crashes are counted for this long, and a slightly slow disk is tolerated. */
  private static final Duration QUARTER_HOUR = Duration.ofMinutes(15);

  /** This many incidents with short gaps keep a ticket open between them. */
  private static final int RECURRING = 3;

  private static final Duration RECURS_WITHIN = Duration.ofMinutes(6);

  /** An upgrade and a reboot can restart a member three times, so a crash loop needs more. */
  private static final int CRASH_LOOP = 5;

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

  private final DangerDelays dangers = new DangerDelays();

  /** When each member was last away. Its delays count from then. */
  private final Map<String, Instant> awayAt = new HashMap<>();

  /** When an outage last paged. All delays count from then, so that it sends one notification. */
  private Instant pagedAt = Instant.MIN;

  /**
   * The first report's time. Earlier failures don't count, because their member may have been
   * restarting.
   */
  private Instant started = Instant.MAX;

  /** When all members were first out since the last commit. */
  private Optional<Harm> allOut = Optional.empty();

  private Assessment assessment = Assessment.of(History.empty(Instant.EPOCH));
  private WatchReport report = WatchReport.unknown(Instant.EPOCH);
  private List<Finding> measured = List.of();
  private String local = "";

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
    assessment = concluded;
    report = latest;
    measured = findings;
    local = own;
    started = min(started, now());
    Duration outage = outage(sinceCommit);
    boolean unavailable = outage.compareTo(OUTAGE) >= 0;
    pagedAt = unavailable ? now() : min(pagedAt, now());
    awayAt.values().removeIf(time -> time.isAfter(now()) || age(time).compareTo(QUARTER_HOUR) > 0);
    members().filter(this::away).forEach(member -> awayAt.put(member, now()));
    awayAt.keySet().removeIf(this::portBlocked);
    List<Problem> all = new ArrayList<>(unavailable ? unavailable(outage) : failing());
    for (Incident incident : assessment.all().stream().sorted(Incident.ORDER).toList()) {
      if (incident.ongoing()) {
        all.addAll(states(incident));
      }
      slowness(incident).ifPresent(all::add);
    }
    all.addAll(lastingNotes());
    members().forEach(member -> crashLoop(member).ifPresent(all::add));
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

  /** Returns the length of the present outage, or zero. Only a commit ends one. */
  private Duration outage(@Nullable Duration sinceCommit) {
    Instant last = now().minus(sinceCommit == null ? Timeline.GAP : sinceCommit);
    // Polls have gaps, so the members can seem to be back for a moment without any commit.
    allOut =
        allOut
            .filter(
                each -> sinceCommit != null && each.to().isAfter(last) && !each.to().isAfter(now()))
            .or(this::allOut);
    return Stream.concat(outages(), allOut.stream())
        .filter(each -> each.to().isAfter(last))
        .map(each -> age((sinceCommit == null ? each : each.since(last)).from()))
        .reduce(Duration.ZERO, BinaryOperator.maxBy(Duration::compareTo));
  }

  /** Returns the times without writes. A possible outage counts too. */
  private Stream<Harm> outages() {
    Timeline timeline = assessment.timeline();
    return Stream.concat(
        timeline.harms().stream()
            .filter(each -> each.kind().outage() && !each.is(Harm.Kind.WRITES_REFUSED)),
        timeline.doubts().stream()
            .map(each -> new Harm(Harm.Kind.NO_QUORUM, List.of(), each.from(), each.to())));
  }

  /** Returns the time for which every member has been away or has failed its requests. */
  private Optional<Harm> allOut() {
    List<Optional<Instant>> starts = members().map(this::outSince).toList();
    return starts.stream()
        .filter(_ -> report.lead().isPresent() && starts.stream().allMatch(Optional::isPresent))
        .flatMap(Optional::stream)
        .max(Instant::compareTo)
        .map(from -> new Harm(Harm.Kind.NO_QUORUM, List.of(), from, now()));
  }

  private Optional<Instant> outSince(String member) {
    return Stream.concat(
            failures(member).filter(this::goesOn).map(Harm::from),
            absences(member).map(Finding::since))
        .min(Instant::compareTo);
  }

  /**
   * Returns the outage. A node that is cut off sees the same, so it also reports its own member.
   * The alert rules drop the one that the other sidecars contradict.
   */
  private List<Problem> unavailable(Duration withoutWrites) {
    // The last commit can be a poll older than the first sign of the incident.
    Duration length =
        assessment.ongoing().stream()
            .map(this::length)
            .max(Duration::compareTo)
            .filter(longest -> longest.compareTo(withoutWrites) < 0)
            .orElse(withoutWrites);
    List<Finding> findings =
        report.findings().stream()
            .filter(each -> each.severity() != Severity.INFO)
            .filter(each -> !each.cause().permanent() || each.severity() == Severity.CRITICAL)
            .toList();
    Problem outage =
        new Problem(
            new Problem.Id(Kind.UNAVAILABLE, Finding.CLUSTER, null),
            length,
            1,
            with(findings),
            new Problem.Loss(List.of(), length));
    Harm present = new Harm(Harm.Kind.NO_QUORUM, List.of(), now().minus(withoutWrites), now());
    Duration lost = inMinuteBefore(now(), Stream.concat(outages(), Stream.of(present)));
    if (local.isEmpty() || away(local) || lost.compareTo(CUT_OFF) < 0) {
      return List.of(outage);
    }
    return List.of(
        outage,
        new Problem(
            new Problem.Id(Kind.CUT_OFF, local, null),
            assessment.ongoing().stream()
                .filter(each -> each.member().equals(local))
                .findFirst()
                .map(this::length)
                .orElse(length),
            1,
            with(findings.stream().filter(each -> each.member().equals(local)).toList()),
            new Problem.Loss(List.of(local), lost)));
  }

  /**
   * Returns the pages for requests that keep failing. If they fail through all members, only the
   * leading incident pages, and those that add a fault of their own later.
   */
  private List<Problem> failing() {
    List<Problem> pages = new ArrayList<>();
    boolean shared =
        members()
            .filter(each -> !away(each))
            .allMatch(each ->
                unexcused(each)
                    .anyMatch(harm ->
                        age(harm.to()).compareTo(HOLD) < 0
                            && harm.length().compareTo(Timeline.GAP) >= 0));
    for (Incident incident : assessment.ongoing()) {
      if (!mayBeOwnLink(incident) && (pages.isEmpty() || !shared || isSecondFault(incident))) {
        failing(incident).ifPresent(pages::add);
      }
    }
    return pages;
  }

  /** For example, m2's disk hangs while the leader m1 is slow. Fixing m1 no longer helps m2. */
  private boolean isSecondFault(Incident incident) {
    return hasOwnFault(incident)
        && assessment.ongoing().stream()
            .anyMatch(other ->
                Duration.between(other.time().from(), incident.time().from())
                        .abs()
                        .compareTo(Incident.FAILING)
                    >= 0);
  }

  private boolean hasOwnFault(Incident incident) {
    return isCritical(incident)
        && !mayBeEffect(incident)
        && length(incident).compareTo(Incident.FAILING) >= 0;
  }

  private boolean isCritical(Incident incident) {
    return !away(incident.member())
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
                incident.harms().stream().filter(AlertDelays::isFailure),
                failures(incident.member()).filter(each -> goesOn(each) && hasOwnFault(incident)))
            .filter(each -> age(each.to()).compareTo(HOLD) < 0)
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
          if (goesOn(harm)) {
            through.add(member);
          }
        }
      }
    }
    if (through.isEmpty() && !held) {
      return Optional.empty();
    }
    Duration lost = inMinuteBefore(now(), through.stream().flatMap(this::unexcused));
    return Optional.of(
        new Problem(
            new Problem.Id(Kind.REQUESTS_FAILING, memberOf(incident), null),
            length(incident),
            1,
            with(findings(incident)),
            through.isEmpty() ? null : new Problem.Loss(List.copyOf(through), lost)));
  }

  /**
   * Returns from when a member's failures count for an incident. For example, m3 was cut off until
   * 20s ago, and one request through it fails when the leader m2 exits. That is no page for m2.
   */
  private Instant endOfOwnIncident(String member, Incident counting) {
    return assessment.all().stream()
        .filter(each -> each.member().equals(member) && !member.equals(counting.member()))
        .filter(each -> !each.ongoing() && each.time().to().isBefore(counting.time().from()))
        .map(each -> each.time().to())
        .reduce(Instant.MIN, AlertDelays::max);
  }

  /** Returns a member's failures since the last outage that paged, and since it was last away. */
  private Stream<Harm> unexcused(String member) {
    // The clients of a single member have no other to use while it restarts.
    Instant first = max(started, report.cluster().size() == 1 ? pagedAt : excusedUntil(member));
    return failures(member).filter(each -> each.to().isAfter(first)).map(each -> each.since(first));
  }

  private Instant excusedUntil(String member) {
    return max(pagedAt, awayAt.getOrDefault(member, Instant.MIN));
  }

  /** Returns the problems that are states. Their alert rules wait, or {@link DangerDelays} does. */
  private List<Problem> states(Incident incident) {
    List<Problem> problems = new ArrayList<>();
    List<Finding> findings = Assessment.shown(incident).toList();
    for (Finding finding : findings) {
      Kind kind = dangers.due(finding, now());
      String member = finding.member();
      boolean shared = kind != Kind.DEGRADED && isShared(finding);
      Duration length =
          shared || member.equals(incident.member()) ? length(incident) : age(finding.since());
      if (kind == Kind.DEGRADED && away(member) && !portBlocked(member)) {
        List<Finding> own = findings.stream().filter(each -> each.member().equals(member)).toList();
        problems.add(problem(Kind.MEMBER_DOWN, member, null, length, own));
      } else if (kind != Kind.DEGRADED
          && warnings()
              .noneMatch(later -> AlertKinds.isLaterStage(later.cause(), finding.cause()))) {
        List<Finding> same =
            shared
                ? warnings().filter(each -> each.cause() == finding.cause()).toList()
                : List.of(finding);
        problems.add(
            problem(kind, shared ? Finding.CLUSTER : member, finding.cause(), length, same));
      }
    }
    return problems;
  }

  /** Returns the notes that need a ticket if they last, such as a member that never gets ready. */
  private List<Problem> lastingNotes() {
    List<Problem> problems = new ArrayList<>();
    for (Finding note : report.findings()) {
      Duration length = age(note.since());
      Cause cause = note.cause();
      if (note.severity() != Severity.INFO) {
        continue;
      }
      if (cause == Cause.NOT_SERVING
          || (cause == Cause.NOT_REACHABLE && note.member().equals(local))) {
        problems.add(problem(Kind.MEMBER_DOWN, note.member(), null, length, List.of(note)));
      } else if (cause == Cause.DISK_SLOW && length.compareTo(QUARTER_HOUR) >= 0) {
        problems.add(problem(Kind.MAINTENANCE, note.member(), cause, length, List.of(note)));
      }
    }
    return problems;
  }

  /** Keeps a member's ticket open between the rounds of a crash loop. */
  private Optional<Problem> crashLoop(String member) {
    List<Restart> rounds =
        assessment.timeline().loops().stream()
            .filter(each -> each.member().equals(member))
            .sorted(Comparator.comparing(Restart::from))
            .toList();
    if (rounds.size() < CRASH_LOOP || age(rounds.getLast().to()).compareTo(QUARTER_HOUR) >= 0) {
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
            age(first),
            rounds.size(),
            with(List.of(restarts)),
            null));
  }

  /** Returns the ticket for a member that keeps being slow, or whose long stall has just ended. */
  private Optional<Problem> slowness(Incident incident) {
    Duration quiet = incident.ongoing() ? Duration.ZERO : age(incident.time().to());
    if (quiet.compareTo(RECURS_WITHIN) >= 0 || !isSlowness(incident)) {
      return Optional.empty();
    }
    List<Finding> findings = findings(incident);
    String member = memberOf(incident);
    List<Incident> series = series(incident);
    boolean recurs = series.size() >= RECURRING;
    boolean lasted = !reported(incident).plus(LASTING).isAfter(end(incident));
    if (recurs || (incident.ongoing() && lasted)) {
      Incident first = recurs ? series.getLast() : incident;
      Cause apart = followsChronic(first) ? findings.getFirst().cause() : null;
      return Optional.of(
          new Problem(
              new Problem.Id(Kind.DEGRADED, member, apart),
              Duration.between(first.time().from(), now().minus(quiet)),
              recurs ? series.size() : 1,
              with(findings),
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
            length(incident),
            1,
            with(List.of(withLongestStall(findings.getFirst(), incident))).at(worst),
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
    String member = memberOf(incident);
    Instant excused = excusedUntil(member);
    return (!excused.plus(RECOVERY).isAfter(end(incident))
            || excused.isAfter(end(incident).plus(MINUTE)))
        && !incident.crashOrRestart()
        && !isEffect(incident)
        && !mayBeOwnLink(incident);
  }

  /** Returns since when an incident has had a warning that no other alert has covered. */
  private Instant reported(Incident incident) {
    Instant first =
        incident.findings().stream()
            .map(RecordedFinding::finding)
            .filter(each -> each.severity() != Severity.INFO)
            // The clock may have been set back since a finding began.
            .map(each -> each.since().isAfter(now()) ? Instant.MIN : each.since())
            .map(since -> max(since, incident.time().from()))
            .min(Instant::compareTo)
            .orElse(incident.time().from());
    String member = memberOf(incident);
    return max(first, min(excusedUntil(member), end(incident)));
  }

  /**
   * Returns the member for an incident's alert. A lost quorum that has ended belongs to the
   * cluster, because a member that was just down gets no ticket, and the outage would go
   * unreported.
   */
  private String memberOf(Incident incident) {
    boolean shared = findings(incident).stream().limit(1).anyMatch(this::isShared);
    return shared || (incident.noQuorum().isPresent() && !incident.ongoing() && !isDelay(incident))
        ? Finding.CLUSTER
        : incident.member();
  }

  private static boolean isDelay(Incident incident) {
    return incident.cause() != null && incident.cause().delays();
  }

  /** Returns an incident and the same ones shortly before it, the latest first. */
  private List<Incident> series(Incident incident) {
    List<Incident> series = new ArrayList<>(List.of(incident));
    for (Incident each : assessment.all().reversed()) {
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
    return assessment.all().stream()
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
        || report.members().stream()
            .flatMap(each -> Stream.ofNullable(each.timing()))
            .anyMatch(each -> 2 * stall >= each.timing().election().toNanos());
  }

  /**
   * Returns whether another member's incident may account for this one, whose ticket then waits.
   * For example, m2 lags while the leader m1 has a slow disk. No ticket waits for a chronic one.
   */
  private boolean isEffect(Incident incident) {
    Instant from = incident.time().from();
    Instant to = end(incident);
    Stream<Incident> others =
        assessment.all().stream()
            .filter(each -> !each.member().equals(incident.member()))
            .filter(each -> !each.member().equals(Finding.CLUSTER))
            .filter(each -> isDelay(each) || each.cause() == Cause.MEMBER_DOWN);
    if (findings(incident).getFirst().cause() == Cause.LEADER_FLAPPING) {
      return others.anyMatch(each ->
          min(end(each), each.time().from().plus(Incident.CHRONIC))
              .plus(QUARTER_HOUR)
              .plus(RECOVERY)
              .isAfter(to));
    }
    boolean ofCluster = incident.member().equals(Finding.CLUSTER);
    return (ofCluster
            || (mayBeEffect(incident) && length(incident).compareTo(Incident.CHRONIC) < 0))
        && incident.noQuorum().isEmpty()
        && others
            .filter(each -> ofCluster || !mayBeEffect(each))
            .anyMatch(each ->
                end(each).plus(RECOVERY).isAfter(to)
                    && each.time().from().isBefore(from.plus(LASTING))
                    && each.time().from().plus(Incident.CHRONIC).isAfter(from));
  }

  /**
   * Returns whether a bad link of this node can account for another member's incident. One
   * sidecar's word is enough for an alert, so this one leaves the incident to the others.
   */
  private boolean mayBeOwnLink(Incident incident) {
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

  private static boolean mayBeEffect(Incident incident) {
    return incident.cause() == null || EFFECTS.contains(incident.cause());
  }

  private boolean isShared(Finding finding) {
    long same = warnings().filter(each -> each.cause() == finding.cause()).count();
    return finding.cause().ofCluster() || (same > 1 && same >= report.members().size());
  }

  /**
   * Returns whether a member may be restarting or defragmenting. From another node, a reboot can
   * look like a hang or a partition, so only the member's own sidecar tells them apart.
   */
  private boolean away(String member) {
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
  private Stream<Finding> absences(String member) {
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
  private boolean portBlocked(String member) {
    return warnings()
        .filter(each -> each.member().equals(member) && each.cause() == Cause.NOT_REACHABLE)
        .anyMatch(each -> Measure.REACHED_BY_PEERS.of(each.evidence()) > 0);
  }

  private Stream<String> members() {
    return report.members().stream().map(MemberReport::name);
  }

  private Stream<Harm> failures(String member) {
    return assessment.timeline().harms().stream()
        .filter(each -> isFailure(each) && each.members().contains(member));
  }

  private static boolean isFailure(Harm harm) {
    return harm.is(Harm.Kind.FAILED_REQUESTS, Harm.Kind.MEMBER_OUT);
  }

  private static Duration inMinuteBefore(Instant end, Stream<Harm> harms) {
    List<Harm> all = harms.toList();
    return totalSince(end.minus(MINUTE), all).minus(totalSince(end, all));
  }

  private static Duration totalSince(Instant start, List<Harm> harms) {
    return Harm.total(
        harms.stream().filter(each -> each.to().isAfter(start)).map(each -> each.since(start)));
  }

  /** Polls have gaps, so harm that was seen a moment ago goes on. */
  private boolean goesOn(Harm harm) {
    return harm.to().plus(Timeline.GAP).isAfter(now());
  }

  private static List<Finding> findings(Incident incident) {
    return incident.ongoing()
        ? Assessment.shown(incident).toList()
        : incident.findings().stream()
            .map(RecordedFinding::finding)
            .filter(each -> each.severity() != Severity.INFO)
            .limit(1)
            .toList();
  }

  private Stream<Finding> warnings() {
    return report.findings().stream().filter(each -> each.severity() != Severity.INFO);
  }

  private Problem problem(
      Kind kind, String member, @Nullable Cause cause, Duration length, List<Finding> findings) {
    return new Problem(new Problem.Id(kind, member, cause), length, 1, with(findings), null);
  }

  private WatchReport with(List<Finding> findings) {
    return report.judgedAgain(findings, List.of());
  }

  private Instant end(Incident incident) {
    return incident.ongoing() ? now() : incident.time().to();
  }

  private Duration length(Incident incident) {
    return Duration.between(incident.time().from(), end(incident));
  }

  private Duration age(Instant time) {
    return Duration.between(time, now());
  }

  private Instant now() {
    return report.time();
  }

  private static Instant max(Instant one, Instant other) {
    return one.isAfter(other) ? one : other;
  }

  private static Instant min(Instant one, Instant other) {
    return one.isBefore(other) ? one : other;
  }
}
