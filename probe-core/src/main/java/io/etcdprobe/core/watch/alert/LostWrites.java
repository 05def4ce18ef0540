package io.etcdprobe.core.watch.alert;

import io.etcdprobe.core.common.timing.ClientDeadlines;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.timeline.Harm;
import io.etcdprobe.core.timeline.Outage;
import io.etcdprobe.core.watch.alert.Problem.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the harm that has lasted long enough for a page, and goes on. Not thread-safe. */
final class LostWrites {

  /** Kubernetes controllers survive a shorter outage. */
  private static final Duration OUTAGE = Duration.ofNanos(ClientDeadlines.LEASE_NANOS);

  /**
   * Requests must fail for this much of a minute. It is more than {@link #OUTAGE}, so that an
   * outage is not first reported as failing requests.
   */
  private static final Duration FAILING = Duration.ofSeconds(15);

  /** A member shares another's failures if it has more of them than one election causes. */
  private static final Duration AFFECTED = Duration.ofSeconds(5);

  private static final Duration MINUTE = Duration.ofMinutes(1);

  /** By then, Prometheus knows whether the others commit: a scrape interval and its timeout. */
  private static final Duration CUT_OFF = Duration.ofSeconds(30);

  /** The longest pause in failures that a page outlasts, if their cause stays critical. */
  private static final Duration HOLD = Duration.ofMinutes(5);

  /** The failures of the last minute that no outage or restart accounts for, by member. */
  private final Map<String, List<Harm>> failures = new TreeMap<>();

  private final Map<String, Instant> excusedUntil = new HashMap<>();
  private final Map<String, Instant> failingSince = new HashMap<>();

  /** Whom each member's failures are reported under. A change would page again, so it is kept. */
  private final Map<String, String> culprits = new HashMap<>();

  /** The latest outages that were long enough to report, by their start. */
  private final Map<Instant, Harm> outages = new HashMap<>();

  /** When each member last had a finding that delays. Some rules stop once requests time out. */
  private final Map<String, Instant> slowAt = new HashMap<>();

  /** Since when each member has had a critical fault that no other member can have caused. */
  private final Map<String, Instant> faultSince = new HashMap<>();

  /** The latest problem of each culprit, while its page is held open. */
  private final Map<String, Page> pages = new TreeMap<>();

  private @Nullable Instant outageSince;

  private record Page(Instant since, Instant lastFailure) {}

  /** Adds a moment, with the time of the last test request that proved a quorum, if any did. */
  List<Problem> update(Moment moment, @Nullable Instant committed) {
    Duration outage = outage(moment, committed);
    boolean unavailable = outage.compareTo(OUTAGE) >= 0;
    countFailures(moment, unavailable);
    if (unavailable) {
      pages.clear();
    }
    return unavailable ? unavailable(moment, outage) : failing(moment);
  }

  /** Returns the length of the present outage, or zero. Only a commit ends one. */
  private Duration outage(Moment moment, @Nullable Instant committed) {
    Instant last = Objects.requireNonNullElse(committed, Instant.MIN);
    Optional<Instant> start = outageStarts(moment).min(Instant::compareTo);
    // If test requests cannot work, the outage ends with its signs.
    if (outageSince == null || (committed == null ? start.isEmpty() : last.isAfter(outageSince))) {
      outageSince = start.map(from -> later(from, last)).orElse(null);
    }
    return outageSince == null ? Duration.ZERO : Duration.between(outageSince, moment.now());
  }

  /** Returns when each sign of an outage began that goes on. A possible outage counts too. */
  private static Stream<Instant> outageStarts(Moment moment) {
    List<Harm> harms =
        moment.timeline().harms().stream().filter(each -> moment.goesOn(each.to())).toList();
    List<Harm> out = harms.stream().filter(LostWrites::isFailure).toList();
    boolean allOut =
        moment.warnings().findAny().isPresent()
            && moment.report().members().stream()
                .map(MemberReport::name)
                .allMatch(name ->
                    moment.away(name)
                        || out.stream().anyMatch(each -> each.members().contains(name)));
    return Stream.of(
            harms.stream()
                .filter(each -> each.kind().outage() && !each.is(Harm.Kind.WRITES_REFUSED))
                .map(Harm::from),
            moment.timeline().doubts().stream()
                .filter(each -> moment.goesOn(each.to()))
                .map(Outage::from),
            Stream.of(moment.now()).filter(_ -> allOut))
        .flatMap(each -> each);
  }

  /**
   * Returns the outage. A node that is cut off sees the same, so it also reports its own member.
   * The alert rules drop the one that the other sidecars contradict.
   */
  private List<Problem> unavailable(Moment moment, Duration length) {
    Problem outage =
        new Problem(
            new Problem.Id(Kind.UNAVAILABLE, Finding.CLUSTER, null),
            length,
            1,
            moment.only(each -> explainsOutage(each, moment)),
            new Problem.Loss(List.of(), length));
    Instant since = moment.now().minus(length);
    Instant first = moment.now().minus(MINUTE);
    outages.put(since, new Harm(Harm.Kind.NO_QUORUM, List.of(), since, moment.now()));
    outages.values().removeIf(each -> each.to().isBefore(first));
    Duration lastMinute = Harm.total(outages.values().stream().map(each -> after(first, each)));
    String local = moment.local();
    if (local.isEmpty() || moment.away(local) || lastMinute.compareTo(CUT_OFF) < 0) {
      return List.of(outage);
    }
    return List.of(
        outage, failing(moment, local, length, new Problem.Loss(List.of(local), lastMinute)));
  }

  /**
   * The survivor of an outage looks cut off, but the members that it misses are the ones to fix.
   */
  private static boolean explainsOutage(Finding finding, Moment moment) {
    if (finding.cause() == Cause.NETWORK_PARTITION && finding.member().equals(moment.local())) {
      return moment.warnings().noneMatch(each -> moment.away(each.member()));
    }
    return !finding.cause().permanent() || finding.severity() == Severity.CRITICAL;
  }

  private void countFailures(Moment moment, boolean unavailable) {
    List<String> members = moment.report().members().stream().map(MemberReport::name).toList();
    failures.keySet().retainAll(members);
    excusedUntil.keySet().retainAll(members);
    for (String member : members) {
      // The clients of a single member have no other to use while it restarts.
      if (unavailable || (moment.away(member) && moment.report().cluster().size() != 1)) {
        excusedUntil.put(member, moment.now());
      }
      Instant first =
          later(moment.now().minus(MINUTE), excusedUntil.getOrDefault(member, Instant.MIN));
      failures.put(
          member,
          Stream.concat(
                  failures.getOrDefault(member, List.of()).stream(),
                  moment.timeline().harms().stream())
              .filter(each -> isFailure(each) && each.members().contains(member))
              .filter(each -> each.to().isAfter(first))
              .map(each -> after(first, each))
              .distinct()
              .toList());
    }
    failures.values().removeIf(List::isEmpty);
    failingSince.keySet().retainAll(failures.keySet());
    failures.forEach((member, own) -> {
      Optional<Instant> present =
          own.stream()
              .filter(each -> moment.goesOn(each.to()))
              .map(Harm::from)
              .min(Instant::compareTo);
      present.ifPresent(from -> failingSince.putIfAbsent(member, from));
      // A moment of failures, as in a restart, is not the start of what comes later.
      if (present.isEmpty() && !failedFor(AFFECTED, member)) {
        failingSince.remove(member);
      }
    });
  }

  /** Returns one problem for each member that is to blame for requests that keep failing. */
  private List<Problem> failing(Moment moment) {
    delays(moment).forEach(each -> slowAt.put(each.member(), moment.now()));
    slowAt.values().removeIf(time -> moment.passed(FAILING.multipliedBy(2), time));
    culprits.keySet().removeIf(member -> !failedFor(AFFECTED, member));
    separateOwnFaults(moment);
    Map<String, List<String>> byCulprit = new TreeMap<>();
    for (String member : failures.keySet()) {
      if (failedFor(FAILING, member)
          && failuresOf(List.of(member)).anyMatch(each -> moment.goesOn(each.to()))) {
        byCulprit.computeIfAbsent(culprit(member, moment), _ -> new ArrayList<>()).add(member);
      }
    }
    List<Problem> problems = new ArrayList<>();
    byCulprit.forEach((culprit, through) -> {
      Instant since = failingSince.getOrDefault(through.getFirst(), moment.now());
      Problem.Loss loss = new Problem.Loss(through, Harm.total(failuresOf(through)));
      problems.add(failing(moment, culprit, Duration.between(since, moment.now()), loss));
      pages.put(culprit, new Page(since, moment.now()));
    });
    pages.entrySet().removeIf(each -> !isHeld(each.getKey(), each.getValue(), moment));
    pages.forEach((culprit, page) -> {
      if (!byCulprit.containsKey(culprit)) {
        problems.add(failing(moment, culprit, Duration.between(page.since(), moment.now()), null));
      }
    });
    return problems;
  }

  /**
   * Gives a member its own page once it has a lasting fault of its own, because a fix of the member
   * that was blamed first no longer ends its failures. The cluster's page names all faults anyway.
   */
  private void separateOwnFaults(Moment moment) {
    List<String> faulty =
        delays(moment)
            .filter(each -> each.severity() == Severity.CRITICAL && !Moment.mayBeEffect(each))
            .map(Finding::member)
            .toList();
    faultSince.keySet().retainAll(faulty);
    faulty.forEach(member -> faultSince.putIfAbsent(member, moment.now()));
    culprits.replaceAll((member, culprit) ->
        !culprit.equals(Finding.CLUSTER)
                && moment.passed(FAILING, faultSince.getOrDefault(member, moment.now()))
            ? member
            : culprit);
  }

  /** Requests that take about as long as their timeout fail on and off, which is one page. */
  private static boolean isHeld(String culprit, Page page, Moment moment) {
    return !moment.passed(HOLD, page.lastFailure())
        && delays(moment)
            .filter(each -> each.severity() == Severity.CRITICAL && !moment.away(each.member()))
            .anyMatch(each -> culprit.equals(Finding.CLUSTER) || each.member().equals(culprit));
  }

  private static Problem failing(
      Moment moment, String culprit, Duration length, Problem.@Nullable Loss loss) {
    return new Problem(
        new Problem.Id(Kind.REQUESTS_FAILING, culprit, null),
        length,
        1,
        moment.only(each ->
            (each.cause().delays() || each.cause() == Cause.MEMBER_DOWN)
                && (culprit.equals(Finding.CLUSTER) || each.member().equals(culprit))),
        loss);
  }

  private String culprit(String member, Moment moment) {
    // A member that is blamed for the failures through others needs no second page for its own.
    failures.keySet().stream()
        .filter(culprits::containsValue)
        .forEach(each -> culprits.putIfAbsent(each, each));
    sharedCulprit(moment)
        .ifPresent(shared -> failures.keySet().forEach(each -> culprits.putIfAbsent(each, shared)));
    return culprits.computeIfAbsent(member, _ -> likelyCulprit(member, moment));
  }

  /**
   * Returns whom to name if requests still succeed through some member. That can be a slow leader,
   * because its followers wait for it longer than its own clients do.
   */
  private String likelyCulprit(String member, Moment moment) {
    boolean alone =
        failures.keySet().stream()
            .filter(other -> !other.equals(member) && !other.equals(culprits.get(other)))
            .noneMatch(other -> failedFor(AFFECTED, other) && !slowAt.containsKey(other));
    return Stream.of(member, moment.report().cluster().leader())
        .filter(slowAt::containsKey)
        .findFirst()
        .orElse(alone ? member : Finding.CLUSTER);
  }

  private static Stream<Finding> delays(Moment moment) {
    return moment.warnings().filter(each -> each.cause().delays() && !each.onlySteal());
  }

  /**
   * Returns whom to name if requests fail through all members, because that is one problem. It is a
   * member only if the findings single one out.
   */
  private Optional<String> sharedCulprit(Moment moment) {
    List<String> serving =
        moment.report().members().stream()
            .filter(each -> !moment.away(each.name()) && !each.role().equals("learner"))
            .map(MemberReport::name)
            .toList();
    if (serving.size() < 2 || !serving.stream().allMatch(each -> failedFor(AFFECTED, each))) {
      return Optional.empty();
    }
    List<Finding> delays = delays(moment).filter(each -> serving.contains(each.member())).toList();
    boolean onlyEffects = delays.stream().allMatch(Moment::mayBeEffect);
    List<String> suspects =
        delays.stream()
            .filter(each -> onlyEffects || !Moment.mayBeEffect(each))
            .map(Finding::member)
            .distinct()
            .toList();
    return Optional.of(suspects.size() == 1 ? suspects.getFirst() : Finding.CLUSTER);
  }

  private static boolean isFailure(Harm harm) {
    return harm.is(Harm.Kind.FAILED_REQUESTS, Harm.Kind.MEMBER_OUT);
  }

  private boolean failedFor(Duration least, String member) {
    return Harm.total(failuresOf(List.of(member))).compareTo(least) >= 0;
  }

  private Stream<Harm> failuresOf(List<String> members) {
    return members.stream().flatMap(each -> failures.getOrDefault(each, List.of()).stream());
  }

  private static Harm after(Instant first, Harm harm) {
    return new Harm(harm.kind(), harm.members(), later(harm.from(), first), harm.to());
  }

  private static Instant later(Instant one, Instant other) {
    return one.isAfter(other) ? one : other;
  }
}
